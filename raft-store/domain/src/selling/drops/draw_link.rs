//! The link between a drop and its draw, which is kept by the `draws` module.

use super::waitlist_link::{get_existing, notify_sale_begun, notify_units_freed};
use super::{DrawTerms, Drop, Rejection, table, transitions};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, DropId, Entry, FatalError, HOUR_MS};

/// The least time from a move of the closing to the new closing, so that a seller cannot shut people out by surprise.
const NOTICE_MS: u64 = HOUR_MS;

/// Gives an edited drop another closing and beacon round. Entries must be open: then the number of neither round exists,
/// so the seller cannot choose between two results. The caller checks the order of the drop's times.
///
/// Rejects, in this order: `DrawFixed`, `DrawTooSoon`.
pub(super) fn move_closing(entry: &Entry, drop: &mut Drop, new: &DrawTerms) -> Result<(), ApplyError> {
    let terms = drop.draw.as_deref_mut().ok_or(Rejection::DrawFixed)?;
    if terms.closes_at == new.closes_at {
        return Ok(());
    }

    ensure(terms.closed_at.is_none() && terms.closes_at > entry.now, Rejection::DrawFixed)?;
    ensure(new.closes_at >= entry.now.after_ms(NOTICE_MS), Rejection::DrawTooSoon)?;
    *terms = DrawTerms { closed_at: None, drawn_at: None, ..new.clone() };
    Ok(())
}

/// Records that no more entrants are taken.
pub(crate) fn close_draw(tx: &mut Tx, entry: &Entry, id: DropId) -> Result<(), FatalError> {
    let before = get_existing(tx, id)?;
    let mut drop = Drop { version: entry.index, ..(*before).clone() };
    if let Some(draw) = &mut drop.draw {
        draw.closed_at = Some(entry.now);
    }
    table::put(tx, &drop, Some(&before));
    Ok(())
}

/// Ends the wait for the draw: the waitlists have all entrants, and what they do not want is for sale.
pub(crate) fn finish_draw(tx: &mut Tx, entry: &Entry, id: DropId) -> Result<(), FatalError> {
    let before = get_existing(tx, id)?;
    let sold_out = before.for_sale(&table::stock(tx, id)?) == 0;
    let mut drop = Drop { version: entry.index, sold_out, ..(*before).clone() };
    if let Some(draw) = &mut drop.draw {
        draw.drawn_at = Some(entry.now);
    }
    if drop.waitlisted_items.is_some() {
        drop.head_start = super::head_start::begin(tx, entry, &drop);
    }
    table::put(tx, &drop, Some(&before));
    notify_units_freed(tx, &drop);
    notify_sale_begun(tx, &drop);
    Ok(())
}

/// Ends a drop whose draw has failed. Emits `Ended`.
pub(crate) fn fail_draw(tx: &mut Tx, entry: &Entry, id: DropId) -> Result<(), FatalError> {
    let before = get_existing(tx, id)?;
    let mut drop = (*before).clone();
    transitions::end(tx, entry, &mut drop);
    table::put(tx, &drop, Some(&before));
    Ok(())
}
