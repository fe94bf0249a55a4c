//! Number formats (ECMA-376, part 1, 18.8.31), as far as a name, a size or a tracking number needs them. Of the format of
//! an amount, only its currency matters.
//!
//! The file does not say in which country it is opened, so numbers get a decimal point, and months their English names.
//! Every format comes from an upload, and a panic ends the node: nothing here may overflow or index unchecked.

mod dates;
mod digits;
mod tokens;

use tokens::Token;

use livedrop_proto::input::{COMPUTED_DIGITS, is_currency};

/// As in Excel.
const CODE_MAX: usize = 255;
/// A spreadsheet keeps 15 digits of a number.
const EXACT_MAX: f64 = 1e15;

/// The default is the format `General`.
#[derive(Default)]
pub(super) struct NumberFormat {
    /// The section for positive numbers, and the one for zero if it has its own.
    tokens: Vec<Token>,
    zero: Option<Vec<Token>>,
    /// The symbol or the code that it shows.
    pub currency: Option<String>,
    /// Whether days are counted from 1904, as on early Macs.
    is_1904: bool,
}

impl NumberFormat {
    pub fn parse(code: &str, is_1904: bool) -> Self {
        if code.chars().nth(CODE_MAX).is_some() {
            return NumberFormat::default();
        }
        let sections = tokens::sections(code);
        let zero = sections.get(2).cloned();
        let tokens = sections.into_iter().next().unwrap_or_default();

        let literals: String = tokens.iter().map(|token| token.literal().unwrap_or(' ')).collect();
        let mut words = literals.split(|letter: char| letter.is_whitespace() || ".,-–—/():".contains(letter));
        let currency = words.find(|word| is_currency(word)).map(str::to_owned);
        NumberFormat { tokens, zero, currency, is_1904 }
    }

    /// The number in a cell that is read as text.
    pub fn show(&self, number: f64) -> String {
        // The exponent tells the readers that the number has lost digits, which a format would replace with zeros.
        if !number.is_finite() || number.abs() >= EXACT_MAX {
            return format!("{number:E}").replace('E', "E+");
        }
        if self.is_date() {
            return dates::show(&self.tokens, number, self.is_1904).unwrap_or_else(|| "###".to_owned());
        }
        if number == 0.0
            && let Some(tokens) = &self.zero
        {
            return digits::show(tokens, 0.0).trim().to_owned();
        }
        if number < 0.0 || self.tokens.is_empty() || self.tokens.contains(&Token::Unformatted) {
            return digits::general(number);
        }
        digits::show(&self.tokens, number.abs()).trim().to_owned()
    }

    /// The number itself, in a spelling with one reading. A date is written in full, so that `4.3` is not taken for a
    /// price.
    pub fn value(&self, number: f64) -> String {
        if !number.is_finite() || number.abs() >= EXACT_MAX {
            return self.show(number);
        }
        if self.is_date() {
            return NumberFormat::parse("yyyy-mm-dd", self.is_1904).show(number);
        }

        let text = digits::general(number);
        match text.split_once('.') {
            Some((whole, fraction)) => format!("{whole}.{fraction:0<COMPUTED_DIGITS$}"),
            None => text,
        }
    }

    fn is_date(&self) -> bool {
        let mut places = self.tokens.iter().filter(|token| token.literal().is_none());
        matches!(places.next(), Some(Token::Date { .. }))
    }
}

#[cfg(test)]
mod tests;
