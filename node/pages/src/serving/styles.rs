//! The files and colours of each style. The colours come from the palette, which pages share with emails and embeds.

use std::sync::{LazyLock, OnceLock};

use livedrop_proto::palette::{Colour, DEFAULT_ACCENT, Palette, Scheme};
use livedrop_proto::rest::look::Style;

use crate::serving::assets;

/// The colour of the shop. The content security policy has the hashes of the stylesheets, so it cannot change later.
static SHOP_ACCENT: OnceLock<Colour> = OnceLock::new();

/// Sets the colour of the shop's own pages, and of creators who have chosen none. It must be called before the first
/// page, and only the first call counts.
pub fn set_shop_accent(accent: Colour) {
    let _ = SHOP_ACCENT.set(accent);
}

/// Absent if the operator has configured none.
pub fn shop_accent() -> Option<Colour> {
    SHOP_ACCENT.get().copied()
}

/// The name of the stylesheet with a style's tokens and font.
pub fn stylesheet(style: Style) -> &'static str {
    match style {
        Style::Gallery => "style-gallery.css",
        Style::Market => "style-market.css",
        Style::Bold => "style-bold.css",
    }
}

/// The path of a style's font for Western European languages. Other sites may load it.
pub fn font_url(style: Style) -> &'static str {
    assets::url(match style {
        Style::Gallery => "vendor/instrument-serif-latin.woff2",
        Style::Market => "vendor/young-serif-latin.woff2",
        Style::Bold => "vendor/archivo-black-latin.woff2",
    })
}

/// The colours of a page in both modes.
#[derive(Clone, Copy)]
pub struct Palettes {
    pub light: Palette,
    pub dark: Palette,
}

impl Palettes {
    /// Those of the shop's own pages.
    pub fn neutral() -> Self {
        static NEUTRAL: LazyLock<Palettes> = LazyLock::new(|| {
            let accent = SHOP_ACCENT.get().copied();
            Palettes { light: Palette::neutral(Scheme::Light, accent), dark: Palette::neutral(Scheme::Dark, accent) }
        });
        *NEUTRAL
    }

    /// Those of a creator's pages. Without a colour, they have the shop's.
    pub fn new(style: Style, colour: Option<Colour>) -> Self {
        let accent = colour.or(SHOP_ACCENT.get().copied()).unwrap_or(DEFAULT_ACCENT);
        Palettes { light: Palette::new(style, Scheme::Light, accent), dark: Palette::new(style, Scheme::Dark, accent) }
    }

    /// The CSS with the tokens that depend on the accent.
    pub fn accent_rule(&self, selector: &str) -> String {
        rules_by_mode(selector, &self.light.accent_tokens(), &self.dark.accent_tokens())
    }

    fn all_rules(&self, style_name: &str) -> String {
        let selector = format!("[data-style=\"{style_name}\"]");
        rules_by_mode(&selector, &self.light.style_tokens(), &self.dark.style_tokens()) + &self.accent_rule(&selector)
    }
}

/// The rules that are appended to the stylesheet with this name. They are empty unless it defines a style.
pub fn colour_rules(name: &str) -> String {
    if name == "shop.css" {
        let rules = Palettes::neutral().all_rules("neutral");
        // The mark beside the shop's name keeps its own colour until the shop has one.
        let mark = if SHOP_ACCENT.get().is_some() { ".brand{--dot:var(--accent-ink)}" } else { "" };
        return rules + mark;
    }
    match Style::ALL.into_iter().find(|style| stylesheet(*style) == name) {
        Some(style) => Palettes::new(style, None).all_rules(style.as_str()),
        None => String::new(),
    }
}

/// The rule for light mode, and one with what differs in dark mode. With `light-dark()`, Safari before 17.5 would have
/// no colours at all. Printing ignores dark mode.
fn rules_by_mode(selector: &str, light_tokens: &[(&str, Colour)], dark_tokens: &[(&str, Colour)]) -> String {
    let light = rule(selector, light_tokens);
    let changed: Vec<(&str, Colour)> =
        dark_tokens.iter().copied().filter(|token| !light_tokens.contains(token)).collect();
    if changed.is_empty() {
        return light;
    }
    format!("{light}@media screen and (prefers-color-scheme:dark){{{}}}", rule(selector, &changed))
}

fn rule(selector: &str, tokens: &[(&str, Colour)]) -> String {
    let declarations: Vec<String> = tokens.iter().map(|(name, colour)| format!("--{name}:{colour}")).collect();
    format!("{selector}{{{}}}", declarations.join(";"))
}
