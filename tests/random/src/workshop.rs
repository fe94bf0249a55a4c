//! The physical goods of the sellers, as they would count them on paper: from what they did, and what their drops show.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::rest::drops::{DEFAULT_SKU, DropStatus};
use livedrop_proto::rest::orders::OrderStatus;

use crate::actors::Act;
use crate::steps::{AfterSale, Label, Manage, SKUS, ShelfAction, Step};
use crate::view::{DropView, Good, OrderView, View};

#[derive(Default)]
pub struct Workshop {
    /// Timed editions are made to order, and have no count.
    pub counts: BTreeMap<Good, Count>,
    /// The main drops that were run again, repeat another, or have a fresh product.
    runs: BTreeSet<Label>,
    /// The main drops whose leftovers are thrown away.
    fresh: BTreeSet<Label>,
    /// The main drops in which that is so for only one product, with its id.
    fresh_products: BTreeMap<Label, String>,
    /// The ids of the products that are fresh in all their drops.
    ticked: BTreeSet<String>,
    /// The main drops that got units from the shelf.
    supplied: BTreeSet<Label>,
}

#[derive(Debug, Default)]
pub struct Count {
    pub made: i64,
    /// Sold elsewhere, broken or set aside.
    pub gone: i64,
    /// How many of those have come back. The shop cannot tell them from a buyer's return.
    undone: i64,
    /// The orders whose piece is back, although their drop still counts it as sold.
    pub returns: Vec<String>,
    /// How often a buyer has brought a unit back.
    pub times_returned: i64,
    /// Whether the seller has added a second unit of a one-off piece without saying that it is another one.
    is_doubted: bool,
    /// Leftovers that had left the shelf when they were called fresh, although their drops still list them.
    taken_leftovers: i64,
}

impl Workshop {
    /// What the seller finds on the shelf. It is negative if the shop has more units than exist.
    pub fn on_shelf(&self, view: &View, good: &Good) -> i64 {
        let mut in_drops = 0;
        for (drop, item) in view.items_of(good) {
            in_drops += item.held + item.sold;
            if !view.drops[&drop.family].is_over() || self.is_fresh_in(drop.family, good) {
                in_drops += drop.at_hand(item);
            }
        }
        let Some(count) = self.counts.get(good) else { return -(in_drops as i64) };
        let existing = count.made - count.gone + count.returns.len() as i64;
        existing - (in_drops as i64 - count.taken_leftovers)
    }

    pub fn is_fresh(&self, view: &View, good: &Good) -> bool {
        view.items_of(good).iter().any(|(drop, _)| self.is_fresh_in(drop.family, good))
    }

    /// Whether some of its drops call it fresh and others do not, which only the API can bring about.
    pub fn is_partly_fresh(&self, view: &View, good: &Good) -> bool {
        self.is_fresh(view, good) && view.items_of(good).iter().any(|(drop, _)| !self.is_fresh_in(drop.family, good))
    }

    /// What lies in the workshop and is promised to nobody.
    pub fn in_hand(&self, view: &View, good: &Good) -> i64 {
        let is_free = |drop: &DropView| !view.drops[&drop.family].is_over() && !drop.is_unlisted();
        let open = view.items_of(good).into_iter().filter(|(drop, _)| is_free(drop));
        self.on_shelf(view, good) + open.map(|(drop, item)| drop.at_hand(item) as i64).sum::<i64>()
    }

    fn is_fresh_in(&self, main: Label, good: &Good) -> bool {
        self.ticked.contains(&good.product_id)
            || self.fresh.contains(&main)
            || self.fresh_products.get(&main) == Some(&good.product_id)
    }

    /// Whether the seller has said what is fresh in a drop, if only by running it again.
    pub fn has_answer(&self, drop: &DropView) -> bool {
        self.runs.contains(&drop.label)
            || drop.items.iter().any(|item| self.ticked.contains(drop.product_of(&item.sku)))
    }

    pub fn is_one_off(&self, view: &View, good: &Good) -> bool {
        let mut sizes = self.counts.iter().filter(|(other, _)| other.product_id == good.product_id);
        self.counts.get(good).is_some_and(|count| count.made == 1)
            && sizes.all(|(size, count)| count.made <= 1 && !self.is_fresh(view, size))
    }

