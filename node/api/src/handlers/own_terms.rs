//! A creator's own terms and return policy.

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::people::seller_details::{self, OwnTerms, STATEMENT_MAX, SetTerms, TERMS_MAX};
use livedrop_domain::people::sellers;
use livedrop_domain::{AccountId, View};
use livedrop_proto::input;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::seller_details as api;
use livedrop_serializers::receipt_json::own_terms_shape;
use livedrop_translations::text;

use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::Seller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency};

/// Read a creator's own terms and return policy.
pub async fn read(
    State(state): State<AppState>,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::OwnTerms>, Problem> {
    let id: AccountId = id.parse().map_err(|_| Problem::not_found("creator"))?;
    let get = |view: &dyn View| {
        let is_creator = accounts::get(view, id)?.is_some_and(|account| account.role == Role::Creator);
        if !is_creator || sellers::is_creator_hidden(view, id)? {
            return Ok(None);
        }
        let version = seller_details::terms_version(view, id)?.number;
        Ok(Some(own_terms_shape(version, seller_details::own_terms(view, id, version)?)))
    };
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let terms = read.value.ok_or_else(|| Problem::not_found("creator").at(read.index))?;
    Ok(ApiResponse::ok(&terms).at(read.index))
}

/// Set the caller's own terms and return policy.
pub async fn set(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    context: Context,
    Json(body): Json<api::NewOwnTerms>,
) -> Result<ApiResponse<api::OwnTerms>, Problem> {
    let terms = validate(&body)?;
    let (version, index) = state.propose(&context.request_id, SetTerms { creator_id, terms: terms.clone() }).await?;
    Ok(ApiResponse::ok(&own_terms_shape(version.number, terms)).at(index))
}

fn validate(body: &api::NewOwnTerms) -> Result<OwnTerms, Problem> {
    let typed = body.text.as_deref().unwrap_or_default().replace("\r\n", "\n").replace('\t', " ");
    let policy = input::trim_invisible(&typed);
    let statement = input::trim_invisible(body.statement.as_deref().unwrap_or_default());

    let mut validator = Validator::default();
    validator.length(policy, 0..=TERMS_MAX, "/text");
    validator.ensure(!policy.lines().any(|line| line.contains(input::is_control)), "/text", text("field-control"));
    validator.line(statement, 0..=STATEMENT_MAX, "/statement");
    validator.finish()?;

    let if_any = |typed: &str| if typed.is_empty() { None } else { Some(typed.to_owned()) };
    Ok(OwnTerms { text: if_any(policy), statement: if_any(statement) })
}
