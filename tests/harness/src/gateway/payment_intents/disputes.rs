//! Disputed charges. The bank holds the money until it decides, and no refund is possible meanwhile
//! (<https://docs.stripe.com/disputes/how-disputes-work>). The platform keeps its fee.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::{Event, GatewayResponse, MovementKind, PaymentIntent, PaymentIntents, clock};
use crate::gateway::request::{Account, Parameters, text};

/// A disputed charge.
pub(super) struct Dispute {
    id: String,
    pub amount: u64,
    status: &'static str,
    case_type: &'static str,
    created: u64,
}

impl Dispute {
    /// Whether the bank holds the money, or has returned it to the buyer.
    pub fn has_taken_money(&self) -> bool {
        self.status != "won" && self.case_type != "block"
    }

    fn to_json(&self, intent: &PaymentIntent) -> Value {
        json!({
            "id": self.id, "object": "dispute", "amount": self.amount, "currency": intent.currency,
            "payment_intent": intent.id, "charge": intent.charge_id(), "status": self.status,
            "reason": "product_not_received", "metadata": {}, "created": self.created, "livemode": false,
            "is_charge_refundable": !self.has_taken_money(), "balance_transactions": [],
            "evidence": { "enhanced_evidence": {} }, "enhanced_eligibility_types": [],
            "evidence_details": { "has_evidence": false, "past_due": false, "submission_count": 0, "enhanced_eligibility": {} },
            "payment_method_details": { "type": "card", "card": { "brand": "visa", "network": "visa", "case_type": self.case_type } },
        })
    }
}

impl PaymentIntents {
    /// Disputes the charge of an order. Fails when there is none, or it was refunded in part.
    pub fn open_dispute(&mut self, order_id: &str) -> Result<Vec<Event>> {
        let intent = self.charged(order_id)?;
        ensure!(intent.amount_refunded() == 0, "some of {order_id} was refunded");
        let (intent_id, amount) = (intent.id.clone(), intent.amount);
        Ok(self.add_dispute(&intent_id, amount, "needs_response", "chargeback"))
    }

    /// A dispute that never becomes a chargeback: it is resolved, which returns the money, or blocked
    /// (<https://docs.stripe.com/changelog/basil/2025-08-27/add-preventions-to-dispute>).
    pub fn prevent_dispute(&mut self, order_id: &str, is_resolved: bool) -> Result<Vec<Event>> {
        let intent = self.charged(order_id)?;
        let (intent_id, amount) = (intent.id.clone(), intent.amount - intent.amount_refunded());
        if is_resolved {
            self.record(&intent_id, MovementKind::Refund, amount);
        }
        Ok(self.add_dispute(&intent_id, amount, "prevented", if is_resolved { "resolution" } else { "block" }))
    }

    /// Decides a dispute in favour of the shop or the buyer. Fails when nothing is disputed.
    pub fn close_dispute(&mut self, order_id: &str, is_won: bool) -> Result<Vec<Event>> {
        let intent_id = self.charged(order_id)?.id.clone();
        let disputes = &mut self.get_mut(&intent_id).disputes;
        let open = disputes.iter().position(|dispute| dispute.status == "needs_response");
        let index = open.context("there is no open dispute")?;
        disputes[index].status = if is_won { "won" } else { "lost" };
        let amount = disputes[index].amount;
        if !is_won {
            self.record(&intent_id, MovementKind::Refund, amount);
        }
        let intent = &self.all[&intent_id];
        Ok(vec![intent.event("charge.dispute.closed", intent.disputes[index].to_json(intent))])
    }

    pub fn list_disputes(&self, account: Account, parameters: &Parameters) -> GatewayResponse {
        let Some(id) = text(parameters, "payment_intent") else {
            let intents = self.all.values().filter(|intent| intent.account.as_deref() == account);
            let all = intents.flat_map(|intent| intent.disputes.iter().map(move |dispute| dispute.to_json(intent)));
            return GatewayResponse::page("/v1/disputes", all.collect(), parameters);
        };
        let Some(intent) = self.find(account, id) else { return GatewayResponse::not_found("payment_intent") };
        let disputes = intent.disputes.iter().map(|dispute| dispute.to_json(intent));
        GatewayResponse::page("/v1/disputes", disputes.collect(), parameters)
    }

    fn add_dispute(
        &mut self,
        intent_id: &str,
        amount: u64,
        status: &'static str,
        case_type: &'static str,
    ) -> Vec<Event> {
        let dispute = Dispute { id: self.fresh_id("dp_double"), amount, status, case_type, created: clock::now_s() };
        let intent = self.get_mut(intent_id);
        let event = intent.event("charge.dispute.created", dispute.to_json(intent));
        intent.disputes.push(dispute);
        vec![event]
    }
}

impl PaymentIntent {
    pub(super) fn is_disputed(&self) -> bool {
        self.disputes.iter().any(Dispute::has_taken_money)
    }
}
