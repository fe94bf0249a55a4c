//! The shelf's part in the commands of drops.
//!
//! The command is applied first. Comparing the drop with its record then shows what each item has gained or lost, however
//! the command and early access brought that about. If the shelf lacks units, the whole command is rolled back.

use std::collections::{BTreeMap, BTreeSet};

use super::recount::{self, Removed};
use super::table::{self, DropList};
use super::take::{self, Purpose, Wanted};
use super::takeover::OpenDrops;
use super::types::{Lot, Origin, Record};
use super::{Reader, Rejection, fresh, is_ready, marks, origins, pieces, prices, read, renames};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Command, Drop, NewItem, Phase, Reply, ShelfUse, Stage, UnitsFrom, Withdraw};
use crate::{ApplyError, DropId, Entry, FatalError, Feature};

/// How many drops with holds after their end are counted again with each new drop. Paying for such a hold does not update
/// the record, and so they would stay open for ever.
const SETTLED_AT_ONCE: usize = 4;

/// Applies a command of drops. Rejects: `NotReady`, those of the command, `drops::UnitsGone`, `BadUnits`, `NotOnShelf`,
/// `NotFound`, `NameTaken`.
pub(crate) fn apply_to_drop(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    if !tx.has(Feature::Shelf) {
        return drops::apply(tx, entry, command);
    }

    let mut units_from = None;
    let mut repeated_id = None;
    let shelf_use = match &command {
        Command::Schedule(schedule) => {
            if schedule.main_drop_id.is_none() {
                units_from = schedule.units_from.as_deref().cloned();
            }
            repeated_id = schedule.repeats.as_ref().map(|repeat| repeat.drop_id);
            schedule.shelf.clone()
        }
        Command::Edit(edit) => edit.shelf.clone(),
        Command::AddItems(add) => add.shelf.clone(),
        Command::Restock(_) => None,
        Command::Withdraw(command) => return withdraw(tx, entry, command.clone()),
        Command::SetFresh(_) if tx.has(Feature::KeptStock) => {
            let reply = drops::apply(tx, entry, command)?;
            let (Reply::Scheduled(drop, _) | Reply::Changed(drop, _)) = &reply;
            fresh::follow_series(tx, entry, drop)?;
            return Ok(reply);
        }
        _ => return drops::apply(tx, entry, command),
    };
    let mut shelf_use = *shelf_use.unwrap_or_default();
    if !tx.has(Feature::KeptStock) {
        shelf_use = ShelfUse { takeover_skus: None, fresh_products: None, renamed: None, ..shelf_use };
    }
    if !tx.has(Feature::StatedCounts) {
        shelf_use.awaited_skus = None;
    }

    if !is_ready(tx)? {
        ensure(shelf_use.from_shelf.is_empty() && !shelf_use.shelves_removed_units, Rejection::NotReady)?;
        let reply = drops::apply(tx, entry, command)?;
        let (Reply::Scheduled(drop, _) | Reply::Changed(drop, _)) = &reply;
        tx.count_again(drop.limit_drop_id());
        return Ok(reply);
    }

    let old_prices = prices::before(tx, &command)?;
    let reply = apply_with_products(tx, entry, command, &shelf_use)?;
    let (Reply::Scheduled(drop, _) | Reply::Changed(drop, _)) = &reply;
    let main = table::main_drop(tx, drop.id)?;

    let has_opened = drop.phase != Phase::Scheduled;
    let stocking = Stocking { main: &main, has_opened, shelf_use: &shelf_use, units_from, repeated_id };
    stocking.apply(tx, entry)?;
    prices::correct(tx, entry, &main, &old_prices, &shelf_use)?;

    if matches!(reply, Reply::Scheduled(..)) {
        for id in table::unsettled(tx, main.creator_id, SETTLED_AT_ONCE)? {
            tx.count_again(id);
        }
    }
    Ok(reply)
}

