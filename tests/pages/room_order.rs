//! The page on which anybody can verify the order of a waiting room.

use livedrop_in_process_shop::text_at;
use serde_json::json;

use super::browser::Browser;
use super::sample_shop::{add_drop, sample_shop};

const PAGE: &str = "/drops/drp_room/draw";
const OPENING: &str = "2026-11-23T13:20:00Z";

#[tokio::test]
async fn the_page_of_a_room_has_the_hash_at_once_and_the_check_after_the_opening() {
    let shop = sample_shop().await;
    add_drop(&shop, "room", "Sundial", json!({"stock": 1, "waiting_room": true, "starts_at": OPENING})).await;
    let entry = shop.call("ada", "PUT /v1/drops/drp_room/entry", json!({})).await;
    let key_hash = text_at(&shop.get("", "/v1/drops/drp_room").await["waiting_room"], "key_hash");
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let before = ada.get(PAGE).await.text;
    for text in ["How the waiting room works", "1 entry", "could read the key early", &key_hash] {
        assert!(before.contains(text), "{text} in\n{before}");
    }
    assert!(before.contains(&text_at(&entry, "statement")), "{before}");
    assert!(!before.contains("Verify the order") && !before.contains("/waiting_room"), "{before}");

    shop.advance_to(OPENING);
    shop.advance(1);
    let after = ada.get(PAGE).await.text;
    let own = format!("data-alias={} data-place=\"1\"", entry["alias"]);
    let files = ["data-list=\"/v1/drops/drp_room/waiting_room\"", "data-ledger=\"/v1/drops/drp_room/ledger\""];
    for text in ["Verify the order", &key_hash, &own, "import hashlib"].into_iter().chain(files) {
        assert!(after.contains(text), "{text} in\n{after}");
    }
    assert!(!Browser::new(&shop).get(PAGE).await.text.contains("data-alias"));
}
