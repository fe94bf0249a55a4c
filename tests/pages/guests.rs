//! Buying, waiting and following with an email address alone.

use axum::body::Body;
use http::{Request, StatusCode, header};
use livedrop_in_process_shop::{Fault, Options, PASSWORD, Purpose, Shop, email};
use livedrop_pages::Settings;
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse, settings};
use super::sample_shop::{add_drop, sample_shop, shop_with_terms};

const BUY: &str = "/drops/drp_live/buy";
const KIM: (&str, &str) = ("email", "kim@demo.example");
const ADA: (&str, &str) = ("email", "ada@demo.example");

pub fn stranger(shop: &Shop) -> Browser {
    let mut browser = Browser::new(shop);
    browser.offers_guests = true;
    browser
}

async fn post_from(browser: &mut Browser, site: &str, url: &str, fields: &[(&str, &str)]) -> PageResponse {
    let request = Request::post(url).header(header::CONTENT_TYPE, "application/x-www-form-urlencoded");
    let body = Body::from(serde_urlencoded::to_string(fields).unwrap());
    browser.send(request.header("sec-fetch-site", site).body(body).unwrap()).await
}

/// Sends a form of a cached page, as a browser without JavaScript does.
pub async fn press(browser: &mut Browser, url: &str, fields: &[(&str, &str)]) -> PageResponse {
    let response = post_from(browser, "same-origin", url, fields).await;
    match response.status {
        StatusCode::TEMPORARY_REDIRECT => post_from(browser, "same-origin", response.location(), fields).await,
        _ => response,
    }
}

/// Sends the form of a response with more fields.
pub async fn go_on(browser: &mut Browser, page: &PageResponse, url: &str, fields: &[(&str, &str)]) -> PageResponse {
    let hidden = page.form(url);
    let hidden = hidden.iter().filter(|(name, _)| fields.iter().all(|(given, _)| given != name));
    let all: Vec<_> =
        hidden.map(|(name, value)| (name.as_str(), value.as_str())).chain(fields.iter().copied()).collect();
    browser.post(url, &all).await
}

async fn pay(shop: &Shop, browser: &mut Browser, order_url: &str) {
    browser.submit_form(order_url, &format!("{order_url}/pay"), &[("payment_method", "pm_card_ok")]).await;
    shop.finish_payments().await;
}

async fn units(shop: &Shop, what: &str) -> Value {
    shop.get("", "/v1/drops/drp_live").await["items"][0][what].clone()
}

async fn followers(shop: &Shop) -> Value {
    shop.get("", "/v1/creators/usr_mira").await["follower_count"].clone()
}

async fn is_signed_in(browser: &mut Browser) -> bool {
    browser.get("/orders").await.status == StatusCode::OK
}

async fn mails_to(shop: &Shop, name: &str) -> Vec<Value> {
    shop.send_mails().await.into_iter().filter(|mail| mail["to"] == email(name)).collect()
}

#[tokio::test]
async fn an_email_address_and_one_press_hold_the_unit_and_the_receipt_confirms_the_address() {
    let shop = sample_shop().await;
    let _worker = shop.run_mail_worker().await;
    let mut kim = stranger(&shop);
    let page = kim.get("/drops/drp_live").await;
    assert!(page.header(header::CACHE_CONTROL).starts_with("public"));
    assert!(kim.cookies.is_empty());
    let order_url = press(&mut kim, BUY, &[KIM]).await.location().to_owned();
    assert!(order_url.starts_with("/orders/") && units(&shop, "held").await == 1, "{order_url}");
    pay(&shop, &mut kim, &order_url).await;
    shop.expect_mail(&["kim@demo.example", "/confirm/"]).await;
    let outbox = shop.get("", "/v1/outbox").await;
    let mails: Vec<_> = outbox["items"].as_array().unwrap().iter().filter(|mail| mail["to"] == KIM.1).collect();
    assert!(mails.len() == 1 && mails[0]["text"].as_str().unwrap().contains("€49"), "only the receipt: {mails:?}");
    let link = shop.with_names(mails[0]["link"].as_str().unwrap());
    let confirmed = kim.submit_form(&link, &link, &[]).await.text;
    assert!(confirmed.contains("Email address confirmed") && confirmed.contains(&order_url), "{confirmed}");
    assert!(!kim.get(&order_url).await.text.contains("Correct email address"));
}

