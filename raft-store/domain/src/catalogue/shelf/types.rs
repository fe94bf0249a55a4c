//! Stored rows, and the counts that follow from them.

use std::collections::BTreeMap;

use minicbor::{Decode, Encode};

use crate::selling::drops::{self, Drop, Stage};
use crate::{DropId, FatalError, ProductId, View};

/// What has one count: a product, or one of its variants.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Encode, Decode)]
pub struct Good {
    #[n(0)]
    pub product_id: ProductId,
    /// Empty for none.
    #[n(1)]
    pub variant: String,
}

impl Good {
    pub(super) fn named(&self, variant: &str) -> Good {
        Good { product_id: self.product_id, variant: variant.to_owned() }
    }

    /// What the item at this index in the stock sells.
    pub(super) fn of_item(drop: &Drop, index: usize, sku: &str) -> Good {
        let variant = match drop.item_terms().get(index) {
            Some(terms) => terms.variant.as_deref(),
            None => drop.variant_name(sku),
        };
        Good { product_id: drop.product_and_price(index).0, variant: variant.unwrap_or_default().to_owned() }
    }
}

/// Where the units of a good are. `made` is the sum of the five counts after it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Counts {
    #[n(0)]
    pub variant: String,
    #[n(1)]
    pub made: u64,
    #[n(2)]
    pub on_shelf: u64,
    /// In drops that are not over.
    #[n(3)]
    pub available: u64,
    #[n(4)]
    pub held: u64,
    #[n(5)]
    pub sold: u64,
    /// Sold elsewhere, set aside, or left over of fresh goods.
    #[n(6)]
    pub gone: u64,
    /// Whether the shelf may have more units, so that the seller should count them.
    #[n(7)]
    pub needs_check: bool,
    /// The main drops in which it is offered or held, newest first.
    #[n(8)]
    pub drop_ids: Vec<DropId>,
}

/// The units of a good in one drop, or in all.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub(super) struct Units {
    #[n(0)]
    pub available: u64,
    #[n(1)]
    pub held: u64,
    #[n(2)]
    pub sold: u64,
    /// Unsold in a drop that is over.
    #[n(3)]
    pub left: u64,
    /// The same for fresh goods.
    #[n(4)]
    pub perished: u64,
    /// The number of items that are fresh or made to order. Even a single such unit is no one-off piece.
    #[n(5)]
    pub batches: u64,
    /// The number of items whose counts a purchase can change.
    #[n(6)]
    pub open_items: u64,
}

impl Units {
    pub(super) fn total(&self) -> u64 {
        self.available + self.held + self.sold + self.left + self.perished
    }

    /// Replaces one part of this sum.
    ///
    /// # Panics
    ///
    /// If `old` is not part of it.
    pub(super) fn replace(&mut self, old: &Units, new: &Units) {
        let replaced = |sum: u64, old: u64, new: u64| (sum + new).checked_sub(old).expect("no count is ever negative");
        self.available = replaced(self.available, old.available, new.available);
        self.held = replaced(self.held, old.held, new.held);
        self.sold = replaced(self.sold, old.sold, new.sold);
        self.left = replaced(self.left, old.left, new.left);
        self.perished = replaced(self.perished, old.perished, new.perished);
        self.batches = replaced(self.batches, old.batches, new.batches);
        self.open_items = replaced(self.open_items, old.open_items, new.open_items);
    }

    pub(super) fn include(&mut self, part: &Units) {
        self.replace(&Units::default(), part);
    }
}

/// The row of a good.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub(super) struct Tally {
    /// The sum of all records.
    #[n(0)]
    pub in_drops: Units,
    /// Units on the shelf that are in no drop. Negative if ended drops still list units that the shelf no longer has.
    #[n(1)]
    pub loose: i64,
    #[n(2)]
    pub gone: u64,
    /// Units that have come back, although their drop counts them as sold.
    #[n(3)]
    pub returned: u64,
    #[n(4)]
    pub needs_check: bool,
    #[n(5)]
    pub last_sold_in: Option<DropId>,
    /// The one or two drops whose unit of a piece may be that of another drop. The first to reach the shelf is not counted.
    #[n(6)]
    pub doubted_in: Vec<DropId>,
    /// Only for the backfill: the drop whose seller is known to have chosen among the leftovers.
    #[n(7)]
    pub moved_to: Option<DropId>,
    /// Those of the `returned` units whose orders can still be refunded, which must not restock them again.
    #[n(8)]
    pub unrefunded: u64,
    /// The drop that has sold all of those, if that is certain.
    #[n(9)]
    pub unrefunded_in: Option<DropId>,
    /// The present name of its variant, which gets all that reaches this shelf.
    #[n(10)]
    pub renamed_to: Option<String>,
    /// The names whose `renamed_to` is this one.
    #[n(11)]
    pub former_names: Option<Vec<String>>,
    /// Units that have come back and were taken for gone or refunded ones, although they may be a buyer's whose order can
    /// still be refunded.
    #[n(12)]
    pub maybe_returned: Option<u64>,
    /// Leftovers that had left the shelf when they turned out to be fresh. Their drops list them as perished, but they
    /// count where they have gone.
    #[n(13)]
    pub taken_leftovers: Option<u64>,
    /// Where the latest gone units were, the oldest first.
    #[n(14)]
    pub origins: Option<Vec<Origin>>,
}

