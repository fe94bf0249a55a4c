//! Which language a visitor gets, and what caches hear of it.

use axum::body::Body;
use http::{Request, StatusCode, header};
use livedrop_proto::rest::drops::{Drop, DropStatus, Item};

use super::browser::{Browser, PageResponse};
use super::fake_api::{FakeApi, drop};
use super::live::read_until;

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
    let api = FakeApi::new();
    let mut visitor = Browser::new(&api);
    assert_eq!(language(&visitor.get("/").await), "en");
    assert_eq!(language(&open(&mut visitor, "/", "de-AT, en;q=0.5").await), "de");
    assert_eq!(language(&open(&mut visitor, "/drops/drp_none", "es").await), "es", "errors, too");
    let chosen = visitor.submit_form("/search?q=moon", "/language", &[("language", "fr")]).await;
    assert_eq!((chosen.status, chosen.location()), (StatusCode::SEE_OTHER, "/search?q=moon"));
    assert_eq!(language(&open(&mut visitor, "/", "de").await), "fr");
    let mut greta = Browser::signed_in(&api, "greta").await;
    greta.cookies.extend(visitor.cookies.clone());
    assert_eq!(language(&open(&mut greta, "/", "en").await), "de");
    assert_eq!(api.count_requests("PATCH /v1/me"), 0);
    greta.submit_form("/", "/language", &[("language", "es")]).await;
    let requests = api.requests.lock().unwrap();
    assert!(requests.iter().any(|one| one.starts_with("PATCH /v1/me") && one.contains(r#""language":"es""#)));
}

#[tokio::test]
async fn accounts_without_a_language_can_choose_that_of_the_page() {
    let api = FakeApi::new();
    for (name, is_chosen) in [("ada", false), ("greta", true)] {
        let mut visitor = Browser::signed_in(&api, name).await;
        let page = open(&mut visitor, "/", "de").await.text;
        assert_eq!(page.contains("value=\"de\" lang=\"de\" disabled>"), is_chosen, "{name}: {page}");
    }
}

#[tokio::test]
async fn a_language_can_be_chosen_on_the_answer_to_a_form() {
    let mut mira = Browser::signed_in(&FakeApi::new(), "mira").await;
    let page = "/studio/drops/drp_live";
    let refused = mira.submit_form(page, &format!("{page}/rules"), &[]).await;
    let (_, next) = refused.form("/language").remove(0);
    let chosen = mira.post("/language", &[("language", "de"), ("next", &next)]).await;
    assert_eq!(mira.get(chosen.location()).await.location(), page);
    for (form, page) in [
        ("/creators/usr_mira/follow", "/creators/usr_mira"),
        ("/inbox/read", "/inbox"),
        ("/studio/orders/ord_1/refund", "/studio"),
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
    let mut operator = Browser::signed_in(&FakeApi::new(), "ops").await;
    assert_eq!(language(&open(&mut operator, "/ops", "de").await), "en");
    assert_eq!(language(&open(&mut operator, "/inbox", "de").await), "de");
}

#[tokio::test]
async fn other_sites_choose_no_language() {
    let mut visitor = Browser::new(&FakeApi::new());
    let request = Request::post("/language").header("sec-fetch-site", "cross-site");
    let request = request.header(header::CONTENT_TYPE, "application/x-www-form-urlencoded");
    let refused = visitor.send(request.body(Body::from("language=de&next=/")).unwrap()).await;
    assert_eq!(refused.status, StatusCode::FORBIDDEN);
    assert!(!visitor.cookies.contains_key("livedrop_language"));
    let away = visitor.post("/language", &[("language", "de"), ("next", "https://evil.example")]).await;
    assert_eq!(away.location(), "/");
}

#[tokio::test]
async fn shared_caches_keep_only_english_pages() {
    let mut visitor = Browser::new(&FakeApi::new());
    for (accepted, kept) in [("en", true), ("de", false)] {
        let page = open(&mut visitor, "/", accepted).await;
        assert!(page.header(header::VARY).contains("Accept-Language"));
        assert!(page.header(header::CACHE_CONTROL).starts_with("public"), "the choice of a language is no secret");
        assert_eq!(page.headers["cdn-cache-control"] != "no-store", kept, "{accepted}");
    }
}

#[tokio::test]
async fn open_pages_are_updated_in_their_language() {
    let api = FakeApi::new();
    let items = vec![Item { sku: "default".into(), stock: 20_000, available: 12_345, held: 0, sold: 7_655 }];
    api.drops.lock().unwrap()[0] = Drop { items, ..drop("live", "Ceramic Moon Lamp", DropStatus::Live, 37) };
    let visitor = Browser::new(&api);
    for (accepted, left) in [("de", "12.345"), ("en", "12,345"), ("fr", "12\u{202f}345")] {
        let request = Request::get("/live?drops=drp_live").header(header::ACCEPT_LANGUAGE, accepted);
        let mut updates = visitor.request(request.body(Body::empty()).unwrap()).await.into_body();
        read_until(&mut updates, left).await;
    }
}
