//! Thousands of slow stream readers, and clients that read ten times more products than fit into the caches: the memory
//! of each node reaches a plateau, and readers that are too slow are disconnected.

use std::fmt::Write;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::open_files;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::background_activity::{BackgroundActivity, Pace};
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::workload::slow_readers::SlowReaders;
use livedrop_jepsen::checker::memory_plateau::{self, MemoryUsage};
use serde_json::json;
use tokio::task::JoinSet;

use super::Report;

/// Sizes of the response cache and of the state's block cache, in bytes: small, so that ten times as much can be
/// created in a minute.
const CACHE_BYTES: u64 = 256 << 10;
const STATE_CACHE_BYTES: u64 = 1 << 20;
/// Of each product.
const DESCRIPTION_BYTES: usize = 1_900;
const CACHE_OVERCOMMIT: u64 = 10;
/// Drops with open streams: few, so that each has many events, and readers are disconnected several times in a minute.
const DROPS: usize = 2;
const BUYERS: usize = 10;
const PACE: Pace = Pace {
    purchase_interval: Duration::from_millis(300),
    status_change_interval: Duration::from_millis(50),
    pays: true,
};
const BROWSERS: usize = 6;
/// Concurrent creations of products. With more, an unoptimised node on a busy machine misses the deadline of a write.
const CONCURRENT_CREATES: usize = 16;
/// The maximum memory for one reader: its send buffer, data in transit, and the connection.
const BYTES_PER_READER_MAX: u64 = 192 << 10;
/// Rows of the table.
const TABLE_ROWS: usize = 20;

/// The parameters.
#[derive(Debug, Clone)]
pub struct Parameters {
    pub readers: usize,
    pub duration: Duration,
    /// The pause of each client between two products.
    pub browse_interval: Duration,
    /// The output file for all samples.
    pub csv: Option<PathBuf>,
}

/// Small caches and buffers that fill up quickly, so that they do not hide other growth.
pub fn options(options: Options) -> Options {
    options
        .set("http", "cache_bytes", CACHE_BYTES)
        .set("storage", "state_cache_bytes", STATE_CACHE_BYTES)
        .set("storage", "log_cache_bytes", 4 << 20)
        .set("storage", "write_buffer_bytes", 4 << 20)
        .set("raft", "snapshot_every_entries", 5_000)
        .set("raft", "keep_entries", 5_000)
        .set("events", "keep_entries", 5_000)
        .set("events", "buffer_bytes", 1 << 20)
        .set("events", "stalled_ms", 3_000)
        .set("events", "heartbeat_ms", 1_000)
        // Every change of a drop's status would be indexed alone.
        .set("search", "commit_interval_ms", 3_000)
}

/// A sample of all measurements.
struct Sample {
    at: Duration,
    resident: Vec<u64>,
    open: usize,
    disconnected: u64,
    browsed: u64,
}

/// Needs a cluster with these [`options`].
pub async fn run(cluster: &mut Cluster, seed: &SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { readers, duration: lasts, browse_interval, csv } = size;
    let mut report = Report::new(&format!("{readers} slow readers for {} s, and a long browse", lasts.as_secs()));
    open_files::raise_limit(readers as u64 + 1_000)?;
    let shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let approval = format!("{}/v1/admin/seller_applications/{}/decision", shop.urls[0], shop.creator.id);
    let approved = shop.api.put(&approval, &cluster.operator(1)?, json!({ "approved": true })).await?;
    approved.expect_status(200, "giving the seller the full storage quota")?;
    let count = CACHE_OVERCOMMIT * (CACHE_BYTES + STATE_CACHE_BYTES) / DESCRIPTION_BYTES as u64;
    let products = make_products(&shop, usize::try_from(count)?).await?;
    let mut drops = Vec::new();
    for _ in 0..DROPS {
        drops.push(shop.open_drop(10_000_000, 0).await?);
    }
    let before: Vec<u64> = cluster.ids().into_iter().map(|id| cluster.resident_bytes(id)).collect::<Result<_>>()?;
    report.add_line(format!(
        "{} products of {DESCRIPTION_BYTES} bytes; memory per node {:?} MiB",
        products.len(),
        mib(&before)
    ));

    let streams: Vec<String> = (0..DROPS * shop.urls.len())
        .map(|number| {
            format!("{}/v1/drops/{}/events", shop.urls[number % shop.urls.len()], drops[number / shop.urls.len()])
        })
        .collect();
    let slow_readers = SlowReaders::start(&streams, readers)?;
    let browse = Browse::start(&shop, products, browse_interval);
    let activity = BackgroundActivity::start(&shop, &drops, PACE);
    let samples = collect_samples(cluster, &slow_readers, &browse, lasts).await?;
    activity.finish().await?;
    let browsed = browse.finish().await?;
    table(&samples, &mut report);
    if let Some(path) = csv {
        std::fs::write(&path, lines(&samples)).with_context(|| format!("writing {}", path.display()))?;
        report.add_line(format!("all samples are in {}", path.display()));
    }
    check(cluster, &samples, &before, readers, &mut report).await?;
    report.add_line(format!("{browsed} products were read without failures"));
    Ok(report)
}

