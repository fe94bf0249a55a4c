//! The checkout forgets nothing: each of its buttons saves all fields, and the code of a link travels with its buyer.

use livedrop_in_process_shop::{Fault, PASSWORD, Shop, email, euros};
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};
use super::guests::{go_on, press, stranger};
use super::sample_shop::shop_with_terms;
use super::waiting_room::assert_has;

const DROP: &str = "/drops/drp_live";
const HALF: [(&str, &str); 4] =
    [("country", "DE"), ("name", "Kim Vogel"), ("line1", "Lindenw"), ("note", "Ring twice")];
const WHOLE: [(&str, &str); 6] = [
    ("email", "kim@demo.example"),
    ("country", "DE"),
    ("name", "Kim Vogel"),
    ("line1", "Lindenweg 4"),
    ("postal_code", "01067"),
    ("city", "Dresden"),
];

/// Lamps cost €49, and shipping €5. The code `TEN` takes a tenth off.
async fn shop() -> Shop {
    let slot = json!({"starts_at": "2026-11-24T09:00:00Z", "ends_at": "2026-11-24T10:00:00Z"});
    let shop = shop_with_terms(json!({
        "cart": true, "per_customer_limit": 5, "ships_to": [{"country": "DE", "postage": euros(500)}],
        "pickup": {"place": "Market hall", "slots": [slot]},
    }))
    .await;
    shop.call("mira", "POST /v1/me/discount_codes", json!({"code": "TEN", "percent_off": "10"})).await;
    shop
}

/// A guest with one lamp in her cart.
struct Buyer {
    browser: Browser,
    url: String,
}

impl Buyer {
    async fn new(mut browser: Browser) -> Self {
        let held = press(&mut browser, "/drops/drp_live/cart", &[("sku", "default")]).await;
        assert_eq!(held.status, 303, "{}", held.text);
        let orders = browser.get("/orders").await.text;
        let url = orders.split('"').find(|part| part.starts_with("/orders/")).expect("she has an order").to_owned();
        Buyer { browser, url }
    }

    async fn page(&mut self) -> PageResponse {
        self.browser.get(&self.url).await
    }

    async fn press(&mut self, action: &str, fields: &[(&str, &str)]) -> PageResponse {
        let page = self.page().await;
        self.press_on(&page, action, fields).await
    }

    async fn press_on(&mut self, page: &PageResponse, action: &str, fields: &[(&str, &str)]) -> PageResponse {
        let hidden = page.form(&format!("{}/address", self.url));
        let hidden = hidden.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        let all: Vec<_> = hidden.chain([("payment_method", "pm_card_ok")]).chain(fields.iter().copied()).collect();
        self.browser.post(&format!("{}/{action}", self.url), &all).await
    }

    async fn state(&self, shop: &Shop) -> Value {
        shop.finish_payments().await;
        let order = shop.get("mira", &format!("/v1{}", self.url)).await;
        json!([order["status"], order["amount"]["amount"]])
    }
}

#[tokio::test]
async fn every_button_keeps_a_corrected_email_address_a_typed_code_and_half_an_address() {
    for (action, button) in [
        ("lines", ("more", "")),
        ("lines?sku=default", ("quantity", "2")),
        ("discount", ("", "")),
        ("address", ("update", "")),
        ("address", ("sign_in", "1")),
        ("pay", ("", "")),
    ] {
        let shop = shop().await;
        let mut kim = Buyer::new(stranger(&shop)).await;
        kim.press("address", &[("email", "kmi@demo.example"), ("update", "")]).await;

        let typed = [("email", "kim@demo.example"), ("discount_code", "ten"), button];
        kim.press(action, &[&HALF[..], &typed].concat()).await;

        let page = kim.page().await.text;
        assert_has(&page, &["value=\"kim@demo.example\"", "Discount code TEN", "value=\"Lindenw\"", "Ring twice"]);
        assert!(!page.contains("kmi@"), "{action}: {page}");
    }
}

#[tokio::test]
async fn half_an_address_outlasts_a_sign_in_and_a_look_at_pickup() {
    let shop = shop().await;
    let mut ada = Buyer::new(stranger(&shop)).await;
    let sign_in = ada.press("address", &[&HALF[..], &[("email", ""), ("sign_in", "1")]].concat()).await;
    let credentials = [("email", email("ada")), ("password", PASSWORD.to_owned())];
    let credentials: Vec<_> = credentials.iter().map(|(name, value)| (*name, value.as_str())).collect();
    assert_eq!(ada.browser.submit_form(sign_in.location(), "/sign-in", &credentials).await.location(), ada.url);
    assert_has(&ada.page().await.text, &["value=\"Lindenw\"", &email("ada")]);

    ada.press("address", &[&HALF[..], &[("delivery", "pickup")]].concat()).await;
    assert_has(&ada.page().await.text, &["id=\"pickup\"", "Ring twice"]);
    ada.press("address", &[("pickup_name", "Kim"), ("slot", ""), ("delivery", "shipping")]).await;
    assert_has(&ada.page().await.text, &["value=\"Lindenw\""]);
}

