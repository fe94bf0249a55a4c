//! Payment intents and refunds, with Stripe's state machine:
//!
//! ```text
//!  requires_confirmation ─ confirm ─┬─► succeeded ─ refund, refund …
//!            │                      ├─► requires_payment_method (declined)
//!            │                      └─► requires_action ─ authenticate ─┬─► succeeded
//!            │                                   │                      └─► requires_payment_method
//!            └── cancel ──► canceled ◄── cancel ─┴───── cancel ─────────────────┘
//! ```
//!
//! An intent can be confirmed only once: a second confirmation is an error, with any key. One that was created without a
//! payment method begins at `requires_payment_method`, and is confirmed with a [`token`](tokens).

mod disputes;
mod list;
mod tokens;

use std::collections::BTreeMap;
use std::time::Instant;

use anyhow::{Result, bail, ensure};
use serde_json::{Value, json};

use super::clock;
use super::currencies::is_even;
use super::fault_plan::Fault;
use super::ledger::{Movement, MovementKind, PaymentLedger};
use super::response::GatewayResponse;
use disputes::Dispute;

/// All payment intents by id. Ids are numbered, so they sort by age.
pub struct PaymentIntents {
    all: BTreeMap<String, PaymentIntent>,
    refunds: Vec<Refund>,
    disputes: Vec<Dispute>,
    /// The payment method of each confirmation token, until a confirmation uses it.
    tokens: BTreeMap<String, Option<&'static str>>,
    /// Later events of charges, for the event list.
    events: Vec<Value>,
    pub ledger: PaymentLedger,
    started_at: Instant,
    count: u64,
}

struct PaymentIntent {
    id: String,
    amount: u64,
    currency: String,
    method: Option<String>,
    metadata: BTreeMap<String, String>,
    status: &'static str,
    last_error: Option<Value>,
    next_action: Option<Value>,
    created: u64,
    /// With it the buyer's browser may continue this payment.
    client_secret: String,
}

struct Refund {
    id: String,
    intent_id: String,
    amount: u64,
    metadata: BTreeMap<String, String>,
    created: u64,
    has_failed: bool,
}

