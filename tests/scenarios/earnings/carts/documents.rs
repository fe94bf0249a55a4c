//! Compares the receipts and the exports of orders with the carts that were sold.

use anyhow::{Context, Result, ensure};
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

use super::super::books::Totals;
use super::super::orders::Fate;
use super::super::statements::{check_sums, csv_rows, read, sum};
use super::{Cart, Creator, Line};

pub(super) async fn check_receipts(shop: &Shop, sold: &[&Cart]) -> Result<()> {
    for Cart { order, lines, .. } in sold {
        let path = format!("/v1/orders/{}/receipt", order.order_id);
        let receipt = read(shop, &shop.buyers[order.buyer], &path).await?;
        let amounts = ["amount", "postage", "refunded"].map(|name| receipt[name]["amount"].as_u64());
        // The bank has returned everything after a lost dispute, which the buyer sees as a refund.
        let is_lost = order.fate == Fate::DisputeLost;
        let refunded = if is_lost { order.amount } else { order.refunded };
        let expected = [Some(order.amount), order.shipping, Some(refunded)];
        ensure!(amounts == expected, "amount, shipping and refunds are {expected:?}: {receipt}");
        let tax = order.tax_in(order.amount - refunded);
        ensure!(receipt["tax"]["amount"] == tax, "the tax is {tax}: {receipt}");

        let shown = |line: &Value| {
            let refunded = line["refunded_units"].as_u64().unwrap_or(0);
            json!([line["sku"], line["product"], line["quantity"], line["unit_price"]["amount"], refunded])
        };
        let bought = |Line { piece, is_refunded, .. }: &Line| {
            json!([piece.sku, piece.name, 1, piece.price, u64::from(*is_refunded || is_lost)])
        };
        let shown: Vec<Value> = receipt["lines"].as_array().context("a receipt has lines")?.iter().map(shown).collect();
        let bought: Vec<Value> = lines.iter().map(bought).collect();
        ensure!(shown == bought, "the lines are {}: {receipt}", Value::from(bought));
    }
    Ok(())
}

/// Both exports have one row for each sold line, and their columns add up to the orders and to the earnings.
pub(super) async fn check_exports(creator: &Creator, sold: &[&Cart], totals: &Totals) -> Result<()> {
    let Creator { shop, listings, .. } = creator;
    for path in ["/v1/me/sales.csv".to_owned(), format!("/v1/drops/{}/orders.csv", listings[0].drop_id)] {
        let file = read(shop, &shop.creator, &path).await?;
        let rows = csv_rows(&file)?;
        check_sums(&rows, creator, totals).with_context(|| path.clone())?;
        for Cart { order, lines, .. } in sold {
            let own: Vec<_> = rows.iter().filter(|row| row["id"] == order.order_id).collect();
            let shown = own.iter().map(|row| [row["sku"], row["product_id"], row["quantity"], row["refunded_units"]]);
            let bought = lines.iter().map(|Line { piece, is_refunded, .. }| {
                let is_returned = *is_refunded || order.fate == Fate::DisputeLost;
                [piece.sku.as_str(), piece.product_id.as_str(), "1", if is_returned { "1" } else { "0" }]
            });
            ensure!(shown.eq(bought), "{path}: {own:?} are not the rows of {lines:?}");
            let sums = [sum(own.iter().copied(), "total")?, sum(own.iter().copied(), "refunds")?];
            ensure!(sums == [order.amount as i64, order.refunded as i64], "{path}: {own:?} do not add up to {order:?}");
        }
    }
    Ok(())
}
