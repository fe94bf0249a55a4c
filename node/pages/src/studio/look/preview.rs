//! The pictures of the preview, and its updates for `look.js`.

use axum::Json;
use axum::extract::Query;
use axum::response::{IntoResponse, Response};
use http::header::CACHE_CONTROL;
use livedrop_proto::input::parse_colour;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::ListOwnProducts;
use serde::Deserialize;
use serde_json::json;

use super::swatches;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::banner::Banner;

/// `None` unless the picture exists.
pub fn banner(context: &RequestContext, picture_id: &str) -> Option<Banner> {
    context.api().picture_size(picture_id)?;
    Some(Banner::picture(context, picture_id))
}

/// Photos of the creator's products, which stand in for those of a drop.
pub async fn photo_row(context: &RequestContext) -> Result<Banner, PageError> {
    let query = ListOwnProducts::builder().limit(10).build();
    let products = context.api().get(op::ListOwnProducts::new().with_query(query)).await?;
    let urls = products.items.into_iter().filter_map(|product| match product.pictures.first() {
        Some(id) => Some(format!("/pictures/{id}/480")),
        None => product.image_url,
    });
    Ok(Banner::row(urls.collect()))
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Choices {
    colour: String,
    banner: String,
}

/// Renders a typed colour or an uploaded banner, so that the script repeats none of the rules for them.
pub async fn update_preview(context: RequestContext, Query(choices): Query<Choices>) -> Result<Response, PageError> {
    context.require_creator()?;
    let colour = parse_colour(&choices.colour).ok();
    let update = json!({
        "colour": colour,
        "rules": colour.map(|colour| swatches::rules(swatches::OTHER, colour)),
        "banner": banner(&context, &choices.banner).map(|banner| banner.to_string()),
    });
    Ok(([(CACHE_CONTROL, "no-store")], Json(update)).into_response())
}
