//! The one form that takes address and payment, and the confirmation that follows it.

use axum::body::Body;
use http::{Request, StatusCode};
use livedrop_domain::Command;
use livedrop_domain::machine::scheduler::Tick;
use livedrop_in_process_shop::{Shop, email, euros};
use livedrop_pages::Settings;
use livedrop_proto::rest::order_reference::order_reference;
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse, settings};
use super::sample_shop::shop_with_terms;

const PAGE: &str = "/orders/ord_1";
const DRESDEN: [(&str, &str); 5] = [
    ("country", "DE"),
    ("name", "Ada Lovelace"),
    ("line1", "Hauptstraße 5"),
    ("postal_code", "01067"),
    ("city", "Dresden"),
];
const AUSTIN: [(&str, &str); 6] = [
    ("country", "US"),
    ("name", "Ada Lovelace"),
    ("line1", "1 Elm St"),
    ("postal_code", "78701"),
    ("city", "Austin"),
    ("region", "texas"),
];

/// Ada has reserved `ord_1` for €49. Shipping is €4.90 in Germany and €14.90 elsewhere.
async fn reserved() -> (Shop, Browser) {
    let ships_to = json!([{"country": "DE", "postage": euros(490)}, {"country": "ZZ", "postage": euros(1_490)}]);
    let shop = shop_with_terms(json!({"ships_to": ships_to, "per_customer_limit": 2})).await;
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    let ada = Browser::signed_in(&shop, "ada").await;
    (shop, ada)
}

/// Submits the checkout that a page has shown to `action`, with a test card.
async fn submit(browser: &mut Browser, shown: &PageResponse, action: &str, typed: &[(&str, &str)]) -> PageResponse {
    let hidden = shown.form("/orders/ord_1/address");
    let hidden = hidden.iter().map(|(name, value)| (name.as_str(), value.as_str()));
    let fields: Vec<_> = hidden.chain([("payment_method", "pm_card_ok")]).chain(typed.iter().copied()).collect();
    browser.post(&format!("{PAGE}/{action}"), &fields).await
}

async fn order(shop: &Shop) -> Value {
    shop.finish_payments().await;
    shop.get("ada", "/v1/orders/ord_1").await
}

async fn paid() -> (Shop, Browser) {
    let (shop, mut ada) = reserved().await;
    let shown = ada.get(PAGE).await;
    let typed = [&DRESDEN[..], &[("phone", "０３５１ 123456")]].concat();
    assert_eq!(submit(&mut ada, &shown, "pay", &typed).await.location(), PAGE);
    assert_eq!(order(&shop).await["status"], "confirmed");
    (shop, ada)
}

#[tokio::test]
async fn the_checkout_shows_item_and_total_first_and_has_one_form_for_address_and_payment() {
    let (_, mut ada) = reserved().await;
    let page = ada.get(PAGE).await.text;
    let main = page.split_once("<main").expect("a page has one").1;
    let parts =
        ["Reserved for you", "<img", "Ceramic Moon Lamp", "€53.90", "name=\"country\"", "name=\"name\"", "Pay €53.90"];
    let positions = parts.map(|part| main.find(part).unwrap_or_else(|| panic!("{part} in {main}")));
    assert!(positions.is_sorted(), "{positions:?}");
    assert!(!main[positions[4]..positions[6]].contains("</form>") && !page.contains("/search"), "{page}");
    assert_eq!(main.matches("name=\"name\"").count(), 1);
    assert!(main.contains("value=\"DE\" selected") && !main.contains(">0"), "{main}");
}

#[tokio::test]
async fn the_browsers_language_preselects_the_country() {
    let (_, mut ada) = reserved().await;
    let request = Request::get(PAGE).header("accept-language", "en-CA,en;q=0.9").body(Body::empty()).unwrap();
    let page = ada.send(request).await.text;
    assert!(page.contains("value=\"CA\" selected") && page.contains(">Province<"), "{page}");
    assert!(page.contains("Pay €63.90"), "{page}");
}

