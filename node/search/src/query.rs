//! Builds the index query for a parsed search text.
//!
//! Scores are sums of constants: the best match of each word, plus a bonus when all words are adjacent in the name.
//! They depend on the query and the product only, not on other documents or the segments of the index, so every node
//! ranks alike and a cursor can contain a score. The sums are small whole numbers, which floating point represents
//! exactly in any order of addition.

use std::ops::Bound;

use livedrop_domain::AccountId;
use tantivy::Term;
use tantivy::query::{
    AllQuery, BooleanQuery, ConstScoreQuery, DisjunctionMaxQuery, EmptyQuery, FuzzyTermQuery, Occur, PhraseQuery,
    Query, RangeQuery, TermQuery,
};
use tantivy::schema::{Field, IndexRecordOption};

use super::normalize::is_ideograph;
use super::parser::ParsedQuery;
use super::schema::Fields;
use super::tokenizer::{index_terms, is_of_unspaced_script, normalize_tag, stem, words};
use super::{Filters, Status, document, endings};

/// Scores of a match by field.
pub(super) mod worth {
    /// Part of each match without a typo. All other points of a product add up to less.
    pub const EXACT: f32 = 4_096.0;
    pub const NAME: f32 = EXACT + 100.0;
    pub const NAME_STEM: f32 = EXACT + 92.0;
    pub const CREATOR: f32 = EXACT + 84.0;
    pub const LABEL: f32 = EXACT + 80.0;
    /// As the last part of a compound, or in the other number.
    pub const ENDING: f32 = EXACT + 76.0;
    pub const NAME_BEGINNING: f32 = EXACT + 70.0;
    pub const CREATOR_BEGINNING: f32 = EXACT + 60.0;
    pub const LABEL_BEGINNING: f32 = EXACT + 56.0;
    /// Joined with the word before or after it.
    pub const NAME_JOINED: f32 = EXACT + 90.0;
    pub const DESCRIPTION: f32 = EXACT + 36.0;
    /// With one typo, and with two.
    pub const NAME_TYPO: [f32; 2] = [50.0, 30.0];
    pub const CREATOR_TYPO: [f32; 2] = [44.0, 26.0];
    pub const LABEL_TYPO: [f32; 2] = [40.0, 22.0];
    /// As a prefix with one typo, and with two.
    pub const NAME_BEGINNING_TYPO: [f32; 2] = [28.0, 14.0];
    pub const CREATOR_BEGINNING_TYPO: [f32; 2] = [24.0, 12.0];
    /// Bonus when all words are adjacent in the name.
    pub const TOGETHER: f32 = 60.0;
    /// Bonus over what is only coming. It outweighs the order of the words, but not a match in the name against one in the
    /// description.
    pub const ON_SALE: f32 = 62.0;
    /// A stop word in the name.
    pub const COMMON: f32 = 2.0;
    /// A phrase, per word.
    pub const PHRASE_IN_NAME: f32 = EXACT + 110.0;
    pub const PHRASE_IN_DESCRIPTION: f32 = EXACT + 40.0;
}

/// Minimum length of a word for one typo, and for two.
const TYPO_MIN_LETTERS: [usize; 2] = [4, 8];

/// How strictly words must match.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum MatchMode {
    /// Exact matches only.
    Exact,
    /// Typos are allowed; used when there are hardly any exact matches.
    Fuzzy,
}

