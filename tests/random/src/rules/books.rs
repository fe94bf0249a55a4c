//! Orders, receipts, exports, earnings and the gateway's books agree.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::rest::earnings::Earnings;
use livedrop_proto::rest::models::Receipt;
use livedrop_proto::rest::payments::{Movement, MovementKind};
use livedrop_proto::rest::sales::{Sale, SalesSummary};
use serde_json::json;

use super::{Expectation, Finding, Moment, Rule};
use crate::bill::destination;
use crate::people::Person;
use crate::site::Row;
use crate::view::{View, YEAR, price_in};

pub const EXCLUSIONS_HOLD: Expectation = Expectation("No order goes to a place that its drop does not ship to");
pub const SUMS_AGREE: Expectation =
    Expectation("Sales, their summary, their export and the earnings have the same sums");
pub const RECEIPT_AGREES: Expectation = Expectation("A receipt agrees with the seller's books");
pub const EXPORT_HAS_LINES: Expectation = Expectation("The export has a row for each line");
pub const EXPORT_HAS_LINE_AMOUNTS: Expectation = Expectation("A column of the export has what each line sold for");
pub const EXPORT_HAS_DISCOUNT: Expectation = Expectation("The export has the code, and what it takes off each line");
pub const GATEWAY_AGREES: Expectation = Expectation("The gateway has kept what the books say, and nothing else");

pub const RULES: &[Rule] = &[exclusions_hold, sums_agree, receipts_agree, gateway_agrees];

/// The sums that sales, summaries, exports and earnings have under the same names.
const SUMS: [&str; 7] = ["sales", "shipping", "refunds", "disputes", "fee", "net", "tax"];

fn exclusions_hold(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values() {
        let chosen_by_buyers = drop.orders.iter().filter(|order| !moment.memory.moved.contains(&order.id));
        for order in chosen_by_buyers.filter(|order| destination(drop, order).is_some_and(|to| to.not_shipped)) {
            findings.push(EXCLUSIONS_HOLD.broken_in(drop, format!("{order} goes to {:?}", order.shipping_region)));
        }
    }
}

fn sums_agree(moment: &Moment, findings: &mut Vec<Finding>) {
    for (seller, sales) in moment.changed_sales() {
        let earnings: Earnings = moment.site.get(seller, &format!("/v1/me/earnings?year={YEAR}"));
        let summary: SalesSummary = moment.site.get(seller, "/v1/me/sales/summary");
        let export = moment.site.table(seller, "/v1/me/sales.csv");
        // Test money and the real money of outside payments have a total each.
        let earned: Vec<_> = earnings.totals.iter().map(|totals| json!(totals)).collect();
        let summed: Vec<_> = summary.periods.iter().map(|period| json!(period.totals)).collect();
        let of_sales: Vec<_> = sales.iter().map(|sale| json!(sale.totals)).collect();
        for name in SUMS {
            let sum =
                |all: &[serde_json::Value]| -> i64 { all.iter().filter_map(|totals| totals[name].as_i64()).sum() };
            let sold = sum(&of_sales);
            let exported: i64 = export.iter().filter_map(|row| cents(&row[name])).sum();
            let others = [exported, sum(&earned), sum(&summed)];
            if others != [sold; 3] {
                let text =
                    format!("The sales of {seller} have {name} of {sold}; export, earnings and summary {others:?}");
                findings.push(SUMS_AGREE.broken(text));
            }
        }
        for sale in sales {
            check_rows(moment, sale, &export, findings);
        }
    }
}

fn check_rows(moment: &Moment, sale: &Sale, export: &[Row], findings: &mut Vec<Finding>) {
    let name = moment.name_of(&sale.id);
    let rows: Vec<&Row> = export.iter().filter(|row| row["id"] == sale.id).collect();
    let exported = rows.iter().map(|row| format!("{} {}", row["quantity"], row["sku"]));
    if !exported.eq(sale.lines.iter().map(|line| format!("{} {}", line.quantity, line.sku))) {
        return findings.push(EXPORT_HAS_LINES.broken(format!("{name} has other lines than its rows")));
    }
    let word = sale.discount.as_ref().map_or("", |discount| &discount.code);
    for (row, line) in rows.iter().zip(&sale.lines) {
        let discount = line.amount().amount - price_in(line, line.quantity);
        if row["discount_code"] != word || cents(&row["line_discount"]) != Some(discount as i64) {
            findings.push(EXPORT_HAS_DISCOUNT.broken(format!("{name} has {row:?}")));
        }
    }
    let amounts: Vec<Option<i64>> = sale.lines.iter().map(|line| Some(line.amount().amount as i64)).collect();
    let has_amounts = |column: &String| rows.iter().map(|row| cents(&row[column])).eq(amounts.iter().copied());
    if !rows[0].keys().any(has_amounts) {
        let text = format!("No column has the amounts of the lines of {name}");
        findings.push(EXPORT_HAS_LINE_AMOUNTS.broken(text).for_order(&sale.id));
    }
}

