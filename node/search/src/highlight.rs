//! Highlights search terms in a text. The result is safe HTML: everything is escaped, and the only tag is `<mark>`.

use super::endings;
use super::normalize::to_nfc;
use super::parser::ParsedQuery;
use super::tokenizer::{Word, WordStemmer, is_of_unspaced_script, is_stop_word, stem, words_and_letters};

/// Approximate length of an excerpt, in bytes.
const EXCERPT_BYTES: usize = 160;
/// Only this many bytes of a text are searched for a match.
const SCANNED_BYTES: usize = 4_096;
/// How much of the excerpt comes before the match.
const BYTES_BEFORE_MATCH: usize = 48;

/// The terms to highlight.
#[derive(Debug, Clone)]
pub struct Highlighter {
    words: Vec<HighlightTerm>,
}

#[derive(Debug, Clone)]
struct HighlightTerm {
    word: Vec<char>,
    stem: String,
    /// See [`endings::base`].
    base: String,
    is_prefix: bool,
    typos_allowed: usize,
    /// Belongs to a script without spaces, so it matches any sequence of its letters.
    unspaced: bool,
}

/// Whether a term matches the last part of a word. In descriptions it does not.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Compounds {
    Match,
    Skip,
}

impl Highlighter {
    pub(super) fn of(query: &ParsedQuery, fuzzy: bool) -> Self {
        let last = query.words.len().checked_sub(1).filter(|_| query.open_ended);
        let term = |word: &String, may_go_on, typos: bool| HighlightTerm {
            word: word.chars().collect(),
            stem: stem(word),
            base: endings::base(word).to_owned(),
            is_prefix: may_go_on,
            typos_allowed: if typos { super::query::typos_allowed(word) } else { 0 },
            unspaced: is_of_unspaced_script(word),
        };
        let single = query.words.iter().enumerate();
        let single = single.map(|(position, word)| term(word, Some(position) == last, fuzzy));
        let phrases = query.phrases.iter().flatten().filter(|word| !is_stop_word(word));
        Highlighter { words: single.chain(phrases.map(|word| term(word, false, false))).collect() }
    }

    /// The whole text with matches in `<mark>`; `None` without a match.
    pub fn mark(&self, text: &str) -> Option<String> {
        let text = &*to_nfc(text);
        let found = self.matches(text, Compounds::Match);
        (!found.is_empty()).then(|| with_marks(text, 0, text.len(), &found))
    }

    /// Whether there are terms, and the text has all of them.
    pub fn has_all_terms(&self, text: &str) -> bool {
        let text = &*to_nfc(text);
        let has = |term: &HighlightTerm| {
            let alone = Highlighter { words: vec![term.clone()] };
            !alone.matches(text, Compounds::Match).is_empty()
        };
        !self.words.is_empty() && self.words.iter().all(has)
    }

    /// An excerpt around the first match.
    pub fn excerpt(&self, text: &str) -> Option<String> {
        let text = &*to_nfc(text);
        let found = self.matches(&text[..text.floor_char_boundary(SCANNED_BYTES)], Compounds::Skip);
        let first = found.first()?;
        let (from, to) = excerpt_bounds(text, first);
        let mut excerpt = with_marks(text, from, to, &found);
        if from > 0 {
            excerpt.insert(0, '…');
        }
        if to < text.len() {
            excerpt.push('…');
        }
        Some(excerpt)
    }

