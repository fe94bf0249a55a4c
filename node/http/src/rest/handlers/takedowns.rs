//! Takedowns of drops, products and creators.

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::sellers::{self, Ground, Position, REASON_MAX, Restore, Subject, TakeDown, Takedown};
use livedrop_domain::{AccountId, FatalError, Feature, View, accounts, drops, products};
use livedrop_proto::rest;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::{Consistency, sellers as api};

use super::sellers::checked_text;
use crate::rest::body::Json;
use crate::rest::context::Context;
use crate::rest::middleware::identity::{Caller, Operator};
use crate::rest::openapi::Problems;
use crate::rest::pagination::Paged;
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use crate::rest::validation::Validator;
use crate::rest::{AppState, consistency};
use livedrop_schema::format;

/// Take down a drop, a product or a creator.
///
/// From the response's log index on, none of its drops sells, makes offers or starts a payment, and only the creator
/// and operators can read them. Payments in progress are cancelled. Paid orders stay: cancel a drop to refund them. The
/// creator is told the ground and the reason, by email and in the studio.
///
/// Sending it again replaces ground and reason.
#[utoipa::path(put, path = "/v1/admin/takedowns/{id}", operation_id = "take_down", tag = "operations", security(("bearer" = [])),
    params(("id" = String, Path, description = "The id of a drop, a product or a creator.")), request_body = api::NewTakedown, responses(
    (status = 200, description = "The takedown.", body = api::Takedown),
    (status = 404, description = "`not_found`", body = rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn take_down(
    State(state): State<AppState>,
    Operator(by): Operator,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<api::NewTakedown>,
) -> Result<ApiResponse, Problem> {
    state.require(Feature::Takedowns)?;
    let (subject, mut validator) = (parse_subject(&id)?, Validator::default());
    let reason = checked_text(&mut validator, &body.reason, 1..=REASON_MAX, "/reason");
    validator.finish()?;
    let command = TakeDown { subject, ground: ground_of(body.ground), reason };
    let (takedown, index) = state.propose_as(&context.request_id, Some(by), command).await?;
    let read = consistency::read_own_change(&state, index, |view| takedown_shape(view, takedown)).await?;
    Ok(ApiResponse::ok(&read.value).at(index))
}

/// End a takedown.
///
/// Drops that it paused resume. What is taken down for another reason too stays down. Has no effect without a takedown.
#[utoipa::path(delete, path = "/v1/admin/takedowns/{id}", operation_id = "restore_takedown", tag = "operations", security(("bearer" = [])),
    params(("id" = String, Path, description = "The id of a drop, a product or a creator.")), responses(
    (status = 204, description = "It has no takedown any more."),
    (status = 404, description = "`not_found`", body = rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn restore(
    State(state): State<AppState>,
    Operator(by): Operator,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse, Problem> {
    state.require(Feature::Takedowns)?;
    let ((), index) = state.propose_as(&context.request_id, Some(by), Restore { subject: parse_subject(&id)? }).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Read the takedown of a drop, a product or a creator.
///
/// A drop that went down with its product or its creator has none of its own.
#[utoipa::path(get, path = "/v1/admin/takedowns/{id}", operation_id = "read_takedown", tag = "operations", security(("bearer" = [])),
    params(("id" = String, Path, description = "The id of a drop, a product or a creator.")), responses(
    (status = 200, description = "The takedown.", body = api::Takedown),
    (status = 404, description = "`not_found`", body = rest::Problem, content_type = "application/problem+json"),
    Problems,
))]
pub async fn read(
    State(state): State<AppState>,
    _: Operator,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse, Problem> {
    let subject = parse_subject(&id)?;
    let get = |view: &dyn View| sellers::takedown(view, subject)?.map(|found| takedown_shape(view, found)).transpose();
    let read = consistency::read(&state, &headers, None, Consistency::Linearizable, get).await?;
    let takedown = read.value.ok_or_else(|| Problem::missing("detail-no-takedown").at(read.index))?;
    Ok(ApiResponse::ok(&takedown).at(read.index))
}

/// List all takedowns, newest first.
///
/// Creators who are hidden only because they are disabled or lost their role are not listed.
#[utoipa::path(get, path = "/v1/admin/takedowns", operation_id = "list_takedowns", tag = "operations", security(("bearer" = [])), params(Page), responses(
    (status = 200, description = "A page.", body = rest::List<api::Takedown>),
    Problems,
))]
pub async fn list(State(state): State<AppState>, _: Operator, paged: Paged<Position>) -> Result<ApiResponse, Problem> {
    list_page(&state, None, paged).await
}

/// List the takedowns that concern the caller, newest first.
#[utoipa::path(get, path = "/v1/me/takedowns", operation_id = "list_own_takedowns", tag = "creators", security(("bearer" = [])), params(Page), responses(
    (status = 200, description = "A page.", body = rest::List<api::Takedown>),
    Problems,
))]
pub async fn own(
    State(state): State<AppState>,
    caller: Caller,
    paged: Paged<Position>,
) -> Result<ApiResponse, Problem> {
    list_page(&state, Some(caller.account_id()), paged).await
}

async fn list_page(
    state: &AppState,
    creator: Option<AccountId>,
    paged: Paged<Position>,
) -> Result<ApiResponse, Problem> {
    let get = |view: &dyn View| {
        let found = sellers::takedowns(view, creator, paged.request.after.as_ref(), paged.request.fetch_limit())?;
        let with_position = |takedown: Takedown| Ok((takedown.position(), takedown_shape(view, takedown)?));
        found.into_iter().map(with_position).collect::<Result<Vec<_>, FatalError>>()
    };
    let read = paged.read(state, get).await?;
    Ok(paged.respond(read.value).at(read.index))
}

fn parse_subject(id: &str) -> Result<Subject, Problem> {
    id.parse().map_err(|_| Problem::missing("detail-no-subject"))
}

pub fn ground_of(ground: api::Ground) -> Ground {
    if ground == api::Ground::Illegal { Ground::Illegal } else { Ground::Terms }
}

fn takedown_shape(view: &dyn View, takedown: Takedown) -> Result<api::Takedown, FatalError> {
    let product_name = |id| Ok::<_, FatalError>(products::get(view, id)?.map(|product| product.name));
    let (kind, name) = match takedown.subject {
        Subject::Drop(id) => {
            let product = drops::get(view, id)?.map(|drop| product_name(drop.product_id));
            (api::SubjectKind::Drop, product.transpose()?.flatten())
        }
        Subject::Product(id) => (api::SubjectKind::Product, product_name(id)?),
        Subject::Creator(id) => {
            (api::SubjectKind::Creator, accounts::get(view, id)?.map(|account| account.display_name))
        }
    };
    let ground = match takedown.ground {
        Ground::Illegal => api::Ground::Illegal,
        Ground::Terms => api::Ground::Terms,
    };
    Ok(api::Takedown::builder()
        .subject_id(takedown.subject.to_string())
        .kind(kind)
        .name(name.unwrap_or_default())
        .creator_id(takedown.creator_id.to_string())
        .ground(ground)
        .reason(takedown.reason)
        .created_at(format::time(takedown.at))
        .build())
}
