//! Carts during an upgrade: they are sold and cancelled beside older nodes, and `livedropctl` reads them from the nodes of either
//! release.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::api::Account;
use livedrop_harness::wait;
use livedrop_harness::workload::carts::{self, Piece};
use livedrop_harness::workload::delivery::address;
use livedrop_harness::workload::payments::{OrderReport, SETTLE_TIMEOUT};
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

pub const PIECES: usize = 4;
const FIRST_POSTAGE: u64 = 690;
const ADDITIONAL_POSTAGE: u64 = 150;
const BUYER: usize = 0;
const LARGE_CART_LINES: usize = 100;

fn new_drop(pieces: &[Piece]) -> Value {
    let mut new = carts::cart_drop(pieces, 1, 600);
    new["ships_to"] = carts::ships_to_germany(FIRST_POSTAGE, ADDITIONAL_POSTAGE, "EUR");
    new
}

pub struct SoldCart {
    pub drop_id: String,
    pub order: OrderReport,
}

/// Sells all pieces but the cover in one order of a new drop.
pub async fn sell(shop: &Shop, pieces: &[Piece]) -> Result<SoldCart> {
    let drop_id = shop.open_drop_with(new_drop(pieces)).await?;
    let bought = &pieces[1..];
    let skus: Vec<String> = bought.iter().map(|piece| piece.sku.clone()).collect();
    let order_id = fill_cart(shop, &drop_id, BUYER, &skus).await?;
    shop.set_address(&order_id, BUYER, &address("Kim", "DE")).await?.expect_status(200, "giving an address")?;
    let key = format!("pay-{order_id}");
    ensure!(shop.pay(&order_id, BUYER, &key, "pm_card_visa").await?, "the cart cannot be paid");
    let order = shop.wait_settled(&order_id, BUYER, SETTLE_TIMEOUT).await?;
    let postage = FIRST_POSTAGE + ADDITIONAL_POSTAGE * (bought.len() as u64 - 1);
    let amount = bought.iter().map(|piece| piece.price).sum::<u64>() + postage;
    ensure!(order.status == "confirmed" && order.amount == amount, "the cart should be sold for {amount}: {order:?}");
    Ok(SoldCart { drop_id, order })
}

/// State version 6 spreads this work differently over log entries, which must not begin beside an older node.
pub async fn cancel_large_carts(shop: &Shop, cover: &Piece) -> Result<()> {
    let skus: Vec<String> = (0..LARGE_CART_LINES).map(|number| format!("size-{number}")).collect();
    let items: Vec<Value> = skus.iter().map(|sku| json!({ "sku": sku, "stock": shop.buyers.len() })).collect();
    let new = json!({ "product_id": cover.product_id, "cart": true, "items": items, "hold_seconds": 600 });
    let drop_id = shop.open_drop_with(new).await?;
    let orders = try_join_all((0..shop.buyers.len()).map(|buyer| fill_cart(shop, &drop_id, buyer, &skus))).await?;
    let path = format!("/v1/drops/{drop_id}/cancel");
    let cancelled = shop.post_until_decided(&path, &shop.creator, &format!("cancel-{drop_id}"), json!({})).await?;
    ensure!(cancelled.status < 300, "the drop cannot be cancelled: {}", cancelled.body);
    for (buyer, order_id) in orders.iter().enumerate() {
        wait::until("the cart to end", SETTLE_TIMEOUT, async || {
            let order =
                shop.api.get(&format!("{}/v1/orders/{order_id}", shop.urls[0]), Some(&shop.buyers[buyer])).await?;
            ensure!(order.status == 200 && order.body["status"] != "reserved", "it is {}", order.body);
            Ok(())
        })
        .await?;
    }
    Ok(())
}

/// Holds one unit of each item, and returns the order's id.
pub async fn fill_cart(shop: &Shop, drop_id: &str, buyer: usize, skus: &[String]) -> Result<String> {
    let placed = shop.start_cart(drop_id, buyer, &format!("cart-{drop_id}"), &skus[0]).await?;
    let placed = placed.expect_status(201, "starting a cart")?;
    let order_id = placed.body["id"].as_str().context("an order has an id")?;
    for sku in &skus[1..] {
        shop.set_line(order_id, buyer, sku, 1).await?.0.expect_status(200, "adding a line")?;
    }
    Ok(order_id.to_owned())
}

/// Runs the commands that read the drop and its order, in both output formats. Returns their number.
pub fn read_with(livedropctl: &Path, shop: &Shop, drop_id: &str, order_id: &str) -> Result<usize> {
    let (creator, buyer) = (&shop.creator, &shop.buyers[BUYER]);
    let commands: [(&Account, &[&str], &str); 6] = [
        (buyer, &["drop", "list"], drop_id),
        (buyer, &["drop", "show", drop_id], drop_id),
        (creator, &["order", "list", "--drop", drop_id], order_id),
        (buyer, &["order", "list"], order_id),
        (buyer, &["order", "show", order_id], order_id),
        (buyer, &["order", "receipt", order_id], order_id),
    ];
    for (account, arguments, expected) in commands {
        for format in ["table", "json"] {
            let mut command = Command::new(livedropctl);
            command.env_clear().env("LIVEDROPCTL_TOKEN", &account.token);
            command.args(["--endpoints", &shop.urls.join(","), "-o", format]).args(arguments);
            let output = command.output().with_context(|| format!("running {}", livedropctl.display()))?;
            let (text, why) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
            let is_shown = output.status.success() && text.contains(expected);
            ensure!(is_shown, "{} {arguments:?} does not show {expected}:\n{text}{why}", livedropctl.display());
        }
    }
    Ok(commands.len())
}
