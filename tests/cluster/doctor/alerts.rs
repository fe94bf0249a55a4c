//! Operators hear of trouble and of waiting work without asking.

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::{Api, PASSWORD};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::gateway::KeyAccess;
use livedrop_harness::relay::Relay;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use super::shop::{Services, record_backup};
use crate::browser::Browser;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_failed_backup_and_a_report_are_shown_and_emailed_once() {
    let services = Services::start().await.unwrap();
    services.gateway.record();
    let test = async |cluster: &mut Cluster| {
        services.connect(cluster);
        let (api, node) = (Api::new()?, cluster.url(1).to_owned());
        api.register(&node, "ada", "buyer").await?;
        let new =
            json!({ "email": "olga@example.com", "password": PASSWORD, "display_name": "Olga", "role": "operator" });
        let created = api.post(&format!("{node}/v1/admin/accounts"), Some(&cluster.operator(1)?), new).await?;
        created.expect_status(201, "creating an operator")?;
        record_backup(cluster, 0)?;
        let mut operator = Browser::signed_in(&node, "olga@example.com", PASSWORD).await?;

        cluster.operate(&["backup", "record", "--failed", "the bucket is full"])?;
        ensure!(operator.get("/ops").await?.1.contains("The last backup failed: the bucket is full"));
        wait_for_alerts(&services.relay, &["the bucket is full"]).await?;

        let report = json!({ "url": node, "category": "child_abuse", "explanation": "Look.", "good_faith": true });
        api.post(&format!("{node}/v1/abuse_reports"), None, report).await?.expect_status(201, "reporting")?;
        ensure!(operator.get("/ops").await?.1.contains("1 abuse report to decide"));
        wait_for_alerts(&services.relay, &["the bucket is full", "Open abuse reports: 1."]).await?;

        // A restart repeats neither.
        cluster.stop(1).await?;
        cluster.start(1)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
        record_backup(cluster, 0)?;
        wait_for_alerts(&services.relay, &["the bucket is full", "reports: 1.", "pass again: Backup"]).await?;
        services.expect_account_checks(0).await.context("the dashboard asks no other service")
    };
    Cluster::with(services.options(1).unwrap(), test).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_key_that_is_revoked_during_a_sale_is_emailed_at_once() {
    let services = Services::start().await.unwrap();
    let test = async |cluster: &mut Cluster| {
        services.connect(cluster);
        let shop = Shop::open(cluster, 1, 1).await?;
        let operator = cluster.operator(1)?;
        let node = cluster.url(1);
        let new =
            json!({ "email": "olga@example.com", "password": PASSWORD, "display_name": "Olga", "role": "operator" });
        let created = shop.api.post(&format!("{node}/v1/admin/accounts"), Some(&operator), new).await?;
        created.expect_status(201, "creating an operator")?;
        let drop_id = shop.open_short_drop(1, 600).await?;

        services.gateway.set_key_access(KeyAccess::Revoked);
        let order = shop.order(&drop_id, 0, "one", Some("pm_card_visa")).await?.context("the drop sells")?;
        wait_for_alerts(&services.relay, &["rejects the secret key (401)"]).await?;
        let report = shop.api.get(&format!("{node}/v1/admin/doctor?cached=true"), Some(&operator)).await?.body;
        ensure!(report.to_string().contains("neither charge nor refund"), "{report}");
        let trace = cluster.operate(&["trace", &order])?;
        ensure!(trace.contains("401") && !cluster.log_text(1)?.contains("Zq7x"), "{trace}");
        Ok(())
    };
    Cluster::with(services.options(1).unwrap().set_text("sellers", "approval", "open"), test).await.unwrap();
}

/// Waits until the operator has exactly these alerts, and nobody else has any.
async fn wait_for_alerts(relay: &Relay, parts: &[&str]) -> Result<()> {
    wait::until(&format!("alerts with {parts:?}"), STATE_TIMEOUT, async || {
        let alerts = Vec::from_iter(relay.messages().into_iter().filter(|message| message.id.starts_with("alert_")));
        let mut pairs = alerts.iter().zip(parts);
        let are_expected = pairs.all(|(alert, part)| alert.to == "olga@example.com" && alert.text.contains(part));
        ensure!(are_expected && alerts.len() == parts.len(), "{alerts:#?}");
        ensure!(alerts.iter().filter(|alert| alert.text.contains("Open abuse reports")).count() <= 1, "{alerts:#?}");
        Ok(())
    })
    .await
}