#[tokio::test]
async fn a_double_press_a_lost_response_and_the_back_button_give_one_order() {
    let shop = shop_with_terms(json!({"per_customer_limit": 5})).await;
    let mut kim = stranger(&shop);
    let retry = post_from(&mut kim, "same-origin", BUY, &[KIM]).await;
    assert_eq!((retry.status, shop.count("POST /v1/guests")), (StatusCode::TEMPORARY_REDIRECT, 0));
    shop.inject(Fault::ApplyThenRefuse(503, "outcome_unknown").on("POST /v1/guests").times(1));
    assert_eq!(press(&mut kim, BUY, &[KIM]).await.status, StatusCode::SERVICE_UNAVAILABLE);
    // The second press cancels this one, so the browser never gets its cookie.
    let first = press(&mut kim.window(), BUY, &[KIM]).await;
    let second = press(&mut kim, BUY, &[KIM]).await;
    let after_back = press(&mut kim, BUY, &[KIM, ("key", "made-by-the-script-again")]).await;
    assert!(first.location().starts_with("/orders/"), "{}", first.text);
    assert_eq!([second.location(), after_back.location()], [first.location(); 2]);
    assert_eq!(units(&shop, "held").await, 1);
}

#[tokio::test]
async fn other_sites_create_nothing() {
    let shop = sample_shop().await;
    let mut kim = stranger(&shop);
    for site in ["cross-site", "same-site"] {
        assert_eq!(post_from(&mut kim, site, BUY, &[KIM]).await.status, StatusCode::FORBIDDEN);
    }
    assert_eq!(kim.post(BUY, &[KIM]).await.status, StatusCode::FORBIDDEN, "no token and no origin");
    let no_cookies = post_from(&mut kim, "same-origin", "/drops/drp_live/buy?retry=1", &[KIM]).await;
    assert!(no_cookies.text.contains("This shop needs cookies"), "{}", no_cookies.text);
    assert_eq!(shop.count("POST /v1/guests"), 0);
    assert!(!is_signed_in(&mut kim).await && units(&shop, "held").await == 0);
}

#[tokio::test]
async fn protected_drops_and_draws_need_the_code_first() {
    let shop = shop_with_terms(json!({"protected": true})).await;
    add_drop(&shop, "draw", "Vase", json!({"mode": "draw", "draw_at": "2026-11-23T13:30:00Z", "ends_at": null})).await;
    for (name, url, target) in [("kim", BUY, "/orders/"), ("lou", "/drops/drp_draw/enter", "/drops/drp_draw")] {
        let mut visitor = stranger(&shop);
        let asked = press(&mut visitor, url, &[("email", &email(name))]).await;
        assert!(asked.text.contains("name=\"email_code\"") && !is_signed_in(&mut visitor).await, "{}", asked.text);
        let done = go_on(&mut visitor, &asked, url, &[("email_code", &shop.mailed_code(name))]).await;
        assert!(done.location().starts_with(target), "{}", done.text);
    }
    assert_eq!(units(&shop, "held").await, 1);
    assert_eq!(shop.get("", "/v1/drops/drp_draw").await["draw"]["entrants"], 1);

    // Somebody who is signed in keeps the password.
    let mut nell = stranger(&shop).sign_in("nell").await;
    let asked = nell.submit_form("/drops/drp_live", BUY, &[]).await;
    let done = go_on(&mut nell, &asked, BUY, &[("email_code", &shop.mailed_code("nell"))]).await;
    assert!(done.location().starts_with("/orders/"), "{}", done.text);
    shop.sign_in("nell").await;
}

