//! Purchases race the takedown of a creator: none has a later log index, and afterwards no public route shows the product.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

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
const HIDDEN_WITHIN: Duration = Duration::from_secs(2);
/// A product is cached for a minute, so one that is gone within this time was purged.
const PURGE_TIMEOUT: Duration = Duration::from_secs(45);
const NAME: &str = "Copper lantern";

/// `fronts` are the URLs at which the public reads: the nodes, or a cache in front of them.
pub async fn run(cluster: &mut Cluster, seed: &SeededRng, fronts: &[String], rounds: usize) -> Result<Report> {
    let mut report = Report::new(&format!("{BUYERS} buyers race {rounds} takedowns of a creator with {DROPS} drops"));
    cluster.wait_state_version(4, STATE_TIMEOUT).await?;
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
    let public = Public::new(fronts, &shop, &drops[0], &picture)?;
    let takedown = format!("{node}/v1/admin/takedowns/{}", shop.creator.id);
    let mut delays = Vec::new();
    for round in 0..rounds {
        wait::until("every public route shows the product", PURGE_TIMEOUT, async || public.expect(true).await).await?;
        let sold = AtomicUsize::new(0);
        let buyers = (0..BUYERS).map(|number| buy_until_paused(&shop, (round, number), &drops, &sold));
        let take_down = async {
            let is_rush = async || {
                ensure!(sold.load(Ordering::Relaxed) >= 5 * BUYERS, "too few purchases");
                Ok(())
            };
            wait::until("the rush", STATE_TIMEOUT, is_rush).await?;
            let began = Instant::now();
            let response =
                shop.api.put(&takedown, &operator, json!({"ground": "illegal", "reason": "A copy."})).await?;
            let index = response.expect_status(200, "the takedown")?.index.context("a write has an index")?;
            wait::until("no public route shows the product", PURGE_TIMEOUT, async || public.expect(false).await)
                .await?;
            anyhow::Ok((index, began.elapsed()))
        };
        let (newest, (index, delay)) = tokio::try_join!(try_join_all(buyers), take_down)?;
        let newest = newest.into_iter().max().unwrap_or_default();
        ensure!(newest <= index, "a purchase has the log index {newest}, after the takedown at {index}");
        report.add_line(format!("{} purchases, the last at index {newest}; takedown at {index}", sold.into_inner()));
        delays.push(delay);
        shop.api.delete(&takedown, &operator).await?.expect_status(204, "restoring")?;
    }
    let slowest = delays.iter().max().copied().unwrap_or_default();
    report.add_durations("from the request until no public route shows the product", &delays);
    report.check_target(slowest < HIDDEN_WITHIN, format!("the product was shown for {slowest:?}"));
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
    /// Each URL with what its body contains while it shows the product.
    routes: Vec<(String, String)>,
}

impl Public {
    fn new(fronts: &[String], shop: &Shop, drop: &str, picture: &str) -> Result<Self> {
        let (product, creator) = (shop.product(), &shop.creator.id);
        let routes = [
            ("/".to_owned(), NAME),
            ("/search?q=lantern".to_owned(), "Copper"),
            (format!("/drops/{drop}"), NAME),
            (format!("/creators/{creator}"), NAME),
            (format!("/pictures/{picture}/160"), ""),
            (format!("/art/preview/{product}"), ""),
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
        let at = |front: &String| routes.clone().map(|(path, words)| (format!("{front}{path}"), words.to_owned()));
        Ok(Public {
            client: reqwest::Client::builder().no_proxy().build()?,
            routes: fronts.iter().flat_map(at).collect(),
        })
    }

    async fn expect(&self, is_shown: bool) -> Result<()> {
        try_join_all(self.routes.iter().map(|(url, words)| self.expect_at(url, words, is_shown))).await.map(|_| ())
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
