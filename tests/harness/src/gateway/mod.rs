//! A mock of Stripe in this process: the part of its API that the shop uses, with idempotency keys, states and webhooks
//! as in the original, and with injected faults. Tests check payments by its ledger and not by the shop's own data.
//!
//! ```text
//!  request ─► fault plan ─► idempotency keys ─► payment intents ─► ledger
//!                                                      └─► webhooks, as unreliable as configured
//! ```
//!
//! Its state survives simulated outages. It also has a part of Stripe's script, with a card field for real browsers.

mod api;
mod browser;
mod clock;
mod currencies;
pub mod fault_plan;
mod idempotency;
pub mod ledger;
mod limit;
mod payment_intents;
mod response;
mod server;
mod set_up;
pub mod webhooks;

use std::collections::BTreeSet;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex, MutexGuard};

use anyhow::{Context, Result};
use tokio::task::JoinHandle;

pub use clock::{now_s, since_epoch};
use fault_plan::FaultPlan;
use idempotency::IdempotencyKeys;
use ledger::PaymentLedger;
use limit::Limit;
use payment_intents::PaymentIntents;
pub use server::Connectivity;
use server::ListenerControl;
pub use set_up::{WEBHOOK_SECRET, add_random_faults, options, send_webhooks, with_gateway};
use webhooks::{Delivery, WebhookSender};

/// The mock gateway. Its connections end with it.
pub struct Gateway {
    address: SocketAddr,
    inner: Arc<Inner>,
    listener: ListenerControl,
    server: JoinHandle<()>,
}

/// The state shared by all connections.
struct Inner {
    state: Mutex<State>,
    webhooks: WebhookSender,
}

/// The data, behind one lock, so that each request is atomic.
#[derive(Default)]
struct State {
    intents: PaymentIntents,
    keys: IdempotencyKeys,
    plan: FaultPlan,
    limit: Limit,
    /// Payments with a refund that was rejected by a planned fault.
    refused: BTreeSet<String>,
    /// Number of modifying requests without an idempotency key.
    without_key: usize,
}

impl Gateway {
    /// Starts on a free port on loopback.
    pub async fn start() -> Result<Self> {
        Self::start_at(Ipv4Addr::LOCALHOST.into()).await
    }

    /// Starts on a free port of a local address.
    pub async fn start_at(host: IpAddr) -> Result<Self> {
        let webhooks = WebhookSender::new()?;
        let inner = Arc::new(Inner { state: Mutex::default(), webhooks });
        let (address, listener_control, server) = server::listen(host, api::router(inner.clone())).await?;
        Ok(Gateway { address, inner, listener: listener_control, server })
    }

    /// The URL of its API.
    pub fn url(&self) -> String {
        format!("http://{}", self.address)
    }

    /// Changes whether it can be reached, and returns when the change is effective.
    pub async fn set_connectivity(&self, connectivity: Connectivity) {
        self.listener.set(connectivity).await;
    }

    /// Changes the planned faults.
    pub fn plan(&self, change: impl FnOnce(&mut FaultPlan)) {
        change(&mut self.inner.state().plan);
    }

    /// Limits the requests per second; others are answered 429.
    pub fn limit(&self, per_second: u32) {
        self.inner.state().limit.set(per_second);
    }

    /// The number of requests beyond the limit.
    pub fn throttled(&self) -> usize {
        self.inner.state().limit.throttled
    }

    /// Sets the targets and the reliability of webhooks. Without it none are sent.
    pub fn send_webhooks_to(&self, listeners: webhooks::WebhookTargets) {
        self.inner.webhooks.set_targets(listeners);
    }

    /// Completes the buyer's authentication. Fails if none is requested.
    pub fn authenticate(&self, intent_id: &str, success: bool) -> Result<()> {
        let events = self.inner.state().intents.authenticate(intent_id, success)?;
        self.inner.webhooks.send(events);
        Ok(())
    }

    /// What Stripe's card field returns for the number of a test card: a token for one payment.
    pub fn confirmation_token(&self, card: &str) -> Result<String> {
        let answer = self.inner.state().intents.create_token(&[("card[number]".to_owned(), card.to_owned())]);
        answer.body["id"].as_str().map(str::to_owned).with_context(|| format!("{card}: {}", answer.body))
    }

    /// Refunds `amount` of an order, or all that is left, without the shop. Fails if so much is not left.
    pub fn refund_in_dashboard(&self, order_id: &str, amount: Option<u64>) -> Result<()> {
        let events = self.inner.state().intents.refund_in_dashboard(order_id, amount)?;
        self.inner.webhooks.send(events);
        Ok(())
    }

    /// Resolves a dispute by returning the money, or blocks it. Fails when the order was not charged.
    pub fn prevent_dispute(&self, order_id: &str, is_resolved: bool) -> Result<()> {
        let events = self.inner.state().intents.prevent_dispute(order_id, is_resolved)?;
        self.inner.webhooks.send(events);
        Ok(())
    }

    /// Makes the buyer's bank return a completed refund. Fails if there is none.
    pub fn fail_refund(&self, refund_id: &str) -> Result<()> {
        let events = self.inner.state().intents.fail_refund(refund_id)?;
        self.inner.webhooks.send(events);
        Ok(())
    }

    /// Makes the buyer of an order dispute its charge. Fails when it was not charged, or was refunded in part.
    pub fn open_dispute(&self, order_id: &str) -> Result<()> {
        let events = self.inner.state().intents.open_dispute(order_id)?;
        self.inner.webhooks.send(events);
        Ok(())
    }

    /// Lets the bank decide a dispute in favour of the shop or the buyer. Fails when there is none.
    pub fn close_dispute(&self, order_id: &str, is_won: bool) -> Result<()> {
        let events = self.inner.state().intents.close_dispute(order_id, is_won)?;
        self.inner.webhooks.send(events);
        Ok(())
    }

    /// The successful refunds of an order, oldest first, without those that failed later.
    pub fn refunds_of(&self, order_id: &str) -> Vec<String> {
        self.inner.state().intents.refunds_of_order(order_id)
    }

    /// The number of successful refunds, without those that failed later.
    pub fn refunds_done(&self) -> usize {
        self.inner.state().intents.refunds_done()
    }

    /// The number of payments with a refund that was rejected by a planned fault.
    pub fn payments_refused(&self) -> usize {
        self.inner.state().refused.len()
    }

    /// All charges and refunds so far.
    pub fn ledger(&self) -> PaymentLedger {
        self.inner.state().intents.ledger.clone()
    }

    /// The status of each payment of an order, oldest first.
    pub fn statuses(&self, order_id: &str) -> Vec<&'static str> {
        self.inner.state().intents.statuses(order_id)
    }

    /// The number of modifying requests without an idempotency key; it should be 0.
    pub fn calls_without_key(&self) -> usize {
        self.inner.state().without_key
    }

    /// All attempted webhook deliveries with their results.
    pub fn deliveries(&self) -> Vec<Delivery> {
        self.inner.webhooks.deliveries()
    }

    /// Number of webhooks that are not delivered yet.
    pub fn pending_webhooks(&self) -> usize {
        self.inner.webhooks.pending()
    }
}

impl Drop for Gateway {
    fn drop(&mut self) {
        self.server.abort();
    }
}

impl Inner {
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("no panic while it is locked")
    }
}
