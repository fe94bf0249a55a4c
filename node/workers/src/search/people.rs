//! The terms by which a seller finds a buyer. A query matches if the buyer has all of its terms.

use livedrop_proto::input::normalize_email;

use super::normalize::{fold, is_ignored, is_mark, is_unspaced, transliterated};

/// The shortest beginning of a word that finds it, in characters.
const PREFIX_MIN: usize = 3;
/// Longer words are cut to this many characters.
const WORD_MAX: usize = 24;
/// The most words that are taken from a name, an email address or a query.
const WORDS_MAX: usize = 12;

/// The words of a name and their beginnings. `Müller` is found as `muller` and as `mueller`.
pub fn name_terms(name: &str) -> Vec<String> {
    let mut terms = Vec::new();
    for word in words(name) {
        for spelling in std::iter::once(fold(word)).chain(transliterated(word)).map(|folded| plain(&folded)) {
            terms.extend(spelling.char_indices().skip(PREFIX_MIN).map(|(end, _)| spelling[..end].to_owned()));
            terms.push(spelling);
        }
    }
    terms
}

/// The whole address, and the words before its `@`, also without digits at their end.
pub fn email_terms(email: &str) -> Vec<String> {
    let Some((mailbox, _)) = email.rsplit_once('@') else { return Vec::new() };
    let mut terms = vec![email.to_lowercase()];
    for word in words(mailbox).map(|word| plain(&fold(word))) {
        terms.push(word.trim_end_matches(|letter: char| letter.is_ascii_digit()).to_owned());
        terms.push(word);
    }
    terms
}

/// The terms that a buyer must have: a whole email address, or else words. Empty if the query has none.
pub fn query_terms(query: &str) -> Vec<String> {
    let (before, domain) = query.rsplit_once('@').unwrap_or((query, ""));
    if domain.contains('.') {
        return vec![normalize_email(query).unwrap_or_else(|_| query.to_owned()).to_lowercase()];
    }
    words(before).map(|word| plain(&fold(word))).filter(|word| !word.is_empty()).collect()
}

/// In scripts without spaces, each character is a word.
fn words(text: &str) -> impl Iterator<Item = &str> {
    let is_separator = |letter: char| !(letter.is_alphanumeric() || is_mark(letter) || is_ignored(letter));
    let runs = text.split(is_separator).flat_map(|run| run.split_inclusive(is_unspaced));
    runs.take(WORDS_MAX)
}

/// Replaces the Latin letters that Unicode does not split into a base letter and an accent.
fn plain(folded: &str) -> String {
    let mut word = String::with_capacity(folded.len());
    for letter in folded.chars().take(WORD_MAX) {
        match letter {
            'ß' => word.push_str("ss"),
            'æ' => word.push_str("ae"),
            'œ' => word.push_str("oe"),
            'þ' => word.push_str("th"),
            'ø' => word.push('o'),
            'ł' => word.push('l'),
            'đ' | 'ð' => word.push('d'),
            'ı' => word.push('i'),
            other => word.push(other),
        }
    }
    word
}

#[cfg(test)]
mod tests {
    use super::*;

    fn finds(query: &str, terms: &[String]) -> bool {
        let wanted = query_terms(query);
        !wanted.is_empty() && wanted.iter().all(|term| terms.contains(term))
    }

    #[test]
    fn names_are_found_as_people_type_them() {
        for (name, queries) in [
            ("Kimberly O’Brien-Müller", &["kim", "KIMBERLY", "o'brien", "obrien kim", "muller", "mueller", "Müll"][..]),
            ("Łukasz Groß", &["lukasz gross", "Groß"]),
            ("Søren Li", &["soren", "soeren", "li"]),
            ("山田太郎", &["山田", "太郎"]),
        ] {
            queries.iter().for_each(|query| assert!(finds(query, &name_terms(name)), "{query} finds {name}"));
        }
        for query in ["ki", "berly", "kim vogel", "", "-"] {
            assert!(!finds(query, &name_terms("Kimberly Fuchs")), "{query}");
        }
    }

    #[test]
    fn an_email_address_is_found_whole_or_by_its_words() {
        let terms = email_terms("Kim.Vogel84@example.com");
        for query in ["kim.vogel84@EXAMPLE.com", "kim.vogel84@", "vogel", "kim.vogel84"] {
            assert!(finds(query, &terms), "{query}");
        }
        assert!(!finds("kim.vogel84@example.org", &terms) && !finds("example", &terms));
    }
}