    fn matches(&self, text: &str, compounds: Compounds) -> Vec<Word> {
        if self.words.is_empty() {
            return Vec::new();
        }
        let mut stems = WordStemmer::new();
        let all = words_and_letters(text);
        let mut matches_a_term = |word: &str| {
            let ends = |term: &HighlightTerm| compounds == Compounds::Match && term.is_ending_of(word);
            self.words.iter().any(|term| term.matches_word(word, &mut stems) || ends(term))
        };
        let mut is_wanted: Vec<bool> = all.iter().map(|word| matches_a_term(&word.text)).collect();
        for term in self.words.iter().filter(|term| term.unspaced) {
            let length = term.word.len();
            let begins = all.windows(length).enumerate().filter(|(_, letters)| term.is_spelled_by(letters));
            begins.for_each(|(position, _)| is_wanted[position..position + length].fill(true));
        }
        let mut found: Vec<Word> = Vec::new();
        for (word, _) in all.into_iter().zip(is_wanted).filter(|(_, is_wanted)| *is_wanted) {
            match found.last_mut().filter(|last| word.from <= last.to) {
                Some(last) => last.to = word.to,
                None => found.push(word),
            }
        }
        found
    }
}

impl HighlightTerm {
    /// Whether these letters, in sequence, are the term.
    fn is_spelled_by(&self, letters: &[Word]) -> bool {
        letters.iter().zip(&self.word).all(|(found, letter)| found.text.chars().eq([*letter]))
    }

    fn is_ending_of(&self, found: &str) -> bool {
        found.contains(&self.base) && endings::of_word(found).any(|ending| ending == self.base)
    }

    fn matches_word(&self, found: &str, stems: &mut WordStemmer) -> bool {
        if self.unspaced {
            return false;
        }
        if stems.has_stem(&self.stem, found) {
            return true;
        }
        if !self.is_prefix && self.typos_allowed == 0 {
            return false;
        }
        let letters: Vec<char> = found.chars().collect();
        let beginning = &letters[..self.word.len().min(letters.len())];
        let is_near = |letters: &[char]| within_edit_distance(&self.word, letters, self.typos_allowed);
        self.is_prefix && is_near(beginning) || self.typos_allowed > 0 && is_near(&letters)
    }
}

/// Whether the edit distance is at most `most`: insertions, deletions, substitutions, and swaps of neighbours.
pub fn within_edit_distance(one: &[char], other: &[char], most: usize) -> bool {
    if most == 0 || one.len().abs_diff(other.len()) > most {
        return one == other;
    }
    // Three reused rows of the table are sufficient.
    let mut last: Vec<usize> = (0..=other.len()).collect();
    let (mut before, mut next) = (last.clone(), last.clone());
    for (row, letter) in one.iter().enumerate() {
        next[0] = row + 1;
        for (column, against) in other.iter().enumerate() {
            let changed = last[column] + usize::from(letter != against);
            let mut best = changed.min(last[column + 1] + 1).min(next[column] + 1);
            if row > 0 && column > 0 && one[row - 1] == *against && *letter == other[column - 1] {
                best = best.min(before[column - 1] + 1);
            }
            next[column + 1] = best;
        }
        (before, last, next) = (last, next, before);
    }
    last[other.len()] <= most
}

/// The bounds of an excerpt around a match, at word boundaries.
fn excerpt_bounds(text: &str, found: &Word) -> (usize, usize) {
    let is_gap = |letter: char| letter.is_whitespace();
    let mut from = text.floor_char_boundary(found.from.saturating_sub(BYTES_BEFORE_MATCH));
    if from > 0 {
        let gap = text[from..found.from].find(is_gap);
        from = gap.map_or(found.from, |gap| from + gap);
        from = found.from - text[from..found.from].trim_start().len();
    }
    let mut to = text.floor_char_boundary(from + EXCERPT_BYTES).max(found.to);
    if to < text.len() {
        to = found.to + text[found.to..to].rfind(is_gap).unwrap_or(to - found.to);
    }
    (from, to)
}

fn with_marks(text: &str, from: usize, to: usize, found: &[Word]) -> String {
    let mut out = String::with_capacity(to - from + 16);
    let mut at = from;
    for word in found.iter().filter(|word| from <= word.from && word.to <= to) {
        escape_html(&text[at..word.from], &mut out);
        out.push_str("<mark>");
        escape_html(&text[word.from..word.to], &mut out);
        out.push_str("</mark>");
        at = word.to;
    }
    escape_html(&text[at..to], &mut out);
    out
}

