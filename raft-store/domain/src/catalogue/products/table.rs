//! Row keys and typed reads.

use super::{Product, skus, word_index};
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{AccountId, DAY_MS, FatalError, Feature, ProductId, Timestamp, View};

/// The most that the clocks of nodes differ, by which ids are made.
const CLOCKS_MS: u64 = DAY_MS;

pub(super) fn product_key(id: ProductId) -> [u8; 17] {
    keys::of_id(keys::PRODUCT, id.bytes())
}

fn creator_prefix(creator: AccountId) -> Vec<u8> {
    key(keys::PRODUCT_BY_CREATOR, &[&creator.bytes()])
}

fn draft_prefix(creator: AccountId) -> Vec<u8> {
    key(keys::DRAFT_BY_CREATOR, &[&creator.bytes()])
}

fn tag_prefix(tag: &str) -> Vec<u8> {
    key(keys::PRODUCT_BY_TAG, &[tag.as_bytes(), &[0]])
}

/// Stores a product and its index rows; `before` is the stored version.
pub(super) fn put(tx: &mut Tx, product: &Product, before: Option<&Product>) -> Result<(), FatalError> {
    tx.put(product_key(product.id), product);
    let listed = |product: &Product| {
        let prefixes = if product.retired {
            Vec::new()
        } else if let Some(at) = product.expires_at {
            vec![key(keys::PROVISIONAL_DRAFT_DUE, &[&at.0.to_be_bytes()])]
        } else if product.is_draft() {
            vec![draft_prefix(product.creator_id)]
        } else {
            let tags = product.tags.iter().map(|tag| tag_prefix(tag));
            [creator_prefix(product.creator_id)].into_iter().chain(tags).collect()
        };
        prefixes.into_iter().map(|prefix| [prefix, product.id.bytes().to_vec()].concat()).collect::<Vec<_>>()
    };
    let rows = listed(product);
    for row in before.map(listed).unwrap_or_default() {
        if !rows.contains(&row) {
            tx.delete(row);
        }
    }
    for row in rows {
        tx.put_empty(row);
    }
    skus::index(tx, product, before);
    if Feature::ProductWordIndex.is_active(tx)? {
        word_index::put(tx, product, before);
    }
    Ok(())
}

fn listed_id(row: &[u8], prefix: &[u8]) -> Result<ProductId, FatalError> {
    let id = keys::id_at(row, prefix.len()).map(ProductId::from_bytes);
    id.ok_or_else(|| FatalError::new("listing products", "a key without a product id"))
}

/// At most `limit` of a creator's drafts or published products, newest first, older than `before`.
pub(super) fn ids_of_creator(
    view: &dyn View,
    creator: AccountId,
    is_draft: bool,
    before: Option<ProductId>,
    limit: usize,
) -> Result<Vec<ProductId>, FatalError> {
    let prefix = if is_draft { draft_prefix(creator) } else { creator_prefix(creator) };
    let before = before.map(|id| id.bytes());
    let rows = rows::rows_before(view, &prefix, before.as_ref().map(|id| &id[..]), limit)?;
    rows.iter().map(|(row, _)| listed_id(row, &prefix)).collect()
}

/// The product with this id, retired or not.
pub fn get(view: &dyn View, id: ProductId) -> Result<Option<Product>, FatalError> {
    rows::read_row(view, &product_key(id), "a product")
}

/// Every product, also retired ones, for invariant checks.
pub(crate) fn all(view: &dyn View) -> Result<Vec<Product>, FatalError> {
    let rows = view.scan(&[keys::PRODUCT], &[keys::PRODUCT + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(_, bytes)| codec::decode(bytes, "a product")).collect()
}

/// Which products to list.
#[derive(Debug, Clone, Copy)]
pub enum Filter<'a> {
    All,
    ByCreator(AccountId),
    ByTag(&'a str),
}

/// At most `limit` published products that are not unlisted, newest first, older than `before`.
pub fn list(
    view: &dyn View,
    filter: Filter,
    before: Option<ProductId>,
    limit: usize,
) -> Result<Vec<Product>, FatalError> {
    let prefix = match filter {
        Filter::All => vec![keys::PRODUCT],
        Filter::ByCreator(creator) => creator_prefix(creator),
        Filter::ByTag(tag) => tag_prefix(tag),
    };
    let mut products = Vec::new();
    let mut before = before;
    while products.len() < limit {
        // Drafts and retired products are in between, so a page may take more than one scan.
        let remaining = limit - products.len();
        let rows = rows::rows_before(view, &prefix, before.map(|id| id.bytes()).as_ref().map(|id| &id[..]), remaining)?;
        let found = rows.len();
        for (row, _) in rows {
            let id = listed_id(&row, &prefix)?;
            before = Some(id);
            let is_listed = |product: &Product| !product.retired && !product.is_draft() && !product.is_unlisted();
            products.extend(get(view, id)?.filter(is_listed));
        }
        if found < remaining {
            break;
        }
    }
    Ok(products)
}

/// The products of a creator, retired or not, among the next `limit` of the shop that are older than `before`, newest
/// first, and where to go on. Retired ones are in no index, so this is only for what is seldom read.
pub fn created_by(
    view: &dyn View,
    creator: AccountId,
    before: Option<ProductId>,
    limit: usize,
) -> Result<(Vec<Product>, Option<ProductId>), FatalError> {
    let since = accounts::get(view, creator)?.map_or(Timestamp::NEVER, |account| account.created_at);
    let before = before.map(|id| id.bytes());
    let rows = rows::rows_before(view, &[keys::PRODUCT], before.as_ref().map(|id| &id[..]), limit)?;
    let products = rows.iter().map(|(_, bytes)| codec::decode(bytes, "a product"));
    let mut products = products.collect::<Result<Vec<Product>, _>>()?;
    let is_followed = |last: &&Product| products.len() == limit && last.created_at.after_ms(CLOCKS_MS) >= since;
    let next = products.last().filter(is_followed).map(|last| last.id);
    products.retain(|product| product.creator_id == creator);
    Ok((products, next))
}
