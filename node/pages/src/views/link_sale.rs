//! The link that a seller sends for an unlisted drop.

use livedrop_proto::rest::lines::LINES_MAX;
use livedrop_proto::rest::models::Drop;

use super::links;
use crate::drop_page::ORDER_MAX;
use crate::serving::request_context::RequestContext;

/// Whether a drop is unlisted, and one order can take all of it at once. The API can also make an unlisted drop for many
/// buyers, which is shared like any other.
pub fn is_one_order(drop: &Drop) -> bool {
    let has_turns = drop.draw.is_some() || drop.waiting_room.is_some() || drop.access.is_some();
    let has_limits = drop.per_customer_limit > 0 || drop.item_details.iter().any(|item| item.product_limit.is_some());
    let lines_max = if drop.has_cart() { LINES_MAX } else { 1 };

    drop.is_unlisted()
        && !has_turns
        && !has_limits
        && !drop.is_timed_edition()
        && drop.items.len() <= lines_max
        && drop.items.iter().all(|item| item.stock <= u64::from(ORDER_MAX))
}

pub fn checkout_path(drop_id: &str) -> String {
    format!("/drops/{drop_id}/checkout")
}

/// The URL by which any drop is shared.
pub async fn url_to_share(context: &RequestContext, drop: &Drop) -> String {
    if is_one_order(drop) {
        return format!("{}{}", context.branding().public_url(), checkout_path(&drop.id));
    }
    links::url(context, &drop.id).await
}