#[tokio::test]
async fn a_total_that_was_not_shown_is_not_charged() {
    let (shop, mut ada) = reserved().await;
    // Without JavaScript the page still shows the total for Germany.
    let shown = ada.get(PAGE).await;
    let again = submit(&mut ada, &shown, "pay", &AUSTIN).await;
    assert_eq!(again.status, StatusCode::CONFLICT);
    assert!(again.text.contains("your total is €63.90") && again.text.contains("value=\"Austin\""), "{}", again.text);
    let unpaid = order(&shop).await;
    assert_eq!((&unpaid["status"], &unpaid["payment"]), (&json!("reserved"), &Value::Null));

    assert_eq!(submit(&mut ada, &again, "pay", &AUSTIN).await.location(), PAGE);
    let paid = order(&shop).await;
    assert_eq!((&paid["status"], &paid["amount"]), (&json!("confirmed"), &euros(6_390)));
    assert!(ada.get(PAGE).await.text.contains("Austin, TX 78701"));
}

#[tokio::test]
async fn a_postal_code_overseas_shows_its_own_total_before_anything_is_charged() {
    let ships_to = json!([{"country": "FR", "postage": euros(500)}, {"country": "ZZ", "postage": euros(2_500)}]);
    let shop = shop_with_terms(json!({"ships_to": ships_to})).await;
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let typed = [
        ("country", "FR"),
        ("name", "Zoé"),
        ("line1", "4 rue Cler"),
        ("postal_code", "97400"),
        ("city", "Saint-Denis"),
    ];
    let shown = ada.get(PAGE).await;
    let checked = submit(&mut ada, &shown, "address", &[&typed[..], &[("check", "")]].concat()).await;
    assert_eq!(checked.status, StatusCode::CONFLICT);
    let again = submit(&mut ada, &shown, "pay", &typed).await;
    for text in ["This postal code is in Réunion", "value=\"RE\" selected", "Pay €74"] {
        assert!(again.text.contains(text), "{text} in {}", again.text);
    }
    assert_eq!(order(&shop).await["status"], "reserved");
    submit(&mut ada, &again, "pay", &typed).await;
    let paid = order(&shop).await;
    assert_eq!((&paid["status"], &paid["amount"]), (&json!("confirmed"), &euros(7_400)));
}

#[tokio::test]
async fn another_country_updates_fields_and_total_and_keeps_half_an_address() {
    let (shop, mut ada) = reserved().await;
    let shown = ada.get(PAGE).await;
    let updated = submit(&mut ada, &shown, "address", &[("country", "JP"), ("line1", "1-1"), ("update", "")]).await;
    let updated = ada.get(updated.location()).await;
    for text in [">Prefecture<", "value=\"1-1\"", "Pay €63.90"] {
        assert!(updated.text.contains(text), "{text} in {}", updated.text);
    }
    assert!(!updated.text.contains("aria-invalid=\""), "{}", updated.text);
    assert_eq!(shop.count_requests("PUT /v1/orders/ord_1/address"), 0);

    let checked = submit(&mut ada, &updated, "address", &[&AUSTIN[..], &[("check", "")]].concat()).await;
    assert_eq!(checked.location(), PAGE);
    assert_eq!(order(&shop).await["shipping"]["country"], "US");
}

#[tokio::test]
async fn a_double_press_and_the_back_button_pay_once() {
    let (shop, mut ada) = reserved().await;
    let (shown, mut other) = (ada.get(PAGE).await, ada.window());
    let (first, second) =
        tokio::join!(submit(&mut ada, &shown, "pay", &DRESDEN), submit(&mut other, &shown, "pay", &DRESDEN));
    assert_eq!([first.location(), second.location()], [PAGE; 2]);
    assert_eq!(order(&shop).await["status"], "confirmed");

    let elsewhere = DRESDEN.map(|(name, value)| (name, if name == "line1" { "Nebenweg 1" } else { value }));
    assert_eq!(submit(&mut ada, &shown, "pay", &elsewhere).await.location(), PAGE);
    let page = ada.get(PAGE).await.text;
    assert!(page.contains("Order confirmed") && page.contains("Hauptstraße 5"), "{page}");
    let ledger = shop.get("ops", "/v1/admin/payments/ledger").await.to_string();
    assert_eq!(shop.with_names(&ledger).matches("\"ord_1\"").count(), 1, "{ledger}");
}

