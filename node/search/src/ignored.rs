//! Leaves out the words of a search that no product has, so that the others still find something.
//!
//! Filters do not count: a word that only sold products have stays, and every filter of one search ignores the same words.

use tantivy::Searcher;

use super::parser::{ParsedQuery, TERMS_MAX};
use super::query::{MatchMode, word_query};
use super::schema::Fields;
use super::tokenizer::is_stop_word;

/// A set of positions in [`ParsedQuery::words`], one bit for each.
pub(super) type Positions = u16;

const _: () = assert!(TERMS_MAX <= Positions::BITS as usize);

/// The sets of words to try the search without, in order: those that are not even typos of a known word, then all
/// unknown ones. Each leaves something to search for.
pub(super) fn candidates(
    searcher: &Searcher,
    fields: &Fields,
    parsed: &ParsedQuery,
) -> tantivy::Result<Vec<Positions>> {
    if parsed.words.len() + parsed.phrases.len() < 2 {
        return Ok(Vec::new());
    }
    let mut unknown: Positions = 0;
    let mut not_even_typos: Positions = 0;
    for (position, word) in parsed.words.iter().enumerate() {
        // The dictionary would not do: it keeps the words of deleted documents until their segments are merged.
        let is_missing = |mode| word_query(fields, parsed, position, mode).count(searcher).map(|count| count == 0);
        if parsed.unquoted.contains_key(word) && is_missing(MatchMode::Exact)? {
            unknown |= 1 << position;
            if is_missing(MatchMode::Fuzzy)? {
                not_even_typos |= 1 << position;
            }
        }
    }
    let mut sets = vec![not_even_typos, unknown];
    sets.dedup();
    sets.retain(|set| *set != 0 && is_meaningful(&parsed.without(*set)));
    Ok(sets)
}

fn is_meaningful(parsed: &ParsedQuery) -> bool {
    !parsed.phrases.is_empty() || parsed.words.iter().any(|word| !is_stop_word(word))
}

fn contains(positions: Positions, position: usize) -> bool {
    positions & (1 << position) != 0
}

impl ParsedQuery {
    /// The same query without some words.
    pub(super) fn without(&self, positions: Positions) -> ParsedQuery {
        let kept = self.words.iter().enumerate().filter(|(position, _)| !contains(positions, *position));
        let keeps_last = self.words.len().checked_sub(1).is_some_and(|last| !contains(positions, last));
        ParsedQuery {
            words: kept.map(|(_, word)| word.clone()).collect(),
            open_ended: self.open_ended && keeps_last,
            ..self.clone()
        }
    }

    /// How some words were typed, each once.
    pub(super) fn typed_words(&self, positions: Positions) -> Vec<String> {
        let chosen = self.words.iter().enumerate().filter(|(position, _)| contains(positions, *position));
        let mut typed: Vec<String> = Vec::new();
        for spelling in chosen.filter_map(|(_, word)| self.unquoted.get(word)) {
            if !typed.contains(spelling) {
                typed.push(spelling.clone());
            }
        }
        typed
    }
}
