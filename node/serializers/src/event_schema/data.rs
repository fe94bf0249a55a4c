//! The JSON data of events.

use livedrop_domain::notifying::notifications;
use livedrop_domain::selling::{draws, drops, orders, waitlist};
use livedrop_domain::{Event, Timestamp};
use livedrop_proto::input::format_day;
use serde_json::{Map, Value, json};

use super::{Audience, audience, id, kind, order_event_parts};
use crate::format::{draw_failure, hex, money, time as rfc3339};

/// The complete event: id, type, time, audience and its [`fields`]. The type is null for an event without a public
/// name.
pub fn data(position: (u64, u32), at: Timestamp, event: &Event) -> Value {
    let mut object = Map::new();
    object.insert("id".into(), id(position).into());
    object.insert("type".into(), kind(event).into());
    object.insert("occurred_at".into(), rfc3339(at).to_string().into());

    match audience(event) {
        Some(Audience::Drop { creator_id, .. }) => object.insert("creator_id".into(), creator_id.to_string().into()),
        Some(Audience::Account(account_id)) => object.insert("account_id".into(), account_id.to_string().into()),
        Some(Audience::Followers(_)) | None => None,
    };

    object.extend(fields(event));
    Value::Object(object)
}

/// The fields of an event itself: its drop or order, and what is specific to its type. A long list of items is cut.
pub fn fields(event: &Event) -> Map<String, Value> {
    fields_with_items(event, drops::EVENT_ITEMS_MAX)
}

/// As [`fields`], with all items of the event.
pub fn complete_fields(event: &Event) -> Map<String, Value> {
    fields_with_items(event, drops::ITEMS_MAX)
}

fn fields_with_items(event: &Event, items_max: usize) -> Map<String, Value> {
    let fields = match event {
        Event::Drops(event) => drop_fields(event, items_max),
        Event::Orders(event) => {
            let (summary, _) = order_event_parts(event);
            let mut fields = json!({
                "order_id": summary.order_id.to_string(),
                "drop_id": summary.drop_id.to_string(),
                "quantity": summary.quantity,
            });
            add_refund(&mut fields, event);
            fields
        }
        Event::Waitlist(waitlist::Event::Offered { drop_id, order_id, quantity, expires_at, .. }) => json!({
            "order_id": order_id.to_string(),
            "drop_id": drop_id.to_string(),
            "quantity": quantity,
            "expires_at": rfc3339(*expires_at),
        }),
        Event::Draws(event) => draw_fields(event),
        Event::Notifications(
            notifications::Event::MessageToFollowers { message_id, creator_id }
            | notifications::Event::MessageToBuyer { message_id, creator_id, .. },
        ) => json!({ "message_id": message_id.to_string(), "creator_id": creator_id.to_string() }),
        _ => Value::Null,
    };

    match fields {
        Value::Object(fields) => fields,
        _ => Map::new(),
    }
}

/// Adds the amount and the units of a partial refund.
pub fn add_refund(fields: &mut Value, event: &orders::Event) {
    let orders::Event::PartiallyRefunded { amount, units, .. } = event else { return };
    fields["amount"] = json!(money(*amount));
    if let Some(units) = units {
        fields["units"] = json!(units);
    }
}

fn drop_fields(event: &drops::Event, items_max: usize) -> Value {
    use drops::Event::*;
    match event {
        Scheduled { drop_id, starts_at, .. } => {
            json!({ "drop_id": drop_id.to_string(), "starts_at": rfc3339(*starts_at) })
        }
        Edited { drop_id, starts_at, ends_at, per_customer_limit, hold_ms, items, draw_at, .. } => {
            // The event only has what was changed.
            let mut fields = Map::new();
            fields.insert("drop_id".into(), drop_id.to_string().into());
            if let Some(at) = *starts_at {
                fields.insert("starts_at".into(), rfc3339(at).to_string().into());
            }
            if let Some(at) = *ends_at {
                fields.insert("ends_at".into(), rfc3339(at).to_string().into());
            }
            if let Some(at) = *draw_at {
                fields.insert("draw_at".into(), rfc3339(at).to_string().into());
            }
            if let Some(limit) = *per_customer_limit {
                fields.insert("per_customer_limit".into(), limit.into());
            }
            if let Some(ms) = *hold_ms {
                fields.insert("hold_seconds".into(), (ms / 1_000).into());
            }
            if let Some(items) = items {
                fields.insert("items".into(), available_units(items, items_max));
            }
            Value::Object(fields)
        }
        Delayed { drop_id, ships_by, reason, .. } => {
            json!({ "drop_id": drop_id.to_string(), "ships_by": format_day(*ships_by), "reason": reason })
        }
        LowStock { drop_id, available, .. } => json!({ "drop_id": drop_id.to_string(), "available": available }),
        Restocked { drop_id, items, .. } => {
            json!({ "drop_id": drop_id.to_string(), "items": available_units(items, items_max) })
        }
        Live { drop_id, .. }
        | SoldOut { drop_id, .. }
        | Paused { drop_id, .. }
        | Ended { drop_id, .. }
        | Cancelled { drop_id, .. } => json!({ "drop_id": drop_id.to_string() }),
    }
}

