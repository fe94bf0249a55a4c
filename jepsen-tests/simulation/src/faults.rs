//! Random faults, derived from the seed.

use livedrop_consensus::health::Departure;
use livedrop_domain::Timestamp;
use livedrop_domain::machine::batch::BatchBuilder;
use livedrop_store::FailPoint;

use crate::grey_faults;
use crate::network::{Link, Network};
use crate::node::{self, CrashPoint, Node};
use crate::rng::SeededRng;

const MS: u64 = 1_000_000;
const CLOCK_ERRORS_HOURS: [i64; 7] = [0, 1, 24, 9_600, -1, -24, -9_600];

/// The next faults, and the recoveries that are due.
pub struct Faults {
    random: SeededRng,
    next_at: u64,
    /// When stopped nodes are restarted.
    restarts: Vec<(u64, u64)>,
    heal_at: u64,
    /// The number of faults so far.
    pub count: u64,
}

/// Fail points at which a store can be crashed.
const FAIL_POINTS: [FailPoint; 14] = [
    FailPoint::LogWrite,
    FailPoint::LogWritten,
    FailPoint::StateWrite,
    FailPoint::StateWritten,
    FailPoint::TableWrite,
    FailPoint::TableWritten,
    FailPoint::StateFlushed,
    FailPoint::SnapshotLinked,
    FailPoint::SnapshotManifested,
    FailPoint::SnapshotPublished,
    FailPoint::InstallStaged,
    FailPoint::InstallOpened,
    FailPoint::InstallSwapped,
    FailPoint::InstallPublished,
];

impl Faults {
    pub fn new(random: SeededRng) -> Self {
        Faults { random, next_at: 1_500 * MS, restarts: Vec::new(), heal_at: 0, count: 0 }
    }

    /// Injects a fault if one is due, and describes it.
    pub fn step(
        &mut self,
        now: u64,
        nodes: &mut [Node],
        network: &Network,
        crash_points: &[CrashPoint],
    ) -> Option<String> {
        if self.heal_at != 0 && self.heal_at <= now {
            self.heal_at = 0;
            heal_links_and_machines(nodes, network);
        }
        if now < self.next_at {
            return None;
        }
        self.next_at = now + self.random.in_range(50 * MS..900 * MS);
        self.count += 1;
        let victim = self.random.in_range(0..nodes.len() as u64) as usize;
        let leader = nodes.iter().position(Node::is_leader);
        let victim = if self.random.chance(400) { leader.unwrap_or(victim) } else { victim };
        let id = nodes[victim].id;
        Some(match self.random.in_range(0..17) {
            0..3 => {
                let power = self.random.chance(500);
                self.crash(now, &mut nodes[victim], power);
                format!("crash of {id}, power {power}")
            }
            3 => {
                nodes.iter_mut().for_each(|node| self.crash(now, node, true));
                "power cut".to_owned()
            }
            4..6 => {
                let (step, times) = (*self.random.choose(&FAIL_POINTS), self.random.in_range(0..6));
                *crash_points[victim].lock().unwrap_or_else(std::sync::PoisonError::into_inner) = Some((step, times));
                format!("{id} dies at {step:?} after {times}")
            }
            6 => {
                nodes[victim].paused_until = now + self.random.in_range(50 * MS..3_000 * MS);
                format!("pause of {id}")
            }
            7..11 => self.partition(now, nodes, id, network),
            11 | 12 => {
                let (lost, slowest) = (self.random.in_range(0..200), self.random.in_range(3 * MS..80 * MS));
                links(nodes, network, |_, _, link| (link.lost_per_mille, link.delay) = (lost, MS / 5..slowest));
                self.schedule_heal(now);
                format!("{lost} of a thousand packets lost, {} ms slow", slowest / MS)
            }
            13 if self.random.chance(300) => {
                execute_refused_proposal(now, &nodes[victim]);
                format!("{id} executes a proposal that is refused")
            }
            13 => {
                let other = self.random.choose(nodes).id;
                network.reset(id, other);
                format!("connections of {id} and {other} break")
            }
            // Always the same node, so that a majority of the clocks stays right.
            14 if self.random.chance(500) => {
                let hours = *self.random.choose(&CLOCK_ERRORS_HOURS);
                nodes[0].clocks.wall_error = hours * 3_600_000 * MS as i64;
                format!("clock of {} is {hours} hours off", nodes[0].id)
            }
            14 => {
                let rate = self.random.in_range(700_000..1_400_000);
                nodes[victim].clocks.run_at(rate, now);
                nodes[victim].clocks.wall_offset = self.random.in_range(0..3_000 * MS);
                format!("clock of {id} runs at {rate}")
            }
            15 => {
                self.schedule_heal(now);
                grey_faults::inject(nodes, victim, network, &mut self.random).what
            }
            _ => {
                if let (Some(running), Some(handle)) = (nodes[victim].services(), nodes[victim].handle()) {
                    let consensus = running.consensus.clone();
                    handle.spawn(async move { drop(consensus.hand_over(Departure::Certain).await) });
                }
                format!("{id} transfers leadership")
            }
        })
    }

