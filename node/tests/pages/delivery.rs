//! A real sale: the card field, addresses, parcels, receipts, and changes while a drop sells.

use http::{StatusCode, header};
use livedrop_domain::payments::FREE_METHOD;
use livedrop_pages::{CardPayments, Settings};
use livedrop_test_shop::{Fault, Shop, euros, text_at};
use serde_json::{Value, json};

use super::browser::{Browser, settings};
use super::sample_shop::{add_drop_of, sample_shop, shop_with_terms};

/// The terms of a drop that is sent to two countries.
fn parcel_terms() -> Value {
    let ships_to = json!([{"country": "AT", "postage": euros(990)}, {"country": "DE", "postage": euros(490)}]);
    json!({"ships_to": ships_to, "ships_by": "2026-12-14", "tax_percent": "19"})
}

async fn shop_with_parcels() -> Shop {
    shop_with_terms(parcel_terms()).await
}

fn address() -> Value {
    json!({"name": "Ada Lovelace", "line1": "Hauptstraße 5", "postal_code": "01067", "city": "Dresden", "country": "DE"})
}

/// Orders from `drp_live` to [`address`], and pays.
async fn buy_parcel(shop: &Shop, buyer: &str, order: &str, quantity: u32) {
    shop.reserve(buyer, order, "drp_live", quantity).await;
    shop.call(buyer, &format!("PUT /v1/orders/{order}/address"), address()).await;
    shop.pay(buyer, order).await;
}

/// A shop that charges real cards.
fn with_stripe(stripe_url: &str) -> Settings {
    let card_payments = CardPayments::new("pk_test_1", stripe_url, |money| Some(money.amount));
    Settings { sandbox: false, card_payments: Some(card_payments), ..settings() }
}

#[tokio::test]
async fn buyers_see_postage_and_tax_before_they_buy() {
    let page = Browser::new(&shop_with_parcels().await).get("/drops/drp_live").await.text;
    let terms = "plus €4.90 postage (Germany), more for other countries · ships by 14 December · includes 19% tax";
    assert!(page.contains(terms) && page.contains("Germany €4.90; Austria €9.90"), "{page}");
}

#[tokio::test]
async fn an_order_with_a_parcel_is_paid_after_its_address_was_given() {
    let shop = shop_with_parcels().await;
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let page = ada.get("/orders/ord_1").await.text;
    assert!(page.contains("Where should it go?") && !page.contains("/orders/ord_1/pay"), "{page}");
    assert!(page.contains("<option value=\"AT\">Austria</option>") && !page.contains("France"), "{page}");
    assert!(!page.contains("http-equiv"), "a page that loads itself again would empty the form");

    let form = ["/orders/ord_1", "/orders/ord_1/address"];
    let typed = [("name", "Ada Lovelace"), ("line1", "Hauptstraße 5"), ("country", "DE")];
    let missing: [(&[(&str, &str)], &str); 2] =
        [(&[], "Enter the postal code."), (&[("postal_code", "01067")], "Enter the city.")];
    for (more, advice) in missing {
        let refused = ada.submit_form(form[0], form[1], &[&typed[..], more].concat()).await;
        assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
        assert!(refused.text.contains(advice) && refused.text.contains("value=\"Hauptstraße 5\""), "{}", refused.text);
        assert!(refused.text.contains("<option value=\"DE\" selected>"), "{}", refused.text);
        assert_eq!(refused.text.matches(" autofocus").count(), 1, "{}", refused.text);
    }
    let all = [&typed[..], &[("postal_code", "01067"), ("city", " Dresden ")]].concat();
    assert_eq!(ada.submit_form(form[0], form[1], &all).await.location(), "/orders/ord_1");
    assert_eq!(shop.get("ada", "/v1/orders/ord_1/address").await, address());

    let page = ada.get("/orders/ord_1").await.text;
    for text in ["€4.90 (Germany)", "€53.90, includes 19% tax", "Ships by 14 December.", "Pay €53.90", "01067 Dresden"]
    {
        assert!(page.contains(text), "{text} in\n{page}");
    }
}

