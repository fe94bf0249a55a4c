//! A bill with several rates, from the cart to its receipt and its credit notes.

use livedrop_in_process_shop::{Options, Shop, email, euros};
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};
use super::sample_shop::{add_drop, add_drop_of, add_product, sample_shop, shop_with_options};

const CHECKOUT: &str = "/orders/ord_1";
const RECEIPT: &str = "/orders/ord_1/receipt";
const LEIPZIG: [(&str, &str); 5] =
    [("country", "DE"), ("name", "Kim Vogel"), ("line1", "Lindenweg 4"), ("postal_code", "04109"), ("city", "Leipzig")];

fn rates(postage: u64) -> Value {
    json!([
        {"country": "DE", "postage": euros(postage), "tax_percent": "19", "reduced_tax_percent": "7", "free_from": euros(4_000)},
        {"country": "AT", "postage": euros(postage), "tax_percent": "20", "reduced_tax_percent": "10"},
    ])
}

/// Ada holds soap for €11.90 and honey for €10.70. With €4.52 for shipping, each rate has a net amount of €12.
async fn cart() -> (Shop, Browser) {
    let shop = sample_shop().await;
    let mut items = Vec::new();
    for (sku, name, price, class) in
        [("soap", "Soap", 1_190, "standard"), ("honey", "Honey", 1_070, "reduced"), ("tea", "Tea", 1_190, "reduced")]
    {
        add_product(&shop, sku, name).await;
        let product = format!("prd_{sku}");
        items.push(json!({"sku": sku, "stock": 9, "product_id": product, "price": euros(price), "tax_class": class}));
    }
    let terms = json!({
        "title": "Hive", "cart": true, "items": items, "stock": null, "per_customer_limit": 0, "low_stock_threshold": 0,
        "ships_to": rates(452), "seller": "VAT ID DE123456789",
    });
    add_drop_of(&shop, "hive", "prd_soap", terms).await;

    let held = shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_hive", "sku": "soap", "quantity": 1})).await;
    assert_eq!(held["bill"], Value::Null, "a plain hold computes no bill");
    shop.name("ord_1", &shop.with_ids(held["id"].as_str().expect("it has an id")));
    shop.call("ada", "PUT /v1/orders/ord_1/lines/honey", json!({"quantity": 1})).await;
    let ada = Browser::signed_in(&shop, "ada").await;
    (shop, ada)
}

async fn checkout(ada: &mut Browser) -> PageResponse {
    ada.get("/orders/ord_1?country=DE").await
}

/// Sends the form of a checkout that was shown earlier.
async fn send(ada: &mut Browser, shown: &PageResponse, action: &str, field: (&str, &str)) -> PageResponse {
    let form = shown.form("/orders/ord_1/address");
    let hidden =
        form.iter().filter(|(name, _)| ["form_token", "key", "cart", "total", "rates"].contains(&name.as_str()));
    let mut fields = vec![field];
    fields.extend(LEIPZIG);
    fields.extend(hidden.map(|(name, value)| (name.as_str(), value.as_str())));
    ada.post(&format!("{CHECKOUT}/{action}"), &fields).await
}

async fn pay(ada: &mut Browser, shown: &PageResponse) -> PageResponse {
    send(ada, shown, "pay", ("payment_method", "pm_card_ok")).await
}

async fn buy(shop: &Shop, ada: &mut Browser) {
    let shown = checkout(ada).await;
    assert_eq!(pay(ada, &shown).await.location(), CHECKOUT);
    shop.finish_payments().await;
}

/// The receipt itself, without what has happened since.
fn sheet(page: &PageResponse) -> &str {
    let (_, rest) = page.text.split_once("<section class=\"receipt sheet").expect("it is a receipt");
    rest.split_once("</section>").expect("the section ends").0
}

#[track_caller]
fn assert_has(page: &PageResponse, words: &[&str]) {
    for word in words {
        assert!(page.text.contains(word), "{word} in {}", page.text);
    }
}

