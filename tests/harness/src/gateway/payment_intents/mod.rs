//! Payment intents, with Stripe's state machine:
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
//! payment method begins at `requires_payment_method`, and is confirmed with a [token](super::payment_methods). Each belongs
//! to one account, and does not exist for any other.

mod books;
mod client_secrets;
mod disputes;
mod list;
mod redirects;
mod refunds;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Instant;

use anyhow::{Context, Result, bail};
use serde_json::{Value, json};

use super::clock;
use super::currencies::{self, is_even};
use super::events::Event;
use super::fault_plan::Fault;
use super::ledger::{Movement, MovementKind, PaymentLedger};
use super::method_types::{CARD, TypeList};
use super::payment_methods::PaymentMethods;
use super::request::{Account, Parameters, array, metadata, number, text};
use super::response::GatewayResponse;
pub use books::{Balance, Books, Charge};
use disputes::Dispute;
use redirects::BankVisit;
use refunds::Refund;

/// The payment intents of all accounts by id. Ids are numbered, so they sort by age.
pub struct PaymentIntents {
    all: BTreeMap<String, PaymentIntent>,
    pub methods: PaymentMethods,
    /// The URL of the gateway, which also serves the page of the bank.
    pub origin: String,
    /// The connected accounts that cannot pay for refunds.
    without_balance: BTreeSet<String>,
    pub ledger: PaymentLedger,
    started_at: Instant,
    count: u64,
}

struct PaymentIntent {
    id: String,
    account: Option<String>,
    amount: u64,
    currency: String,
    /// The platform's application fee.
    fee: Option<u64>,
    fee_refunded: u64,
    method: Option<String>,
    /// As it was requested.
    list: TypeList,
    /// Those of the list that fit.
    method_types: Vec<String>,
    bank_visit: Option<BankVisit>,
    metadata: BTreeMap<String, String>,
    status: &'static str,
    last_error: Option<Value>,
    next_action: Option<Value>,
    created: u64,
    /// With it the buyer's browser may continue this payment.
    client_secret: String,
    refunds: Vec<Refund>,
    disputes: Vec<Dispute>,
}

/// A payment that has reached the bank.
pub struct ConfirmedPayment {
    pub order_id: String,
    pub intent_id: String,
    /// Whether it waits for 3-D Secure. Otherwise it was charged or declined.
    pub requires_action: bool,
}

impl Default for PaymentIntents {
    fn default() -> Self {
        PaymentIntents {
            all: BTreeMap::new(),
            methods: PaymentMethods::default(),
            origin: String::new(),
            without_balance: BTreeSet::new(),
            ledger: PaymentLedger::default(),
            started_at: Instant::now(),
            count: 0,
        }
    }
}

impl PaymentIntents {
    pub fn create(&mut self, account: Account, parameters: &Parameters) -> (GatewayResponse, Vec<Event>) {
        let (Some(amount), Some(currency)) = (number(parameters, "amount"), text(parameters, "currency")) else {
            return (GatewayResponse::parameter_missing(), Vec::new());
        };
        let (method, fee) = (text(parameters, "payment_method"), number(parameters, "application_fee_amount"));
        let is_good = method.is_none_or(|method| method.starts_with("pm_")) && text(parameters, "confirm").is_none();
        if amount == 0 || fee == Some(0) || currency.len() != 3 || !is_good {
            return (GatewayResponse::parameter_missing(), Vec::new());
        }
        if method.is_some_and(|method| self.methods.is_foreign(account, method)) {
            return (GatewayResponse::bad_request("resource_missing", "No such PaymentMethod"), Vec::new());
        }
        let currency = currency.to_ascii_lowercase();
        if let Some((code, message)) = currencies::refusal(amount, &currency) {
            return (GatewayResponse::bad_request(code, message), Vec::new());
        }
        if !is_even(amount, &currency) || !is_even(fee.unwrap_or(0), &currency) {
            return (uneven(), Vec::new());
        }
        let mut list = TypeList::of(parameters);
        if list.names.is_empty() {
            list.names.push(CARD.to_owned());
        }
        let left_out = array(parameters, super::method_types::LEFT_OUT);
        let method_types: Vec<&str> =
            list.names.iter().map(String::as_str).filter(|name| !left_out.contains(name)).collect();
        if method.is_some_and(|method| !method_types.contains(&self.methods.type_of(method))) {
            return (incompatible_method(), Vec::new());
        }

        let id = self.fresh_id("pi_double");
        let secret = getrandom::u64().expect("the system has random numbers");
        let intent = PaymentIntent {
            client_secret: format!("{id}_secret_{secret:016x}"),
            id,
            account: account.map(str::to_owned),
            amount,
            currency,
            fee: fee.map(|fee| fee.min(amount)),
            fee_refunded: 0,
            method: method.map(str::to_owned),
            method_types: method_types.into_iter().map(str::to_owned).collect(),
            list,
            bank_visit: None,
            metadata: metadata(parameters),
            status: if method.is_some() { "requires_confirmation" } else { "requires_payment_method" },
            last_error: None,
            next_action: None,
            created: clock::now_s(),
            refunds: Vec::new(),
            disputes: Vec::new(),
        };
        let result = intent.changed("payment_intent.created");
        self.all.insert(intent.id.clone(), intent);
        result
    }