/// A webhook event: its type and the object.
pub type WebhookEvent = (&'static str, Value);

/// The parameters of a request.
pub type Parameters = [(String, String)];

impl Default for PaymentIntents {
    fn default() -> Self {
        PaymentIntents {
            all: BTreeMap::new(),
            refunds: Vec::new(),
            disputes: Vec::new(),
            tokens: BTreeMap::new(),
            events: Vec::new(),
            ledger: PaymentLedger::default(),
            started_at: Instant::now(),
            count: 0,
        }
    }
}

impl PaymentIntents {
    pub fn create(&mut self, parameters: &Parameters) -> (GatewayResponse, Vec<WebhookEvent>) {
        let (Some(amount), Some(currency)) = (number(parameters, "amount"), text(parameters, "currency")) else {
            return (parameter_missing(), Vec::new());
        };
        let method = text(parameters, "payment_method");
        let is_good = method.is_none_or(|method| method.starts_with("pm_")) && text(parameters, "confirm").is_none();
        if amount == 0 || currency.len() != 3 || !is_good {
            return (parameter_missing(), Vec::new());
        }
        let currency = currency.to_ascii_lowercase();
        if !is_even(amount, &currency) {
            return (uneven(), Vec::new());
        }
        let id = self.fresh_id("pi_double");
        let secret = getrandom::u64().expect("the system has random numbers");
        let intent = PaymentIntent {
            client_secret: format!("{id}_secret_{secret:016x}"),
            id,
            amount,
            currency,
            method: method.map(str::to_owned),
            metadata: metadata(parameters),
            status: if method.is_some() { "requires_confirmation" } else { "requires_payment_method" },
            last_error: None,
            next_action: None,
            created: clock::now_s(),
        };
        let shown = intent.to_json();
        self.all.insert(intent.id.clone(), intent);
        (GatewayResponse::ok(shown.clone()), vec![("payment_intent.created", shown)])
    }

    pub fn retrieve(&self, id: &str) -> GatewayResponse {
        self.all.get(id).map_or_else(
            || GatewayResponse::not_found("payment_intent"),
            |intent| GatewayResponse::ok(intent.to_json()),
        )
    }

    /// `fault` overrides the behaviour of the card, which otherwise follows from the name of the payment method.
    pub fn confirm(
        &mut self,
        id: &str,
        parameters: &Parameters,
        fault: Option<&Fault>,
    ) -> (GatewayResponse, Vec<WebhookEvent>) {
        let Some(intent) = self.all.get_mut(id) else {
            return (GatewayResponse::not_found("payment_intent"), Vec::new());
        };
        let token = text(parameters, "confirmation_token");
        let awaited = if token.is_some() { "requires_payment_method" } else { "requires_confirmation" };
        if intent.status != awaited || intent.last_error.is_some() {
            return (intent.unexpected_state(), Vec::new());
        }
        if let Some(token) = token {
            match tokens::take(&mut self.tokens, token) {
                Ok(method) => intent.method = Some(method.to_owned()),
                Err(answer) => return (answer, Vec::new()),
            }
        }
        match fault.cloned().or_else(|| fault_of_card(intent.method.as_deref().unwrap_or_default())) {
            Some(Fault::Decline(code)) => intent.decline("card_declined", Some(code)),
            Some(Fault::ThreeDSecure) => {
                intent.status = "requires_action";
                // What a token begins, Stripe's script continues in the browser.
                let return_url = text(parameters, "return_url").filter(|_| token.is_none());
                intent.next_action = Some(next_action(id, return_url));
                (GatewayResponse::ok(intent.to_json()), vec![("payment_intent.requires_action", intent.to_json())])
            }
            _ => {
                let events = self.charge(id);
                (self.retrieve(id), events)
            }
        }
    }

    /// The buyer passes or fails the authentication.
    pub fn authenticate(&mut self, id: &str, success: bool) -> Result<Vec<WebhookEvent>> {
        match self.all.get_mut(id) {
            Some(intent) if intent.status == "requires_action" && success => Ok(self.charge(id)),
            Some(intent) if intent.status == "requires_action" => {
                Ok(intent.decline("payment_intent_authentication_failure", None).1)
            }
            Some(intent) => bail!("{id} is {}", intent.status),
            None => bail!("there is no {id}"),
        }
    }

    pub fn cancel(&mut self, id: &str) -> (GatewayResponse, Vec<WebhookEvent>) {
        let Some(intent) = self.all.get_mut(id) else {
            return (GatewayResponse::not_found("payment_intent"), Vec::new());
        };
        if !["requires_payment_method", "requires_confirmation", "requires_action"].contains(&intent.status) {
            return (intent.unexpected_state(), Vec::new());
        }
        (intent.status, intent.next_action) = ("canceled", None);
        (GatewayResponse::ok(intent.to_json()), vec![("payment_intent.canceled", intent.to_json())])
    }

    pub fn refund(&mut self, parameters: &Parameters) -> (GatewayResponse, Vec<WebhookEvent>) {
        let Some(intent) = text(parameters, "payment_intent").and_then(|id| self.all.get(id)) else {
            return (GatewayResponse::not_found("payment_intent"), Vec::new());
        };
        if self.is_disputed(&intent.id) {
            let message = "This charge is disputed and cannot be refunded.";
            let error = json!({ "type": "invalid_request_error", "code": "charge_disputed", "message": message });
            return (GatewayResponse::refused(400, error), Vec::new());
        }
        let left = if intent.status == "succeeded" { intent.amount - self.given_back(&intent.id) } else { 0 };
        let amount = number(parameters, "amount").unwrap_or(left);
        if !is_even(amount, &intent.currency) {
            return (uneven(), Vec::new());
        }
        if amount == 0 || amount > left {
            let code = if intent.status == "succeeded" && left == 0 { Some("charge_already_refunded") } else { None };
            let message = format!("Refund amount ({amount}) is greater than unrefunded amount on charge ({left})");
            let error = json!({ "type": "invalid_request_error", "code": code, "message": message });
            return (GatewayResponse::refused(400, error), Vec::new());
        }
        let (intent_id, movement) = (intent.id.clone(), self.movement(intent, MovementKind::Refund, amount));
        self.ledger.movements.push(movement);
        let (id, metadata) = (self.fresh_id("re_double"), metadata(parameters));
        let refund = Refund { id, intent_id, amount, metadata, created: clock::now_s(), has_failed: false };
        let (shown, intent_id) = (refund.to_json(), refund.intent_id.clone());
        self.refunds.push(refund);
        let intent = &self.all[&intent_id];
        let charge = json!({
            "id": intent_id.replacen("pi_", "ch_", 1), "object": "charge", "status": "succeeded", "amount": intent.amount,
            "amount_refunded": self.given_back(&intent_id), "payment_intent": intent_id, "metadata": intent.metadata,
        });
        (GatewayResponse::ok(shown), self.store("charge.refunded", charge))
    }

    /// Refunds `amount` of an order's charge, or all that is left, as the dashboard does: without metadata.
    pub fn refund_in_dashboard(&mut self, order_id: &str, amount: Option<u64>) -> Result<Vec<WebhookEvent>> {
        let mut parameters = vec![("payment_intent".to_owned(), self.charged(order_id)?.id.clone())];
        parameters.extend(amount.map(|amount| ("amount".to_owned(), amount.to_string())));
        let (response, events) = self.refund(&parameters);
        ensure!(response.status == 200, "{}", response.body);
        Ok(events)
    }

    /// The buyer's bank returns a completed refund.
    pub fn fail_refund(&mut self, id: &str) -> Result<Vec<WebhookEvent>> {
        let Some(refund) = self.refunds.iter_mut().find(|refund| refund.id == id && !refund.has_failed) else {
            bail!("there is no {id} that was done")
        };
        refund.has_failed = true;
        let (shown, amount, intent_id) = (refund.to_json(), refund.amount, refund.intent_id.clone());
        let movement = self.movement(&self.all[&intent_id], MovementKind::RefundFailed, amount);
        self.ledger.movements.push(movement);
        Ok(self.store("charge.refund.updated", shown))
    }

    pub fn list_refunds(&self, parameters: &Parameters) -> GatewayResponse {
        let Some(id) = text(parameters, "payment_intent") else { return parameter_missing() };
        page("/v1/refunds", self.refunds_of(id).map(Refund::to_json).collect(), parameters)
    }

    /// Later events of charges: refunds and disputes. They are those of API version 2024-06-20, which has no `refund.*`
    /// for refunds of charges (<https://docs.stripe.com/changelog/acacia/2024-10-28/refund-webhook-update>).
    pub fn list_events(&self, parameters: &Parameters) -> GatewayResponse {
        let since = number(parameters, "created[gte]").unwrap_or_default();
        let is_asked_for = |event: &&Value| {
            let mut types = parameters.iter().filter(|(name, _)| name == "types[]");
            event["created"].as_u64() >= Some(since) && types.any(|(_, kind)| event["type"] == kind.as_str())
        };
        page("/v1/events", self.events.iter().filter(is_asked_for).cloned().collect(), parameters)
    }

    /// The successful refunds of an order, oldest first, without those that failed later.
    pub fn refunds_of_order(&self, order_id: &str) -> Vec<String> {
        let successful = self.refunds.iter().filter(|refund| !refund.has_failed);
        let of_order = successful.filter(|refund| self.all[&refund.intent_id].order_id() == order_id);
        of_order.map(|refund| refund.id.clone()).collect()
    }

    /// The number of successful refunds, without those that failed later.
    pub fn refunds_done(&self) -> usize {
        self.refunds.iter().filter(|refund| !refund.has_failed).count()
    }

    pub fn statuses(&self, order_id: &str) -> Vec<&'static str> {
        let of_order = self.all.values().filter(|intent| intent.order_id() == order_id);
        of_order.map(|intent| intent.status).collect()
    }

    fn charge(&mut self, id: &str) -> Vec<WebhookEvent> {
        let intent = self.all.get_mut(id).expect("it was just looked up");
        (intent.status, intent.next_action) = ("succeeded", None);
        let shown = intent.to_json();
        let movement = self.movement(&self.all[id], MovementKind::Charge, self.all[id].amount);
        self.ledger.movements.push(movement);
        vec![("payment_intent.succeeded", shown)]
    }

    fn movement(&self, intent: &PaymentIntent, kind: MovementKind, amount: u64) -> Movement {
        let (intent_id, order_id) = (intent.id.clone(), intent.order_id().to_owned());
        Movement { at: self.started_at.elapsed(), kind, intent_id, order_id, amount, currency: intent.currency.clone() }
    }

    fn refunds_of<'a>(&'a self, intent_id: &'a str) -> impl Iterator<Item = &'a Refund> {
        self.refunds.iter().filter(move |refund| refund.intent_id == intent_id)
    }

    fn given_back(&self, intent_id: &str) -> u64 {
        self.refunds_of(intent_id).filter(|refund| !refund.has_failed).map(|refund| refund.amount).sum()
    }

    /// Stores an event for the event list, and returns it for the webhooks.
    fn store(&mut self, kind: &'static str, object: Value) -> Vec<WebhookEvent> {
        let (id, created) = (self.fresh_id("evt_kept"), clock::now_s());
        self.events.push(json!({ "id": id, "type": kind, "created": created, "data": { "object": object } }));
        vec![(kind, object)]
    }

    fn fresh_id(&mut self, prefix: &str) -> String {
        self.count += 1;
        format!("{prefix}_{:08}", self.count)
    }
}