#[tokio::test]
async fn whoever_waits_for_a_code_is_told_while_emails_are_late() {
    let shop = shop_with_terms(json!({"protected": true})).await;
    for is_late in [false, true] {
        if is_late {
            shop.report_late_mail();
        }

        let buying = press(&mut stranger(&shop), BUY, &[KIM]).await;
        let signing_in = stranger(&shop).get("/code?sent=yes").await;
        let follow = "/creators/usr_mira/follow";
        let following = stranger(&shop).submit_form(follow, follow, &[ADA]).await;
        for page in [buying, signing_in, following] {
            assert!(page.text.contains("one-time-code"), "{}", page.text);
            assert_eq!(page.text.contains("emails are late"), is_late, "{}", page.text);
        }
    }
}

#[tokio::test]
async fn the_countdown_takes_the_code_beforehand() {
    let shop = shop_with_terms(json!({"protected": true, "starts_at": "2026-11-23T13:20:00Z"})).await;
    let (mut kim, verify) = (stranger(&shop), "/drops/drp_live/verify");
    assert!(kim.get("/drops/drp_live").await.text.contains(verify));
    let asked = press(&mut kim, verify, &[KIM]).await;
    let done = go_on(&mut kim, &asked, verify, &[("email_code", &shop.mailed_code("kim"))]).await;
    assert_eq!(done.location(), "/drops/drp_live?sku=default");
    shop.advance_to("2026-11-23T13:20:00Z");
    assert!(kim.submit_form("/drops/drp_live", BUY, &[]).await.location().starts_with("/orders/"));
}

#[tokio::test]
async fn a_stranger_who_is_too_late_joins_the_waitlist() {
    let shop = shop_with_terms(json!({"stock": 1})).await;
    shop.reserve("ben", "ord_ben", "drp_live", 1).await;
    let mut kim = stranger(&shop);
    let late = press(&mut kim, BUY, &[KIM]).await;
    assert!(late.status == StatusCode::CONFLICT && !is_signed_in(&mut kim).await, "{}", late.text);
    for (mut visitor, name) in [(kim, "kim"), (stranger(&shop), "lou")] {
        let joined = press(&mut visitor, "/drops/drp_live/wait", &[("email", &email(name))]).await;
        assert!(visitor.get(joined.location()).await.text.contains("/drops/drp_live/leave"));
    }
    assert_eq!((mails_to(&shop, "kim").await.len(), mails_to(&shop, "lou").await.len()), (1, 1));
}

#[tokio::test]
async fn a_follower_corrects_the_address_and_gets_the_link_there() {
    let shop = sample_shop().await;
    let (mut kim, follow) = (stranger(&shop), "/creators/usr_mira/follow");
    kim.submit_form(follow, follow, &[("email", "kin@demo.example")]).await;
    kim.submit_form("/settings", "/settings/email", &[("email", "kit@demo.example")]).await;
    assert!(!mails_to(&shop, "kit").await.is_empty());
    assert_eq!(kim.submit_form("/correct-email?next=/orders", "/correct-email", &[KIM]).await.location(), "/orders");
    assert_eq!(mails_to(&shop, "kim").await.len(), 1);
}

