//! The fields `sku` and `product_id`, with which lists, messages and refunds name an item.

use livedrop_domain::ProductId;
use livedrop_domain::selling::drops::SKU_MAX;
use livedrop_domain::selling::orders::ItemFilter;
use livedrop_translations::text;

use crate::validation::Validator;

/// `prefix` begins the pointers of the two fields.
pub fn parse(validator: &mut Validator, prefix: &str, sku: Option<&str>, product_id: Option<&str>) -> ItemFilter {
    let mut filter = ItemFilter::default();
    if let Some(sku) = sku {
        validator.length(sku, 1..=SKU_MAX, &format!("{prefix}sku"));
        filter.sku = Some(sku.to_owned());
    }
    if let Some(id) = product_id {
        let pointer = format!("{prefix}product_id");
        filter.product_id = validator.require(id.parse::<ProductId>().ok(), &pointer, text("sales-field-product"));
    }
    filter
}
