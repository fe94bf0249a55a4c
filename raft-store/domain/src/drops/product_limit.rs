//! The limit per customer of one product in a drop. Since state version 5.
//!
//! Units are counted for the items that have a limit, which cannot change once the drop has opened. Early access and
//! its main drop share the counts, and each compares them with its own limit.

use std::collections::BTreeMap;

use super::{Drop, ItemTerms};
use crate::keys::{self, key};
use crate::transaction::{self, Tx};
use crate::view::ScanOrder;
use crate::{AccountId, FatalError, ProductId, View, codec};

impl Drop {
    /// The limit of the product of the item at this index in the stock.
    pub fn product_limit(&self, item: usize) -> Option<u32> {
        self.item_terms().get(item)?.product_limit
    }
}

fn units_key(drop: &Drop, account: AccountId, product: ProductId) -> Vec<u8> {
    key(keys::CUSTOMER_UNITS, &[&drop.limit_drop_id().bytes(), &account.bytes(), &product.bytes()])
}

/// The units of a product with a limit that the account holds or has bought.
pub fn product_units_of(
    view: &dyn View,
    drop: &Drop,
    account: AccountId,
    product: ProductId,
) -> Result<u32, FatalError> {
    Ok(transaction::read_row(view, &units_key(drop, account, product), "a customer's units of a product")?.unwrap_or(0))
}

/// The indexes of the items of which the account has all that the limit of their product allows. It takes one scan.
pub fn items_at_limit(view: &dyn View, drop: &Drop, account: AccountId) -> Result<Vec<usize>, FatalError> {
    if drop.item_terms().iter().all(|terms| terms.product_limit.is_none()) {
        return Ok(Vec::new());
    }
    let prefix = keys::of_ids(keys::CUSTOMER_UNITS, drop.limit_drop_id().bytes(), account.bytes());
    let mut counts: BTreeMap<ProductId, u32> = BTreeMap::new();
    for (row, bytes) in view.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, usize::MAX)? {
        // The row without a product counts the units of the whole drop.
        if let Some(product) = keys::id_at(&row, prefix.len()) {
            counts.insert(ProductId::from_bytes(product), codec::decode(&bytes, "a customer's units of a product")?);
        }
    }
    let is_full = |terms: &ItemTerms| {
        terms.product_limit.zip(counts.get(&terms.product_id)).is_some_and(|(limit, units)| *units >= limit)
    };
    Ok(drop.item_terms().iter().enumerate().filter(|(_, terms)| is_full(terms)).map(|(index, _)| index).collect())
}

/// Adds to the account's units of an item's product, if that has a limit.
///
/// # Panics
///
/// If more units are given back than were counted.
pub(super) fn count(tx: &mut Tx, drop: &Drop, item: usize, account: AccountId, units: i64) -> Result<(), FatalError> {
    if drop.product_limit(item).is_none() {
        return Ok(());
    }
    let (product, _) = drop.product_and_price(item);
    let before = product_units_of(tx, drop, account, product)?;
    match u32::try_from(i64::from(before) + units).expect("no count is ever negative") {
        0 => tx.delete(units_key(drop, account, product)),
        units => tx.put(units_key(drop, account, product), &units),
    }
    Ok(())
}
