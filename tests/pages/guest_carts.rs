//! The hold comes first, and the checkout asks who the buyer is.

use http::StatusCode;
use livedrop_in_process_shop::{Fault, PASSWORD, Shop};
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};
use super::guests::{go_on, press, stranger};
use super::sample_shop::{sample_shop, shop_with_terms};
use super::waiting_room::assert_has;

const BUY: &str = "/drops/drp_live/buy";
const KIM: (&str, &str) = ("email", "kim@demo.example");
const ADA: (&str, &str) = ("email", "ada@demo.example");
const CODE_FIELD: &str = "name=\"email_code\"";

/// A browser that holds units, and has not said who it is.
struct Holder {
    browser: Browser,
    url: String,
}

impl Holder {
    async fn new(shop: &Shop, quantity: &str) -> Self {
        let mut browser = stranger(shop);
        let url = press(&mut browser, BUY, &[("quantity", quantity)]).await.location().to_owned();
        assert!(url.starts_with("/orders/"), "{url}");
        Holder { browser, url }
    }

    fn tab(&self) -> Self {
        Holder { browser: self.browser.window(), url: self.url.clone() }
    }

    async fn pay(&mut self, fields: &[(&str, &str)]) -> PageResponse {
        let fields = [fields, &[("payment_method", "pm_card_ok")]].concat();
        self.browser.submit_form(&self.url, &format!("{}/pay", self.url), &fields).await
    }

    async fn answer(&mut self, asked: &PageResponse, field: (&str, &str)) -> PageResponse {
        go_on(&mut self.browser, asked, &format!("{}/address", self.url), &[field]).await
    }

    /// Types the address of an account, and then its code.
    async fn prove(&mut self, shop: &Shop, name: &str) -> PageResponse {
        let asked = self.pay(&[("email", &livedrop_in_process_shop::email(name))]).await;
        self.answer(&asked, ("email_code", &shop.mailed_code(name))).await
    }

    async fn order(&self, shop: &Shop) -> Value {
        shop.get("mira", &format!("/v1{}", self.url)).await
    }
}

#[tokio::test]
async fn a_newcomer_gives_her_address_with_the_payment() {
    let shop = sample_shop().await;
    let mut kim = Holder::new(&shop, "1").await;
    for (typed, why) in [("", "Enter a valid"), ("kim<at>demo", "kim&#60;at&#62;demo"), ("k@gmial.com", "@gmail.com")] {
        let refused = kim.pay(&[("email", typed)]).await;
        assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
        assert_has(&refused.text, &[why]);
    }

    assert_eq!(kim.pay(&[KIM]).await.location(), kim.url);
    shop.finish_payments().await;
    assert_eq!(kim.order(&shop).await["status"], "confirmed");
    assert_has(&kim.browser.get(&kim.url).await.text, &[KIM.1]);
}

#[tokio::test]
async fn the_code_moves_the_cart_despite_a_wrong_one_a_failure_and_a_second_tab() {
    let shop = sample_shop().await;
    let mut ada = Holder::new(&shop, "1").await;
    let before = ada.order(&shop).await;
    let asked = ada.pay(&[ADA]).await;
    let wrong = ada.answer(&asked, ("email_code", "12345")).await;
    assert_has(&wrong.text, &["This code is incorrect", CODE_FIELD]);
    assert_eq!(ada.order(&shop).await, before);

    let code = shop.mailed_code("ada");
    shop.inject(Fault::Refuse(503, "outcome_unknown").on("POST /take-over").times(1));
    assert_eq!(ada.answer(&wrong, ("email_code", &code)).await.status, StatusCode::SERVICE_UNAVAILABLE);
    // The first of these responses is lost, and the last form is that of a tab which still asks.
    assert_eq!(ada.tab().answer(&wrong, ("email_code", &code)).await.location(), ada.url);
    assert_eq!(ada.answer(&wrong, ("email_code", &code)).await.location(), ada.url);
    assert_eq!(ada.answer(&asked, ("email_code", &code)).await.location(), ada.url);

    let own = shop.get("ada", "/v1/me/orders").await;
    assert_eq!(own["items"][0]["hold_expires_at"], before["hold_expires_at"]);
    assert_eq!(ada.pay(&[]).await.location(), ada.url);
    shop.finish_payments().await;
    assert_eq!(ada.order(&shop).await["status"], "confirmed");
}

