//! Shows a number that is not negative as a decimal, a fraction, or with an exponent.

use super::Options;
use super::tokens::Token;

/// The denominator of a fraction is searched among those with up to three digits, as spreadsheets offer them.
const DENOMINATOR_DIGITS_MAX: usize = 3;

pub(super) fn show(tokens: &[Token], number: f64, options: Options) -> String {
    if let Some(slash) = tokens.windows(2).position(|pair| pair[0].is_digit() && pair[1] == Token::Slash)
        && let Some(text) = fraction(&tokens[..=slash], &tokens[slash + 2..], number)
    {
        return text;
    }
    if let Some(at) = tokens.iter().position(|token| *token == Token::Exponent) {
        return scientific(&tokens[..at], &tokens[at + 1..], number);
    }
    if tokens.iter().any(Token::is_digit) {
        return decimal(tokens, Decimal::of(number), options);
    }

    let mut text = String::new();
    for token in tokens {
        if *token == Token::General {
            text += &general(number, options);
        }
        text.extend(token.literal());
    }
    text
}

/// All the digits that a spreadsheet keeps.
pub(super) fn general(number: f64, options: Options) -> String {
    // The result of a formula may be 23.799999999999997.
    let rounded: f64 = format!("{number:.14e}").parse().unwrap_or(number);
    let text = rounded.to_string();
    match text.split_once('.') {
        Some((whole, fraction)) => format!("{whole}.{}", unambiguous(fraction.to_owned(), options)),
        None => text,
    }
}

/// Three digits after a point could be taken for thousands.
fn unambiguous(mut fraction: String, options: Options) -> String {
    if options.is_parsed && fraction.len() == 3 {
        if fraction.ends_with('0') {
            fraction.pop();
        } else {
            fraction.push('0');
        }
    }
    fraction
}

/// A number of 15 decimal digits. Spreadsheets round these, so 1.005 becomes 1.01, although its binary value is lower.
struct Decimal {
    digits: u64,
    /// The power of ten by which they are multiplied.
    exponent: i32,
}

impl Decimal {
    fn of(number: f64) -> Self {
        let text = format!("{number:.14e}").replace('.', "");
        let (digits, exponent) = text.split_once('e').unwrap_or_default();
        Decimal { digits: digits.parse().unwrap_or(0), exponent: exponent.parse::<i32>().unwrap_or(0) - 14 }
    }

    /// The digits before the point, without leading zeros, and `places` digits after it. A half is rounded up.
    fn rounded(&self, places: usize) -> (String, String) {
        let shift = self.exponent + places as i32;
        let digits = if shift >= 0 {
            self.digits.to_string() + &"0".repeat(shift as usize)
        } else {
            let unit = 10_u64.checked_pow(shift.unsigned_abs());
            unit.map_or(0, |unit| (self.digits + unit / 2) / unit).to_string()
        };

        let digits = format!("{digits:0>places$}");
        let (whole, fraction) = digits.split_at(digits.len() - places);
        (whole.trim_start_matches('0').to_owned(), fraction.to_owned())
    }
}

fn decimal(tokens: &[Token], mut number: Decimal, options: Options) -> String {
    let last_digit = tokens.iter().rposition(Token::is_digit).unwrap_or(0);
    let point = tokens.iter().position(|token| *token == Token::Point);
    let (before, after) = tokens.split_at(point.unwrap_or(tokens.len()));

    // Each comma after the last digit divides by a thousand.
    let thousands = tokens.iter().skip(last_digit + 1).take_while(|token| **token == Token::Comma).count();
    let percents = tokens.iter().filter(|token| **token == Token::Percent).count();
    number.exponent += 2 * percents as i32 - 3 * thousands as i32;

    let places: Vec<Token> = after.iter().copied().filter(Token::is_digit).collect();
    let (whole, mut fraction) = number.rounded(places.len());
    let required_places = places.iter().rposition(|place| *place == Token::Digit('0')).map_or(0, |last| last + 1);
    fraction.truncate(fraction.trim_end_matches('0').len().max(required_places));

    let is_grouped = before.windows(2).any(|pair| pair[0] == Token::Comma && pair[1].is_digit());
    let mut text = whole_number(before, &whole, is_grouped && !options.is_parsed);
    if options.is_parsed && whole.is_empty() && !fraction.is_empty() && !text.ends_with('0') {
        text.push('0');
    }

    // The point belongs to the digits after it. With none, it stays only before a dash, as in `12.-`.
    let mut fraction = Some(unambiguous(fraction, options));
    for token in after.iter().filter(|token| **token != Token::Comma) {
        if *token == Token::Point
            && let Some(fraction) = fraction.take()
        {
            if !fraction.is_empty() || places.is_empty() {
                text.push('.');
            }
            text += &fraction;
        } else {
            text.extend(token.literal());
        }
    }
    text
}

