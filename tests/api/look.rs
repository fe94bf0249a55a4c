//! Tests of a creator's style, colour and banner.

use serde_json::{Value, json};

use crate::fixture::{Node, OPERATOR_TOKEN, TestResponse, photo};

async fn edit(node: &Node, creator: &str, change: Value) -> TestResponse {
    node.call("PATCH", "/v1/me/look").json(change).token(creator).send().await
}

/// The creator as a signed-out visitor reads them.
async fn read_public(node: &Node, creator: &str) -> TestResponse {
    let id = node.get("/v1/me").token(creator).send().await.text_at("id");
    node.get(&format!("/v1/creators/{id}")).send().await.expect(200)
}

#[tokio::test]
async fn a_look_is_public_and_outlasts_a_new_profile() {
    let node = Node::new();
    let ada = node.account("ada", "creator").await;
    let before = read_public(&node, &ada).await;
    assert_eq!(before.json()["look"], json!({"style": "gallery"}));

    let picture = node.upload(&ada, photo(20, 10)).await.expect(201).text_at("id");
    let banner = json!({"picture_id": picture, "width": 20, "height": 10});
    let look = json!({"style": "bold", "colour": "#ffaa00", "banner": banner});
    let typed = json!({"style": "bold", "colour": " FA0 ", "banner": picture});
    assert_eq!(edit(&node, &ada, typed).await.expect(200).json(), look);
    let after = read_public(&node, &ada).await;
    assert_eq!(after.json()["look"], look);
    assert_ne!(before.header("etag"), after.header("etag"));

    // Released clients refuse a profile with further fields.
    let profile = node.call("PUT", "/v1/me/profile").json(json!({})).token(&ada).send().await.expect(200);
    assert_eq!(profile.json(), json!({"text": "", "links": []}));
    assert_eq!(node.get("/v1/me/look").token(&ada).send().await.json(), look);

    assert_eq!(edit(&node, &ada, json!({"colour": ""})).await.json(), json!({"style": "bold", "banner": banner}));
    assert_eq!(edit(&node, &ada, json!({"banner": ""})).await.json(), json!({"style": "bold"}));
}

#[tokio::test]
async fn an_invalid_look_changes_nothing() {
    let node = Node::new();
    let ada = node.account("ada", "creator").await;
    let bob = node.account("bob", "creator").await;

    let invalid = json!({"style": "bold", "colour": "#fff;}body{display:none", "banner": "me.jpg"});
    edit(&node, &ada, invalid).await.expect_invalid_fields(&["/colour", "/banner"]);
    let foreign = node.upload(&bob, photo(20, 10)).await.expect(201).text_at("id");
    edit(&node, &ada, json!({"style": "bold", "banner": foreign})).await.expect_invalid_fields(&["/banner"]);
    assert_eq!(read_public(&node, &ada).await.json()["look"], json!({"style": "gallery"}));
}

#[tokio::test]
async fn a_banner_is_taken_down_with_its_creator_or_a_product_that_shows_it() {
    let node = Node::new();
    let ada = node.account("ada", "creator").await;
    let picture = node.upload(&ada, photo(20, 10)).await.expect(201).text_at("id");
    let product = json!({"name": "Poster", "price": {"amount": 999, "currency": "EUR"}, "pictures": [picture]});
    let product = node.post("/v1/products", product).token(&ada).send().await.expect(201).text_at("id");
    edit(&node, &ada, json!({"banner": picture})).await.expect(200);
    let before = read_public(&node, &ada).await;
    assert!(before.header("cache-tag").contains("pictures-"), "the takedown of a product purges this tag");

    for subject in [product.clone(), before.text_at("id")] {
        let takedown = format!("/v1/admin/takedowns/{subject}");
        let reason = json!({"ground": "illegal", "reason": "A copy."});
        node.call("PUT", &takedown).json(reason).token(OPERATOR_TOKEN).send().await.expect(200);
        node.get(&format!("/pictures/{picture}/1600")).send().await.expect(404);
        if subject == product {
            let during = read_public(&node, &ada).await;
            assert_eq!(during.json()["look"], json!({"style": "gallery"}));
            assert_ne!(before.header("etag"), during.header("etag"));
        }

        node.call("DELETE", &takedown).token(OPERATOR_TOKEN).send().await.expect(204);
        assert_eq!(read_public(&node, &ada).await.json()["look"], before.json()["look"]);
    }
}
