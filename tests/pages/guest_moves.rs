//! A guest acts first, and what she has follows her: to her account, to another browser, or to the right address.

use http::StatusCode;
use livedrop_in_process_shop::{PASSWORD, Purpose, Shop, email, text_at};
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};
use super::guests::{go_on, press, stranger};
use super::sample_shop::{add_drop, sample_shop, shop_with_terms};
use super::waiting_room::assert_has;

const BUY: &str = "/drops/drp_live/buy";
const WAIT: &str = "/drops/drp_vase/wait";
const PLACE: &str = "/v1/drops/drp_vase/waitlist";
const DRESDEN: [(&str, &str); 5] =
    [("country", "DE"), ("name", "Kim Vogel"), ("line1", "Lindenweg 4"), ("postal_code", "01067"), ("city", "Dresden")];

/// The sample shop, and the drop `drp_vase`, whose only piece is sold.
async fn shop_with_sold_vase() -> Shop {
    let shop = sample_shop().await;
    add_drop(&shop, "vase", "Cobalt Vase", json!({"stock": 1})).await;
    shop.buy("fan", "ord_vase", "drp_vase", 1).await;
    shop
}

/// Returns the URL of the checkout.
async fn hold(browser: &mut Browser) -> String {
    press(browser, BUY, &[("quantity", "1")]).await.location().to_owned()
}

async fn pay(shop: &Shop, browser: &mut Browser, url: &str, name: &str) {
    let address = email(name);
    let fields = [("email", address.as_str()), ("payment_method", "pm_card_ok")];
    assert_eq!(browser.submit_form(url, &format!("{url}/pay"), &fields).await.location(), url);
    shop.finish_payments().await;
}

async fn order(shop: &Shop, url: &str) -> Value {
    shop.get("mira", &format!("/v1{url}")).await
}

fn assert_lacks(page: &PageResponse, words: &[&str]) {
    for word in words {
        assert!(!page.text.contains(word), "{word} in\n{}", page.text);
    }
}

#[derive(Debug, Clone, Copy)]
enum Way {
    Password,
    Code,
    Link,
    Reset,
    SignUp,
    Passkey,
    SecondFactor,
}

/// Signs the browser in as Otto. His account exists, unless he signs up.
async fn sign_in(shop: &Shop, browser: &mut Browser, way: Way) {
    let address = email("otto");
    let otto = ("email", address.as_str());
    let password = ("password", PASSWORD);

    match way {
        Way::Password => _ = browser.submit_form("/sign-in", "/sign-in", &[otto, password]).await,
        Way::Code | Way::Link => {
            // The link in an email about an order leads to a page that asks for the code.
            let page = if let Way::Link = way { "/code?next=%2Forders%2Ford_earlier" } else { "/code" };
            let asked = browser.submit_form(page, "/code", &[otto]).await;
            go_on(browser, &asked, "/code", &[otto, ("code", &shop.mailed_code("otto"))]).await;
        }
        Way::Reset => {
            browser.submit_form("/forgot", "/forgot", &[otto]).await;
            let link = format!("/reset/{}", shop.link(Purpose::ResetPassword, "otto"));
            let done = browser.submit_form(&link, &link, &[password]).await;
            browser.submit_form(done.location(), "/sign-in", &[otto, password]).await;
        }
        Way::SignUp => _ = browser.submit_form("/sign-up", "/sign-up", &[("name", "Otto"), otto, password]).await,
        Way::Passkey => {
            let device = shop.add_passkey("otto").await;
            shop.advance(1);
            let challenge = shop.call("", "POST /v1/passkey_challenges", Value::Null).await;
            let answer = device.answer(&text_at(&challenge, "challenge")).to_string();
            browser.submit_form("/sign-in", "/sign-in/passkey", &[("answer", &answer)]).await;
        }
        Way::SecondFactor => {
            let app = shop.add_app("otto").await;
            let step = browser.submit_form("/sign-in", "/sign-in", &[otto, password]).await;
            browser.submit_form(step.location(), "/second-step", &[("code", &shop.next_code(&app))]).await;
        }
    }
}

