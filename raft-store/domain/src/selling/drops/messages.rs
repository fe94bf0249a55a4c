//! The messages of this module: commands, replies, rejections and events.

use minicbor::{Decode, Encode};

use super::{Destination, DrawTerms, Drop, DropId, DropOptions, Item, ItemTerms, SetFresh, Stock};
use crate::foundation::typed::replies;
use crate::{AccountId, ProductId, Timestamp};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Schedule(#[n(0)] Schedule),
    #[n(1)]
    Edit(#[n(0)] Edit),
    #[n(2)]
    Restock(#[n(0)] Restock),
    #[n(3)]
    Pause(#[n(0)] ChangeStatus),
    #[n(4)]
    Resume(#[n(0)] ChangeStatus),
    #[n(5)]
    End(#[n(0)] ChangeStatus),
    #[n(6)]
    Cancel(#[n(0)] ChangeStatus),
    #[n(7)]
    Delay(#[n(0)] Delay),
    #[n(8)]
    Withdraw(#[n(0)] Withdraw),
    #[n(9)]
    AddItems(#[n(0)] AddItems),
    #[n(14)]
    SetFresh(#[n(0)] SetFresh),
    #[n(15)]
    Save(#[n(0)] Save),
}

/// What one form asks of a drop and its early access: all of it is done, or nothing.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Save {
    /// The drop in the reply.
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub creator_id: AccountId,
    /// Each is a `Schedule`, an `Edit` or an `AddItems` of that creator.
    #[n(2)]
    pub steps: Vec<Command>,
    /// Whether a corrected tax class also reaches the other open drops that have the item with the same mistake.
    #[n(3)]
    pub corrects_other_drops: bool,
    /// Present if the drop is new, and only records a sale that was paid outside the shop.
    #[n(4)]
    pub paid_sale: Option<Box<PaidSale>>,
}

/// The order that takes all units of a new drop, which then ends.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct PaidSale {
    #[n(0)]
    pub order_id: crate::OrderId,
    /// The id of a new guest, which stands for the buyer.
    #[n(1)]
    pub buyer_id: AccountId,
    #[n(2)]
    pub method: String,
    #[n(3)]
    pub reference: String,
    /// What was paid, in the currency's minor unit.
    #[n(4)]
    pub expected_amount: Option<u64>,
}

/// Schedules a drop. It goes live at `starts_at`, or with this entry if that is not in the future.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Schedule {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub product_id: ProductId,
    #[n(3)]
    pub starts_at: Option<Timestamp>,
    #[n(4)]
    pub ends_at: Option<Timestamp>,
    #[n(5)]
    pub items: Vec<NewItem>,
    /// The maximum number of units that one account may hold or buy; 0: no limit.
    #[n(6)]
    pub per_customer_limit: u32,
    /// How long units are held for an order, in milliseconds.
    #[n(7)]
    pub hold_ms: u64,
    /// `LowStock` is emitted once when this many or fewer units are left; 0: never.
    #[n(8)]
    pub low_stock_threshold: u64,
    /// The time zone in which its times are planned.
    #[n(9)]
    pub time_zone: Option<String>,
    #[n(10)]
    pub terms: Option<NewTerms>,
    #[cbor(n(11), with = "super::options::encoding", has_nil)]
    pub options: DropOptions,
    /// Without the last two fields.
    #[n(12)]
    pub draw: Option<Box<DrawTerms>>,
    #[n(13)]
    pub seller_terms: Option<Box<crate::books::connect::SellerTerms>>,
    /// Makes it the early access of that drop.
    #[n(14)]
    pub main_drop_id: Option<DropId>,
    #[n(15)]
    pub units_from: Option<Box<super::UnitsFrom>>,
    #[n(18)]
    pub repeats: Option<Box<super::Repeat>>,
    #[n(16)]
    pub shelf: Option<Box<super::ShelfUse>>,
}

/// Sale terms to set. Absent fields do not change. An empty `ships_to` or `seller`, a `ships_by`, `tax_rate` or
/// `followers_since` of 0, a `code` of zeros and a `verified_email` of `false` remove the value.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct NewTerms {
    /// In any order.
    #[n(0)]
    pub ships_to: Option<Vec<Destination>>,
    #[n(1)]
    pub ships_by: Option<u32>,
    #[n(2)]
    pub tax_rate: Option<u32>,
    #[n(3)]
    pub seller: Option<String>,
    #[n(4)]
    pub verified_email: Option<bool>,
    #[cbor(n(5), with = "minicbor::bytes")]
    pub code: Option<[u8; 16]>,
    #[n(6)]
    pub followers_since: Option<Timestamp>,
    /// `false` removes it.
    #[n(7)]
    pub per_card: Option<bool>,
    #[n(8)]
    pub reduced_tax_rate: Option<NewValue<u32>>,
}

/// Sets or removes a value for which 0 has a meaning of its own.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct NewValue<T>(#[n(0)] pub Option<T>);

/// A variant and its initial stock.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct NewItem {
    #[n(0)]
    pub sku: String,
    #[n(1)]
    pub stock: u64,
}

/// Edits a drop. Absent fields do not change. Since state version 3 some of them can be changed while it sells.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Edit {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub starts_at: Option<Timestamp>,
    #[n(3)]
    pub ends_at: Option<Timestamp>,
    #[n(4)]
    pub items: Option<Vec<NewItem>>,
    #[n(5)]
    pub per_customer_limit: Option<u32>,
    #[n(6)]
    pub hold_ms: Option<u64>,
    #[n(7)]
    pub low_stock_threshold: Option<u64>,
    /// The version that the caller read, for optimistic concurrency control.
    #[n(8)]
    pub expected_version: Option<u64>,
    /// The time zone in which its times are planned.
    #[n(9)]
    pub time_zone: Option<String>,
    #[n(10)]
    pub terms: Option<NewTerms>,
    #[cbor(n(11), with = "super::options::encoding", has_nil)]
    pub options: DropOptions,
    /// For a free drop that gets a price or postage.
    #[n(12)]
    pub seller_terms: Option<Box<crate::books::connect::SellerTerms>>,
    /// Only once the drop has opened.
    #[n(13)]
    pub changes: Option<Vec<super::ItemChange>>,
    /// A new closing of its draw, with the beacon round that follows from it.
    #[n(14)]
    pub draw: Option<Box<DrawTerms>>,
    #[n(16)]
    pub shelf: Option<Box<super::ShelfUse>>,
}

/// Adds items to a drop that has not ended, and changes those that it has.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct AddItems {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub items: Vec<NewItem>,
    /// One for each of `items`, in their order. Without a limit, an item gets the one that its product has in the drop.
    #[n(3)]
    pub terms: Vec<ItemTerms>,
    /// For a free drop that gets an item with a price.
    #[n(4)]
    pub seller_terms: Option<Box<crate::books::connect::SellerTerms>>,
    /// Of the items that the drop has. With them, `items` may be empty.
    #[n(5)]
    pub changes: Option<Vec<super::ItemChange>>,
    #[n(6)]
    pub shelf: Option<Box<super::ShelfUse>>,
}

/// Adds units of one variant.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Restock {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub sku: String,
    #[n(3)]
    pub quantity: u64,
}

/// Takes available units of one variant off sale.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Withdraw {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub sku: String,
    #[n(3)]
    pub quantity: u64,
}

/// Promises a later day, and says why.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Delay {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub ships_by: u32,
    #[n(3)]
    pub reason: String,
}

/// Pauses, resumes, ends or cancels a drop.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ChangeStatus {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub creator_id: AccountId,
}

