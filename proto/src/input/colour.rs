//! Colours, as people copy them from design tools and websites.

use super::{InputError, normalize_char, trim_invisible};
use crate::palette::Colour;

/// Reads a colour such as `#2c5446`, `2C5446`, `#fa0`, `rgb(44, 84, 70)` or `44 84 70`.
///
/// Names are refused, because the green of CSS is rarely the green that somebody has in mind.
pub fn parse_colour(text: &str) -> Result<Colour, InputError> {
    let typed = trim_invisible(text).trim_end_matches(';');
    let typed: String = typed.chars().map(|letter| normalize_char(letter).to_ascii_lowercase()).collect();

    let colour = hexadecimal(&typed).or_else(|| decimal(&typed));
    colour.ok_or_else(|| invalid!("input-colour", "use a colour code such as #2c5446 or rgb(44, 84, 70)"))
}

fn hexadecimal(text: &str) -> Option<Colour> {
    let digits = text.strip_prefix('#').unwrap_or(text).trim_start();
    let six_digits: String = match digits.len() {
        3 => digits.chars().flat_map(|digit| [digit, digit]).collect(),
        // Some tools append the opacity.
        8 => digits.strip_suffix("ff")?.to_owned(),
        _ => digits.to_owned(),
    };
    Colour::from_hex(&format!("#{six_digits}"))
}

fn decimal(text: &str) -> Option<Colour> {
    let mut list = text.strip_prefix("rgb").unwrap_or(text).trim_start();
    if let Some(rest) = list.strip_prefix('(') {
        list = rest.strip_suffix(')')?;
    }

    let numbers = list.split([',', ' ']).filter(|number| !number.is_empty());
    let channels: Vec<u8> = numbers.map(|number| number.parse().ok()).collect::<Option<_>>()?;
    let [red, green, blue] = channels[..] else { return None };
    Some(Colour::new(u32::from_be_bytes([0, red, green, blue])))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn common_notations_are_read() {
        let hexadecimal = ["#ffaa00", "FFAA00", " # ffaa00;\u{200b}", "#Fa0", "fa0", "#ffaa00FF"];
        let decimal = ["rgb(255, 170, 0)", "RGB (255 170 0);", "RGB 255 170 0", "255,170,0", "２５５，１７０，０"];
        for typed in hexadecimal.into_iter().chain(decimal) {
            assert_eq!(parse_colour(typed), Ok(Colour::new(0xffaa00)), "{typed}");
        }
    }

    #[test]
    fn anything_else_is_refused() {
        for typed in ["", "#", "red", "#ffaa0", "#ffaa0080", "陶", "256,0,0", "1,2", "1,2,3,4", "rgb(1,2,3", "#fff;}a{"]
        {
            assert!(parse_colour(typed).is_err(), "{typed}");
        }
    }
}
