//! Connected accounts and their onboarding links, in API v2 (<https://docs.stripe.com/api/v2/core/accounts>). An account
//! can take payments once its owner has completed the onboarding.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::clock;
use super::events::Event;
use super::request::{Account, Parameters, array, number, text};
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
    /// The body of the request that created it.
    request: Value,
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
    pub fn create(&mut self, request: &Value) -> GatewayResponse {
        if request["configuration"]["merchant"].is_object() {
            let required = [
                "/identity/country",
                "/dashboard",
                "/defaults/responsibilities/fees_collector",
                "/defaults/responsibilities/losses_collector",
            ];
            if let Some(field) = required.iter().find(|field| request.pointer(field).is_none_or(Value::is_null)) {
                return GatewayResponse::bad_request("invalid_fields", &format!("A merchant needs {field}."));
            }
        }
        let account = ConnectedAccount {
            id: format!("acct_double{:08}", self.all.len() + 1),
            request: request.clone(),
            created: clock::now_s(),
            has_submitted_details: false,
            is_active: false,
            is_accessible: true,
        };
        let include: Vec<&str> =
            request["include"].as_array().into_iter().flatten().filter_map(Value::as_str).collect();
        let response = GatewayResponse::ok(account.to_json(&include));
        self.all.insert(account.id.clone(), account);
        response
    }

    pub fn retrieve(&self, id: &str, parameters: &Parameters) -> GatewayResponse {
        match self.accessible(id) {
            Ok(account) => GatewayResponse::ok(account.to_json(&array(parameters, "include"))),
            Err(response) => response,
        }
    }

    /// Lists the accounts that the platform can use, newest first. A page token is the id of the page's first account.
    pub fn list(&self, parameters: &Parameters) -> GatewayResponse {
        let (limit, first) = (number(parameters, "limit").unwrap_or(10) as usize, text(parameters, "page"));
        let accessible = self.all.values().rev().filter(|account| account.is_accessible);
        let mut rest = accessible.filter(|account| first.is_none_or(|first| account.id.as_str() <= first));
        let data: Vec<Value> = rest.by_ref().take(limit).map(|account| account.to_json(&[])).collect();
        let next = rest.next().map(|account| format!("/v2/core/accounts?limit={limit}&page={}", account.id));
        GatewayResponse::ok(json!({ "data": data, "next_page_url": next, "previous_page_url": null }))
    }

    pub fn create_link(&mut self, request: &Value, origin: &str) -> GatewayResponse {
        let (use_case, account) = (&request["use_case"], request["account"].as_str().unwrap_or_default());
        if let Err(response) = self.accessible(account) {
            return response;
        }
        let onboarding = &use_case["account_onboarding"];
        let (Some(refresh_url), true) = (onboarding["refresh_url"].as_str(), use_case["type"] == "account_onboarding")
        else {
            return GatewayResponse::bad_request("invalid_fields", "An onboarding link needs a refresh_url.");
        };
        let link = Link {
            account: account.to_owned(),
            refresh_url: refresh_url.to_owned(),
            return_url: onboarding["return_url"].as_str().unwrap_or(refresh_url).to_owned(),
            is_used: false,
        };
        let token = format!("{:016x}", getrandom::u64().expect("the system has random numbers"));
        let url = format!("{origin}{ONBOARDING_PATH}{token}");
        self.links.insert(token, link);
        GatewayResponse::ok(json!({
            "object": "v2.core.account_link", "account": account, "url": url, "use_case": use_case, "livemode": false,
            "created": timestamp(clock::now_s()), "expires_at": timestamp(clock::now_s() + LINK_LIFETIME_S),
        }))
    }

    /// Rejects a `Stripe-Account` that the platform cannot use.
    pub fn check_access(&self, account: Account) -> Result<(), GatewayResponse> {
        match account {
            Some(id) if self.accessible(id).is_err() => {
                let message = format!("The key has no access to {id}, or that account does not exist.");
                Err(GatewayResponse::invalid(403, "invalid_request_error", "account_invalid", &message))
            }
            _ => Ok(()),
        }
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
        account.is_active = is_active && account.has_requested_cards();
        account.has_submitted_details |= is_active;
        // Accounts of v2 also cause the events of v1.
        let object = json!({
            "id": id, "object": "account", "charges_enabled": account.is_active,
            "details_submitted": account.has_submitted_details,
            "capabilities": { "card_payments": if account.is_active { "active" } else { "inactive" } },
        });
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
        let error = |status, code, message| GatewayResponse::invalid(status, "invalid_request_error", code, message);
        match self.all.get(id) {
            Some(account) if account.is_accessible => Ok(account),
            Some(_) => Err(error(403, "forbidden", "The key has no access to this account.")),
            None => Err(error(404, "not_found", "No such account.")),
        }
    }
}

impl ConnectedAccount {
    fn country(&self) -> String {
        self.request["identity"]["country"].as_str().unwrap_or_default().to_ascii_uppercase()
    }

    fn has_requested_cards(&self) -> bool {
        self.request["configuration"]["merchant"]["capabilities"]["card_payments"]["requested"] == true
    }

    /// Fields that are not in `include` are null, whatever their value.
    fn to_json(&self, include: &[&str]) -> Value {
        let request = &self.request;
        let is_merchant = request["configuration"]["merchant"].is_object();
        let applied: &[&str] = if is_merchant { &["merchant"] } else { &[] };
        let mut account = json!({
            "id": self.id, "object": "v2.core.account", "applied_configurations": applied, "livemode": false,
            "created": timestamp(self.created), "closed": false, "contact_email": request["contact_email"],
            "display_name": request["display_name"], "dashboard": request["dashboard"], "metadata": request["metadata"],
            "configuration": null, "defaults": null, "identity": null, "requirements": null,
        });
        if is_merchant && include.contains(&"configuration.merchant") {
            let card_payments = self.has_requested_cards().then(|| self.card_payments());
            let merchant = json!({ "applied": true, "capabilities": { "card_payments": card_payments } });
            account["configuration"] = json!({ "merchant": merchant });
        }
        if is_merchant && include.contains(&"defaults") {
            account["defaults"] = request["defaults"].clone();
            account["defaults"]["responsibilities"]["requirements_collector"] = json!("stripe");
        }
        if include.contains(&"identity") {
            account["identity"] = json!({ "country": self.country() });
        }
        account
    }

    fn card_payments(&self) -> Value {
        let (code, resolution) = match (self.is_active, self.has_submitted_details) {
            (true, _) => return json!({ "status": "active", "status_details": [] }),
            (false, false) => ("requirements_past_due", "provide_info"),
            (false, true) => ("restricted_other", "contact_stripe"),
        };
        json!({ "status": "restricted", "status_details": [{ "code": code, "resolution": resolution }] })
    }
}

/// API v2 writes times in RFC 3339.
fn timestamp(seconds: u64) -> String {
    jiff::Timestamp::from_second(seconds as i64).expect("the clock shows a valid time").to_string()
}
