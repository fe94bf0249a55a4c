//! The queries of the search benchmark: each kind in turn, the same in every run.

use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::search::{SearchProducts, SearchSort, SuggestNames};

use super::sample_products::{ADJECTIVES, MATERIALS, NOUNS, TAGS, mix, pick};
use crate::{Client, Error};

/// The kinds of queries, in order.
const KINDS: [&str; 10] =
    ["word", "two words", "prefix", "typo", "two words", "tag", "phrase", "browse", "cheapest", "suggest"];

/// One query.
pub struct Query {
    kind: &'static str,
    params: SearchProducts,
}

impl Query {
    pub fn nth(number: usize) -> Self {
        let kind = KINDS[number % KINDS.len()];
        let random = |what: u64| mix((number as u64).wrapping_mul(17).wrapping_add(what));
        let (quality, stuff, thing) =
            (pick(&ADJECTIVES, random(0)), pick(&MATERIALS, random(1)), pick(&NOUNS, random(2)));
        let mut params = SearchProducts::default();
        match kind {
            "word" => params.q = Some(thing.to_lowercase()),
            "two words" => params.q = Some(format!("{stuff} {thing}").to_lowercase()),
            "prefix" => params.q = Some(format!("{quality} {}", &thing[..2])),
            "typo" => params.q = Some(format!("{quality} {}", mistyped(stuff))),
            "tag" => params.tag = Some(pick(&TAGS, random(3)).to_owned()),
            "phrase" => params.q = Some(format!("\"{quality} {thing}\"")),
            "cheapest" => (params.q, params.sort) = (Some(thing.to_owned()), Some(SearchSort::Price)),
            "suggest" => params.q = Some(quality[..3].to_owned()),
            _ => {}
        }
        Query { kind, params }
    }

    pub fn kind(&self) -> &'static str {
        self.kind
    }

    pub async fn run(&self, client: &Client) -> Result<(), Error> {
        match (self.kind, &self.params.q) {
            ("suggest", Some(typed)) => {
                client.call(op::SuggestProducts::new(SuggestNames { q: typed.to_owned() })).await.map(|_| ())
            }
            _ => client.call(op::SearchCatalog::new().with_query(self.params.clone())).await.map(|_| ()),
        }
    }
}

/// Swaps the second and third letter of a word.
fn mistyped(word: &str) -> String {
    let mut letters: Vec<char> = word.chars().collect();
    letters.swap(1, 2);
    letters.into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_kind_of_query_has_its_own_parameters() {
        for number in 0..KINDS.len() {
            let Query { kind, params } = Query::nth(number);
            assert_eq!(params == SearchProducts::default(), kind == "browse", "{kind}");
        }
        assert_eq!(mistyped("Leather"), "Laether");
    }
}
