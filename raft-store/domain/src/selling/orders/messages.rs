//! The messages of this module: commands, replies, rejections and events.

use minicbor::{Decode, Encode};

use super::{Metadata, Order, Status};
use crate::foundation::typed::replies;
use crate::people::accounts::{RegisterGuest, Session};
use crate::selling::claims::Sources;
use crate::{AccountId, DropId, Money, OrderId, Timestamp};

/// Numbers 1 and 2 were removed commands. They must not be reused.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Place(#[n(0)] PlaceOrder),
    #[n(7)]
    Unlock(#[n(0)] Unlock),
    #[n(8)]
    SetLine(#[n(0)] SetLine),
    #[n(9)]
    LeaveParcel(#[n(0)] LeaveParcel),
    #[n(10)]
    SetMetadata(#[n(0)] SetMetadata),
    #[n(11)]
    PlaceAsGuest(#[n(0)] Box<PlaceAsGuest>),
    #[n(12)]
    TakeOver(#[n(0)] TakeOver),
    #[n(13)]
    SetDiscountCode(#[n(0)] SetDiscountCode),
}

/// Places an order and holds its units.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct PlaceOrder {
    #[n(0)]
    pub order_id: OrderId,
    #[n(1)]
    pub buyer_id: AccountId,
    #[n(2)]
    pub drop_id: DropId,
    /// Optional if the drop has one variant.
    #[n(3)]
    pub sku: Option<String>,
    #[n(4)]
    pub quantity: u32,
    /// Present if the drop counts them for this buyer.
    #[n(5)]
    pub sources: Option<Box<Sources>>,
    #[n(6)]
    pub metadata: Option<Box<Metadata>>,
}

/// Registers a guest and places its first order, or does neither.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct PlaceAsGuest {
    /// Its address may be empty.
    #[n(0)]
    pub guest: RegisterGuest,
    /// Its buyer is that guest.
    #[n(1)]
    pub place: PlaceOrder,
}

/// Gives a guest's order to another account.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct TakeOver {
    #[n(0)]
    pub order_id: OrderId,
    #[n(1)]
    pub guest_id: AccountId,
    #[n(2)]
    pub account_id: AccountId,
    /// Absent for an unpaid order whose browser has signed in to the account.
    #[n(3)]
    pub kind: Option<TakeOverKind>,
}

/// The other reasons for which an order moves. Its new buyer may be a guest too.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub enum TakeOverKind {
    /// A reserved order goes to somebody who may be another person, so it loses its delivery.
    #[n(0)]
    BareCart,
    /// A paid order goes to the address that it was meant for, with the other orders of its parcel.
    #[n(1)]
    Purchase {
        /// The id of the first receipt. Further ones get the ids after it.
        #[n(0)]
        mail_id: crate::MailId,
    },
}

/// A guest that has asked for units.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct GuestHold {
    #[n(0)]
    pub session: Session,
    /// The order with those units. Absent if the browser had its guest already, and that does not hold them.
    #[n(1)]
    pub order_id: Option<OrderId>,
}

/// Adds, replaces and removes keys of an order's metadata.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetMetadata {
    #[n(0)]
    pub order_id: OrderId,
    /// The buyer, or the creator of the drop.
    #[n(1)]
    pub account_id: AccountId,
    #[n(2)]
    pub changes: Metadata,
}

/// Sets the units of one item in a reserved order of a drop with a cart.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetLine {
    #[n(0)]
    pub order_id: OrderId,
    #[n(1)]
    pub buyer_id: AccountId,
    #[n(2)]
    pub sku: String,
    /// 0 removes the line.
    #[n(3)]
    pub quantity: u32,
}

/// Gives a reserved order a discount code, or takes that away.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetDiscountCode {
    #[n(0)]
    pub order_id: OrderId,
    #[n(1)]
    pub buyer_id: AccountId,
    /// Absent to remove the code.
    #[n(2)]
    pub word: Option<String>,
    /// Whether the order keeps a code that does not apply.
    #[n(3)]
    pub is_kept: Option<bool>,
    /// From [`networks`](crate::selling::discounts::networks). Absent if the buyer's network is not limited.
    #[n(4)]
    pub networks: Option<Box<Sources>>,
}