/// [`Command::Pause`] as a typed command.
#[derive(Debug)]
pub struct Pause(pub ChangeStatus);

impl From<Pause> for ChangeStatus {
    fn from(Pause(change): Pause) -> Self {
        change
    }
}

/// [`Command::Resume`] as a typed command.
#[derive(Debug)]
pub struct Resume(pub ChangeStatus);

impl From<Resume> for ChangeStatus {
    fn from(Resume(change): Resume) -> Self {
        change
    }
}

/// [`Command::End`] as a typed command.
#[derive(Debug)]
pub struct End(pub ChangeStatus);

impl From<End> for ChangeStatus {
    fn from(End(change): End) -> Self {
        change
    }
}

/// [`Command::Cancel`] as a typed command.
#[derive(Debug)]
pub struct Cancel(pub ChangeStatus);

impl From<Cancel> for ChangeStatus {
    fn from(Cancel(change): Cancel) -> Self {
        change
    }
}

/// The drop after the command.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Scheduled(#[n(0)] Drop, #[n(1)] Stock),
    #[n(1)]
    Changed(#[n(0)] Drop, #[n(1)] Stock),
}

replies! {
    Drops:
    Schedule(Schedule) -> (Drop, Stock) { Reply::Scheduled(drop, stock) => (drop, stock) }
    Edit(Edit) -> (Drop, Stock) { Reply::Changed(drop, stock) => (drop, stock) }
    Restock(Restock) -> (Drop, Stock) { Reply::Changed(drop, stock) => (drop, stock) }
    Pause(Pause) -> (Drop, Stock) { Reply::Changed(drop, stock) => (drop, stock) }
    Resume(Resume) -> (Drop, Stock) { Reply::Changed(drop, stock) => (drop, stock) }
    End(End) -> (Drop, Stock) { Reply::Changed(drop, stock) => (drop, stock) }
    Cancel(Cancel) -> (Drop, Stock) { Reply::Changed(drop, stock) => (drop, stock) }
    SetFresh(SetFresh) -> (Drop, Stock) { Reply::Changed(drop, stock) => (drop, stock) }
    Delay(Delay) -> (Drop, Stock) { Reply::Changed(drop, stock) => (drop, stock) }
    Withdraw(Withdraw) -> (Drop, Stock) { Reply::Changed(drop, stock) => (drop, stock) }
    Save(Save) -> (Drop, Stock) {
        Reply::Scheduled(drop, stock) => (drop, stock),
        Reply::Changed(drop, stock) => (drop, stock),
    }
    AddItems(AddItems) -> (Drop, Stock) { Reply::Changed(drop, stock) => (drop, stock) }
}

