//! Normalizes and checks a typed address by the rules of its country. The API is more lenient.

use std::collections::BTreeMap;
use std::sync::{LazyLock, OnceLock};

use livedrop_proto::input::address::{Format, Region, is_latin, parse_phone, territory, to_ascii_forms};
use livedrop_proto::input::country::{self, EU};
use livedrop_proto::input::single_line;
use livedrop_proto::rest::models::ShippingAddress;
use regex::Regex;

use super::TypedAddress;
use crate::forms::note;

/// The hidden field with the street whose missing number the form has already asked about.
pub const ASKED_STREET: &str = "asked_street";

/// Countries whose list of regions is stable enough to reject other names.
pub const WITH_FIXED_REGIONS: [&str; 6] = ["AU", "BR", "CA", "IT", "JP", "US"];

/// The fields that an address of a country has, in the order of the form, and whether each is required.
pub fn fields(code: &str) -> Vec<(&'static str, bool)> {
    let format = Format::of(code);
    let requires = |letter| format.required.contains(letter);
    let mut fields = vec![("name", true)];
    for letter in format.layout.split('%').skip(1).filter_map(|piece| piece.chars().next()) {
        match letter {
            'A' => {
                // The data has the Japanese city in the street lines, but orders have it separately.
                fields.extend((code == "JP").then_some(("city", true)));
                fields.extend([("line1", true), ("line2", false)]);
            }
            'C' => fields.push(("city", true)),
            // Addresses that were given as French have no island, and the postal code implies it.
            'S' => fields.push(("region", requires('S') && code != "PF")),
            // Carriers need one everywhere in the EU but Ireland.
            'Z' => fields.push(("postal_code", requires('Z') || EU.contains(&code) && code != "IE")),
            _ => {}
        }
    }
    fields.push(("phone", false));
    fields
}

pub fn max_length(field: &str) -> usize {
    match field {
        "line1" | "line2" => 200,
        "postal_code" => 20,
        "phone" => livedrop_proto::input::address::PHONE_MAX,
        _ => 100,
    }
}

/// The address in a form. Fields that its country does not have are ignored.
///
/// Errors: the names of the missing and wrong fields, in the order of the form.
pub fn parse(typed: &TypedAddress) -> Result<ShippingAddress, Vec<String>> {
    let value = |name: &str| typed.get(name).map(|text| single_line(text).trim().to_owned()).unwrap_or_default();
    let code = value("country");
    let country_name = country::name(&code).ok_or_else(|| vec!["country".to_owned()])?;
    let (mut parts, mut wrong) = (BTreeMap::new(), Vec::new());
    for (name, is_required) in fields(&code) {
        let text = value(name);
        if text.is_empty() && !is_required {
            continue;
        }
        let part = match name {
            _ if text.is_empty() => None,
            "postal_code" => postal_code(&code, &text),
            "line1" if lacks_number(&text, &value("line2")) && text != value(ASKED_STREET) => None,
            "region" => region(&code, text, &value("line1")),
            "phone" => parse_phone(&text),
            _ => Some(text),
        };
        match part.filter(|part| part.chars().count() <= max_length(name)) {
            Some(part) => drop(parts.insert(name, part)),
            None => wrong.push(name.to_owned()),
        }
    }
    let note = note::typed(typed);
    if note.as_deref().is_some_and(note::is_too_long) {
        wrong.push(note::FIELD.to_owned());
    }
    if !wrong.is_empty() {
        return Err(wrong);
    }
    let part = |name: &str| parts.get(name).cloned();
    // The API needs a city even where addresses have none, as in Singapore.
    let city = part("city").or_else(|| part("region")).unwrap_or_else(|| country_name.to_owned());
    Ok(ShippingAddress::builder()
        .name(part("name").unwrap_or_default())
        .line1(part("line1").unwrap_or_default())
        .maybe_line2(part("line2"))
        .postal_code(part("postal_code").unwrap_or_default())
        .city(city)
        .maybe_region(part("region"))
        .maybe_phone(part("phone"))
        .maybe_note(note)
        .country(code)
        .build())
}

/// Whether neither line has a house number. Some houses have none, so this is only a reason to ask.
pub fn lacks_number(line1: &str, line2: &str) -> bool {
    let is_number = |word: &str| {
        let has_digit = word.chars().any(|letter| letter.is_numeric() || "一二三四五六七八九十".contains(letter));
        // Spanish and Portuguese for "without a number".
        has_digit || word.trim_matches([',', '.']).eq_ignore_ascii_case("s/n")
    };
    // Part of the street's name, as in `5th Avenue` or `Straße des 17. Juni`.
    let is_ordinal = |word: &str| {
        let ending = word.trim_start_matches(|letter: char| letter.is_ascii_digit()).to_ascii_lowercase();
        ["st", "nd", "rd", "th", "."].contains(&ending.as_str())
    };
    let mut words = line1.split_whitespace().rev();
    let has_number = words.next().is_some_and(is_number) || words.any(|word| is_number(word) && !is_ordinal(word));
    !has_number && !line2.split_whitespace().any(is_number)
}

