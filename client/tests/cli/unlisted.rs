//! What was sold by link stays private.

use livedrop_in_process_shop::euros;
use serde_json::{Value, json};

use crate::support::Cluster;

#[tokio::test]
async fn a_commission_stays_private_through_export_and_import() {
    for (format, file) in [("table", "products.csv"), ("json", "products.json")] {
        let cluster = Cluster::with_nodes(1).await;
        let urn = json!({"name": "Urn for Rita", "price": euros(24_000), "draft": true});
        cluster.add_product("ada", "prd_urn", urn).await;
        cluster.add_drop("ada", "drp_urn", json!({"product_id": "prd_urn", "stock": 1, "unlisted": true})).await;
        cluster.add_account("cleo", "creator").await;

        let shell = cluster.shell();
        let exported = shell.run(&format!("product export --token ada -o {format}")).await;
        let file = shell.file(file, &exported.stdout);
        for (seller, outcome) in [("ada", "already"), ("cleo", "added"), ("cleo", "already")] {
            let imported =
                shell.run(&format!("product import --update -o json --token {seller} {}", file.display())).await;
            let summary: Value = serde_json::from_str(&imported.stdout).unwrap();
            assert_eq!((imported.code, &summary[outcome]), (0, &json!(1)), "{imported:?}");
        }
        assert_eq!(cluster.list("/v1/products").await, Vec::<Value>::new());
    }
}
