//! What a seller promises besides the units: where a drop is sent and for how much, and by which day.

use std::collections::BTreeMap;

use jiff::Timestamp;
use jiff::civil::Date;

use super::country::{self, EU, OTHER};
use super::place::{self, Place};
use super::{InputError, normalize_char, parse_amount, trim_invisible, twice};
use crate::rest::Money;
use crate::rest::items::ShippingRate;

/// Stands for the members of the European Union that have no entry of their own.
const UNION: &str = "EU";

/// Parses countries with their postage: `DE 4.90, AT 9.90, EU 14.90, other 24.90`. A country's own entry goes before
/// that of a group. An empty text is an empty list: no parcel is needed.
/// It also takes states, and places that are not shipped to: `US 8, US-AK 20, US-HI none`.
pub fn parse_shipping_rates(text: &str, currency: &str) -> Result<Vec<ShippingRate>, InputError> {
    let mut postages = BTreeMap::new();
    for entry in entries(text) {
        let (place, amount) = split_entry(&entry);
        if amount.is_empty() {
            return Err(no_postage(&entry));
        }
        let postage = if amount.eq_ignore_ascii_case("none") { None } else { Some(parse_amount(amount, currency)?) };
        let found = find_place(place).ok_or_else(|| {
            invalid!(
                "input-country",
                "`{place}` is not a country or a state; write it like DE, US-CA, EU or other",
                place
            )
        })?;
        if postages.insert(found, postage).is_some() {
            return Err(twice(place));
        }
    }
    if let Some(postage) = postages.remove(&Place::country(UNION)) {
        for member in EU {
            postages.entry(Place::country(member)).or_insert_with(|| postage.clone());
        }
    }
    let rate = |(place, postage): (Place, Option<Money>)| {
        let rate =
            ShippingRate::builder().country(place.country).maybe_region(place.region).not_shipped(postage.is_none());
        rate.postage(postage.unwrap_or_else(|| Money { amount: 0, currency: currency.to_owned() })).build()
    };
    Ok(postages.into_iter().map(rate).collect())
}

/// The one place that a text of the command line means, which may also be `EU` or `other`.
#[doc(hidden)]
pub fn find_place(typed: &str) -> Option<Place> {
    let find_country = |typed: &str| match typed.trim().to_uppercase().as_str() {
        UNION => Some(UNION),
        "OTHER" | OTHER => Some(OTHER),
        _ => country::find(typed),
    };
    <[Place; 1]>::try_from(place::readings(typed, find_country)).ok().map(|[place]| place)
}

fn no_postage(entry: &str) -> InputError {
    invalid!("input-postage", "`{entry}` is not a country followed by its shipping rate; write it like DE 4.90", entry)
}

/// The place and the amount of an entry. The place is the longest beginning that names one, or else the first word.
fn split_entry(entry: &str) -> (&str, &str) {
    /// More than the longest name has.
    const WORDS_MAX: usize = 8;
    let ends = entry.match_indices([' ', '=', ':', '\t', '\u{a0}']).map(|(at, _)| at);
    let ends: Vec<usize> = ends.take(WORDS_MAX).collect();
    // Names are compared without punctuation, so a longer beginning counts only if it ends with a word.
    let is_place = |end: &&usize| {
        let typed = &entry[..**end];
        typed.ends_with(|letter: char| letter.is_alphabetic() || letter == '.') && find_place(typed).is_some()
    };
    let end = ends.iter().rev().find(is_place).or(ends.first());
    let (place, amount) = entry.split_at(end.copied().unwrap_or(entry.len()));
    (place, trim_invisible(trim_invisible(amount).trim_start_matches(['=', ':'])))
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
        let all = parse_shipping_rates(text, "EUR").unwrap_or_else(|why| panic!("{text}: {why}"));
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
    fn states_and_exclusions_are_read() {
        let rates =
            parse_shipping_rates("U.S. 8, New York $9, US-HI none, United Kingdom=20", "USD").expect("it is valid");
        let show = |rate: &ShippingRate| format!("{} {} {}", rate.code(), rate.postage.amount, rate.not_shipped);
        let shown: Vec<String> = rates.iter().map(show).collect();
        assert_eq!(shown, ["GB 2000 false", "US 800 false", "US-HI 0 true", "US-NY 900 false"]);
    }

    #[test]
    fn destinations_that_are_not_understood_are_named() {
        for (text, why) in [
            ("DE", "`DE` is not a country followed by its shipping rate"),
            ("4.90", "is not a country"),
            ("XX 5", "`XX` is not a country or a state"),
            ("WA 5", "`WA` is not a country or a state"),
            ("US 5, USA 6", "`USA` is there twice"),
            ("DE 5, DE 6", "`DE` is there twice"),
            ("EU 5, EU 6", "`EU` is there twice"),
            ("DE 1,234", "may be 1234 or 1.234"),
            ("DE $5", "is not in EUR"),
        ] {
            let found = parse_shipping_rates(text, "EUR").expect_err(text).to_string();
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