#[tokio::test]
async fn the_cart_says_what_is_missing_for_free_shipping() {
    let (shop, mut ada) = cart().await;
    assert_has(&ada.get("/drops/drp_hive").await, &["€17.40 more for free shipping (Germany)"]);
    assert_has(&checkout(&mut ada).await, &["€17.40 more for free shipping", "Pay €27.12", "includes tax"]);
    assert!(!ada.get("/orders/ord_1?country=AT").await.text.contains("for free shipping"));

    shop.call("ada", "PUT /v1/orders/ord_1/lines/honey", json!({"quantity": 3})).await;
    assert_has(&ada.get("/drops/drp_hive").await, &["Free shipping (Germany)"]);
    assert_has(&checkout(&mut ada).await, &["Pay €44"]);
}

/// Ada has paid for her cart, and holds tea in a second one.
async fn second_cart() -> (Shop, Browser) {
    let (shop, mut ada) = cart().await;
    buy(&shop, &mut ada).await;
    let held = shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_hive", "sku": "tea", "quantity": 1})).await;
    shop.name("ord_2", &shop.with_ids(held["id"].as_str().expect("it has an id")));
    (shop, ada)
}

async fn join_parcel(shop: &Shop) {
    shop.call("ada", "PUT /v1/orders/ord_2/address", Value::from_iter(LEIPZIG)).await;
}

#[tokio::test]
async fn the_cart_names_no_missing_sum_that_leaves_out_an_earlier_order() {
    let (shop, mut ada) = second_cart().await;
    assert!(!ada.get("/drops/drp_hive").await.text.contains("more for free shipping"));

    join_parcel(&shop).await;
    assert_has(&ada.get("/drops/drp_hive").await, &["Free shipping (Germany)"]);
}

#[tokio::test]
async fn a_withdrawn_order_is_promised_no_parcel() {
    let (shop, mut ada) = second_cart().await;
    join_parcel(&shop).await;
    shop.pay("ada", "ord_2").await;
    assert_has(&ada.get("/orders/ord_2").await, &["In one parcel"]);

    let notice = json!({"name": "Kim Vogel", "order_id": "ord_2", "email": email("ada")});
    shop.call("", "POST /v1/withdrawal_notices", notice).await;
    let page = ada.get("/orders/ord_2").await;
    assert_has(&page, &["Withdrawal received"]);
    assert!(!page.text.contains("In one parcel"));
}

#[tokio::test]
async fn a_preview_of_the_bill_stores_nothing_and_names_what_is_wrong() {
    let (shop, _) = cart().await;
    let bill = shop.get("ada", "/v1/orders/ord_1/bill?country=DE").await;
    let taxes = json!([
        {"percent": "19", "net": euros(1_200), "tax": euros(228)},
        {"percent": "7", "net": euros(1_200), "tax": euros(84)},
    ]);
    assert_eq!(json!([bill["taxes"], bill["total"]]), json!([taxes, euros(2_712)]));
    assert_eq!(shop.get("ada", "/v1/orders/ord_1/bill").await["total"], euros(2_260));

    for (query, name) in
        [("country=FR", "country"), ("country=de", "country"), ("region=CA", "country"), ("pickup=true", "pickup")]
    {
        let (status, problem) = shop.try_call("ada", &format!("GET /v1/orders/ord_1/bill?{query}"), Value::Null).await;
        assert_eq!((status, &problem["errors"][0]["pointer"]), (422, &json!(name)), "{query}");
    }
}

