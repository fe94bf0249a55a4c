//! The studio's overview, its list of drops, and followers.

use http::StatusCode;
use livedrop_domain::DAY_MS;
use livedrop_domain::books::payments::{Dispute, ReportDispute};
use livedrop_domain::machine::scheduler::Tick;
use livedrop_in_process_shop::{Options, Shop, euros};
use serde_json::{Value, json};

use super::browser::Browser;
use super::sample_shop::{add_drop, add_drop_of, add_product, change_status, sample_shop, shop_with_options};

#[track_caller]
pub fn assert_has(page: &str, parts: &[&str]) {
    for part in parts {
        assert!(page.contains(part), "{part} in\n{}", page.split_once("<main").map_or(page, |(_, main)| main));
    }
}

async fn new_shop() -> Shop {
    let shop = Shop::new(Options::default());
    shop.advance_to("2026-11-23T13:18:00Z");
    shop.add_account("mira", "creator").await;
    for buyer in ["ada", "ben", "cleo"] {
        shop.add_account(buyer, "buyer").await;
    }
    shop.backend().execute(Tick::new(1_000).with_backfill());
    shop
}

/// Lets days pass, and signs these accounts in again.
pub async fn wait_days(shop: &Shop, days: u64, accounts: &[&str]) {
    shop.advance(days * DAY_MS);
    for account in accounts {
        shop.sign_in(account).await;
    }
}

pub async fn buy_with_shipping(shop: &Shop, buyer: &str, order: &str, drop: &str) {
    shop.reserve(buyer, order, drop, 1).await;
    let address =
        json!({"name": "Kim", "line1": "Hauptstr. 5", "postal_code": "01067", "city": "Dresden", "country": "DE"});
    shop.call(buyer, &format!("PUT /v1/orders/{order}/address"), address).await;
    shop.pay(buyer, order).await;
}

pub fn shipping_terms() -> Value {
    json!({"ships_to": [{"country": "DE", "postage": euros(490)}], "ends_at": null, "per_customer_limit": 0})
}

/// The drops that a list links to, on all of its pages.
async fn listed_drops(browser: &mut Browser, list: &str) -> Vec<String> {
    let (mut next, mut found) = (Some(list.to_owned()), Vec::new());
    while let Some(url) = next.take() {
        let page = browser.get(&url).await;
        assert_eq!(page.status, StatusCode::OK, "{url}");
        let links: Vec<&str> = page.text.split("href=\"").skip(1).filter_map(|rest| rest.split('"').next()).collect();
        found.extend(links.iter().filter_map(|link| link.strip_prefix("/studio/drops/drp_")).map(str::to_owned));
        next = links.iter().find(|link| link.contains("cursor=")).map(|link| link.replace("&#38;", "&"));
    }
    found
}

#[tokio::test]
async fn the_checklist_follows_a_new_creator_to_the_first_order() {
    let shop = new_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = mira.get("/studio").await.text;
    assert_has(&page, &["0 of 6 steps", "href=\"/studio/products/new\">Add your first product"]);
    assert!(!page.contains("Set up payouts"), "without Connect the shop cannot know: {page}");
    assert!(!page.contains("Revenue"), "a new creator sees no zeros: {page}");

    shop.call("mira", "PUT /v1/me/profile", json!({"text": "I make lamps.", "links": []})).await;
    let details = json!({"kind": "private", "legal_name": "Mira", "email": "mira@example.com"});
    shop.call("mira", "PUT /v1/me/seller_details", details).await;
    shop.add_product("mira", "prd_lamp", json!({"name": "Lamp", "price": euros(4_900), "draft": true})).await;
    assert_has(&mira.get("/studio").await.text, &["3 of 6 steps", "href=\"/studio/look\">Choose your look"]);
    add_drop_of(&shop, "lamp", "prd_lamp", json!({})).await;
    assert_has(&mira.get("/studio").await.text, &["4 of 6 steps", "/studio/drops/drp_lamp/share", "<dd>0 of 100<"]);
    shop.call("mira", "PATCH /v1/me/look", json!({"style": "market"})).await;
    assert_has(&mira.get("/studio").await.text, &["5 of 6 steps"]);

    shop.buy("ada", "ord_1", "drp_lamp", 1).await;
    let page = mira.get("/studio").await.text;
    assert_has(&page, &["<dd>€49<", "<dd>1 of 100<", "/studio/orders/ord_1"]);
    assert!(!page.contains("of 6 steps"), "{page}");
}

