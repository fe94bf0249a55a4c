//! Corrections of prices and quantities.

use livedrop_proto::rest::models::Product;

use super::{Expectation, Finding, Moment, Rule};
use crate::steps::{Manage, Step};
use crate::view::{DropView, RESPELLING};

pub const PRICE_CAN_BE_CORRECTED: Expectation =
    Expectation("A seller can correct the price of an item that nobody holds");
pub const ALL_OR_NOTHING: Expectation = Expectation("A new price is saved exactly if its request is accepted");
pub const EARLY_PRICE_FOLLOWS: Expectation = Expectation("A corrected price reaches early access that had the same");
pub const ORDER_KEEPS_PRICE: Expectation = Expectation("A paid order keeps its prices");
pub const STAYS_OFF_SALE: Expectation = Expectation("Only the seller puts an item of a timed edition back on sale");
pub const PRODUCT_FOLLOWS: Expectation = Expectation("A corrected price is also that of the product");

pub const RULES: &[Rule] =
    &[product_follows, price_is_corrected, early_price_follows, paid_orders_keep_prices, edition_stays_off_sale];

/// The price of an item's product or variant, unless that cannot be read.
pub fn of_product(moment: &Moment, drop: &DropView, sku: &str) -> Option<u64> {
    let product: Product = moment.site.find(drop.seller, &format!("/v1/products/{}", drop.product_of(sku)))?;
    let name = moment.after.good(drop.label, sku).variant;
    let variant = product.variants.iter().find(|variant| variant.name.split(RESPELLING).next() == name.as_deref());
    Some(variant.and_then(|variant| variant.price.as_ref()).unwrap_or(&product.price).amount)
}

fn product_follows(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Manage { drop: label, action: Manage::SaveTable { repriced: sku, .. } } = moment.step else { return };
    let drop = &moment.after.drops[label];
    if moment.act.refusal.is_some() || drop.family != drop.label || drop.is_unlisted() {
        return;
    }

    if let Some(cents) = of_product(moment, drop, sku).filter(|cents| *cents != drop.price_of(sku)) {
        findings.push(PRODUCT_FOLLOWS.broken_in(drop, format!("the product of the {sku} still costs {cents}")));
    }
}

fn price_is_corrected(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Manage { drop: label, action } = moment.step else { return };
    let (Manage::Reprice { sku } | Manage::RepriceHereOnly { sku } | Manage::SaveTable { repriced: sku, .. }) = action
    else {
        return;
    };
    let drop = &moment.before.drops[label];
    let has_changed = moment.after.drops[label].price_of(sku) != drop.price_of(sku);
    if has_changed != moment.act.refusal.is_none() {
        findings.push(ALL_OR_NOTHING.broken_in(drop, format!("the {sku} gets {:?}", moment.act.refusal)));
    }
    let Some(code) = &moment.act.refusal else { return };
    // A seller who cannot take payments cannot put a price on a free item.
    let is_restricted = moment.memory.restricted.contains(&drop.seller);
    if code == "seller_account_inactive" && is_restricted && drop.price_of(sku) == 0 {
        return;
    }
    let is_held = moment.before.family(drop).filter_map(|member| member.item(sku)).any(|item| item.held > 0);
    let is_only_price = matches!(action, Manage::Reprice { .. });
    if is_only_price && !is_held && drop.is_selling() && !drop.item_details.iter().any(|details| details.taken_down) {
        findings.push(PRICE_CAN_BE_CORRECTED.broken_in(drop, format!("the new price of the {sku} gets {code}")));
    }
}

fn early_price_follows(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Manage { drop: label, action } = moment.step else { return };
    let (Manage::Reprice { sku } | Manage::RepriceHereOnly { sku } | Manage::SaveTable { repriced: sku, .. }) = action
    else {
        return;
    };
    let main = &moment.before.drops[label];
    for early in moment.before.family(main).filter(|drop| main.early_drop_id.as_ref() == Some(&drop.id)) {
        let after = &moment.after.drops[&early.label];
        let was_same = early.item(sku).is_some() && early.price_of(sku) == main.price_of(sku);
        if was_same && !after.is_over() && after.price_of(sku) != moment.after.drops[label].price_of(sku) {
            findings.push(EARLY_PRICE_FOLLOWS.broken_in(after, format!("the {sku} costs {}", after.price_of(sku))));
        }
    }
}

fn paid_orders_keep_prices(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values() {
        for order in &drop.orders {
            let Some(earlier) = moment.before.order(&order.id).filter(|earlier| earlier.was_paid()) else { continue };
            let mut known = order.lines.iter().filter(|line| earlier.units_of(&line.sku) > 0);
            if known.any(|line| line.unit_price.amount != earlier.unit_cents(&line.sku)) {
                findings.push(ORDER_KEEPS_PRICE.broken_in(drop, format!("{order} has another price")));
            }
        }
    }
}

fn edition_stays_off_sale(moment: &Moment, findings: &mut Vec<Finding>) {
    for before in moment.before.drops.values().filter(|drop| drop.is_timed_edition()) {
        let is_of_seller = matches!(
            moment.step,
            Step::Manage { drop, action: Manage::SaveTable { .. } } if moment.before.drops[drop].family == before.family
        );
        let after = &moment.after.drops[&before.label];
        for item in before.items.iter().filter(|item| item.available == 0 && !is_of_seller) {
            if after.item(&item.sku).is_some_and(|item| item.available > 0) {
                findings.push(STAYS_OFF_SALE.broken_in(after, format!("the {} is on sale again", item.sku)));
            }
        }
    }
}