/// Number 6 was a rejection that no longer exists (cancelling a drop with orders). It must not be reused.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// No such drop, or it belongs to another creator.
    #[n(0)]
    NotFound,
    /// The command is not allowed in this status.
    #[n(1)]
    WrongStatus {
        #[n(0)]
        status: super::Status,
    },
    /// The drop has no such variant.
    #[n(2)]
    UnknownSku,
    /// The drop would end before it starts, or in the past.
    #[n(3)]
    EndsTooEarly,
    /// A count, length or duration is out of range.
    #[n(4)]
    BadField,
    /// The id belongs to another drop.
    #[n(5)]
    IdTaken,
    /// The drop was changed since the caller read it.
    #[n(7)]
    ChangedSince {
        #[n(0)]
        version: u64,
    },
    /// While a drop sells, its limit per customer can only be raised, and neither introduced nor removed.
    #[n(8)]
    LimitNotRaised {
        #[n(0)]
        limit: u32,
    },
    /// Fewer units are available.
    #[n(9)]
    NotAvailable {
        #[n(0)]
        available: u64,
    },
    /// The drop sends no parcels.
    #[n(10)]
    NeedsNoParcel,
    /// The day is not later than the promised one.
    #[n(11)]
    NotLater,
    /// A destination, a day, a tax rate or a text is out of range.
    #[n(12)]
    BadTerms,
    /// Start, closing, beacon and end do not follow each other, or the beacon comes too late.
    #[n(17)]
    BadDraw,
    /// An operator has taken down the drop, its product or its creator.
    #[n(18)]
    TakenDown,
    /// Early access and its main drop would not fit together.
    #[n(19)]
    BadEarlyAccess,
    /// A timed edition needs an end, and has no draw or low-stock threshold. A drop that stops being one needs new
    /// stock.
    #[n(20)]
    BadEdition,
    /// A timed edition has no quantity that could be raised or lowered.
    #[n(21)]
    NoQuantity,
    /// The price is not in the currency of the drop.
    #[n(22)]
    WrongCurrency,
    /// The last slot ends before the sale starts, or before a sale without shipping ends.
    #[n(23)]
    BadPickup,
    /// Pickup or its place would change after the opening, or differ from that of the main drop.
    #[n(24)]
    PickupFixed,
    /// The edit removes a pickup time that has orders, and leaves none that is not over.
    #[n(45)]
    NoSlotLeft,
    /// The drop has no draw, or its entries have closed.
    #[n(46)]
    DrawFixed,
    /// The new closing of a draw is less than an hour away.
    #[n(47)]
    DrawTooSoon,
    /// The product of the item at this index in the command does not exist, is retired, or belongs to another creator.
    #[n(25)]
    ItemProduct {
        #[n(0)]
        item: u16,
    },
    /// The item's price or product is not in the currency of the drop.
    #[n(26)]
    ItemCurrency {
        #[n(0)]
        item: u16,
    },
    /// An operator has taken down the item's product.
    #[n(27)]
    ItemTakenDown {
        #[n(0)]
        item: u16,
    },
    /// The drop has the item's sku already, or its linked drop has it for another product.
    #[n(28)]
    SkuTaken {
        #[n(0)]
        item: u16,
    },
    /// The item's limit differs from that of another item of its product.
    #[n(29)]
    ItemLimit {
        #[n(0)]
        item: u16,
    },
    /// The drop would have more than [`ITEMS_MAX`](super::ITEMS_MAX) items.
    #[n(30)]
    TooManyItems,
    /// People are in the waiting room, and the edit would cost them their place or their choices.
    #[n(31)]
    HasEntrants,
    /// Units cannot come from that drop, or not for these items.
    #[n(32)]
    BadSource,
    /// The drop that units would come from has fewer left.
    #[n(33)]
    UnitsGone {
        #[n(0)]
        sku: String,
        #[n(1)]
        left: u64,
        /// The last rerun that took some, or the drop that has this one-off piece.
        #[n(2)]
        moved_to: Option<DropId>,
    },
    /// Early access has orders of the product of the item at this index, so its limit can only be raised.
    #[n(34)]
    EarlyItemLimit {
        #[n(0)]
        item: u16,
    },
    /// One of the changes of items cannot be made, so none is.
    #[n(40)]
    ItemChange {
        #[n(0)]
        sku: String,
        #[n(1)]
        refusal: super::ChangeRefusal,
    },
    /// The series has this run already.
    #[n(60)]
    RunExists {
        #[n(0)]
        drop_id: DropId,
    },
    /// The repeated drop is not one of the creator's, or one of the two drops is early access.
    #[n(61)]
    BadRepeat,
    /// A corrected item is also in this drop, which has no reduced rate for it.
    #[n(62)]
    NoReducedRateIn {
        #[n(0)]
        drop_id: DropId,
        #[n(1)]
        name: String,
    },
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Event {
    /// The drop was created with a start in the future.
    #[n(0)]
    Scheduled {
        #[n(0)]
        drop_id: DropId,
        #[n(1)]
        creator_id: AccountId,
        #[n(2)]
        starts_at: Timestamp,
    },
    /// The drop has opened, or was resumed after a pause.
    #[n(1)]
    Live {
        #[n(0)]
        drop_id: DropId,
        #[n(1)]
        creator_id: AccountId,
    },
    /// The available units have fallen to `low_stock_threshold` or below. It is sent again only after they were above
    /// it.
    #[n(2)]
    LowStock {
        #[n(0)]
        drop_id: DropId,
        #[n(1)]
        creator_id: AccountId,
        #[n(2)]
        available: u64,
    },
    /// No unit of any variant is for sale. Held units may still come back.
    #[n(3)]
    SoldOut {
        #[n(0)]
        drop_id: DropId,
        #[n(1)]
        creator_id: AccountId,
    },
    /// More units are for sale: restocked or added by the creator, released after the drop was sold out, or left over by
    /// the waitlist.
    #[n(4)]
    Restocked {
        #[n(0)]
        drop_id: DropId,
        #[n(1)]
        creator_id: AccountId,
        #[n(2)]
        items: Vec<Item>,
    },
    /// The sale was paused, by a request or by the restore of a backup. Held units stay held.
    #[n(5)]
    Paused {
        #[n(0)]
        drop_id: DropId,
        #[n(1)]
        creator_id: AccountId,
    },
    /// The sale has reached `ends_at`, or was ended early. Held units can still be paid for.
    #[n(6)]
    Ended {
        #[n(0)]
        drop_id: DropId,
        #[n(1)]
        creator_id: AccountId,
    },
    /// The drop was cancelled. Its orders are then cancelled or refunded, each with its own event.
    #[n(7)]
    Cancelled {
        #[n(0)]
        drop_id: DropId,
        #[n(1)]
        creator_id: AccountId,
    },
    /// The drop was changed, units were withdrawn, or units were added before a draw. Besides `drop_id`, a field is
    /// present only if its value has changed.
    #[n(8)]
    Edited {
        #[n(0)]
        drop_id: DropId,
        #[n(1)]
        creator_id: AccountId,
        /// The new start, if it was changed.
        #[n(2)]
        starts_at: Option<Timestamp>,
        /// Each is the new value, if it was changed.
        #[n(3)]
        ends_at: Option<Timestamp>,
        #[n(4)]
        per_customer_limit: Option<u32>,
        #[n(5)]
        hold_ms: Option<u64>,
        /// The variants whose units were withdrawn, added before a draw or moved from early access, as they are now.
        #[n(6)]
        items: Option<Vec<Item>>,
        /// When the entries of its draw now close.
        #[n(7)]
        draw_at: Option<Timestamp>,
    },
    /// The ship-by date was postponed. One event for all buyers of unshipped orders.
    #[n(9)]
    Delayed {
        #[n(0)]
        drop_id: DropId,
        #[n(1)]
        creator_id: AccountId,
        #[n(2)]
        ships_by: u32,
        #[n(3)]
        reason: String,
    },
}
