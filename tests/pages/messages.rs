//! What reaches people outside of the shop: the links in mails, settings, alerts, and invitations.

use std::fmt::Debug;
use std::sync::{Arc, Mutex};

use axum::body::Body;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::{Request, StatusCode, header};
use livedrop_domain::notifying::messaging::{self, Enqueue, Kind, NewBroadcast};
use livedrop_in_process_shop::{Fault, Purpose, text_at};
use livedrop_pages::Settings;
use serde_json::json;
use tracing::field::Field;
use tracing::span::{Attributes, Id, Record};
use tracing::{Event, Metadata, Subscriber};

use super::browser::{Browser, settings};
use super::sample_shop::{add_links, sample_shop, shop_with_terms};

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
    let shop = sample_shop().await;
    add_links(&shop).await;
    let mut ada = Browser::new(&shop);
    for address in [
        "/confirm/tok_nell",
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
    assert!(shop.requests().iter().all(|request| request.starts_with("GET ")));
}

#[tokio::test]
async fn a_forgotten_password_is_replaced() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let sent = ada.submit_form("/forgot", "/forgot", &[("email", " ada@demo.example ")]).await.text;
    assert!(sent.contains("If this address has an account, you"), "{sent}");
    assert_eq!(shop.count_requests(r#"POST /v1/password_resets {"email":"ada@demo.example"}"#), 1);
    shop.name("tok_reset", &shop.link(Purpose::ResetPassword, "ada"));
    for (address, password, status, why) in [
        ("/reset/tok_reset", "password1", StatusCode::UNPROCESSABLE_ENTITY, "Too easy to guess."),
        ("/reset/old", "four unusual words", StatusCode::NOT_FOUND, "This link has expired"),
    ] {
        let refused = ada.submit_form(address, address, &[("password", password)]).await;
        assert!(refused.status == status && refused.text.contains(why), "{}", refused.text);
    }
    let done = ada.submit_form("/reset/tok_reset", "/reset/tok_reset", &[("password", "four unusual words")]).await;
    assert!(!ada.cookies.contains_key("livedrop_session"));
    assert!(ada.get(done.location()).await.text.contains("Sign in with your new password."));
}

#[tokio::test]
async fn a_password_reset_ends_on_the_page_of_this_shop_where_it_began() {
    let password = ("password", "four unusual words");
    for (began, ends) in [("%2Forders%2Ford_1", "/orders/ord_1"), ("%2F%2Felsewhere.example", "/")] {
        let shop = sample_shop().await;
        shop.reserve("ada", "ord_1", "drp_live", 1).await;
        let mut ada = Browser::new(&shop);

        let sign_in = ada.get(&format!("/sign-in?next={began}")).await.text;
        let forgot = sign_in.split('"').find(|part| part.starts_with("/forgot")).expect("the page has the link");
        ada.submit_form(forgot, "/forgot", &[("email", "ada@demo.example")]).await;
        let link = format!("/reset/{}", shop.link(Purpose::ResetPassword, "ada"));
        let done = ada.submit_form(&link, &link, &[password]).await;
        let signed_in = ada.submit_form(done.location(), "/sign-in", &[("email", "ada@demo.example"), password]).await;

        assert_eq!(signed_in.location(), ends);
        assert!(!ada.cookies.contains_key("livedrop_after_reset"));
    }
}

#[tokio::test]
async fn a_new_address_is_used_or_given_back() {
    let shop = sample_shop().await;
    shop.sign_in("ada").await;
    shop.call("ada", "PUT /v1/me/email", json!({"email": "new@demo.example"})).await;
    let mut ada = Browser::new(&shop);
    for (purpose, token, address, call, text) in [
        (Purpose::NewEmail, "tok_new", "/email/tok_new", "PUT /v1/email_changes/tok_new", "Email address changed"),
        (
            Purpose::FormerEmail,
            "tok_undo",
            "/email/tok_undo/undo",
            "DELETE /v1/email_changes/tok_undo",
            "href=\"/forgot\">Choose a new password</a>",
        ),
    ] {
        shop.name(token, &shop.link(purpose, "ada"));
        let done = ada.submit_form(address, address, &[]).await.text;
        assert!(done.contains(text), "{done}");
        assert_eq!(shop.count_requests(call), 1);
        let old = address.replace(token, "old");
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
    let shop = sample_shop().await;
    let mut ada = Browser::new(&shop);
    let email = ("email", "ada@demo.example");
    let asked = ada.submit_form("/code?next=%2Forders", "/code", &[email]).await;
    assert!(asked.text.contains("autocomplete=\"one-time-code\"") && asked.text.contains("value=\"ada@demo.example\""));
    let code = shop.mailed_code("ada");
    let spaced = format!("{} {}", &code[..3], &code[3..]);
    let hidden = asked.form("/code");
    let mut fields: Vec<_> = hidden.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    fields.extend([email, ("code", "123456")]);
    let wrong = ada.post("/code", &fields).await;
    assert_eq!(wrong.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(wrong.text.contains("This code is incorrect") && wrong.text.contains("value=\"123456\""), "{}", wrong.text);
    fields.pop();
    fields.push(("code", &spaced));
    assert_eq!(ada.post("/code", &fields).await.location(), "/orders");
    assert_eq!(ada.get("/orders").await.status, StatusCode::OK);
    // For those who have closed the page that asked for the code.
    assert!(Browser::new(&shop).get("/code?sent=yes").await.text.contains("name=\"code\""));
}

#[tokio::test]
async fn mail_programs_end_mails_without_a_cookie() {
    let shop = sample_shop().await;
    add_links(&shop).await;
    shop.name("tok_leave", &shop.link(Purpose::Unsubscribe, "ada"));
    for (address, call) in [
        ("/leave/tok_leave", "POST /v1/unsubscribe/tok_leave"),
        ("/invited/inv_1", r#"PUT /v1/invitations/inv_1 {"accept":false}"#),
    ] {
        let pressed = Browser::new(&shop).post(address, &[("List-Unsubscribe", "One-Click")]).await;
        assert_eq!(pressed.status, StatusCode::OK, "{}", pressed.text);
        let parts = "--b\r\nContent-Disposition: form-data; name=\"List-Unsubscribe\"\r\n\r\nOne-Click\r\n--b--\r\n";
        let in_parts = Request::post(address).header(header::CONTENT_TYPE, "multipart/form-data; boundary=b");
        let pressed = Browser::new(&shop).send(in_parts.body(Body::from(parts)).unwrap()).await;
        assert_eq!((pressed.status, shop.count_requests(call)), (StatusCode::OK, 2), "{address}");
    }
}

#[tokio::test]
async fn unsubscribing_does_not_promise_to_silence_creators_who_have_the_address() {
    let shop = sample_shop().await;
    shop.name("tok_leave", &shop.link(Purpose::Unsubscribe, "ada"));
    let page = Browser::new(&shop).get("/leave/tok_leave").await.text;
    assert!(page.contains("can still write to it"), "{page}");
}

#[tokio::test]
async fn an_invited_person_answers() {
    let shop = sample_shop().await;
    add_links(&shop).await;
    let mut ben = Browser::new(&shop);
    let page = "/invited/inv_1";
    let unnamed = ben.submit_form(page, page, &[("answer", "yes"), ("name", " ")]).await;
    assert!(unnamed.status == StatusCode::UNPROCESSABLE_ENTITY && unnamed.text.contains("Enter a name"));
    let follows = ben.submit_form(page, page, &[("answer", "yes"), ("name", "Ben")]).await;
    assert!(follows.text.contains("now following them"), "{}", follows.text);
    assert_eq!(shop.count_requests(r#"PUT /v1/invitations/inv_1 {"accept":true,"display_name":"Ben"}"#), 1);
    shop.name("inv_2", &shop.invite("mira", "dora@demo.example").await);
    let page = "/invited/inv_2";
    let declined = ben.submit_form(page, page, &[("answer", "no"), ("name", "Ben")]).await;
    assert!(declined.text.contains("any more invitations from creators."), "{}", declined.text);
}

#[tokio::test]
async fn an_address_is_confirmed_before_buying() {
    let shop = shop_with_terms(json!({"verified_email": true})).await;
    add_links(&shop).await;
    let mut nell = Browser::signed_in(&shop, "nell").await;
    let refused = nell.submit_form("/drops/drp_live", "/drops/drp_live/buy", &[]).await;
    assert!(refused.status == StatusCode::CONFLICT && refused.text.contains("Confirm your address first"));
    let form = refused.form("/settings/verify");
    let fields: Vec<_> = form.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    let sent = nell.post("/settings/verify", &fields).await;
    assert_eq!(shop.count_requests("POST /v1/me/email/verify"), 1);
    let page = nell.get(sent.location()).await.text;
    assert!(page.contains("We are sending a link to <bdi>nell@demo.example</bdi>"), "{page}");
    assert!(page.contains("<a href=\"/drops/drp_live\">Go back</a>"), "{page}");
    assert!(
        nell.submit_form("/confirm/tok_nell", "/confirm/tok_nell", &[]).await.text.contains("Email address confirmed")
    );
    let ended = nell.get("/confirm/old").await;
    assert!(ended.status == StatusCode::NOT_FOUND && ended.text.contains("request a new one"));
}

#[tokio::test]
async fn a_link_that_ends_while_its_page_is_open_confirms_nothing() {
    let shop = sample_shop().await;
    add_links(&shop).await;
    let mut nell = Browser::new(&shop);
    let form = nell.get("/confirm/tok_nell").await.form("/confirm/tok_nell");
    let fields: Vec<_> = form.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    shop.advance(Kind::VerifyEmail.lifetime_ms().expect("the link expires"));
    let ended = nell.post("/confirm/tok_nell", &fields).await;
    assert_eq!(shop.count_requests("PUT /v1/email_verifications/tok_nell"), 1);
    assert!(ended.status == StatusCode::NOT_FOUND && ended.text.contains("request a new one"), "{}", ended.text);
}

#[tokio::test]
async fn the_secret_of_a_link_is_not_logged() {
    let shop = sample_shop().await;
    let secret = shop.link(Purpose::VerifyEmail, "nell");
    // A response that no page can read.
    shop.inject(Fault::Replace("\"email\"", "\"other\""));
    let log = Log::default();
    let _logging = tracing::subscriber::set_default(log.clone());
    let failed = Browser::new(&shop).get(&format!("/confirm/{secret}")).await;
    assert_eq!(failed.status, StatusCode::INTERNAL_SERVER_ERROR, "{}", failed.text);
    let text = log.0.lock().unwrap().clone();
    assert!(text.contains("a page could not be rendered") && !text.contains(&secret), "{text}");
}

#[tokio::test]
async fn who_has_not_signed_up_sees_whose_account_it_is_and_ends_it() {
    let shop = sample_shop().await;
    add_links(&shop).await;
    shop.name("tok_used", &shop.link(Purpose::VerifyEmail, "ada"));
    let mut owner = Browser::new(&shop);
    let page = owner.get("/confirm/tok_nell").await.text;
    let whose = "<bdi>Nell</bdi> created an account with <bdi>nell@demo.example</bdi> on 17 November 2026";
    assert!(page.contains(whose) && page.contains("That wasn't me</button>"), "{page}");
    let ended = owner.submit_form("/confirm/tok_nell", "/confirm/tok_nell", &[("answer", "no")]).await.text;
    assert!(ended.contains("That person can") && ended.contains("href=\"/forgot\">Choose a password</a>"), "{ended}");
    assert_eq!(shop.count_requests("DELETE /v1/email_verifications/tok_nell"), 1);
    assert_eq!(shop.count_requests("PUT /v1/email_verifications"), 0);
    // A confirmed address is kept by its owner.
    assert!(!owner.get("/confirm/tok_used").await.text.contains("That wasn't me"));
    let late = owner.submit_form("/confirm/tok_used", "/confirm/tok_used", &[("answer", "no")]).await;
    assert!(late.status == StatusCode::NOT_FOUND && late.text.contains("A new password keeps others out"));
}

#[tokio::test]
async fn people_choose_what_they_hear_of() {
    let shop = sample_shop().await;
    shop.call("ada", "PUT /v1/me/channels", json!({"mail": ["opening"], "push": ["opening"]})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let page = ada.get("/settings").await.text;
    assert!(page.contains("name=\"mail\" value=\"opening\" checked") && page.contains("value=\"receipt\">"), "{page}");
    let chosen = [("mail", "receipt"), ("mail", "shipped"), ("push", "sold_out")];
    let saved = ada.submit_form("/settings", "/settings", &chosen).await;
    assert!(ada.get(saved.location()).await.text.contains("Saved."));
    assert_eq!(shop.count_requests(r#"PUT /v1/me/channels {"mail":["receipt","shipped"],"push":["sold_out"]}"#), 1);
    // A shop without mail does not ask about it, and changes nothing there.
    let mut ada = Browser::with_settings(&shop, Settings { mail: false, ..settings() }).sign_in("ada").await;
    assert!(!ada.get("/settings").await.text.contains("name=\"mail\""));
    ada.submit_form("/settings", "/settings", &[]).await;
    assert_eq!(shop.count_requests(r#"PUT /v1/me/channels {"mail":["receipt","shipped"],"push":[]}"#), 1);
    let mut visitor = Browser::with_settings(&shop, Settings { mail: false, ..settings() });
    assert!(!visitor.get("/sign-in").await.text.contains("/forgot"));
}

#[tokio::test]
async fn a_device_is_added_by_a_script_and_removed_without() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let page = "/settings/devices";
    let (point, auth) = (BASE64_URL_SAFE_NO_PAD.encode([4; 65]), BASE64_URL_SAFE_NO_PAD.encode([5; 16]));
    let subscription =
        format!(r#"{{"endpoint":"https://push.example/1","keys":{{"p256dh":"{point}","auth":"{auth}"}}}}"#);
    let added = ada.submit_form("/settings", page, &[("subscription", &subscription)]).await;
    assert_eq!(added.status, StatusCode::NO_CONTENT);
    assert_eq!(shop.count_requests(&format!("PUT /v1/me/push_subscriptions {subscription}")), 1);
    assert_eq!(ada.get("/settings/devices/list").await.text, r#"["https://push.example/1"]"#);
    assert_eq!(ada.submit_form("/settings", page, &[("next", "/settings")]).await.location(), "/settings");
    assert_eq!(shop.count_requests("DELETE /v1/me/push_subscriptions"), 0);
    assert_eq!(ada.submit_form("/settings", page, &[("stop", "all")]).await.location(), "/settings?saved=yes");
    assert_eq!(shop.count_requests("DELETE /v1/me/push_subscriptions"), 1);
}

#[tokio::test]
async fn people_hear_of_an_opening_where_the_page_says() {
    let shop = sample_shop().await;
    let stranger = Browser::new(&shop).get("/drops/drp_soon").await.text;
    assert!(stranger.contains("/follow?next=/drops/drp_soon\">") && stranger.contains("Remind me</a>"), "{stranger}");
    for (name, where_to) in [("ada", "by email"), ("nell", "in your inbox")] {
        let mut visitor = Browser::signed_in(&shop, name).await;
        let before = visitor.get("/drops/drp_soon").await.text;
        assert!(before.contains("/follow\" data-push=\"on\"") && before.contains("Remind me</button>"));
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
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let page = ada.get("/drops/drp_soon").await.text;
    let (before, _) = page.split_once("/push.js\"").expect("the page has the script");
    let script = ada.get(&format!("{}/push.js", before.rsplit('"').next().unwrap())).await.text;
    let (loading, pressed) = script.split_once("addEventListener(\"submit\"").expect("it waits for a press");
    let (_, turn_on) = loading.split_once("const turnOn=").expect("a function asks");
    assert!(turn_on.split("const turnOff=").next().unwrap().contains("requestPermission()"));
    assert_eq!(script.matches("requestPermission").count(), 1);
    assert_eq!((script.matches("turnOn").count(), pressed.matches("turnOn").count()), (2, 1));
}

#[tokio::test]
async fn the_service_worker_is_for_the_whole_shop() {
    let shop = sample_shop().await;
    for (address, media_type) in
        [("/sw.js", "text/javascript; charset=utf-8"), ("/app.webmanifest", "application/manifest+json")]
    {
        let file = Browser::new(&shop).get(address).await;
        assert_eq!((file.status, file.header(header::CONTENT_TYPE)), (StatusCode::OK, media_type));
        assert_eq!(file.header(header::CACHE_CONTROL), "no-cache", "a new version is used at once");
    }
}

#[tokio::test]
async fn a_long_hold_says_when_it_ends() {
    let shop = shop_with_terms(json!({"hold_seconds": 86_400, "ends_at": null})).await;
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    for (address, until) in [("/orders/ord_1", "You have until <time"), ("/drops/drp_live", "Pay by <time")] {
        let page = ada.get(address).await.text;
        assert!(page.contains(until) && page.contains(">tomorrow, 13:18 UTC</time>"), "{page}");
    }
}

#[tokio::test]
async fn a_creator_brings_followers() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let (page, form) = ("/studio/followers/invite", "/studio/followers");
    let people: String = (0..1_500).map(|number| format!("fan{number}@example.com,subscribed\r\n")).collect();
    let table = format!("email,status\r\n{people}ben@example.com,unsubscribed\r\nno address,subscribed\r\n");
    let done = mira.submit_form(page, form, &[("table", &table)]).await.text;
    for text in
        ["Invitations on their way: 1,500.", "Unsubscribed from your list: 1.", "line 1503", "no address,subscribed"]
    {
        assert!(done.contains(text), "{text} in\n{}", done.chars().take(9_000).collect::<String>());
    }
    assert!(mira.get(form).await.text.contains("<dd>1,500</dd>"), "the page of followers has the results");
    assert_eq!(shop.count_requests("POST /v1/me/invitations"), 2, "the API takes a thousand at a time");
    let empty = mira.submit_form(page, form, &[("table", " ")]).await;
    assert!(empty.status == StatusCode::UNPROCESSABLE_ENTITY && empty.text.contains("there is nothing in it"));

    let drop_id = shop.with_ids("drp_live").parse().unwrap();
    let creator_id = shop.with_ids("usr_mira").parse().unwrap();
    let broadcasts =
        vec![NewBroadcast { drop_id, creator_id, kind: Kind::Opening, by_mail: false, starts_after: None }];
    shop.backend().execute(messaging::Command::Enqueue(Enqueue { from: None, through: 1, mails: vec![], broadcasts }));
    // No push service is there to take them.
    shop.inject(Fault::Replace(r#""channel":"push","sent":0"#, r#""channel":"push","sent":1203"#));
    assert!(mira.get("/studio/drops/drp_live").await.text.contains("<dd>1,203 devices"));
}

#[tokio::test]
async fn a_channel_of_discord_is_an_endpoint() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = "/studio/webhooks";
    let refused = mira.submit_form(page, page, &[("url", "http://shop.example/"), ("format", "discord")]).await.text;
    assert!(refused.contains("value=\"http://shop.example/\"") && refused.contains("value=\"discord\" selected"));
    let added = mira.submit_form(page, page, &[("url", "https://discord.example/1"), ("format", "discord")]).await.text;
    assert!(added.contains("Your next drop will be posted in this channel.") && !added.contains("whsec_"), "{added}");
    assert_eq!(shop.count_requests("POST /v1/webhook_endpoints {\"url\":\"https://discord.example/1\""), 1);
}

#[tokio::test]
async fn a_demo_shows_its_mails() {
    let shop = sample_shop().await;
    shop.call("", "POST /v1/password_resets", json!({"email": "ada@demo.example"})).await;
    let mails = shop.send_mails().await;
    let mail = mails.iter().find(|mail| mail["link"].as_str().is_some_and(|link| link.starts_with("/reset/")));
    let mail = mail.unwrap_or_else(|| panic!("{mails:?}"));
    let page = Browser::new(&shop).get("/outbox").await.text;
    let link = format!("href=\"{}\">Open link</a>", text_at(mail, "link"));
    let html = "href=\"/v1/outbox/msg_1\">View as HTML</a>";
    for text in [&text_at(mail, "subject"), "Hi Ada,", &link, html] {
        assert!(page.contains(text), "{text} in\n{page}");
    }
    assert!(page.contains("href=\"/outbox\">Check for new emails</a>"));
    assert!(Browser::new(&shop).get("/outbox?to=nobody@demo.example").await.text.contains("No emails yet"));
}
