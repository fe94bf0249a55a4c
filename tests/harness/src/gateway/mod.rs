//! A mock of Stripe in this process: the part of its API that the shop uses, with idempotency keys, states and webhooks
//! as in the original, and with injected faults. Tests check payments by its ledger and not by the shop's own data.
//!
//! ```text
//!  request ─► fault plan ─► idempotency keys ─► payment intents ─► ledger
//!                                                      └─► events ─► webhooks, as unreliable as configured
//! ```
//!
//! With Connect, objects, idempotency keys and events belong to the account in the header `Stripe-Account`.
//!
//! Its state survives simulated outages. It also has a part of Stripe's script, with a card field for real browsers.

mod accounts;
mod accounts_v2;
mod api;
mod bank;
mod browser;
mod clock;
mod connect;
mod currencies;
mod domains;
mod events;
pub mod fault_plan;
mod idempotency;
pub mod ledger;
mod limit;
mod method_types;
mod onboarding;
mod own_account;
mod payment_intents;
mod payment_methods;
pub mod recording;
mod request;
mod response;
mod server;
mod set_up;
mod test_helpers;
pub mod webhooks;

use std::collections::BTreeSet;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex, MutexGuard};

use anyhow::{Context, Result};
use tokio::task::JoinHandle;

use accounts::Accounts;
use accounts_v2::AccountApis;
pub use accounts_v2::Platform;
pub use clock::{now_s, since_epoch};
use domains::Domains;
use events::{Event, EventLog};
use fault_plan::FaultPlan;
use idempotency::IdempotencyKeys;
use ledger::PaymentLedger;
use limit::Limit;
use method_types::ActiveTypes;
pub use method_types::TypeFault;
pub use own_account::KeyAccess;
use own_account::OwnAccount;
use payment_intents::PaymentIntents;
pub use payment_intents::{Balance, Books, Charge, ConfirmedPayment};
pub use payment_methods::{CARD_WITHOUT_FINGERPRINT, card_number};
use recording::{Recorder, Recording};
pub use server::Connectivity;
use server::ListenerControl;
pub use set_up::{
    CONNECT_WEBHOOK_SECRET, WEBHOOK_SECRET, add_random_faults, options, send_webhooks, send_webhooks_with,
    with_connect, with_gateway,
};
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
    /// For the events of connected accounts.
    connect_webhooks: WebhookSender,
}

