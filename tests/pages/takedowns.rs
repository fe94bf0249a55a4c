//! Applying to sell, takedowns, and the operator pages for them.

use http::StatusCode;
use livedrop_in_process_shop::Options;
use serde_json::json;

use super::browser::Browser;
use super::sample_shop::{sample_shop, shop_with_options, shop_with_terms};

const REASON: &str = "It copies <b>design 1234</b>.";

#[tokio::test]
async fn a_buyer_applies_is_declined_applies_again_and_is_approved() {
    let shop = shop_with_options(Options { requires_approval: true, ..Options::default() }).await;
    let _mail = shop.run_mail_worker().await;
    let (mut ada, mut ops) = (Browser::signed_in(&shop, "ada").await, Browser::signed_in(&shop, "ops").await);
    let taken = ada.submit_form("/sell", "/sell", &[("name", "M1RA"), ("message", "Lamps")]).await;
    assert!(taken.status == StatusCode::UNPROCESSABLE_ENTITY && taken.text.contains("too similar"), "{}", taken.text);
    let fields =
        [("name", "Mira "), ("email", "new@example.com"), ("password", "marble-heron-4-compass"), ("sells", "on")];
    let taken = Browser::new(&shop).submit_form("/sign-up", "/sign-up", &fields).await;
    assert!(taken.text.contains("The name is too similar"), "{}", taken.text);
    let application = [("name", "Lamps by Ada"), ("message", "I make lamps.")];
    assert_eq!(ada.submit_form("/sell", "/sell", &application).await.location(), "/studio");
    assert!(ada.get("/studio").await.text.contains("under review"));
    assert!(ops.get("/ops/sellers").await.text.contains("I make lamps."));

    let action = "/ops/sellers/usr_ada";
    let no_reason = ops.submit_form("/ops/sellers", action, &[("decision", "decline"), ("reason", "")]).await;
    assert_eq!(no_reason.status, StatusCode::UNPROCESSABLE_ENTITY);
    ops.submit_form("/ops/sellers", action, &[("decision", "decline"), ("reason", "Show us one.")]).await;
    assert!(ada.get("/studio").await.text.contains("Show us one."));
    shop.expect_mail(&["was declined", "Show us one."]).await;
    ada.submit_form("/sell", "/sell", &application).await;
    ops.submit_form("/ops/sellers", action, &[("decision", "approve"), ("reason", "")]).await;
    assert!(ada.get("/studio").await.text.contains("You are approved to sell"));
    shop.expect_mail(&["You are approved to sell"]).await;
}

#[tokio::test]
async fn a_product_that_is_taken_down_is_on_no_public_page_and_its_creator_is_told_why() {
    let ships_to = json!([{"country": "DE", "postage": {"amount": 490, "currency": "EUR"}}]);
    let shop = shop_with_terms(json!({"ships_to": ships_to})).await;
    shop.reserve("ada", "ord_ada", "drp_live", 1).await;
    let _mail = shop.run_mail_worker().await;
    let (mut ops, mut visitor) = (Browser::signed_in(&shop, "ops").await, Browser::new(&shop));
    let mut open_page = visitor.connect("/live?drops=drp_live").await;
    open_page.read_until("37").await;
    let page = "/ops/takedowns/prd_live";
    assert_eq!(
        ops.get("/ops/find?q=https%3A%2F%2Fshop.example%2Fproducts%2Fprd_x").await.location(),
        "/ops/takedowns/prd_x"
    );
    assert_eq!(ops.submit_form(page, page, &[("ground", "illegal"), ("reason", REASON)]).await.location(), page);

    open_page.read_until("paused").await;
    for address in ["/drops/drp_live", "/products/prd_live"] {
        assert_eq!(visitor.get(address).await.status, StatusCode::NOT_FOUND, "{address}");
    }
    for address in ["/", "/creators/usr_mira", "/search?q=ceramic"] {
        assert!(!visitor.get(address).await.text.contains("prd_live"), "{address}");
        assert!(!visitor.get(address).await.text.contains("Moon Lamp"), "{address}");
    }
    let order = Browser::signed_in(&shop, "ada").await.get("/orders/ord_ada").await.text;
    assert!(order.contains("cannot be paid") && !order.contains("ord_ada/address"), "{order}");
    assert!(order.contains("Not available right now") && !order.contains("Reserved for you"), "{order}");
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert!(mira.get("/studio").await.text.contains("/studio/takedowns"));
    assert!(mira.get("/studio/drops/drp_live").await.text.contains("taken this off sale"));
    let statement = mira.get("/studio/takedowns").await.text;
    assert!(["design 1234", "illegal", "To object"].iter().all(|words| statement.contains(words)), "{statement}");
    assert!(!statement.contains(REASON), "the reason stays text");
    shop.expect_mail(&["Ceramic Moon Lamp was taken down", "design 1234", "illegal", "To object"]).await;

    assert!(ops.get("/ops/takedowns").await.text.contains("Ceramic Moon Lamp"));
    ops.submit_form(page, "/ops/takedowns/prd_live/restore", &[]).await;
    assert_eq!(visitor.get("/drops/drp_live").await.status, StatusCode::OK);
    shop.expect_mail(&["was lifted"]).await;
}

