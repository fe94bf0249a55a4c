//! Stored rows.

use std::fmt;

use minicbor::{Decode, Encode};

use crate::{AccountId, AliasId, DAY_MS, OrderId, Timestamp};

/// How long digests are kept after a drop is over: 14 days. An offer can be paid for a week after the end.
pub const RETENTION_MS: u64 = 14 * DAY_MS;

/// What a claim counts. The numbers are part of row keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    Mailbox = 0,
    Card = 1,
    /// Only part of a digest, like the next ones: sources have rows of their own.
    Network = 2,
    Domain = 3,
    Site = 4,
    /// Only for the customers of discount codes, like the next one.
    Account = 5,
    UnprovedAddress = 6,
}

/// A keyed hash of a mailbox, a card's fingerprint or a source.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Encode, Decode)]
#[cbor(transparent)]
pub struct Digest(#[cbor(n(0), with = "minicbor::bytes")] pub [u8; 16]);

/// Digests must not be logged.
impl fmt::Debug for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Digest(..)")
    }
}

/// The key of the digests of a drop or a discount code.
#[derive(Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(transparent)]
pub struct Key(#[cbor(n(0), with = "minicbor::bytes")] pub [u8; 32]);

impl Key {
    pub(crate) fn digest(&self, kind: Kind, bytes: &[u8]) -> Digest {
        let hash = blake3::Hasher::new_keyed(&self.0).update(&[kind as u8]).update(bytes).finalize();
        Digest(*hash.as_bytes().first_chunk().expect("a hash has 32 bytes"))
    }
}

/// Keys must not be logged.
impl fmt::Debug for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Key(..)")
    }
}

/// What an order counts against. Removed from the order when no units are left.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Claims {
    #[n(0)]
    pub units: u32,
    /// Absent if the payment of an open drop began in state versions 5 to 7, which counted only its card.
    #[n(1)]
    pub mailbox: Option<Digest>,
    /// Absent until a payment is created, and after it was declined.
    #[n(2)]
    pub card: Option<Digest>,
}

/// The row of a drop, from its first claim or place on.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct DropClaims {
    /// Absent once its digests are being deleted.
    #[n(0)]
    pub key: Option<Key>,
    /// Whether the drop has orders or entrants from before state version 4, which were not checked.
    #[n(1)]
    pub is_partial: bool,
    /// When a tick found that the drop is over.
    #[n(2)]
    pub over_at: Option<Timestamp>,
}

/// The account that last entered the draw or joined a waitlist with a mailbox. The row is not changed when the account
/// leaves, so readers check whether it is still there.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct MailboxPlace {
    #[n(0)]
    pub account_id: AccountId,
    /// Present if it entered the draw.
    #[n(1)]
    pub alias: Option<AliasId>,
    /// The last long offer to any account of the mailbox.
    #[n(2)]
    pub long_offer: Option<OrderId>,
}
