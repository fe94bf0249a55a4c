//! Orders to the same address in the studio.

use livedrop_in_process_shop::euros;
use serde_json::json;

use super::browser::Browser;
use super::sample_shop::shop_with_terms;

const PAGE: &str = "/studio/drops/drp_live/shared-addresses";

#[tokio::test]
async fn a_creator_refunds_one_of_two_orders_to_an_address_after_seeing_the_amount() {
    let shop = shop_with_terms(json!({"ships_to": [{"country": "US", "postage": euros(490)}]})).await;
    for (buyer, line1) in [("ada", "5 Main St."), ("ben", "5 Main Street Apt 2"), ("greta", "7 Main St.")] {
        let order = format!("ord_{buyer}");
        shop.reserve(buyer, &order, "drp_live", 1).await;
        let address =
            json!({"name": buyer, "line1": line1, "postal_code": "10001", "city": "New York", "country": "US"});
        shop.call(buyer, &format!("PUT /v1/orders/{order}/address"), address).await;
        shop.pay(buyer, &order).await;
    }
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert!(mira.get("/studio/shipping").await.text.contains("href=\"/studio/shipping/shared-addresses\""));
    assert!(mira.get("/studio/shipping/shared-addresses").await.text.contains("2 orders from 2 accounts"));
    let page = mira.get(PAGE).await;
    assert!(page.text.contains("2 orders from 2 accounts") && !page.text.contains("7 Main"), "{}", page.text);
    let token = page.hidden(PAGE, "form_token");
    let none = mira.post(PAGE, &[("form_token", &token)]).await.text;
    assert!(none.contains("The selection must include at least one order."), "{none}");

    let review = mira.post(PAGE, &[("form_token", &token), ("order", "ord_ben")]).await;
    let order = shop.get("ben", "/v1/orders/ord_ben").await;
    assert_eq!(
        (&order["status"], review.hidden(PAGE, "amount")),
        (&json!("confirmed"), order["amount"]["amount"].to_string())
    );
    let form = review.form(PAGE);
    let mut fields: Vec<_> = form.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    assert!(review.text.contains("name=\"restock\" value=\"on\">"), "{}", review.text);
    fields.push(("restock", "on"));
    let done = mira.post(PAGE, &fields).await.text;
    assert!(done.contains("have been started") && done.contains("No shared addresses found"), "{done}");
    assert!(mira.post(PAGE, &fields).await.text.contains("Skipped orders"));
    shop.finish_payments().await;
    assert_eq!(shop.get("ben", "/v1/orders/ord_ben").await["status"], json!("refunded"));
    assert_eq!(shop.get("", "/v1/drops/drp_live").await["items"][0]["available"], json!(35));
}

#[tokio::test]
async fn today_names_an_address_once_its_orders_exceed_the_limit() {
    let ships_to = json!([{"country": "US", "postage": euros(490)}]);
    let shop = shop_with_terms(json!({"ships_to": ships_to, "per_customer_limit": 2})).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    for (buyer, line1) in [("ada", "5 Main St."), ("ben", "5 Mian Street"), ("greta", "5 Main Stret")] {
        assert!(!mira.get("/studio").await.text.contains("go to one address"));
        let order = format!("ord_{buyer}");
        shop.reserve(buyer, &order, "drp_live", 1).await;
        let address =
            json!({"name": buyer, "line1": line1, "postal_code": "10001", "city": "New York", "country": "US"});
        shop.call(buyer, &format!("PUT /v1/orders/{order}/address"), address).await;
        shop.pay(buyer, &order).await;
    }

    let today = mira.get("/studio").await.text;
    assert!(today.contains("3 orders go to one address"), "{today}");
    assert!(mira.get("/studio/shipping/shared-addresses").await.text.contains("Over your limit"));
}
