//! The audit after the load: do the orders and stock on all nodes match the responses to the buyers?
//!
//! 1. Requests whose outcome is unknown are repeated until there is one.
//! 2. No two keys may have been acknowledged with the same order.
//! 3. Every node must report the outcome of a key that its buyer received.
//! 4. On every node `stock = available + held + sold`, nothing is oversold, and the units held or sold are those that
//!    were acknowledged.

use std::collections::HashSet;
use std::time::Duration;

use futures_util::future::join_all;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::drops::{Item, ReadDrop};
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::operations as op;
use serde::Serialize;

use super::super::connection::Connection;
use super::super::http_client::HttpClient;
use super::super::load::Load;
use super::keys::{self, Outcome, digest};
use super::setup::Setup;
use super::{Purchases, buyer};
use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, ErrorContext};
use crate::{Client, Endpoint, Policy};

/// The most findings that are shown; all count.
const FINDINGS_MAX: usize = 20;
/// Concurrent lookups at one node.
const CONCURRENCY: usize = 16;
/// How often a lookup without a response is retried.
const ATTEMPTS: u32 = 10;

#[derive(Debug, Serialize)]
pub struct Audit {
    pub passed: bool,
    /// Keys that were used.
    pub keys: usize,
    pub acknowledged: usize,
    pub refused: usize,
    /// Keys whose outcome was unknown until the request was repeated at the end.
    pub settled_late: usize,
    /// Keys whose outcome is still unknown.
    pub unknown: usize,
    /// Keys that were looked up at every node.
    pub keys_checked: usize,
    pub nodes: Vec<StockCounts>,
    /// Nodes that did not respond, and why. The others are sufficient.
    pub not_asked: Vec<String>,
    /// What is wrong; at most twenty are shown.
    pub findings: Vec<String>,
}

/// What the audit must know about the drop, beside the outcomes of the keys.
#[derive(Debug, Clone, Copy)]
pub struct Expected {
    /// The units that were held and sold when the run started.
    pub before: u64,
    /// The acknowledged units that are for sale again, because their payment was declined.
    pub returned: u64,
    /// Whether there were no other buyers.
    pub is_alone: bool,
}

/// Audits a run at the client's nodes. At most `most` keys are looked up, 0 is all.
pub async fn audit(
    client: &Client,
    purchases: &Purchases,
    outcomes: &mut [Vec<Outcome>],
    expected: Expected,
    most: usize,
) -> Audit {
    let unresolved = settle_unknown(purchases, outcomes).await;
    let count =
        |predicate: fn(&Outcome) -> bool| outcomes.iter().flatten().filter(|outcome| predicate(outcome)).count();
    let acknowledged = count(|outcome| matches!(outcome, Outcome::Acknowledged(_)));
    let unknown = count(|outcome| *outcome == Outcome::Unknown);
    let mut findings = Vec::new();
    if unknown > 0 {
        findings.push(format!("{unknown} keys still have an unknown outcome"));
    }
    findings.extend(shared_orders(outcomes));

    let (mut nodes, mut not_asked) = (Vec::new(), Vec::new());
    let sample = sample(outcomes, most);
    for (target, counts) in read_stock(client, &purchases.drop_id).await.into_iter().enumerate() {
        match counts {
            Err(why) => not_asked.push(why),
            Ok(counts) => {
                let units = acknowledged as u64 * u64::from(purchases.quantity) - expected.returned;
                findings.extend(counts.findings(expected.before, units, expected.is_alone));
                findings.extend(check_node(purchases, target, &sample).await.findings);
                nodes.push(counts);
            }
        }
    }
    if nodes.is_empty() {
        findings.push("no node responded".to_owned());
    }
    let passed = findings.is_empty();
    findings.truncate(FINDINGS_MAX);
    let (keys, refused) = (count(|_| true), count(|outcome| *outcome == Outcome::Refused));
    let (settled_late, keys_checked) = (unresolved - unknown, sample.len());
    Audit { passed, keys, acknowledged, refused, settled_late, unknown, keys_checked, nodes, not_asked, findings }
}

/// Repeats all requests whose outcome is unknown, and returns their number.
async fn settle_unknown(purchases: &Purchases, outcomes: &mut [Vec<Outcome>]) -> usize {
    let settle = async |(number, list): (usize, &mut Vec<Outcome>)| {
        buyer::settle_unknown(Connection::uncounted(&purchases.load, number), purchases, list).await
    };
    join_all(outcomes.iter_mut().enumerate().map(settle)).await.into_iter().sum()
}