#[tokio::test]
async fn the_page_of_an_order_has_the_card_field_and_its_policy() {
    let shop = sample_shop().await;
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    let usual = Browser::new(&shop).get("/").await.header(header::CONTENT_SECURITY_POLICY).to_owned();
    let double = "http://127.0.0.1:4242";
    for (stripe_url, script, sources) in [
        ("https://api.stripe.com", "https://js.stripe.com/v3/", "script-src 'self' https://js.stripe.com https://*.js"),
        (double, "http://127.0.0.1:4242/v3/", "frame-src 'self' http://127.0.0.1:4242;"),
    ] {
        let mut ada = Browser::with_settings(&shop, with_stripe(stripe_url)).sign_in("ada").await;
        let page = ada.get("/orders/ord_1").await;
        let field = "data-card data-key=\"pk_test_1\" data-amount=\"4900\" data-currency=\"eur\"";
        assert!(page.text.contains(field) && page.text.contains(&format!("src=\"{script}\"")), "{}", page.text);
        assert!(page.text.contains("<noscript><p class=\"note\">Paying by card needs JavaScript"), "{}", page.text);
        let policy = page.header(header::CONTENT_SECURITY_POLICY);
        assert!(policy.contains(sources) && !policy.contains("unsafe"), "{policy}");
        assert!(policy.contains(&format!("connect-src 'self' {stripe_url};")), "{policy}");
        for address in ["/", "/orders", "/drops/drp_live", "/orders/ord_1/receipt", "/nothing"] {
            let page = ada.get(address).await;
            assert_eq!(page.header(header::CONTENT_SECURITY_POLICY), usual, "{address}");
            assert!(!page.text.contains("stripe"), "{address}");
        }
    }
}

#[tokio::test]
async fn stripes_script_asks_the_buyer_when_the_bank_wants_it() {
    let shop = sample_shop().await;
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    shop.hold_payments();
    shop.call("ada", "POST /v1/orders/ord_1/pay", json!({"payment_method": "pm_card_ok"})).await;
    // The sandbox has no bank that asks.
    shop.inject(Fault::Edit(|response| {
        if let Some(payment) = response.get_mut("payment") {
            payment["status"] = json!("requires_action");
            payment["client_secret"] = json!("pi_1_secret_2");
        }
    }));
    let mut ada = Browser::with_settings(&shop, with_stripe("https://api.stripe.com")).sign_in("ada").await;
    let page = ada.get("/orders/ord_1").await.text;
    assert!(page.contains("data-client-secret=\"pi_1_secret_2\" data-key=\"pk_test_1\""), "{page}");
    assert!(page.contains("held for another <time") && page.contains("http-equiv=\"refresh\""), "{page}");
}

