//! Commands follow cursors past pages of the API that are empty.

use livedrop_in_process_shop::euros;
use serde_json::{Value, json};

use crate::support::Cluster;

#[tokio::test]
async fn filters_find_what_is_behind_a_thousand_other_entries() {
    let cluster = Cluster::with_nodes(1).await;
    cluster.add_product("ada", "prd_first", json!({"name": "Heron", "price": euros(500), "tags": ["bird"]})).await;
    for n in 0..1_010 {
        cluster.advance(1);
        cluster.call("ada", "POST /v1/products", json!({"name": format!("Print {n}"), "price": euros(500)})).await;
    }
    cluster.add_drop("ada", "drp_last", json!({"product_id": "prd_first", "stock": 1})).await;
    cluster.call("ada", "POST /v1/drops/drp_last/end", Value::Null).await;

    for path in ["/v1/admin/audit?subject=drp_last", "/v1/products?creator_id=usr_ada&tag=bird"] {
        assert_eq!(cluster.get("operator", path).await["items"], json!([]), "the first page of {path}");
    }

    let shell = cluster.shell();
    let audit = shell.run("audit --subject drp_last --token operator").await;
    assert_eq!(audit.stdout.matches("drp_last").count(), 2, "{audit:?}");
    assert!(!audit.stderr.contains("--cursor"), "{audit:?}");
    let newest = shell.run("audit --limit 1 --token operator").await;
    assert!(newest.stdout.contains("drop.ended"), "{newest:?}");
    let oldest = shell.run("audit --after 0 --limit 1 --token operator").await;
    assert!(oldest.stdout.lines().any(|row| row.trim_start().starts_with("1 ")), "{oldest:?}");
    let products = shell.run("product list --creator usr_ada --tag bird").await;
    assert!(products.stdout.contains("Heron"), "{products:?}");
}
