//! Where the link of a drop leads once it has nothing to sell: to another run, or to the drops that have its items now.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::{Drop, Filter, Stage, Status, Stock, expected_stock, is_item_taken_down, is_taken_down, listed, table};
use crate::{DropId, FatalError, ProductId, View};

/// How many of a product's live drops are candidates, and how many upcoming ones.
const DROPS_PER_PRODUCT: usize = 8;
/// How many drops are candidates in all.
const DROPS_MAX: usize = 20;

/// An item of a drop that another drop sells, now or once it opens.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ItemElsewhere {
    pub sku: String,
    pub drop_id: DropId,
    pub sku_there: String,
}

/// What the visitors of a drop can buy instead.
#[derive(Debug, Default)]
pub struct Onward {
    /// The current run of its series, or else another drop of its products.
    pub drop: Option<Drop>,
    /// Empty until the drop is over.
    pub items: Vec<ItemElsewhere>,
}

impl Onward {
    /// `from` is a main drop, and `runs` are those of its series that are not taken down.
    pub fn of(view: &dyn View, from: &Drop, runs: &[Drop]) -> Result<Onward, FatalError> {
        let is_over = from.stage() == Stage::Ended;

        // A drop that has just sold out has a crowd, so only the product that stands for it is looked up.
        let products = if is_over { from.product_ids() } else { BTreeSet::from([from.product_id]) };
        let others = drops_that_sell(view, from, products)?;
        let items = if is_over { find_items(view, from, &others)? } else { Vec::new() };

        let mut next = current_run(from, runs);
        if next.is_none_or(|run| run.id == from.id) {
            next = others.first();
        }
        Ok(Onward { drop: next.cloned(), items })
    }
}

/// The run that sells, or else the next to open, or else one that is sold out or paused. A run for which buyers need access
/// counts only if `from` is such a run too.
pub fn current_run<'a>(from: &Drop, runs: &'a [Drop]) -> Option<&'a Drop> {
    runs.iter()
        .filter(|run| run.stage() != Stage::Ended)
        .filter(|run| from.is_early_access() || !run.is_early_access())
        .min_by_key(|run| urgency(run))
}

/// Of two drops that sell, the one that ends first is this week's. Without an end, it is the later run.
fn urgency(drop: &Drop) -> (u8, u64, Reverse<u64>) {
    let number = Reverse(drop.as_run().number);
    match drop.status() {
        Status::Live => (0, drop.ends_at.0, number),
        Status::Upcoming => (1, drop.starts_at.0, number),
        _ => (2, 0, number),
    }
}

/// The other drops of these products in which anybody can buy, now or once they open. The most urgent comes first.
fn drops_that_sell(view: &dyn View, from: &Drop, products: BTreeSet<ProductId>) -> Result<Vec<Drop>, FatalError> {
    // The products of a menu are mostly in the same few drops, so each of those is decoded once.
    let mut live = BTreeSet::new();
    let mut upcoming = BTreeSet::new();
    for product in products {
        let filter = Filter::of_product(product);
        live.extend(listed::ids(view, Filter { stage: Some(Stage::Live), ..filter }, None, DROPS_PER_PRODUCT)?);
        upcoming.extend(listed::next_ids(view, filter, DROPS_PER_PRODUCT)?);
    }

    let mut drops = Vec::new();
    for id in live.into_iter().rev().chain(upcoming.into_iter().rev()).filter(|id| *id != from.id).take(DROPS_MAX) {
        let Some(drop) = table::get(view, id)? else { continue };
        let sells = matches!(drop.status(), Status::Live | Status::Upcoming);
        if sells && !drop.is_early_access() && !is_taken_down(view, &drop)? {
            drops.push(drop);
        }
    }
    drops.sort_by_key(urgency);
    Ok(drops)
}

fn find_items(view: &dyn View, from: &Drop, others: &[Drop]) -> Result<Vec<ItemElsewhere>, FatalError> {
    let mut offers = BTreeMap::new();
    for other in others {
        let stock = expected_stock(view, other)?;
        for (index, good) in goods(other, &stock).into_iter().enumerate() {
            if other.units_on_sale(&stock, index) > 0 && !is_item_taken_down(view, other, index)? {
                offers.entry(good).or_insert_with(|| (other.id, stock.0[index].sku.clone()));
            }
        }
    }

    let stock = table::stock(view, from.id)?;
    let mut items = Vec::new();
    for (item, good) in stock.0.iter().zip(goods(from, &stock)) {
        if let Some((drop_id, sku)) = offers.get(&good) {
            items.push(ItemElsewhere { sku: item.sku.clone(), drop_id: *drop_id, sku_there: sku.clone() });
        }
    }
    Ok(items)
}

fn goods(drop: &Drop, stock: &Stock) -> Vec<(ProductId, Option<String>)> {
    if drop.item_terms().is_empty() {
        return stock.0.iter().map(|item| (drop.product_id, drop.implied_terms(&item.sku).variant)).collect();
    }
    drop.item_terms().iter().map(|terms| (terms.product_id, terms.variant.clone())).collect()
}
