//! Numbers and amounts of money, in the notations of most countries.

use super::{InputError, normalize_char, trim_invisible};
use crate::rest::Money;
use crate::rest::money::minor_digits;

/// Nobody types a price with so many digits after the point, and they cannot be taken for thousands. The numbers of a
/// workbook are written with at least as many.
pub const COMPUTED_DIGITS: usize = 4;

/// A number as it was written. The decimal separator differs between countries.
enum Number {
    Whole(String),
    Fraction {
        whole: String,
        fraction: String,
    },
    /// `1,234` or `1.234`: a thousands separator in some countries, a decimal separator in others.
    Ambiguous {
        whole: String,
        sign: char,
        last: String,
    },
}

/// Parses a whole number: `40`, `1 000`, `1,000,000`.
pub fn parse_count(text: &str) -> Result<u64, InputError> {
    let text = trim_invisible(text);
    let digits = match parse(text) {
        _ if text.is_empty() => return Err(invalid!("input-no-number", "there is no number")),
        Some(Number::Whole(digits)) => digits,
        Some(Number::Ambiguous { whole, last, .. }) => {
            let joined = whole.clone() + &last;
            return Err(invalid!(
                "input-count-ambiguous",
                "`{text}` may be {joined} or {whole}; write it without a point or comma",
                text,
                joined,
                whole
            ));
        }
        Some(Number::Fraction { .. }) | None => {
            return Err(invalid!("input-no-count", "`{text}` is not a whole number", text));
        }
    };
    digits.parse().map_err(|_| too_large(text))
}

/// Parses an amount of a currency: `49`, `49.5`, `49,50 €`, `49,-`, `1,234.50`, `1.234,50`.
pub fn parse_amount(text: &str, currency: &str) -> Result<Money, InputError> {
    let (text, digits) = (trim_invisible(text), minor_digits(currency));
    if text.is_empty() {
        return Err(invalid!("input-no-amount", "there is no amount"));
    }
    let (whole, fraction) = match parse(without_currency(&with_zero_cents(text), currency)?) {
        Some(Number::Whole(whole)) => (whole, String::new()),
        Some(Number::Fraction { whole, fraction }) => (whole, fraction),
        // Currencies without a fraction leave one reading; for those with three digits the shop itself writes it this
        // way.
        Some(Number::Ambiguous { whole, last, .. }) if digits == 0 => (whole + &last, String::new()),
        Some(Number::Ambiguous { whole, sign: '.', last }) if digits >= 3 => (whole, last),
        Some(Number::Ambiguous { whole, last, .. }) => {
            let joined = whole.clone() + &last;
            return Err(invalid!(
                "input-amount-ambiguous",
                "`{text}` may be {joined} or {whole}.{last}; write {joined}, or {digits} digits after the point",
                text,
                joined,
                whole,
                last,
                digits
            ));
        }
        None => {
            let example = if digits == 0 { "5000" } else { "49.50" };
            return Err(invalid!(
                "input-amount-malformed",
                "`{text}` is not an amount; write it like {example}",
                text,
                example
            ));
        }
    };
    let width = digits as usize;
    if fraction.len() > width {
        return Err(match digits {
            0 => invalid!(
                "input-amount-whole",
                "`{text}` is not an amount: {currency} has no digits after the point",
                text,
                currency
            ),
            _ => invalid!(
                "input-amount-digits",
                "`{text}` is not an amount: {currency} has at most {digits} digits after the point",
                text,
                currency,
                digits
            ),
        });
    }
    let amount = format!("{whole}{fraction:0<width$}").parse();
    let amount = amount.map_err(|_| too_large(text))?;
    Ok(Money { amount, currency: currency.to_owned() })
}

/// Parses an amount in an imported list. One with [`COMPUTED_DIGITS`] after the point is rounded to those of its currency.
pub fn parse_listed_amount(text: &str, currency: &str) -> Result<Money, InputError> {
    let digits = minor_digits(currency) as usize;
    let Some(Number::Fraction { whole, fraction }) = without_currency(text, currency).ok().and_then(parse) else {
        return parse_amount(text, currency);
    };

    // Wix and Squarespace write `1500.0` and `1500.00` also in currencies without a fraction.
    let is_whole = fraction.bytes().all(|digit| digit == b'0');
    if fraction.len() <= digits || fraction.len() < COMPUTED_DIGITS && !is_whole {
        return parse_amount(text, currency);
    }

    let (kept, rest) = fraction.split_at(digits);
    let amount: u64 = format!("{whole}{kept}").parse().map_err(|_| too_large(text))?;
    let rounds_up = rest.starts_with(['5', '6', '7', '8', '9']);
    Ok(Money { amount: amount.saturating_add(u64::from(rounds_up)), currency: currency.to_owned() })
}

