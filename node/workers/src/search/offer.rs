//! What a drop sells of one product.

use livedrop_domain::drops::{Drop, Item, ItemTerms, Stock};
use livedrop_domain::{Money, ProductId};

/// The terms of the items that stand for a product: its own, or all for a cover that is not sold itself.
fn terms_of(drop: &Drop, product: ProductId) -> impl Iterator<Item = (usize, &ItemTerms)> {
    let is_sold = drop.item_terms().iter().any(|terms| terms.product_id == product);
    let all = drop.item_terms().iter().enumerate();
    all.filter(move |(_, terms)| if is_sold { terms.product_id == product } else { !terms.is_taken_down() })
}

/// The items of a product, with their indices in the stock.
pub fn items_of<'a>(drop: &Drop, stock: &'a Stock, product: ProductId) -> Vec<(usize, &'a Item)> {
    if drop.item_terms().is_empty() {
        return stock.0.iter().enumerate().collect();
    }
    terms_of(drop, product).filter_map(|(index, _)| Some((index, stock.0.get(index)?))).collect()
}

/// The lowest price of a product in a drop.
pub(super) fn lowest_price(drop: &Drop, product: ProductId) -> Money {
    terms_of(drop, product).map(|(_, terms)| terms.price).min_by_key(|price| price.amount).unwrap_or(drop.unit_price)
}

/// The product that stands for a drop in a list with one entry for each drop: its cover, unless that is taken down or not
/// sold itself.
pub fn representative(drop: &Drop) -> ProductId {
    let shown = || drop.item_terms().iter().filter(|terms| !terms.is_taken_down()).map(|terms| terms.product_id);
    shown().find(|id| *id == drop.product_id).or_else(|| shown().next()).unwrap_or(drop.product_id)
}
