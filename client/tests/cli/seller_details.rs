//! Seller details and the safety information of products.

use crate::support::Cluster;

#[tokio::test]
async fn a_creator_sets_and_shows_seller_details() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    let none = shell.run("seller-details show --token ada").await;
    assert!(none.code == 0 && none.stderr.contains("you have no seller details"), "{none:?}");
    let set = "seller-details set --token ada --kind trader --legal-name Ada --email shop@ada.example";
    let refused = shell.run(set).await;
    assert!(refused.code == 2 && refused.stderr.contains("--address"), "{refused:?}");
    assert_eq!(shell.run_with(set, &["--address", "Hafenweg 1", "--address", "Hamburg"]).await.code, 0);
    let shown = shell.run("seller-details show --token ada").await;
    assert!(shown.stdout.contains("Hafenweg 1, Hamburg") && shown.stdout.contains("trader"), "{shown:?}");
}

#[tokio::test]
async fn safety_information_is_set_and_removed() {
    let cluster = Cluster::with_nodes(1).await;
    let shell = cluster.shell();
    let create = "product create --token ada --name Toy --price 5 --safety-information";
    let created = shell.run_with(create, &["Small parts."]).await;
    assert!(created.stdout.contains("Small parts."), "{created:?}");
    let set = shell.run_with("product safety prd_1 --token ada", &["Keep dry."]).await;
    assert!(set.stdout.contains("Keep dry."), "{set:?}");
    let removed = shell.run_with("product safety prd_1 --token ada", &[""]).await;
    assert!(removed.code == 0 && !removed.stdout.contains("safety"), "{removed:?}");
}
