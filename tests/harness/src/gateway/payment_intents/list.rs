//! The list of all payment intents (<https://docs.stripe.com/api/payment_intents/list>).

use serde_json::json;

use super::{GatewayResponse, Parameters, PaymentIntent, PaymentIntents, number, page, text};

impl PaymentIntents {
    pub fn list(&self, parameters: &Parameters) -> GatewayResponse {
        let since = number(parameters, "created[gte]").unwrap_or_default();
        let expands_charge = text(parameters, "expand[]") == Some("data.latest_charge");
        let show = |intent: &PaymentIntent| {
            let mut shown = intent.to_json();
            if expands_charge && shown["latest_charge"].is_string() {
                shown["latest_charge"] = json!({
                    "id": shown["latest_charge"], "object": "charge", "amount": intent.amount,
                    "amount_refunded": self.given_back(&intent.id),
                });
            }
            shown
        };
        let shown = self.all.values().filter(|intent| intent.created >= since).map(show);
        page("/v1/payment_intents", shown.collect(), parameters)
    }
}
