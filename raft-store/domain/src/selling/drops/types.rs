//! Stored rows, limits and stock accounting.

use std::collections::BTreeMap;

use minicbor::{Decode, Encode};

use super::{Destination, DropOptions};
pub use crate::catalogue::products::SKU_MAX;
use crate::people::seller_details::SellerDetails;
use crate::{AccountId, DAY_MS, DropId, Money, ProductId, Timestamp};

/// The maximum number of items of a drop.
pub const ITEMS_MAX: usize = 500;
/// [`ITEMS_MAX`] before state version 5.
pub const ITEMS_MAX_WITHOUT_CARTS: usize = 100;
/// The most items that an event lists in a stream. With the longest skus they still fit into the buffer of a reader. Since
/// state version 6, `Restocked` stores no more either.
pub const EVENT_ITEMS_MAX: usize = 20;
/// The maximum number of units of a variant, including all restocks.
pub const STOCK_MAX: u64 = 1_000_000_000;
/// The longest name of a time zone, in bytes. Existing names have at most 32.
pub const ZONE_MAX: usize = 64;
/// The allowed range of `hold_ms`: from one second to one day.
pub const HOLD_MS_RANGE: std::ops::RangeInclusive<u64> = 1_000..=DAY_MS;
/// The maximum number of destinations of a drop.
pub const DESTINATIONS_MAX: usize = 120;
/// [`DESTINATIONS_MAX`] before state version 6.
pub const DESTINATIONS_MAX_WITHOUT_REGIONS: usize = 60;
/// The longest seller text and the longest reason of a delay, in characters.
pub const TERMS_TEXT_MAX: usize = 500;
/// How many days ahead the day of sending may be: twenty years. While a drop sells, it can only be moved to a later
/// one, so a mistyped `2072` would stay, and with it the addresses.
pub const SHIPS_BY_DAYS_MAX: u32 = 7_300;
/// 100 %, in thousandths of a percent.
pub const TAX_RATE_MAX: u32 = 100_000;
/// The longest time from the closing of a draw to its beacon: one day.
pub const DRAW_GAP_MAX_MS: u64 = DAY_MS;

/// The lifecycle phase of a drop.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode)]
#[cbor(index_only)]
pub enum Phase {
    #[n(0)]
    Scheduled,
    #[n(1)]
    Live,
    #[n(2)]
    Paused,
    #[n(3)]
    Ended,
    #[n(4)]
    Cancelled,
}

/// The public status: the phase, and whether units are for sale.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode)]
#[cbor(index_only)]
pub enum Status {
    #[n(0)]
    Upcoming,
    #[n(1)]
    Live,
    #[n(2)]
    Paused,
    #[n(3)]
    SoldOut,
    #[n(4)]
    Ended,
    #[n(5)]
    Cancelled,
}

