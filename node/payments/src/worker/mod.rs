//! The leader's payment worker. It processes all open payments; those that hold units come first.
//!
//! ```text
//!  committed event: payment is due ─┐
//!  periodic scan of open payments ──┴─► queue ─► task: call the gateway (steps.rs) ─► report the result ─► next step …
//!                                         ▲                                                                │
//!                                         └─────────────────────── retry later ◄───────────────────────────┘
//! ```
//!
//! A deposed leader uses the same idempotency keys as its successor, and what it reports is rejected as stale. There is
//! no local state to recover: a new leader reads the open payments from the replicated state.

mod accounts;
mod capabilities;
mod left;
mod reconcile;
mod stalls;

use std::collections::{BTreeSet, HashMap, HashSet};
use std::pin::pin;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures_util::future::BoxFuture;
use livedrop_domain::books::payments::{self, Command, Event as PaymentEvent, GatewayMode, Obstacle, Payment, Stage};
use livedrop_domain::selling::{drops, orders};
use livedrop_domain::{Event, OrderId, Rejection, Reply, Request, Timestamp, View};
use livedrop_serializers::order_json::named_lines;
use livedrop_store::{EventGroup, EventReceiver, Reader};
use livedrop_telemetry::Meter;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::{Notify, watch};
use tokio::task::{Id, JoinSet, yield_now};
use tokio::time::{Instant, sleep_until, timeout};
use tokio_util::sync::CancellationToken;
use tracing::{Instrument, Span};

use super::gateway::{Gateway, Goods};
use super::payee::{self, Payee};
use super::queue::{PaymentQueue, Retry, WorkKind};
use super::steps::{self, Step};
use super::{Gateways, instrument, metrics};
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::backoff::Backoff;
use livedrop_consensus::clock::sleep_until_due;
use livedrop_consensus::raft::{Leadership, run_leader_term};
use livedrop_consensus::turns::{Permit, Permits};

/// Interval between scans for open payments that were missed.
const SCAN_INTERVAL: Duration = Duration::from_secs(2);
/// The pause after a scan is at least this many times its duration.
const SCAN_REST_FACTOR: u32 = 20;
/// Open payments per read.
const SCAN_PAGE: usize = 500;
/// How often a payment is retried whose gateway is not configured here.
const UNCONFIGURED_RETRY: Duration = Duration::from_secs(60);
/// How often a payment is retried while this node has a test key in a shop that takes real money.
const TEST_KEY_RETRY: Duration = Duration::from_secs(1);
/// Refunds may use one in this many of the concurrent calls, and new charges all. Waiting payments get as many as
/// refunds on top, and charges that are resumed as many as new ones.
const OTHER_CALLS_SHARE: usize = 4;
/// While webhooks report what buyers have done, polling delays are multiplied by this.
const WEBHOOK_BACKOFF_FACTOR: u32 = 8;
/// The shortest such delay while charges queue, because polls would use up Stripe's rate limit.
const RUSH_POLL_DELAY: Duration = Duration::from_secs(30);
/// How often a payment that is queued for a poll is checked for a result that a webhook has brought.
const QUEUED_POLL_CHECK: Duration = Duration::from_secs(1);

/// Limits of the payment worker.
#[derive(Debug, Clone)]
pub struct WorkerLimits {
    /// Concurrent gateway calls.
    pub concurrent_calls: usize,
    /// The longest delay between two attempts.
    pub backoff_max: Duration,
}