/// Gives a reserved order its own parcel, at the full rate, if the one that it joins is closed, and a use of its code if one has
/// come free. It follows a payment that was rejected for its amount, since a rejection changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct LeaveParcel {
    #[n(0)]
    pub order_id: OrderId,
    #[n(1)]
    pub buyer_id: AccountId,
}

/// Opens a drop for an account that knows its code.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Unlock {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub account_id: AccountId,
    /// The digest of the code.
    #[cbor(n(2), with = "minicbor::bytes")]
    pub code: [u8; 16],
}

/// Numbers 1 and 2 were replies of removed commands. They must not be reused.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Placed(#[n(0)] Order),
    #[n(7)]
    Unlocked,
    /// Also if nothing had to be changed.
    #[n(8)]
    Changed(#[n(0)] Order),
    #[n(9)]
    PlacedAsGuest(#[n(0)] GuestHold),
    #[n(10)]
    TakenOver {
        /// The units that the account may not have.
        #[n(0)]
        released_units: u32,
    },
}

replies! {
    Orders:
    Place(PlaceOrder) -> Order { Reply::Placed(order) => order }
    PlaceAsGuest(PlaceAsGuest) -> GuestHold { Reply::PlacedAsGuest(hold) => hold }
    TakeOver(TakeOver) -> u32 { Reply::TakenOver { released_units } => released_units }
    Unlock(Unlock) -> () { Reply::Unlocked => () }
    SetLine(SetLine) -> Order { Reply::Changed(order) => order }
    SetDiscountCode(SetDiscountCode) -> Order { Reply::Changed(order) => order }
    SetMetadata(SetMetadata) -> Order { Reply::Changed(order) => order }
    LeaveParcel(LeaveParcel) -> Order { Reply::Changed(order) => order }
}

/// Numbers 9 and 10 were rejections of removed commands. They must not be reused.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// Zero, or above the maximum.
    #[n(0)]
    BadQuantity,
    #[n(1)]
    DropNotFound,
    #[n(2)]
    NotOpen {
        #[n(0)]
        opens_at: Timestamp,
    },
    #[n(3)]
    Paused,
    /// Ended or cancelled.
    #[n(4)]
    Ended,
    /// The drop has no such variant, or has several and none was given.
    #[n(5)]
    UnknownSku,
    /// The per-customer limit would be exceeded.
    #[n(6)]
    LimitReached {
        #[n(0)]
        limit: u32,
    },
    #[n(7)]
    SoldOut,
    /// The order id is taken.
    #[n(8)]
    IdTaken,
    /// The drop is only for accounts with a confirmed address.
    #[n(11)]
    EmailNotVerified,
    /// Units are kept for a draw.
    #[n(16)]
    DrawOnly,
    /// The drop is only for those with its code, or who have followed its creator since a date.
    #[n(17)]
    AccessNeeded,
    /// The drop has another code, or none.
    #[n(18)]
    WrongCode,
    /// The limit would be exceeded by all accounts with the buyer's mailbox together.
    #[n(19)]
    MailboxLimitReached {
        #[n(0)]
        limit: u32,
    },
    /// The account has let holds of the sold-out drop end unpaid.
    #[n(20)]
    MustWait {
        #[n(0)]
        wait_ms: u64,
    },
    /// The item's product is taken down.
    #[n(21)]
    ItemUnavailable,
    /// The limit of the item's product would be exceeded.
    #[n(22)]
    ProductLimitReached {
        #[n(0)]
        limit: u32,
    },
    /// No such order, or it belongs to another buyer.
    #[n(23)]
    NotFound,
    /// The orders of the drop keep their one line.
    #[n(24)]
    NoCart,
    /// The order is not reserved.
    #[n(25)]
    WrongStatus {
        #[n(0)]
        status: Status,
    },
    /// The hold has expired, though no tick has processed it yet.
    #[n(26)]
    HoldOver,
    /// The order would have too many lines or units.
    #[n(27)]
    CartFull,
    /// The order is held for longer than a new one would be, as an offer is, so it takes no more units.
    #[n(28)]
    LongHold,
    /// The order is to be paid at once, without an amount, and its item has another price than the drop.
    #[n(29)]
    AmountRequired,
    /// The parcel that the order joins was shipped or has other contents now, so the order does not cost what it says.
    #[n(30)]
    ParcelClosed,
    /// The buyer's network or email domain holds its share of the drop unpaid.
    #[n(31)]
    ShareReached,
    /// The buyer has unpaid orders in this many other drops of the creator that have a limit.
    #[n(32)]
    TooManyUnpaid {
        #[n(0)]
        limit: u32,
    },
    /// What is left is only for the entrants of the drop's waiting room or draw.
    #[n(33)]
    EntrantsFirst {
        #[n(0)]
        wait_ms: u64,
    },
    /// The order's metadata would exceed a limit.
    #[n(34)]
    BadMetadata,
    /// The buyer's account is closed, so the order has no metadata.
    #[n(35)]
    BuyerDeleted,
    /// The item can only be picked up, and the drop's last pickup time is over.
    #[n(36)]
    NoPickupTime,
    /// The postage depends on whether the running payment of another order in the parcel succeeds.
    #[n(45)]
    ParcelBusy,
    /// A guest has to give an email address before it pays.
    #[n(46)]
    EmailMissing,
    /// The order was paid outside the shop after its hold had ended, and cannot have its units any more.
    #[n(83)]
    UnitsGone,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Event {
    /// The order was placed, and its units are held.
    #[n(0)]
    Reserved(#[n(0)] OrderSummary),
    /// The order was paid, or costs nothing. Its units are sold.
    #[n(1)]
    Confirmed(#[n(0)] OrderSummary),
    /// The unpaid order was cancelled, and its units were released.
    #[n(2)]
    Cancelled(#[n(0)] OrderSummary),
    /// The hold ended before the order was paid, and its units were released.
    #[n(3)]
    Expired(#[n(0)] OrderSummary),
    /// The payment was started.
    #[n(4)]
    Paying(#[n(0)] OrderSummary),
    /// The payment failed.
    #[n(5)]
    Failed(#[n(0)] OrderSummary),
    /// All of the money was returned, at once or by the last of several refunds.
    #[n(6)]
    Refunded(#[n(0)] OrderSummary),
    /// The order was shipped. One event per shipment.
    #[n(7)]
    Shipped(#[n(0)] OrderSummary),
    /// Some units, or a part of the amount, were refunded, and not everything yet. One event per refund. The amount is 0
    /// if units were given up without money.
    #[n(8)]
    PartiallyRefunded {
        #[n(0)]
        order: OrderSummary,
        /// The amount of this refund.
        #[n(1)]
        amount: Money,
        /// Present if it was requested for some of the units.
        #[n(2)]
        units: Option<u32>,
    },
    /// A withdrawal notice was received. Nothing is refunded automatically.
    #[n(9)]
    Withdrawn(#[n(0)] OrderSummary),
    /// The buyer took the withdrawal notice back.
    #[n(10)]
    WithdrawalRevoked(#[n(0)] OrderSummary),
    /// The seller has corrected a shipment.
    #[n(11)]
    ShipmentCorrected(#[n(0)] OrderSummary),
    /// The seller has removed a shipment that was recorded by mistake.
    #[n(12)]
    ShipmentUndone(#[n(0)] OrderSummary),
    /// The seller has corrected the shipping address.
    #[n(13)]
    AddressCorrected(#[n(0)] OrderSummary),
    /// A line or the code of the reserved order was added, changed or removed, an outage has extended the hold, or an
    /// account has taken the order over.
    #[n(14)]
    Changed(#[n(0)] OrderSummary),
    /// The seller has swapped units of the paid order for another item.
    #[n(18)]
    Swapped(#[n(0)] OrderSummary),
    /// The buyer, the seller or a change of the drop has given the order another pickup time.
    #[n(19)]
    PickupMoved(#[n(0)] OrderSummary),
    /// The buyer disputes the charge at their bank. An unshipped order is on hold until that is decided.
    #[n(24)]
    DisputeOpened(#[n(0)] OrderSummary),
    /// The dispute was decided for the seller, and no longer holds the order.
    #[n(25)]
    DisputeWon(#[n(0)] OrderSummary),
    /// The bank has returned the disputed amount. If that was only a part, the order stays confirmed and is to be shipped.
    #[n(26)]
    DisputeLost(#[n(0)] OrderSummary),
}

/// The order data that subscribers need for routing events.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct OrderSummary {
    #[n(0)]
    pub order_id: OrderId,
    #[n(1)]
    pub drop_id: DropId,
    #[n(2)]
    pub buyer_id: AccountId,
    /// The units of all lines.
    #[n(3)]
    pub quantity: u32,
}
