//! Tests of seller details.

use serde_json::{Value, json};

use crate::fixture::Node;

const PATH: &str = "/v1/me/seller_details";

#[tokio::test]
async fn seller_details_are_normalized() {
    let node = Node::new();
    let ada = node.account("ada", "creator").await;
    let typed = json!({
        "kind": "trader", "legal_name": " Ada Ltd ", "address": "Hauptstraße 5 \r\n\r\n01067 Dresden",
        "email": "shop@Ada.example", "phone": "",
    });
    let set = || node.call("PUT", PATH).json(typed.clone()).token(&ada).send();
    node.get(PATH).token(&ada).send().await.expect_problem(404, "not_found");

    let stored = json!({
        "kind": "trader", "legal_name": "Ada Ltd", "address": "Hauptstraße 5\n01067 Dresden",
        "email": "shop@ada.example",
    });
    assert_eq!(set().await.expect(200).json(), stored);
    assert_eq!(node.get(PATH).token(&ada).send().await.expect(200).json(), stored);
}

#[tokio::test]
async fn invalid_seller_details_are_rejected_with_every_error() {
    let node = Node::new();
    let ada = node.account("ada", "creator").await;
    let set = |details: Value| node.call("PUT", PATH).json(details).token(&ada).send();
    let email = "a@ada.example\r\nBcc: eve@example.com";
    let wrong = json!({"kind": "trader", "legal_name": " ", "email": email, "phone": "1\n2"});
    set(wrong).await.expect_invalid_fields(&["/legal_name", "/address", "/email", "/phone"]);
    let escape = json!({"kind": "private", "legal_name": "Ada", "email": "a@ada.example", "address": "a\u{1b}[2J"});
    set(escape).await.expect_invalid_fields(&["/address"]);
    node.get(PATH).token(&ada).send().await.expect(404);
}
