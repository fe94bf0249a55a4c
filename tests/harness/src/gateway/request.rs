//! Requests to the mock gateway: their routes, headers and parameters.

use std::collections::BTreeMap;

use axum::http::{HeaderMap, Method, Uri};
use reqwest::Url;
use serde_json::Value;

use super::fault_plan::Operation;
use super::response::GatewayResponse;

/// The parameters of a form or a query.
pub type Parameters = [(String, String)];

/// The id of a connected account, or `None` for the platform's own account.
pub type Account<'a> = Option<&'a str>;

/// A parsed request.
pub struct Call {
    pub operation: Operation,
    /// The id in the path, if there is one.
    pub id: String,
    pub endpoint: String,
    /// From `Stripe-Account`.
    pub account: Option<String>,
    /// The query and the form.
    pub parameters: Vec<(String, String)>,
    pub key: Option<String>,
    /// The URL at which the client has reached the gateway.
    pub origin: String,
}

impl Call {
    pub fn parse(method: &Method, uri: &Uri, headers: &HeaderMap, body: &str) -> Result<Self, GatewayResponse> {
        let (operation, id) = route(method, uri.path()).ok_or_else(|| GatewayResponse::not_found("route"))?;
        let mut parameters = decode(uri.query().unwrap_or_default());
        let content_type = header(headers, "content-type").unwrap_or_default();
        if operation.is_v2() {
            // The versions that have API v2 have a name after their date.
            let has_version = header(headers, "stripe-version").is_some_and(|version| version.contains('.'));
            match serde_json::from_str(body) {
                Ok(json) if has_version && content_type == "application/json" => parameters.extend(flatten("", &json)),
                _ => return Err(GatewayResponse::bad_request("invalid_fields", "API v2 needs JSON and its version.")),
            }
        } else if body.is_empty() || content_type.starts_with("application/x-www-form-urlencoded") {
            parameters.extend(decode(body));
        } else {
            return Err(GatewayResponse::bad_request("parameter_missing", "The body must be a form."));
        }
        Ok(Call {
            operation,
            id: id.to_owned(),
            endpoint: format!("{method} {}", uri.path()),
            account: header(headers, "stripe-account"),
            parameters,
            key: header(headers, "idempotency-key"),
            origin: format!("http://{}", header(headers, "host").unwrap_or_default()),
        })
    }
}

/// The operation of a request, and the id in its path.
pub fn route<'a>(method: &Method, path: &'a str) -> Option<(Operation, &'a str)> {
    let parts: Vec<&str> = path.split('/').skip(1).collect();
    Some(match (method, parts.as_slice()) {
        (&Method::POST, ["v1", "payment_intents"]) => (Operation::Create, ""),
        (&Method::GET, ["v1", "payment_intents"]) => (Operation::ListIntents, ""),
        (&Method::GET, ["v1", "payment_intents", id]) => (Operation::Retrieve, *id),
        (&Method::POST, ["v1", "payment_intents", id, "confirm"]) => (Operation::Confirm, *id),
        (&Method::POST, ["v1", "payment_intents", id, "cancel"]) => (Operation::Cancel, *id),
        (&Method::POST, ["v1", "refunds"]) => (Operation::Refund, ""),
        (&Method::GET, ["v1", "refunds"]) => (Operation::ListRefunds, ""),
        (&Method::GET, ["v1", "disputes"]) => (Operation::ListDisputes, ""),
        (&Method::GET, ["v1", "events"]) => (Operation::ListEvents, ""),
        (&Method::POST, ["v1", "payment_methods"]) => (Operation::CreateMethod, ""),
        (&Method::GET, ["v1", "payment_method_configurations"]) => (Operation::ListMethodConfigurations, ""),
        (&Method::GET, ["v1", "payment_methods", id]) => (Operation::RetrieveMethod, *id),
        (&Method::GET, ["v1", "confirmation_tokens", id]) => (Operation::RetrieveToken, *id),
        (&Method::POST, ["v1", "payment_method_domains"]) => (Operation::CreateDomain, ""),
        (&Method::GET, ["v1", "account"]) => (Operation::RetrieveOwnAccount, ""),
        (&Method::GET, ["v1", "webhook_endpoints"]) => (Operation::ListWebhookEndpoints, ""),
        (&Method::GET, ["v1", "payment_method_domains"]) => (Operation::ListDomains, ""),
        (&Method::POST, ["v1", "test_helpers", "confirmation_tokens"]) => (Operation::CreateTestToken, ""),
        (&Method::POST, ["v1", "accounts"]) => (Operation::CreateAccount, ""),
        (&Method::POST, ["v2", "core", "accounts"]) => (Operation::CreateAccountV2, ""),
        (&Method::POST, ["v2", "core", "account_tokens"]) => (Operation::CreateAccountToken, ""),
        (&Method::GET, ["v1", "accounts"]) => (Operation::ListAccounts, ""),
        (&Method::GET, ["v1", "accounts", id]) => (Operation::RetrieveAccount, *id),
        (&Method::POST, ["v1", "account_links"]) => (Operation::CreateAccountLink, ""),
        _ => return None,
    })
}

pub fn header(headers: &HeaderMap, name: &str) -> Option<String> {
    headers.get(name).and_then(|value| value.to_str().ok()).map(str::to_owned)
}

fn decode(form: &str) -> Vec<(String, String)> {
    let mut url = Url::parse("http://localhost/").expect("this is a URL");
    url.set_query(Some(form));
    url.query_pairs().into_owned().collect()
}

/// The values of a JSON object, under the names that they would have in a form.
fn flatten(name: &str, value: &Value) -> Vec<(String, String)> {
    let name_of = |field: &str| if name.is_empty() { field.to_owned() } else { format!("{name}[{field}]") };
    match value {
        Value::Object(fields) => fields.iter().flat_map(|(field, value)| flatten(&name_of(field), value)).collect(),
        Value::String(text) => vec![(name.to_owned(), text.clone())],
        other => vec![(name.to_owned(), other.to_string())],
    }
}

pub fn text<'a>(parameters: &'a Parameters, name: &str) -> Option<&'a str> {
    parameters.iter().find(|(given, _)| given == name).map(|(_, value)| value.as_str())
}

pub fn number(parameters: &Parameters, name: &str) -> Option<u64> {
    text(parameters, name)?.parse().ok()
}

/// The values of an array, given as `name[]` or as `name[0]`.
pub fn array<'a>(parameters: &'a Parameters, name: &str) -> Vec<&'a str> {
    let is_item = |given: &str| given.strip_prefix(name).is_some_and(|index| index.starts_with('['));
    parameters.iter().filter(|(given, _)| is_item(given)).map(|(_, value)| value.as_str()).collect()
}

pub fn metadata(parameters: &Parameters) -> BTreeMap<String, String> {
    let entry = |(name, value): &(String, String)| {
        let name = name.strip_prefix("metadata[")?.strip_suffix(']')?;
        Some((name.to_owned(), value.clone()))
    };
    parameters.iter().filter_map(entry).collect()
}

/// Parameters from string literals.
#[cfg(test)]
pub fn form(pairs: &[(&str, &str)]) -> Vec<(String, String)> {
    pairs.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect()
}
