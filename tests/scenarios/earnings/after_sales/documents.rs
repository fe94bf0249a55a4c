//! Compares the receipts and the exports of orders with the scenario's own account of each order.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use livedrop_harness::workload::shop::Shop;

use super::super::Creator;
use super::super::books::Totals;
use super::super::statements::{check_sums, csv_rows, read, sum};
use super::order::{Order, Step};

/// What a document says of a line.
#[derive(Debug, PartialEq, Eq)]
struct ShownLine {
    quantity: u64,
    unit_price: u64,
    refunded_units: u64,
}

fn expected_lines(order: &Order) -> BTreeMap<&str, ShownLine> {
    let lines = order.lines.iter().map(|line| {
        let shown = ShownLine { quantity: line.quantity(), unit_price: line.item.price, refunded_units: line.given_up };
        (line.item.sku, shown)
    });
    lines.collect()
}

pub(super) async fn check_receipts(shop: &Shop, sold: &[&Order]) -> Result<()> {
    for order in sold {
        let placed = &order.placed;
        let path = format!("/v1/orders/{}/receipt", placed.order_id);
        let receipt = read(shop, &shop.buyers[placed.buyer], &path).await?;
        let names = ["amount", "postage", "refunded", "tax"];
        let amounts = names.map(|name| receipt[name]["amount"].as_u64().unwrap_or(0));
        let tax = placed.tax_in(placed.amount - placed.refunded);
        let expected = [placed.amount, order.postage.unwrap_or(0), placed.refunded, tax];
        ensure!(amounts == expected, "{names:?} are {expected:?} in {order:?}: {receipt}");
        let added_tax = receipt["added_tax"]["amount"]["amount"].as_u64().unwrap_or(0);
        ensure!(added_tax == placed.added_tax(), "the added tax is wrong in {order:?}: {receipt}");

        let mut shown = BTreeMap::new();
        for line in receipt["lines"].as_array().context("a receipt has lines")? {
            let values = ShownLine {
                quantity: line["quantity"].as_u64().unwrap_or(0),
                unit_price: line["unit_price"]["amount"].as_u64().unwrap_or(0),
                refunded_units: line["refunded_units"].as_u64().unwrap_or(0),
            };
            shown.insert(line["sku"].as_str().context("a line has a sku")?, values);
        }
        ensure!(shown == expected_lines(order), "the lines are those of {order:?}: {receipt}");
    }
    Ok(())
}

/// Both exports have a row for each line, and their columns add up to the orders and to the earnings.
pub(super) async fn check_exports(creator: &Creator, sold: &[&Order], totals: &Totals) -> Result<()> {
    let Creator { shop, listings, .. } = creator;
    for path in ["/v1/me/sales.csv".to_owned(), format!("/v1/drops/{}/orders.csv", listings[0].drop_id)] {
        let file = read(shop, &shop.creator, &path).await?;
        let rows = csv_rows(&file)?;
        check_sums(&rows, creator, totals).with_context(|| path.clone())?;
        for order in sold {
            let own: Vec<_> = rows.iter().filter(|row| row["id"] == order.placed.order_id).collect();
            check_rows(order, &own).with_context(|| format!("{path}: {own:?} are not the rows of {order:?}"))?;
        }
    }
    Ok(())
}

fn check_rows(order: &Order, rows: &[&BTreeMap<&str, &str>]) -> Result<()> {
    let placed = &order.placed;
    let tax = placed.tax_in(placed.amount - placed.refunded);
    for (column, expected) in [("total", placed.amount), ("refunds", placed.refunded), ("tax", tax)] {
        ensure!(sum(rows.iter().copied(), column)? == expected as i64, "{column} must add up to {expected}");
    }
    let mut shown = BTreeMap::new();
    for row in rows {
        let cell = |column| sum(std::iter::once(*row), column).map(i64::unsigned_abs);
        let line = ShownLine {
            quantity: cell("quantity")?,
            unit_price: cell("unit_price")?,
            refunded_units: cell("refunded_units")?,
        };
        ensure!(cell("line_amount")? == line.quantity * line.unit_price, "a line's amount is the price of its units");
        // A refund of a mere amount belongs to no line, and is spread over all.
        let least = line.refunded_units * line.unit_price;
        let most = if order.steps.contains(&Step::RefundAmount) { cell("line_amount")? } else { least };
        ensure!((least..=most).contains(&cell("line_refunds")?), "the refunds of a line must be {least} to {most}");
        shown.insert(row["sku"], line);
    }
    ensure!(shown == expected_lines(order), "the lines differ");
    Ok(())
}
