//! A creator's own products with their drafts: listed, or searched by the beginnings of words.

use std::cmp::Reverse;

use super::word_index::{self, Summary};
use super::{Product, table, words};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys};
use crate::{AccountId, FatalError, ProductId, View};

/// Further words of a search are ignored.
const TERMS_MAX: usize = 8;
/// How many index rows of each term are counted to find the rarest term.
const PROBE_ROWS: usize = 128;
/// The most index rows that one page examines. It then ends early, with a position to continue from.
const INDEX_ROWS_MAX: usize = 4_096;
/// The same for products, while the index is incomplete.
const PRODUCTS_MAX: usize = 500;

/// Which of a creator's products to list. Retired and provisional ones are never listed.
#[derive(Debug, Clone, Copy)]
pub struct CatalogQuery<'a> {
    pub creator: AccountId,
    /// Only drafts, or only published products.
    pub is_draft: Option<bool>,
    /// Each word must begin a word of the name or of a tag. Empty for all products.
    pub text: &'a str,
}

impl CatalogQuery<'_> {
    /// Whether [`catalog`] lists this product.
    pub fn matches(&self, product: &Product) -> bool {
        let terms = self.terms();
        product.creator_id == self.creator
            && !product.retired
            && (!terms.is_empty() || self.text.trim().is_empty())
            && self.matches_terms(&terms, &Summary::of(product))
    }

    fn terms(&self) -> Vec<String> {
        let mut terms = words::split(self.text);
        terms.truncate(TERMS_MAX);
        terms
    }

    fn matches_terms(&self, terms: &[String], summary: &Summary) -> bool {
        self.is_draft.is_none_or(|is_draft| is_draft == summary.is_draft)
            && terms.iter().all(|term| summary.words.iter().any(|word| word.starts_with(term)))
    }
}

/// Where a page of the catalog ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CatalogPosition {
    Product(ProductId),
    /// A row of the word index, which is scanned for the term with this number.
    Word {
        term: usize,
        word: String,
        product: ProductId,
    },
}

type CatalogPage = (Vec<Product>, Option<CatalogPosition>);

/// At most `limit` products, which must be at least 1, and where to continue. A list is ordered newest first. A search is
/// ordered by the matching word and then newest first.
pub fn catalog(
    view: &dyn View,
    query: CatalogQuery,
    after: Option<&CatalogPosition>,
    limit: usize,
) -> Result<CatalogPage, FatalError> {
    let search = Search { view, query, terms: query.terms(), limit };
    match after {
        _ if search.terms.is_empty() && !query.text.trim().is_empty() => Ok((Vec::new(), None)),
        Some(CatalogPosition::Product(id)) => search.scan_products(Some(*id)),
        Some(CatalogPosition::Word { term, word, product }) => {
            search.scan_index(*term, Some(word_index::suffix(word, *product)))
        }
        None if search.terms.is_empty() || !word_index::is_complete(view)? => search.scan_products(None),
        None => search.scan_index(search.rarest_term()?, None),
    }
}

struct Search<'a> {
    view: &'a dyn View,
    query: CatalogQuery<'a>,
    terms: Vec<String>,
    limit: usize,
}

impl Search<'_> {
    fn matches(&self, summary: &Summary) -> bool {
        self.query.matches_terms(&self.terms, summary)
    }

    fn scan_products(&self, before: Option<ProductId>) -> Result<CatalogPage, FatalError> {
        let examined = if self.terms.is_empty() { self.limit } else { PRODUCTS_MAX };
        let mut ids = Vec::new();
        for is_draft in [false, true] {
            if self.query.is_draft.is_none_or(|wanted| wanted == is_draft) {
                ids.extend(table::ids_of_creator(self.view, self.query.creator, is_draft, before, examined + 1)?);
            }
        }
        ids.sort_by_key(|id| Reverse(*id));
        let (mut found, mut last) = (Vec::new(), None);
        for (index, id) in ids.into_iter().enumerate() {
            if index == examined || found.len() == self.limit {
                return Ok((found, last));
            }
            found.extend(table::get(self.view, id)?.filter(|product| self.matches(&Summary::of(product))));
            last = Some(CatalogPosition::Product(id));
        }
        Ok((found, None))
    }

    /// The range of the index rows whose word begins with `term`.
    fn range(&self, term: &str) -> (Vec<u8>, Vec<u8>) {
        let from = [&word_index::prefix(self.query.creator), term.as_bytes()].concat();
        let to = keys::prefix_end(&from);
        (from, to)
    }

    fn rarest_term(&self) -> Result<usize, FatalError> {
        let mut rarest = (PROBE_ROWS, 0);
        for (index, term) in self.terms.iter().enumerate().filter(|_| self.terms.len() > 1) {
            let (from, to) = self.range(term);
            rarest = rarest.min((self.view.scan(&from, &to, ScanOrder::Forward, PROBE_ROWS)?.len(), index));
        }
        Ok(rarest.1)
    }

    fn scan_index(&self, term: usize, after: Option<Vec<u8>>) -> Result<CatalogPage, FatalError> {
        let Some(text) = self.terms.get(term) else { return Ok((Vec::new(), None)) };
        let prefix = word_index::prefix(self.query.creator);
        let (mut from, to) = self.range(text);
        if let Some(suffix) = after {
            from = from.max([&prefix[..], &suffix, &[0]].concat());
        }
        let (mut found, mut last, mut examined) = (Vec::new(), None, 0);
        while examined < INDEX_ROWS_MAX && from < to {
            // The first scan fills the page if every row matches. Later ones grow.
            let step = examined.max(self.limit + 1).min(INDEX_ROWS_MAX - examined);
            let rows = self.view.scan(&from, &to, ScanOrder::Forward, step)?;
            for (row, bytes) in &rows {
                let (word, product) = word_index::parse_suffix(&row[prefix.len()..])?;
                let summary: Summary = codec::decode(bytes, "the words of a product")?;
                // A product with several matching words is listed at the first one.
                let is_first = summary.words.iter().find(|it| it.starts_with(text)).is_some_and(|first| first == word);
                if is_first && self.matches(&summary) {
                    if found.len() == self.limit {
                        return Ok((found, last));
                    }
                    found.extend(table::get(self.view, product)?);
                }
                last = Some(CatalogPosition::Word { term, word: word.to_owned(), product });
            }
            match rows.last().filter(|_| rows.len() == step) {
                Some((row, _)) => from = [&row[..], &[0]].concat(),
                None => return Ok((found, None)),
            }
            examined += step;
        }
        Ok((found, last))
    }
}

#[cfg(test)]
mod tests;
