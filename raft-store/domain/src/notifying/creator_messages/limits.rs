//! How often a creator may write. Every message uses the shop's sender, whose reputation all creators share.

use super::{Audience, Message, Recipient, Rejection, Status, table};
use crate::{AccountId, DAY_MS, FatalError, Feature, MessageId, Timestamp, View};

pub const TO_FOLLOWERS_PER_WEEK: usize = 2;
/// The most messages to the buyers of one drop or one pickup time.
pub const PER_AUDIENCE_AND_DAY: usize = 3;
/// The most messages that one buyer gets from a creator: enough for those about a drop and those about a pickup time.
pub const PER_BUYER_AND_DAY: usize = 2 * PER_AUDIENCE_AND_DAY;
/// The most messages of any kind, including tests and those that were stopped.
pub const PER_DAY: usize = 30;

const WEEK_MS: u64 = 7 * DAY_MS;
/// More than a creator can write in a week.
const RECENT_MAX: usize = 8 * PER_DAY;

/// What a creator may still send.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Allowance {
    pub left: usize,
    /// Why there is none left, and until when.
    pub refusal: Option<Rejection>,
}

struct Limit {
    max: usize,
    period_ms: u64,
    refusal: fn(Timestamp) -> Rejection,
}

const FOLLOWERS: Limit = Limit {
    max: TO_FOLLOWERS_PER_WEEK,
    period_ms: WEEK_MS,
    refusal: |next_at| Rejection::TooManyToFollowers { next_at },
};
const BUYERS: Limit =
    Limit { max: PER_AUDIENCE_AND_DAY, period_ms: DAY_MS, refusal: |next_at| Rejection::TooManyToBuyers { next_at } };
const ALL: Limit = Limit { max: PER_DAY, period_ms: DAY_MS, refusal: |next_at| Rejection::TooMany { next_at } };

impl Limit {
    fn allowance<'a>(&self, counted: impl Iterator<Item = &'a Message>, now: Timestamp) -> Allowance {
        let ends = counted.map(|message| message.created_at.after_ms(self.period_ms));
        let ends: Vec<Timestamp> = ends.filter(|end| *end > now).collect();
        let left = self.max.saturating_sub(ends.len());
        let next_at = ends.into_iter().min().filter(|_| left == 0);
        Allowance { left, refusal: next_at.map(self.refusal) }
    }
}

/// How many messages a creator may send to an audience now.
pub fn allowance(
    view: &dyn View,
    creator: AccountId,
    audience: &Audience,
    now: Timestamp,
) -> Result<Allowance, FatalError> {
    Ok(after(&recent(view, creator)?, Some(audience), now))
}

/// The messages of a creator that a limit may count.
pub(super) fn recent(view: &dyn View, creator: AccountId) -> Result<Vec<Message>, FatalError> {
    table::of_creator(view, creator, None, RECENT_MAX)
}

/// The allowance after these messages. A test has no audience here.
pub(super) fn after(recent: &[Message], audience: Option<&Audience>, now: Timestamp) -> Allowance {
    let of_all = ALL.allowance(recent.iter(), now);
    let Some(audience) = audience else { return of_all };
    // A message that was stopped in time has bothered nobody.
    let may_arrive = |message: &&Message| message.has_started || message.status == Status::Waiting;
    let counted = recent.iter().filter(|message| !message.is_test && message.audience == *audience).filter(may_arrive);
    let limit = if audience.is_followers() { FOLLOWERS } else { BUYERS };
    let of_audience = limit.allowance(counted, now);
    if of_audience.left <= of_all.left { of_audience } else { of_all }
}

/// Which buyers may get another message of a creator. Audiences overlap, so their limits do not protect a person.
#[derive(Debug, Default)]
pub struct BuyerLimit {
    /// The messages that went to any buyers in the last 24 hours.
    earlier: Vec<MessageId>,
    is_news_stopped: bool,
}

impl BuyerLimit {
    pub fn read(view: &dyn View, creator: AccountId, now: Timestamp) -> Result<Self, FatalError> {
        if !Feature::RecipientLimits.is_active(view)? {
            return Ok(BuyerLimit::default());
        }

        let mut earlier = Vec::new();
        for message in recent(view, creator)? {
            let is_for_buyers = !message.is_test && !message.audience.is_followers();
            if is_for_buyers && message.has_started && now.since_ms(message.starts_at) < DAY_MS {
                earlier.push(message.id);
            }
        }
        Ok(BuyerLimit { earlier, is_news_stopped: super::is_news_stopped(view, creator)? })
    }

    pub fn admits(&self, view: &dyn View, buyer: AccountId, recipient: Recipient) -> Result<bool, FatalError> {
        if self.is_news_stopped && !recipient.awaits_goods {
            return Ok(false);
        }
        if self.earlier.len() < PER_BUYER_AND_DAY {
            return Ok(true);
        }

        let mut received = 0;
        for id in &self.earlier {
            if table::buyer(view, *id, buyer)?.is_some_and(|earlier| earlier.is_left_out.is_none()) {
                received += 1;
            }
        }
        Ok(received < PER_BUYER_AND_DAY)
    }
}
