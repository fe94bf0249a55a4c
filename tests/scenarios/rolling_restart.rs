//! A rolling restart under load, optionally with an upgrade from an older program. No request may fail permanently, and
//! the state must be equal while both versions run.

use std::path::Path;
use std::time::Instant;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::outcome::Outcome;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::probe::{self, Probe};
use livedrop_harness::workload::shop::Shop;

use super::{Report, conclude};

const BUYERS: usize = 50;

/// Restarts every node `rounds` times, with the program `newer` if it is given.
pub async fn run(cluster: &mut Cluster, seed: &SeededRng, rounds: usize, newer: Option<&Path>) -> Result<Report> {
    let every = probe::PURCHASE_INTERVAL.as_millis();
    let mut report =
        Report::new(&format!("each node restarted {rounds} times in turn, a new purchase every {every} ms"));
    let mut shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let drop_id = shop.open_drop(1_000_000, 0).await?;
    let probe = Probe::start(&shop, &drop_id, &seed.seed().to_string());
    let before = versions(cluster, &shop).await?;
    if let Some(newer) = newer {
        cluster.use_program(newer);
    }
    let mut took = Vec::new();
    for _ in 0..rounds {
        for id in cluster.ids() {
            let acknowledged = shop.recorder.acknowledged();
            shop.recorder.wait_acknowledged(acknowledged + 20, STATE_TIMEOUT).await?;
            shop.recorder.fault("restart", id);
            let began = Instant::now();
            cluster.stop(id).await?;
            cluster.start(id)?;
            cluster.wait_ready(STATE_TIMEOUT).await?;
            took.push(began.elapsed());
            let hashes = cluster.hashes().await?;
            let same = hashes.windows(2).all(|two| two[0].hash == two[1].hash);
            ensure!(same && hashes.len() == cluster.ids().len(), "after node {id} was restarted: {hashes:?}");
        }
    }
    if newer.is_some() {
        wait_version_activated(cluster, &shop, &mut report, before).await?;
    }
    let undecided = probe.finish().await?;
    ensure!(undecided == 0, "{undecided} purchases were never decided");
    report.add_durations("from stopping a node to all ready", &took);

    let history = shop.recorder.history();
    let (mut repeated, mut lost) = (0, Vec::new());
    for attempt in history.attempts() {
        match &attempt.outcome {
            Outcome::Ok { .. } => {}
            Outcome::Refused { .. } | Outcome::Unknown { .. } => repeated += 1,
            Outcome::Rejected { status, code, .. } => lost.push(format!("{status} {code}")),
        }
    }
    ensure!(lost.is_empty(), "{} requests failed permanently: {:?}", lost.len(), &lost[..lost.len().min(5)]);
    let acknowledged = shop.recorder.acknowledged();
    report
        .add_line(format!("{acknowledged} purchases acknowledged, {repeated} requests repeated, 0 failed permanently"));
    conclude(cluster, &mut shop, &mut report).await?;
    Ok(report)
}

/// The active state version, and the program versions of the nodes.
pub(super) async fn versions(cluster: &Cluster, shop: &Shop) -> Result<(u64, Vec<String>)> {
    let seen = shop.api.get(&format!("{}/v1/cluster", cluster.url(1)), None).await?.body;
    let nodes = seen["nodes"].as_array().context("/v1/cluster lists nodes")?;
    let version = |node: &serde_json::Value| node["version"].as_str().unwrap_or("unknown").to_owned();
    Ok((seen["rules"].as_u64().unwrap_or(1), nodes.iter().map(version).collect()))
}

/// Waits until the cluster activates a state version that the older program did not support.
pub(super) async fn wait_version_activated(
    cluster: &Cluster,
    shop: &Shop,
    report: &mut Report,
    before: (u64, Vec<String>),
) -> Result<()> {
    let now = wait::until("a newer state version to be activated", STATE_TIMEOUT, async || {
        let now = versions(cluster, shop).await?;
        ensure!(now.0 > before.0, "the cluster still has state version {}", now.0);
        Ok(now)
    })
    .await?;
    report.add_line(format!("from state version {} ({:?}) to {} ({:?})", before.0, before.1, now.0, now.1));
    Ok(())
}