/// In German and in Nordic languages a dash stands for no cents, as in `49,-`.
fn with_zero_cents(text: &str) -> String {
    const DASHES: [char; 3] = ['-', '–', '—'];
    let Some((before, after)) = text.split_once(DASHES) else { return text.to_owned() };

    let follows_number = before.strip_suffix([',', '.']).is_some_and(|whole| whole.ends_with(char::is_numeric));
    if !follows_number || after.contains(char::is_numeric) {
        return text.to_owned();
    }
    format!("{before}00{}", after.trim_start_matches(DASHES))
}

/// Parses a percentage from 0 to 100: `8.875`, `19 %`, `7,5`. The result is in thousandths of a percent.
pub fn parse_percent(text: &str) -> Result<u32, InputError> {
    let text = trim_invisible(text);
    let (whole, fraction) = match parse(trim_invisible(text.trim_end_matches('%'))) {
        Some(Number::Whole(whole)) => (whole, String::new()),
        Some(Number::Fraction { whole, fraction }) => (whole, fraction),
        // As a whole number it would be far above 100.
        Some(Number::Ambiguous { whole, last, .. }) => (whole, last),
        None => (String::new(), String::new()),
    };
    let rate: Option<u32> = format!("{whole}{fraction:0<3}").parse().ok();
    let rate = rate.filter(|rate| !whole.is_empty() && fraction.len() <= 3 && *rate <= 100_000);
    rate.ok_or_else(|| {
        invalid!("input-percent", "`{text}` is not a percentage from 0 to 100; write it like 19 or 8.875", text)
    })
}

/// The digits of a long number such as a parcel's, without thousands separators and `.0`; none if it is something else.
pub fn parse_digits(text: &str) -> Option<String> {
    match parse(text)? {
        Number::Whole(digits) => Some(digits),
        Number::Fraction { whole, fraction } if fraction == "0" => Some(whole),
        Number::Fraction { .. } | Number::Ambiguous { .. } => None,
    }
}

fn too_large(text: &str) -> InputError {
    invalid!("input-too-large", "`{text}` is too large", text)
}

