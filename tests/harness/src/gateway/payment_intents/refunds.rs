//! Refunds of charges, and of the platform's fees in them (<https://docs.stripe.com/api/refunds/create>).

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::{Event, GatewayResponse, MovementKind, PaymentIntent, PaymentIntents, clock, is_even, uneven};
use crate::gateway::request::{Account, Parameters, metadata, number, text};

pub(super) struct Refund {
    id: String,
    pub amount: u64,
    metadata: BTreeMap<String, String>,
    created: u64,
    pub status: RefundStatus,
    /// From `refund_application_fee`.
    returns_fee: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RefundStatus {
    /// It waits until the account has the money.
    Pending,
    Succeeded,
    /// With Stripe's `failure_reason`.
    Failed(&'static str),
}

impl PaymentIntents {
    pub fn refund(&mut self, account: Account, parameters: &Parameters) -> (GatewayResponse, Vec<Event>) {
        let Some(intent) = text(parameters, "payment_intent").and_then(|id| self.find(account, id)) else {
            return (GatewayResponse::not_found("payment_intent"), Vec::new());
        };
        let returns_fee = text(parameters, "refund_application_fee") == Some("true");
        let amount = match intent.refundable(number(parameters, "amount"), returns_fee) {
            Ok(amount) => amount,
            Err(response) => return (response, Vec::new()),
        };
        let intent_id = intent.id.clone();
        let (id, metadata, created) = (self.fresh_id("re_double"), metadata(parameters), clock::now_s());
        let refunds = &mut self.get_mut(&intent_id).refunds;
        refunds.push(Refund { id, amount, metadata, created, status: RefundStatus::Pending, returns_fee });
        let index = refunds.len() - 1;
        if account.is_none_or(|account| !self.without_balance.contains(account)) {
            self.complete_refund(&intent_id, index);
        }
        let intent = &self.all[&intent_id];
        let response = GatewayResponse::ok(intent.refunds[index].to_json(intent));
        (response, vec![intent.event("charge.refunded", intent.charge_json())])
    }

    /// Refunds `amount` of an order's charge, or all that is left, as the dashboard does: without metadata, and without
    /// the platform's fee, which only the platform can refund.
    pub fn refund_in_dashboard(&mut self, order_id: &str, amount: Option<u64>) -> Result<Vec<Event>> {
        let intent = self.charged(order_id)?;
        let (account, mut parameters) =
            (intent.account.clone(), vec![("payment_intent".to_owned(), intent.id.clone())]);
        parameters.extend(amount.map(|amount| ("amount".to_owned(), amount.to_string())));
        let (response, events) = self.refund(account.as_deref(), &parameters);
        ensure!(response.status == 200, "{}", response.body);
        Ok(events)
    }

    /// The buyer's bank returns a completed refund.
    pub fn fail_refund(&mut self, id: &str, reason: &'static str) -> Result<Vec<Event>> {
        let found = self.select_refunds(|_, refund| refund.id == id && refund.status == RefundStatus::Succeeded).pop();
        let (intent_id, index) = found.with_context(|| format!("there is no {id} that was done"))?;
        let refund = &mut self.get_mut(&intent_id).refunds[index];
        refund.status = RefundStatus::Failed(reason);
        let amount = refund.amount;
        self.record(&intent_id, MovementKind::RefundFailed, amount);
        Ok(vec![self.all[&intent_id].refund_updated(index)])
    }

    /// Stripe holds the refunds of direct charges until the account's balance covers them
    /// (<https://docs.stripe.com/connect/charges#refund-creation>).
    pub fn set_balance_empty(&mut self, account: &str, is_empty: bool) -> Vec<Event> {
        if is_empty {
            self.without_balance.insert(account.to_owned());
            return Vec::new();
        }
        self.without_balance.remove(account);
        let pending = self.select_refunds(|intent, refund| {
            intent.account.as_deref() == Some(account) && refund.status == RefundStatus::Pending
        });
        let complete = |(intent_id, index): (String, usize)| {
            self.complete_refund(&intent_id, index);
            self.all[&intent_id].refund_updated(index)
        };
        pending.into_iter().map(complete).collect()
    }

    pub fn list_refunds(&self, account: Account, parameters: &Parameters) -> GatewayResponse {
        let Some(id) = text(parameters, "payment_intent") else { return GatewayResponse::parameter_missing() };
        let Some(intent) = self.find(account, id) else { return GatewayResponse::not_found("payment_intent") };
        let refunds = intent.refunds.iter().map(|refund| refund.to_json(intent));
        GatewayResponse::page("/v1/refunds", refunds.collect(), parameters)
    }

    /// The successful refunds of an order, oldest first, without those that failed later.
    pub fn refunds_of_order(&self, order_id: &str) -> Vec<String> {
        let refunds = self.of_order(order_id).flat_map(|intent| &intent.refunds);
        refunds.filter(|refund| refund.status == RefundStatus::Succeeded).map(|refund| refund.id.clone()).collect()
    }

    /// The number of successful refunds, without those that failed later.
    pub fn refunds_done(&self) -> usize {
        let refunds = self.all.values().flat_map(|intent| &intent.refunds);
        refunds.filter(|refund| refund.status == RefundStatus::Succeeded).count()
    }

    /// Moves the money of a refund, and returns the same share of the fee. Stripe does not document how it rounds that
    /// share; here the sum of all shares is rounded down.
    fn complete_refund(&mut self, intent_id: &str, index: usize) {
        let intent = self.get_mut(intent_id);
        intent.refunds[index].status = RefundStatus::Succeeded;
        let with_fee = intent.refunds.iter().filter(|it| it.returns_fee && it.status == RefundStatus::Succeeded);
        let share = with_fee.map(|refund| u128::from(refund.amount)).sum::<u128>();
        let fee_refunded = u128::from(intent.fee.unwrap_or(0)) * share / u128::from(intent.amount);
        intent.fee_refunded = intent.fee_refunded.max(fee_refunded as u64);
        let amount = intent.refunds[index].amount;
        self.record(intent_id, MovementKind::Refund, amount);
    }

    /// The payments and indices of the refunds that match.
    fn select_refunds(&self, matches: impl Fn(&PaymentIntent, &Refund) -> bool) -> Vec<(String, usize)> {
        let mut selected = Vec::new();
        for intent in self.all.values() {
            let indices = (0..intent.refunds.len()).filter(|index| matches(intent, &intent.refunds[*index]));
            selected.extend(indices.map(|index| (intent.id.clone(), index)));
        }
        selected
    }
}

impl PaymentIntent {
    /// The sum of the refunds that are done or pending.
    pub(super) fn amount_refunded(&self) -> u64 {
        self.refunds
            .iter()
            .filter(|refund| !matches!(refund.status, RefundStatus::Failed(_)))
            .map(|refund| refund.amount)
            .sum()
    }

    /// The amount of a new refund, which is all that is left unless it is given.
    fn refundable(&self, amount: Option<u64>, returns_fee: bool) -> Result<u64, GatewayResponse> {
        let refuse = |code: Option<&str>, message: &str| {
            Err(GatewayResponse::refused(
                400,
                json!({ "type": "invalid_request_error", "code": code, "message": message }),
            ))
        };
        if self.is_disputed() {
            return refuse(Some("charge_disputed"), "This charge is disputed and cannot be refunded.");
        }
        let is_charged = self.status == "succeeded";
        let left = if is_charged { self.amount - self.amount_refunded() } else { 0 };
        let amount = amount.unwrap_or(left);
        if !is_even(amount, &self.currency) {
            return Err(uneven());
        }
        if amount == 0 || amount > left {
            let message = format!("Refund amount ({amount}) is greater than unrefunded amount on charge ({left})");
            return refuse((is_charged && left == 0).then_some("charge_already_refunded"), &message);
        }
        if returns_fee && self.fee.is_none() {
            return refuse(None, "refund_application_fee is set, but the charge has no application fee.");
        }
        Ok(amount)
    }

    fn refund_updated(&self, index: usize) -> Event {
        self.event("charge.refund.updated", self.refunds[index].to_json(self))
    }
}

impl Refund {
    fn to_json(&self, intent: &PaymentIntent) -> Value {
        let (status, reason) = match self.status {
            RefundStatus::Pending => ("pending", None),
            RefundStatus::Succeeded => ("succeeded", None),
            RefundStatus::Failed(reason) => ("failed", Some(reason)),
        };
        json!({
            "id": self.id, "object": "refund", "amount": self.amount, "currency": intent.currency,
            "payment_intent": intent.id, "charge": intent.charge_id(), "status": status, "failure_reason": reason,
            "metadata": self.metadata, "created": self.created,
        })
    }
}