/// Applies a command after what it says about its products, and gives the drop what those say about themselves.
fn apply_with_products(
    tx: &mut Tx,
    entry: &Entry,
    command: Command,
    shelf_use: &ShelfUse,
) -> Result<Reply, ApplyError> {
    let (drop_id, creator_id) = match &command {
        _ if !tx.has(Feature::KeptStock) => return drops::apply(tx, entry, command),
        Command::Schedule(it) => (it.main_drop_id.unwrap_or(it.drop_id), it.creator_id),
        Command::Edit(it) => (it.drop_id, it.creator_id),
        Command::AddItems(it) => (it.drop_id, it.creator_id),
        _ => return drops::apply(tx, entry, command),
    };
    let answers_for_series = match &command {
        Command::Schedule(it) => it.repeats.as_ref().is_some_and(|repeat| repeat.is_fresh.is_some()),
        _ => false,
    };
    let mut known = BTreeSet::new();
    if let Some(drop) = drops::get(tx, drop_id)? {
        known = drops::main_drop(tx, drop)?.product_ids();
    }

    let named = shelf_use.fresh_products.as_deref().unwrap_or_default();
    renames::in_drop(tx, entry, creator_id, shelf_use.renamed.as_deref().unwrap_or_default())?;
    if !named.is_empty() {
        fresh::mark(tx, entry, creator_id, named)?;
    }
    let reply = drops::apply(tx, entry, command)?;

    let main = table::main_drop(tx, drop_id)?;
    if answers_for_series {
        fresh::follow_series(tx, entry, &main)?;
    }
    fresh::follow_products(tx, &main, &(&main.product_ids() - &known), named)?;
    Ok(reply)
}

/// A command that may have changed the quantities of a main drop or its early access.
struct Stocking<'a> {
    main: &'a Drop,
    has_opened: bool,
    shelf_use: &'a ShelfUse,
    /// What the command has taken from an ended drop.
    units_from: Option<UnitsFrom>,
    /// The drop that a new one runs again.
    repeated_id: Option<DropId>,
}