/// Formats thousandths of a percent as [`parse_percent`] reads them: `8.875`, `19`.
pub fn format_percent(rate: u32) -> String {
    let text = format!("{}.{:03}", rate / 1_000, rate % 1_000);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Parses a number; none if it is malformed or negative.
fn parse(text: &str) -> Option<Number> {
    let (mut runs, mut signs) = (vec![String::new()], Vec::new());
    for letter in text.chars().map(normalize_char) {
        match letter {
            '0'..='9' => runs.last_mut()?.push(letter),
            ',' | '.' | ' ' | '\'' => {
                signs.push(letter);
                runs.push(String::new());
            }
            _ => return None,
        }
    }
    let last = runs.pop().filter(|last| !last.is_empty())?;
    let Some(sign) = signs.pop() else { return Some(Number::Whole(last)) };
    let may_begin_a_fraction = matches!(sign, ',' | '.') && !signs.contains(&sign);
    let alone = signs.is_empty() && (1..=3).contains(&runs[0].len()) && !runs[0].starts_with('0');
    if may_begin_a_fraction && alone && last.len() == 3 {
        return Some(Number::Ambiguous { whole: runs.remove(0), sign, last });
    }
    if may_begin_a_fraction {
        return grouped(&runs, &signs).map(|whole| Number::Fraction { whole, fraction: last });
    }
    runs.push(last);
    signs.push(sign);
    grouped(&runs, &signs).map(Number::Whole)
}

/// Joins groups of three digits that all have the same separator.
fn grouped(runs: &[String], signs: &[char]) -> Option<String> {
    let (first, others) = runs.split_first()?;
    let good = match others {
        [] => !first.is_empty(),
        _ => (1..=3).contains(&first.len()) && others.iter().all(|run| run.len() == 3),
    };
    (good && signs.windows(2).all(|pair| pair[0] == pair[1])).then(|| runs.concat())
}

/// Currency symbols, with the currencies that use them.
const CURRENCY_SYMBOLS: [(&str, &[&str]); 33] = [
    ("€", &["EUR"]),
    ("Euro", &["EUR"]),
    ("euro", &["EUR"]),
    ("euros", &["EUR"]),
    ("Dollar", &["USD", "AUD", "CAD", "NZD"]),
    ("Franken", &["CHF"]),
    ("$", &["USD", "AUD", "CAD", "HKD", "MXN", "NZD", "SGD", "TWD", "ARS", "CLP", "COP"]),
    ("US$", &["USD"]),
    ("A$", &["AUD"]),
    ("AU$", &["AUD"]),
    ("C$", &["CAD"]),
    ("CA$", &["CAD"]),
    ("HK$", &["HKD"]),
    ("NZ$", &["NZD"]),
    ("R$", &["BRL"]),
    ("S$", &["SGD"]),
    ("R", &["ZAR"]),
    ("Ft", &["HUF"]),
    ("lei", &["RON"]),
    ("₪", &["ILS"]),
    ("£", &["GBP"]),
    ("¥", &["JPY", "CNY"]),
    ("￥", &["JPY", "CNY"]),
    ("円", &["JPY"]),
    ("Fr", &["CHF"]),
    ("kr", &["SEK", "NOK", "DKK", "ISK"]),
    ("zł", &["PLN"]),
    ("Kč", &["CZK"]),
    ("₹", &["INR"]),
    ("₩", &["KRW"]),
    ("฿", &["THB"]),
    ("₺", &["TRY"]),
    ("₫", &["VND"]),
];

/// Whether a word in the format of a number stands for a currency.
pub fn is_currency(word: &str) -> bool {
    const OTHER_ABBREVIATIONS: [&str; 8] = ["PCS", "STK", "NET", "VAT", "TTC", "IVA", "RRP", "UVP"];
    let is_code = word.len() == 3 && word.bytes().all(|letter| letter.is_ascii_uppercase());
    let has_sign = word.contains(|letter| matches!(letter, '$' | '£' | '\u{20a0}'..='\u{20cf}'));

    has_sign
        || is_code && !OTHER_ABBREVIATIONS.contains(&word)
        || CURRENCY_SYMBOLS.iter().any(|(sign, _)| *sign == word)
}

/// The currency that an amount shows, if that is not `currency`. Of several with one symbol, it is the most common.
pub fn other_currency(text: &str, currency: &str) -> Option<String> {
    let text = with_zero_cents(text);
    if without_currency(&text, currency).err()?.id != "input-other-currency" {
        return None;
    }
    let sign =
        text.trim_matches(|letter: char| letter.is_numeric() || letter.is_whitespace() || ".,'".contains(letter));
    let known = CURRENCY_SYMBOLS.iter().find(|(symbol, _)| *symbol == sign);
    Some(known.map_or(sign, |(_, currencies)| currencies[0]).chars().take(3).collect::<String>().to_uppercase())
}

/// Strips the currency before or after the number. A different currency than the selected one is an error.
fn without_currency<'a>(text: &'a str, currency: &str) -> Result<&'a str, InputError> {
    let is_digit = |letter: char| normalize_char(letter).is_ascii_digit();
    let number = text.trim_matches(|letter: char| !is_digit(letter));
    let Some((before, after)) = text.split_once(number).filter(|_| !number.is_empty()) else { return Ok(text) };
    for named in [trim_invisible(before), trim_invisible(after)] {
        let sign = named.trim_end_matches('.');
        let stands_for = |(known, currencies): &(&str, &[&str])| *known == sign && currencies.contains(&currency);
        if !sign.is_empty() && !sign.eq_ignore_ascii_case(currency) && !CURRENCY_SYMBOLS.iter().any(stands_for) {
            let is_code = sign.len() == 3 && sign.bytes().all(|letter| letter.is_ascii_alphabetic());
            let is_money = is_code || CURRENCY_SYMBOLS.iter().any(|(known, _)| *known == sign);
            return Err(match is_money {
                true => invalid!("input-other-currency", "`{text}` is not in {currency}", text, currency),
                false => not_an_amount(text),
            });
        }
        if sign.is_empty() && !named.is_empty() {
            return Err(not_an_amount(text));
        }
    }
    Ok(number)
}

