//! The interface to payment gateways, and the kinds of errors that a call can have.

use std::future::ready;
use std::sync::Arc;

use futures_util::future::BoxFuture;
use livedrop_domain::books::payments;
use livedrop_domain::books::payments::{Capabilities, Method, Methods};
use livedrop_domain::{DropId, Money, OrderId, Timestamp};

use super::audit::ChargePage;
use super::connect::AccountGateway;

/// A payment gateway. Every call that changes something carries an idempotency key; the same key repeats the same
/// request.
pub trait Gateway: Send + Sync + 'static {
    /// The same gateway, acting on a creator's account. Payments, events and idempotency keys belong to one account.
    fn for_account(&self, _account_id: &str) -> Option<Arc<dyn Gateway>> {
        None
    }

    /// Creates and reads creators' accounts, if the gateway has them.
    fn accounts(&self) -> Option<&dyn AccountGateway> {
        None
    }

    /// What the shop's own account can charge; `None` if the gateway has no such setting.
    fn capabilities(&self) -> BoxFuture<'_, Result<Option<Capabilities>, GatewayError>> {
        Box::pin(ready(Ok(None)))
    }

    /// What the payment method of a charge is.
    fn instrument<'a>(&'a self, _charge: &'a Charge) -> BoxFuture<'a, Result<Instrument, GatewayError>> {
        Box::pin(ready(Ok(Instrument::Card { fingerprint: None })))
    }

    /// Creates a payment without confirming it: no money moves.
    fn create<'a>(&'a self, key: &'a str, charge: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>>;

    /// Like [`create`](Self::create), and tells a gateway that keeps such notes what is bought.
    fn create_for<'a>(
        &'a self,
        key: &'a str,
        charge: &'a Charge,
        _goods: &'a Goods,
    ) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        self.create(key, charge)
    }

    /// Confirms a payment, which charges the buyer. An intent can be confirmed only once, with any key.
    fn confirm<'a>(
        &'a self,
        key: &'a str,
        intent_id: &'a str,
        charge: &'a Charge,
    ) -> BoxFuture<'a, Result<Intent, GatewayError>>;

    /// Cancels a payment. One that has succeeded is returned unchanged.
    fn cancel<'a>(
        &'a self,
        key: &'a str,
        intent_id: &'a str,
        charge: &'a Charge,
    ) -> BoxFuture<'a, Result<Intent, GatewayError>>;

    /// The current state of a payment, which must match the charge: a response about another payment proves nothing.
    fn retrieve<'a>(&'a self, intent_id: &'a str, charge: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>>;

    /// Like [`retrieve`](Self::retrieve), without a sign that anything has changed. Fails with `Unavailable` instead of
    /// delaying other reads.
    fn poll<'a>(&'a self, intent_id: &'a str, charge: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        self.retrieve(intent_id, charge)
    }

    /// Whether this node should read the payment of a webhook's event. `false` if another one has got the same event.
    fn claim_event<'a>(&'a self, _event_id: &'a str) -> BoxFuture<'a, bool> {
        Box::pin(std::future::ready(true))
    }

    /// Refunds money.
    fn refund<'a>(
        &'a self,
        key: &'a str,
        intent_id: &'a str,
        refund: &'a RefundRequest,
    ) -> BoxFuture<'a, Result<Refund, GatewayError>>;

    /// All refunds of a payment that charged `charged`, including pending ones, newest first.
    fn refunds<'a>(&'a self, intent_id: &'a str, charged: Money) -> BoxFuture<'a, Result<Vec<Refund>, GatewayError>>;

    /// The latest dispute of a payment that charged `charged`, if the buyer's bank has opened one. Not every gateway
    /// supports disputes.
    fn dispute<'a>(
        &'a self,
        _intent_id: &'a str,
        _charged: Money,
    ) -> BoxFuture<'a, Result<Option<Dispute>, GatewayError>> {
        Box::pin(ready(Ok(None)))
    }

    /// The charged payments among at most `limit` that were created since then, newest first, continuing after the
    /// payment `after`.
    fn charges<'a>(
        &'a self,
        _since: Timestamp,
        _after: Option<&'a str>,
        _limit: usize,
    ) -> BoxFuture<'a, Result<ChargePage, GatewayError>> {
        Box::pin(ready(Err(GatewayError::Refused { code: "not_supported".to_owned() })))
    }

    /// The order that a payment belongs to.
    fn order_of<'a>(&'a self, _intent_id: &'a str) -> BoxFuture<'a, Result<Option<OrderId>, GatewayError>> {
        Box::pin(ready(Ok(None)))
    }

    /// The id of the payment that a charge, a refund or a dispute belongs to.
    fn intent_of<'a>(&'a self, _part: Part, _id: &'a str) -> BoxFuture<'a, Result<Option<String>, GatewayError>> {
        Box::pin(ready(Ok(None)))
    }

    /// The payments whose refunds or disputes have changed since then.
    fn changed_intents(&self, _since: Timestamp) -> BoxFuture<'_, Result<Vec<ChangedIntent>, GatewayError>> {
        Box::pin(ready(Ok(Vec::new())))
    }
}

/// The kinds of objects that belong to a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Part {
    Charge,
    Refund,
    Dispute,
}

