//! Where the beacon puts each entrant. Programs of other people compute the same from the published list.

use crate::selling::claims;
use crate::selling::waitlist::Sequence;
use crate::values::merkle::sha256;
use crate::{AliasId, DropId, FatalError, View};

/// Separates the keys of waiting rooms from everything else that is derived from the cluster's secret.
const ROOM_KEY_CONTEXT: &str = "livedrop 2026-12-28 waiting room";

/// What decides the places in a waiting room, as the [`seed`] does in a draw. It is secret until the drop opens.
pub fn room_key(view: &dyn View, drop: DropId) -> Result<[u8; 32], FatalError> {
    claims::derive_key(view, ROOM_KEY_CONTEXT, drop.bytes())
}

/// The SHA-256 of [`room_key`], which is public from the beginning.
pub fn room_key_hash(view: &dyn View, drop: DropId) -> Result<[u8; 32], FatalError> {
    Ok(sha256(&[&room_key(view, drop)?]))
}

/// The random number of a round: the SHA-256 of its signature, as the network defines it.
pub fn randomness(signature: &[u8; 48]) -> [u8; 32] {
    sha256(&[signature])
}

/// What decides the places of a draw. With the root in it, no list can be chosen for its beacon.
pub fn seed(drop: DropId, root: &[u8; 32], randomness: &[u8; 32]) -> [u8; 32] {
    sha256(&[drop.to_string().as_bytes(), root, randomness])
}

/// The place in the waitlist: the smaller, the earlier.
pub fn place(seed: &[u8; 32], alias: AliasId) -> Sequence {
    let hash = sha256(&[seed, alias.to_string().as_bytes()]);
    u64::from_be_bytes(*hash.first_chunk().expect("a hash has 32 bytes")) >> 1
}
