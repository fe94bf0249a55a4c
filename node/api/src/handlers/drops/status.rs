//! Changes to a running drop: pause, resume, end, cancel and delay.

use axum::extract::{Path, State};
use http::header;
use livedrop_domain::selling::drops::{self, ChangeStatus, Drop, Stock, TERMS_TEXT_MAX};
use livedrop_domain::{AccountId, TypedCommand};
use livedrop_proto::input::trim_invisible;
use livedrop_proto::rest::drops as api;
use livedrop_proto::rest::models;

use super::plan::check_ships_by;
use super::terms::checked_day;
use super::{details_after_change, load_product, parse_id};
use crate::AppState;
use crate::body::Json;
use crate::context::Context;
use crate::middleware::idempotency::OptionalIdempotencyKey;
use crate::middleware::identity::{Manager, Seller};
use crate::problem::Problem;
use crate::response::{ApiResponse, CommitInfo};
use crate::validation::Validator;
use livedrop_consensus::backend::read_state;

/// Postpone the ship-by date.
pub async fn delay(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    idempotency: OptionalIdempotencyKey,
    context: Context,
    Json(body): Json<api::DelayDrop>,
) -> Result<ApiResponse<models::Drop>, Problem> {
    let drop_id = parse_id(&id)?;
    let mut validator = Validator::default();
    let ships_by = checked_day(&mut validator, &body.ships_by, state.now());
    if let Some(day) = ships_by
        && !idempotency.was_used(&state, creator_id)?
    {
        check_ships_by(&mut validator, day, state.now());
    }
    let reason = trim_invisible(&body.reason).to_owned();
    validator.length(&reason, 1..=TERMS_TEXT_MAX, "/reason");
    validator.finish()?;
    let ships_by = ships_by.expect("invalid days were rejected");
    let command = drops::Delay { drop_id, creator_id, ships_by, reason };
    drop_response(&state, idempotency.propose(&state, &context, creator_id, command).await?).await
}

/// Pause sales.
pub async fn pause(
    state: State<AppState>,
    manager: Manager,
    id: Path<String>,
    idempotency: OptionalIdempotencyKey,
    context: Context,
) -> Result<ApiResponse<models::Drop>, Problem> {
    change_status(state, manager, id, (idempotency, context), drops::Pause).await
}

/// Resume sales.
pub async fn resume(
    state: State<AppState>,
    manager: Manager,
    id: Path<String>,
    idempotency: OptionalIdempotencyKey,
    context: Context,
) -> Result<ApiResponse<models::Drop>, Problem> {
    let drop_id = parse_id(&id)?;
    let read_drop = || read_state(&*state.backend, |view| drops::get(view, drop_id));
    if read_drop()?.value.is_some_and(|drop| drop.set_aside_at_restore.is_some()) {
        // Its stock may just have been lowered through another node.
        state.backend.linearizable().await?;
    }

    // Only its managers may cause calls to Stripe about a drop's account.
    let paused = read_drop()?.value.filter(|drop| drop.phase == drops::Phase::Paused && manager.manages(drop));
    if let Some(drop) = paused {
        let account = read_state(&*state.backend, |view| {
            drop.stripe_account().map_or(Ok(None), |id| livedrop_domain::books::connect::account(view, id))
        })?;
        super::lost_sales::ensure_settled(&state, &drop, account.value.as_ref()).await?;
        crate::handlers::connect::refresh_before_opening(&state, account.value).await;
    }
    change_status(state, manager, id, (idempotency, context), drops::Resume).await
}

/// End sales permanently.
pub async fn end(
    state: State<AppState>,
    manager: Manager,
    id: Path<String>,
    idempotency: OptionalIdempotencyKey,
    context: Context,
) -> Result<ApiResponse<models::Drop>, Problem> {
    change_status(state, manager, id, (idempotency, context), drops::End).await
}

/// Cancel a drop.
pub async fn cancel(
    state: State<AppState>,
    manager: Manager,
    id: Path<String>,
    idempotency: OptionalIdempotencyKey,
    context: Context,
) -> Result<ApiResponse<models::Drop>, Problem> {
    let Manager::Operator(by) = manager else {
        return change_status(state, manager, id, (idempotency, context), drops::Cancel).await;
    };
    let command = livedrop_domain::people::sellers::CancelDrop { drop_id: parse_id(&id)? };
    drop_response(&state, idempotency.propose_as(&state, &context, by, command).await?).await
}

async fn change_status<C: TypedCommand<Reply = (Drop, Stock)>>(
    State(state): State<AppState>,
    manager: Manager,
    Path(id): Path<String>,
    (once, context): (OptionalIdempotencyKey, Context),
    command: fn(ChangeStatus) -> C,
) -> Result<ApiResponse<models::Drop>, Problem> {
    let drop_id = parse_id(&id)?;
    let changed = match manager {
        Manager::Creator(creator_id) => {
            once.propose(&state, &context, creator_id, command(ChangeStatus { drop_id, creator_id })).await?
        }
        Manager::Operator(by) => {
            let drop = crate::consistency::read_existing(&state, |view| drops::get(view, drop_id)).await?;
            let creator_id = drop.ok_or_else(|| Problem::not_found("drop"))?.creator_id;
            once.propose_as(&state, &context, by, command(ChangeStatus { drop_id, creator_id })).await?
        }
    };
    drop_response(&state, changed).await
}

pub(super) async fn drop_response(
    state: &AppState,
    ((drop, stock), at): ((Drop, Stock), CommitInfo),
) -> Result<ApiResponse<models::Drop>, Problem> {
    let product = load_product(state, drop.product_id).await.map_err(Problem::after_change)?;
    if drop.draw.is_some() || drop.has_room() || !drop.item_terms().is_empty() {
        // The change is made. After an error it would be made again, so a node that lags answers with older counts of
        // entrants and older names of items.
        let _late = state.backend.wait_applied(at.index).await;
    }
    let details = details_after_change(state, (drop, stock), product)?;
    let shape = details.shape_for_manager(state.now());
    Ok(ApiResponse::ok(&shape).at(at).with(header::ETAG, details.etag()))
}

/// Rejects drops of other creators as not found.
pub fn ensure_owner(drop: Option<drops::Drop>, creator_id: AccountId) -> Result<drops::Drop, Problem> {
    drop.filter(|drop| drop.creator_id == creator_id).ok_or_else(|| Problem::not_found("drop"))
}
