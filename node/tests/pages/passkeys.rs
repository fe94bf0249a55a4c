//! Passkeys, authenticator apps and the second step of signing in.

use axum::body::Body;
use http::{Request, StatusCode};
use http_body_util::BodyExt;

use super::browser::{Browser, PageResponse};
use super::fake_api::FakeApi;

const PASSKEY: &str = r#"{"id":"AQ","type":"public-key","response":{"clientDataJSON":"e30","authenticatorData":"AA","signature":"good"}}"#;
const NEW_PASSKEY: &str = r#"{"id":"AQ","response":{"clientDataJSON":"e30","attestationObject":"oA"}}"#;
const METHODS: &str = "/settings/sign-in";
const OTTO: [(&str, &str); 2] = [("email", "otto@demo.example"), ("password", "right")];

#[track_caller]
fn assert_refused(page: &PageResponse, text: &str) {
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "{}", page.text);
    assert!(page.text.contains(text), "{text} in\n{}", page.text);
}

#[tokio::test]
async fn a_passkey_signs_in() {
    let api = FakeApi::new();
    let mut otto = Browser::new(&api);
    let (page, action) = ("/sign-in?next=%2Forders", "/sign-in/passkey");
    assert!(otto.get(page).await.text.contains("data-passkey=\"get\" hidden"), "only a script can ask for it");
    for wrong in ["", &PASSKEY.replace("good", "bad")] {
        assert_refused(&otto.submit_form(page, action, &[("answer", wrong)]).await, "This passkey did not work.");
    }
    assert_eq!(api.count_requests("POST /v1/sessions/by_passkey"), 1);
    assert_eq!(otto.submit_form(page, action, &[("answer", PASSKEY)]).await.location(), "/orders");
    assert_eq!(otto.get("/orders").await.status, StatusCode::OK);
    assert_eq!(otto.get(action).await.location(), "/sign-in");
}

#[tokio::test]
async fn the_second_step_takes_a_code_or_a_passkey() {
    let api = FakeApi::new();
    let mut otto = Browser::new(&api);
    let step = otto.submit_form("/sign-in?next=%2Forders", "/sign-in", &OTTO).await.location().to_owned();
    let page = otto.get(&step).await.text;
    assert!(page.contains("data-challenge=\"dGlja2V0\"") && !otto.cookies.contains_key("livedrop_session"), "{page}");
    let first_step = "/sign-in?again=yes&next=%2Forders";
    assert_eq!(Browser::new(&api).get(&step).await.location(), first_step, "the address is for this browser only");

    let action = "/second-step";
    let wrong = otto.submit_form(&step, action, &[("code", "123456")]).await;
    assert_refused(&wrong, "This code is wrong.");
    assert!(wrong.form(action).contains(&("ticket".to_owned(), "dGlja2V0".to_owned())));
    assert_refused(&otto.submit_form(&step, action, &[("answer", "")]).await, "This passkey did not work.");
    let ended = otto.submit_form(&step, action, &[("ticket", "ended"), ("code", "204 815")]).await;
    assert_eq!(ended.location(), first_step);
    for right in [("code", "204 815"), ("answer", PASSKEY)] {
        let mut window = otto.window();
        assert_eq!(window.submit_form(&step, action, &[right]).await.location(), "/orders");
        assert_eq!(window.get("/orders").await.status, StatusCode::OK);
    }

    let mailed = [("email", "otto@demo.example"), ("code", "204 815")];
    let step = otto.submit_form("/code?sent=yes&next=%2Forders", "/code", &mailed).await;
    assert!(step.location().starts_with("/second-step?key="), "{}", step.text);
}

#[tokio::test]
async fn the_second_step_comes_after_a_wait_in_line() {
    let api = FakeApi::new();
    let mut otto = Browser::new(&api);
    let form = otto.get("/sign-in").await.form("/sign-in");
    let fields: Vec<_> = form.iter().map(|(name, value)| (name.as_str(), value.as_str())).chain(OTTO).collect();
    let body = serde_urlencoded::to_string(fields).unwrap();
    api.has_line.send_replace(true);
    let mut page = otto.request(Request::post("/sign-in").body(Body::from(body)).unwrap()).await.into_body();
    let begin = page.frame().await.unwrap().unwrap().into_data().unwrap();
    assert!(std::str::from_utf8(&begin).unwrap().contains("in line"));
    api.has_line.send_replace(false);
    let end = String::from_utf8(page.collect().await.unwrap().to_bytes().to_vec()).unwrap();
    let link = end.split_once("href=\"").unwrap().1.split('"').next().unwrap().replace("&#38;", "&");
    let step = otto.get(&link).await.text;
    assert!(step.contains("One more step"), "{link} in\n{end}");
}

