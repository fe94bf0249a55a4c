//! Discount codes, from the seller's form to the buyer's receipt.

use livedrop_in_process_shop::{Shop, euros, text_at};
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};
use super::sample_shop::{sample_shop, shop_with_terms};

const STUDIO: &str = "/studio/discounts";
const ORDER: &str = "/orders/ord_1";
const DISCOUNT: &str = "/orders/ord_1/discount";
const PAY: &str = "/orders/ord_1/pay";
const QUESTION: &str = "Have a discount code?";

/// Returns its id.
async fn add_code(shop: &Shop, seller: &str, code: Value) -> String {
    text_at(&shop.call(seller, "POST /v1/me/discount_codes", code).await, "id")
}

/// Sends the form for a new code from the page that has said what it can give away.
async fn confirm_code(browser: &mut Browser, review: &PageResponse, fields: &[(&str, &str)]) -> PageResponse {
    let giveaway = review.hidden(STUDIO, "giveaway");
    browser.submit_form(STUDIO, STUDIO, &[fields, &[("giveaway", giveaway.as_str())]].concat()).await
}

async fn end_code(shop: &Shop, id: &str) {
    shop.call("mira", &format!("POST /v1/me/discount_codes/{id}/end"), Value::Null).await;
}

/// Ada holds lamps at €49 each.
async fn checkout(units: u32) -> (Shop, Browser) {
    let shop = shop_with_terms(json!({"per_customer_limit": 5, "cart": true})).await;
    shop.reserve("ada", "ord_1", "drp_live", units).await;
    let ada = Browser::signed_in(&shop, "ada").await;
    (shop, ada)
}

async fn type_code(browser: &mut Browser, code: &str) -> PageResponse {
    browser.submit_form(ORDER, DISCOUNT, &[("discount_code", code)]).await
}

/// Sends the form of a checkout that was shown earlier.
async fn pay(browser: &mut Browser, shown: &PageResponse) -> PageResponse {
    let form = shown.form(PAY);
    let mut fields: Vec<(&str, &str)> = form.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    fields.push(("payment_method", "pm_card_ok"));
    browser.post(PAY, &fields).await
}

async fn state_of_order(shop: &Shop) -> Value {
    let order = shop.get("ada", "/v1/orders/ord_1").await;
    json!([order["status"], order["amount"]["amount"]])
}

#[track_caller]
fn assert_says(page: &PageResponse, words: &[&str]) {
    for word in words {
        assert!(page.text.contains(word), "{word} is not in {}", page.text);
    }
}

#[tokio::test]
async fn a_code_goes_from_the_studio_to_the_receipt_and_a_refund_returns_what_was_paid() {
    let (shop, mut ada) = checkout(3).await;
    let _worker = shop.run_mail_worker().await;
    assert!(!ada.get(ORDER).await.text.contains(QUESTION), "the seller has no code yet");

    let mut mira = Browser::signed_in(&shop, "mira").await;
    let fields = [("code", "Soap 10"), ("kind", "percent"), ("value", "10 %")];
    let review = mira.submit_form(STUDIO, STUDIO, &fields).await;
    let made = confirm_code(&mut mira, &review, &fields).await;
    assert_eq!(made.status, 303, "{}", made.text);
    assert_says(&ada.get(ORDER).await, &[QUESTION]);

    assert_eq!(type_code(&mut ada, " soap10").await.location(), ORDER);
    let shown = ada.get(ORDER).await;
    assert_says(&shown, &["Discount code SOAP10", "€14.70", "€132.30"]);
    assert_eq!(pay(&mut ada, &shown).await.location(), ORDER);
    shop.finish_payments().await;

    assert_says(&ada.get("/orders/ord_1/receipt").await, &["SOAP10", "€14.70", "€132.30"]);
    shop.expect_mail(&["SOAP10", "€132.30"]).await;
    assert_says(&mira.get("/studio/orders/ord_1").await, &["SOAP10"]);
    assert_says(&mira.get(STUDIO).await, &["10% off", "Uses: 1"]);

    shop.call("mira", "POST /v1/orders/ord_1/refunds", json!({"lines": [{"sku": "default", "units": 1}]})).await;
    shop.finish_payments().await;
    assert_eq!(shop.get("mira", "/v1/me/sales/ord_1").await["totals"]["refunds"], 4_410);
}

