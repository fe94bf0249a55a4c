//! After the opening of a drop with a cart, entrants who have missed a pick choose again before others can buy.

use std::ops::Range;

use minicbor::{Decode, Encode};

use super::{Drop, Phase, early, items_at_limit, table};
use crate::foundation::transaction::Tx;
use crate::storage::{keys, rows};
use crate::values::time::Rewind;
use crate::{AccountId, DropId, Entry, FatalError, Feature, HOUR_MS, MINUTE_MS, Timestamp, View};

/// How long what is left after an opening is only for its entrants.
pub const HEAD_START_MS: u64 = 2 * MINUTE_MS;
/// The same after a draw, whose entrants are not watching and learn the result by email.
pub const DRAW_HEAD_START_MS: u64 = 6 * HOUR_MS;

/// The places that a draw or a waiting room gives. Waitlists count from 0 or from the end of these, and a hash is
/// practically never smaller.
pub const RANKS: Range<u64> = 1 << 32..1 << 63;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct HeadStart {
    /// A tick ends it then.
    #[n(0)]
    pub ends_at: Timestamp,
    /// Whether an entrant is known to have missed a pick. If none has once all offers are made, it ends at once.
    #[n(1)]
    pub is_needed: bool,
}

/// The one field of a waitlist entry that a purchase needs.
#[derive(Decode)]
struct EntryPlace {
    #[n(1)]
    sequence: u64,
}

/// Whether the drop's draw or waiting room has given the account a place.
pub fn is_entrant(view: &dyn View, drop: DropId, account: AccountId) -> Result<bool, FatalError> {
    let key = keys::of_ids(keys::WAITLIST_ENTRY, drop.bytes(), account.bytes());
    let place: Option<EntryPlace> = rows::read_row(view, &key, "a waitlist entry")?;
    Ok(place.is_some_and(|place| RANKS.contains(&place.sequence)))
}

/// The head start of a drop whose entrants are about to be served.
pub(super) fn begin(tx: &Tx, entry: &Entry, drop: &Drop) -> Option<HeadStart> {
    if !tx.has(Feature::HeadStart) || !drop.has_cart() {
        return None;
    }
    Some(HeadStart { ends_at: entry.now.after_ms(duration_ms(tx, entry, drop)), is_needed: false })
}

fn duration_ms(tx: &Tx, entry: &Entry, drop: &Drop) -> u64 {
    if !tx.has(Feature::DrawLeftovers) || drop.draw.is_none() {
        return HEAD_START_MS;
    }

    // A drop that ends soon leaves half of its time to everybody else.
    let half_ms = drop.ends_at.since_ms(entry.now) / 2;
    half_ms.clamp(HEAD_START_MS, DRAW_HEAD_START_MS)
}

/// Until when only entrants can buy, if something is left that this entrant's limits allow.
pub fn leftovers_until(view: &dyn View, drop: &Drop, account: AccountId) -> Result<Option<Timestamp>, FatalError> {
    let Some(head_start) = drop.head_start else { return Ok(None) };
    if drop.phase != Phase::Live || !is_entrant(view, drop.id, account)? {
        return Ok(None);
    }

    let limit = drop.per_customer_limit;
    if limit != 0 && table::units_of(view, drop.limit_drop_id(), account)? >= limit {
        return Ok(None);
    }

    let stock = table::stock(view, drop.id)?;
    let at_limit = items_at_limit(view, drop, account)?;
    let is_any_left = (0..stock.0.len()).any(|item| drop.units_on_sale(&stock, item) > 0 && !at_limit.contains(&item));
    Ok(is_any_left.then_some(head_start.ends_at))
}

/// Whether an offer went to an entrant in the hours after the draw. It takes leftovers, although it lasts longer than a
/// cart: its buyer could have held them just as long by picking them.
pub(crate) fn is_won_in_draw(
    tx: &Tx,
    drop: &Drop,
    buyer: AccountId,
    offered_at: Timestamp,
) -> Result<bool, FatalError> {
    if !tx.has(Feature::DrawLeftovers) {
        return Ok(false);
    }

    let Some(drawn_at) = drawn_at(drop) else { return Ok(false) };
    Ok(offered_at.since_ms(drawn_at) < DRAW_HEAD_START_MS && is_entrant(tx, drop.id, buyer)?)
}

fn drawn_at(drop: &Drop) -> Option<Timestamp> {
    drop.draw.as_ref()?.drawn_at
}

pub(crate) fn confirm_head_start(tx: &mut Tx, before: &Drop) {
    let head_start = before.head_start.map(|head_start| HeadStart { is_needed: true, ..head_start });
    table::put(tx, &Drop { head_start, ..before.clone() }, Some(before));
}

/// Emits `Edited`, unless it has begun at this moment, so that nobody has seen it.
pub(crate) fn end_head_start(tx: &mut Tx, entry: &Entry, before: &Drop) {
    table::put(tx, &Drop { head_start: None, version: entry.index, ..before.clone() }, Some(before));

    let has_begun_earlier = match drawn_at(before) {
        Some(drawn_at) if tx.has(Feature::DrawLeftovers) => drawn_at != entry.now,
        _ => before.head_start.is_some_and(|head_start| head_start.ends_at < entry.now.after_ms(HEAD_START_MS)),
    };
    if has_begun_earlier {
        early::emit_edited(tx, before, None);
    }
}

/// The drops that have a head start, among the first `limit` that are due by `until`.
pub(crate) fn with_head_start(view: &dyn View, until: Timestamp, limit: usize) -> Result<Vec<Drop>, FatalError> {
    let mut drops = Vec::new();
    for id in table::due(view, until, limit)? {
        drops.extend(table::get(view, id)?.filter(|drop| drop.head_start.is_some()));
    }
    Ok(drops)
}

/// Emits `Edited` if the head start ends later.
pub(crate) fn move_head_start(tx: &mut Tx, entry: &Entry, before: &Drop, moved: impl Fn(Timestamp) -> Timestamp) {
    let head_start = before.head_start.map(|head_start| HeadStart { ends_at: moved(head_start.ends_at), ..head_start });
    if head_start != before.head_start {
        table::put(tx, &Drop { head_start, version: entry.index, ..before.clone() }, Some(before));
        early::emit_edited(tx, before, None);
    }
}

/// Gives each head start the time that it had left, when the time is set back.
pub(crate) fn rewind_head_starts(tx: &mut Tx, entry: &Entry, rewind: Rewind) -> Result<(), FatalError> {
    for id in table::due(tx, Timestamp::NEVER, usize::MAX)? {
        if let Some(before) = table::get(tx, id)?
            && let Some(head_start) = before.head_start
        {
            let head_start = Some(HeadStart { ends_at: rewind.deadline(head_start.ends_at), ..head_start });
            table::put(tx, &Drop { head_start, version: entry.index, ..before.clone() }, Some(&before));
            tx.flush();
        }
    }
    Ok(())
}
