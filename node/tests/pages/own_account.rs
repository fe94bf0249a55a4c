//! People manage their own account, all without scripts.

use axum::body::Body;
use http::{Request, StatusCode, header};

use super::browser::{Browser, PageResponse};
use super::fake_api::FakeApi;

#[track_caller]
fn assert_refused(page: &PageResponse, texts: &[&str]) {
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "{}", page.text);
    for text in texts {
        assert!(page.text.contains(text), "{text} in\n{}", page.text);
    }
}

#[tokio::test]
async fn people_change_their_name_and_address() {
    let api = FakeApi::new();
    let mut ada = Browser::signed_in(&api, "ada").await;
    let saved = ada.submit_form("/settings", "/settings", &[("name", " Ada L. "), ("mail", "receipt")]).await;
    assert_eq!(saved.location(), "/settings?saved=yes");
    assert_eq!(api.count_requests(r#"PATCH /v1/me {"display_name":"Ada L."}"#), 1);
    assert_eq!(api.count_requests(r#"PUT /v1/me/channels {"mail":["receipt"],"push":[]}"#), 1);
    let refused = ada.submit_form("/settings", "/settings", &[("name", " "), ("mail", "refunded")]).await;
    assert_refused(&refused, &["Enter a name of up to", "value=\"refunded\" checked"]);

    let email = "/settings/email";
    let sent = ada.submit_form("/settings", email, &[("email", " new@demo.example ")]).await.text;
    assert!(sent.contains("We have mailed a link to <bdi>new@demo.example</bdi>"), "{sent}");
    assert_eq!(api.count_requests(r#"PUT /v1/me/email {"email":"new@demo.example"}"#), 1);
    let taken = ada.submit_form("/settings", email, &[("email", "taken@demo.example")]).await;
    assert_refused(&taken, &["Another account has this address.", "value=\"taken@demo.example\""]);
    // As in a shop that sends no mail.
    let changed = ada.submit_form("/settings", email, &[("email", "now@demo.example")]).await;
    assert_eq!(changed.location(), "/settings?saved=yes");
    assert_eq!(ada.get(email).await.location(), "/settings");
}

#[tokio::test]
async fn who_signed_in_long_ago_does_so_again_and_comes_back() {
    let api = FakeApi::new();
    let mut ada = Browser::signed_in(&api, "ada").await;
    for (page, action, field) in [
        ("/settings", "/settings/email", ("email", "new@demo.example")),
        ("/settings/keys", "/settings/keys", ("right", "read")),
        ("/settings/close", "/settings/close", ("sure", "on")),
    ] {
        *api.is_long_ago.lock().unwrap() = true;
        let sent = ada.submit_form(page, action, &[field]).await;
        let again = sent.location();
        assert_eq!(again, format!("/sign-in?again=yes&next={}", action.replace('/', "%2F")));
        let form = ada.get(again).await.text;
        assert!(form.contains("Is that you?") && form.contains("value=\"ada@demo.example\""), "{form}");
        let fields = [("email", "ada@demo.example"), ("password", "right")];
        assert_eq!(ada.submit_form(again, "/sign-in", &fields).await.location(), action);
    }
    // Who has no password gets a code.
    assert!(ada.get("/code").await.text.contains("value=\"ada@demo.example\""));
    *api.is_long_ago.lock().unwrap() = true;
    assert_eq!(ada.get("/settings/data").await.location(), "/sign-in?again=yes&next=%2Fsettings");
}

#[tokio::test]
async fn sessions_are_seen_and_ended() {
    let api = FakeApi::new();
    let mut ada = Browser::signed_in(&api, "ada").await;
    let address = "/settings/sessions";
    let request = Request::get(address).header(header::USER_AGENT, "Firefox on Linux").body(Body::empty());
    let page = ada.send(request.unwrap()).await.text;
    for text in
        ["Firefox on Linux", "Safari on iPhone", "Unknown device", "Since 17 November 2026 · last used 12 min ago"]
    {
        assert!(page.contains(text), "{text} in\n{page}");
    }
    assert!(!page.contains("/ses_own/end"), "signing out is in the menu");
    let ended = |id: &str| api.count_requests(&format!("DELETE /v1/sessions/{id}"));
    assert_eq!(ada.submit_form(address, "/settings/sessions/ses_phone/end", &[]).await.location(), address);
    assert_eq!([ended("ses_phone"), ended("ses_old")], [1, 0]);
    assert_eq!(ada.submit_form(address, "/settings/sessions/others/end", &[]).await.location(), address);
    assert_eq!([ended("ses_phone"), ended("ses_old"), ended("ses_own")], [2, 1, 0]);
}

#[tokio::test]
async fn a_new_key_is_shown_once() {
    let api = FakeApi::new();
    let mut ada = Browser::signed_in(&api, "ada").await;
    let page = "/settings/keys";
    let typed = [("name", " Till "), ("right", "read"), ("right", "buy"), ("days", "30"), ("per_minute", "")];
    let created = ada.submit_form(page, page, &typed).await;
    assert!(created.status == StatusCode::OK && created.text.contains(">ldk_secret</code>"), "{}", created.text);
    let sent = r#"POST /v1/me/api_keys {"name":"Till","rights":["read","buy"],"expires_in_days":30}"#;
    assert_eq!(api.count_requests(sent), 1, "{:?}", api.requests.lock().unwrap());
    let list = ada.get(page).await.text;
    assert!(list.contains(">Till</h2>") && !list.contains("ldk_secret") && !list.contains("value=\"sell\""), "{list}");
    assert!(Browser::signed_in(&api, "mira").await.get(page).await.text.contains("value=\"sell\""));

    let refused = ada.submit_form(page, page, &[("name", "Till")]).await;
    assert_refused(&refused, &["Choose what it may do.", "value=\"Till\""]);
    let refused = ada.submit_form(page, page, &[("name", "Till"), ("right", "buy"), ("days", "two")]).await;
    assert_refused(&refused, &["`two` is not a whole number", "value=\"buy\" checked"]);
    assert_eq!(ada.submit_form(page, "/settings/keys/key_1/revoke", &[]).await.location(), page);
    assert_eq!(api.count_requests("DELETE /v1/me/api_keys/key_1"), 1);
}

#[tokio::test]
async fn people_take_their_data_along_and_close_the_account() {
    let api = FakeApi::new();
    let mut ada = Browser::signed_in(&api, "ada").await;
    let data = ada.get("/settings/data").await;
    assert_eq!((data.status, data.text.as_str()), (StatusCode::OK, "{}"));
    assert!(data.header(header::CONTENT_DISPOSITION).starts_with("attachment"));
    assert_eq!(data.header(header::CACHE_CONTROL), "private, no-store");

    let page = "/settings/close";
    assert_refused(&ada.submit_form(page, page, &[]).await, &["Check the box if you are sure."]);
    assert_eq!(api.count_requests("DELETE /v1/me"), 0);
    let closed = ada.submit_form(page, page, &[("sure", "on")]).await;
    assert!(!ada.cookies.contains_key("livedrop_session"));
    assert!(ada.get(closed.location()).await.text.contains("Your account is closed"));
    // She has a drop that sells.
    let mut mira = Browser::signed_in(&api, "mira").await;
    assert_refused(&mira.submit_form(page, page, &[("sure", "on")]).await, &["As the test has it."]);
    assert!(mira.cookies.contains_key("livedrop_session"));
}