#[tokio::test]
async fn every_way_into_an_account_takes_cart_and_place_along() {
    use Way::{Code, Link, Passkey, Password, Reset, SecondFactor, SignUp};
    for way in [Password, Code, Link, Reset, SignUp, Passkey, SecondFactor] {
        let shop = shop_with_sold_vase().await;
        if !matches!(way, SignUp) {
            shop.add_account("otto", "buyer").await;
            shop.verify_email("otto").await;
        }

        let mut browser = stranger(&shop);
        let url = hold(&mut browser).await;
        let before = order(&shop, &url).await;
        press(&mut browser, WAIT, &[("email", &email("passing"))]).await;
        assert_eq!(shop.call("ada", &format!("PUT {PLACE}"), json!({"quantity": 1})).await["position"], 2);

        shop.advance(60_000);
        sign_in(&shop, &mut browser, way).await;

        let after = order(&shop, &url).await;
        assert_ne!(after["buyer_id"], before["buyer_id"], "{way:?}");
        assert_eq!(after["hold_expires_at"], before["hold_expires_at"], "{way:?}");
        assert_has(&browser.get("/settings").await.text, &[&email("otto")]);
        assert_has(&browser.get(&url).await.text, &["id=\"checkout\""]);
        assert_eq!(shop.get("ada", PLACE).await["position"], 2, "{way:?}");

        // Otto leaves the line, and Ada moves up to the place that the guest had.
        browser.submit_form("/drops/drp_vase", "/drops/drp_vase/leave", &[]).await;
        assert_eq!(shop.get("ada", PLACE).await["position"], 1, "{way:?}");
    }
}

#[tokio::test]
async fn a_followers_place_counts_from_her_tap_and_the_sheet_says_why_it_asks() {
    let shop = shop_with_sold_vase().await;
    let mut ada = stranger(&shop);
    let asked = press(&mut ada, WAIT, &[("sku", "default")]).await;
    assert_has(&asked.text, &["Your place in line for", "type=\"email\""]);
    let asked = go_on(&mut ada, &asked, WAIT, &[("email", &email("ada"))]).await;
    assert_has(&asked.text, &["Sign-in code", "removes that password", "Sign in with a password"]);

    shop.add_account("otto", "buyer").await;
    let later = shop.call("otto", &format!("PUT {PLACE}"), json!({"quantity": 1})).await;
    go_on(&mut ada, &asked, WAIT, &[("email_code", &shop.mailed_code("ada"))]).await;
    assert!(shop.get("ada", PLACE).await["position"].as_u64() < later["position"].as_u64());
}

#[tokio::test]
async fn the_link_of_a_checkout_brings_the_cart_along_without_what_was_typed() {
    let shop =
        shop_with_terms(json!({"ships_to": [{"country": "DE", "postage": {"amount": 490, "currency": "EUR"}}]})).await;
    let mut app = stranger(&shop);
    let url = hold(&mut app).await;
    let typed = [&DRESDEN[..], &[("email", "kim@demo.example")]].concat();
    app.submit_form(&url, &format!("{url}/address"), &typed).await;
    let before = order(&shop, &url).await;
    assert_eq!(before["shipping"]["country"], "DE");

    let mut other = stranger(&shop);
    let here = format!("{url}/here");
    let offer = other.get(&url).await;
    assert_has(&offer.text, &["open in another browser", "Continue here"]);
    assert_eq!(order(&shop, &url).await, before, "opening the link moves nothing");
    for _ in 0..2 {
        assert_eq!(go_on(&mut other, &offer, &here, &[]).await.location(), url);
    }

    let checkout = other.get(&url).await;
    assert_has(&checkout.text, &["id=\"checkout\""]);
    for page in [&offer, &checkout] {
        assert_lacks(page, &["kim@", "Vogel", "Lindenweg"]);
    }
    assert_eq!(order(&shop, &url).await["hold_expires_at"], before["hold_expires_at"]);
    assert_has(&app.get(&url).await.text, &["open in another browser"]);
}

