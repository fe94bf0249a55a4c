//! Invariants that must hold under all faults. Each has a name for reports.

use std::collections::BTreeMap;

use livedrop_domain::books::payments;
use livedrop_domain::checking::invariants;
use livedrop_domain::machine::event_log;
use livedrop_domain::people::accounts;
use livedrop_domain::selling::orders;
use livedrop_domain::selling::orders::Status;
use livedrop_domain::{MINUTE_MS, OrderId, Rejection, idempotency_record as decided_by};
use livedrop_payments::gateway::IntentState;
use livedrop_store::ReadView;

use crate::clients::Clients;
use crate::draw;
use crate::faulty_gateway::GatewayLedger;
use crate::marketplace;
use crate::node::{Node, wall_clock_ms};
use crate::redirects;
use crate::request::DecidedRequest;
use crate::room;

/// A violated invariant with details.
#[derive(Debug, Clone)]
pub struct Violation {
    pub invariant: &'static str,
    pub details: String,
}

impl std::fmt::Display for Violation {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}: {}", self.invariant, self.details)
    }
}

impl std::error::Error for Violation {}

pub fn violation<T>(invariant: &'static str, details: impl std::fmt::Display) -> Result<T, Violation> {
    Err(Violation { invariant, details: details.to_string() })
}

/// What is remembered between the steps.
#[derive(Default)]
pub struct Invariants {
    /// The hash of the state after each entry with commands, by the first node that applied it.
    hashes: BTreeMap<u64, [u8; 32]>,
    /// The latest term of each node.
    terms: BTreeMap<u64, u64>,
    last_full_check: u64,
    decided_checked: usize,
    reads_checked: usize,
}

/// Entries between two checks of the whole state.
const FULL_CHECK_EVERY: u64 = 100;

impl Invariants {
    /// Checks that a node's term never decreases. Called often, because a brief violation would be missed otherwise.
    ///
    /// Two leaders in one term are allowed: openraft orders leaders by term and node id, and the greater one wins.
    pub fn check_vote(&mut self, node: &Node) -> Result<(), Violation> {
        let Some(running) = node.services() else { return Ok(()) };
        let term = running.consensus.leadership().borrow().term;
        // A node that forgets a term could vote in it again. Term 0 means that the vote is not loaded yet.
        let newest = self.terms.entry(node.id).or_default();
        if term != 0 && term < *newest {
            return violation("no node forgets a term", format_args!("{} was in {newest} and is in {term}", node.id));
        }
        *newest = term.max(*newest);
        Ok(())
    }

    /// Checks a node that has applied entries.
    pub fn check_applied(&mut self, node: &Node) -> Result<(), Violation> {
        if let Some(why) = node.stop_reason() {
            return violation("nodes do not exit by themselves", format_args!("node {}: {why}", node.id));
        }
        let Some((index, hash)) = node.state().or_else(|error| violation("the state can be read", error))? else {
            return Ok(());
        };
        let known = *self.hashes.entry(index).or_insert(hash);
        if known != hash {
            return violation("equal state at one index", format_args!("node {} has another one at {index}", node.id));
        }
        if index >= self.last_full_check + FULL_CHECK_EVERY {
            self.last_full_check = index;
            check_state(node)?;
        }
        Ok(())
    }

    /// Checks the responses since the last call.
    pub fn check_responses(&mut self, clients: &Clients) -> Result<(), Violation> {
        for (floor, seen) in &clients.reads[self.reads_checked..] {
            if seen < floor {
                return violation(
                    "reads see what was acknowledged",
                    format_args!("index {floor} was acknowledged, but the read reflects {seen}"),
                );
            }
        }
        self.reads_checked = clients.reads.len();
        let decided = &clients.decided;
        for one in &decided[self.decided_checked..] {
            if one.outcome.index <= one.min_index {
                let details = format_args!(
                    "sent after index {} was acknowledged, but decided at {}",
                    one.min_index, one.outcome.index
                );
                return violation("what is asked later is decided later", details);
            }
            // Each client uses its address for one account at a time.
            if one.outcome.result == Err(Rejection::Accounts(accounts::Rejection::EmailTaken)) {
                return violation("the address of a closed account is free", one.idempotency.account);
            }
        }
        self.decided_checked = decided.len();
        Ok(())
    }
}

/// Checks that the time of entries is no further ahead than fast clocks can explain.
pub fn check_time(node: &Node, now: u64) -> Result<(), Violation> {
    let Some(reader) = node.reader() else { return Ok(()) };
    let meta = reader.try_read(|view| event_log::meta(view));
    let ahead_ms =
        meta.or_else(|error| violation("the state can be read", error))?.clock.0.saturating_sub(wall_clock_ms(now));
    if ahead_ms > MINUTE_MS {
        return violation("one clock does not move the time", format_args!("node {}: {ahead_ms} ms ahead", node.id));
    }
    Ok(())
}