/// The three public listings that a drop moves through.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Stage {
    Upcoming = 1,
    Live = 2,
    Ended = 3,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Drop {
    #[n(0)]
    pub id: DropId,
    #[n(1)]
    pub creator_id: AccountId,
    /// The cover, if it has [item terms](Drop::item_terms).
    #[n(2)]
    pub product_id: ProductId,
    /// Its own price, else its main drop's own, else the product's when the drop was scheduled. Fixed once it opens.
    #[n(3)]
    pub unit_price: Money,
    #[n(4)]
    pub phase: Phase,
    /// No units are for sale; held units may be released.
    #[n(5)]
    pub sold_out: bool,
    /// `LowStock` was emitted and the stock has not risen above the threshold since.
    #[n(6)]
    pub low_stock_notified: bool,
    #[n(7)]
    pub starts_at: Timestamp,
    /// [`Timestamp::NEVER`] for a drop without an end.
    #[n(8)]
    pub ends_at: Timestamp,
    /// 0: no limit.
    #[n(9)]
    pub per_customer_limit: u32,
    #[n(10)]
    pub hold_ms: u64,
    /// 0: never.
    #[n(11)]
    pub low_stock_threshold: u64,
    #[n(12)]
    pub created_at: Timestamp,
    /// The log index of the last change, except of its stock.
    #[n(13)]
    pub version: u64,
    /// The variants with waiters, by their indices in the stock, in order; absent without waiters. Their units are
    /// reserved for the waitlist.
    #[n(14)]
    pub waitlisted_items: Option<Vec<u16>>,
    /// The time zone in which its times were planned, for example `Europe/Berlin`.
    #[n(15)]
    pub time_zone: Option<String>,
    /// Boxed: most drops have none.
    #[n(16)]
    pub terms: Option<Box<SaleTerms>>,
    #[cbor(n(17), with = "super::options::encoding", has_nil)]
    pub options: DropOptions,
    /// Whether its stock ledger has been kept from the beginning.
    #[n(18)]
    pub has_ledger: Option<bool>,
    /// Units that the creator has set aside.
    #[n(19)]
    pub set_aside: Option<u64>,
    #[n(20)]
    pub draw: Option<Box<DrawTerms>>,
    /// The account and fee rate when it was scheduled.
    #[n(21)]
    pub settlement: Option<Box<super::Settlement>>,
    /// A copy of the creator's details, which follows them until the drop is over.
    #[n(22)]
    pub seller_details: Option<Box<SellerDetails>>,
    /// Present while it is taken down: itself, or with its product or its creator.
    #[n(23)]
    pub takedown: Option<TakedownMark>,
    /// Until when some account has to wait after unpaid holds.
    #[n(24)]
    pub waits_end_at: Option<Timestamp>,
    /// The drop for which this one is the early access.
    #[n(25)]
    pub main_drop_id: Option<DropId>,
    /// The early access of this drop.
    #[n(26)]
    pub early_drop_id: Option<DropId>,
    /// Units that have moved from this drop to its main drop; since state version 6 also to its early access or a rerun.
    #[n(27)]
    pub moved_units: Option<u64>,
    /// When it was first live, if it has a waiting room.
    #[n(28)]
    pub room_closed_at: Option<Timestamp>,
    /// Present while only entrants can buy.
    #[n(29)]
    pub head_start: Option<super::HeadStart>,
    /// The units that parked entrants wait for, ordered by item; absent without any. Latecomers cannot have them.
    #[n(30)]
    pub kept_units: Option<Vec<KeptUnits>>,
    /// When the last order ends that was placed before the hold was shortened.
    #[n(31)]
    pub longer_holds_end_at: Option<Timestamp>,
    /// What reruns have taken, ordered by item; absent if nothing.
    #[n(32)]
    pub moved_items: Option<Vec<super::MovedItem>>,
    /// Present after a restore, until the creator resumes, ends or cancels its paused early access, or resumes this
    /// drop. Units of that may have been sold after the backup, so this drop does not open by itself.
    #[n(33)]
    pub awaits_early_check: Option<bool>,
    /// Present for early access that has taken units from its main drop. An item without units there is then still an
    /// item of both, and early access ends when entries to a draw open.
    #[n(34)]
    pub has_main_units: Option<bool>,
    #[n(35)]
    pub blocked_items: Option<Box<super::BlockedItems>>,
    /// Read it through [`Drop::as_run`].
    #[n(38)]
    pub run: Option<Box<super::Run>>,
    /// Present once its rates or its seller were corrected: see [`Drop::uncorrected_terms`].
    #[n(39)]
    pub terms_at_opening: Option<Box<super::OpeningTerms>>,
    /// The value of `set_aside` at a restore that may have lost sales of this drop. Present until the drop is resumed.
    #[n(40)]
    pub set_aside_at_restore: Option<u64>,
    /// Only for a main drop.
    #[n(41)]
    pub shelf_marks: Option<Box<super::ShelfMarks>>,
    /// The SKUs of products and variants, by the keys of the items that sell them; absent without any. It is a copy that
    /// follows the products until the drop is over, so that a purchase reads none.
    #[n(42)]
    pub product_skus: Option<BTreeMap<String, String>>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct KeptUnits {
    /// The index of the item in the stock.
    #[n(0)]
    pub item: u16,
    /// They may be more than are available.
    #[n(1)]
    pub units: u64,
}

/// Marks a drop that is taken down. Such a drop is never live.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct TakedownMark {
    /// Whether it is paused only because of the takedown, and so resumes afterwards.
    #[n(0)]
    pub resumes: bool,
}

/// What is announced of a draw, and how far it has come.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct DrawTerms {
    /// Entrants are taken before it.
    #[n(0)]
    pub closes_at: Timestamp,
    /// The round of the beacon that decides.
    #[n(1)]
    pub round: u64,
    /// When that round comes.
    #[n(2)]
    pub round_at: Timestamp,
    /// The key of the beacon (BLS12-381, G2, compressed).
    #[cbor(n(3), with = "minicbor::bytes")]
    pub public_key: [u8; 96],
    #[n(4)]
    pub closed_at: Option<Timestamp>,
    /// When each entrant had a place. Until then nothing is sold.
    #[n(5)]
    pub drawn_at: Option<Timestamp>,
}

impl DrawTerms {
    /// Whether entrants have time between the start of the drop and the closing, the list of them can be fixed before
    /// the beacon comes, and units can be offered before the end.
    pub(super) fn fits(&self, starts_at: Timestamp, ends_at: Timestamp) -> bool {
        [starts_at, self.closes_at, self.round_at, ends_at].is_sorted_by(|one, next| one < next)
            && self.round_at.since_ms(self.closes_at) <= DRAW_GAP_MAX_MS
    }
}

