//! Drawings for the products of the demo, which have no photos: a still life, identical on every node.
//!
//! The product's name and tags select the motif; its id selects colours, light and shape.

mod brush;
mod drawings;
mod preview;

use std::sync::OnceLock;

use axum::extract::Path;
use axum::response::{IntoResponse, Response};
use http::StatusCode;

use crate::serving::assets;
use brush::{Brush, GROUND, SIDE};
pub use preview::serve_preview;

/// What is drawn, and the keywords that select it.
struct Motif {
    name: &'static str,
    keywords: &'static [&'static str],
    /// The scale at which it is drawn.
    size: f32,
    draw: fn(&mut Brush),
}

/// The first match is drawn, or the last one when none matches.
const MOTIFS: [Motif; 10] = [
    Motif {
        name: "lantern",
        keywords: &["lantern", "lamp", "light", "candle", "torch"],
        size: 1.03,
        draw: drawings::lantern,
    },
    Motif {
        name: "clock",
        keywords: &["clock", "watch", "timer", "compass", "dial"],
        size: 1.08,
        draw: drawings::clock,
    },
    Motif {
        name: "record",
        keywords: &["record", "vinyl", "album", "ep", "lp", "mixtape"],
        size: 1.12,
        draw: drawings::record,
    },
    Motif {
        name: "wear",
        keywords: &["jacket", "hoodie", "shirt", "tee", "sweater", "coat", "clothes", "wear", "jumper", "cardigan"],
        size: 1.0,
        draw: drawings::clothes,
    },
    Motif {
        name: "print",
        keywords: &["print", "poster", "map", "painting", "photo", "art", "postcard", "drawing", "canvas"],
        size: 1.1,
        draw: drawings::print,
    },
    Motif {
        name: "book",
        keywords: &["book", "zine", "notebook", "journal", "comic", "diary"],
        size: 1.08,
        draw: drawings::book,
    },
    Motif {
        name: "device",
        keywords: &["synth", "synthesizer", "keyboard", "radio", "speaker", "console", "camera", "pedal", "machine"],
        size: 1.2,
        draw: drawings::device,
    },
    Motif { name: "pot", keywords: &["teapot", "pot", "kettle", "jug", "pitcher"], size: 1.25, draw: drawings::pot },
    Motif {
        name: "cup",
        keywords: &["cup", "mug", "tea", "coffee", "espresso", "tumbler"],
        size: 1.25,
        draw: drawings::cup,
    },
    Motif { name: "vessel", keywords: &[], size: 1.15, draw: drawings::vase },
];

/// The names of the products that are drawn.
static DRAWN: OnceLock<Vec<&'static str>> = OnceLock::new();

/// Shows drawings for the products with these names while they have no photo. The first call counts.
pub fn draw_products(names: Vec<&'static str>) {
    let _ = DRAWN.set(names);
}

/// The URL of a product's drawing, if it has one.
pub fn url(id: &str, name: &str, tags: &[String]) -> Option<String> {
    DRAWN.get()?.contains(&name).then(|| format!("/art/{}/{id}", motif(name, tags).name))
}

/// The name takes precedence over the tags.
fn motif(name: &str, tags: &[String]) -> &'static Motif {
    let find_motif = |text: &str| {
        let words: Vec<String> = text.split(|letter: char| !letter.is_alphanumeric()).map(str::to_lowercase).collect();
        let named =
            |word: &str| words.iter().any(|candidate| candidate == word || candidate.strip_suffix('s') == Some(word));
        MOTIFS.iter().find(|motif| motif.keywords.iter().any(|word| named(word)))
    };
    find_motif(name).or_else(|| find_motif(&tags.join(" "))).unwrap_or(&MOTIFS[MOTIFS.len() - 1])
}

pub async fn serve(Path((name, id)): Path<(String, String)>) -> Response {
    match MOTIFS.iter().find(|motif| motif.name == name) {
        Some(motif) if id.len() <= 64 => assets::svg_response(render_svg(motif, &id)),
        _ => StatusCode::NOT_FOUND.into_response(),
    }
}

fn render_svg(motif: &Motif, id: &str) -> String {
    format!("<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 {SIDE} {SIDE}'>{}</svg>", shapes(motif, id, 0))
}

/// `margin` is how much wider the wall and the table are on both sides.
fn shapes(motif: &Motif, id: &str, margin: i32) -> String {
    let mut brush = Brush::new(id);
    brush.draw_background(margin);
    let (middle, size) = (SIDE / 2.0, motif.size);
    brush.add(format!("<g transform='translate({middle} {GROUND})scale({size})translate(-{middle} -{GROUND})'>"));
    (motif.draw)(&mut brush);
    brush.add("</g>");
    brush.finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_motif_follows_the_products_name_and_tags() {
        let motif =
            |name: &str, tags: &[&str]| motif(name, &tags.iter().map(|tag| tag.to_string()).collect::<Vec<_>>()).name;
        assert_eq!(motif("Harbor Lantern", &["home", "glass"]), "lantern");
        assert_eq!(motif("Night Ferry, signed print", &[]), "print");
        assert_eq!(motif("Dock Worker Jacket", &["clothes"]), "wear");
        assert_eq!(motif("Low Tide", &["Mugs"]), "cup");
        assert_eq!(motif("Ash Teapot", &["kitchen", "tea"]), "pot");
        assert_eq!(motif("Startling thing", &[]), "vessel");
    }

    #[test]
    fn placeholders_are_deterministic_small_and_do_not_echo_their_id() {
        for motif in &MOTIFS {
            let id = "prd_01KAS0FJX0D2W8NMC0D3F5H7KA";
            let once = render_svg(motif, id);
            assert_eq!(once, render_svg(motif, id));
            assert_ne!(once, render_svg(motif, "prd_01KAS0FJX0D2W8NMC0D3F5H7KB"));
            assert!(once.len() < 8_000, "{}: {} bytes", motif.name, once.len());
            assert!(!render_svg(motif, "\"><script>").contains("script"));
        }
    }
}
