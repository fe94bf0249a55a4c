//! Payments that lead to a bank, here the sandbox's.

use http::StatusCode;
use livedrop_in_process_shop::{Shop, euros, text_at};
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};
use super::guests::stranger;
use super::sample_shop::shop_with_terms;

const PAGE: &str = "/orders/ord_1";
const PAY: &str = "/orders/ord_1/pay";

/// Ada has reserved `ord_1`.
async fn reserved_with(terms: Value) -> (Shop, Browser) {
    let shop = shop_with_terms(terms).await;
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    let ada = Browser::signed_in(&shop, "ada").await;
    (shop, ada)
}

/// Ada has chosen iDEAL. Also returns the path of the bank's page.
async fn at_the_bank() -> (Shop, Browser, String) {
    let (shop, mut ada) = reserved_with(json!({"payment_methods": ["all"]})).await;
    pay(&mut ada, "pm_bank_ideal").await;
    let bank = text_at(&order(&shop).await["payment"], "redirect_url");
    (shop, ada, bank)
}

async fn pay(browser: &mut Browser, method: &str) {
    assert_eq!(browser.submit_form(PAGE, PAY, &[("payment_method", method)]).await.location(), PAGE);
}

/// Returns the link back to the shop.
async fn approve(browser: &mut Browser, bank: &str) -> String {
    browser.submit_form(bank, bank, &[("approve", "yes")]).await.location().to_owned()
}

async fn order(shop: &Shop) -> Value {
    shop.get("ada", "/v1/orders/ord_1").await
}

#[track_caller]
fn assert_shows(page: &PageResponse, parts: &[&str]) {
    for part in parts {
        assert!(page.text.contains(part), "{part} is not in\n{}", page.text);
    }
}

#[tokio::test]
async fn the_checkout_offers_what_the_currency_allows_and_begins_with_a_card() {
    let (_, mut ada) = reserved_with(json!({"payment_methods": ["ideal", "twint"]})).await;
    let page = ada.get(PAGE).await;
    assert_shows(&page, &["data-types=\"card ideal\"", "value=\"pm_card_ok\" required checked", "pm_bank_ideal"]);
}

#[tokio::test]
async fn no_bank_is_named_until_the_gateway_has_answered() {
    for method in ["pm_card_ok", "pm_bank_ideal"] {
        let (shop, mut ada) = reserved_with(json!({"payment_methods": ["all"]})).await;
        shop.hold_payments();
        pay(&mut ada, method).await;

        let page = ada.get(PAGE).await;
        assert_shows(&page, &["Processing your payment"]);
        assert!(!page.text.contains("Waiting for"), "{}", page.text);
    }
}

#[tokio::test]
async fn another_browser_learns_the_result_and_nothing_about_the_buyer() {
    let (shop, mut ada, bank) = at_the_bank().await;
    assert_shows(&ada.get(PAGE).await, &["Waiting for iDEAL", "Continue to iDEAL", "Pay another way", &bank]);

    let mut app = stranger(&shop);
    let link = approve(&mut app, &bank).await;
    let page = app.get(&link).await;
    assert_shows(&page, &["Payment received", "paid with iDEAL"]);
    for private in [">Ada", "ada@", "Moon Lamp", "€"] {
        assert!(!page.text.contains(private), "{private} in {}", page.text);
    }
    assert_eq!(app.get("/orders").await.location(), "/code?next=%2Forders", "the link starts no session");

    assert_eq!(ada.get(&link).await.location(), PAGE);
    assert_shows(&ada.get("/orders/ord_1/receipt").await, &["iDEAL"]);
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert_shows(&mira.get("/studio/orders/ord_1").await, &["Paid with", "iDEAL"]);
}

#[tokio::test]
async fn giving_up_keeps_the_hold_and_its_link_says_nothing_of_the_next_payment() {
    let (shop, mut ada, bank) = at_the_bank().await;
    let link = ada.submit_form(&bank, &bank, &[]).await.location().to_owned();
    assert_shows(&stranger(&shop).get(&link).await, &["Payment not completed"]);
    assert_shows(&ada.get(PAGE).await, &["Payment not completed", "Your order is still reserved"]);
    assert_shows(&ada.get(PAGE).await, &["value=\"pm_bank_ideal\" required checked"]);

    pay(&mut ada, "pm_card_ok").await;
    assert_shows(&ada.get(&link).await, &["This link is from an earlier attempt"]);
    assert_eq!(order(&shop).await["status"], "confirmed");
}

#[tokio::test]
async fn a_forged_link_or_status_changes_nothing() {
    let (shop, mut ada, bank) = at_the_bank().await;
    let link = text_at(&shop.get("", &format!("/v1{bank}")).await, "return_url");
    assert_shows(&stranger(&shop).get(&format!("{link}?redirect_status=succeeded")).await, &["Checking your payment"]);

    for forged in [format!("{link}0"), "/orders/nonsense/return/1".to_owned()] {
        let page = ada.get(&forged).await;
        assert_eq!(page.status, StatusCode::NOT_FOUND);
        assert_shows(&page, &["This payment link is not valid"]);
    }
    assert_eq!(order(&shop).await["payment"]["status"], "requires_action");
}

