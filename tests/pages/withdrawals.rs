//! The withdrawal function, as the buyer, a stranger and the creator meet it.

use axum::body::{Body, to_bytes};
use http::{Request, StatusCode, header};
use livedrop_domain::OrderId;
use livedrop_in_process_shop::{Shop, email, euros, text_at};
use serde_json::{Value, json};
use tower::ServiceExt;

use super::browser::Browser;
use super::sample_shop::shop_with_terms;

/// The buyer has paid `ord_1`, which is to be shipped.
async fn shop_with_order(buyer: &str) -> Shop {
    let shop = shop_with_terms(json!({"ships_to": [{"country": "DE", "postage": euros(490)}]})).await;
    shop.reserve(buyer, "ord_1", "drp_live", 1).await;
    let address =
        json!({"name": "Ada", "line1": "Hauptstraße 5", "postal_code": "01067", "city": "Dresden", "country": "DE"});
    shop.call(buyer, "PUT /v1/orders/ord_1/address", address).await;
    shop.pay(buyer, "ord_1").await;
    shop
}

/// Sends a notice, and returns the response.
async fn withdraw(shop: &Shop, name: &str, order: &str) -> String {
    let notice = json!({"name": name, "order_id": order, "email": "other@example.org"});
    shop.with_names(&shop.call("", "POST /v1/withdrawal_notices", notice).await.to_string())
}

/// The texts of the mails to an address that contain `words`, newest first.
async fn mails(shop: &Shop, to: &str, words: &str) -> Vec<String> {
    let mails = shop.send_mails().await;
    let texts = mails.iter().filter(|mail| mail["to"] == to).map(|mail| shop.with_names(&text_at(mail, "text")));
    texts.filter(|text| text.contains(words)).collect()
}

#[tokio::test]
async fn a_buyer_withdraws_without_signing_in_and_the_creator_sees_the_flag_everywhere() {
    let shop = shop_with_order("ada").await;
    let link = "<a href=\"/withdrawal?order=ord_1\">Withdraw from contract here</a>";
    let mut ada = Browser::signed_in(&shop, "ada").await;
    assert!(ada.get("/orders/ord_1").await.text.contains(link));
    let mut visitor = Browser::new(&shop);
    assert!(visitor.get("/").await.text.contains("<a href=\"/withdrawal\">Withdraw from contract here</a>"));
    assert!(visitor.get("/withdrawal").await.text.contains(">Confirm withdrawal</button>"));

    let typed = [("name", "Ada Lovelace"), ("order_id", "ord_1"), ("email", "other@example.org")];
    for _ in 0..2 {
        let sent = visitor.submit_form("/withdrawal", "/withdrawal", &typed).await.text;
        assert!(sent.contains("Ada Lovelace") && sent.contains("23 November 2026, 13:18:00 UTC"), "{sent}");
    }
    let [acknowledgement] = &mails(&shop, &email("ada"), "I hereby withdraw").await[..] else { panic!("one mail") };
    let reference = livedrop_proto::rest::order_reference::order_reference(&shop.with_ids("ord_1"));
    for text in [&reference, "Ceramic Moon Lamp", "Ada Lovelace", "other@example.org", "23 November 2026, 13:18:00"] {
        assert!(acknowledgement.contains(text), "{text} in\n{acknowledgement}");
    }
    assert_eq!(mails(&shop, &email("mira"), "/studio/orders/ord_1").await.len(), 1);
    assert!(mails(&shop, "other@example.org", "").await.is_empty(), "the typed address gets nothing");

    let order = shop.get("mira", "/v1/orders/ord_1").await;
    assert_eq!((&order["status"], &order["withdrawn_at"]), (&json!("confirmed"), &json!("2026-11-23T13:18:00.000Z")));
    assert!(ada.get("/orders/ord_1").await.text.contains("Withdrawal received on 23 November 2026."));
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for (path, flag) in [
        ("drops/drp_live", "Withdrawn"),
        ("orders/ord_1", "The customer withdrew"),
        ("shipping", "1 order is on hold"),
        ("shipping/ship?all=on", "None of these orders"),
        ("shipping/ship?order=ord_1", "they are on hold"),
        ("shipping/slips?drop=drp_live&slips=page", "Nothing to ship"),
    ] {
        let page = mira.get(&format!("/studio/{path}")).await.text;
        assert!(page.contains(flag), "{path}: {page}");
    }
    for table in ["/v1/drops/drp_live/orders.csv", "/v1/me/sales.csv?drop_id=drp_live"] {
        let request = Request::get(shop.with_ids(table));
        let request = request.header(header::AUTHORIZATION, format!("Bearer {}", shop.token("mira")));
        let response = shop.router(0).oneshot(request.body(Body::empty()).unwrap()).await.unwrap();
        let csv = String::from_utf8(to_bytes(response.into_body(), usize::MAX).await.unwrap().into()).unwrap();
        let column = |line: &str| line.rsplit(',').map(|cell| cell.trim_matches('"').to_owned()).collect::<Vec<_>>();
        let [header, row] = &csv.lines().map(column).collect::<Vec<_>>()[..] else { panic!("one row in {csv}") };
        let index = header.iter().position(|name| name == "withdrawn_at").expect("there is a column");
        assert_eq!(row[index], "2026-11-23T13:18:00.000Z", "{csv}");
    }
}

#[tokio::test]
async fn a_withdrawn_order_does_not_look_as_if_it_were_coming() {
    let shop = shop_with_order("ada").await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let before = ada.get("/orders/ord_1").await.text;
    withdraw(&shop, "Ada", "ord_1").await;

    let after = ada.get("/orders/ord_1").await.text;
    for words in ["Order confirmed", "Thank you!", "Not shipped yet"] {
        assert!(before.contains(words) && !after.contains(words), "{words} in\n{after}");
    }
    assert!(ada.get("/orders").await.text.contains(">Withdrawn<"));
}