/// What to charge.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Charge {
    pub order_id: OrderId,
    pub amount: Money,
    /// The gateway's id of the payment method.
    pub method: String,
    /// The platform's fee in minor units, which may be 0, for a charge on a creator's account; otherwise `None`.
    pub application_fee: Option<u64>,
    /// The types of methods that may pay it. The buyer's payment form has the same list.
    pub methods: Methods,
    /// Whether the gateway leaves out those that do not fit, instead of refusing the payment.
    pub filters_methods: bool,
    /// The type of `method`, once the payment was created.
    pub method_type: Method,
    /// Where the buyer returns to, if that is not a card.
    pub return_url: Option<String>,
}

impl Charge {
    /// A charge on the shop's own account that only a card can pay.
    pub fn by_card(order_id: OrderId, amount: Money, method: &str) -> Self {
        Charge {
            order_id,
            amount,
            method: method.to_owned(),
            application_fee: None,
            methods: Methods::CARDS,
            filters_methods: false,
            method_type: Method::Card,
            return_url: None,
        }
    }
}

/// What a payment method is, according to the gateway.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Instrument {
    /// The fingerprint identifies the card across payment methods; `None` if the gateway cannot tell.
    Card {
        fingerprint: Option<String>,
    },
    Other(Method),
    /// A type that the shop never offers.
    Unsupported,
    /// The gateway is up, and does not tell. If it is not the key that lacks the permission, that may pass soon.
    Unreadable {
        is_forbidden: bool,
    },
}

/// What a payment is for. After a restore, the gateway may have the only record of it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Goods {
    pub drop_id: DropId,
    /// The units of each line, and its name when it was ordered.
    pub lines: Vec<(u32, String)>,
}

/// What to refund.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RefundRequest {
    pub order_id: OrderId,
    /// The number of the refund within the order, from 1.
    pub number: u32,
    /// The number of the attempt, from 1; earlier ones have failed permanently.
    pub attempt: u32,
    /// The whole amount that was charged.
    pub charged: Money,
    /// In the minor unit of the charged currency.
    pub amount: u64,
    /// Whether the gateway returns the refund's share of the platform's fee to the creator.
    pub returns_fee: bool,
}

/// A payment at the gateway.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Intent {
    pub id: String,
    /// The order that it belongs to, if the gateway reports it.
    pub order_id: Option<OrderId>,
    pub state: IntentState,
}

/// A payment that has changed at the gateway after it was charged.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChangedIntent {
    pub id: String,
    /// The order that it belongs to, if an event names it.
    pub order_id: Option<OrderId>,
    /// Whether refunds were made, and nothing else happened: none has failed, and there is no dispute.
    pub is_only_refunded: bool,
}

/// The state of a payment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum IntentState {
    /// Not confirmed yet.
    NotConfirmed,
    /// The buyer must authenticate at `url`; empty when the gateway provides none. For a card from the field on the
    /// shop's pages it can be the secret with which the field's script does that.
    ActionRequired { url: String },
    /// Not settled yet.
    Processing,
    /// The buyer was charged.
    Succeeded,
    /// The buyer was not charged. `code` is `[a-z0-9_]{1,64}`.
    Declined { code: String },
    /// The buyer was not charged and never will be.
    Canceled,
}

/// A refund at the gateway.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refund {
    pub id: String,
    /// The number of the refund within the order, if the gateway reports it.
    pub number: Option<u32>,
    /// The number of the attempt, if the gateway reports it.
    pub attempt: Option<u32>,
    /// In the minor unit of the charged currency.
    pub amount: u64,
    /// When it was made, if the gateway reports it.
    pub created_at: Option<Timestamp>,
    pub state: RefundState,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RefundState {
    /// The money was returned.
    Done,
    /// In progress.
    Pending,
    /// It failed permanently. `code` is `[a-z0-9_]{1,64}`.
    Failed { code: String },
}

/// A dispute at the gateway.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Dispute {
    pub state: payments::Dispute,
    /// The disputed part of the charge, in the minor unit of the charged currency, if the gateway reports it. It can
    /// exceed the charge.
    pub amount: Option<u64>,
    /// The sum of the charge's earlier disputes that are won, in the same unit.
    pub earlier_won: u64,
    /// The sum of those that are lost or open.
    pub earlier_not_won: u64,
}

/// Why a gateway call has no usable result. The messages are for the node's log, never for buyers.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum GatewayError {
    /// Definitely not done, and a retry would not help. `code` is `[a-z0-9_]{1,64}`.
    #[error("the gateway rejected the request: {code}")]
    Refused { code: String },
    /// Definitely not done; a retry may succeed.
    #[error("the gateway is not available: {0}")]
    Unavailable(String),
    /// It may have been done.
    #[error("the outcome at the gateway is unknown: {0}")]
    Unknown(String),
    /// It may have been done, and the gateway will repeat this error for the same key. Query what was done, and use
    /// another key for the rest.
    #[error("the gateway repeats an earlier error for this key: {0}")]
    KeySpent(String),
    /// The gateway does not know the payment. It began under the key of another account or mode, and may have been
    /// charged there.
    #[error("the gateway does not know the payment")]
    NotFound,
    /// The payment began in the gateway's test mode, and the shop takes real money now. It has moved none, and never
    /// will.
    #[error("the payment was only a test")]
    TestPayment,
    /// Definitely not done: the shop has no access to this creator's account. Other accounts are not affected.
    #[error("the gateway denies access to the creator's account")]
    AccountRefused,
}
