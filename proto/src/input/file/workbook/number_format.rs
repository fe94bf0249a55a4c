//! Number formats (ECMA-376, part 1, 18.8.31), which say how a spreadsheet shows a number.
//!
//! The file does not say in which country it is opened, so numbers get a decimal point, and months their English names.
//! Every format comes from an upload, and a panic ends the node: nothing here may overflow or index unchecked.

mod dates;
mod digits;
mod tokens;

use tokens::{Section, Token};

/// As in Excel.
const CODE_MAX: usize = 255;
/// A spreadsheet keeps 15 digits of a number.
const EXACT_MAX: f64 = 1e15;

/// The default is the format `General`.
#[derive(Default)]
pub(super) struct NumberFormat {
    /// For positive numbers, negative ones and zero, unless they have conditions.
    sections: Vec<Section>,
}

/// What decides how a number is shown, beside its format.
#[derive(Clone, Copy, Default)]
pub(super) struct Options {
    /// Whether days are counted from 1904, as on early Macs.
    pub is_1904: bool,
    /// Whether the text may be parsed as a number again. It then has no mark that is a decimal point in one country
    /// and separates thousands in another.
    pub is_parsed: bool,
}

impl NumberFormat {
    pub fn parse(code: &str) -> Self {
        if code.chars().nth(CODE_MAX).is_some() {
            return NumberFormat::default();
        }

        let mut sections = tokens::sections(code);
        sections.truncate(3);
        sections.retain(|section| !section.tokens.contains(&Token::Text));
        NumberFormat { sections }
    }

    pub fn show(&self, number: f64, options: Options) -> String {
        // The exponent tells the readers that the number has lost digits, which a format would replace with zeros.
        if !number.is_finite() || number.abs() >= EXACT_MAX {
            return format!("{number:E}").replace('E', "E+");
        }

        let Some((section, needs_minus)) = self.section_for(number) else {
            return with_minus(digits::general(number.abs(), options), number < 0.0);
        };
        if section.tokens.iter().any(|token| matches!(token, Token::Date { .. })) {
            return dates::show(&section.tokens, number, options.is_1904).unwrap_or_else(|| "###".to_owned());
        }
        with_minus(digits::show(&section.tokens, number.abs(), options).trim().to_owned(), needs_minus)
    }

    /// The section that applies, and whether it lacks the sign: one that is only for negative numbers has its own.
    fn section_for(&self, number: f64) -> Option<(&Section, bool)> {
        let is_negative = number < 0.0;
        if self.sections.iter().any(|section| section.condition.is_some()) {
            let applies = |section: &&Section| section.condition.is_none_or(|condition| condition.holds_for(number));
            let section = self.sections.iter().find(applies)?;
            let has_own_sign = section.tokens.iter().any(|token| matches!(token, Token::Literal('-' | '(')));
            return Some((section, is_negative && !has_own_sign));
        }

        match &self.sections[..] {
            [_, negative, ..] if is_negative => Some((negative, false)),
            [_, _, zero] if number == 0.0 => Some((zero, false)),
            sections => Some((sections.first()?, is_negative)),
        }
    }
}

/// A number that is rounded to zero has no sign.
fn with_minus(text: String, is_negative: bool) -> String {
    if is_negative && text.contains(|letter| matches!(letter, '1'..='9')) { format!("-{text}") } else { text }
}

#[cfg(test)]
mod tests;
