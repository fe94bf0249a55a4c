//! Drops of one product at one price. Their items are plain variants, which every client knows.

use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::items::NewDropItem;

/// The items with nothing but their skus and units, if the drop's product and price say the rest.
pub fn plain(items: &[NewDropItem]) -> Option<Vec<NewDropItem>> {
    let first = items.first()?;
    let stripped = |item: &NewDropItem| {
        let mut rest = item.clone();
        let has_same_product = rest.product_id.take() == first.product_id;
        let has_same_price = rest.price.take() == first.price;
        let is_named_by_sku = rest.variant.take().as_deref().unwrap_or(DEFAULT_SKU) == item.sku;
        (has_same_product && has_same_price && is_named_by_sku && !rest.has_terms()).then_some(rest)
    };
    items.iter().map(stripped).collect()
}
