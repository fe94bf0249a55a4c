//! The studio: its lists, what creators change before a drop opens, buyers, and forms with pictures, with and without
//! their script.

use axum::Router;
use axum::body::Body;
use http::{Request, StatusCode, header};
use livedrop_in_process_shop::{Options, photo};
use livedrop_pages::Settings;
use serde_json::{Value, json};
use tokio::net::TcpListener;

use super::browser::{Browser, PageResponse, settings};
use super::sample_shop::{add_drop_of, change_status, sample_shop, shop_with_options};

const NEW_PRODUCT: &str = "/studio/products/new";
const PROFILE: &str = "/studio/profile";
const SCRIPT: &str = "/studio/pictures";
const NO_PICTURE: &[u8] = b"A shopping list";
const NO_PICTURE_DETAIL: &str = "This is not a JPEG, PNG or WebP picture.";

/// Sends a form as browsers do when it has a field for files.
async fn post_parts(browser: &mut Browser, action: &str, fields: &[(&str, &str)], files: &[&[u8]]) -> PageResponse {
    let part = |name: &str, content: &[u8]| {
        let head = format!("--edge\r\nContent-Disposition: form-data; name=\"{name}\r\n\r\n");
        [head.as_bytes(), content, b"\r\n"].concat()
    };
    let mut body: Vec<u8> =
        fields.iter().flat_map(|(name, value)| part(&format!("{name}\""), value.as_bytes())).collect();
    body.extend(files.iter().flat_map(|file| part("picture\"; filename=\"photo.jpg\"", file)));
    if files.is_empty() {
        body.extend(part("picture\"; filename=\"\"", b""));
    }
    body.extend(b"--edge--\r\n");
    let request = Request::post(action).header(header::CONTENT_TYPE, "multipart/form-data; boundary=edge");
    browser.send(request.body(Body::from(body)).unwrap()).await
}

/// Loads the page of a form, fills it in, and submits it.
pub(super) async fn submit(
    browser: &mut Browser,
    address: &str,
    fields: &[(&str, &str)],
    files: &[&[u8]],
) -> PageResponse {
    let hidden = browser.get(address).await.form(address);
    let hidden = hidden.iter().map(|(name, value)| (name.as_str(), value.as_str()));
    let all: Vec<(&str, &str)> = hidden.chain(fields.iter().copied()).collect();
    post_parts(browser, address, &all, files).await
}

/// Starts a bucket that has a photo under every key, and returns its URL.
async fn start_bucket() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(axum::serve(listener, Router::new().fallback(async || photo(4))).into_future());
    url
}

#[track_caller]
fn assert_refused(page: &PageResponse, texts: &[&str]) {
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "{}", page.text);
    for text in texts {
        assert!(page.text.contains(text), "{text} in\n{}", page.text);
    }
}

#[tokio::test]
async fn early_access_is_named_and_found_from_the_sale_to_all() {
    let shop = sample_shop().await;
    add_drop_of(&shop, "early", "prd_soon", json!({"stock": 10, "access_code": "LANTERN"})).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let name = "Tide Clock (early access)";
    for address in
        ["/studio", "/studio/drops", "/studio/site", "/studio/drops/drp_early", "/studio/orders?drop=drp_early"]
    {
        let page = mira.get(address).await.text;
        assert!(page.contains(&format!(">{name}</")), "{address}: {page}");
    }
    let link = format!("<a href=\"/studio/drops/drp_early\" dir=\"auto\">{name}</a>");
    assert!(mira.get("/studio/drops/drp_soon").await.text.contains(&link));
    // It goes on when the other one is cancelled.
    change_status(&shop, "drp_soon", "cancel").await;
    assert!(mira.get("/studio/drops/drp_soon").await.text.contains(&link));
    for address in ["/studio/drops/drp_early", "/studio/drops/drp_live"] {
        assert!(!mira.get(address).await.text.contains(&link), "{address}");
    }
}

#[tokio::test]
async fn photos_are_added_to_a_product_without_a_script() {
    let shop = sample_shop().await;
    shop.add_picture("mira", "pic_a").await;
    shop.add_picture("mira", "pic_b").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let shown = [
        ("name", "Ceramic Moon Lamp"),
        ("price", "49"),
        ("currency", "EUR"),
        ("image_url", ""),
        ("tags", "home, tea & \"cake\""),
        ("description", "Hand-thrown, glazed twice.\r\n\r\n<script>alert(1)</script>"),
        ("pictures", "pic_b"),
        ("pictures", "pic_a"),
    ];
    let saved = submit(&mut mira, "/studio/products/prd_live", &shown, &[&photo(1), &photo(2)]).await;
    assert_eq!(saved.location(), "/studio/products/prd_live?saved=1", "{}", saved.text);
    let requests = shop.requests().join("\n");
    let sent = r#"PATCH /v1/products/prd_live {"pictures":["pic_b","pic_a","pic_1","pic_2"]}"#;
    assert_eq!(shop.sent_bodies("POST /v1/pictures"), [photo(1), photo(2)]);
    assert!(requests.contains(sent), "{sent} in\n{requests}");
}