/// The place that gone units have left.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub(super) struct Origin {
    /// A main drop. Absent for the shelf.
    #[n(0)]
    pub drop_id: Option<DropId>,
    #[n(1)]
    pub units: u64,
}

impl Tally {
    /// The good that this is the tally of, under its present name.
    pub(super) fn present_name(&self, good: &Good) -> Good {
        self.renamed_to.as_ref().map_or_else(|| good.clone(), |name| good.named(name))
    }

    pub(super) fn on_shelf(&self) -> u64 {
        self.in_drops.left.saturating_add_signed(self.loose)
    }

    pub(super) fn sold(&self) -> u64 {
        self.in_drops.sold.saturating_sub(self.returned)
    }

    pub(super) fn perished(&self) -> u64 {
        self.in_drops.perished.saturating_sub(self.taken_leftovers.unwrap_or_default())
    }

    pub(super) fn made(&self) -> u64 {
        let Units { available, held, .. } = self.in_drops;
        self.on_shelf() + available + held + self.sold() + self.gone + self.perished()
    }

    /// Puts units on the shelf that were gone, or else sold. The caller has checked that there are enough.
    pub(super) fn take_back(&mut self, units: u64) {
        let from_gone = units.min(self.gone);
        self.gone -= from_gone;
        self.returned += units - from_gone;
        self.loose += units as i64;
    }

    pub(super) fn set_maybe_returned(&mut self, units: u64) {
        self.maybe_returned = if units == 0 { None } else { Some(units) };
    }

    /// How many units that came back before their refund can be those of this drop's orders.
    pub(super) fn unrefunded_of(&self, id: DropId) -> u64 {
        if self.unrefunded_in.is_none_or(|sold_in| sold_in == id) { self.unrefunded } else { 0 }
    }

    /// Stops counting units on the shelf that may be counted in another drop too, and asks the seller.
    pub(super) fn doubt(&mut self, units: u64) {
        let units = units.min(self.on_shelf());
        self.loose -= units as i64;
        self.needs_check |= units > 0;
    }
}

/// An item of a main drop, together with its part in early access.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Lot {
    pub sku: String,
    pub good: Good,
    pub units: Units,
    /// How many of them were on the shelf before. They go back if the plan changes before the opening.
    pub from_shelf: u64,
    /// The last quantity above 0 that was planned for it, here or in the runs before. It is 0 before state version 9.
    pub batch: u64,
}

impl Lot {
    /// The batch of a lot that was counted before state version 9 is what it has now.
    pub(super) fn known_batch(&self) -> u64 {
        if self.batch > 0 { self.batch } else { self.units.total() }
    }
}

/// The items of a main drop as they were last counted, in the order of its stock.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Record {
    pub lots: Vec<Lot>,
    /// Whether the drop was over, and had held units.
    pub is_unsettled: bool,
}

impl Record {
    /// Counts a main drop as it is now, without `from_shelf` and `batch`.
    pub(super) fn of(view: &dyn View, drop: &Drop) -> Result<Record, FatalError> {
        let is_over = drop.stage() == Stage::Ended;

        let mut record = Record::default();
        for (index, item) in drops::stock_with_early_access(view, drop)?.0.into_iter().enumerate() {
            let good = Good::of_item(drop, index, &item.sku);
            if drop.is_uncounted(&item.sku) {
                let units = Units { batches: 1, ..Units::default() };
                record.lots.push(Lot { good, sku: item.sku, units, from_shelf: 0, batch: 0 });
                continue;
            }

            let is_fresh = drop.is_fresh(good.product_id);
            let mut units = Units { held: item.held, sold: item.sold, ..Units::default() };
            units.batches = u64::from(is_fresh || drop.is_timed_edition());
            units.open_items = u64::from(item.held > 0 || (!is_over && item.available > 0));

            // The units of a timed edition do not exist before they are ordered, and awaited ones count where they are.
            let own = item.available.saturating_sub(drop.awaited_units(&item.sku));
            let unsold = if drop.is_timed_edition() { 0 } else { own };
            if !is_over {
                units.available = unsold;
            } else if is_fresh {
                units.perished = unsold;
            } else {
                units.left = unsold;
            }

            record.is_unsettled |= is_over && item.held > 0;
            record.lots.push(Lot { good, sku: item.sku, units, from_shelf: 0, batch: 0 });
        }
        Ok(record)
    }

    /// Several items can sell the same good.
    pub(super) fn by_good(&self) -> BTreeMap<Good, Units> {
        let mut sums: BTreeMap<Good, Units> = BTreeMap::new();
        for lot in &self.lots {
            sums.entry(lot.good.clone()).or_default().include(&lot.units);
        }
        sums
    }
}
