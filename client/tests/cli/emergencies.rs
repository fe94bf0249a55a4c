//! What commands say after a restore or a restart.

use crate::support::Cluster;

#[tokio::test]
async fn a_drop_that_a_restore_has_paused_says_so() {
    let cluster = Cluster::selling(5, 1).await;
    let shell = cluster.shell();
    cluster.backend().recover();

    for line in ["drop show drp_1", "drop list"] {
        let shown = shell.run(line).await;
        assert!(shown.stdout.contains("paused by a restore"), "{shown:?}");
    }
    let resumed = shell.run("drop resume drp_1 --token ada").await;
    assert!(resumed.code == 0 && resumed.stderr.contains("which units were sold since"), "{resumed:?}");

    assert_eq!(shell.run("drop pause drp_1 --token ada").await.code, 0);
    let resumed = shell.run("drop resume drp_1 --token ada").await;
    assert!(resumed.code == 0 && !resumed.stderr.contains("restored"), "{resumed:?}");
}

#[tokio::test]
async fn a_missing_trace_leads_to_the_logs() {
    let cluster = Cluster::with_nodes(1).await;
    let traced = cluster.shell().run("trace req_01KAS0FJX0D2W8NMC0D3F5H7KA --token operator").await;
    assert!(traced.code == 4 && traced.stderr.contains("search the nodes' logs"), "{traced:?}");
}

#[tokio::test]
async fn an_unknown_order_number_leads_to_the_orders_of_the_buyer() {
    let cluster = Cluster::with_nodes(1).await;
    let traced = cluster.shell().run("trace 6RX7-WDBY --token operator").await;
    assert!(traced.code == 4 && traced.stderr.contains("order list --account"), "{traced:?}");
}
