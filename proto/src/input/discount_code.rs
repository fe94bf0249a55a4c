//! Discount codes, as people type them.

use icu_normalizer::{ComposingNormalizerBorrowed, DecomposingNormalizerBorrowed};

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

/// Whether two [normalized](normalize_discount_code) codes differ only by accents and punctuation, which people leave out or
/// lack on their keyboards.
pub fn is_same_discount_code(one: &str, other: &str) -> bool {
    let spelled_out = |code: &str| code.replace('Ä', "AE").replace('Ö', "OE").replace('Ü', "UE");
    let letters = plain_letters(one);
    if letters.is_empty() {
        return one == other;
    }
    letters == plain_letters(other) || plain_letters(&spelled_out(one)) == plain_letters(&spelled_out(other))
}

fn plain_letters(code: &str) -> String {
    let mut plain = String::new();
    for letter in DecomposingNormalizerBorrowed::new_nfd().normalize(code).chars() {
        match letter {
            '\u{300}'..='\u{36f}' | '’' => {}
            _ if letter.is_ascii_punctuation() => {}
            'Æ' => plain.push_str("AE"),
            'Œ' => plain.push_str("OE"),
            'Ø' => plain.push('O'),
            'Ł' => plain.push('L'),
            'Đ' => plain.push('D'),
            _ => plain.push(letter),
        }
    }
    plain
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

    #[test]
    fn accents_and_punctuation_do_not_matter_and_letters_do() {
        let is_same = |typed, code| is_same_discount_code(&normalize_discount_code(typed), code);
        for (typed, code) in [
            ("ete10", "ÉTÉ10"),
            ("été 10", "ETE10"),
            ("spring 15", "SPRING-15"),
            ("spring_15!", "SPRING15"),
            ("gruesse", "GRÜSSE"),
            ("grusse", "GRÜSSE"),
            ("coeur", "CŒUR"),
        ] {
            assert!(is_same(typed, code), "{typed}");
        }
        for (typed, code) in [("spring 1", "SPRING-15"), ("--", "!!"), ("🌷10", "🎄10")] {
            assert!(!is_same(typed, code), "{typed}");
        }
    }
}
