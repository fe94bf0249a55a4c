//! Tokenizes names, queries and highlighted texts in the same way.
//!
//! Words are sequences of letters and digits, in lower case and without accents. Apostrophes are ignored (`Levi's` is
//! `levis`). A hyphenated word is split, and also indexed as a whole (`t-shirt` as `t`, `shirt` and `tshirt`), so that
//! every spelling is found.
//!
//! Chinese, Japanese, Thai and others have no spaces between words. For them the index contains each letter and each
//! pair of neighbours, and a query matches wherever its pairs follow each other: 茶碗 in 有田焼の湯呑み茶碗.

use tantivy::tokenizer::{
    AsciiFoldingFilter, Language, RawTokenizer, Stemmer, TextAnalyzer, Token, TokenStream, Tokenizer,
};

use super::normalize::{fold, is_ignored, is_mark, is_unspaced, to_nfc, transliterated, unspaced_letters};

/// Longer words are ignored; in letters.
const WORD_MAX: usize = 64;

/// Stop words, which are ignored while a query has other words.
const STOP_WORDS: [&str; 33] = [
    "a", "an", "and", "are", "as", "at", "be", "but", "by", "for", "if", "in", "into", "is", "it", "no", "not", "of",
    "on", "or", "such", "that", "the", "their", "then", "there", "these", "they", "this", "to", "was", "will", "with",
];
/// Without `für`, which is `fur` here.
const GERMAN_STOP_WORDS: [&str; 13] =
    ["aus", "das", "der", "die", "ein", "eine", "fuer", "im", "mit", "und", "vom", "von", "zum"];

pub(super) fn is_stop_word(word: &str) -> bool {
    STOP_WORDS.contains(&word) || GERMAN_STOP_WORDS.contains(&word)
}

/// Whether a token belongs to a script without spaces.
pub(super) fn is_of_unspaced_script(word: &str) -> bool {
    word.chars().next().is_some_and(is_unspaced)
}

/// Words as written.
pub(super) fn plain_analyzer() -> TextAnalyzer {
    analyzer(Purpose::Index)
}

/// English stems.
pub(super) fn stemmed_analyzer() -> TextAnalyzer {
    let analyzer = TextAnalyzer::builder(WordTokenizer(Purpose::Index)).filter(AsciiFoldingFilter);
    analyzer.filter(Stemmer::new(Language::English)).build()
}

fn analyzer(purpose: Purpose) -> TextAnalyzer {
    TextAnalyzer::builder(WordTokenizer(purpose)).filter(AsciiFoldingFilter).build()
}

/// A word and its byte range in the [`to_nfc`](super::normalize::to_nfc) text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Word {
    pub text: String,
    pub from: usize,
    pub to: usize,
}

/// The words of a text, in order, without joined forms of hyphenated words.
pub(super) fn words(text: &str) -> Vec<Word> {
    tokenize(text, Purpose::Query)
}

/// The same, with all spellings that the index has.
pub(super) fn index_words(text: &str) -> Vec<Word> {
    tokenize(text, Purpose::Index)
}

/// The words of a text, with single letters in scripts without spaces.
pub(super) fn words_and_letters(text: &str) -> Vec<Word> {
    tokenize(text, Purpose::Highlight)
}

fn tokenize(text: &str, purpose: Purpose) -> Vec<Word> {
    let mut found = Vec::new();
    analyzer(purpose).token_stream(text).process(&mut |token| {
        found.push(Word { text: token.text.clone(), from: token.offset_from, to: token.offset_to });
    });
    found
}

/// The index terms of a word with their relative positions, and the position of the next word.
pub(super) fn index_terms(word: &str) -> (Vec<(usize, String)>, usize) {
    let letters: Vec<char> = word.chars().collect();
    match letters.len() {
        2.. if is_of_unspaced_script(word) => {
            let pairs = letters.windows(2).map(|pair| pair.iter().collect());
            (pairs.enumerate().collect(), letters.len())
        }
        _ => (vec![(0, word.to_owned())], 1),
    }
}

/// Computes the English stems of tokens.
pub(super) struct WordStemmer(TextAnalyzer);

impl WordStemmer {
    pub fn new() -> Self {
        WordStemmer(TextAnalyzer::builder(RawTokenizer::default()).filter(Stemmer::new(Language::English)).build())
    }

    /// Whether `stem` is the stem of `word`. Stems start with the same letter as their words, which excludes most words
    /// quickly.
    pub fn has_stem(&mut self, stem: &str, word: &str) -> bool {
        stem.chars().next() == word.chars().next() && self.stem(word) == stem
    }

    fn stem(&mut self, word: &str) -> String {
        let mut stem = String::new();
        self.0.token_stream(word).process(&mut |token| stem.clone_from(&token.text));
        stem
    }
}

/// The stem of a token.
pub(super) fn stem(word: &str) -> String {
    WordStemmer::new().stem(word)
}