/// Checks the whole state of a node.
pub fn check_state(node: &Node) -> Result<(), Violation> {
    let Some(reader) = node.reader() else { return Ok(()) };
    let held =
        reader.read(|view| invariants::check(view)).or_else(|error| violation("the state can be read", error))?;
    held.or_else(|error| violation("units, limits and money add up", error))
}

/// Checks the final state, after all faults have ended and all requests are completed, against the responses.
pub fn check_final_state(node: &Node, clients: &Clients, ledger: &GatewayLedger) -> Result<(), Violation> {
    check_state(node)?;
    let Some(reader) = node.reader() else { return violation("nodes come back", node.id) };
    let settled = reader.read(|view| {
        check_decided(view, &clients.decided)?;
        for key in &clients.refused {
            match decided_by(view, key.account, &key.key_hash) {
                Ok(None) => {}
                other => return violation("what was refused never happens", format_args!("{other:?}")),
            }
        }
        draw::check(view, &clients.decided)?;
        room::check(view, &clients.decided)?;
        check_payments(view, ledger)?;
        if clients.is_marketplace { marketplace::check(view, ledger) } else { Ok(()) }
    });
    settled.or_else(|error| violation("the state can be read", error))?
}

/// Every response matches the stored outcome of its key.
fn check_decided(view: &ReadView<'_>, decided: &[DecidedRequest]) -> Result<(), Violation> {
    for one in decided {
        let key = &one.idempotency;
        let known =
            decided_by(view, key.account, &key.key_hash).or_else(|fault| violation("the state can be read", fault))?;
        let is_too_early = one.outcome.result.as_ref().is_err_and(Rejection::is_too_early);
        match known {
            Some(known) if known.outcome.result == one.outcome.result => {}
            // Such a response leaves the key undecided, so another attempt that was still under way may decide it.
            Some(known) if is_too_early && known.outcome.index >= one.outcome.index => {}
            Some(known) => {
                let details = format_args!("reported {:?}, stored {:?}", one.outcome, known.outcome);
                return violation("one outcome for each key", details);
            }
            // The only response without a decision.
            None if is_too_early => {}
            None => return violation("nothing acknowledged is lost", format_args!("{:?}", one.outcome)),
        }
    }
    Ok(())
}

/// Every paid order exists exactly once, and all other payments are refunded.
fn check_payments(view: &ReadView<'_>, ledger: &GatewayLedger) -> Result<(), Violation> {
    let fault = |fault| Violation { invariant: "the state can be read", details: format!("{fault}") };
    if let Some(entry) = redirects::unrefunded(view, ledger).map_err(fault)? {
        return violation("a late approval is refunded", format_args!("{entry:?}"));
    }

    let mut charged: BTreeMap<OrderId, Vec<(u64, u64)>> = BTreeMap::new();
    for entry in ledger.entries().filter(|entry| entry.state == IntentState::Succeeded) {
        if redirects::is_stray(view, entry).map_err(fault)? {
            continue;
        }
        let back = entry.refunds.iter().map(|refund| refund.amount).sum();
        charged.entry(entry.order_id).or_default().push((entry.amount.amount, back));
    }
    for (id, charges) in &charged {
        let order = orders::get(view, *id).map_err(fault)?;
        let Some(order) = order else { return violation("every charge has an order", id) };
        let [(charge, back)] = charges[..] else {
            return violation("no order is charged twice", format_args!("{id}: {charges:?}"));
        };
        let known = payments::get(view, *id).map_err(fault)?.map_or(0, |payment| payment.refunded());
        let right = match order.status {
            Status::Confirmed => charge == order.amount().amount && back == known,
            Status::Refunded => back == charge,
            _ => false,
        };
        if !right {
            let details = format_args!("{id} is {:?}, {charge} was charged and {back} went back", order.status);
            return violation("charged is confirmed or refunded", details);
        }
    }
    for (payment, order) in payments::list(view, None, usize::MAX).map_err(fault)? {
        let costs = payment.gateway == payments::Gateway::Stripe && payment.amount.amount > 0;
        if costs && order.status == Status::Confirmed && !charged.contains_key(&order.id) {
            let details = format_args!("{} is confirmed, and nothing was charged", order.id);
            return violation("charged is confirmed or refunded", details);
        }
    }
    Ok(())
}
