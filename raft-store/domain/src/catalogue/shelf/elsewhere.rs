//! Units that were sold outside the shop, or broke, leave the place where the seller had them.

use std::collections::BTreeSet;

use super::table::{self, DropList};
use super::take::{self, Purpose, Wanted};
use super::types::Origin;
use super::{Change, DROPS_MAX, Good, Reader, Rejection, origins, read, recount};
use crate::books::payments;
use crate::catalogue::products::Product;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop, Phase, Stage};
use crate::selling::orders::{Order, Status};
use crate::{AccountId, ApplyError, DropId, Entry, FatalError, Feature, View};

/// The main drop that units leave first.
pub(super) struct Source {
    pub drop_id: DropId,
    /// Under the name that it has in that drop.
    pub good: Good,
    /// Fresh goods belong to their drop, so no other one gives any.
    is_fresh: bool,
}

impl Source {
    fn of(view: &dyn View, main: &Drop, spellings: &[Good]) -> Result<Option<Source>, FatalError> {
        let lot = table::record(view, main.id)?.lots.into_iter().find(|lot| spellings.contains(&lot.good));
        Ok(lot.map(|lot| Source { drop_id: main.id, is_fresh: main.is_fresh(lot.good.product_id), good: lot.good }))
    }
}

/// The source of a change, if it is a sale that has one. Rejects: `NotReady`, `NotFound`.
pub(super) fn source(
    tx: &Tx,
    entry: &Entry,
    product: &Product,
    spellings: &[Good],
    change: Change,
) -> Result<Option<Source>, ApplyError> {
    match change {
        Change::SoldFromDrop { drop_id, .. } => {
            ensure(tx.has(Feature::StatedCounts), Rejection::NotReady)?;
            let named = drops::get(tx, drop_id)?.filter(|drop| drop.creator_id == product.creator_id);
            let main = drops::main_drop(tx, named.ok_or(Rejection::NotFound)?)?;
            let source = Source::of(tx, &main, spellings)?.ok_or(Rejection::NotFound)?;

            // What a drop has left after its end is on the shelf, unless it is fresh.
            Ok((source.is_fresh || main.stage() != Stage::Ended).then_some(source))
        }
        Change::SoldElsewhere { .. } if tx.has(Feature::StatedCounts) && Reader::new(tx).is_fresh(product)? => {
            Ok(present_batch(tx, entry, product, spellings)?)
        }
        _ => Ok(None),
    }
}

/// The drop whose fresh goods the seller has in hand. It is the first that is being sold or handed over, or else the last
/// that was. Only a product that was never on sale can have a planned one.
pub(super) fn present_batch(
    view: &dyn View,
    entry: &Entry,
    product: &Product,
    spellings: &[Good],
) -> Result<Option<Source>, FatalError> {
    let mut ids = BTreeSet::from_iter(drops::ids_of_product(view, product.id, DROPS_MAX)?);
    if Feature::AllOpenDrops.is_active(view)? {
        // The newest drops can all be sales by link, or runs that were planned far ahead.
        let ended = drops::Filter { stage: Some(Stage::Ended), ..drops::Filter::of_product(product.id) };
        ids.extend(drops::live_and_next_ids(view, product.id, DROPS_MAX)?);
        ids.extend(drops::listed(view, ended, None, DROPS_MAX)?.iter().map(|drop| drop.id));
    }

    let mut batches = Vec::new();
    for id in ids {
        let drop = table::main_drop(view, id)?;
        if drop.id != id || drop.phase == Phase::Cancelled || drop.is_timed_edition() {
            continue;
        }
        if let Some(source) = Source::of(view, &drop, spellings)?.filter(|source| source.is_fresh) {
            batches.push((drop, source));
        }
    }
    batches.sort_by_key(|(drop, _)| (drop.starts_at, drop.id));

    let has_opened = |drop: &Drop| drop.stage() != Stage::Upcoming;
    let running = batches.iter().position(|(drop, _)| has_opened(drop) && !drop.is_finished_at(entry.now));
    let last = batches.iter().rposition(|(drop, _)| has_opened(drop));
    Ok(batches.into_iter().nth(running.or(last).unwrap_or_default()).map(|(_, source)| source))
}

pub(super) struct Sale<'a> {
    pub creator_id: AccountId,
    pub good: &'a Good,
    pub units: u64,
    pub source: Option<Source>,
}

