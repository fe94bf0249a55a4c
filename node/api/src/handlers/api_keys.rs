//! API keys of an account, and the sites on which a creator sells.

use axum::extract::{Path, State};
use http::{HeaderMap, StatusCode};
use livedrop_domain::people::accounts::{
    self, AddApiKey, ApiKey, KEY_NAME_MAX, ORIGIN_MAX, RevokeApiKey, Right, Role, SITES_MAX, SetSites,
};
use livedrop_domain::{AccountId, ApiKeyId, DAY_MS, Feature, Timestamp, View};
use livedrop_proto::rest;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::api_keys as api;
use livedrop_translations::text;
use url::Host;

use crate::auth::ApiKeyToken;
use crate::body::Json;
use crate::context::Context;
use crate::limits::Policy;
use crate::middleware::identity::{Caller, Seller};
use crate::problem::{Problem, from_to, list_of};
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency, error_codes, ids};
use livedrop_serializers::format;

/// The longest life of a key with an end, in days.
const DAYS_MAX: u32 = 3_650;
/// The most requests per minute of a key in a shop without rate limits, as of any account in the configuration.
const PER_MINUTE_MAX: u32 = 100_000_000;
const RIGHTS: [(Right, api::Right); 5] = [
    (Right::Read, api::Right::Read),
    (Right::Buy, api::Right::Buy),
    (Right::Sell, api::Right::Sell),
    (Right::Fulfil, api::Right::Fulfil),
    (Right::Customers, api::Right::Customers),
];

/// List the caller's API keys, oldest first.
pub async fn list(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
) -> Result<ApiResponse<rest::List<api::ApiKey>>, Problem> {
    let get = |view: &dyn View| accounts::api_keys(view, caller.account_id());
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let items: Vec<_> = read.value.iter().map(key_shape).collect();
    Ok(ApiResponse::ok(&rest::List { items, has_more: false, next_cursor: None }).at(read.index))
}

/// Create an API key.
pub async fn create(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
    Json(body): Json<api::NewApiKey>,
) -> Result<ApiResponse<api::ApiKey>, Problem> {
    if body.helper {
        if caller.0.role != Role::Creator {
            return Err(Problem::new(&error_codes::FORBIDDEN, text("detail-creators-only")));
        }
        state.require(Feature::HelperLinks)?;
    }
    if body.site.is_none() {
        caller.ensure_recent(&state).await?;
    }
    if body.rights.contains(&api::Right::Customers) {
        if caller.0.role != Role::Operator {
            return Err(Problem::new(&error_codes::FORBIDDEN, text("detail-operators-only")));
        }
        state.require(Feature::Vouching)?;
    }
    let account_id = caller.account_id();
    let token = ApiKeyToken::generate(account_id, ids::api_key(state.now()));
    let command = validate(&state, body, &token).await?;
    let (key, index) = state.propose(&context.request_id, command).await?;
    let url = key.is_helper().then(|| format!("{}{}#{}", state.public_url, api::HELPER_PATH, token.encode()));
    let created = api::ApiKey { key: Some(token.encode()), url, ..key_shape(&key) };
    Ok(ApiResponse::json(StatusCode::CREATED, &created).at(index))
}

/// Revoke an API key.
pub async fn revoke(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let key_id: ApiKeyId = id.parse().map_err(|_| Problem::not_found("key"))?;
    let command = RevokeApiKey { account_id: caller.account_id(), key_id };
    let (_, index) = state.propose(&context.request_id, command).await?;
    state.auth.invalidate_session(key_id.session());
    Ok(ApiResponse::no_content().at(index))
}

/// List the sites on which the caller sells.
pub async fn sites(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    headers: HeaderMap,
) -> Result<ApiResponse<api::Sites>, Problem> {
    let get = |view: &dyn View| accounts::get(view, creator_id);
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let origins = read.value.and_then(|account| account.sites).unwrap_or_default();
    Ok(ApiResponse::ok(&api::Sites { origins }).at(read.index))
}

/// Set the sites on which the caller sells.
pub async fn set_sites(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    context: Context,
    Json(body): Json<api::Sites>,
) -> Result<ApiResponse<api::Sites>, Problem> {
    let (mut validator, mut origins) = (Validator::default(), Vec::<String>::new());
    validator.ensure(body.origins.len() <= SITES_MAX, "/origins", list_of(SITES_MAX));
    for (place, typed) in body.origins.iter().enumerate().take(SITES_MAX) {
        let origin = parse_origin(typed).filter(|origin| !origins.contains(origin));
        origins.extend(validator.require(origin, &format!("/origins/{place}"), text("field-origin")));
    }
    validator.finish()?;
    let (creator, index) = state.propose(&context.request_id, SetSites { creator_id, origins }).await?;
    Ok(ApiResponse::ok(&api::Sites { origins: creator.sites.unwrap_or_default() }).at(index))
}

