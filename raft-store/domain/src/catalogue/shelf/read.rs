//! The counts as they are now: the tallies, and what purchases have changed in the open drops since.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use super::table::{self, DropList};
use super::takeover::OpenDrops;
use super::types::{Record, Tally, Units};
use super::{Counts, Good, awaited, fresh, is_ready};
use crate::catalogue::products::Product;
use crate::selling::drops::{self, Drop, Stage};
use crate::selling::orders::{self, Order};
use crate::{DropId, FatalError, Feature, ProductId, View};

/// How many of a drop's newest orders are searched for a sale or a hold.
pub(super) const ORDERS_MAX: usize = 2_000;

/// Reads counts. It keeps the drops that it has read, since the products on one page are mostly in the same few.
pub struct Reader<'a> {
    view: &'a dyn View,
    /// A response asks several times about each good.
    tallies: BTreeMap<Good, Tally>,
    drops: BTreeMap<DropId, OpenDrop>,
    /// Whether all goods of a product are single units.
    has_only_pieces: BTreeMap<ProductId, bool>,
    last_sales: BTreeMap<DropId, BTreeMap<Good, Order>>,
    free: OpenDrops,
    newest_ids: BTreeMap<ProductId, Option<DropId>>,
    main_drops: BTreeMap<DropId, Drop>,
    lots: BTreeMap<DropId, BTreeMap<Good, Planned>>,
    awaited: BTreeMap<DropId, BTreeMap<Good, u64>>,
}

struct OpenDrop {
    counted: BTreeMap<Good, Units>,
    now: BTreeMap<Good, Units>,
}

/// What a main drop has planned of a good.
#[derive(Default)]
struct Planned {
    /// The key of its last item.
    key: String,
    batch: u64,
}

impl<'a> Reader<'a> {
    pub fn new(view: &'a dyn View) -> Self {
        Reader {
            view,
            tallies: BTreeMap::new(),
            drops: BTreeMap::new(),
            has_only_pieces: BTreeMap::new(),
            last_sales: BTreeMap::new(),
            free: OpenDrops::default(),
            newest_ids: BTreeMap::new(),
            main_drops: BTreeMap::new(),
            lots: BTreeMap::new(),
            awaited: BTreeMap::new(),
        }
    }

    /// The counts of the variants that have had units, ordered by name. Drops can name variants that the product does not.
    pub fn product(&mut self, product_id: ProductId) -> Result<Vec<Counts>, FatalError> {
        let mut tallies = table::tallies(self.view, product_id)?;
        self.tallies.extend(tallies.iter().cloned());
        tallies.retain(|(_, tally)| tally.renamed_to.is_none());
        tallies.into_iter().map(|(good, tally)| self.counts_with_former_names(&good, tally)).collect()
    }

    /// Under the present name of the variant.
    pub fn counts(&mut self, good: &Good) -> Result<Counts, FatalError> {
        let good = table::current(self.view, good)?;
        let tally = table::tally(self.view, &good)?;
        self.counts_with_former_names(&good, tally)
    }

    /// The earlier names of a variant, which drops may still use.
    pub fn former_names(&self, good: &Good) -> Result<Vec<String>, FatalError> {
        Ok(self.tally(good)?.former_names.unwrap_or_default())
    }

    fn tally(&self, good: &Good) -> Result<Tally, FatalError> {
        match self.tallies.get(good) {
            Some(known) => Ok(known.clone()),
            None => table::tally(self.view, good),
        }
    }

    fn spellings(&self, good: &Good) -> Result<Vec<Good>, FatalError> {
        table::spellings_by(good, |good| self.tally(good))
    }

    /// Newest first. The tally tells whether there are any, which spares most goods a scan.
    fn open_drop_ids(&self, good: &Good) -> Result<Vec<DropId>, FatalError> {
        if self.tally(good)?.in_drops.open_items == 0 {
            return Ok(Vec::new());
        }
        table::drop_ids(self.view, good, DropList::Open)
    }

