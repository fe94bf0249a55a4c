//! Creating accounts with API v2 (<https://docs.stripe.com/api/v2/core/accounts/create>), and which API a platform has.
//! Afterwards such an account is like any other.

use std::collections::BTreeMap;

use serde_json::json;

use super::accounts::Accounts;
use super::request::{Parameters, metadata, text};
use super::response::GatewayResponse;
use super::{Gateway, clock};

const TOKEN_LIFETIME_S: u64 = 600;
/// What a token holds, and what must not be passed beside one.
const PERSONAL: [&str; 2] = ["contact_email", "display_name"];

/// How Stripe lets the shop create accounts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Platform {
    /// "Accounts v1 support" in the dashboard, which is off for new platforms.
    pub has_v1: bool,
    pub has_v2: bool,
    /// API v2 then takes personal data only in an account token.
    pub is_in_france: bool,
}

impl Platform {
    pub const NEW: Platform = Platform { has_v1: false, has_v2: true, is_in_france: false };
}

/// Both APIs, since some tests run earlier releases.
impl Default for Platform {
    fn default() -> Self {
        Platform { has_v1: true, ..Platform::NEW }
    }
}

#[derive(Default)]
pub struct AccountApis {
    platform: Platform,
    /// The contents of the tokens that were not used yet.
    tokens: BTreeMap<String, Vec<(String, String)>>,
}

impl AccountApis {
    pub fn create_v1(&self, accounts: &mut Accounts, parameters: &Parameters) -> GatewayResponse {
        if self.platform.has_v1 {
            return accounts.create(parameters);
        }
        let message = "Create connected accounts with POST /v2/core/accounts, or enable Accounts v1 support.";
        GatewayResponse::refused(400, json!({ "type": "invalid_request_error", "message": message }))
    }

    pub fn create_token(&mut self, parameters: &Parameters) -> GatewayResponse {
        let id = format!("accttok_double{:016x}", getrandom::u64().expect("the system has random numbers"));
        self.tokens.insert(id.clone(), parameters.to_vec());
        GatewayResponse::ok(json!({
            "id": id, "object": "v2.core.account_token", "created": time(clock::now_s()),
            "expires_at": time(clock::now_s() + TOKEN_LIFETIME_S), "livemode": false, "used": false,
        }))
    }

    pub fn create_v2(&mut self, accounts: &mut Accounts, parameters: &Parameters) -> GatewayResponse {
        if !self.platform.has_v2 {
            return GatewayResponse::bad_request("accounts_v2_access_blocked", "Accounts v2 is not enabled.");
        }
        let has_personal_data = PERSONAL.iter().any(|name| text(parameters, name).is_some());
        let person = match text(parameters, "account_token") {
            None if self.platform.is_in_france => {
                return GatewayResponse::bad_request("account_token_required", "This platform must use a token.");
            }
            None => Some(parameters.to_vec()),
            Some(_) if has_personal_data => {
                return GatewayResponse::bad_request("param_alongside_account_token", "It belongs into the token.");
            }
            Some(token) => self.tokens.remove(token),
        };
        let required = [
            person.as_deref().and_then(|person| text(person, "contact_email")),
            text(parameters, "identity[country]"),
            text(parameters, "configuration[merchant][capabilities][card_payments][requested]"),
            text(parameters, "dashboard"),
            text(parameters, "defaults[responsibilities][fees_collector]"),
            text(parameters, "defaults[responsibilities][losses_collector]"),
        ];
        let [Some(email), Some(country), Some(cards), Some(dashboard), Some(_), Some(_)] = required else {
            return GatewayResponse::parameter_missing();
        };
        let as_v1 = [
            ("email", email),
            ("country", country),
            ("capabilities[card_payments][requested]", cards),
            ("capabilities[transfers][requested]", cards),
        ];
        let mut form = as_v1.map(|(name, value)| (name.to_owned(), value.to_owned())).to_vec();
        form.extend(parameters.iter().filter(|(name, _)| name.starts_with("metadata[")).cloned());
        let account = accounts.create(&form).body;
        GatewayResponse::ok(json!({
            "id": account["id"], "object": "v2.core.account", "applied_configurations": ["merchant"],
            "contact_email": email, "created": time(clock::now_s()), "dashboard": dashboard, "livemode": false,
            "metadata": metadata(parameters),
        }))
    }
}

/// API v2 writes times as text.
fn time(seconds: u64) -> String {
    jiff::Timestamp::from_second(seconds as i64).expect("the clock has a real time").to_string()
}

impl Gateway {
    pub fn set_platform(&self, platform: Platform) {
        self.inner.state().account_apis.platform = platform;
    }
}
