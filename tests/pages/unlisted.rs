//! Walks everything that strangers and followers can read, and finds no unlisted drop and no product that was made for one.

use axum::body::Body;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::{Request, header};
use http_body_util::BodyExt;
use livedrop_domain::DropId;
use livedrop_in_process_shop::{Shop, euros};
use serde_json::{Value, json};
use tower::ServiceExt;

use super::browser::Browser;
use super::sample_shop::{add_drop, sample_shop};

/// Every unlisted drop and product has one of these in its name.
const SECRETS: [&str; 3] = ["drp_secret", "prd_secret", "Quokka"];
/// What a path's parameter can be for somebody without a link.
const KNOWN: [&str; 10] =
    ["drp_live", "drp_low", "drp_over", "drp_left", "prd_live", "prd_low", "prd_over", "prd_left", "usr_mira", "mira"];
const QUERIES: [&str; 13] = [
    "",
    "?limit=1",
    "?status=live",
    "?status=upcoming",
    "?status=ended",
    "?status=ended&limit=1",
    "?creator_id=usr_mira",
    "?creator_id=usr_mira&limit=1",
    "?product_id=prd_live",
    "?tag=teapot",
    "?q=teapot",
    "?q=lamp",
    "?ids=prd_live,prd_low,prd_left,usr_mira",
];

async fn add_unlisted(shop: &Shop, name: &str, mut drop: Value) {
    drop["unlisted"] = json!(true);
    drop["title"] = json!(format!("Quokka {name}"));
    shop.add_drop("mira", &format!("drp_secret{name}"), drop).await;
}

/// Unlisted drops in every status, of a new product and of public ones, with all that followers could be told of.
async fn add_unlisted_drops(shop: &Shop) {
    let product = json!({"name": "Quokka teapot", "price": euros(9_000), "tags": ["teapot"], "draft": true});
    shop.add_product("mira", "prd_secret", product).await;

    let taken = json!([{"sku": "default", "stock": 2, "from_shelf": 2, "take_over": true}]);
    add_unlisted(shop, "live", json!({"product_id": "prd_live", "items": taken})).await;
    add_unlisted(shop, "left", json!({"product_id": "prd_left", "stock": 2, "from_shelf": 2})).await;
    add_unlisted(shop, "new", json!({"product_id": "prd_secret", "stock": 3, "low_stock_threshold": 2})).await;
    add_unlisted(shop, "sold", json!({"product_id": "prd_over", "stock": 1})).await;
    add_unlisted(shop, "off", json!({"product_id": "prd_secret", "stock": 1})).await;
    let early = json!({"followers_since": "2026-11-23T13:18:00Z"});
    let later =
        json!({"product_id": "prd_over", "stock": 4, "starts_at": "2026-11-26T12:00:00Z", "early_access": early});
    add_unlisted(shop, "later", later).await;

    shop.buy("ben", "ord_new", "drp_secretnew", 1).await;
    shop.buy("ben", "ord_sold", "drp_secretsold", 1).await;
    shop.call("mira", "POST /v1/drops/drp_secretsold/end", Value::Null).await;
    shop.call("mira", "POST /v1/drops/drp_secretoff/cancel", Value::Null).await;
    shop.call("mira", "PATCH /v1/drops/drp_secretlater", json!({"starts_at": "2026-11-27T12:00:00Z"})).await;
    let copy = shop.call("mira", "POST /v1/drops/drp_secretsold/duplicate", json!({})).await;
    shop.name("drp_secretcopy", copy["id"].as_str().unwrap());
}

#[track_caller]
fn assert_secret(shop: &Shop, place: &str, text: &str) {
    let text = shop.with_names(text).to_lowercase();
    for secret in SECRETS {
        assert!(!text.contains(&secret.to_lowercase()), "{place} has {secret}:\n{text}");
    }
}

/// The paths for a route's pattern, with all that a stranger knows in place of its parameters.
fn paths(pattern: &str) -> Vec<String> {
    let Some((start, rest)) = pattern.split_once('{') else {
        return QUERIES.iter().map(|query| format!("{pattern}{query}")).collect();
    };
    let end = rest.split_once('}').unwrap().1.replace("{slug}", "ceramic-moon-lamp");
    KNOWN.iter().map(|known| format!("{start}{known}{end}")).filter(|path| !path.contains('{')).collect()
}

/// The outbox of a demo has everybody's emails, and streams do not end.
fn is_walked(pattern: &&str) -> bool {
    !["/outbox", "/events", "/live"].iter().any(|end| pattern.contains(end))
}