/// What buyers are promised besides the units. Stored from state version 3 on.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct SaleTerms {
    /// Empty: needs no parcel. Each location once, ordered by location.
    #[n(0)]
    pub ships_to: Vec<Destination>,
    /// The day by which everything is sent: see [`Timestamp::day`].
    #[n(1)]
    pub ships_by: Option<u32>,
    /// Why `ships_by` was moved last.
    #[n(2)]
    pub delay_reason: Option<String>,
    /// In thousandths of a percent: for orders without a parcel, and where a destination has none of its own.
    #[n(3)]
    pub tax_rate: Option<u32>,
    /// The seller as receipts name them: name, address, tax number. The creator's name if absent.
    #[n(4)]
    pub seller: Option<String>,
    /// Only accounts with a confirmed address may order. Absent for `false`.
    #[n(5)]
    pub verified_email: Option<bool>,
    /// The digest of the code that opens the drop.
    #[cbor(n(6), with = "minicbor::bytes")]
    pub code: Option<[u8; 16]>,
    /// Who has followed the creator since then may order, too.
    #[n(7)]
    pub followers_since: Option<Timestamp>,
    /// Whether the limit also applies per card: see [`Drop::is_protected`]. Absent for `false`.
    #[n(8)]
    pub per_card: Option<bool>,
    /// For reduced items, where `tax_rate` applies to the others.
    #[n(9)]
    pub reduced_tax_rate: Option<u32>,
    /// The postage from which [surcharges](SaleTerms::surcharge) are measured. Absent for that of the cheapest destination.
    #[n(10)]
    pub base_postage: Option<u64>,
}

impl Drop {
    /// The SKU that a purchase of the item with this key gets.
    pub fn product_sku(&self, key: &str) -> Option<&str> {
        self.product_skus.as_ref()?.get(key).map(String::as_str)
    }

    /// Whether its orders need an address.
    pub fn ships(&self) -> bool {
        self.terms.as_ref().is_some_and(|terms| !terms.ships_to.is_empty())
    }

    /// Whether only accounts with a confirmed address may order.
    pub fn needs_verified_email(&self) -> bool {
        self.terms.as_ref().is_some_and(|terms| terms.verified_email == Some(true))
    }

    /// The drop whose limit applies to orders of this one. The counts of accounts, mailboxes and cards are stored
    /// under its id, and digests use its key.
    pub fn limit_drop_id(&self) -> DropId {
        self.main_drop_id.unwrap_or(self.id)
    }

    /// Whether the limit also applies per mailbox, from state version 4 on.
    pub fn limits_mailboxes(&self) -> bool {
        self.per_customer_limit != 0 && self.needs_verified_email()
    }

    /// Whether its terms make the limit apply per mailbox and per card.
    pub fn is_protected(&self) -> bool {
        self.limits_mailboxes() && self.terms.as_ref().is_some_and(|terms| terms.per_card == Some(true))
    }

    /// Whether the limit also applies per card.
    pub fn limits_cards(&self) -> bool {
        self.is_protected() || self.per_customer_limit != 0 && self.options.limit_per_card.is_some()
    }

    /// Whether consecutive purchases write its stock once. Other drops with terms do not, since that would change the
    /// hashes of state version 3.
    pub(crate) fn shares_writes(&self) -> bool {
        let may_share = || self.limits_cards() || self.has_cart() || !self.item_terms().is_empty();
        self.is_plain() || may_share() && self.draw.is_none() && self.waitlisted_items.is_none()
    }

    /// Whether only those may order who have its code, or have followed its creator for long enough.
    pub fn is_early_access(&self) -> bool {
        self.terms.as_ref().is_some_and(|terms| terms.code.is_some() || terms.followers_since.is_some())
    }

    /// Whether purchases depend only on its phase, its stock and the limit of a customer. They have no rows in its
    /// ledger.
    pub(crate) fn is_plain(&self) -> bool {
        self.terms.is_none() && self.draw.is_none() && self.waitlisted_items.is_none()
    }

    /// Whether units are kept for a draw that has not come.
    pub fn awaits_draw(&self) -> bool {
        self.draw.as_ref().is_some_and(|draw| draw.drawn_at.is_none())
    }

    /// Whether the variant at this index in the stock has waiters.
    pub fn is_waitlisted(&self, item: usize) -> bool {
        let items = self.waitlisted_items.as_deref().unwrap_or_default();
        items.binary_search_by_key(&item, |waitlisted| usize::from(*waitlisted)).is_ok()
    }

    /// The units of an item that are kept for entrants whose source holds its share.
    pub fn kept_units(&self, item: usize) -> u64 {
        let kept = self.kept_units.as_deref().unwrap_or_default();
        kept.binary_search_by_key(&item, |kept| usize::from(kept.item)).map_or(0, |index| kept[index].units)
    }

