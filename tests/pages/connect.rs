//! A creator sets up an account at the gateway, and buyers pay it.

use livedrop_in_process_shop::{Options, Shop, euros, text_at};
use livedrop_pages::{CardPayments, Settings};
use serde_json::json;

use super::browser::{Browser, settings};

const PAGE: &str = "/studio/payments";
const SANDBOX: &str = "/studio/payments/sandbox";

async fn shop() -> Shop {
    let shop = Shop::new(Options { connect: true, ..Options::default() });
    shop.add_account("nora", "creator").await;
    shop.add_account("ada", "buyer").await;
    shop
}

/// Approves Nora's account and opens a drop. Returns the account's id.
async fn start_selling(shop: &Shop) -> String {
    let link = shop.call("nora", "POST /v1/me/seller/onboarding", json!({"country": "DE"})).await;
    shop.call("nora", "PUT /v1/me/seller/sandbox_account", json!({"status": "active"})).await;
    shop.add_product("nora", "prd_lamp", json!({"name": "Lamp", "price": euros(4_000)})).await;
    shop.add_drop("nora", "drp_lamp", json!({"product_id": "prd_lamp", "stock": 5})).await;
    text_at(&link, "account_id")
}

#[tokio::test]
async fn a_creator_leaves_onboarding_and_finishes_it_later() {
    let shop = shop().await;
    let mut nora = Browser::signed_in(&shop, "nora").await;
    assert!(nora.get("/studio").await.text.contains("You need a Stripe account"));
    let refused = nora.submit_form(PAGE, PAGE, &[("country", "US")]).await;
    assert!(refused.text.contains("Must be one of DE, FR."), "{}", refused.text);
    assert_eq!(nora.submit_form(PAGE, PAGE, &[("country", "FR")]).await.location(), SANDBOX);

    assert_eq!(nora.get("/studio/payments/return").await.location(), PAGE);
    let page = nora.get(PAGE).await.text;
    assert!(page.contains("Setup not finished") && page.contains("<option value=\"FR\" selected>"), "{page}");
    nora.submit_form(SANDBOX, SANDBOX, &[("status", "active")]).await;
    let page = nora.get(PAGE).await.text;
    assert!(page.contains("Ready to sell") && page.contains("2.5% of each payment"), "{page}");
    assert!(!nora.get("/studio").await.text.contains("Stripe account"));
}

#[tokio::test]
async fn a_creator_sees_the_books_and_is_told_why_the_sale_has_paused() {
    let shop = shop().await;
    start_selling(&shop).await;
    shop.buy("ada", "ord_1", "drp_lamp", 1).await;
    let mut nora = Browser::signed_in(&shop, "nora").await;
    let page = nora.get(PAGE).await.text;
    assert!([">€40<", ">€1<", ">€39<"].iter().all(|sum| page.contains(sum)), "{page}");
    nora.submit_form(SANDBOX, SANDBOX, &[("status", "restricted")]).await;
    assert!(nora.get("/studio").await.text.contains("Check your Stripe account"));
    assert!(nora.get(PAGE).await.text.contains("Stripe has suspended card payments"));
    assert!(nora.get("/studio/drops/drp_lamp").await.text.contains("check your Stripe account"));
}

#[tokio::test]
async fn stripes_script_gets_the_account_of_the_drop() {
    let shop = shop().await;
    let account = start_selling(&shop).await;
    shop.reserve("ada", "ord_1", "drp_lamp", 1).await;
    let card_payments = Some(CardPayments::new("pk_test_1", "http://127.0.0.1:4242", |money| Some(money.amount)));
    let mut ada =
        Browser::with_settings(&shop, Settings { sandbox: false, card_payments, ..settings() }).sign_in("ada").await;
    let page = ada.get("/orders/ord_1").await.text;
    assert!(page.contains(&format!("data-account=\"{account}\"")), "{page}");
}
