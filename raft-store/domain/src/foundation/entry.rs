//! The log entry that is being applied, and what the last one has left.

use minicbor::{Decode, Encode};

use crate::storage::keys::{self, key};
use crate::storage::rows;
use crate::{FatalError, OrderId, Timestamp, View};

/// The context of a command handler, besides the state.
#[derive(Debug, Clone, Copy)]
pub struct Entry {
    /// The log index.
    pub index: u64,
    /// The leader's clock when it proposed the entry, but never earlier than that of the previous entry, unless an
    /// operator has [confirmed the time](crate::operating::members::ConfirmTime).
    pub now: Timestamp,
}

/// The clock and the state hash after the last entry with commands, and other global values.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct Meta {
    /// The latest time that a command saw, unless an operator has set it back since.
    #[n(0)]
    pub clock: Timestamp,
    #[cbor(n(1), with = "minicbor::bytes")]
    pub hash: [u8; 32],
    /// The log index of that entry.
    #[n(2)]
    pub index: u64,
    /// The greatest order id. Without a default: a row without it would allow reusing an id.
    #[n(3)]
    pub newest_order: OrderId,
}

/// The initial state.
impl Default for Meta {
    fn default() -> Self {
        Meta { clock: Timestamp::default(), hash: [0; 32], index: 0, newest_order: OrderId::from_u128(0) }
    }
}

pub(crate) fn meta_key() -> Vec<u8> {
    key(keys::META, &[&[0]])
}

/// The clock, the state hash and other global values.
pub fn meta(view: &dyn View) -> Result<Meta, FatalError> {
    Ok(rows::read_row(view, &meta_key(), "the global values")?.unwrap_or_default())
}
