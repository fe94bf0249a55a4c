//! Stored rows and limits.

use minicbor::{Decode, Encode};

use crate::Timestamp;
use crate::selling::orders::LineUnits;

/// The maximum number of parcels in one command.
pub const PARCELS_MAX: usize = 50;
/// The maximum number of shipments of an order.
pub const SHIPMENTS_MAX: usize = 20;
/// The longest ciphertext of an address, in bytes.
pub const SEALED_MAX: usize = 4_096;
/// The longest carrier, number and link of a parcel, in characters each.
pub const TRACKING_MAX: usize = 200;

/// An encrypted address. The state machine cannot read it.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SealedAddress {
    /// The last day of its key: see [`Timestamp::day`].
    #[n(0)]
    pub day: u32,
    #[cbor(n(1), with = "minicbor::bytes")]
    pub key_id: [u8; 8],
    #[cbor(n(2), with = "minicbor::bytes")]
    pub sealed: Vec<u8>,
}

/// The address of an order.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct StoredAddress {
    /// The log index of the last change.
    #[n(0)]
    pub version: u64,
    #[n(1)]
    pub address: SealedAddress,
}

/// A parcel that was sent.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Shipment {
    #[n(0)]
    pub carrier: String,
    /// The tracking number.
    #[n(1)]
    pub number: Option<String>,
    /// Where the buyer can follow the parcel.
    #[n(2)]
    pub link: Option<String>,
    #[n(3)]
    pub sent_at: Timestamp,
    /// The units in it. Empty if it is only a further tracking number for an order that was shipped. Since state version
    /// 6; an earlier shipment stands for the whole order.
    #[n(4)]
    pub lines: Option<Vec<LineUnits>>,
    /// Those of them that still count as delivered, once others have come back in a swap. Since state version 7; earlier
    /// ones removed such units from `lines`.
    #[n(5)]
    pub kept_lines: Option<Vec<LineUnits>>,
}

impl Shipment {
    /// Its part of the delivered units of its order.
    pub(crate) fn delivered_lines(&self) -> &[LineUnits] {
        self.kept_lines.as_deref().or(self.lines.as_deref()).unwrap_or_default()
    }
}

/// The stored row once a key was destroyed.
#[derive(Debug, Default, Encode, Decode)]
pub(super) struct FirstKeyDay {
    #[n(0)]
    pub day: u32,
}
