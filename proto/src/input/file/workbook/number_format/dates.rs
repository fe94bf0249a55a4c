//! Shows a number of days as a date or a time.

use jiff::SignedDuration;
use jiff::civil::{DateTime, date};

use super::tokens::Token;

const DAY_SECONDS: f64 = 86_400.0;
/// Beyond the year 9999.
const DAYS_MAX: f64 = 3_000_000.0;

/// `None` for a number that is no date, which a spreadsheet cannot show either.
pub(super) fn show(tokens: &[Token], days: f64, is_1904: bool) -> Option<String> {
    if !(0.0..DAYS_MAX).contains(&days) {
        return None;
    }
    let epoch = if is_1904 { date(1904, 1, 1) } else { date(1899, 12, 30) };
    let elapsed = SignedDuration::from_secs((days * DAY_SECONDS).round() as i64);
    let moment = epoch.at(0, 0, 0, 0).checked_add(elapsed).ok()?;
    let has_twelve_hours = tokens.contains(&Token::AmPm);

    let mut text = String::new();
    for (index, token) in tokens.iter().enumerate() {
        match *token {
            Token::Date { letter, length, is_elapsed: true } => {
                let count = match letter {
                    'h' => elapsed.as_hours(),
                    'm' => elapsed.as_mins(),
                    _ => elapsed.as_secs(),
                };
                text += &padded(count, length);
            }
            Token::Date { letter: 'm', length: length @ ..=2, .. } if means_minutes(tokens, index) => {
                text += &padded(moment.minute().into(), length);
            }
            Token::Date { letter: 'h', length, .. } if has_twelve_hours => {
                text += &padded(((moment.hour() + 11) % 12 + 1).into(), length);
            }
            Token::Date { letter, length, .. } => text += &part(moment, letter, length),
            Token::AmPm => text += if moment.hour() < 12 { "AM" } else { "PM" },
            Token::Digit(_) => text.push('0'),
            other => text.extend(other.literal()),
        }
    }
    Some(text)
}

fn part(moment: DateTime, letter: char, length: usize) -> String {
    let named = |pattern: &str| moment.strftime(pattern).to_string();
    match (letter, length) {
        ('y', ..=2) => padded((moment.year() % 100).into(), 2),
        ('y', _) => moment.year().to_string(),
        ('m', ..=2) => padded(moment.month().into(), length),
        ('m', 3) => named("%b"),
        ('m', _) => named("%B"),
        ('d', ..=2) => padded(moment.day().into(), length),
        ('d', 3) => named("%a"),
        ('d', _) => named("%A"),
        ('h', _) => padded(moment.hour().into(), length),
        _ => padded(moment.second().into(), length),
    }
}

fn padded(number: i64, length: usize) -> String {
    if length > 1 { format!("{number:02}") } else { number.to_string() }
}

/// An `m` is the month, except after hours and before seconds.
fn means_minutes(tokens: &[Token], index: usize) -> bool {
    let letter = |token: &Token| match token {
        Token::Date { letter, .. } => Some(*letter),
        _ => None,
    };
    tokens[..index].iter().rev().find_map(letter) == Some('h')
        || tokens[index + 1..].iter().find_map(letter) == Some('s')
}