impl Sale<'_> {
    /// Rejects: `NoneFree` or `NoneInBatch`, `BeingPaid`, `InCart`.
    pub(super) fn record(&self, tx: &mut Tx, entry: &Entry, cancels_holds: bool) -> Result<(), ApplyError> {
        let free = self.free_units(tx)?;
        if self.units <= free {
            return Ok(self.take_free_units(tx, entry)?);
        }

        let too_few =
            if self.batch_id().is_some() { Rejection::NoneInBatch { free } } else { Rejection::NoneFree { free } };
        let order = self.find_hold(tx, self.units - free)?.ok_or(too_few)?;
        ensure(order.status == Status::Reserved, Rejection::BeingPaid { order_id: order.id })?;
        ensure(cancels_holds, Rejection::InCart { order_id: order.id })?;

        // No rejections from here on. Waiters are served after the command, so they cannot get these units.
        let drop_id = order.drop_id;
        payments::cancel_unpaid(tx, entry, order)?;
        recount::update(tx, entry)?;
        self.take_free_units(tx, entry)?;
        Ok(take::retract_restock(tx, drop_id)?)
    }

    /// The only drop that can give units, if there is one.
    fn batch_id(&self) -> Option<DropId> {
        self.source.as_ref().filter(|source| source.is_fresh).map(|source| source.drop_id)
    }

    fn drop_ids(&self, view: &dyn View) -> Result<Vec<DropId>, FatalError> {
        match self.batch_id() {
            Some(id) => Ok(vec![id]),
            None => table::drop_ids(view, self.good, DropList::Open),
        }
    }

    /// A source may list the good under a former name, while the shelf and what has left it are under the present one.
    fn shelved_good(&self, view: &dyn View) -> Result<Good, FatalError> {
        if self.source.is_some() { table::current(view, self.good) } else { Ok(self.good.clone()) }
    }

    fn free_units(&self, view: &dyn View) -> Result<u64, FatalError> {
        let mut free = table::tally(view, &self.shelved_good(view)?)?.on_shelf();
        for id in self.drop_ids(view)? {
            let units = table::record(view, id)?.by_good().get(self.good).copied().unwrap_or_default();
            free += units.available;
            if self.batch_id().is_some() {
                free += units.perished;
            }
        }
        Ok(free)
    }

    fn take_free_units(&self, tx: &mut Tx, entry: &Entry) -> Result<(), FatalError> {
        let good = self.good;
        let mut wanted = Wanted::from([(good.clone(), self.units)]);
        if let Some(source) = &self.source {
            self.take_from_drop(tx, entry, source.drop_id, &mut wanted)?;
        }

        let shelved = self.shelved_good(tx)?;
        let from_shelf = table::tally(tx, &shelved)?.on_shelf().min(wanted[good]);
        let wanted_from_shelf = Wanted::from([(shelved.clone(), from_shelf)]);
        take::from_shelf(tx, entry, self.creator_id, wanted_from_shelf, Purpose::Removal)?;
        origins::note(tx, self.creator_id, &shelved, Origin { drop_id: None, units: from_shelf })?;

        let mut wanted = Wanted::from([(good.clone(), wanted[good] - from_shelf)]);
        for id in self.drop_ids(tx)? {
            if !table::record(tx, id)?.is_unsettled {
                self.take_from_drop(tx, entry, id, &mut wanted)?;
            }
        }

        // Released units that are fresh or off sale are counted as gone already.
        let taken = self.units - wanted[good];
        table::change_tally(tx, self.creator_id, &shelved, |tally| tally.gone += taken)
    }

    fn take_from_drop(&self, tx: &mut Tx, entry: &Entry, id: DropId, wanted: &mut Wanted) -> Result<(), FatalError> {
        let before = wanted[self.good];
        take::from_drop(tx, entry, id, wanted, None)?;

        let shelved = self.shelved_good(tx)?;
        origins::note(tx, self.creator_id, &shelved, Origin { drop_id: Some(id), units: before - wanted[self.good] })
    }

    /// The newest unpaid order with at least `units` of the good, if possible one without a payment in progress. Only the
    /// newest drop with held units is searched, which bounds the work.
    fn find_hold(&self, view: &dyn View, units: u64) -> Result<Option<Order>, FatalError> {
        for id in self.drop_ids(view)? {
            let lots = table::record(view, id)?.lots;
            let held = lots.iter().filter(|lot| lot.good == *self.good && lot.units.held > 0);
            let skus: BTreeSet<&str> = held.map(|lot| lot.sku.as_str()).collect();
            if skus.is_empty() || table::main_drop(view, id)?.is_timed_edition() {
                continue;
            }

            let holds = read::newest_orders(view, id)?.into_iter().filter(|order| {
                let held: u32 = order.lines().filter(|line| skus.contains(line.sku)).map(|line| line.quantity).sum();
                matches!(order.status, Status::Reserved | Status::Paying) && u64::from(held) >= units
            });
            return Ok(holds.min_by_key(|order| order.status == Status::Paying));
        }
        Ok(None)
    }
}
