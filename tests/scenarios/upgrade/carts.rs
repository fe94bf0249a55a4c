//! A drop with a cart around an upgrade: refused before it, sold after it, and readable by the older `livedropctl`.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::Account;
use livedrop_harness::workload::carts::{self, Piece};
use livedrop_harness::workload::delivery::address;
use livedrop_harness::workload::payments::{OrderReport, SETTLE_TIMEOUT};
use livedrop_harness::workload::shop::Shop;
use serde_json::Value;

pub const PIECES: usize = 4;
const FIRST_POSTAGE: u64 = 690;
const ADDITIONAL_POSTAGE: u64 = 150;
const BUYER: usize = 0;

fn new_drop(pieces: &[Piece]) -> Value {
    let mut new = carts::cart_drop(pieces, 1, 600);
    new["ships_to"] = carts::ships_to_germany(FIRST_POSTAGE, ADDITIONAL_POSTAGE, "EUR");
    new
}

/// While an older node is a member, no node may take the drop.
pub async fn require_refusal(shop: &Shop, pieces: &[Piece]) -> Result<()> {
    for url in shop.urls.iter() {
        let response = shop.api.post(&format!("{url}/v1/drops"), Some(&shop.creator), new_drop(pieces)).await?;
        ensure!(response.status >= 400, "{url} took a drop with a cart beside an older node: {}", response.body);
    }
    Ok(())
}

/// Sells all pieces but the cover in one order. Returns the drop and the order.
pub async fn sell(shop: &Shop, pieces: &[Piece]) -> Result<(String, OrderReport)> {
    let (drop_id, bought) = (shop.open_drop_with(new_drop(pieces)).await?, &pieces[1..]);
    let placed =
        shop.start_cart(&drop_id, BUYER, "cart", &bought[0].sku).await?.expect_status(201, "starting a cart")?;
    let order_id = placed.body["id"].as_str().context("an order has an id")?;
    for piece in &bought[1..] {
        shop.set_line(order_id, BUYER, &piece.sku, 1).await?.0.expect_status(200, "adding a line")?;
    }
    shop.set_address(order_id, BUYER, &address("Kim", "DE")).await?.expect_status(200, "giving an address")?;
    ensure!(shop.pay(order_id, BUYER, "pay-cart", "pm_card_visa").await?, "the cart cannot be paid");
    let order = shop.wait_settled(order_id, BUYER, SETTLE_TIMEOUT).await?;
    let postage = FIRST_POSTAGE + ADDITIONAL_POSTAGE * (bought.len() as u64 - 1);
    let amount = bought.iter().map(|piece| piece.price).sum::<u64>() + postage;
    ensure!(order.status == "confirmed" && order.amount == amount, "the cart should be sold for {amount}: {order:?}");
    Ok((drop_id, order))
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
            ensure!(is_shown, "the older livedropctl {} does not show {expected}:\n{text}{why}", arguments.join(" "));
        }
    }
    Ok(commands.len())
}
