//! Orders with several lines.

use serde_json::json;

use crate::support::Cluster;

async fn pottery() -> Cluster {
    let items = json!([{"sku": "mug", "stock": 1}, {"sku": "cup", "stock": 5}, {"sku": "bowl", "stock": 1}]);
    Cluster::with_drop(json!({"cart": true, "items": items})).await
}

#[tokio::test]
async fn several_items_are_bought_with_one_payment() {
    let cluster = pottery().await;
    let shell = cluster.shell();
    for _ in 0..2 {
        let bought = shell.run("buy drp_1 --sku mug --add cup=2 --pay pm_card_ok --key k1 --token ben").await;
        assert_eq!(bought.code, 0, "{bought:?}");
        for shown in ["1 × mug at 49.99 EUR", "2 × cup at 49.99 EUR", "149.97 EUR", "confirmed"] {
            assert!(bought.stdout.contains(shown), "{bought:?}");
        }
    }
}

#[tokio::test]
async fn refused_item_leaves_an_unpaid_order_whose_lines_can_be_set() {
    let cluster = pottery().await;
    let shell = cluster.shell();
    let refused = shell.run("buy drp_1 --sku mug --add cup --add bowl=2 --pay pm_card_ok --key k1 --token ben").await;
    assert!(refused.code == 5 && refused.stderr.contains("the order ord_1"), "{refused:?}");
    let changed = shell.run("order set-line ord_1 bowl 1 --token ben").await;
    for shown in ["1 × cup", "1 × bowl", "reserved"] {
        assert!(changed.stdout.contains(shown), "{changed:?}");
    }
}