#[tokio::test]
async fn an_operator_cancels_a_drop_only_with_the_amount_that_was_confirmed() {
    let shop = sample_shop().await;
    let mut ops = Browser::signed_in(&shop, "ops").await;
    let (page, action) = ("/ops/takedowns/drp_over", "/ops/drops/drp_over");
    assert!(ops.get(page).await.text.contains("Cancel and refund €4,900"));
    let outdated = ops.submit_form(page, action, &[("amount", "100")]).await;
    assert_eq!(outdated.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert_eq!(shop.get("ops", "/v1/drops/drp_over").await["status"], "ended");
    assert_eq!(ops.submit_form(page, action, &[]).await.location(), page);
    assert_eq!(shop.get("ops", "/v1/drops/drp_over").await["status"], "cancelled");
}

#[tokio::test]
async fn an_operator_finds_a_buyer_refunds_an_order_and_disables_a_creator() {
    let shop = sample_shop().await;
    let mut ops = Browser::signed_in(&shop, "ops").await;
    let query = format!("/ops/find?q={}", livedrop_in_process_shop::email("fan").replace('@', "%40"));
    assert_eq!(ops.get(&query).await.location(), "/ops/accounts/usr_fan");
    assert_eq!(ops.get("/ops/find?q=nobody%40example.com").await.status, StatusCode::NOT_FOUND);
    for list in ["/ops/accounts/usr_fan", "/ops/drops/drp_low/orders"] {
        assert!(ops.get(list).await.text.contains("/ops/orders/ord_low"), "{list}");
    }
    shop.hold_payments();
    ops.submit_form("/ops/orders/ord_low", "/ops/orders/ord_low/refund", &[]).await;
    let open = ops.get("/ops/payments").await.text;
    assert!(open.contains("ord_low") && open.contains("a refund"), "{open}");

    let _mail = shop.run_mail_worker().await;
    ops.submit_form("/ops/accounts/usr_mira", "/ops/accounts/usr_mira/disable", &[]).await;
    shop.expect_mail(&["was suspended", "To object"]).await;
    let mut fan = Browser::signed_in(&shop, "fan").await;
    assert_eq!(fan.get("/creators/usr_mira").await.status, StatusCode::NOT_FOUND);
    for address in ["/orders", "/orders/ord_paused", "/orders/ord_paused/receipt"] {
        assert!(fan.get(address).await.text.contains("Salt Glaze Mug"), "{address}");
    }
    for address in
        ["/ops/sellers", "/ops/find", "/ops/takedowns", "/ops/takedowns/usr_mira", "/ops/payments", "/ops/mail"]
    {
        assert_eq!(ops.get(address).await.status, StatusCode::OK, "{address}");
        assert_eq!(fan.get(address).await.status, StatusCode::FORBIDDEN, "{address}");
    }
}

#[tokio::test]
async fn buyers_hear_of_a_takedown_and_its_seller_still_finds_their_orders() {
    let shop = sample_shop().await;
    let (mut fan, mut mira) = (Browser::signed_in(&shop, "fan").await, Browser::signed_in(&shop, "mira").await);
    assert!(!fan.get("/orders/ord_low").await.text.contains("Do not pay for it again"));
    assert!(mira.get("/studio/orders/ord_low").await.text.contains(&livedrop_in_process_shop::email("fan")));
    shop.call("ops", "PUT /v1/admin/takedowns/usr_mira", json!({"ground": "illegal", "reason": "Fraud."})).await;
    assert!(fan.get("/orders/ord_low").await.text.contains("Do not pay for it again"));
    for address in ["/studio", "/studio/takedowns", "/studio/orders", "/studio/orders/ord_low", "/studio/drops/drp_low"]
    {
        let page = mira.get(address).await;
        assert_eq!(page.status, StatusCode::OK, "{address}");
        assert!(!page.text.contains(&livedrop_in_process_shop::email("fan")), "{address}");
    }
}

#[tokio::test]
async fn a_disabled_account_is_shown_an_id_to_quote() {
    let shop = sample_shop().await;
    let mut ops = Browser::signed_in(&shop, "ops").await;
    ops.submit_form("/ops/accounts/usr_fan", "/ops/accounts/usr_fan/disable", &[]).await;

    let email = livedrop_in_process_shop::email("fan");
    let fields = [("email", email.as_str()), ("password", livedrop_in_process_shop::PASSWORD)];
    let page = Browser::new(&shop).submit_form("/sign-in", "/sign-in", &fields).await.text;
    assert!(page.contains("disabled by an operator") && page.contains("include this request id: "), "{page}");
}
