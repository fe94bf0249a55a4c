//! Orders, refunds and shipping in the studio.

mod finding;
mod helpers;
mod imports;
mod items;
mod refunds;
mod shipping;
mod swaps;
mod to_ship;

use livedrop_in_process_shop::{Options, Shop, euros};
use livedrop_proto::rest::order_reference::order_reference;
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};
use super::sample_shop::{add_drop, add_drop_of, shop_with_options};

/// The sample shop with `drp_mug` and `drp_tee`, which cost €49 and ship to Germany and Puerto Rico for €4.90.
async fn shop_that_ships() -> (Shop, Browser) {
    with_drops_that_ship(shop_with_options(Options::default()).await).await
}

/// As [`shop_that_ships`], just after an upgrade: its earlier orders are not indexed yet.
async fn upgraded_shop_that_ships() -> (Shop, Browser) {
    let shop = shop_with_options(Options { state_version: 3, ..Options::default() }).await;
    shop.backend().activate_latest_version();
    with_drops_that_ship(shop).await
}

async fn with_drops_that_ship(shop: Shop) -> (Shop, Browser) {
    add_drop(&shop, "mug", "Heron Mug", shipping_terms()).await;
    add_drop(&shop, "tee", "Heron Tee", shipping_terms()).await;
    let mira = Browser::signed_in(&shop, "mira").await;
    (shop, mira)
}

fn shipping_terms() -> Value {
    let ships_to = ["DE", "PR"].map(|country| json!({"country": country, "postage": euros(490), "tax_percent": "19"}));
    json!({"ships_to": ships_to, "per_customer_limit": 0, "tax_percent": "19"})
}

fn address(name: &str) -> Value {
    json!({"name": name, "line1": "Lindenweg 4", "postal_code": "04109", "city": "Leipzig", "country": "DE"})
}

async fn buy(shop: &Shop, buyer: &str, order: &str, drop: &str, quantity: u32, address: Value) {
    shop.reserve(buyer, order, drop, quantity).await;
    shop.call(buyer, &format!("PUT /v1/orders/{order}/address"), address).await;
    shop.pay(buyer, order).await;
    shop.advance(10);
}

async fn ship(shop: &Shop, order: &str, number: &str) {
    shop.call("mira", &format!("POST /v1/orders/{order}/shipments"), json!({"carrier": "DHL", "number": number})).await;
}

fn reference(shop: &Shop, order: &str) -> String {
    order_reference(&shop.with_ids(order))
}

/// The orders that a list links to, in its order.
fn listed(page: &PageResponse) -> Vec<&str> {
    let targets = page.text.split("href=\"/studio/orders/").skip(1).filter_map(|rest| rest.split('"').next());
    targets.filter(|target| target.starts_with("ord_") && !target.contains('/')).collect()
}

/// The URL of the link with this text.
fn link(page: &PageResponse, label: &str) -> String {
    let (before, _) =
        page.text.split_once(&format!(">{label}</a>")).unwrap_or_else(|| panic!("{label}\n{}", page.text));
    before.rsplit_once("href=\"").unwrap().1.split('"').next().unwrap().replace("&#38;", "&").replace("&amp;", "&")
}

/// Submits the form of a page that was loaded earlier.
async fn submit(browser: &mut Browser, page: &PageResponse, action: &str, typed: &[(&str, &str)]) -> PageResponse {
    let hidden = page.form(action);
    let hidden = hidden.iter().map(|(name, value)| (name.as_str(), value.as_str()));
    browser.post(action, &hidden.chain(typed.iter().copied()).collect::<Vec<_>>()).await
}

#[track_caller]
fn assert_page(page: &PageResponse, status: u16, parts: &[&str]) {
    assert_eq!(page.status.as_u16(), status, "{}", page.text);
    for part in parts {
        assert!(page.text.contains(part), "{part} in\n{}", page.text);
    }
}
