//! Saving a drop, together with what follows for its products and the seller's other drops.
//!
//! A rejected command writes nothing, so a [`Save`] is whole as long as none of its steps flushes.

mod delivery;
mod tax_classes;
#[cfg(test)]
mod tests;

use crate::catalogue::shelf;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Command, Drop, Rejection, Reply, Save};
use crate::{AccountId, ApplyError, DropId, Entry, FatalError, Feature, View};

/// A table changes early access and adds items, and both drops get a cart.
const STEPS_MAX: usize = 4;

/// Applies a command of drops.
///
/// Rejects: those of the command or its steps, `shelf::MovesAtOnce`; for a `Save` also `BadField` and `NoReducedRateIn`.
pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    let asks_to_wait = awaits_units(&command);
    let may_change_items =
        matches!(command, Command::Schedule(_) | Command::Edit(_) | Command::AddItems(_) | Command::Save(_));
    let mut reply = match command {
        Command::Save(command) => save(tx, entry, command)?,
        command => apply_step(tx, entry, command)?,
    };

    let (Reply::Scheduled(drop, stock) | Reply::Changed(drop, stock)) = &mut reply;
    if may_change_items {
        shelf::copy_skus(tx, drop.id)?;
    }

    // Only the whole command tells when the drop begins, since its early access is a step of its own.
    if tx.has(Feature::StatedCounts) {
        if asks_to_wait {
            shelf::ensure_units_stay_on_sale(tx, entry, drop.id)?;
        }
        shelf::follow_plan(tx, entry, drop.id)?;
        *drop = read(tx, drop.id)?;
        *stock = drops::stock(tx, drop.id)?;
    }
    Ok(reply)
}

fn awaits_units(command: &Command) -> bool {
    let shelf_use = match command {
        Command::Save(it) => return it.steps.iter().any(awaits_units),
        Command::Schedule(it) => &it.shelf,
        Command::Edit(it) => &it.shelf,
        Command::AddItems(it) => &it.shelf,
        _ => return false,
    };
    shelf_use.as_ref().is_some_and(|shelf_use| shelf_use.awaited_skus.is_some())
}

fn save(tx: &mut Tx, entry: &Entry, command: Save) -> Result<Reply, ApplyError> {
    let Save { drop_id, creator_id, steps, corrects_other_drops, paid_sale: _ } = command;
    ensure(tx.has(Feature::KeptStock) && steps.len() <= STEPS_MAX, Rejection::BadField)?;
    let subjects: Vec<_> = steps.iter().map(subject_of).collect();
    ensure(subjects.iter().all(|it| it.is_some_and(|(_, creator)| creator == creator_id)), Rejection::BadField)?;

    let before = drops::get(tx, drop_id)?.filter(|drop| drop.creator_id == creator_id);
    let is_new = before.is_none();
    ensure(!is_new || subjects.contains(&Some((drop_id, creator_id))), Rejection::NotFound)?;
    let classes = match &before {
        Some(drop) if corrects_other_drops => Some(tax_classes::of(tx, drop)?),
        _ => None,
    };

    for step in steps {
        apply_step(tx, entry, step)?;
        shelf::update(tx, entry)?;
    }
    if let Some(classes) = classes {
        tax_classes::correct_other_drops(tx, entry, &read(tx, drop_id)?, &classes)?;
    }

    let drop = read(tx, drop_id)?;
    let stock = drops::stock(tx, drop_id)?;
    Ok(if is_new { Reply::Scheduled(drop, stock) } else { Reply::Changed(drop, stock) })
}

/// The drop and the creator of a command that can be a step.
fn subject_of(command: &Command) -> Option<(DropId, AccountId)> {
    match command {
        Command::Schedule(it) => Some((it.drop_id, it.creator_id)),
        Command::Edit(it) => Some((it.drop_id, it.creator_id)),
        Command::AddItems(it) => Some((it.drop_id, it.creator_id)),
        _ => None,
    }
}

fn apply_step(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    let subject = if tx.has(Feature::KeptStock) { subject_of(&command) } else { None };
    let Some((drop_id, _)) = subject else { return shelf::apply_to_drop(tx, entry, command) };

    let before = drops::get(tx, drop_id)?;
    let reply = shelf::apply_to_drop(tx, entry, command)?;
    let (Reply::Scheduled(drop, _) | Reply::Changed(drop, _)) = &reply;
    // How one buyer gets her goods says nothing about the next drop.
    if drop.main_drop_id.is_none() && !drop.is_unlisted() {
        delivery::remember(tx, entry, before.as_ref(), drop)?;
    }
    Ok(reply)
}

fn read(view: &dyn View, id: DropId) -> Result<Drop, FatalError> {
    drops::get(view, id)?.ok_or_else(|| FatalError::new("saving a drop", format!("{id} does not exist")))
}
