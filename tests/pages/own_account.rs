//! People manage their own account, all without scripts.

use http::{StatusCode, header};
use livedrop_in_process_shop::{Fault, Options, PASSWORD, text_at};
use livedrop_pages::Settings;
use serde_json::Value;

use super::browser::{Browser, PageResponse, settings};
use super::sample_shop::{LONG_AGO_MS, sample_shop, shop_with_options};

const FIREFOX: &str = "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0";
const IPHONE: &str = "Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) \
                      Version/18.5 Mobile/15E148 Safari/604.1";

#[track_caller]
fn assert_refused(page: &PageResponse, texts: &[&str]) {
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "{}", page.text);
    for text in texts {
        assert!(page.text.contains(text), "{text} in\n{}", page.text);
    }
}

#[tokio::test]
async fn people_change_their_name_and_address() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let saved = ada.submit_form("/settings", "/settings", &[("name", " Ada L. "), ("mail", "receipt")]).await;
    assert_eq!(saved.location(), "/settings?saved=yes");
    assert_eq!(shop.count_requests(r#"PATCH /v1/me {"display_name":"Ada L."}"#), 1);
    assert_eq!(shop.count_requests(r#"PUT /v1/me/channels {"mail":["receipt"],"push":[]}"#), 1);
    let refused = ada.submit_form("/settings", "/settings", &[("name", " "), ("mail", "refunded")]).await;
    assert_refused(&refused, &["Enter a name of up to", "value=\"refunded\" checked"]);

    let email = "/settings/email";
    let sent = ada.submit_form("/settings", email, &[("email", " new@demo.example ")]).await.text;
    assert!(sent.contains("We sent a link to <bdi>new@demo.example</bdi>"), "{sent}");
    assert_eq!(shop.count_requests(r#"PUT /v1/me/email {"email":"new@demo.example"}"#), 1);

    // A shop that sends no mail decides at once.
    let shop = shop_with_options(Options { mail: false, ..Options::default() }).await;
    let mut ada = Browser::with_settings(&shop, Settings { mail: false, ..settings() }).sign_in("ada").await;
    let taken = ada.submit_form("/settings", email, &[("email", "ben@demo.example")]).await;
    assert_refused(&taken, &["Another account uses this email address.", "value=\"ben@demo.example\""]);
    let changed = ada.submit_form("/settings", email, &[("email", "now@demo.example")]).await;
    assert_eq!(changed.location(), "/settings?saved=yes");
    assert_eq!(ada.get(email).await.location(), "/settings");
}

#[tokio::test]
async fn who_signed_in_long_ago_does_so_again_and_comes_back() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    for (page, action, field) in [
        ("/settings", "/settings/email", ("email", "new@demo.example")),
        ("/settings/keys", "/settings/keys", ("right", "read")),
        ("/settings/close", "/settings/close", ("sure", "on")),
    ] {
        shop.advance(LONG_AGO_MS);
        let sent = ada.submit_form(page, action, &[field]).await;
        let again = sent.location();
        assert_eq!(again, format!("/sign-in?again=yes&next={}", action.replace('/', "%2F")));
        let form = ada.get(again).await.text;
        assert!(form.contains("sign in again to continue") && form.contains("value=\"ada@demo.example\""), "{form}");
        let fields = [("email", "ada@demo.example"), ("password", PASSWORD)];
        assert_eq!(ada.submit_form(again, "/sign-in", &fields).await.location(), action);
    }
    // Who has no password gets a code.
    assert!(ada.get("/code").await.text.contains("value=\"ada@demo.example\""));
    shop.advance(LONG_AGO_MS);
    assert_eq!(ada.get("/settings/data").await.location(), "/sign-in?again=yes&next=%2Fsettings");
}

#[tokio::test]
async fn sessions_are_seen_and_ended() {
    let shop = sample_shop().await;
    let sign_in = async |user_agent| {
        let mut browser = Browser::new(&shop);
        browser.user_agent = Some(user_agent);
        browser.sign_in("ada").await
    };
    sign_in(IPHONE).await;
    shop.advance(12 * 60_000);
    let mut ada = sign_in(FIREFOX).await;
    let sessions = shop.get("ada", "/v1/sessions").await;
    for (index, name) in ["ses_own", "ses_phone", "ses_old"].into_iter().enumerate() {
        shop.name(name, &text_at(&sessions["items"][index], "id"));
    }

    let address = "/settings/sessions";
    let page = ada.get(address).await.text;
    for text in
        ["Firefox on Linux", "Safari on iPhone", "Unknown device", "Since 23 November 2026 ·\nlast used 12 min ago"]
    {
        assert!(page.contains(text), "{text} in\n{page}");
    }
    assert!(!page.contains("/ses_own/end"), "signing out is in the menu");
    let ended = |id: &str| shop.count_requests(&format!("DELETE /v1/sessions/{id}"));
    assert_eq!(ada.submit_form(address, "/settings/sessions/ses_phone/end", &[]).await.location(), address);
    assert_eq!([ended("ses_phone"), ended("ses_old")], [1, 0]);

    sign_in(IPHONE).await;
    // It has ended since the list was read.
    shop.inject(Fault::ApplyThenRefuse(404, "not_found").on("DELETE /v1/sessions/ses_old"));
    assert_eq!(ada.submit_form(address, "/settings/sessions/others/end", &[]).await.location(), address);
    assert_eq!([ended("ses_"), ended("ses_old"), ended("ses_own")], [3, 1, 0]);
}

#[tokio::test]
async fn signing_out_elsewhere_ends_more_sessions_than_one_page_lists() {
    let shop = sample_shop().await;
    for _ in 0..105 {
        shop.sign_in("ada").await;
    }
    let first = shop.get("ada", "/v1/sessions").await;
    assert_eq!((first["items"].as_array().unwrap().len(), &first["has_more"]), (100, &Value::Bool(true)));

    let mut ada = Browser::signed_in(&shop, "ada").await;
    ada.submit_form("/settings/sessions", "/settings/sessions/others/end", &[]).await;
    shop.sign_in("ada").await;
    assert_eq!(shop.get("ada", "/v1/sessions").await["items"].as_array().unwrap().len(), 2);
}

#[tokio::test]
async fn a_new_key_is_shown_once() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let page = "/settings/keys";
    let typed = [("name", " Till "), ("right", "read"), ("right", "buy"), ("days", "30"), ("per_minute", "")];
    let created = ada.submit_form(page, page, &typed).await;
    assert_eq!(created.status, StatusCode::OK, "{}", created.text);
    let (_, key) = created.text.split_once(">ldk_").expect("the page shows the key");
    let key = format!("ldk_{}", key.split_once("</code>").expect("it is code").0);
    assert_eq!(shop.get(&key, "/v1/me").await["display_name"], "Ada");
    let sent = r#"POST /v1/me/api_keys {"name":"Till","rights":["read","buy"],"expires_in_days":30}"#;
    assert_eq!(shop.count_requests(sent), 1, "{:?}", shop.requests());
    let list = ada.get(page).await.text;
    assert!(list.contains(">Till</h3>") && !list.contains(&key) && !list.contains("value=\"sell\""), "{list}");
    assert!(Browser::signed_in(&shop, "mira").await.get(page).await.text.contains("value=\"sell\""));

    let refused = ada.submit_form(page, page, &[("name", "Till")]).await;
    assert_refused(&refused, &["Select at least one permission.", "value=\"Till\""]);
    let refused = ada.submit_form(page, page, &[("name", "Till"), ("right", "buy"), ("days", "two")]).await;
    assert_refused(&refused, &["`two` is not a whole number", "id=\"field-days-error\"", "value=\"buy\" checked"]);
    assert_eq!(ada.submit_form(page, "/settings/keys/key_1/revoke", &[]).await.location(), page);
    assert_eq!(shop.count_requests("DELETE /v1/me/api_keys/key_1"), 1);
}

#[tokio::test]
async fn people_take_their_data_along_and_close_the_account() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let data = ada.get("/settings/data").await;
    assert_eq!(data.status, StatusCode::OK);
    assert_eq!(serde_json::from_str::<Value>(&data.text).unwrap()["account"]["email"], "ada@demo.example");
    assert!(data.header(header::CONTENT_DISPOSITION).starts_with("attachment"));
    assert_eq!(data.header(header::CACHE_CONTROL), "no-store");

    let page = "/settings/close";
    assert_refused(&ada.submit_form(page, page, &[]).await, &["Check this box to confirm."]);
    assert_eq!(shop.count_requests("DELETE /v1/me"), 0);
    let closed = ada.submit_form(page, page, &[("sure", "on")]).await;
    assert!(!ada.cookies.contains_key("livedrop_session"));
    assert!(ada.get(closed.location()).await.text.contains("Your account is closed"));
    // She has a drop that sells.
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert_refused(&mira.submit_form(page, page, &[("sure", "on")]).await, &["End or cancel your drops first."]);
    assert!(mira.cookies.contains_key("livedrop_session"));
}
