//! A creator's style, colour and banner.

use axum::extract::State;
use http::HeaderMap;
use livedrop_domain::people::profiles::EditLook;
use livedrop_domain::{AccountId, View};
use livedrop_proto::input;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::look::{ChangeLook, Look};
use livedrop_serializers::look;
use livedrop_translations::text;

use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::Seller;
use crate::problem::{Problem, input_detail};
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency};

/// Read the caller's look.
pub async fn read(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    headers: HeaderMap,
) -> Result<ApiResponse<Look>, Problem> {
    let get = |view: &dyn View| look::read(view, creator_id);
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    Ok(ApiResponse::ok(&read.value).at(read.index))
}

/// Change the caller's look.
pub async fn edit(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    context: Context,
    Json(body): Json<ChangeLook>,
) -> Result<ApiResponse<Look>, Problem> {
    let command = validate(creator_id, &body)?;
    let (profile, index) = state.propose(&context.request_id, command).await?;

    let read = consistency::read_own_change(&state, index, |view| look::of_profile(view, &profile)).await?;
    Ok(ApiResponse::ok(&read.value).at(index))
}

fn validate(creator_id: AccountId, change: &ChangeLook) -> Result<EditLook, Problem> {
    let mut validator = Validator::default();
    let mut command = EditLook { style: change.style.map(look::stored_style), ..EditLook::new(creator_id) };

    match change.colour.as_deref().map(input::trim_invisible) {
        None => {}
        Some("") => command.removes_colour = true,
        Some(typed) => match input::parse_colour(typed) {
            Ok(colour) => command.colour = Some(colour.number()),
            Err(why) => validator.ensure(false, "/colour", input_detail(&why)),
        },
    }

    match change.banner.as_deref() {
        None => {}
        Some("") => command.removes_banner = true,
        Some(id) => command.banner = validator.require(id.parse().ok(), "/banner", text("field-picture-id")),
    }

    validator.finish()?;
    Ok(command)
}
