//! Removing a healthy member while another one is down is refused without `--force`. With it, the cluster has no quorum
//! until the other one returns, and nothing is lost.

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::outcome::Outcome;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::buyer::Purchase;
use livedrop_harness::workload::shop::Shop;

use super::Report;

pub async fn run(cluster: &mut Cluster, seed: &SeededRng) -> Result<Report> {
    let mut report = Report::new("a member removed by force");
    let shop = Shop::open(cluster, seed.seed(), 2).await?;
    let drop_id = shop.open_drop(100, 0).await?;
    let purchase =
        |key: &str| Purchase { drop_id: drop_id.clone(), buyer: 0, key: format!("forced-{key}"), quantity: 1 };
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let others: Vec<usize> = cluster.running().into_iter().filter(|id| *id != leader).collect();
    let [down, goes] = others[..] else { anyhow::bail!("there are three nodes") };
    let bought = shop.buy(&purchase("before"), leader, STATE_TIMEOUT).await;
    ensure!(bought.is_ok(), "{bought:?}");

    cluster.kill(down)?;
    let remove = ["member", "remove", &goes.to_string()];
    let noticed = "the leader to notice the stopped node";
    let refused = wait::until_every(wait::PROGRAM_INTERVAL, noticed, STATE_TIMEOUT, async || {
        // Before that it would be an ordinary removal: wait until the other node counts as down.
        let listed: serde_json::Value = serde_json::from_str(&cluster.operate(&["member", "list"])?)?;
        let silent = listed["members"].as_array().context("members are listed")?.iter();
        let silent = silent.filter(|member| member["id"].as_str() == Some(&down.to_string()));
        let ms = silent.filter_map(|member| member["silent_ms"].as_str()?.parse::<u64>().ok()).next();
        ensure!(ms.is_some_and(|ms| ms > 1_000), "{listed}");
        Ok(cluster.operate(&[&remove[..], &["--yes"]].concat()))
    })
    .await?;
    let refused = refused.err().context("it was done without force")?.to_string();
    ensure!(refused.contains("--force") && refused.contains("no majority"), "{refused}");
    report.add_line("refused, because the cluster would lose its quorum");

    let mut forced = cluster.start_livedropctl(&[&remove[..], &["--force"]].concat())?;
    let first = forced.next_step().await?.context("it reports its steps")?;
    ensure!(first["text"].as_str().is_some_and(|text| text.contains("is recorded")), "{first}");
    cluster.start(down)?;
    forced.finish().await?;
    let status = cluster.wait_exit(goes).await?;
    ensure!(status.code() == Some(79), "node {goes} ended with {status}");
    cluster.wait_ready(STATE_TIMEOUT).await?;
    let again = shop.buy(&purchase("before"), leader, STATE_TIMEOUT).await;
    ensure!(matches!(again, Outcome::Ok { replayed: true, .. }), "what was bought before: {again:?}");
    let after = shop.buy(&purchase("after"), down, STATE_TIMEOUT).await;
    ensure!(after.is_ok(), "{after:?}");
    report.add_line(format!("forced: completed when node {down} was back, and both remaining nodes sell"));
    Ok(report)
}
