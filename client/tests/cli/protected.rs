//! Protected drops on the command line.

use crate::support::Cluster;

#[tokio::test]
async fn a_drop_is_protected_or_open_and_its_ledger_says_so() {
    let cluster = Cluster::with_product().await;
    let shell = cluster.shell();
    let create = "drop create --product prd_1 --stock 5 --starts-at 2099-01-01T00:00:00Z --protected --token ada";
    assert!(shell.run(&format!("{create} --per-customer-limit 0")).await.stderr.contains("/per_customer_limit"));
    let checks = "limit per account, mailbox and card";
    for (line, is_protected) in [
        (create, true),
        ("drop edit drp_1 --open --token ada", false),
        ("drop edit drp_1 --protected --token ada", true),
        ("drop cancel drp_1 --yes --token ada", true),
    ] {
        let ended = shell.run(line).await;
        assert!(ended.code == 0 && ended.stdout.contains(checks) == is_protected, "{line}: {ended:?}");
    }
    let file = shell.file("ledger.json", "");
    assert_eq!(shell.run(&format!("drop ledger drp_1 --yes --file {}", file.display())).await.code, 0);
    let verified = shell.run(&format!("draw verify {}", file.display())).await;
    assert!(verified.code == 0 && verified.stderr.contains("this cannot be verified"), "{verified:?}");
}

#[tokio::test]
async fn the_benchmark_buys_from_a_protected_drop() {
    let cluster = Cluster::with_nodes(1).await;
    let line = "bench purchase --protected --buyers 3 --units 20 -c 2 -o json --token";
    let refused = cluster.shell().run(&format!("{line} ben")).await;
    assert!(refused.code != 0 && refused.stderr.contains("operators only"), "{refused:?}");
    let ended = cluster.shell().run(&format!("{line} operator")).await;
    assert_eq!(ended.code, 0, "{ended:?}");
    let drop = cluster.get("", "/v1/drops/drp_1").await;
    assert_eq!((&drop["protected"], &drop["items"][0]["held"]), (&true.into(), &20.into()));
}
