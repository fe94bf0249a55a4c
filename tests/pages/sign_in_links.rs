//! The links with which the operator's own site signs browsers in, and the ways back to that site.

use axum::body::Body;
use http::{Method, Request, StatusCode, header};
use livedrop_in_process_shop::{Shop, email, text_at};
use livedrop_pages::{Branding, BrandingSources, Settings};
use serde_json::json;

use super::browser::{Browser, PageResponse, settings};
use super::guests::{press, stranger};
use super::sample_shop::sample_shop;

const QUESTION: &str = "Is this you?";

/// The path of a new link for Kim.
async fn new_link(shop: &Shop) -> String {
    let kim = json!({"external_id": "1042", "email": email("kim"), "display_name": "<b>Kim", "next": "/orders"});
    let url = text_at(&shop.call(shop.operator_token(0), "POST /v1/admin/customer_sessions", kim).await, "url");
    url[url.find("/sign-in/").expect("it is a page of the shop")..].to_owned()
}

fn with_own_site(shop: &Shop) -> Browser {
    let sources = BrandingSources {
        name: "Shop".into(),
        sign_in_url: "https://club.example/drops?from=shop".into(),
        ..BrandingSources::default()
    };
    let branding = Branding::install(sources).expect("the URL is valid");
    Browser::with_settings(shop, Settings { branding, ..settings() })
}

async fn open(browser: &mut Browser, method: Method, link: &str, headers: &[(&str, &str)]) -> PageResponse {
    let request = Request::builder().method(method).uri(link);
    let request = headers.iter().fold(request, |request, (name, value)| request.header(*name, *value));
    browser.send(request.body(Body::empty()).unwrap()).await
}

async fn is_kim(browser: &mut Browser) -> bool {
    browser.get("/").await.text.contains(&email("kim"))
}

#[tokio::test]
async fn a_sign_in_link_works_once() {
    let shop = sample_shop().await;
    let link = new_link(&shop).await;
    let mut browser = Browser::new(&shop);
    assert_eq!(browser.get(&link).await.location(), "/orders");
    assert!(is_kim(&mut browser).await);
    assert_eq!(browser.get(&new_link(&shop).await).await.location(), "/orders", "Kim is not asked");

    let mut other = Browser::new(&shop);
    for dead in [&link, &link.replace("/sl_", "/sl_A")] {
        let page = other.get(dead).await;
        assert_eq!(page.status, StatusCode::NOT_FOUND);
        assert!(page.text.contains("was used already"), "{}", page.text);
    }
    assert!(!is_kim(&mut other).await);

    let onward = "<a class=\"button big\" href=\"/orders\"";
    assert!(browser.get(&link).await.text.contains(onward), "Kim finds her way from the used link");
    assert!(!browser.get(&link.replace("next=", "next=%2F")).await.text.contains("href=\"//orders"));
}

#[tokio::test]
async fn previews_do_not_use_a_sign_in_link_up() {
    let shop = sample_shop().await;
    let link = new_link(&shop).await;
    let mut browser = Browser::new(&shop);
    for (method, sent) in [
        (Method::HEAD, ("accept", "*/*")),
        (Method::GET, ("sec-purpose", "prefetch")),
        (Method::GET, ("sec-fetch-dest", "image")),
    ] {
        let page = open(&mut browser, method, &link, &[sent]).await;
        assert_eq!((page.status, page.header(header::CACHE_CONTROL)), (StatusCode::OK, "private, no-store"));
        assert_eq!(page.header(header::REFERRER_POLICY), "same-origin");
    }
    assert_eq!(browser.get(&link).await.location(), "/orders");
}

#[tokio::test]
async fn a_sign_in_link_asks_whoever_has_something_to_lose() {
    let shop = sample_shop().await;
    shop.add_account("olive", "operator").await;
    let mut guest = stranger(&shop);
    let cart = press(&mut guest, "/drops/drp_live/buy", &[]).await.location().to_owned();

    let mut browsers = vec![guest];
    for name in ["ada", "mira", "olive"] {
        browsers.push(Browser::signed_in(&shop, name).await);
    }
    for browser in &mut browsers {
        let link = new_link(&shop).await;
        let page = browser.get(&link).await.text;
        assert!(page.contains(QUESTION) && page.contains(&email("kim")) && !page.contains("<b>Kim"), "{page}");
        assert_eq!(browser.post(&link, &[]).await.status, StatusCode::FORBIDDEN);
        assert!(!is_kim(browser).await);

        assert_eq!(browser.submit_form(&link, &link, &[]).await.location(), "/orders");
        assert!(is_kim(browser).await);
    }
    let order = shop.get("mira", &format!("/v1{cart}")).await;
    assert_eq!([&order["status"], &order["external_id"]], ["reserved", "1042"]);
}

#[tokio::test]
async fn a_sign_in_link_asks_visitors_from_other_sites_than_the_operators() {
    let shop = sample_shop().await;
    for (from, referrer, is_asked) in [
        ("cross-site", "https://club.example/", false),
        ("same-site", "", false),
        ("cross-site", "https://club.example.evil.example/", true),
        ("none", "", true),
    ] {
        let headers = [("sec-fetch-site", from), ("referer", referrer)];
        let page = open(&mut with_own_site(&shop), Method::GET, &new_link(&shop).await, &headers).await;
        assert_eq!(page.text.contains(QUESTION), is_asked, "{from} {referrer}");
        assert_eq!(page.status.is_redirection(), !is_asked, "{from} {referrer}");
    }
}

#[tokio::test]
async fn a_sign_in_link_asks_visitors_from_any_other_site_if_the_operators_is_not_known() {
    let shop = sample_shop().await;
    for (from, is_asked) in [("cross-site", true), ("none", true), ("same-site", false)] {
        let headers = [("sec-fetch-site", from), ("referer", "https://club.example/")];
        let mut browser = Browser::new(&shop);
        let page = open(&mut browser, Method::GET, &new_link(&shop).await, &headers).await;
        assert_eq!(page.text.contains(QUESTION), is_asked, "{from}");
        assert_eq!(is_kim(&mut browser).await, !is_asked, "{from}");
    }
}

#[tokio::test]
async fn sign_in_links_to_the_operators_site_except_for_sellers_and_operators() {
    let shop = sample_shop().await;
    let mut browser = with_own_site(&shop);
    let there = "https://club.example/drops?from=shop&#38;next=%2Fdrops%2F";
    let drop = browser.get("/drops/drp_live").await.text;
    assert!(drop.contains(there) && drop.contains("<a href=\"https://club.example/\">club.example</a>"), "{drop}");

    let page = browser.get("/sign-in?next=/drops/drp_live").await.text;
    assert!(page.contains(there) && page.contains("Sign in at"), "{page}");
    assert!(!browser.get("/sign-in?next=/studio").await.text.contains("Sign in at"));
    assert_eq!(browser.sign_in("mira").await.get("/studio").await.status, StatusCode::OK);
}
