//! Shares a broadcast out among the nodes.
//!
//! ```text
//!  followers, in their order:  ├─ node 2 ─┼─ node 3 ─┼─ node 2 ─┼─ … ─┤
//!                                                               └ cursor: the first to move it sends the next range
//! ```
//!
//! A range is in the log before it is sent, and its result afterwards. If its node dies, another one sends all of it
//! again. A device that had the message already shows it once, since both have the same tag.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{BoxFuture, join, join_all};
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::clock;
use livedrop_consensus::raft::Leadership;
use livedrop_domain::notifying::messaging::{
    self, Advance, Broadcast, Channel, Device, FinishedRange, Keys, Kind, NextRange, Progress, RANGES_MAX, TakenRange,
};
use livedrop_domain::people::follows;
use livedrop_domain::selling::drops::{self, Drop};
use livedrop_domain::{AccountId, DropId, FatalError, Timestamp, View};
use livedrop_proto::rest::cluster::NodeRole;
use livedrop_telemetry::Meter;
use livedrop_translations::Language;
use tokio::sync::{Mutex, watch};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;

use super::message::{Message, Relevance, read_relevance};
use super::retries::{self, Current};
use super::sender::{PushSender, Report, Sending};
use crate::agenda::{self, Agenda, BroadcastKey, Seen, key};
use crate::announcements::{Subject, is_told_as_entrant};
use crate::orderly_stop::OrderlyStop;
use crate::wording::language_of;

const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// Ranges that this node sends at a time: while one is sent, the next one is taken.
const LANES: usize = 2;
/// Earlier ranges of a lane whose last devices have not answered, or are to be tried again.
const UNFINISHED_MAX: usize = 8;
/// Followers per read. Applying and the requests of a thread wait for it, so it takes about a millisecond.
const FOLLOWERS_PER_READ: usize = 50;
/// A range ends after this many devices or followers.
const RANGE_DEVICES: usize = 500;
const RANGE_FOLLOWERS: usize = 20_000;
/// The leader leaves a broadcast to the others unless it stands still for this long. So a leader that dies interrupts
/// nothing.
const LEADER_WAITS: Duration = Duration::from_secs(2);
/// A range is abandoned when nothing has changed for this long and its node does not answer, or in any case after the
/// longer time. That is more than sending a range can take.
const GONE_AFTER: Duration = Duration::from_secs(3);
const ABANDONED_AFTER: Duration = Duration::from_secs(60);
/// How long before a drop opens its pushes are prepared, and how many drops at a time.
const PREPARE_MS: u64 = 600_000;
const PREPARED_DROPS_MAX: usize = 100;
const PREPARE_INTERVAL: Duration = Duration::from_secs(2);
/// Between two reads. There is time, and buyers go first.
const PREPARE_PAUSE: Duration = Duration::from_millis(5);

/// Sends broadcasts to the devices of followers, on every node.
pub struct PushWorker {
    backend: Arc<dyn Backend>,
    node_id: u64,
    sender: PushSender,
    /// Locked while a range is taken, so that the lanes of this node do not race each other.
    observed: Mutex<Observed>,
    pub orderly_stop: OrderlyStop,
}

/// With the languages of their owners.
type Devices = Vec<(AccountId, Device, Language)>;

/// One for all who read the same language.
type Messages = BTreeMap<Language, Arc<Message>>;

/// What this node knows beside the log.
#[derive(Default)]
struct Observed {
    /// The ranges that this node sends, by their first bound.
    sending: BTreeSet<(BroadcastKey, Option<AccountId>)>,
    changes: BTreeMap<BroadcastKey, LastChange>,
    /// Nothing was to be done at this log index.
    idle_since: Option<u64>,
    agenda: Agenda,
    /// The open broadcasts are not read again before.
    rested_at: Option<Instant>,
}

struct LastChange {
    progress: Progress,
    at: Instant,
    /// It once stood still, so the leader takes part until its end.
    needs_leader: bool,
}

/// What there is of a range that a node wants to take.
enum Found {
    Range(Range),
    /// No follower is left to send to.
    NoneLeft,
    /// It cannot be sent at the moment.
    NotNow,
}

/// What a node can do for a broadcast.
#[derive(Clone, Copy)]
enum Work<'a> {
    NextFollowers,
    Abandoned(&'a TakenRange),
}