    /// How many of an item's available units no waiter is owed.
    pub fn unclaimed_units(&self, item: usize, available: u64) -> u64 {
        if self.is_waitlisted(item) { 0 } else { available.saturating_sub(self.kept_units(item)) }
    }

    /// The number of units for sale: those that no waiter is owed, of items that are not taken down.
    pub fn for_sale(&self, stock: &Stock) -> u64 {
        if self.waitlisted_items.is_none() && self.kept_units.is_none() && self.item_terms().is_empty() {
            return stock.available();
        }
        let items = stock.0.iter().enumerate().filter(|(index, _)| !self.is_item_marked(*index));
        items.map(|(index, item)| self.unclaimed_units(index, item.available)).sum()
    }

    pub fn status(&self) -> Status {
        match self.phase {
            Phase::Scheduled => Status::Upcoming,
            // People can enter a draw also while all its units are set aside.
            Phase::Live if self.sold_out && !self.awaits_draw() => Status::SoldOut,
            Phase::Live => Status::Live,
            Phase::Paused => Status::Paused,
            Phase::Ended => Status::Ended,
            Phase::Cancelled => Status::Cancelled,
        }
    }

    /// Its end does not wait for the tick.
    pub(crate) fn is_over_at(&self, now: Timestamp) -> bool {
        self.stage() == Stage::Ended || self.ends_at <= now
    }

    pub fn stage(&self) -> Stage {
        match self.phase {
            Phase::Scheduled => Stage::Upcoming,
            Phase::Live | Phase::Paused => Stage::Live,
            Phase::Ended | Phase::Cancelled => Stage::Ended,
        }
    }
}

/// The stock of one variant.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Item {
    #[n(0)]
    pub sku: String,
    /// All units that were ever for sale: the initial stock and all restocks, without those that were withdrawn.
    #[n(1)]
    pub stock: u64,
    #[n(2)]
    pub available: u64,
    #[n(3)]
    pub held: u64,
    #[n(4)]
    pub sold: u64,
}

impl Item {
    pub(super) fn new(sku: String, stock: u64) -> Item {
        Item { sku, stock, available: stock, held: 0, sold: 0 }
    }

    /// Whether it was given the maximum stock, which stands for no limit. Early access may have sold a part of that.
    pub fn is_unlimited(&self) -> bool {
        self.stock > STOCK_MAX / 2
    }

    /// Moves units between the counts.
    ///
    /// # Panics
    ///
    /// If a count would become negative or the sum would be wrong: the node must stop before it oversells.
    pub(super) fn shift(&mut self, available: i64, held: i64, sold: i64) {
        let shifted = |count: u64, by: i64| count.checked_add_signed(by).expect("no count is ever negative");
        (self.available, self.held, self.sold) =
            (shifted(self.available, available), shifted(self.held, held), shifted(self.sold, sold));
        self.assert_conserved();
    }

    /// # Panics
    ///
    /// If `stock = available + held + sold` does not hold.
    pub fn assert_conserved(&self) {
        let counted = self.available.checked_add(self.held).and_then(|sum| sum.checked_add(self.sold));
        assert_eq!(counted, Some(self.stock), "stock = available + held + sold, of {}", self.sku);
    }
}

/// The stock of all variants of a drop, in the order of the schedule command.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
#[cbor(transparent)]
pub struct Stock(#[n(0)] pub Vec<Item>);

impl Stock {
    pub fn available(&self) -> u64 {
        self.0.iter().map(|item| item.available).sum()
    }

    /// The available units without those of unlimited items, for totals that people read.
    pub fn limited_available(&self) -> u64 {
        self.0.iter().filter(|item| !item.is_unlimited()).map(|item| item.available).sum()
    }

    pub fn item(&self, sku: &str) -> Option<&Item> {
        self.0.iter().find(|item| item.sku == sku)
    }

    /// The index of a variant. The sku may be omitted if there is only one variant.
    pub fn index_of(&self, sku: Option<&str>) -> Option<usize> {
        match (sku, &self.0[..]) {
            (None, [_]) => Some(0),
            (None, _) => None,
            (Some(sku), items) => items.iter().position(|item| item.sku == sku),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[should_panic(expected = "stock = available + held + sold, of mug")]
    fn inconsistent_count_panics() {
        Item { held: 1, sold: 1, ..Item::new("mug".into(), 5) }.assert_conserved();
    }

    #[test]
    fn shifting_units_conserves_the_stock() {
        let mut item = Item::new("mug".into(), 5);
        item.shift(-3, 3, 0);
        item.shift(0, -2, 2);
        assert_eq!((item.stock, item.available, item.held, item.sold), (5, 2, 1, 2));
    }
}
