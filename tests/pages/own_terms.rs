//! A seller's own terms, from her form to the buyer's confirmation.

use livedrop_in_process_shop::Shop;
use serde_json::json;

use super::browser::{Browser, PageResponse};
use super::sample_shop::sample_shop;

const ORDER: &str = "/orders/ord_1";
const PAY: &str = "/orders/ord_1/pay";
const POLICY: &str = "No returns <script>alert(1)</script> & no **swaps**.";
const STATEMENT: &str = "I am <b>21</b> or older";

async fn save_terms(shop: &Shop, text: &str, statement: &str) -> PageResponse {
    let mut mira = Browser::signed_in(shop, "mira").await;
    mira.submit_form("/studio/seller-details", "/studio/terms", &[("policy", text), ("statement", statement)]).await
}

async fn checkout(statement: &str) -> (Shop, Browser, PageResponse) {
    let shop = sample_shop().await;
    assert_eq!(save_terms(&shop, POLICY, statement).await.status, 303);
    shop.reserve("ada", "ord_1", "drp_live", 1).await;

    let mut ada = Browser::signed_in(&shop, "ada").await;
    let shown = ada.get(ORDER).await;
    (shop, ada, shown)
}

/// Sends the form of a checkout that was shown earlier.
async fn pay(ada: &mut Browser, shown: &PageResponse, ticked: Option<&str>) -> PageResponse {
    let form = shown.form(PAY);
    let mut fields: Vec<(&str, &str)> = form.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    fields.push(("payment_method", "pm_card_ok"));
    fields.extend(ticked.map(|version| ("terms", version)));
    ada.post(PAY, &fields).await
}

#[track_caller]
fn assert_is_text(page: &str) {
    assert!(page.contains("No returns &#60;script&#62;alert(1)") && page.contains("**swaps**"), "{page}");
    assert!(!page.contains("<script>alert") && !page.contains("<b>21"), "{page}");
}

#[tokio::test]
async fn a_missing_tick_keeps_the_hold_and_the_order_keeps_its_terms() {
    let (shop, mut ada, shown) = checkout(STATEMENT).await;
    let _worker = shop.run_mail_worker().await;
    assert_is_text(&shown.text);

    let refused = pay(&mut ada, &shown, None).await;
    assert_eq!(refused.status, 409);
    assert!(refused.text.contains("Tick this box before you pay."), "{}", refused.text);
    assert_eq!(shop.get("ada", "/v1/orders/ord_1").await["status"], "reserved");

    assert_eq!(pay(&mut ada, &refused, Some("1")).await.location(), ORDER);
    save_terms(&shop, "Returns are welcome.", "").await;
    shop.finish_payments().await;

    let confirmation = ada.get(ORDER).await.text;
    assert_is_text(&confirmation);
    assert!(confirmation.contains("You confirmed:") && !confirmation.contains("Returns are welcome."));
    shop.expect_mail(&["No returns <script>alert(1)</script>"]).await;

    let mut mira = Browser::signed_in(&shop, "mira").await;
    let order = mira.get("/studio/orders/ord_1").await.text;
    assert_is_text(&order);
    assert!(order.contains("The buyer ticked:") && !order.contains("Returns are welcome."));
    let export = mira.get("/studio/orders/export").await.text.replace('\0', "");
    assert!(export.contains(POLICY) && export.contains(STATEMENT), "{export}");
}

#[tokio::test]
async fn long_terms_are_saved_whole_or_refused_and_shown_again() {
    let shop = sample_shop().await;
    let longest = "𠮷".repeat(50_000);
    assert_eq!(save_terms(&shop, &longest, "").await.status, 303);

    let too_long = "約".repeat(120_000);
    let refused = save_terms(&shop, &too_long, "").await;
    assert_eq!(refused.status, 422);
    assert!(refused.text.contains(&too_long));

    let form = Browser::signed_in(&shop, "mira").await.get("/studio/seller-details").await.text;
    assert!(form.contains(&longest));
    assert!(!form.contains("maxlength"), "a browser would cut pasted text");
}

