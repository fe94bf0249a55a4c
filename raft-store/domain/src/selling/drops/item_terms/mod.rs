//! What each item of a drop sells, and at what price.
//!
//! The terms are part of the drop and not of its stock, which every purchase writes.

use std::collections::{BTreeMap, BTreeSet};

use minicbor::{Decode, Encode};

use super::{Drop, Rejection, Stock, TaxClass};
use crate::catalogue::products::{self, Product};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Entry, FatalError, Feature, Money, PRICE_MAX, PictureId, ProductId, Unshipped, View};

/// The longest title of a drop, in characters.
pub const TITLE_MAX: usize = 200;

/// The product and price of one item.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ItemTerms {
    #[n(0)]
    pub sku: String,
    #[n(1)]
    pub product_id: ProductId,
    /// In the drop's currency.
    #[n(2)]
    pub price: Money,
    /// Shown after the product's name.
    #[n(3)]
    pub variant: Option<String>,
    /// Shown while it is one of the product's pictures, and else the first of them.
    #[n(4)]
    pub picture_id: Option<PictureId>,
    /// The units of the product that one account may hold or buy. All items of a product have the same.
    #[n(5)]
    pub product_limit: Option<u32>,
    /// Whether its product is taken down. Absent for `false`, and in commands.
    #[n(6)]
    pub taken_down: Option<bool>,
    /// What shipping each unit costs in place of the drop's rates, in minor units: see `orders/postage/mod.rs`.
    #[n(7)]
    pub postage: Option<u64>,
    /// Absent if it is shipped.
    #[n(8)]
    pub no_shipping: Option<Unshipped>,
    #[n(9)]
    pub tax_class: TaxClass,
}

impl ItemTerms {
    pub fn is_taken_down(&self) -> bool {
        self.taken_down == Some(true)
    }

    pub fn needs_shipping(&self) -> bool {
        self.no_shipping.is_none()
    }

    /// Whether a command may have them.
    pub(super) fn is_valid(&self) -> bool {
        self.price.amount <= PRICE_MAX
            && self.variant.as_ref().is_none_or(|variant| variant.chars().count() <= TITLE_MAX)
            && self.product_limit != Some(0)
            && self.taken_down.is_none()
            && self.postage.is_none_or(|postage| postage <= PRICE_MAX && self.needs_shipping())
    }
}

impl Drop {
    /// Whether its orders can have several lines.
    pub fn has_cart(&self) -> bool {
        self.options.cart == Some(true)
    }

    /// The terms of all items, in the order of the stock. Empty if each is a variant of the drop's product at the drop's
    /// price.
    pub fn item_terms(&self) -> &[ItemTerms] {
        self.options.item_terms.as_deref().unwrap_or_default()
    }

    pub fn terms_of(&self, sku: &str) -> Option<&ItemTerms> {
        self.item_terms().iter().find(|terms| terms.sku == sku)
    }

    /// The product and unit price of the item at this index in the stock.
    pub fn product_and_price(&self, item: usize) -> (ProductId, Money) {
        self.item_terms().get(item).map_or((self.product_id, self.unit_price), |terms| (terms.product_id, terms.price))
    }

    /// What to show after the product's name for an item, if anything.
    pub fn variant_name<'a>(&'a self, sku: &'a str) -> Option<&'a str> {
        match self.terms_of(sku) {
            Some(terms) => terms.variant.as_deref(),
            None => Some(sku).filter(|sku| *sku != "default"),
        }
    }

    /// Its cover and the products of its items.
    pub fn product_ids(&self) -> BTreeSet<ProductId> {
        self.item_terms().iter().map(|terms| terms.product_id).chain([self.product_id]).collect()
    }

    /// The tax class of each product whose items all have the same.
    pub fn tax_classes(&self) -> BTreeMap<ProductId, TaxClass> {
        if self.item_terms().is_empty() {
            return BTreeMap::from([(self.product_id, TaxClass::Standard)]);
        }

        let mut classes: BTreeMap<_, _> =
            self.item_terms().iter().map(|item| (item.product_id, item.tax_class)).collect();
        for item in self.item_terms() {
            if classes.get(&item.product_id) != Some(&item.tax_class) {
                classes.remove(&item.product_id);
            }
        }
        classes
    }

    /// The terms that an item has in a drop without item terms.
    pub fn implied_terms(&self, sku: &str) -> ItemTerms {
        ItemTerms {
            sku: sku.to_owned(),
            product_id: self.product_id,
            price: self.unit_price,
            variant: (sku != "default").then(|| sku.to_owned()),
            picture_id: None,
            product_limit: None,
            taken_down: None,
            postage: None,
            no_shipping: None,
            tax_class: TaxClass::Standard,
        }
    }

