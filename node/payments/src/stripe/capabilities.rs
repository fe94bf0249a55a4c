//! The payment methods that an account can charge (<https://docs.stripe.com/connect/account-capabilities>).

use livedrop_domain::payments::{Capabilities, Method};
use serde_json::Value;

use super::client::ApiResponse;
use super::rate_limit::Endpoint;
use super::{Stripe, types};
use crate::gateway::GatewayError;

impl Stripe {
    /// Those of the shop's own account. A key that may not read them takes only cards.
    pub(super) async fn own_capabilities(&self) -> Result<Capabilities, GatewayError> {
        let mut capabilities = of_account(&self.read_setting("/v1/account").await?);
        if has_paypal(&self.read_setting("/v1/payment_method_configurations").await?) {
            capabilities.methods = capabilities.methods.iter().chain([Method::PayPal]).collect();
        }
        Ok(capabilities)
    }

    /// Null if Stripe refuses to tell.
    pub(super) async fn read_setting(&self, path: &str) -> Result<Value, GatewayError> {
        match self.client.get(Endpoint::Settings, path).await? {
            ApiResponse::Success(body) => types::parse(&body),
            ApiResponse::Error(_) => Ok(Value::Null),
        }
    }
}

pub(super) fn of_account(account: &Value) -> Capabilities {
    let is_active = |method: &Method| method.capability().is_some_and(|name| account["capabilities"][name] == "active");
    Capabilities {
        methods: Method::ALL.into_iter().filter(is_active).collect(),
        country: account["country"].as_str().and_then(|code| code.parse().ok()),
    }
}

/// An account has no capability for PayPal, so only its dashboard's settings show that it is connected.
fn has_paypal(configurations: &Value) -> bool {
    let mut all = configurations["data"].as_array().into_iter().flatten();
    let own = all.find(|configuration| configuration["is_default"] == true && configuration["application"].is_null());
    own.is_some_and(|own| own["paypal"]["available"] == true)
}

#[cfg(test)]
mod tests {
    use livedrop_domain::payments::Methods;
    use serde_json::json;

    use super::*;

    #[test]
    fn only_active_capabilities_of_known_methods_count() {
        let listed = json!({"ideal_payments": "active", "klarna_payments": "pending", "sepa_debit_payments": "active"});
        let capabilities = of_account(&json!({"country": "NL", "capabilities": listed}));
        assert_eq!(capabilities.methods, Methods::from_iter([Method::Ideal]));
        assert_eq!(capabilities.country, "NL".parse().ok());
        assert_eq!(of_account(&Value::Null), Capabilities::default());
    }

    #[test]
    fn paypal_of_another_platform_does_not_count() {
        let list = |application: Option<&str>| json!({"data": [{"is_default": true, "application": application, "paypal": {"available": true}}]});
        assert!(has_paypal(&list(None)));
        assert!(!has_paypal(&list(Some("ca_1"))));
    }
}