#[tokio::test]
async fn a_creator_sends_a_parcel_and_its_buyer_follows_it() {
    let shop = shop_with_parcels().await;
    buy_parcel(&shop, "ada", "ord_1", 1).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let slips = mira.get("/studio/drops/drp_live/slips").await.text;
    for text in ["<bdi>Ada Lovelace</bdi>", "01067 Dresden", "GERMANY", "ord_1", "Ceramic Moon Lamp"] {
        assert!(slips.contains(text), "{text} in\n{slips}");
    }
    let form = ["/studio/drops/drp_live/parcels", "/studio/orders/ord_1/ship"];
    let warnings = mira.get(form[0]).await.text.matches("a correction is added as another parcel").count();
    assert_eq!(warnings, 2, "for a table, and for a single parcel");
    let refused = mira.submit_form(form[0], form[1], &[("carrier", "DHL"), ("link", "ftp://dhl.example")]).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    let why = "The tracking link must begin with https:// or http://.";
    assert!(refused.text.contains(why) && refused.text.contains("value=\"DHL\""));
    // Such a drop must not lead to the endless stream of its events.
    let elsewhere = [("drop", "drp_live/events?"), ("link", "ftp://dhl.example")];
    assert_eq!(mira.submit_form(form[0], form[1], &elsewhere).await.status, StatusCode::NOT_FOUND);
    let sent = [("carrier", "DHL"), ("number", " 0034 "), ("link", "https://dhl.example/0034")];
    assert_eq!(mira.submit_form(form[0], form[1], &sent).await.location(), form[0]);
    assert!(mira.get(form[0]).await.text.contains("Nothing to send."));
    // A page looks at a part of the orders, and the older ones may have parcels.
    buy_parcel(&shop, "ben", "ord_2", 1).await;
    buy_parcel(&shop, "greta", "ord_3", 1).await;
    let cursor = text_at(&shop.get("mira", "/v1/drops/drp_live/shipments?limit=1").await, "next_cursor");
    for order in ["ord_2", "ord_3"] {
        shop.call("mira", &format!("POST /v1/orders/{order}/shipments"), json!({"carrier": "DHL"})).await;
    }
    let more = format!("\"next_cursor\":\"{cursor}\"").leak();
    shop.inject(Fault::Replace("\"next_cursor\":null", more).on("GET /v1/drops/drp_live/shipments"));
    let page = mira.get(form[0]).await.text;
    assert!(!page.contains("Nothing to send.") && page.contains(&format!("?cursor={cursor}\">Older</a>")), "{page}");
    let slips = mira.get("/studio/drops/drp_live/slips").await.text;
    assert!(slips.contains("Older slips") && !slips.contains("Choose Print"), "{slips}");
    shop.clear_faults();

    let mut ada = Browser::signed_in(&shop, "ada").await;
    let page = ada.get("/orders/ord_1").await.text;
    assert!(page.contains("<a href=\"https://dhl.example/0034\">Track it</a>") && page.contains("0034"), "{page}");
    assert!(!page.contains("Change the address"), "{page}");
}

#[tokio::test]
async fn a_table_of_parcels_is_exported_and_imported() {
    let shop = shop_with_parcels().await;
    for (index, buyer) in ["ada", "ben", "greta", "nell", "fan"].into_iter().enumerate() {
        buy_parcel(&shop, buyer, &format!("ord_{}", index + 1), 1).await;
    }
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let file = mira.get("/studio/drops/drp_live/parcels.csv").await;
    let rows: Vec<&str> = file.text.split_terminator("\r\n").collect();
    assert!(rows.len() == 6 && rows[0].starts_with("order_id\t"), "{}", file.text);
    assert!(rows[1..].iter().all(|row| row.starts_with("ord_") && row.contains("\tHauptstraße 5\t")), "{}", file.text);
    assert_eq!(file.header(header::CONTENT_DISPOSITION), "attachment; filename=\"drp_live-parcels.csv\"");
    let table = "order_id,carrier\r\nord_1,DHL\r\nord_low,DHL\r\nord_2,DHL\r\nord_3,\r\nord_4,\r\nord_5,\r\n";
    let address = "/studio/drops/drp_live/parcels";
    let done = mira.submit_form(address, address, &[("table", table)]).await.text;
    assert_eq!(shop.count_requests(&format!("POST /v1/drops/drp_live/shipments {table}")), 1);
    for text in ["2 recorded.", "3 have no carrier yet.", "line 3", "the order needs no parcel", "ord_low,DHL"] {
        assert!(done.contains(text), "{text} in\n{done}");
    }
}

