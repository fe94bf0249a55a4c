//! Shows a number of days as a date or a time.

use jiff::SignedDuration;
use jiff::civil::date;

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

    let mut text = String::new();
    for (index, token) in tokens.iter().enumerate() {
        match *token {
            Token::Date { letter: 'h', is_elapsed: true, .. } => text += &elapsed.as_hours().to_string(),
            Token::Date { letter: 'm', is_elapsed: true, .. } => text += &elapsed.as_mins().to_string(),
            Token::Date { is_elapsed: true, .. } => text += &elapsed.as_secs().to_string(),
            Token::Date { letter, length, .. } => {
                let padding = if length == 1 { "-" } else { "" };
                let directive = directive(tokens, index, letter, length);
                text += &moment.strftime(&format!("%{padding}{directive}")).to_string();
            }
            Token::AmPm => text += if moment.hour() < 12 { "AM" } else { "PM" },
            Token::Digit(_) => text.push('0'),
            other => text.extend(other.literal()),
        }
    }
    Some(text)
}

/// The letter of `strftime` for the run of letters at `index`.
fn directive(tokens: &[Token], index: usize, letter: char, length: usize) -> char {
    match (letter, length) {
        ('y', ..=2) => 'y',
        ('y', _) => 'Y',
        ('m', ..=2) if means_minutes(tokens, index) => 'M',
        ('m' | 'd', ..=2) => letter,
        ('m', 3) => 'b',
        ('m', _) => 'B',
        ('d', 3) => 'a',
        ('d', _) => 'A',
        ('h', _) if tokens.contains(&Token::AmPm) => 'I',
        ('h', _) => 'H',
        _ => 'S',
    }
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
