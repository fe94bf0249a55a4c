//! Probes the readiness and the sales of each node, and judges them by the [rules](crate::progress_rules) of the Jepsen
//! tests.

use std::ops::Range;

use livedrop_consensus::backend::Backend;
use livedrop_domain::selling::drops::{self, NewItem, Schedule};
use livedrop_domain::selling::orders::{self, PlaceOrder};
use livedrop_domain::{AccountId, Command, DAY_MS, OrderId, Request};
use tokio::sync::oneshot;

use crate::clients;
use crate::invariants::{Violation, violation};
use crate::node::Node;
use crate::progress_rules::{self, Observed, PATIENCE, PROBE_INTERVAL, Probe};
use crate::request;
use crate::rng::SeededRng;

/// No other client uses this drop, or the ids of orders and buyers from this one on.
const DROP_NUMBER: u64 = 20;
const FIRST_ID: u128 = 1 << 32;

/// Opens the drop of the probes, which never sells out.
pub fn schedule(random: &mut SeededRng) -> Command {
    let items = vec![NewItem { sku: "one".into(), stock: 10_000 }];
    let sale = Schedule { items, per_customer_limit: 0, hold_ms: DAY_MS, ..clients::sale(DROP_NUMBER, random) };
    drops::Command::Schedule(sale).into()
}

#[derive(Default)]
pub struct Probes {
    probes: Vec<Probe>,
    pending: Vec<PendingProbe>,
}

struct PendingProbe {
    index: usize,
    problems: oneshot::Receiver<Vec<String>>,
    sale: oneshot::Receiver<Result<(), String>>,
}

impl Probes {
    /// Sends the probes that are due, and collects responses. Returns a line for each failure.
    pub fn step(&mut self, now: u64, nodes: &[Node]) -> Vec<String> {
        if now.is_multiple_of(PROBE_INTERVAL) {
            nodes.iter().for_each(|node| self.send(now, node));
        }

        let mut failures = Vec::new();
        self.pending.retain_mut(|pending| {
            let probe = &mut self.probes[pending.index];
            if let Ok(problems) = pending.problems.try_recv() {
                probe.is_ready = problems.is_empty();
                failures.extend(problems.iter().map(|problem| format!("{} is not ready: {problem}", probe.node)));
            }

            match pending.sale.try_recv() {
                Ok(Ok(())) => probe.sold = Some(now),
                Ok(Err(why)) => failures.push(format!("{} did not sell: {why}", probe.node)),
                Err(error) => return error == oneshot::error::TryRecvError::Empty,
            }
            false
        });
        failures
    }

    fn send(&mut self, now: u64, node: &Node) {
        let index = self.probes.len();
        self.probes.push(Probe { node: node.id as usize, sent: now, is_ready: false, sold: None });
        let (Some(running), Some(handle)) = (node.services(), node.handle()) else { return };

        let backend = running.backend.clone();
        let proposer = running.proposer.clone();
        let (report_problems, problems) = oneshot::channel();
        let (report_sale, sale) = oneshot::channel();
        self.pending.push(PendingProbe { index, problems, sale });
        handle.spawn(async move {
            let problems = backend.checks().into_iter().filter_map(|check| check.describe_problem());
            let _gone = report_problems.send(problems.collect());
            let _gone = report_sale.send(match proposer.propose(purchase(index)).await {
                Ok(outcome) => outcome.result.map(drop).map_err(|rejection| format!("{rejection:?}")),
                Err(error) => Err(format!("{error:?}")),
            });
        });
    }

    /// Whether the latest probe of each node has found it ready and selling.
    pub fn do_all_sell(&self, nodes: usize) -> bool {
        let latest = self.probes.iter().rev().take(nodes);
        latest.filter(|probe| probe.is_ready && probe.sold.is_some()).count() == nodes
    }

    /// Checks the probes during a fault that has left a majority connected.
    pub fn check(&self, nodes: usize, fault: &str, lasted: Range<u64>) -> Result<(), Violation> {
        let Some(period) = progress_rules::judged_period(lasted, PATIENCE) else {
            return violation("a fault lasts long enough to be judged", fault);
        };
        let seen = Observed { probes: &self.probes, nodes, period, patience: PATIENCE };
        seen.ready_nodes_sell().or_else(|why| violation("a ready node sells", format_args!("{fault}: {why}")))?;
        seen.majority_sells().or_else(|why| violation("a connected majority sells", format_args!("{fault}: {why}")))
    }
}

fn purchase(index: usize) -> Request {
    let place = PlaceOrder {
        order_id: OrderId::from_u128(FIRST_ID + index as u128),
        buyer_id: AccountId::from_u128(FIRST_ID + index as u128),
        drop_id: clients::drop_id(DROP_NUMBER),
        sku: None,
        quantity: 1,
        sources: None,
        metadata: None,
    };
    request::with_key(place.buyer_id, index as u64, orders::Command::Place(place).into()).0
}
