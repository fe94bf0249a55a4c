//! What the page of a creator says.

use axum::extract::State;
use http::HeaderMap;
use livedrop_domain::View;
use livedrop_domain::people::profiles::{self, LINK_MAX, LINKS_MAX, Profile, Set, TEXT_MAX};
use livedrop_proto::input;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::pictures as api;

use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::Seller;
use crate::problem::{Problem, input_detail, list_of};
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency};

/// Read the caller's public profile.
pub async fn read(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    headers: HeaderMap,
) -> Result<ApiResponse<api::Profile>, Problem> {
    let get = |view: &dyn View| profiles::get(view, creator_id);
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    Ok(ApiResponse::ok(&profile_shape(read.value)).at(read.index))
}

/// Replace the caller's public profile.
pub async fn set(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    context: Context,
    Json(body): Json<api::Profile>,
) -> Result<ApiResponse<api::Profile>, Problem> {
    let mut validator = Validator::default();
    let text = input::trim_invisible(&body.text).to_owned();
    validator.length(&text, 0..=TEXT_MAX, "/text");
    validator.ensure(body.links.len() <= LINKS_MAX, "/links", list_of(LINKS_MAX));
    let mut links = Vec::with_capacity(body.links.len());
    for (place, typed) in body.links.iter().enumerate() {
        let pointer = format!("/links/{place}");
        match input::parse_link(typed) {
            Ok(link) => {
                validator.length(&link, 1..=LINK_MAX, &pointer);
                links.push(link);
            }
            Err(why) => validator.ensure(false, &pointer, input_detail(&why)),
        }
    }
    let detail = livedrop_translations::text("field-picture-id");
    let picture = body.picture.and_then(|id| validator.require(id.parse().ok(), "/picture", detail));
    validator.finish()?;
    let command = Set { creator_id, text, links, picture };
    let (profile, index) = state.propose(&context.request_id, command).await?;
    Ok(ApiResponse::ok(&profile_shape(profile)).at(index))
}

fn profile_shape(Profile { text, links, picture, .. }: Profile) -> api::Profile {
    api::Profile { text, links, picture: picture.map(|id| id.to_string()) }
}