/// Fills the places from the right. The first one takes all digits that are left.
fn whole_number(tokens: &[Token], digits: &str, is_grouped: bool) -> String {
    let first_place = tokens.iter().position(Token::is_digit);
    let mut digits = digits.chars().rev();
    let mut reversed = String::new();
    let mut written = 0;
    let mut write_digit = |reversed: &mut String, digit: char| {
        if is_grouped && written > 0 && written % 3 == 0 {
            reversed.push(',');
        }
        reversed.push(digit);
        written += 1;
    };

    if first_place.is_none() {
        reversed.extend(&mut digits);
    }
    for (index, token) in tokens.iter().enumerate().rev() {
        match *token {
            Token::Digit(place) => match digits.next() {
                Some(digit) => write_digit(&mut reversed, digit),
                None if place == '0' => write_digit(&mut reversed, '0'),
                None => {}
            },
            Token::Comma => {}
            other => reversed.extend(other.literal()),
        }
        if Some(index) == first_place {
            digits.by_ref().for_each(|digit| write_digit(&mut reversed, digit));
        }
    }
    reversed.chars().rev().collect()
}

fn scientific(mantissa: &[Token], exponent: &[Token], number: f64) -> String {
    let number = Decimal::of(number);
    let power = number.exponent + 14;
    let mantissa = decimal(mantissa, Decimal { digits: number.digits, exponent: -14 }, Options::default());
    let sign = if power < 0 { '-' } else { '+' };
    format!("{mantissa}E{sign}{}", whole_number(exponent, &power.unsigned_abs().to_string(), false))
}

/// `before` and `after` are the two sides of the slash. `None` if no denominator follows it, as in `0/kg`.
fn fraction(before: &[Token], after: &[Token], number: f64) -> Option<String> {
    let as_written = |token: &Token| match *token {
        Token::Digit(letter) | Token::Literal(letter @ '1'..='9') => Some(letter),
        _ => None,
    };
    let written: String = after.iter().map_while(as_written).collect();
    if written.is_empty() {
        return None;
    }

    let numerator_places = before.iter().rev().take_while(|token| token.is_digit()).count();
    let before = &before[..before.len() - numerator_places];
    let has_whole_part = before.iter().any(Token::is_digit);
    let mut whole = if has_whole_part { number.trunc() } else { 0.0 };
    let part = number - whole;

    let denominator = match written.parse::<u32>() {
        Ok(fixed @ 1..) => f64::from(fixed),
        _ => nearest_denominator(part, written.len()),
    };
    let mut numerator = (part * denominator).round();
    if has_whole_part && numerator == denominator {
        whole += 1.0;
        numerator = 0.0;
    }

    let shows_fraction = numerator > 0.0 || !has_whole_part;
    let digits = if whole == 0.0 && shows_fraction { String::new() } else { whole.to_string() };
    let mut text = whole_number(before, &digits, false);
    if shows_fraction {
        text += &format!("{numerator}/{denominator}");
    } else {
        text.truncate(text.trim_end().len());
    }
    text.extend(after.iter().skip(written.len()).filter_map(|token| token.literal()));
    Some(text)
}

/// The denominator with so many digits that comes closest to a number, by its continued fraction.
fn nearest_denominator(number: f64, digits: usize) -> f64 {
    let largest = 10_f64.powi(digits.min(DENOMINATOR_DIGITS_MAX) as i32) - 1.0;
    let mut previous = 0.0;
    let mut denominator = 1.0;
    let mut rest = number.fract();
    while rest > 1e-9 {
        let term = (1.0 / rest + 1e-9).floor();
        let next = term * denominator + previous;
        if next > largest {
            break;
        }
        rest = 1.0 / rest - term;
        previous = denominator;
        denominator = next;
    }
    denominator
}