/// The data, behind one lock, so that each request is atomic.
#[derive(Default)]
struct State {
    intents: PaymentIntents,
    accounts: Accounts,
    account_apis: AccountApis,
    own_account: OwnAccount,
    active_types: ActiveTypes,
    domains: Domains,
    events: EventLog,
    recording: Recorder,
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
        let (webhooks, connect_webhooks) = (WebhookSender::new()?, WebhookSender::new()?);
        let inner = Arc::new(Inner { state: Mutex::default(), webhooks, connect_webhooks });
        let (address, listener_control, server) = server::listen(host, api::router(inner.clone())).await?;
        inner.state().intents.origin = format!("http://{address}");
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
        listeners.urls.iter().for_each(|url| self.set_webhook_endpoint(url, &["*"], true));
        self.inner.webhooks.set_targets(listeners);
    }

    /// Completes the buyer's authentication. Fails if none is requested.
    pub fn authenticate(&self, intent_id: &str, success: bool) -> Result<()> {
        self.inner.change(|state| state.intents.authenticate(intent_id, success))
    }

    /// What Stripe's card field returns for the number of a test card: a token for one payment.
    pub fn confirmation_token(&self, card: &str) -> Result<String> {
        self.confirmation_token_on(None, card)
    }

    /// The same for a payment on a connected account, if one is given.
    pub fn confirmation_token_on(&self, account: Option<&str>, card: &str) -> Result<String> {
        let response = self.inner.state().intents.methods.create_token(account, card);
        response.body["id"].as_str().map(str::to_owned).with_context(|| format!("{card}: {}", response.body))
    }

    /// A new payment method for a card number. Methods and tokens with the same number have the same fingerprint.
    pub fn payment_method(&self, card: &str) -> String {
        self.payment_method_on(None, card)
    }

    /// The same for payments on a connected account, if one is given.
    pub fn payment_method_on(&self, account: Option<&str>, card: &str) -> String {
        self.inner.state().intents.methods.create_method(account, card)
    }

    /// Refunds `amount` of an order, or all that is left, without the shop. Fails if so much is not left.
    pub fn refund_in_dashboard(&self, order_id: &str, amount: Option<u64>) -> Result<()> {
        self.inner.change(|state| state.intents.refund_in_dashboard(order_id, amount))
    }

    /// Resolves a dispute by returning the money, or blocks it. Fails when the order was not charged.
    pub fn prevent_dispute(&self, order_id: &str, is_resolved: bool) -> Result<()> {
        self.inner.change(|state| state.intents.prevent_dispute(order_id, is_resolved))
    }

    /// Makes the buyer's bank return a completed refund. Fails if there is none.
    pub fn fail_refund(&self, refund_id: &str) -> Result<()> {
        self.inner.change(|state| state.intents.fail_refund(refund_id, "unknown"))
    }

    /// Like [`fail_refund`](Self::fail_refund), because the card's account is closed.
    pub fn return_refund_of_closed_card(&self, refund_id: &str) -> Result<()> {
        self.inner.change(|state| state.intents.fail_refund(refund_id, "expired_or_canceled_card"))
    }

    /// The metadata of the charged payment of an order.
    pub fn metadata(&self, order_id: &str) -> Result<std::collections::BTreeMap<String, String>> {
        self.inner.state().intents.metadata(order_id)
    }

    /// Makes the buyer of an order dispute its charge. Fails when it was not charged, or was refunded in part.
    pub fn open_dispute(&self, order_id: &str) -> Result<()> {
        self.inner.change(|state| state.intents.open_dispute(order_id))
    }

    /// Lets the bank decide a dispute in favour of the shop or the buyer. Fails when there is none.
    pub fn close_dispute(&self, order_id: &str, is_won: bool) -> Result<()> {
        self.inner.change(|state| state.intents.close_dispute(order_id, is_won))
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

    /// All successful payments, with what has become of their money.
    pub fn charges(&self) -> Vec<Charge> {
        self.inner.state().intents.charges()
    }

    /// The sums of [`Gateway::charges`] by account and currency.
    pub fn books(&self) -> Books {
        self.inner.state().intents.books()
    }

    /// Starts to record requests, responses and events, and discards an earlier recording.
    pub fn record(&self) {
        self.inner.state().recording.0 = Some(Recording::default());
    }

    /// What was recorded since [`Gateway::record`].
    pub fn recording(&self) -> Recording {
        self.inner.state().recording.0.clone().unwrap_or_default()
    }

    /// The payments that have reached the bank.
    pub fn confirmed_payments(&self) -> Vec<ConfirmedPayment> {
        self.inner.state().intents.confirmed()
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
        [self.inner.webhooks.deliveries(), self.inner.connect_webhooks.deliveries()].concat()
    }

    /// Number of webhooks that are not delivered yet.
    pub fn pending_webhooks(&self) -> usize {
        self.inner.webhooks.pending() + self.inner.connect_webhooks.pending()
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

    /// Makes a change that no request has caused, and publishes its events.
    fn change(&self, change: impl FnOnce(&mut State) -> Result<Vec<Event>>) -> Result<()> {
        let events = change(&mut self.state())?;
        self.publish(events);
        Ok(())
    }

    /// Lists events, and sends their webhooks.
    fn publish(&self, events: Vec<Event>) {
        let mut state = self.state();
        for event in events {
            let kind = event.kind;
            let sender = match &event.account {
                None => Some(&self.webhooks),
                Some(account) if state.accounts.is_accessible(account) => Some(&self.connect_webhooks),
                Some(_) => (kind == "account.application.deauthorized").then_some(&self.connect_webhooks),
            };
            let event = state.events.add(event);
            state.recording.add_event(&event);
            if let Some(sender) = sender {
                sender.send(kind, &event);
            }
        }
    }
}
