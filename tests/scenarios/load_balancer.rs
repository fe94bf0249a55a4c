//! A load balancer avoids failed nodes: no read fails while nodes are killed one after another, and one hangs.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::edge::{Haproxy, Nginx};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use tokio::task::JoinSet;

use super::Report;

/// The interval of one reader's reads.
const READ_INTERVAL: Duration = Duration::from_millis(10);
/// Reads per reader between two faults.
const READS_BETWEEN_FAULTS: u64 = 30;

/// The load balancer under test.
#[derive(Debug, Clone, Copy)]
pub enum Balancer {
    Haproxy,
    Nginx,
}

/// Kills each node, including the leader, `times` times. At the end the leader hangs: the load balancer has a timeout
/// for each kind of request, and retries on another node.
pub async fn run(
    cluster: &mut Cluster,
    seed: &SeededRng,
    by: Balancer,
    readers: usize,
    times: usize,
) -> Result<Report> {
    let nodes = cluster.ids();
    let mut report = Report::new(&format!("{by:?} in front, each of {} nodes killed {times} times", nodes.len()));
    let shop = Shop::open(cluster, seed.seed(), 1).await?;
    let drop_id = shop.open_drop(1_000, 0).await?;
    // Kept until the end.
    let (haproxy, nginx) = match by {
        Balancer::Haproxy => (Some(Haproxy::start(cluster.urls()).await?), None),
        Balancer::Nginx => (None, Some(Nginx::start(cluster.urls()).await?)),
    };
    let url = haproxy.as_ref().map(Haproxy::url).or_else(|| nginx.as_ref().map(Nginx::url)).expect("one is there");
    // The drop is read linearizably from the leader, the others from the local state.
    let paths = [format!("/v1/drops/{drop_id}"), format!("/v1/products/{}", shop.product()), "/v1/drops".to_owned()];
    let readers = Readers::start(&url, paths.to_vec(), readers)?;
    let mut leaders = 0;
    for id in nodes.iter().cycle().take(nodes.len() * times) {
        readers.wait_reads(READS_BETWEEN_FAULTS).await?;
        leaders += usize::from(cluster.wait_leader(STATE_TIMEOUT).await? == *id);
        cluster.kill(*id)?;
        readers.wait_reads(READS_BETWEEN_FAULTS).await?;
        cluster.wait_leader(STATE_TIMEOUT).await?;
        cluster.start(*id)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
    }
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.pause(leader).await?;
    readers.wait_reads(READS_BETWEEN_FAULTS).await?;
    cluster.resume(leader)?;
    let (reads, failures, slowest) = readers.finish().await?;
    report.add_line(format!("{reads} reads, {} failed; {leaders} of the killed nodes led", failures.len()));
    report.add_line(format!("the slowest read took {} ms", slowest.as_millis()));
    ensure!(failures.is_empty(), "reads failed: {}", failures[..failures.len().min(5)].join("; "));
    Ok(report)
}

/// Clients that read until they are stopped.
struct Readers {
    inner: Arc<Inner>,
    tasks: JoinSet<(Vec<String>, Duration)>,
}

struct Inner {
    /// By reader.
    reads: Vec<AtomicU64>,
    stop: AtomicBool,
}

impl Inner {
    fn reads(&self) -> Vec<u64> {
        self.reads.iter().map(|reads| reads.load(Ordering::Relaxed)).collect()
    }
}

impl Readers {
    fn start(url: &str, paths: Vec<String>, count: usize) -> Result<Self> {
        let reads = (0..count).map(|_| AtomicU64::new(0)).collect();
        let shared = Arc::new(Inner { reads, stop: AtomicBool::new(false) });
        let mut at_work = JoinSet::new();
        for reader in 0..count {
            let (api, shared) = (Api::new()?, shared.clone());
            let url = format!("{url}{}", paths[reader % paths.len()]);
            at_work.spawn(async move { read(&api, &url, &shared, reader).await });
        }
        Ok(Readers { inner: shared, tasks: at_work })
    }

    async fn wait_reads(&self, reads: u64) -> Result<()> {
        let before = self.inner.reads();
        wait::until("readers to read", STATE_TIMEOUT, async || {
            let more = self.inner.reads().into_iter().zip(&before).map(|(now, before)| now - before).min();
            ensure!(more >= Some(reads), "{more:?} of {reads} reads");
            Ok(())
        })
        .await
    }

    /// Returns the number of reads, the failures, and the longest latency.
    async fn finish(mut self) -> Result<(u64, Vec<String>, Duration)> {
        self.inner.stop.store(true, Ordering::Relaxed);
        let (mut failures, mut slowest) = (Vec::new(), Duration::ZERO);
        while let Some(reader) = self.tasks.join_next().await {
            let (failed, slow) = reader?;
            failures.extend(failed);
            slowest = slowest.max(slow);
        }
        Ok((self.inner.reads().iter().sum(), failures, slowest))
    }
}

async fn read(api: &Api, url: &str, shared: &Inner, reader: usize) -> (Vec<String>, Duration) {
    let (mut failures, mut slowest) = (Vec::new(), Duration::ZERO);
    while !shared.stop.load(Ordering::Relaxed) {
        let began = Instant::now();
        match api.get(url, None).await {
            Ok(answer) if answer.status == 200 => {}
            Ok(answer) => failures.push(format!("{url}: {} {}", answer.status, answer.body)),
            Err(error) => failures.push(format!("{url}: {error:#}")),
        }
        slowest = slowest.max(began.elapsed());
        shared.reads[reader].fetch_add(1, Ordering::Relaxed);
        wait::delay(READ_INTERVAL).await;
    }
    (failures, slowest)
}
