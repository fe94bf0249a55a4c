//! A creator's look: the style, colour and banner of their pages and emails.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use crate::palette::{Colour, Palette, Scheme};

/// The narrowest picture that may be stretched across a page, in pixels.
const CROPPED_WIDTH_MIN: u32 = 600;

/// The typeface, background and shapes of a creator's pages.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Style {
    /// Quiet, with a fine serif typeface.
    #[default]
    Gallery,
    /// Warm and rounded, with large areas of the creator's colour.
    Market,
    /// Black, with heavy capitals.
    Bold,
}

impl Style {
    pub const ALL: [Style; 3] = [Style::Gallery, Style::Market, Style::Bold];

    /// Its name in the API.
    pub fn as_str(self) -> &'static str {
        match self {
            Style::Gallery => "gallery",
            Style::Market => "market",
            Style::Bold => "bold",
        }
    }

    /// The style with this name, in upper or lower case.
    pub fn named(name: &str) -> Option<Style> {
        Style::ALL.into_iter().find(|style| style.as_str().eq_ignore_ascii_case(name))
    }
}

/// How a creator's pages and emails look.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[non_exhaustive]
pub struct Look {
    pub style: Style,
    /// When absent, the shop's colour applies.
    #[schema(value_type = Option<String>, pattern = "^#[0-9a-f]{6}$", example = "#2c5446")]
    pub colour: Option<Colour>,
    /// Also absent while its picture is taken down.
    pub banner: Option<Banner>,
}

impl Look {
    pub fn new(style: Style, colour: Option<Colour>, banner: Option<Banner>) -> Self {
        Look { style, colour, banner }
    }

    /// Its colours in a shop whose own colour is `shop_accent`.
    pub fn palette(&self, scheme: Scheme, shop_accent: Colour) -> Palette {
        Palette::new(self.style, scheme, self.colour.unwrap_or(shop_accent))
    }
}

/// The picture at the top of a creator's pages. It is served at `/pictures/{picture_id}/{width}`.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[non_exhaustive]
pub struct Banner {
    /// `pic_…`
    pub picture_id: String,
    /// In pixels of the upright original.
    pub width: u32,
    pub height: u32,
}

impl Banner {
    pub fn new(picture_id: impl Into<String>, width: u32, height: u32) -> Self {
        Banner { picture_id: picture_id.into(), width, height }
    }

    /// Its path in the shop, for one of [`WIDTHS`](super::pictures::WIDTHS).
    pub fn path(&self, width: u32) -> String {
        format!("/pictures/{}/{width}", self.picture_id)
    }

    /// Whether it can fill a wide frame. A small picture would be blurred there, and a square or upright one would lose
    /// most of its subject, so those are shown whole.
    pub fn can_be_cropped(&self) -> bool {
        let is_landscape = u64::from(self.width) * 5 >= u64::from(self.height) * 6;
        is_landscape && self.width >= CROPPED_WIDTH_MIN
    }
}

/// `PATCH /v1/me/look`: what is given changes, the rest stays.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ChangeLook {
    pub style: Option<Style>,
    /// Such as `#2c5446`, `2C5446`, `#fa0` or `rgb(44, 84, 70)`. An empty text returns to the shop's colour.
    #[schema(example = "#2c5446")]
    pub colour: Option<String>,
    /// `pic_…`, one of the creator's own. An empty text removes the banner.
    pub banner: Option<String>,
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json};

    use super::*;

    #[test]
    fn only_large_landscape_banners_are_cropped() {
        for (width, height) in [(1600, 700), (4032, 3024), (600, 500), (12_000, 1000)] {
            assert!(Banner::new("pic_1", width, height).can_be_cropped(), "{width} × {height}");
        }
        for (width, height) in [(1, 1), (599, 200), (2000, 2000), (3024, 4032)] {
            assert!(!Banner::new("pic_1", width, height).can_be_cropped(), "{width} × {height}");
        }
    }

    #[test]
    fn a_colour_in_json_is_never_any_other_text() {
        let look = Look::new(Style::Bold, Some(Colour::new(0x00fa3c)), None);
        assert_eq!(json!(look), json!({"style": "bold", "colour": "#00fa3c"}));
        assert_eq!(from_value::<Look>(json!(look)).ok(), Some(look));
        assert!(from_value::<Look>(json!({"style": "bold", "colour": "red;}"})).is_err());
    }
}
