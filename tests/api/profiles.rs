//! Tests of what the pages of creators say.

use serde_json::{Value, json};

use crate::fixture::{Node, photo};

#[tokio::test]
async fn the_page_of_a_creator_has_a_text_links_and_a_portrait() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let id = node.get("/v1/me").token(&creator).send().await.text_at("id");
    let page = async || node.get(&format!("/v1/creators/{id}")).send().await.expect(200);
    let read = async || node.get("/v1/me/profile").token(&creator).send().await.expect(200).json();
    let set = |profile: Value| node.call("PUT", "/v1/me/profile").json(profile).token(&creator).send();
    let empty = json!({"text": "", "links": []});
    assert_eq!(read().await, empty);
    let plain = page().await;
    let fields = ["text", "links", "picture"];
    assert!(fields.iter().all(|field| plain.json().get(field).is_none()), "as in the first release: {}", plain.text);

    let picture = node.upload(&creator, photo(20, 10)).await.expect(201).text_at("id");
    let profile = json!({"text": "Lamps.\n\nFrom bottles.", "links": ["https://ada.example/me"], "picture": picture});
    let typed = json!({"text": "Lamps.\n\nFrom bottles. ", "links": ["ada.example/me"], "picture": picture});
    assert_eq!(set(typed).await.expect(200).json(), profile);
    assert_eq!(read().await, profile);
    let changed = page().await;
    assert!(fields.iter().all(|field| changed.json()[field] == profile[field]), "{}", changed.text);
    assert_ne!(plain.header("etag"), changed.header("etag"), "a cache must not keep the old page for good");
    assert_eq!(set(json!({})).await.expect(200).json(), empty);
    let cleared = page().await.json();
    assert!(fields.iter().all(|field| cleared.get(field).is_none()), "{cleared}");
}

#[tokio::test]
async fn invalid_profiles_are_rejected_with_every_error() {
    let node = Node::new();
    let (ada, bob) = (node.account("ada", "creator").await, node.account("bob", "creator").await);
    let set = |profile: Value| node.call("PUT", "/v1/me/profile").json(profile).token(&ada).send();
    let links = ["https://ada.example", "http://ada.example", "javascript:alert(1)"];
    let long = json!({"text": "x".repeat(2_001), "links": links, "picture": "me.jpg"});
    set(long).await.expect_invalid_fields(&["/text", "/links/1", "/links/2", "/picture"]);
    set(json!({"links": vec!["https://ada.example"; 7]})).await.expect_invalid_fields(&["/links"]);
    let foreign = node.upload(&bob, photo(20, 10)).await.expect(201).text_at("id");
    set(json!({"picture": foreign})).await.expect_invalid_fields(&["/picture"]);
}
