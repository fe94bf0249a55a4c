//! What a payment is for, in its metadata (<https://docs.stripe.com/api/metadata>).

use livedrop_domain::{DropId, OrderId};
use livedrop_proto::rest::order_reference::order_reference;

use super::parse::metadata_text;
use super::types::PaymentIntent;
use crate::gateway::Goods;

/// Stripe refuses longer values, in characters.
const VALUE_MAX: usize = 500;
const SEPARATOR: &str = "; ";
/// Three lines of this many characters fit into a value, and so all lines of an order into [`ITEM_KEYS`].
const SHORT_LINE_MAX: usize = (VALUE_MAX - 2 * SEPARATOR.len()) / 3;

macro_rules! keys {
    ($($name:literal)+) => { &[$(($name, concat!("metadata[", $name, "]"))),+] };
}

/// The values that list the lines, by their names in a response and in a request. Stripe allows 50 keys in all.
const ITEM_KEYS: &[(&str, &str)] = keys!(
    "items" "items_2" "items_3" "items_4" "items_5" "items_6" "items_7" "items_8" "items_9" "items_10"
    "items_11" "items_12" "items_13" "items_14" "items_15" "items_16" "items_17" "items_18" "items_19" "items_20"
    "items_21" "items_22" "items_23" "items_24" "items_25" "items_26" "items_27" "items_28" "items_29" "items_30"
    "items_31" "items_32" "items_33" "items_34" "items_35" "items_36" "items_37" "items_38" "items_39" "items_40"
);

pub(super) fn metadata(order_id: OrderId, goods: &Goods) -> Vec<(&'static str, String)> {
    let order = [
        ("metadata[order_reference]", order_reference(&order_id.to_string())),
        ("metadata[drop_id]", goods.drop_id.to_string()),
    ];
    order.into_iter().chain(ITEM_KEYS.iter().map(|(_, field)| *field).zip(item_values(&goods.lines))).collect()
}

/// What sets the idempotency key of a payment with these goods apart. Stripe may know the shorter key with other
/// parameters if the lines take more than nine values.
pub(super) fn key_suffix(goods: &Goods) -> &'static str {
    if item_values(&goods.lines).len() <= 9 { "goods" } else { "all_goods" }
}

/// All lines in as few values as possible. Long names are shortened only if the lines do not fit otherwise.
fn item_values(lines: &[(u32, String)]) -> Vec<String> {
    let lines = lines.iter().map(|(quantity, name)| printable(&format!("{quantity} × {name}")));
    let values = pack(lines.clone());
    if values.len() <= ITEM_KEYS.len() { values } else { pack(lines.map(shorten)) }
}

fn pack(lines: impl Iterator<Item = String>) -> Vec<String> {
    let mut values: Vec<String> = Vec::new();
    for line in lines {
        let fits = |last: &&mut String| last.chars().count() + SEPARATOR.len() + line.chars().count() <= VALUE_MAX;
        match values.last_mut().filter(fits) {
            Some(last) => last.extend([SEPARATOR, line.as_str()]),
            None => values.push(line),
        }
    }
    values
}

/// Leaves out the middle of a long line, because its end names the variant.
fn shorten(line: String) -> String {
    let length = line.chars().count();
    if length <= SHORT_LINE_MAX {
        return line;
    }
    let kept = (SHORT_LINE_MAX - 1) / 2;
    line.chars().take(kept).chain(['…']).chain(line.chars().skip(length - kept)).collect()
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
    use livedrop_domain::selling::orders::LINES_MAX;

    use super::*;

    #[test]
    fn a_long_cart_continues_in_further_values() {
        assert_eq!(item_values(&[(2, "Mug (blue)".to_owned()), (1, "Vase".to_owned())]), ["2 × Mug (blue); 1 × Vase"]);
        let name = "ä".repeat(100);
        let values = item_values(&vec![(1, name.clone()); LINES_MAX]);
        assert_eq!(values.join(SEPARATOR), vec![format!("1 × {name}"); LINES_MAX].join(SEPARATOR));
    }

    #[test]
    fn the_largest_cart_keeps_the_quantity_and_variant_of_each_line() {
        let variant = |number: usize| format!("({number:064})");
        let lines: Vec<_> =
            (0..LINES_MAX).map(|number| (10, format!("{} {}", "ä".repeat(200), variant(number)))).collect();
        let values = item_values(&lines);
        assert!(values.len() <= ITEM_KEYS.len() && values.iter().all(|value| value.chars().count() <= VALUE_MAX));
        let listed: Vec<&str> = values.iter().flat_map(|value| value.split(SEPARATOR)).collect();
        assert_eq!(listed.len(), LINES_MAX);
        for (number, line) in listed.into_iter().enumerate() {
            assert!(line.starts_with("10 × ää") && line.ends_with(&variant(number)), "{line}");
        }
    }

    #[test]
    fn only_a_cart_that_earlier_versions_cut_gets_another_idempotency_key() {
        let goods = |count| Goods { drop_id: DropId::from_u128(1), lines: vec![(1, "ä".repeat(200)); count] };
        assert_eq!(key_suffix(&goods(18)), "goods");
        assert_eq!(key_suffix(&goods(19)), "all_goods");
    }
}
