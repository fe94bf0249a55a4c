//! A drop that is run again continues a series, which has the id of its first run.
//!
//! A drop that was never repeated is a series of one run, for which nothing is stored. Early access is no run of its own.

#[cfg(test)]
mod tests;

use minicbor::{Decode, Encode};

use super::{Drop, ITEMS_MAX, Phase, PickupTerms, Rejection, Reply, Stage, early, of_creator, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::storage::{keys, rows};
use crate::{AccountId, ApplyError, DropId, Entry, FatalError, Feature, ProductId, Timestamp, View};

/// How many runs a series lists, which is enough to plan a year of weekly menus. It bounds the work of a log entry.
const LISTED_RUNS_MAX: usize = 60;

/// The part that a drop has in its series.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Run {
    #[n(0)]
    pub series_id: DropId,
    /// Runs are numbered from 1 as they are published.
    #[n(1)]
    pub number: u64,
    /// Whether everything that it does not sell is gone.
    #[n(2)]
    pub is_fresh: bool,
    /// The opening of the last run before it that did not open at once. A series returns to that after a late run.
    #[n(3)]
    pub usual_start: Option<Timestamp>,
    /// The products that are made fresh, if not everything is.
    #[n(4)]
    pub fresh_products: Option<Vec<ProductId>>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Series {
    /// The number of its last run.
    #[n(0)]
    pub length: u64,
    /// Its last two runs and those that may be unfinished, oldest first.
    #[n(1)]
    pub run_ids: Vec<DropId>,
    /// Absent until the seller has said whether everything is made fresh for each run.
    #[n(2)]
    pub is_fresh: Option<bool>,
    /// The products that are made fresh, if not everything is.
    #[n(3)]
    pub fresh_products: Option<Vec<ProductId>>,
}

/// Makes a new drop the next run of a series.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Repeat {
    /// The drop that is run again.
    #[n(0)]
    pub drop_id: DropId,
    /// As in [`SetFresh`]. If it is absent, the series keeps its answer.
    #[n(1)]
    pub is_fresh: Option<bool>,
    /// Whether the drop is refused if the series has that run already.
    #[n(2)]
    pub is_only_once: bool,
    /// As in [`SetFresh`]. It counts only together with `is_fresh`.
    #[n(3)]
    pub fresh_products: Option<Vec<ProductId>>,
}

/// Says what in a series is made fresh. It applies to this run, to those that are not over, and to new ones.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetFresh {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub is_fresh: bool,
    /// The products that are made fresh, if not everything is.
    #[n(3)]
    pub fresh_products: Option<Vec<ProductId>>,
}

impl Run {
    fn has_fresh(&self, product_id: ProductId) -> bool {
        self.is_fresh || self.fresh_products.as_ref().is_some_and(|products| products.contains(&product_id))
    }
}

impl Drop {
    /// Whether what it does not sell of a product is gone. For early access, ask its main drop.
    pub fn is_fresh(&self, product_id: ProductId) -> bool {
        self.run.as_ref().is_some_and(|run| run.has_fresh(product_id))
    }

    /// The part that a main drop has in its series.
    pub fn as_run(&self) -> Run {
        match self.run.as_deref() {
            Some(run) => run.clone(),
            None => Run { series_id: self.id, number: 1, is_fresh: false, usual_start: None, fresh_products: None },
        }
    }

    /// Whether this run was published after `earlier`, and still has its sale or a pickup ahead.
    pub fn follows(&self, earlier: &Drop, now: Timestamp) -> bool {
        self.as_run().number > earlier.as_run().number && !self.is_finished_at(now)
    }

    /// Whether it has neither its sale nor a pickup ahead.
    pub(crate) fn is_finished_at(&self, now: Timestamp) -> bool {
        if self.phase == Phase::Cancelled {
            return true;
        }
        let has_pickup_ahead = self.pickup().is_some_and(|pickup| pickup.open_slots(now).next().is_some());
        self.is_over_at(now) && !has_pickup_ahead
    }
}