fn draw_fields(event: &draws::Event) -> Value {
    use draws::Event::*;
    match event {
        Closed { drop_id, entrants, left_out, root, round, round_at, .. } => json!({
            "drop_id": drop_id.to_string(),
            "entrants": entrants,
            "left_out": left_out,
            "root": hex(root),
            "round": round,
            "round_at": rfc3339(*round_at),
        }),
        Drawn { drop_id, randomness, .. } => {
            json!({ "drop_id": drop_id.to_string(), "randomness": hex(randomness) })
        }
        Failed { drop_id, stage, .. } => json!({ "drop_id": drop_id.to_string(), "reason": draw_failure(*stage) }),
    }
}

fn available_units(items: &[drops::Item], items_max: usize) -> Value {
    items.iter().take(items_max).map(|item| json!({ "sku": item.sku, "available": item.available })).collect()
}

#[cfg(test)]
mod tests {
    use livedrop_domain::{AccountId, Currency, DropId, Money, OrderId};

    use super::*;

    const AT: Timestamp = Timestamp(1_795_000_000_000);

    #[test]
    fn a_drop_event_names_its_creator() {
        let (drop_id, creator_id) = (DropId::from_u128(1), AccountId::from_u128(2));
        let event = drops::Event::LowStock { drop_id, creator_id, available: 3 }.into();
        let expected = json!({
            "id": "7-1", "type": "drop.low_stock", "occurred_at": "2026-11-18T11:06:40.000Z",
            "drop_id": drop_id.to_string(), "creator_id": creator_id.to_string(), "available": 3,
        });
        assert_eq!(data((7, 1), AT, &event), expected);
    }

    #[test]
    fn a_drop_event_names_what_was_changed() {
        let (drop_id, creator_id) = (DropId::from_u128(1), AccountId::from_u128(2));
        let item = drops::Item { sku: "L".into(), stock: 4, available: 3, held: 1, sold: 0 };
        let edited = drops::Event::Edited {
            drop_id,
            creator_id,
            starts_at: None,
            ends_at: Some(AT),
            per_customer_limit: None,
            hold_ms: Some(900_000),
            draw_at: None,
            items: Some(vec![item]),
        };
        let expected = json!({
            "drop_id": drop_id.to_string(), "ends_at": "2026-11-18T11:06:40.000Z", "hold_seconds": 900,
            "items": [{ "sku": "L", "available": 3 }],
        });
        assert_eq!(Value::Object(fields(&edited.into())), expected);
        let delayed = drops::Event::Delayed { drop_id, creator_id, ships_by: 20_891, reason: "It broke.".into() };
        let expected = json!({ "drop_id": drop_id.to_string(), "ships_by": "2027-03-14", "reason": "It broke." });
        assert_eq!(Value::Object(fields(&delayed.into())), expected);
    }

    #[test]
    fn a_draw_event_has_what_is_needed_to_check_it() {
        let (drop_id, creator_id) = (DropId::from_u128(1), AccountId::from_u128(2));
        let (root, randomness, stage) = ([0xab; 32], [1; 32], draws::Stage::NoBeacon);
        let closed =
            draws::Event::Closed { drop_id, creator_id, entrants: 212, left_out: 3, root, round: 42, round_at: AT };
        let of = |event: draws::Event| Value::Object(fields(&event.into()));
        let expected = json!({
            "drop_id": drop_id.to_string(), "entrants": 212, "left_out": 3, "root": "ab".repeat(32), "round": 42,
            "round_at": "2026-11-18T11:06:40.000Z",
        });
        assert_eq!(of(closed), expected);
        let expected = json!({ "drop_id": drop_id.to_string(), "randomness": "01".repeat(32) });
        assert_eq!(of(draws::Event::Drawn { drop_id, creator_id, randomness }), expected);
        let expected = json!({ "drop_id": drop_id.to_string(), "reason": "no_beacon" });
        assert_eq!(of(draws::Event::Failed { drop_id, creator_id, stage }), expected);
    }

    #[test]
    fn an_order_event_names_its_buyer() {
        let (order_id, drop_id, buyer_id) = (OrderId::from_u128(1), DropId::from_u128(2), AccountId::from_u128(3));
        let summary = orders::OrderSummary { order_id, drop_id, buyer_id, quantity: 2 };
        let expected = json!({
            "id": "7-0", "type": "order.expired", "occurred_at": "2026-11-18T11:06:40.000Z",
            "order_id": order_id.to_string(), "drop_id": drop_id.to_string(), "account_id": buyer_id.to_string(),
            "quantity": 2,
        });
        assert_eq!(data((7, 0), AT, &orders::Event::Expired(summary).into()), expected);
    }

    #[test]
    fn a_partial_refund_names_its_amount_and_units() {
        let (order_id, drop_id, buyer_id) = (OrderId::from_u128(1), DropId::from_u128(2), AccountId::from_u128(3));
        let amount = Money { amount: 4_999, currency: Currency::EUR };
        for units in [None, Some(1)] {
            let order = orders::OrderSummary { order_id, drop_id, buyer_id, quantity: 2 };
            let fields = fields(&orders::Event::PartiallyRefunded { order, amount, units }.into());
            assert_eq!(fields["amount"], json!({ "amount": 4_999, "currency": "EUR" }));
            assert_eq!((fields["quantity"].as_u64(), fields.get("units")), (Some(2), units.map(Value::from).as_ref()));
        }
    }
}