#[tokio::test]
async fn paying_after_the_hold_has_expired_charges_nothing_and_says_so() {
    let (shop, mut ada) = reserved().await;
    let shown = ada.get(PAGE).await;
    shop.advance(601_000);
    let page = submit(&mut ada, &shown, "pay", &DRESDEN).await.text;
    assert!(page.contains("Order expired") && page.contains("you were not charged"), "{page}");
    assert_eq!(order(&shop).await["payment"], Value::Null);
}

#[tokio::test]
async fn the_creator_stays_in_the_header_and_the_confirmation_leads_back_to_the_drop() {
    let (_, mut at_checkout) = reserved().await;
    let (_, mut after_payment) = paid().await;
    let checkout = at_checkout.get(PAGE).await.text;
    let confirmation = after_payment.get(PAGE).await.text;
    for page in [&checkout, &confirmation] {
        let (header, _) = page.split_once("<main").expect("a page has one");
        assert!(header.contains("<a class=\"maker\"") && header.contains("<bdi>Mira"), "{page}");
    }
    assert_eq!(checkout.matches("<time role=\"timer\"").count(), 1, "{checkout}");
    assert!(checkout.contains("data-unit=\"min\""), "{checkout}");
    assert!(confirmation.contains("href=\"/drops/drp_live\">Back to the drop</a>"), "{confirmation}");
}

#[tokio::test]
async fn the_pages_of_an_order_have_its_creators_look_only_for_its_buyer() {
    let (shop, mut ada) = paid().await;
    shop.call("mira", "PATCH /v1/me/look", json!({"style": "market"})).await;
    let style = |page: PageResponse| {
        let (_, rest) = page.text.split_once(" data-style=\"").expect("a page has a style");
        rest.split('"').next().unwrap().to_owned()
    };

    for url in [PAGE, "/orders/ord_1/receipt", "/orders/ord_1/withdrawal", "/withdrawal?order=ord_1"] {
        assert_eq!(style(ada.get(url).await), "market", "{url}");
    }
    assert_eq!(style(ada.get("/orders").await), "neutral");

    let mut ben = Browser::signed_in(&shop, "ben").await;
    assert_eq!(style(ben.get("/withdrawal?order=ord_1").await), "neutral");
}

#[tokio::test]
async fn items_and_shipping_add_up_to_the_total_before_and_after_the_payment() {
    for (_shop, mut ada) in [reserved().await, paid().await] {
        let page = ada.get(PAGE).await.text;
        for (label, amount) in [("1 item", "€49.00"), ("Shipping (Germany)", "€4.90"), ("Total", "€53.90")] {
            assert!(page.contains(&format!("<dt>{label}</dt>\n<dd>{amount}</dd>")), "{label} in {page}");
        }
    }
}

#[tokio::test]
async fn a_returning_buyer_sees_the_last_address_and_types_nothing() {
    let (shop, mut ada) = paid().await;
    shop.reserve("ada", "ord_2", "drp_live", 1).await;
    let page = ada.get("/orders/ord_2").await.text;
    for text in ["<details class=\"known\">", "01067 Dresden", "value=\"0351 123456\"", "Pay €53.90"] {
        assert!(page.contains(text), "{text} in {page}");
    }
}

#[tokio::test]
async fn the_confirmation_has_the_reference_and_follows_with_one_press() {
    let (shop, mut ada) = paid().await;
    let page = ada.get(PAGE).await.text;
    let reference = order_reference(&shop.with_ids("ord_1"));
    let (shown, details) = page.split_once("<summary>Details</summary>").expect("it has details");
    assert!(shown.contains("Thank you!") && shown.contains(&format!("Order <b>{reference}</b>")), "{shown}");
    assert!(details.contains("Log entry") && !shown.contains("Log entry") && !page.contains("notified"), "{page}");

    let follow = "/creators/usr_mira/follow";
    shop.call("ada", "DELETE /v1/me/following/usr_mira", Value::Null).await;
    assert_eq!(ada.submit_form(PAGE, follow, &[]).await.location(), PAGE);
    let page = ada.get(PAGE).await.text;
    assert!(page.contains("You follow") && !page.contains(follow), "{page}");
}

