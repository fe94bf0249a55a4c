//! The headers of every page: they fit into the default buffers of proxies, and the policy has only what the page needs.

use std::collections::BTreeSet;
use std::sync::Arc;

use aws_lc_rs::digest::{SHA256, digest};
use axum::body::Body;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use http::{HeaderMap, Request, header};
use livedrop_pages::PageCache;
use serde_json::json;

use super::browser::{Browser, PageResponse};
use super::delivery::with_stripe;
use super::on_a_node::hidden;
use super::rendering::{BUYER_PAGES, CREATOR_PAGES, OPERATOR_PAGES, PUBLIC_PAGES, busy_shop};
use super::sample_shop::sample_shop;
use crate::fixture::{Node, PASSWORD};

const HEAD_BYTES_MAX: usize = 3 << 10;
/// What a node adds to the headers of a page at most: the status line, the date, two request ids of 64 characters, the
/// trace, rate limits, HSTS and the log index. The rest is for a cookie with that index, and a long name of the cluster.
const ADDED_BYTES: usize = 700;
const SESSION_COOKIE: &str = "__Host-livedrop_session";

fn bytes_of(headers: &HeaderMap) -> usize {
    headers.iter().map(|(name, value)| name.as_str().len() + value.len() + 4).sum()
}

/// The cookie begins with the time at which its access token expires.
fn expire_session(browser: &mut Browser) {
    if let Some(session) = browser.cookies.get_mut(SESSION_COOKIE) {
        *session = format!("0~{}", session.split_once('~').unwrap().1);
    }
}

/// The listed pages, and every route with the ids of the sample shop.
fn every_page() -> BTreeSet<String> {
    let listed = [&PUBLIC_PAGES[..], &BUYER_PAGES, &CREATOR_PAGES, &OPERATOR_PAGES].concat();
    let mut pages: BTreeSet<String> = listed.into_iter().map(str::to_owned).collect();

    for (method, template, _) in livedrop_pages::route_names() {
        // That stream never ends.
        if method != "GET" || template == "/live" {
            continue;
        }
        let mut path = template.replace("{handle}", "mira").replace("{slug}", "dock-worker-jacket");
        for (folder, id) in [("drops", "drp_live"), ("orders", "ord_2"), ("products", "prd_live")] {
            path = path.replace(&format!("{folder}/{{id}}"), &format!("{folder}/{id}"));
        }
        pages.insert(path.replace("{id}", "usr_mira").replace(['{', '}', '*'], ""));
    }
    pages
}

fn assert_policy_fits(page: &PageResponse, address: &str) {
    let policy = page.header(header::CONTENT_SECURITY_POLICY);
    let allowed: BTreeSet<&str> = policy.split([' ', ';']).filter(|source| source.starts_with("'sha256-")).collect();

    let mut needed = BTreeSet::new();
    // A file that is saved is not shown under this policy.
    if !page.headers.contains_key(header::CONTENT_DISPOSITION)
        && page.header(header::CONTENT_TYPE).starts_with("text/html")
    {
        for element in page.text.split("<style").skip(1) {
            let (css, _) = element.split_once('>').unwrap().1.split_once("</style>").unwrap();
            needed.insert(format!("'sha256-{}'", STANDARD.encode(digest(&SHA256, css.as_bytes()))));
        }
    }
    assert_eq!(allowed, needed.iter().map(String::as_str).collect(), "{address}");
}

#[tokio::test]
async fn every_page_has_short_headers_and_allows_exactly_its_own_styles() {
    let shop = busy_shop().await;
    shop.call("mira", "PATCH /v1/me/look", json!({"style": "market", "colour": "#f6b93b"})).await;
    let stripe = with_stripe("https://api.stripe.com");
    let mut signed_out = Browser::with_cache(&shop, stripe, Arc::new(PageCache::new(32 << 20)));
    signed_out.host = "shop.example";

    let mut largest = (0, String::new());
    for name in [None, Some("ada"), Some("mira"), Some("ops")] {
        let mut browser = signed_out.window();
        if let Some(name) = name {
            browser = browser.sign_in(name).await;
        }

        for address in every_page() {
            // The second visit may come from the cache. It has lost its other cookies, and its session is renewed.
            for is_returning in [false, true] {
                if is_returning {
                    browser.cookies.retain(|name, _| name == SESSION_COOKIE);
                    expire_session(&mut browser);
                }
                let page = browser.get(&address).await;
                assert_policy_fits(&page, &address);
                largest = largest.max((bytes_of(&page.headers), address.clone()));

                if is_returning && name.is_some() && address == "/drops/drp_live" {
                    assert!(page.header(header::SET_COOKIE).starts_with(SESSION_COOKIE), "{:?}", page.headers);
                }
            }
        }
    }
    println!("the largest headers: {largest:?}");
    assert!(largest.0 + ADDED_BYTES <= HEAD_BYTES_MAX, "{largest:?}");
}

