//! Everything that happens because time passes: drops open and end, draws are closed and drawn, holds and payments time
//! out, orders of cancelled drops and unpaid ones of disabled accounts are cancelled, waitlists are served, and expired
//! rows are deleted: idempotency keys, deliveries, notifications, mails, sessions, signing keys, what belonged to closed
//! accounts, digests of mailboxes and cards, audit records and the event log.
//!
//! Time is a command. The leader proposes a [`Tick`] when [`is_due`] reports due work; a tick does a bounded amount and
//! reports whether there is more, like `pulse` in TigerBeetle. A node's own clock decides nothing.

mod backfill;
mod claims_retention;
mod confirmed_time;
mod creator_indexes;
mod crowds;
mod forget;
mod guests;
mod jumps;
mod pickup_reminders;
mod release;
mod tick;

use backfill::BackfillProgress;
use minicbor::{Decode, Encode};

pub use confirmed_time::REWIND_MIN_MS;
pub(crate) use creator_indexes::expected_creator_index_keys;
pub use jumps::{deletion_time, needs_clock};
pub(crate) use tick::tick;

pub use crate::foundation::tick::{LeaderClock, Retention, Tick, TickReport};
use crate::machine::{event_log, idempotency};
use crate::notifying::{creator_messages, messaging, notifications, webhooks};
use crate::operating::audit;
use crate::people::{accounts, reports, sellers};
use crate::selling::{claims, draws, drops, orders, outages, sales, waitlist, withdrawals};
use crate::storage::keys::{self, key};
use crate::storage::rows;
use crate::{DAY_MS, FatalError, Timestamp, View};

/// Audit records are trimmed when the oldest exceeds the retention by this much, to avoid a tick for each record.
pub const AUDIT_STEP_MS: u64 = DAY_MS;

/// The time up to which everything was processed, per kind of work, so that a tick does not scan the tombstones of
/// deleted rows.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
struct SweepProgress {
    #[n(0)]
    holds: Timestamp,
    #[n(1)]
    keys: Timestamp,
    /// A log index.
    #[n(2)]
    event_log: u64,
    /// Absent, and not encoded, until the first delivery expires.
    #[n(3)]
    deliveries: Option<Timestamp>,
    /// Like `deliveries`.
    #[n(4)]
    notifications: Option<Timestamp>,
    /// Like `deliveries`.
    #[n(5)]
    sessions: Option<Timestamp>,
    /// The number of the newest trimmed audit record; absent until the first.
    #[n(6)]
    audit: Option<u64>,
    /// The progress of the backfill; absent until it starts.
    #[n(7)]
    backfill: Option<BackfillProgress>,
    /// Like `deliveries`.
    #[n(8)]
    mails: Option<Timestamp>,
    /// Like `deliveries`.
    #[n(9)]
    guests: Option<Timestamp>,
}

fn sweep_progress_key() -> Vec<u8> {
    key(keys::META, &[&[1]])
}

fn sweep_progress(view: &dyn View) -> Result<SweepProgress, FatalError> {
    Ok(rows::read_row(view, &sweep_progress_key(), "the progress of the scheduler")?.unwrap_or_default())
}

/// The lowest log index whose event log row was not trimmed.
pub(crate) fn event_log_floor(view: &dyn View) -> Result<u64, FatalError> {
    Ok(sweep_progress(view)?.event_log)
}

/// Whether a tick at `now` with this retention would trim the event log.
pub fn event_log_needs_trim(view: &dyn View, now: Timestamp, retention: Retention) -> Result<bool, FatalError> {
    event_log::needs_trim(view, sweep_progress(view)?.event_log, now, retention)
}

/// Whether a tick at `now` with this retention would trim the audit trail.
pub fn audit_trail_needs_trim(view: &dyn View, now: Timestamp, audit_ms: u64) -> Result<bool, FatalError> {
    let before = now.0.saturating_sub(audit_ms.saturating_add(AUDIT_STEP_MS));
    audit::needs_trim(view, sweep_progress(view)?.audit.unwrap_or_default(), Timestamp(before))
}

