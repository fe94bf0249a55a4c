//! A real sale: the card field, addresses, parcels, receipts, and changes while a drop sells.

use http::{StatusCode, header};
use livedrop_pages::{CardPayments, Settings};
use livedrop_proto::rest::delivery::Destination;
use livedrop_proto::rest::orders::{OrderStatus, Payment, PaymentStatus};

use super::browser::{Browser, settings};
use super::fake_api::{FakeApi, NOW, address, euros, order, parcel_order};

/// A shop with a drop that is sent to two countries.
fn shop_with_parcels() -> FakeApi {
    let api = FakeApi::new();
    let to =
        |country: &str, postage| Destination { country: country.into(), postage: euros(postage), tax_percent: None };
    for drop in api.drops.lock().unwrap().iter_mut().filter(|drop| drop.id == "drp_live") {
        drop.ships_to = vec![to("AT", 990), to("DE", 490)];
        drop.ships_by = Some("2026-12-14".into());
        drop.tax_percent = Some("19".into());
    }
    api
}

/// A shop that charges real cards.
fn with_stripe(stripe_url: &str) -> Settings {
    let card_payments = CardPayments::new("pk_test_1", stripe_url, |money| Some(money.amount));
    Settings { sandbox: false, card_payments: Some(card_payments), ..settings() }
}

#[tokio::test]
async fn buyers_see_postage_and_tax_before_they_buy() {
    let page = Browser::new(&shop_with_parcels()).get("/drops/drp_live").await.text;
    let terms = "plus €4.90 postage (Germany), more for other countries · ships by 14 December · includes 19% tax";
    assert!(page.contains(terms) && page.contains("Germany €4.90; Austria €9.90"), "{page}");
}

#[tokio::test]
async fn an_order_with_a_parcel_is_paid_after_its_address_was_given() {
    let api = shop_with_parcels();
    *api.order.lock().unwrap() = Some(parcel_order(OrderStatus::Reserved, None));
    let mut ada = Browser::signed_in(&api, "ada").await;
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
    assert_eq!(api.address.lock().unwrap().as_ref(), Some(&address()));

    let page = ada.get("/orders/ord_1").await.text;
    for text in ["€4.90 (Germany)", "€53.90, includes 19% tax", "Ships by 14 December.", "Pay €53.90", "01067 Dresden"]
    {
        assert!(page.contains(text), "{text} in\n{page}");
    }
}

