//! Payments that the buyer approves at a bank or in an app (<https://docs.stripe.com/payments/bank-redirects>).

use anyhow::{Context, Result};
use reqwest::Url;
use serde_json::json;

use super::{Event, GatewayResponse, PaymentIntent, PaymentIntents};
use crate::gateway::bank::BANK_PATH;
use crate::gateway::method_types;

pub(super) struct BankVisit {
    return_url: String,
    is_decided: bool,
}

impl PaymentIntent {
    pub(super) fn send_to_bank(
        &mut self,
        origin: &str,
        name: &str,
        return_url: String,
    ) -> (GatewayResponse, Vec<Event>) {
        let url = format!("{origin}{BANK_PATH}{}", self.id);
        self.status = "requires_action";
        self.next_action = Some(method_types::next_action(name, &url, &return_url));
        self.bank_visit = Some(BankVisit { return_url, is_decided: false });
        self.changed("payment_intent.requires_action")
    }
}

impl PaymentIntents {
    /// Only the first decision counts. Stripe calls a cancellation final, but does not say what becomes of a bank's page
    /// that is still open. So this assumes the worst: the buyer can still approve, and is charged.
    pub fn decide_at_bank(&mut self, id: &str, approves: bool) -> Result<Vec<Event>> {
        let intent = self.all.get_mut(id).with_context(|| format!("there is no {id}"))?;
        let visit = intent.bank_visit.as_mut().with_context(|| format!("{id} has no redirect"))?;
        if visit.is_decided {
            return Ok(Vec::new());
        }
        visit.is_decided = true;

        if approves {
            return Ok(self.charge(id).1);
        }
        if intent.status == "canceled" {
            return Ok(Vec::new());
        }

        intent.status = "requires_payment_method";
        intent.next_action = None;
        intent.method = None;
        intent.last_error = Some(json!({
            "type": "invalid_request_error", "code": "payment_intent_payment_attempt_failed",
            "message": "The customer did not approve the payment.",
        }));
        Ok(intent.changed("payment_intent.payment_failed").1)
    }

    /// The return URL, with the query that Stripe adds to it.
    pub fn way_back(&self, id: &str) -> Result<String> {
        let intent = self.all.get(id).with_context(|| format!("there is no {id}"))?;
        let visit = intent.bank_visit.as_ref().with_context(|| format!("{id} has no redirect"))?;
        let mut url = Url::parse(&visit.return_url)?;
        url.query_pairs_mut()
            .append_pair("payment_intent", id)
            .append_pair("payment_intent_client_secret", &intent.client_secret)
            .append_pair("redirect_status", if intent.status == "succeeded" { "succeeded" } else { "failed" });
        Ok(url.into())
    }
}
