//! Schedules the open payments. All of them are queued; those that wait for a retry use no capacity, and those above a
//! concurrency limit wait for it, by turns among creators.

use std::collections::{BTreeSet, HashMap};
use std::time::Duration;

use livedrop_domain::OrderId;
use livedrop_domain::books::payments::{Payment, Stage};
use tokio::time::Instant;

use crate::payee::Payee;
use livedrop_consensus::backoff::Backoff;
use livedrop_consensus::turns::Turns;

/// What an open payment waits for. Each kind has its own concurrency limit; charges have priority.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WorkKind {
    /// A charge to complete or to cancel; the units are held until then.
    Charge,
    /// The buyer authenticates at their bank, or the gateway has not settled a payment whose units were released.
    Wait,
    /// A refund.
    Refund,
}

const WORK_KINDS: [WorkKind; 3] = [WorkKind::Charge, WorkKind::Wait, WorkKind::Refund];

impl WorkKind {
    pub fn of(payment: &Payment) -> Self {
        WorkKind::of_stage(payment.stage)
    }

    pub fn of_stage(stage: Stage) -> Self {
        match stage {
            Stage::Charged => WorkKind::Refund,
            Stage::RequiresAction | Stage::Abandoned => WorkKind::Wait,
            _ => WorkKind::Charge,
        }
    }

    /// Concurrency limit.
    fn concurrency_max(self) -> usize {
        match self {
            WorkKind::Charge => 10_000,
            WorkKind::Wait | WorkKind::Refund => 1_000,
        }
    }
}

/// When and how a payment is retried.
#[derive(Debug)]
pub struct Retry {
    pub kind: WorkKind,
    pub delay: Duration,
    /// Computes the next delay.
    pub backoff: Backoff,
}

/// One open payment.
struct QueuedPayment {
    kind: WorkKind,
    /// When it is due; `None` while it is processed.
    due_at: Option<Instant>,
    /// Whether it must be processed again at once.
    requeue: bool,
    /// `None` while it is processed.
    backoff: Option<Backoff>,
    /// It is looked up only when the payment joins the backlog.
    payee: Payee,
}

/// All known open payments.
pub struct PaymentQueue {
    payments: HashMap<OrderId, QueuedPayment>,
    due: [BTreeSet<(Instant, OrderId)>; 3],
    /// The payments that became due while their kind was at its limit.
    backlog: [Turns<Payee, (Instant, OrderId)>; 3],
    in_progress: [usize; 3],
    backoff_max: Duration,
}

impl PaymentQueue {
    /// `backoff_max` is the longest delay between two attempts.
    pub fn new(pause_max: Duration) -> Self {
        PaymentQueue {
            payments: HashMap::new(),
            due: Default::default(),
            backlog: Default::default(),
            in_progress: [0; 3],
            backoff_max: pause_max,
        }
    }

    /// Adds an open payment. One that is known goes on waiting, unless it waits for something else: a node that took a
    /// webhook has reported that the bank said no, and the payment must be cancelled before the buyer can try again.
    pub fn add(&mut self, id: OrderId, kind: WorkKind) {
        if self.payments.get(&id).is_none_or(|known| known.due_at.is_some() && known.kind != kind) {
            self.wake(id, kind);
        }
    }

    /// Makes a payment due now, or again as soon as its current processing ends.
    pub fn wake(&mut self, id: OrderId, kind: WorkKind) {
        match self.payments.get_mut(&id) {
            Some(item) if item.due_at.is_none() => item.requeue = true,
            _ => {
                self.remove(id);
                self.insert(id, kind, Instant::now(), Backoff::new(self.backoff_max));
            }
        }
    }

    /// The next payment that is due and within the concurrency limit.
    pub fn pop_due(&mut self, payee_of: impl Fn(OrderId) -> Payee) -> Option<(OrderId, Retry)> {
        let (kind, id) = WORK_KINDS.into_iter().find_map(|kind| Some((kind, self.pop_of(kind, &payee_of)?)))?;
        self.in_progress[kind as usize] += 1;
        let item = self.payments.get_mut(&id)?;
        item.due_at = None;
        let pause = item.backoff.take().unwrap_or_else(|| Backoff::new(self.backoff_max));
        Some((id, Retry { kind, delay: Duration::ZERO, backoff: pause }))
    }

    fn pop_of(&mut self, kind: WorkKind, payee_of: impl Fn(OrderId) -> Payee) -> Option<OrderId> {
        let now = Instant::now();
        let has_place = self.in_progress[kind as usize] < kind.concurrency_max();
        let due = &mut self.due[kind as usize];
        let backlog = &mut self.backlog[kind as usize];

        while let Some((at, id)) = due.first().copied().filter(|(at, _)| *at <= now) {
            due.pop_first();
            if has_place && backlog.is_empty() {
                return Some(id);
            }

            let payment = self.payments.get_mut(&id)?;
            payment.payee = payee_of(id);
            backlog.push(payment.payee, (at, id));
        }

        if !has_place {
            return None;
        }
        backlog.pop().map(|(_, (_, id))| id)
    }

    /// When the next payment that is within the limit becomes due.
    pub fn next_at(&self) -> Option<Instant> {
        WORK_KINDS.into_iter().filter_map(|kind| self.first_due(kind)).min()
    }

