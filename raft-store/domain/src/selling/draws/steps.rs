//! What happens after the last entrant: the list is fixed, the beacon comes, and each entrant gets a place.

use super::{Draw, EntrantStatus, Event, HandIn, PATIENCE_MS, Rejection, Reply, Stage, order, results, table};
use crate::checking::fault_injection::{self, Bug};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::drops::{DrawTerms, Drop, Phase};
use crate::selling::{drops, waitlist};
use crate::{ApplyError, DropId, Entry, FatalError, Feature};

/// Closes the draw of a live or paused drop if its time has come. Does nothing otherwise. Emits `Failed` if the beacon
/// may be known already.
pub(crate) fn close(tx: &mut Tx, entry: &Entry, id: DropId) -> Result<(), FatalError> {
    let drop = table::existing_drop(tx, id)?;
    let is_open = |terms: &&DrawTerms| terms.closed_at.is_none() && terms.closes_at <= entry.now;
    let Some(terms) = drop.draw.as_deref().filter(is_open) else { return Ok(()) };
    if !matches!(drop.phase, Phase::Live | Phase::Paused) {
        return Ok(());
    }
    drops::close_draw(tx, entry, id)?;
    let draw = table::get(tx, id)?.unwrap_or_default();
    if terms.round_at <= entry.now {
        return fail(tx, entry, &drop, draw, Stage::Late);
    }
    let draw = Draw { stage: Stage::Sealing, due_at: Some(entry.now), ..draw };
    table::put(tx, id, &draw, None);
    Ok(())
}

/// Takes the beacon: a sealed draw continues with the next tick. If the beacon comes before the shop expects it, the
/// shop's clock is late, and entrants may have known the number: there is no draw.
///
/// Rejects, in this order: `DropNotFound`, `NoDraw`, `WrongRound`. Emits `Failed` if there is no draw.
pub(super) fn hand_in(tx: &mut Tx, entry: &Entry, command: HandIn) -> Result<Reply, ApplyError> {
    let HandIn { drop_id, round, signature } = command;
    let drop = drops::get(tx, drop_id)?.ok_or(Rejection::DropNotFound)?;
    let terms = drop.draw.as_deref().ok_or(Rejection::NoDraw)?;
    let takes_any = fault_injection::is_active(Bug::SecondBeacon);
    ensure(round == terms.round || takes_any, Rejection::WrongRound)?;
    // No rejections from here on.
    let mut draw = table::get(tx, drop_id)?.unwrap_or_default();
    let is_awaited = matches!(draw.stage, Stage::Open | Stage::Sealing | Stage::Sealed);
    if !is_awaited && !takes_any {
        return Ok(Reply::HandedIn(draw.stage));
    }
    let due_before = draw.due_at;
    draw.signature = Some(signature);
    let expected_from = terms.closes_at.after_ms(terms.round_at.since_ms(terms.closes_at) / 2);
    match draw.stage {
        Stage::Sealed if entry.now >= expected_from && !is_over(&drop) => {
            (draw.stage, draw.due_at) = (Stage::Placing, Some(entry.now));
            table::put(tx, drop_id, &draw, due_before);
        }
        _ if is_awaited => fail(tx, entry, &drop, draw, Stage::Late)?,
        _ => table::put(tx, drop_id, &draw, due_before),
    }
    let stage = table::get(tx, drop_id)?.unwrap_or_default().stage;
    Ok(Reply::HandedIn(stage))
}

/// Does the next step of a draw that is due, for at most `limit` entrants. Returns their number, at least 1. Earlier
/// writes are flushed: only for ticks.
pub(crate) fn advance(tx: &mut Tx, entry: &Entry, id: DropId, limit: usize) -> Result<usize, FatalError> {
    let drop = table::existing_drop(tx, id)?;
    let (Some(terms), Some(draw)) = (drop.draw.as_deref(), table::get(tx, id)?) else {
        return Err(FatalError::new("advancing a draw", format!("{id} has none")));
    };
    match draw.stage {
        Stage::Drawn => return results::announce(tx, entry, &drop, draw, limit),
        _ if is_over(&drop) => fail(tx, entry, &drop, draw, Stage::Ended)?,
        Stage::Sealing => return seal(tx, entry, (&drop, terms), draw, limit),
        Stage::Sealed => fail(tx, entry, &drop, draw, Stage::NoBeacon)?,
        Stage::Placing => return place_entrants(tx, entry, &drop, draw, limit),
        Stage::Open | Stage::Late | Stage::NoBeacon | Stage::Ended => {
            return Err(FatalError::new("advancing a draw", format!("{id} is due in stage {:?}", draw.stage)));
        }
    }
    Ok(1)
}

