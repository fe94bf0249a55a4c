//! Pages with the cache on: what is shared, what stays personal, and how soon changes show.

use std::sync::Arc;

use futures_util::future::join_all;
use http::{StatusCode, header};
use livedrop_in_process_shop::{Shop, email};
use livedrop_pages::PageCache;
use serde_json::{Value, json};

use super::browser::{Browser, settings};
use super::sample_shop::{change_status, sample_shop, shop_with_terms};

const PAGES: [&str; 4] = ["/", "/drops/drp_live", "/@mira/ceramic-moon-lamp", "/@mira"];
/// How far a page in great demand may be behind, in milliseconds.
const INTERVAL_MS: u64 = 100;

/// Its windows share the cache, and have no cookies yet.
fn stranger(shop: &Shop) -> (Browser, Arc<PageCache>) {
    let cache = Arc::new(PageCache::new(8 << 20));
    (Browser::with_cache(shop, settings(), cache.clone()), cache)
}

/// Looks at a page after each of many log entries, as a crowd does at an opening.
async fn put_in_demand(shop: &Shop, browser: &mut Browser, page: &str) {
    for number in 0..10 {
        shop.call("nell", "PATCH /v1/me", json!({"display_name": format!("Nell {number}")})).await;
        browser.get(page).await;
    }
}

#[tokio::test]
async fn a_second_view_reads_nothing_public_and_is_the_same_page() {
    let shop = sample_shop().await;
    let (mut visitor, _) = stranger(&shop);
    let mut ada = visitor.window().sign_in("ada").await;
    for page in PAGES {
        let uncached = Browser::new(&shop).get(page).await.text;
        visitor.get(page).await;
        ada.get(page).await;
        let before = shop.requests().len();
        let tracked = visitor.get(&format!("{page}?fbclid=different-for-everybody")).await;
        assert_eq!((tracked.text, shop.requests().len()), (uncached, before), "{page}");
        assert_eq!(ada.get(page).await.header(header::CACHE_CONTROL), "private, no-store");
        let is_personal = |request: &String| request.starts_with("GET /v1/me");
        assert!(shop.requests()[before..].iter().all(is_personal), "{page}: {:?}", &shop.requests()[before..]);
    }
}

#[tokio::test]
async fn strangers_share_the_pages_of_an_archive() {
    let shop = sample_shop().await;
    let (mut visitor, _) = stranger(&shop);
    let first = visitor.get("/creators/usr_mira/archive").await.text;
    let before = shop.requests().len();
    assert_eq!(visitor.get("/creators/usr_mira/archive").await.text, first);
    assert_eq!(shop.requests().len(), before);
}

#[tokio::test]
async fn no_visitor_of_a_crowd_gets_the_data_of_another() {
    let shop = shop_with_terms(json!({"stock": 8})).await;
    let (nobody, cache) = stranger(&shop);
    let names: Vec<String> = (10..34).map(|number| format!("visitor{number}")).collect();
    let mut browsers = Vec::new();
    for name in &names {
        shop.add_account(name, "buyer").await;
        browsers.push(nobody.window().sign_in(name).await);
    }
    // Returns what the visitor and a stranger beside them were sent, and what only the visitor may know.
    let visit = async |(mut browser, name): (Browser, &String)| {
        let (mut own, mut public, mut secrets) = (String::new(), String::new(), vec![email(name)]);
        let page = browser.get("/drops/drp_live").await;
        secrets.extend(["form_token", "key"].map(|field| page.hidden("/drops/drp_live/buy", field)));
        let pressed = browser.submit_form("/drops/drp_live", "/drops/drp_live/buy", &[]).await;
        secrets.extend((pressed.status == StatusCode::SEE_OTHER).then(|| pressed.location().to_owned()));
        own += &(page.text + &pressed.text);
        for page in PAGES {
            own += &browser.get(page).await.text;
            let shared = nobody.window().get(page).await;
            assert!(shared.status == StatusCode::OK && !shared.headers.contains_key(header::SET_COOKIE), "{page}");
            public += &shared.text;
        }
        (own, public, secrets)
    };
    let visits = join_all(browsers.into_iter().zip(&names).map(visit)).await;
    assert_eq!(visits.iter().filter(|(_, _, secrets)| secrets.len() == 4).count(), 8, "eight hold a unit");
    for (one, (_, _, secrets)) in visits.iter().enumerate() {
        for (other, (own, public, _)) in visits.iter().enumerate() {
            for secret in secrets {
                assert_eq!(own.contains(secret), one == other, "{secret} of {one} in the pages of {other}");
                assert!(!public.contains(secret), "{secret} in a stranger's page");
            }
        }
    }
    assert!(cache.stats().hits > cache.stats().renders);
}

