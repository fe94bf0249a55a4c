//! The lists of customers and followers, and a follower's consent to show their email address.

use http::Request;
use livedrop_in_process_shop::{Options, Purpose, Shop, email, euros, text_at};
use serde_json::{Value, json};

use super::browser::Browser;
use super::guests::{press, stranger};
use super::overview::{assert_has, buy_with_shipping};

const FOLLOW: &str = "/creators/usr_mira/follow";

/// Mira ships a lamp for 49.00 and 4.90, and Ada and Ben have confirmed their addresses.
async fn new_shop(options: Options) -> Shop {
    let shop = Shop::new(options);
    shop.add_account("mira", "creator").await;
    for buyer in ["ada", "ben"] {
        shop.add_account(buyer, "buyer").await;
        shop.verify_email(buyer).await;
    }
    shop.add_product("mira", "prd_lamp", json!({"name": "Moon Lamp", "price": euros(4_900)})).await;
    let ships_to = json!([{"country": "DE", "postage": euros(490)}]);
    let drop = json!({"product_id": "prd_lamp", "stock": 9, "per_customer_limit": 0, "ships_to": ships_to});
    shop.add_drop("mira", "drp_lamp", drop).await;
    shop
}

async fn shared_addresses(shop: &Shop, caller: &str) -> Vec<String> {
    let list = shop.get(caller, "/v1/me/followers/details").await;
    list["items"].as_array().unwrap().iter().filter_map(|it| it["email"].as_str().map(str::to_owned)).collect()
}

async fn download(shop: &Shop, path: &str) -> String {
    let request = Request::get(path).header("authorization", format!("Bearer {}", shop.token("mira")));
    let response = tower::ServiceExt::oneshot(shop.router(0), request.body(axum::body::Body::empty()).unwrap());
    let body = axum::body::to_bytes(response.await.unwrap().into_body(), usize::MAX).await.unwrap();
    String::from_utf8(body.to_vec()).unwrap()
}

#[tokio::test]
async fn an_address_is_shown_only_while_its_owner_shares_it() {
    let shop = new_shop(Options::default()).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    ada.submit_form(FOLLOW, FOLLOW, &[("share_email", "on")]).await;
    Browser::signed_in(&shop, "ben").await.submit_form(FOLLOW, FOLLOW, &[]).await;
    let page = Browser::signed_in(&shop, "mira").await.get("/studio/followers").await.text;
    for shown in [page, download(&shop, "/v1/me/followers.csv").await] {
        assert_has(&shown, &[&email("ada"), "Ben"]);
        assert!(!shown.contains(&email("ben")), "{shown}");
    }
    assert_eq!(shop.get("mira", "/v1/me/followers/usr_ben").await["name"], "Ben");
    assert!(!shop.get("mira", "/v1/creators/usr_mira/followers").await.to_string().contains(&email("ada")));
    assert_eq!(shop.get("ada", "/v1/me/email_shares").await["items"].as_array().map(Vec::len), Some(1));

    let key = shop.call("mira", "POST /v1/me/api_keys", json!({"name": "Reports", "rights": ["read"]})).await;
    assert_eq!(shared_addresses(&shop, &text_at(&key, "key")).await, [""; 0]);

    ada.submit_form("/following", "/creators/usr_mira/stop-sharing", &[]).await;
    assert_eq!(shared_addresses(&shop, "mira").await, [""; 0]);
    assert_eq!(shop.get("mira", "/v1/me/followers/usr_ada").await["name"], "Ada", "she still follows");
    shop.call("ada", "DELETE /v1/me/following/usr_mira", Value::Null).await;
    assert_eq!(shop.try_call("mira", "GET /v1/me/followers/usr_ada", Value::Null).await.0, 404);
}

#[tokio::test]
async fn a_guest_shares_an_address_by_confirming_it() {
    let shop = new_shop(Options::default()).await;
    press(&mut stranger(&shop), FOLLOW, &[("email", &email("kim")), ("share_email", "on")]).await;
    assert_eq!(shared_addresses(&shop, "mira").await, [""; 0]);
    let mails = shop.send_mails().await;
    let mail = mails.iter().find(|mail| mail["to"] == email("kim")).unwrap();
    assert_has(&text_at(mail, "text"), &["see your email address and send you news directly: Mira."]);
    let token = shop.link(Purpose::VerifyEmail, "kim");
    shop.call("", &format!("PUT /v1/email_verifications/{token}"), Value::Null).await;
    assert_eq!(shared_addresses(&shop, "mira").await, [email("kim")]);
    let page = Browser::signed_in(&shop, "mira").await.get("/studio/followers").await.text;
    assert!(page.contains("No name given") && !page.contains("Guest"), "{page}");
}

#[tokio::test]
async fn a_consent_does_not_pass_to_the_owner_of_an_unconfirmed_address() {
    let shop = new_shop(Options::default()).await;
    shop.add_account("cleo", "buyer").await;
    shop.call("cleo", "PUT /v1/me/email_shares/usr_mira", Value::Null).await;
    shop.sign_in_by_code("cleo").await;
    assert_eq!(shared_addresses(&shop, "mira").await, [""; 0]);
}

#[tokio::test]
async fn customers_have_their_names_and_what_they_paid_after_refunds() {
    let shop = new_shop(Options::default()).await;
    shop.add_guest("gus").await;
    shop.call("ada", "PATCH /v1/me", json!({"display_name": "=1+1 <b>"})).await;
    for (buyer, order) in [("ada", "ord_1"), ("ben", "ord_2"), ("gus", "ord_3"), ("ada", "ord_4")] {
        shop.advance(1);
        buy_with_shipping(&shop, buyer, order, "drp_lamp").await;
    }
    shop.call("mira", "POST /v1/orders/ord_2/refunds", json!({})).await;
    shop.finish_payments().await;

    let mut customers = Vec::new();
    let mut page = shop.get("mira", "/v1/me/customers?limit=2").await;
    customers.append(page["items"].as_array_mut().unwrap());
    page = shop.get("mira", &format!("/v1/me/customers?cursor={}", text_at(&page, "next_cursor"))).await;
    customers.append(page["items"].as_array_mut().unwrap());
    let summary = |it: &Value| json!([it["name"], it["email"], it["orders"], it["totals"][0]["amount"]["amount"]]);
    let expected = [
        json!(["Kim", email("gus"), 1, 5_390]),
        json!(["Ben", null, 0, 0]),
        json!(["=1+1 <b>", email("ada"), 2, 10_780]),
    ];
    assert_eq!(customers.iter().map(summary).collect::<Vec<_>>(), expected);
    assert_has(&download(&shop, "/v1/me/customers.csv").await, &["\"'=1+1 <b>\"", ",false,2,0,107.80,EUR,false,"]);

    shop.call("ada", "DELETE /v1/me", Value::Null).await;
    let page = Browser::signed_in(&shop, "mira").await.get("/studio/customers").await.text;
    assert_has(&page, &["Closed account", "€107.80", ">Kim</bdi>", "Fully refunded: 1"]);
    assert!(!page.contains(&email("ada")), "{page}");
}