#[tokio::test]
async fn terms_that_change_under_a_checkout_are_shown_again() {
    for (statement, ticks) in [("", [None, None]), (STATEMENT, [Some("1"), Some("2")])] {
        let (shop, mut ada, shown) = checkout(statement).await;
        save_terms(&shop, "Returns cost €5.", statement).await;

        let again = pay(&mut ada, &shown, ticks[0]).await;
        assert!(again.text.contains("terms have changed") && again.text.contains("Returns cost €5."), "{}", again.text);
        assert!(!again.text.contains("value=\"2\" required checked"), "the new terms need a new tick");
        assert_eq!(shop.get("ada", "/v1/orders/ord_1").await["status"], "reserved");

        assert_eq!(pay(&mut ada, &again, ticks[1]).await.location(), ORDER);
        shop.finish_payments().await;
        assert_eq!(shop.get("ada", "/v1/orders/ord_1/receipt").await["own_terms"]["version"], 2);
    }
}

#[tokio::test]
async fn a_client_that_knows_no_terms_pays_unless_there_is_a_sentence_to_tick() {
    for (statement, expected) in [("", 202), (STATEMENT, 409)] {
        let (shop, ..) = checkout(statement).await;
        let (status, _) =
            shop.try_call("ada", "POST /v1/orders/ord_1/pay", json!({"payment_method": "pm_card_ok"})).await;
        assert_eq!(status, expected);
    }
}

#[tokio::test]
async fn terms_that_are_too_long_stay_in_the_form() {
    let shop = sample_shop().await;
    let refused = save_terms(&shop, POLICY, &"a".repeat(201)).await;
    assert_eq!(refused.status, 422);
    assert_is_text(&refused.text);

    let mut ids: Vec<&str> =
        refused.text.split(" id=\"field-").skip(1).filter_map(|rest| rest.split('"').next()).collect();
    ids.sort_unstable();
    assert!(ids.windows(2).all(|pair| pair[0] != pair[1]), "a label would lead to another form's field: {ids:?}");
}

#[tokio::test]
async fn a_tick_survives_a_declined_card_until_the_terms_change() {
    let (shop, mut ada, shown) = checkout(STATEMENT).await;
    assert!(
        shown.text.contains(">Checkout · ") && !shown.text.contains("value=\"1\" required checked"),
        "{}",
        shown.text
    );

    let payment = json!({"payment_method": "pm_card_declined", "accepted_terms": 1});
    shop.call("ada", "POST /v1/orders/ord_1/pay?hold_on_decline=true", payment).await;
    shop.finish_payments().await;
    let declined = ada.get(ORDER).await.text;
    assert!(declined.contains("value=\"1\" required checked"), "{declined}");
    assert!(!declined.contains(">Checkout · "), "the title says that the card was declined");

    save_terms(&shop, "Returns cost €5.", STATEMENT).await;
    assert!(!ada.get(ORDER).await.text.contains("value=\"2\" required checked"));
}

#[tokio::test]
async fn a_drop_shows_the_terms_before_anything_is_reserved_and_links_to_long_ones() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    save_terms(&shop, POLICY, STATEMENT).await;
    let short = ada.get("/drops/drp_live").await.text;
    assert_is_text(&short);
    assert!(short.contains("you will have to confirm") && !short.contains("Read the full terms"), "{short}");

    save_terms(&shop, &format!("{POLICY} {} The end.", "Größe zählt. ".repeat(700)), "").await;
    let long = ada.get("/drops/drp_live").await.text;
    assert!(long.contains("href=\"/creators/usr_mira/terms\"") && !long.contains("The end."), "{long}");
    assert!(long.len() < short.len() + 2_000);

    let whole = ada.get("/creators/usr_mira/terms").await.text;
    assert_is_text(&whole);
    assert!(whole.contains("The end."));
}