#[tokio::test]
async fn without_guests_the_press_is_carried_out_after_signing_in_and_only_in_that_browser() {
    let settings = Settings { mail: false, ..settings() };
    let shop = Shop::new(Options { mail: false, ..Options::default() });
    for (name, role) in [("mira", "creator"), ("ada", "buyer"), ("ben", "buyer")] {
        shop.add_account(name, role).await;
    }
    add_drop(&shop, "live", "Lamp", json!({"ends_at": null})).await;
    assert_eq!(shop.try_call("", "POST /v1/guests", json!({"email": KIM.1})).await.0, 409);
    let mut ada = Browser::with_settings(&shop, settings);
    assert!(!ada.get("/drops/drp_live").await.text.contains("type=\"email\""));
    let sign_in = press(&mut ada, BUY, &[]).await;
    let resume = ada.submit_form(sign_in.location(), "/sign-in", &[ADA, ("password", PASSWORD)]).await;

    let mut ben = Browser::with_settings(&shop, settings).sign_in("ben").await;
    assert_eq!(ben.get(resume.location()).await.location(), "/drops/drp_live");
    assert_eq!(units(&shop, "held").await, 0);
    let order = ada.get(resume.location()).await;
    assert_eq!(ada.get(resume.location()).await.location(), order.location());
    assert!(order.location().starts_with("/orders/") && units(&shop, "held").await == 1);
}

#[tokio::test]
async fn following_takes_an_address_and_subscribes_nobody_else() {
    let shop = sample_shop().await;
    let (page, form) = ("/creators/usr_mira/follow?next=/drops/drp_soon", "/creators/usr_mira/follow");
    let mut squatter = stranger(&shop);
    let followed = squatter.submit_form(page, form, &[KIM]).await;
    assert!(squatter.get(followed.location()).await.text.contains("open the confirmation link"));
    assert_eq!((followers(&shop).await, mails_to(&shop, "kim").await.len()), (json!(1), 1));

    // The owner of the mailbox comes to buy something, and inherits no subscription.
    let mut kim = stranger(&shop);
    let checkout = press(&mut kim, BUY, &[KIM]).await.location().to_owned();
    let action = format!("{}/address", checkout.split('?').next().unwrap());
    kim.submit_form(&checkout, &action, &[("email_code", &shop.mailed_code("kim"))]).await;
    assert_eq!((followers(&shop).await, units(&shop, "held").await), (json!(0), json!(1)));

    let mut ada = stranger(&shop);
    let asked = ada.submit_form(page, form, &[ADA]).await;
    assert_eq!(followers(&shop).await, 0, "a known address needs its code");
    let done = go_on(&mut ada, &asked, form, &[("email_code", &shop.mailed_code("ada"))]).await;
    assert_eq!((done.location(), followers(&shop).await), ("/drops/drp_soon", json!(1)));
}

#[tokio::test]
async fn following_is_carried_out_after_signing_up() {
    let shop = sample_shop().await;
    let mut kim = stranger(&shop);
    let page = kim.get("/creators/usr_mira/follow?next=/drops/drp_soon").await.text;
    let link = page.split('"').find(|part| part.starts_with("/sign-up?")).unwrap();
    let resume = kim.submit_form(link, "/sign-up", &[KIM, ("name", "Kim"), ("password", PASSWORD)]).await;
    assert_eq!((kim.get(resume.location()).await.location(), followers(&shop).await), ("/drops/drp_soon", json!(1)));
}

#[tokio::test]
async fn the_owner_of_an_address_signs_up_and_the_squatter_is_out() {
    let shop = sample_shop().await;
    let mut squatter = stranger(&shop);
    press(&mut squatter, BUY, &[KIM]).await;
    // Not even a careless click on the link lets the squatter stay.
    shop.verify_email("kim").await;
    let mut kim = stranger(&shop);
    let fields = [KIM, ("name", "Kim Lee"), ("password", PASSWORD)];
    let asked = kim.submit_form("/sign-up", "/sign-up", &fields).await;
    assert!(asked.text.contains("name=\"email_code\"") && is_signed_in(&mut squatter).await, "{}", asked.text);
    let code = shop.mailed_code("kim");
    let done = go_on(&mut kim, &asked, "/sign-up", &[fields[0], fields[1], fields[2], ("email_code", &code)]).await;
    assert_eq!(done.location(), "/", "{}", done.text);
    assert!(is_signed_in(&mut kim).await && !is_signed_in(&mut squatter).await);
    let again = press(&mut squatter, BUY, &[KIM]).await;
    assert!(squatter.get(again.location()).await.text.contains("name=\"email_code\""));
    assert_eq!(shop.sign_in("kim").await["account"]["display_name"], "Kim Lee");
}