/// Adds the next entrants to the list. After the last one its root is fixed, unless the beacon may be known already.
/// Emits `Closed` or `Failed`.
fn seal(
    tx: &mut Tx,
    entry: &Entry,
    (drop, terms): (&Drop, &DrawTerms),
    mut draw: Draw,
    limit: usize,
) -> Result<usize, FatalError> {
    let mut page = table::entrants(tx, drop.id, draw.after, limit)?;
    let (read, due_before) = (page.len(), draw.due_at);
    if fault_injection::is_active(Bug::LostEntrant)
        && draw.after.is_none()
        && let Some(first) = page.iter().position(|(_, entrant)| entrant.status == EntrantStatus::In)
    {
        let (alias, _) = page.remove(first);
        table::delete_entrant(tx, drop.id, alias);
        (draw.after, draw.entrants) = (Some(alias), draw.entrants - 1);
    }
    let mut tree = draw.tree.take().unwrap_or_default();
    for (alias, mut entrant) in page {
        // Who was disabled before could not enter.
        if entrant.status == EntrantStatus::In && accounts::is_marked_disabled(tx, entrant.account_id)? {
            entrant.status = EntrantStatus::Disabled;
            table::put_entrant(tx, drop.id, alias, &entrant);
            draw.entrants -= 1;
            draw.left_out += 1;
        }
        if entrant.status == EntrantStatus::In {
            draw.verified += u64::from(entrant.is_verified);
            draw.returning += u64::from(entrant.is_returning);
        }
        tree.push(entrant.line(alias).as_bytes());
        draw.after = Some(alias);
    }
    if read == limit {
        draw.tree = Some(tree);
        table::put(tx, drop.id, &draw, due_before);
        return Ok(read);
    }
    if terms.round_at <= entry.now {
        fail(tx, entry, drop, draw, Stage::Late)?;
        return Ok(read.max(1));
    }
    let mut root = tree.root();
    if fault_injection::is_active(Bug::ChangedRoot) {
        root[31] ^= 1;
    }
    let draw = Draw {
        stage: Stage::Sealed,
        due_at: Some(terms.round_at.after_ms(PATIENCE_MS)),
        after: None,
        sealed_at: Some(entry.now),
        root: Some(root),
        sealed_index: Some(entry.index),
        lists_exceptions: tx.has(Feature::DerivedExceptions).then_some(true),
        ..draw
    };
    table::put(tx, drop.id, &draw, due_before);
    tx.emit(Event::Closed {
        drop_id: drop.id,
        creator_id: drop.creator_id,
        entrants: draw.entrants,
        left_out: draw.left_out,
        root,
        round: terms.round,
        round_at: terms.round_at,
    });
    Ok(read.max(1))
}

/// Puts the next entrants into the waitlists. After the last one the units can be offered. Emits `Drawn`.
fn place_entrants(tx: &mut Tx, entry: &Entry, drop: &Drop, mut draw: Draw, limit: usize) -> Result<usize, FatalError> {
    let (Some(root), Some(signature)) = (draw.root, draw.signature) else {
        return Err(FatalError::new("placing entrants", format!("the draw of {} has no root or no beacon", drop.id)));
    };
    let randomness = order::randomness(&signature);
    let seed = order::seed(drop.id, &root, &randomness);
    let page = table::entrants(tx, drop.id, draw.after, limit)?;
    let (read, due_before) = (page.len(), draw.due_at);
    draw.after = page.last().map_or(draw.after, |(alias, _)| Some(*alias));
    let mut placed = Vec::with_capacity(read);
    for (alias, entrant) in page.into_iter().filter(|(_, entrant)| entrant.status == EntrantStatus::In) {
        let sources = if drop.may_have_sources() { table::sources(tx, drop.id, alias)? } else { None };
        placed.push(entrant.ranked(order::place(&seed, alias), sources));
    }
    waitlist::add_entrants(tx, entry, drop, placed)?;
    if read < limit {
        let due_at = Feature::DrawResults.is_active(tx)?.then_some(entry.now);
        draw = Draw { stage: Stage::Drawn, due_at, after: None, ..draw };
        drops::finish_draw(tx, entry, drop.id)?;
        tx.emit(Event::Drawn { drop_id: drop.id, creator_id: drop.creator_id, randomness });
    }
    table::put(tx, drop.id, &draw, due_before);
    Ok(read.max(1))
}

/// Ends a draw without a result, and the drop with it. List, root and beacon stay, as far as they are known, so that they
/// can still be checked. The stage is `Ended` if the drop was over before. Emits `Failed`.
fn fail(tx: &mut Tx, entry: &Entry, drop: &Drop, draw: Draw, stage: Stage) -> Result<(), FatalError> {
    let stage = if is_over(drop) { Stage::Ended } else { stage };
    let due_before = draw.due_at;
    table::put(tx, drop.id, &Draw { stage, due_at: None, after: None, tree: None, ..draw }, due_before);
    if !is_over(drop) {
        drops::fail_draw(tx, entry, drop.id)?;
    }
    tx.emit(Event::Failed { drop_id: drop.id, creator_id: drop.creator_id, stage });
    Ok(())
}

fn is_over(drop: &Drop) -> bool {
    matches!(drop.phase, Phase::Ended | Phase::Cancelled)
}