    pub fn retrieve(&self, account: Account, id: &str) -> GatewayResponse {
        self.find(account, id).map_or_else(
            || GatewayResponse::not_found("payment_intent"),
            |intent| GatewayResponse::ok(intent.to_json()),
        )
    }

    /// `fault` overrides the behaviour of the card.
    pub fn confirm(
        &mut self,
        account: Account,
        id: &str,
        parameters: &Parameters,
        fault: Option<&Fault>,
    ) -> (GatewayResponse, Vec<Event>) {
        let Some(intent) = self.all.get_mut(id).filter(|intent| intent.account.as_deref() == account) else {
            return (GatewayResponse::not_found("payment_intent"), Vec::new());
        };
        let token = text(parameters, "confirmation_token");
        let awaited = if token.is_some() { "requires_payment_method" } else { "requires_confirmation" };
        if intent.status != awaited || intent.last_error.is_some() {
            return (intent.unexpected_state(), Vec::new());
        }

        let source = token.or(intent.method.as_deref()).unwrap_or_default();
        let name = self.methods.type_of(source);
        if !intent.method_types.iter().any(|listed| listed == name) {
            return (incompatible_method(), Vec::new());
        }
        if self.methods.has_other_list(source, &intent.list) {
            let message = "The payment_method_types differ from those of Elements.";
            return (GatewayResponse::bad_request("payment_intent_invalid_parameter", message), Vec::new());
        }
        let has_redirect = ![CARD, "link"].contains(&name);
        let return_url =
            text(parameters, "return_url").or(self.methods.return_url(source)).unwrap_or_default().to_owned();
        if has_redirect && reqwest::Url::parse(&return_url).is_err() {
            return (
                GatewayResponse::bad_request("url_invalid", "This payment method needs a return_url."),
                Vec::new(),
            );
        }

        if let Some(token) = token {
            match self.methods.redeem(account, token, id) {
                Ok(method) => intent.method = Some(method),
                Err(response) => return (response, Vec::new()),
            }
        }
        if has_redirect {
            return intent.send_to_bank(&self.origin, name, return_url);
        }

        match fault.cloned().or_else(|| self.methods.fault(intent.method.as_deref().unwrap_or_default())) {
            // These have an error code of their own.
            Some(Fault::Decline(code @ ("incorrect_cvc" | "incorrect_zip" | "expired_card"))) => {
                intent.decline(code, None)
            }
            Some(Fault::Decline(code)) => intent.decline("card_declined", Some(code)),
            Some(Fault::ThreeDSecure) => {
                intent.status = "requires_action";
                // What a token begins, Stripe's script continues in the browser.
                let return_url = text(parameters, "return_url").filter(|_| token.is_none());
                intent.next_action = Some(next_action(id, return_url));
                intent.changed("payment_intent.requires_action")
            }
            _ => self.charge(id),
        }
    }

    /// The buyer passes or fails the authentication.
    pub fn authenticate(&mut self, id: &str, success: bool) -> Result<Vec<Event>> {
        match self.all.get_mut(id) {
            Some(intent) if intent.bank_visit.is_some() => self.decide_at_bank(id, success),
            Some(intent) if intent.status == "requires_action" && success => Ok(self.charge(id).1),
            Some(intent) if intent.status == "requires_action" => {
                Ok(intent.decline("payment_intent_authentication_failure", None).1)
            }
            Some(intent) => bail!("{id} is {}", intent.status),
            None => bail!("there is no {id}"),
        }
    }

    pub fn cancel(&mut self, account: Account, id: &str) -> (GatewayResponse, Vec<Event>) {
        let Some(intent) = self.all.get_mut(id).filter(|intent| intent.account.as_deref() == account) else {
            return (GatewayResponse::not_found("payment_intent"), Vec::new());
        };
        if !["requires_payment_method", "requires_confirmation", "requires_action"].contains(&intent.status) {
            return (intent.unexpected_state(), Vec::new());
        }
        (intent.status, intent.next_action) = ("canceled", None);
        intent.changed("payment_intent.canceled")
    }