#[tokio::test]
async fn revenue_is_by_period_without_shipping_and_tax_and_after_refunds() {
    let shop = new_shop().await;
    shop.add_product("mira", "prd_lamp", json!({"name": "Lamp", "price": euros(11_900)})).await;
    let mut terms = shipping_terms();
    terms["tax_percent"] = json!("19");
    add_drop_of(&shop, "lamp", "prd_lamp", terms).await;
    buy_with_shipping(&shop, "ada", "ord_old", "drp_lamp").await;
    wait_days(&shop, 8, &["mira", "ada"]).await;
    for order in ["ord_1", "ord_2", "ord_3"] {
        buy_with_shipping(&shop, "ada", order, "drp_lamp").await;
    }
    shop.call("mira", "POST /v1/orders/ord_3/refunds", json!({})).await;
    shop.finish_payments().await;

    let mut mira = Browser::signed_in(&shop, "mira").await;
    let week = mira.get("/studio?period=7").await.text;
    assert_has(&week, &["<dd>€200</dd>", "+100% vs. previous period", "<dd>€123.90</dd>", "3 orders to ship"]);
    assert_has(&week, &["Highest: €200 (1 Dec)", "<span>€200</span>", ">25 Nov</text>"]);
    for url in ["/studio", "/studio?period=12m", "/studio?period=nonsense&funds=ZZZ"] {
        assert_has(&mira.get(url).await.text, &["<dd>€300</dd>"]);
    }
    for url in ["/studio/drops", "/studio/drops/drp_lamp"] {
        assert_has(&mira.get(url).await.text, &[">€300<"]);
    }
}

#[tokio::test]
async fn today_leads_to_packing_and_to_the_next_run() {
    let shop = new_shop().await;
    add_drop(&shop, "lamp", "Lamp", shipping_terms()).await;
    buy_with_shipping(&shop, "ada", "ord_1", "drp_lamp").await;
    wait_days(&shop, 1, &["mira", "ben"]).await;
    buy_with_shipping(&shop, "ben", "ord_2", "drp_lamp").await;
    change_status(&shop, "drp_lamp", "end").await;

    let page = Browser::signed_in(&shop, "mira").await.get("/studio").await.text;
    assert_has(&page, &["2 orders to ship", "The oldest is from yesterday", "/studio/shipping\">Start packing"]);
    assert_has(&page, &["<dd>2 of 100<", "/studio/drops/new?from=drp_lamp\">Run again"]);
}

#[tokio::test]
async fn a_time_zone_is_named_only_to_a_reader_in_another() {
    let shop = new_shop().await;
    add_drop(&shop, "lamp", "Lamp", json!({"starts_at": "2026-11-26T20:00[America/Chicago]", "ends_at": null})).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;

    for (zone, opening) in [
        ("America/Chicago", "Opens Thu 8 pm<"),
        ("Europe/Berlin", "Opens Thu 8 pm (Chicago)<"),
        ("Mars/Olympus", "Opens Thu 8 pm<"),
    ] {
        mira.cookies.insert("livedrop_zone".to_owned(), zone.to_owned());
        assert_has(&mira.get("/studio").await.text, &[opening]);
    }
}

#[tokio::test]
async fn only_open_disputes_are_a_task() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for (from, to, is_task) in [(None, Dispute::Open, true), (Some(Dispute::Open), Dispute::Won, false)] {
        let order_id = shop.with_ids("ord_low").parse().expect("an id");
        shop.backend().execute(ReportDispute { order_id, from, to, amount: None, still_lost: None });
        assert_eq!(mira.get("/studio").await.text.contains("1 open dispute"), is_task, "{to:?}");
    }
}

#[tokio::test]
async fn every_drop_is_reached_by_paging_by_state_and_by_searching() {
    let shop = new_shop().await;
    let long_name = format!("Heron {}", "ü".repeat(190));
    add_product(&shop, "rerun", &long_name).await;
    for number in 10..35 {
        shop.advance(1);
        match number % 2 {
            0 => add_drop_of(&shop, &format!("n{number}"), "prd_rerun", json!({})).await,
            _ => add_drop(&shop, &format!("n{number}"), &format!("Mug {number}"), json!({})).await,
        }
        if number < 30 {
            change_status(&shop, &format!("drp_n{number}"), "end").await;
        }
    }
    add_product(&shop, "unsold", "Heron without a drop").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let named = |numbers: Vec<u32>| numbers.into_iter().map(|number| format!("n{number}")).collect::<Vec<_>>();
    for (query, expected) in [
        ("", (10..35).rev().collect()),
        ("status=live", (30..35).rev().collect()),
        ("status=ended", (10..30).rev().collect()),
        ("status=upcoming", vec![]),
        ("q=HERO", (10..35).rev().step_by(2).collect()),
        ("q=mug", (11..34).rev().step_by(2).collect()),
        ("q=mug+21&status=live", vec![21]),
        ("q=drp_n12", vec![12]),
        ("q=nothing", vec![]),
    ] {
        assert_eq!(listed_drops(&mut mira, &format!("/studio/drops?{query}")).await, named(expected), "{query}");
    }
    shop.add_account("olga", "creator").await;
    for query in ["", "q=mug", "q=drp_n12"] {
        assert_eq!(shop.get("olga", &format!("/v1/me/drops?{query}")).await["items"], json!([]), "{query}");
    }
}