/// Followers to whom this node sends.
struct Range {
    broadcast: BroadcastKey,
    next: NextRange,
    devices: Devices,
    /// Absent if it is outdated by now.
    content: Option<(Arc<Keys>, Messages)>,
}

/// A range that was sent, until its result is in the log.
struct SentRange {
    broadcast: BroadcastKey,
    result: FinishedRange,
}

impl PushWorker {
    pub fn new(backend: Arc<dyn Backend>, node_id: u64, sender: PushSender) -> Arc<Self> {
        Arc::new(PushWorker {
            backend,
            node_id,
            sender,
            observed: Mutex::default(),
            orderly_stop: OrderlyStop::default(),
        })
    }

    /// Runs on every node until it is stopped.
    pub fn run(
        self: Arc<Self>,
        leadership: watch::Receiver<Leadership>,
        stop: CancellationToken,
    ) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let lanes = join_all((0..LANES).map(|_| self.send_ranges(&leadership)));
            stop.run_until_cancelled(join(lanes, self.prepare_openings(&leadership))).await;
        })
    }

    async fn send_ranges(self: &Arc<Self>, leadership: &watch::Receiver<Leadership>) {
        let (mut interval, mut sent) = (clock::interval(POLL_INTERVAL), VecDeque::new());
        let mut unfinished = JoinSet::new();
        let _running = self.orderly_stop.begin();
        while !(self.orderly_stop.is_requested() && unfinished.is_empty() && sent.is_empty()) {
            while let Some(Ok(range)) = unfinished.try_join_next() {
                sent.push_back(range);
            }
            if unfinished.len() >= UNFINISHED_MAX
                && let Some(Ok(range)) = unfinished.join_next().await
            {
                sent.push_back(range);
            }
            match self.take_range(&mut sent, leadership).await {
                Ok(Some(Range { broadcast, next, devices, content })) => {
                    let sending = self.begin(devices, content).await;
                    unfinished.spawn(self.clone().finish(broadcast, next, sending).metered_as_caller());
                }
                Ok(None) => tokio::select! {
                    Some(Ok(range)) = unfinished.join_next() => sent.push_back(range),
                    _ = interval.tick() => {}
                },
                Err(fault) => {
                    tracing::error!(%fault, "broadcasts could not be read");
                    interval.tick().await;
                }
            }
        }
    }

    /// Reports the ranges that were sent and takes the next one, in one log entry if both are of one broadcast. `None`
    /// when there is nothing to do, or no leader to report to.
    async fn take_range(
        &self,
        sent: &mut VecDeque<SentRange>,
        leadership: &watch::Receiver<Leadership>,
    ) -> Result<Option<Range>, FatalError> {
        let mut observed = self.observed.lock().await;
        // The broadcast whose turn it is keeps it while the ranges of others are reported.
        let mut turn = None;
        loop {
            let is_leader = leadership.borrow().is_leader;
            if turn.is_none() && !self.orderly_stop.is_requested() {
                self.look(&mut observed, is_leader).await?;
                turn = observed.agenda.take_turn(|_| true);
            }

            let Some(of_entry) = sent.front().map(|sent| sent.broadcast).or(turn) else { return Ok(None) };
            let found = match turn.take_if(|turn| *turn == of_entry) {
                Some(key) => self.find_range(key, &mut observed, is_leader).await?,
                None => Found::NotNow,
            };
            let (range, close) = match found {
                Found::Range(range) => (Some(range), false),
                Found::NoneLeft => (None, true),
                Found::NotNow if sent.is_empty() => {
                    tokio::task::yield_now().await;
                    continue;
                }
                Found::NotNow => (None, false),
            };
            let advance = Advance {
                drop_id: of_entry.0,
                kind: of_entry.1,
                channel: Channel::Push,
                finished: sent.front().map(|sent| sent.result.clone()),
                next: range.as_ref().map(|range| range.next.clone()),
                close,
                by_quota: None,
            };
            let outcome = match self.backend.propose_typed("push", advance).await {
                Ok(outcome) => outcome,
                Err(unanswered) => {
                    tracing::debug!(%unanswered, "a range of followers could not be taken");
                    return Ok(None);
                }
            };
            if let Some(SentRange { broadcast, result }) = sent.pop_front() {
                observed.sending.remove(&(broadcast, result.after));
            }
            // The next read has to see it.
            self.backend.wait_applied(outcome.index).await.ok();
            match (outcome.result, range) {
                (Ok(is_taken), Some(range)) if is_taken => {
                    observed.sending.insert((range.broadcast, range.next.after));
                    return Ok(Some(range));
                }
                // Another node was faster, or this was the end of the broadcast.
                (Ok(_), _) => {}
                (Err(rejection), _) => {
                    tracing::error!(?rejection, "a range of followers was refused");
                    return Ok(None);
                }
            }
        }
    }

    /// Renews the agenda, unless that was done a moment ago.
    async fn look(&self, observed: &mut Observed, is_leader: bool) -> Result<(), FatalError> {
        let applied = self.backend.applied();
        if observed.idle_since == Some(applied) || observed.rested_at.is_some_and(|at| Instant::now() < at) {
            return Ok(());
        }

        let mut open = agenda::read_open(&*self.backend).await?;
        observed.rested_at = Some(Instant::now() + agenda::rest_after(&open));
        // The log index moves when a broadcast can be sent again.
        open.retain(|Seen { broadcast, relevance, .. }| {
            let is_finished = broadcast.push.is_complete && broadcast.push.ranges.is_empty();
            !is_finished && *relevance != Relevance::NotNow
        });
        observed.idle_since = open.is_empty().then_some(applied);

        let keys: BTreeSet<BroadcastKey> = open.iter().map(|seen| key(&seen.broadcast)).collect();
        observed.changes.retain(|known, _| keys.contains(known));
        open.iter().for_each(|seen| observed.update(&seen.broadcast));
        open.retain(|seen| self.work_on(&seen.broadcast, observed, is_leader).is_some());
        observed.agenda.replace(&open);
        Ok(())
    }

    /// Finds a range of the broadcast whose turn it is. Without one, the broadcast leaves the agenda.
    async fn find_range(
        &self,
        key: BroadcastKey,
        observed: &mut Observed,
        is_leader: bool,
    ) -> Result<Found, FatalError> {
        let (drop, kind) = key;
        let broadcast = read_state(&*self.backend, |view| messaging::broadcast(view, drop, kind))?.value;

        let mut found = Found::NotNow;
        if let Some(broadcast) = broadcast {
            observed.update(&broadcast);
            if let Some(work) = self.work_on(&broadcast, observed, is_leader) {
                found = self.read_range(&broadcast, work).await?;
            }
        }

        if !matches!(found, Found::Range(_)) {
            observed.agenda.remove(key);
        }
        Ok(found)
    }

    fn work_on<'a>(&self, broadcast: &'a Broadcast, observed: &Observed, is_leader: bool) -> Option<Work<'a>> {
        let (key, push) = (key(broadcast), &broadcast.push);
        let last_change = observed.changes.get(&key)?;
        if is_leader && !last_change.needs_leader {
            return None;
        }
        if !push.is_complete && push.ranges.len() < RANGES_MAX {
            return Some(Work::NextFollowers);
        }
        let still_for = last_change.at.elapsed();
        let is_abandoned = |range: &&TakenRange| match range.node == self.node_id {
            // Taken before this node was started again, or without an answer from the leader.
            true => !observed.sending.contains(&(key, range.after)),
            false => still_for >= ABANDONED_AFTER || still_for >= GONE_AFTER && !self.is_reachable(range.node),
        };
        push.ranges.iter().find(is_abandoned).map(Work::Abandoned)
    }

    fn is_reachable(&self, node: u64) -> bool {
        let id = node.to_string();
        self.backend.cluster().nodes.iter().any(|node| node.id == id && node.reachable)
    }

    /// Finds the devices of a range.
    async fn read_range(&self, broadcast: &Broadcast, work: Work<'_>) -> Result<Found, FatalError> {
        let now = self.backend.now();
        let read = |view: &dyn View| {
            if read_relevance(view, broadcast, now)? == Relevance::NotNow {
                return Ok(None);
            }
            let mut messages = Messages::new();
            for language in Language::ALL {
                let message = Message::of_broadcast(view, broadcast, now, language)?;
                messages.extend(message.map(|message| (language, Arc::new(message))));
            }
            Ok(Some(messaging::keys(view)?.filter(|_| !messages.is_empty()).map(|keys| (Arc::new(keys), messages))))
        };
        let Some(content) = read_state(&*self.backend, read)?.value else { return Ok(Found::NotNow) };
        let (first, last) = match work {
            Work::NextFollowers => (broadcast.push.after, None),
            Work::Abandoned(range) => (range.after, range.through),
        };
        let subject = read_state(&*self.backend, |view| Subject::read(view, broadcast, now))?.value;
        let drop = subject.map(|subject| subject.drop);
        let (mut after, mut devices, mut followers) = (first, Vec::new(), 0);
        while content.is_some() {
            let (found, next) = self.read_devices(broadcast, drop.as_ref(), after, last)?;
            devices.extend(found);
            (after, followers) = (next, followers + FOLLOWERS_PER_READ);
            let is_full = devices.len() >= RANGE_DEVICES || followers >= RANGE_FOLLOWERS;
            if after.is_none() || is_full && matches!(work, Work::NextFollowers) {
                break;
            }
            tokio::task::yield_now().await;
        }
        let (node, recipients) = (self.node_id, devices.len() as u32);
        let next = match work {
            Work::NextFollowers if devices.is_empty() && (after.is_none() || content.is_none()) => {
                return Ok(Found::NoneLeft);
            }
            Work::NextFollowers => NextRange { node, after: first, through: after, recipients, taken_from: None },
            Work::Abandoned(range) => {
                let recipients = if content.is_some() { recipients } else { range.recipients };
                NextRange { node, after: first, through: last, recipients, taken_from: Some(range.node) }
            }
        };
        Ok(Found::Range(Range { broadcast: key(broadcast), next, devices, content }))
    }

    /// The devices of the next followers, up to `last` if it is given, and the follower to go on after if there may be
    /// more. `drop` is what the broadcast is about.
    fn read_devices(
        &self,
        broadcast: &Broadcast,
        drop: Option<&Drop>,
        after: Option<AccountId>,
        last: Option<AccountId>,
    ) -> Result<(Devices, Option<AccountId>), FatalError> {
        let read = |view: &dyn View| {
            let mut followers = messaging::audience(view, broadcast, after, FOLLOWERS_PER_READ)?;
            followers.retain(|follower| broadcast.is_up_to(*follower, last));
            let mut devices = Vec::new();
            for follower in &followers {
                if let Some((account, of_account)) = messaging::push_recipient(view, *follower, broadcast)?
                    && !drop.map_or(Ok(false), |drop| is_told_as_entrant(view, drop, broadcast.kind, *follower))?
                {
                    let language = language_of(&account);
                    devices.extend(of_account.into_iter().map(|device| (account.id, device, language)));
                }
            }
            Ok((devices, followers.last().copied().filter(|_| followers.len() == FOLLOWERS_PER_READ)))
        };
        Ok(read_state(&*self.backend, read)?.value)
    }

    /// Sends to the devices of a range. Returns once few of them are left.
    async fn begin(&self, devices: Devices, content: Option<(Arc<Keys>, Messages)>) -> Option<Sending> {
        let (keys, messages) = content?;
        let pushes = devices.into_iter().map(|(account, device, language)| {
            // There is one for each language.
            (account, device, messages[&language].clone())
        });
        Some(self.sender.send(&keys, pushes.collect()).await)
    }

    /// Waits for the last devices of a range. Without `sending` its broadcast was outdated.
    async fn finish(self: Arc<Self>, broadcast: BroadcastKey, next: NextRange, sending: Option<Sending>) -> SentRange {
        let Report { sent, failed, gone, deferred } = match sending {
            Some(sending) => sending.await.unwrap_or_default(),
            None => Report::default(),
        };
        retries::remove_gone(&*self.backend, &gone).await;
        if !deferred.is_empty() {
            let write = move |view: &dyn View, account, now| write_again(view, broadcast, account, now);
            let retrying = retries::retry(self.backend.clone(), self.sender.clone(), deferred, write);
            tokio::spawn(retrying.metered_as_caller());
        }

        let unknown = next.recipients - sent - failed;
        let NextRange { node, after, .. } = next;
        SentRange { broadcast, result: FinishedRange { node, after, sent, failed, unknown, given_back: None } }
    }

    /// Does most of the work for openings before they happen.
    async fn prepare_openings(&self, leadership: &watch::Receiver<Leadership>) {
        let (mut interval, mut needed_at) = (clock::interval(PREPARE_INTERVAL), Instant::now());
        let mut prepared: BTreeSet<DropId> = BTreeSet::new();
        loop {
            interval.tick().await;
            self.sender.close_idle();
            let now = self.backend.now();
            let starting = |view: &dyn View| drops::starting(view, now, now.after_ms(PREPARE_MS), PREPARED_DROPS_MAX);
            let soon = match read_state(&*self.backend, starting) {
                Ok(read) => read.value,
                Err(fault) => {
                    tracing::error!(%fault, "the next drops could not be read");
                    continue;
                }
            };
            prepared.retain(|id| soon.iter().any(|drop| drop.id == *id));
            if !soon.is_empty() {
                needed_at = Instant::now();
            } else if needed_at.elapsed() > Duration::from_millis(PREPARE_MS) {
                self.sender.forget_prepared();
            }
            if leadership.borrow().is_leader && self.has_followers() {
                // It leaves the pushes to them.
                continue;
            }
            for drop in soon {
                if prepared.insert(drop.id)
                    && let Err(fault) = self.prepare_opening(&drop).await
                {
                    tracing::error!(%fault, "the followers of a creator could not be read");
                }
            }
        }
    }

    /// Whether this leader reaches another voter.
    fn has_followers(&self) -> bool {
        self.backend.cluster().nodes.iter().any(|node| node.reachable && node.role == NodeRole::Follower)
    }

    async fn prepare_opening(&self, drop: &Drop) -> Result<(), FatalError> {
        let mut after = None;
        while self.backend.now() < drop.starts_at {
            let read = |view: &dyn View| devices_to_prepare(view, drop.creator_id, after);
            let (devices, next) = read_state(&*self.backend, read)?.value;
            if !devices.is_empty() {
                self.sender.prepare(devices).await;
            }
            if next.is_none() {
                break;
            }
            after = next;
            sleep(PREPARE_PAUSE).await;
        }
        Ok(())
    }
}

