//! The messages of this module: commands, replies and rejections.

use minicbor::{Decode, Encode};

use super::{CorrectRates, MoveParcel, NewAddress, SealedAddress, Swap, SwapRefusal};
use crate::foundation::typed::replies;
use crate::selling::orders::{LineUnits, Order, Status};
use crate::{AccountId, Country, OrderId, Region, Timestamp};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    SetAddress(#[n(0)] SetAddress),
    #[n(1)]
    Ship(#[n(0)] Ship),
    /// Proposed by the leader.
    #[n(2)]
    Retain(#[n(0)] Retain),
    #[n(3)]
    CorrectShipment(#[n(0)] CorrectShipment),
    #[n(4)]
    UndoShipment(#[n(0)] UndoShipment),
    #[n(5)]
    CorrectAddress(#[n(0)] CorrectAddress),
    #[n(12)]
    Swap(#[n(0)] Swap),
    #[n(6)]
    SetPickup(#[n(0)] SetPickup),
    #[n(7)]
    SetCollected(#[n(0)] SetCollected),
    #[n(13)]
    CorrectPickup(#[n(0)] CorrectPickup),
    #[n(14)]
    SetNoShow(#[n(0)] SetNoShow),
    /// Since state version 7, in place of `CorrectAddress`.
    #[n(15)]
    MoveParcel(#[n(0)] MoveParcel),
    #[n(16)]
    CorrectRates(#[n(0)] CorrectRates),
}

/// Sets the address of an order, or replaces it until all its units are shipped.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetAddress {
    #[n(0)]
    pub order_id: OrderId,
    #[n(1)]
    pub buyer_id: AccountId,
    #[n(2)]
    pub country: Country,
    #[n(3)]
    pub address: SealedAddress,
    /// An order of the buyer that the node has found to have the same address. A reserved order joins its parcel if it
    /// can, and else pays the full rate.
    #[n(4)]
    pub ships_with: Option<OrderId>,
    /// Required if the drop's rates depend on it.
    #[n(5)]
    pub region: Option<Region>,
    /// The same address for each other [waiting order](super::waiting_orders) of a paid parcel.
    #[n(6)]
    pub others: Option<Vec<NewAddress>>,
}

/// Has a reserved order picked up, in place of an earlier slot or address. Since state version 6 it also moves a
/// confirmed one.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetPickup {
    #[n(0)]
    pub order_id: OrderId,
    #[n(1)]
    pub buyer_id: AccountId,
    /// The start of one of the drop's slots.
    #[n(2)]
    pub starts_at: Timestamp,
    /// Who picks it up.
    #[n(3)]
    pub name: SealedAddress,
}

/// Moves the pickup of a confirmed order or corrects its name, for its seller.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct CorrectPickup {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub order_id: OrderId,
    /// The start of one of the drop's slots, or of the order's own.
    #[n(2)]
    pub starts_at: Timestamp,
    #[n(3)]
    pub name: SealedAddress,
}

/// Closes an order whose buyer has not come, or undoes that.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetNoShow {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub order_id: OrderId,
    #[n(2)]
    pub is_no_show: bool,
}

/// Marks an order as collected, or undoes that.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetCollected {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub order_id: OrderId,
    #[n(2)]
    pub is_collected: bool,
}

/// Records parcels that were sent: at most [`super::PARCELS_MAX`].
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Ship {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub parcels: Vec<NewParcel>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct NewParcel {
    #[n(0)]
    pub order_id: OrderId,
    #[n(1)]
    pub carrier: String,
    /// The tracking number.
    #[n(2)]
    pub number: Option<String>,
    /// Where the buyer can follow the parcel.
    #[n(3)]
    pub link: Option<String>,
    /// The units in it; absent for all that are still to be shipped.
    #[n(4)]
    pub lines: Option<Vec<LineUnits>>,
    /// The number of shipments that the order had. Without a tracking number, this parcel is none of those.
    #[n(5)]
    pub after: Option<u32>,
    /// Present if it comes from a list, which may be older than a swap or a correction.
    #[n(6)]
    pub row: Option<LabelRow>,
}

/// What a row of a label file knows about its order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct LabelRow {
    /// The number of corrections that the order had when the row was exported, if the row says so.
    #[n(0)]
    pub revision: Option<u32>,
}

impl NewParcel {
    /// A parcel without a link that has all that is still to be shipped.
    pub fn new(order_id: OrderId, carrier: impl Into<String>, number: Option<String>) -> Self {
        NewParcel { order_id, carrier: carrier.into(), number, link: None, lines: None, after: None, row: None }
    }
}

/// Replaces carrier, number and link of a shipment.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct CorrectShipment {
    #[n(0)]
    pub creator_id: AccountId,
    /// See [`super::shipment_ids`].
    #[n(1)]
    pub shipment_id: u32,
    #[n(2)]
    pub parcel: NewParcel,
}

/// Removes a shipment that was recorded by mistake.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct UndoShipment {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub order_id: OrderId,
    #[n(2)]
    pub shipment_id: u32,
}

/// Replaces the address of a paid order, for its seller.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct CorrectAddress {
    #[n(0)]
    pub creator_id: AccountId,
    #[n(1)]
    pub order_id: OrderId,
    #[n(2)]
    pub country: Country,
    #[n(3)]
    pub address: SealedAddress,
    /// The stored address, from which the node has found the new one to differ. The state machine cannot compare them.
    #[n(4)]
    pub replaces: Option<SealedAddress>,
    /// Required if the drop's rates depend on it.
    #[n(5)]
    pub region: Option<Region>,
}

/// Renews or deletes addresses whose key ends on `through` or before.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Retain {
    #[n(0)]
    pub through: u32,
    #[n(1)]
    pub changes: Vec<AddressChange>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct AddressChange {
    #[n(0)]
    pub order_id: OrderId,
    /// Of the row that was read; a newer row stays.
    #[n(1)]
    pub version: u64,
    /// Sealed with a later key; deleted if absent.
    #[n(2)]
    pub address: Option<SealedAddress>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
#[expect(clippy::large_enum_variant, reason = "it is part of a reply that has room for an order anyway")]
pub enum Reply {
    #[n(0)]
    AddressSet(#[n(0)] Order),
    /// One result per parcel.
    #[n(1)]
    Shipped(#[n(0)] Vec<ShipResult>),
    /// Keys of earlier days must be destroyed.
    #[n(2)]
    Retained {
        #[n(0)]
        first_day: u32,
    },
    /// Also if nothing had to be changed.
    #[n(3)]
    Corrected,
}

replies! {
    Shipping:
    SetAddress(SetAddress) -> Order { Reply::AddressSet(order) => order }
    Ship(Ship) -> Vec<ShipResult> { Reply::Shipped(results) => results }
    Retain(Retain) -> u32 { Reply::Retained { first_day } => first_day }
    CorrectShipment(CorrectShipment) -> () { Reply::Corrected => () }
    UndoShipment(UndoShipment) -> () { Reply::Corrected => () }
    Swap(Swap) -> () { Reply::Corrected => () }
    CorrectAddress(CorrectAddress) -> () { Reply::Corrected => () }
    MoveParcel(MoveParcel) -> () { Reply::Corrected => () }
    CorrectRates(CorrectRates) -> () { Reply::Corrected => () }
    SetPickup(SetPickup) -> Order { Reply::AddressSet(order) => order }
    SetCollected(SetCollected) -> () { Reply::Corrected => () }
    CorrectPickup(CorrectPickup) -> Order { Reply::AddressSet(order) => order }
    SetNoShow(SetNoShow) -> () { Reply::Corrected => () }
}

/// What became of a parcel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum ShipResult {
    #[n(0)]
    Recorded,
    /// The same carrier and number.
    #[n(1)]
    Known,
    /// No such order, or its drop belongs to another creator.
    #[n(2)]
    NotFound,
    /// Not confirmed, or refunded.
    #[n(3)]
    WrongStatus,
    #[n(4)]
    NeedsNoParcel,
    /// The order has the maximum number of shipments: [`super::SHIPMENTS_MAX`].
    #[n(5)]
    TooMany,
    /// It names a line twice, or units that are not to be shipped.
    #[n(6)]
    BadLines,
    /// A shipment with other units has the same carrier and number.
    #[n(7)]
    NumberTaken,
    /// The row is older than a swap or a correction of its order.
    #[n(8)]
    Outdated,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// No such order, or it belongs to another buyer.
    #[n(0)]
    NotFound,
    #[n(1)]
    WrongStatus {
        #[n(0)]
        status: Status,
    },
    #[n(2)]
    NeedsNoParcel,
    /// The drop does not ship there, or needs to know the region.
    #[n(3)]
    NotServed,
    /// After the payment was started, the address must stay in its country.
    #[n(4)]
    OtherCountry {
        #[n(0)]
        country: Country,
    },
    #[n(5)]
    AlreadySent,
    /// The key was destroyed before the command was applied. Seal it again.
    #[n(6)]
    KeyDestroyed,
    /// A count, length or day is out of range.
    #[n(7)]
    BadField,
    #[n(8)]
    ShipmentNotFound,
    /// Another shipment of the order has this carrier and number.
    #[n(9)]
    DuplicateShipment,
    /// The order has the maximum number of corrections: [`super::CORRECTIONS_MAX`].
    #[n(10)]
    TooManyCorrections,
    /// The stored address is not the one that was to be replaced.
    #[n(11)]
    AddressChanged,
    #[n(24)]
    Swap(#[n(0)] SwapRefusal),
    /// The drop offers no pickup, or the order is not picked up.
    #[n(12)]
    NoPickup,
    /// No slot of the drop starts then, or it is over.
    #[n(13)]
    SlotNotOffered,
    /// The order shares its parcel with another one that is not shipped.
    #[n(14)]
    SharedParcel,
    /// After the payment was started, the address must stay where shipping and tax are the same.
    #[n(15)]
    OtherRates,
    /// The slot has as many orders as it takes.
    #[n(20)]
    SlotFull,
    /// The drop has ended, or the order is closed as a no-show, so only the seller can move it.
    #[n(21)]
    SellerMoves,
    #[n(22)]
    AlreadyCollected,
    /// The buyer can still come in time.
    #[n(23)]
    SlotNotBegun,
    /// The new address makes another difference than the seller has seen.
    #[n(25)]
    DifferenceChanged,
}
