//! Abuse reports.

use serde_json::{Value, json};

use crate::support::Cluster;

#[tokio::test]
async fn an_operator_reads_and_decides_reports() {
    let cluster = Cluster::selling(5, 1).await;
    for _ in 0..3 {
        let report = json!({
            "url": "https://shop.example/drops/drp_1", "category": "fraud", "explanation": "A scam.\nIt never ships.",
            "name": "Rita", "email": "rita@example.org", "good_faith": true,
        });
        cluster.call("", "POST /v1/abuse_reports", report).await;
    }
    let shell = cluster.shell();
    shell.login("operator").await;
    let listed = shell.run("report list").await.stdout;
    assert_eq!(listed.lines().filter(|line| line.contains("fraud") && line.contains("drp_1")).count(), 3, "{listed}");
    let shown = shell.run("report show rpt_1").await.stdout;
    assert!(shown.contains("rita@example.org") && shown.contains("It never ships."), "{shown}");

    let dismissed = shell.run("report dismiss rpt_1 rpt_2 --reason Spam --no-mail").await;
    assert_eq!((dismissed.code, dismissed.stdout.matches("dismissed").count()), (0, 2), "{}", dismissed.stderr);
    let wrong = shell.run("report take-down rpt_3 --ground terms --reason Scam --subject ord_9").await;
    assert!(wrong.code != 0 && wrong.stderr.contains("existing drop, product or creator"), "{}", wrong.stderr);
    let taken_down = shell.run("report take-down rpt_3 --ground terms --reason Scam --subject prd_1").await;
    assert!(taken_down.stdout.contains("taken_down") && taken_down.stdout.contains("prd_1"), "{}", taken_down.stderr);
    assert_eq!(cluster.try_call("", "GET /v1/products/prd_1", Value::Null).await.0, 404);
    assert!(!shell.run("report list").await.stdout.contains("rpt_"));
    assert_eq!(shell.run("report list --all").await.stdout.matches("rpt_").count(), 3);
}
