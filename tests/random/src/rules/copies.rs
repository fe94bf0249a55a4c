//! A copy of a drop sells as its original did.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::{Expectation, Finding, Moment, Rule};
use crate::site::{seconds_of, seconds_of_text};
use crate::steps::Step;
use crate::view::DropView;

pub const COPY_KEEPS_TERMS: Expectation = Expectation("A copy of a drop has the terms of its original");
pub const COPY_KEEPS_CUTOFF: Expectation =
    Expectation("If orders closed before the pickup, they do in the studio's copy");

pub const RULES: &[Rule] = &[copy_keeps_terms];

fn copy_keeps_terms(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Manage { drop, action } = moment.step else { return };
    let Some(copy) = action.copy().and_then(|copy| moment.after.drops.get(&copy)) else { return };
    let original = &moment.before.drops[drop];
    let is_in_studio = action.is_copy_in_studio();
    let mut expected = terms(original);
    if is_in_studio && let Some(limit) = limit_by_stock(original, copy) {
        expected["limit"] = json!(limit);
    }
    let copied = terms(copy);
    if copied != expected {
        findings.push(COPY_KEEPS_TERMS.broken_in(copy, format!("the terms are {copied}, not {expected}")));
    }
    for sku in copy.skus().into_iter().filter(|sku| original.item(sku).is_some()) {
        if copy.product_of(sku) == original.product_of(sku) && copy.price_of(sku) != original.price_of(sku) {
            // The product's price may have been corrected since, or the original's was for that drop only.
            if super::prices::of_product(moment, copy, sku) == Some(copy.price_of(sku)) {
                continue;
            }
            let text = format!("the {sku} costs {}, not {}", copy.price_of(sku), original.price_of(sku));
            findings.push(COPY_KEEPS_TERMS.broken_in(copy, text));
        }
    }
    if is_in_studio && has_cutoff(original) && !has_cutoff(copy) {
        findings.push(COPY_KEEPS_CUTOFF.broken_in(copy, "orders are still taken when the pickup begins".to_owned()));
    }
}

fn terms(drop: &DropView) -> Value {
    json!({
        "cart": drop.has_cart(),
        "limit": drop.per_customer_limit,
        "protected": drop.protected,
        "hold": drop.hold_seconds,
        "shipping": drop.shipping_rates(),
        "pickup": drop.pickup.as_ref().map(|pickup| &pickup.place),
        "tax": drop.general_tax_percent(),
        "tax_added": drop.adds_tax(),
    })
}

/// A limit that is the planner's share of the stock follows the stock of the copy, unless it is one. An unlisted drop gets
/// no such share.
fn limit_by_stock(original: &DropView, copy: &DropView) -> Option<u64> {
    if original.is_unlisted() {
        return None;
    }

    let expects_rush = original.waiting_room.is_some() || original.draw.is_some() || original.protected == Some(true);
    if expects_rush && products(original).iter().any(|(units, limit)| *units > 1 && limit.is_none()) {
        return None;
    }
    let share = |drop: &DropView| {
        let one_of_each: u64 = products(drop).iter().map(|(_, limit)| u64::from(limit.unwrap_or(1))).sum();
        let units: u64 = drop.items.iter().map(|item| item.stock).sum();
        if expects_rush { (units / 10).min(one_of_each).clamp(1, 10) } else { (units / 4).clamp(2, 20).max(units / 10) }
    };
    let limit = u64::from(original.per_customer_limit);
    (limit > 1 && limit == share(original)).then(|| share(copy))
}

/// The units and the limit of each product that has units.
fn products(drop: &DropView) -> Vec<(u64, Option<u32>)> {
    let mut products = BTreeMap::new();
    for item in drop.items.iter().filter(|item| item.stock > 0) {
        let limit = drop.details(&item.sku).and_then(|details| details.product_limit);
        products.entry(drop.product_of(&item.sku)).or_insert((0, limit)).0 += item.stock;
    }
    products.into_values().collect()
}

fn has_cutoff(drop: &DropView) -> bool {
    let slot = drop.pickup.as_ref().and_then(|pickup| pickup.slots.first());
    slot.zip(drop.ends_at).is_some_and(|(slot, end)| seconds_of(end) < seconds_of_text(&slot.starts_at))
}
