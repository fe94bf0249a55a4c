//! Tests of destinations with states, of exclusions, and of tax that is added to prices.

use serde_json::{Value, json};

use crate::fixture::{Shop, TestResponse, euros};

fn rates() -> Value {
    json!([
        {"country": "US", "region": "Calif.", "postage": euros(800), "tax_percent": "7.25"},
        {"country": "US", "region": "Hawaii", "not_shipped": true},
        {"country": "US", "postage": euros(800)},
        {"country": "CA", "region": "ON", "postage": euros(1_500)},
        {"country": "RU", "not_shipped": true},
    ])
}

async fn nursery() -> Shop {
    Shop::new().await.with_drop(json!({"stock": 9, "ships_to": rates(), "tax_added": true})).await
}

fn address(state: &str, postal_code: &str) -> Value {
    json!({"name": "Eve", "line1": "1 Elm St", "city": "Salem", "region": state, "postal_code": postal_code, "country": "US"})
}

async fn read(shop: &Shop, path: &str) -> Value {
    shop.node.get(path).token(&shop.creator).send().await.expect(200).json()
}

async fn schedule(shop: &Shop, mut terms: Value) -> TestResponse {
    terms["product_id"] = shop.node.product(&shop.creator).await.json()["id"].clone();
    terms["stock"] = json!(9);
    shop.node.post("/v1/drops", terms).token(&shop.creator).send().await
}

#[tokio::test]
async fn a_response_has_every_row_as_a_request_takes_it() {
    let shop = nursery().await;
    let drop = read(&shop, &format!("/v1/drops/{}", shop.drop)).await;
    let california = json!({"country": "US", "region": "CA", "postage": euros(800), "tax_percent": "7.25"});
    assert_eq!(drop["ships_to"][3], california);
    assert_eq!(drop["destinations"], drop["ships_to"]);

    let copy = schedule(&shop, json!({"ships_to": drop["ships_to"], "tax_added": true})).await;
    let copy = copy.expect(201).json();
    assert_eq!(copy["ships_to"], drop["ships_to"]);

    let added = schedule(&shop, json!({"tax_percent": "5", "tax_added": true})).await.expect(201).json();
    assert_eq!(json!([added["tax_percent"], added["added_tax_percent"]]), json!([null, "5"]));
}

#[tokio::test]
async fn rows_that_cannot_apply_are_refused() {
    let shop = Shop::new().await;
    let state = |region: &str| json!({"country": "US", "region": region, "postage": euros(800)});
    for (ships_to, pointer) in [
        (json!([state("CA"), state("california")]), "/ships_to/1/region"),
        (json!([state("Califronia")]), "/ships_to/0/region"),
        (json!([state("Puerto Rico")]), "/ships_to/0/region"),
        (json!([{"country": "ZZ", "region": "CA", "postage": euros(800)}]), "/ships_to/0/region"),
        (json!([{"country": "US"}]), "/ships_to/0/postage"),
        (json!([{"country": "US", "not_shipped": true}]), "/ships_to"),
    ] {
        schedule(&shop, json!({"ships_to": ships_to})).await.expect_invalid_fields(&[pointer]);
    }
}

#[tokio::test]
async fn tax_is_added_for_the_state_and_stays_in_the_books() {
    let shop = nursery().await;
    let id = shop.buy("key", None).await.expect(201).text_at("id");
    for (state, postal_code) in [("Califronia", "94607"), ("", "94607"), ("hi", "96813"), ("OR", "96813")] {
        shop.set_address(&id, address(state, postal_code)).await.expect_invalid_fields(&["/region"]);
    }
    let untaxed = shop.set_address(&id, address("Oregon", "97301")).await.expect(200).json();
    assert_eq!(json!([untaxed["amount"], untaxed["added_tax"]]), json!([euros(5_799), null]));
    let added = json!({"percent": "7.25", "amount": euros(420)});
    for state in ["California", "ca", "Calif."] {
        let order = shop.set_address(&id, address(state, "94607")).await.expect(200).json();
        let charged = json!([order["amount"], order["added_tax"], order["shipping_region"]]);
        assert_eq!(charged, json!([euros(6_219), added, "CA"]), "{state}");
    }
    let pay = format!("/v1/orders/{id}/pay?expected_amount=6219");
    shop.post_with_key(&pay, &shop.buyer, "pay", json!({"payment_method": "pm_card_ok"})).await.expect(202);
    shop.process_payment(&id).await;

    let receipt = read(&shop, &format!("/v1/orders/{id}/receipt")).await;
    assert_eq!(json!([receipt["added_tax"], receipt["tax"]]), json!([added, euros(420)]));
    let totals = &read(&shop, &format!("/v1/me/sales/{id}")).await["totals"];
    let sums = ["sales", "shipping", "tax", "revenue"].map(|name| totals[name].clone());
    assert_eq!(json!(sums), json!([5_361, 858, 420, 4_999]));
    let export = shop.node.get("/v1/me/sales.csv").token(&shop.creator).send().await.expect(200).text;
    assert!(export.contains(",4.20,CA"), "{export}");
    for (state, postal_code) in [("OR", "97301"), ("HI", "96813")] {
        let correction = shop.node.call("PUT", &format!("/v1/me/sales/{id}/address")).json(address(state, postal_code));
        correction.token(&shop.creator).send().await.expect_invalid_fields(&["/region"]);
    }
}

