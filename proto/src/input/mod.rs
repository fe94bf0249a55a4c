//! Parsing of what people type, the same for pages, command line, API and imported files.
//!
//! Ambiguous and invalid input is never guessed, but returned as an [`InputError`] with a message for the user. Nothing
//! here does IO.

/// An [`InputError`]: the id of its text in other languages, the English text, and the names of the values in it.
#[doc(hidden)]
#[macro_export]
macro_rules! invalid {
    ($id:literal, $english:literal $(, $value:ident)*) => {
        $crate::input::InputError::from_parts(
            $id,
            vec![$((stringify!($value), $value.to_string())),*],
            format!($english),
        )
    };
}

pub mod address;
mod colour;
pub mod country;
mod discount_code;
mod email;
mod image_url;
mod line;
mod link;
mod number;
#[doc(hidden)]
pub mod place;
mod sizes;
mod terms;
mod time;
mod variants;

use jiff::civil::Date;

pub use colour::parse_colour;
pub use discount_code::{is_same_discount_code, normalize_discount_code};
pub use email::{display_email, email_variants, normalize_email};
#[doc(hidden)]
pub use email::{no_email, not_an_email};
pub use image_url::{is_displayable, parse_image_url};
pub use line::{is_control, is_direction_override, single_line};
pub use link::{is_local_path, parse_link};
#[doc(hidden)]
pub use number::{COMPUTED_DIGITS, is_currency, other_currency, parse_digits, parse_listed_amount};
pub use number::{format_percent, parse_amount, parse_count, parse_percent};
pub use sizes::{Size, parse_sizes};
pub use terms::{find_place, format_day, parse_day, parse_shipping_rates};
pub use time::{find_time_zone, format_timestamp, moment_to_type, moment_with_zone, parse_timestamp, zone};
pub use variants::{format_variants, parse_variants};

/// Why an input is invalid: a clause without a full stop, which may follow the name of a field. As `Display` it is in
/// English.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{english}")]
pub struct InputError {
    id: &'static str,
    values: Vec<(&'static str, String)>,
    /// The value `day`. It is no text, because each language writes it in its own way.
    day: Option<Date>,
    english: String,
}

impl InputError {
    /// An error that is English everywhere, for operators and the command line.
    pub fn new(why: impl Into<String>) -> Self {
        let why = why.into();
        invalid!("input-other", "{why}", why)
    }

    /// What [`invalid!`](crate::invalid) expands to.
    #[doc(hidden)]
    pub fn from_parts(id: &'static str, values: Vec<(&'static str, String)>, english: String) -> Self {
        InputError { id, values, day: None, english }
    }

    fn on(self, day: Date) -> Self {
        InputError { day: Some(day), ..self }
    }

    /// The id of its text in other languages.
    pub fn id(&self) -> &'static str {
        self.id
    }

    /// Whether a row is skipped although nothing is wrong with it, like a person who has unsubscribed.
    pub fn is_deliberate_skip(&self) -> bool {
        self.id.starts_with("input-skip-")
    }

    /// Its text in the shop's languages. They are in a library that this crate does not know:
    /// `why.translated(text, Text::with, Text::with)`.
    pub fn translated<T>(
        &self,
        text: impl FnOnce(&'static str) -> T,
        with: impl Fn(T, &'static str, String) -> T,
        with_day: impl FnOnce(T, &'static str, Date) -> T,
    ) -> T {
        let text = self.values.iter().fold(text(self.id), |text, (name, value)| with(text, name, value.clone()));
        match self.day {
            Some(day) => with_day(text, "day", day),
            None => text,
        }
    }
}

/// An entry of a list that has it already.
#[doc(hidden)]
pub fn twice(entry: &str) -> InputError {
    invalid!("input-twice", "`{entry}` is there twice", entry)
}

/// Trims whitespace and invisible characters, which are often copied along from pages and messages.
pub fn trim_invisible(text: &str) -> &str {
    text.trim_matches(|letter: char| letter.is_whitespace() || letter.is_control() || is_invisible(letter))
}

/// Soft hyphens, joiners, direction marks and byte order marks.
fn is_invisible(letter: char) -> bool {
    matches!(letter, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}')
}

/// Normalizes a character of a number or a time: digits of other scripts, no-break spaces.
pub fn normalize_char(letter: char) -> char {
    /// The digit zero in Arabic, Persian and Urdu, Devanagari, Bengali, Thai, and full width.
    const ZEROS: [char; 6] = ['\u{660}', '\u{6f0}', '\u{966}', '\u{9e6}', '\u{e50}', '\u{ff10}'];
    let value = |zero: &char| (letter as u32).checked_sub(*zero as u32).filter(|value| *value < 10);
    match letter {
        '\u{a0}' | '\u{2009}' | '\u{202f}' => ' ',
        '\u{2019}' | '\u{66c}' => '\'',
        '\u{66b}' | '\u{ff0e}' => '.',
        '\u{ff0c}' => ',',
        '\u{ff1a}' => ':',
        _ => ZEROS.iter().find_map(value).and_then(|value| char::from_digit(value, 10)).unwrap_or(letter),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_has_what_its_translations_need() {
        let why = parse_count("1.000").expect_err("it is ambiguous");
        let with = |text, name, value| format!("{text} {name}={value}");
        let translated = why.translated(str::to_owned, with, |text, _, _| text);
        assert_eq!(translated, "input-count-ambiguous text=1.000 joined=1000 whole=1");
    }

    #[test]
    fn invisible_characters_around_a_text_are_trimmed() {
        assert_eq!(trim_invisible("\u{feff} 49\u{200b}\r\n"), "49");
        assert_eq!(trim_invisible("a b"), "a b");
    }

    #[test]
    fn digits_of_other_scripts_are_normalized() {
        for text in ["٤٩", "۴۹", "४९", "৪৯", "๔๙", "４９"] {
            assert_eq!(text.chars().map(normalize_char).collect::<String>(), "49", "{text}");
        }
    }
}