#[tokio::test]
async fn what_is_refused_keeps_the_rest_of_the_form() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let typed = [("name", "Mug"), ("price", "20"), ("currency", "EUR")];
    let page = submit(&mut mira, NEW_PRODUCT, &typed, &[&photo(1), NO_PICTURE]).await;
    assert_refused(&page, &[NO_PICTURE_DETAIL, "value=\"Mug\"", "value=\"pic_1\" checked"]);
    let typed = [("name", "Mug"), ("price", "1,234"), ("currency", "EUR"), ("pictures", "pic_1")];
    let page = submit(&mut mira, NEW_PRODUCT, &typed, &[&photo(2)]).await;
    assert_refused(&page, &["may be 1234 or 1.234", "value=\"pic_1\" checked", "value=\"pic_2\" checked"]);
    assert_eq!(shop.count_requests("POST /v1/products"), 0);
}

#[tokio::test]
async fn a_creator_edits_what_their_page_says() {
    let shop = sample_shop().await;
    shop.add_picture("mira", "pic_old").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let links = "example.com/mira\r\n\r\nhttps://mira.example";
    let typed = [("text", "I make lamps.\r\nBy hand."), ("links", links), ("keep", "pic_old")];
    assert_eq!(submit(&mut mira, PROFILE, &typed, &[&photo(1)]).await.location(), "/studio/profile?saved=1");
    let sent = r#"PUT /v1/me/profile {"text":"I make lamps.\nBy hand.","links":["https://example.com/mira","https://mira.example"],"picture":"pic_1"}"#;
    assert_eq!(shop.count_requests(sent), 1, "{:?}", shop.requests());
    let page = mira.get(PROFILE).await.text;
    assert!(page.contains("value=\"pic_1\" checked") && page.contains("https://example.com/mira\nhttps://"), "{page}");

    let typed = [("text", "Ask me."), ("links", "ftp://mira.example"), ("keep", "pic_1")];
    let page = submit(&mut mira, PROFILE, &typed, &[]).await;
    let why = "The link ftp://mira.example must begin with https://.";
    assert_refused(&page, &[why, "Ask me.", "value=\"pic_1\" checked"]);
    assert_eq!(shop.count_requests("PUT /v1/me/profile"), 1);
    // Without the box, the portrait is taken away.
    assert_eq!(submit(&mut mira, PROFILE, &typed[..1], &[]).await.location(), "/studio/profile?saved=1");
    assert_eq!(shop.count_requests(r#"PUT /v1/me/profile {"text":"Ask me.","links":[]}"#), 1);
}

#[tokio::test]
async fn a_creator_changes_the_handle_in_their_link() {
    let mut mira = Browser::signed_in(&sample_shop().await, "mira").await;
    let form = "/studio/profile/handle";
    let refused = mira.submit_form(PROFILE, form, &[("handle", "no/handle")]).await;
    assert_refused(&refused, &["value=\"no/handle\"", "id=\"field-handle-error\""]);
    let saved = mira.submit_form(PROFILE, form, &[("handle", "lamps")]).await;
    assert!(mira.get(saved.location()).await.text.contains("https://shop.example/@lamps"));
}

#[tokio::test]
async fn a_webhook_endpoint_has_a_page_where_it_is_changed_and_deleted_once() {
    let shop = sample_shop().await;
    let (mut mira, list) = (Browser::signed_in(&shop, "mira").await, "/studio/webhooks");
    let created = mira.submit_form(list, list, &[("url", "https://hooks.example/")]).await;
    assert!(created.text.contains("whsec_"), "{}", created.text);
    let endpoints = shop.get("mira", "/v1/webhook_endpoints").await;
    shop.name("whk_1", endpoints["items"][0]["id"].as_str().expect("it was created"));
    let page = "/studio/webhooks/whk_1";
    assert!(mira.get(list).await.text.contains(page) && !mira.get(page).await.text.contains("whsec_"));
    assert!(mira.submit_form(page, &format!("{page}/rotate"), &[]).await.text.contains("whsec_"));
    assert_eq!(mira.submit_form(page, &format!("{page}/disable"), &[]).await.location(), page);
    let shown = mira.get(page).await;
    assert!(shown.text.contains(">Disabled<") && shown.text.contains("This cannot be undone."), "{}", shown.text);
    let delete = format!("{page}/delete");
    let token = shown.hidden(&delete, "form_token");
    for _ in 0..2 {
        assert_eq!(mira.post(&delete, &[("form_token", &token)]).await.location(), list);
    }
    assert_eq!(mira.get(page).await.location(), list);
}

#[tokio::test]
async fn the_script_gets_the_answers_of_the_api() {
    let shop = shop_with_options(Options { bucket_url: Some(start_bucket().await), ..Options::default() }).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let form = mira.get(NEW_PRODUCT).await.form(NEW_PRODUCT);
    let token = form.iter().find(|(name, _)| name == "form_token").expect("every form has a token").1.as_str();
    let token = ("form_token", token);
    let stored = post_parts(&mut mira, SCRIPT, &[token], &[&photo(1)]).await;
    assert!(stored.status.is_success() && stored.text.contains(r#""id":"pic_1""#), "{}", stored.text);
    assert_eq!(stored.header(header::CONTENT_TYPE), "application/json");
    let refused = post_parts(&mut mira, SCRIPT, &[token], &[NO_PICTURE]).await;
    assert_refused(&refused, &[&format!(r#""detail":"{NO_PICTURE_DETAIL}""#)]);
    assert_eq!(refused.header(header::CONTENT_TYPE), "application/problem+json");

    let place = mira.post(SCRIPT, &[token, ("bytes", "1000000")]).await;
    assert!(place.text.contains(r#""id":"pic_2""#) && place.text.contains(r#""url":"#), "{}", place.text);
    assert_eq!(shop.count_requests(r#"POST /v1/picture_uploads {"bytes":1000000}"#), 1);
    let stored = mira.post(SCRIPT, &[token, ("upload", "pic_2")]).await;
    assert!(stored.status.is_success() && stored.text.contains(r#""id":"pic_2""#), "{}", stored.text);
    assert_eq!(shop.count_requests("PUT /v1/picture_uploads/pic_2"), 1);

    assert_eq!(mira.post(SCRIPT, &[token]).await.status, StatusCode::BAD_REQUEST);
    let foreign = post_parts(&mut mira, SCRIPT, &[("form_token", "guess")], &[&photo(2)]).await;
    assert_eq!((foreign.status, shop.count("POST /v1/pictures")), (StatusCode::FORBIDDEN, 2), "no third upload");
}

#[tokio::test]
async fn the_script_for_tables_gets_the_text_once_its_encoding_is_chosen() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let form = mira.get("/studio/followers/invite").await.form("/studio/followers");
    let (_, token) = form.iter().find(|(name, _)| name == "form_token").expect("each form has one");
    // A Czech Windows has written `Dvořák`.
    let table = b"order_id;carrier\r\nord_1;Dvo\xf8\xe1k\r\n";
    for (encoding, text) in [("utf-8", None), ("windows-1250", Some("order_id;carrier\r\nord_1;Dvořák\r\n"))] {
        let part = |name: &str| format!("--edge\r\nContent-Disposition: form-data; name=\"{name}\"");
        let fields = format!("{}\r\n\r\n{token}\r\n{}\r\n\r\n{encoding}\r\n", part("form_token"), part("encoding"));
        let before = format!("{fields}{}; filename=\"a.csv\"\r\n\r\n", part("file"));
        let body = [before.as_bytes(), table, b"\r\n--edge--\r\n"].concat();
        let request = Request::post("/studio/tables/parcels");
        let request = request.header(header::CONTENT_TYPE, "multipart/form-data; boundary=edge");
        let response = mira.send(request.body(Body::from(body)).unwrap()).await;

        let found: Value = serde_json::from_str(&response.text).unwrap_or_else(|_| panic!("{}", response.text));
        assert_eq!((&found["text"], &found["has_encoding"]), (&json!(text), &json!(true)));
        assert_eq!(found["refusal"].as_str().is_some_and(|why| why.contains("CSV UTF-8")), text.is_none(), "{found}");
    }
}

#[tokio::test]
async fn only_pages_that_upload_connect_to_the_bucket() {
    let shop = sample_shop().await;
    let bucket = "https://bucket.example";
    let settings = Settings { bucket: Some(bucket), ..settings() };
    let mut mira = Browser::with_settings(&shop, settings).sign_in("mira").await;
    for (address, uploads) in
        [(NEW_PRODUCT, true), ("/studio/products/prd_live", true), (PROFILE, true), ("/studio", false)]
    {
        let page = mira.get(address).await;
        let allows = page.header(header::CONTENT_SECURITY_POLICY).contains(bucket);
        assert_eq!((page.text.contains("data-bucket"), allows), (uploads, uploads), "{address}");
    }
}

#[tokio::test]
async fn nobody_is_invited_until_an_unknown_column_of_yes_and_no_is_explained() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let (page, form) = ("/studio/followers/invite", "/studio/followers");
    let table = ("table", "Email,Updates\neve@example.com,yes\nbob@example.com,no\n");
    let asked = mira.submit_form(page, form, &[table]).await;
    assert!(asked.text.contains("may say who wants email") && asked.text.contains("name=\"column.Updates\""));
    assert_eq!((asked.status.as_u16(), shop.count_requests("POST /v1/me/invitations")), (422, 0));
    mira.submit_form(page, form, &[table, ("column.Updates", "consent")]).await;
    assert_eq!(shop.count_requests(r#"POST /v1/me/invitations {"people":["eve@example.com"]}"#), 1);
}
