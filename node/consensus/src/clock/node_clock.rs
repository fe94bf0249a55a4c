//! The time that a node uses, and the task that compares the clocks of the members.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, AtomicI64, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use futures_util::StreamExt;
use futures_util::future::BoxFuture;
use futures_util::stream::FuturesUnordered;
use livedrop_domain::checking::fault_injection::{self, Bug};
use livedrop_domain::machine::{event_log, scheduler};
use livedrop_domain::{DAY_MS, FatalError, HOUR_MS, MINUTE_MS, Timestamp};
use livedrop_store::Reader;
use tokio_util::sync::CancellationToken;

use super::agreement::{Agreement, Readings};
use super::silence::Silence;
use crate::raft::Consensus;

const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Until a majority has responded once: a leader proposes nothing before that.
const FIRST_POLL_INTERVAL: Duration = Duration::from_millis(100);
/// A slower response does not tell when the clock was read.
const ROUND_TRIP_MAX: Duration = Duration::from_secs(2);
/// The uptime has whole seconds.
const SUSPENDED_MIN: Duration = Duration::from_secs(3);
/// Shorter stops, as over a weekend, raise no alarm.
const REPORTED_JUMP_MS: u64 = 3 * DAY_MS;

/// How a node treats clocks that differ or jump.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClockSettings {
    /// The node uses its system clock while that is this close to the agreed time.
    pub tolerance_ms: u64,
    /// How long a jump of a majority must last until it is followed.
    pub settle: Duration,
    /// Whether to notice that the machine was suspended. The simulation has no uptime.
    pub reads_uptime: bool,
}

impl Default for ClockSettings {
    fn default() -> Self {
        ClockSettings { tolerance_ms: 2_000, settle: Duration::from_secs(300), reads_uptime: false }
    }
}

impl ClockSettings {
    /// Two clocks within the tolerance can differ by this much.
    pub(super) fn wrong_beyond_ms(&self) -> u64 {
        self.tolerance_ms.saturating_mul(2)
    }
}

/// The system clock, unless it has jumped or a majority of the voters contradicts it.
#[derive(Debug)]
pub struct NodeClock {
    settings: ClockSettings,
    origin: Instant,
    /// The agreed time at `origin`, in milliseconds since the epoch.
    origin_ms: AtomicI64,
    is_checked: AtomicBool,
    alarms: Mutex<Vec<(u64, String)>>,
    /// The members whose system clocks were wrong in the last poll.
    wrong: Mutex<BTreeSet<u64>>,
    silence: Mutex<Silence>,
}

impl NodeClock {
    pub fn new(settings: ClockSettings) -> Self {
        NodeClock {
            settings,
            origin: Instant::now(),
            origin_ms: AtomicI64::new(super::now().0 as i64),
            is_checked: AtomicBool::new(false),
            alarms: Mutex::default(),
            wrong: Mutex::default(),
            silence: Mutex::default(),
        }
    }

    pub fn now(&self) -> Timestamp {
        let own = super::now();
        let steady = self.steady(Instant::now());
        let is_right = own.0.abs_diff(steady.0) <= self.settings.tolerance_ms;
        if is_right || fault_injection::is_active(Bug::UncheckedClock) { own } else { steady }
    }

    /// Whether a majority of the voters was asked for the time since the start.
    pub fn is_checked(&self) -> bool {
        self.is_checked.load(Ordering::Acquire)
    }