#[tokio::test]
async fn responses_do_not_reveal_whether_an_order_exists() {
    let shop = shop_with_order("ada").await;
    shop.name("ord_none", &OrderId::from_u128(1 << 80).to_string());
    let existing = withdraw(&shop, "Ada", "ord_1").await;
    assert_eq!(withdraw(&shop, "Ada", "ord_none").await.replace("ord_none", "ord_1"), existing);

    let typed = [("name", "Ada"), ("order_id", "1042"), ("email", "ada@example.org")];
    let refused = Browser::new(&shop).submit_form("/withdrawal", "/withdrawal", &typed).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(refused.text.contains("Enter the order number from") && refused.text.contains("value=\"1042\""));
}

/// An order number with other characters at these places, counted from its end.
fn mistyped(number: &str, places: &[usize]) -> String {
    let mut letters = number.as_bytes().to_vec();
    for place in places {
        let letter = &mut letters[number.len() - 1 - place];
        *letter = if *letter == b'2' { b'3' } else { b'2' };
    }
    String::from_utf8(letters).unwrap()
}

#[tokio::test]
async fn a_typing_error_is_corrected_for_the_buyers_address_and_no_response_shows_it() {
    let shop = shop_with_order("ada").await;
    let id = shop.with_ids("ord_1");
    let reference = livedrop_proto::rest::order_reference::order_reference(&id);
    let send = async |number: &str, name: &str| {
        let notice = json!({"name": "Ada", "order_id": number, "email": email(name)});
        let response = shop.call("", "POST /v1/withdrawal_notices", notice).await;
        assert_eq!(response["order_id"], number);
        shop.get("ada", "/v1/orders/ord_1").await.get("withdrawn_at").is_some()
    };
    for number in [mistyped(&reference, &[0]), mistyped(&reference, &[7, 8]), mistyped(&id, &[1, 20])] {
        assert!(!send(&number, "ben").await, "{number} with the address of somebody else");
        assert!(send(&number, "ada").await, "{number}");
        shop.call("ada", "DELETE /v1/orders/ord_1/withdrawal_notice", Value::Null).await;
    }
    for _ in 0..7 {
        assert!(!send(&mistyped(&reference, &[0, 1, 2]), "ada").await);
    }
    assert_eq!(mails(&shop, &email("ada"), "No seller has been notified").await.len(), 5, "the limit of a day");
    assert!(mails(&shop, &email("ben"), "").await.is_empty(), "he has no orders");
}

#[tokio::test]
async fn the_buyer_takes_back_a_notice_of_a_stranger_until_the_refund() {
    let shop = shop_with_order("ada").await;
    withdraw(&shop, "Mallory", "ord_1").await;
    let url = "/orders/ord_1/withdrawal";
    assert_eq!(mails(&shop, &email("ada"), "?part=withdrawal").await.len(), 1);
    for other in ["ben", "mira"] {
        assert_eq!(Browser::signed_in(&shop, other).await.get(url).await.status, StatusCode::NOT_FOUND);
        assert_eq!(shop.try_call(other, "DELETE /v1/orders/ord_1/withdrawal_notice", Value::Null).await.0, 404);
    }
    let mut ada = Browser::signed_in(&shop, "ada").await;
    assert!(ada.get(url).await.text.contains("Mallory"));
    assert!(ada.get("/settings/data").await.text.contains("Mallory"), "it is part of the buyer's data");
    assert_eq!(ada.submit_form(url, url, &[]).await.location(), url);
    assert!(ada.get(url).await.text.contains("This order has no withdrawal notice."));
    assert_eq!(shop.get("mira", "/v1/orders/ord_1").await.get("withdrawn_at"), None);
    assert_eq!(mails(&shop, &email("mira"), "took back the withdrawal").await.len(), 1);

    withdraw(&shop, "Ada", "ord_1").await;
    shop.call("mira", "POST /v1/orders/ord_1/refunds", json!({})).await;
    assert!(!ada.get(url).await.text.contains("Take back the withdrawal"));
    assert_eq!(shop.try_call("ada", "DELETE /v1/orders/ord_1/withdrawal_notice", Value::Null).await.0, 409);
}

#[tokio::test]
async fn the_wording_and_the_acknowledgement_are_in_the_language_of_the_buyer() {
    let shop = shop_with_order("greta").await;
    let mut greta = Browser::signed_in(&shop, "greta").await;
    let form = greta.get("/withdrawal?order=ord_1").await.text;
    assert!(form.contains(">Vertrag widerrufen</a>") && form.contains(">Widerruf bestätigen</button>"), "{form}");
    assert!(form.contains("value=\"ord_1\"") && form.contains(&format!("value=\"{}\"", email("greta"))), "{form}");
    shop.call("greta", "PUT /v1/me/channels", json!({"mail": [], "push": []})).await;
    withdraw(&shop, "Greta", "ord_1").await;
    assert_eq!(mails(&shop, &email("greta"), "Hiermit widerrufe ich").await.len(), 1, "it cannot be switched off");
}

#[tokio::test]
async fn only_the_buyer_is_not_asked_to_check_the_order_number() {
    let shop = shop_with_order("ada").await;
    let typed = [("name", "Ada"), ("order_id", "ord_1"), ("email", "other@example.org")];
    for (name, is_asked) in [("ada", false), ("mira", true)] {
        let sent = Browser::signed_in(&shop, name).await.submit_form("/withdrawal", "/withdrawal", &typed).await.text;
        assert!(sent.contains("the first notice counts"), "{sent}");
        assert_eq!(sent.contains("whether it exists"), is_asked, "{sent}");
    }
}