/// Reads a cell such as `12.50`.
fn cents(cell: &str) -> Option<i64> {
    cell.contains('.').then(|| cell.replace('.', "").parse().ok())?
}

fn receipts_agree(moment: &Moment, findings: &mut Vec<Finding>) {
    for (seller, sales) in moment.changed_sales() {
        for sale in sales.iter().filter(|sale| moment.before.sale(&sale.id) != Some(sale)) {
            let receipt: Receipt = moment.site.get(seller, &format!("/v1/orders/{}/receipt", sale.id));
            let lines: u64 = receipt.lines.iter().map(|line| price_in(line, line.quantity)).sum();
            let postage = receipt.postage.map_or(0, |postage| postage.amount);
            let tax = receipt.tax.map_or(0, |tax| tax.amount);
            // The books have added tax in their sales and their shipping.
            let added = receipt.added_tax.as_ref().map_or(0, |tax| tax.amount.amount);
            let shipping_parts =
                receipt.bill.iter().filter(|bill| bill.tax_added).flat_map(|bill| &bill.shipping_parts);
            let on_postage: u64 = shipping_parts.map(|part| part.tax.amount).sum();
            let charged = lines + added + postage;

            // The receipt stays as it was paid, while a correction can move money between items and shipping.
            let is_corrected = moment.after.entries_of(&sale.id).iter().any(|entry| entry.kind == "correction");
            let postage = if is_corrected { sale.totals.shipping as u64 } else { postage + on_postage };
            let lines = charged - postage;
            let printed =
                [lines, postage, receipt.amount.amount, receipt.refunded.amount, tax].map(|cents| cents as i64);
            let totals = &sale.totals;
            let booked = [
                totals.sales,
                totals.shipping,
                sale.amount.amount as i64,
                totals.refunds + totals.disputes,
                totals.tax,
            ];
            if printed != booked {
                let name = moment.name_of(&sale.id);
                let text = format!("{name} has lines, shipping, total, refunds and tax of {printed:?}, not {booked:?}");
                findings.push(RECEIPT_AGREES.broken(text));
            }
        }
    }
}

fn gateway_agrees(moment: &Moment, findings: &mut Vec<Finding>) {
    let paid_orders = |view: &View| view.orders().filter(|order| order.was_paid()).count();
    let has_changed =
        moment.before.sales != moment.after.sales || paid_orders(moment.before) != paid_orders(moment.after);
    if has_changed && !moment.memory.is_gateway_stalled {
        compare_with_gateway(moment, findings);
    }
}

pub(super) fn compare_with_gateway(moment: &Moment, findings: &mut Vec<Finding>) {
    let mut kept: BTreeMap<String, i64> = BTreeMap::new();
    for movement in moment.site.list::<Movement>(Person::Operator, "/v1/admin/payments/ledger") {
        let sign = if movement.kind == MovementKind::Charge { 1 } else { -1 };
        *kept.entry(movement.order_id).or_default() += sign * movement.amount.amount as i64;
    }
    let order_ids: BTreeSet<&String> = kept.keys().chain(moment.after.orders().map(|order| &order.id)).collect();
    for order_id in order_ids {
        let charged =
            if moment.memory.paid_outside.contains_key(order_id) { None } else { moment.after.sale(order_id) };
        let booked = charged.map_or(0, |sale| sale.amount.amount as i64 - sale.totals.refunds);
        let kept = kept.get(order_id).copied().unwrap_or_default();
        if kept != booked {
            let text = format!("{} has {booked} in the books, and {kept} at the gateway", moment.name_of(order_id));
            findings.push(GATEWAY_AGREES.broken(text));
        }
    }
}