#[tokio::test]
async fn a_drop_is_changed_while_it_sells() {
    let mut terms = parcel_terms();
    terms["stock"] = json!(10);
    terms["per_customer_limit"] = json!(2);
    terms["ends_at"] = json!("2026-11-23T15:00[Europe/Berlin]");
    let shop = shop_with_terms(terms).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = "/studio/drops/drp_live";
    type Fields = &'static [(&'static str, &'static str)];
    let refusals: [(&str, Fields, &str); 5] = [
        ("rules", &[("limit", "1"), ("hold", "20")], "The limit per person must be at least 2 while the drop sells."),
        ("rules", &[("hold", "soon"), ("limit", "20")], "`soon` is not a whole number"),
        ("rules", &[], "Fill in what should change."),
        ("withdraw", &[("quantity", "20")], "At most 10 can be taken off sale."),
        ("delay", &[("ships_by", "later"), ("reason", "20 are broken")], "`later` is not a day"),
    ];
    for (action, fields, why) in refusals {
        let refused = mira.submit_form(page, &format!("{page}/{action}"), fields).await;
        assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY, "{action}");
        assert!(refused.text.contains(why), "{why} in\n{}", refused.text);
        assert!(fields.is_empty() || refused.text.contains("\"20\"") || refused.text.contains("20 are broken"));
    }
    let fields = [("limit", "4"), ("hold", "15"), ("ends", "2026-11-23T18:00")];
    assert_eq!(mira.submit_form(page, "/studio/drops/drp_live/rules", &fields).await.location(), page);
    let fields = [("ships_by", "2026-12-24"), ("reason", "The glass arrived broken.")];
    assert_eq!(mira.submit_form(page, "/studio/drops/drp_live/delay", &fields).await.location(), page);
    for sent in [
        r#"PATCH /v1/drops/drp_live {"ends_at":"2026-11-23T17:00:00Z[Europe/Berlin]","per_customer_limit":4,"hold_seconds":900}"#,
        r#"POST /v1/drops/drp_live/delay {"ships_by":"2026-12-24","reason":"The glass arrived broken."}"#,
    ] {
        assert_eq!(shop.count_requests(sent), 1, "{sent}");
    }
}

