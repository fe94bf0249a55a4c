//! What reaches people outside of the shop: the links in mails, settings, alerts, and invitations.

use std::fmt::Debug;
use std::sync::{Arc, Mutex};

use axum::body::Body;
use http::{Request, StatusCode, header};
use livedrop_pages::Settings;
use livedrop_proto::rest::orders::OrderStatus;
use tracing::field::Field;
use tracing::span::{Attributes, Id, Record};
use tracing::{Event, Metadata, Subscriber};

use super::browser::{Browser, settings};
use super::fake_api::{FakeApi, order};

/// The log, as text.
#[derive(Clone, Default)]
struct Log(Arc<Mutex<String>>);

impl Subscriber for Log {
    fn enabled(&self, _: &Metadata<'_>) -> bool {
        true
    }

    fn new_span(&self, _: &Attributes<'_>) -> Id {
        Id::from_u64(1)
    }

    fn record(&self, _: &Id, _: &Record<'_>) {}

    fn record_follows_from(&self, _: &Id, _: &Id) {}

    fn event(&self, event: &Event<'_>) {
        let mut text = self.0.lock().unwrap();
        event.record(&mut |field: &Field, value: &dyn Debug| *text += &format!("{field}={value:?} "));
    }

    fn enter(&self, _: &Id) {}

    fn exit(&self, _: &Id) {}
}

#[tokio::test]
async fn opening_a_link_of_a_mail_changes_nothing() {
    let api = FakeApi::new();
    let mut ada = Browser::new(&api);
    for address in [
        "/confirm/good",
        "/email/good",
        "/email/good/undo",
        "/lost/good",
        "/reset/good",
        "/leave/good",
        "/invited/inv_1",
    ] {
        let page = ada.get(address).await;
        assert_eq!((page.status, page.header(header::CACHE_CONTROL)), (StatusCode::OK, "private, no-store"));
        assert!(!page.form(address).is_empty(), "{address} has a button");
    }
    assert!(api.requests.lock().unwrap().iter().all(|request| request.starts_with("GET ")));
}

#[tokio::test]
async fn a_forgotten_password_is_replaced() {
    let api = FakeApi::new();
    let mut ada = Browser::signed_in(&api, "ada").await;
    let sent = ada.submit_form("/forgot", "/forgot", &[("email", " ada@demo.example ")]).await.text;
    assert!(sent.contains("If there is an account with this address, you will get a mail."), "{sent}");
    assert_eq!(api.count_requests(r#"POST /v1/password_resets {"email":"ada@demo.example"}"#), 1);
    for (address, password, status, why) in [
        ("/reset/good", "password1", StatusCode::UNPROCESSABLE_ENTITY, "Too easy to guess."),
        ("/reset/old", "four unusual words", StatusCode::NOT_FOUND, "This link has expired"),
    ] {
        let refused = ada.submit_form(address, address, &[("password", password)]).await;
        assert!(refused.status == status && refused.text.contains(why), "{}", refused.text);
    }
    let done = ada.submit_form("/reset/good", "/reset/good", &[("password", "four unusual words")]).await;
    assert!(!ada.cookies.contains_key("livedrop_session"));
    assert!(ada.get(done.location()).await.text.contains("Sign in with your new password."));
}

#[tokio::test]
async fn a_new_address_is_used_or_given_back() {
    let api = FakeApi::new();
    let mut ada = Browser::new(&api);
    for (address, call, text) in [
        ("/email/good", "PUT /v1/email_changes/good", "We know your new address now."),
        ("/email/good/undo", "DELETE /v1/email_changes/good", "href=\"/forgot\">Choose a new password</a>"),
    ] {
        let done = ada.submit_form(address, address, &[]).await.text;
        assert!(done.contains(text), "{done}");
        assert_eq!(api.count_requests(call), 1);
        let old = address.replace("good", "old");
        let ended = ada.submit_form(&old, &old, &[]).await;
        assert!(
            ended.status == StatusCode::NOT_FOUND && ended.text.contains("This link has expired"),
            "{}",
            ended.text
        );
    }
}

#[tokio::test]
async fn a_code_signs_in() {
    let api = FakeApi::new();
    let mut ada = Browser::new(&api);
    let email = ("email", "ada@demo.example");
    let asked = ada.submit_form("/code?next=%2Forders", "/code", &[email]).await;
    assert!(asked.text.contains("autocomplete=\"one-time-code\"") && asked.text.contains("value=\"ada@demo.example\""));
    let hidden = asked.form("/code");
    let mut fields: Vec<_> = hidden.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    fields.extend([email, ("code", "123456")]);
    let wrong = ada.post("/code", &fields).await;
    assert_eq!(wrong.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(wrong.text.contains("This code is wrong") && wrong.text.contains("value=\"123456\""), "{}", wrong.text);
    fields.pop();
    fields.push(("code", "204 815"));
    assert_eq!(ada.post("/code", &fields).await.location(), "/orders");
    assert_eq!(ada.get("/orders").await.status, StatusCode::OK);
    // The button in the mail leads here: the code is known already.
    assert!(Browser::new(&api).get("/code?sent=yes").await.text.contains("name=\"code\""));
}

#[tokio::test]
async fn mail_programs_end_mails_without_a_cookie() {
    let api = FakeApi::new();
    for (address, call) in [
        ("/leave/good", "POST /v1/unsubscribe/good"),
        ("/invited/inv_1", r#"PUT /v1/invitations/inv_1 {"accept":false}"#),
    ] {
        let pressed = Browser::new(&api).post(address, &[("List-Unsubscribe", "One-Click")]).await;
        assert_eq!(pressed.status, StatusCode::OK, "{}", pressed.text);
        let parts = "--b\r\nContent-Disposition: form-data; name=\"List-Unsubscribe\"\r\n\r\nOne-Click\r\n--b--\r\n";
        let in_parts = Request::post(address).header(header::CONTENT_TYPE, "multipart/form-data; boundary=b");
        let pressed = Browser::new(&api).send(in_parts.body(Body::from(parts)).unwrap()).await;
        assert_eq!((pressed.status, api.count_requests(call)), (StatusCode::OK, 2), "{address}");
    }
}

#[tokio::test]
async fn an_invited_person_answers() {
    let api = FakeApi::new();
    let mut ben = Browser::new(&api);
    let page = "/invited/inv_1";
    let unnamed = ben.submit_form(page, page, &[("answer", "yes"), ("name", " ")]).await;
    assert!(unnamed.status == StatusCode::UNPROCESSABLE_ENTITY && unnamed.text.contains("Enter a name"));
    let follows = ben.submit_form(page, page, &[("answer", "yes"), ("name", "Ben")]).await;
    assert!(follows.text.contains("You follow them now"), "{}", follows.text);
    assert_eq!(api.count_requests(r#"PUT /v1/invitations/inv_1 {"accept":true,"display_name":"Ben"}"#), 1);
    let declined = ben.submit_form(page, page, &[("answer", "no"), ("name", "Ben")]).await;
    assert!(declined.text.contains("No creator can ask you again."), "{}", declined.text);
}

#[tokio::test]
async fn an_address_is_confirmed_before_buying() {
    let api = FakeApi::new();
    let mut nell = Browser::signed_in(&api, "nell").await;
    let refused = nell.submit_form("/drops/drp_live", "/drops/drp_live/buy", &[]).await;
    assert!(refused.status == StatusCode::CONFLICT && refused.text.contains("Confirm your address first"));
    let form = refused.form("/settings/verify");
    let fields: Vec<_> = form.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    let sent = nell.post("/settings/verify", &fields).await;
    assert_eq!(api.count_requests("POST /v1/me/email/verify"), 1);
    let page = nell.get(sent.location()).await.text;
    assert!(page.contains("We are sending a link to <bdi>nell@demo.example</bdi>"), "{page}");
    assert!(page.contains("<a href=\"/drops/drp_live\">Go back</a>"), "{page}");
    assert!(nell.submit_form("/confirm/good", "/confirm/good", &[]).await.text.contains("Confirmed"));
    let ended = nell.get("/confirm/old").await;
    assert!(ended.status == StatusCode::NOT_FOUND && ended.text.contains("Ask for a new one"));
}

#[tokio::test]
async fn a_link_that_ends_while_its_page_is_open_confirms_nothing() {
    let api = FakeApi::new();
    let mut nell = Browser::new(&api);
    let form = nell.get("/confirm/good").await.form("/confirm/good");
    let fields: Vec<_> = form.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    *api.failure.lock().unwrap() = Some((404, "not_found"));
    let ended = nell.post("/confirm/good", &fields).await;
    assert_eq!(api.count_requests("PUT /v1/email_verifications/good"), 1);
    assert!(ended.status == StatusCode::NOT_FOUND && ended.text.contains("Ask for a new one"), "{}", ended.text);
}

#[tokio::test]
async fn the_secret_of_a_link_is_not_logged() {
    let api = FakeApi::new();
    // An answer that no page can read.
    api.replacements.lock().unwrap().push(("\"email\"", "\"other\""));
    let log = Log::default();
    let _logging = tracing::subscriber::set_default(log.clone());
    let failed = Browser::new(&api).get("/confirm/secret_of_nell").await;
    assert_eq!(failed.status, StatusCode::INTERNAL_SERVER_ERROR, "{}", failed.text);
    let text = log.0.lock().unwrap().clone();
    assert!(text.contains("a page could not be rendered") && !text.contains("secret_of_nell"), "{text}");
}

#[tokio::test]
async fn who_has_not_signed_up_sees_whose_account_it_is_and_ends_it() {
    let api = FakeApi::new();
    let mut owner = Browser::new(&api);
    let page = owner.get("/confirm/good").await.text;
    let whose = "<bdi>Nell</bdi> opened it on 23 November 2026 with the address <bdi>nell@demo.example</bdi>";
    assert!(page.contains(whose) && page.contains("That wasn't me</button>"), "{page}");
    let ended = owner.submit_form("/confirm/good", "/confirm/good", &[("answer", "no")]).await.text;
    assert!(ended.contains("That person can") && ended.contains("href=\"/forgot\">Choose a password</a>"), "{ended}");
    assert_eq!(api.count_requests("DELETE /v1/email_verifications/good"), 1);
    assert_eq!(api.count_requests("PUT /v1/email_verifications"), 0);
    // A confirmed address is kept by its owner.
    assert!(!owner.get("/confirm/used").await.text.contains("That wasn't me"));
    let late = owner.submit_form("/confirm/used", "/confirm/used", &[("answer", "no")]).await;
    assert!(late.status == StatusCode::NOT_FOUND && late.text.contains("A new password keeps others out"));
}

#[tokio::test]
async fn people_choose_what_they_hear_of() {
    let api = FakeApi::new();
    let mut ada = Browser::signed_in(&api, "ada").await;
    let page = ada.get("/settings").await.text;
    assert!(page.contains("name=\"mail\" value=\"opening\" checked") && page.contains("value=\"receipt\">"), "{page}");
    let chosen = [("mail", "receipt"), ("mail", "shipped"), ("push", "sold_out")];
    let saved = ada.submit_form("/settings", "/settings", &chosen).await;
    assert!(ada.get(saved.location()).await.text.contains("Saved."));
    assert_eq!(api.count_requests(r#"PUT /v1/me/channels {"mail":["receipt","shipped"],"push":["sold_out"]}"#), 1);
    // A shop without mail does not ask about it, and changes nothing there.
    let mut ada = Browser::with_settings(&api, Settings { mail: false, ..settings() }).sign_in("ada").await;
    assert!(!ada.get("/settings").await.text.contains("name=\"mail\""));
    ada.submit_form("/settings", "/settings", &[]).await;
    assert_eq!(api.count_requests(r#"PUT /v1/me/channels {"mail":["receipt","shipped"],"push":[]}"#), 1);
    let mut visitor = Browser::with_settings(&api, Settings { mail: false, ..settings() });
    assert!(!visitor.get("/sign-in").await.text.contains("/forgot"));
}

#[tokio::test]
async fn a_device_is_added_by_a_script_and_removed_without() {
    let api = FakeApi::new();
    let mut ada = Browser::signed_in(&api, "ada").await;
    let page = "/settings/devices";
    let subscription = r#"{"endpoint":"https://push.example/1","keys":{}}"#;
    let added = ada.submit_form("/settings", page, &[("subscription", subscription)]).await;
    assert_eq!(added.status, StatusCode::NO_CONTENT);
    assert_eq!(api.count_requests(&format!("PUT /v1/me/push_subscriptions {subscription}")), 1);
    assert_eq!(ada.get("/settings/devices/list").await.text, r#"["https://push.example/1"]"#);
    assert_eq!(ada.submit_form("/settings", page, &[("next", "/settings")]).await.location(), "/settings");
    assert_eq!(api.count_requests("DELETE /v1/me/push_subscriptions"), 0);
    assert_eq!(ada.submit_form("/settings", page, &[("stop", "all")]).await.location(), "/settings?saved=yes");
    assert_eq!(api.count_requests("DELETE /v1/me/push_subscriptions"), 1);
}

#[tokio::test]
async fn people_hear_of_an_opening_where_the_page_says() {
    let api = FakeApi::new();
    let stranger = Browser::new(&api).get("/drops/drp_soon").await.text;
    assert!(stranger.contains("href=\"/sign-in?next=/drops/drp_soon\">Tell me when it opens</a>"), "{stranger}");
    for (name, where_to) in [("ada", "by mail."), ("nell", "in your inbox.")] {
        let mut visitor = Browser::signed_in(&api, name).await;
        let before = visitor.get("/drops/drp_soon").await.text;
        assert!(before.contains("/follow\" data-push=\"on\"") && before.contains("Tell me when it opens</button>"));
        let follow = "/creators/usr_mira/follow";
        assert_eq!(visitor.submit_form("/drops/drp_soon", follow, &[]).await.location(), "/drops/drp_soon");
        let after = visitor.get("/drops/drp_soon").await.text;
        let places = format!("<span data-alerts=\"on\" hidden>on this device and </span>{where_to}");
        assert!(after.contains(&places) && after.contains("/v1/drops/drp_soon.ics"), "{after}");
        visitor.submit_form("/drops/drp_soon", "/creators/usr_mira/unfollow", &[]).await;
    }
}

#[tokio::test]
async fn the_browser_asks_about_alerts_only_after_a_press() {
    let api = FakeApi::new();
    let mut ada = Browser::signed_in(&api, "ada").await;
    let page = ada.get("/drops/drp_soon").await.text;
    let (before, _) = page.split_once("/push.js\"").expect("the page has the script");
    let script = ada.get(&format!("{}/push.js", before.rsplit('"').next().unwrap())).await.text;
    let (loading, pressed) = script.split_once("addEventListener(\"submit\"").expect("it waits for a press");
    let (_, turn_on) = loading.split_once("const turnOn = ").expect("a function asks");
    assert!(turn_on.split("\n  };").next().unwrap().contains("requestPermission()"));
    assert_eq!(script.matches("requestPermission").count(), 1);
    assert_eq!((script.matches("turnOn").count(), pressed.matches("turnOn").count()), (2, 1));
}

#[tokio::test]
async fn the_service_worker_is_for_the_whole_shop() {
    let api = FakeApi::new();
    for (address, media_type) in
        [("/sw.js", "text/javascript; charset=utf-8"), ("/app.webmanifest", "application/manifest+json")]
    {
        let file = Browser::new(&api).get(address).await;
        assert_eq!((file.status, file.header(header::CONTENT_TYPE)), (StatusCode::OK, media_type));
        assert_eq!(file.header(header::CACHE_CONTROL), "no-cache", "a new version is used at once");
    }
}

#[tokio::test]
async fn a_long_hold_says_when_it_ends() {
    let api = FakeApi::new();
    let mut offered = order(OrderStatus::Reserved);
    offered.hold_expires_at = "2026-11-24T18:00:00.000Z".into();
    *api.order.lock().unwrap() = Some(offered);
    let mut ada = Browser::signed_in(&api, "ada").await;
    for address in ["/orders/ord_1", "/drops/drp_live"] {
        let page = ada.get(address).await.text;
        assert!(page.contains("You have until <time") && page.contains(">tomorrow, 18:00 UTC</time>"), "{page}");
    }
}

#[tokio::test]
async fn a_creator_brings_followers() {
    let api = FakeApi::new();
    let mut mira = Browser::signed_in(&api, "mira").await;
    let page = "/studio/followers";
    let people: String = (0..1_500).map(|number| format!("fan{number}@example.com,subscribed\r\n")).collect();
    let table = format!("email,status\r\n{people}ben@example.com,unsubscribed\r\nno address,subscribed\r\n");
    let done = mira.submit_form(page, page, &[("table", &table)]).await.text;
    for text in
        ["Mails on their way: 1500.", "Unsubscribed from your list: 1.", "line 1503", "no address,subscribed", "1,203"]
    {
        assert!(done.contains(text), "{text} in\n{}", done.chars().take(9_000).collect::<String>());
    }
    assert_eq!(api.count_requests("POST /v1/me/invitations"), 2, "the API takes a thousand at a time");
    let empty = mira.submit_form(page, page, &[("table", " ")]).await;
    assert!(empty.status == StatusCode::UNPROCESSABLE_ENTITY && empty.text.contains("there is nothing in it"));
    assert!(mira.get("/studio/drops/drp_live").await.text.contains("Reached: 1,203 devices"));
}

#[tokio::test]
async fn a_channel_of_discord_is_an_endpoint() {
    let api = FakeApi::new();
    let mut mira = Browser::signed_in(&api, "mira").await;
    let page = "/studio/webhooks";
    let refused = mira.submit_form(page, page, &[("url", "http://shop.example/"), ("format", "discord")]).await.text;
    assert!(refused.contains("value=\"http://shop.example/\"") && refused.contains("value=\"discord\" selected"));
    let added = mira.submit_form(page, page, &[("url", "https://discord.example/1"), ("format", "discord")]).await.text;
    assert!(added.contains("Your channel hears of your next drop.") && !added.contains("whsec_1"), "{added}");
    assert_eq!(api.count_requests("POST /v1/webhook_endpoints {\"url\":\"https://discord.example/1\""), 1);
}

#[tokio::test]
async fn a_demo_shows_its_mails() {
    let page = Browser::new(&FakeApi::new()).get("/outbox").await.text;
    for text in ["Ceramic Moon Lamp is live", "<bdi>37 are left.</bdi>", "href=\"/drops/drp_live\">Open its link</a>"] {
        assert!(page.contains(text), "{text} in\n{page}");
    }
    assert!(page.contains("<meta http-equiv=\"refresh\" content=\"5\">"));
}