/// Takes a hundred samples. A busy machine sends fewer events, so it goes on until they have filled a reader's buffers.
async fn collect_samples(
    cluster: &Cluster,
    slow_readers: &SlowReaders,
    browse: &Browse,
    lasts: Duration,
) -> Result<Vec<Sample>> {
    let (began, mut samples) = (Instant::now(), Vec::new());
    while began.elapsed() < lasts || (began.elapsed() < wait::stretched(lasts) && slow_streams(cluster).await? == 0.0) {
        let resident = cluster.ids().into_iter().map(|id| cluster.resident_bytes(id)).collect::<Result<_>>()?;
        let (open, cut, browsed) =
            (slow_readers.open(), slow_readers.disconnected(), browse.read.load(Ordering::Relaxed));
        samples.push(Sample { at: began.elapsed(), resident, open, disconnected: cut, browsed });
        wait::delay(lasts / 100).await;
    }
    Ok(samples)
}

/// How many streams all nodes have disconnected.
async fn slow_streams(cluster: &Cluster) -> Result<f64> {
    let mut total = 0.0;
    for id in cluster.ids() {
        total += cluster.metric(id, "livedrop_event_cuts_total").await?;
    }
    Ok(total)
}

async fn check(
    cluster: &Cluster,
    samples: &[Sample],
    before: &[u64],
    readers: usize,
    report: &mut Report,
) -> Result<()> {
    let nodes = before.len();
    let curve = |node: usize| MemoryUsage {
        process: format!("node {}", node + 1),
        samples: samples.iter().map(|sample| (sample.at, sample.resident[node])).collect(),
    };
    let curves: Vec<MemoryUsage> = (0..nodes).map(curve).collect();
    let growth: Vec<i64> = curves.iter().map(|curve| (curve.growth() / f64::from(1 << 20)) as i64).collect();
    let verdict = memory_plateau::check(&curves);
    report.add_line(format!("growth over the last third: {growth:?} MiB; plateau: {verdict}"));
    let (slow, mut evicted) = (slow_streams(cluster).await?, f64::MAX);
    for id in cluster.ids() {
        evicted = evicted.min(cluster.metric(id, "livedrop_cache_evictions_total").await?);
        let kept = cluster.metric(id, "livedrop_cache_bytes").await?;
        ensure!(kept <= CACHE_BYTES as f64, "node {id} keeps {kept} bytes of bodies");
    }
    report.add_line(format!(
        "the nodes disconnected {slow} slow streams, and evicted at least {evicted} cached responses"
    ));
    let most = samples.iter().map(|sample| sample.open).max().unwrap_or_default();
    report.add_line(format!("{most} of {readers} readers were connected at one time"));
    let room = BYTES_PER_READER_MAX * readers.div_ceil(nodes) as u64 + (128 << 20);
    for (place, before) in before.iter().enumerate() {
        let most = samples.iter().map(|sample| sample.resident[place]).max().unwrap_or_default();
        ensure!(most <= before + room, "node {} used {} MiB for its readers", place + 1, (most - before) >> 20);
    }
    ensure!(most * 10 >= readers * 9, "only {most} of {readers} readers were connected at one time");
    ensure!(slow > 0.0, "no stream was disconnected: the readers were not slow enough");
    ensure!(evicted > 0.0, "the caches were never full: the result is meaningless");
    if verdict.holds() { Ok(()) } else { bail!("{verdict}") }
}