/// The query for a search.
pub(super) fn query(fields: &Fields, parsed: &ParsedQuery, filters: &Filters, mode: MatchMode) -> Box<dyn Query> {
    let mut clauses: Vec<(Occur, Box<dyn Query>)> = Vec::new();
    for position in 0..parsed.words.len() {
        clauses.push((Occur::Must, word_query(fields, parsed, position, mode)));
    }
    for phrase in &parsed.phrases {
        clauses.push((Occur::Must, phrase_query(fields, phrase)));
    }
    if clauses.is_empty() {
        clauses.push((Occur::Must, with_score(Box::new(AllQuery), 0.0)));
    }
    if let [_, _, ..] = parsed.words[..] {
        let stems: Vec<String> = parsed.words.iter().map(|word| stem(word)).collect();
        clauses.push((Occur::Should, with_score(sequence_query(fields.name_stems, &stems), worth::TOGETHER)));
    }
    for word in &parsed.stop_words {
        clauses.push((Occur::Should, with_score(term_query(fields.name, word), worth::COMMON)));
    }
    for without in &parsed.excluded {
        clauses.push((Occur::MustNot, any_field_query(fields, without)));
    }
    if filters.lists_drops_for(parsed) {
        let represented = TermQuery::new(Term::from_field_u64(fields.is_represented, 1), IndexRecordOption::Basic);
        clauses.push((Occur::MustNot, Box::new(represented)));
    }
    clauses
        .extend(filter_queries(fields, parsed, filters).into_iter().map(|query| (Occur::Must, with_score(query, 0.0))));
    Box::new(BooleanQuery::new(clauses))
}

/// The query for the word at this position.
pub(super) fn word_query(fields: &Fields, parsed: &ParsedQuery, position: usize, mode: MatchMode) -> Box<dyn Query> {
    let is_prefix = parsed.open_ended && position + 1 == parsed.words.len();
    let mut queries = word_queries(fields, &parsed.words[position], is_prefix, mode);
    if mode == MatchMode::Fuzzy {
        queries.extend(compound_queries(fields, &parsed.words, position));
    }
    best_query(queries)
}

/// The query for suggestions: products whose names contain words with these prefixes.
pub(super) fn suggestions(fields: &Fields, parsed: &ParsedQuery, mode: MatchMode) -> Box<dyn Query> {
    let mut clauses: Vec<(Occur, Box<dyn Query>)> = Vec::new();
    let words: Vec<&String> = parsed.words.iter().chain(parsed.phrases.iter().flatten()).collect();
    for (position, word) in words.iter().enumerate() {
        let unspaced = is_of_unspaced_script(word);
        let mut queries = match unspaced {
            true => unspaced_queries(fields.name, word, worth::NAME, worth::NAME_TYPO[0], mode),
            false => term_queries(fields.name, word, worth::NAME, worth::NAME_TYPO, mode),
        };
        if position + 1 == words.len() && !unspaced {
            let (beginning, typo) = (worth::NAME_BEGINNING, worth::NAME_BEGINNING_TYPO);
            queries.extend(prefix_queries(fields.name, word, beginning, typo, mode));
        }
        clauses.push((Occur::Must, best_query(queries)));
    }
    if clauses.is_empty() { Box::new(EmptyQuery) } else { Box::new(BooleanQuery::new(clauses)) }
}

fn word_queries(fields: &Fields, word: &str, is_prefix: bool, mode: MatchMode) -> Vec<Box<dyn Query>> {
    if is_of_unspaced_script(word) {
        let mut queries = unspaced_queries(fields.name, word, worth::NAME, worth::NAME_TYPO[0], mode);
        let elsewhere = [
            (fields.label_words, worth::LABEL),
            (fields.creator_words, worth::CREATOR),
            (fields.description_stems, worth::DESCRIPTION),
        ];
        queries.extend(elsewhere.map(|(field, value)| with_score(sequence_query(field, &[word]), value)));
        return queries;
    }
    let stem = stem(word);
    let mut queries = term_queries(fields.name, word, worth::NAME, worth::NAME_TYPO, mode);
    queries.extend(term_queries(fields.label_words, word, worth::LABEL, worth::LABEL_TYPO, mode));
    queries.extend(term_queries(fields.creator_words, word, worth::CREATOR, worth::CREATOR_TYPO, mode));
    queries.push(with_score(term_query(fields.name_stems, &stem), worth::NAME_STEM));
    queries.push(with_score(term_query(fields.description_stems, &stem), worth::DESCRIPTION));
    queries.push(with_score(term_query(fields.endings, endings::base(word)), worth::ENDING));
    if is_prefix {
        let (name, creator) = (worth::NAME_BEGINNING_TYPO, worth::CREATOR_BEGINNING_TYPO);
        queries.extend(prefix_queries(fields.name, word, worth::NAME_BEGINNING, name, mode));
        queries.extend(prefix_queries(fields.creator_words, word, worth::CREATOR_BEGINNING, creator, mode));
        queries.extend(prefix_queries(fields.label_words, word, worth::LABEL_BEGINNING, [0.0; 2], MatchMode::Exact));
    }
    queries
}