    pub fn statuses(&self, order_id: &str) -> Vec<&'static str> {
        self.of_order(order_id).map(|intent| intent.status).collect()
    }

    /// The metadata of the charged payment of an order.
    pub fn metadata(&self, order_id: &str) -> Result<BTreeMap<String, String>> {
        Ok(self.charged(order_id)?.metadata.clone())
    }

    pub fn confirmed(&self) -> Vec<ConfirmedPayment> {
        let is_confirmed =
            |it: &&PaymentIntent| it.last_error.is_some() || ["requires_action", "succeeded"].contains(&it.status);
        let describe = |it: &PaymentIntent| ConfirmedPayment {
            order_id: it.order_id().to_owned(),
            intent_id: it.id.clone(),
            requires_action: it.status == "requires_action",
        };
        self.all.values().filter(is_confirmed).map(describe).collect()
    }

    fn find(&self, account: Account, id: &str) -> Option<&PaymentIntent> {
        self.all.get(id).filter(|intent| intent.account.as_deref() == account)
    }

    fn get_mut(&mut self, id: &str) -> &mut PaymentIntent {
        self.all.get_mut(id).expect("it was just looked up")
    }

    fn of_order(&self, order_id: &str) -> impl Iterator<Item = &PaymentIntent> {
        self.all.values().filter(move |intent| intent.order_id() == order_id)
    }

    /// The successful payment of an order.
    fn charged(&self, order_id: &str) -> Result<&PaymentIntent> {
        let charged = self.all.values().find(|intent| intent.status == "succeeded" && intent.order_id() == order_id);
        charged.with_context(|| format!("{order_id} was not charged"))
    }

    fn charge(&mut self, id: &str) -> (GatewayResponse, Vec<Event>) {
        let intent = self.get_mut(id);
        (intent.status, intent.next_action) = ("succeeded", None);
        let (result, amount) = (intent.changed("payment_intent.succeeded"), intent.amount);
        self.record(id, MovementKind::Charge, amount);
        result
    }

    /// Adds a movement to the ledger.
    fn record(&mut self, id: &str, kind: MovementKind, amount: u64) {
        let intent = &self.all[id];
        let (intent_id, order_id, currency) = (id.to_owned(), intent.order_id().to_owned(), intent.currency.clone());
        let at = self.started_at.elapsed();
        self.ledger.movements.push(Movement { at, kind, intent_id, order_id, amount, currency });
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

    fn charge_id(&self) -> String {
        self.id.replacen("pi_", "ch_", 1)
    }

    fn to_json(&self) -> Value {
        let is_charged = self.status == "succeeded";
        json!({
            "id": self.id, "object": "payment_intent", "amount": self.amount, "amount_capturable": 0,
            "amount_received": if is_charged { self.amount } else { 0 }, "application_fee_amount": self.fee,
            "currency": self.currency, "status": self.status, "payment_method": self.method,
            "payment_method_types": self.method_types,
            "capture_method": "automatic", "confirmation_method": "automatic",
            "metadata": self.metadata, "last_payment_error": self.last_error, "next_action": self.next_action,
            "latest_charge": is_charged.then(|| self.charge_id()), "client_secret": self.client_secret,
            "created": self.created, "livemode": false,
        })
    }

    /// The charge of a successful payment.
    fn charge_json(&self) -> Value {
        let refunded = self.amount_refunded();
        json!({
            "id": self.charge_id(), "object": "charge", "status": "succeeded", "amount": self.amount,
            "amount_captured": self.amount, "amount_refunded": refunded, "application_fee_amount": self.fee,
            "currency": self.currency, "captured": true, "paid": true, "refunded": refunded == self.amount,
            "disputed": !self.disputes.is_empty(), "payment_intent": self.id, "metadata": self.metadata,
            "billing_details": {}, "created": self.created, "livemode": false,
        })
    }

    /// An event in the account of this payment.
    fn event(&self, kind: &'static str, object: Value) -> Event {
        Event { kind, account: self.account.clone(), object }
    }

    /// The response and the event after a successful change.
    fn changed(&self, kind: &'static str) -> (GatewayResponse, Vec<Event>) {
        let shown = self.to_json();
        (GatewayResponse::ok(shown.clone()), vec![self.event(kind, shown)])
    }

    fn decline(&mut self, code: &str, decline_code: Option<&str>) -> (GatewayResponse, Vec<Event>) {
        let kind = if code == "payment_intent_authentication_failure" { "invalid_request_error" } else { "card_error" };
        let mut error = json!({
            "type": kind, "code": code, "decline_code": decline_code, "message": "Your card was declined.",
        });
        (self.status, self.next_action) = ("requires_payment_method", None);
        self.last_error = Some(error.clone());
        error["payment_intent"] = self.to_json();
        (GatewayResponse::refused(402, error), vec![self.event("payment_intent.payment_failed", self.to_json())])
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

fn next_action(id: &str, return_url: Option<&str>) -> Value {
    match return_url {
        Some(back) => json!({
            "type": "redirect_to_url",
            "redirect_to_url": { "url": format!("https://bank.example/3ds/{id}"), "return_url": back },
        }),
        None => json!({ "type": "use_stripe_sdk", "use_stripe_sdk": { "type": "three_d_secure_redirect" } }),
    }
}

fn incompatible_method() -> GatewayResponse {
    let message = "The type of the payment method is not among payment_method_types.";
    GatewayResponse::bad_request("payment_intent_incompatible_payment_method", message)
}

fn uneven() -> GatewayResponse {
    let message = "The amount has smaller parts than this currency is charged in.";
    GatewayResponse::bad_request("parameter_invalid_integer", message)
}
