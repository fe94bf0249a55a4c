//! The suggested colours, and the CSS with which the preview follows them without a script.

use livedrop_proto::palette::Colour;
use livedrop_proto::rest::look::Style;

use crate::serving::styles::Palettes;

/// The name of the swatch that stands for a typed colour.
pub const OTHER: &str = "other";

pub struct Swatch {
    pub name: &'static str,
    /// The id of a text.
    pub label: &'static str,
    /// `None` follows the shop's colour.
    pub colour: Option<Colour>,
}

/// Together with [`OTHER`], these fill one line on a phone.
pub static SWATCHES: [Swatch; 6] = [
    Swatch { name: "shop", label: "look-colour-shop", colour: None },
    Swatch { name: "pine", label: "look-colour-pine", colour: Some(Colour::new(0x2c5446)) },
    Swatch { name: "cobalt", label: "look-colour-cobalt", colour: Some(Colour::new(0x27479b)) },
    Swatch { name: "marigold", label: "look-colour-marigold", colour: Some(Colour::new(0xf6b93b)) },
    Swatch { name: "rose", label: "look-colour-rose", colour: Some(Colour::new(0xf2a7b8)) },
    Swatch { name: "lime", label: "look-colour-lime", colour: Some(Colour::new(0xd6fa3c)) },
];

pub fn named(name: &str) -> Option<&'static Swatch> {
    SWATCHES.iter().find(|swatch| swatch.name == name)
}

pub fn name_of(colour: Option<Colour>) -> &'static str {
    SWATCHES.iter().find(|swatch| swatch.colour == colour).map_or(OTHER, |swatch| swatch.name)
}

pub fn all_rules(shop_accent: Colour, other_colour: Colour) -> String {
    let mut css = rules(OTHER, other_colour);
    for swatch in &SWATCHES {
        css += &rules(swatch.name, swatch.colour.unwrap_or(shop_accent));
    }
    css
}

/// Paints a swatch, and the preview of each style while that swatch is chosen.
pub fn rules(name: &'static str, colour: Colour) -> String {
    let mut css = format!(".swatch:has([value={name}]){{--swatch:{colour}}}");
    for style in Style::ALL {
        let selector = format!(".look:has([value={name}]:checked) [data-style={}]", style.as_str());
        css += &Palettes::new(style, Some(colour)).accent_rule(&selector);
    }
    css
}
