//! Splits names and tags into the words by which creators find their products.
//!
//! The words are part of row keys, so the rules are fixed here: the standard library's case mapping changes with its
//! Unicode version, and nodes built by different compilers would write different rows.

use std::collections::BTreeSet;

use super::Product;

/// The maximum number of distinct words of a product. The name comes before the tags.
const WORDS_MAX: usize = 32;
/// Longer words are cut to this many characters.
const WORD_MAX: usize = 16;

/// The base letters of U+00C0 to U+017F. A space stands for a sign.
const LATIN: &[u8; 192] = b"aaaaaaaceeeeiiiidnooooo ouuuuytsaaaaaaaceeeeiiiidnooooo ouuuuyty\
aaaaaaccccccccddddeeeeeeeeeegggggggghhhhiiiiiiiiiiiijjkkklllllll\
lllnnnnnnnnnoooooooorrrrrrssssssssttttttuuuuuuuuuuuuwwyyyzzzzzzs";

/// The words of a text in their order, in lower case and without Latin accents.
pub(super) fn split(text: &str) -> Vec<String> {
    let mut folded = String::with_capacity(text.len());
    for letter in text.chars() {
        let shifted = |by: u32| char::from_u32(u32::from(letter) + by).unwrap_or(letter);
        match letter {
            'a'..='z' | 'A'..='Z' | '0'..='9' => folded.push(letter.to_ascii_lowercase()),
            'ß' => folded.push_str("ss"),
            'æ' | 'Æ' => folded.push_str("ae"),
            'œ' | 'Œ' => folded.push_str("oe"),
            '\u{c0}'..='\u{17f}' => folded.push(char::from(LATIN[letter as usize - 0xc0])),
            // Combining accents and variation selectors.
            '\u{300}'..='\u{36f}' | '\u{fe00}'..='\u{fe0f}' => {}
            'ς' => folded.push('σ'),
            // Greek and Cyrillic capitals.
            '\u{391}'..='\u{3a9}' | '\u{410}'..='\u{42f}' => folded.push(shifted(0x20)),
            '\u{400}'..='\u{40f}' => folded.push(shifted(0x50)),
            // Punctuation, symbols and emoji.
            '\0'..='\u{bf}' | '\u{2000}'..='\u{2bff}' | '\u{3000}'..='\u{303f}' | '\u{1f000}'..='\u{1faff}' => {
                folded.push(' ');
            }
            // Chinese and Japanese have no spaces, so each character is a word.
            '\u{3040}'..='\u{9fff}' => folded.extend([' ', letter, ' ']),
            _ => folded.push(letter),
        }
    }
    folded.split(' ').filter(|word| !word.is_empty()).map(|word| word.chars().take(WORD_MAX).collect()).collect()
}

/// The words of a product's name and tags.
pub(super) fn of(product: &Product) -> BTreeSet<String> {
    let mut words = BTreeSet::new();
    for word in [&product.name].into_iter().chain(&product.tags).flat_map(|text| split(text)) {
        if words.len() < WORDS_MAX {
            words.insert(word);
        }
    }
    words
}

#[test]
fn case_accents_and_punctuation_are_ignored() {
    for (text, words) in [
        ("Heron T-Shirt, No. 12", "heron t shirt no 12"),
        ("Größe ÉTÉ e\u{301}te\u{301} Łódź Œuvre Žižek", "grosse ete ete lodz oeuvre zizek"),
        ("ЧАШКА Ёж ΦΩΣ φως", "чашка ёж φωσ φωσ"),
        ("抹茶mug 🍵", "抹 茶 mug"),
        ("a\0b Donaudampfschifffahrt", "a b donaudampfschiff"),
    ] {
        assert_eq!(split(text).join(" "), words);
    }
}
