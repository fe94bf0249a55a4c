//! Faults of processes and their machines: crashes, pauses, power loss and wrong clocks.

use anyhow::Result;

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
