//! Passkeys, authenticator apps and the second step of signing in.

use axum::body::Body;
use http::{Request, StatusCode};
use http_body_util::BodyExt;
use livedrop_fakes::authenticators::{App, Device};
use livedrop_in_process_shop::{PASSWORD, PUBLIC_URL, Purpose, Shop, text_at};
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};
use super::sample_shop::{LONG_AGO_MS, sample_shop};

const METHODS: &str = "/settings/sign-in";
const OTTO: [(&str, &str); 2] = [("email", "otto@demo.example"), ("password", PASSWORD)];

/// The sample shop with Otto, who has a passkey and an authenticator app.
async fn shop_with_otto() -> (Shop, Device, App) {
    let shop = sample_shop().await;
    shop.add_account("otto", "buyer").await;
    shop.verify_email("otto").await;
    let (device, app) = (shop.add_passkey("otto").await, shop.add_app("otto").await);
    (shop, device, app)
}

/// What a device responds to a new challenge for signing in.
async fn answer_challenge(shop: &Shop, device: &Device) -> Value {
    shop.advance(1);
    device.answer(&text_at(&shop.call("", "POST /v1/passkey_challenges", Value::Null).await, "challenge"))
}

/// Takes Otto's first step with a code from a mail, and returns where that leads.
async fn first_step_by_mail(shop: &Shop, otto: &mut Browser) -> String {
    shop.call("", "POST /v1/sign_in_codes", json!({"email": "otto@demo.example"})).await;
    let mailed = [("email", "otto@demo.example"), ("code", &shop.mailed_code("otto"))];
    otto.submit_form("/code?sent=yes&next=%2Forders", "/code", &mailed).await.location().to_owned()
}

#[track_caller]
fn assert_refused(page: &PageResponse, text: &str) {
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "{}", page.text);
    assert!(page.text.contains(text), "{text} in\n{}", page.text);
}

#[tokio::test]
async fn a_passkey_signs_in() {
    let (shop, device, _) = shop_with_otto().await;
    let mut otto = Browser::new(&shop);
    let (page, action) = ("/sign-in?next=%2Forders", "/sign-in/passkey");
    assert!(otto.get(page).await.text.contains("data-passkey=\"get\" hidden"), "only a script can ask for it");
    let mut forged = answer_challenge(&shop, &device).await;
    let right = answer_challenge(&shop, &device).await;
    forged["response"]["signature"] = right["response"]["signature"].clone();
    for wrong in ["", &forged.to_string()] {
        assert_refused(&otto.submit_form(page, action, &[("answer", wrong)]).await, "Try another way to sign in.");
    }
    assert_eq!(shop.count_requests("POST /v1/sessions/by_passkey"), 1);
    assert_eq!(otto.submit_form(page, action, &[("answer", &right.to_string())]).await.location(), "/orders");
    assert_eq!(otto.get("/orders").await.status, StatusCode::OK);
    assert_eq!(otto.get(action).await.location(), "/sign-in");
}