#[tokio::test]
async fn a_mistyped_address_is_corrected_on_the_order() {
    let shop = sample_shop().await;
    let mut kim = stranger(&shop);
    let order_url = press(&mut kim, BUY, &[("email", "kin@demo.example")]).await.location().to_owned();
    pay(&shop, &mut kim, &order_url).await;

    let link = format!("/confirm/{}", shop.link(Purpose::VerifyEmail, "kin"));
    let disowned = stranger(&shop).submit_form(&link, &link, &[("answer", "no")]).await.text;
    assert!(disowned.contains("removed your email address"), "{disowned}");
    shop.add_account("kin", "buyer").await;
    assert_eq!(shop.get("kin", "/v1/me/orders").await["items"], json!([]));
    assert!(kim.get(&order_url).await.text.contains("belongs to someone else"));

    let form = format!("{order_url}/email");
    let refused = kim.submit_form(&order_url, &form, &[("email", "kim")]).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(refused.text.contains("Enter a valid email address."), "{}", refused.text);
    let asked = kim.submit_form(&order_url, &form, &[ADA]).await;
    assert!(asked.text.contains("name=\"email_code\""), "{}", asked.text);
    assert_eq!(shop.get("ada", "/v1/me/orders").await["items"], json!([]));

    for _ in 0..2 {
        assert_eq!(kim.submit_form(&order_url, &form, &[KIM]).await.location(), order_url);
    }
    assert!(kim.get(&order_url).await.text.contains("go to <bdi>kim@demo.example</bdi>"));
    let mails = mails_to(&shop, "kim").await;
    assert!(mails.len() == 1 && mails[0]["text"].as_str().unwrap().contains("€49"), "{mails:?}");
}

#[tokio::test]
async fn a_mistyped_provider_is_asked_about_once_and_an_address_without_an_ending_never_passes() {
    let shop = shop_with_terms(json!({"stock": 1})).await;
    shop.reserve("ben", "ord_ben", "drp_live", 1).await;
    for (url, typo) in [("/drops/drp_live/wait", "kim@gmial.com"), ("/creators/usr_mira/follow", "lou@gmail.con")] {
        let (mut browser, incomplete) = (stranger(&shop), [("email", "kim@gmail")]);
        let page = press(&mut browser, url, &incomplete).await;
        let page = go_on(&mut browser, &page, url, &incomplete).await;
        assert!(page.text.contains("This address is incomplete"), "{}", page.text);
        let page = go_on(&mut browser, &page, url, &[("email", typo)]).await;
        assert!(page.text.contains("@gmail.com") && page.text.contains("or continue if it is right"), "{}", page.text);
        assert!(!browser.get("/orders").await.text.contains(typo), "{url}");
        go_on(&mut browser, &page, url, &[("email", typo)]).await;
        assert!(browser.get("/orders").await.text.contains(typo), "{url}");
    }
}

#[tokio::test]
async fn an_operator_sends_the_receipt_of_a_guest_to_the_right_address() {
    let shop = sample_shop().await;
    let _worker = shop.run_mail_worker().await;
    let mut kim = stranger(&shop);
    let order_url = press(&mut kim, BUY, &[("email", "kmi@demo.example")]).await.location().to_owned();
    pay(&shop, &mut kim, &order_url).await;
    let mut ops = Browser::signed_in(&shop, "ops").await;
    ops.offers_guests = true;
    let account = ops.get("/ops/find?q=kmi@demo.example").await.location().to_owned();
    let form = format!("{account}/email");
    assert_eq!(ops.submit_form(&account, &form, &[ADA]).await.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert_eq!(ops.submit_form(&account, &form, &[KIM]).await.location(), account);
    shop.expect_mail(&["kim@demo.example", "€49"]).await;
}
