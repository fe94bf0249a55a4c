//! Shows a number that is not negative as a decimal or a fraction, without separators of thousands.

use super::tokens::Token;

/// The denominator of a fraction is searched among those with up to three digits, as spreadsheets offer them.
const DENOMINATOR_DIGITS_MAX: usize = 3;

pub(super) fn show(tokens: &[Token], number: f64) -> String {
    if let Some(slash) = tokens.windows(2).position(|pair| pair[0].is_digit() && pair[1] == Token::Slash)
        && let Some(text) = fraction(&tokens[..=slash], &tokens[slash + 2..], number)
    {
        return text;
    }
    if tokens.iter().any(Token::is_digit) {
        return decimal(tokens, number);
    }

    let mut text = String::new();
    for token in tokens {
        if *token == Token::General {
            text += &general(number);
        }
        text.extend(token.literal());
    }
    text
}

/// All the digits that a spreadsheet keeps.
pub(super) fn general(number: f64) -> String {
    // The result of a formula may be 23.799999999999997.
    let rounded: f64 = format!("{number:.14e}").parse().unwrap_or(number);
    rounded.to_string()
}

/// A text loses no digit, so the places after the point only add zeros.
fn decimal(tokens: &[Token], number: f64) -> String {
    let number = general(if tokens.contains(&Token::Percent) { number * 100.0 } else { number });
    let (whole, fraction) = number.split_once('.').unwrap_or((number.as_str(), ""));
    let point = tokens.iter().position(|token| *token == Token::Point);
    let (before, after) = tokens.split_at(point.unwrap_or(tokens.len()));

    let places = after.iter().filter(|token| **token == Token::Digit('0')).count();
    let last_place = before.iter().rposition(Token::is_digit).map_or(before.len(), |last| last + 1);
    let mut text = whole_number(&before[..last_place], whole);
    if places > 0 || !fraction.is_empty() {
        text += &format!(".{fraction:0<places$}");
    }

    let suffix = before[last_place..].iter().chain(after.iter().skip(1));
    text.extend(suffix.filter(|token| **token != Token::Comma).filter_map(|token| token.literal()));
    text
}

/// Fills the places from the right. The first one takes all digits that are left.
fn whole_number(tokens: &[Token], digits: &str) -> String {
    let first_place = tokens.iter().position(Token::is_digit);
    let mut digits = digits.chars().rev();
    let mut reversed = String::new();

    if first_place.is_none() {
        reversed.extend(&mut digits);
    }
    for (index, token) in tokens.iter().enumerate().rev() {
        match *token {
            Token::Digit('0') => reversed.push(digits.next().unwrap_or('0')),
            Token::Digit(_) => reversed.extend(digits.next()),
            Token::Comma => {}
            other => reversed.extend(other.literal()),
        }
        if Some(index) == first_place {
            reversed.extend(&mut digits);
        }
    }
    reversed.chars().rev().collect()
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
    let mut text = whole_number(before, &digits);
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
