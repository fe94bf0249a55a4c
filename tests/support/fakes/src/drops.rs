//! Drops for tests that are about something else than a drop's defaults.

use serde_json::{Value, json};

/// Turns off each default that the request for a new drop does not name, so that one buyer with one card can do what a test
/// needs, and so that a test shows every option that it depends on.
pub fn without_defaults(mut drop: Value) -> Value {
    // Early access follows its main drop.
    if drop.get("main_drop_id").is_some() {
        return drop;
    }

    let off = [
        ("per_customer_limit", json!(0)),
        ("limit_per_card", json!(false)),
        ("low_stock_threshold", json!(0)),
        ("cart", json!(false)),
        ("use_defaults", json!(false)),
    ];
    for (name, value) in off {
        if drop.get(name).is_none() {
            drop[name] = value;
        }
    }
    drop
}