/// Processes open payments while this node leads.
pub struct PaymentWorker {
    backend: Arc<dyn Backend>,
    gateways: Gateways,
    call_permits: Permits<Payee>,
    /// For charges that have begun, and are continued or cancelled after a pause.
    resume_permits: Permits<Payee>,
    wait_permits: Permits<Payee>,
    refund_permits: Permits<Payee>,
    backoff_max: Duration,
    /// Whether webhooks seem to arrive, so that polling can be rare.
    webhooks_arrive: AtomicBool,
    /// The payments that the gateway did not know when it was asked last.
    not_found: Mutex<HashSet<OrderId>>,
    /// The payments that wait for funds in a creator's account, or for access to it.
    waiting_for_seller: Mutex<HashSet<OrderId>>,
    /// Creators' accounts whose status is read next, because the gateway has refused a payment.
    suspects: Mutex<BTreeSet<String>>,
    /// The stalled payments that were polled early, which is done once.
    hurried: Mutex<HashSet<OrderId>>,
    /// Notified when the shop's own account has refused a payment that lists more than cards.
    list_refused: Notify,
    started: Instant,
}

/// The queue and the running tasks.
struct InFlight {
    queue: PaymentQueue,
    tasks: JoinSet<Option<Retry>>,
    order_of_task: HashMap<Id, OrderId>,
}

/// A scan of all open payments, page by page.
struct OpenPaymentsScan {
    began: Instant,
    after: Option<OrderId>,
    open: usize,
    not_found: usize,
    /// Since when the oldest has waited, of those that the gateway knows.
    oldest: Option<Timestamp>,
}

impl PaymentWorker {
    pub fn new(backend: Arc<dyn Backend>, gateways: Gateways, limits: &WorkerLimits) -> Arc<Self> {
        let semaphore = || Permits::new(limits.concurrent_calls.div_ceil(OTHER_CALLS_SHARE));
        Arc::new(PaymentWorker {
            backend,
            gateways,
            call_permits: Permits::new(limits.concurrent_calls),
            resume_permits: Permits::new(limits.concurrent_calls),
            wait_permits: semaphore(),
            refund_permits: semaphore(),
            backoff_max: limits.backoff_max,
            webhooks_arrive: AtomicBool::new(false),
            not_found: Mutex::default(),
            waiting_for_seller: Mutex::default(),
            suspects: Mutex::default(),
            hurried: Mutex::default(),
            list_refused: Notify::new(),
            started: Instant::now(),
        })
    }

