//! Row keys and typed reads.

use super::{Draw, Entrant, Stage};
use crate::foundation::transaction::Tx;
use crate::selling::claims::Sources;
use crate::selling::drops;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::values::time::Rewind;
use crate::{AliasId, DropId, FatalError, Timestamp, View};

fn draw_key(drop: DropId) -> [u8; 17] {
    keys::of_id(keys::DRAW, drop.bytes())
}

fn entrant_key(drop: DropId, alias: AliasId) -> [u8; 33] {
    keys::of_ids(keys::DRAW_ENTRANT, drop.bytes(), alias.bytes())
}

fn due_key(drop: DropId, at: Timestamp) -> Vec<u8> {
    key(keys::DRAW_DUE, &[&at.0.to_be_bytes(), &drop.bytes()])
}

/// Stores a draw and updates the due index; `due_before` is that of the stored version.
pub(super) fn put(tx: &mut Tx, drop: DropId, draw: &Draw, due_before: Option<Timestamp>) {
    if due_before != draw.due_at {
        if let Some(at) = due_before {
            tx.delete(due_key(drop, at));
        }
        if let Some(at) = draw.due_at {
            tx.put_empty(due_key(drop, at));
        }
    }
    tx.put(draw_key(drop), draw);
}

pub(super) fn put_entrant(tx: &mut Tx, drop: DropId, alias: AliasId, entrant: &Entrant) {
    tx.put(entrant_key(drop, alias), entrant);
}

fn sources_key(drop: DropId, alias: AliasId) -> [u8; 33] {
    keys::of_ids(keys::ENTRANT_SOURCES, drop.bytes(), alias.bytes())
}

/// They have a row of their own, because entrants are kept for ever.
pub(super) fn put_sources(tx: &mut Tx, drop: DropId, alias: AliasId, sources: &Sources) {
    tx.put(sources_key(drop, alias), sources);
}

pub(super) fn sources(view: &dyn View, drop: DropId, alias: AliasId) -> Result<Option<Sources>, FatalError> {
    rows::read_row(view, &sources_key(drop, alias), "the sources of an entrant")
}

/// Only for an injected fault: entrants stay.
pub(super) fn delete_entrant(tx: &mut Tx, drop: DropId, alias: AliasId) {
    tx.delete(entrant_key(drop, alias));
}

/// The draw of a drop. Absent until there is an entrant or it is closed.
pub fn get(view: &dyn View, drop: DropId) -> Result<Option<Draw>, FatalError> {
    rows::read_row(view, &draw_key(drop), "a draw")
}

/// The entrant with this alias, also if it is left out.
pub fn entrant(view: &dyn View, drop: DropId, alias: AliasId) -> Result<Option<Entrant>, FatalError> {
    rows::read_row(view, &entrant_key(drop, alias), "an entrant")
}

/// At most `limit` entrants after `after`, ordered by alias, also those who are left out.
pub fn entrants(
    view: &dyn View,
    drop: DropId,
    after: Option<AliasId>,
    limit: usize,
) -> Result<Vec<(AliasId, Entrant)>, FatalError> {
    let all = keys::of_id(keys::DRAW_ENTRANT, drop.bytes());
    let from = after.map_or(all.to_vec(), |alias| [&entrant_key(drop, alias)[..], &[0]].concat());
    let rows = view.scan(&from, &keys::prefix_end(&all), ScanOrder::Forward, limit)?;
    rows.iter().map(|(row, bytes)| Ok((alias_of(row)?, codec::decode(bytes, "an entrant")?))).collect()
}

/// At most `limit` drops whose draw is sealed and waits for its beacon.
pub fn awaiting_beacon(view: &dyn View, limit: usize) -> Result<Vec<DropId>, FatalError> {
    let mut waiting = Vec::new();
    // Each of them is due when the patience ends.
    for (_, drop) in all_due(view)? {
        if waiting.len() < limit && get(view, drop)?.is_some_and(|draw| draw.stage == Stage::Sealed) {
            waiting.push(drop);
        }
    }
    Ok(waiting)
}

/// At most `limit` drops whose draw has a step that is due by `now`, longest overdue first.
pub(crate) fn due(view: &dyn View, now: Timestamp, limit: usize) -> Result<Vec<DropId>, FatalError> {
    let end = key(keys::DRAW_DUE, &[&now.after_ms(1).0.to_be_bytes()]);
    let rows = view.scan(&[keys::DRAW_DUE], &end, ScanOrder::Forward, limit)?;
    rows.iter().map(|(row, _)| drop_at(row, 9)).collect()
}

/// The drop of a draw, which must exist.
pub(super) fn existing_drop(view: &dyn View, id: DropId) -> Result<drops::Drop, FatalError> {
    drops::get(view, id)?.ok_or_else(|| FatalError::new("reading a draw", format!("{id} does not exist")))
}

/// Every draw, for invariant checks.
pub(crate) fn all(view: &dyn View) -> Result<Vec<(DropId, Draw)>, FatalError> {
    let rows = view.scan(&[keys::DRAW], &[keys::DRAW + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(row, bytes)| Ok((drop_at(row, 1)?, codec::decode(bytes, "a draw")?))).collect()
}

/// Every entrant with its drop, for invariant checks.
pub(crate) fn all_entrants(view: &dyn View) -> Result<Vec<(DropId, Entrant)>, FatalError> {
    let rows = view.scan(&[keys::DRAW_ENTRANT], &[keys::DRAW_ENTRANT + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(row, bytes)| Ok((drop_at(row, 1)?, codec::decode(bytes, "an entrant")?))).collect()
}

/// Every row of the due index.
pub(crate) fn all_due(view: &dyn View) -> Result<Vec<(Timestamp, DropId)>, FatalError> {
    let error = || FatalError::new("reading due draws", "a key without a time");
    let rows = view.scan(&[keys::DRAW_DUE], &[keys::DRAW_DUE + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(row, _)| Ok((Timestamp(keys::u64_at(row, 1).ok_or_else(error)?), drop_at(row, 9)?))).collect()
}

fn drop_at(row: &[u8], at: usize) -> Result<DropId, FatalError> {
    let id = keys::id_at(row, at).map(DropId::from_bytes);
    id.ok_or_else(|| FatalError::new("reading draws", "a key without a drop id"))
}

fn alias_of(row: &[u8]) -> Result<AliasId, FatalError> {
    let alias = keys::id_at(row, 17).map(AliasId::from_bytes);
    alias.ok_or_else(|| FatalError::new("reading entrants", "a key without an alias"))
}

/// Moves the next steps of draws when the time is set back. A sealed one waits for its beacon, whose time stays.
pub(crate) fn rewind(tx: &mut Tx, rewind: Rewind) -> Result<(), FatalError> {
    for (at, drop) in all_due(tx)? {
        if let Some(draw) = get(tx, drop)?.filter(|draw| draw.stage != Stage::Sealed) {
            put(tx, drop, &Draw { due_at: Some(rewind.deadline(at)), ..draw }, Some(at));
        }
    }
    Ok(())
}