#[tokio::test]
async fn the_confirmation_only_promises_a_receipt_that_is_emailed() {
    let (shop, mut ada) = reserved().await;
    let _worker = shop.run_mail_worker().await;
    let shown = ada.get(PAGE).await;
    submit(&mut ada, &shown, "pay", &DRESDEN).await;
    let promise = format!("go to <bdi>{}</bdi>", email("ada"));
    assert!(ada.get(PAGE).await.text.contains(&promise));
    let reference = order_reference(&shop.with_ids("ord_1"));
    shop.expect_mail(&["Your receipt", &reference]).await;

    let mut without_mail = Browser::with_settings(&shop, Settings { mail: false, ..settings() }).sign_in("ada").await;
    let page = without_mail.get(PAGE).await.text;
    assert!(page.contains("does not send email") && !page.contains(&promise), "{page}");

    shop.call("ada", "PUT /v1/me/channels", json!({"mail": [], "push": []})).await;
    let page = ada.get(PAGE).await.text;
    assert!(page.contains("Receipts by email are turned off") && !page.contains(&promise), "{page}");

    shop.call("ops", "POST /v1/admin/mail/bounces", json!({"bounced": [email("ada")]})).await;
    let page = ada.get(PAGE).await.text;
    assert!(page.contains("We could not deliver email") && !page.contains(&promise), "{page}");
}

#[tokio::test]
async fn the_seller_gets_the_phone_number_and_the_buyer_gets_it_for_the_next_order() {
    let (shop, _) = paid().await;
    assert_eq!(shop.get("mira", "/v1/orders/ord_1/address").await["phone"], "0351 123456");
    assert_eq!(shop.get("mira", "/v1/drops/drp_live/shipments").await["items"][0]["phone"], "0351 123456");
    assert_eq!(shop.get("ada", "/v1/me/address").await["phone"], "0351 123456");
    let file = Browser::signed_in(&shop, "mira").await.get("/studio/shipping/export?drop=drp_live").await.text;
    assert!(file.contains("\tphone\t") && file.contains("\t0351 123456\t"), "{file}");
}

#[tokio::test]
async fn the_order_list_shows_refunds() {
    let (shop, mut ada) = paid().await;
    shop.call("mira", "POST /v1/orders/ord_1/refunds", json!({"amount": 1_000})).await;
    shop.finish_payments().await;
    let page = ada.get("/orders").await.text;
    assert!(page.contains("Partly refunded") && page.contains("€10 refunded"), "{page}");
}

#[tokio::test]
async fn a_buyer_withdraws_with_the_short_reference_and_nobody_learns_whether_it_exists() {
    let (shop, _) = paid().await;
    // A tick completes the index of references.
    shop.backend().execute(Command::Scheduler(Tick::new(1_000).with_backfill()));
    let reference = order_reference(&shop.with_ids("ord_1"));
    let mut visitor = Browser::new(&shop);
    let mut withdraw = async |number: &str| {
        let typed = [("name", "Ada"), ("order_id", &number.to_lowercase()), ("email", "other@example.org")];
        let page = visitor.submit_form("/withdrawal", "/withdrawal", &typed).await.text;
        let main = page.split_once("<main").and_then(|(_, rest)| rest.split_once("</main>"));
        main.expect("a page has one").0.replace(number, "NUMBER")
    };
    let unknown = withdraw("ZZZZ-1234").await;
    assert_eq!(order(&shop).await["withdrawn_at"], Value::Null);
    assert!(unknown.contains("Withdrawal submitted"), "{unknown}");
    assert_eq!(withdraw(&reference).await, unknown);
    assert!(order(&shop).await["withdrawn_at"].is_string());
}