#[tokio::test]
async fn a_lost_second_step_is_switched_off_by_mail() {
    let api = FakeApi::new();
    let mut otto = Browser::new(&api);
    let step = otto.submit_form("/sign-in", "/sign-in", &OTTO).await.location().to_owned();
    let lost = "/second-step/lost";
    assert!(otto.submit_form(&step, lost, &[]).await.text.contains("We have mailed you a link"));
    assert_eq!(api.count_requests(r#"POST /v1/second_factor_resets {"ticket":"dGlja2V0"}"#), 1);
    // The first step was by mail, too.
    assert_refused(&otto.submit_form(&step, lost, &[("ticket", "by_mail")]).await, "As the test has it.");

    assert!(otto.submit_form("/lost/good", "/lost/good", &[]).await.text.contains("Your password is enough now."));
    assert_eq!(api.count_requests("DELETE /v1/second_factor_resets/good"), 1);
    let ended = otto.submit_form("/lost/old", "/lost/old", &[]).await;
    assert!(ended.status == StatusCode::NOT_FOUND && ended.text.contains("This link has expired"), "{}", ended.text);
}

#[tokio::test]
async fn passkeys_are_added_and_removed() {
    let api = FakeApi::new();
    let mut ada = Browser::signed_in(&api, "ada").await;
    let page = ada.get(METHODS).await.text;
    assert!(page.contains("Since 17 November 2026 · last used 12 min ago"), "{page}");
    assert!(ada.get("/settings/sign-in/challenge").await.text.contains(r#""challenge":"Y2hhbGxlbmdl""#));

    let add = "/settings/sign-in/passkeys";
    for (typed, name) in [(" Laptop ", "Laptop"), ("", "Passkey")] {
        let added = ada.submit_form(METHODS, add, &[("name", typed), ("answer", NEW_PASSKEY)]).await;
        assert_eq!(added.location(), METHODS);
        let sent = format!(r#"POST /v1/me/passkeys {{"name":"{name}","credential":{NEW_PASSKEY}}}"#);
        assert_eq!(api.count_requests(&sent), 1, "{:?}", api.requests.lock().unwrap());
    }
    let foreign = NEW_PASSKEY.replace("oA", "foreign");
    let refused = ada.submit_form(METHODS, add, &[("name", "Laptop"), ("answer", &foreign)]).await;
    assert_refused(&refused, "The passkey belongs to another site.");

    // The script has no passkey: the browser gave none, or the challenge needs a newer session.
    let none = [("name", "Laptop")];
    assert_refused(&ada.submit_form(METHODS, add, &none).await, "Your browser gave us no passkey.");
    *api.is_long_ago.lock().unwrap() = true;
    let again = ada.submit_form(METHODS, add, &none).await;
    assert_eq!(again.location(), "/sign-in?again=yes&next=%2Fsettings%2Fsign-in%2Fpasskeys");
    assert_eq!(ada.get(add).await.location(), METHODS);

    let removed = ada.submit_form(METHODS, "/settings/sign-in/passkeys/cGhvbmU/remove", &[]).await;
    assert_eq!((removed.location(), api.count_requests("DELETE /v1/me/passkeys/cGhvbmU")), (METHODS, 1));
}

#[tokio::test]
async fn a_creator_adds_a_second_lock() {
    let api = FakeApi::new();
    let mut mira = Browser::signed_in(&api, "mira").await;
    let hint = "Your shop is worth a second lock.";
    for address in ["/studio", METHODS] {
        assert!(mira.get(address).await.text.contains(hint), "{address}");
    }
    assert!(!Browser::signed_in(&api, "ada").await.get(METHODS).await.text.contains(hint));

    let app = "/settings/sign-in/app";
    let secret = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP";
    let wrong = mira.submit_form(app, app, &[("code", "123456")]).await;
    assert_refused(&wrong, "This code is wrong.");
    for part in [format!(">{secret}</code>").as_str(), "<svg role=\"img\"", "href=\"otpauth://totp/"] {
        assert!(wrong.text.contains(part), "{part} in\n{}", wrong.text);
    }
    assert_eq!(mira.submit_form(app, app, &[("code", "204 815")]).await.location(), METHODS);
    let sent = format!(r#"PUT /v1/me/authenticator_app {{"secret":"{secret}","code":"204 815"}}"#);
    assert_eq!(api.count_requests(&sent), 1);

    let second_step = "/settings/sign-in/second-step";
    for (answer, call) in [("yes", "PUT /v1/me/second_factor"), ("no", "DELETE /v1/me/second_factor")] {
        assert_eq!(mira.submit_form(METHODS, second_step, &[("ask", answer)]).await.location(), METHODS);
        assert_eq!(api.count_requests(call), 1);
        assert_eq!(mira.get("/studio").await.text.contains(hint), answer == "no");
    }
    assert_eq!(mira.submit_form(METHODS, "/settings/sign-in/password", &[]).await.location(), METHODS);
    assert_eq!(api.count_requests("DELETE /v1/me/password"), 1);
}