/// Checks all fields of a new key. `token` is what its owner will get.
async fn validate(state: &AppState, body: api::NewApiKey, token: &ApiKeyToken) -> Result<AddApiKey, Problem> {
    let api::NewApiKey { name, rights, expires_in_days, per_minute, site, helper } = body;
    let mut validator = Validator::default();
    validator.ensure(!helper || rights == [api::Right::Fulfil], "/rights", text("field-rights-of-helper"));
    let creator_id = match &site {
        Some(site) => {
            validator.ensure(rights == [api::Right::Buy], "/rights", text("field-rights-of-site"));
            let owner = site_owner(state, site).await?;
            validator.require(owner, "/site", text("field-site"))
        }
        None => {
            validator.ensure(!rights.is_empty(), "/rights", text("field-rights"));
            None
        }
    };
    let name =
        name.unwrap_or_else(|| site.iter().flat_map(|site| site.origin.chars()).take(KEY_NAME_MAX).collect::<String>());
    validator.line(&name, 1..=KEY_NAME_MAX, "/name");
    let is_life = expires_in_days.is_none_or(|days| (1..=DAYS_MAX).contains(&days));
    validator.ensure(is_life, "/expires_in_days", from_to(1, DAYS_MAX));
    let is_for_customers = rights.contains(&api::Right::Customers);
    if is_for_customers {
        validator.ensure(rights == [api::Right::Customers], "/rights", text("field-rights-of-customers"));
        validator.ensure(per_minute.is_none(), "/per_minute", text("field-rate-of-customers"));
    }
    let policy = if is_for_customers { Policy::Address } else { Policy::Account };
    let most = state.limits.as_ref().map_or(PER_MINUTE_MAX, |limits| limits.rate(policy).per_minute);
    let per_minute = per_minute.unwrap_or(most);
    validator.ensure((1..=most).contains(&per_minute), "/per_minute", from_to(1, most));
    validator.finish()?;
    let granted = RIGHTS.iter().filter(|(_, shown)| rights.contains(shown));
    Ok(AddApiKey {
        account_id: token.account_id,
        key_id: token.key_id,
        name,
        secret_hash: token.digest(),
        rights: granted.fold(0, |bits, (right, _)| bits | right.bit()),
        per_minute,
        lifetime_ms: expires_in_days.map(|days| u64::from(days) * DAY_MS),
        creator_id,
        helper: helper.then_some(true),
    })
}

/// The creator of a site, if they sell there.
async fn site_owner(state: &AppState, site: &api::KeySite) -> Result<Option<AccountId>, Problem> {
    let Ok(creator_id) = site.creator_id.parse::<AccountId>() else { return Ok(None) };
    consistency::read_existing(state, |view| {
        let sites = accounts::get(view, creator_id)?.and_then(|creator| creator.sites).unwrap_or_default();
        Ok(sites.contains(&site.origin).then_some(creator_id))
    })
    .await
}

/// What browsers send in `Origin` for the pages at an address: `https`, a name and an unusual port. To try it, the local
/// machine does without `https`.
fn parse_origin(text: &str) -> Option<String> {
    let text = text.trim_end_matches('/').to_ascii_lowercase();
    let (scheme, host) = text.split_once("://")?;
    let (name, port) = match host.split_once(':') {
        Some((name, port)) => (name, Some(port.parse::<u16>().ok()?)),
        None => (host, None),
    };
    // Browsers write letters beyond ASCII as `xn--…`.
    let name = Host::parse(name).ok()?.to_string();
    let is_letter = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_');
    let is_name = name.split('.').all(|label| !label.is_empty() && label.bytes().all(is_letter));
    let usual_port = match scheme {
        "https" => 443,
        "http" if name == "localhost" => 80,
        _ => return None,
    };
    let port = port.filter(|port| *port != usual_port).map(|port| format!(":{port}")).unwrap_or_default();
    Some(format!("{scheme}://{name}{port}")).filter(|origin| is_name && origin.len() <= ORIGIN_MAX)
}

fn key_shape(key: &ApiKey) -> api::ApiKey {
    api::ApiKey {
        id: key.id.to_string(),
        name: key.name.clone(),
        rights: RIGHTS.iter().filter(|(right, _)| key.has(*right)).map(|(_, shown)| *shown).collect(),
        per_minute: key.per_minute,
        created_at: format::time(key.created_at),
        expires_at: Some(key.expires_at).filter(|at| *at != Timestamp::NEVER).map(format::time),
        last_used_at: key.last_used_at.map(format::time),
        creator_id: key.creator_id.map(|id| id.to_string()),
        helper: key.is_helper(),
        key: None,
        url: None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn origins_are_written_as_browsers_do() {
        for (typed, origin) in [
            ("https://cora.example", "https://cora.example"),
            ("HTTPS://Cora.Example/", "https://cora.example"),
            ("https://cora.example:443", "https://cora.example"),
            ("https://cora.example:8443", "https://cora.example:8443"),
            ("http://localhost:8000", "http://localhost:8000"),
            ("http://localhost:80", "http://localhost"),
            ("https://MÜLLER.example", "https://xn--mller-kva.example"),
        ] {
            assert_eq!(parse_origin(typed).as_deref(), Some(origin), "{typed}");
        }
        for wrong in [
            "",
            "null",
            "*",
            "cora.example",
            "https://",
            "https://*.example",
            "https://cora..example",
            "https://cora.example/shop",
            "https://cora@shop.example",
            "https://cora.example:99999",
            "https://cora.example:",
            "http://cora.example",
            "http://localhost.example",
            "ftp://cora.example",
            &format!("https://{}", "x".repeat(ORIGIN_MAX)),
        ] {
            assert_eq!(parse_origin(wrong), None, "{wrong}");
        }
    }
}