impl Series {
    /// The series of a main drop.
    pub fn of(view: &dyn View, drop: &Drop) -> Result<Series, FatalError> {
        let stored: Option<Series> = rows::read_row(view, &series_key(drop), "a series")?;
        Ok(stored.unwrap_or_else(|| Series { length: 1, run_ids: vec![drop.id], is_fresh: None, fresh_products: None }))
    }

    /// The listed runs that are not cancelled, oldest first.
    pub fn runs(&self, view: &dyn View) -> Result<Vec<Drop>, FatalError> {
        let mut runs = Vec::new();
        for id in &self.run_ids {
            let run = early::get_linked(view, *id)?;
            if run.phase != Phase::Cancelled {
                runs.push(run);
            }
        }
        Ok(runs)
    }

    /// The part of one of its runs, with the present answer about what is made fresh.
    fn answered(&self, drop: &Drop) -> Run {
        Run { is_fresh: self.is_fresh == Some(true), fresh_products: self.fresh_products.clone(), ..drop.as_run() }
    }
}

fn series_key(drop: &Drop) -> [u8; 17] {
    keys::of_id(keys::SERIES, drop.as_run().series_id.bytes())
}

/// Whether a drop was scheduled before state version 7, when a price that was typed into it never reached its product.
pub fn has_own_prices(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    let since: Option<Timestamp> = rows::read_row(view, &keys::ONE_PRICE_SINCE, "the time of a drop")?;
    Ok(since.is_none_or(|since| drop.created_at < since))
}

/// Records the first drop for which [`has_own_prices`] does not hold.
pub(super) fn note_new_drop(tx: &mut Tx, drop: &Drop) -> Result<(), FatalError> {
    if tx.has(Feature::Series) && has_own_prices(tx, drop)? {
        tx.put(keys::ONE_PRICE_SINCE, &drop.created_at);
    }
    Ok(())
}

/// The drop itself, or the main drop of early access.
pub fn main_drop(view: &dyn View, drop: Drop) -> Result<Drop, FatalError> {
    match drop.main_drop_id {
        Some(id) => early::get_linked(view, id),
        None => Ok(drop),
    }
}

/// Gives a new drop, which is not stored yet, its part in the series. Rejects, in this order: `BadField`, `BadRepeat`,
/// `RunExists`.
pub(super) fn check(view: &dyn View, entry: &Entry, repeat: &Repeat, drop: &mut Drop) -> Result<(), ApplyError> {
    ensure_bounded(repeat.fresh_products.as_deref())?;
    let original = table::get(view, repeat.drop_id)?.ok_or(Rejection::BadRepeat)?;
    ensure(original.creator_id == drop.creator_id, Rejection::BadRepeat)?;
    ensure(original.main_drop_id.is_none() && drop.main_drop_id.is_none(), Rejection::BadRepeat)?;

    let series = Series::of(view, &original)?;
    if repeat.is_only_once {
        for run in series.runs(view)? {
            ensure(!is_same_run(drop, &run, &original, entry.now), Rejection::RunExists { drop_id: run.id })?;
        }
    }

    let before = original.as_run();
    let was_planned = original.starts_at > original.created_at;
    drop.run = Some(Box::new(Run {
        series_id: before.series_id,
        number: series.length + 1,
        is_fresh: repeat.is_fresh.or(series.is_fresh).unwrap_or(false),
        usual_start: if was_planned { Some(original.starts_at) } else { before.usual_start },
        fresh_products: if repeat.is_fresh.is_some() { repeat.fresh_products.clone() } else { series.fresh_products },
    }));
    Ok(())
}

/// Whether `new`, which repeats `original`, would be `run` once more.
fn is_same_run(new: &Drop, run: &Drop, original: &Drop, now: Timestamp) -> bool {
    if run.takedown.is_some() {
        return false;
    }

    let is_later = run.follows(original, now);
    let is_open = !run.is_over_at(now);
    if let Some(new_pickup) = new.pickup()
        && let Some(pickup) = run.pickup()
    {
        // A menu that has ended can be opened again for its own pickup.
        return (is_later || is_open) && share_a_time(new_pickup, pickup);
    }
    is_later && is_open && new.starts_at < run.ends_at && run.starts_at < new.ends_at
}

