//! What follows when an operator confirms the time: deletions stop waiting, and a state that is ahead is set back.
//!
//! Setting back is the only work without a budget. If it were spread over ticks, rows of both times would be mixed.

#[cfg(test)]
mod tests;

use super::{LeaderClock, SweepProgress, jumps, sweep_progress, sweep_progress_key};
use crate::books::payments;
use crate::foundation::transaction::Tx;
use crate::notifying::{messaging, webhooks};
use crate::operating::{backups, members};
use crate::people::accounts;
use crate::selling::{draws, drops, orders, waitlist};
use crate::values::time::Rewind;
use crate::{Entry, FatalError, HOUR_MS, MINUTE_MS, Timestamp};

/// A confirmation says nothing about a leader whose clock is further from it, as after a restart.
const CONFIRMATION_LASTS_MS: u64 = HOUR_MS;
/// A smaller lead is left to end by itself, within as much time again.
pub const REWIND_MIN_MS: u64 = MINUTE_MS;

pub(super) fn follow(tx: &mut Tx, entry: &Entry, clock: LeaderClock) -> Result<(), FatalError> {
    let Some(confirmed) = members::confirmed_time(tx)? else { return Ok(()) };
    members::delete_confirmed_time(tx);
    if confirmed.0.abs_diff(clock.now.0) > CONFIRMATION_LASTS_MS {
        return Ok(());
    }
    jumps::accept(tx, clock);
    let rewind = Rewind { to: clock.now, by_ms: entry.now.since_ms(clock.now) };
    if rewind.by_ms >= REWIND_MIN_MS {
        set_back(tx, &Entry { now: rewind.to, ..*entry }, rewind)?;
    }
    Ok(())
}

/// Moves what would otherwise block a sale, a sign-in or a message, or keep a credential valid. Records keep their dates.
fn set_back(tx: &mut Tx, entry: &Entry, rewind: Rewind) -> Result<(), FatalError> {
    let before = sweep_progress(tx)?;
    for id in orders::rewind_holds(tx, entry, before.holds, rewind)? {
        payments::rewind_payment(tx, entry, id, rewind)?;
    }
    crate::selling::outages::rewind(tx)?;
    orders::rewind_conduct(tx, rewind)?;
    payments::rewind_modes(tx, rewind)?;
    crate::books::journal::rewind(tx, rewind)?;
    accounts::rewind(tx, entry, rewind)?;
    messaging::rewind(tx, rewind)?;
    crate::notifying::creator_messages::rewind(tx, rewind)?;
    webhooks::rewind(tx, rewind)?;
    draws::rewind(tx, rewind)?;
    drops::rewind_head_starts(tx, entry, rewind)?;
    waitlist::rewind(tx, rewind)?;
    crate::selling::claims::rewind(tx, rewind)?;
    backups::rewind(tx, rewind)?;
    crate::operating::https::rewind(tx, rewind)?;
    let floor = |at: Timestamp| at.min(rewind.to);
    let progress = SweepProgress {
        holds: floor(before.holds),
        keys: floor(before.keys),
        deliveries: before.deliveries.map(floor),
        notifications: before.notifications.map(floor),
        sessions: before.sessions.map(floor),
        mails: before.mails.map(floor),
        guests: before.guests.map(floor),
        ..before
    };
    tx.put(sweep_progress_key(), &progress);
    tx.rewound_to = Some(rewind.to);
    Ok(())
}
