//! Payments with an unreliable gateway and changing leaders: every order reaches a final status, no order is charged
//! twice, and every charge is for a confirmed order or was refunded.
//!
//! `PROPTEST_CASES=20000 cargo nextest run -E 'package(livedrop-domain)' gateway::` searches for longer. A failure prints the minimal
//! failing schedule, and its seed is stored in `tests/gateway/mod.seeds`.

mod fake_gateway;
mod shop;
mod worker;

use std::collections::BTreeSet;

use livedrop_domain::OrderId;
use livedrop_domain::books::payments::{self, Command, Payment};
use livedrop_domain::selling::orders::Status;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;

use crate::gateway::fake_gateway::{Card, Gateway};
use crate::gateway::shop::{HOLD_MS, Shop};
use crate::gateway::worker::Call;
use crate::proptest_config;

const ORDERS: u128 = 8;

/// The next step. Numbers select one of the existing items.
#[derive(Debug, Clone)]
enum Step {
    Place(OrderId),
    Pay(OrderId),
    PayAnotherWay(OrderId),
    /// A buyer gets to the bank without a fault and turns back. Single steps hardly ever come that far.
    LeaveBank(OrderId),
    CancelOrder(OrderId),
    Refund(OrderId, Option<u64>),
    CancelDrop,
    /// The leader makes the calls that a payment requires, possibly repeatedly.
    Call(usize),
    /// The gateway executes a call, and may execute it again later.
    Execute(usize, Card, bool),
    /// A report is committed, and may be committed again.
    Report(usize, bool),
    /// The calls of a payment are made, executed and reported without a fault, so that enough orders get to their refunds.
    Complete(usize, Card),
    /// The leader's call times out, but may still be executed.
    TimeOut(usize),
    /// The leader changes: results that were not reported are lost, calls in flight are not.
    LoseReports,
    Settle(bool),
    AdvanceTime(u64),
}

fn step() -> impl Strategy<Value = Step> {
    let order = || (1..=ORDERS).prop_map(OrderId::from_u128);
    prop_oneof![
        8 => order().prop_map(Step::Place),
        8 => order().prop_map(Step::Pay),
        4 => order().prop_map(Step::PayAnotherWay),
        2 => order().prop_map(Step::LeaveBank),
        2 => order().prop_map(Step::CancelOrder),
        4 => (order(), prop_oneof![Just(None), (1..3_000_u64).prop_map(Some)]).prop_map(|(id, part)| Step::Refund(id, part)),
        1 => prop_oneof![9 => Just(Step::AdvanceTime(0)), 1 => Just(Step::CancelDrop)],
        14 => any::<usize>().prop_map(Step::Call),
        20 => (any::<usize>(), card(), any::<bool>()).prop_map(|(n, card, again)| Step::Execute(n, card, again)),
        16 => (any::<usize>(), any::<bool>()).prop_map(|(n, again)| Step::Report(n, again)),
        8 => (any::<usize>(), card()).prop_map(|(n, card)| Step::Complete(n, card)),
        3 => any::<usize>().prop_map(Step::TimeOut),
        2 => Just(Step::LoseReports),
        2 => any::<bool>().prop_map(Step::Settle),
        3 => prop_oneof![3 => 1..5_000_u64, 1 => HOLD_MS / 2..HOLD_MS].prop_map(Step::AdvanceTime),
    ]
}

fn card() -> impl Strategy<Value = Card> {
    prop_oneof![
        2 => Just(Card::Approves),
        2 => Just(Card::Redirects),
        1 => Just(Card::Declines),
        1 => Just(Card::RequiresAction),
        1 => Just(Card::StaysProcessing),
    ]
}

struct Simulation {
    shop: Shop,
    gateway: Gateway,
    /// All calls by all leaders.
    all_calls: Vec<Call>,
    /// Calls that were not executed yet.
    in_flight: Vec<Call>,
    reports: Vec<Command>,
}

impl Simulation {
    fn new() -> Simulation {
        let (shop, gateway) = (Shop::open(), Gateway::default());
        Simulation { shop, gateway, all_calls: Vec::new(), in_flight: Vec::new(), reports: Vec::new() }
    }

    fn execute(&mut self, step: Step) {
        match step {
            Step::Place(order) => self.shop.place(order),
            Step::Pay(order) => self.shop.pay(order),
            Step::PayAnotherWay(order) => self.shop.pay_another_way(order),
            Step::LeaveBank(order) => self.leave_bank(order),
            Step::CancelOrder(order) => self.shop.cancel(order),
            Step::Refund(order, amount) => self.shop.refund(order, amount),
            Step::CancelDrop => self.shop.cancel_drop(),
            Step::Call(n) => {
                let open = self.shop.payments_with_calls();
                let calls = pick(&open, n).map_or(vec![], worker::next_calls);
                self.all_calls.extend(calls.clone());
                self.in_flight.extend(calls);
            }
            Step::Execute(n, card, again) => {
                let Some(call) = take_one(&mut self.in_flight, n, again) else { return };
                self.reports.push(worker::execute(&call, &mut self.gateway, card));
            }
            Step::Report(n, again) => {
                let Some(report) = take_one(&mut self.reports, n, again) else { return };
                worker::report(&mut self.shop, report);
            }
            Step::Complete(n, card) => {
                if let Some(payment) = pick(&self.shop.payments_with_calls(), n) {
                    self.complete_calls(payment, card);
                }
            }
            Step::TimeOut(n) => {
                let report = pick(&self.in_flight, n).and_then(worker::timed_out);
                report.into_iter().for_each(|report| worker::report(&mut self.shop, report));
            }
            Step::LoseReports => self.reports.clear(),
            Step::Settle(succeeds) => self.gateway.settle(succeeds),
            Step::AdvanceTime(ms) => self.shop.advance_time(ms),
        }
    }