fn not_an_amount(text: &str) -> InputError {
    invalid!("input-not-an-amount", "`{text}` is not an amount", text)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str, currency: &str) -> Result<u64, InputError> {
        parse_amount(text, currency).map(|money| money.amount)
    }

    fn why<T: std::fmt::Debug>(read: Result<T, InputError>) -> String {
        read.expect_err("it is not understood").to_string()
    }

    #[test]
    fn amounts_are_read_in_the_notations_of_many_countries() {
        for text in [
            "1234.50",
            "1234.5",
            "1,234.50",
            "1.234,50",
            "1 234,50",
            "1\u{202f}234,50",
            "1’234.50",
            "€1,234.50",
            "1234,50 €",
        ] {
            assert_eq!(read(text, "EUR"), Ok(123_450), "{text}");
        }
        for (text, currency, minor) in [
            ("49", "EUR", 4_900),
            ("0", "EUR", 0),
            ("0.05", "USD", 5),
            ("$25.00", "USD", 2_500),
            ("25 usd", "USD", 2_500),
            ("CHF 20", "CHF", 2_000),
            ("2,-", "EUR", 200),
            ("1.200,– €", "EUR", 120_000),
            ("Fr. 18.--", "CHF", 1_800),
            ("12 Euro", "EUR", 1_200),
            ("1,234,567", "EUR", 123_456_700),
            ("¥5,000", "JPY", 5_000),
            ("5.000", "JPY", 5_000),
            ("18.600", "KWD", 18_600),
            ("٤٩٫٥٠", "EUR", 4_950),
        ] {
            assert_eq!(read(text, currency), Ok(minor), "{text}");
        }
    }

    #[test]
    fn only_computed_amounts_of_a_list_are_rounded() {
        let listed = |text, currency| parse_listed_amount(text, currency).ok().map(|money| money.amount);
        assert_eq!(listed("1.0050 €", "EUR"), Some(101));
        assert_eq!(listed("9.99499", "EUR"), Some(999));
        assert_eq!(listed("1499.5000", "JPY"), Some(1_500));
        assert_eq!(listed("1.005", "EUR"), None);
        assert_eq!(listed("12.50", "JPY"), None);
    }

    #[test]
    fn ambiguous_amounts_are_rejected() {
        for text in ["1,234", "1.234", "€1,234"] {
            assert!(why(read(text, "EUR")).contains("may be 1234 or 1.234"), "{text}");
        }
        // The shop writes a thousand dinars this way.
        assert!(read("1,250", "KWD").is_err());
    }

    #[test]
    fn malformed_amounts_are_rejected() {
        for text in [
            "",
            "-1",
            "−1",
            "1.",
            ".5",
            "4 9",
            "1.2.3",
            "1,23,456",
            "1e3",
            "2,-3",
            "2-",
            "about 5",
            "49.50 each",
            "99999999999999999999",
        ] {
            assert!(read(text, "EUR").is_err(), "{text}");
        }
        assert_eq!(why(read("49.5051", "EUR")), "`49.5051` is not an amount: EUR has at most 2 digits after the point");
        assert_eq!(why(read("7.5", "JPY")), "`7.5` is not an amount: JPY has no digits after the point");
        assert_eq!(why(read("$25", "EUR")), "`$25` is not in EUR");
        assert_eq!(why(read("about 25", "EUR")), "`about 25` is not an amount");
        assert_eq!(why(read("25 USD", "EUR")), "`25 USD` is not in EUR");
    }

    #[test]
    fn percentages_are_read_and_written() {
        for (text, rate, written) in [
            ("19", 19_000, "19"),
            ("19 %", 19_000, "19"),
            ("7,5%", 7_500, "7.5"),
            ("8.875", 8_875, "8.875"),
            ("0.5", 500, "0.5"),
            ("0", 0, "0"),
            ("100,0", 100_000, "100"),
        ] {
            assert_eq!((parse_percent(text), format_percent(rate).as_str()), (Ok(rate), written), "{text}");
        }
        for text in ["", "%", "-1", "100.001", "101", "1 000", "8.8755", "0.0005", "a fifth"] {
            assert!(parse_percent(text).is_err(), "{text}");
        }
    }

    #[test]
    fn counts_are_whole_numbers() {
        for (text, number) in [("40", 40), (" 1 000 ", 1_000), ("1,000,000", 1_000_000), ("０７", 7)] {
            assert_eq!(parse_count(text), Ok(number), "{text}");
        }
        for text in ["", "-4", "4.5", "ten", "1,00", "99999999999999999999"] {
            assert!(parse_count(text).is_err(), "{text}");
        }
        assert_eq!(why(parse_count("1.000")), "`1.000` may be 1000 or 1; write it without a point or comma");
    }
}
