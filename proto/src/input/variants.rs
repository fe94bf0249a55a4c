//! The variants of a product as text, for forms, the command line and table cells.

use std::collections::HashSet;

use super::{InputError, is_displayable, parse_amount, parse_image_url, single_line, trim_invisible, twice};
use crate::rest::models::NewVariant;

/// Parses one variant per line, with its price after `=` if it has its own: `A1 = 145.00`. A line without `=` may list
/// several: `S, M, L`. An `https` URL at the end of a line is the image of its variants.
pub fn parse_variants(text: &str, currency: &str) -> Result<Vec<NewVariant>, InputError> {
    let mut variants = Vec::new();
    let mut known = HashSet::new();
    for line in text.split(['\n', '\r']).map(trim_invisible) {
        let image_url = url_at_end(line).map(parse_image_url).transpose()?;
        let line = url_at_end(line).and_then(|url| line.strip_suffix(url)).map_or(line, trim_invisible);
        let (names, price) = match line.rsplit_once('=').map(|(name, price)| (trim_invisible(name), price)) {
            Some(("", _)) => return Err(invalid!("input-variant-name", "`{line}` has no name before the =", line)),
            Some((name, "")) => (vec![name], None),
            // `A4 = 30, A1 = 145` would be one variant with a strange name.
            Some((name, _)) if is_list_with_prices(name, currency) => return Err(several(line)),
            Some((name, price)) => (vec![name], Some(parse_amount(price, currency)?)),
            None => (split_list(line).ok_or_else(|| several(line))?, None),
        };
        for name in names.into_iter().map(single_line).filter(|name| !name.is_empty()) {
            if !known.insert(name.clone()) {
                return Err(twice(&name));
            }
            variants.push(NewVariant {
                name,
                sku: None,
                price: price.clone(),
                image_url: image_url.clone(),
                on_shelf: None,
            });
        }
    }
    Ok(variants)
}

fn several(line: &str) -> InputError {
    invalid!("input-variant-several", "`{line}` may be several variants; write each on its own line", line)
}

/// The last of several words, if it is a URL.
fn url_at_end(line: &str) -> Option<&str> {
    line.rsplit_once(char::is_whitespace).map(|(_, last)| last).filter(|last| is_displayable(last))
}

/// Splits at semicolons, and at commas that are not part of a number. `None` if that is unclear, as in `38,5,39`.
fn split_list(line: &str) -> Option<Vec<&str>> {
    let bytes = line.as_bytes();
    let mut names = Vec::new();
    let mut begin = 0;
    let mut at = 0;
    while at < bytes.len() {
        let is_in_number = |byte: &&u8| byte.is_ascii_digit() || **byte == b',';
        let length = if bytes[at].is_ascii_digit() { bytes[at..].iter().take_while(is_in_number).count() } else { 0 };
        if length > 0 {
            let digits = line[at..at + length].trim_end_matches(',');
            let begins_word = at == 0 || !bytes[at - 1].is_ascii_alphabetic();
            if !is_one_number(digits, begins_word)? {
                for (offset, _) in digits.match_indices(',') {
                    names.push(&line[begin..at + offset]);
                    begin = at + offset + 1;
                }
            }
            at += digits.len();
            continue;
        }
        if matches!(bytes[at], b',' | b';') {
            names.push(&line[begin..at]);
            begin = at + 1;
        }
        at += 1;
    }
    names.push(&line[begin..]);
    Some(names.into_iter().map(trim_invisible).collect())
}

/// Whether digits and commas are one number, as in `38,5`, or belong to several names, as in `38,39,40` and
/// `10x15,13x18`. `None` if they may be either.
fn is_one_number(digits: &str, begins_word: bool) -> Option<bool> {
    let parts: Vec<&str> = digits.split(',').collect();
    match parts[..] {
        [_] => Some(true),
        [_, fraction] => Some(begins_word || fraction.len() == 1),
        _ => {
            let numbers: Vec<u64> = parts.iter().map(|part| part.parse().ok()).collect::<Option<_>>()?;
            let is_list = numbers.is_sorted_by(|a, b| a < b) && parts[1..].iter().all(|part| !part.starts_with('0'));
            is_list.then_some(false)
        }
    }
}

fn is_list_with_prices(name: &str, currency: &str) -> bool {
    let after_sign = name.split_once('=').and_then(|(_, rest)| rest.split_once([',', ';']));
    after_sign.is_some_and(|(price, _)| parse_amount(price, currency).is_ok())
}

/// Formats variants as [`parse_variants`] reads them.
pub fn format_variants(variants: &[NewVariant]) -> String {
    let line = |NewVariant { name, price, image_url, .. }: &NewVariant| {
        let is_plain =
            !name.contains('=') && url_at_end(name).is_none() && split_list(name).is_some_and(|names| names.len() == 1);
        let line = match price {
            Some(price) => format!("{name} = {}", price.decimal()),
            None if is_plain => name.clone(),
            None => format!("{name} ="),
        };
        match image_url {
            Some(url) => format!("{line} {url}"),
            None => line,
        }
    };
    variants.iter().map(line).collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variants_are_read_and_written_again() {
        let variants = parse_variants(" S, M;38,5\r\n\r\nA1=145,5 €\nRed, large =\nE=mc2 = 9", "EUR").expect("valid");
        let text = format_variants(&variants);
        assert_eq!(text, "S\nM\n38,5\nA1 = 145.50\nRed, large =\nE=mc2 = 9.00");
        assert_eq!(parse_variants(&text, "EUR"), Ok(variants));
    }

    #[test]
    fn commas_separate_variants_unless_they_are_in_a_number() {
        for (text, expected) in [
            ("S,M,L", "S|M|L"),
            ("XL,2XL,3XL,", "XL|2XL|3XL"),
            ("38,39,40", "38|39|40"),
            ("38,5, 39", "38,5|39"),
            ("0,5 l,0,75 l", "0,5 l|0,75 l"),
            ("10x15,13x18", "10x15|13x18"),
            ("10,5x14,8", "10,5x14,8"),
            ("Größe 1,Größe 2", "Größe 1|Größe 2"),
        ] {
            let names: Vec<String> = parse_variants(text, "EUR").expect(text).into_iter().map(|it| it.name).collect();
            assert_eq!(names.join("|"), expected);
        }
    }

    #[test]
    fn a_url_at_the_end_is_the_image() {
        let text =
            "Red https://a.b/red.jpg?v=1\nBlue = 30.00 https://a.b/blue,1.jpg\nS,M = https://a.b/s\nAt https://a.b =";
        let variants = parse_variants(text, "EUR").expect("valid");
        let names: Vec<&str> = variants.iter().map(|variant| variant.name.as_str()).collect();
        assert_eq!(names, ["Red", "Blue", "S,M", "At https://a.b"]);
        assert_eq!(variants[0].image_url.as_deref(), Some("https://a.b/red.jpg?v=1"));
        assert_eq!(format_variants(&variants), text);
    }

    #[test]
    fn unclear_variants_are_reported() {
        for (text, why) in [
            ("M\nM = 5", "`M` is there twice"),
            ("= 5", "no name"),
            ("M = five", "`five`"),
            ("A4 = 30, A1 = 145", "several variants"),
            ("38,5,39", "several variants"),
        ] {
            let error = parse_variants(text, "EUR").expect_err(text).to_string();
            assert!(error.contains(why), "{error}");
        }
    }
}
