//! The shop's own account: its status, what its key may do, and its webhook endpoints.

use serde_json::{Value, json};

use super::Gateway;
use super::clock;
use super::fault_plan::Operation;
use super::request::Parameters;
use super::response::GatewayResponse;

/// How the gateway treats the shop's key.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum KeyAccess {
    #[default]
    Full,
    /// A restricted key that may read neither the account nor its webhook endpoints.
    PaymentsOnly,
    Revoked,
}

#[derive(Default)]
pub struct OwnAccount {
    access: KeyAccess,
    has_charges_disabled: bool,
    /// Oldest first.
    endpoints: Vec<Value>,
}

impl OwnAccount {
    /// Stripe's errors repeat the end of the key, and have no code.
    pub fn admit(&self, key: &str, operation: Operation) -> Result<(), GatewayResponse> {
        let masked = format!("sk_****{}", key.get(key.len().saturating_sub(4)..).unwrap_or_default());
        let (status, message) = match (self.access, operation) {
            (KeyAccess::Revoked, _) => (401, format!("Invalid API Key provided: {masked}")),
            (KeyAccess::PaymentsOnly, Operation::RetrieveOwnAccount | Operation::ListWebhookEndpoints) => {
                (403, format!("The provided key '{masked}' does not have the required permissions for this endpoint."))
            }
            _ => return Ok(()),
        };
        Err(GatewayResponse::refused(status, json!({ "type": "invalid_request_error", "message": message })))
    }

    /// <https://docs.stripe.com/api/accounts/object>
    pub fn retrieve(&self) -> GatewayResponse {
        let charges_enabled = !self.has_charges_disabled;
        GatewayResponse::ok(json!({ "id": "acct_double_own", "object": "account", "charges_enabled": charges_enabled }))
    }

    /// <https://docs.stripe.com/api/webhook_endpoints/list>. Secrets are not listed.
    pub fn list_endpoints(&self, parameters: &Parameters) -> GatewayResponse {
        GatewayResponse::page("/v1/webhook_endpoints", self.endpoints.clone(), parameters)
    }
}

impl Gateway {
    pub fn set_key_access(&self, access: KeyAccess) {
        self.inner.state().own_account.access = access;
    }

    /// Sets what the shop's own account reports. It has no effect on payments.
    pub fn set_charges_enabled(&self, is_enabled: bool) {
        self.inner.state().own_account.has_charges_disabled = !is_enabled;
    }

    /// Lists a webhook endpoint, or changes the one with this URL. [`Gateway::send_webhooks_to`] delivers events.
    pub fn set_webhook_endpoint(&self, url: &str, events: &[&str], is_enabled: bool) {
        let mut state = self.inner.state();
        let endpoints = &mut state.own_account.endpoints;
        let index = endpoints.iter().position(|endpoint| endpoint["url"] == url).unwrap_or_else(|| {
            endpoints.push(Value::Null);
            endpoints.len() - 1
        });
        endpoints[index] = json!({
            "id": format!("we_double_{:08}", index + 1), "object": "webhook_endpoint", "url": url,
            "enabled_events": events, "status": if is_enabled { "enabled" } else { "disabled" },
            "api_version": null, "application": null, "description": null, "metadata": {},
            "created": clock::now_s(), "livemode": false,
        });
    }
}