    /// Injects a fault into a healthy cluster that leaves a majority connected and lasts until [`Faults::heal_all`].
    pub fn inject_lasting(&mut self, now: u64, nodes: &mut [Node], network: &Network) -> String {
        self.count += 1;
        let leader = nodes.iter().position(Node::is_leader).unwrap_or_default();
        let id = nodes[leader].id;
        let fault = grey_faults::inject(nodes, leader, network, &mut self.random);
        if !fault.can_lose_a_node || self.random.chance(400) {
            return format!("{id} of {} leads, {}", nodes.len(), fault.what);
        }

        nodes[leader].crash(now, false, &mut self.random);
        self.restarts.push((id, u64::MAX));
        format!("{id} of {} leads and is killed, {}", nodes.len(), fault.what)
    }

    /// Restarts nodes that are due. A node that crashed at its fail point is marked as stopped first.
    pub fn restart(&mut self, now: u64, nodes: &mut [Node], crash_points: &[CrashPoint]) -> anyhow::Result<()> {
        for (at, node) in nodes.iter_mut().enumerate() {
            if node.stop_reason().is_some_and(|why| why.contains("the process is killed here")) {
                self.crash(now, node, false);
            }
            let due = self.restarts.iter().position(|(id, due)| *id == node.id && *due <= now);
            if let Some(due) = due {
                self.restarts.remove(due);
                node.start(now, crash_points[at].clone())?;
            }
        }
        Ok(())
    }

    /// Ends all faults and restarts all nodes.
    pub fn heal_all(&mut self, now: u64, nodes: &mut [Node], network: &Network, crash_points: &[CrashPoint]) {
        heal_links_and_machines(nodes, network);
        self.next_at = u64::MAX;
        self.heal_at = 0;
        self.restarts.iter_mut().for_each(|(_, due)| *due = now);
        for (node, crash_point) in nodes.iter_mut().zip(crash_points) {
            *crash_point.lock().unwrap_or_else(std::sync::PoisonError::into_inner) = None;
            node.paused_until = 0;
            node.clocks.run_at(1_000_000, now);
        }
    }

    fn crash(&mut self, now: u64, node: &mut Node, power: bool) {
        if node.is_up() {
            node.crash(now, power, &mut self.random);
            self.restarts.push((node.id, now + self.random.in_range(20 * MS..2_000 * MS)));
        }
    }

    fn schedule_heal(&mut self, now: u64) {
        self.heal_at = now + self.random.in_range(100 * MS..4_000 * MS);
    }

    fn partition(&mut self, now: u64, nodes: &[Node], id: u64, network: &Network) -> String {
        self.schedule_heal(now);
        match self.random.in_range(0..5) {
            0 => {
                links(nodes, network, |from, to, link| link.is_cut |= from == id || to == id);
                format!("{id} is isolated")
            }
            1 => {
                links(nodes, network, |from, _, link| link.is_cut |= from == id);
                format!("{id} cannot send")
            }
            2 => {
                links(nodes, network, |_, to, link| link.is_cut |= to == id);
                format!("{id} cannot receive")
            }
            3 => {
                let side = self.random.next_u64();
                let on = |node: u64| side >> node & 1;
                links(nodes, network, |from, to, link| link.is_cut |= on(from) != on(to));
                format!("two halves, {:b}", side & 0x3e)
            }
            _ => {
                // Every node sees a different majority.
                let size = nodes.len() as u64;
                let near = |one: u64, other: u64| (one + size - other) % size <= 1 || (other + size - one) % size <= 1;
                links(nodes, network, |from, to, link| {
                    link.is_cut |= if size > 3 { !near(from, to) } else { from != id && to != id };
                });
                "a ring".to_owned()
            }
        }
    }
}

fn heal_links_and_machines(nodes: &mut [Node], network: &Network) {
    network.heal();
    for node in nodes {
        node.set_sync_ms(0);
        node.stutter = None;
    }
}

/// Changes every link between two nodes.
pub fn links(nodes: &[Node], network: &Network, mut change: impl FnMut(u64, u64, &mut Link)) {
    for from in nodes {
        for to in nodes.iter().filter(|to| to.id != from.id) {
            network.set(from.id, to.id, |link| change(from.id, to.id, link));
        }
    }
}

/// Leaves a node with the result of a proposal that never reaches the log, as when it has just lost its leadership. Other
/// faults hit that moment in fewer than one run in a hundred.
fn execute_refused_proposal(now: u64, node: &Node) {
    let (Some(running), Some(handle)) = (node.services(), node.handle()) else { return };
    let consensus = running.consensus.clone();
    let payload = BatchBuilder::new().finish(Timestamp(node::wall_clock_ms(now)));
    handle.spawn(async move { consensus.execute_ahead(payload.into()) });
}
