//! Drops of one product at one price. The API stores their items as plain variants if they name no product.

use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::items::NewDropItem;

/// The items without their product, if they differ only in their skus and units.
pub fn plain(items: &[NewDropItem]) -> Option<Vec<NewDropItem>> {
    let first = items.first()?;
    let is_plain = |item: &NewDropItem| {
        let mut rest = item.clone();
        let has_same_product = rest.product_id.take() == first.product_id;
        let has_same_price = rest.price.take() == first.price;
        let is_named_by_sku = rest.variant.take().as_deref().unwrap_or(DEFAULT_SKU) == item.sku;
        rest.product_limit.take_if(|limit| *limit == 0);
        has_same_product && has_same_price && is_named_by_sku && !rest.has_terms()
    };
    if !items.iter().all(is_plain) {
        return None;
    }

    let mut plain = items.to_vec();
    for item in &mut plain {
        item.product_id = None;
    }
    Some(plain)
}

/// Whether two lists of [`plain`] items differ in more than their price, which is that of the drop.
pub fn differ_beyond_price(one: &[NewDropItem], other: &[NewDropItem]) -> bool {
    let without_price = |item: &NewDropItem| {
        let mut item = item.clone();
        item.price = None;
        item
    };
    !one.iter().map(without_price).eq(other.iter().map(without_price))
}
