//! When followers hear of a new drop.
//!
//! | The drop, or its waiting room, opens | At the publication | A day ahead |
//! |---|---|---|
//! | within 15 minutes | nothing: the news of that opening is the announcement | |
//! | within 36 hours | the announcement | nothing: it would repeat the announcement |
//! | later | the announcement | the reminder |
//!
//! A reminder whose emails need more than that day begins earlier, and the 36 hours grow by as much.
//!
//! If a time that they were told of moves, they get a correction, which counts as a new announcement.

use livedrop_domain::notifying::messaging::{self, Kind, Progress};
use livedrop_domain::people::sellers;
use livedrop_domain::selling::drops::{self, Drop, Phase};
use livedrop_domain::{DAY_MS, FatalError, HOUR_MS, MINUTE_MS, Timestamp, View};

/// News that comes so soon after the publication takes the place of the announcement.
pub const SOON_MS: u64 = 15 * MINUTE_MS;
/// The least time between the announcement and the reminder of the day before.
const REMINDER_GAP_MS: u64 = 12 * HOUR_MS;

/// No news goes on for longer than this.
pub const LEAD_MAX_MS: u64 = 7 * DAY_MS;

/// When followers can first take part: at the opening of the waiting room, or else of the sale.
pub fn first_opening(drop: &Drop) -> Timestamp {
    if drop.has_room() { drop.room_opens_at() } else { drop.starts_at }
}

/// Whether the publication gets an announcement of its own. Early access has none beside that of its main drop, and
/// following does not let anybody into a drop that needs a code.
pub fn is_announced(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    let needs_code = drop.terms.as_ref().is_some_and(|terms| terms.code.is_some() && terms.followers_since.is_none());
    Ok(drop.options.unannounced.is_none()
        && drop.main_drop_id.is_none()
        && !needs_code
        && first_opening(drop).since_ms(drop.created_at) > SOON_MS
        && !sellers::is_drop_hidden(view, drop)?)
}

/// Whether a drop that is published so long before its start gets an announcement, but no reminder with this lead.
pub fn is_only_announced(ahead_ms: u64, lead_ms: u64) -> bool {
    ahead_ms > SOON_MS && ahead_ms <= lead_ms + REMINDER_GAP_MS
}

/// Whether a drop is due for a reminder, which is to begin `lead_ms` before the start.
pub fn is_reminder_due(view: &dyn View, drop: &Drop, lead_ms: u64, now: Timestamp) -> Result<bool, FatalError> {
    if drop.has_room() && drop.room_opens_at() <= now {
        return Ok(true);
    }
    Ok(reminder_at(view, drop, lead_ms)?.is_some_and(|at| at <= now))
}

/// When that reminder begins. `None` if it would only repeat other news.
pub fn reminder_at(view: &dyn View, drop: &Drop, lead_ms: u64) -> Result<Option<Timestamp>, FatalError> {
    let planned = Timestamp(drop.starts_at.0.saturating_sub(lead_ms));
    let correction = messaging::broadcast(view, drop.id, Kind::Correction)?;
    let told_at = correction.as_ref().map_or(drop.created_at, |correction| correction.created_at);
    if planned.since_ms(told_at) > REMINDER_GAP_MS {
        return Ok(Some(planned));
    }

    let day_before = Timestamp(drop.starts_at.0.saturating_sub(DAY_MS));
    if correction.is_some() || day_before <= drop.created_at || is_announced(view, drop)? {
        return Ok(None);
    }
    // It must not become the announcement that the creator did not want.
    Ok(Some(day_before.min(drop.created_at.after_ms(REMINDER_GAP_MS))))
}

/// The time that followers must not miss: the opening, and then the closing of a draw.
pub fn awaited_time(drop: &Drop) -> Option<Timestamp> {
    match drop.phase {
        Phase::Scheduled => Some(drop.starts_at),
        Phase::Live | Phase::Paused => drop.draw.as_ref().map(|draw| draw.closes_at),
        Phase::Ended | Phase::Cancelled => None,
    }
}

/// Whether followers may have heard of a time that has just moved, and no other news is about to set it right.
pub fn needs_correction(view: &dyn View, drop: &Drop, now: Timestamp) -> Result<bool, FatalError> {
    let is_ahead = awaited_time(drop).is_some_and(|at| at.since_ms(now) > SOON_MS);
    if !is_ahead {
        return Ok(false);
    }

    let has_begun = |progress: &Progress| !progress.ranges.is_empty() || progress.sent + progress.unknown > 0;
    let mut has_own_news = false;
    for kind in [Kind::Published, Kind::Reminder, Kind::Opening] {
        let Some(news) = messaging::broadcast(view, drop.id, kind)? else { continue };
        if has_begun(&news.mail) || has_begun(&news.push) {
            return Ok(true);
        }
        has_own_news = true;
    }

    // A drop that was published together with another was named in the news of that one.
    Ok(!has_own_news && is_announced(view, drop)?)
}

/// Whether this news would be the email about the publication that the creator does not want.
pub fn is_unwanted_email(view: &dyn View, drop: &Drop, kind: Kind) -> Result<bool, FatalError> {
    let due_at = match kind {
        Kind::Opening => drop.starts_at,
        Kind::Reminder | Kind::Correction => first_opening(drop),
        _ => return Ok(false),
    };
    if due_at.since_ms(drop.created_at) > SOON_MS {
        return Ok(false);
    }
    let main = drop.main_drop_id.map(|id| drops::get(view, id)).transpose()?.flatten();
    Ok(main.iter().chain([drop]).any(|drop| drop.options.unannounced.is_some()))
}