    /// The alarms of the last poll, by node, each as "clock: reason".
    pub fn alarms(&self) -> Vec<(u64, String)> {
        self.alarms.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// The members whose system clocks were wrong in the last poll.
    pub(crate) fn wrong_clocks(&self) -> BTreeSet<u64> {
        self.wrong.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(super) fn silence(&self) -> MutexGuard<'_, Silence> {
        self.silence.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Like [`now`](Self::now), and notes whether the time has jumped.
    pub(super) fn observe(&self) -> Timestamp {
        let mut silence = self.silence();
        let before = Instant::now();
        let now = self.now();
        silence.observe(before, now, Instant::now());
        now
    }

    fn steady(&self, moment: Instant) -> Timestamp {
        let elapsed = (moment - self.origin).as_millis() as u64;
        Timestamp(elapsed.saturating_add_signed(self.origin_ms.load(Ordering::Relaxed)))
    }

    fn continue_from(&self, time: Timestamp, moment: Instant) {
        self.origin_ms.store(time.0 as i64 - (moment - self.origin).as_millis() as i64, Ordering::Relaxed);
    }
}

/// A member's system clock at a moment.
type Reading = (Timestamp, Instant);

struct Watcher {
    consensus: Consensus,
    reader: Reader,
    agreement: Agreement,
    /// Of the other members that responded to the last poll.
    readings: BTreeMap<u64, Reading>,
    uptime: Option<(Duration, Instant)>,
    /// Whether this poll is the first after a suspension of the machine.
    was_suspended: bool,
}

/// Compares the clocks until stopped.
pub(crate) fn watch(consensus: Consensus, reader: Reader, stop: CancellationToken) -> BoxFuture<'static, ()> {
    let mut leadership = consensus.leadership();
    let mut watcher = Watcher {
        consensus,
        reader,
        agreement: Agreement::default(),
        readings: BTreeMap::new(),
        uptime: None,
        was_suspended: false,
    };
    Box::pin(async move {
        loop {
            let is_checked = watcher.consensus.clock().is_checked();
            tokio::select! {
                biased;
                () = stop.cancelled() => return,
                // A new leader must not wait for the timeout of a call that it has made before.
                Ok(()) = leadership.changed(), if !is_checked => {}
                () = watcher.poll() => {}
            }
        }
    })
}

impl Watcher {
    async fn poll(&mut self) {
        self.was_suspended = self.notice_suspension();
        let consensus = self.consensus.clone();
        let members = consensus.members();
        let voters = consensus.membership().voters;
        self.readings.retain(|id, _| members.contains_key(id));
        self.decide(&voters);
        let others = members.into_keys().filter(|id| *id != consensus.node_id());
        let mut responses: FuturesUnordered<_> = others.map(|id| read_clock(&consensus, id)).collect();
        // After each response, so that a node which does not respond delays nothing.
        while let Some((id, response)) = responses.next().await {
            self.readings.remove(&id);
            self.readings.extend(response.map(|reading| (id, reading)));
            self.decide(&voters);
        }

        // Followers look for jumps too, since any of them may lead after an outage.
        if consensus.clock().is_checked() {
            consensus.clock().observe();
        }

        self.raise_alarms();
        tokio::time::sleep(if consensus.clock().is_checked() { POLL_INTERVAL } else { FIRST_POLL_INTERVAL }).await;
    }

    /// The monotonic clock stands still while the machine is suspended, so the node begins anew.
    fn notice_suspension(&mut self) -> bool {
        if !self.consensus.clock().settings.reads_uptime {
            return false;
        }
        let uptime = Duration::from_secs(u64::try_from(rustix::system::sysinfo().uptime).unwrap_or_default());
        let before = self.uptime.replace((uptime, Instant::now()));
        let was_suspended =
            before.is_some_and(|(before, at)| uptime.saturating_sub(before) > at.elapsed() + SUSPENDED_MIN);
        if was_suspended {
            self.agreement = Agreement::default();
            self.readings.clear();
        }
        was_suspended
    }

    /// The system clocks of all members that report one.
    fn clocks(&self, own: Timestamp, moment: Instant) -> impl Iterator<Item = (u64, Timestamp)> {
        let continued = move |(time, at): (Timestamp, Instant)| time.after_ms((moment - at).as_millis() as u64);
        let others = self.readings.iter().map(move |(id, reading)| (*id, continued(*reading)));
        others.chain([(self.consensus.node_id(), own)])
    }

