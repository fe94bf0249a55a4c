//! One simulation run: a cluster, clients and faults, advanced in steps of a millisecond, all from one seed.

use std::path::Path;
use std::sync::Arc;

use anyhow::bail;
use livedrop_consensus::raft::ConsensusSettings;
use livedrop_telemetry::Telemetry;

use crate::clients::{self, Clients};
use crate::draw;
use crate::faults::Faults;
use crate::faulty_gateway::FaultyGateway;
use crate::invariants::{self, Invariants, Violation};
use crate::marketplace;
use crate::network::Network;
use crate::node::{self, CrashPoint, Node, NodeOptions};
use crate::progress::Probes;
use crate::progress_rules::{PATIENCE, fault_duration};
use crate::redirects;
use crate::rng::SeededRng;
use crate::room;

const MS: u64 = 1_000_000;
/// The duration of the fault phase.
const FAULT_PHASE: u64 = 10_000 * MS;
/// The maximum time until all requests are completed after the faults.
const RECOVERY_MAX: u64 = 60_000 * MS;

/// The result of a run.
#[derive(Debug, Clone)]
pub struct Report {
    pub broken: Option<Violation>,
    pub operations: usize,
    pub faults: u64,
    /// A hash of all events in order.
    pub trace: u64,
    /// Simulated milliseconds.
    pub simulated_ms: u64,
    pub entries: u64,
}

/// A trace of all events: as a hash, and as text if requested.
struct Trace {
    hash: u64,
    verbose: bool,
}

impl Trace {
    fn record(&mut self, now: u64, what: impl std::fmt::Display) {
        let line = format!("{:>9.3} {what}", now as f64 / 1e6);
        for byte in line.bytes() {
            self.hash = (self.hash ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3);
        }
        if self.verbose {
            eprintln!("{line}");
        }
    }
}

struct Simulation {
    nodes: Vec<Node>,
    crash_points: Vec<CrashPoint>,
    network: Network,
    clients: Clients,
    faults: Faults,
    gateway: FaultyGateway,
    invariants: Invariants,
    random: SeededRng,
    trace: Trace,
    applied: Vec<u64>,
}

/// Runs the simulation of `seed` in an empty directory. With `verbose` all events are written to standard error.
pub fn run(seed: u64, root: &Path, verbose: bool) -> anyhow::Result<Report> {
    let mut random = SeededRng::new(seed);
    let size = *random.choose(&[3, 3, 3, 5]);
    let network = Network::new(random.fork());
    let gateway = FaultyGateway::new(random.fork());
    gateway.ledger().faults_per_mille = *random.choose(&[0, 20, 100]);
    let settings = ConsensusSettings {
        snapshot_every: random.in_range(20..400),
        keep_logs: random.in_range(0..200),
        purge_batch: random.in_range(1..40),
        ..ConsensusSettings::default()
    };
    let config = Arc::new(node::default_config()?);
    let plan = NodeOptions {
        root: root.to_owned(),
        members: node::initial_members(size),
        settings,
        write_buffer_bytes: random.in_range(4_000..200_000) as usize,
        network: network.clone(),
        gateway: Arc::new(gateway.clone()),
        telemetry: Telemetry::new(config.node.id, &config.telemetry),
        config,
    };
    let mut world = Simulation {
        nodes: (1..=size).map(|id| Node::new(id, plan.clone())).collect(),
        crash_points: (0..size).map(|_| CrashPoint::default()).collect(),
        network,
        clients: Clients::new(
            random.in_range(3..14),
            marketplace::is_chosen(seed),
            room::is_chosen(seed),
            random.fork(),
        ),
        faults: Faults::new(random.fork()),
        gateway,
        invariants: Invariants::default(),
        random,
        trace: Trace { hash: 0xcbf2_9ce4_8422_2325, verbose },
        applied: vec![0; size as usize],
    };
    for (node, crash_point) in world.nodes.iter_mut().zip(&world.crash_points) {
        node.start(0, crash_point.clone())?;
    }
    let mut now = 0;
    let broken = world.run(&mut now).err().map(anyhow::Error::downcast::<Violation>).transpose()?;
    if let Some(violation) = &broken {
        world.trace.record(now, format_args!("broken: {violation}"));
    }
    let entries = world.applied.iter().copied().max().unwrap_or_default();
    let report = Report {
        broken,
        operations: world.clients.decided.len(),
        faults: world.faults.count,
        trace: world.trace.hash,
        simulated_ms: now / MS,
        entries,
    };
    for node in &mut world.nodes {
        node.crash(now, false, &mut world.random);
    }
    Ok(report)
}

