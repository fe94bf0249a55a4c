//! The list of an account's payment intents (<https://docs.stripe.com/api/payment_intents/list>).

use super::{GatewayResponse, PaymentIntent, PaymentIntents};
use crate::gateway::request::{Account, Parameters, array, number};

impl PaymentIntents {
    pub fn list(&self, account: Account, parameters: &Parameters) -> GatewayResponse {
        let since = number(parameters, "created[gte]").unwrap_or_default();
        let expands_charge = array(parameters, "expand").contains(&"data.latest_charge");
        let show = |intent: &PaymentIntent| {
            let mut shown = intent.to_json();
            if expands_charge && shown["latest_charge"].is_string() {
                shown["latest_charge"] = intent.charge_json();
            }
            shown
        };
        let selected =
            self.all.values().filter(|intent| intent.account.as_deref() == account && intent.created >= since);
        GatewayResponse::page("/v1/payment_intents", selected.map(show).collect(), parameters)
    }
}