/// A word joined with its neighbour: `tea pot` also matches `teapot`.
fn compound_queries(fields: &Fields, words: &[String], position: usize) -> Vec<Box<dyn Query>> {
    let from = position.saturating_sub(1);
    let pairs = words[from..words.len().min(position + 2)].windows(2);
    let pairs = pairs.filter(|pair| !pair.iter().any(|word| is_of_unspaced_script(word)));
    pairs.map(|pair| with_score(term_query(fields.name, &pair.concat()), worth::NAME_JOINED)).collect()
}

/// A word, and its variants with as many typos as its length and the mode allow.
fn term_queries(field: Field, word: &str, exact: f32, typo: [f32; 2], mode: MatchMode) -> Vec<Box<dyn Query>> {
    let mut queries = vec![with_score(term_query(field, word), exact)];
    for (wrong, value) in typos(word, typo, mode) {
        let query = FuzzyTermQuery::new(Term::from_field_text(field, word), wrong, true);
        queries.push(with_score(Box::new(query), value));
    }
    queries
}

/// The same for prefixes.
fn prefix_queries(field: Field, word: &str, exact: f32, typo: [f32; 2], mode: MatchMode) -> Vec<Box<dyn Query>> {
    let beginning = |wrong| Box::new(FuzzyTermQuery::new_prefix(Term::from_field_text(field, word), wrong, true));
    let mut queries = vec![with_score(beginning(0), exact)];
    queries.extend(typos(word, typo, mode).into_iter().map(|(wrong, value)| with_score(beginning(wrong), value)));
    queries
}

/// A word of a script without spaces, wherever its letters occur in sequence; in fuzzy mode also when most of them
/// occur.
fn unspaced_queries(field: Field, word: &str, exact: f32, near: f32, mode: MatchMode) -> Vec<Box<dyn Query>> {
    let mut queries = vec![with_score(sequence_query(field, &[word]), exact)];
    if mode == MatchMode::Fuzzy {
        let ideographs: Vec<String> = word.chars().filter(|letter| is_ideograph(*letter)).map(String::from).collect();
        let pairs: Vec<String> = index_terms(word).0.into_iter().map(|(_, pair)| pair).collect();
        let enough = match (ideographs.len(), pairs.len()) {
            (3.., _) => Some((ideographs.len(), ideographs)),
            (_, 4..) => Some((pairs.len() - pairs.len() / 4, pairs)),
            _ => None,
        };
        queries.extend(enough.map(|(least, parts)| {
            let parts = parts.iter().map(|part| term_query(field, part)).collect();
            with_score(Box::new(BooleanQuery::union_with_minimum_required_clauses(parts, least)), near)
        }));
    }
    queries
}

/// Adjacent words, or a single one.
fn sequence_query(field: Field, words: &[impl AsRef<str>]) -> Box<dyn Query> {
    let (mut terms, mut position) = (Vec::new(), 0);
    for word in words {
        let (parts, positions) = index_terms(word.as_ref());
        terms.extend(parts.into_iter().map(|(after, part)| (position + after, Term::from_field_text(field, &part))));
        position += positions;
    }
    match &terms[..] {
        [(_, only)] => Box::new(TermQuery::new(only.clone(), IndexRecordOption::Basic)),
        _ => Box::new(PhraseQuery::new_with_offset(terms)),
    }
}

fn typos(word: &str, values: [f32; 2], mode: MatchMode) -> Vec<(u8, f32)> {
    let allowed = if mode == MatchMode::Fuzzy { typos_allowed(word) } else { 0 };
    (1..).zip(values).take(allowed).collect()
}

/// The number of typos that a word may have.
pub(super) fn typos_allowed(word: &str) -> usize {
    if is_of_unspaced_script(word) {
        return 0;
    }
    let letters = word.chars().count();
    TYPO_MIN_LETTERS.iter().filter(|from| letters >= **from).count()
}