#[tokio::test]
async fn approval_after_paying_another_way_is_refunded_and_the_order_stands() {
    let (shop, mut ada, bank) = at_the_bank().await;
    ada.submit_form(PAGE, "/orders/ord_1/another-way", &[]).await;
    let checkout = ada.get(PAGE).await.text;
    assert!(checkout.contains("Reserved for you") && !checkout.contains("id=\"decline\""), "{checkout}");
    pay(&mut ada, "pm_card_ok").await;

    let link = approve(&mut ada, &bank).await;
    assert_shows(&stranger(&shop).get(&link).await, &["Your payment came too late", "refunded in full"]);
    assert_shows(
        &ada.get(PAGE).await,
        &["Order confirmed", "Your iDEAL payment of €49", "refunded in full", "by your other payment"],
    );
}

#[tokio::test]
async fn approval_after_the_hold_is_explained() {
    let (shop, mut ada, bank) = at_the_bank().await;
    shop.advance(901_000);
    assert_eq!(order(&shop).await["status"], "expired");

    let link = approve(&mut ada, &bank).await;
    assert_shows(&stranger(&shop).get(&link).await, &["Your payment came too late", "refunded in full"]);
    assert_shows(
        &ada.get(PAGE).await,
        &["after your reservation had ended", "We have refunded €49", ">Back to the drop</a>"],
    );
}

#[tokio::test]
async fn an_order_with_a_late_charge_never_says_that_nothing_was_charged() {
    for is_cancelled in [false, true] {
        let (shop, mut ada, bank) = at_the_bank().await;
        ada.submit_form(PAGE, "/orders/ord_1/another-way", &[]).await;
        approve(&mut ada, &bank).await;
        if is_cancelled {
            shop.call("ada", "POST /v1/orders/ord_1/cancel", Value::Null).await;
        }
        shop.advance(901_000);

        let page = ada.get(PAGE).await.text;
        assert!(page.contains("Your iDEAL payment") && !page.contains("not charged"), "{page}");
    }
}

#[tokio::test]
async fn a_method_that_does_not_fit_is_explained_and_the_hold_stays() {
    for (terms, reason) in [
        (json!({"payment_methods": ["card"]}), "does not offer that way to pay"),
        (json!({"payment_methods": ["ideal"]}), "does not offer that way to pay"),
        (json!({"payment_methods": ["all"], "price": euros(9_000_000)}), "too low or too high"),
        (
            json!({"payment_methods": ["all"], "limit_per_card": true, "methods_despite_card_limit": false}),
            "only be paid by card",
        ),
    ] {
        let (_, mut ada) = reserved_with(terms).await;
        assert!(!ada.get(PAGE).await.text.contains("pm_bank_klarna"), "{reason}");
        pay(&mut ada, "pm_bank_klarna").await;
        assert_shows(&ada.get(PAGE).await, &["Payment not completed", reason, "Your order is still reserved"]);
    }
}

#[tokio::test]
async fn a_client_can_name_its_own_way_back() {
    let (shop, mut ada) = reserved_with(json!({"payment_methods": ["all"]})).await;
    let body = |url: &str| json!({"payment_method": "pm_bank_ideal", "return_url": url});
    for wrong in ["/thanks", "ftp://mira.example/", &format!("https://mira.example/{}", "a".repeat(2_048))] {
        let (status, problem) = shop.try_call("ada", "POST /v1/orders/ord_1/pay", body(wrong)).await;
        assert_eq!((status, &problem["errors"][0]["pointer"]), (422, &json!("/return_url")));
    }

    shop.call("ada", "POST /v1/orders/ord_1/pay", body("https://mira.example/thanks")).await;
    let bank = text_at(&order(&shop).await["payment"], "redirect_url");
    assert_eq!(approve(&mut ada, &bank).await, bank);
    assert_shows(&ada.get(&bank).await, &["href=\"https://mira.example/thanks\""]);
}

#[tokio::test]
async fn the_list_of_the_payment_form_reaches_the_gateway() {
    let (shop, mut ada) = reserved_with(json!({"payment_methods": ["all"]})).await;
    let unknown = json!({"payment_method": "pm_card_ok", "payment_methods": ["card", "sepa_debit"]});
    let (status, problem) = shop.try_call("ada", "POST /v1/orders/ord_1/pay", unknown).await;
    assert_eq!((status, &problem["errors"][0]["pointer"]), (422, &json!("/payment_methods/1")));

    ada.submit_form(PAGE, PAY, &[("payment_method", "pm_bank_ideal"), ("listed", "card klarna")]).await;
    assert_eq!(order(&shop).await["payment"]["declined"], "method_not_offered");
}
