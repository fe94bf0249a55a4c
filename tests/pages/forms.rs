//! Forms: permissions, validation, and repeated submissions.

use axum::body::Body;
use http::{Request, StatusCode, header};
use livedrop_consensus::propose::ProposeError;
use livedrop_in_process_shop::{Fault, PASSWORD};

use super::browser::Browser;
use super::sample_shop::{NOW, sample_shop};

#[tokio::test]
async fn buying_and_paying_work_without_scripts() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let held = ada.submit_form("/drops/drp_live", "/drops/drp_live/buy", &[]).await;
    assert_eq!(held.location(), "/orders/ord_1");
    let checkout = ada.get("/orders/ord_1").await;
    assert!(checkout.text.contains("10:00") && checkout.text.contains("Pay €49"), "{}", checkout.text);
    let card = [("payment_method", "pm_card_ok")];
    let paid = ada.submit_form("/orders/ord_1", "/orders/ord_1/pay", &card).await;
    assert_eq!(paid.location(), "/orders/ord_1");
    assert!(ada.get("/orders/ord_1").await.text.contains("Order confirmed"));
    let requests = shop.requests().join("\n");
    assert!(requests.contains(r#"POST /v1/orders {"drop_id":"drp_live","sku":"default","quantity":1}"#), "{requests}");
    assert!(
        requests.contains(
            r#"POST /v1/orders/ord_1/pay?hold_on_decline=true&expected_amount=4900 {"payment_method":"pm_card_ok","accepted_terms":0}"#
        ),
        "{requests}"
    );
}

#[tokio::test]
async fn cross_site_forms_are_refused() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let token = ada.get("/drops/drp_live").await.form("/drops/drp_live/buy");
    let token = token.iter().find(|(name, _)| name == "form_token").expect("every form has a token").1.clone();
    let ben = Browser::signed_in(&shop, "ben").await;
    let foreign = ben.cookies["livedrop_form"].clone();
    for wrong in ["", "guess", &foreign] {
        let response = ada.post("/drops/drp_live/buy", &[("form_token", wrong), ("key", "k"), ("quantity", "1")]).await;
        assert_eq!(response.status, StatusCode::FORBIDDEN, "{wrong:?}");
    }
    let from_elsewhere = Request::post("/drops/drp_live/buy")
        .header("sec-fetch-site", "cross-site")
        .body(Body::from(format!("form_token={token}&key=k&quantity=1")));
    assert_eq!(ada.send(from_elsewhere.unwrap()).await.status, StatusCode::FORBIDDEN);
    assert_eq!(shop.count_requests("POST /v1/orders"), 0);
    let response = ada.post("/drops/drp_live/buy", &[("form_token", &token), ("key", "k"), ("quantity", "1")]).await;
    assert_eq!(response.status, StatusCode::SEE_OTHER);
}

#[tokio::test]
async fn no_two_pages_have_the_same_token_and_each_stays_valid() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let first = ada.get("/search?q=lamp").await.hidden("/sign-out", "form_token");

    let second = ada.get("/search?q=lamp").await.text;
    assert!(!second.contains(&first) && !second.contains(&ada.cookies["livedrop_form"]));
    assert_eq!(ada.post("/sign-out", &[("form_token", &first)]).await.status, StatusCode::SEE_OTHER);
}

#[tokio::test]
async fn a_form_of_another_type_or_without_its_end_gets_a_page() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let part = "--b\r\ncontent-disposition: form-data; name=\"table\"\r\n\r\nemail";
    for (media_type, body) in [
        ("text/plain", "table=email"),
        ("application/json", "{\"table\":\"email\"}"),
        ("application/x-www-form-urlencoded", "table=%FF"),
        ("multipart/form-data", part),
        ("multipart/form-data; boundary=b", part),
    ] {
        let request = Request::post("/studio/followers").header(header::CONTENT_TYPE, media_type);
        let page = mira.send(request.body(Body::from(body)).unwrap()).await;
        assert!(
            page.status.is_client_error() && page.text.contains("Nothing was changed"),
            "{media_type}: {}",
            page.text
        );
        assert_eq!(page.header(header::CONTENT_TYPE), "text/html; charset=utf-8");
    }
    assert_eq!(shop.count_requests("POST /v1/me/invitations"), 0);
}