fn escape_html(text: &str, out: &mut String) {
    for letter in text.chars() {
        match letter {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\'' => out.push_str("&#39;"),
            other => out.push(other),
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn of(query: &str, fuzzy: bool) -> Highlighter {
        Highlighter::of(&ParsedQuery::parse(query), fuzzy)
    }

    #[test]
    fn matches_are_highlighted_in_all_their_forms() {
        let marked = |question, text| of(question, false).mark(text);
        assert_eq!(marked("hoodies ", "Black Hoodie").as_deref(), Some("Black <mark>Hoodie</mark>"));
        assert_eq!(marked("blac", "Black Hoodie").as_deref(), Some("<mark>Black</mark> Hoodie"));
        assert_eq!(
            marked("\"black hoodie\"", "Black Hoodie").as_deref(),
            Some("<mark>Black</mark> <mark>Hoodie</mark>")
        );
        assert_eq!(marked("red", "Black Hoodie"), None);
        assert_eq!(marked("tassen", "Blaue Kaffeetasse").as_deref(), Some("Blaue <mark>Kaffeetasse</mark>"));
        assert_eq!(of("hodie", true).mark("Black Hoodie").as_deref(), Some("Black <mark>Hoodie</mark>"));
        assert_eq!(marked("湯呑み", "有田焼の湯呑み茶碗").as_deref(), Some("有田焼の<mark>湯呑み</mark>茶碗"));
        assert_eq!(marked("แก้ว", "ถ้วยแก้วใส").as_deref(), Some("ถ้วย<mark>แก้ว</mark>ใส"));
        assert_eq!(marked("茶碗 焼", "湯呑み茶碗"), Some("湯呑み<mark>茶碗</mark>".to_owned()));
        assert_eq!(marked("cafe", "Cafe\u{301} au lait").as_deref(), Some("<mark>Café</mark> au lait"));
    }

    #[test]
    fn html_in_the_text_is_escaped() {
        let text = "<script>alert('x')</script> & <mark>poster</mark>";
        let expected =
            "&lt;script&gt;alert(&#39;x&#39;)&lt;/script&gt; &amp; &lt;mark&gt;<mark>poster</mark>&lt;/mark&gt;";
        assert_eq!(of("poster", false).mark(text).as_deref(), Some(expected));
    }

    #[test]
    fn an_excerpt_surrounds_the_match_at_word_boundaries() {
        let text = format!("{}the signed poster is here {}", "before ".repeat(20), "after ".repeat(40));
        let excerpt = of("signed", false).excerpt(&text).expect("the word occurs in the text");
        assert!(excerpt.starts_with("…before") && excerpt.ends_with("after…"), "{excerpt}");
        assert!(excerpt.contains("the <mark>signed</mark> poster") && excerpt.len() < 200, "{excerpt}");
    }

    #[test]
    fn edit_distance_is_computed() {
        let letters = |word: &str| word.chars().collect::<Vec<_>>();
        for (one, other, wrong) in
            [("hoodie", "hodie", 1), ("hoodie", "hodoie", 1), ("poster", "pstr", 2), ("a", "b", 1)]
        {
            let (one, other) = (letters(one), letters(other));
            assert!(within_edit_distance(&one, &other, wrong) && !within_edit_distance(&one, &other, wrong - 1));
        }
    }

    proptest! {
        #[test]
        fn any_highlighted_text_is_safe_html(question in ".{0,40}", text in ".{0,400}") {
            for marked in [of(&question, true).mark(&text), of(&question, true).excerpt(&text)].into_iter().flatten() {
                let without = marked.replace("<mark>", "").replace("</mark>", "");
                prop_assert!(!without.contains(['<', '>', '"', '\'']), "{}", marked);
            }
        }
    }
}
