//! How many followers a creator's emails can reach in time, and how many they have missed.
//!
//! Every follower counts as a recipient, since finding those who want no email would read all of them.

use livedrop_domain::notifying::messaging::{Kind, Progress};
use livedrop_domain::people::follows;
use livedrop_domain::selling::drops::{Drop, Phase, ROOM_MS};
use livedrop_domain::{AccountId, DAY_MS, DropId, FatalError, HOUR_MS, MINUTE_MS, Timestamp, View};
use livedrop_proto::rest::reach::{Missed, MissedBecause, Reach};

use crate::agenda::Seen;
use crate::publication::{self, LEAD_MAX_MS};
use crate::push::Relevance;
use crate::quota::{Quota, Share, Unreported};

/// An email counts for the quota at most so long.
const QUOTA_MS: u64 = 25 * HOUR_MS;
/// Emails that all leave within this time are not worth a warning.
const QUICK_MS: u64 = MINUTE_MS;
/// With so much of the configured rate, that counts as reached.
const REACHED_PERCENT: u64 = 95;
/// The news of a drop that followers get by email.
const NEWS: [Kind; 4] = [Kind::Published, Kind::Correction, Kind::Reminder, Kind::Opening];

/// What the relay allows.
#[derive(Debug, Clone, Copy)]
pub struct RelayLimits {
    /// As configured.
    pub per_second: u64,
    /// What the relay took when mails last had to wait.
    pub measured_per_minute: Option<u64>,
    pub quota: Quota,
}

/// An opening that is planned.
#[derive(Debug, Clone, Copy)]
pub struct Plan {
    pub creator: AccountId,
    pub starts_at: Timestamp,
    pub has_room: bool,
}

impl RelayLimits {
    /// The measured rate, if it is below the configured one by more than a measurement can err.
    pub fn shortfall_per_minute(self) -> Option<u64> {
        let least = 60 * self.per_second * REACHED_PERCENT / 100;
        self.measured_per_minute.filter(|measured| *measured < least).map(|measured| measured.max(1))
    }

    /// The rate to count on.
    pub fn per_minute(self) -> u64 {
        self.shortfall_per_minute().unwrap_or(60 * self.per_second)
    }

    /// How long one email to each follower takes, if nobody else sends any.
    fn duration_ms(self, view: &dyn View, creator: AccountId) -> Result<u64, FatalError> {
        let followers = follows::counts(view, creator)?.followers;
        let per_day = self.quota.limit(view, creator, Share::Opening)?.max(1);
        let at_rate = |emails: u64| (emails * MINUTE_MS).div_ceil(self.per_minute());

        let full_days = followers.saturating_sub(1) / per_day;
        Ok(at_rate(followers).max(full_days * QUOTA_MS + at_rate(followers - full_days * per_day)))
    }

    /// How long before a start its reminder begins. It gets twice the time that it needs, since other creators take turns.
    pub fn reminder_lead_ms(self, view: &dyn View, creator: AccountId) -> Result<u64, FatalError> {
        Ok((2 * self.duration_ms(view, creator)?).clamp(DAY_MS, LEAD_MAX_MS))
    }

    /// The forecast for a drop that would be published now.
    pub fn of_plan(self, view: &dyn View, plan: Plan, now: Timestamp) -> Result<Reach, FatalError> {
        self.forecast(view, plan, now, 0, now)
    }

    /// Whom the latest email about a drop has missed, and the forecast if the drop is still to open.
    pub fn of_drop(self, view: &dyn View, drop: &Drop, now: Timestamp) -> Result<Reach, FatalError> {
        let plan = Plan { creator: drop.creator_id, starts_at: drop.starts_at, has_room: drop.has_room() };
        let latest = latest_news(view, drop.id, now)?;
        let mut begins_at = now;
        if latest.is_none() && !publication::is_announced(view, drop)? {
            let reminder_at = publication::reminder_at(view, drop, self.reminder_lead_ms(view, plan.creator)?)?;
            begins_at = reminder_at.unwrap_or(publication::first_opening(drop)).max(now);
        }

        let sent = latest.as_ref().map_or(0, |seen| tried(&seen.broadcast.mail));
        let mut reach = self.forecast(view, plan, begins_at, sent, now)?;
        let has_reached_all =
            latest.as_ref().is_some_and(|seen| seen.broadcast.mail.is_complete && seen.broadcast.cutoff.is_none());
        let has_begun = drop.phase != Phase::Scheduled || publication::first_opening(drop) <= now;
        if has_reached_all || has_begun {
            reach.before_opening = None;
        }
        if drop.phase != Phase::Scheduled || has_begun && has_reached_all {
            reach.during_room = None;
        }

        if let Some(seen) = &latest {
            reach.missed = self.missed(view, seen, now)?;
        }
        Ok(reach)
    }

