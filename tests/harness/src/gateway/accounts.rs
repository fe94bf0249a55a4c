//! Connected accounts and their onboarding links (<https://docs.stripe.com/api/accounts>). An account can take payments
//! once its owner has completed the onboarding.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::clock;
use super::events::Event;
use super::request::{Account, Parameters, metadata, text};
use super::response::GatewayResponse;

/// The path of the onboarding page, which is followed by the token of a link.
pub const ONBOARDING_PATH: &str = "/connect/onboarding/";
const LINK_LIFETIME_S: u64 = 300;
/// Some of the countries in which a foreign platform cannot collect fees.
const COUNTRIES_WITHOUT_FEES: [&str; 3] = ["BR", "IN", "MX"];

/// All connected accounts by id, and their links by token. Ids are numbered, so they sort by age.
#[derive(Default)]
pub struct Accounts {
    all: BTreeMap<String, ConnectedAccount>,
    links: BTreeMap<String, Link>,
}

struct ConnectedAccount {
    id: String,
    /// The form that created it.
    request: Vec<(String, String)>,
    created: u64,
    has_submitted_details: bool,
    is_active: bool,
    /// Whether the owner still lets the platform use the account.
    is_accessible: bool,
}

/// A link to the onboarding page, which can be opened once.
#[derive(Clone)]
pub struct Link {
    pub account: String,
    pub refresh_url: String,
    pub return_url: String,
    pub is_used: bool,
}

impl Accounts {
    pub fn create(&mut self, parameters: &Parameters) -> GatewayResponse {
        if text(parameters, "country").is_none() {
            return GatewayResponse::parameter_missing();
        }
        if has_requested(parameters, "card_payments") && !has_requested(parameters, "transfers") {
            return GatewayResponse::bad_request("parameter_missing", "card_payments needs transfers as well.");
        }
        let account = ConnectedAccount {
            id: format!("acct_double{:08}", self.all.len() + 1),
            request: parameters.to_vec(),
            created: clock::now_s(),
            has_submitted_details: false,
            is_active: false,
            is_accessible: true,
        };
        let response = GatewayResponse::ok(account.to_json());
        self.all.insert(account.id.clone(), account);
        response
    }

    pub fn retrieve(&self, id: &str) -> GatewayResponse {
        match self.accessible(id) {
            Ok(account) => GatewayResponse::ok(account.to_json()),
            Err(response) => response,
        }
    }

    /// Lists the accounts that the platform can use.
    pub fn list(&self, parameters: &Parameters) -> GatewayResponse {
        let accessible = self.all.values().filter(|account| account.is_accessible);
        GatewayResponse::page("/v1/accounts", accessible.map(ConnectedAccount::to_json).collect(), parameters)
    }

    pub fn create_link(&mut self, parameters: &Parameters, origin: &str) -> GatewayResponse {
        let given = ["account", "type", "refresh_url", "return_url"].map(|name| text(parameters, name));
        let [Some(account), Some("account_onboarding"), Some(refresh_url), Some(return_url)] = given else {
            return GatewayResponse::parameter_missing();
        };
        if let Err(response) = self.accessible(account) {
            return response;
        }
        let link = Link {
            account: account.to_owned(),
            refresh_url: refresh_url.to_owned(),
            return_url: return_url.to_owned(),
            is_used: false,
        };
        let token = format!("{:016x}", getrandom::u64().expect("the system has random numbers"));
        let url = format!("{origin}{ONBOARDING_PATH}{token}");
        self.links.insert(token, link);
        GatewayResponse::ok(json!({
            "object": "account_link", "url": url, "created": clock::now_s(),
            "expires_at": clock::now_s() + LINK_LIFETIME_S,
        }))
    }

    /// Rejects a `Stripe-Account` that the platform cannot use.
    pub fn check_access(&self, account: Account) -> Result<(), GatewayResponse> {
        account.map_or(Ok(()), |id| self.accessible(id).map(drop))
    }

