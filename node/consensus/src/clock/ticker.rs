//! The task that proposes ticks to the state machine.

use std::time::{Duration, Instant};

use futures_util::future::BoxFuture;
use livedrop_domain::machine::event_log;
use livedrop_domain::machine::scheduler::{
    LeaderClock, REWIND_MIN_MS, Retention, Tick, audit_trail_needs_trim, deletion_time, event_log_needs_trim,
    is_draw_due, is_due_besides_draws, is_expiry_due, is_other_work_due, needs_backfill, needs_clock,
};
use livedrop_domain::operating::members;
use livedrop_domain::selling::{drops, outages};
use livedrop_domain::{Command, FatalError, Reply, Request, Timestamp};
use livedrop_store::{ReadView, Reader};
use tokio_util::sync::CancellationToken;

use super::{interval, zones};
use crate::propose::Proposer;
use crate::raft::{Consensus, run_leader_term};
use crate::{retention, upgrade};

/// Poll interval of the leader: holds expire at most this much late.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// How long a new leader waits for a majority to confirm its log, before it asks again.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(1);
/// Work per tick, so that applying one stays short even when many holds expire together.
const TICK_BUDGET: u32 = 1_000;
/// The pause after each tick of a draw, as a multiple of the time that the tick took.
const DRAW_PAUSE: u32 = 2;
/// Every this many polls the leader measures the size of the event log.
const MEASURE_EVERY_POLLS: u64 = 100;
/// Every this many polls it also checks the retention limits, which is not urgent.
const TRIM_EVERY_POLLS: u64 = 10;
/// How far those polls look ahead, in milliseconds: twice the time to the next one.
const LOOKAHEAD_MS: u64 = 2 * TRIM_EVERY_POLLS * POLL_INTERVAL.as_millis() as u64;

/// Retention limits and the size limit of the event log.
#[derive(Debug, Clone, Copy)]
pub struct RetentionSettings {
    pub limits: RetentionLimits,
    /// Approximate maximum size of the event log.
    pub event_log_bytes: u64,
}

/// What the leader's ticks keep of the event log and the audit trail.
#[derive(Debug, Clone, Copy)]
pub struct RetentionLimits {
    pub event_log: Retention,
    /// Retention of audit records, in milliseconds.
    pub audit_ms: u64,
    /// The running time after a jump of the clock until deletions follow it.
    pub deletion_delay_ms: u64,
}

/// While this node leads, proposes a tick whenever one has something to do. A lost tick is proposed again. There
/// are none before the state is served.
pub fn run_ticker(
    consensus: Consensus,
    reader: Reader,
    proposer: Proposer,
    settings: RetentionSettings,
    stop: CancellationToken,
) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        if stop.run_until_cancelled(upgrade::wait_until_served(&reader)).await.is_none() {
            return;
        }

        let mut leadership = consensus.leadership();
        let ticks = || propose_due_ticks(&consensus, &reader, &proposer, settings);
        while run_leader_term(&mut leadership, &stop, ticks()).await {
            proposer.clock().reset();
        }
    })
}