    /// The stated or implied terms of the item with this index and sku.
    pub(super) fn terms_at(&self, index: usize, sku: &str) -> ItemTerms {
        self.item_terms().get(index).cloned().unwrap_or_else(|| self.implied_terms(sku))
    }

    /// Its item terms, to add to them. A drop without any gets the implied ones for the items of `stock`.
    pub(super) fn item_terms_mut(&mut self, stock: &Stock) -> &mut Vec<ItemTerms> {
        if self.options.item_terms.is_none() {
            self.options.item_terms = Some(stock.0.iter().map(|item| self.implied_terms(&item.sku)).collect());
        }
        self.options.item_terms.get_or_insert_default()
    }
}

/// Removes what programs before state version 7 do not read of a command.
pub(super) fn forget_tax_classes(terms: &mut [ItemTerms]) {
    for item in terms {
        item.tax_class = TaxClass::Standard;
    }
}

/// The limit of each product that has items.
pub(super) fn limits(terms: &[ItemTerms]) -> BTreeMap<ProductId, Option<u32>> {
    terms.iter().map(|terms| (terms.product_id, terms.product_limit)).collect()
}

/// Whether there are terms for exactly these skus, in their order.
pub(super) fn are_for<'a>(terms: &'a [ItemTerms], skus: impl Iterator<Item = &'a str>) -> bool {
    terms.iter().map(|terms| terms.sku.as_str()).eq(skus)
}

/// Checks the terms of a command for `drop`, and returns the products that are not public. Those in `known` were
/// checked when the drop got them: one that was retired since must not block a correction of another item.
///
/// Rejects: `BadField`, and for the first flawed item `ItemProduct`, `ItemCurrency`, `ItemLimit`.
pub(super) fn check(
    view: &dyn View,
    drop: &Drop,
    terms: &[ItemTerms],
    mut known: BTreeSet<ProductId>,
) -> Result<Vec<Product>, ApplyError> {
    let has_downloads = terms.iter().any(|terms| terms.no_shipping == Some(Unshipped::Download));
    ensure(!has_downloads || Feature::KeptStock.is_active(view)?, Rejection::BadField)?;

    let currency = drop.unit_price.currency;
    let (mut drafts, mut limits) = (Vec::new(), BTreeMap::new());
    for (item, terms) in (0..).zip(terms) {
        if known.insert(terms.product_id) {
            let is_for_sale = |product: &Product| product.creator_id == drop.creator_id && !product.retired;
            let product = products::get(view, terms.product_id)?.filter(is_for_sale);
            let product = product.ok_or(Rejection::ItemProduct { item })?;
            ensure(product.price.currency == currency, Rejection::ItemCurrency { item })?;
            drafts.extend(Some(product).filter(|product| product.is_draft() || product.is_unlisted()));
        }
        ensure(terms.price.currency == currency, Rejection::ItemCurrency { item })?;
        let limit = *limits.entry(terms.product_id).or_insert(terms.product_limit);
        ensure(limit == terms.product_limit, Rejection::ItemLimit { item })?;
    }
    Ok(drafts)
}

/// Publishes the drafts that [`check`] found. It must not flush, since the shelf can still reject the command.
pub(super) fn publish(tx: &mut Tx, entry: &Entry, drop: &Drop, drafts: &[Product]) -> Result<(), FatalError> {
    for draft in drafts {
        products::publish(tx, entry, draft, drop.is_unlisted())?;
    }
    Ok(())
}

/// Gives a product the tax class that a command has given all its items, so that its next drop starts with that.
///
/// Emits `products::Edited`.
pub(super) fn remember_tax_classes(
    tx: &mut Tx,
    entry: &Entry,
    before: Option<&Drop>,
    drop: &Drop,
) -> Result<(), FatalError> {
    if !tx.has(Feature::Bills) || drop.main_drop_id.is_some() {
        return Ok(());
    }

    let former = before.map(Drop::tax_classes).unwrap_or_default();
    for (id, tax_class) in drop.tax_classes() {
        if former.get(&id) != Some(&tax_class)
            && let Some(product) = products::get(tx, id)?
            && product.tax_class != tax_class
            && !product.retired
        {
            products::store_correction(tx, entry, &product, Product { tax_class, ..product.clone() })?;
        }
    }
    Ok(())
}

/// The product that stands for a drop in a list with one entry for each drop: its cover, unless that is taken down or not
/// sold itself.
pub fn representative(drop: &Drop) -> ProductId {
    let shown = || drop.item_terms().iter().filter(|terms| !terms.is_taken_down()).map(|terms| terms.product_id);
    shown().find(|id| *id == drop.product_id).or_else(|| shown().next()).unwrap_or(drop.product_id)
}

#[cfg(test)]
mod tests;
