//! Sets up a creator's products, drops and orders, with as few requests as that takes.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use futures_util::{StreamExt, TryStreamExt, stream};
use livedrop_harness::api::ApiResponse;
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::wait;
use livedrop_harness::workload::delivery::address;
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

use super::Parameters;

/// The recipient of the oldest order, and of no other.
pub const RARE_NAME: &str = "Ximena";
const FIRST_NAMES: [&str; 7] = ["Kim", "Noor", "José", "Amélie", "Jonas", "Priya", "Oluwaseun"];
const LAST_NAMES: [&str; 5] = ["Vogel", "García", "Müller", "Okafor", "Lefèvre"];
const MOTIFS: [&str; 3] = ["Heron", "Lantern", "Fern"];
const ORDERS_PER_BUYER: usize = 50;
/// Many requests share a log entry.
const CONCURRENCY: usize = 128;
/// Orders are placed in batches, each of which is paid before the next, so that no hold ends.
const BATCH: usize = 5_000;
/// A third of the lifetime of tokens.
const TOKEN_USE_MAX: Duration = Duration::from_secs(300);

pub struct Business {
    pub shop: Shop,
    pub products: Vec<String>,
    /// Every other one ships. The first has a quarter of the orders.
    pub drops: Vec<String>,
    pub orders: Vec<String>,
    pub rare_order: String,
}

impl Business {
    pub async fn set_up(cluster: &mut Cluster, size: Parameters) -> Result<Self> {
        let mut shop = Shop::open(cluster, 0, size.orders.div_ceil(ORDERS_PER_BUYER)).await?;
        let euros = |amount| json!({"amount": amount, "currency": "EUR"});
        let create = async |path: &str, number: usize, body: Value| {
            id_of(shop.post_until_decided(path, &shop.creator, &format!("{path}-{number}"), body).await?, path)
        };
        let product = async |number: usize| {
            let name = format!("{} print {number}", MOTIFS[number % MOTIFS.len()]);
            create("/v1/products", number, json!({"name": name, "price": euros(2_500)})).await
        };
        let products = concurrently(0..size.products, product).await?;
        let drop = async |number: usize| {
            let mut drop = json!({"product_id": products[number], "stock": size.orders, "tax_percent": "19"});
            drop["per_customer_limit"] = json!(0);
            if number.is_multiple_of(2) {
                drop["ships_to"] = json!([{"country": "DE", "postage": euros(490)}]);
            }
            create("/v1/drops", number, drop).await
        };
        let drops = concurrently(0..size.drops, drop).await?;

        let drop_of = |order: usize| if order.is_multiple_of(4) { 0 } else { order / 4 % drops.len() };
        let order = async |shop: &Shop, number: usize| {
            let name = match number {
                0 => RARE_NAME.to_owned(),
                _ => format!("{} {}", FIRST_NAMES[number % FIRST_NAMES.len()], LAST_NAMES[number % LAST_NAMES.len()]),
            };
            buy(shop, &drops[drop_of(number)], number, drop_of(number).is_multiple_of(2).then_some(name)).await
        };
        let (mut orders, mut signed_in_at) = (vec![order(&shop, 0).await?], Instant::now());
        while orders.len() < size.orders {
            if signed_in_at.elapsed() > TOKEN_USE_MAX {
                shop.sign_in_again().await?;
                signed_in_at = Instant::now();
            }
            let batch = orders.len()..size.orders.min(orders.len() + BATCH);
            orders.extend(concurrently(batch, async |number| order(&shop, number).await).await?);
            wait_until_paid(&shop, orders.len()).await?;
        }

        let older = (0..size.orders * 4 / 5).filter(|number| drop_of(*number).is_multiple_of(2));
        let parcel =
            |number: usize| json!({"order_id": orders[number], "carrier": "DHL", "number": format!("JJD{number}")});
        for parcels in older.map(parcel).collect::<Vec<_>>().chunks(1_000) {
            let sent = shop.post_until_decided("/v1/me/shipments", &shop.creator, "ship", json!({"parcels": parcels}));
            let sent = sent.await?.expect_status(200, "shipping orders")?.body;
            ensure!(sent["failed"] == json!([]), "shipping orders: {sent}");
        }
        let refund = async |number: usize| {
            let order = &orders[number * 50];
            shop.refund(order, &format!("refund-{order}"), Some(500), false).await
        };
        concurrently(0..size.orders / 50, refund).await?;
        Ok(Business { rare_order: orders[0].clone(), shop, products, drops, orders })
    }
}

async fn concurrently<T>(numbers: std::ops::Range<usize>, make: impl AsyncFn(usize) -> Result<T>) -> Result<Vec<T>> {
    stream::iter(numbers).map(|number| make(number)).buffered(CONCURRENCY).try_collect().await
}

/// Places an order and starts its payment. `recipient` is present if it ships.
async fn buy(shop: &Shop, drop: &str, number: usize, recipient: Option<String>) -> Result<String> {
    let (buyer, key) = (number / ORDERS_PER_BUYER, format!("order-{number}"));
    let method = recipient.is_none().then_some("pm_card_ok");
    let order = shop.order(drop, buyer, &key, method).await?.context("there are units")?;
    if let Some(name) = recipient {
        shop.set_address(&order, buyer, &address(&name, "DE")).await?.expect_status(200, "giving an address")?;
        ensure!(shop.pay(&order, buyer, &format!("pay-{key}"), "pm_card_ok").await?, "{order} cannot be paid");
    }
    Ok(order)
}

async fn wait_until_paid(shop: &Shop, count: usize) -> Result<()> {
    let url = format!("{}/v1/me/sales/summary", shop.urls[0]);
    let is_paid = async || {
        let paid = shop.api.get(&url, Some(&shop.creator)).await?.body["counts"]["all"].take();
        ensure!(paid == count, "{paid} of {count} are paid");
        Ok(())
    };
    wait::until("the payments", 10 * STATE_TIMEOUT, is_paid).await
}

fn id_of(response: ApiResponse, what: &str) -> Result<String> {
    response.expect_status(201, what)?.body["id"].as_str().map(str::to_owned).context("it has an id")
}
