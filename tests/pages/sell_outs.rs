//! "Sold out" is said only of what is paid for.

use livedrop_in_process_shop::Shop;
use serde_json::{Value, json};

use super::browser::Browser;
use super::sample_shop::{add_drop_of, add_product, sample_shop};

/// The card of the drop on a page that lists it, from its badge on.
fn badge(page: &str) -> Option<&str> {
    let (_, rest) = page.split_once("id=\"badge-drp_vase\"")?;
    rest.split("</span>").next()
}

async fn sell_outs_in_inbox(shop: &Shop) -> usize {
    let inbox = shop.get("ben", "/v1/me/notifications").await;
    let id = shop.with_ids("drp_vase");
    let is_sell_out = |entry: &&Value| entry["type"] == "drop.sold_out" && entry["drop_id"] == id;
    inbox["items"].as_array().unwrap().iter().filter(is_sell_out).count()
}

#[tokio::test]
async fn a_drop_is_all_in_carts_until_its_last_unit_is_paid_for() {
    let shop = sample_shop().await;
    shop.call("ben", "PUT /v1/me/following/usr_mira", Value::Null).await;
    add_product(&shop, "vase", "Cobalt Vase").await;
    add_drop_of(&shop, "vase", "prd_vase", json!({"stock": 1, "title": "Tiny Kiln"})).await;
    let mut ben = Browser::signed_in(&shop, "ben").await;

    shop.reserve("ada", "ord_1", "drp_vase", 1).await;
    let drop = shop.get("", "/v1/drops/drp_vase").await;
    assert_eq!(json!([drop["status"], drop["all_in_carts"]]), json!(["sold_out", true]));
    let page = ben.get("/drops/drp_vase").await.text;
    assert!(page.contains("All in carts") && !page.contains("Sold out"), "{page}");
    for list in ["/", "/creators/usr_mira"] {
        let page = ben.get(list).await.text;
        assert!(badge(&page).is_some_and(|badge| badge.contains("All in carts")), "{list}: {page}");
    }
    let id = shop.with_ids("drp_vase");
    let followed = shop.get("ben", "/v1/me/storefront").await;
    assert!(followed["on_sale"].as_array().unwrap().iter().any(|drop| drop["id"] == id), "{followed}");
    assert_eq!(sell_outs_in_inbox(&shop).await, 0);

    shop.pay("ada", "ord_1").await;
    assert_eq!(shop.get("", "/v1/drops/drp_vase").await["all_in_carts"], Value::Null);
    let page = ben.get("/drops/drp_vase").await.text;
    assert!(page.contains("Sold out") && !page.contains("All in carts"), "{page}");
    assert_eq!(badge(&ben.get("/").await.text), None);
    assert_eq!(sell_outs_in_inbox(&shop).await, 1);
}