#[tokio::test]
async fn the_tax_report_names_the_state_of_a_drop_with_one_rate_for_the_country() {
    let ships_to = json!([{"country": "US", "postage": euros(800)}]);
    let shop = Shop::new().await.with_drop(json!({"stock": 9, "ships_to": ships_to})).await;
    let id = shop.buy("key", None).await.expect(201).text_at("id");
    shop.set_address(&id, address("Oregon", "97301")).await.expect(200);
    let pay = format!("/v1/orders/{id}/pay?expected_amount=5799");
    shop.post_with_key(&pay, &shop.buyer, "pay", json!({"payment_method": "pm_card_ok"})).await.expect(202);
    shop.process_payment(&id).await;

    let only = |state: &str| json!([{"country": "US", "region": state, "percent": "0", "net": 5_799, "tax": 0}]);
    assert_eq!(read(&shop, "/v1/me/earnings").await["taxes"][0]["rates"], only("OR"));
    shop.set_address(&id, address("CA", "94607")).await.expect(200);
    assert_eq!(read(&shop, "/v1/me/earnings").await["taxes"][0]["rates"], only("CA"));
}

#[tokio::test]
async fn a_move_out_of_the_taxed_state_changes_no_amount_of_a_credit_note() {
    let shop = nursery().await;
    let id = shop.buy("key", None).await.expect(201).text_at("id");
    shop.set_address(&id, address("CA", "94607")).await.expect(200);
    let pay = format!("/v1/orders/{id}/pay?expected_amount=6219");
    shop.post_with_key(&pay, &shop.buyer, "pay", json!({"payment_method": "pm_card_ok"})).await.expect(202);
    shop.process_payment(&id).await;

    let refunds = format!("/v1/orders/{id}/refunds");
    shop.post_with_key(&refunds, &shop.creator, "refund", json!({"shipping": true})).await.expect(202);
    shop.process_payment(&id).await;

    let path = format!("/v1/me/sales/{id}/address");
    let quote = shop.node.post(&format!("{path}_quote"), address("OR", "97301")).token(&shop.creator);
    let quote = quote.send().await.expect(200).json();
    let correction = shop.node.call("PUT", &format!("{path}?difference={}", quote["difference"]));
    correction.json(address("OR", "97301")).token(&shop.creator).send().await.expect(200);
    let note = &read(&shop, &format!("/v1/orders/{id}/receipt")).await["credit_notes"][0];
    assert_eq!(json!([note["amount"], note["shipping"], note["overpaid"]]), json!([euros(858), euros(858), null]));
}

#[tokio::test]
async fn added_tax_that_a_move_refunds_is_credited_as_no_sale_and_leaves_the_books() {
    let shop = nursery().await;
    let id = shop.buy("key", None).await.expect(201).text_at("id");
    shop.set_address(&id, address("CA", "94607")).await.expect(200);
    let pay = format!("/v1/orders/{id}/pay?expected_amount=6219");
    shop.post_with_key(&pay, &shop.buyer, "pay", json!({"payment_method": "pm_card_ok"})).await.expect(202);
    shop.process_payment(&id).await;

    let correction = shop.node.call("PUT", &format!("/v1/me/sales/{id}/address?difference=-420&refund=true"));
    correction.json(address("OR", "97301")).token(&shop.creator).send().await.expect(200);
    shop.process_payment(&id).await;

    let note = &read(&shop, &format!("/v1/orders/{id}/receipt")).await["credit_notes"][0];
    assert_eq!(json!([note["amount"], note["overpaid"], note["taxes"]]), json!([euros(420), euros(420), []]));
    let oregon = json!([{"country": "US", "region": "OR", "percent": "0", "net": 5_799, "tax": 0}]);
    assert_eq!(read(&shop, "/v1/me/earnings").await["taxes"][0]["rates"], oregon);
    assert_eq!(read(&shop, &format!("/v1/orders/{id}/receipt")).await["corrections"][0]["changes"][1], oregon[0]);
}

#[tokio::test]
async fn a_payment_in_one_request_must_state_a_total_with_added_tax() {
    let shop = Shop::new().await.with_drop(json!({"stock": 9, "tax_percent": "8.875", "tax_added": true})).await;
    let refused = shop.buy("unstated", Some("pm_card_ok")).await;
    assert!(refused.text.contains("/v1/orders?expected_amount="), "the body has no such field: {}", refused.text);
    refused.expect_problem(409, "amount_changed");
    assert_eq!(shop.counts().await, json!([9, 0, 0]));
    let body = json!({"drop_id": shop.drop, "quantity": 1, "payment_method": "pm_card_ok"});
    let paying = shop.post_with_key("/v1/orders?expected_amount=5443", &shop.buyer, "stated", body).await;
    assert_eq!(paying.json()["amount"], euros(5_443));
}

#[tokio::test]
async fn defaults_keep_states_and_added_tax() {
    let shop = Shop::new().await;
    let defaults = json!({"ships_to": rates(), "tax_added": true});
    let saved = shop.node.call("PUT", "/v1/me/drop_defaults").json(defaults).token(&shop.creator).send().await;
    let saved = saved.expect(200).json();
    let drop = schedule(&shop, json!({"use_defaults": true})).await.expect(201).json();
    assert_eq!(json!([drop["destinations"], drop["tax_added"]]), json!([saved["destinations"], true]));
}