/// Every acknowledged key must have an order of its own.
fn shared_orders(outcomes: &[Vec<Outcome>]) -> Option<String> {
    let mut ids = HashSet::new();
    let repeated = outcomes.iter().flatten().filter(|outcome| match outcome {
        Outcome::Acknowledged(id) => !ids.insert(*id),
        _ => false,
    });
    let count = repeated.count();
    (count > 0).then(|| format!("{count} keys were acknowledged with the order of another key"))
}

/// A key, by its connection and sequence number, with the outcome that its buyer received.
#[derive(Debug, Clone, Copy)]
struct CheckedKey {
    connection: usize,
    sequence: usize,
    outcome: Outcome,
}

/// The result of the checks at one node.
#[derive(Debug, Default)]
struct CheckResult {
    findings: Vec<String>,
    checked: usize,
}

/// Selects at most `most` keys (0 is all), evenly distributed.
fn sample(outcomes: &[Vec<Outcome>], most: usize) -> Vec<CheckedKey> {
    let all = outcomes.iter().enumerate().flat_map(|(connection, list)| {
        list.iter().enumerate().map(move |(sequence, outcome)| CheckedKey { connection, sequence, outcome: *outcome })
    });
    let total: usize = outcomes.iter().map(Vec::len).sum();
    let step = if most == 0 { 1 } else { total.div_ceil(most).max(1) };
    all.filter(|checked| checked.outcome != Outcome::Unknown).step_by(step).collect()
}

/// Looks up all `keys` at one node.
async fn check_node(purchases: &Purchases, target: usize, keys: &[CheckedKey]) -> CheckResult {
    let each = keys.len().div_ceil(CONCURRENCY).max(1);
    let parts = join_all(keys.chunks(each).map(|part| check_keys(purchases, target, part))).await;
    parts.into_iter().fold(CheckResult::default(), |mut all, part| {
        all.findings.extend(part.findings);
        all.checked += part.checked;
        all
    })
}

async fn check_keys(purchases: &Purchases, target: usize, keys: &[CheckedKey]) -> CheckResult {
    let load = &purchases.load;
    let (mut result, mut client, mut request) = (CheckResult::default(), None, Vec::new());
    for checked in keys {
        keys::write_lookup(&mut request, purchases, target, checked.connection, checked.sequence);
        let order = find_order(load, target, &mut client, &request).await;
        let node = &load.targets[target].authority;
        let key = || purchases.keys.text(checked.connection, checked.sequence);
        match (checked.outcome, order) {
            (_, Err(why)) => result.findings.push(format!("{node}: key {} cannot be looked up: {why}", key())),
            (Outcome::Acknowledged(id), Ok(Some(order))) if digest(order.id.as_bytes()) != id => {
                result.findings.push(format!("{node}: key {} has another order, {}", key(), order.id));
            }
            (Outcome::Acknowledged(_), Ok(None)) => {
                result.findings.push(format!("{node}: the acknowledged order of key {} is lost", key()));
            }
            (Outcome::Refused, Ok(Some(order))) => {
                result.findings.push(format!("{node}: key {} was refused and has an order, {}", key(), order.id));
            }
            _ => {}
        }
        result.checked += 1;
    }
    result
}

/// The order that a node has for a key, if any.
async fn find_order(
    load: &Load,
    target: usize,
    client: &mut Option<HttpClient>,
    request: &[u8],
) -> Result<Option<Order>, String> {
    let mut why = String::new();
    for attempt in 0..ATTEMPTS {
        if attempt > 0 {
            tokio::time::sleep(Duration::from_millis(50) * attempt).await;
        }
        if client.is_none() {
            match HttpClient::connect(load.targets[target].address, load.timeout).await {
                Ok(open) => *client = Some(open),
                Err(error) => {
                    why = error.to_string();
                    continue;
                }
            }
        }
        let open = client.as_mut().expect("connected above");
        let (found, closes) = match open.send(request).await {
            Ok(reply) => match reply.status {
                200 => (
                    Some(serde_json::from_slice(reply.body).map(Some).map_err(|error| error.to_string())),
                    reply.closes,
                ),
                // 409: the purchase with this key was refused.
                404 | 409 => (Some(Ok(None)), reply.closes),
                status => {
                    why = format!("status {status}");
                    (None, reply.closes)
                }
            },
            Err(error) => {
                why = format!("{error:?}");
                (None, true)
            }
        };
        if closes {
            *client = None;
        }
        if let Some(found) = found {
            return found;
        }
    }
    Err(why)
}

/// The stock counts of a drop at one node, over all variants.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct StockCounts {
    pub endpoint: String,
    pub stock: u64,
    pub available: u64,
    pub held: u64,
    pub sold: u64,
}