#[tokio::test]
async fn a_link_that_is_altered_paid_or_an_accounts_gets_a_clear_page_and_moves_nothing() {
    let shop = sample_shop().await;
    let mut kim = stranger(&shop);
    let url = hold(&mut kim).await;
    let mut other = stranger(&shop);
    let offer = other.get(&url).await;
    pay(&shop, &mut kim, &url, "kim").await;
    let paid = order(&shop, &url).await;

    assert_eq!(go_on(&mut other, &offer, &format!("{url}/here"), &[]).await.location(), url);
    let page = other.get(&url).await;
    assert_has(&page.text, &["This order is already placed"]);
    assert_lacks(&page, &["kim@"]);
    assert_eq!(order(&shop, &url).await, paid);

    let altered = stranger(&shop).get(&format!("{url}0")).await;
    assert_eq!(altered.status, StatusCode::NOT_FOUND);
    assert_has(&altered.text, &["This link leads to no order"]);

    shop.reserve("ada", "ord_ada", "drp_live", 1).await;
    assert!(stranger(&shop).get("/orders/ord_ada").await.location().starts_with("/code?"));
    let token = offer.hidden(&format!("{url}/here"), "form_token");
    other.post("/orders/ord_ada/here", &[("form_token", &token)]).await;
    assert_has(&other.get("/orders/ord_ada").await.text, &["belongs to another account"]);
}

#[tokio::test]
async fn a_second_buyer_on_a_tablet_takes_only_her_cart() {
    for presses_not_you in [true, false] {
        let shop = shop_with_terms(json!({"per_customer_limit": 2})).await;
        let mut tablet = stranger(&shop);
        let vase = hold(&mut tablet).await;
        pay(&shop, &mut tablet, &vase, "mother").await;
        let before = order(&shop, &vase).await;

        let bowl = press(&mut tablet, BUY, &[("quantity", "1"), ("key", "the second purchase")]).await;
        let bowl = bowl.location().to_owned();
        if presses_not_you {
            tablet.submit_form(&bowl, &format!("{bowl}/address"), &[("not_you", "1")]).await;
            assert_lacks(&tablet.get(&bowl).await, &["mother@"]);
        }
        pay(&shop, &mut tablet, &bowl, "daughter").await;

        assert_eq!(order(&shop, &vase).await, before);
        assert_eq!(order(&shop, &bowl).await["buyer_email"], email("daughter"));
        assert_has(&tablet.get(&vase).await.text, &["This order is already placed"]);
    }
}

#[tokio::test]
async fn a_correction_moves_one_paid_order_to_the_account_that_a_code_proves() {
    let shop = shop_with_terms(json!({"per_customer_limit": 2})).await;
    let _worker = shop.run_mail_worker().await;
    let mut phone = stranger(&shop);
    let mut urls = Vec::new();
    for key in ["the first purchase", "the second purchase"] {
        let url = press(&mut phone, BUY, &[("quantity", "1"), ("key", key)]).await.location().to_owned();
        pay(&shop, &mut phone, &url, "adda").await;
        urls.push(url);
    }

    // The browser stays the guest for as long as that has a purchase.
    for (url, shown) in urls.iter().zip(["has its new email address", "Ceramic Moon Lamp"]) {
        assert_eq!(order(&shop, url).await["buyer_email"], email("adda"));
        let action = format!("{url}/email");
        let asked = phone.submit_form(url, &action, &[("email", &email("ada"))]).await;
        let done = go_on(&mut phone, &asked, &action, &[("email_code", &shop.mailed_code("ada"))]).await;
        assert_has(&phone.get(done.location()).await.text, &[shown]);
        assert_eq!(order(&shop, url).await["buyer_email"], email("ada"));
    }

    shop.expect_mail(&[&email("ada"), "Ceramic Moon Lamp"]).await;
    assert_has(&phone.get("/settings").await.text, &[&email("ada")]);
}
