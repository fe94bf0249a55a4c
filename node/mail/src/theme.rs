//! The colours, type and shapes of an HTML mail. Mail programs know no custom properties, so templates write these values
//! inline. They are the values of the pages' styles.

use livedrop_proto::palette::{Colour, DEFAULT_ACCENT, Palette, Scheme};
use livedrop_proto::rest::look::{Look, Style};

use super::ShopIdentity;
use super::content::Layout;

const SYSTEM_FONTS: &str = "system-ui,-apple-system,Segoe UI,Roboto,Arial,sans-serif";

pub struct Theme {
    pub colours: Palette,
    /// For mail programs that ask for a dark scheme. The others invert `colours`, or leave them.
    pub dark: Palette,
    pub shapes: Shapes,
    /// Where the first of the display fonts is served.
    pub font_url: Option<String>,
}

/// What a style has besides its colours. Lengths are in pixels.
pub struct Shapes {
    /// Gmail and Outlook load no font, and use one of the later ones.
    display_fonts: &'static str,
    /// Makes the faces look equally large.
    scale_percent: u32,
    weight: u32,
    pub case: &'static str,
    pub photo_radius: u32,
    pub button_radius: u32,
    has_filled_poster: bool,
}

/// The colours of a part of the mail.
pub struct Surface {
    /// Selects its rules for the dark scheme.
    pub class: &'static str,
    pub background: Colour,
    pub ink: Colour,
    pub button: Colour,
    pub on_button: Colour,
    /// Shows a button whose colour is close to the background.
    pub button_line: Colour,
}

const NEUTRAL: Shapes = Shapes {
    display_fonts: SYSTEM_FONTS,
    scale_percent: 74,
    weight: 700,
    case: "none",
    photo_radius: 8,
    button_radius: 12,
    has_filled_poster: false,
};

impl Shapes {
    fn of(style: Style) -> Self {
        match style {
            Style::Gallery => Shapes {
                display_fonts: "Instrument Serif,Georgia,serif",
                scale_percent: 100,
                weight: 400,
                case: "none",
                photo_radius: 0,
                button_radius: 2,
                has_filled_poster: false,
            },
            Style::Market => Shapes {
                display_fonts: "Young Serif,Georgia,serif",
                scale_percent: 82,
                weight: 400,
                case: "none",
                photo_radius: 18,
                button_radius: 28,
                has_filled_poster: true,
            },
            Style::Bold => Shapes {
                display_fonts: "Archivo Black,Arial Black,sans-serif",
                scale_percent: 74,
                weight: 900,
                case: "uppercase",
                photo_radius: 0,
                button_radius: 0,
                has_filled_poster: false,
            },
        }
    }
}

impl Theme {
    /// The shop's own mails have no `look`.
    pub fn new(look: Option<&Look>, shop: &ShopIdentity) -> Self {
        let Some(look) = look else {
            return Theme {
                colours: Palette::neutral(Scheme::Light, shop.accent),
                dark: Palette::neutral(Scheme::Dark, shop.accent),
                shapes: NEUTRAL,
                font_url: None,
            };
        };

        let shop_accent = shop.accent.unwrap_or(DEFAULT_ACCENT);
        Theme {
            colours: look.palette(Scheme::Light, shop_accent),
            dark: look.palette(Scheme::Dark, shop_accent),
            shapes: Shapes::of(look.style),
            font_url: shop.font_path.map(|path_of| format!("{}{}", shop.public_url, path_of(look.style))),
        }
    }

    pub fn body_fonts(&self) -> &'static str {
        SYSTEM_FONTS
    }

    /// The declarations that name the font at `font_url`.
    pub fn font_face(&self) -> String {
        let family = self.shapes.display_fonts.split(',').next().unwrap_or_default();
        format!("font-family:{family};font-weight:{}", self.shapes.weight)
    }

    /// The declarations for names and headings.
    pub fn display(&self, size: u32) -> String {
        let Shapes { display_fonts, scale_percent, weight, case, .. } = self.shapes;
        let size = size * scale_percent / 100;
        format!("font-family:{display_fonts};font-size:{size}px;font-weight:{weight};text-transform:{case}")
    }

    /// The declarations for a few sentences by the creator. A face that is set in capitals is too loud for those.
    pub fn story(&self) -> String {
        if self.shapes.weight > 400 {
            return "font-size:18px;line-height:1.4".to_owned();
        }
        format!("{};line-height:1.3", self.display(23))
    }

    pub fn paper(&self) -> Surface {
        let Palette { paper, ink, accent, on_accent, accent_ink, .. } = self.colours;
        Surface {
            class: "paper",
            background: paper,
            ink,
            button: accent,
            on_button: on_accent,
            button_line: accent_ink,
        }
    }

    /// The surface behind the heading.
    pub fn panel(&self, layout: Layout) -> Surface {
        match layout {
            Layout::Poster if self.shapes.has_filled_poster => self.filled(),
            Layout::Letter | Layout::Poster => self.paper(),
            Layout::Notice => Surface { class: "tinted", background: self.colours.tint, ..self.paper() },
            Layout::Offer | Layout::Confirmation => self.filled(),
        }
    }

    fn filled(&self) -> Surface {
        let Palette { accent, on_accent, .. } = self.colours;
        Surface {
            class: "filled",
            background: accent,
            ink: on_accent,
            button: on_accent,
            on_button: accent,
            button_line: on_accent,
        }
    }
}