    /// The units that another drop can take over, by their main drops, in the order in which it would.
    pub fn free_in_drops(&mut self, good: &Good) -> Result<BTreeMap<DropId, u64>, FatalError> {
        let mut by_drop = BTreeMap::new();
        if Feature::KeptStock.is_active(self.view)? {
            for (id, _, units) in self.free.with_free(self.view, good)? {
                *by_drop.entry(id).or_default() += units;
            }
        }
        Ok(by_drop)
    }

    /// The units that planned drops await, by their main drops.
    pub fn awaited_in_drops(&mut self, good: &Good) -> Result<BTreeMap<DropId, u64>, FatalError> {
        let mut by_drop = BTreeMap::new();
        for good in self.spellings(good)? {
            for id in self.open_drop_ids(&good)? {
                let by_good = match self.awaited.entry(id) {
                    Entry::Occupied(known) => known.into_mut(),
                    Entry::Vacant(unknown) => {
                        let items = awaited::items(self.view, &table::main_drop(self.view, id)?)?;
                        unknown.insert(sums(items.into_iter().map(|item| (item.good, item.units))))
                    }
                };
                if let Some(units) = by_good.get(&good) {
                    *by_drop.entry(id).or_default() += units;
                }
            }
        }
        Ok(by_drop)
    }

    /// Whether a product is made fresh for each drop.
    pub fn is_fresh(&mut self, product: &Product) -> Result<bool, FatalError> {
        if let Some(is_fresh) = product.fresh {
            return Ok(is_fresh);
        }
        let Some(id) = self.newest_drop_id(product.id)? else { return Ok(false) };
        Ok(self.main_drop(id)?.is_fresh(product.id))
    }

    /// The batch of a good in the newest drop of its product.
    pub fn last_batch(&mut self, good: &Good) -> Result<u64, FatalError> {
        let Some(id) = self.newest_drop_id(good.product_id)? else { return Ok(0) };
        let spellings = self.spellings(good)?;
        let lots = self.lots(id)?;
        Ok(spellings.iter().filter_map(|good| lots.get(good)).map(|planned| planned.batch).sum())
    }

    /// The key of a good's item in the newest drop of its product, or else in a drop that still offers it.
    pub fn item_key(&mut self, good: &Good) -> Result<Option<String>, FatalError> {
        let Some(newest_id) = self.newest_drop_id(good.product_id)? else { return Ok(None) };
        let spellings = self.spellings(good)?;
        if let Some(key) = self.key_in(newest_id, &spellings)? {
            return Ok(Some(key));
        }

        for spelling in &spellings {
            if let Some(&id) = self.open_drop_ids(spelling)?.iter().min() {
                return self.key_in(id, &spellings);
            }
        }
        Ok(None)
    }

    fn key_in(&mut self, id: DropId, spellings: &[Good]) -> Result<Option<String>, FatalError> {
        let lots = self.lots(id)?;
        Ok(spellings.iter().find_map(|good| lots.get(good)).map(|planned| planned.key.clone()))
    }

