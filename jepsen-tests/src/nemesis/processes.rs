//! Faults of processes and their machines: crashes, pauses, power loss and wrong clocks.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use anyhow::{Context, Result};
use livedrop_harness::wait;
use rustix::process::{Pid, Signal, kill_process};
use tokio::task::JoinSet;

use super::disk::NO_DISKS;
use super::{ActiveFault, FaultContext, InjectedFault, Injection, Target};

pub async fn kill(field: &mut FaultContext<'_>, target: Target) -> Result<Injection> {
    let victims = field.choose_nodes(target).await;
    if victims.is_empty() {
        return Ok(Injection::Skipped("no such node runs".to_owned()));
    }
    victims.iter().try_for_each(|id| field.cluster.kill(*id))?;
    Ok(Injection::Done(InjectedFault {
        what: "killed".to_owned(),
        nodes: victims.clone(),
        active: ActiveFault::Down(victims),
    }))
}

/// The same with an immediate restart.
pub async fn restart(field: &mut FaultContext<'_>, target: Target) -> Result<Injection> {
    let victims = field.choose_nodes(target).await;
    if victims.is_empty() {
        return Ok(Injection::Skipped("no such node runs".to_owned()));
    }
    victims.iter().try_for_each(|id| field.cluster.kill(*id))?;
    victims.iter().try_for_each(|id| field.cluster.start(*id))?;
    let what = "killed and restarted at once".to_owned();
    Ok(Injection::Done(InjectedFault { what, nodes: victims, active: ActiveFault::Over(Ok(())) }))
}

/// Forces an election during another fault.
pub async fn also_kill_leader(field: &mut FaultContext<'_>, other: Injection) -> Result<Injection> {
    let Injection::Done(other) = other else { return Ok(other) };
    let victims = field.choose_nodes(Target::Leader).await;
    victims.iter().try_for_each(|id| field.cluster.kill(*id))?;
    Ok(Injection::Done(InjectedFault {
        what: format!("{}, and the leader {victims:?} killed", other.what),
        nodes: other.nodes,
        active: ActiveFault::AlsoDown(Box::new(other.active), victims),
    }))
}

pub async fn pause(field: &mut FaultContext<'_>, target: Target) -> Result<Injection> {
    let victims = field.choose_nodes(target).await;
    if victims.is_empty() {
        return Ok(Injection::Skipped("no such node runs".to_owned()));
    }
    for id in &victims {
        field.cluster.pause(*id).await?;
    }
    Ok(Injection::Done(InjectedFault {
        what: "paused".to_owned(),
        nodes: victims.clone(),
        active: ActiveFault::Paused(victims),
    }))
}

/// A stopped process, which continues when this is dropped.
struct Stopped(Pid);

impl Drop for Stopped {
    fn drop(&mut self) {
        let _has_exited = kill_process(self.0, Signal::CONT);
    }
}

/// Stops and continues a node repeatedly, as a machine does that swaps or has used up its share of the CPU.
pub async fn stutter(field: &mut FaultContext<'_>) -> Result<Injection> {
    let target = if field.rng.below(2) == 0 { Target::Leader } else { Target::One };
    let Some(victim) = field.choose_nodes(target).await.first().copied() else {
        return Ok(Injection::Skipped("no node runs".to_owned()));
    };
    let pid = Pid::from_raw(field.cluster.process_id(victim)?.try_into()?).context("a node has a process id")?;
    let stops_ms = 100 + field.rng.below(800);
    let runs_ms = 100 + field.rng.below(300);

    let times = Arc::new(AtomicU64::new(0));
    let count = times.clone();
    let mut task = JoinSet::new();
    task.spawn(async move {
        while kill_process(pid, Signal::STOP).is_ok() {
            let stopped = Stopped(pid);
            count.fetch_add(1, Ordering::Relaxed);
            wait::delay(Duration::from_millis(stops_ms)).await;
            drop(stopped);
            wait::delay(Duration::from_millis(runs_ms)).await;
        }
    });

    let what = format!("repeatedly stops for {stops_ms} ms and runs for {runs_ms} ms");
    Ok(Injection::Done(InjectedFault { what, nodes: vec![victim], active: ActiveFault::Repeating(task, times) }))
}

pub async fn cut_power(field: &mut FaultContext<'_>, target: Target) -> Result<Injection> {
    let victims = field.choose_nodes(target).await;
    let Some(disks) = field.hardware.disks.clone() else { return Ok(Injection::Skipped(NO_DISKS.to_owned())) };
    if victims.is_empty() {
        return Ok(Injection::Skipped("no such node runs".to_owned()));
    }
    victims.iter().try_for_each(|id| field.cluster.kill(*id))?;
    victims.iter().filter(|id| disks.has(**id)).try_for_each(|id| disks.lose_power(*id))?;
    let what = "power loss, with all writes that were not synced".to_owned();
    Ok(Injection::Done(InjectedFault { what, nodes: victims.clone(), active: ActiveFault::Down(victims) }))
}

/// The shifts in seconds that nodes must ignore.
const JUMPS_SECONDS: [i64; 6] = [3_600, 86_400, 400 * 86_400, -3_600, -86_400, -400 * 86_400];
/// The maximum shift in seconds where nodes believe their clocks, so that time really jumps: far more than the holds that
/// expire during a run, and together with the longest round less than the lifetime of a token.
const SHIFT_SECONDS_MAX: u64 = 240;

pub async fn shift_clock(field: &mut FaultContext<'_>) -> Result<Injection> {
    if !field.cluster.has_own_clocks() {
        return Ok(Injection::Skipped("changing clocks needs a C compiler".to_owned()));
    }
    // The leader's clock matters most, so it is chosen as often as all others together.
    let target = if field.rng.below(2) == 0 { Target::Leader } else { Target::One };
    let Some(victim) = field.choose_nodes(target).await.first().copied() else {
        return Ok(Injection::Skipped("no node runs".to_owned()));
    };
    let by = match field.cluster.has_guarded_clocks() {
        true => JUMPS_SECONDS[field.rng.below(JUMPS_SECONDS.len() as u64) as usize],
        false => i64::try_from(field.rng.below(2 * SHIFT_SECONDS_MAX))? - SHIFT_SECONDS_MAX as i64,
    };
    field.cluster.move_clock(victim, by)?;
    let what = format!("a clock shifted by {by} s");
    Ok(Injection::Done(InjectedFault { what, nodes: vec![victim], active: ActiveFault::Clock(victim) }))
}