impl PaymentIntent {
    fn order_id(&self) -> &str {
        self.metadata.get("order_id").map_or("", String::as_str)
    }

    fn to_json(&self) -> Value {
        let received = if self.status == "succeeded" { self.amount } else { 0 };
        let charge = if self.status == "succeeded" { Some(self.id.replacen("pi_", "ch_", 1)) } else { None };
        json!({
            "id": self.id, "object": "payment_intent", "amount": self.amount, "amount_received": received,
            "currency": self.currency, "status": self.status, "payment_method": self.method,
            "metadata": self.metadata, "last_payment_error": self.last_error, "next_action": self.next_action,
            "latest_charge": charge, "client_secret": self.client_secret, "created": self.created,
        })
    }

    fn decline(&mut self, code: &str, decline_code: Option<&str>) -> (GatewayResponse, Vec<WebhookEvent>) {
        let mut error = json!({
            "type": "card_error", "code": code, "decline_code": decline_code, "message": "Your card was declined.",
        });
        (self.status, self.next_action) = ("requires_payment_method", None);
        self.last_error = Some(error.clone());
        error["payment_intent"] = self.to_json();
        (GatewayResponse::refused(402, error), vec![("payment_intent.payment_failed", self.to_json())])
    }

    fn unexpected_state(&self) -> GatewayResponse {
        GatewayResponse::refused(400, {
            json!({
                "type": "invalid_request_error", "code": "payment_intent_unexpected_state",
                "message": format!("This PaymentIntent has a status of {}.", self.status),
                "payment_intent": self.to_json(),
            })
        })
    }
}