#[tokio::test]
async fn postage_that_changes_under_a_checkout_is_shown_before_it_is_charged() {
    let (shop, mut ada) = cart().await;
    let shown = checkout(&mut ada).await;
    shop.call("mira", "PATCH /v1/drops/drp_hive", json!({"ships_to": rates(652)})).await;

    let message = ["The seller has changed shipping or tax, and your total is now €29.12."];
    for question in ["preview", "check"] {
        assert_has(&send(&mut ada, &shown, "address", (question, "")).await, &message);
    }
    let refused = pay(&mut ada, &shown).await;
    assert_has(&refused, &message);
    assert_eq!(shop.get("ada", "/v1/orders/ord_1").await["status"], "reserved");

    assert_eq!(pay(&mut ada, &refused).await.location(), CHECKOUT);
    assert_eq!(shop.get("ada", "/v1/orders/ord_1").await["bill"]["total"], euros(2_912));
}

#[tokio::test]
async fn a_country_that_is_removed_under_a_checkout_is_named() {
    let (shop, mut ada) = cart().await;
    let shown = checkout(&mut ada).await;
    shop.call("mira", "PATCH /v1/drops/drp_hive", json!({"ships_to": [rates(452)[1]]})).await;
    assert_has(&pay(&mut ada, &shown).await, &["The seller does not ship to this country now: Germany."]);
    assert_eq!(shop.get("ada", "/v1/orders/ord_1").await["status"], "reserved");
}

#[tokio::test]
async fn a_receipt_has_each_rate_and_nothing_rewrites_it() {
    let (shop, mut ada) = cart().await;
    let _worker = shop.run_mail_worker().await;
    buy(&shop, &mut ada).await;
    let first = ada.get(RECEIPT).await;
    assert_has(&first, &["TEST-R-", "DE123456789", "19% tax", "7% tax", "€12.00", "€2.28", "€0.84", "Paid with"]);
    shop.expect_mail(&["TEST-R-", "Net amount (7%): €12", "Included tax (7%): €0.84", "DE123456789"]).await;

    shop.call("mira", "PATCH /v1/drops/drp_hive", json!({"ships_to": rates(900), "seller": "VAT ID DE987654321"}))
        .await;
    let swap = json!({"sku": "soap", "new_sku": "tea", "units": 1});
    shop.call("mira", "POST /v1/me/sales/ord_1/swaps", swap).await;
    shop.call("mira", "POST /v1/orders/ord_1/refunds", json!({"lines": [{"sku": "honey", "units": 1}]})).await;
    shop.finish_payments().await;

    let later = ada.get(RECEIPT).await;
    assert_eq!(sheet(&later), sheet(&first));
    assert_has(&later, &["replaced by <bdi>Tea", "Correction of", "−€2.28", "/orders/ord_1/credit-notes/TEST-C-1"]);
    let note = ada.get("/orders/ord_1/credit-notes/TEST-C-1").await;
    assert_has(&note, &["1 × Honey", "€10.70", "€10.00", "€0.70", "TEST-R-", "DE123456789"]);
    shop.expect_mail(&["Credit note: TEST-C-1", "Tax (7%): €0.70"]).await;

    assert_eq!(ada.get("/orders/ord_1/credit-notes/TEST-C-2").await.status, 404);
    let mut ben = Browser::signed_in(&shop, "ben").await;
    assert_eq!(ben.get("/orders/ord_1/credit-notes/TEST-C-1").await.status, 404);
}

