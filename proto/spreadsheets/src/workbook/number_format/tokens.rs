//! Splits the code of a number format into its sections and their parts.

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Token {
    Literal(char),
    /// `0`, `#` or `?`, which show a zero, nothing or a space where the number has no digit.
    Digit(char),
    Point,
    Comma,
    Percent,
    Slash,
    General,
    /// `@` for the text of a cell, or an exponent. Either leaves a number as it is.
    Unformatted,
    /// A run of one of the letters `ymdhs`. In brackets it counts all the time that has elapsed.
    Date {
        letter: char,
        length: usize,
        is_elapsed: bool,
    },
    AmPm,
}

/// Words of the format language, in any case.
const KEYWORDS: [(&str, Token); 5] = [
    ("general", Token::General),
    ("am/pm", Token::AmPm),
    ("a/p", Token::AmPm),
    ("e+", Token::Unformatted),
    ("e-", Token::Unformatted),
];

pub(super) fn sections(code: &str) -> Vec<Vec<Token>> {
    let mut sections = Vec::new();
    let mut section = Vec::new();
    let mut rest = code;
    while let Some(letter) = take_letter(&mut rest, &mut section) {
        match letter {
            ';' => sections.push(std::mem::take(&mut section)),
            '"' => section.extend(take_until(&mut rest, '"').chars().map(Token::Literal)),
            '[' => section.extend(bracket(take_until(&mut rest, ']'))),
            '\\' => section.extend(take_one(&mut rest).map(Token::Literal)),
            // These only align a number, with the width of the next character or by repeating it.
            '_' | '*' => {
                take_one(&mut rest);
                if letter == '_' {
                    section.push(Token::Literal(' '));
                }
            }
            '0' | '#' | '?' => section.push(Token::Digit(letter)),
            '.' => section.push(Token::Point),
            ',' => section.push(Token::Comma),
            '%' => section.push(Token::Percent),
            '/' => section.push(Token::Slash),
            '@' => section.push(Token::Unformatted),
            _ if is_date_letter(letter) => {
                let after = rest.trim_start_matches(|next: char| next.eq_ignore_ascii_case(&letter));
                let length = 1 + rest.len() - after.len();
                section.push(Token::Date { letter: letter.to_ascii_lowercase(), length, is_elapsed: false });
                rest = after;
            }
            _ => section.push(Token::Literal(letter)),
        }
    }
    sections.push(section);
    sections
}

/// The next character that begins no keyword. The keywords before it are added to the section.
fn take_letter(rest: &mut &str, section: &mut Vec<Token>) -> Option<char> {
    loop {
        let is_next = |word: &str| rest.get(..word.len()).is_some_and(|begin| begin.eq_ignore_ascii_case(word));
        let Some((word, token)) = KEYWORDS.into_iter().find(|(word, _)| is_next(word)) else { return take_one(rest) };
        section.push(token);
        *rest = &rest[word.len()..];
    }
}

fn take_one(rest: &mut &str) -> Option<char> {
    let mut letters = rest.chars();
    let first = letters.next();
    *rest = letters.as_str();
    first
}

fn take_until<'a>(rest: &mut &'a str, end: char) -> &'a str {
    let (taken, after) = rest.split_once(end).unwrap_or((*rest, ""));
    *rest = after;
    taken
}

fn is_date_letter(letter: char) -> bool {
    matches!(letter.to_ascii_lowercase(), 'y' | 'm' | 'd' | 'h' | 's')
}

/// Brackets have a currency with its country, or an elapsed time. Colours and conditions are ignored.
fn bracket(content: &str) -> Vec<Token> {
    if let Some(currency) = content.strip_prefix('$') {
        return currency.chars().take_while(|letter| *letter != '-').map(Token::Literal).collect();
    }

    let content = content.to_ascii_lowercase();
    let is_unit = |unit: &char| !content.is_empty() && content.chars().all(|letter| letter == *unit);
    let elapsed = ['h', 'm', 's'].into_iter().find(is_unit);
    Vec::from_iter(elapsed.map(|letter| Token::Date { letter, length: content.len(), is_elapsed: true }))
}

impl Token {
    /// What it shows where it has no other meaning.
    pub fn literal(self) -> Option<char> {
        match self {
            Token::Literal(letter) => Some(letter),
            Token::Point => Some('.'),
            Token::Comma => Some(','),
            Token::Percent => Some('%'),
            Token::Slash => Some('/'),
            _ => None,
        }
    }

    pub fn is_digit(&self) -> bool {
        matches!(self, Token::Digit(_))
    }
}
