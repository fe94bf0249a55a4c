use std::hash::{BuildHasher, RandomState};

use super::*;

fn assert_readable(palette: Palette) {
    for background in [palette.paper, palette.card, palette.tint] {
        for text in [palette.ink, palette.soft, palette.good, palette.wrong, palette.accent_ink] {
            assert!(text.contrast(background) >= 4.5, "{text} on {background} in {palette:?}");
        }
        assert!(palette.dot.contrast(background) >= 3.0, "the dot on {background} in {palette:?}");
    }
    assert!(palette.on_accent.contrast(palette.accent) >= 4.5, "{palette:?}");
}

#[test]
fn text_is_readable_with_any_accent() {
    let seed: u64 = match std::env::var("SEED") {
        Ok(seed) => seed.parse().expect("SEED is a number"),
        Err(_) => RandomState::new().hash_one("seed"),
    };
    println!("SEED={seed}");
    let mut bytes = blake3::Hasher::new().update(&seed.to_be_bytes()).finalize_xof();

    // The greys include the extremes, and the point at which white text gives way to dark text.
    let mut accents: Vec<Colour> = (0..=255).map(|level| Colour::new(level * 0x010101)).collect();
    for _ in 0..3_000 {
        let mut number = [0; 4];
        bytes.fill(&mut number);
        accents.push(Colour::new(u32::from_be_bytes(number)));
    }

    for scheme in [Scheme::Light, Scheme::Dark] {
        assert_readable(Palette::neutral(scheme, None));
        for &accent in &accents {
            assert_readable(Palette::neutral(scheme, Some(accent)));
            for style in Style::ALL {
                assert_readable(Palette::new(style, scheme, accent));
            }
        }
    }
}

#[test]
fn an_accent_is_changed_only_for_text_and_only_as_far_as_needed() {
    for (style, accent, on_accent, accent_ink) in [
        (Style::Gallery, 0x2c5446, 0xffffff, 0x2c5446),
        (Style::Gallery, 0xf6b93b, 0x1f211d, 0x80652b),
        (Style::Market, 0xf6b93b, 0x35200f, 0x8c6523),
        (Style::Bold, 0x2c5446, 0xffffff, 0x728c82),
        (Style::Bold, 0xf6b93b, 0x0d0d0d, 0xf6b93b),
    ] {
        let palette = Palette::new(style, Scheme::Light, Colour::new(accent));
        let expected = [accent, on_accent, accent_ink].map(Colour::new);
        assert_eq!([palette.accent, palette.on_accent, palette.accent_ink], expected, "{style:?}");
    }
}

#[test]
fn contrasts_are_those_of_wcag() {
    for (text, expected) in [(0x000000, "21.00"), (0x767676, "4.54"), (0xff0000, "4.00")] {
        assert_eq!(format!("{:.2}", Colour::new(text).contrast(Colour::WHITE)), expected);
    }
}

#[test]
fn other_texts_are_no_colours() {
    assert_eq!(Colour::from_hex("#1F6f54"), Some(Colour::new(0x1f6f54)));
    for wrong in ["", "green", "1f6f54", "#1f6", "#1f6f5", "#1f6f5g", "#+1f6f5", "#1f6f54ff"] {
        assert_eq!(Colour::from_hex(wrong), None, "{wrong}");
    }
}
