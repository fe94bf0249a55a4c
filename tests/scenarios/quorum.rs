//! With one of three nodes down, purchases continue. With two down, the last one rejects purchases in time and still
//! serves local reads, and the rejected purchases succeed with the same keys when the others are back.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::outcome::Outcome;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::buyer::Purchase;
use livedrop_harness::workload::shop::Shop;

use super::{Report, conclude};

const BUYERS: usize = 20;
/// The promised response time without a quorum.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(2);
/// The tolerance for a busy machine.
const MARGIN: Duration = Duration::from_secs(1);

/// The remaining node, and how the others fail.
#[derive(Debug, Clone, Copy)]
pub struct Case {
    /// Whether the remaining node is the leader at first.
    pub leader_stays: bool,
    /// SIGSTOP instead of a shutdown and a SIGKILL: connections stay open, without responses.
    pub paused: bool,
}

pub async fn run(cluster: &mut Cluster, seed: &SeededRng, case: Case, writes_alone: usize) -> Result<Report> {
    let mut report = Report::new(&format!("one and then two of three nodes away: {case:?}"));
    let mut shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let drop_id = shop.open_drop(100_000, 0).await?;
    let purchase = |part: &str, number: usize| Purchase {
        drop_id: drop_id.clone(),
        buyer: number % BUYERS,
        key: format!("{part}-{number}"),
        quantity: 1,
    };

    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let followers: Vec<usize> = cluster.ids().into_iter().filter(|id| *id != leader).collect();
    let (first, second, alone) = match case.leader_stays {
        true => (followers[0], followers[1], leader),
        false => (followers[0], leader, followers[1]),
    };
    take_down(cluster, &shop, first, case.paused).await?;
    for number in 0..BUYERS {
        let node = if number % 2 == 0 { second } else { alone };
        let outcome = shop.attempt(&purchase("one-away", number), node).await;
        ensure!(outcome.is_ok(), "with node {first} away, node {node} answers {outcome:?}");
    }
    report.add_line(format!("node {first} away: {BUYERS} of {BUYERS} purchases acknowledged at the first try"));
    // Local reads may be stale, and the last commit arrives just after its response.
    wait::until("the remaining node to apply every purchase", STATE_TIMEOUT, async || {
        let read = shop.read_stock(alone, &drop_id, false).await?;
        ensure!(read.held + read.sold >= BUYERS as u64, "{read:?}");
        Ok(())
    })
    .await?;

    match case.paused {
        true => take_down(cluster, &shop, second, true).await?,
        false => {
            shop.recorder.fault("kill", second);
            cluster.kill(second)?;
        }
    }
    let began = Instant::now();
    // The node learns that it is alone while it tries the first one.
    let mut answers = vec![write_alone(&shop, purchase("alone", 0), alone).await?];
    let others = async {
        let mut others = Vec::new();
        for number in 1..writes_alone {
            others.push(write_alone(&shop, purchase("alone", number), alone).await?);
        }
        Ok(others)
    };
    let (others, read_took) = tokio::try_join!(others, check_without_quorum(&shop, alone, &drop_id))?;
    answers.extend(others);
    let slowest = answers.iter().map(|(_, took)| *took).max().unwrap_or_default();
    let no_quorum = answers.iter().filter(|(reason, _)| reason.contains("no_quorum")).count();
    ensure!(no_quorum > 0, "never no_quorum: {answers:?}");
    report.add_line(format!(
        "node {alone} alone: {writes_alone} writes answered 503 ({no_quorum} no_quorum, {} outcome_unknown), the slowest in {} ms; {writes_alone} local reads answered",
        answers.len() - no_quorum,
        slowest.as_millis()
    ));
    let slowest = slowest.max(read_took);
    report.check_target(slowest <= RESPONSE_TIMEOUT + MARGIN, format!("a response without a quorum took {slowest:?}"));
    report.add_line(format!("alone for {} ms", began.elapsed().as_millis()));

    for id in [first, second] {
        shop.recorder.fault("return", id);
        if case.paused {
            cluster.resume(id)?;
        } else {
            cluster.start(id)?;
        }
    }
    cluster.wait_ready(STATE_TIMEOUT).await?;
    for number in 0..writes_alone {
        let outcome = shop.buy(&purchase("alone", number), number % 3 + 1, STATE_TIMEOUT).await;
        ensure!(outcome.is_ok(), "repeated after the return: {outcome:?}");
    }
    report.add_line(format!("after the return the same {writes_alone} keys have one order each"));
    conclude(cluster, &mut shop, &mut report).await?;
    Ok(report)
}

async fn take_down(cluster: &mut Cluster, shop: &Shop, id: usize, paused: bool) -> Result<()> {
    if paused {
        shop.recorder.fault("pause", id);
        return cluster.pause(id).await;
    }
    shop.recorder.fault("stop", id);
    cluster.stop(id).await
}

/// Tries to buy from the last node, which responds that it cannot sell, and then a local read. Returns the reason,
/// and how long the purchase took.
async fn write_alone(shop: &Shop, purchase: Purchase, alone: usize) -> Result<(String, Duration)> {
    let requested_at = Instant::now();
    let outcome = shop.attempt(&purchase, alone).await;
    let took = requested_at.elapsed();
    let reason = match outcome {
        Outcome::Refused { reason } | Outcome::Unknown { reason } if reason.starts_with("503") => reason,
        other => bail!("a write without a quorum was answered {other:?}"),
    };
    let read = shop.read_stock(alone, &purchase.drop_id, false).await.context("a local read without a quorum")?;
    ensure!(read.held + read.sold >= BUYERS as u64, "a local read without a quorum lost purchases: {read:?}");
    Ok((reason, took))
}

/// Linearizable reads are refused with a `Retry-After`, and the node is not ready. Returns how long the read took.
async fn check_without_quorum(shop: &Shop, alone: usize, drop_id: &str) -> Result<Duration> {
    let url = &shop.urls[alone - 1];
    let requested_at = Instant::now();
    let read = shop.api.get(&format!("{url}/v1/drops/{drop_id}?consistency=linearizable"), None).await?;
    let took = requested_at.elapsed();
    ensure!(read.status == 503 && read.code() == "no_quorum", "a linearizable read: {} {}", read.status, read.body);
    ensure!(read.retry_after, "503 without Retry-After");
    wait::until("the last node to report that it is not ready", STATE_TIMEOUT, async || {
        let ready = shop.api.get(&format!("{url}/readyz"), None).await?;
        ensure!(ready.status == 503, "it answers {}", ready.status);
        Ok(())
    })
    .await?;
    // The metric of the alert for missing quorum.
    let client = reqwest::Client::builder().no_proxy().build()?;
    wait::until("its metrics to show the missing quorum", STATE_TIMEOUT, async || {
        let text = client.get(format!("{url}/metrics")).send().await?.error_for_status()?.text().await?;
        ensure!(text.contains("\nlivedrop_raft_has_quorum 0\n"), "they do not");
        Ok(())
    })
    .await?;
    Ok(took)
}
