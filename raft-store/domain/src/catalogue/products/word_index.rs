//! The index of each creator's products by word, and its backfill.

use minicbor::{Decode, Encode};

use super::{Product, table, words};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{AccountId, FatalError, Feature, ProductId, View};

/// The value of an index row. It has what a search filters by, so that only products that match are read.
#[derive(Debug, Encode, Decode)]
pub(super) struct Summary {
    #[n(0)]
    pub is_draft: bool,
    /// In ascending order.
    #[n(1)]
    pub words: Vec<String>,
}

impl Summary {
    pub fn of(product: &Product) -> Self {
        Summary { is_draft: product.is_draft(), words: words::of(product).into_iter().collect() }
    }
}

pub(super) fn prefix(creator: AccountId) -> Vec<u8> {
    key(keys::PRODUCT_BY_WORD, &[&creator.bytes()])
}

/// The end of an index key. The id is inverted, so that a forward scan finds the newest product of each word first.
pub(super) fn suffix(word: &str, id: ProductId) -> Vec<u8> {
    [word.as_bytes(), &[0], &id.bytes().map(|byte| !byte)].concat()
}

/// The word and the product in the end of an index key.
pub(super) fn parse_suffix(suffix: &[u8]) -> Result<(&str, ProductId), FatalError> {
    let parse = || {
        let (word, id) = suffix.split_last_chunk::<16>()?;
        Some((str::from_utf8(word.strip_suffix(&[0])?).ok()?, ProductId::from_bytes(id.map(|byte| !byte))))
    };
    parse().ok_or_else(|| FatalError::new("searching products", "a key without a word and a product id"))
}

/// The keys of a product's rows. Retired and provisional products have none.
pub(crate) fn keys_of(product: &Product) -> Vec<Vec<u8>> {
    if product.retired || product.expires_at.is_some() {
        return Vec::new();
    }

    let words = words::of(product).into_iter();
    words.map(|word| [prefix(product.creator_id), suffix(&word, product.id)].concat()).collect()
}

/// Replaces the rows of `before` with the rows of `product`.
pub(super) fn put(tx: &mut Tx, product: &Product, before: Option<&Product>) {
    let rows = keys_of(product);
    for row in before.map(keys_of).unwrap_or_default() {
        if !rows.contains(&row) {
            tx.delete(row);
        }
    }
    let summary = Summary::of(product);
    for row in rows {
        tx.put(row, &summary);
    }
}

#[derive(Debug, Default, Encode, Decode)]
struct Progress {
    /// The product that was indexed last.
    #[n(0)]
    after: Option<ProductId>,
    #[n(1)]
    is_done: bool,
}

fn progress(view: &dyn View) -> Result<Progress, FatalError> {
    let row = rows::read_row(view, &[keys::PRODUCT_WORD_BACKFILL], "the backfill of product words")?;
    Ok(row.unwrap_or_default())
}

/// Whether the products from before state version 4 are in the index, too.
pub(crate) fn is_complete(view: &dyn View) -> Result<bool, FatalError> {
    Ok(progress(view)?.is_done)
}

pub(crate) fn needs_backfill(view: &dyn View) -> Result<bool, FatalError> {
    Ok(Feature::ProductWordIndex.is_active(view)? && !is_complete(view)?)
}

/// Indexes at most `limit` products, which must be at least 1, and returns their number, at least 1. Earlier writes are
/// flushed: only for ticks.
pub(crate) fn backfill(tx: &mut Tx, limit: usize) -> Result<usize, FatalError> {
    let mut after = progress(tx)?.after;
    let from = after.map_or(vec![keys::PRODUCT], |id| [&table::product_key(id)[..], &[0]].concat());
    let rows = tx.scan(&from, &[keys::PRODUCT + 1], ScanOrder::Forward, limit)?;
    for (_, bytes) in &rows {
        let product: Product = codec::decode(bytes, "a product")?;
        put(tx, &product, None);
        tx.flush();
        after = Some(product.id);
    }
    tx.put([keys::PRODUCT_WORD_BACKFILL], &Progress { after, is_done: rows.len() < limit });
    Ok(rows.len().max(1))
}
