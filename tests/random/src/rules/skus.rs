//! The sellers' own SKUs, in orders and sales.

use super::{Expectation, Finding, Moment, Rule};
use crate::view::Good;

pub const LINE_KEEPS_ITS_SKU: Expectation = Expectation("A line has the SKU that its product had when it was sold");

pub const RULES: &[Rule] = &[line_keeps_its_sku];

fn line_keeps_its_sku(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values() {
        for order in &drop.orders {
            let sale = moment.after.sales.get(&drop.seller).into_iter().flatten().find(|sale| sale.id == order.id);
            let earlier_lines = moment.before.order(&order.id).map_or(&[][..], |earlier| &earlier.lines[..]);

            for line in &order.lines {
                let expected = match earlier_lines.iter().find(|earlier| earlier.sku == line.sku) {
                    Some(earlier) => earlier.product_sku.as_deref(),
                    None => present_sku(moment, &moment.after.good(drop.label, &line.sku)),
                };
                let in_sale = sale.and_then(|sale| sale.lines.iter().find(|sold| sold.sku == line.sku));

                for shown in [line].into_iter().chain(in_sale).map(|line| line.product_sku.as_deref()) {
                    if shown != expected {
                        let text = format!("the {} of {order} has the SKU {shown:?}, not {expected:?}", line.sku);
                        findings.push(LINE_KEEPS_ITS_SKU.broken_in(drop, text).for_order(&order.id));
                    }
                }
            }
        }
    }
}

/// That of the variant, or else of its product.
fn present_sku(moment: &Moment, good: &Good) -> Option<&'static str> {
    let skus = &moment.memory.skus;
    skus.get(good).or_else(|| skus.get(&Good { variant: None, ..good.clone() })).map(|own| own.sku)
}
