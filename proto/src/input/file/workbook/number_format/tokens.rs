//! Splits the code of a number format into its sections and their parts.

use std::cmp::Ordering;

#[derive(Default)]
pub(super) struct Section {
    pub condition: Option<Condition>,
    pub tokens: Vec<Token>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Token {
    Literal(char),
    /// `0`, `#` or `?`, which show a zero, nothing or a space where the number has no digit.
    Digit(char),
    Point,
    Comma,
    Percent,
    Slash,
    Exponent,
    General,
    /// `@`, which stands for the text of a cell.
    Text,
    /// A run of one of the letters `ymdhs`. In brackets it counts all the time that has elapsed.
    Date {
        letter: char,
        length: usize,
        is_elapsed: bool,
    },
    AmPm,
}

/// As in `[<=9999999]`.
#[derive(Clone, Copy)]
pub(super) struct Condition {
    if_less: bool,
    if_equal: bool,
    if_greater: bool,
    bound: f64,
}

impl Condition {
    fn parse(text: &str) -> Option<Self> {
        let (operator, bound) = text.split_at(text.find(|letter| !matches!(letter, '<' | '=' | '>'))?);
        if operator.is_empty() {
            return None;
        }
        Some(Condition {
            if_less: operator.contains('<'),
            if_equal: operator.contains('='),
            if_greater: operator.contains('>'),
            bound: bound.trim().parse().ok()?,
        })
    }

    pub fn holds_for(self, number: f64) -> bool {
        match number.total_cmp(&self.bound) {
            Ordering::Less => self.if_less,
            Ordering::Equal => self.if_equal,
            Ordering::Greater => self.if_greater,
        }
    }
}

/// Words of the format language, in any case.
const KEYWORDS: [(&str, Token); 5] = [
    ("general", Token::General),
    ("am/pm", Token::AmPm),
    ("a/p", Token::AmPm),
    ("e+", Token::Exponent),
    ("e-", Token::Exponent),
];

pub(super) fn sections(code: &str) -> Vec<Section> {
    let mut sections = Vec::new();
    if code.is_empty() {
        return sections;
    }

    let mut section = Section::default();
    let mut rest = code;
    while let Some(letter) = take_letter(&mut rest, &mut section) {
        match letter {
            ';' => sections.push(std::mem::take(&mut section)),
            '"' => section.tokens.extend(take_until(&mut rest, '"').chars().map(Token::Literal)),
            '[' => section.add_bracket(take_until(&mut rest, ']')),
            '\\' => section.tokens.extend(take_one(&mut rest).map(Token::Literal)),
            // These only align a number, with the width of the next character or by repeating it.
            '_' | '*' => {
                take_one(&mut rest);
                if letter == '_' {
                    section.tokens.push(Token::Literal(' '));
                }
            }
            '0' | '#' | '?' => section.tokens.push(Token::Digit(letter)),
            '.' => section.tokens.push(Token::Point),
            ',' => section.tokens.push(Token::Comma),
            '%' => section.tokens.push(Token::Percent),
            '/' => section.tokens.push(Token::Slash),
            '@' => section.tokens.push(Token::Text),
            _ if is_date_letter(letter) => {
                let after = rest.trim_start_matches(|next: char| next.eq_ignore_ascii_case(&letter));
                let length = 1 + rest.len() - after.len();
                section.tokens.push(Token::Date { letter: letter.to_ascii_lowercase(), length, is_elapsed: false });
                rest = after;
            }
            _ => section.tokens.push(Token::Literal(letter)),
        }
    }
    sections.push(section);
    sections
}

/// The next character that begins no keyword. The keywords before it are added to the section.
fn take_letter(rest: &mut &str, section: &mut Section) -> Option<char> {
    loop {
        let is_next = |word: &str| rest.get(..word.len()).is_some_and(|begin| begin.eq_ignore_ascii_case(word));
        let Some((word, token)) = KEYWORDS.into_iter().find(|(word, _)| is_next(word)) else { return take_one(rest) };
        section.tokens.push(token);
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

impl Section {
    /// Brackets have a currency with its country, a condition, an elapsed time, or a colour, which changes no text.
    fn add_bracket(&mut self, content: &str) {
        let content_in_lowercase = content.to_ascii_lowercase();
        let elapsed = ['h', 'm', 's'].into_iter().find(|unit| content_in_lowercase.chars().all(|it| it == *unit));

        if let Some(currency) = content.strip_prefix('$') {
            self.tokens.extend(currency.chars().take_while(|letter| *letter != '-').map(Token::Literal));
        } else if let Some(condition) = Condition::parse(content) {
            self.condition = Some(condition);
        } else if let Some(letter) = elapsed
            && !content.is_empty()
        {
            self.tokens.push(Token::Date { letter, length: content.len(), is_elapsed: true });
        }
    }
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
