//! Parses the search syntax. Every text is valid: text without a special meaning is searched for as words.
//!
//! ```text
//! red hoodie        both words, the last one also as a prefix
//! "red hoodie"      a phrase
//! -vintage          excludes the word; -"…" excludes the phrase
//! tag:streetwear    with this tag; tag:"limited edition"
//! creator:usr_…     of this creator, by id or by a word of the name
//! ```

use std::collections::BTreeMap;

use super::normalize::to_nfc;
use super::tokenizer::{is_stop_word, normalize_tag, words};

/// Limits of a search text, in letters and in terms; the rest is ignored.
const LETTERS_MAX: usize = 256;
pub(super) const TERMS_MAX: usize = 16;

/// A parsed search text.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct ParsedQuery {
    /// All of them must match.
    pub words: Vec<String>,
    /// The words that were not quoted, and how each was typed. Only these may be [ignored](super::ignored).
    pub unquoted: BTreeMap<String, String>,
    /// The last word may be incomplete: nothing was typed after it.
    pub open_ended: bool,
    /// Stop words, which are optional and only improve the score.
    pub stop_words: Vec<String>,
    pub phrases: Vec<Vec<String>>,
    /// None of them may match; several words are a phrase.
    pub excluded: Vec<Vec<String>>,
    /// In lower case.
    pub tags: Vec<String>,
    /// Ids, or words of names.
    pub creators: Vec<String>,
}

impl ParsedQuery {
    pub fn parse(text: &str) -> Self {
        let end = text.char_indices().nth(LETTERS_MAX).map_or(text.len(), |(at, _)| at);
        let mut query = ParsedQuery::default();
        let mut parts = 0;
        let mut rest = text[..end].trim_start();
        while !rest.is_empty() && parts < TERMS_MAX {
            let (part, after) = Part::next(rest);
            rest = after.trim_start();
            parts += query.add_part(part, TERMS_MAX - parts);
        }
        // A trailing space completes the last word.
        query.open_ended &= !text[..end].ends_with(char::is_whitespace);
        query.set_stop_words_aside();
        query
    }

    /// Whether it has search terms besides filters.
    pub fn has_terms(&self) -> bool {
        !self.words.is_empty() || !self.phrases.is_empty()
    }

    /// Returns the number of terms that were added.
    fn add_part(&mut self, part: Part, capacity: usize) -> usize {
        let found = || words(part.text).into_iter().map(|word| word.text).take(capacity).collect::<Vec<_>>();
        self.open_ended = false;
        match part.kind {
            Kind::Excluded => {
                let found = found();
                let count = found.len();
                self.excluded.extend(Some(found).filter(|found| !found.is_empty()));
                count
            }
            Kind::Tag => {
                self.tags.push(normalize_tag(part.text));
                1
            }
            Kind::Creator => {
                self.creators.push(part.text.to_owned());
                1
            }
            Kind::Words if part.quoted => {
                let found = found();
                let count = found.len();
                match count {
                    0 => {}
                    1 => self.words.extend(found),
                    _ => self.phrases.push(found),
                }
                count
            }
            Kind::Words => {
                let text = to_nfc(part.text);
                let mut found = words(&text);
                found.truncate(capacity);
                self.open_ended = !found.is_empty();
                for word in &found {
                    self.unquoted.insert(word.text.clone(), text[word.from..word.to].to_owned());
                    self.words.push(word.text.clone());
                }
                found.len()
            }
        }
    }

    fn set_stop_words_aside(&mut self) {
        if self.words.iter().all(|word| is_stop_word(word)) && self.phrases.is_empty() {
            return;
        }
        let last = self.words.len().checked_sub(1).filter(|_| self.open_ended);
        let words = std::mem::take(&mut self.words);
        for (position, word) in words.into_iter().enumerate() {
            let is_set_aside = is_stop_word(&word) && Some(position) != last;
            let to = if is_set_aside { &mut self.stop_words } else { &mut self.words };
            to.push(word);
        }
    }
}

enum Kind {
    Words,
    Excluded,
    Tag,
    Creator,
}

struct Part<'a> {
    kind: Kind,
    text: &'a str,
    quoted: bool,
}