fn share_a_time(one: &PickupTerms, other: &PickupTerms) -> bool {
    if one.place != other.place {
        return false;
    }
    one.slots
        .iter()
        .any(|slot| other.slots.iter().any(|known| slot.starts_at < known.ends_at && known.starts_at < slot.ends_at))
}

/// Adds a drop that has passed [`check`] to its series.
pub(super) fn join(tx: &mut Tx, entry: &Entry, repeat: &Repeat, drop: &Drop) -> Result<(), FatalError> {
    let original = early::get_linked(tx, repeat.drop_id)?;
    let mut series = Series::of(tx, &original)?;
    if repeat.is_fresh.is_some() {
        series.is_fresh = repeat.is_fresh;
        series.fresh_products.clone_from(&repeat.fresh_products);
        apply_answer(tx, &series, &original)?;
    }

    // The last run stays listed, so that the series has one to show if the new one is cancelled.
    let mut runs = series.runs(tx)?;
    let last_id = runs.pop().map(|run| run.id);
    series.run_ids = runs.iter().filter(|run| !run.is_finished_at(entry.now)).map(|run| run.id).collect();
    series.run_ids.extend(last_id);
    series.run_ids.push(drop.id);
    if series.run_ids.len() > LISTED_RUNS_MAX {
        series.run_ids.remove(0);
    }

    series.length += 1;
    tx.put(series_key(drop), &series);
    Ok(())
}

/// Rejects, in this order: `BadField`, `NotFound`.
pub(super) fn set_fresh(tx: &mut Tx, command: SetFresh) -> Result<Reply, ApplyError> {
    ensure(tx.has(Feature::Series), Rejection::BadField)?;
    ensure_bounded(command.fresh_products.as_deref())?;
    let named = of_creator(tx, command.drop_id, command.creator_id)?;
    let drop = main_drop(tx, named)?;

    let mut series = Series::of(tx, &drop)?;
    series.is_fresh = Some(command.is_fresh);
    series.fresh_products = command.fresh_products;
    apply_answer(tx, &series, &drop)?;
    tx.put(series_key(&drop), &series);

    Ok(Reply::Changed(early::get_linked(tx, drop.id)?, table::stock(tx, drop.id)?))
}

fn ensure_bounded(fresh_products: Option<&[ProductId]>) -> Result<(), ApplyError> {
    ensure(fresh_products.unwrap_or_default().len() <= ITEMS_MAX, Rejection::BadField)
}

/// Passes the answer of a series on to its runs. Of those that are over, only `named` gets its leftovers back, since those
/// of the others may have been thrown away or counted as new.
fn apply_answer(tx: &mut Tx, series: &Series, named: &Drop) -> Result<(), FatalError> {
    mark(tx, named, series.answered(named));

    for id in series.run_ids.iter().filter(|id| **id != named.id) {
        let drop = early::get_linked(tx, *id)?;
        let mut run = series.answered(&drop);
        if drop.stage() == Stage::Ended && !run.is_fresh {
            let mut products = Vec::from_iter(drop.product_ids());
            products.retain(|product_id| drop.is_fresh(*product_id) || run.has_fresh(*product_id));
            run.fresh_products = if products.is_empty() { None } else { Some(products) };
        }
        mark(tx, &drop, run);
    }
    Ok(())
}

/// Says anew which products of a main drop are made fresh.
pub(crate) fn mark_products(tx: &mut Tx, drop: &Drop, is_fresh: impl Fn(ProductId) -> bool) {
    let mut products = Vec::from_iter(drop.product_ids());
    if products.iter().all(|id| drop.is_fresh(*id) == is_fresh(*id)) {
        return;
    }

    products.retain(|id| is_fresh(*id));
    let fresh_products = if products.is_empty() { None } else { Some(products) };
    mark(tx, drop, Run { is_fresh: false, fresh_products, ..drop.as_run() });
}

/// The drop keeps its version, because nothing changes for its buyers or for an edit that is under way.
fn mark(tx: &mut Tx, before: &Drop, run: Run) {
    if before.as_run() != run {
        table::put(tx, &Drop { run: Some(Box::new(run)), ..before.clone() }, Some(before));
    }
}
