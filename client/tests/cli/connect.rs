//! `connect`

use livedrop_in_process_shop::{Options, text_at};

use crate::support::Cluster;

#[tokio::test]
async fn a_creator_onboards_and_an_operator_sets_the_fee() {
    let cluster = Cluster::with_options(Options { connect: true, ..Options::default() }).await;
    let shell = cluster.shell();
    let before = shell.run("connect status --token ada").await;
    assert!(before.stdout.contains("2.5%") && before.stdout.contains("creates one in DE, FR"), "{before:?}");
    let link = shell.run("connect onboard --country FR --token ada").await;
    assert!(link.code == 0 && link.stdout.contains("https://shop.example/studio/payments/sandbox"), "{link:?}");
    let accounts = shell.run("connect accounts --token operator").await;
    assert!(accounts.stdout.contains("FR") && accounts.stdout.contains("incomplete"), "{accounts:?}");

    let id = text_at(&cluster.get("ada", "/v1/me").await, "id");
    let set = async |flags: &str| shell.run(&format!("connect set-fee {id} {flags} --token operator")).await;
    assert!(set("--percent 0.75").await.stdout.contains("0.75% (individual rate)"));
    for wrong in ["--percent 0.755", "--percent 51", "--percent 1 --default", "--yes"] {
        assert_eq!(set(wrong).await.code, 2, "{wrong}");
    }
    assert!(set("--default").await.stdout.contains("2.5%"));
}