    /// The order with which a one-off piece has left, and whether its buyer has been refunded for it.
    pub fn last_sale<'a>(&self, view: &'a View, good: &Good) -> Option<(&'a OrderView, bool)> {
        let returns = &self.counts.get(good)?.returns;
        let items = view.items_of(good);
        if items.iter().map(|(_, item)| item.sold).sum::<u64>() <= returns.len() as u64 {
            return None;
        }

        let mut sales = Vec::new();
        for (drop, item) in items.into_iter().filter(|(_, item)| item.sold > 0) {
            for order in drop.orders.iter().filter(|order| order.was_paid() && !returns.contains(&order.id)) {
                if order.units_of(&item.sku) > 0 {
                    let is_refunded = order.status != OrderStatus::Confirmed || order.units_left_of(&item.sku) == 0;
                    sales.push((order, is_refunded));
                }
            }
        }
        sales.into_iter().max_by_key(|(order, is_refunded)| (!*is_refunded, order.number))
    }

    /// Notes what a step has done to the goods.
    pub fn follow(&mut self, before: &View, after: &View, step: &Step, act: &Act) {
        let mut shelves = BTreeMap::new();
        for good in self.counts.keys() {
            shelves.insert(good.clone(), (self.on_shelf(before, good), self.fresh_leftovers(before, good)));
        }

        match step {
            _ if act.refusal.is_some() => {}
            Step::Publish { drop, plan } if !after.drops[drop].is_timed_edition() => {
                for (item, sku) in plan.items.iter().zip(SKUS) {
                    self.count(&after.good(*drop, sku)).made += i64::from(item.stock);
                }
            }
            Step::Manage { drop, action } if !before.drops[drop].is_timed_edition() => {
                self.follow_seller(before, after, &before.drops[drop], action);
            }
            Step::AfterSale { order, action: AfterSale::Swap { sku, restock: false, .. } }
                if !before.drops[&order.drop].is_timed_edition() =>
            {
                self.count(&before.good(order.drop, sku)).gone += 1;
            }
            _ => {}
        }
        self.make_awaited_batches(before, after);

        // She can throw away only what lies on the shelf.
        for (good, (on_shelf, fresh_before)) in shelves {
            let spoiled = self.fresh_leftovers(before, &good) - fresh_before;
            let listed = self.fresh_leftovers(after, &good);
            let count = self.count(&good);
            count.taken_leftovers = (count.taken_leftovers + (spoiled - on_shelf.max(0)).max(0)).min(listed);
        }

        let listed: Vec<i64> = self.counts.keys().map(|good| self.fresh_leftovers(after, good)).collect();
        for ((good, count), listed) in self.counts.iter_mut().zip(listed) {
            // A refund that restocks a piece which is back already makes no second one.
            count.returns.retain(|order_id| !is_restocked(before, after, good, order_id));

            // Where the shop cannot tell two units apart, it may take the lower count if it asks the seller to check.
            let Some(shown) = after.shelf_count(good).filter(|shown| shown.needs_check) else { continue };
            let sold: u64 = after.items_of(good).iter().map(|(_, item)| item.sold).sum();
            count.returns.truncate(sold.saturating_sub(shown.sold) as usize);

            let thrown_away = listed - count.taken_leftovers;
            let still_gone = (shown.gone as i64 - thrown_away - count.gone).clamp(0, count.undone);
            count.gone += still_gone;
            count.undone -= still_gone;

            if count.is_doubted && shown.made as i64 == count.made - 1 {
                count.made -= 1;
                count.is_doubted = false;
            }
        }
    }

    /// The units of a fresh good that its past drops list as unsold.
    fn fresh_leftovers(&self, view: &View, good: &Good) -> i64 {
        let mut units = 0;
        for (drop, item) in view.items_of(good) {
            if view.drops[&drop.family].is_over() && self.is_fresh_in(drop.family, good) {
                units += drop.at_hand(item) as i64;
            }
        }
        units
    }

    /// A drop that begins fetches nothing that the seller has called fresh since she planned it. She makes that.
    fn make_awaited_batches(&mut self, before: &View, after: &View) {
        for planned in before.drops.values() {
            let drop = &after.drops[&planned.label];
            if drop.is_over() || !drop.awaited_units.is_empty() {
                continue;
            }

            for awaited in &planned.awaited_units {
                let good = after.good(drop.label, &awaited.sku);
                if self.is_fresh_in(drop.family, &good) {
                    let stock =
                        after.family(drop).filter_map(|part| part.item(&awaited.sku)).map(|item| item.stock).sum();
                    self.count(&good).made += awaited.stock.min(stock) as i64;
                }
            }
        }
    }

    fn follow_seller(&mut self, before: &View, after: &View, drop: &DropView, action: &Manage) {
        let good = |sku: &str| after.good(drop.label, sku);
        match action {
            Manage::MarkFresh { sku } => {
                self.runs.insert(drop.label);
                self.fresh_products.insert(drop.label, good(sku).product_id);
            }
            Manage::TickFresh { sku } => _ = self.ticked.insert(good(sku).product_id),
            Manage::AddItem { sku } => self.count(&good(sku)).made += 1,
            Manage::AddEarlyAccess { skus, .. } => {
                let goods: Vec<Good> =
                    skus.iter().filter(|sku| drop.item(sku).is_some()).map(|sku| good(sku)).collect();
                self.add(before, drop, &goods, 1);
            }
            Manage::Restock { sku, units } => self.add(before, drop, &[good(sku)], i64::from(*units)),
            Manage::SaveTable { counted, units, .. } if *units > 0 => {
                self.add(before, drop, &[good(counted)], i64::from(*units));
            }
            // She loses nothing by planning with fewer of the units that are still elsewhere.
            Manage::SaveTable { counted: sku, .. } | Manage::SetAside { sku }
                if after.drops[&drop.label].awaited(sku) < drop.awaited(sku) => {}
            Manage::SaveTable { counted, .. } | Manage::SetAside { sku: counted }
                if drop.status == DropStatus::Upcoming =>
            {
                // A planned unit is not made after all, unless it came from the shelf.
                let good = good(counted);
                if !self.supplied.contains(&drop.family) || units_to_make(before, after, &good) < 0 {
                    self.count(&good).made -= 1;
                }
            }
            Manage::SaveTable { counted: sku, .. } | Manage::SetAside { sku } => self.count(&good(sku)).gone += 1,
            Manage::Shelf { action: ShelfAction::SellByLink { next, units: 0 }, .. } => {
                let commission = after.good(*next, DEFAULT_SKU);
                self.count(&commission).made += 1;
                self.ticked.insert(commission.product_id);
            }
            Manage::Shelf { sku, action } => self.follow_shelf(before, drop, &good(sku), *action),
            _ => {
                if let Some(copy) = action.copy().and_then(|copy| after.drops.get(&copy)) {
                    self.follow_copy(before, after, drop, copy, action);
                }
            }
        }
    }

    fn follow_shelf(&mut self, before: &View, drop: &DropView, good: &Good, action: ShelfAction) {
        match action {
            ShelfAction::SellElsewhere { .. } => self.count(good).gone += 1,
            ShelfAction::TakeBack { in_studio } => {
                self.take_back(before, good);
                // The studio returns a unit to the drop that it has left, also to a planned one.
                if in_studio {
                    self.supplied.extend(before.items_of(good).iter().map(|(drop, _)| drop.family));
                }
            }
            ShelfAction::MakeMore { .. } => self.count(good).made += 1,
            ShelfAction::Count { units } => {
                let found = i64::from(units) - self.on_shelf(before, good);
                self.count(good).made += found;
            }
            ShelfAction::Offer { next, new_units, .. } => {
                self.count(good).made += i64::from(new_units);
                self.supplied.insert(next);
            }
            ShelfAction::OfferInStudio { next } => _ = self.supplied.insert(next),
            ShelfAction::SellByLink { next, .. } => {
                if self.is_fresh(before, good) {
                    self.fresh_products.insert(next, good.product_id.clone());
                }
                self.supplied.insert(next);
            }
            ShelfAction::TopUp => _ = self.supplied.insert(drop.family),
            ShelfAction::PutBack => {}
        }
    }

    /// The seller makes what the API calls new, but never a one-off piece, or what is left of the original. In the studio she
    /// makes only fresh goods.
    fn follow_copy(&mut self, before: &View, after: &View, original: &DropView, copy: &DropView, action: &Manage) {
        self.runs.extend([original.label, copy.label]);
        self.supplied.insert(copy.label);
        let is_fresh = self.fresh.contains(&original.label) || matches!(action, Manage::DuplicateFresh { .. });
        if is_fresh {
            self.fresh.extend([original.label, copy.label]);
        }
        if let Some(product_id) = self.fresh_products.get(&original.label).cloned() {
            self.fresh_products.insert(copy.label, product_id);
        }
        if matches!(action, Manage::RunAgain { .. }) {
            return;
        }
        let is_in_studio = action.is_copy_in_studio();

        let mut batches = Vec::new();
        for item in &copy.items {
            let good = after.good(copy.label, &item.sku);
            if self.is_fresh_in(copy.label, &good) {
                let units = units_to_make(before, after, &good).clamp(0, item.stock as i64);
                batches.push((good, units));
            } else if !is_in_studio && !self.is_one_off(before, &good) {
                let left = (before.leftovers(original, &item.sku) as i64).min(self.on_shelf(before, &good));
                let units = units_to_make(before, after, &good).min(item.stock as i64 - left).max(0);
                batches.push((good, units));
            }
        }
        for (good, units) in batches {
            self.count(&good).made += units;
        }
    }

    /// A drop gets further units, and the seller does not say where from. She takes them from the shelf, and
    /// makes the rest. Fresh goods are always new.
    fn add(&mut self, before: &View, drop: &DropView, goods: &[Good], units: i64) {
        let pieces: Vec<&Good> = goods.iter().filter(|good| units == 1 && self.is_one_off(before, good)).collect();
        for good in goods {
            let is_piece = pieces.contains(&good);
            let is_refunded = self.last_sale(before, good).is_some_and(|(_, is_refunded)| is_refunded);
            if is_piece && self.on_shelf(before, good) > 0 {
                self.supplied.insert(drop.family);
            } else if is_piece && (self.count(good).gone > 0 || is_refunded) {
                self.take_back(before, good);
                self.supplied.insert(drop.family);
            } else if is_piece || self.is_fresh_in(drop.family, good) {
                let count = self.count(good);
                count.made += units;
                count.is_doubted |= is_piece;
            } else {
                let from_shelf = self.on_shelf(before, good).clamp(0, units);
                self.count(good).made += units - from_shelf;
                if from_shelf > 0 {
                    self.supplied.insert(drop.family);
                }
            }
        }
    }

    fn take_back(&mut self, before: &View, good: &Good) {
        let sale = self.last_sale(before, good);
        let count = self.count(good);
        if count.gone > 0 {
            count.gone -= 1;
            count.undone += 1;
        } else if let Some((order, _)) = sale {
            count.returns.push(order.id.clone());
            count.times_returned += 1;
        }
    }

    fn count(&mut self, good: &Good) -> &mut Count {
        self.counts.entry(good.clone()).or_default()
    }
}

/// Whether units count as sold although they were refunded. One that comes back could then be of any of their orders.
pub fn has_refunded_units_away(view: &View, good: &Good) -> bool {
    view.items_of(good).into_iter().any(|(drop, item)| {
        let confirmed = drop.orders.iter().filter(|order| order.status == OrderStatus::Confirmed);
        let kept: u32 = confirmed.map(|order| order.units_left_of(&item.sku)).sum();
        item.sold > u64::from(kept)
    })
}

/// How many units the shop has called new in a step, as in "6 from your shelf, 4 new".
fn units_to_make(before: &View, after: &View, good: &Good) -> i64 {
    let made = |view: &View| view.shelf_count(good).map_or(0, |count| count.made as i64);
    made(after) - made(before)
}

fn is_restocked(before: &View, after: &View, good: &Good, order_id: &str) -> bool {
    let sold = |view: &View| -> u64 {
        let items = view.items_of(good).into_iter();
        items.filter(|(drop, _)| drop.orders.iter().any(|order| order.id == order_id)).map(|(_, item)| item.sold).sum()
    };
    before.order(order_id) != after.order(order_id) && sold(after) < sold(before)
}
