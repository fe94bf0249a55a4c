//! The items that cost more than a line of an order. They cannot be swapped, so the buyer pays the difference by link.

use livedrop_proto::rest::Money;
use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::shelf::Shelves;

use super::item::item_name;
use crate::render::format;
use crate::studio::link_sale;
use crate::text;

pub struct DearerItem {
    pub sku: String,
    pub name: String,
    pub difference: String,
    /// The form *Sell by link*, filled in.
    pub url: String,
}

/// Those that the seller still has. Other sizes of the same product come first.
pub fn items(drop: &Drop, shelves: &Shelves, line: &OrderLine) -> Vec<DearerItem> {
    let mut dearer: Vec<_> = drop.item_details.iter().collect();
    dearer.retain(|item| item.sku != line.sku && !item.taken_down && item.price.amount > line.unit_price.amount);
    dearer.sort_by_key(|item| item.product_id != line.product_id);

    let mut items = Vec::new();
    for item in dearer {
        let name = item_name(drop, &item.sku);
        let difference = Money { amount: item.price.amount - line.unit_price.amount, ..item.price.clone() };
        let count = shelves.of_item(&item.sku).filter(|count| count.on_shelf > 0 || !count.free_in_drops.is_empty());

        let url = if let Some(count) = count {
            link_sale::url_for_difference(&item.product_id, count.variant.as_deref(), &difference)
        } else if drop.is_timed_edition() {
            let name = text("link-sale-difference-name").with("item", name.as_str()).to_string();
            link_sale::url_for_named_difference(&name, &difference)
        } else {
            continue;
        };
        items.push(DearerItem { sku: item.sku.clone(), name, difference: format::money(&difference), url });
    }
    items
}