#[tokio::test]
async fn some_units_of_an_order_are_refunded() {
    let shop = shop_with_terms(json!({"per_customer_limit": 0})).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for (order, units, sent) in
        [("ord_1", "1", r#"{"restock":false,"units":1}"#), ("ord_2", "3", r#"{"amount":14700,"restock":false}"#)]
    {
        shop.buy("ada", order, "drp_live", 3).await;
        mira.submit_form("/studio/drops/drp_live", &format!("/studio/orders/{order}/refund"), &[("units", units)])
            .await;
        assert_eq!(shop.count_requests(&format!("POST /v1/orders/{order}/refund {sent}")), 1, "{sent}");
    }
}

#[tokio::test]
async fn the_list_of_orders_has_the_sum_of_all_units() {
    let shop = shop_with_terms(json!({"per_customer_limit": 2})).await;
    shop.buy("ada", "ord_1", "drp_live", 2).await;
    let page = Browser::signed_in(&shop, "ada").await.get("/orders").await.text;
    assert!(page.contains("2 × <b dir=\"auto\">Ceramic Moon Lamp</b><small>€98 · "), "{page}");
}

#[tokio::test]
async fn who_pays_nothing_reads_of_no_payment() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    shop.buy("ada", "ord_paid", "drp_live", 1).await;
    shop.add_product("mira", "prd_free", json!({"name": "Sticker", "price": euros(0)})).await;
    add_drop_of(&shop, "free", "prd_free", json!({})).await;
    let free = json!({"drop_id": "drp_free", "quantity": 1, "payment_method": FREE_METHOD});
    shop.name("ord_free", shop.call("ada", "POST /v1/orders", free).await["id"].as_str().unwrap());
    for (order, is_paid) in [("ord_paid", true), ("ord_free", false)] {
        let page = ada.get(&format!("/orders/{order}")).await.text;
        assert!(page.contains("Order confirmed"), "{page}");
        for text in ["We have received your payment.", "<b>Paid</b>"] {
            assert_eq!(page.contains(text), is_paid, "{text} for {order} in\n{page}");
        }
    }
}

#[tokio::test]
async fn a_receipt_names_seller_tax_and_refund() {
    let mut terms = parcel_terms();
    terms["per_customer_limit"] = json!(2);
    terms["seller"] = json!("Mira's Atelier\nHafenstraße 1");
    terms["ends_at"] = json!("2027-01-31T18:00[Europe/Berlin]");
    let shop = shop_with_terms(terms).await;
    // In Berlin it is a day later than in UTC.
    shop.advance_to("2026-12-31T23:30:00Z");
    shop.sign_in("ada").await;
    shop.sign_in("mira").await;
    buy_parcel(&shop, "ada", "ord_1", 2).await;
    shop.call("mira", "POST /v1/orders/ord_1/refund", json!({"units": 1, "restock": false})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let page = ada.get("/orders/ord_1/receipt").await.text;
    for text in [
        "Atelier\nHafenstraße 1",
        "paid on 1 January 2027 (Europe/Berlin)",
        "€98<",
        "€102.90",
        "−€49",
        "(19%)",
        "€8.61",
    ] {
        assert!(page.contains(text), "{text} in\n{page}");
    }
}

#[tokio::test]
async fn orders_and_slips_have_the_names_of_the_day_of_purchase() {
    let shop = shop_with_parcels().await;
    buy_parcel(&shop, "ada", "ord_1", 1).await;
    shop.advance(1_000);
    shop.call("mira", "PATCH /v1/products/prd_live", json!({"name": "Renamed Lamp"})).await;
    shop.call("mira", "PATCH /v1/me", json!({"display_name": "Renamed Atelier"})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    for address in ["/orders", "/orders/ord_1"] {
        let page = ada.get(address).await.text;
        assert!(page.contains("Ceramic Moon Lamp") && !page.contains("Renamed Lamp"), "{page}");
    }
    let slips = Browser::signed_in(&shop, "mira").await.get("/studio/drops/drp_live/slips").await.text;
    assert!(slips.contains("Ceramic Moon Lamp") && slips.contains(">Mira<"), "{slips}");
}

#[tokio::test]
async fn the_card_field_tells_radar_who_pays_and_where_it_goes() {
    let shop = sample_shop().await;
    let ships_to = serde_json::json!([{"country": "DE", "postage": livedrop_test_shop::euros(490)}]);
    super::sample_shop::add_drop(&shop, "new", "Stoneware Vase", serde_json::json!({"ships_to": ships_to})).await;
    shop.reserve("ada", "ord_1", "drp_new", 1).await;
    let address =
        r#"{"name": "Ada \"<b>", "line1": "Hafenweg 1", "postal_code": "20457", "city": "Hamburg", "country": "DE"}"#;
    shop.call("ada", "PUT /v1/orders/ord_1/address", address.parse().unwrap()).await;
    let mut ada = Browser::with_settings(&shop, with_stripe("https://api.stripe.com")).sign_in("ada").await;
    let page = ada.get("/orders/ord_1").await.text;
    let params = page.split_once("data-params=\"").unwrap().1.split_once('"').unwrap().0;
    let params = params.replace("&#34;", "\"").replace("&#60;", "<").replace("&#62;", ">");
    let params: serde_json::Value = params.parse().unwrap();
    assert_eq!(params["payment_method_data"]["billing_details"]["email"], livedrop_test_shop::email("ada"));
    assert_eq!(params["shipping"]["name"], "Ada \"<b>");
    assert_eq!(params["shipping"]["address"]["postal_code"], "20457");
}

#[tokio::test]
async fn a_creator_cancels_an_unpaid_order_in_the_studio() {
    let shop = sample_shop().await;
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let cancelled = mira.submit_form("/studio/drops/drp_live?order=ord_1", "/studio/orders/ord_1/cancel", &[]).await;
    assert!(!mira.get(cancelled.location()).await.text.contains("/studio/orders/ord_1/cancel"));
    assert_eq!(shop.get("ada", "/v1/orders/ord_1").await["status"], "cancelled");
}
