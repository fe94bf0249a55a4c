//! Ranges of the people who hear of a broadcast by mail: who they are, and what has become of them.

use std::collections::BTreeSet;

use livedrop_domain::notifying::messaging::{
    self, Advance, BATCH_MAX, Broadcast, Channel, FinishedRange, GivenBack, Kind, NextRange, QueueNews, RecordMessage,
    TakenRange,
};
use livedrop_domain::selling::draws::{self, EntrantStatus};
use livedrop_domain::{AccountId, DropId, FatalError, Timestamp, View};
use tokio::task::yield_now;

use super::content::NewsWriter;
use super::retries::FIRST_PAUSE_MS;
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_workers::agenda::{BroadcastKey, key};
use livedrop_workers::links;

/// Followers per read: applying waits meanwhile.
const FOLLOWERS_PER_READ: usize = 200;
/// Reads for a range. So a broadcast that few followers get by mail holds up no other.
const READS_MAX: usize = 50;

/// A command that changes nothing yet.
pub fn advance((drop_id, kind): BroadcastKey) -> Advance {
    Advance { drop_id, kind, channel: Channel::Mail, finished: None, next: None, close: false, by_quota: None }
}

/// The next people who get a broadcast by mail.
pub struct Range {
    broadcast: Broadcast,
    after: Option<AccountId>,
    /// Absent for the last range.
    through: Option<AccountId>,
    recipients: Vec<AccountId>,
}

impl Range {
    /// Finds at most `max` recipients. `None` if the state cannot be read.
    pub async fn find(backend: &dyn Backend, broadcast: Broadcast, max: usize) -> Option<Range> {
        let after = broadcast.mail.after;
        let (mut through, mut recipients) = (after, Vec::new());
        for _ in 0..READS_MAX {
            let room = max - recipients.len();
            match read_state(backend, |view| find_recipients(view, &broadcast, through, room)) {
                Ok(seen) => {
                    let (found, scanned) = seen.value;
                    recipients.extend(found);
                    through = scanned;
                }
                Err(fault) => {
                    tracing::error!(%fault, "followers could not be read");
                    return None;
                }
            }
            if through.is_none() || recipients.len() == max {
                break;
            }
            yield_now().await;
        }
        Some(Range { broadcast, after, through, recipients })
    }

    /// Finds the recipients of a range that another node has not reported.
    pub async fn find_again(backend: &dyn Backend, broadcast: Broadcast, taken: &TakenRange) -> Option<Range> {
        let keys = read_state(backend, messaging::keys).ok()?.value;
        let is_within = |account: &AccountId| match (&keys, taken.through) {
            // Entrants are listed by their aliases.
            (Some(keys), Some(last)) if broadcast.kind == Kind::Draw => {
                links::alias(keys, broadcast.drop_id, *account) <= links::alias(keys, broadcast.drop_id, last)
            }
            _ => broadcast.is_up_to(*account, taken.through),
        };
        let mut recipients = Vec::new();
        let mut after = taken.after;
        loop {
            let read = read_state(backend, |view| find_recipients(view, &broadcast, after, usize::MAX));
            let (found, scanned) =
                read.inspect_err(|fault| tracing::error!(%fault, "followers could not be read")).ok()?.value;
            recipients.extend(found.into_iter().filter(is_within));
            after = scanned.filter(is_within);
            if after.is_none() {
                return Some(Range { broadcast, after: taken.after, through: taken.through, recipients });
            }
            yield_now().await;
        }
    }

    pub fn key(&self) -> BroadcastKey {
        key(&self.broadcast)
    }

    /// What takes it for a node.
    pub fn to_next(&self, node: u64) -> NextRange {
        let (after, through, recipients) = (self.after, self.through, self.recipients.len() as u32);
        NextRange { node, after, through, recipients, taken_from: None }
    }
}

/// A range that this node has taken.
pub struct OpenRange {
    /// Of this node, since a broadcast about a draw can begin anew.
    pub id: u64,
    pub broadcast: Broadcast,
    pub writer: NewsWriter,
    /// Whether it was taken over from another node. Later ranges may follow it, so the log takes nobody back from it.
    pub is_inherited: bool,
    after: Option<AccountId>,
    /// In their order. Those from `next` on had no try.
    recipients: Vec<AccountId>,
    next: usize,
    /// Those whom the relay has put off: until when, and how many tries they have had.
    later: BTreeSet<(Timestamp, AccountId, u32)>,
    in_flight: BTreeSet<AccountId>,
    /// Those who got it, until the log has them.
    reached: Vec<AccountId>,
    /// Recipients were given back, and the log does not know it yet.
    gives_back: bool,
    sent: u32,
    failed: u32,
}