#[tokio::test]
async fn the_page_of_an_order_has_the_card_field_and_its_policy() {
    let api = FakeApi::new();
    *api.order.lock().unwrap() = Some(order(OrderStatus::Reserved));
    let usual = Browser::new(&api).get("/").await.header(header::CONTENT_SECURITY_POLICY).to_owned();
    let double = "http://127.0.0.1:4242";
    for (stripe_url, script, sources) in [
        ("https://api.stripe.com", "https://js.stripe.com/v3/", "script-src 'self' https://js.stripe.com https://*.js"),
        (double, "http://127.0.0.1:4242/v3/", "frame-src 'self' http://127.0.0.1:4242;"),
    ] {
        let mut ada = Browser::with_settings(&api, with_stripe(stripe_url)).sign_in("ada").await;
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
    let api = FakeApi::new();
    let mut paying = order(OrderStatus::Paying);
    paying.payment = Some(Payment {
        status: PaymentStatus::RequiresAction,
        method: "ctoken_1".into(),
        declined: None,
        redirect_url: None,
        refunded: euros(0),
        refunds: Vec::new(),
        dispute: None,
        client_secret: Some("pi_1_secret_2".into()),
    });
    *api.order.lock().unwrap() = Some(paying);
    let mut ada = Browser::with_settings(&api, with_stripe("https://api.stripe.com")).sign_in("ada").await;
    let page = ada.get("/orders/ord_1").await.text;
    assert!(page.contains("data-client-secret=\"pi_1_secret_2\" data-key=\"pk_test_1\""), "{page}");
    assert!(page.contains("held for another <time") && page.contains("http-equiv=\"refresh\""), "{page}");
}

#[tokio::test]
async fn a_creator_sends_a_parcel_and_its_buyer_follows_it() {
    let api = shop_with_parcels();
    *api.order.lock().unwrap() = Some(parcel_order(OrderStatus::Confirmed, Some("DE")));
    *api.address.lock().unwrap() = Some(address());
    let mut mira = Browser::signed_in(&api, "mira").await;
    let slips = mira.get("/studio/drops/drp_live/slips").await.text;
    for text in ["<bdi>Ada Lovelace</bdi>", "01067 Dresden", "GERMANY", "ord_1", "Ceramic Moon Lamp"] {
        assert!(slips.contains(text), "{text} in\n{slips}");
    }
    let form = ["/studio/drops/drp_live/parcels", "/studio/orders/ord_1/ship"];
    let warnings = mira.get(form[0]).await.text.matches("a correction is added as another parcel").count();
    assert_eq!(warnings, 2, "for a table, and for a single parcel");
    let refused = mira.submit_form(form[0], form[1], &[("carrier", "DHL"), ("link", "ftp://dhl.example")]).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(refused.text.contains("The tracking link must be an address.") && refused.text.contains("value=\"DHL\""));
    // Such a drop must not lead to the endless stream of its events.
    let elsewhere = [("drop", "drp_live/events?"), ("link", "ftp://dhl.example")];
    assert_eq!(mira.submit_form(form[0], form[1], &elsewhere).await.status, StatusCode::NOT_FOUND);
    let sent = [("carrier", "DHL"), ("number", " 0034 "), ("link", "https://dhl.example/0034")];
    assert_eq!(mira.submit_form(form[0], form[1], &sent).await.location(), form[0]);
    assert!(mira.get(form[0]).await.text.contains("Nothing to send."));
    // A page looks at a part of the orders, and the older ones may have parcels.
    api.replacements.lock().unwrap().push(("\"next_cursor\":null", "\"next_cursor\":\"older\""));
    let page = mira.get(form[0]).await.text;
    assert!(!page.contains("Nothing to send.") && page.contains("?cursor=older\">Older</a>"), "{page}");
    let slips = mira.get("/studio/drops/drp_live/slips").await.text;
    assert!(slips.contains("Older slips") && !slips.contains("Choose Print"), "{slips}");
    api.replacements.lock().unwrap().clear();

    api.order.lock().unwrap().as_mut().unwrap().shipping.as_mut().unwrap().shipped_at = Some(NOW.into());
    let mut ada = Browser::signed_in(&api, "ada").await;
    let page = ada.get("/orders/ord_1").await.text;
    assert!(page.contains("<a href=\"https://dhl.example/0034\">Track it</a>") && page.contains("0034"), "{page}");
    assert!(!page.contains("Change the address"), "{page}");
}

#[tokio::test]
async fn a_table_of_parcels_is_exported_and_imported() {
    let api = shop_with_parcels();
    let mut mira = Browser::signed_in(&api, "mira").await;
    let file = mira.get("/studio/drops/drp_live/parcels.csv").await;
    assert_eq!(file.text, "order_id\tcarrier\r\nord_1\t\r\n");
    assert_eq!(file.header(header::CONTENT_DISPOSITION), "attachment; filename=\"drp_live-parcels.csv\"");
    let table = "order_id,carrier\r\nord_1,DHL\r\nord_9,DHL\r\n";
    let address = "/studio/drops/drp_live/parcels";
    let done = mira.submit_form(address, address, &[("table", table)]).await.text;
    assert_eq!(api.count_requests(&format!("POST /v1/drops/drp_live/shipments {table}")), 1);
    for text in ["12 recorded.", "3 have no carrier yet.", "line 3", "there is no such order to send", "ord_9,DHL"] {
        assert!(done.contains(text), "{text} in\n{done}");
    }
}

#[tokio::test]
async fn a_drop_is_changed_while_it_sells() {
    let api = shop_with_parcels();
    api.drops.lock().unwrap()[0].time_zone = Some("Europe/Berlin".into());
    let mut mira = Browser::signed_in(&api, "mira").await;
    let page = "/studio/drops/drp_live";
    type Fields = &'static [(&'static str, &'static str)];
    let refusals: [(&str, Fields, &str); 5] = [
        ("rules", &[("limit", "1"), ("hold", "20")], "The limit per person can only be raised."),
        ("rules", &[("hold", "soon"), ("limit", "20")], "`soon` is not a whole number"),
        ("rules", &[], "Fill in what should change."),
        ("withdraw", &[("quantity", "20")], "As the test has it."),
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
        assert_eq!(api.count_requests(sent), 1, "{sent}");
    }
}

#[tokio::test]
async fn some_units_of_an_order_are_refunded() {
    let api = FakeApi::new();
    let mut paid = order(OrderStatus::Confirmed);
    (paid.quantity, paid.amount) = (3, euros(14_700));
    *api.order.lock().unwrap() = Some(paid);
    let mut mira = Browser::signed_in(&api, "mira").await;
    for units in ["1", "3"] {
        mira.submit_form("/studio/drops/drp_live", "/studio/orders/ord_1/refund", &[("units", units)]).await;
    }
    for sent in [r#"{"restock":false,"units":1}"#, r#"{"amount":14700,"restock":false}"#] {
        assert_eq!(api.count_requests(&format!("POST /v1/orders/ord_1/refund {sent}")), 1, "{sent}");
    }
}

#[tokio::test]
async fn the_list_of_orders_has_the_sum_of_all_units() {
    let api = FakeApi::new();
    let mut two = order(OrderStatus::Confirmed);
    (two.quantity, two.amount) = (2, euros(9_800));
    *api.order.lock().unwrap() = Some(two);
    let page = Browser::signed_in(&api, "ada").await.get("/orders").await.text;
    assert!(page.contains("2 × <b dir=\"auto\">Ceramic Moon Lamp</b><small>€98 · "), "{page}");
}

#[tokio::test]
async fn who_pays_nothing_reads_of_no_payment() {
    let api = FakeApi::new();
    let mut ada = Browser::signed_in(&api, "ada").await;
    for (amount, is_paid) in [(4_900, true), (0, false)] {
        let mut confirmed = order(OrderStatus::Confirmed);
        confirmed.amount = euros(amount);
        *api.order.lock().unwrap() = Some(confirmed);
        let page = ada.get("/orders/ord_1").await.text;
        for text in ["We have received your payment.", "<b>Paid</b>"] {
            assert_eq!(page.contains(text), is_paid, "{text} for {amount} in\n{page}");
        }
    }
}

#[tokio::test]
async fn a_receipt_names_seller_tax_and_refund() {
    let api = FakeApi::new();
    let mut ada = Browser::signed_in(&api, "ada").await;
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
    let api = shop_with_parcels();
    *api.order.lock().unwrap() = Some(parcel_order(OrderStatus::Confirmed, Some("DE")));
    *api.address.lock().unwrap() = Some(address());
    api.replacements.lock().unwrap().extend([
        ("\"product\":\"Ceramic Moon Lamp\"", "\"product\":\"Former Lamp\""),
        ("\"seller\":\"Mira\"", "\"seller\":\"Former Atelier\""),
    ]);
    let mut ada = Browser::signed_in(&api, "ada").await;
    for address in ["/orders", "/orders/ord_1"] {
        let page = ada.get(address).await.text;
        assert!(page.contains("Former Lamp") && !page.contains("Ceramic Moon Lamp"), "{page}");
    }
    let slips = Browser::signed_in(&api, "mira").await.get("/studio/drops/drp_live/slips").await.text;
    assert!(slips.contains("Former Lamp") && slips.contains("Former Atelier"), "{slips}");
}
