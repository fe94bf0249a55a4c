//! The shop's own account: its status, what its key may do, and its webhook endpoints.

use serde_json::{Value, json};

use super::Gateway;
use super::clock;
use super::fault_plan::Operation;
use super::request::{Call, Parameters, text};
use super::response::GatewayResponse;

/// How the gateway treats the shop's key.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum KeyAccess {
    #[default]
    Full,
    /// A restricted key that may read neither the account nor its webhook endpoints.
    PaymentsOnly,
    /// A restricted key that may read everything and write nothing.
    ReadOnly,
    /// A restricted key that may do everything but this.
    Without(Operation),
    Revoked,
}

#[derive(Default)]
pub struct OwnAccount {
    access: KeyAccess,
    has_charges_disabled: bool,
    lacks_connect: bool,
    /// Oldest first.
    endpoints: Vec<Value>,
}

impl OwnAccount {
    /// Stripe's errors repeat the end of the key, and have no code.
    pub fn admit(&self, key: &str, call: &Call) -> Result<(), GatewayResponse> {
        let masked = format!("sk_****{}", key.get(key.len().saturating_sub(4)..).unwrap_or_default());
        let denied = format!("The provided key '{masked}' does not have the required permissions for this endpoint.");
        let (status, message) = match (self.access, call.operation) {
            _ if key.starts_with("Bearer pk_") => return admit_publishable(key, call),
            (KeyAccess::Revoked, _) => (401, format!("Invalid API Key provided: {masked}")),
            (KeyAccess::PaymentsOnly, Operation::RetrieveOwnAccount | Operation::ListWebhookEndpoints) => (403, denied),
            (KeyAccess::ReadOnly, operation) if !operation.is_read() => (403, denied),
            (KeyAccess::Without(missing), operation) if operation == missing => (403, denied),
            (_, Operation::CreateAccountToken) if key.contains("_live_") => {
                let code = "token_must_be_created_with_publishable_key";
                return Err(GatewayResponse::bad_request(code, "Live mode needs the publishable key."));
            }
            (_, Operation::CreateAccount | Operation::CreateAccountV2) if self.lacks_connect => {
                (400, "This account has not signed up for Connect.".to_owned())
            }
            _ => return Ok(()),
        };
        Err(GatewayResponse::refused(status, json!({ "type": "invalid_request_error", "message": message })))
    }

    /// <https://docs.stripe.com/api/accounts/object>
    pub fn retrieve(&self) -> GatewayResponse {
        let charges_enabled = !self.has_charges_disabled;
        GatewayResponse::ok(json!({
            "id": "acct_double_own", "object": "account", "charges_enabled": charges_enabled, "default_currency": "eur",
            "country": "DE", "capabilities": { "card_payments": "active" },
        }))
    }

    /// <https://docs.stripe.com/api/webhook_endpoints/list>. Secrets are not listed.
    pub fn list_endpoints(&self, parameters: &Parameters) -> GatewayResponse {
        GatewayResponse::page("/v1/webhook_endpoints", self.endpoints.clone(), parameters)
    }
}

/// A publishable key creates account tokens, and reads a payment whose client secret it has. One that ends with `_other`
/// belongs to another account, and one with `_revoked` to none.
fn admit_publishable(key: &str, call: &Call) -> Result<(), GatewayResponse> {
    let has_secret = text(&call.parameters, "client_secret").is_some_and(|secret| secret.starts_with(&call.id));
    let is_allowed =
        call.operation == Operation::CreateAccountToken || (call.operation == Operation::Retrieve && has_secret);
    if key.ends_with("_revoked") || !is_allowed {
        let error = json!({ "type": "invalid_request_error", "message": "Invalid API Key provided" });
        return Err(GatewayResponse::refused(401, error));
    }
    if key.ends_with("_other") { Err(GatewayResponse::not_found("payment_intent")) } else { Ok(()) }
}

impl Gateway {
    pub fn set_key_access(&self, access: KeyAccess) {
        self.inner.state().own_account.access = access;
    }

    /// Sets what the shop's own account reports. It has no effect on payments.
    pub fn set_charges_enabled(&self, is_enabled: bool) {
        self.inner.state().own_account.has_charges_disabled = !is_enabled;
    }

    /// Sets whether the shop has signed up for Connect, which it needs to create accounts.
    pub fn set_connect_enabled(&self, is_enabled: bool) {
        self.inner.state().own_account.lacks_connect = !is_enabled;
    }

    /// The payment method domains of the shop's own account.
    pub fn own_domains(&self) -> Vec<String> {
        self.inner.state().domains.names(None)
    }

    /// Lists a webhook endpoint, or changes the one with this URL. One that ends with `/connect` is for connected accounts.
    /// [`Gateway::send_webhooks_to`] delivers events.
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
            "api_version": null, "description": null, "metadata": {},
            "application": url.ends_with("/connect").then_some("ca_double"),
            "created": clock::now_s(), "livemode": false,
        });
    }
}
