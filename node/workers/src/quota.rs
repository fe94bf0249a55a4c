//! How creators share the relay's daily quota.
//!
//! ```text
//!  ├─ for any creator's news ─┼─ for creators who have sent little ─┼─ for codes, offers and receipts ─┤
//! ```

use livedrop_domain::notifying::messaging;
use livedrop_domain::people::follows;
use livedrop_domain::{AccountId, FatalError, Timestamp, View};

/// This much of the quota for news is kept for creators who have sent little.
const KEPT_PERCENT: u64 = 20;

/// How many mails the relay allows in 24 hours.
#[derive(Debug, Clone, Copy, Default)]
pub struct Quota {
    /// Zero for no limit.
    pub per_day: u32,
    pub reserve_percent: u32,
}

/// How much of the quota some news may use. What has time must leave something to today's openings.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Share {
    Opening,
    Announcement,
    Bulk,
}

/// The mails that are on their way, and that the state does not count yet.
#[derive(Debug, Clone, Copy, Default)]
pub struct Unreported {
    pub all: u64,
    pub own: u64,
}

impl Quota {
    /// The number of recent mails from which all news waits.
    pub fn for_news(self) -> u64 {
        if self.per_day == 0 {
            return u64::MAX;
        }
        u64::from(self.per_day) * u64::from(100 - self.reserve_percent) / 100
    }

    /// The number of recent mails from which the news of a creator waits who has sent much.
    pub fn limit(self, view: &dyn View, creator: AccountId, share: Share) -> Result<u64, FatalError> {
        if self.per_day == 0 {
            return Ok(u64::MAX);
        }

        let mut limit = self.for_news();
        if follows::are_others_followed(view, creator)? {
            limit -= limit * KEPT_PERCENT / 100;
        }
        Ok(match share {
            Share::Opening => limit,
            Share::Announcement => limit * 3 / 4,
            Share::Bulk => limit / 2,
        })
    }

    /// How many more mails a creator may send now.
    pub fn room(
        self,
        view: &dyn View,
        creator: AccountId,
        share: Share,
        unreported: Unreported,
        now: Timestamp,
    ) -> Result<u64, FatalError> {
        if self.per_day == 0 {
            return Ok(u64::MAX);
        }

        let all = messaging::usage(view)?.total(now) + unreported.all;
        let below_limit = self.limit(view, creator, share)?.saturating_sub(all);

        // Beyond the limit a creator gets a fraction of what the others have left, so some is left for the next one.
        let own = messaging::creator_usage(view, creator)?.mails.total(now) + unreported.own;
        let left_by_others = self.for_news().saturating_sub(all.saturating_sub(own));
        let fraction = left_by_others / if share == Share::Opening { 2 } else { 4 };
        Ok(below_limit.max(fraction.saturating_sub(own)))
    }
}
