//! One colour, and the arithmetic of mixing and contrast.

use std::{array, fmt};

use serde::de::{Error, Unexpected};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// A colour in sRGB. It is always written as in `#1f6f54`, so it is safe in CSS and HTML.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Colour([u8; 3]);

impl Colour {
    pub const WHITE: Colour = Colour::new(0xffffff);
    pub const BLACK: Colour = Colour::new(0x000000);

    /// The colour `0xRRGGBB`. Higher bits are ignored.
    pub const fn new(number: u32) -> Colour {
        let [_, red, green, blue] = number.to_be_bytes();
        Colour([red, green, blue])
    }

    /// Reads `#` and six hexadecimal digits. [`parse_colour`](crate::input::parse_colour) also reads other notations.
    pub fn from_hex(text: &str) -> Option<Colour> {
        let digits = text.strip_prefix('#')?;
        if digits.len() != 6 || !digits.bytes().all(|digit| digit.is_ascii_hexdigit()) {
            return None;
        }
        u32::from_str_radix(digits, 16).ok().map(Colour::new)
    }

    /// The colour as `0xRRGGBB`.
    pub const fn number(self) -> u32 {
        let [red, green, blue] = self.0;
        u32::from_be_bytes([0, red, green, blue])
    }

    /// Red, green and blue.
    pub const fn channels(self) -> [u8; 3] {
        self.0
    }

    /// This colour with `percent` of another one, like `color-mix(in srgb, …)` in CSS.
    pub fn mix(self, other: Colour, percent: u8) -> Colour {
        let share = u32::from(percent.min(100));
        Colour(array::from_fn(|channel| {
            let hundredths = u32::from(self.0[channel]) * (100 - share) + u32::from(other.0[channel]) * share;
            ((hundredths + 50) / 100) as u8
        }))
    }

    /// The contrast ratio of WCAG 2.2, from 1 to 21.
    pub fn contrast(self, other: Colour) -> f64 {
        let first = self.luminance() + 0.05;
        let second = other.luminance() + 0.05;
        first.max(second) / first.min(second)
    }

    fn luminance(self) -> f64 {
        let [red, green, blue] = self.0.map(linear_light);
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    }
}

fn linear_light(channel: u8) -> f64 {
    let value = f64::from(channel) / 255.0;
    if value <= 0.04045 { value / 12.92 } else { ((value + 0.055) / 1.055).powf(2.4) }
}

impl fmt::Display for Colour {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#{:06x}", self.number())
    }
}

impl fmt::Debug for Colour {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl Serialize for Colour {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Colour {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        Colour::from_hex(&text)
            .ok_or_else(|| D::Error::invalid_value(Unexpected::Str(&text), &"a colour such as #1f6f54"))
    }
}
