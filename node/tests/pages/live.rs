//! Live updates of open pages.

use std::time::{Duration, Instant};

use axum::body::Body;
use http::Request;
use http_body_util::BodyExt;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::orders::OrderStatus;
use tower::ServiceExt;

use super::browser::{Browser, settings};
use super::fake_api::{FakeApi, drop, order};

async fn connect(pages: &axum::Router, address: &str) -> Body {
    let request = Request::get(address).body(Body::empty()).unwrap();
    let response = pages.clone().oneshot(request).await.unwrap();
    assert_eq!(response.headers()["content-type"], "text/event-stream");
    response.into_body()
}

/// Reads until the stream contains these words.
pub async fn read_until(stream: &mut Body, words: &str) -> String {
    let reading = async {
        let mut all = String::new();
        while !all.contains(words) {
            let frame = stream.frame().await.expect("the stream is open").unwrap();
            all += std::str::from_utf8(frame.data_ref().expect("the frame has data")).unwrap();
        }
        all
    };
    tokio::time::timeout(Duration::from_secs(10), reading)
        .await
        .unwrap_or_else(|_| panic!("the stream does not contain {words}"))
}

#[tokio::test]
async fn all_viewers_of_a_drop_share_one_event_stream() {
    let api = FakeApi::new();
    let pages = livedrop_pages::router(api.router(), settings());
    let mut viewers = Vec::new();
    for _ in 0..20 {
        viewers.push(connect(&pages, "/live?drops=drp_live").await);
    }
    for viewer in &mut viewers {
        read_until(viewer, "<strong>37</strong>").await;
    }
    api.drops.lock().unwrap()[0] = drop("live", "Ceramic Moon Lamp", DropStatus::SoldOut, 0);
    api.events.send("id: 9-0\nevent: drop.sold_out\ndata: {}\n\n").unwrap();
    for viewer in &mut viewers {
        let update = read_until(viewer, "Sold out.").await;
        assert!(update.contains("state sold-out"), "{update}");
        assert!(
            update.lines().all(|line| line.is_empty() || line.starts_with("data: ") || line.starts_with("retry: "))
        );
    }
    assert_eq!(api.count_requests("GET /v1/drops/drp_live/events"), 1);
    assert_eq!(api.count_requests("GET /v1/drops/drp_live?consistency=local"), 2);
}

#[tokio::test]
async fn a_stopping_node_ends_its_streams() {
    let api = FakeApi::new();
    let pages = livedrop_pages::router(api.router(), settings());
    let mut viewer = connect(&pages, "/live?drops=drp_live").await;
    read_until(&mut viewer, "<strong>37</strong>").await;
    // What people write ends nothing.
    api.drops.lock().unwrap()[0] = drop("live", "Ceramic Moon Lamp", DropStatus::Live, 36);
    api.events.send("event: stock\ndata: {\"items\":[{\"sku\":\"event: bye\"}]}\n\n").unwrap();
    read_until(&mut viewer, "<strong>36</strong>").await;
    api.events.send("event: bye\ndata: {}\n\n").unwrap();
    let ended = tokio::time::timeout(Duration::from_secs(10), async { while viewer.frame().await.is_some() {} });
    ended.await.expect("the stream ends");
}

#[tokio::test]
async fn a_page_shows_what_became_of_its_order_before_it_connected() {
    let api = FakeApi::new();
    *api.order.lock().unwrap() = Some(order(OrderStatus::Paying));
    let mut ada = Browser::signed_in(&api, "ada").await;
    let page = ada.get("/orders/ord_1").await.text;
    let (_, address) = page.split_once("hx-sse:connect=\"").expect("the page is live");
    let address = address.split('"').next().unwrap().replace("&amp;", "&");
    // The card was declined at once.
    *api.order.lock().unwrap() = Some(order(OrderStatus::Reserved));
    let mut updates = ada.connect(&address).await;
    let update = read_until(&mut updates, "Held for you").await;
    assert!(update.contains("\nid: ") || update.starts_with("id: "), "{update}");
}

#[tokio::test]
async fn a_creator_sees_the_opening_and_the_first_buyer() {
    let api = FakeApi::new();
    let mut mira = Browser::signed_in(&api, "mira").await;
    let page = mira.get("/studio/drops/drp_soon").await.text;
    assert!(page.contains("No buyers yet."), "{page}");
    // All forms are present: the status changes which of them is visible.
    for form in ["times", "restock", "rules", "pause", "resume", "end"] {
        assert!(page.contains(&format!("action=\"/studio/drops/drp_soon/{form}\"")), "{form}");
    }
    let address = "/live?drops=drp_soon&numbers=drp_soon";
    assert!(page.contains(&address.replace('&', "&amp;")), "{page}");
    let mut updates = mira.connect(address).await;
    read_until(&mut updates, "No buyers yet.").await;

    *api.order.lock().unwrap() = Some(order(OrderStatus::Confirmed));
    api.drops.lock().unwrap()[2] = drop("soon", "Tide Clock", DropStatus::Live, 99);
    api.events.send("id: 9-0\nevent: drop.live\ndata: {}\n\n").unwrap();
    let update = read_until(&mut updates, "<tr id=\"ord_1\">").await;
    // The two come in any order.
    if !update.contains("class=\"state live\"") {
        read_until(&mut updates, "class=\"state live\"").await;
    }
    // The page was in the background meanwhile, and others look at the drop.
    let mut again = mira.connect(address).await;
    read_until(&mut again, "<tr id=\"ord_1\">").await;
}

#[tokio::test]
async fn buyers_are_read_when_an_order_has_changed_and_once_a_second() {
    let api = FakeApi::new();
    let mira = Browser::signed_in(&api, "mira").await;
    let began = Instant::now();
    let mut updates = mira.connect("/live?numbers=drp_live").await;
    read_until(&mut updates, "No buyers yet.").await;
    let change = |status, left| {
        api.drops.lock().unwrap()[0] = drop("live", "Ceramic Moon Lamp", status, left);
        api.events.send("event: drop.edited\ndata: {}\n\n").unwrap();
    };
    change(DropStatus::Paused, 37);
    read_until(&mut updates, "#numbers").await;
    let count_reads = || api.count_requests("GET /v1/drops/drp_live/orders");
    assert_eq!(count_reads(), 1);

    *api.order.lock().unwrap() = Some(order(OrderStatus::Confirmed));
    let mut seen = String::new();
    for left in [36, 35, 34] {
        change(DropStatus::Live, left);
        seen += &read_until(&mut updates, &format!("<b>{}</b>", 100 - left)).await;
    }
    if !seen.contains("<tr id=\"ord_1\">") {
        read_until(&mut updates, "<tr id=\"ord_1\">").await;
    }
    assert!(count_reads() as u64 <= 1 + began.elapsed().as_secs(), "{} reads", count_reads());
}