    /// Runs whenever this node leads, until stopped.
    pub fn run(
        self: Arc<Self>,
        mut leadership: watch::Receiver<Leadership>,
        reader: Reader,
        stop: CancellationToken,
    ) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let work = || async {
                tokio::select! {
                    () = self.clone().run_as_leader(reader.subscribe_to(EventGroup::Payments).into()) => {}
                    () = self.run_reconciler() => {}
                    () = self.reconcile_accounts() => {}
                    () = self.watch_accounts() => {}
                    () = self.watch_capabilities() => {}
                    () = self.watch_left() => {}
                }
            };
            while run_leader_term(&mut leadership, &stop, work()).await {
                metrics::set_open(0, 0, None);
                self.waiting_for_seller().clear();
                self.hurried().clear();
                metrics::set_waiting_for_seller(0);
            }
        })
    }

    async fn run_as_leader(self: Arc<Self>, mut events: EventReceiver) {
        let mut backoff = Backoff::new(self.backoff_max);
        // The gateway is only called after this node has applied everything that earlier leaders reported.
        while self.backend.linearizable().await.is_err() {
            backoff.wait().await;
        }
        let queue = PaymentQueue::new(self.backoff_max);
        let mut in_flight = InFlight { queue, tasks: JoinSet::new(), order_of_task: HashMap::new() };
        let (mut scan, mut next_scan_at, mut missed_events) = (None, Instant::now(), false);
        loop {
            if missed_events && scan.is_none() {
                (scan, missed_events) = (Some(OpenPaymentsScan::start()), false);
            }
            while let Some((order_id, rest)) = in_flight.queue.pop_due(|order_id| self.payee_of(order_id)) {
                let worker = self.clone();
                let task =
                    in_flight.tasks.spawn(async move { worker.process(order_id, rest).await }.metered_as_caller());
                in_flight.order_of_task.insert(task.id(), order_id);
            }
            let due = in_flight.queue.next_at();
            tokio::select! {
                () = sleep_until(next_scan_at), if scan.is_none() => scan = Some(OpenPaymentsScan::start()),
                // Yields between two pages to other tasks on this thread.
                () = yield_now(), if scan.is_some() => {
                    scan = scan.take().and_then(|search| self.scan_next_page(search, &mut in_flight.queue, &mut next_scan_at));
                }
                next = events.recv() => match next {
                    Ok(committed) if committed.resync => missed_events = true,
                    Ok(committed) => {
                        for event in &committed.events {
                            if let Event::Payments(PaymentEvent::Due { order_id }) = event {
                                self.wake(&mut in_flight.queue, *order_id);
                            }
                        }
                    }
                    Err(RecvError::Lagged(_)) => missed_events = true,
                    Err(RecvError::Closed) => return,
                },
                Some(ended) = in_flight.tasks.join_next_with_id() => {
                    let (id, rest) = ended.unwrap_or_else(|error| (error.id(), None));
                    if let Some(order_id) = in_flight.order_of_task.remove(&id) {
                        in_flight.queue.finish(order_id, rest);
                    }
                }
                () = sleep_until_due(due) => {}
            }
        }
    }

    /// Reads the next page. Returns `None` after the last one, and sets when to scan again.
    fn scan_next_page(
        &self,
        scan: OpenPaymentsScan,
        queue: &mut PaymentQueue,
        next_at: &mut Instant,
    ) -> Option<OpenPaymentsScan> {
        let OpenPaymentsScan { began, after, open, not_found, oldest } = scan;
        *next_at = Instant::now() + SCAN_INTERVAL.max(began.elapsed() * SCAN_REST_FACTOR);
        let page = match read_state(&*self.backend, |view| payments::open(view, after, SCAN_PAGE)) {
            Ok(seen) => seen.value,
            Err(fault) => {
                tracing::error!(%fault, "open payments could not be read");
                return None;
            }
        };
        for payment in &page {
            if self.must_hurry(payment) {
                queue.wake(payment.order_id, WorkKind::of(payment));
            } else {
                queue.add(payment.order_id, WorkKind::of(payment));
            }
        }
        let open = open + page.len();
        let (missing, known): (Vec<_>, Vec<_>) = {
            let not_found = self.not_found();
            page.iter().partition(|payment| not_found.contains(&payment.order_id))
        };
        let not_found = not_found + missing.len();
        // The gateway may refuse for good to refund what a lost dispute has left.
        let known = known.into_iter().filter(|payment| payment.dispute != Some(payments::Dispute::Lost));
        // Operators cannot speed up what waits for a creator.
        let waiting_for_seller = self.waiting_for_seller();
        let known = known.filter(|payment| !waiting_for_seller.contains(&payment.order_id));
        let oldest = known.filter_map(waits_since).chain(oldest).min();
        match page.last() {
            Some(last) if page.len() == SCAN_PAGE => {
                Some(OpenPaymentsScan { began, after: Some(last.order_id), open, not_found, oldest })
            }
            _ => {
                metrics::set_waiting_for_seller(waiting_for_seller.len());
                metrics::set_open(open, not_found, oldest.map(|at| self.backend.now().0.saturating_sub(at.0)));
                None
            }
        }
    }

    fn not_found(&self) -> MutexGuard<'_, HashSet<OrderId>> {
        self.not_found.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn waiting_for_seller(&self) -> MutexGuard<'_, HashSet<OrderId>> {
        self.waiting_for_seller.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Remembers whether the gateway knows a payment. One that it does not know is named in the log once.
    fn note_found(&self, payment: &Payment, is_found: bool) {
        let order_id = payment.order_id;
        if is_found {
            self.not_found().remove(&order_id);
        } else if self.not_found().insert(order_id) {
            tracing::error!(
                %order_id,
                intent_id = payment.intent_id.as_deref(),
                "the gateway does not know this payment, which may have been charged under another key"
            );
        }
    }

    /// The gateway has something to do for an order.
    fn wake(&self, queue: &mut PaymentQueue, order_id: OrderId) {
        if let Some(payment) = self.read_payment(order_id).filter(Payment::needs_gateway) {
            queue.wake(order_id, WorkKind::of(&payment));
        }
    }

    /// Processes a payment until it has to wait. Returns `None` when it no longer needs the gateway.
    async fn process(&self, order_id: OrderId, Retry { kind: before, backoff: mut pause, .. }: Retry) -> Option<Retry> {
        let mut latest: Option<Payment> = None;
        // Kept from one call to the next. In a rush, the first payment would otherwise be confirmed after the last one
        // is created, and its hold would be over.
        let mut turn: Option<(WorkKind, _)> = None;
        loop {
            let just_reported = latest.is_some();
            let payment = latest.take().or_else(|| self.read_payment(order_id))?;
            let kind = WorkKind::of(&payment);
            if !just_reported && before == WorkKind::Wait && payment.stage == Stage::Charged {
                // Another node has reported it, informed by a webhook.
                self.webhooks_arrive.store(true, Ordering::Relaxed);
            }
            if !payment.needs_gateway() {
                self.waiting_for_seller().remove(&order_id);
                self.not_found().remove(&order_id);
                self.hurried().remove(&order_id);
                return None;
            }
            let Some(gateway) = self.gateways.for_payment(&payment) else {
                tracing::error!(%order_id, gateway = ?payment.gateway, "the gateway of this payment is not configured");
                self.report_stall(&payment, Obstacle::NoAnswer).await;
                return Some(Retry { kind, delay: UNCONFIGURED_RETRY, backoff: pause });
            };
            // The sandbox is part of the cluster, which has its own limits, and it can be slow on purpose.
            let needs_turn = payment.gateway == payments::Gateway::Stripe;
            let payee = if needs_turn { self.payee_of(order_id) } else { None };
            if needs_turn && turn.as_ref().is_none_or(|(of, _)| *of != kind) {
                // The old one ends first: others may wait for it, and have what is needed here.
                drop(turn.take());
                let Some(permits) = self.wait_for_turn_unless_settled(&payment, payee).await else { continue };
                turn = Some((kind, permits));
                // That may have taken minutes, and a buyer who has cancelled meanwhile must not be charged.
                let is_newer = |seen: Payment| seen.version >= payment.version && seen != payment;
                if self.read_payment(order_id).is_some_and(is_newer) {
                    continue;
                }
            }
            if payment.gateway == payments::Gateway::Stripe && self.has_test_key_in_live_shop() {
                return Some(Retry { kind, delay: TEST_KEY_RETRY, backoff: pause });
            }
            // The span puts what Stripe says into the trace of this order.
            let span = if needs_turn { tracing::error_span!("payment", %order_id) } else { Span::none() };
            let calls = async {
                match payment.stage {
                    Stage::Creating => self.create(&*gateway, &payment).await,
                    _ => steps::next_step(&*gateway, &payment, just_reported).await,
                }
            };
            let step = payee::on_behalf_of(payee, calls).instrument(span).await;
            self.note_found(&payment, !matches!(step, Step::NotFound(_)));
            let wait = self.after_direct_step(&payment, &step).await;
            match wait {
                Some(_) => self.waiting_for_seller().insert(order_id),
                None => self.waiting_for_seller().remove(&order_id),
            };
            let mut at_least = wait.unwrap_or_default();
            // A payment that holds units is ended by its hold.
            if matches!(payment.stage, Stage::Charged | Stage::Abandoned)
                && let Some(obstacle) = stalls::obstacle_of(&step)
            {
                self.report_stall(&payment, obstacle).await;
                if self.read_payment(order_id).is_some_and(|payment| !payment.needs_gateway()) {
                    continue;
                }
                at_least = at_least.max(self.stall_delay(&payment, obstacle));
            }
            match step {
                Step::Done => return None,
                Step::Report(command) => {
                    if !just_reported && payment.stage == Stage::RequiresAction {
                        // Polling has found it, not a webhook.
                        self.webhooks_arrive.store(false, Ordering::Relaxed);
                    }
                    latest = self.report(order_id, command).await;
                }
                Step::ReportAndWait(command, time) => {
                    at_least = at_least.max(time);
                    drop(self.report(order_id, command).await);
                }
                Step::Retry | Step::AccountRefused | Step::RefundPending => {}
                Step::RetryAfter(time) | Step::NotFound(time) => at_least = time,
            }
            if latest.is_none() {
                let is_reported = kind == WorkKind::Wait && self.webhooks_arrive.load(Ordering::Relaxed);
                if is_reported && self.call_permits.available() == 0 {
                    at_least = at_least.max(RUSH_POLL_DELAY);
                }
                let backoff_factor = if is_reported { WEBHOOK_BACKOFF_FACTOR } else { 1 };
                let time = (pause.next_delay() * backoff_factor).max(at_least);
                return Some(Retry { kind, delay: time, backoff: pause });
            }
            pause.reset();
        }
    }

    /// Creates a payment at the gateway, with a note of what it is for.
    async fn create(&self, gateway: &dyn Gateway, payment: &Payment) -> Step {
        let read = |view: &dyn View| {
            let Some(order) = orders::get(view, payment.order_id)? else { return Ok(None) };
            let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(None) };
            let lines = named_lines(view, &order, &drop)?.iter().map(|line| (line.quantity, line.name())).collect();
            Ok(Some(Goods { drop_id: drop.id, lines }))
        };
        let goods = match payment.gateway {
            payments::Gateway::Sandbox => None,
            // Another task stops the node when the state cannot be read.
            payments::Gateway::Stripe => read_state(&*self.backend, read).ok().and_then(|seen| seen.value),
        };
        if !instrument::is_due(payment) {
            return steps::create(gateway, payment, goods.as_ref()).await;
        }

        let step = instrument::create(&*self.backend, gateway, payment, goods.as_ref()).await;
        if let Step::Report(Command::Report(report)) = &step
            && matches!(report.result, payments::Outcome::Refused { .. })
            && payment.offered() != payments::Methods::CARDS
            && payment.account().is_none()
        {
            self.list_refused.notify_one();
        }
        step
    }

    /// Whether a charge by this node would accept test cards for real goods. True if the state cannot be read.
    fn has_test_key_in_live_shop(&self) -> bool {
        self.gateways.key_mode == GatewayMode::StripeTest
            && !read_state(&*self.backend, payments::shop_gateway)
                .is_ok_and(|seen| seen.value.is_none_or(|shop| shop.mode != GatewayMode::StripeLive))
    }

    /// Returns `None` if a webhook makes the poll needless that a payment is queued for. A buyer whose bank has said no
    /// would otherwise wait for the polls of all others.
    async fn wait_for_turn_unless_settled(
        &self,
        payment: &Payment,
        payee: Payee,
    ) -> Option<[Option<Permit<Payee>>; 2]> {
        let mut turn = pin!(self.wait_for_turn(payment.stage, payee));
        if payment.stage != Stage::RequiresAction {
            return Some(turn.await);
        }
        loop {
            if let Ok(permits) = timeout(QUEUED_POLL_CHECK, &mut turn).await {
                return Some(permits);
            }
            let is_settled = |seen: Payment| seen.version >= payment.version && seen.stage != payment.stage;
            if self.read_payment(payment.order_id).is_some_and(is_settled) {
                return None;
            }
        }
    }

    /// Waits until Stripe may be called for such a payment, and as long as the result is held.
    async fn wait_for_turn(&self, stage: Stage, payee: Payee) -> [Option<Permit<Payee>>; 2] {
        let of_kind = match WorkKind::of_stage(stage) {
            WorkKind::Charge if stage == Stage::Creating => None,
            // A buyer whose bank has said no must not queue a second time to learn it.
            WorkKind::Charge => return [Some(self.resume_permits.acquire(payee).await), None],
            // A buyer whose bank has charged them must not wait for all who have yet to be charged.
            WorkKind::Wait => return [Some(self.wait_permits.acquire(payee).await), None],
            WorkKind::Refund => Some(self.refund_permits.acquire(payee).await),
        };
        [of_kind, Some(self.call_permits.acquire(payee).await)]
    }

    /// Processes one payment until it no longer needs the gateway, including delays.
    pub async fn process_until_done(&self, order_id: OrderId) {
        let mut rest = Retry { kind: WorkKind::Charge, delay: Duration::ZERO, backoff: Backoff::new(self.backoff_max) };
        while let Some(next) = self.process(order_id, rest).await {
            tokio::time::sleep(next.delay).await;
            rest = next;
        }
    }

    /// The same, but only until its buyer has to act.
    pub async fn process_until_waiting(&self, order_id: OrderId) {
        let mut rest = Retry { kind: WorkKind::Charge, delay: Duration::ZERO, backoff: Backoff::new(self.backoff_max) };
        while let Some(next) = self.process(order_id, rest).await {
            if self.read_payment(order_id).is_some_and(|payment| payment.stage == Stage::RequiresAction) {
                return;
            }
            tokio::time::sleep(next.delay).await;
            rest = next;
        }
    }

    /// Proposes the result and returns the updated payment; `None` when the proposal failed or was stale.
    async fn report(&self, order_id: OrderId, command: Command) -> Option<Payment> {
        metrics::count_report(&command);
        let request = Request::new(format!("pay-{order_id}"), command);
        match self.backend.propose(request).await.map(|seen| seen.result) {
            Ok(Ok(Reply::Payments(payments::Reply::Changed(_, payment)))) => Some(*payment),
            Ok(Err(Rejection::Payments(payments::Rejection::Stale { .. }))) => None,
            Ok(reply) => {
                tracing::error!(answer = ?reply, "unexpected reply to a payment result");
                None
            }
            // The payment is read and polled again.
            Err(unanswered) => {
                tracing::debug!(%unanswered, "a payment result could not be committed yet");
                None
            }
        }
    }

    /// Another task stops the node when the state cannot be read.
    fn payee_of(&self, order_id: OrderId) -> Payee {
        read_state(&*self.backend, |view| payee::of_order(view, order_id)).ok()?.value
    }

    fn read_payment(&self, order_id: OrderId) -> Option<Payment> {
        match read_state(&*self.backend, |view| payments::get(view, order_id)) {
            Ok(seen) => seen.value,
            Err(fault) => {
                tracing::error!(%fault, %order_id, "a payment could not be read");
                None
            }
        }
    }
}

/// Since when an open payment waits for the gateway. `None` while a bank decides, which takes weeks, while the
/// buyer is at the bank, and while a refund takes the days that its method needs.
pub fn waits_since(payment: &Payment) -> Option<Timestamp> {
    match payment.stage {
        Stage::Charged if payment.dispute == Some(payments::Dispute::Open) => None,
        Stage::Charged => {
            let unaccepted = payment.due_refunds().filter(|refund| refund.pending_since.is_none());
            unaccepted.map(|refund| refund.requested_at).min()
        }
        Stage::RequiresAction if payment.has_redirect() => None,
        _ => Some(payment.started_at),
    }
}

impl OpenPaymentsScan {
    fn start() -> Self {
        OpenPaymentsScan { began: Instant::now(), after: None, open: 0, not_found: 0, oldest: None }
    }
}

#[cfg(test)]
mod tests;