impl<'a> Part<'a> {
    /// Splits off the first part of a text without leading spaces.
    fn next(text: &'a str) -> (Self, &'a str) {
        let (kind, rest) = match text {
            _ if text.starts_with('-') => (Kind::Excluded, &text[1..]),
            _ if starts_with_ignore_case(text, "tag:") => (Kind::Tag, &text[4..]),
            _ if starts_with_ignore_case(text, "creator:") => (Kind::Creator, &text[8..]),
            _ => (Kind::Words, text),
        };
        let means_something = rest.chars().next().is_some_and(|first| !first.is_whitespace());
        let (kind, rest) = if means_something { (kind, rest) } else { (Kind::Words, text) };
        // An unclosed quotation mark extends to the end.
        if let Some(quoted) = rest.strip_prefix('"') {
            let (inner, after) = quoted.split_once('"').unwrap_or((quoted, ""));
            return (Part { kind, text: inner, quoted: true }, after);
        }
        let end = rest.find(|letter: char| letter.is_whitespace() || letter == '"').unwrap_or(rest.len());
        (Part { kind, text: &rest[..end], quoted: false }, &rest[end..])
    }
}

fn starts_with_ignore_case(text: &str, prefix: &str) -> bool {
    text.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn owned(words: &[&str]) -> Vec<String> {
        words.iter().map(|&word| word.to_owned()).collect()
    }

    #[test]
    fn every_part_of_the_syntax_is_parsed() {
        let query = ParsedQuery::parse(r#"Red "winter coat" -wool -"made in" tag:Street creator:usr_1 hood"#);
        let expected = ParsedQuery {
            words: owned(&["red", "hood"]),
            unquoted: [("red", "Red"), ("hood", "hood")].map(|(word, typed)| (word.into(), typed.into())).into(),
            open_ended: true,
            stop_words: vec![],
            phrases: vec![owned(&["winter", "coat"])],
            excluded: vec![owned(&["wool"]), owned(&["made", "in"])],
            tags: owned(&["street"]),
            creators: owned(&["usr_1"]),
        };
        assert_eq!(query, expected);
    }

    #[test]
    fn text_without_special_meaning_is_words() {
        for text in ["-", "\"", "tag:", "::", "AND OR (", "a\u{0}b", "creator:", "- -", "\"\""] {
            let query = ParsedQuery::parse(text);
            assert!(query.excluded.is_empty() && query.tags.is_empty() && query.creators.is_empty(), "{text}");
        }
        assert_eq!(ParsedQuery::parse("\"never closed").phrases, [owned(&["never", "closed"])]);
    }

    #[test]
    fn stop_words_are_optional_unless_they_are_alone() {
        let query = ParsedQuery::parse("the night of the hunter");
        assert_eq!((query.words, query.stop_words), (owned(&["night", "hunter"]), owned(&["the", "of", "the"])));
        assert_eq!(ParsedQuery::parse("the the").words, owned(&["the", "the"]));
        // It may be the prefix of a longer word.
        assert_eq!(ParsedQuery::parse("poster the").words, owned(&["poster", "the"]));
    }

    #[test]
    fn the_last_word_is_a_prefix_until_a_space_is_typed() {
        for (text, goes_on) in
            [("red ho", true), ("red ho ", false), ("\"red ho\"", false), ("red -ho", false), ("", false)]
        {
            assert_eq!(ParsedQuery::parse(text).open_ended, goes_on, "{text:?}");
        }
    }

    #[test]
    fn long_queries_are_truncated() {
        assert_eq!(ParsedQuery::parse(&"word ".repeat(1_000)).words.len(), TERMS_MAX);
        assert_eq!(ParsedQuery::parse(&format!("\"{}\"", "a b ".repeat(50))).phrases[0].len(), TERMS_MAX);
        let letters = |text: &str| ParsedQuery::parse(&text.repeat(300)).words[0].chars().count();
        assert_eq!(letters("杯"), LETTERS_MAX, "independent of the bytes per letter");
    }

    proptest! {
        #[test]
        fn any_text_can_be_parsed(text in ".{0,300}") {
            let query = ParsedQuery::parse(&text);
            let phrases = query.phrases.iter().chain(&query.excluded).map(Vec::len).sum::<usize>();
            prop_assert!(query.words.len() + query.stop_words.len() + phrases <= TERMS_MAX);
        }
    }
}