pub async fn api_paths(shop: &Shop) -> Vec<String> {
    let document = shop.get("", "/openapi.json").await;
    let routes = document["paths"].as_object().unwrap().iter().filter(|(_, methods)| methods.get("get").is_some());
    routes.map(|(pattern, _)| pattern.as_str()).filter(is_walked).flat_map(paths).collect()
}

pub fn page_paths() -> Vec<String> {
    let table = include_str!("../../node/pages/src/routes.rs");
    let patterns = table.split('"').filter(|part| part.starts_with('/') && !part.contains(char::is_whitespace));
    let is_public = |pattern: &&str| !pattern.starts_with("/studio") && !pattern.starts_with("/ops");
    patterns.filter(is_public).filter(is_walked).flat_map(paths).collect()
}

/// What a stream sends until it has named the last public drop.
pub async fn read_stream(shop: &Shop, mut body: Body) -> String {
    let mut text = String::new();
    while !shop.with_names(&text).contains("drp_last") {
        let frame = body.frame().await.expect("the stream goes on").unwrap();
        text += &String::from_utf8_lossy(&frame.into_data().unwrap());
    }
    text
}

pub async fn open_stream(shop: &Shop, query: &str) -> Body {
    let request = Request::get(format!("/v1/events{query}"));
    let request = request.header(header::AUTHORIZATION, format!("Bearer {}", shop.token("ada")));
    let response = shop.router(0).oneshot(request.body(Body::empty()).unwrap()).await.unwrap();
    assert!(response.status().is_success(), "{response:?}");
    response.into_body()
}

#[tokio::test]
async fn no_list_search_stream_or_email_has_what_is_unlisted() {
    let shop = sample_shop().await;
    shop.call("ada", "PUT /v1/me/following/usr_mira", Value::Null).await;
    shop.call("mira", "PUT /v1/me/handle", json!({"handle": "mira"})).await;
    add_drop(&shop, "left", "Tin Cup", json!({})).await;
    shop.call("mira", "POST /v1/drops/drp_left/end", Value::Null).await;
    let _worker = shop.run_mail_worker().await;
    let stream = open_stream(&shop, "").await;
    let before = shop.get("ada", "/v1/me/notifications").await["items"][0]["id"].as_str().unwrap().to_owned();

    add_unlisted_drops(&shop).await;
    add_drop(&shop, "last", "Paper Kite", json!({})).await;

    // Followers hear of drops in order, so all news of the unlisted ones would have come by then.
    shop.expect_mail(&["ada@", "Paper Kite"]).await;
    for mail in shop.get("", "/v1/outbox").await["items"].as_array().unwrap() {
        if mail["to"].as_str().unwrap().starts_with("ada") {
            assert_secret(&shop, "an email", &mail.to_string());
        }
    }
    assert_secret(&shop, "the stream", &read_stream(&shop, stream).await);
    let resumed = open_stream(&shop, &format!("?last_event_id={before}")).await;
    assert_secret(&shop, "the resumed stream", &read_stream(&shop, resumed).await);

    let mut found = 0;
    for path in api_paths(&shop).await {
        for caller in ["", "ada"] {
            let (status, response) = shop.try_call(caller, &format!("GET {path}"), Value::Null).await;
            found += usize::from(status == 200);
            assert_secret(&shop, &path, &response.to_string());

            // A cursor is made of the id at which its page has ended.
            let cursor = BASE64_URL_SAFE_NO_PAD.decode(response["next_cursor"].as_str().unwrap_or_default());
            if let Some(id) = cursor.unwrap_or_default().last_chunk() {
                assert_secret(&shop, &path, &DropId::from_bytes(*id).to_string());
            }
        }
    }
    assert!(found > 200, "only {found} requests were answered");

    let mut browsers = [Browser::new(&shop), Browser::signed_in(&shop, "ada").await];
    for path in page_paths() {
        for browser in &mut browsers {
            let response = browser.request(Request::get(&path).body(Body::empty()).unwrap()).await;
            let headers = format!("{:?}", response.headers());
            let body = response.into_body().collect().await.unwrap().to_bytes();
            assert_secret(&shop, &path, &(headers + &String::from_utf8_lossy(&body)));
        }
    }

    let [stranger, _] = &mut browsers;
    for guessed in ["/@mira/quokka-teapot", "/@mira/quokka-live"] {
        assert_ne!(stranger.get(guessed).await.status, 200, "{guessed}");
    }
    for page in ["/drops/drp_secretnew", "/products/prd_secret"] {
        assert!(stranger.get(page).await.text.contains("noindex"), "{page}");
    }
    let series = shop.get("", "/v1/drops/drp_secretsold/series").await;
    assert!(!shop.with_names(&series.to_string()).contains("drp_secretcopy"), "one buyer's link leads to another's");
}