#[tokio::test]
async fn a_refused_code_says_why_and_leaves_the_hold_and_the_total() {
    let (shop, mut ada) = checkout(1).await;
    shop.add_account("oz", "creator").await;
    add_code(&shop, "oz", json!({"code": "THEIRS", "percent_off": "10"})).await;
    end_code(&shop, &add_code(&shop, "mira", json!({"code": "OLD", "percent_off": "10"})).await).await;
    for code in [
        json!({"code": "OPEN", "percent_off": "10"}),
        json!({"code": "ONCE", "percent_off": "10", "max_uses": 1}),
        json!({"code": "BIG", "percent_off": "10", "minimum": euros(5_000)}),
        json!({"code": "DOLLARS", "amount_off": {"amount": 500, "currency": "USD"}}),
        json!({"code": "SOON", "percent_off": "10", "drop_id": "drp_soon"}),
        json!({"code": "SHIP", "free_shipping": true}),
    ] {
        add_code(&shop, "mira", code).await;
    }
    shop.reserve("ben", "ord_2", "drp_live", 1).await;
    shop.call("ben", "PUT /v1/orders/ord_2/discount_code", json!({"code": "ONCE"})).await;
    let held_until = shop.get("ada", "/v1/orders/ord_1").await["hold_expires_at"].clone();

    for (code, reason) in [
        ("<b>x", "has no such discount code"),
        ("x", "has no such discount code"),
        ("THEIRS", "has no such discount code"),
        ("OLD", "has ended"),
        ("ONCE", "carts"),
        ("BIG", "until you add items for €1"),
        ("DOLLARS", "in another currency"),
        ("SOON", "for another drop"),
        ("SHIP", "would take nothing off"),
    ] {
        let mut refused = type_code(&mut ada, code).await;
        // The order keeps a code that exists, and its page says why that gives nothing.
        if reason.contains("no such") {
            assert_eq!(refused.status, 422, "{code}");
        } else {
            refused = ada.get(refused.location()).await;
        }
        assert_says(&refused, &[reason]);
        assert!(!refused.text.contains("<b>x"));
        assert_eq!(state_of_order(&shop).await, json!(["reserved", 4_900]), "{code}");
    }
    assert_eq!(shop.get("ada", "/v1/orders/ord_1").await["hold_expires_at"], held_until);
}

#[tokio::test]
async fn a_code_that_ends_under_a_checkout_charges_nothing_until_the_new_total_was_shown() {
    let (shop, mut ada) = checkout(1).await;
    let id = add_code(&shop, "mira", json!({"code": "TEN", "percent_off": "10"})).await;
    type_code(&mut ada, "TEN").await;
    let shown = ada.get(ORDER).await;
    end_code(&shop, &id).await;

    let again = pay(&mut ada, &shown).await;
    assert_says(&again, &["This discount code has ended.", "Without it, your total is €49"]);
    assert_eq!(state_of_order(&shop).await[0], "reserved");

    // A second tab still has the old total.
    assert_eq!(pay(&mut ada, &shown).await.status, 409);
    assert_eq!(pay(&mut ada, &again).await.location(), ORDER);
    shop.finish_payments().await;
    assert_eq!(state_of_order(&shop).await, json!(["confirmed", 4_900]));
}

#[tokio::test]
async fn a_cart_that_shrinks_below_the_minimum_says_what_is_missing_and_gets_the_discount_back() {
    let (shop, mut ada) = checkout(2).await;
    add_code(&shop, "mira", json!({"code": "BIG", "amount_off": euros(1_000), "minimum": euros(6_000)})).await;
    type_code(&mut ada, "BIG").await;
    let shown = ada.get(ORDER).await;

    shop.call("ada", "PUT /v1/orders/ord_1/lines/default", json!({"quantity": 1})).await;
    let again = pay(&mut ada, &shown).await;
    assert_says(&again, &["takes nothing off until you add items for €11"]);
    assert_eq!(state_of_order(&shop).await, json!(["reserved", 4_900]));

    shop.call("ada", "PUT /v1/orders/ord_1/lines/default", json!({"quantity": 2})).await;
    assert_eq!(state_of_order(&shop).await, json!(["reserved", 8_800]));
}

