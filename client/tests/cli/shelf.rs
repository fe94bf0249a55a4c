//! The counts of products.

use serde_json::Value;

use crate::support::Cluster;

#[tokio::test]
async fn a_creator_keeps_count_across_a_drop_and_a_market() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    let created = shell.run("product create --token ada --name Jug --price 96 --on-shelf 3 -o json").await;
    let product: Value = serde_json::from_str(&created.stdout).unwrap();
    let id = product["id"].as_str().unwrap();

    for line in [
        format!("drop create --product {id} --stock 5 --from-shelf 2"),
        format!("shelf sold-elsewhere {id} --units 3"),
        format!("shelf came-back {id}"),
        format!("shelf count {id} --units 6"),
        format!("shelf made-more {id}"),
    ] {
        let done = shell.run(&format!("{line} --token ada")).await;
        assert_eq!(done.code, 0, "{line}: {done:?}");
    }
    let refused = shell.run(&format!("shelf sold-elsewhere {id} --units 11 --token ada")).await;
    assert!(refused.code != 0 && refused.stderr.contains("only 10 left"), "{refused:?}");

    let listed = shell.run("shelf list jug --place on-shelf --token ada").await;
    let cells: Vec<&str> = listed.stdout.split_whitespace().collect();
    assert!(cells.ends_with(&["7", "3", "0", "0", "2"]), "{listed:?}");
}
