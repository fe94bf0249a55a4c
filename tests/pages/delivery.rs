//! A real sale: the card field, addresses, parcels, receipts, and changes while a drop sells.

use http::{StatusCode, header};
use livedrop_domain::books::payments::FREE_METHOD;
use livedrop_in_process_shop::{Fault, Shop, euros};
use livedrop_pages::{CardPayments, Settings};
use serde_json::{Value, json};

use super::browser::{Browser, settings};
use super::sample_shop::{add_drop_of, sample_shop, shop_with_terms};

/// The terms of a drop that is sent to two countries.
fn parcel_terms() -> Value {
    let ships_to = json!([
        {"country": "AT", "postage": euros(990), "tax_percent": "19"},
        {"country": "DE", "postage": euros(490), "tax_percent": "19"},
    ]);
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
pub(super) fn with_stripe(stripe_url: &str) -> Settings {
    let card_payments = CardPayments::new("pk_test_1", stripe_url, |money| Some(money.amount));
    Settings { sandbox: false, card_payments: Some(card_payments), ..settings() }
}

#[tokio::test]
async fn buyers_see_postage_and_tax_before_they_buy() {
    let page = Browser::new(&shop_with_parcels().await).get("/drops/drp_live").await.text;
    let terms = "plus €4.90 shipping (Germany), more for other countries · ships by 14 December · includes 19% tax";
    assert!(page.contains(terms) && page.contains("Germany €4.90; Austria €9.90"), "{page}");
}

#[tokio::test]
async fn an_order_with_a_parcel_is_paid_after_its_address_was_given() {
    let shop = shop_with_parcels().await;
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let page = ada.get("/orders/ord_1").await.text;
    assert!(page.contains("Where should it go?") && page.contains("/orders/ord_1/pay"), "{page}");
    assert!(page.contains("<option value=\"AT\">Austria<") && !page.contains("France"), "{page}");
    assert!(!page.contains("http-equiv"), "a page that loads itself again would empty the form");

    let form = ["/orders/ord_1", "/orders/ord_1/address"];
    let typed = [("name", "Ada Lovelace"), ("line1", "Hauptstraße 5"), ("country", "DE")];
    let missing: [(&[(&str, &str)], &str); 2] =
        [(&[], "Postal code is required."), (&[("postal_code", "01067")], "City is required.")];
    for (more, advice) in missing {
        let refused = ada.submit_form(form[0], form[1], &[&typed[..], more].concat()).await;
        assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
        assert!(refused.text.contains(advice) && refused.text.contains("value=\"Hauptstraße 5\""), "{}", refused.text);
        assert!(refused.text.contains("<option value=\"DE\" selected>"), "{}", refused.text);

        // The button that closes a dialog takes the focus only when that opens.
        let in_dialogs = refused.text.matches("<dialog ").count();
        assert_eq!(refused.text.matches(" autofocus").count() - in_dialogs, 1, "{}", refused.text);
    }
    let all = [&typed[..], &[("postal_code", "01067"), ("city", " Dresden ")]].concat();
    assert_eq!(ada.submit_form(form[0], form[1], &all).await.location(), "/orders/ord_1");
    assert_eq!(shop.get("ada", "/v1/orders/ord_1/address").await, address());

    let page = ada.get("/orders/ord_1").await.text;
    for text in ["€4.90 (Germany)", "includes 19% tax", "14 December", "Pay €53.90", "01067 Dresden"] {
        assert!(page.contains(text), "{text} in\n{page}");
    }
}

#[tokio::test]
async fn the_page_of_an_order_has_the_card_field_and_its_policy() {
    let shop = sample_shop().await;
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    let double = "http://127.0.0.1:4242";
    for (stripe_url, script, sources) in [
        (
            "https://api.stripe.com",
            "https://js.stripe.com/dahlia/stripe.js",
            "script-src 'self' https://js.stripe.com https://*.js",
        ),
        (double, "http://127.0.0.1:4242/v3/", "frame-src 'self' http://127.0.0.1:4242;"),
    ] {
        let mut ada = Browser::with_settings(&shop, with_stripe(stripe_url)).sign_in("ada").await;
        let page = ada.get("/orders/ord_1").await;
        let field = "data-key=\"pk_test_1\" data-currency=\"eur\"";
        assert!(page.text.contains("data-amount=\"4900\""), "{}", page.text);
        assert!(page.text.contains(field) && page.text.contains(&format!("src=\"{script}\"")), "{}", page.text);
        assert!(page.text.contains("<noscript>\n<p class=\"notice\">Paying needs JavaScript"), "{}", page.text);
        let policy = page.header(header::CONTENT_SECURITY_POLICY);
        assert!(policy.contains(sources) && !policy.contains("unsafe"), "{policy}");
        let link = if stripe_url == double { "" } else { " https://link.com https://*.link.com" };
        assert!(policy.contains(&format!("connect-src 'self' {stripe_url}{link};")), "{policy}");
        for address in ["/", "/orders", "/drops/drp_live", "/orders/ord_1/receipt", "/nothing"] {
            let page = ada.get(address).await;
            assert!(!page.header(header::CONTENT_SECURITY_POLICY).contains("://"), "{address}");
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
    assert!(page.contains("reserved for another <time") && page.contains("http-equiv=\"refresh\""), "{page}");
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
    let editor = format!("{page}/edit");
    let shown = mira.get(&editor).await;
    let token = shown.hidden(&editor, "form_token");
    let version = shown.hidden(&editor, "version").replace("&#34;", "\"");
    let carried = [("form_token", token.as_str()), ("version", version.as_str()), ("zone", "Europe/Berlin")];
    let mut submit = async |fields: &[(&str, &str)]| mira.post(&editor, &[&carried, fields].concat()).await;
    for (fields, why) in [
        ([("limit", "1"), ("hold", "20")], "at least 2 while the drop sells."),
        ([("hold", "soon"), ("limit", "20")], "Enter a whole number from 1 to 1,440."),
    ] {
        let refused = submit(&fields).await;
        assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
        assert!(refused.text.contains(why) && refused.text.contains("\"20\""), "{why} in\n{}", refused.text);
    }
    let saved = submit(&[("limit", "4"), ("hold", "15"), ("ends", "2026-11-23T18:00")]).await;
    assert_eq!(saved.location(), format!("{page}?saved=1"));
    let drop = shop.get("", "/v1/drops/drp_live").await;
    let rules = json!([drop["ends_at"], drop["per_customer_limit"], drop["hold_seconds"]]);
    assert_eq!(rules, json!(["2026-11-23T17:00:00.000Z", 4, 900]));
}

#[tokio::test]
async fn the_list_of_orders_has_the_sum_of_all_units() {
    let shop = shop_with_terms(json!({"per_customer_limit": 2})).await;
    shop.buy("ada", "ord_1", "drp_live", 2).await;
    let page = Browser::signed_in(&shop, "ada").await.get("/orders").await.text;
    assert!(page.contains("2 × Ceramic Moon Lamp") && page.contains("<b>€98</b>"), "{page}");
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
    shop.call("mira", "POST /v1/orders/ord_1/refunds", json!({"units": 1, "restock": false})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let page = ada.get("/orders/ord_1/receipt").await.text;
    for text in [
        "Atelier\nHafenstraße 1",
        "paid on 1 January 2027 (Europe/Berlin)",
        "€98.00<",
        "€102.90",
        "−€49",
        "Amount after refunds",
        "€53.90",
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
    let slips =
        Browser::signed_in(&shop, "mira").await.get("/studio/shipping/slips?drop=drp_live&slips=page").await.text;
    assert!(slips.contains("Ceramic Moon Lamp") && slips.contains(">Mira<"), "{slips}");
}

#[tokio::test]
async fn the_card_field_tells_radar_who_pays_and_where_it_goes() {
    let shop = sample_shop().await;
    let ships_to = serde_json::json!([{"country": "DE", "postage": livedrop_in_process_shop::euros(490)}]);
    super::sample_shop::add_drop(&shop, "new", "Stoneware Vase", serde_json::json!({"ships_to": ships_to})).await;
    shop.reserve("ada", "ord_1", "drp_new", 1).await;
    let address =
        r#"{"name": "Ada \"<b>", "line1": "Hafenweg 1", "postal_code": "20457", "city": "Hamburg", "country": "DE"}"#;
    shop.call("ada", "PUT /v1/orders/ord_1/address", address.parse().unwrap()).await;
    let mut ada = Browser::with_settings(&shop, with_stripe("https://api.stripe.com")).sign_in("ada").await;
    let page = ada.get("/orders/ord_1").await.text;
    // The script sends these, which the browser test of a sale checks.
    let email = format!("data-email=\"{}\"", livedrop_in_process_shop::email("ada"));
    for part in [email.as_str(), "value=\"Ada &#34;&#60;b&#62;\"", "value=\"20457\""] {
        assert!(page.contains(part), "{part} in {page}");
    }
}