/// What became of a recipient.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    Sent,
    Failed,
    /// Does not want it any more.
    Skipped,
    /// Is tried again then.
    Later(Timestamp),
    /// Had no try, since it is not true at the moment. Only for the last one who was taken.
    GivenBack,
}

impl OpenRange {
    pub fn new(id: u64, range: Range) -> Self {
        let Range { broadcast, after, recipients, .. } = range;
        OpenRange {
            id,
            broadcast,
            after,
            recipients,
            writer: NewsWriter::default(),
            is_inherited: false,
            next: 0,
            later: BTreeSet::new(),
            in_flight: BTreeSet::new(),
            reached: Vec::new(),
            gives_back: false,
            sent: 0,
            failed: 0,
        }
    }

    pub fn key(&self) -> BroadcastKey {
        key(&self.broadcast)
    }

    /// Whether it is the range of the log that begins after this account.
    pub fn begins_after(&self, broadcast: &Broadcast, after: Option<AccountId>) -> bool {
        (self.key(), self.after) == (key(broadcast), after)
    }

    /// Whether its broadcast begins with it.
    pub fn is_first(&self) -> bool {
        self.after.is_none()
    }

    /// The number of recipients who had no try.
    pub fn fresh(&self) -> usize {
        self.recipients.len() - self.next
    }

    pub fn in_flight(&self) -> usize {
        self.in_flight.len()
    }

    /// The mails that it has sent or may still send. The log counts them when it ends.
    pub fn unreported(&self) -> u64 {
        u64::from(self.sent) + (self.fresh() + self.later.len() + self.in_flight.len()) as u64
    }

    /// Whether no recipient is left.
    pub fn is_over(&self) -> bool {
        self.fresh() == 0 && self.later.is_empty() && self.in_flight.is_empty()
    }

    pub fn may_have_reached_somebody(&self) -> bool {
        self.sent > 0
    }

    /// Whether a recipient is due now.
    pub fn is_ready(&self, now: Timestamp) -> bool {
        self.fresh() > 0 || self.is_due(now)
    }

    fn is_due(&self, now: Timestamp) -> bool {
        self.later.first().is_some_and(|(at, ..)| *at <= now)
    }

    /// The next recipient, and how many tries they have had. Each outcome must be recorded.
    pub fn take(&mut self, now: Timestamp, prefers_fresh: bool) -> Option<(AccountId, u32)> {
        let next = if self.is_due(now) && !(prefers_fresh && self.fresh() > 0) {
            self.later.pop_first().map(|(_, account, tries)| (account, tries))
        } else {
            let fresh = self.recipients.get(self.next).map(|account| (*account, 0));
            self.next += usize::from(fresh.is_some());
            fresh
        };
        self.in_flight.extend(next.map(|(account, _)| account));
        next
    }

    /// Records what became of a recipient who had so many tries before.
    pub fn record(&mut self, account: AccountId, tries: u32, outcome: Outcome) {
        self.in_flight.remove(&account);
        match outcome {
            Outcome::Sent => {
                self.sent += 1;
                self.reached.push(account);
            }
            Outcome::Failed => self.failed += 1,
            Outcome::Skipped => {}
            Outcome::Later(at) => {
                self.later.insert((at, account, tries + 1));
            }
            Outcome::GivenBack => {
                self.next -= 1;
                self.give_back();
            }
        }
    }

    /// Leaves recipients without a try to a later range, since the drop cannot be bought at the moment.
    pub fn give_back(&mut self) {
        self.gives_back |= self.fresh() > 0;
        self.recipients.truncate(self.next);
    }

    /// Ends it, since the news is over. Those without a try are given back, so the log learns that some were missed.
    pub fn cut_off(&mut self) {
        if self.broadcast.kind != Kind::Message {
            self.give_back();
            self.failed += self.later.len() as u32;
        }
        self.skip_rest();
    }

    fn skip_rest(&mut self) {
        self.recipients.truncate(self.next);
        self.later.clear();
    }