#[tokio::test]
async fn corrected_rates_are_offered_for_a_paid_order_until_it_has_them() {
    const ORDER: &str = "/studio/orders/ord_1";
    const RATES: &str = "/studio/orders/ord_1/rates";
    let (shop, mut ada) = cart().await;
    buy(&shop, &mut ada).await;
    let first = ada.get(RECEIPT).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert!(!mira.get(ORDER).await.text.contains(RATES));

    let mut corrected = rates(226);
    corrected[0]["tax_percent"] = json!("16");
    shop.call("mira", "PATCH /v1/drops/drp_hive", json!({"ships_to": corrected})).await;
    assert_has(&mira.get("/studio/drops/drp_hive?saved=rates").await, &["See paid orders"]);
    assert_has(&mira.get(ORDER).await, &[RATES]);
    let preview = mira.get(RATES).await;
    assert_has(&preview, &["The order costs €2.26 less.", "Refund €2.26"]);

    let form = preview.form(RATES);
    let (_, token) = form.iter().find(|(name, _)| name.as_str() == "form_token").expect("it has a token");
    let outdated = [("form_token", token.as_str()), ("difference", "-100"), ("refund", "on")];
    assert_has(&mira.post(RATES, &outdated).await, &["The difference has changed", "Refund €2.26"]);
    for _ in 0..2 {
        let seen = [("form_token", token.as_str()), ("difference", "-226"), ("refund", "on")];
        assert_eq!(mira.post(RATES, &seen).await.location(), "/studio/orders/ord_1?done=rates");
    }
    shop.finish_payments().await;

    assert!(!mira.get(ORDER).await.text.contains(RATES));
    assert_eq!(shop.get("ada", "/v1/orders/ord_1/receipt").await["refunded"], euros(226));
    let later = ada.get(RECEIPT).await;
    assert_eq!(sheet(&later), sheet(&first));
    assert_has(&later, &["Correction of", "−€2.28", "TEST-C-1"]);
}

#[tokio::test]
async fn a_new_country_is_a_correction_below_the_receipt() {
    let (shop, mut ada) = cart().await;
    buy(&shop, &mut ada).await;
    let first = shop.get("ada", "/v1/orders/ord_1/receipt").await;
    let vienna =
        json!({"name": "Kim Vogel", "line1": "Ring 1", "postal_code": "1010", "city": "Wien", "country": "AT"});
    shop.call("mira", "PUT /v1/me/sales/ord_1/address?difference=0", vienna).await;

    assert_eq!(shop.get("ada", "/v1/orders/ord_1/receipt").await["bill"], first["bill"]);
    assert_has(&ada.get(RECEIPT).await, &["Changed after the purchase", "19% · Germany", "20% · Austria", "€2.38"]);
}

#[tokio::test]
async fn a_document_never_shows_the_address_of_a_later_move() {
    let (shop, mut ada) = cart().await;
    buy(&shop, &mut ada).await;
    let refund = async || {
        shop.call("mira", "POST /v1/orders/ord_1/refunds", json!({"amount": 100})).await;
        shop.finish_payments().await;
    };

    refund().await;
    let vienna =
        json!({"name": "Kim Vogel", "line1": "Ring 1", "postal_code": "1010", "city": "Wien", "country": "AT"});
    shop.call("mira", "PUT /v1/me/sales/ord_1/address?difference=0", vienna).await;
    refund().await;

    let documents = [("receipt", false), ("credit-notes/TEST-C-1", false), ("credit-notes/TEST-C-2", true)];
    for (document, is_later) in documents {
        let page = ada.get(&format!("{CHECKOUT}/{document}")).await.text;
        let issued = page.split("class=\"parties").nth(1).unwrap().split("</section>").next().unwrap();
        assert_eq!([issued.contains("Ring 1"), issued.contains("Germany")], [is_later, !is_later], "{issued}");
    }
}

#[tokio::test]
async fn an_order_that_makes_its_parcel_free_announces_and_refunds_the_earlier_shipping() {
    let (shop, mut ada) = cart().await;
    buy(&shop, &mut ada).await;
    let held = shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_hive", "sku": "tea", "quantity": 2})).await;
    shop.name("ord_2", &shop.with_ids(held["id"].as_str().expect("it has an id")));
    assert_has(&ada.get("/orders/ord_2").await, &["You get back the €4.52 that you paid for shipping."]);

    let address = shop.get("ada", "/v1/orders/ord_1/address").await;
    shop.call("ada", "PUT /v1/orders/ord_2/address", address).await;
    shop.call("ada", "POST /v1/orders/ord_2/pay", json!({"payment_method": "pm_card_ok"})).await;
    shop.finish_payments().await;
    assert_has(&ada.get("/orders/ord_1/credit-notes/TEST-C-1").await, &["€4.52", "€0.38", "€0.14"]);
}

