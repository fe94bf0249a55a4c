//! Takedowns of drops, products and creators.

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::catalogue::products;
use livedrop_domain::people::accounts;
use livedrop_domain::people::sellers::{self, Ground, Position, REASON_MAX, Restore, Subject, TakeDown, Takedown};
use livedrop_domain::selling::drops;
use livedrop_domain::{AccountId, FatalError, View};
use livedrop_proto::rest;
use livedrop_proto::rest::{Consistency, sellers as api};

use super::sellers::checked_text;
use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::{Caller, Operator};
use crate::pagination::Paged;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency};
use livedrop_serializers::format;

/// Take down a drop, a product or a creator.
pub async fn take_down(
    State(state): State<AppState>,
    Operator(by): Operator,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<api::NewTakedown>,
) -> Result<ApiResponse<api::Takedown>, Problem> {
    let (subject, mut validator) = (parse_subject(&id)?, Validator::default());
    let reason = checked_text(&mut validator, &body.reason, 1..=REASON_MAX, "/reason");
    validator.finish()?;
    let command = TakeDown { subject, ground: ground_of(body.ground), reason };
    let (takedown, index) = state.propose_as(&context.request_id, Some(by), command).await?;
    let read = consistency::read_own_change(&state, index, |view| takedown_shape(view, takedown)).await?;
    Ok(ApiResponse::ok(&read.value).at(index))
}

/// End a takedown.
pub async fn restore(
    State(state): State<AppState>,
    Operator(by): Operator,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let ((), index) = state.propose_as(&context.request_id, Some(by), Restore { subject: parse_subject(&id)? }).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Read the takedown of a drop, a product or a creator.
pub async fn read(
    State(state): State<AppState>,
    _: Operator,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<api::Takedown>, Problem> {
    let subject = parse_subject(&id)?;
    let get = |view: &dyn View| sellers::takedown(view, subject)?.map(|found| takedown_shape(view, found)).transpose();
    let read = consistency::read(&state, &headers, None, Consistency::Linearizable, get).await?;
    let takedown = read.value.ok_or_else(|| Problem::missing("detail-no-takedown").at(read.index))?;
    Ok(ApiResponse::ok(&takedown).at(read.index))
}

/// List all takedowns, newest first.
pub async fn list(
    State(state): State<AppState>,
    _: Operator,
    paged: Paged<Position>,
) -> Result<ApiResponse<rest::List<api::Takedown>>, Problem> {
    list_page(&state, None, paged).await
}

/// List the takedowns that concern the caller, newest first.
pub async fn own(
    State(state): State<AppState>,
    caller: Caller,
    paged: Paged<Position>,
) -> Result<ApiResponse<rest::List<api::Takedown>>, Problem> {
    list_page(&state, Some(caller.account_id()), paged).await
}

async fn list_page(
    state: &AppState,
    creator: Option<AccountId>,
    paged: Paged<Position>,
) -> Result<ApiResponse<rest::List<api::Takedown>>, Problem> {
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
            let name = drops::get(view, id)?.map(|drop| match drop.options.title {
                Some(title) => Ok(Some(title)),
                None => product_name(drop.product_id),
            });
            (api::SubjectKind::Drop, name.transpose()?.flatten())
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