#[tokio::test]
async fn an_edit_a_sell_out_and_a_takedown_show_at_once() {
    let shop = shop_with_terms(json!({"stock": 1})).await;
    let (visitor, _) = stranger(&shop);
    let mut browsers = [visitor.window(), visitor.window().sign_in("ada").await];
    let mut count_pages_with = async |words: &str| {
        let mut count = 0;
        for browser in &mut browsers {
            for page in PAGES {
                count += usize::from(browser.get(page).await.text.contains(words));
            }
        }
        count
    };
    assert_eq!(count_pages_with("Ceramic Moon Lamp").await, 8);
    shop.call("mira", "PATCH /v1/products/prd_live", json!({"name": "Ceramic Moon Lamp!"})).await;
    assert_eq!(count_pages_with("Ceramic Moon Lamp!").await, 8);
    shop.reserve("ben", "ord_1", "drp_live", 1).await;
    assert_eq!(count_pages_with("All in carts").await, 8);
    shop.pay("ben", "ord_1").await;
    // The home page does not list what is sold out.
    assert_eq!(count_pages_with("Ceramic Moon Lamp!").await, 6);
    assert_eq!(count_pages_with("state sold-out").await, 4);
    shop.call("ops", "PUT /v1/admin/takedowns/prd_live", json!({"ground": "terms", "reason": "A copy."})).await;
    assert_eq!(count_pages_with("Ceramic Moon Lamp").await, 0);
}

#[tokio::test]
async fn what_only_its_creator_may_see_is_not_shared() {
    let shop = sample_shop().await;
    shop.call("ops", "PUT /v1/admin/takedowns/drp_live", json!({"ground": "terms", "reason": "A copy."})).await;
    let (mut visitor, _) = stranger(&shop);
    let (mut mira, mut ada) = (visitor.window().sign_in("mira").await, visitor.window().sign_in("ada").await);
    assert!(mira.get("/drops/drp_live").await.text.contains("Ceramic Moon Lamp"));
    for browser in [&mut visitor, &mut ada] {
        assert_eq!(browser.get("/drops/drp_live").await.status, StatusCode::NOT_FOUND);
    }
}

#[tokio::test]
async fn a_page_in_demand_is_one_interval_behind_at_most() {
    let shop = sample_shop().await;
    let (mut visitor, _) = stranger(&shop);
    put_in_demand(&shop, &mut visitor, "/drops/drp_live").await;
    change_status(&shop, "drp_live", "pause").await;
    assert!(visitor.get("/drops/drp_live").await.text.contains("state live"));
    shop.advance(INTERVAL_MS);
    assert!(visitor.get("/drops/drp_live").await.text.contains("state paused"));
}

#[tokio::test]
async fn a_late_press_never_gets_a_page_with_units_left() {
    let shop = shop_with_terms(json!({"stock": 1})).await;
    let (visitor, cache) = stranger(&shop);
    let (mut ada, mut fan) = (visitor.window().sign_in("ada").await, visitor.window().sign_in("fan").await);
    put_in_demand(&shop, &mut ada, "/drops/drp_live").await;
    shop.reserve("ben", "ord_1", "drp_live", 1).await;
    assert!(ada.get("/drops/drp_live").await.text.contains("state live"), "the cache is behind");
    let renders = cache.stats().renders;
    for browser in [&mut ada, &mut fan] {
        let late = browser.submit_form("/drops/drp_live", "/drops/drp_live/buy", &[]).await;
        assert_eq!(late.status, StatusCode::CONFLICT);
        assert!(late.text.contains("state sold-out") && late.text.contains("/drops/drp_live/why"), "{}", late.text);
    }
    assert_eq!(cache.stats().renders, renders + 1);
}

#[tokio::test]
async fn a_key_has_one_outcome_on_the_page_and_in_the_api() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let pressed = ada.submit_form("/drops/drp_low", "/drops/drp_low/buy", &[("key", "same")]).await;
    let body = shop.with_ids(r#"{"drop_id":"drp_low","sku":"default","quantity":1}"#);
    assert_eq!(shop.sent_bodies("POST /v1/orders"), [body.as_str()]);
    let request = http::Request::post("/v1/orders")
        .header(header::AUTHORIZATION, format!("Bearer {}", shop.token("ada")))
        .header(header::CONTENT_TYPE, "application/json")
        .header("idempotency-key", "same");
    let again = tower::ServiceExt::oneshot(shop.router(0), request.body(axum::body::Body::from(body)).unwrap()).await;
    assert_eq!(again.unwrap().headers()["idempotent-replayed"], "true");
    let orders: Value = shop.get("ada", "/v1/me/orders").await;
    assert_eq!(format!("/orders/{}", orders["items"][0]["id"].as_str().unwrap()), shop.with_ids(pressed.location()));
}

#[tokio::test]
async fn an_api_key_is_no_session() {
    let shop = sample_shop().await;
    shop.sign_in("ada").await;
    let key = shop.call("ada", "POST /v1/me/api_keys", json!({"name": "reader", "rights": ["read"]})).await;
    let mut browser = Browser::new(&shop);
    browser.cookies.insert("livedrop_session".into(), format!("9999999999~{}~rt", key["key"].as_str().unwrap()));
    assert_eq!(browser.get("/orders").await.location(), "/sign-in?next=%2Forders");
}
