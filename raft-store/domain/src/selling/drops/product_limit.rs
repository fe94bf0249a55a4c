//! The limit per customer of one product in a drop.
//!
//! Units are counted for the items that have a limit, which cannot change once the drop has opened. Early access and
//! its main drop share the counts, and each compares them with its own limit. Since state version 6 that of early
//! access follows that of the main drop.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use super::{Drop, Phase, Rejection, Stock, item_terms, table};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::rows;
use crate::{AccountId, FatalError, ProductId, View};

impl Drop {
    /// The limit of the product of the item at this index in the stock.
    pub fn product_limit(&self, item: usize) -> Option<u32> {
        self.item_terms().get(item)?.product_limit
    }

    /// Gives the products of new early access that have no limit the one of its main drop.
    pub(super) fn inherit_product_limits(&mut self, stock: &Stock, main: &Drop) {
        let limits = item_terms::limits(main.item_terms());
        for index in 0..stock.0.len() {
            let limit = limits.get(&self.product_and_price(index).0).copied().flatten();
            if limit.is_some() && self.product_limit(index).is_none() {
                self.item_terms_mut(stock)[index].product_limit = limit;
            }
        }
    }

    /// Gives early access the limits that an edit of its main drop has changed. Units in orders were counted only under
    /// a limit, and up to it. So a product with orders keeps a limit that is removed, and any other must be higher.
    ///
    /// Rejects: `EarlyItemLimit`.
    pub(super) fn follow_product_limits(
        &mut self,
        stock: &Stock,
        main_before: &Drop,
        main: &Drop,
    ) -> Result<(), Rejection> {
        let old_limits = item_terms::limits(main_before.item_terms());
        let new_limits = item_terms::limits(main.item_terms());
        let ordered = stock.0.iter().enumerate().filter(|(_, item)| item.held + item.sold > 0);
        let with_orders: BTreeSet<ProductId> = ordered.map(|(index, _)| self.product_and_price(index).0).collect();
        for index in 0..stock.0.len() {
            let (product, _) = self.product_and_price(index);
            let limit = new_limits.get(&product).copied().flatten();
            let own_limit = self.product_limit(index);
            if limit == old_limits.get(&product).copied().flatten() || limit == own_limit {
                continue;
            }
            if !with_orders.contains(&product) || own_limit.is_some() && limit > own_limit {
                self.item_terms_mut(stock)[index].product_limit = limit;
            } else if limit.is_some() {
                let item = main.item_terms().iter().position(|terms| terms.product_id == product);
                return Err(Rejection::EarlyItemLimit { item: item.unwrap_or_default() as u16 });
            }
        }
        Ok(())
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
    Ok(rows::read_row(view, &units_key(drop, account, product), "a customer's units of a product")?.unwrap_or(0))
}

/// The indexes of the items of which the account has all that the limit of their product allows.
pub fn items_at_limit(view: &dyn View, drop: &Drop, account: AccountId) -> Result<Vec<usize>, FatalError> {
    if drop.item_terms().iter().all(|terms| terms.product_limit.is_none()) || !may_have_units(view, drop, account)? {
        return Ok(Vec::new());
    }

    let mut counts: BTreeMap<ProductId, u32> = BTreeMap::new();
    let mut full = Vec::new();
    for (index, terms) in drop.item_terms().iter().enumerate() {
        let Some(limit) = terms.product_limit else { continue };
        let units = match counts.entry(terms.product_id) {
            Entry::Occupied(known) => *known.get(),
            Entry::Vacant(unknown) => *unknown.insert(product_units_of(view, drop, account, terms.product_id)?),
        };
        if units >= limit {
            full.push(index);
        }
    }
    Ok(full)
}

/// Most of a crowd has nothing, which this tells without reading a row for each product.
fn may_have_units(view: &dyn View, drop: &Drop, account: AccountId) -> Result<bool, FatalError> {
    // Early access and its main drop share the counts, and only one of them may have a limit per customer.
    if drop.linked_drop_id().is_some() {
        return Ok(true);
    }
    if drop.phase == Phase::Scheduled {
        return Ok(false);
    }
    Ok(drop.per_customer_limit == 0 || table::units_of(view, drop.id, account)? > 0)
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
