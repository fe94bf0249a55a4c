//! Purchases race the takedown of a creator: none has a later log index, and afterwards no public route shows the product.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::outcome::Outcome;
use livedrop_harness::photos::photo;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use super::Report;

/// More than the entry of a takedown marks, so that the oldest drops are stopped before a tick reaches them.
const DROPS: usize = 40;
const BUYERS: usize = 16;
/// The leader repeats each purge after this time.
const PURGE_REPEAT_SECONDS: u64 = 2;
const NAME: &str = "Copper lantern";

/// `cache` is the URL of a cache in front of the nodes, in which products do not expire.
pub async fn run(cluster: &mut Cluster, seed: &SeededRng, cache: Option<&str>, rounds: usize) -> Result<Report> {
    let mut report = Report::new(&format!("{BUYERS} buyers race {rounds} takedowns of a creator with {DROPS} drops"));
    let shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let (node, operator) = (shop.urls[0].clone(), cluster.operator(1)?);
    let picture = shop.upload_picture(&shop.creator, 1, &photo(seed.seed(), 64, 48).into()).await?;
    let product = format!("{node}/v1/products/{}", shop.product());
    shop.api
        .patch(&product, &shop.creator, json!({"pictures": [picture]}))
        .await?
        .expect_status(200, "adding a picture")?;
    let mut drops = Vec::new();
    for _ in 0..DROPS {
        drops.push(shop.open_drop(1_000_000, 0).await?);
    }
    let public = Public::new(cache, &shop, &drops[0], &picture)?;
    let takedown = format!("{node}/v1/admin/takedowns/{}", shop.creator.id);
    public.wait_shown(true).await?;
    for round in 0..rounds {
        public.wait_cached(cluster, shop.product()).await?;
        let sold = AtomicUsize::new(0);
        let buyers = (0..BUYERS).map(|number| buy_until_paused(&shop, (round, number), &drops, &sold));
        let take_down = async {
            let is_rush = async || {
                ensure!(sold.load(Ordering::Relaxed) >= 5 * BUYERS, "too few purchases");
                Ok(())
            };
            wait::until("the rush", STATE_TIMEOUT, is_rush).await?;
            let response =
                shop.api.put(&takedown, &operator, json!({"ground": "illegal", "reason": "A copy."})).await?;
            let index = response.expect_status(200, "the takedown")?.index.context("a write has an index")?;
            public.wait_shown(false).await?;
            anyhow::Ok(index)
        };
        let (newest, index) = tokio::try_join!(try_join_all(buyers), take_down)?;
        let newest = newest.into_iter().max().unwrap_or_default();
        ensure!(newest <= index, "a purchase has the log index {newest}, after the takedown at {index}");
        report.add_line(format!("{} purchases, the last at index {newest}; takedown at {index}", sold.into_inner()));
        shop.api.delete(&takedown, &operator).await?.expect_status(204, "restoring")?;
        public.wait_shown(true).await?;
    }
    Ok(report)
}

/// Buys in one of the oldest drops until it is paused. Returns the log index of the last purchase.
async fn buy_until_paused(
    shop: &Shop,
    (round, number): (usize, usize),
    drops: &[String],
    sold: &AtomicUsize,
) -> Result<u64> {
    let (node, drop) = (&shop.urls[number % shop.urls.len()], &drops[number % 2]);
    let (mut newest, mut attempt) = (0, 0);
    loop {
        match shop.api.buy(node, &shop.buyers[number], &format!("{round}-{attempt}"), drop, 1).await {
            Outcome::Ok { index, .. } => {
                (newest, attempt) = (index, attempt + 1);
                sold.fetch_add(1, Ordering::Relaxed);
            }
            Outcome::Rejected { code, .. } if code == "drop_paused" => return Ok(newest),
            Outcome::Rejected { code, .. } => bail!("a purchase was rejected with {code}"),
            // The same key tells what became of it.
            Outcome::Refused { .. } | Outcome::Unknown { .. } => wait::delay(Duration::from_millis(50)).await,
        }
    }
}

/// The public routes that show the product.
struct Public {
    client: reqwest::Client,
    nodes: Vec<String>,
    cache: Option<String>,
    /// Each path with what its body contains while it shows the product.
    routes: Vec<(String, String)>,
}

impl Public {
    fn new(cache: Option<&str>, shop: &Shop, drop: &str, picture: &str) -> Result<Self> {
        let (product, creator) = (shop.product(), &shop.creator.id);
        let routes = [
            ("/".to_owned(), NAME),
            ("/search?q=lantern".to_owned(), "Copper"),
            (format!("/drops/{drop}"), NAME),
            (format!("/creators/{creator}"), NAME),
            (format!("/pictures/{picture}/160"), ""),
            ("/v1/search?q=lantern".to_owned(), product),
            ("/v1/search/suggest?q=copp".to_owned(), product),
            ("/v1/products".to_owned(), product),
            (format!("/v1/products/{product}"), product),
            ("/v1/drops".to_owned(), product),
            (format!("/v1/drops?creator_id={creator}"), product),
            (format!("/v1/drops/{drop}"), product),
            (format!("/v1/drops/{drop}.ics"), NAME),
            (format!("/v1/creators/{creator}"), ""),
        ];
        Ok(Public {
            client: reqwest::Client::builder().no_proxy().build()?,
            nodes: shop.urls.to_vec(),
            cache: cache.map(str::to_owned),
            routes: routes.map(|(path, words)| (path, words.to_owned())).into(),
        })
    }

    /// Waits until every route shows the product, or none. The cache comes last, so that no lagging node fills it again.
    async fn wait_shown(&self, is_shown: bool) -> Result<()> {
        let what = if is_shown { "the product to be shown" } else { "the product to be hidden" };
        for front in self.nodes.iter().chain(&self.cache) {
            for (path, words) in &self.routes {
                let url = format!("{front}{path}");
                wait::until(what, STATE_TIMEOUT, async || self.expect_at(&url, words, is_shown).await).await?;
            }
        }
        Ok(())
    }

    /// Waits until the cache holds the product, and no purge of an earlier change can stand in for the takedown's.
    async fn wait_cached(&self, cluster: &mut Cluster, product: &str) -> Result<()> {
        let Some(cache) = &self.cache else { return Ok(()) };
        wait::until("earlier purges to be over", STATE_TIMEOUT, async || {
            let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
            ensure!(cluster.metric(leader, "livedrop_cdn_lag_entries").await? == 0.0, "some are pending");
            let response = self.client.get(format!("{cache}/v1/products/{product}")).send().await?;
            let age: u64 = response.headers().get("age").context("the response has no age")?.to_str()?.parse()?;
            ensure!(age > PURGE_REPEAT_SECONDS, "the product has been cached for {age} s");
            Ok(())
        })
        .await?;
        self.wait_shown(true).await
    }

    async fn expect_at(&self, url: &str, words: &str, is_shown: bool) -> Result<()> {
        let response = self.client.get(url).send().await?;
        let status = response.status().as_u16();
        ensure!(status == 200 || status == 404, "{url}: {status}");
        let shows = status == 200 && String::from_utf8_lossy(&response.bytes().await?).contains(words);
        ensure!(shows == is_shown, "{url}: {status}, shows the product: {shows}");
        Ok(())
    }
}