async fn propose_due_ticks(consensus: &Consensus, reader: &Reader, proposer: &Proposer, settings: RetentionSettings) {
    let clock = consensus.clock();
    let mut every = interval(POLL_INTERVAL);
    let mut limits = settings.limits;
    let times_in = |ms: u64| {
        let now = clock.now();
        let leader = LeaderClock { now: now.after_ms(ms), deletion_delay_ms: settings.limits.deletion_delay_ms };
        Times { entry: proposer.clock().stamp(now).after_ms(ms), leader }
    };
    // No task becomes due after this entry before the next look-ahead.
    let mut quiet_since = None;
    let mut has_caught_up = false;
    let mut has_zones = false;
    for poll in 0_u64.. {
        every.tick().await;
        let (applied, trims) = (reader.applied_index(), poll.is_multiple_of(TRIM_EVERY_POLLS));
        if !clock.is_checked() || (!trims && quiet_since == Some(applied)) {
            continue;
        }
        if matches!(reader.try_read(|view| members::confirmed_time(view)), Ok(Some(_))) {
            follow_confirmation(proposer, || times_in(0).leader).await;
            continue;
        }
        match reader.try_read(|view| event_log::meta(view)) {
            // An entry that a new leader has not applied yet may set the time back.
            Ok(state) if !has_caught_up && state.clock.since_ms(clock.now()) >= REWIND_MIN_MS => {
                if let Ok(index) = consensus.read_index(tokio::time::Instant::now() + CATCH_UP_TIMEOUT).await {
                    reader.wait_applied(index).await;
                    has_caught_up = true;
                }
                continue;
            }
            Ok(state) => proposer.clock().observe(state.clock, clock.now(), Instant::now()),
            Err(_) => proposer.clock().reset(),
        }
        if poll.is_multiple_of(MEASURE_EVERY_POLLS) {
            limits.event_log =
                retention::event_log_retention(reader, settings.limits.event_log, settings.event_log_bytes)
                    .unwrap_or(limits.event_log);
        }
        let trimming = trims.then_some(limits);
        // What a tick leaves behind or brings about is done immediately. What has expired since waits for the next poll.
        let mut expiries = Expiries::Count;
        while is_tick_due(reader, trimming, expiries, times_in(0)) {
            if !has_zones {
                has_zones = zones::prepare_journal(reader, proposer, clock.now()).await;
            }

            let began = tokio::time::Instant::now();
            let leader = times_in(0).leader;
            let tick = Tick::with_event_log_retention(TICK_BUDGET, limits.event_log)
                .with_audit_retention(limits.audit_ms)
                .with_backfill()
                .with_clock(leader);
            let tick = Tick { lacks_zones: (!has_zones).then_some(true), ..tick };
            let request = Request::new(format!("clock-{}", leader.now.0), Command::Scheduler(tick));
            let Ok(outcome) = proposer.propose(request).await else { break };
            let had_budget_left = matches!(outcome.result, Ok(Reply::Scheduler(report)) if !report.more);
            expiries = if had_budget_left { Expiries::Wait } else { Expiries::Count };

            // A draw among a million takes thousands of ticks. Without pauses purchases would wait for each of them.
            let can_wait = |view: &ReadView<'_>| {
                let times = times_in(0);
                Ok::<_, FatalError>(
                    is_draw_due(view, times.entry)? && !is_due_besides_draws(view, times.entry, times.deleting(view)?)?,
                )
            };
            if reader.try_read(can_wait).unwrap_or_default() {
                tokio::time::sleep((began.elapsed() * DRAW_PAUSE).min(POLL_INTERVAL)).await;
            }
        }
        if trims {
            quiet_since = (!is_tick_due(reader, None, Expiries::Count, times_in(LOOKAHEAD_MS))).then_some(applied);
        }
        if let Some(delay) = time_to_opening(reader, times_in(0).entry) {
            every.reset_after(delay);
        }
    }
}

/// The time until a drop opens, if that is before the next poll. The entrants of a waiting room wait for this tick.
fn time_to_opening(reader: &Reader, now: Timestamp) -> Option<Duration> {
    let next_poll = now.after_ms(POLL_INTERVAL.as_millis() as u64);
    let drop = reader.try_read(|view| drops::starting(view, now, next_poll, 1)).ok()?.pop()?;
    Some(Duration::from_millis(drop.starts_at.since_ms(now).max(1)))
}

/// Proposes the tick that acts on a confirmed time. If it is lost, the next poll proposes it again.
async fn follow_confirmation(proposer: &Proposer, clock: impl Fn() -> LeaderClock) {
    // An entry with the old time would move the state ahead again, so those that are stamped already must come first.
    proposer.clock().reset();
    tokio::time::sleep(POLL_INTERVAL).await;
    let clock = clock();
    let tick = Command::Scheduler(Tick::after_confirmation(clock));
    if let Err(error) = proposer.propose(Request::new(format!("clock-{}", clock.now.0), tick)).await {
        tracing::debug!(%error, "the confirmed time is not applied yet");
    }
}

/// The times that a tick would have.
#[derive(Clone, Copy)]
struct Times {
    entry: Timestamp,
    leader: LeaderClock,
}

impl Times {
    fn deleting(self, view: &ReadView<'_>) -> Result<Timestamp, FatalError> {
        deletion_time(view, self.leader.now)
    }
}

/// Whether expired holds, keys and the like are a reason for a tick. One that has another reason handles them all the same.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Expiries {
    Count,
    Wait,
}

/// Whether a tick has something to do: a task is due, or more is stored than `trimming` keeps.
fn is_tick_due(reader: &Reader, trimming: Option<RetentionLimits>, expiries: Expiries, times: Times) -> bool {
    let due = |view: &ReadView<'_>| {
        let deleting = times.deleting(view)?;
        let is_long = |keeping: RetentionLimits| {
            Ok::<_, FatalError>(
                event_log_needs_trim(view, deleting, keeping.event_log)?
                    || audit_trail_needs_trim(view, deleting, keeping.audit_ms)?,
            )
        };
        Ok::<_, FatalError>(
            trimming.map_or(Ok(false), is_long)?
                || expiries == Expiries::Count && is_expiry_due(view, times.entry, deleting)?
                || is_other_work_due(view, times.entry, deleting)?
                || is_draw_due(view, times.entry)?
                || outages::needs_pulse(view, times.entry)?
                || needs_backfill(view)?
                || needs_clock(view, times.leader)?,
        )
    };
    reader.try_read(due).unwrap_or_else(|error| {
        tracing::error!(%error, "could not read the due tasks");
        false
    })
}