/// Whether there may be rows that an older version did not write.
pub fn needs_backfill(view: &dyn View) -> Result<bool, FatalError> {
    Ok(!sweep_progress(view)?.backfill.unwrap_or_default().is_done()
        || sellers::needs_backfill(view)?
        || sales::needs_backfill(view)?
        || crate::people::handles::needs_backfill(view)?
        || crate::catalogue::products::needs_backfill(view)?
        || crate::books::journal::needs_backfill(view)?
        || crate::catalogue::shelf::needs_backfill(view)?
        || crate::catalogue::shelf::needs_stocked_backfill(view)?
        || drops::needs_backfill(view)?
        || crate::notifying::messaging::needs_backfill(view)?
        || creator_indexes::needs_backfill(view)?)
}

/// Whether a tick at `now` would find due work, except trimming: see [`event_log_needs_trim`] and
/// [`audit_trail_needs_trim`].
pub fn is_due(view: &dyn View, now: Timestamp) -> Result<bool, FatalError> {
    Ok(is_due_besides_draws(view, now, now)? || is_draw_due(view, now)?)
}

/// Whether a step of a draw, an announcement or a message is due. Those can wait for purchases.
pub fn is_draw_due(view: &dyn View, now: Timestamp) -> Result<bool, FatalError> {
    Ok(!draws::due(view, now, 1)?.is_empty()
        || drops::first_announcement(view, None)?.is_some()
        || creator_messages::first_due(view, now)?.is_some())
}

/// Whether other work is due, if the [`deletion_time`] is `deleting`.
pub fn is_due_besides_draws(view: &dyn View, now: Timestamp, deleting: Timestamp) -> Result<bool, FatalError> {
    Ok(is_expiry_due(view, now, deleting)? || is_other_work_due(view, now, deleting)?)
}

/// Whether something has expired of which a sale makes one for each purchase or buyer. They expire as steadily as they were
/// made, so a tick for each few would cost more than the work itself.
pub fn is_expiry_due(view: &dyn View, now: Timestamp, deleting: Timestamp) -> Result<bool, FatalError> {
    let progress = sweep_progress(view)?;
    // A corrected clock can be before the progress.
    let from = |progress: Option<Timestamp>| progress.unwrap_or_default().min(deleting);
    Ok(orders::first_due_hold(view, progress.holds, now)?.is_some()
        || idempotency::first_due(view, progress.keys.min(deleting), deleting)?.is_some()
        || webhooks::first_expired(view, from(progress.deliveries), deleting)?.is_some()
        || notifications::first_expired(view, from(progress.notifications), deleting)?.is_some()
        || messaging::first_expired(view, progress.mails.unwrap_or_default(), now)?.is_some()
        || accounts::first_expired(view, progress.sessions.unwrap_or_default(), now)?.is_some()
        || accounts::first_expired_guest(view, from(progress.guests), deleting)?.is_some()
        || claims::first_due(view, deleting)?.is_some())
}

/// Whether work is due that is neither [an expiry](is_expiry_due) nor [of a draw](is_draw_due).
pub fn is_other_work_due(view: &dyn View, now: Timestamp, deleting: Timestamp) -> Result<bool, FatalError> {
    Ok(!drops::due(view, now, 1)?.is_empty()
        || drops::is_restore_unfinished(view)?
        || sellers::has_work(view)?
        || outages::is_pending(view)?
        || orders::first_due_reminder(view, now)?.is_some()
        || !drops::pending_cancellations(view, 1)?.is_empty()
        || !accounts::pending_releases(view, 1)?.is_empty()
        || !waitlist::due(view, 1)?.is_empty()
        || waitlist::is_review_due(view, now)?
        || claims::is_paid_share_due(view, now)?
        || !webhooks::pending_cleanups(view, 1)?.is_empty()
        || accounts::any_due(view, now)?
        || reports::first_expired(view, deleting)?.is_some()
        || crate::catalogue::products::first_expired(view, deleting)?.is_some()
        || withdrawals::first_expired(view, deleting)?.is_some()
        || sales::has_changed_buyers(view)?
        || sales::has_renamed_drops(view)?
        || drops::has_seller_changes(view)?
        || accounts::any_signing_key_expired(view, now)?)
}
