//! What a seller promises besides the units: where a drop is sent and for how much, and by which day.

use std::collections::BTreeMap;

use jiff::Timestamp;
use jiff::civil::Date;

use super::country::{self, EU, OTHER};
use super::{InputError, normalize_char, parse_amount, trim_invisible, twice};
use crate::rest::delivery::Destination;

/// Parses countries with their postage: `DE 4.90, AT 9.90, EU 14.90, other 24.90`. A country's own entry goes before
/// that of a group. An empty text is an empty list: no parcel is needed.
pub fn parse_ships_to(text: &str, currency: &str) -> Result<Vec<Destination>, InputError> {
    let (mut own, mut groups) = (BTreeMap::new(), Vec::new());
    for entry in entries(text) {
        let (place, amount) = entry.split_once([' ', '=', ':', '\t', '\u{a0}']).unwrap_or((entry.as_str(), ""));
        let amount = trim_invisible(amount).trim_start_matches(['=', ':']);
        if amount.is_empty() {
            return Err(invalid!(
                "input-postage",
                "`{entry}` is not a country followed by its shipping rate; write it like DE 4.90",
                entry
            ));
        }
        let postage = parse_amount(amount, currency)?;
        let code = match place.to_uppercase().as_str() {
            "EU" => {
                groups.push(postage);
                continue;
            }
            "OTHER" => OTHER.to_owned(),
            "UK" => "GB".to_owned(),
            code if code == OTHER || country::name(code).is_some() => code.to_owned(),
            _ => {
                return Err(invalid!(
                    "input-country",
                    "`{place}` is not the code of a country; write two letters, as DE, or EU, or other",
                    place
                ));
            }
        };
        if own.insert(code, postage).is_some() {
            return Err(twice(place));
        }
    }
    match &groups[..] {
        [] => {}
        [postage] => {
            for code in EU {
                own.entry(code.to_owned()).or_insert_with(|| postage.clone());
            }
        }
        _ => return Err(twice("EU")),
    }
    Ok(own.into_iter().map(|(country, postage)| Destination { country, postage, tax_percent: None }).collect())
}

/// Splits a list at commas, semicolons and line breaks. What begins with a digit belongs to the amount before it, as in
/// `DE 4,90, AT 9,90`.
fn entries(text: &str) -> Vec<String> {
    let mut entries: Vec<String> = Vec::new();
    for part in text.split([',', ';', '\n', '，', '、']) {
        let is_fraction = part.starts_with(|letter: char| normalize_char(letter).is_ascii_digit());
        match entries.last_mut().filter(|_| is_fraction) {
            Some(amount) => {
                amount.push(',');
                amount.push_str(trim_invisible(part));
            }
            None => entries.extend(Some(trim_invisible(part)).filter(|part| !part.is_empty()).map(str::to_owned)),
        }
    }
    entries
}

/// Parses a day: `2027-03-14`, `14.03.2027`. It is counted from 1970-01-01.
pub fn parse_day(text: &str) -> Result<u32, InputError> {
    let text: String = trim_invisible(text).chars().map(normalize_char).collect();
    let day = text.parse().or_else(|_| Date::strptime("%d.%m.%Y", &text));
    let days = day.ok().and_then(|day| u32::try_from((day - Date::constant(1970, 1, 1)).get_days()).ok());
    days.ok_or_else(|| invalid!("input-day", "`{text}` is not a day; write it like 2027-03-14", text))
}

/// Formats a day as [`parse_day`] reads it: `2027-03-14`.
pub fn format_day(day: u32) -> String {
    let begin = Timestamp::from_second(i64::from(day) * 86_400).unwrap_or(Timestamp::MAX);
    begin.strftime("%Y-%m-%d").to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn postages(text: &str) -> Vec<(String, u64)> {
        let all = parse_ships_to(text, "EUR").unwrap_or_else(|why| panic!("{text}: {why}"));
        all.into_iter().map(|one| (one.country, one.postage.amount)).collect()
    }

    #[test]
    fn countries_are_read_with_their_postage() {
        let three = [("AT", 990), ("DE", 490), ("ZZ", 2_490)].map(|(code, amount)| (code.to_owned(), amount));
        for text in [
            "DE 4.90, AT 9.90, other 24.90",
            "de 4,90, at 9,90, Other 24,90",
            "DE 4,90; AT 9,90 €; ZZ 24,90",
            "DE=4.90\nAT: EUR 9.90\nother 24.90\n",
        ] {
            assert_eq!(postages(text), three, "{text}");
        }
        assert_eq!(postages(" \n"), []);
        assert_eq!(postages("UK 0"), [("GB".to_owned(), 0)]);
        assert_eq!(postages("US 1,234.50"), [("US".to_owned(), 123_450)]);
    }

    #[test]
    fn the_entry_of_a_country_goes_before_that_of_its_group() {
        for text in ["DE 4.90, EU 14.90, CH 20", "EU 14.90, CH 20, DE 4.90"] {
            let all = postages(text);
            let of = |code: &str| all.iter().find(|(known, _)| known == code).map(|(_, amount)| *amount);
            assert_eq!((all.len(), of("DE"), of("FR"), of("CH")), (28, Some(490), Some(1_490), Some(2_000)), "{text}");
        }
    }

    #[test]
    fn destinations_that_are_not_understood_are_named() {
        for (text, why) in [
            ("DE", "`DE` is not a country followed by its shipping rate"),
            ("4.90", "is not a country"),
            ("XX 5", "`XX` is not the code of a country"),
            ("Germany 5", "`Germany` is not the code"),
            ("DE 5, DE 6", "`DE` is there twice"),
            ("EU 5, EU 6", "`EU` is there twice"),
            ("DE 1,234", "may be 1234 or 1.234"),
            ("DE $5", "is not in EUR"),
        ] {
            let found = parse_ships_to(text, "EUR").expect_err(text).to_string();
            assert!(found.contains(why), "{text}: {found}");
        }
    }

    #[test]
    fn days_are_read_and_written() {
        for (text, day) in [("1970-01-01", 0), ("2027-03-14", 20_891), (" 14.03.2027 ", 20_891), ("14.3.2027", 20_891)]
        {
            assert_eq!(parse_day(text), Ok(day), "{text}");
        }
        assert_eq!((format_day(20_891), format_day(0)), ("2027-03-14".to_owned(), "1970-01-01".to_owned()));
        for text in ["", "soon", "2027-02-30", "03/04/2027", "1969-12-31"] {
            assert!(parse_day(text).is_err(), "{text}");
        }
    }
}
