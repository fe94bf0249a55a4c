//! A signed-in page that is joined from cached HTML is the page that the templates render for the visitor alone.

use std::io::Read;
use std::sync::Arc;

use axum::body::{Body, to_bytes};
use flate2::read::GzDecoder;
use http::{Request, StatusCode, header};
use livedrop_in_process_shop::Shop;
use livedrop_pages::PageCache;
use serde_json::{Value, json};

use super::browser::{Browser, settings};
use super::sample_shop::{add_drop, add_drop_of, add_product, sample_shop};

const OPENING: &str = "2026-11-23T13:22:00Z";
const CSRF_COOKIE: &str = "livedrop_form";
/// Not even a slow connection needs long for this much.
const FIRST_SCREEN_BYTES: usize = 32 << 10;

/// One person, at a node with a cache and at one without.
struct Person {
    name: &'static str,
    cached: Browser,
    plain: Browser,
}

async fn people(shop: &Shop, names: &[&'static str]) -> Vec<Person> {
    let with_cache = Browser::with_cache(shop, settings(), Arc::new(PageCache::new(32 << 20)));
    let without_cache = Browser::new(shop);
    let mut people = Vec::new();
    for &name in names {
        let mut cached = with_cache.window().sign_in(name).await;
        cached.cookies.insert(CSRF_COOKIE.to_owned(), format!("{name}'s<token>"));
        cached.offers_guests = true;
        let mut plain = without_cache.window();
        plain.cookies.clone_from(&cached.cookies);
        plain.offers_guests = true;
        people.push(Person { name, cached, plain });
    }
    people
}

/// A response as it was sent.
struct Sent {
    status: StatusCode,
    is_compressed: bool,
    bytes: Vec<u8>,
}

impl Sent {
    async fn of(browser: &Browser, request: Request<Body>) -> Self {
        let (head, body) = browser.request(request).await.into_parts();
        assert_eq!(head.headers[header::CACHE_CONTROL], "private, no-store");
        Sent {
            status: head.status,
            is_compressed: head.headers.contains_key(header::CONTENT_ENCODING),
            bytes: to_bytes(body, usize::MAX).await.unwrap().to_vec(),
        }
    }

    fn html(&self) -> String {
        if !self.is_compressed {
            return String::from_utf8(self.bytes.clone()).unwrap();
        }
        let mut html = String::new();
        GzDecoder::new(self.bytes.as_slice()).read_to_string(&mut html).unwrap();
        html
    }
}

/// The lines of a page without its idempotency keys and CSRF token, which must all differ from those in `keys`.
fn lines_without_keys(html: &str, keys: &mut Vec<String>) -> Vec<String> {
    let mut rest = html.to_owned();
    for field in ["name=\"press\" value=\"", "name=\"key\" value=\""] {
        let values = html.split(field).skip(1).map(|after| after.split('"').next().unwrap());
        for key in values.filter(|value| value.len() == 32) {
            assert!(keys.iter().all(|known| known != key), "{key} was sent before");
            keys.push(key.to_owned());
            rest = rest.replace(key, "KEY");
        }
    }
    if let Some((_, after)) = html.split_once("name=\"form_token\" value=\"") {
        let token = after.split('"').next().unwrap();
        assert!(keys.iter().all(|known| known != token), "{token} was sent before");
        keys.push(token.to_owned());
        rest = rest.replace(token, "TOKEN");
    }
    rest.lines().map(str::to_owned).collect()
}

/// Returns the response of the node with the cache.
async fn assert_same(person: &Person, keys: &mut Vec<String>, request: impl Fn() -> Request<Body>) -> Sent {
    let cached = Sent::of(&person.cached, request()).await;
    let plain = Sent::of(&person.plain, request()).await;
    let what = format!("{} at {}", person.name, request().uri());
    assert_eq!(cached.status, plain.status, "{what}");
    let cached_lines = lines_without_keys(&cached.html(), keys);
    let plain_lines = lines_without_keys(&plain.html(), keys);
    for (cached_line, plain_line) in cached_lines.iter().zip(&plain_lines) {
        // A press is a log entry, so the second page names a later one.
        if request().method().is_safe() || !plain_line.contains("Served by node") {
            assert_eq!(cached_line, plain_line, "{what}");
        }
    }
    assert_eq!(cached_lines.len(), plain_lines.len(), "{what}");
    cached
}

/// A view from another page of the shop, by a browser that accepts gzip.
fn view(address: &str) -> Request<Body> {
    let request = Request::get(address).header("sec-fetch-site", "same-origin");
    request.header(header::ACCEPT_ENCODING, "gzip").body(Body::empty()).unwrap()
}

/// Adds `drp_{id}` with a cart and so many pieces, which are of two products.
async fn add_grid(shop: &Shop, id: &str, pieces: usize, terms: Value) {
    add_product(shop, id, "Ash Mug").await;
    add_product(shop, &format!("{id}bowl"), "Tide Bowl").await;
    let item = |number: usize| {
        let product = if number < pieces / 2 { format!("prd_{id}") } else { format!("prd_{id}bowl") };
        json!({"sku": format!("p{number}"), "stock": 1, "product_id": product, "variant": format!("No. {number}")})
    };
    let mut all = json!({
        "title": "Kiln", "cart": true, "stock": null, "per_customer_limit": 0, "low_stock_threshold": 0,
        "items": (0..pieces).map(item).collect::<Vec<_>>(),
    });
    all.as_object_mut().unwrap().extend(terms.as_object().unwrap().clone());
    add_drop_of(shop, id, &format!("prd_{id}"), all).await;
}

#[tokio::test]
async fn every_kind_of_visitor_gets_their_own_page_of_every_kind_of_drop() {
    let shop = sample_shop().await;
    let room = json!({"waiting_room": true, "starts_at": OPENING, "share_per_source": false});
    let sizes = json!({"stock": null, "items": [{"sku": "S", "stock": 5}, {"sku": "M", "stock": 5}]});
    add_drop(&shop, "sizes", "Heron Tee", sizes).await;
    add_drop(&shop, "many", "Postcard", json!({"per_customer_limit": 0})).await;
    add_drop(&shop, "room", "Kiln Lamp", room.clone()).await;
    add_grid(&shop, "grid", 24, json!({})).await;
    add_grid(&shop, "picks", 24, room).await;
    shop.call("ben", "PATCH /v1/me", json!({"display_name": "<b>\"ben\" & <slot></slot> {{ x }}"})).await;
    shop.call("fan", "PATCH /v1/me", json!({"display_name": "Guest"})).await;
    for name in ["ada", "ben"] {
        shop.call(name, "PUT /v1/me/following/usr_mira", Value::Null).await;
        shop.call(name, "PUT /v1/drops/drp_room/entry", json!({})).await;
        shop.call(name, "PUT /v1/drops/drp_gone/waitlist", json!({"quantity": 1})).await;
        shop.reserve(name, &format!("ord_{name}"), "drp_live", 1).await;
        shop.reserve(name, &format!("ord_many{name}"), "drp_many", 2).await;
        shop.advance(7_000);
    }
    shop.call("ada", "PUT /v1/drops/drp_picks/entry", json!({"picks": [{"sku": "p3"}, {"sku": "p23"}]})).await;
    shop.call("ben", "POST /v1/orders", json!({"drop_id": "drp_grid", "sku": "p10", "quantity": 1})).await;
    let people = people(&shop, &["ada", "ben", "fan", "greta", "nell", "mira", "ops"]).await;
    let drops = ["live", "many", "soon", "gone", "paused", "over", "off", "sizes", "room", "grid", "picks"];
    let mut keys = Vec::new();
    for person in &people {
        for drop in drops {
            let address = format!("/drops/drp_{drop}?from={}&to=%22", person.name);
            let sent = assert_same(person, &mut keys, || view(&address)).await;
            assert!(sent.status == StatusCode::OK && sent.is_compressed, "{address}");
        }
        for address in [
            "/drops/drp_sizes?sku=M",
            "/drops/drp_grid?sku=none",
            "/drops/drp_grid?sku=p2",
            "/drops/drp_grid?sku=p20",
            "/@mira/ceramic-moon-lamp",
        ] {
            let first_visit = || Request::get(address).body(Body::empty()).unwrap();
            assert!(!assert_same(person, &mut keys, first_visit).await.is_compressed);
        }
    }
}

#[tokio::test]
async fn a_late_press_gets_the_page_with_its_ticket() {
    let shop = sample_shop().await;
    add_drop(&shop, "last", "Last Lantern", json!({"stock": 1})).await;
    shop.reserve("fan", "ord_last", "drp_last", 1).await;
    let mut keys = Vec::new();
    for person in people(&shop, &["ada", "ben", "nell"]).await {
        let key = format!("late-{}", person.name);
        let fields = [("form_token", person.cached.cookies[CSRF_COOKIE].as_str()), ("key", key.as_str())];
        let press = || {
            let request = Request::post("/drops/drp_last/buy").header(header::ACCEPT_ENCODING, "gzip");
            let request = request.header(header::CONTENT_TYPE, "application/x-www-form-urlencoded");
            request.body(Body::from(serde_urlencoded::to_string(fields).unwrap())).unwrap()
        };
        let sent = assert_same(&person, &mut keys, press).await;
        assert!(sent.status == StatusCode::CONFLICT && sent.is_compressed);
        assert!(sent.html().contains("/why\""));
    }
}

#[tokio::test]
async fn the_first_screen_of_the_largest_grid_can_be_read_before_the_rest_has_arrived() {
    let shop = sample_shop().await;
    add_grid(&shop, "grid", 500, json!({})).await;
    shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_grid", "sku": "p499", "quantity": 1})).await;
    let people = people(&shop, &["ada"]).await;
    let sent = assert_same(&people[0], &mut Vec::new(), || view("/drops/drp_grid")).await;
    assert!(sent.bytes.len() * 4 < sent.html().len(), "{} bytes", sent.bytes.len());

    let mut start = Vec::new();
    let cut_off = GzDecoder::new(&sent.bytes[..FIRST_SCREEN_BYTES]).read_to_end(&mut start);
    assert!(cut_off.is_err(), "the page goes on");
    let start = String::from_utf8_lossy(&start);
    for part in ["</head>", "<h1", "id=\"cart\"", "data-order=", "data-item=\"20\""] {
        assert!(start.contains(part), "no {part} in the first bytes");
    }
}
