//! Feeds the count of sales with every entry of the last hour, and notes which seconds it has in full.

use std::time::Duration;

use livedrop_consensus::backend::read_event_log;
use livedrop_consensus::clock;
use livedrop_domain::FatalError;
use livedrop_store::EventReceiver;
use tokio::sync::broadcast::error::RecvError;

use super::sales::KEPT_SECONDS;
use crate::AppState;

const EVENTS_WAKE_INTERVAL: Duration = Duration::from_millis(50);
/// A report ends a second ago, so this is often enough for a healthy node to have all of it.
const CATCH_UP_INTERVAL: Duration = Duration::from_millis(250);
/// Applying entries waits during a read.
const ENTRIES_PER_READ: usize = 32;
/// While one of these readiness checks fails, this node may lack entries.
const CHECKS_OF_COMPLETE_LOG: [&str; 4] = ["recovered", "leader", "quorum", "applied_lag"];

/// Returns when the store is closed.
pub(super) async fn follow(state: &AppState, mut events: EventReceiver) {
    events.set_wake_interval(EVENTS_WAKE_INTERVAL);
    let mut ticks = clock::interval(CATCH_UP_INTERVAL);
    loop {
        if let Err(fault) = catch_up(state).await {
            tracing::error!(%fault, "recent sales could not be counted");
            state.0.watch.sales().known.start = state.now().0 / 1_000 + 1;
        }

        // Entries that arrive without a gap need not be read from the disk.
        loop {
            tokio::select! {
                _ = ticks.tick() => {
                    while let Ok(entry) = events.try_recv()
                        && !entry.resync
                    {
                        state.0.watch.sales().count(entry.index, entry.proposed_at, &entry.events);
                    }
                    break;
                }
                received = events.recv() => match received {
                    Ok(entry) if !entry.resync => {
                        state.0.watch.sales().count(entry.index, entry.proposed_at, &entry.events);
                    }
                    Ok(_) | Err(RecvError::Lagged(_)) => break,
                    Err(RecvError::Closed) => return,
                },
            }
        }
    }
}

/// Counts the entries that this node has applied without being told of them: before a restart, or in a snapshot.
pub(super) async fn catch_up(state: &AppState) -> Result<(), FatalError> {
    let watch = &state.0.watch;
    let second = state.now().0 / 1_000;
    let has_whole_log = has_whole_log(state);
    skip_entries_before(state, second.saturating_sub(KEPT_SECONDS))?;

    loop {
        let after = watch.sales().counted_through;
        let page = read_event_log(&*state.backend, after, ENTRIES_PER_READ)?.value;
        if let Some((index, first)) = page.records.first()
            && page.floor > after + 1
        {
            // The events before these were trimmed, and some may have been of the same second.
            let mut sales = watch.sales();
            sales.counted_through = index - 1;
            sales.known.start = first.at.0 / 1_000 + 1;
        }

        for (index, record) in &page.records {
            watch.sales().count(*index, record.at, &record.events);
        }
        if page.records.len() < ENTRIES_PER_READ {
            break;
        }
        tokio::task::yield_now().await;
    }

    if has_whole_log {
        watch.sales().known.end = second;
    }
    Ok(())
}

/// The readiness checks allow a lag of many entries, so the members' latest reports are compared as well.
fn has_whole_log(state: &AppState) -> bool {
    let checks = state.backend.checks();
    if checks.iter().any(|check| check.problem.is_some() && CHECKS_OF_COMPLETE_LOG.contains(&check.name)) {
        return false;
    }

    let reports = state.backend.members().into_iter().filter_map(|member| member.said);
    let applied_elsewhere = reports.map(|said| said.applied_index.0).max().unwrap_or(0);
    state.backend.applied() >= applied_elsewhere
}

/// Finds the last entry before this second by bisection, since the event log may reach back for days.
fn skip_entries_before(state: &AppState, second: u64) -> Result<(), FatalError> {
    let mut last_old = state.0.watch.sales().counted_through;
    let mut upper_bound = state.backend.applied();
    while last_old < upper_bound {
        let middle = last_old.midpoint(upper_bound);
        match read_event_log(&*state.backend, middle, 1)?.value.records.first() {
            Some((index, record)) if record.at.0 / 1_000 < second => last_old = *index,
            _ => upper_bound = middle,
        }
    }

    state.0.watch.sales().counted_through = last_old;
    Ok(())
}
