//! Drawings for link previews: chats show no SVG, and want them wide.

use std::sync::{Mutex, MutexGuard};

use axum::extract::{Path, State};
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use http::{HeaderValue, StatusCode};
use livedrop_proto::rest::operations as op;
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{Options, Tree};

use super::{Motif, motif, shapes};
use crate::Pages;
use crate::api::ApiClient;
use crate::serving::assets;

const WIDTH: u32 = 1_200;
const HEIGHT: u32 = 630;
/// What is missing on both sides of a square drawing for this shape.
const MARGIN: i32 = 362;
/// How many drawings are kept: when a drop opens, its link is in many chats at once.
const RECENT_MAX: usize = 8;

/// The latest drawings, by motif and product.
static RECENT: Mutex<Vec<(String, Bytes)>> = Mutex::new(Vec::new());
/// Held while one is made: one at a time, since each takes a processor for a moment.
static DRAWING: tokio::sync::Mutex<()> = tokio::sync::Mutex::const_new(());

/// Serves the drawing of an existing product as PNG.
pub async fn serve_preview(State(pages): State<Pages>, Path(id): Path<String>) -> Response {
    let api = ApiClient::anonymous(pages.0.api.clone());
    let product = match api.get(op::ReadProduct::new(&id)).await {
        Ok(product) => product,
        Err(error) => return error.into_response(),
    };
    match find_or_draw(motif(&product.name, &product.tags), product.id).await {
        Some(png) => assets::file_response(png, "image/png", HeaderValue::from_static("public, max-age=86400")),
        None => StatusCode::INTERNAL_SERVER_ERROR.into_response(),
    }
}

fn recent() -> MutexGuard<'static, Vec<(String, Bytes)>> {
    RECENT.lock().expect("no panic while locked")
}

fn find(key: &str) -> Option<Bytes> {
    recent().iter().find(|(known, _)| known == key).map(|(_, png)| png.clone())
}

async fn find_or_draw(motif: &'static Motif, id: String) -> Option<Bytes> {
    let key = format!("{}/{id}", motif.name);
    if let Some(known) = find(&key) {
        return Some(known);
    }
    let turn = DRAWING.lock().await;
    let drawn = tokio::task::spawn_blocking(move || {
        // Until it is done, also when the visitor has gone.
        let _turn = turn;
        if let Some(known) = find(&key) {
            return Some(known);
        }
        let png = Bytes::from(draw(motif, &id)?);
        let mut recent = recent();
        recent.truncate(RECENT_MAX - 1);
        recent.insert(0, (key, png.clone()));
        Some(png)
    });
    drawn.await.ok().flatten()
}

fn draw(motif: &Motif, id: &str) -> Option<Vec<u8>> {
    let svg = format!(
        "<svg xmlns='http://www.w3.org/2000/svg' width='{WIDTH}' height='{HEIGHT}' \
         viewBox='-{MARGIN} 0 1524 800' preserveAspectRatio='xMidYMid slice'>{}</svg>",
        shapes(motif, id, MARGIN)
    );
    let tree = Tree::from_str(&svg, &Options::default()).ok()?;
    let mut canvas = Pixmap::new(WIDTH, HEIGHT)?;
    resvg::render(&tree, Transform::identity(), &mut canvas.as_mut());
    canvas.encode_png().ok()
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use tokio::time::timeout;

    use super::super::MOTIFS;
    use super::*;

    #[tokio::test]
    async fn a_known_drawing_does_not_wait_for_others() {
        let find_lantern = || timeout(Duration::from_secs(10), find_or_draw(&MOTIFS[0], "prd_1".to_owned()));
        let drawn = find_lantern().await.expect("no other is drawn");
        let _turn = DRAWING.lock().await;
        assert!(drawn.is_some() && find_lantern().await.expect("it is known") == drawn);
    }

    #[test]
    fn every_drawing_fills_its_preview() {
        for motif in &MOTIFS {
            let png = draw(motif, "prd_01KAS0FJX0D2W8NMC0D3F5H7KA").expect("it can be drawn");
            // WhatsApp shows no larger pictures.
            assert!(png.len() < 300_000, "{}: {} bytes", motif.name, png.len());
            let image = Pixmap::decode_png(&png).expect("a PNG file");
            assert_eq!((image.width(), image.height()), (1_200, 630));
            let is_opaque = image.pixels().iter().all(|pixel| pixel.alpha() > 250);
            assert!(is_opaque, "{}", motif.name);
            let colours = [(0, 0), (0, 629), (600, 400)].map(|(x, y)| image.pixel(x, y));
            assert!(colours[0] != colours[1] && colours[1] != colours[2], "{}: {colours:?}", motif.name);
        }
    }
}