#[tokio::test]
async fn a_link_brings_its_code_to_the_checkout_until_it_is_removed() {
    let shop = sample_shop().await;
    add_code(&shop, "mira", json!({"code": "TEN", "percent_off": "10"})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;

    let opened = ada.get("/creators/usr_mira/discount?code=ten&drop=drp_live").await;
    assert_eq!(opened.location(), "/drops/drp_live?discount=TEN");
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    assert_says(&ada.get(ORDER).await, &["Discount code TEN", "€44.10"]);

    ada.submit_form(ORDER, DISCOUNT, &[("remove_code", "1")]).await;
    assert_says(&ada.get(ORDER).await, &[QUESTION]);
    assert_eq!(state_of_order(&shop).await, json!(["reserved", 4_900]));
}

#[tokio::test]
async fn the_studio_shows_the_most_that_a_code_gives_away_before_saving_it_and_when_it_is_used_up() {
    let (shop, _) = checkout(1).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let fields =
        |value| [("code", "GIFT"), ("kind", "percent"), ("value", value), ("drop_id", "drp_live"), ("max_uses", "1")];

    let review = mira.submit_form(STUDIO, STUDIO, &fields("100")).await;
    assert_says(&review, &["up to €245", "on 5 items"]);
    let changed = confirm_code(&mut mira, &review, &fields("10")).await;
    assert_says(&changed, &["up to €24.50"]);
    assert_eq!(shop.get("mira", "/v1/me/discount_codes").await["items"], json!([]));
    assert_eq!(confirm_code(&mut mira, &changed, &fields("10")).await.location(), STUDIO);

    shop.call("ada", "PUT /v1/orders/ord_1/discount_code", json!({"code": "GIFT"})).await;
    assert_says(&mira.get(STUDIO).await, &["All in carts"]);
    shop.call("ada", "POST /v1/orders/ord_1/pay", json!({"payment_method": "pm_card_ok"})).await;
    shop.finish_payments().await;
    assert_says(&mira.get(STUDIO).await, &["Used up"]);
}

#[tokio::test]
async fn the_studio_refuses_bad_codes_and_keeps_what_was_typed() {
    let shop = sample_shop().await;
    add_code(&shop, "mira", json!({"code": "TAKEN", "percent_off": "10"})).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;

    for (field, typed) in [
        ("code", "taken"),
        ("value", "0"),
        ("value", "101"),
        ("value", "ten"),
        ("minimum", "lots"),
        ("ends_at", "2020-01-01"),
        ("max_uses", "0"),
    ] {
        let mut fields = vec![("code", "NEW"), ("kind", "percent"), ("value", "10")];
        fields.retain(|(name, _)| *name != field);
        fields.push((field, typed));

        let refused = mira.submit_form(STUDIO, STUDIO, &fields).await;
        assert_eq!(refused.status, 422, "{field} = {typed}");
        assert_says(&refused, &[&format!("value=\"{typed}\""), "aria-invalid=\"true\""]);
    }
    assert_eq!(shop.get("mira", "/v1/me/discount_codes").await["items"].as_array().map(Vec::len), Some(1));
}

#[tokio::test]
async fn after_a_recovery_a_code_works_only_once_its_seller_has_resumed_it() {
    let (shop, mut ada) = checkout(1).await;
    let id = add_code(&shop, "mira", json!({"code": "TEN", "percent_off": "10"})).await;
    let recovery = livedrop_domain::operating::members::EvictMembers { node_ids: vec![2, 3], last_kept_index: Some(1) };
    shop.backend().execute(recovery);
    assert_says(&type_code_and_look(&mut ada).await, &["paused until the seller has checked it"]);

    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert_says(&mira.get(STUDIO).await, &["your codes are paused", "Resume"]);
    assert_eq!(mira.submit_form(STUDIO, &format!("{STUDIO}/{id}/resume"), &[]).await.location(), STUDIO);
    assert!(!mira.get(STUDIO).await.text.contains("your codes are paused"));
    assert_says(&type_code_and_look(&mut ada).await, &["€44.10"]);
}

async fn type_code_and_look(browser: &mut Browser) -> PageResponse {
    let response = type_code(browser, "ten").await;
    if response.status == 303 { browser.get(ORDER).await } else { response }
}