impl Stocking<'_> {
    fn apply(&self, tx: &mut Tx, entry: &Entry) -> Result<(), ApplyError> {
        let before = table::record(tx, self.main.id)?;
        let mut record = Record::of(tx, self.main)?;
        let mut former: Vec<&Lot> = before.lots.iter().collect();
        let predecessors = find_predecessors(&record, &mut former);

        let mut marked = self.main.clone();
        if tx.has(Feature::StatedCounts) {
            if marks::follow_items(tx, self.main, &predecessors)? {
                marked = table::main_drop(tx, self.main.id)?;
                record = Record::of(tx, &marked)?;
            }
            self.note_batches(tx, &marked, &mut record, &predecessors)?;
        }

        let mut named = by_sku(&self.shelf_use.from_shelf);
        ensure(named.len() == self.shelf_use.from_shelf.len(), Rejection::BadUnits)?;
        let moved = self.units_from.as_ref().map(|from| by_sku(&from.items)).unwrap_or_default();

        // The tallies are still those from before the command, so they tell what was a one-off piece.
        let mut shelves = Reader::new(tx);
        let mut asked = vec![0; record.lots.len()];
        let mut piece_items = Vec::new();
        let mut unstated = Vec::new();
        for (index, lot) in record.lots.iter_mut().enumerate() {
            let old = predecessors[index];
            let moved_in = moved.get(lot.sku.as_str()).copied().unwrap_or_default();
            let known = old.map_or(0, |old| old.units.total()) + moved_in;
            let added = if self.main.is_timed_edition() { 0 } else { lot.units.total().saturating_sub(known) };
            lot.from_shelf = (old.map_or(0, |old| old.from_shelf) + moved_in).min(lot.units.total());

            if let Some(units) = named.remove(lot.sku.as_str()) {
                asked[index] = units.min(added);
            } else if added == 1
                && moved_in == 0
                && !self.main.is_fresh(lot.good.product_id)
                && shelves.is_one_off(&lot.good)?
            {
                piece_items.push(index);
            } else if added > 0 && !self.main.is_fresh(lot.good.product_id) && !marked.is_uncounted(&lot.sku) {
                unstated.push((index, added));
            }
        }
        ensure(named.is_empty(), Rejection::BadUnits)?;

        self.follow_move(tx, entry)?;
        for old in former {
            self.count_removed(tx, old, 0)?;
        }
        for (lot, old) in record.lots.iter().zip(predecessors) {
            if let Some(old) = old
                && !marked.is_uncounted(&lot.sku)
            {
                self.count_removed(tx, old, lot.units.total())?;
            }
        }
        recount::store(tx, entry, self.main, &before, &record, Removed::Taken)?;

        for index in pieces::gather(tx, entry, self.main, &record, &piece_items)? {
            asked[index] = 1;
        }
        if tx.has(Feature::ShelfFirst) {
            ask_for_rest_of_shelf(tx, &record, &unstated, &mut asked)?;
        }
        self.take_asked(tx, entry, &record, &asked)
    }

    /// A batch is a quantity that was planned: for a new item, or before the opening. An item that is skipped with 0 keeps
    /// the batch that it had. `marked` is the main drop with its new marks.
    fn note_batches(
        &self,
        tx: &Tx,
        marked: &Drop,
        record: &mut Record,
        predecessors: &[Option<&Lot>],
    ) -> Result<(), FatalError> {
        if marked.is_timed_edition() {
            return Ok(());
        }
        let repeated = self.repeated_id.map(|id| table::record(tx, id)).transpose()?.unwrap_or_default();
        let in_last_run = find_predecessors(record, &mut repeated.lots.iter().collect());

        for (index, lot) in record.lots.iter_mut().enumerate() {
            let quantity = lot.units.total() + marked.awaited_units(&lot.sku);
            let is_planned = predecessors[index].is_none_or(|old| {
                !self.has_opened && quantity != old.units.total() + self.main.awaited_units(&old.sku)
            });
            if is_planned && quantity > 0 {
                lot.batch = quantity;
            } else {
                lot.batch = predecessors[index].or(in_last_run[index]).map_or(0, Lot::known_batch);
            }
        }
        Ok(())
    }

    /// Checks that the shelf had the leftovers that the command has taken. Rejects: `drops::UnitsGone`.
    fn follow_move(&self, tx: &mut Tx, entry: &Entry) -> Result<(), ApplyError> {
        let Some(from) = &self.units_from else { return Ok(()) };
        let moved = by_sku(&from.items);

        let mut taken = Wanted::new();
        for lot in table::record(tx, from.drop_id)?.lots.into_iter().filter(|lot| lot.units.left > 0) {
            let Some(units) = moved.get(lot.sku.as_str()).copied() else { continue };
            let tally = table::tally(tx, &lot.good)?;
            let taken = taken.entry(lot.good.clone()).or_default();
            let left = tally.on_shelf() - *taken;
            if units > left {
                let open = table::drop_ids(tx, &lot.good, DropList::Open)?;
                let moved_to = open.into_iter().chain(tally.last_sold_in).find(|id| *id != from.drop_id);
                return Err(drops::Rejection::UnitsGone { sku: lot.sku, left, moved_to }.into());
            }
            *taken += units;
        }

        recount::recount(tx, entry, from.drop_id, Removed::Taken)?;
        Ok(())
    }

    /// Counts the units that an item has lost, of which it has `kept` some. Before the opening a quantity is only a plan: new
    /// units are struck out, and then those from the shelf go back. Later the usual reason is that they broke or were sold.
    fn count_removed(&self, tx: &mut Tx, old: &Lot, kept: u64) -> Result<(), FatalError> {
        let removed = old.units.total().saturating_sub(kept);
        // The total of a timed edition falls when a hold ends.
        let was_made_to_order = self.main.is_timed_edition() && old.units.available == 0;
        if removed == 0 || was_made_to_order {
            return Ok(());
        }

        let is_shelved = self.shelf_use.shelves_removed_units && !self.main.is_fresh(old.good.product_id);
        if self.has_opened && !is_shelved {
            origins::note(tx, self.main.creator_id, &old.good, Origin { drop_id: Some(self.main.id), units: removed })?;
        }

        table::change_tally(tx, self.main.creator_id, &old.good, |tally| {
            if is_shelved {
                tally.loose += removed as i64;
            } else if self.has_opened {
                tally.gone += removed;
            } else {
                tally.loose += old.from_shelf.saturating_sub(kept) as i64;
            }
        })
    }

    /// Takes the units for each item of the stored `record` from the shelf, and then from open drops if the command says so.
    /// Those that it leaves in their drops for now are awaited. Rejects: `NotOnShelf`.
    fn take_asked(&self, tx: &mut Tx, entry: &Entry, record: &Record, asked: &[u64]) -> Result<(), ApplyError> {
        let takeover_skus: BTreeSet<&String> = self.shelf_use.takeover_skus.iter().flatten().collect();
        let awaited_skus: BTreeSet<&String> = self.shelf_use.awaited_skus.iter().flatten().collect();
        let mut stocked = record.clone();
        let mut wanted = Wanted::new();
        let mut open_drops = OpenDrops::default();
        // These reservations only check that the units exist, and are never taken.
        let mut later_drops = OpenDrops::default();
        let mut awaited = BTreeMap::new();
        for (lot, units) in stocked.lots.iter_mut().zip(asked.iter().copied()).filter(|(_, units)| *units > 0) {
            let good = table::current(tx, &lot.good)?;
            let taken = wanted.entry(good.clone()).or_default();
            let on_shelf = table::tally(tx, &good)?.on_shelf() - *taken;

            let mut left = on_shelf;
            let is_awaited = awaited_skus.contains(&lot.sku);
            if units > on_shelf && takeover_skus.contains(&lot.sku) {
                let sources = if is_awaited { &mut later_drops } else { &mut open_drops };
                left += sources.reserve(tx, self.main.id, &good, units - on_shelf)?;
            }
            ensure(units <= left, Rejection::NotOnShelf { sku: lot.sku.clone(), left })?;
            *taken += units.min(on_shelf);

            if is_awaited && units > on_shelf {
                awaited.insert(lot.sku.clone(), units - on_shelf);
                lot.from_shelf += on_shelf;
            } else {
                lot.from_shelf += units;
            }
        }

        if !wanted.is_empty() {
            table::put_record(tx, self.main, record, &stocked);
            take::from_shelf(tx, entry, self.main.creator_id, wanted, Purpose::Sale(self.main))?;
            super::loans::note(tx, self.main, open_drops.as_loans())?;
            open_drops.take(tx, entry)?;
        }
        if !awaited.is_empty() {
            drops::await_units(tx, self.main.id, awaited)?;
            recount::recount(tx, entry, self.main.id, Removed::Taken)?;
        }
        Ok(())
    }
}