fn region(code: &str, typed: String, street: &str) -> Option<String> {
    let is_from_list = WITH_FIXED_REGIONS.contains(&code);
    let is_latin = is_latin(if is_from_list { street } else { &typed });
    match Region::find(code, &typed) {
        Some(known) if is_latin && !known.latin_name.is_empty() => Some(known.latin_name.to_owned()),
        Some(known) => Some(known.written.to_owned()),
        None if is_from_list => None,
        None => Some(typed),
    }
}

/// A postal code in the country's usual spelling, whatever its case, spacing and prefix. `None` if it is not one.
fn postal_code(code: &str, typed: &str) -> Option<String> {
    let typed = to_ascii_forms(typed).to_uppercase().replace('〒', "");
    let typed = typed.split_whitespace().collect::<Vec<_>>().join(" ");
    let Some(pattern) = pattern(code) else { return Some(typed) };
    let bare = without_prefix(code, &typed);
    let examples = Format::of(code).postal_code_examples;
    // In some countries a prefix is part of the code, as in `LV-1073`.
    let prefix = [code, "CP"].into_iter().find(|prefix| examples.starts_with(prefix));
    let prefixed = prefix.map(|prefix| format!("{prefix}{bare}"));
    let spellings = |text: &str| {
        let compact: String = text.chars().filter(|letter| !" -.".contains(*letter)).collect();
        let shaped: Vec<String> = examples.split(',').filter_map(|example| shaped_like(example, &compact)).collect();
        // Of these two, a space in a code of digits is kept only where people write one.
        let rest = if code == "SE" { [text.to_owned(), compact] } else { [compact, text.to_owned()] };
        shaped.into_iter().chain(rest)
    };
    let texts = [Some(typed.as_str()), Some(bare), prefixed.as_deref()];
    let spelling = texts.into_iter().flatten().flat_map(spellings).find(|spelling| pattern.is_match(spelling));
    // The patterns of French territories lack some of their codes for businesses.
    let is_french = || bare.len() == 5 && bare.parse::<u32>().is_ok() && territory("FR", bare) == Some(code);
    spelling.or_else(|| is_french().then(|| bare.to_owned()))
}

/// Removes what people write before a postal code: `D-01067`, `SE 114 55`, `CEP 01310-100`.
fn without_prefix<'a>(code: &str, typed: &'a str) -> &'a str {
    let rest = typed.trim_start_matches(|letter: char| letter.is_ascii_alphabetic() || letter == '.');
    let prefix = typed[..typed.len() - rest.len()].replace('.', "");
    let is_known = prefix == code || ["CAP", "CEP", "CP", "PIN"].contains(&prefix.as_str());
    if is_known || prefix.len() <= 3 && rest.starts_with('-') {
        rest.trim_start_matches([' ', '-', ':'])
    } else {
        typed
    }
}

/// Inserts the separators of an example that has some, and as many other characters as `compact`.
fn shaped_like(example: &str, compact: &str) -> Option<String> {
    let mut letters = compact.chars();
    let shaped = example.chars().map(|letter| if " -".contains(letter) { Some(letter) } else { letters.next() });
    let shaped = shaped.collect::<Option<String>>()?;
    (letters.next().is_none() && shaped != compact).then_some(shaped)
}

/// The pattern of a country's postal codes, compiled on first use.
fn pattern(code: &str) -> Option<&'static Regex> {
    static PATTERNS: LazyLock<BTreeMap<&str, OnceLock<Regex>>> =
        LazyLock::new(|| country::all().map(|(code, _)| (code, OnceLock::new())).collect());
    let source = Some(Format::of(code).postal_code_pattern).filter(|source| !source.is_empty())?;
    let compile = || Regex::new(&format!("(?-u)^(?:{source})$")).expect("a test compiles every pattern");
    Some(PATTERNS.get(code)?.get_or_init(compile))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_example_of_the_data_is_accepted_with_and_without_its_separators() {
        for (code, _) in country::all() {
            for example in Format::of(code).postal_code_examples.split(',').filter(|example| !example.is_empty()) {
                assert!(postal_code(code, example).is_some(), "{code} {example}");
                let compact = example.replace([' ', '-'], "").to_lowercase();
                assert!(postal_code(code, &compact).is_some(), "{code} {compact}");
            }
        }
    }

    #[test]
    fn the_postal_code_of_another_country_is_rejected() {
        for (code, typed) in
            [("DE", "1043"), ("US", "9501"), ("NL", "1012"), ("GB", "12345"), ("CA", "K1A"), ("JP", "〒")]
        {
            assert_eq!(postal_code(code, typed), None, "{code} {typed}");
        }
    }
}