#[tokio::test]
async fn what_she_has_typed_as_a_guest_does_not_change_the_address_of_her_account() {
    let shop = shop().await;
    let mut otto = Buyer::new(stranger(&shop)).await;
    let shown = otto.page().await;
    otto.press_on(&shown, "lines", &[("email", "otto@"), ("more", "")]).await;
    let address = email("otto");
    otto.browser
        .submit_form("/sign-up", "/sign-up", &[("name", "Otto"), ("email", &address), ("password", PASSWORD)])
        .await;

    let page = otto.page().await.text;
    assert!(page.contains(&address) && !page.contains(r#"value="otto@""#), "{page}");
    otto.press_on(&shown, "lines", &[("email", "other@demo.example"), ("more", "")]).await;
    shop.sign_in("otto").await;
    assert_eq!(shop.get("otto", "/v1/me").await["email"], address);
}

#[tokio::test]
async fn the_checkout_has_no_field_for_the_address_with_which_a_member_signs_in() {
    let shop = shop().await;
    let (mut browser, address) = (stranger(&shop), email("otto"));
    browser.submit_form("/sign-up", "/sign-up", &[("name", "Otto"), ("email", &address), ("password", PASSWORD)]).await;
    shop.sign_in("otto").await;
    assert!(shop.get("otto", "/v1/me").await["email_verified_at"].is_null());

    let mut otto = Buyer::new(browser).await;
    let page = otto.page().await.text;
    assert!(page.contains(&address) && !page.contains(r#"name="email""#), "{page}");
}

#[tokio::test]
async fn a_checkout_of_release_0_8_learns_that_its_guest_is_known() {
    let shop = shop().await;
    let mut kim = Buyer::new(stranger(&shop)).await;
    let shown = kim.page().await;
    assert_has(&shown.text, &[r#"id="buyer""#]);

    let mut fields = shown.form(&format!("{}/address", kim.url));
    fields.extend([("email".into(), "kim@example.com".into()), ("identify".into(), "1".into())]);
    let request = http::Request::post(format!("{}/address", kim.url))
        .header("content-type", "application/x-www-form-urlencoded")
        .header("livedrop-script", "1")
        .body(serde_urlencoded::to_string(fields).unwrap().into());
    let page = kim.browser.send(request.unwrap()).await;
    assert_eq!(page.status, 200);
    assert!(page.text.contains(r#"id="totals""#) && !page.text.contains(r#"id="buyer""#), "{}", page.text);
}

#[tokio::test]
async fn what_does_not_fit_into_the_draft_keeps_the_buyer_in_the_checkout() {
    let shop = shop().await;
    let mut kim = Buyer::new(stranger(&shop)).await;
    let street = "東".repeat(150);
    let page = kim.press("lines", &[("country", "DE"), ("line1", &street), ("more", "")]).await;
    assert_eq!(page.status, 422);
    assert_has(&page.text, &[&street, "aria-invalid"]);
}

#[tokio::test]
async fn pay_shows_the_total_of_a_typed_code_and_charges_nothing_beside_a_wrong_one() {
    let shop = shop().await;
    let mut kim = Buyer::new(stranger(&shop)).await;
    let with_code = |code| [&WHOLE[..], &[("discount_code", code)]].concat();

    let wrong = kim.press("pay", &with_code("TNE")).await;
    assert_has(&wrong.text, &["no such discount code", "clear its field", "value=\"TNE\""]);
    kim.press_on(&wrong, "address", &[&with_code("TNE")[..], &[("update", "")]].concat()).await;
    assert_eq!(shop.count_requests(&format!("PUT /v1{}/discount_code", kim.url)), 1, "that was no new guess");

    let shown = kim.press("pay", &with_code("ten")).await;
    assert_has(&shown.text, &["With your discount code, your total is €49.10"]);
    assert_eq!(kim.state(&shop).await, json!(["reserved", 4_910]));
    assert_eq!(kim.press_on(&shown, "pay", &WHOLE).await.location(), kim.url);
    assert_eq!(kim.state(&shop).await, json!(["confirmed", 4_910]));
    assert!(kim.browser.cookies.keys().all(|name| !name.contains("draft")), "{:?}", kim.browser.cookies);
}

#[tokio::test]
async fn a_throttled_code_stays_in_its_field_and_is_not_paid_in_full() {
    let shop = shop().await;
    let mut kim = Buyer::new(stranger(&shop)).await;
    shop.inject(Fault::Refuse(429, "too_many_requests").on(&format!("PUT /v1{}/discount_code", kim.url)));

    let refused = kim.press("pay", &[&WHOLE[..], &[("discount_code", "TEN")]].concat()).await;
    assert_has(&refused.text, &["value=\"TEN\"", "You have not been charged"]);
    assert_eq!(kim.state(&shop).await, json!(["reserved", 5_400]));
}

#[tokio::test]
async fn the_code_of_a_link_is_named_stays_in_the_url_and_is_kept_for_each_seller() {
    let shop = shop().await;
    shop.add_account("oz", "creator").await;
    let mut app = stranger(&shop);
    let landing = app.get("/creators/usr_mira/discount?code=ten&drop=drp_live").await.location().to_owned();
    assert_has(&app.get(&landing).await.text, &["Discount code TEN will be added"]);

    // The app hands only the URL to the other browser.
    let mut other = stranger(&shop);
    other.get(&landing).await;
    other.get("/creators/usr_oz/discount?code=OTHER").await;
    assert_eq!(other.get(DROP).await.location(), landing);
    assert!(!stranger(&shop).get(DROP).await.text.contains("Discount code"));

    let mut kim = Buyer::new(other).await;
    assert_has(&kim.browser.get(&landing).await.text, &["Code TEN: −€4.90", "1 item · €44.10"]);
}

#[tokio::test]
async fn a_link_that_is_opened_beside_a_checkout_is_not_paid_in_full_and_replaces_no_code() {
    let shop = shop().await;
    shop.call("mira", "POST /v1/me/discount_codes", json!({"code": "HALF", "percent_off": "50"})).await;
    let mut kim = Buyer::new(stranger(&shop)).await;
    let shown = kim.page().await;

    kim.browser.get("/drops/drp_live?discount=TEN").await;
    assert_has(&kim.press_on(&shown, "pay", &WHOLE).await.text, &["your total is €49.10"]);

    kim.browser.get("/drops/drp_live?discount=HALF").await;
    assert_has(&kim.page().await.text, &["Discount code TEN", "Your link has the code HALF"]);
    kim.press("discount", &[("use_code", "1")]).await;
    assert_eq!(kim.state(&shop).await, json!(["reserved", 2_950]));
}

#[tokio::test]
async fn a_wrong_code_in_a_link_is_explained_once_and_does_not_keep_her_from_paying() {
    let shop = shop().await;
    let mut kim = Buyer::new(stranger(&shop)).await;
    kim.browser.get("/drops/drp_live?discount=NONE").await;

    let shown = kim.page().await;
    assert_has(&shown.text, &["Your link has the code NONE. This seller has no such discount code."]);
    assert_eq!(kim.press_on(&shown, "pay", &WHOLE).await.location(), kim.url);
}

#[tokio::test]
async fn a_cart_takes_its_code_to_another_browser_and_the_first_one_learns_where_it_is() {
    let shop = shop().await;
    let mut app = Buyer::new(stranger(&shop)).await;
    app.press("discount", &[("discount_code", "TEN")]).await;
    let shown = app.page().await;

    let mut other = stranger(&shop);
    let offer = other.get(&app.url).await;
    go_on(&mut other, &offer, &format!("{}/here", app.url), &[]).await;
    assert_has(&other.get(&app.url).await.text, &["Discount code TEN", "Pay €49.10"]);

    let stream = format!("/live?order={}", app.url.trim_start_matches("/orders/"));
    app.browser.connect(&stream).await.read_until("event: checkout-changed").await;
    for action in ["pay", "discount", "lines", "address", "cancel"] {
        assert_eq!(app.press_on(&shown, action, &WHOLE).await.location(), app.url, "{action}");
    }
    assert_has(&app.page().await.text, &["open in another browser", "Continue here"]);
}

#[tokio::test]
async fn the_live_confirmation_knows_the_email_address_that_was_given_with_the_payment() {
    let shop = shop().await;
    let mut kim = Buyer::new(stranger(&shop)).await;
    let url = format!("/live?order={}", kim.url.trim_start_matches("/orders/"));
    let mut stream = kim.browser.connect(&url).await;
    stream.read_until("id: ").await;

    kim.press("address", &WHOLE).await;
    kim.press("pay", &WHOLE).await;
    assert_eq!(kim.state(&shop).await[0], "confirmed");

    let shown = stream.read_until("class=\"order-email\"").await;
    assert!(shown.contains("kim@demo.example") && !shown.contains("belongs to someone else"), "{shown}");
}