/// Normalizes a tag for comparison.
pub(super) fn normalize_tag(text: &str) -> String {
    to_nfc(&text.to_lowercase()).into_owned()
}

/// The purpose of tokenizing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Purpose {
    /// For the index: includes joined forms, alternative spellings, and letter pairs.
    Index,
    /// For a query.
    Query,
    /// For highlighting matches.
    Highlight,
}

/// Splits a text into words.
#[derive(Clone)]
struct WordTokenizer(Purpose);

struct WordTokens {
    tokens: std::vec::IntoIter<Token>,
    current: Token,
}

impl Tokenizer for WordTokenizer {
    type TokenStream<'a> = WordTokens;

    fn token_stream<'a>(&'a mut self, text: &'a str) -> WordTokens {
        WordTokens { tokens: tokens_of(&to_nfc(text), self.0).into_iter(), current: Token::default() }
    }
}

impl TokenStream for WordTokens {
    fn advance(&mut self) -> bool {
        let next = self.tokens.next();
        let more = next.is_some();
        self.current = next.unwrap_or_default();
        more
    }

    fn token(&self) -> &Token {
        &self.current
    }

    fn token_mut(&mut self) -> &mut Token {
        &mut self.current
    }
}

/// A sequence of letters, all of scripts with spaces or all of scripts without.
struct Run {
    from: usize,
    to: usize,
    spaced: bool,
    /// Only a hyphen separates it from the previous run.
    hyphenated: bool,
}

fn runs(text: &str) -> Vec<Run> {
    let mut runs: Vec<Run> = Vec::new();
    let (mut goes_on, mut joined) = (false, false);
    let mut letters = text.char_indices().peekable();
    while let Some((from, letter)) = letters.next() {
        let to = from + letter.len_utf8();
        if letter.is_alphanumeric() {
            let spaced = !is_unspaced(letter);
            match runs.last_mut().filter(|run| goes_on && run.spaced == spaced) {
                Some(run) => run.to = to,
                None => runs.push(Run { from, to, spaced, hyphenated: joined }),
            }
            (goes_on, joined) = (true, false);
        } else if let Some(run) = runs.last_mut().filter(|_| goes_on && is_mark(letter)) {
            run.to = to;
        } else {
            let is_inside = goes_on && letters.peek().is_some_and(|(_, next)| next.is_alphanumeric());
            joined = is_inside && matches!(letter, '-' | '\u{2010}' | '\u{2011}');
            goes_on = is_inside && is_ignored(letter);
        }
    }
    runs
}

fn tokens_of(text: &str, purpose: Purpose) -> Vec<Token> {
    let mut tokens = Vec::new();
    let mut position = 0;
    for parts in runs(text).chunk_by(|_, next| next.hyphenated) {
        let (begins, second) = (position, tokens.len() + 1);
        for run in parts {
            let found = run.tokens(text, purpose);
            let positions = found.iter().map(|(after, ..)| after + 1).max().unwrap_or(1);
            tokens.extend(found.into_iter().map(|(after, text, from, to)| token(position + after, text, from, to)));
            position += positions;
        }
        let [first, .., last] = parts else { continue };
        if purpose == Purpose::Index && parts.iter().all(|run| run.spaced) {
            let whole: String = parts.iter().map(|run| fold(&text[run.from..run.to])).collect();
            if whole.chars().count() <= WORD_MAX {
                tokens.insert(second.min(tokens.len()), token(begins, whole, first.from, last.to));
            }
        }
    }
    tokens
}

fn token(position: usize, text: String, offset_from: usize, offset_to: usize) -> Token {
    Token { position, text, offset_from, offset_to, ..Token::default() }
}

/// Relative position, text, and byte range.
type TokenParts = (usize, String, usize, usize);