fn phrase_query(fields: &Fields, phrase: &[String]) -> Box<dyn Query> {
    let stems: Vec<String> = phrase.iter().map(|word| stem(word)).collect();
    let length = phrase.len() as f32;
    best_query(vec![
        with_score(sequence_query(fields.name, phrase), worth::PHRASE_IN_NAME * length),
        with_score(sequence_query(fields.label_words, phrase), worth::LABEL * length),
        with_score(sequence_query(fields.creator_words, phrase), worth::CREATOR * length),
        with_score(sequence_query(fields.description_stems, &stems), worth::PHRASE_IN_DESCRIPTION * length),
    ])
}

/// A word or phrase in any text field.
fn any_field_query(fields: &Fields, found: &[String]) -> Box<dyn Query> {
    match found {
        [word] => {
            let stem = stem(word);
            best_query(vec![
                sequence_query(fields.name_stems, &[&stem]),
                sequence_query(fields.description_stems, &[&stem]),
                sequence_query(fields.label_words, &[word]),
                sequence_query(fields.creator_words, &[word]),
                term_query(fields.endings, endings::base(word)),
            ])
        }
        phrase => phrase_query(fields, phrase),
    }
}

fn filter_queries(fields: &Fields, parsed: &ParsedQuery, filters: &Filters) -> Vec<Box<dyn Query>> {
    let mut clauses: Vec<Box<dyn Query>> = Vec::new();
    for text in parsed.tags.iter().chain(&filters.tag) {
        clauses.push(term_query(fields.tag, &normalize_tag(text)));
    }
    clauses.extend(filters.creator.map(|creator| term_query(fields.creator, &creator.to_string())));
    for creator in &parsed.creators {
        clauses.push(match creator.parse::<AccountId>() {
            Ok(id) => term_query(fields.creator, &id.to_string()),
            Err(_) => {
                let words = words(creator).into_iter().map(|word| sequence_query(fields.creator_words, &[word.text]));
                Box::new(BooleanQuery::intersection(words.collect()))
            }
        });
    }
    let of_number = |field, number| -> Box<dyn Query> {
        Box::new(TermQuery::new(Term::from_field_u64(field, number), IndexRecordOption::Basic))
    };
    clauses.extend(filters.currency.map(|currency| of_number(fields.currency, document::currency_to_number(currency))));
    let status_field = if filters.lists_drops_for(parsed) { fields.drop_status } else { fields.status };
    let of_status = |status: Status| of_number(status_field, status as u64);
    clauses.extend(filters.status.map(of_status));
    // Units that wait for a draw are neither sold out nor for sale.
    let draws = of_number(fields.awaits_draw, 1);
    match filters.in_stock {
        Some(true) => {
            let for_sale = vec![(Occur::Must, of_status(Status::Live)), (Occur::MustNot, draws)];
            clauses.push(Box::new(BooleanQuery::new(for_sale)));
        }
        Some(false) => {
            let others = Status::ALL.into_iter().filter(|status| *status != Status::Live).map(of_status);
            clauses.push(Box::new(BooleanQuery::union(others.chain([draws]).collect())));
        }
        None => {}
    }
    if filters.price_min.is_some() || filters.price_max.is_some() {
        let bound = |amount: Option<u64>| match amount {
            Some(amount) => Bound::Included(Term::from_field_u64(fields.price, amount)),
            None => Bound::Unbounded,
        };
        clauses.push(Box::new(RangeQuery::new(bound(filters.price_min), bound(filters.price_max))));
    }
    clauses
}

fn term_query(field: Field, text: &str) -> Box<dyn Query> {
    Box::new(TermQuery::new(Term::from_field_text(field, text), IndexRecordOption::Basic))
}

fn with_score(query: Box<dyn Query>, value: f32) -> Box<dyn Query> {
    Box::new(ConstScoreQuery::new(query, value))
}

fn best_query(queries: Vec<Box<dyn Query>>) -> Box<dyn Query> {
    Box::new(DisjunctionMaxQuery::new(queries))
}