#[tokio::test]
async fn somebody_elses_address_uses_up_nothing_of_theirs() {
    let shop = shop_with_terms(json!({"per_customer_limit": 1, "stock": 100})).await;
    let mut other = Holder::new(&shop, "1").await;
    let asked = other.pay(&[ADA]).await;
    assert_eq!(shop.get("ada", "/v1/me/orders").await["items"], json!([]));
    shop.buy("ada", "ord_ada", "drp_live", 1).await;
    assert_eq!(other.pay(&[ADA]).await.status, asked.status, "nothing tells that she is at her limit now");
    assert_has(&other.answer(&asked, ("other_email", "1")).await.text, &["type=\"email\""]);

    // Kim has no account yet, so a stranger can hold a unit under her address.
    press(&mut stranger(&shop), BUY, &[KIM]).await;
    let mut kim = Holder::new(&shop, "1").await;
    assert_eq!(kim.prove(&shop, "kim").await.location(), kim.url);
    assert_eq!(kim.order(&shop).await["status"], "reserved");
}

#[tokio::test]
async fn an_account_with_a_cart_keeps_both_as_far_as_its_limit_allows() {
    for (limit, status, quantity, words) in [(2, "reserved", 1, "another unpaid order"), (1, "cancelled", 1, "ord_ada")]
    {
        let shop = shop_with_terms(json!({"per_customer_limit": limit})).await;
        shop.reserve("ada", "ord_ada", "drp_live", 1).await;
        let mut ada = Holder::new(&shop, &limit.to_string()).await;
        let proven = ada.prove(&shop, "ada").await;
        assert_has(&ada.browser.get(proven.location()).await.text, &["We released the items", words]);

        let order = ada.order(&shop).await;
        assert_eq!((&order["status"], &order["quantity"]), (&json!(status), &json!(quantity)));
        assert_eq!(shop.get("ada", "/v1/orders/ord_ada").await["status"], "reserved");
    }
}

#[tokio::test]
async fn a_second_factor_comes_before_the_cart_moves() {
    let shop = sample_shop().await;
    shop.sign_in("ada").await;
    let app = shop.add_app("ada").await;
    let mut ada = Holder::new(&shop, "1").await;
    let step = ada.prove(&shop, "ada").await;
    assert_ne!(ada.order(&shop).await["buyer_id"], shop.get("ada", "/v1/me").await["id"]);

    let done = ada.browser.submit_form(step.location(), "/second-step", &[("code", &shop.next_code(&app))]).await;
    assert_eq!(done.location(), ada.url);
    assert_eq!(ada.order(&shop).await["buyer_id"], shop.get("ada", "/v1/me").await["id"]);
}

#[tokio::test]
async fn a_password_takes_even_an_expired_cart_along() {
    let shop = sample_shop().await;
    let mut ada = Holder::new(&shop, "1").await;
    shop.advance(11 * 60_000);
    ada.browser.submit_form("/sign-in", "/sign-in", &[ADA, ("password", PASSWORD)]).await;
    assert_eq!(ada.order(&shop).await["buyer_id"], shop.get("ada", "/v1/me").await["id"]);
    assert_has(&ada.browser.get(&ada.url).await.text, &["Reserve again"]);
}

#[tokio::test]
async fn a_guest_gives_an_address_before_she_follows() {
    let shop = sample_shop().await;
    let mut kim = Holder::new(&shop, "1").await.browser;
    let asked = press(&mut kim, "/creators/usr_mira/follow", &[]).await;
    let resume = kim.submit_form(asked.location(), "/correct-email", &[KIM]).await;
    kim.get(resume.location()).await;
    assert_eq!(shop.get("", "/v1/creators/usr_mira").await["follower_count"], 1);
}