#[tokio::test]
async fn a_wrong_password_is_reported_and_keeps_the_email() {
    let shop = sample_shop().await;
    let mut browser = Browser::new(&shop);
    let fields = [("email", "ada@demo.example"), ("password", "wrong")];
    let response = browser.submit_form("/sign-in", "/sign-in", &fields).await;
    assert_eq!(response.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(
        response.text.contains("Incorrect email address or password")
            && response.text.contains("value=\"ada@demo.example\"")
    );
    assert!(!response.text.contains("value=\"wrong\"") && !browser.cookies.contains_key("livedrop_session"));
}

#[tokio::test]
async fn signing_out_ends_the_session_in_the_browser_and_the_cluster() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    assert_eq!(ada.submit_form("/", "/sign-out", &[]).await.location(), "/");
    assert!(!ada.cookies.contains_key("livedrop_session"));
    assert_eq!(shop.count_requests("DELETE /v1/sessions/current"), 1);
}

#[tokio::test]
async fn the_session_cookie_is_secure_unless_the_host_is_loopback() {
    let shop = sample_shop().await;
    let mut browser = Browser::new(&shop);
    browser.host = "shop.example";
    let fields = [("email", "ada@demo.example"), ("password", PASSWORD)];
    let response = browser.submit_form("/sign-in", "/sign-in", &fields).await;
    let cookie = response.header(header::SET_COOKIE);
    for mark in ["__Host-livedrop_session=", "HttpOnly", "SameSite=Lax", "Secure", "Path=/", "Max-Age=5000000"] {
        assert!(cookie.contains(mark), "{cookie}");
    }
}

/// Makes the access token look expired: the cookie itself contains the time.
fn expire_access_token(browser: &mut Browser) {
    set_token_expiry(browser, 1_000);
}

fn set_token_expiry(browser: &mut Browser, second: i64) {
    let cookie = browser.cookies.get_mut("livedrop_session").expect("the browser is signed in");
    let (_, tokens) = cookie.split_once('~').expect("the cookie starts with a time");
    *cookie = format!("{second}~{tokens}");
}

#[tokio::test]
async fn concurrent_requests_refresh_a_session_once() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    expire_access_token(&mut ada);
    let mut windows: Vec<Browser> = (0..8).map(|_| ada.window()).collect();
    let responses = futures_util::future::join_all(windows.iter_mut().map(|window| window.get("/orders"))).await;
    assert!(responses.iter().all(|page| page.status == StatusCode::OK), "all pages stay signed in");
    assert_eq!(shop.count_requests("POST /v1/sessions/refresh"), 1);
    // A later request with the old cookie gets the new tokens too.
    assert_eq!(ada.get("/orders").await.status, StatusCode::OK);
    assert_eq!(ada.cookies["livedrop_session"], windows[0].cookies["livedrop_session"]);
}

#[tokio::test]
async fn only_page_loads_renew_a_session_that_is_still_valid() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let now: jiff::Timestamp = NOW.parse().expect("a time");
    for (asks_for, renewals) in [("empty", 0), ("image", 0), ("document", 1)] {
        set_token_expiry(&mut ada, now.as_second() + 60);
        let request = Request::get("/orders").header("sec-fetch-dest", asks_for).body(Body::empty()).unwrap();
        assert_eq!(ada.send(request).await.status, StatusCode::OK);
        assert_eq!(shop.count_requests("POST /v1/sessions/refresh"), renewals, "{asks_for}");
    }
}

#[tokio::test]
async fn the_countdown_renews_a_session_and_a_click_does_not() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let now: jiff::Timestamp = NOW.parse().expect("a time");
    set_token_expiry(&mut ada, now.as_second() + 60);
    assert!(super::guests::press(&mut ada, "/drops/drp_live/buy", &[]).await.location().starts_with("/orders/"));
    assert_eq!(shop.count_requests("POST /v1/sessions/refresh"), 0);

    let request = Request::get("/drops/drp_soon/buy").header("sec-fetch-dest", "empty").header("livedrop-script", "1");
    assert_eq!(ada.send(request.body(Body::empty()).unwrap()).await.status, StatusCode::NO_CONTENT);
    assert_eq!(shop.count_requests("POST /v1/sessions/refresh"), 1);
}

#[tokio::test]
async fn the_cookie_of_an_ended_session_is_removed() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let old = ada.cookies["livedrop_session"].clone();
    expire_access_token(&mut ada);
    ada.get("/orders").await;
    // After a minute, a node without the cached renewal treats the old token as stolen.
    shop.advance(61_000);
    let mut thief = Browser::new(&shop);
    thief.cookies.insert("livedrop_session".into(), old);
    expire_access_token(&mut thief);
    let response = thief.get("/orders").await;
    assert_eq!(response.location(), "/sign-in?next=%2Forders");
    assert!(!thief.cookies.contains_key("livedrop_session"));
}

