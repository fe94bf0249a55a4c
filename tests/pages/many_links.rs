//! However many sales by link there are, the public sees what it saw without them, and their sellers still find them.

use std::collections::{BTreeMap, BTreeSet};

use axum::body::Body;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::Request;
use http_body_util::BodyExt;
use livedrop_domain::DropId;
use livedrop_domain::machine::scheduler::{self, Tick};
use livedrop_in_process_shop::{Options, Shop, euros};
use serde_json::{Value, json};

use super::browser::Browser;
use super::sample_shop::{add_drop, sample_shop, shop_with_options};
use super::unlisted::{api_paths, open_stream, page_paths, read_stream};

const ID_LENGTH: usize = "drp_".len() + 26;

/// The ids of the drops that each response names, in their order, by who has asked for what.
type Sightings = BTreeMap<String, Vec<String>>;

fn drop_ids(text: &str) -> Vec<String> {
    let found = text.match_indices("drp_").filter_map(|(at, _)| text.get(at..at + ID_LENGTH));
    found.filter(|id| id.parse::<DropId>().is_ok()).map(str::to_owned).collect()
}

/// The drops on all pages of a response, and every id that 16 consecutive bytes of a cursor spell.
async fn read_all_pages(shop: &Shop, caller: &str, path: &str) -> (Vec<String>, Vec<String>) {
    let mut shown = Vec::new();
    let mut in_cursors = Vec::new();
    let mut request = format!("GET {path}");
    loop {
        let (_, response) = shop.try_call(caller, &request, Value::Null).await;
        shown.extend(drop_ids(&response.to_string()));
        let cursor = response["next_cursor"].as_str().filter(|_| response["has_more"] != false);
        let Some(cursor) = cursor else { return (shown, in_cursors) };

        for bytes in BASE64_URL_SAFE_NO_PAD.decode(cursor).unwrap().windows(16) {
            in_cursors.push(DropId::from_bytes(bytes.try_into().unwrap()).to_string());
        }
        request = format!("GET {path}{}cursor={cursor}", if path.contains('?') { '&' } else { '?' });
    }
}

/// Reads every route and page as a stranger and as a follower.
async fn walk(shop: &Shop, secrets: &BTreeSet<String>) -> Sightings {
    let mut seen = Sightings::new();
    for path in api_paths(shop).await {
        for caller in ["", "ada"] {
            let (shown, in_cursors) = read_all_pages(shop, caller, &path).await;
            assert!(in_cursors.iter().all(|id| !secrets.contains(id)), "a cursor of {path} names a sale by link");
            seen.insert(format!("{caller} {path}"), shown);
        }
    }

    let mut browsers = [("", Browser::new(shop)), ("ada", Browser::signed_in(shop, "ada").await)];
    for path in page_paths() {
        for (caller, browser) in &mut browsers {
            let response = browser.request(Request::get(&path).body(Body::empty()).unwrap()).await;
            let headers = format!("{:?}", response.headers());
            let body = response.into_body().collect().await.unwrap().to_bytes();
            let text = shop.with_ids(&(headers + &String::from_utf8_lossy(&body)));
            seen.insert(format!("{caller} page {path}"), drop_ids(&text));
        }
    }
    seen
}

/// Live, upcoming and ended ones in turn. The upcoming ones open before every public drop.
async fn sell_by_link(shop: &Shop, seller: &str, product: &str, count: usize) -> BTreeSet<String> {
    let mut ids = BTreeSet::new();
    for n in 0..count {
        let mut link = json!({"product_id": product, "stock": 1, "unlisted": true});
        if n % 3 == 1 {
            link["starts_at"] = json!("2026-11-23T13:21:00Z");
        }

        shop.advance(1);
        let id = shop.call(seller, "POST /v1/drops", link).await["id"].as_str().unwrap().to_owned();
        if n % 3 == 2 {
            shop.call(seller, &format!("POST /v1/drops/{id}/end"), Value::Null).await;
        }
        ids.insert(id);
    }
    ids
}

