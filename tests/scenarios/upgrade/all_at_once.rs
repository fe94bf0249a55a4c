//! The upgrade from a release that is too old for a rolling one. Nodes refuse to run beside it, and leave their data as
//! that release can open it. Started on all nodes, the new release upgrades the data, and also an old backup.

use std::path::Path;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::wait;
use livedrop_harness::workload::buyer::Purchase;
use livedrop_harness::workload::shop::Shop;
use serde_json::Value;

use super::{OLDER_STATE_VERSION, Releases};
use crate::rolling_restart::versions;
use crate::{Report, conclude};

/// The exit code of a node whose setup is wrong, which systemd does not restart.
const SETUP_EXIT_CODE: i32 = 2;
const ADVICE: &str = "stop all nodes and then start this version on all";

/// Needs room for one more node.
pub(super) async fn run(cluster: &mut Cluster, seed: u64, releases: Releases<'_>) -> Result<Report> {
    let mut report = Report::new("refusals beside a release that is too old, and an upgrade of all nodes at once");
    let mut shop = Shop::open(cluster, seed, 1).await?;
    let drop_id = shop.open_drop(1_000, 0).await?;
    buy_at_each_node(cluster, &shop, &drop_id, "before").await?;
    let before = versions(cluster, &shop).await?;
    let backup = cluster.folder().join("older.backup");
    let backup = backup.to_str().context("the path is text")?;
    cluster.operate(&["backup", backup])?;

    restart_one_member(cluster, releases).await?;
    buy_at_each_node(cluster, &shop, &drop_id, "after-one").await?;
    report.add_line("a restarted member stopped with advice, and the older release opened its data again");

    start_older_member_late(cluster, releases).await?;
    buy_at_each_node(cluster, &shop, &drop_id, "after-two").await?;
    ensure!(versions(cluster, &shop).await? == before, "the cluster has changed");
    report.add_line("a majority served nothing, and stopped when an older member returned; their data opened again");

    join_new_node(cluster, releases.newer).await?;
    report.add_line("a new node stopped with advice, without a data directory and without becoming a member");

    restart_all(cluster, releases.newer).await?;
    let after = versions(cluster, &shop).await?;
    ensure!(after.0 > OLDER_STATE_VERSION, "the cluster is ready with state version {}", after.0);
    buy_at_each_node(cluster, &shop, &drop_id, "upgraded").await?;
    report.add_line(format!("from state version {} ({:?}) to {} ({:?})", before.0, before.1, after.0, after.1));
    conclude(cluster, &mut shop, &mut report).await?;

    restore(cluster, backup).await?;
    let restored = shop.api.get(&format!("{}/v1/drops/{drop_id}", cluster.url(1)), None).await?;
    let held = &restored.expect_status(200, "reading the restored drop")?.body["items"][0]["held"];
    ensure!(*held == cluster.ids().len(), "{held} units are held in the restored drop");
    report.add_line("a backup of the older release was restored and served");
    Ok(report)
}

async fn buy_at_each_node(cluster: &Cluster, shop: &Shop, drop_id: &str, phase: &str) -> Result<()> {
    for id in cluster.ids() {
        let purchase = Purchase { drop_id: drop_id.to_owned(), buyer: 0, key: format!("{phase}-{id}"), quantity: 1 };
        let outcome = shop.buy(&purchase, id, STATE_TIMEOUT).await;
        ensure!(outcome.is_ok(), "{phase}: {outcome:?}");
    }
    Ok(())
}

async fn restart_one_member(cluster: &mut Cluster, releases: Releases<'_>) -> Result<()> {
    cluster.stop(1).await?;
    start(cluster, &[1], releases.newer)?;
    require_advice(cluster, 1).await?;

    start(cluster, &[1], releases.older)?;
    cluster.wait_ready(STATE_TIMEOUT).await
}

async fn start_older_member_late(cluster: &mut Cluster, releases: Releases<'_>) -> Result<()> {
    let ids = cluster.ids();
    let (&late, others) = ids.split_last().context("a cluster has nodes")?;
    for id in &ids {
        cluster.stop(*id).await?;
    }

    start(cluster, others, releases.newer)?;
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let refused = cluster.api().get(&format!("{}/v1/drops", cluster.url(leader)), None).await?;
    refused.expect_status(503, "reading data of an older release")?;

    start(cluster, &[late], releases.older)?;
    for id in others {
        require_advice(cluster, *id).await?;
    }

    start(cluster, others, releases.older)?;
    cluster.wait_ready(STATE_TIMEOUT).await
}

async fn join_new_node(cluster: &mut Cluster, newer: &Path) -> Result<()> {
    let (id, peer, http) = cluster.next_node();
    let mut progress = cluster.start_livedropctl(&["member", "add", &peer, "--http", &http, "--learner"])?;
    let token = loop {
        let step = progress.next_step().await?.context("no node is invited")?;
        if let Some(token) = step["start"]["token"].as_str() {
            break token.to_owned();
        }
    };

    cluster.use_program(newer);
    cluster.join(&token, &[cluster.addresses(1).0])?;
    require_advice(cluster, id).await?;
    cluster.mark_removed(id);

    ensure!(!cluster.data_directory(id).join("IDENTITY").exists(), "node {id} has made a data directory");
    let listed: Value = serde_json::from_str(&cluster.operate(&["member", "list"])?)?;
    ensure!(listed["members"][id - 1]["role"] == "invited", "{listed}");
    Ok(())
}

/// Restarts the nodes in turn without waiting for readiness, so that the first ones meet older members for a moment.
async fn restart_all(cluster: &mut Cluster, newer: &Path) -> Result<()> {
    let ids = cluster.ids();
    for id in &ids {
        cluster.stop(*id).await?;
        let logged = cluster.log_text(*id)?.len();
        start(cluster, &[*id], newer)?;
        if Some(id) == ids.first() {
            wait::until("the first node to meet an older member", STATE_TIMEOUT, async || {
                ensure!(cluster.log_text(*id)?[logged..].contains("waiting for a member that is older"));
                Ok(())
            })
            .await?;
        }
    }
    cluster.wait_ready(STATE_TIMEOUT).await
}

async fn restore(cluster: &mut Cluster, backup: &str) -> Result<()> {
    for id in cluster.ids() {
        cluster.stop(id).await?;
        std::fs::remove_dir_all(cluster.data_directory(id))?;
    }

    cluster.rename("restored")?;
    for id in cluster.ids() {
        cluster.run_livedropd(id, &["restore", "--from", backup, "--of", "test"])?;
        cluster.start(id)?;
    }
    cluster.wait_ready(STATE_TIMEOUT).await
}

fn start(cluster: &mut Cluster, ids: &[usize], program: &Path) -> Result<()> {
    cluster.use_program(program);
    ids.iter().try_for_each(|id| cluster.start(*id))
}

async fn require_advice(cluster: &mut Cluster, id: usize) -> Result<()> {
    let status = cluster.wait_exit(id).await?;
    let log = cluster.log_text(id)?;
    let last_line = log.lines().rfind(|line| line.starts_with("livedropd: ")).unwrap_or_default();
    ensure!(status.code() == Some(SETUP_EXIT_CODE) && last_line.contains(ADVICE), "node {id}: {status}, {last_line}");
    Ok(())
}