impl StockCounts {
    fn new(endpoint: String, drop: &Drop) -> Self {
        let sum = |count: fn(&Item) -> u64| drop.items.iter().map(count).sum();
        StockCounts {
            endpoint,
            stock: sum(|item| item.stock),
            available: sum(|item| item.available),
            held: sum(|item| item.held),
            sold: sum(|item| item.sold),
        }
    }

    fn taken(&self) -> u64 {
        self.held + self.sold
    }

    /// Errors in the counts: `added` units were bought since `before`, and `alone` says that there were no other buyers.
    fn findings(&self, before: u64, added: u64, alone: bool) -> Vec<String> {
        let StockCounts { endpoint, stock, available, held, sold } = self;
        let mut findings = Vec::new();
        if available + held + sold != *stock {
            findings.push(format!("{endpoint}: {available} available + {held} held + {sold} sold is not {stock}"));
        }
        if self.taken() > *stock {
            findings.push(format!("{endpoint}: oversold: {held} held + {sold} sold of {stock}"));
        }
        let expected = before + added;
        if self.taken() < expected || (alone && self.taken() > expected) {
            let counted = format!("{held} held + {sold} sold");
            findings.push(format!("{endpoint}: {counted}, but {expected} units were acknowledged"));
        }
        findings
    }
}

/// Units held and sold before the run; none in a drop that was created for it.
pub async fn units_taken(context: &Context, setup: &Setup) -> Result<u64, CommandError> {
    if setup.is_own {
        return Ok(0);
    }
    let drop = context
        .client
        .call(op::ReadDrop::new(&setup.drop_id).with_query(ReadDrop::new(Some(Consistency::Linearizable))))
        .await;
    let drop = drop.context(format!("the drop {} cannot be read", setup.drop_id))?;
    Ok(StockCounts::new(String::new(), &drop).taken())
}

/// The counts of each node after the run, or why it did not respond.
async fn read_stock(client: &Client, drop_id: &str) -> Vec<Result<StockCounts, String>> {
    // Do not wait long for a node that was killed on purpose.
    let client = client.with_policy(Policy { attempts: 4, ..Policy::default() });
    let read = async |endpoint: &Endpoint| {
        let answer = client
            .at(endpoint)
            .call(op::ReadDrop::new(drop_id).with_query(ReadDrop::new(Some(Consistency::Linearizable))))
            .await;
        answer.map(|drop| StockCounts::new(endpoint.to_string(), &drop)).map_err(|error| format!("{endpoint}: {error}"))
    };
    join_all(client.endpoints().iter().map(read)).await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_order_shared_by_two_keys_is_found() {
        let good = vec![vec![Outcome::Acknowledged(1), Outcome::Refused], vec![Outcome::Acknowledged(2)]];
        assert_eq!(shared_orders(&good), None);
        let bad = vec![vec![Outcome::Acknowledged(1), Outcome::Refused], vec![Outcome::Acknowledged(1)]];
        assert!(shared_orders(&bad).is_some());
    }

    #[test]
    fn a_sample_is_spread_over_all_keys_and_leaves_out_the_unknown() {
        let outcomes = vec![vec![Outcome::Refused; 600], vec![Outcome::Unknown; 10], vec![Outcome::Refused; 400]];
        let all = sample(&outcomes, 0);
        assert_eq!(all.len(), 1_000);
        let some = sample(&outcomes, 100);
        assert!((80..=100).contains(&some.len()), "{}", some.len());
        assert!(
            some.iter().any(|checked| checked.connection == 2) && some.iter().all(|checked| checked.connection != 1)
        );
    }

    fn counts(stock: u64, available: u64, held: u64, sold: u64) -> StockCounts {
        StockCounts { endpoint: "node".to_owned(), stock, available, held, sold }
    }

    #[test]
    fn exact_counts_have_no_findings() {
        assert_eq!(counts(10, 3, 5, 2).findings(0, 7, true), Vec::<String>::new());
        assert_eq!(counts(10, 3, 5, 2).findings(4, 3, true), Vec::<String>::new());
        assert_eq!(counts(10, 2, 6, 2).findings(0, 7, false), Vec::<String>::new(), "another buyer bought one");
    }

    #[test]
    fn wrong_counts_are_found() {
        assert_eq!(counts(10, 0, 11, 0).findings(0, 11, true).len(), 2, "oversold, and the counts do not add up");
        assert_eq!(counts(10, 4, 4, 2).findings(0, 7, true).len(), 1, "an acknowledged order is lost");
        assert_eq!(counts(10, 2, 6, 2).findings(0, 7, true).len(), 1, "one unit too many");
        assert_eq!(counts(10, 4, 4, 2).findings(0, 7, false).len(), 1, "an acknowledged order is lost");
    }
}