    fn lots(&mut self, id: DropId) -> Result<&BTreeMap<Good, Planned>, FatalError> {
        let main_id = self.main_drop(id)?.id;
        Ok(match self.lots.entry(main_id) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(unknown) => {
                let mut by_good: BTreeMap<Good, Planned> = BTreeMap::new();
                for lot in table::record(self.view, main_id)?.lots {
                    let batch = lot.known_batch();
                    let planned = by_good.entry(lot.good).or_default();
                    planned.key = lot.sku;
                    planned.batch += batch;
                }
                unknown.insert(by_good)
            }
        })
    }

    fn newest_drop_id(&mut self, product_id: ProductId) -> Result<Option<DropId>, FatalError> {
        Ok(match self.newest_ids.entry(product_id) {
            Entry::Occupied(known) => *known.get(),
            Entry::Vacant(unknown) => *unknown.insert(fresh::newest_drop_id(self.view, product_id)?),
        })
    }

    fn main_drop(&mut self, id: DropId) -> Result<&Drop, FatalError> {
        Ok(match self.main_drops.entry(id) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(unknown) => unknown.insert(table::main_drop(self.view, id)?),
        })
    }

    fn counts_with_former_names(&mut self, good: &Good, mut tally: Tally) -> Result<Counts, FatalError> {
        let former_names = tally.former_names.take().unwrap_or_default();
        let mut counts = self.counts_of(good, tally)?;
        for name in former_names {
            let former = good.named(&name);
            let part = self.counts_of(&former, self.tally(&former)?)?;
            counts.made += part.made;
            counts.available += part.available;
            counts.held += part.held;
            counts.sold += part.sold;
            counts.gone += part.gone;
            counts.drop_ids.extend(part.drop_ids);
        }
        Ok(counts)
    }

    /// Whether it is a one-off piece: one unit of it was ever made. The only XL among many shirts is none.
    pub fn is_one_off(&mut self, good: &Good) -> Result<bool, FatalError> {
        if self.tally(good)?.made() != 1 {
            return Ok(false);
        }
        if let Some(known) = self.has_only_pieces.get(&good.product_id) {
            return Ok(*known);
        }

        let tallies = table::tallies(self.view, good.product_id)?;
        let has_only_pieces = tallies.iter().all(|(_, tally)| tally.made() <= 1 && tally.in_drops.batches == 0);
        self.has_only_pieces.insert(good.product_id, has_only_pieces);
        Ok(has_only_pieces)
    }

    /// The last paid order of a good that has sold units, if it is among the newest orders of its drop.
    pub fn last_sale(&mut self, good: &Good) -> Result<Option<Order>, FatalError> {
        let mut tally = self.tally(good)?;
        self.add_purchases(good, &mut tally)?;
        let Some(id) = tally.last_sold_in else { return Ok(None) };
        if tally.sold() == 0 {
            return Ok(None);
        }

        let sales = match self.last_sales.entry(id) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(unknown) => unknown.insert(last_sales(self.view, id)?),
        };
        Ok(sales.get(good).cloned())
    }

    fn counts_of(&mut self, good: &Good, mut tally: Tally) -> Result<Counts, FatalError> {
        let drop_ids = self.add_purchases(good, &mut tally)?;
        Ok(Counts {
            variant: good.variant.clone(),
            made: tally.made(),
            on_shelf: tally.on_shelf(),
            available: tally.in_drops.available,
            held: tally.in_drops.held,
            sold: tally.sold(),
            gone: tally.gone + tally.perished(),
            needs_check: tally.needs_check,
            drop_ids,
        })
    }

    /// Returns the drops that are still open.
    fn add_purchases(&mut self, good: &Good, tally: &mut Tally) -> Result<Vec<DropId>, FatalError> {
        let mut still_open = Vec::new();
        if tally.in_drops.open_items == 0 {
            return Ok(still_open);
        }

        for id in table::drop_ids(self.view, good, DropList::Open)?.into_iter().rev() {
            let drop = match self.drops.entry(id) {
                Entry::Occupied(known) => known.into_mut(),
                Entry::Vacant(unknown) => unknown.insert(OpenDrop {
                    counted: table::record(self.view, id)?.by_good(),
                    now: Record::of(self.view, &table::main_drop(self.view, id)?)?.by_good(),
                }),
            };
            let counted = drop.counted.get(good).copied().unwrap_or_default();
            let now = drop.now.get(good).copied().unwrap_or_default();

            tally.in_drops.replace(&counted, &now);
            if now.sold > counted.sold {
                tally.last_sold_in = Some(id);
            }
            if now.open_items > 0 {
                still_open.insert(0, id);
            }
        }
        Ok(still_open)
    }
}