    /// `sent` followers have had their email, and sending goes on from `begins_at`.
    fn forecast(
        self,
        view: &dyn View,
        plan: Plan,
        begins_at: Timestamp,
        sent: u64,
        now: Timestamp,
    ) -> Result<Reach, FatalError> {
        let Plan { creator, starts_at, has_room } = plan;
        let followers = follows::counts(view, creator)?.followers;
        let duration_ms = self.duration_ms(view, creator)?;
        let mut reach = Reach::builder().followers(followers).seconds(duration_ms.div_ceil(1_000)).build();

        // Without the time for a reminder, the announcement is all that followers get.
        let window_ms = starts_at.since_ms(begins_at);
        let is_announcement = publication::is_only_announced(window_ms, self.reminder_lead_ms(view, creator)?);
        let share = if is_announcement { Share::Announcement } else { Share::Opening };
        let today = self.quota.room(view, creator, share, Unreported::default(), now)?;
        let per_day = self.quota.limit(view, creator, share)?;
        if duration_ms <= QUICK_MS && sent.saturating_add(today) >= followers {
            return Ok(reach);
        }

        let within = |ms: u64| ms * self.per_minute() / MINUTE_MS;
        let by_quota = today.saturating_add(per_day.saturating_mul(window_ms.min(LEAD_MAX_MS) / QUOTA_MS));
        let by_rate = if has_room || window_ms > publication::SOON_MS { within(window_ms.min(LEAD_MAX_MS)) } else { 0 };
        reach.before_opening = Some(sent + by_rate.min(by_quota)).filter(|reached| *reached < followers);

        let room_quota = self.quota.limit(view, creator, Share::Opening)?;
        let room_sent = if starts_at.since_ms(now) <= ROOM_MS { sent } else { 0 };
        let during_room = (room_sent + within(window_ms.min(ROOM_MS))).min(room_quota);
        reach.during_room = Some(during_room).filter(|reached| has_room && *reached < followers);
        Ok(reach)
    }

    /// The followers who have not got the email of a broadcast, if there are any.
    fn missed(self, view: &dyn View, seen: &Seen, now: Timestamp) -> Result<Option<Missed>, FatalError> {
        let creator = seen.broadcast.creator_id;
        let progress = &seen.broadcast.mail;
        let is_sending = !progress.is_complete || !progress.ranges.is_empty();

        let (followers, because) = match seen.broadcast.cutoff {
            Some(cutoff) if cutoff.by_quota => (cutoff.followers, MissedBecause::Quota),
            Some(cutoff) => (cutoff.followers, MissedBecause::Outdated),
            None if is_sending => (follows::counts(view, creator)?.followers, self.obstacle(view, seen, now)?),
            None => (tried(progress), MissedBecause::Undelivered),
        };

        let count = followers.saturating_sub(progress.sent);
        let missed = Missed::builder().sent(progress.sent).count(count).because(because).done(!is_sending);
        Ok((count > 0).then(|| missed.build()))
    }

    /// What an open broadcast waits for.
    pub fn obstacle(self, view: &dyn View, seen: &Seen, now: Timestamp) -> Result<MissedBecause, FatalError> {
        if self.quota.room(view, seen.broadcast.creator_id, seen.share, Unreported::default(), now)? == 0 {
            return Ok(MissedBecause::Quota);
        }

        Ok(match seen.relevance {
            Relevance::NotNow if seen.broadcast.kind == Kind::Opening => MissedBecause::NotOnSale,
            Relevance::Until(_) | Relevance::NotNow => MissedBecause::Sending,
            Relevance::Over => MissedBecause::Outdated,
        })
    }
}

pub fn tried(progress: &Progress) -> u64 {
    progress.sent + progress.failed + progress.unknown
}

fn latest_news(view: &dyn View, drop: DropId, now: Timestamp) -> Result<Option<Seen>, FatalError> {
    let mut all = Vec::new();
    for kind in NEWS {
        all.extend(Seen::read(view, (drop, kind), now)?);
    }
    Ok(all.into_iter().max_by_key(|seen| seen.broadcast.created_at.min(now)))
}
