//! Drops whose items have their own products and prices, and orders with several lines, through any available node.

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use futures_util::{StreamExt, TryStreamExt, stream};
use serde_json::{Value, json};

use crate::api::ApiResponse;
use crate::workload::shop::Shop;

const CONCURRENT_PRODUCTS: usize = 16;

/// The codes with which an order refuses a change because it is no longer reserved.
pub const NOT_RESERVED: [&str; 2] = ["wrong_status", "hold_ended"];
/// The codes with which a drop without limits refuses further units.
pub const NOT_HELD: [&str; 2] = ["sold_out", "too_many_unpaid_holds"];

/// The units of an order by sku.
pub type Lines = BTreeMap<String, u64>;

/// A product, to be sold as one item.
#[derive(Debug, Clone)]
pub struct Piece {
    pub sku: String,
    pub product_id: String,
    pub name: String,
    /// In minor units.
    pub price: u64,
}

/// The units of one item.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Deserialize)]
pub struct ItemCounts {
    pub stock: u64,
    pub available: u64,
    pub held: u64,
    pub sold: u64,
}

/// The request for a drop with a cart, which has `stock` units of each piece.
pub fn cart_drop(pieces: &[Piece], stock: u64, hold_seconds: u64) -> Value {
    let item = |piece: &Piece| json!({ "sku": piece.sku, "stock": stock, "product_id": piece.product_id });
    let items: Vec<Value> = pieces.iter().map(item).collect();
    json!({
        "product_id": pieces[0].product_id, "title": "Winter kiln", "cart": true, "items": items,
        "hold_seconds": hold_seconds,
    })
}

/// The `ships_to` of a drop that ships to Germany, at a rate for the first unit and one for each further unit.
pub fn ships_to_germany(first: u64, additional: u64, currency: &str) -> Value {
    let money = |amount: u64| json!({ "amount": amount, "currency": currency });
    json!([{ "country": "DE", "postage": money(first), "additional_postage": money(additional) }])
}

/// The lines of an order or a receipt.
pub fn lines_of(order: &Value) -> Result<Lines> {
    let line = |line: &Value| Some((line["sku"].as_str()?.to_owned(), line["quantity"].as_u64()?));
    let lines = order["lines"].as_array().and_then(|lines| lines.iter().map(line).collect());
    lines.with_context(|| format!("no lines in {order}"))
}

/// The counts of a drop by sku.
pub fn counts_of(drop: &Value) -> Result<BTreeMap<String, ItemCounts>> {
    let item = |item: &Value| Some((item["sku"].as_str()?.to_owned(), serde_json::from_value(item.clone()).ok()?));
    let items = drop["items"].as_array().and_then(|items| items.iter().map(item).collect());
    items.with_context(|| format!("no counts in {drop}"))
}

impl Shop {
    /// Creates products through the first node. No two have the same price.
    pub async fn create_pieces(&self, count: usize, currency: &str) -> Result<Vec<Piece>> {
        let url = format!("{}/v1/products", self.urls[0]);
        let create = async |number: usize| {
            let (name, price) = (format!("Speckled mug {number}"), 1_999 + 137 * number as u64);
            let new = json!({
                "name": name, "description": "Thrown by hand.", "image_url": format!("https://example.com/{number}.jpg"),
                "price": { "amount": price, "currency": currency },
            });
            let product = self.api.post(&url, Some(&self.creator), new).await?;
            let product = product.expect_status(201, "creating a product")?.body;
            let product_id = product["id"].as_str().context("a product has an id")?.to_owned();
            anyhow::Ok(Piece { sku: format!("mug-{number}"), product_id, name, price })
        };
        stream::iter(0..count).map(&create).buffered(CONCURRENT_PRODUCTS).try_collect().await
    }

    /// Orders one unit of an item, which starts a cart.
    pub async fn start_cart(&self, drop_id: &str, buyer: usize, key: &str, sku: &str) -> Result<ApiResponse> {
        let new = json!({ "drop_id": drop_id, "sku": sku, "quantity": 1 });
        self.post_until_decided("/v1/orders", &self.buyers[buyer], key, new).await
    }

    /// Sets the units of a line; 0 removes it. Also returns whether an attempt got no decision: the request has no
    /// idempotency key, so such an attempt may still take effect later.
    pub async fn set_line(&self, order: &str, buyer: usize, sku: &str, quantity: u64) -> Result<(ApiResponse, bool)> {
        let (path, attempts) = (format!("/v1/orders/{order}/lines/{sku}"), std::cell::Cell::new(0));
        let send = async |url: String| {
            attempts.set(attempts.get() + 1);
            self.api.put_once(&url, &self.buyers[buyer], json!({ "quantity": quantity })).await
        };
        let response = self.until_decided(&path, send).await?;
        Ok((response, attempts.get() > 1))
    }
}
