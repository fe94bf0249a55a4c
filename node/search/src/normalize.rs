//! Unicode normalization of letters, so that names are found without accents, in any case, and from keyboards that lack
//! some letters.

use std::borrow::Cow;

use icu_normalizer::{ComposingNormalizerBorrowed, DecomposingNormalizerBorrowed};
use icu_properties::CodePointMapData;
use icu_properties::props::{GeneralCategory, GeneralCategoryGroup};

/// The text in Unicode's normalization form C.
pub(super) fn to_nfc(text: &str) -> Cow<'_, str> {
    ComposingNormalizerBorrowed::new_nfc().normalize(text)
}

/// Whether it combines with the preceding letter: an accent, a vowel sign, a tone mark.
pub(super) fn is_mark(letter: char) -> bool {
    let category = || CodePointMapData::<GeneralCategory>::new().get(letter);
    // The last two are halfwidth katakana marks, which Unicode classifies as letters.
    !letter.is_ascii() && (GeneralCategoryGroup::Mark.contains(category()) || matches!(letter, '\u{ff9e}' | '\u{ff9f}'))
}

/// Whether it may occur within a word without being a letter: apostrophes and joiners.
pub(super) fn is_ignored(letter: char) -> bool {
    matches!(letter, '\'' | '\u{2019}' | '\u{2bc}' | '\u{5f3}' | '\u{5f4}' | '\u{200c}' | '\u{200d}' | '\u{ad}')
}

/// Whether its script has no spaces between words, or joins particles to words like Korean: Thai, Lao, Burmese, Khmer,
/// Chinese, Japanese and related ones.
pub(super) fn is_unspaced(letter: char) -> bool {
    matches!(letter,
        '\u{e00}'..='\u{eff}' | '\u{1000}'..='\u{109f}' | '\u{1100}'..='\u{11ff}' | '\u{1780}'..='\u{17ff}'
        | '\u{1950}'..='\u{19ff}' | '\u{1a20}'..='\u{1aaf}' | '\u{2e80}'..='\u{2fdf}' | '\u{3005}'..='\u{3007}'
        | '\u{3031}'..='\u{318f}' | '\u{31a0}'..='\u{31ff}' | '\u{3400}'..='\u{9fff}' | '\u{a960}'..='\u{a97f}'
        | '\u{aa60}'..='\u{aa7f}' | '\u{ac00}'..='\u{d7ff}' | '\u{f900}'..='\u{faff}' | '\u{ff66}'..='\u{ffdc}'
        | '\u{20000}'..='\u{3ffff}')
}

/// Whether it is a Chinese character.
pub(super) fn is_ideograph(letter: char) -> bool {
    matches!(letter, '\u{3400}'..='\u{9fff}' | '\u{f900}'..='\u{faff}' | '\u{20000}'..='\u{3ffff}')
}

/// The word in lower case, without accents and other optional marks.
pub fn fold(word: &str) -> String {
    if word.is_ascii() {
        return word.chars().filter(char::is_ascii_alphanumeric).map(|letter| letter.to_ascii_lowercase()).collect();
    }
    let apart = DecomposingNormalizerBorrowed::new_nfkd().normalize(word);
    let letters = apart.chars().filter(|letter| !is_ignored(*letter) && !is_optional_mark(*letter));
    letters.flat_map(char::to_lowercase).map(unify_variant).collect()
}

/// Accents of Latin, Greek and Cyrillic; Hebrew points; Arabic vowel signs and tatweel; variation selectors.
fn is_optional_mark(letter: char) -> bool {
    matches!(letter,
        '\u{300}'..='\u{36f}' | '\u{591}'..='\u{5c7}' | '\u{610}'..='\u{61a}' | '\u{640}' | '\u{64b}'..='\u{65f}'
        | '\u{670}' | '\u{6d6}'..='\u{6ed}' | '\u{1ab0}'..='\u{1aff}' | '\u{1dc0}'..='\u{1dff}'
        | '\u{20d0}'..='\u{20ff}' | '\u{fe00}'..='\u{fe0f}')
}

/// Unifies letter variants: final sigma; Arabic yeh, kaf and teh marbuta.
fn unify_variant(letter: char) -> char {
    match letter {
        'ς' => 'σ',
        '\u{649}' | '\u{6cc}' => '\u{64a}',
        '\u{6a9}' => '\u{643}',
        '\u{629}' => '\u{647}',
        other => other,
    }
}

/// The spelling for keyboards without these letters: `Frühstück` as `fruehstueck`, `smørrebrød` as `smoerrebroed`.
pub(super) fn transliterated(word: &str) -> Option<String> {
    let spelled = |letter| match letter {
        'ä' | 'Ä' => Some("ae"),
        'ö' | 'Ö' | 'ø' | 'Ø' => Some("oe"),
        'ü' | 'Ü' => Some("ue"),
        'å' | 'Å' => Some("aa"),
        _ => None,
    };
    if word.chars().all(|letter| spelled(letter).is_none()) {
        return None;
    }
    let letters = word.chars().map(|letter| spelled(letter).map_or_else(|| letter.to_string(), str::to_owned));
    Some(fold(&letters.collect::<String>()))
}

/// The normalized letters of a script without spaces, each with its byte range. Halfwidth and fullwidth forms are
/// unified.
pub(super) fn unspaced_letters(run: &str) -> Vec<(char, usize, usize)> {
    let wide = ComposingNormalizerBorrowed::new_nfkc();
    let mut letters = Vec::new();
    let mut rest = run.char_indices().peekable();
    while let Some((from, letter)) = rest.next() {
        let mut to = from + letter.len_utf8();
        while let Some((at, mark)) = rest.next_if(|(_, next)| is_mark(*next)) {
            to = at + mark.len_utf8();
        }
        let compared = wide.normalize(&run[from..to]);
        letters.extend(compared.chars().filter(|letter| !is_ignored(*letter)).map(|letter| (letter, from, to)));
    }
    letters
}