    fn decide(&mut self, voters: &BTreeSet<u64>) {
        let clock = self.consensus.clock();
        // Another task stops the node when the state cannot be read.
        let reached = self.reader.try_read(|view| event_log::meta(view)).unwrap_or_default().clock;
        let own = super::now();
        let moment = Instant::now();
        let steady = clock.steady(moment);
        let quorum = voters.len() / 2 + 1;
        let times = self.clocks(own, moment).filter(|(id, _)| voters.contains(id)).map(|(_, time)| time);
        let readings = Readings { moment, steady, own, voters: times.collect(), quorum, reached };
        let agreed = self.agreement.decide(&clock.settings, readings);
        if agreed.0.abs_diff(steady.0) > clock.settings.wrong_beyond_ms() {
            tracing::warn!(by_ms = agreed.0 as i64 - steady.0 as i64, "this node's time follows the voters' clocks");
        }
        clock.continue_from(agreed, moment);
        // The time of a suspension has really passed, although the monotonic clock has missed it.
        if self.was_suspended {
            *clock.silence() = Silence::default();
        }
        let has_responded = |id: &&u64| **id == self.consensus.node_id() || self.readings.contains_key(id);
        if voters.iter().filter(has_responded).count() >= quorum {
            clock.is_checked.store(true, Ordering::Release);
        }
    }

    fn raise_alarms(&self) {
        let clock = self.consensus.clock();
        let limit = clock.settings.wrong_beyond_ms();
        let own = super::now();
        let moment = Instant::now();
        let now = clock.steady(moment);
        let effect = match self.agreement.follows_in(&clock.settings, moment) {
            Some(_) => "most clocks have jumped, and the cluster follows if that lasts",
            None => "the cluster ignores it",
        };
        let mut alarms = Vec::new();
        for (id, time) in self.clocks(own, moment).filter(|(_, time)| time.0.abs_diff(now.0) > limit) {
            let direction = if time > now { "ahead" } else { "behind" };
            let by = approximately(time.0.abs_diff(now.0));
            alarms.push((id, format!("clock: it is {by} {direction}; {effect}; check NTP")));
        }
        let wrong: BTreeSet<u64> = alarms.iter().map(|(id, _)| *id).collect();
        let wrong_before = clock.wrong_clocks();
        for (node, alarm) in alarms.iter().filter(|(id, _)| !wrong_before.contains(id)) {
            tracing::warn!(node, "{alarm}");
        }
        *clock.wrong.lock().unwrap_or_else(PoisonError::into_inner) = wrong;
        let times = self
            .reader
            .try_read(|view| Ok::<_, FatalError>((event_log::meta(view)?.clock, scheduler::deletion_time(view, now)?)));
        if let (Some(leader), Ok((reached, deleting))) = (self.consensus.leader(), times) {
            if reached.since_ms(now) > limit.max(MINUTE_MS) {
                let by = approximately(reached.since_ms(now));
                let advice = "`livedropctl clock confirm` sets it back";
                alarms.push((
                    leader,
                    format!("clock: the cluster's time is {by} ahead, and runs at half speed; {advice}"),
                ));
            }
            if now.since_ms(deleting) >= REPORTED_JUMP_MS {
                let by = approximately(now.since_ms(deleting));
                let advice = "unless the shop was stopped that long, correct the clocks before deletions follow";
                alarms.push((leader, format!("clock: the time has jumped by {by}; {advice}")));
            }
        }
        *clock.alarms.lock().unwrap_or_else(PoisonError::into_inner) = alarms;
    }
}

/// `None` if the member does not respond in time.
async fn read_clock(consensus: &Consensus, id: u64) -> (u64, Option<Reading>) {
    let sent_at = Instant::now();
    let response = consensus.clock_of(id).await;
    let took = sent_at.elapsed();
    (id, response.filter(|_| took <= ROUND_TRIP_MAX).map(|time| (time, sent_at + took / 2)))
}

/// Rounded, so that the text of an alarm stays the same from poll to poll.
fn approximately(ms: u64) -> String {
    let units = [(DAY_MS, "days"), (HOUR_MS, "hours"), (MINUTE_MS, "minutes")];
    let (unit, name) = units.into_iter().find(|(unit, _)| ms >= unit * 3 / 2).unwrap_or((1_000, "seconds"));
    format!("{} {name}", (ms + unit / 2) / unit)
}