    /// Rejects a payment that the account cannot take.
    pub fn check_charge(&self, account: Account, parameters: &Parameters) -> Result<(), GatewayResponse> {
        let has_fee = text(parameters, "application_fee_amount").is_some();
        let (code, message) = match account.and_then(|id| self.all.get(id)) {
            None if has_fee => (None, "An application fee needs a payment on a connected account."),
            Some(account) if !account.is_active => (None, "This account cannot currently make charges."),
            Some(account) if has_fee && COUNTRIES_WITHOUT_FEES.contains(&account.country().as_str()) => {
                (Some("application_fees_not_allowed"), "The platform cannot collect fees in this account's country.")
            }
            _ => return Ok(()),
        };
        let mut error = json!({ "type": "invalid_request_error", "message": message });
        if let Some(code) = code {
            error["code"] = json!(code);
        }
        Err(GatewayResponse::refused(400, error))
    }

    pub fn ids(&self) -> Vec<String> {
        self.all.keys().cloned().collect()
    }

    pub fn link(&self, token: &str) -> Result<&Link> {
        self.links.get(token).context("there is no such onboarding link")
    }

    /// Marks a link as used. Fails if it was used before.
    pub fn open_link(&mut self, token: &str) -> Result<Link> {
        let link = self.links.get_mut(token).context("there is no such onboarding link")?;
        ensure!(!link.is_used, "the onboarding link was used before");
        link.is_used = true;
        Ok(link.clone())
    }

    /// Activates or restricts `card_payments`. Activating implies that the onboarding is complete.
    pub fn set_card_payments(&mut self, id: &str, is_active: bool) -> Result<Vec<Event>> {
        let account = self.all.get_mut(id).with_context(|| format!("there is no {id}"))?;
        account.is_active = is_active && has_requested(&account.request, "card_payments");
        account.has_submitted_details |= is_active;
        let object = account.to_json();
        Ok(vec![Event { kind: "account.updated", account: Some(id.to_owned()), object }])
    }

    pub fn set_access(&mut self, id: &str, is_accessible: bool) -> Result<Vec<Event>> {
        self.all.get_mut(id).with_context(|| format!("there is no {id}"))?.is_accessible = is_accessible;
        let kind = if is_accessible { "account.application.authorized" } else { "account.application.deauthorized" };
        let object = json!({ "id": "ca_double", "object": "application", "name": "Live Drops" });
        Ok(vec![Event { kind, account: Some(id.to_owned()), object }])
    }

    /// Whether the platform gets the webhooks of an account.
    pub fn is_accessible(&self, id: &str) -> bool {
        self.accessible(id).is_ok()
    }

    fn accessible(&self, id: &str) -> Result<&ConnectedAccount, GatewayResponse> {
        self.all.get(id).filter(|account| account.is_accessible).ok_or_else(|| {
            let message = format!("The key has no access to {id}, or that account does not exist.");
            GatewayResponse::invalid(403, "invalid_request_error", "account_invalid", &message)
        })
    }
}

impl ConnectedAccount {
    fn country(&self) -> String {
        text(&self.request, "country").unwrap_or_default().to_ascii_uppercase()
    }

    fn to_json(&self) -> Value {
        let disabled_reason = match (self.is_active, self.has_submitted_details) {
            (true, _) => None,
            (false, false) => Some("requirements.past_due"),
            (false, true) => Some("other"),
        };
        json!({
            "id": self.id, "object": "account", "created": self.created, "country": self.country(),
            "email": text(&self.request, "email"), "metadata": metadata(&self.request),
            "charges_enabled": self.is_active, "details_submitted": self.has_submitted_details,
            "capabilities": { "card_payments": if self.is_active { "active" } else { "inactive" } },
            "requirements": { "disabled_reason": disabled_reason },
        })
    }
}

fn has_requested(parameters: &Parameters, capability: &str) -> bool {
    text(parameters, &format!("capabilities[{capability}][requested]")) == Some("true")
}
