//! Earlier releases named a picture at `/art/preview/{id}` in the link previews of products without a photo. Chats keep
//! such URLs, so they still load, as a plain tile.

use std::sync::LazyLock;

use axum::extract::{Path, State};
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use http::HeaderValue;
use livedrop_proto::rest::operations as op;
use resvg::tiny_skia::{Color, Pixmap};

use crate::Pages;
use crate::api::ApiClient;
use crate::serving::assets;

/// A PNG file in the shape of a link preview. Chats scale it, so it can be small.
static TILE: LazyLock<Bytes> = LazyLock::new(|| {
    let mut tile = Pixmap::new(400, 210).expect("the size is not zero");
    tile.fill(Color::from_rgba8(0xe8, 0xe5, 0xde, 0xff));
    Bytes::from(tile.encode_png().expect("writing to memory does not fail"))
});

pub async fn serve(State(pages): State<Pages>, Path(id): Path<String>) -> Response {
    let api = ApiClient::anonymous(pages.0.api.clone());
    match api.get(op::ReadProduct::new(&id)).await {
        Ok(_) => assets::file_response(TILE.clone(), "image/png", HeaderValue::from_static("public, max-age=86400")),
        Err(error) => error.into_response(),
    }
}