#[tokio::test]
async fn money_off_an_item_that_is_still_delivered_goes_back_at_its_rate() {
    let (shop, mut ada) = cart().await;
    buy(&shop, &mut ada).await;
    let without_units = json!({"amount": 535, "keep_units": true});
    let (status, problem) = shop.try_call("mira", "POST /v1/orders/ord_1/refunds", without_units).await;
    assert_eq!((status, &problem["errors"][0]["pointer"]), (422, &json!("/keep_units")));

    let mut mira = Browser::signed_in(&shop, "mira").await;
    let review = "/studio/orders/ord_1/refund/review?what=part&units=0&units=1&amount=5.35&deliver=yes";
    mira.submit_form(review, "/studio/orders/ord_1/refund", &[]).await;
    shop.finish_payments().await;

    assert_has(&ada.get("/orders/ord_1/credit-notes/TEST-C-1").await, &["€5.35", "€0.35"]);
    assert_eq!(shop.get("ada", "/v1/orders/ord_1").await["lines"][1]["owed_units"], 1);
}

#[tokio::test]
async fn a_part_of_the_shipping_is_refunded_at_its_rates() {
    let (shop, mut ada) = cart().await;
    buy(&shop, &mut ada).await;
    for body in [json!({"shipping_amount": 453}), json!({"shipping_amount": 100, "shipping": true})] {
        let (status, problem) = shop.try_call("mira", "POST /v1/orders/ord_1/refunds", body).await;
        assert_eq!((status, &problem["errors"][0]["pointer"]), (422, &json!("/shipping_amount")));
    }

    let mut mira = Browser::signed_in(&shop, "mira").await;
    let review = "/studio/orders/ord_1/refund/review?what=part&shipping=on&amount=2.26";
    mira.submit_form(review, "/studio/orders/ord_1/refund", &[]).await;
    shop.finish_payments().await;

    let note = &shop.get("ada", "/v1/orders/ord_1/receipt").await["credit_notes"][0];
    let parts = json!([note["shipping"], note["taxes"][0]["tax"], note["taxes"][1]["tax"]]);
    assert_eq!(parts, json!([euros(226), euros(19), euros(7)]));
    assert_eq!(shop.get("mira", "/v1/me/sales/ord_1").await["refundable_shipping"], euros(226));
}

#[tokio::test]
async fn an_order_of_the_previous_release_keeps_its_receipt() {
    let shop = shop_with_options(Options { state_version: 6, ..Options::default() }).await;
    add_drop(&shop, "print", "Print", json!({"tax_percent": "19"})).await;
    shop.buy("ada", "ord_1", "drp_print", 1).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let first = ada.get(RECEIPT).await;
    assert_has(&first, &["Receipt number: ord_1", "Included tax (19%)", "€7.82"]);

    shop.backend().activate_latest_version();
    shop.do_due_work();
    shop.call("mira", "PATCH /v1/drops/drp_print", json!({"tax_percent": "7"})).await;
    assert_eq!(sheet(&ada.get(RECEIPT).await), sheet(&first));
}

#[tokio::test]
async fn a_payment_that_ends_after_midnight_has_the_date_of_the_books() {
    let shop = sample_shop().await;
    let day_ms = 86_400_000;
    shop.advance(day_ms - shop.now().0 % day_ms - 1_000);
    add_drop(&shop, "print", "Print", json!({"ends_at": null})).await;

    shop.hold_payments();
    let purchase = json!({"drop_id": "drp_print", "quantity": 1, "payment_method": "pm_card_ok"});
    let paying = shop.call("ada", "POST /v1/orders", purchase).await;
    shop.name("ord_1", &shop.with_ids(paying["id"].as_str().expect("it has an id")));
    shop.advance(2_000);
    shop.finish_payments().await;

    let receipt = Browser::signed_in(&shop, "ada").await.get(RECEIPT).await;
    let issued = sheet(&receipt).split("<dd>").nth(2).and_then(|rest| rest.split('<').next()).expect("it has a date");
    assert_has(&receipt, &[&format!("paid on {issued}")]);
}

