//! What a payment is for, in its metadata (<https://docs.stripe.com/api/metadata>).

use livedrop_domain::{DropId, OrderId};
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::order_reference::order_reference;

use super::parse::metadata_text;
use super::types::PaymentIntent;
use crate::gateway::Goods;

/// Stripe refuses longer values, in characters.
const VALUE_MAX: usize = 500;

pub(super) fn metadata(order_id: OrderId, goods: &Goods) -> [(&'static str, String); 3] {
    let Goods { drop_id, product, sku, quantity } = goods;
    let variant = if sku == DEFAULT_SKU { String::new() } else { format!(" ({sku})") };
    [
        ("metadata[order_reference]", order_reference(&order_id.to_string())),
        ("metadata[drop_id]", drop_id.to_string()),
        ("metadata[items]", printable(&format!("{quantity} × {product}{variant}"))),
    ]
}

pub(super) fn drop_id(intent: &PaymentIntent) -> Option<DropId> {
    metadata_text(intent.metadata.as_ref(), "drop_id")?.parse().ok()
}

/// Creators can edit it on their own accounts, and operators read it in a terminal.
pub(super) fn items(intent: &PaymentIntent) -> Option<String> {
    metadata_text(intent.metadata.as_ref(), "items").map(printable)
}

fn printable(text: &str) -> String {
    text.chars().filter(|letter| !letter.is_control()).take(VALUE_MAX).collect()
}
