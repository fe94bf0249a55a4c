//! Finding orders by their buyers, with and without an index.

use std::sync::Arc;
use std::time::Duration;

use livedrop_domain::people::accounts;
use livedrop_domain::selling::shipping;
use livedrop_proto::rest::order_reference::order_reference;
use serde_json::json;

use super::{Node, Seller, address, items};
use livedrop_api::testing::buyer_indexes;

#[tokio::test]
async fn buyers_are_found_until_their_data_ends() {
    for other_orders in [2, 300] {
        let mut seller = Seller::new().await;
        let drop = seller.shipping_drop().await;
        let (kim, bo) = (seller.buyer(7, "Zoë", "k.v@example.com"), seller.buyer(8, "Bo", "bo@example.com"));
        let order = seller.sell(&drop, kim, 1, Some(address("Kimberly Müller", "DE"))).await;
        let mut others = Vec::new();
        for _ in 0..other_orders {
            others.insert(0, seller.sell(&drop, bo, 1, Some(address("Bo Müller", "DE"))).await);
        }
        let second_node = Node::with_backend(Arc::clone(&seller.node.backend));
        let second = Seller { node: second_node, token: seller.token.clone(), orders: 0 };
        let finds = async |query: &str| {
            let found = seller.ids(&format!("q={query}")).await;
            assert_eq!(found, second.ids(&format!("q={query}")).await, "{query}");
            assert!(found.is_empty() || found == [order.clone()], "{query}: {found:?}");
            !found.is_empty()
        };
        let reference = order_reference(&order).to_lowercase().replace('1', "l");
        for query in ["kim", "mueller+KIM", "zoe", "K.V%40example.com", &reference, "kim&status=to_ship"] {
            assert!(finds(query).await, "{query}");
        }
        assert!(!finds("kim&status=shipped").await && !finds("kim+bo").await && !finds("kim&to=2020-01-01").await);
        others.push(order.clone());
        assert_eq!(seller.ids("q=muller&limit=70").await, others);

        seller.send("PUT", &format!("/v1/me/sales/{order}/address"), address("Robin Fuchs", "DE")).await.expect(200);
        assert!(finds("robin").await && !finds("kim").await);
        let version = seller.node.state.backend.applied();
        let deletion = shipping::AddressChange { order_id: order.parse().expect("an id"), version, address: None };
        seller.node.backend.execute(shipping::Retain { through: 1, changes: vec![deletion] });
        assert!(finds("zoe").await && !finds("robin").await);
        seller.node.backend.execute(accounts::Edit {
            account_id: kim,
            display_name: Some("Yara".into()),
            language: None,
        });
        assert!(finds("yara").await && !finds("zoe").await);
        seller.node.backend.execute(accounts::Close { account_id: kim });
        assert!(finds(&reference).await && !finds("yara").await && !finds("k.v%40example.com").await);
        let sale = seller.get(&format!("/v1/me/sales/{order}")).await;
        assert_eq!(json!([sale["buyer_name"], sale["buyer_email"], sale["address"]]), json!([null, null, null]));
    }
}

#[tokio::test]
async fn the_summary_builds_the_index_and_the_newest_orders_are_found_without_it() {
    let mut seller = Seller::new().await;
    let drop = seller.node.drop(&seller.token, json!({"stock": 2_000})).await;
    let [zoe, kim, bo] =
        [(7, "Zoe"), (8, "Kim"), (9, "Bo")].map(|(id, name)| seller.buyer(id, name, &format!("{id}@example.com")));
    let mut orders = Vec::new();
    for buyer in [zoe, kim].into_iter().chain([bo; 1_000]).chain([kim]) {
        orders.push(seller.sell(&drop, buyer, 1, None).await);
    }
    let creator = seller.get("/v1/me").await["id"].as_str().expect("text").parse().expect("an id");

    let searches = async { (seller.get("/v1/me/sales?q=bo&limit=2").await, seller.get("/v1/me/sales?q=kim").await) };
    let (full, newest) = buyer_indexes(&seller.node.state).stall(creator, searches).await;
    assert_eq!(items(&full, "id"), [&orders[1_001][..], &orders[1_000][..]]);
    assert_eq!(items(&newest, "id"), [&orders[1_002][..]]);
    assert_eq!(seller.ids("q=zoe").await, [&orders[0][..]], "a search without a result so far waits for the index");
    let cursor = newest["next_cursor"].as_str().expect("older orders were not searched");
    assert_eq!(seller.ids(&format!("q=kim&cursor={cursor}")).await, [&orders[1][..]]);

    let other = Node::with_backend(Arc::clone(&seller.node.backend));
    other.get("/v1/me/sales/summary").token(&seller.token).send().await.expect(200);
    let built = async {
        while !buyer_indexes(&other.state).is_built(creator) {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(60), built).await.expect("the index is built without a search");
}