async fn assert_unchanged(shop: &Shop, before: &Sightings, secrets: &BTreeSet<String>) {
    for (place, ids) in walk(shop, secrets).await {
        assert!(ids.iter().all(|id| !secrets.contains(id)), "{place} names a sale by link");
        assert_eq!(ids, before[&place], "{place}");
    }
}

/// Mira sells her lamp by link `count` times, and so do the other sellers with a product of their own.
async fn crowd_out(shop: &Shop, other_sellers: usize, count: usize) -> (Sightings, BTreeSet<String>) {
    shop.call("ada", "PUT /v1/me/following/usr_mira", Value::Null).await;
    shop.call("mira", "PUT /v1/me/handle", json!({"handle": "mira"})).await;
    for n in 0..other_sellers {
        let seller = format!("seller{n}");
        shop.add_account(&seller, "creator").await;
        shop.verify_email(&seller).await;
        let product = json!({"name": "Commission", "price": euros(900), "draft": true});
        shop.add_product(&seller, &format!("prd_commission{n}"), product).await;
    }

    let before = walk(shop, &BTreeSet::new()).await;
    let live = shop.with_ids("drp_live");
    for place in [" /v1/drops", " /v1/storefront", " /v1/drops?product_id=prd_live", "ada /v1/me/followed_products"] {
        assert!(before[place].contains(&live), "{place} lacks the live drop to begin with");
    }
    assert!(!before[" page /"].is_empty());

    let mut secrets = sell_by_link(shop, "mira", "prd_live", count).await;
    for path in ["/v1/drops?creator_id=usr_mira&limit=100", "/v1/drops?product_id=prd_live&limit=100"] {
        for insider in ["mira", "ops"] {
            let (found, _) = read_all_pages(shop, insider, path).await;
            assert!(secrets.is_subset(&found.into_iter().collect()), "{insider} misses a sale by link in {path}");
        }
    }

    for n in 0..other_sellers {
        secrets.extend(sell_by_link(shop, &format!("seller{n}"), &format!("prd_commission{n}"), count).await);
    }
    assert_unchanged(shop, &before, &secrets).await;
    (before, secrets)
}

async fn check_crowded_shop(other_sellers: usize, count: usize) {
    let shop = sample_shop().await;
    let stream = open_stream(&shop, "").await;
    let (_, secrets) = crowd_out(&shop, other_sellers, count).await;

    let mut mira = Browser::signed_in(&shop, "mira").await;
    for page in ["/studio", "/studio/site"] {
        assert!(mira.get(page).await.text.contains("Night Ferry"), "{page} lacks a live drop");
    }

    add_drop(&shop, "last", "Paper Kite", json!({})).await;
    assert!(drop_ids(&read_stream(&shop, stream).await).iter().all(|id| !secrets.contains(id)));
}

#[tokio::test]
async fn sales_by_link_change_nothing_for_the_public() {
    check_crowded_shop(0, 300).await;
}

#[tokio::test]
async fn five_thousand_sales_by_link_change_nothing_for_the_public() {
    check_crowded_shop(4, 1_000).await;
}

#[tokio::test]
async fn sales_by_link_change_nothing_before_or_after_the_backfill_of_listed_drops() {
    let shop = shop_with_options(Options { state_version: 9, ..Options::default() }).await;
    let (before, secrets) = crowd_out(&shop, 0, 300).await;

    shop.backend().activate_latest_version();
    assert!(shop.read(scheduler::needs_backfill));
    while shop.read(scheduler::needs_backfill) {
        shop.backend().execute(Tick::new(100).with_backfill());
    }
    assert_unchanged(&shop, &before, &secrets).await;
}

#[tokio::test]
async fn a_title_is_found_behind_more_drops_than_one_page_examines() {
    let shop = sample_shop().await;
    shop.call("mira", "PATCH /v1/drops/drp_low", json!({"title": "Quokka week"})).await;
    sell_by_link(&shop, "mira", "prd_live", 1_030).await;

    let first = shop.get("mira", "/v1/me/drops?q=quokka").await;
    assert_eq!((&first["items"], &first["has_more"]), (&json!([]), &json!(true)));
    let page = Browser::signed_in(&shop, "mira").await.get("/studio/drops?q=quokka").await;
    assert!(page.text.contains("Quokka week"));
}