#[tokio::test]
async fn the_second_step_takes_a_code_or_a_passkey() {
    let (shop, device, app) = shop_with_otto().await;
    let mut otto = Browser::new(&shop);
    let step = otto.submit_form("/sign-in?next=%2Forders", "/sign-in", &OTTO).await.location().to_owned();
    let page = otto.get(&step).await;
    let ticket = page.hidden("/second-step", "ticket");
    assert!(page.text.contains(&format!("data-challenge=\"{ticket}\"")), "{}", page.text);
    assert!(!otto.cookies.contains_key("livedrop_session"));
    let first_step = "/sign-in?again=yes&next=%2Forders";
    assert_eq!(Browser::new(&shop).get(&step).await.location(), first_step, "the address is for this browser only");

    let action = "/second-step";
    let wrong = otto.submit_form(&step, action, &[("code", "123456")]).await;
    assert_refused(&wrong, "This code is incorrect.");
    assert_eq!(wrong.hidden(action, "ticket"), ticket);
    assert_refused(&otto.submit_form(&step, action, &[("answer", "")]).await, "This passkey did not work.");
    let code = shop.next_code(&app);
    let ended = otto.submit_form(&step, action, &[("ticket", "ended"), ("code", &code)]).await;
    assert_eq!(ended.location(), first_step);
    for field in ["code", "answer"] {
        let mut window = otto.window();
        let step = window.submit_form("/sign-in?next=%2Forders", "/sign-in", &OTTO).await.location().to_owned();
        let ticket = window.get(&step).await.hidden(action, "ticket");
        let proof = if field == "code" { code.clone() } else { device.answer(&ticket).to_string() };
        assert_eq!(window.submit_form(&step, action, &[(field, &proof)]).await.location(), "/orders");
        assert_eq!(window.get("/orders").await.status, StatusCode::OK);
    }

    let step = first_step_by_mail(&shop, &mut otto).await;
    assert!(step.starts_with("/second-step?key="), "{step}");
}

#[tokio::test]
async fn the_second_step_comes_after_a_wait_in_line() {
    let (shop, ..) = shop_with_otto().await;
    let mut otto = Browser::new(&shop);
    let form = otto.get("/sign-in").await.form("/sign-in");
    let fields: Vec<_> = form.iter().map(|(name, value)| (name.as_str(), value.as_str())).chain(OTTO).collect();
    let body = serde_urlencoded::to_string(fields).unwrap();
    let occupied = shop.occupy_password_hashing().await;
    let mut page = otto.request(Request::post("/sign-in").body(Body::from(body)).unwrap()).await.into_body();
    let begin = page.frame().await.unwrap().unwrap().into_data().unwrap();
    assert!(std::str::from_utf8(&begin).unwrap().contains("in line"));
    drop(occupied);
    let end = String::from_utf8(page.collect().await.unwrap().to_bytes().to_vec()).unwrap();
    let link = end.split_once("href=\"").unwrap().1.split('"').next().unwrap().replace("&#38;", "&");
    let step = otto.get(&link).await.text;
    assert!(step.contains("<h1>Two-factor authentication</h1>"), "{link} in\n{end}");
}