fn sums(parts: impl Iterator<Item = (Good, u64)>) -> BTreeMap<Good, u64> {
    let mut sums: BTreeMap<Good, u64> = BTreeMap::new();
    for (good, units) in parts {
        *sums.entry(good).or_default() += units;
    }
    sums
}

/// What the seller last planned of each sku of a main drop. It is absent if that is not known.
pub fn batches(view: &dyn View, main_id: DropId) -> Result<BTreeMap<String, u64>, FatalError> {
    let lots = table::record(view, main_id)?.lots;
    Ok(lots.into_iter().filter(|lot| lot.batch > 0).map(|lot| (lot.sku, lot.batch)).collect())
}

fn last_sales(view: &dyn View, id: DropId) -> Result<BTreeMap<Good, Order>, FatalError> {
    let goods: BTreeMap<String, Good> =
        table::record(view, id)?.lots.into_iter().map(|lot| (lot.sku, lot.good)).collect();

    let mut sales = BTreeMap::new();
    for order in newest_orders(view, id)?.iter().filter(|order| order.status.is_paid()) {
        for good in order.lines().filter_map(|line| goods.get(line.sku)) {
            sales.entry(good.clone()).or_insert_with(|| order.clone());
        }
    }
    Ok(sales)
}

/// The newest orders of a main drop, followed by those of its early access.
pub(super) fn newest_orders(view: &dyn View, id: DropId) -> Result<Vec<Order>, FatalError> {
    let mut found = orders::of_drop(view, id, None, ORDERS_MAX)?;
    if let Some(early_id) = table::main_drop(view, id)?.early_drop_id {
        found.extend(orders::of_drop(view, early_id, None, ORDERS_MAX)?);
    }
    Ok(found.into_iter().map(|(_, order)| order).collect())
}

/// What each item of a drop sells, in the order of its stock. The items of early access sell what those of its main drop do.
pub fn goods(view: &dyn View, drop: &Drop) -> Result<Vec<Good>, FatalError> {
    let mut in_main_drop = BTreeMap::new();
    if let Some(main_id) = drop.main_drop_id {
        in_main_drop.extend(table::record(view, main_id)?.lots.into_iter().map(|lot| (lot.sku, lot.good)));
    }

    let mut goods = Vec::new();
    for (index, item) in drops::stock(view, drop.id)?.0.iter().enumerate() {
        goods.push(in_main_drop.remove(&item.sku).unwrap_or_else(|| Good::of_item(drop, index, &item.sku)));
    }
    Ok(goods)
}

/// The unsold units of each item of a main drop and its early access. Once it is over, they count only as far as the shelf
/// still has them.
pub fn leftovers(view: &dyn View, drop: &Drop) -> Result<Vec<u64>, FatalError> {
    let is_counted = is_ready(view)?;
    let elsewhere = drops::pieces_elsewhere(view, drop)?;

    let mut listed: BTreeMap<Good, u64> = BTreeMap::new();
    let mut all = Vec::new();
    for (index, item) in drops::stock_with_early_access(view, drop)?.0.iter().enumerate() {
        let has_none = elsewhere.contains_key(&item.sku) || drop.is_uncounted(&item.sku);
        let mut units = if has_none { 0 } else { item.available };
        let good = Good::of_item(drop, index, &item.sku);
        if is_counted && units > 0 && is_shelved(drop, &good) {
            let on_shelf = table::tally(view, &good)?.on_shelf();
            let in_earlier_items = listed.entry(good).or_default();
            units = units.min(on_shelf - *in_earlier_items);
            *in_earlier_items += units;
        }
        all.push(units);
    }
    Ok(all)
}

/// Whether the unsold units of a good in a main drop are on the shelf.
pub(super) fn is_shelved(drop: &Drop, good: &Good) -> bool {
    drop.stage() == Stage::Ended && !drop.is_fresh(good.product_id) && !drop.is_timed_edition()
}