impl Simulation {
    /// The error is a [`Violation`], unless the simulation itself has failed.
    fn run(&mut self, now: &mut u64) -> anyhow::Result<()> {
        while *now < FAULT_PHASE {
            self.step(now)?;
        }
        self.heal(*now);
        self.gateway.ledger().faults_per_mille = 0;
        self.clients.closing = true;

        // Holds and payments need seconds to end anyway, so a lasting fault costs least here.
        self.check_progress(now)?;
        self.heal(*now);

        let deadline = *now + RECOVERY_MAX;
        while !self.is_quiescent()? {
            self.step(now)?;
            if *now > deadline {
                bail!(Violation { invariant: "a healed cluster comes to rest", details: self.pending_work() });
            }
        }
        for node in &self.nodes {
            invariants::check_final_state(node, &self.clients, &self.gateway.ledger())?;
        }
        Ok(())
    }

    fn heal(&mut self, now: u64) {
        self.trace.record(now, "healed");
        self.faults.heal_all(now, &mut self.nodes, &self.network, &self.crash_points);
    }

    /// Waits until all nodes sell, and checks that most go on selling during a lasting fault.
    fn check_progress(&mut self, now: &mut u64) -> anyhow::Result<()> {
        let mut probes = Probes::default();
        let deadline = *now + RECOVERY_MAX;
        while !probes.do_all_sell(self.nodes.len()) {
            self.step_with_probes(now, &mut probes)?;
            if *now > deadline {
                bail!(Violation { invariant: "all nodes of a healed cluster sell", details: self.pending_work() });
            }
        }

        let fault = self.faults.inject_lasting(*now, &mut self.nodes, &self.network);
        self.trace.record(*now, format_args!("lasting: {fault}"));
        let lasts = *now..*now + fault_duration(PATIENCE);
        while *now < lasts.end {
            self.step_with_probes(now, &mut probes)?;
        }
        Ok(probes.check(self.nodes.len(), &fault, lasts)?)
    }

    fn step_with_probes(&mut self, now: &mut u64, probes: &mut Probes) -> anyhow::Result<()> {
        self.step(now)?;
        for failure in probes.step(*now, &self.nodes) {
            self.trace.record(*now, failure);
        }
        Ok(())
    }

    fn step(&mut self, now: &mut u64) -> anyhow::Result<()> {
        *now += MS;
        if let Some(fault) = self.faults.step(*now, &mut self.nodes, &self.network, &self.crash_points) {
            self.trace.record(*now, fault);
        }
        self.faults.restart(*now, &mut self.nodes, &self.crash_points)?;
        self.network.advance(*now);
        self.gateway.ledger().advance_to(*now / MS);
        for node in &mut self.nodes {
            node.run_until(*now, &mut self.random);
        }
        self.clients.step(*now, &self.nodes);
        self.faults.restart(*now, &mut self.nodes, &self.crash_points)?;
        Ok(self.check_invariants(*now)?)
    }

    fn check_invariants(&mut self, now: u64) -> Result<(), Violation> {
        for (node, applied) in self.nodes.iter().zip(&mut self.applied) {
            self.invariants.check_vote(node)?;
            let index = node.reader().map_or(0, |reader| reader.applied_index());
            if index != *applied {
                *applied = index;
                self.trace.record(now, format_args!("{} at {index}", node.id));
                self.invariants.check_applied(node)?;
                invariants::check_time(node, now)?;
            }
        }
        self.invariants.check_responses(&self.clients)
    }

    /// No pending requests or reserved units, all payments in a final state, the draw and the room over, closed accounts
    /// forgotten, and equal state on all nodes.
    fn is_quiescent(&self) -> anyhow::Result<bool> {
        if !self.clients.is_done() || self.nodes.iter().any(|node| node.services().is_none()) {
            return Ok(false);
        }
        let first = self.nodes[0].state()?;
        for node in &self.nodes {
            if node.state()? != first {
                return Ok(false);
            }
        }
        let Some(reader) = self.nodes[0].reader() else { return Ok(false) };
        let open = reader.try_read(|view| livedrop_domain::books::payments::open(view, None, 1))?;
        let held = reader.try_read(|view| self.clients.held_units(view))?;
        let is_settled = open.is_empty() && held == 0 && reader.try_read(|view| draw::is_over(view))?;
        let is_settled = is_settled && reader.try_read(|view| room::is_over(view))?;
        let is_settled = is_settled && reader.try_read(|view| redirects::are_over(view, &self.gateway.ledger()))?;
        Ok(is_settled && reader.try_read(|view| clients::closed_are_forgotten(view))?)
    }

    fn pending_work(&self) -> String {
        let of = |node: &Node| format!("{}: {:?}", node.id, node.services().map(|running| running.consensus.status()));
        format!("done {}, {:?}", self.clients.is_done(), self.nodes.iter().map(of).collect::<Vec<_>>())
    }
}