#[tokio::test]
async fn without_a_majority_the_catalogue_can_be_read() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    shop.backend().fail_with(Some(ProposeError::NoQuorum));
    let catalogue = ["/", "/search", "/drops/drp_live", "/drops/drp_gone/draw", "/drops/drp_over/ledger"];
    for is_signed_in in [true, false] {
        for address in catalogue {
            let page = ada.get(address).await;
            assert_eq!(page.status, StatusCode::OK, "{address}: {}", page.text);
            assert_eq!(page.text.contains("action=\"/sign-out\""), is_signed_in, "{address}: {}", page.text);
        }
        // To sign in again would not help.
        assert_eq!(ada.get("/orders/ord_1").await.status, StatusCode::SERVICE_UNAVAILABLE);
        // It cannot be renewed now.
        expire_access_token(&mut ada);
    }
    assert_eq!(ada.get("/sign-in").await.status, StatusCode::SERVICE_UNAVAILABLE);
    shop.backend().fail_with(None);
    assert_eq!(ada.get("/orders/ord_1").await.status, StatusCode::OK, "the browser has kept the session");
}

#[tokio::test]
async fn a_long_form_is_sent_again_after_signing_in() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let profile = "/studio/profile";
    let mut form = mira.get(profile).await.form(profile);
    form.push(("text".into(), "I make lamps.".into()));
    let form: Vec<_> = form.iter().map(|(name, value)| (&name[..], &value[..])).collect();
    let token = *form.iter().find(|(name, _)| *name == "form_token").expect("every form has a token");
    mira.cookies.remove("livedrop_session");
    let ended = mira.post(profile, &form).await;
    assert_eq!(ended.status, StatusCode::FORBIDDEN);
    let link = "<a class=\"button\" href=\"/sign-in?next=/studio\" target=\"_blank\">";
    assert!(ended.text.contains(link) && ended.text.contains("then reload this page"), "{}", ended.text);
    // A purchase is carried out after the sign-in.
    let bought = mira.post("/drops/drp_live/buy", &[token, ("key", "k"), ("quantity", "1")]).await;
    assert!(bought.location().starts_with("/sign-in?next=%2Fcontinue%3Fintent%3D"), "{}", bought.location());
    assert_eq!(mira.get("/drops/drp_live/buy").await.location(), "/drops/drp_live");

    mira.cookies = mira.window().sign_in("mira").await.cookies;
    assert_eq!(mira.post(profile, &form).await.location(), "/studio/profile?saved=1");
    assert_eq!(shop.count_requests(r#"PUT /v1/me/profile {"text":"I make lamps."#), 1);
}

#[tokio::test]
async fn a_form_that_a_busy_shop_refuses_is_sent_again_as_it_was() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for (status, code) in [(503, "no_quorum"), (429, "rate_limited")] {
        shop.clear_faults();
        shop.inject(Fault::Refuse(status, code));
        let busy = mira.post("/studio/profile", &[("text", "I make lamps.")]).await;
        assert_eq!(busy.status.as_u16(), status);
        assert!(busy.text.contains("Reload this page to send it again."), "{}", busy.text);
        // A link would lead to an empty form.
        assert!(!busy.text.contains("Try again</a>"), "{}", busy.text);
    }
}

#[tokio::test]
async fn a_click_and_a_payment_with_an_unknown_outcome_come_back_with_their_fields() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let mut page = "/drops/drp_live".to_owned();

    for (button, typed) in [("buy", ("quantity", "1")), ("pay", ("payment_method", "pm_card_ok"))] {
        let action = format!("{page}/{button}");
        let mut sent = ada.get(&page).await.form(&action);
        sent.push((typed.0.to_owned(), typed.1.to_owned()));
        let fields: Vec<(&str, &str)> = sent.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
        shop.inject(Fault::ApplyThenRefuse(503, "outcome_unknown").on("POST /v1/orders").times(1));
        let unknown = ada.post(&action, &fields).await;
        assert_eq!(unknown.status.as_u16(), 503, "{action}");

        let kept = unknown.form(&action);
        assert!(kept.starts_with(&sent), "{kept:?}");
        let fields: Vec<(&str, &str)> = kept.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
        page = ada.post(&action, &fields).await.location().to_owned();
        assert!(page.starts_with("/orders/"), "{action}");
    }

    // This form has no token, so it may be that of another site.
    shop.inject(Fault::Refuse(503, "no_quorum"));
    let foreign = ada.post("/drops/drp_live/buy", &[("quantity", "2")]).await;
    assert!(!foreign.text.contains("id=\"resend\""), "{}", foreign.text);
}