impl Run {
    fn tokens(&self, text: &str, purpose: Purpose) -> Vec<TokenParts> {
        let word = &text[self.from..self.to];
        let whole = |word: String| (0, word, self.from, self.to);
        if self.spaced {
            let other = (purpose == Purpose::Index).then_some(word).and_then(transliterated);
            let spellings = [Some(fold(word)), other].into_iter().flatten();
            let words_typed = spellings.filter(|word| !word.is_empty() && word.chars().count() <= WORD_MAX);
            return words_typed.map(whole).collect();
        }
        let letters = unspaced_letters(word);
        if purpose == Purpose::Query {
            return vec![whole(letters.iter().map(|(letter, ..)| letter).collect())];
        }
        let mut found = Vec::with_capacity(2 * letters.len());
        for (position, (letter, from, to)) in letters.iter().enumerate() {
            let (from, to) = (self.from + from, self.from + to);
            found.push((position, letter.to_string(), from, to));
            if let Some((next, _, end)) = letters.get(position + 1).filter(|_| purpose == Purpose::Index) {
                found.push((position, String::from_iter([letter, next]), from, self.from + end));
            }
        }
        found
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(text: &str) -> Vec<String> {
        words(text).into_iter().map(|word| word.text).collect()
    }

    #[test]
    fn words_are_normalized() {
        assert_eq!(texts("Levi's CAFÉ, Zürich 2026!"), ["levis", "cafe", "zurich", "2026"]);
        assert_eq!(texts("'quoted' -- it\u{2019}s"), ["quoted", "its"]);
        assert!(texts(" …, ").is_empty());
    }

    #[test]
    fn spellings_of_a_word_are_unified() {
        let alike = [
            ["Cafe\u{301}", "CAFÉ", "cafe"],
            ["İznik", "İZNİK", "iznik"],
            ["IŞIK", "ışık", "isik"],
            ["Ёлочная", "елочная", "ЁЛОЧНАЯ"],
            ["ΚΟΣΜΟΣ", "κόσμος", "Κόσμος"],
            ["łódź", "ŁÓDŹ", "lodz"],
            ["Straße", "STRASSE", "strasse"],
            ["שָׁלוֹם", "שלום", "שָלום"],
            ["كُوبٌ", "كوب", "کوب"],
            ["می\u{200c}خواهم", "میخواهم", "ميخواهم"],
            ["マグ", "ﾏｸﾞ", "マク\u{3099}"],
            ["Ｔシャツ", "tシャツ", "Tシャツ"],
        ];
        for [one, other, third] in alike {
            assert_eq!((texts(one), texts(one)), (texts(other), texts(third)), "{one}");
        }
        // Marks that distinguish words are kept.
        assert_ne!(texts("हिन्दी"), texts("हद"));
        assert_eq!(texts("हिन्दी कप").len(), 2);
    }

    #[test]
    fn scripts_without_spaces_are_indexed_by_letters_and_pairs() {
        let mut found = Vec::new();
        plain_analyzer()
            .token_stream("iPhone用ケース 2個")
            .process(&mut |token| found.push((token.text.clone(), token.position)));
        let expected = [
            ("iphone", 0),
            ("用", 1),
            ("用ケ", 1),
            ("ケ", 2),
            ("ケー", 2),
            ("ー", 3),
            ("ース", 3),
            ("ス", 4),
            ("2", 5),
            ("個", 6),
        ];
        assert_eq!(found, expected.map(|(text, position)| (text.to_owned(), position)));
        assert_eq!(texts("iPhone用ケース 2個"), ["iphone", "用ケース", "2", "個"]);
        assert_eq!(index_terms("ケース"), (vec![(0, "ケー".to_owned()), (1, "ース".to_owned())], 3));
        assert_eq!(
            (index_terms("個"), index_terms("case")),
            ((vec![(0, "個".into())], 1), (vec![(0, "case".into())], 1))
        );
        // Combining tones and vowels belong to the word.
        assert_eq!(texts("แก้วเซรามิก ทำมือ").len(), 2);
    }

    #[test]
    fn transliterated_spellings_are_indexed() {
        let mut found = Vec::new();
        plain_analyzer().token_stream("Frühstück & Smørrebrød").process(&mut |token| found.push(token.text.clone()));
        assert_eq!(found, ["fruhstuck", "fruehstueck", "smorrebrod", "smoerrebroed"]);
        // An endless word is ignored.
        assert!(texts(&"a".repeat(WORD_MAX + 1)).is_empty());
        assert_eq!(texts(&"ю".repeat(WORD_MAX)).len(), 1, "letters are counted, not bytes");
    }

    #[test]
    fn hyphenated_words_are_indexed_in_parts_and_as_a_whole() {
        let mut indexed = Vec::new();
        plain_analyzer().token_stream("Oversize T-Shirt-Dress, red").process(&mut |token| {
            indexed.push((token.text.clone(), token.position));
        });
        let expected = [("oversize", 0), ("t", 1), ("tshirtdress", 1), ("shirt", 2), ("dress", 3), ("red", 4)];
        assert_eq!(indexed, expected.map(|(text, position)| (text.to_owned(), position)));
        assert_eq!(texts("T-Shirt"), ["t", "shirt"]);
    }

    #[test]
    fn byte_ranges_refer_to_the_original_text() {
        let text = "A Café’s cup";
        let placed: Vec<_> = words(text).iter().map(|word| &text[word.from..word.to]).collect();
        assert_eq!(placed, ["A", "Café’s", "cup"]);
    }

    #[test]
    fn plurals_and_singulars_have_one_stem() {
        for (one, other) in [("posters", "poster"), ("hoodies", "hoodie"), ("running", "runs")] {
            assert_eq!(stem(one), stem(other));
        }
    }

    #[test]
    fn stems_do_not_depend_on_the_context() {
        let mut stems = WordStemmer::new();
        for word in texts("Running shoes, T-Shirts & Levi's cafés; yellow yolks, dying knives: the youngest edition") {
            assert!(stems.has_stem(&stem(&word), &word), "{word}");
            assert!(!stems.has_stem("another", &word), "{word}");
        }
    }
}
