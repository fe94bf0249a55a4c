//! Which language a visitor gets, and what caches hear of it.

use axum::body::Body;
use http::{Request, StatusCode, header};
use serde_json::json;

use super::browser::{Browser, PageResponse};
use super::sample_shop::{sample_shop, shop_with_terms};

/// Opens a page with a browser that is set to these languages.
async fn open(browser: &mut Browser, address: &str, accepted: &str) -> PageResponse {
    let request = Request::get(address).header(header::ACCEPT_LANGUAGE, accepted);
    browser.send(request.body(Body::empty()).unwrap()).await
}

fn language(page: &PageResponse) -> &str {
    let html = page.text.split_once("<html lang=\"").expect("a page has a language").1;
    let language = html.split('"').next().unwrap();
    assert_eq!(page.header(header::CONTENT_LANGUAGE), language);
    language
}

#[tokio::test]
async fn the_account_decides_then_the_choice_then_the_browser() {
    let shop = sample_shop().await;
    let mut visitor = Browser::new(&shop);
    assert_eq!(language(&visitor.get("/").await), "en");
    assert_eq!(language(&open(&mut visitor, "/", "de-AT, en;q=0.5").await), "de");
    assert_eq!(language(&open(&mut visitor, "/drops/drp_none", "es").await), "es", "errors, too");
    let chosen = visitor.submit_form("/search?q=moon", "/language", &[("language", "fr")]).await;
    assert_eq!((chosen.status, chosen.location()), (StatusCode::SEE_OTHER, "/search?q=moon"));
    assert_eq!(language(&open(&mut visitor, "/", "de").await), "fr");
    let mut greta = Browser::signed_in(&shop, "greta").await;
    greta.cookies.extend(visitor.cookies.clone());
    assert_eq!(language(&open(&mut greta, "/", "en").await), "de");
    assert_eq!(shop.count_requests("PATCH /v1/me"), 0);
    greta.submit_form("/", "/language", &[("language", "es")]).await;
    let requests = shop.requests();
    assert!(requests.iter().any(|one| one.starts_with("PATCH /v1/me") && one.contains(r#""language":"es""#)));
}

#[tokio::test]
async fn accounts_without_a_language_can_choose_that_of_the_page() {
    let shop = sample_shop().await;
    for (name, is_chosen) in [("ada", false), ("greta", true)] {
        let mut visitor = Browser::signed_in(&shop, name).await;
        let page = open(&mut visitor, "/", "de").await.text;
        assert_eq!(page.contains("value=\"de\" lang=\"de\" disabled>"), is_chosen, "{name}: {page}");
    }
}

#[tokio::test]
async fn a_language_can_be_chosen_on_the_answer_to_a_form() {
    let mut mira = Browser::signed_in(&sample_shop().await, "mira").await;
    let form = "/studio/drops/drp_live/delay".to_owned();
    let refused = mira.submit_form(&form, &form, &[]).await;
    let (_, next) = refused.form("/language").remove(0);
    let chosen = mira.post("/language", &[("language", "de"), ("next", &next)]).await;
    assert!(mira.get(chosen.location()).await.text.contains("Versand verschieben"));
    for (form, page) in [
        ("/creators/usr_mira/follow", "/creators/usr_mira"),
        ("/inbox/read", "/inbox"),
        ("/studio/orders/ord_1/cancel", "/studio/orders/ord_1"),
        ("/studio/webhooks/whk_1/rotate", "/studio/webhooks"),
        ("/studio/webhooks/whk_1/resend/dlv_1", "/studio/webhooks"),
        ("/sign-out", "/"),
    ] {
        assert_eq!(mira.get(form).await.location(), page, "{form}");
    }
    assert_eq!(mira.post("/orders", &[]).await.status, StatusCode::METHOD_NOT_ALLOWED);
}

#[tokio::test]
async fn the_dashboard_is_english() {
    let mut operator = Browser::signed_in(&sample_shop().await, "ops").await;
    assert_eq!(language(&open(&mut operator, "/ops", "de").await), "en");
    assert_eq!(language(&open(&mut operator, "/inbox", "de").await), "de");
}

#[tokio::test]
async fn other_sites_choose_no_language() {
    let mut visitor = Browser::new(&sample_shop().await);
    let request = Request::post("/language").header("sec-fetch-site", "cross-site");
    let request = request.header(header::CONTENT_TYPE, "application/x-www-form-urlencoded");
    let refused = visitor.send(request.body(Body::from("language=de&next=/")).unwrap()).await;
    assert_eq!(refused.status, StatusCode::FORBIDDEN);
    assert!(!visitor.cookies.contains_key("livedrop_language"));
    let away = visitor.post("/language", &[("language", "de"), ("next", "https://evil.example")]).await;
    assert_eq!(away.location(), "/");
}

#[tokio::test]
async fn shared_caches_keep_a_page_for_each_language() {
    let mut visitor = Browser::new(&sample_shop().await);
    for accepted in ["en", "de"] {
        let page = open(&mut visitor, "/", accepted).await;
        assert!(page.header(header::VARY).contains("Accept-Language"));
        assert!(page.header(header::CACHE_CONTROL).starts_with("public"), "the choice of a language is no secret");
        assert!(page.headers["cdn-cache-control"].as_bytes().starts_with(b"public"), "{accepted}");
    }
}

#[tokio::test]
async fn open_pages_are_updated_in_their_language() {
    let shop = shop_with_terms(json!({"stock": 12_345})).await;
    let visitor = Browser::new(&shop);
    for (accepted, left) in [("de", "12.345"), ("en", "12,345"), ("fr", "12\u{202f}345")] {
        let request = Request::get("/live?drops=drp_live").header(header::ACCEPT_LANGUAGE, accepted);
        let mut updates = visitor.connect_with(request.body(Body::empty()).unwrap()).await;
        updates.read_until(left).await;
    }
}