    /// Ends the processing of a payment. It is retried, or removed when it no longer needs the gateway.
    pub fn finish(&mut self, id: OrderId, rest: Option<Retry>) {
        let Some(QueuedPayment { kind, requeue: called, .. }) = self.payments.remove(&id) else { return };
        self.in_progress[kind as usize] -= 1;
        match rest {
            _ if called => self.insert(id, kind, Instant::now(), Backoff::new(self.backoff_max)),
            Some(Retry { kind, delay: time, backoff: pause }) => self.insert(id, kind, Instant::now() + time, pause),
            None => {}
        }
    }

    /// When the first payment of a kind is due, if the limit allows it.
    fn first_due(&self, kind: WorkKind) -> Option<Instant> {
        let has_place = self.in_progress[kind as usize] < kind.concurrency_max();
        self.due[kind as usize].first().filter(|_| has_place).map(|(at, _)| *at)
    }

    fn insert(&mut self, id: OrderId, kind: WorkKind, at: Instant, pause: Backoff) {
        self.due[kind as usize].insert((at, id));
        self.payments
            .insert(id, QueuedPayment { kind, due_at: Some(at), requeue: false, backoff: Some(pause), payee: None });
    }

    /// Removes a payment that is not being processed.
    fn remove(&mut self, id: OrderId) {
        if let Some(QueuedPayment { kind, due_at: Some(at), payee, .. }) = self.payments.remove(&id) {
            self.due[kind as usize].remove(&(at, id));
            self.backlog[kind as usize].remove(payee, (at, id));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ONE_HOUR: Duration = Duration::from_secs(3_600);

    fn id(n: usize) -> OrderId {
        OrderId::from_u128(n as u128)
    }

    fn retry_in(kind: WorkKind, time: Duration) -> Option<Retry> {
        Some(Retry { kind, delay: time, backoff: Backoff::new(ONE_HOUR) })
    }

    #[tokio::test]
    async fn charges_have_priority_and_refunds_their_own_limit() {
        let mut agenda = PaymentQueue::new(ONE_HOUR);
        let refunds = WorkKind::Refund.concurrency_max() + 1;
        (0..refunds).for_each(|n| agenda.add(id(n), WorkKind::Refund));
        agenda.add(id(refunds), WorkKind::Charge);
        assert_eq!(agenda.pop_due(|_| None).map(|(id, rest)| (id, rest.kind)), Some((id(refunds), WorkKind::Charge)));
        let taken: Vec<_> = std::iter::from_fn(|| agenda.pop_due(|_| None)).map(|(id, _)| id).collect();
        assert_eq!(taken.len(), refunds - 1, "one waits for a free slot");
        assert_eq!(agenda.next_at(), None);
        agenda.finish(taken[0], retry_in(WorkKind::Refund, ONE_HOUR));
        assert_eq!(agenda.pop_due(|_| None).map(|(id, _)| id), Some(id(refunds - 1)), "it gets the first free slot");
    }

    #[tokio::test]
    async fn a_refund_does_not_wait_for_the_cancelled_drop_of_another_creator() {
        let mut agenda = PaymentQueue::new(ONE_HOUR);
        let last = 2 * WorkKind::Refund.concurrency_max();
        let payee_of = |order: OrderId| Some(livedrop_domain::AccountId::from_u128(u128::from(order == id(last))));
        (0..=last).for_each(|n| agenda.add(id(n), WorkKind::Refund));
        while agenda.pop_due(payee_of).is_some() {}

        agenda.finish(id(0), None);
        agenda.finish(id(1), None);
        let next: Vec<_> = std::iter::from_fn(|| agenda.pop_due(payee_of)).map(|(id, _)| id).collect();
        assert_eq!(next, [id(last / 2), id(last)]);
    }

    #[tokio::test]
    async fn a_woken_payment_is_due_now_or_again_after_its_current_processing() {
        let mut agenda = PaymentQueue::new(ONE_HOUR);
        agenda.wake(id(1), WorkKind::Charge);
        assert!(agenda.pop_due(|_| None).is_some());
        agenda.wake(id(1), WorkKind::Charge);
        agenda.add(id(1), WorkKind::Charge);
        assert!(agenda.pop_due(|_| None).is_none(), "an order is processed by one task only");
        agenda.finish(id(1), None);
        assert!(agenda.pop_due(|_| None).is_some(), "an event arrived meanwhile");
        agenda.finish(id(1), retry_in(WorkKind::Wait, ONE_HOUR));
        agenda.add(id(1), WorkKind::Wait);
        assert!(agenda.pop_due(|_| None).is_none(), "it rests");
        agenda.add(id(1), WorkKind::Charge);
        assert!(agenda.pop_due(|_| None).is_some(), "a webhook has reported that there is something to do");
        agenda.finish(id(1), retry_in(WorkKind::Wait, ONE_HOUR));
        agenda.wake(id(1), WorkKind::Charge);
        assert!(agenda.pop_due(|_| None).is_some());
        agenda.finish(id(1), None);
        assert!(agenda.pop_due(|_| None).is_none() && agenda.next_at().is_none());
    }
}
