//! Clicks for what is gone write nothing, and a winner is never taken for one of them.

use std::sync::Arc;

use axum::body::Body;
use futures_util::{StreamExt, stream};
use http::{Request, StatusCode, header};
use livedrop_consensus::propose::ProposeError;
use livedrop_in_process_shop::Shop;
use livedrop_pages::PageCache;
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse, settings};
use super::guests::{press, stranger};
use super::sample_shop::shop_with_terms;

const BUY: &str = "/drops/drp_live/buy";
const CART: &str = "/drops/drp_live/cart";
const WHY: &str = "/drops/drp_live/why";

/// Clicks as `retry.js` does. Each number stands for a random key.
async fn click(browser: &mut Browser, url: &str, number: usize) -> PageResponse {
    let request = Request::post(url)
        .header(header::CONTENT_TYPE, "application/x-www-form-urlencoded")
        .header("sec-fetch-site", "same-origin")
        .header("livedrop-script", "1");
    browser.send(request.body(Body::from(format!("email=&sku=default&key={number:040}"))).unwrap()).await
}

fn is_late(response: &PageResponse) -> bool {
    response.status == StatusCode::CONFLICT && response.text.starts_with("<div id=\"late\"") && response.size < 1_000
}

async fn sold_out_shop() -> Shop {
    let shop = shop_with_terms(json!({"stock": 1, "cart": true})).await;
    shop.reserve("ben", "ord_ben", "drp_live", 1).await;
    shop
}

#[tokio::test]
async fn ten_thousand_late_clicks_add_nothing_to_the_log() {
    let shop = sold_out_shop().await;
    let mut kim = Browser::with_cache(&shop, settings(), Arc::new(PageCache::new(1 << 24)));
    kim.offers_guests = true;
    let visitors = &[kim.window().sign_in("ada").await, kim];
    let before = shop.log_index();

    let check = |number: usize| async move {
        let response = click(&mut visitors[number % 2].window(), [BUY, CART][number / 2 % 2], number).await;
        assert!(is_late(&response), "{}: {}", response.status, response.text);
    };
    stream::iter(0..10_000).for_each_concurrent(200, check).await;
    assert_eq!(shop.log_index(), before);
}

#[tokio::test]
async fn without_a_script_a_late_click_needs_no_cookie_and_makes_no_account() {
    let shop = sold_out_shop().await;
    let before = shop.log_index();
    for url in [BUY, CART] {
        // This address would say that cookies are needed, if they were.
        let fields = [("sku", "default"), ("email", "kim@demo.example")];
        let late = press(&mut stranger(&shop), &format!("{url}?retry=1"), &fields).await;
        assert!(late.status == StatusCode::CONFLICT && late.text.contains("state sold-out"), "{}", late.text);
    }
    assert_eq!(shop.log_index(), before);
}

#[tokio::test]
async fn the_winner_of_the_last_unit_finds_it_after_a_lost_response_and_in_another_tab() {
    for (limit, is_signed_in) in [(0, false), (0, true), (1, false), (1, true)] {
        let shop = shop_with_terms(json!({"stock": 1, "per_customer_limit": limit})).await;
        let mut winner = if is_signed_in { stranger(&shop).sign_in("ada").await } else { stranger(&shop) };
        let lost = click(&mut winner.window(), BUY, 1).await;
        assert!(lost.location().starts_with("/orders/"), "{}: {}", lost.status, lost.text);

        for key in [1, 2] {
            assert_eq!(click(&mut winner, BUY, key).await.location(), lost.location(), "{limit} {is_signed_in} {key}");
        }
        assert_eq!(winner.get(lost.location()).await.status, StatusCode::OK);
        assert!(is_late(&click(&mut stranger(&shop), BUY, 3).await));
    }
}

#[tokio::test]
async fn a_node_that_may_be_behind_does_not_say_sold_out() {
    let shop = sold_out_shop().await;
    shop.backend().fail_with(Some(ProposeError::NoQuorum));
    assert_eq!(click(&mut stranger(&shop), BUY, 1).await.status, StatusCode::SERVICE_UNAVAILABLE);
}

#[tokio::test]
async fn the_same_click_gets_a_unit_that_has_come_back() {
    let shop = sold_out_shop().await;
    let mut kim = stranger(&shop);
    assert!(is_late(&click(&mut kim, BUY, 1).await));
    shop.call("ben", "POST /v1/orders/ord_ben/cancel", Value::Null).await;
    assert!(click(&mut kim, BUY, 1).await.location().starts_with("/orders/"));
}

#[tokio::test]
async fn a_ticket_is_signed_only_as_it_was_given() {
    let shop = sold_out_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let mut kim = stranger(&shop);
    let of_ada = click(&mut ada, BUY, 1).await.hidden(WHY, "key");
    let of_kim = click(&mut kim, BUY, 2).await.hidden(WHY, "key");
    let is_signed = async |browser: &mut Browser, ticket: &str, quantity: &str| {
        let asked = browser.post(WHY, &[("key", ticket), ("sku", "default"), ("quantity", quantity)]).await;
        asked.location().contains("/line?statement=")
    };

    assert!(is_signed(&mut ada, &of_ada, "1").await && is_signed(&mut kim, &of_kim, "1").await);
    assert!(!is_signed(&mut kim, &of_ada, "1").await);
    assert!(!is_signed(&mut ada, &of_ada, "2").await);
    assert!(!is_signed(&mut ada, &format!("1{of_ada}"), "1").await);
}