#[tokio::test]
async fn a_lost_second_step_is_switched_off_by_mail() {
    let (shop, ..) = shop_with_otto().await;
    let mut otto = Browser::new(&shop);
    let step = otto.submit_form("/sign-in", "/sign-in", &OTTO).await.location().to_owned();
    let lost = "/second-step/lost";
    assert!(otto.submit_form(&step, lost, &[]).await.text.contains("emailed you a link"));
    let ticket = otto.get(&step).await.hidden(lost, "ticket");
    assert_eq!(shop.count_requests(&format!(r#"POST /v1/second_factor_resets {{"ticket":"{ticket}"}}"#)), 1);
    shop.name("tok_lost", &shop.link(Purpose::LostFactor, "otto"));
    // The first step was by mail, too.
    let step = first_step_by_mail(&shop, &mut otto).await;
    assert_refused(&otto.submit_form(&step, lost, &[]).await, "Sign in with your password first.");

    assert!(
        otto.submit_form("/lost/tok_lost", "/lost/tok_lost", &[])
            .await
            .text
            .contains("You can now sign in with your password.")
    );
    assert_eq!(shop.count_requests("DELETE /v1/second_factor_resets/tok_lost"), 1);
    let ended = otto.submit_form("/lost/old", "/lost/old", &[]).await;
    assert!(ended.status == StatusCode::NOT_FOUND && ended.text.contains("This link has expired"), "{}", ended.text);
}

#[tokio::test]
async fn passkeys_are_added_and_removed() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    shop.sign_in("ada").await;
    let phone = shop.add_passkey("ada").await;
    shop.call("", "POST /v1/sessions/by_passkey", answer_challenge(&shop, &phone).await).await;
    shop.advance(12 * 60_000);
    let page = ada.get(METHODS).await.text;
    assert!(page.contains("Added 23 November 2026") && page.contains("last used 12 min ago"), "{page}");

    let add = "/settings/sign-in/passkeys";
    let register = async |ada: &mut Browser, origin, name| {
        let new: Value = serde_json::from_str(&ada.get("/settings/sign-in/challenge").await.text).unwrap();
        let credential = Device::new(&text_at(&new, "user_id"), origin).register(&text_at(&new, "challenge"));
        ada.submit_form(METHODS, add, &[("name", name), ("answer", &credential.to_string())]).await
    };
    for (typed, name) in [(" Laptop ", "Laptop"), ("", "Passkey")] {
        assert_eq!(register(&mut ada, PUBLIC_URL, typed).await.location(), METHODS);
        let sent = format!(r#"POST /v1/me/passkeys {{"name":"{name}","credential":"#);
        assert_eq!(shop.count_requests(&sent), 1, "{:?}", shop.requests());
    }
    let refused = register(&mut ada, "https://other.example", "Laptop").await;
    assert_refused(&refused, "The passkey was made on a page of another site.");

    // The script has no passkey: the browser gave none, or the challenge needs a newer session.
    let none = [("name", "Laptop")];
    assert_refused(&ada.submit_form(METHODS, add, &none).await, "The passkey could not be created.");
    shop.advance(LONG_AGO_MS);
    let again = ada.submit_form(METHODS, add, &none).await;
    assert_eq!(again.location(), "/sign-in?again=yes&next=%2Fsettings%2Fsign-in%2Fpasskeys");
    assert_eq!(ada.get(add).await.location(), METHODS);

    let mut ada = Browser::signed_in(&shop, "ada").await;
    let id = phone.passkey_id();
    let removed = ada.submit_form(METHODS, &format!("/settings/sign-in/passkeys/{id}/remove"), &[]).await;
    assert_eq!((removed.location(), shop.count(&format!("DELETE /v1/me/passkeys/{id}"))), (METHODS, 1));
}

#[tokio::test]
async fn a_creator_turns_on_two_factor_authentication() {
    let shop = sample_shop().await;
    shop.sign_in("mira").await;
    shop.add_passkey("mira").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let hint = "Turn on two-factor authentication";
    for address in ["/studio", METHODS] {
        assert!(mira.get(address).await.text.contains(hint), "{address}");
    }
    assert!(!Browser::signed_in(&shop, "ada").await.get(METHODS).await.text.contains(hint));

    let app = "/settings/sign-in/app";
    let wrong = mira.submit_form(app, app, &[("code", "123456")]).await;
    assert_refused(&wrong, "This code is incorrect.");
    let secret = wrong.hidden(app, "secret");
    for part in [format!(">{secret}</code>").as_str(), "aria-label=\"QR code\"", "href=\"otpauth://totp/"] {
        assert!(wrong.text.contains(part), "{part} in\n{}", wrong.text);
    }
    let code = App::new(&secret).code(shop.now());
    assert_eq!(mira.submit_form(app, app, &[("secret", &secret), ("code", &code)]).await.location(), METHODS);
    let sent = format!(r#"PUT /v1/me/authenticator_app {{"secret":"{secret}","code":"{code}"}}"#);
    assert_eq!(shop.count_requests(&sent), 1);

    let second_step = "/settings/sign-in/second-step";
    for (answer, call) in [("yes", "PUT /v1/me/second_factor"), ("no", "DELETE /v1/me/second_factor")] {
        assert_eq!(mira.submit_form(METHODS, second_step, &[("ask", answer)]).await.location(), METHODS);
        assert_eq!(shop.count_requests(call), 1);
        assert_eq!(mira.get("/studio").await.text.contains(hint), answer == "no");
    }
    assert_eq!(mira.submit_form(METHODS, "/settings/sign-in/password", &[]).await.location(), METHODS);
    assert_eq!(shop.count_requests("DELETE /v1/me/password"), 1);
}
