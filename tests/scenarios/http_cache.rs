//! A cache in front of the cluster is purged in time: edits and sell-outs become visible soon, even if the leader
//! crashes.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::edge::Varnish;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

use super::Report;

/// The maximum staleness of a sold-out drop: it is cached for a second, and served stale for another one while it is
/// revalidated. Usually it is purged long before.
const SOLD_OUT_VISIBLE_WITHIN: Duration = Duration::from_secs(2);
/// The target for the purge of a product, also while the leader changes.
const EDIT_VISIBLE_WITHIN: Duration = Duration::from_secs(10);

/// The parameters.
pub struct Parameters {
    pub edits: usize,
    pub sell_outs: usize,
}

/// Needs a cluster with the options of [`Varnish::with_purges`]. Kills the leader halfway through the edits.
pub async fn run(cluster: &mut Cluster, varnish: &mut Varnish, seed: &SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { edits, sell_outs } = size;
    let mut report = Report::new(&format!("Varnish in front: {edits} edits, {sell_outs} drops sold out"));
    varnish.start(cluster.urls()).await?;
    let shop = Shop::open(cluster, seed.seed(), 1).await?;
    let cache = Cache { shop: &shop, url: varnish.url() };
    let product = format!("/v1/products/{}", shop.product());
    cache.expect_cached(&product).await?;
    report.add_line("a miss first, then hits, and 304 with the ETag");

    let mut seen = Vec::new();
    for number in 0..edits {
        if number == edits / 2 {
            let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
            cluster.kill(leader)?;
            seen.push(cache.edit(&cluster.urls()[leader % cluster.urls().len()], &product, number).await?);
            cluster.start(leader)?;
            cluster.wait_ready(STATE_TIMEOUT).await?;
        } else {
            seen.push(cache.edit(&shop.urls[number % shop.urls.len()], &product, number).await?);
        }
    }
    let slowest = seen.iter().max().copied().unwrap_or_default();
    report.add_durations("from an edit until it is visible, one leader killed", &seen);
    report.check_target(slowest < EDIT_VISIBLE_WITHIN, format!("an edit became visible after {slowest:?}"));

    let mut felt = Vec::new();
    for number in 0..sell_outs {
        felt.push(cache.sell_out(number).await?);
    }
    let slowest = felt.iter().max().copied().unwrap_or_default();
    report.add_durations("from the last acknowledged purchase until sold_out is visible", &felt);
    report.check_target(slowest < SOLD_OUT_VISIBLE_WITHIN, format!("the sell-out became visible after {slowest:?}"));
    Ok(report)
}

/// The cache, as seen by clients.
struct Cache<'a> {
    shop: &'a Shop,
    url: String,
}

impl Cache<'_> {
    async fn read(&self, path: &str) -> Result<Value> {
        let answer = self.shop.api.get(&format!("{}{path}", self.url), None).await?;
        ensure!(answer.status == 200, "{path} through the cache: {} {}", answer.status, answer.body);
        Ok(answer.body)
    }

    /// Whether it was a cache hit, and its ETag; with `known`, the status of a conditional request.
    async fn fetch(&self, path: &str, known: Option<&str>) -> Result<(u16, String, String)> {
        let mut request = reqwest::Client::builder().no_proxy().build()?.get(format!("{}{path}", self.url));
        if let Some(etag) = known {
            request = request.header("If-None-Match", etag);
        }
        let answer = request.send().await?;
        let header = |name: &str| answer.headers().get(name).and_then(|value| value.to_str().ok()).map(str::to_owned);
        let (kept, etag) = (header("X-Cache").unwrap_or_default(), header("ETag").context("an answer has an ETag")?);
        Ok((answer.status().as_u16(), kept, etag))
    }

    async fn expect_cached(&self, path: &str) -> Result<()> {
        let (status, first, etag) = self.fetch(path, None).await?;
        ensure!((status, first.as_str()) == (200, "miss"), "at first it is {first} {status}");
        // The new drop is purged, too, and once more if the cache was not there at first: that may come in between.
        wait::until("the answer to be cached", STATE_TIMEOUT, async || {
            let (status, second, _) = self.fetch(path, None).await?;
            ensure!((status, second.as_str()) == (200, "hit"), "then it is {second} {status}");
            let (status, third, _) = self.fetch(path, Some(&etag)).await?;
            ensure!((status, third.as_str()) == (304, "hit"), "with its ETag it is {third} {status}");
            Ok(())
        })
        .await
    }

    /// Renames the product, and returns how long the cache served the old name.
    async fn edit(&self, node: &str, path: &str, number: usize) -> Result<Duration> {
        let name = format!("Copper lantern {number}");
        // It must be cached when it is edited, or there is nothing to purge.
        self.read(path).await?;
        let change = wait::until("the edit to be taken", STATE_TIMEOUT, async || {
            let answer = self.shop.edit_product(node, &name).await?;
            ensure!(answer.status == 200, "it is {} {}", answer.status, answer.body);
            Ok(answer)
        });
        change.await?;
        let began = Instant::now();
        wait::until("the cache to show the edit", STATE_TIMEOUT, async || {
            let seen = self.read(path).await?;
            ensure!(seen["name"] == json!(name), "it shows {}", seen["name"]);
            Ok(())
        })
        .await?;
        let took = began.elapsed();
        let again = self.read(path).await?;
        ensure!(again["name"] == json!(name), "{} reappeared after {name}", again["name"]);
        Ok(took)
    }

    /// Sells the only unit of a cached drop, and returns how long the cache showed it as available.
    async fn sell_out(&self, number: usize) -> Result<Duration> {
        let drop_id = self.shop.open_drop(1, 0).await?;
        let path = format!("/v1/drops/{drop_id}");
        wait::until("the cache to show the drop", STATE_TIMEOUT, async || {
            let seen = self.read(&path).await?;
            ensure!(seen["status"] == "live", "it is {}", seen["status"]);
            Ok(())
        })
        .await?;
        let order = self.shop.order(&drop_id, 0, &format!("sold-out-{number}"), None).await?;
        let began = Instant::now();
        order.context("there is one unit")?;
        wait::until("the cache to show that it is sold out", STATE_TIMEOUT, async || {
            let seen = self.read(&path).await?;
            ensure!(seen["status"] == "sold_out", "it is {}", seen["status"]);
            Ok(())
        })
        .await?;
        Ok(began.elapsed())
    }
}