/// Gives the items that do not say where their added units come from what the other items leave on the shelf. `unstated` has
/// the index of each, and its added units.
fn ask_for_rest_of_shelf(
    tx: &Tx,
    record: &Record,
    unstated: &[(usize, u64)],
    asked: &mut [u64],
) -> Result<(), FatalError> {
    let mut claimed = Wanted::new();
    for (lot, units) in record.lots.iter().zip(asked.iter()).filter(|(_, units)| **units > 0) {
        *claimed.entry(table::current(tx, &lot.good)?).or_default() += units;
    }

    for &(index, added) in unstated {
        let good = table::current(tx, &record.lots[index].good)?;
        let on_shelf = table::tally(tx, &good)?.on_shelf();
        let claimed = claimed.entry(good).or_default();
        asked[index] = added.min(on_shelf.saturating_sub(*claimed));
        *claimed += asked[index];
    }
    Ok(())
}

fn by_sku(items: &[NewItem]) -> BTreeMap<&str, u64> {
    items.iter().map(|item| (item.sku.as_str(), item.stock)).collect()
}

/// What each item was before the command. An edit can give an item another sku or rename its variant, and it keeps its
/// units. The items that stay in `former` were removed.
fn find_predecessors<'a>(record: &Record, former: &mut Vec<&'a Lot>) -> Vec<Option<&'a Lot>> {
    let rules: [fn(&Lot, &Lot) -> bool; 3] = [
        |old, new| old.good == new.good && old.sku == new.sku,
        |old, new| old.good == new.good,
        |old, new| old.good.product_id == new.good.product_id && old.sku == new.sku,
    ];

    let mut found: Vec<Option<&Lot>> = vec![None; record.lots.len()];
    for is_same in rules {
        for (lot, predecessor) in record.lots.iter().zip(&mut found) {
            if predecessor.is_none()
                && let Some(index) = former.iter().position(|old| is_same(old, lot))
            {
                *predecessor = Some(former.remove(index));
            }
        }
    }
    found
}

/// Withdraws units, also from the leftovers of a main drop that is over. Rejects as for a drop that sells.
fn withdraw(tx: &mut Tx, entry: &Entry, command: Withdraw) -> Result<Reply, ApplyError> {
    let has_leftovers = |drop: &Drop| {
        drop.creator_id == command.creator_id
            && drop.main_drop_id.is_none()
            && drop.stage() == Stage::Ended
            && !drop.is_timed_edition()
    };
    let drop = match drops::get(tx, command.drop_id)?.filter(has_leftovers) {
        Some(drop) if is_ready(tx)? => drop,
        _ => return drops::apply(tx, entry, Command::Withdraw(command)),
    };

    let index = drops::stock(tx, drop.id)?.index_of(Some(&command.sku)).ok_or(drops::Rejection::UnknownSku)?;
    let available = read::leftovers(tx, &drop)?[index];
    ensure(command.quantity > 0, drops::Rejection::BadField)?;
    ensure(command.quantity <= available, drops::Rejection::NotAvailable { available })?;

    drops::set_aside(tx, entry, drop.id, vec![NewItem { sku: command.sku, stock: command.quantity }])?;
    Ok(Reply::Changed(table::main_drop(tx, drop.id)?, drops::stock(tx, drop.id)?))
}
