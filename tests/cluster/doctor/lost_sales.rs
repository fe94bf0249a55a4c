//! The only node starts from an old copy of its data.

use std::process::Command;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::gateway::{self, Connectivity, Gateway};
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_old_copy_pauses_its_drops_even_if_stripe_answers_only_after_a_restart() {
    let (gateway, folder) = (Gateway::start().await.unwrap(), tempfile::tempdir().unwrap());
    let options = gateway::with_gateway(Options::of(1), &gateway.url(), folder.path()).unwrap();
    let test = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, 1, 1).await?;
        let drop_id = shop.open_drop(3, 3).await?;
        let (data, snapshot) = (cluster.data_directory(1), folder.path().join("snapshot"));
        let roll_back = || {
            std::fs::remove_dir_all(&data)?;
            ensure!(Command::new("cp").arg("-a").args([&snapshot, &data]).status()?.success());
            Ok(())
        };
        cluster.stop(1).await?;
        ensure!(Command::new("cp").arg("-a").args([&data, &snapshot]).status()?.success());
        start(cluster).await?;
        let order = shop.order(&drop_id, 0, "one", Some("pm_card_visa")).await?.context("the drop sells")?;
        ensure!(shop.wait_settled(&order, 0, STATE_TIMEOUT).await?.status == "confirmed");
        cluster.stop(1).await?;
        start(cluster).await?;
        ensure!(state(cluster, &drop_id).await? == (json!("live"), Value::Null), "a restart loses nothing");

        cluster.stop(1).await?;
        roll_back()?;
        start(cluster).await?;
        wait_for(cluster, &drop_id, "paused", "error").await?;
        cluster.stop(1).await?;
        start(cluster).await?;
        wait_for(cluster, &drop_id, "paused", "error").await?;
        let drop = shop.api.get(&format!("{}/v1/drops/{drop_id}", cluster.url(1)), None).await?.body;
        ensure!(drop["paused_by_restore"] == true, "the creator is not told why: {drop}");
        let resume = format!("/v1/drops/{drop_id}/resume");
        shop.post_until_decided(&resume, &shop.creator, "resume", json!({})).await?.expect_status(200, "resuming")?;
        wait_for(cluster, &drop_id, "live", "ok").await?;

        cluster.stop(1).await?;
        roll_back()?;
        gateway.set_connectivity(Connectivity::Refusing).await;
        start(cluster).await?;
        wait_for(cluster, &drop_id, "live", "unknown").await?;
        // The data is newer than the lost charge now.
        shop.api.register(cluster.url(1), "late", "buyer").await?;
        cluster.stop(1).await?;
        gateway.set_connectivity(Connectivity::Up).await;
        start(cluster).await?;
        wait_for(cluster, &drop_id, "paused", "error").await
    };
    Cluster::with(options, test).await.unwrap();
}

async fn start(cluster: &mut Cluster) -> Result<()> {
    cluster.start(1)?;
    cluster.wait_ready(STATE_TIMEOUT).await
}

/// The status of the drop, and of the finding about lost sales.
async fn state(cluster: &Cluster, drop_id: &str) -> Result<(Value, Value)> {
    let (api, node) = (cluster.api(), cluster.url(1));
    let drop = api.get(&format!("{node}/v1/drops/{drop_id}"), None).await?.body;
    let report = api.get(&format!("{node}/v1/admin/doctor?cached=true"), Some(&cluster.operator(1)?)).await?.body;
    let finding = report["findings"].as_array().context("no findings")?.iter().find(|it| it["check"] == "lost_sales");
    Ok((drop["status"].clone(), finding.map_or(Value::Null, |finding| finding["status"].clone())))
}

async fn wait_for(cluster: &Cluster, drop_id: &str, drop: &str, finding: &str) -> Result<()> {
    wait::until(&format!("a {drop} drop and the finding {finding}"), STATE_TIMEOUT, async || {
        let seen = state(cluster, drop_id).await?;
        ensure!(seen == (json!(drop), json!(finding)), "{seen:?}");
        Ok(())
    })
    .await
}
