//! Swapping an item of an order.

use serde_json::json;

use super::super::browser::Browser;
use super::super::sample_shop::{add_drop, sample_shop};
use super::{address, assert_page, shipping_terms, submit};

#[tokio::test]
async fn a_swapped_unit_is_sold_again_only_if_the_seller_says_so() {
    let shop = sample_shop().await;
    let mut terms = shipping_terms();
    terms["stock"] = json!(null);
    terms["items"] = json!([{"sku": "S", "stock": 5}, {"sku": "M", "stock": 5}]);
    add_drop(&shop, "tee", "Heron Tee", terms).await;
    let placed = shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_tee", "sku": "S", "quantity": 1})).await;
    shop.name("ord_tee", placed["id"].as_str().unwrap());
    shop.call("ada", "PUT /v1/orders/ord_tee/address", address("Ada")).await;
    shop.pay("ada", "ord_tee").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let action = "/studio/orders/ord_tee/swap";

    for (sku, new_sku, restock, available) in [("S", "M", "", [4, 4]), ("M", "S", "on", [3, 5]), ("S", "S", "", [2, 5])]
    {
        let page = mira.get(&format!("{action}?sku={sku}")).await;
        assert_page(&page, 200, &["Can be sold again", "name=\"restock\" value=\"on\">", "Replacement"]);
        let swapped = submit(&mut mira, &page, action, &[("new_sku", new_sku), ("restock", restock)]).await;
        assert_page(&swapped, 303, &[]);

        let drop = shop.get("mira", "/v1/drops/drp_tee").await;
        let found = [0_usize, 1].map(|index| drop["items"][index]["available"].as_u64().unwrap());
        assert_eq!(found, available, "{sku} for {new_sku}");
    }
}
