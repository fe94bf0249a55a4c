//! What a payment is for, in its metadata (<https://docs.stripe.com/api/metadata>).

use livedrop_domain::{DropId, OrderId};
use livedrop_proto::rest::order_reference::order_reference;

use super::parse::metadata_text;
use super::types::PaymentIntent;
use crate::gateway::Goods;

/// Stripe refuses longer values, in characters.
const VALUE_MAX: usize = 500;
const SEPARATOR: &str = "; ";

macro_rules! keys {
    ($($name:literal)+) => { &[$(($name, concat!("metadata[", $name, "]"))),+] };
}

/// The values that list the lines, by their names in a response and in a request.
const ITEM_KEYS: &[(&str, &str)] =
    keys!("items" "items_2" "items_3" "items_4" "items_5" "items_6" "items_7" "items_8" "items_9" "items_10");

pub(super) fn metadata(order_id: OrderId, goods: &Goods) -> Vec<(&'static str, String)> {
    let order = [
        ("metadata[order_reference]", order_reference(&order_id.to_string())),
        ("metadata[drop_id]", goods.drop_id.to_string()),
    ];
    order.into_iter().chain(ITEM_KEYS.iter().map(|(_, field)| *field).zip(item_values(&goods.lines))).collect()
}

/// Whole lines in as few values as possible. If they do not all fit, the last value counts the missing ones.
fn item_values(lines: &[(u32, String)]) -> Vec<String> {
    let mut values: Vec<String> = Vec::new();
    for (index, (quantity, name)) in lines.iter().enumerate() {
        let line = printable(&format!("{quantity} × {name}"));
        let fits = |last: &&mut String| last.chars().count() + SEPARATOR.len() + line.chars().count() <= VALUE_MAX;
        if let Some(last) = values.last_mut().filter(fits) {
            last.extend([SEPARATOR, line.as_str()]);
        } else if values.len() + 1 < ITEM_KEYS.len() {
            values.push(line);
        } else {
            values.push(format!("{} more lines", lines.len() - index));
            break;
        }
    }
    values
}

pub(super) fn drop_id(intent: &PaymentIntent) -> Option<DropId> {
    metadata_text(intent.metadata.as_ref(), "drop_id")?.parse().ok()
}

/// Creators can edit it on their own accounts, and operators read it in a terminal.
pub(super) fn items(intent: &PaymentIntent) -> Option<String> {
    let values = ITEM_KEYS.iter().map_while(|(name, _)| metadata_text(intent.metadata.as_ref(), name));
    Some(values.map(printable).collect::<Vec<_>>().join(SEPARATOR)).filter(|items| !items.is_empty())
}

fn printable(text: &str) -> String {
    text.chars().filter(|letter| !letter.is_control()).take(VALUE_MAX).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_cart_continues_in_further_values_and_says_what_is_missing() {
        assert_eq!(item_values(&[(2, "Mug (blue)".to_owned()), (1, "Vase".to_owned())]), ["2 × Mug (blue); 1 × Vase"]);
        let values = item_values(&vec![(1, "ä".repeat(200)); 20]);
        assert!(values.iter().all(|value| value.chars().count() <= VALUE_MAX));
        assert_eq!((values.len(), values[9].as_str()), (10, "2 more lines"));
    }
}
