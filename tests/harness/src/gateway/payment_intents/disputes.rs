//! Disputed charges. The bank holds the money until it decides, and no refund is possible meanwhile
//! (<https://docs.stripe.com/disputes/how-disputes-work>).

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::{
    GatewayResponse, MovementKind, Parameters, PaymentIntent, PaymentIntents, WebhookEvent, page, parameter_missing,
    text,
};

/// A disputed charge.
pub(super) struct Dispute {
    id: String,
    intent_id: String,
    amount: u64,
    status: &'static str,
    case_type: &'static str,
}

impl Dispute {
    fn show(&self) -> Value {
        json!({
            "id": self.id, "object": "dispute", "amount": self.amount, "payment_intent": self.intent_id,
            "status": self.status, "reason": "product_not_received", "metadata": {},
            "payment_method_details": { "type": "card", "card": { "case_type": self.case_type } },
        })
    }
}

impl PaymentIntents {
    /// Disputes the charge of an order. Fails when there is none, or it was refunded in part.
    pub fn open_dispute(&mut self, order_id: &str) -> Result<Vec<WebhookEvent>> {
        let intent = self.charged(order_id)?;
        let (intent_id, amount) = (intent.id.clone(), intent.amount);
        ensure!(self.given_back(&intent_id) == 0, "some of {order_id} was refunded");
        let dispute = Dispute {
            id: self.fresh_id("dp_double"),
            intent_id,
            amount,
            status: "needs_response",
            case_type: "chargeback",
        };
        let shown = dispute.show();
        self.disputes.push(dispute);
        Ok(self.store("charge.dispute.created", shown))
    }

    /// A dispute that never becomes a chargeback: it is resolved, which returns the money, or blocked
    /// (<https://docs.stripe.com/changelog/basil/2025-08-27/add-preventions-to-dispute>).
    pub fn prevent_dispute(&mut self, order_id: &str, is_resolved: bool) -> Result<Vec<WebhookEvent>> {
        let intent = self.charged(order_id)?;
        let (intent_id, amount) = (intent.id.clone(), intent.amount - self.given_back(&intent.id));
        if is_resolved {
            let movement = self.movement(intent, MovementKind::Refund, amount);
            self.ledger.movements.push(movement);
        }
        let case_type = if is_resolved { "resolution" } else { "block" };
        let dispute = Dispute { id: self.fresh_id("dp_double"), intent_id, amount, status: "prevented", case_type };
        let shown = dispute.show();
        self.disputes.push(dispute);
        Ok(self.store("charge.dispute.created", shown))
    }

    /// Decides a dispute in favour of the shop or the buyer. Fails when nothing is disputed.
    pub fn close_dispute(&mut self, order_id: &str, is_won: bool) -> Result<Vec<WebhookEvent>> {
        let intent_id = self.charged(order_id)?.id.clone();
        let mut open = self.disputes.iter_mut().filter(|dispute| dispute.status == "needs_response");
        let dispute = open.find(|dispute| dispute.intent_id == intent_id).context("there is no open dispute")?;
        dispute.status = if is_won { "won" } else { "lost" };
        let (shown, amount) = (dispute.show(), dispute.amount);
        if !is_won {
            let movement = self.movement(&self.all[&intent_id], MovementKind::Refund, amount);
            self.ledger.movements.push(movement);
        }
        Ok(self.store("charge.dispute.closed", shown))
    }

    pub fn list_disputes(&self, parameters: &Parameters) -> GatewayResponse {
        let Some(id) = text(parameters, "payment_intent") else { return parameter_missing() };
        let shown = self.disputes.iter().filter(|dispute| dispute.intent_id == id).map(Dispute::show);
        page("/v1/disputes", shown.collect(), parameters)
    }

    /// Whether the money of a payment is held by a bank, or was returned to the buyer by a dispute.
    pub(super) fn is_disputed(&self, intent_id: &str) -> bool {
        self.disputes
            .iter()
            .any(|dispute| dispute.intent_id == intent_id && dispute.status != "won" && dispute.case_type != "block")
    }

    /// The successful payment of an order.
    pub(super) fn charged(&self, order_id: &str) -> Result<&PaymentIntent> {
        let mut charged = self.all.values().filter(|intent| intent.status == "succeeded");
        charged.find(|intent| intent.order_id() == order_id).with_context(|| format!("{order_id} was not charged"))
    }
}
