//! Discount codes, as people type them.

use icu_normalizer::ComposingNormalizerBorrowed;

use super::is_invisible;

/// The one spelling of a code: in capitals, without blanks and invisible characters, and with plain letters for those of full
/// width. Phones turn a hyphen into a dash, so every dash is a hyphen.
pub fn normalize_discount_code(typed: &str) -> String {
    let plain = ComposingNormalizerBorrowed::new_nfkc().normalize(typed);
    let visible = plain.chars().filter(|letter| !letter.is_whitespace() && !is_invisible(*letter));
    let hyphenated =
        visible.map(|letter| if matches!(letter, '\u{2010}'..='\u{2015}' | '\u{2212}') { '-' } else { letter });
    let capitals: String = hyphenated.flat_map(char::to_uppercase).collect();
    ComposingNormalizerBorrowed::new_nfc().normalize(&capitals).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_spellings_of_a_code_are_one() {
        for typed in ["GRÜSSE-10", " grüße - 10\n", "Gru\u{308}sse\u{2013}10", "\u{feff}ｇrüsse-１０\u{a0}"] {
            assert_eq!(normalize_discount_code(typed), "GRÜSSE-10", "{typed:?}");
        }
    }
}
