//! What a purchase, a read, a page view and a live update cost in a drop with few items and in one with many.

pub mod cancellation;

use std::cell::Cell;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::browser::html;
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::carts::{self, Piece};
use livedrop_harness::workload::shop::Shop;
use reqwest::{Client, Response};
use tokio::time::timeout;

use super::Report;

#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    /// The items of the two drops, the smaller one first.
    pub items: [usize; 2],
    /// At least one. The drops alternate, and the report has the medians.
    pub rounds: usize,
    /// The duration of each load.
    pub round: Duration,
}

const CONNECTIONS: usize = 32;
const STOCK: u64 = 1_000_000;
/// No hold expires during a run.
const HOLD_SECONDS: u64 = 86_400;
/// The purchases whose live updates are counted.
const UPDATES: usize = 5;
/// After so long without data an update is complete.
const QUIET: Duration = Duration::from_millis(600);

#[derive(Debug, Clone, Copy)]
enum Load {
    Purchase,
    Read,
    PageView,
    /// The purchase outdates what the node has cached.
    PurchaseAndPageView,
}

const LOADS: [(Load, &str); 4] = [
    (Load::Purchase, "a purchase"),
    (Load::Read, "a read of the drop"),
    (Load::PageView, "a page view"),
    (Load::PurchaseAndPageView, "a purchase and a page view"),
];

struct Meter<'a> {
    cluster: &'a Cluster,
    shop: Shop,
    /// The node that gets all requests.
    url: &'a str,
    purchases: Cell<usize>,
}

/// A drop on sale.
struct Sale<'a> {
    drop_id: String,
    pieces: &'a [Piece],
}

pub async fn measure(cluster: &mut Cluster, seed: &SeededRng, size: Parameters) -> Result<Report> {
    let [few, many] = size.items;
    ensure!(UPDATES <= few && few < many, "the smaller drop comes first, and needs {UPDATES} items");
    let mut report = Report::new(&format!("costs in drops of {few} and {many} items"));
    report.add_line(cluster.version()?.lines().next().unwrap_or_default());
    let shop = Shop::open(cluster, seed.seed(), CONNECTIONS).await?;
    let pieces = shop.create_pieces(many, "EUR").await?;
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let meter = Meter { cluster, shop, url: cluster.url(leader), purchases: Cell::new(0) };
    let sales = [meter.open(&pieces[..few], STOCK).await?, meter.open(&pieces, STOCK).await?];
    let linear = many as f64 / few as f64;

    for (load, what) in LOADS {
        let (mut times, mut bytes) = ([Vec::new(), Vec::new()], [0.0; 2]);
        for _ in 0..size.rounds {
            for (index, sale) in sales.iter().enumerate() {
                let (time, response_bytes) = meter.cost(load, sale, size.round).await?;
                times[index].push(time);
                bytes[index] = response_bytes as f64;
            }
        }
        compare(&mut report, &format!("{what}, µs of CPU time on all nodes"), times.map(median), linear);
        if matches!(load, Load::Read | Load::PageView) {
            compare(&mut report, &format!("{what}, bytes without compression"), bytes, linear);
        }
    }
    let (small, large) = (meter.update_bytes(&pieces[..few]).await?, meter.update_bytes(&pieces).await?);
    // An update has what changed, so only longer numbers may add to it.
    compare(&mut report, "a live update of the page, bytes", [small[0], large[0]], 1.5);
    compare(&mut report, "a live update of the API's stream, bytes", [small[1], large[1]], 1.1 * linear);
    report.operations = meter.purchases.get() as u64;
    Ok(report)
}