#[tokio::test]
async fn a_renewed_session_and_the_codes_of_many_sellers_fit_beside_the_policy() {
    let shop = busy_shop().await;
    shop.call("mira", "PATCH /v1/me/look", json!({"style": "market", "colour": "#f6b93b"})).await;
    let mut ada = Browser::new(&shop);
    ada.host = "shop.example";
    let mut ada = ada.sign_in("ada").await;

    let code = "A".repeat(39);
    for seller in 0..10 {
        for address in [
            format!("/drops/drp_live?discount={code}{seller}"),
            format!("/creators/usr_{seller:026}/discount?code={code}"),
        ] {
            expire_session(&mut ada);
            ada.cookies.remove("__Host-livedrop_form");
            let page = ada.get(&address).await;
            assert!(bytes_of(&page.headers) + ADDED_BYTES <= HEAD_BYTES_MAX, "{address}: {:?}", page.headers);
        }
    }
}

#[tokio::test]
async fn a_page_that_a_script_shows_needs_nothing_of_the_policy_before_it() {
    let shop = sample_shop().await;
    for name in ["livedrop-script", "hx-request"] {
        let request = Request::get("/sign-in").header(name, "1").body(Body::empty()).unwrap();
        let page = Browser::new(&shop).send(request).await;
        assert!(page.text.contains("rel=\"stylesheet\"") && !page.text.contains("<style"), "{name}");
    }
}

#[tokio::test]
async fn long_texts_of_a_request_make_no_long_headers() {
    let node = Node::new();
    let creator = node.account("nora", "creator").await;
    let drop = node.drop(&creator, json!({"stock": 5})).await;
    node.drop(&creator, json!({"stock": 5})).await;
    let session = node.sign_in_by_form("nora").await;

    for length in [500, 900, 1_800, 2_600, 7_000] {
        let (text, zeros) = ("!".repeat(length), "0".repeat(length));
        for address in [
            format!("/orders?from={text}"),
            format!("/drops/{text}/buy"),
            format!("/drops/{drop}/current?sku={text}"),
            format!("/continue?page=/{text}"),
            format!("/creators/usr_1/discount?code={text}"),
            format!("/creators/usr_1/discount?code={}&drop={text}", "A".repeat(480)),
            format!("/studio/earnings/receipts?year={zeros}2027"),
            format!("/studio/earnings/export?year={zeros}2027"),
            format!("/studio/earnings/export?month={zeros}2027-01"),
            format!("/v1/products?limit={zeros}1"),
        ] {
            for cookies in ["", &session] {
                let request = node.get(&address).header("host", "localhost").header("cookie", cookies);
                let response = request.header("x-correlation-id", &"x".repeat(64)).send_streaming().await;
                assert!(!response.status().is_server_error(), "{address:.60}");
                // The status line, the date and the length are added by the connection.
                assert!(
                    bytes_of(response.headers()) + 100 <= HEAD_BYTES_MAX,
                    "{address:.60}: {:?}",
                    response.headers()
                );
            }
        }
    }
}

#[tokio::test]
async fn a_sign_in_leads_on_to_a_long_url_by_a_page() {
    let node = Node::new();
    node.account("ada", "buyer").await;
    let page = node.get("/sign-in").header("host", "localhost").send().await.expect(200);
    let (form_cookie, _) = page.header("set-cookie").split_once(';').unwrap();

    let (token, long) = (hidden(&page.text, "form_token"), "x".repeat(4_000));
    let fields = format!("form_token={token}&email=ada%40example.com&password={PASSWORD}&next=/search?q={long}%26a=1");
    let request = node.call("POST", "/sign-in").header("host", "localhost").header("cookie", form_cookie);
    let signed_in = request.body(fields).send().await.expect(200);

    assert!(signed_in.text.contains(&format!("content=\"0;url=/search?q={long}&amp;a=1\"")), "{}", signed_in.text);
    let cookies = signed_in.headers.get_all(header::SET_COOKIE);
    assert!(cookies.iter().any(|cookie| cookie.as_bytes().starts_with(b"livedrop_session=")));
}
