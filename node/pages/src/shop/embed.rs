//! A creator's look for `embed.js`, which runs on other sites. It gets the same tokens as the creator's pages.

use axum::extract::{Path, State};
use axum::response::{IntoResponse, Response};
use http::HeaderValue;
use http::header::ACCESS_CONTROL_ALLOW_ORIGIN;
use livedrop_proto::rest::operations as op;
use serde_json::json;

use crate::Pages;
use crate::api::ApiClient;
use crate::serving::assets;
use crate::serving::styles::{self, Palettes};

pub async fn serve_look(State(pages): State<Pages>, Path(creator_id): Path<String>) -> Response {
    let api = ApiClient::anonymous(pages.0.api.clone());
    let look = match api.get(op::ReadCreatorWithLook::new(&creator_id)).await {
        Ok(creator) => creator.look,
        Err(error) => return error.into_response(),
    };

    let tokens = assets::text_of(styles::stylesheet(look.style));
    let accent = Palettes::new(look.style, look.colour).accent_rule("[data-style]");
    let banner = look.banner.filter(|banner| banner.can_be_cropped());
    let body = json!({
        "style": look.style.as_str(),
        "rules": format!("{tokens}{accent}"),
        "font": styles::font_url(look.style),
        "banner": banner.map(|banner| banner.path(960)),
    });

    let keep = HeaderValue::from_static("public, max-age=60");
    let mut response = assets::file_response(body.to_string(), "application/json", keep);
    response.headers_mut().insert(ACCESS_CONTROL_ALLOW_ORIGIN, HeaderValue::from_static("*"));
    response
}
