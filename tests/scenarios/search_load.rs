//! Purchases alone and during searches, in alternating rounds: searches must not slow down purchases much, and must
//! stay fast.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::Cluster;
use livedrop_harness::workload::background_purchases::{PAUSE, buy_beside};
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::workload::throughput::{PairedRounds, buy};
use serde_json::json;

use super::Report;

/// The warm-up of `bench search`.
const WARM_UP: Duration = Duration::from_secs(2);
/// The maximum slowdown of purchases by the searches.
const SLOWDOWN_MAX: f64 = 1.5;
/// The maximum 99th percentile of the search latency during purchases.
const P99_MAX: Duration = Duration::from_secs(1);

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    /// Searches per second.
    pub rate: usize,
    /// Pairs of rounds.
    pub rounds: usize,
    pub round: Duration,
}

/// Checks that searches and purchases succeed beside each other. Needs a cluster with products.
pub async fn check(cluster: &Cluster, shop: &Shop) -> Result<()> {
    let drop_id = shop.open_drop(100_000_000, 0).await?;
    // A node refuses a search only while it runs others, so with one connection to each it refuses none, however slow it is.
    let connections = cluster.urls().len().to_string();
    let search =
        ["bench", "search", "--rate", "50", "--duration", "1", "--connections", &connections].map(str::to_owned);
    let (searched, _) = buy_beside(cluster.run_livedropctl(&search), shop, &drop_id, "searching", PAUSE).await?;
    ensure!(searched["searches"].as_u64() > Some(0) && searched["failed"] == json!({}), "{searched}");
    Ok(())
}

/// Needs a cluster with products.
pub async fn measure(cluster: &Cluster, shop: &Shop, size: Parameters, report: &mut Report) -> Result<()> {
    let Parameters { rate, rounds, round } = size;
    let drop_id = shop.open_drop(100_000_000, 0).await?;
    let (at, lasts) = (rate.to_string(), round.as_secs().to_string());
    let search = ["bench", "search", "--rate", &at, "--duration", &lasts].map(str::to_owned);
    // A warm-up that is not measured.
    buy(shop, &drop_id, "browse-warm-up", WARM_UP).await?;
    let (mut pairs, mut p99s) = (PairedRounds::default(), Vec::new());
    for number in 0..rounds {
        let alone = buy(shop, &drop_id, &format!("browse-alone-{number}"), round).await?;
        let mark = format!("browse-beside-{number}");
        let (measured, beside) =
            tokio::join!(cluster.run_livedropctl(&search), buy(shop, &drop_id, &mark, WARM_UP + round));
        let (measured, beside) = (measured?, beside?);
        let time = |part: &str| measured["latency_ms"][part].as_f64().context("searches were measured");
        let (p50, p99) = (time("p50")?, time("p99")?);
        let searches = &measured["searches"];
        report.add_line(format!(
            "purchases per second: alone {alone:.0}, during {rate} searches per second {beside:.0}; {searches} searches: p50 {p50:.1} ms, p99 {p99:.1} ms"
        ));
        pairs.alone.push(alone);
        pairs.under_load.push(beside);
        p99s.push(p99);
    }
    let (alone, beside, times) = pairs.medians();
    report.add_line(format!(
        "purchases per second, median of {rounds}: alone {alone:.0}, under load {beside:.0}: {times:.2}x"
    ));
    report.check_target(times <= SLOWDOWN_MAX, format!("purchases are {times:.2} times slower during searches"));
    p99s.sort_unstable_by(f64::total_cmp);
    let p99 = p99s.get(p99s.len() / 2).copied().context("there is a round at least")?;
    report
        .check_target(p99 <= P99_MAX.as_secs_f64() * 1e3, format!("during purchases a search takes {p99:.0} ms (p99)"));
    Ok(())
}
