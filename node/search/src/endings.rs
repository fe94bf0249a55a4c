//! Finds compounds by their last part, which names the thing: a `Kaffeetasse` is a `Tasse`, and a teapot is a pot.
//!
//! The index has every ending of a word that could be such a part, so it needs no dictionary, and a query looks up one
//! term.

use super::tokenizer::{index_words, is_of_unspaced_script};

/// The fewest letters of each part. With fewer, `ring` would find `spring`.
const PART_MIN: usize = 3;
/// The most letters of the last part, which limits the terms of a word.
const ENDING_MAX: usize = 24;
/// Shorter words keep their last letter, so that `cape` does not find `cap`.
const BASE_MIN: usize = 4;
/// English words that look like German plurals of other English words.
const NOT_PLURALS: [&str; 1] = ["linen"];

/// The form that a singular and its plural share: `tass` for `tasse` and `tassen`.
pub(super) fn base(word: &str) -> &str {
    fn without(word: &str, letter: char) -> Option<&str> {
        word.strip_suffix(letter).filter(|rest| rest.chars().count() >= BASE_MIN)
    }
    let word = without(word, 's').unwrap_or(word);
    if NOT_PLURALS.contains(&word) {
        return word;
    }
    let word = without(word, 'n').filter(|rest| rest.ends_with(['e', 'l'])).unwrap_or(word);
    without(word, 'e').unwrap_or(word)
}

/// The bases of a word's endings. The whole word counts if it differs from its base, since other fields have it otherwise.
pub(super) fn of_word(word: &str) -> impl Iterator<Item = &str> {
    // Numbers and codes are no compounds, and scripts without spaces match anywhere.
    let is_word = word.chars().all(char::is_alphabetic) && !is_of_unspaced_script(word);
    let letters = if is_word { word.chars().count() } else { 0 };
    let starts = word.char_indices().take(letters).enumerate().skip(PART_MIN);
    let starts = starts.filter(move |(position, _)| (PART_MIN..=ENDING_MAX).contains(&(letters - position)));
    let whole = Some(base(word)).filter(|base| is_word && *base != word);
    starts.map(move |(_, (start, _))| base(&word[start..])).chain(whole)
}

/// The terms for all words of a text.
pub(super) fn of_text(text: &str) -> Vec<String> {
    index_words(text).iter().flat_map(|word| of_word(&word.text)).map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn finds(typed: &str, text: &str) -> bool {
        of_text(text).iter().any(|ending| ending == base(typed))
    }

    #[test]
    fn the_last_part_is_found_in_singular_and_plural() {
        let pairs = [
            ("tasse", "Blaue Kaffeetasse"),
            ("tassen", "Kaffeetasse"),
            ("tassen", "Tasse"),
            ("kerze", "Bienenwachskerzen"),
            ("vase", "Blumenvasen"),
            ("schusseln", "Salatschüssel"),
            ("muetze", "Wollmütze"),
            ("ring", "Ohrringe"),
            ("hut", "Strohhut"),
            ("print", "Screenprints"),
        ];
        for (typed, text) in pairs {
            assert!(finds(typed, text), "{typed} in {text}");
        }
    }

    #[test]
    fn other_parts_of_a_word_are_not_found() {
        let pairs = [
            ("kaffee", "Kaffeetasse"),
            ("ring", "Spring"),
            ("cap", "Landscape"),
            ("linen", "Skyline"),
            ("345", "012345"),
        ];
        for (typed, text) in pairs {
            assert!(!finds(typed, text), "{typed} in {text}");
        }
    }
}