/// The push of a broadcast for one follower, at a later try.
fn write_again(
    view: &dyn View,
    (drop, kind): BroadcastKey,
    account: AccountId,
    now: Timestamp,
) -> Result<Current, FatalError> {
    let Some(broadcast) = messaging::broadcast(view, drop, kind)? else { return Ok(Current::Over) };
    let Some((account, _)) = messaging::push_recipient(view, account, &broadcast)? else { return Ok(Current::Over) };
    if read_relevance(view, &broadcast, now)? == Relevance::NotNow {
        return Ok(Current::NotNow);
    }
    Ok(Message::of_broadcast(view, &broadcast, now, language_of(&account))?.map_or(Current::Over, Current::Message))
}

impl Observed {
    fn update(&mut self, broadcast: &Broadcast) {
        let seen_now = || LastChange { progress: broadcast.push.clone(), at: Instant::now(), needs_leader: false };
        let last = self.changes.entry(key(broadcast)).or_insert_with(seen_now);
        last.needs_leader |= last.at.elapsed() >= LEADER_WAITS;
        if last.progress != broadcast.push {
            (last.progress, last.at) = (broadcast.push.clone(), Instant::now());
        }
    }
}

/// The devices of the next followers that may hear of an opening, and the follower to go on after if there may be more.
/// Few people mute a creator whom they follow, so this reads neither inboxes nor accounts.
fn devices_to_prepare(
    view: &dyn View,
    creator: AccountId,
    after: Option<AccountId>,
) -> Result<(Vec<Device>, Option<AccountId>), FatalError> {
    let followers = follows::followers(view, creator, after, FOLLOWERS_PER_READ)?;
    let mut devices = Vec::new();
    for follower in &followers {
        let channels = messaging::channels(view, *follower)?;
        if channels.wants(Channel::Push, Kind::Opening) {
            devices.extend(channels.devices);
        }
    }
    Ok((devices, followers.last().copied().filter(|_| followers.len() == FOLLOWERS_PER_READ)))
}

#[cfg(test)]
mod tests;