fn compare(report: &mut Report, what: &str, [small, large]: [f64; 2], ratio_max: f64) {
    let ratio = large / small;
    report.add_line(format!("{what}: {small:.0} and {large:.0}, {ratio:.1} ×"));
    report.check_target(ratio <= ratio_max, format!("{what}: {ratio:.1} ×, and at most {ratio_max:.1} × are allowed"));
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

impl Meter<'_> {
    async fn open<'a>(&self, pieces: &'a [Piece], stock: u64) -> Result<Sale<'a>> {
        Ok(Sale { drop_id: self.shop.open_drop_with(carts::cart_drop(pieces, stock, HOLD_SECONDS)).await?, pieces })
    }

    /// Buys the items in turn.
    async fn buy(&self, sale: &Sale<'_>, buyer: usize) -> Result<()> {
        let number = self.purchases.replace(self.purchases.get() + 1);
        let sku = &sale.pieces[number % sale.pieces.len()].sku;
        let new = serde_json::json!({ "drop_id": sale.drop_id, "sku": sku, "quantity": 1 });
        let (url, key) = (format!("{}/v1/orders", self.url), format!("purchase-{number}"));
        self.shop
            .api
            .post_keyed(&url, &self.shop.buyers[buyer], &key, new)
            .await?
            .expect_status(201, "buying")
            .map(drop)
    }

    /// Returns the size of what was read.
    async fn request(&self, load: Load, sale: &Sale<'_>, buyer: usize) -> Result<usize> {
        if matches!(load, Load::Purchase | Load::PurchaseAndPageView) {
            self.buy(sale, buyer).await?;
        }
        let path = match load {
            Load::Purchase => return Ok(0),
            Load::Read => "/v1/drops",
            Load::PageView | Load::PurchaseAndPageView => "/drops",
        };
        Ok(self.shop.api.get_bytes(&format!("{}{path}/{}", self.url, sale.drop_id)).await?.len())
    }

    /// The microseconds of CPU time that all nodes spend on one request, and the size of a response.
    async fn cost(&self, load: Load, sale: &Sale<'_>, duration: Duration) -> Result<(f64, usize)> {
        let cpu_time = || self.cluster.ids().into_iter().map(|id| self.cluster.cpu_time(id)).sum::<Result<Duration>>();
        let bytes = self.request(load, sale, 0).await?;
        let (before, end, count) = (cpu_time()?, Instant::now() + duration, Cell::new(0_u32));
        let connection = async |buyer: usize| {
            while Instant::now() < end {
                self.request(load, sale, buyer).await?;
                count.set(count.get() + 1);
            }
            anyhow::Ok(())
        };
        try_join_all((0..CONNECTIONS).map(&connection)).await?;
        Ok(((cpu_time()? - before).as_secs_f64() * 1e6 / f64::from(count.get()), bytes))
    }

    /// The bytes that the page's stream and the API's get when a one-off piece goes into a cart.
    async fn update_bytes(&self, pieces: &[Piece]) -> Result<[f64; 2]> {
        let (sale, client) = (self.open(pieces, 1).await?, Client::builder().no_proxy().build()?);
        let page = self.shop.api.get_bytes(&format!("{}/drops/{}", self.url, sale.drop_id)).await?;
        let live_path = html::live_path(&String::from_utf8_lossy(&page)).context("the page has no live stream")?;
        let open = async |path: String| client.get(format!("{}{path}", self.url)).send().await?.error_for_status();
        let (mut of_page, mut of_api) =
            (open(live_path).await?, open(format!("/v1/drops/{}/events", sale.drop_id)).await?);
        // A stream begins with the current state.
        tokio::try_join!(receive(&mut of_page), receive(&mut of_api))?;
        let mut sizes = [Vec::new(), Vec::new()];
        for buyer in 0..UPDATES {
            self.buy(&sale, buyer).await?;
            let (page_bytes, api_bytes) = tokio::try_join!(receive(&mut of_page), receive(&mut of_api))?;
            sizes[0].push(page_bytes as f64);
            sizes[1].push(api_bytes as f64);
        }
        Ok(sizes.map(median))
    }
}

/// Waits for data, and counts it until the stream is quiet.
async fn receive(stream: &mut Response) -> Result<usize> {
    let mut bytes = 0;
    while let Ok(chunk) = timeout(if bytes == 0 { STATE_TIMEOUT } else { QUIET }, stream.chunk()).await {
        bytes += chunk?.context("a stream has ended")?.len();
    }
    ensure!(bytes > 0, "{} sent nothing", stream.url());
    Ok(bytes)
}
