//! The colours of pages, emails and embeds, derived from a style and one accent so that all text is readable.

mod colour;
mod styles;
#[cfg(test)]
mod tests;

pub use colour::Colour;
use styles::BaseColours;

use crate::rest::look::Style;

/// The accent of a shop that has not configured one.
pub const DEFAULT_ACCENT: Colour = Colour::new(0xc03a18);

/// The contrast that text needs on its background, by WCAG 2.2, level AA.
const CONTRAST_MIN: f64 = 4.5;
/// The share of the accent in the tint.
const TINT_PERCENT: u8 = 10;
/// The step by which an accent is mixed with the ink until it is readable.
const STEP_PERCENT: usize = 5;

/// Light or dark mode.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Scheme {
    Light,
    Dark,
}

/// All colours of a page. `ink`, `soft`, `good`, `wrong` and `accent_ink` are readable on `paper`, `card` and `tint`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Palette {
    /// Whether the backgrounds are light or dark. [`Style::Bold`] is dark in both modes.
    pub scheme: Scheme,
    /// The background of the page.
    pub paper: Colour,
    /// The background of boxes and fields.
    pub card: Colour,
    /// Text.
    pub ink: Colour,
    /// Secondary text.
    pub soft: Colour,
    /// Dividers, and the mat behind a photo.
    pub line: Colour,
    /// The mark on a sold item. It is not for text.
    pub dot: Colour,
    /// Text about a success.
    pub good: Colour,
    /// Text about an error.
    pub wrong: Colour,
    /// The chosen colour, unchanged. It is only for fills.
    pub accent: Colour,
    /// Text on the accent.
    pub on_accent: Colour,
    /// The accent as text, and as the outline that keeps a pale button visible.
    pub accent_ink: Colour,
    /// A background with a little of the accent.
    pub tint: Colour,
}

impl Palette {
    /// The colours of a creator's pages.
    pub fn new(style: Style, scheme: Scheme, accent: Colour) -> Palette {
        let base = match (style, scheme) {
            (Style::Gallery, Scheme::Light) => styles::GALLERY_LIGHT,
            (Style::Gallery, Scheme::Dark) => styles::GALLERY_DARK,
            (Style::Market, Scheme::Light) => styles::MARKET_LIGHT,
            (Style::Market, Scheme::Dark) => styles::MARKET_DARK,
            (Style::Bold, _) => styles::BOLD,
        };
        Palette::derive(base, accent)
    }

    /// The colours of the shop's own pages. Without an accent, buttons have the colour of text.
    pub fn neutral(scheme: Scheme, accent: Option<Colour>) -> Palette {
        let base = match scheme {
            Scheme::Light => styles::NEUTRAL_LIGHT,
            Scheme::Dark => styles::NEUTRAL_DARK,
        };
        let accent = accent.unwrap_or(base.ink);
        Palette::derive(base, accent)
    }

    fn derive(base: BaseColours, accent: Colour) -> Palette {
        let BaseColours { scheme, paper, card, ink, soft, line, dot } = base;
        let by_scheme = |light: Colour, dark: Colour| if scheme == Scheme::Light { light } else { dark };
        let good = by_scheme(Colour::new(0x17693f), Colour::new(0x74d6a3));
        let wrong = by_scheme(Colour::new(0xad2f14), Colour::new(0xff9478));
        let darkest = by_scheme(ink, paper);

        let tint = paper.mix(accent, TINT_PERCENT);
        let on_accent = text_on(accent, darkest);
        let accent_ink = readable_shade(accent, ink, [paper, card, tint]);
        Palette { scheme, paper, card, ink, soft, line, dot, good, wrong, accent, on_accent, accent_ink, tint }
    }

    /// The colours that depend only on the style, with the names of their CSS properties.
    pub fn style_tokens(&self) -> [(&'static str, Colour); 8] {
        [
            ("paper", self.paper),
            ("card", self.card),
            ("ink", self.ink),
            ("soft", self.soft),
            ("line", self.line),
            ("dot", self.dot),
            ("good", self.good),
            ("wrong", self.wrong),
        ]
    }

    /// The colours that depend on the accent, with the names of their CSS properties.
    pub fn accent_tokens(&self) -> [(&'static str, Colour); 4] {
        [("accent", self.accent), ("on-accent", self.on_accent), ("accent-ink", self.accent_ink), ("tint", self.tint)]
    }
}

/// White if that is readable, or else the style's darkest colour. Black is readable wherever white is not.
fn text_on(background: Colour, darkest: Colour) -> Colour {
    [Colour::WHITE, darkest].into_iter().find(|text| is_readable(*text, background)).unwrap_or(Colour::BLACK)
}

/// The accent with as little ink as makes it readable on all backgrounds.
fn readable_shade(accent: Colour, ink: Colour, backgrounds: [Colour; 3]) -> Colour {
    for percent in (0..100).step_by(STEP_PERCENT) {
        let shade = accent.mix(ink, percent);
        if backgrounds.iter().all(|background| is_readable(shade, *background)) {
            return shade;
        }
    }
    ink
}

fn is_readable(text: Colour, background: Colour) -> bool {
    text.contrast(background) >= CONTRAST_MIN
}
