//! The payment methods that an account can charge (<https://docs.stripe.com/connect/account-capabilities>).

use livedrop_domain::books::payments::{Capabilities, CardsOnly, Method, Methods};
use serde_json::Value;

use super::client::ApiResponse;
use super::rate_limit::Endpoint;
use super::{Stripe, types};
use crate::gateway::GatewayError;

impl Stripe {
    /// On behalf of a creator, these are those of the creator's account.
    pub(super) async fn own_capabilities(&self) -> Result<Capabilities, GatewayError> {
        self.capabilities_of(&self.read_setting("/v1/account").await?).await
    }

    /// Those of the account that this client acts on, as Stripe has shown it. One that the key may not read takes only cards.
    pub(super) async fn capabilities_of(&self, account: &Value) -> Result<Capabilities, GatewayError> {
        let configurations = self.read_setting("/v1/payment_method_configurations").await?;
        let mut capabilities =
            of_account(account, default_configuration(&configurations, self.client.is_for_creator()));
        if capabilities.methods != Methods::CARDS && !self.may_read_tokens().await? {
            capabilities.cards_only = Some(CardsOnly::UnreadableTokens);
        }
        Ok(capabilities)
    }

    /// Tokens have no list, so it asks for one that does not exist.
    async fn may_read_tokens(&self) -> Result<bool, GatewayError> {
        let response = self.client.get(Endpoint::Settings, "/v1/confirmation_tokens/ctoken_0").await?;
        Ok(!matches!(response, ApiResponse::Error(error) if error.status == 403))
    }

    /// Null if Stripe refuses to tell.
    async fn read_setting(&self, path: &str) -> Result<Value, GatewayError> {
        match self.client.get(Endpoint::Settings, path).await? {
            ApiResponse::Success(body) => types::parse(&body),
            ApiResponse::Error(_) => Ok(Value::Null),
        }
    }
}

/// A method counts if its capability is active, and the dashboard does not have it off. PayPal has no capability, so only the
/// dashboard shows that it is connected.
fn of_account(account: &Value, dashboard: &Value) -> Capabilities {
    let is_usable = |method: &Method| {
        let is_available = dashboard[method.name()]["available"].as_bool();
        match method.capability() {
            Some(name) => account["capabilities"][name] == "active" && is_available != Some(false),
            None => is_available == Some(true),
        }
    };
    Capabilities {
        methods: Method::ALL.into_iter().filter(is_usable).collect(),
        country: account["country"].as_str().and_then(|code| code.parse().ok()),
        cards_only: None,
    }
}

/// The dashboard's settings for the shop's payments, or null. A creator's account has its own and the shop's, which name an
/// application.
fn default_configuration(configurations: &Value, is_for_creator: bool) -> &Value {
    let all = configurations["data"].as_array().into_iter().flatten();
    let mut defaults = all.filter(|configuration| configuration["is_default"] == true);
    defaults.find(|configuration| configuration["application"].is_string() == is_for_creator).unwrap_or(&Value::Null)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_active_capabilities_of_known_methods_count() {
        let listed = json!({"ideal_payments": "active", "klarna_payments": "pending", "sepa_debit_payments": "active"});
        let capabilities = of_account(&json!({"country": "NL", "capabilities": listed}), &Value::Null);
        assert_eq!(capabilities.methods, Methods::from_iter([Method::Ideal]));
        assert_eq!(capabilities.country, "NL".parse().ok());
        assert_eq!(of_account(&Value::Null, &Value::Null), Capabilities::default());
    }

    #[test]
    fn the_dashboard_turns_methods_off_and_paypal_on() {
        let account = json!({"capabilities": {"ideal_payments": "active", "klarna_payments": "active"}});
        let configurations = json!({"data": [
            {"is_default": true, "application": "ca_1", "ideal": {"available": false}},
            {"is_default": true, "application": null, "klarna": {"available": false}, "paypal": {"available": true}},
        ]});
        let methods =
            |is_for_creator| of_account(&account, default_configuration(&configurations, is_for_creator)).methods;
        assert_eq!(methods(false), Methods::from_iter([Method::Ideal, Method::PayPal]));
        assert_eq!(methods(true), Methods::from_iter([Method::Klarna]));
    }
}