#[tokio::test]
async fn a_period_is_one_file_with_each_document_once() {
    let (shop, mut ada) = cart().await;
    buy(&shop, &mut ada).await;
    shop.call("mira", "POST /v1/orders/ord_1/refunds", json!({"amount": 100})).await;
    // These take more than one read of the journal.
    add_drop(&shop, "many", "Many", json!({"stock": 120, "per_customer_limit": 0})).await;
    for number in 0..120 {
        shop.buy("ben", &format!("ord_many{number}"), "drp_many", 1).await;
    }

    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert_has(&mira.get("/studio/earnings?month=2026-11").await, &["/studio/earnings/receipts?month=2026-11"]);
    let file = mira.get("/studio/earnings/receipts?month=2026-11").await;
    assert_eq!(file.header(http::header::CONTENT_DISPOSITION), "attachment; filename=\"receipts-2026-11.html\"");
    assert_has(&file, &["Kim Vogel", "Lindenweg 4", "TEST-C-1", "</html>"]);

    let mut numbers = std::collections::BTreeSet::new();
    for sheet in file.text.split("<article>").skip(1) {
        let number = sheet.split("TEST-").nth(1).and_then(|rest| rest.split('<').next());
        assert!(numbers.insert(number.expect("each document has a number")), "{sheet}");
    }
    let last = shop.get("ben", "/v1/orders/ord_many119/receipt").await;
    let receipts = last["number"].as_str().and_then(|number| number.strip_prefix("TEST-R-")?.parse::<usize>().ok());
    assert_eq!(Some(numbers.len() - 1), receipts);

    assert_eq!(ada.get("/studio/earnings/receipts?month=2026-11").await.status, 403);
}

#[tokio::test]
async fn an_order_is_found_by_the_number_of_its_documents() {
    let (shop, mut ada) = cart().await;
    buy(&shop, &mut ada).await;
    shop.call("mira", "POST /v1/orders/ord_1/refunds", json!({"amount": 100})).await;
    shop.finish_payments().await;

    let receipt = shop.get("ada", "/v1/orders/ord_1/receipt").await;
    for number in [receipt["number"].as_str().expect("it has one"), "test-c-1"] {
        let found = shop.get("mira", &format!("/v1/me/sales?q={number}")).await;
        assert_eq!(
            json!([found["items"][0]["id"], found["items"][1]]),
            json!([shop.with_ids("ord_1"), null]),
            "{number}"
        );
    }
    assert_eq!(shop.get("mira", "/v1/me/sales?q=TEST-C-2").await["items"], json!([]));
}

#[tokio::test]
async fn a_receipt_says_when_its_address_was_changed() {
    let (shop, mut ada) = cart().await;
    buy(&shop, &mut ada).await;
    assert!(!ada.get(RECEIPT).await.text.contains("Delivery details changed"));

    let mut corrected = Value::from_iter(LEIPZIG);
    corrected["line1"] = json!("Lindenweg 14");
    shop.call("ada", "PUT /v1/orders/ord_1/address", corrected).await;
    assert_has(&ada.get(RECEIPT).await, &["Lindenweg 14", "Delivery details changed on"]);
}

#[tokio::test]
async fn a_refund_that_ends_free_shipping_says_so() {
    let (shop, mut ada) = cart().await;
    shop.call("ada", "PUT /v1/orders/ord_1/lines/honey", json!({"quantity": 3})).await;
    buy(&shop, &mut ada).await;

    let mut mira = Browser::signed_in(&shop, "mira").await;
    let review = "/studio/orders/ord_1/refund/review";
    let page = mira.get("/studio/orders/ord_1/refund").await;
    let seen = page.hidden(review, "seen");
    let page = mira.get(&format!("{review}?seen={seen}&what=part&units=0&units=1")).await;
    assert_has(&page, &["below your sum for free shipping, and would have cost €4.52 to ship"]);
}