impl Refund {
    fn to_json(&self) -> Value {
        let (status, reason) =
            if self.has_failed { ("failed", Some("lost_or_stolen_card")) } else { ("succeeded", None) };
        json!({
            "id": self.id, "object": "refund", "amount": self.amount, "payment_intent": self.intent_id,
            "status": status, "failure_reason": reason, "metadata": self.metadata, "created": self.created,
        })
    }
}

/// The behaviour of Stripe's test cards.
fn fault_of_card(method: &str) -> Option<Fault> {
    match method {
        "pm_card_chargeCustomerFail" | "pm_card_visa_chargeDeclined" => Some(Fault::Decline("generic_decline")),
        "pm_card_visa_chargeDeclinedInsufficientFunds" => Some(Fault::Decline("insufficient_funds")),
        "pm_card_authenticationRequired" | "pm_card_threeDSecure2Required" => Some(Fault::ThreeDSecure),
        _ => None,
    }
}

fn next_action(id: &str, return_url: Option<&str>) -> Value {
    match return_url {
        Some(back) => json!({
            "type": "redirect_to_url",
            "redirect_to_url": { "url": format!("https://bank.example/3ds/{id}"), "return_url": back },
        }),
        None => json!({ "type": "use_stripe_sdk", "use_stripe_sdk": { "type": "three_d_secure_redirect" } }),
    }
}

fn parameter_missing() -> GatewayResponse {
    GatewayResponse::invalid(400, "invalid_request_error", "parameter_missing", "A parameter is missing or invalid.")
}

fn uneven() -> GatewayResponse {
    let message = "The amount has smaller parts than this currency is charged in.";
    GatewayResponse::invalid(400, "invalid_request_error", "parameter_invalid_integer", message)
}

/// A page of a list, newest first as in Stripe's API. `shown` is oldest first.
fn page(url: &str, mut shown: Vec<Value>, parameters: &Parameters) -> GatewayResponse {
    let limit = number(parameters, "limit").unwrap_or(10) as usize;
    shown.reverse();
    if let Some(after) = text(parameters, "starting_after") {
        let place = shown.iter().position(|entry| entry["id"] == after).map_or(shown.len(), |place| place + 1);
        shown.drain(..place);
    }
    let has_more = shown.len() > limit;
    shown.truncate(limit);
    GatewayResponse::ok(json!({ "object": "list", "url": url, "has_more": has_more, "data": shown }))
}

fn text<'a>(parameters: &'a Parameters, name: &str) -> Option<&'a str> {
    parameters.iter().find(|(given, _)| given == name).map(|(_, value)| value.as_str())
}

fn number(parameters: &Parameters, name: &str) -> Option<u64> {
    text(parameters, name)?.parse().ok()
}

fn metadata(parameters: &Parameters) -> BTreeMap<String, String> {
    let entry = |(name, value): &(String, String)| {
        let name = name.strip_prefix("metadata[")?.strip_suffix(']')?;
        Some((name.to_owned(), value.clone()))
    };
    parameters.iter().filter_map(entry).collect()
}