fn table(samples: &[Sample], report: &mut Report) {
    report.add_line("seconds   MiB of each node      connected  cut so far  products looked at");
    for sample in samples.iter().step_by(samples.len().div_ceil(TABLE_ROWS).max(1)) {
        let Sample { at, resident, open, disconnected: cut, browsed } = sample;
        let nodes: String = mib(resident).iter().map(|mib| format!("{mib:>6}")).collect();
        report.add_line(format!("{:>7} {nodes:<22} {open:>9}  {cut:>10}  {browsed:>18}", at.as_secs()));
    }
}

fn lines(samples: &[Sample]) -> String {
    let mut lines = String::from("seconds,connected,cut,browsed,bytes of node 1,of node 2,and so on\n");
    for Sample { at, resident, open, disconnected: cut, browsed } in samples {
        let nodes: String = resident.iter().map(|bytes| format!(",{bytes}")).collect();
        // Writing to a String cannot fail.
        let _ = writeln!(lines, "{:.1},{open},{cut},{browsed}{nodes}", at.as_secs_f32());
    }
    lines
}

fn mib(bytes: &[u64]) -> Vec<u64> {
    bytes.iter().map(|bytes| bytes >> 20).collect()
}

async fn make_products(shop: &Shop, count: usize) -> Result<Vec<String>> {
    let mut makers = JoinSet::new();
    for maker in 0..CONCURRENT_CREATES {
        let shop = shop.clone();
        makers.spawn(async move {
            let mut made = Vec::new();
            for number in (maker..count).step_by(CONCURRENT_CREATES) {
                let description = format!("Number {number}. ").repeat(DESCRIPTION_BYTES / 14);
                let price = json!({ "amount": 4_999, "currency": "EUR" });
                let new = json!({ "name": format!("Lantern {number}"), "description": description, "price": price, "tags": [] });
                let url = format!("{}/v1/products", shop.urls[number % shop.urls.len()]);
                let answer = shop.api.post(&url, Some(&shop.creator), new).await?.expect_status(201, "making a product")?;
                made.push(answer.body["id"].as_str().context("a product has an id")?.to_owned());
            }
            Ok::<_, anyhow::Error>(made)
        });
    }
    let mut products = Vec::with_capacity(count);
    while let Some(made) = makers.join_next().await {
        products.extend(made??);
    }
    Ok(products)
}

/// Clients that read all products in a loop.
struct Browse {
    read: Arc<AtomicU64>,
    stop: Arc<AtomicBool>,
    tasks: JoinSet<Result<()>>,
}

impl Browse {
    fn start(shop: &Shop, products: Vec<String>, interval: Duration) -> Self {
        let (read, stop, mut at_work) = (Arc::<AtomicU64>::default(), Arc::<AtomicBool>::default(), JoinSet::new());
        let products = Arc::new(products);
        for browser in 0..BROWSERS {
            let (shop, products, read, stop) = (shop.clone(), products.clone(), read.clone(), stop.clone());
            at_work.spawn(async move {
                let node = &shop.urls[browser % shop.urls.len()];
                for product in products.iter().cycle().skip(browser / shop.urls.len() * products.len() / 2) {
                    if stop.load(Ordering::Relaxed) {
                        break;
                    }
                    let answer = shop.api.get(&format!("{node}/v1/products/{product}"), None).await?;
                    answer.expect_status(200, "looking at a product")?;
                    read.fetch_add(1, Ordering::Relaxed);
                    wait::delay(interval).await;
                }
                Ok(())
            });
        }
        Browse { read, stop, tasks: at_work }
    }

    async fn finish(mut self) -> Result<u64> {
        self.stop.store(true, Ordering::Relaxed);
        while let Some(ended) = self.tasks.join_next().await {
            ended??;
        }
        Ok(self.read.load(Ordering::Relaxed))
    }
}