    /// Treats those without a result as put off until now.
    pub fn put_off_rest(&mut self, now: Timestamp) {
        let rest = self.recipients.split_off(self.next);
        let unreported = std::mem::take(&mut self.in_flight);
        self.later.extend(rest.into_iter().chain(unreported).map(|account| (now, account, 0)));
    }

    /// Ends it, although some could not be moved to the mail queue.
    pub fn give_up(&mut self) {
        self.failed += self.later.len() as u32;
        self.skip_rest();
    }

    /// What the log does not know yet: whom it gives back, and at its end the results.
    pub fn report(&self, node: u64) -> Option<Advance> {
        let OpenRange { after, gives_back, .. } = *self;
        let (is_over, left) = (self.is_over(), (self.in_flight.len() + self.later.len()) as u32);
        let (sent, failed) = if is_over { (self.sent, self.failed) } else { (0, 0) };
        let given_back = gives_back.then(|| GivenBack { after: self.recipients.last().copied().or(after), left });
        let finished = Some(FinishedRange { node, after, sent, failed, unknown: 0, given_back });
        (is_over || gives_back).then(|| Advance { finished, ..advance(self.key()) })
    }

    /// What the log does not know yet of a creator's message: whom the relay has put off, and at the end who got it.
    pub fn message_record(&self) -> Option<RecordMessage> {
        let message_id = self.broadcast.message_id()?;
        let is_due = !self.later.is_empty() || self.is_over() && !self.reached.is_empty();
        is_due.then(|| RecordMessage {
            message_id,
            sent: self.reached.iter().take(BATCH_MAX).copied().collect(),
            queue: self.later.iter().take(BATCH_MAX).map(|(_, account, _)| *account).collect(),
        })
    }

    /// The same for other news, of which the log only learns whom the relay has put off.
    pub fn news_to_queue(&self) -> Option<QueueNews> {
        if self.later.is_empty() || self.broadcast.kind == Kind::Message {
            return None;
        }

        let (drop_id, kind) = self.key();
        let accounts = self.later.iter().take(BATCH_MAX).map(|(_, account, _)| *account).collect();
        Some(QueueNews { drop_id, kind, accounts, retry_in_ms: FIRST_PAUSE_MS })
    }

    /// The log has these, so the mail queue goes on with those who were put off.
    pub fn confirm_record(&mut self, sent: &[AccountId], queued: &[AccountId]) {
        self.reached.drain(..sent.len());
        self.later.retain(|(_, account, _)| !queued.contains(account));
    }

    /// The log has the last report.
    pub fn confirm(&mut self) {
        self.gives_back = false;
    }
}

/// Looks at some people: which of them get a broadcast by mail, at most `room`, and the last one that was looked at;
/// `None` if no other is left.
fn find_recipients(
    view: &dyn View,
    broadcast: &Broadcast,
    after: Option<AccountId>,
    room: usize,
) -> Result<(Vec<AccountId>, Option<AccountId>), FatalError> {
    let people = if broadcast.kind == Kind::Draw {
        entrants(view, broadcast.drop_id, after)?
    } else {
        let audience = messaging::audience(view, broadcast, after, FOLLOWERS_PER_READ)?;
        audience.into_iter().map(|person| (person, true)).collect()
    };
    let mut found = Vec::new();
    for (account, is_concerned) in &people {
        if *is_concerned && messaging::mail_recipient(view, *account, broadcast)?.is_some() {
            found.push(*account);
            if found.len() == room {
                return Ok((found, Some(*account)));
            }
        }
    }
    let last = people.last().map(|(account, _)| *account).filter(|_| people.len() == FOLLOWERS_PER_READ);
    Ok((found, last))
}

/// The next entrants of a draw, and whether each takes part.
fn entrants(view: &dyn View, drop: DropId, after: Option<AccountId>) -> Result<Vec<(AccountId, bool)>, FatalError> {
    let Some(keys) = messaging::keys(view)? else { return Ok(Vec::new()) };
    let after = after.map(|after| links::alias(&keys, drop, after));
    let entrants = draws::entrants(view, drop, after, FOLLOWERS_PER_READ)?.into_iter();
    Ok(entrants.map(|(_, entrant)| (entrant.account_id, entrant.status == EntrantStatus::In)).collect())
}
