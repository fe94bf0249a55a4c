//! Live updates of open pages.

use std::time::{Duration, Instant};

use livedrop_in_process_shop::Fault;
use serde_json::json;
use tokio::time::{sleep, timeout};

use super::browser::Browser;
use super::sample_shop::{change_status, sample_shop, shop_with_terms};

#[tokio::test]
async fn all_viewers_of_a_drop_share_one_event_stream() {
    let shop = sample_shop().await;
    let browser = Browser::new(&shop);
    let mut viewers = Vec::new();
    for _ in 0..20 {
        viewers.push(browser.connect("/live?drops=drp_low").await);
    }
    for viewer in &mut viewers {
        viewer.read_until("<strong>3</strong>").await;
    }
    // The drop is read at the start, and for the first sample of its stock.
    let count_reads = || shop.count_requests("GET /v1/drops/drp_low?consistency=local");
    let sampled = async {
        while count_reads() < 2 {
            sleep(Duration::from_millis(10)).await;
        }
    };
    timeout(Duration::from_secs(60), sampled).await.expect("a new reader gets a sample");
    change_status(&shop, "drp_low", "pause").await;
    for viewer in &mut viewers {
        let update = viewer.read_until("data-announce=\"The drop is paused.").await;
        assert!(update.contains("state paused"), "{update}");
        let is_field = |line: &str| ["data: ", "retry: ", "event: items"].iter().any(|name| line.starts_with(name));
        assert!(update.lines().all(|line| line.is_empty() || is_field(line)), "{update}");
    }
    assert_eq!(shop.count_requests("GET /v1/drops/drp_low/events"), 1);
    assert_eq!(count_reads(), 3);

    change_status(&shop, "drp_low", "resume").await;
    shop.reserve("ada", "ord_1", "drp_low", 3).await;
    for viewer in &mut viewers {
        viewer.read_until("state sold-out").await;
    }
}

#[tokio::test]
async fn a_stopping_node_ends_its_streams() {
    let shop = shop_with_terms(json!({"stock": null, "items": [{"sku": "event: bye", "stock": 37}]})).await;
    let browser = Browser::new(&shop);
    let mut viewer = browser.connect("/live?drops=drp_live").await;
    viewer.read_until("<strong>37</strong>").await;
    // What people write ends nothing.
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    viewer.read_until("<strong>36</strong>").await;
    shop.close_streams();
    viewer.read_to_end().await;
}

#[tokio::test]
async fn a_page_shows_what_became_of_its_order_before_it_connected() {
    let shop = sample_shop().await;
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    shop.hold_payments();
    let card = json!({"payment_method": "pm_card_declined"});
    shop.call("ada", "POST /v1/orders/ord_1/pay?hold_on_decline=true", card).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let page = ada.get("/orders/ord_1").await.text;
    let (_, address) = page.split_once("hx-sse:connect=\"").expect("the page is live");
    let address = address.split('"').next().unwrap().replace("&amp;", "&");
    // The card was declined at once.
    shop.finish_payments().await;
    let mut updates = ada.connect(&address).await;
    let update = updates.read_until("Your card was declined").await;
    assert!(update.contains("\nid: ") || update.starts_with("id: "), "{update}");

    let reference = livedrop_proto::rest::order_reference::order_reference(&shop.with_ids("ord_1"));
    let page = ada.get("/orders/ord_1").await.text;
    assert!(page.contains(&format!(">Order <b>{reference}</b>")), "{page}");
}

#[tokio::test]
async fn a_creator_sees_the_opening_and_the_first_buyer() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = mira.get("/studio/drops/drp_soon").await.text;
    assert!(page.contains("No orders yet") && !page.contains("/drp_soon/pause"), "{page}");
    let (_, address) = page.split_once("hx-sse:connect=\"").expect("the page is live");
    let address = address.split('"').next().unwrap_or_default().replace("&amp;", "&");
    let mut updates = mira.connect(&address).await;
    let unchanged = updates.read_until("No orders yet").await;
    assert!(!unchanged.contains("#heading"), "an open menu stays open: {unchanged}");

    shop.advance_to("2026-11-23T13:22:12Z");
    shop.buy("ada", "ord_1", "drp_soon", 1).await;
    let update = updates.read_until("/studio/orders/ord_1").await;
    assert!(update.contains(">Live<") && update.contains("action=\"/studio/drops/drp_soon/pause\""), "{update}");
    // The page was in the background meanwhile, and others look at the drop.
    let mut again = mira.connect(&address).await;
    assert!(again.read_until("/studio/orders/ord_1").await.contains(">Live<"));
}

#[tokio::test]
async fn buyers_are_read_when_an_order_has_changed_and_once_a_second() {
    let shop = sample_shop().await;
    let mira = Browser::signed_in(&shop, "mira").await;
    let began = Instant::now();
    let mut updates = mira.connect("/live?numbers=drp_live").await;
    updates.read_until("No orders yet").await;
    change_status(&shop, "drp_live", "pause").await;
    updates.read_until("#numbers").await;
    let count_reads = || shop.count_requests("GET /v1/me/sales?");
    assert_eq!(count_reads(), 1);

    change_status(&shop, "drp_live", "resume").await;
    let mut seen = String::new();
    for (sold, buyer) in [(1, "ada"), (2, "ben"), (3, "greta")] {
        shop.buy(buyer, &format!("ord_{sold}"), "drp_live", 1).await;
        seen += &updates.read_until(&format!("<b>{sold}</b>")).await;
    }
    if !seen.contains("/studio/orders/ord_1") {
        updates.read_until("/studio/orders/ord_1").await;
    }
    assert!(count_reads() as u64 <= 1 + began.elapsed().as_secs(), "{} reads", count_reads());
}

#[tokio::test]
async fn the_stream_of_an_order_outlasts_an_outage() {
    let shop = sample_shop().await;
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    let ada = Browser::signed_in(&shop, "ada").await;
    shop.inject(Fault::Refuse(503, "no_quorum").on("GET /v1/orders").times(1));
    ada.connect("/live?order=ord_1").await.read_until("id: ").await;
}