    fn leave_bank(&mut self, order: OrderId) {
        self.shop.pay(order);

        // One round of calls creates the intent, and the next confirms it.
        for _ in 0..2 {
            let Some(payment) = self.shop.payment(order) else { return };
            self.complete_calls(&payment, Card::Redirects);
        }

        self.shop.pay_another_way(order);
    }

    fn complete_calls(&mut self, payment: &Payment, card: Card) {
        for call in worker::next_calls(payment) {
            let report = worker::execute(&call, &mut self.gateway, card);
            self.all_calls.push(call);
            worker::report(&mut self.shop, report);
        }
    }

    /// With a stable leader and a reliable gateway: returns whether all payments are finished.
    fn settle_everything(&mut self, card: Card) -> bool {
        for _ in 0..20 {
            self.shop.advance_time(HOLD_MS);
            self.gateway.settle(card == Card::Approves);
            for payment in self.shop.payments_with_calls() {
                // A refund that is always refused would be retried forever.
                let is_refunding = payment.open_refunds().next().is_some() || payment.has_late_refund();
                self.complete_calls(&payment, if is_refunding { Card::Approves } else { card });
            }
            let is_busy = self.shop.payments_with_calls().iter().any(|it| it.needs_gateway() || it.has_late_refund());
            if !is_busy && !self.gateway.may_approve_late() {
                return true;
            }
        }
        false
    }
}

fn pick<T>(items: &[T], n: usize) -> Option<&T> {
    items.get(n % items.len().max(1))
}

/// Removes and returns an item, or keeps it if it is to be repeated.
fn take_one<T: Clone>(items: &mut Vec<T>, n: usize, again: bool) -> Option<T> {
    let at = n % items.len().max(1);
    let item = items.get(at).cloned()?;
    if !again {
        items.swap_remove(at);
    }
    Some(item)
}

/// Guards against a generator that does not reach all cases.
#[test]
fn generated_schedules_cover_every_final_state() {
    let statuses = ["Cancelled", "Confirmed", "Expired", "Failed", "Refunded"];
    let money =
        ["approved after it was left", "charged too late", "refunded after a failed refund", "refunded in parts"];
    let expected = [&statuses[..], &money].concat();
    let mut runner = TestRunner::deterministic();
    let mut outcomes = BTreeSet::new();
    for round in 0..1_000 {
        let steps = vec(step(), 200).new_tree(&mut runner).expect("no schedule is rejected").current();
        let mut sim = Simulation::new();
        for step in steps {
            sim.execute(step);
        }
        sim.gateway.settle(round % 2 == 1);
        sim.settle_everything(Card::Declines);
        // A buyer who has left a redirect keeps the hold, so that order ends only when the hold does.
        sim.shop.advance_time(HOLD_MS + payments::REDIRECT_MS);

        let payments = payments::list(&sim.shop.machine.view, None, usize::MAX);
        for (payment, order) in payments.expect("in-memory reads do not fail") {
            let charged_late = payment.charged() > 0 && payment.cancel_reason.is_some();
            let in_parts = payment.refunds.len() > 1;
            let in_attempts = payment.refunds.iter().any(|refund| refund.attempt > 1);
            outcomes.extend([format!("{:?}", order.status)]);
            outcomes.extend(charged_late.then(|| "charged too late".to_string()));
            outcomes.extend(payment.late_charges().map(|_| "approved after it was left".to_string()));
            outcomes.extend(in_parts.then(|| "refunded in parts".to_string()));
            outcomes.extend(in_attempts.then(|| "refunded after a failed refund".to_string()));
        }
        if outcomes.len() >= expected.len() {
            break;
        }
    }
    assert_eq!(outcomes.iter().map(String::as_str).collect::<Vec<_>>(), expected);
}

proptest! {
    #![proptest_config(proptest_config())]

    #[test]
    fn no_order_is_charged_twice_and_all_money_is_accounted_for(steps in vec(step(), 0..200), last in card()) {
        let mut sim = Simulation::new();
        for step in steps {
            sim.execute(step);
        }
        prop_assert!(sim.settle_everything(last), "the gateway always has pending calls");
        // Late calls of former leaders change nothing.
        for call in sim.all_calls.clone() {
            let report = worker::execute(&call, &mut sim.gateway, Card::Approves);
            worker::report(&mut sim.shop, report);
        }
        sim.gateway.settle(true);
        sim.shop.advance_time(HOLD_MS + payments::REDIRECT_MS);
        prop_assert_eq!(sim.shop.open_payments(), vec![]);
        for id in (1..=ORDERS).map(OrderId::from_u128) {
            let Some(order) = sim.shop.order(id) else { continue };
            prop_assert!(order.status.is_final(), "{} is {:?}", id, order.status);
            let payment = sim.shop.payment(id);
            let (charged, refunded) = (sim.gateway.charged(id), sim.gateway.refunded(id));
            let late: u64 = payment.iter().flat_map(|it| it.late_charges()).map(|late| late.charged()).sum();
            prop_assert!(sim.gateway.charges(id) <= 1, "{} was charged twice", id);
            prop_assert_eq!(charged, late + payment.as_ref().map_or(0, |payment| payment.charged()));
            prop_assert_eq!(refunded, late + payment.as_ref().map_or(0, |payment| payment.refunded()));
            let confirmed = match order.status {
                Status::Confirmed => order.amount().amount - payment.map_or(0, |payment| payment.refunded()),
                _ => 0,
            };
            prop_assert_eq!(charged, confirmed + refunded);
        }
    }
}
