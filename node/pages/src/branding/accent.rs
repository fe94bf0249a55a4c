//! The shop's colour, made darker or lighter until text in it and on it can be read.

use std::array;

/// What text needs on its background, by WCAG 2.2, level AA.
const CONTRAST_MIN: f32 = 4.5;

/// Red, green and blue, in sRGB.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Colour([u8; 3]);

const WHITE: Colour = Colour([255; 3]);
const BLACK: Colour = Colour([0; 3]);
// As in `components.css`.
const LIGHT_PAPER: Colour = Colour([0xf7, 0xf5, 0xf1]);
const DARK_CARD: Colour = Colour([0x1e, 0x1c, 0x1a]);
/// The text on a ground of the accent, in dark mode. In light mode it is white.
const DARK_TEXT: Colour = Colour([0x1b, 0x0d, 0x07]);

/// The accent in light and in dark mode.
#[derive(Debug)]
pub struct Accent {
    light: Colour,
    dark: Colour,
}

impl Accent {
    /// Reads a colour such as `#1f6f54`.
    pub fn parse(text: &str) -> Option<Accent> {
        let digits = text.strip_prefix('#').filter(|digits| digits.len() == 6)?;
        let colour = u32::from_str_radix(digits, 16).ok().filter(|_| !digits.starts_with('+'))?;
        let [_, colour @ ..] = colour.to_be_bytes();
        Some(Accent {
            light: Colour(colour).shade(BLACK, |shade| [WHITE, LIGHT_PAPER, light_tint(shade)]),
            dark: Colour(colour).shade(WHITE, |shade| [DARK_CARD, dark_tint(shade), DARK_TEXT]),
        })
    }

    /// The colour in light mode, as in `#1f6f54`. White letters are readable on it.
    pub fn to_css(&self) -> String {
        self.light.to_css()
    }

    /// Replaces the colours of a stylesheet.
    pub fn paint(&self, css: &str) -> String {
        let both = |light: Colour, dark: Colour| format!("light-dark({}, {})", light.to_css(), dark.to_css());
        let css = set_token(css, "--live: ", &both(self.light, self.dark));
        set_token(&css, "--tint: ", &both(light_tint(self.light), dark_tint(self.dark)))
    }
}

/// The pale ground of notes. Text in the accent stands on it, too.
fn light_tint(accent: Colour) -> Colour {
    WHITE.mix(accent, 0.1)
}

fn dark_tint(accent: Colour) -> Colour {
    DARK_CARD.mix(accent, 0.1)
}

fn set_token(css: &str, token: &str, value: &str) -> String {
    let parts = css.split_once(token).and_then(|(before, after)| Some((before, after.split_once(';')?.1)));
    parts.map_or_else(|| css.to_owned(), |(before, after)| format!("{before}{token}{value};{after}"))
}

impl Colour {
    /// Moves towards black or white by steps of 5 %, until the contrast with all of `others` is enough.
    fn shade(self, towards: Colour, others: impl Fn(Colour) -> [Colour; 3]) -> Colour {
        let mut shades = (0..100).map(|step| self.mix(towards, 1.0 - 0.95_f32.powi(step)));
        let is_readable = |shade: &Colour| others(*shade).iter().all(|other| shade.contrast(*other) >= CONTRAST_MIN);
        shades.find(is_readable).unwrap_or(towards)
    }

    fn mix(self, other: Colour, share: f32) -> Colour {
        let part = |at: usize| f32::from(self.0[at]) * (1.0 - share) + f32::from(other.0[at]) * share;
        Colour(array::from_fn(|at| part(at).round() as u8))
    }

    /// Between 1 and 21, by WCAG 2.2.
    fn contrast(self, other: Colour) -> f32 {
        let (one, other) = (self.luminance() + 0.05, other.luminance() + 0.05);
        one.max(other) / one.min(other)
    }

    fn luminance(self) -> f32 {
        let [red, green, blue] = self.0.map(|part| match f32::from(part) / 255.0 {
            part if part <= 0.04045 => part / 12.92,
            part => ((part + 0.055) / 1.055).powf(2.4),
        });
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    }

    fn to_css(self) -> String {
        let [red, green, blue] = self.0;
        format!("#{red:02x}{green:02x}{blue:02x}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_readable_with_any_accent() {
        for (wanted, light) in [
            ("#1f6f54", "#1f6f54"),
            ("#000000", "#000000"),
            ("#ffffff", "#6b6b6b"),
            ("#ffd500", "#7c6800"),
            ("#ff0000", "#d00000"),
        ] {
            let accent = Accent::parse(wanted).expect("a colour");
            assert_eq!(accent.to_css(), light, "{wanted}");
            let Accent { light, dark } = accent;
            for (text, ground) in [
                (WHITE, light),
                (light, LIGHT_PAPER),
                (light, light_tint(light)),
                (DARK_TEXT, dark),
                (dark, DARK_CARD),
                (dark, dark_tint(dark)),
            ] {
                let contrast = text.contrast(ground);
                assert!(contrast >= 4.5, "{wanted}: {} on {}: {contrast}", text.to_css(), ground.to_css());
            }
        }
    }

    #[test]
    fn contrasts_are_those_of_wcag() {
        let contrast = |text: [u8; 3], ground| format!("{:.2}", Colour(text).contrast(ground));
        assert_eq!(contrast([0; 3], WHITE), "21.00");
        assert_eq!(contrast([0x76; 3], WHITE), "4.54");
        assert_eq!(contrast([0xff, 0, 0], WHITE), "4.00");
    }

    #[test]
    fn other_texts_are_no_colours() {
        for wrong in ["", "green", "1f6f54", "#1f6", "#1f6f5", "#1f6f5g", "#+1f6f5", "#1f6f54ff"] {
            assert!(Accent::parse(wrong).is_none(), "{wrong}");
        }
    }

    #[test]
    fn only_two_tokens_are_painted() {
        let css = ":root {\n  --live: light-dark(#c03a18, #ff8560);\n  --good: red;\n  --tint: pink;\n}\na { color: var(--live); }";
        let painted = Accent::parse("#1f6f54").expect("a colour").paint(css);
        assert!(painted.starts_with(":root {\n  --live: light-dark(#1f6f54, #"), "{painted}");
        assert!(painted.contains(");\n  --good: red;\n  --tint: light-dark(#e9f1ee, #"), "{painted}");
        assert!(painted.ends_with(");\n}\na { color: var(--live); }"), "{painted}");
    }
}