#[tokio::test]
async fn a_search_lists_the_newest_drops_first_however_many_products_match() {
    let shop = new_shop().await;
    for number in 10..50 {
        shop.advance(1);
        let name = if number % 3 == 0 { "Fern print" } else { "Heron print" };
        add_drop(&shop, &format!("n{number}"), name, json!({})).await;
    }
    for number in 0..70 {
        add_product(&shop, &format!("unsold{number}"), "Heron without a drop").await;
    }
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for (query, is_fern) in [("heron", false), ("heron+print", false), ("fern", true)] {
        let numbers = (10..50).rev().filter(|number| (number % 3 == 0) == is_fern);
        let expected: Vec<String> = numbers.map(|number| format!("n{number}")).collect();
        assert_eq!(listed_drops(&mut mira, &format!("/studio/drops?q={query}")).await, expected, "{query}");
    }
}

#[tokio::test]
async fn followers_are_counted_by_day_and_listed_newest_first() {
    let shop = new_shop().await;
    assert_has(&Browser::signed_in(&shop, "mira").await.get("/studio/followers").await.text, &["No followers yet"]);
    for buyer in ["ben", "ada"] {
        shop.advance(1);
        shop.call(buyer, "PUT /v1/me/following/usr_mira", Value::Null).await;
    }
    wait_days(&shop, 2, &["mira", "ben", "cleo"]).await;
    shop.call("cleo", "PUT /v1/me/following/usr_mira", Value::Null).await;
    shop.call("ben", "DELETE /v1/me/following/usr_mira", Value::Null).await;

    let history = shop.get("mira", "/v1/me/followers/history?days=4").await;
    let day = |day: &Value| format!("{} {} +{} -{}", day["day"], day["followers"], day["gained"], day["lost"]);
    let days: Vec<String> = history["days"].as_array().expect("a list").iter().map(day).collect();
    let expected =
        ["\"2026-11-22\" 0 +0 -0", "\"2026-11-23\" 2 +2 -0", "\"2026-11-24\" 2 +0 -0", "\"2026-11-25\" 2 +1 -1"];
    assert_eq!(days, expected);
    assert_eq!(shop.try_call("mira", "GET /v1/me/followers/history?days=367", Value::Null).await.0, 422);

    let first = shop.get("mira", "/v1/me/followers?limit=1").await;
    let cursor = first["next_cursor"].as_str().expect("there are two");
    let second = shop.get("mira", &format!("/v1/me/followers?limit=1&cursor={cursor}")).await;
    let seen = json!([first["items"][0]["display_name"], second["items"][0]["display_name"], second["has_more"]]);
    assert_eq!(seen, json!(["Cleo", "Ada", false]));

    let page = Browser::signed_in(&shop, "mira").await.get("/studio/followers").await.text;
    assert_has(&page, &["from 0 to 2", ">Cleo</bdi>", ">Ada</bdi>"]);
    assert!(!page.contains("These names are public"), "{page}");
    assert!(!page.contains("ada@") && !page.contains(">Ben</bdi>"), "{page}");
}

#[tokio::test]
async fn the_studio_works_while_older_orders_are_indexed() {
    let shop = shop_with_options(Options { state_version: 3, ..Options::default() }).await;
    shop.backend().activate_latest_version();
    shop.call("ada", "PUT /v1/me/following/usr_mira", Value::Null).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for (url, part) in [
        ("/studio", "97 of 100"),
        ("/studio/drops?q=ferry", "97 of 100 sold"),
        ("/studio/drops?status=ended", "100 of 100 sold"),
        ("/studio/drops/drp_low", "incl. shipping and tax</dt>\n<dd>€4,753"),
        ("/studio/drops/drp_low/cancel", "refund €4,753.00"),
        ("/studio/drops/drp_low/share", "https://shop.example/drops/drp_low"),
        ("/studio/followers", ">Ada</bdi>"),
        ("/studio/profile", "Public profile"),
        ("/studio/notifications", "First sale"),
    ] {
        assert_has(&mira.get(url).await.text, &[part]);
    }
}
