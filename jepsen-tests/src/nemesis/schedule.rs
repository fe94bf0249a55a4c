//! Schedules the faults of a run, from a seed.

use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::history::{FaultEffect, FaultPeriod, Record};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::recorder::Recorder;

use super::supervisor::Supervisor;
use super::{FaultContext, Hardware, InjectedFault, Injection, Nemesis};
use crate::checker::progress::Promise;

/// The duration of a fault and the pause after it, in milliseconds: minimum, and maximum random addition.
const FAULT_MS: (u64, u64) = (1_000, 2_000);
const PAUSE_MS: (u64, u64) = (500, 1_000);
/// How long to wait for new purchases before the next fault, because a fault without load tests little.
const SALE_TIMEOUT: Duration = Duration::from_secs(10);
/// The maximum number of concurrent faults.
const CONCURRENT_FAULTS_MAX: usize = 3;
/// The polling interval.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// An active fault.
struct OpenFault {
    nemesis: Nemesis,
    injected: InjectedFault,
    began_ns: u64,
    until: Instant,
}

impl OpenFault {
    /// Healing it removes a member, which takes a leader.
    fn needs_leader(&self) -> bool {
        self.nemesis == Nemesis::Members
    }
}

/// Injects faults for the given time, then heals all of them. Nodes that exit by themselves are left to the supervisor.
///
/// Short faults test safety best, and only lasting ones test progress. So where progress is promised, the last fault lasts.
pub async fn run(
    cluster: &mut Cluster,
    hardware: &Hardware,
    recorder: &Recorder,
    supervisor: &mut Supervisor,
    nemesis: Nemesis,
    lasts: Duration,
    seed: &mut SeededRng,
) -> Result<()> {
    let mut rng = SeededRng::new(seed.next_u64());
    let mut able = nemesis.candidates();
    let at_once = if nemesis == Nemesis::Chaos { CONCURRENT_FAULTS_MAX } else { 1 };
    let (over, mut next) = (Instant::now() + lasts, Instant::now());
    let (mut sold, mut sells_by) = (0, next);
    let mut open: Vec<OpenFault> = Vec::new();
    let checks_progress = nemesis.promise() != Promise::Nothing;
    let mut has_lasted = false;
    loop {
        let is_overtime = Instant::now() >= over;
        let owes_lasting_fault = checks_progress && !has_lasted && !able.is_empty();
        let waits_for_fault = checks_progress && !open.is_empty();
        if is_overtime && !owes_lasting_fault && !waits_for_fault {
            break;
        }

        supervisor.poll(cluster, recorder)?;
        let now = Instant::now();
        if let Some(place) = next_to_heal(&open, now) {
            heal(cluster, recorder, open.swap_remove(place)).await?;
            next = next.max(Instant::now() + random_duration(PAUSE_MS, &mut rng));
            (sold, sells_by) = (recorder.acknowledged(), Instant::now() + SALE_TIMEOUT);
        }
        let sells = recorder.acknowledged() > sold || now >= sells_by;
        if now >= next && (sells || !open.is_empty()) && open.len() < at_once && !able.is_empty() {
            let is_lasting = is_overtime || nemesis.always_lasts();
            if is_lasting {
                wait_until_whole(cluster, recorder, supervisor).await?;
            }

            let one = able[rng.below(able.len() as u64) as usize];
            let began_ns = recorder.now_ns();
            let mut field = FaultContext { cluster, hardware, rng: SeededRng::new(rng.next_u64()) };
            match one.inject(&mut field).await? {
                Injection::Done(struck) => {
                    has_lasted |= is_lasting;
                    let lasts = if is_lasting { one.lasting_duration() } else { random_duration(FAULT_MS, &mut rng) };
                    if one.may_stop_nodes() {
                        supervisor.excuse(&struck.nodes, lasts);
                    }
                    // Faults that need an operator are injected once.
                    able.retain(|it| *it != Nemesis::Damage);
                    let until = Instant::now() + lasts;
                    open.push(OpenFault { nemesis: one, injected: struck, began_ns, until });
                }
                Injection::Skipped(why) => {
                    // A fault that is not possible is not tried again, unless other faults prevented it.
                    able.retain(|it| *it != one || at_once > 1 && !open.is_empty());
                    let effect = FaultEffect::Skipped { why };
                    let (nodes, what) = (vec![], String::new());
                    let ended_ns = recorder.now_ns();
                    recorder.push(Record::FaultPeriod(FaultPeriod {
                        nemesis: one.name(),
                        what,
                        nodes,
                        began_ns,
                        ended_ns,
                        effect,
                    }));
                }
            }
            next = Instant::now() + random_duration(PAUSE_MS, &mut rng);
        }
        wait::delay(POLL_INTERVAL).await;
    }

    open.sort_by_key(OpenFault::needs_leader);
    for fault in open {
        heal(cluster, recorder, fault).await?;
    }
    Ok(())
}

/// The place of the fault that is healed now, if any. One that needs a leader ends the others early: nothing else is
/// healed while it waits, so it would wait forever beside a killed majority.
fn next_to_heal(open: &[OpenFault], now: Instant) -> Option<usize> {
    let due = open.iter().position(|fault| fault.until <= now)?;
    if !open[due].needs_leader() {
        return Some(due);
    }
    let other = open.iter().position(|fault| !fault.needs_leader());
    Some(other.unwrap_or(due))
}

/// A fault only leaves a majority if the victims of the one before are back.
async fn wait_until_whole(cluster: &mut Cluster, recorder: &Recorder, supervisor: &mut Supervisor) -> Result<()> {
    wait::until("all nodes to be ready before a lasting fault", STATE_TIMEOUT, async || {
        supervisor.poll(cluster, recorder)?;
        for id in cluster.ids() {
            ensure!(cluster.is_ready(id).await, "node {id} is not");
        }
        Ok(())
    })
    .await
}

async fn heal(cluster: &mut Cluster, recorder: &Recorder, fault: OpenFault) -> Result<()> {
    let OpenFault { nemesis, injected: InjectedFault { what, nodes, active }, began_ns, .. } = fault;
    let effect = active.heal(cluster).await?;
    let (nemesis, ended_ns) = (nemesis.name(), recorder.now_ns());
    recorder.push(Record::FaultPeriod(FaultPeriod { nemesis, what, nodes, began_ns, ended_ns, effect }));
    Ok(())
}

fn random_duration((least, more): (u64, u64), rng: &mut SeededRng) -> Duration {
    Duration::from_millis(least + rng.below(more))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::nemesis::ActiveFault;

    fn fault(nemesis: Nemesis, until: Instant) -> OpenFault {
        let injected = InjectedFault { what: String::new(), nodes: Vec::new(), active: ActiveFault::Over(Ok(())) };
        OpenFault { nemesis, injected, began_ns: 0, until }
    }

    #[test]
    fn killed_nodes_come_back_before_a_member_is_removed() {
        let now = Instant::now();
        let later = now + Duration::from_secs(2);

        assert_eq!(next_to_heal(&[fault(Nemesis::Members, now), fault(Nemesis::KillAll, later)], now), Some(1));
        assert_eq!(next_to_heal(&[fault(Nemesis::Members, later), fault(Nemesis::Members, now)], now), Some(1));
        assert_eq!(next_to_heal(&[fault(Nemesis::Loss, later), fault(Nemesis::KillAll, now)], now), Some(1));
        assert_eq!(next_to_heal(&[fault(Nemesis::Members, later), fault(Nemesis::KillAll, later)], now), None);
    }
}
