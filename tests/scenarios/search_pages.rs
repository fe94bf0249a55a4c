//! Pages of search results while buyers take and release stock: each product appears exactly once, in every order, although
//! each page comes from another node, and one of them has lost its index in between.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};

use anyhow::{Context, Result, ensure};
use futures_util::{StreamExt, TryStreamExt, stream};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

/// More than a cursor can list one by one.
const PRODUCTS: usize = 330;
const PAGE_SIZE: usize = 60;
/// Orders that are placed or cancelled between two pages, at least.
const CHANGES_PER_PAGE: usize = 4;
const SORTS: [&str; 5] = ["relevance", "newest", "price", "-price", "starts_at"];

pub async fn check(cluster: &mut Cluster, seed: &mut SeededRng) -> Result<()> {
    let shop = Shop::open(cluster, seed.seed(), 2).await?;
    let (drop_id, products) = open_drop(&shop).await?;
    let mut pager = Buyer::new(&shop, &drop_id, 0, seed)?;
    let mut other = Buyer::new(&shop, &drop_id, 1, seed)?;

    for sort in SORTS {
        let mut reader = Reader::new(sort);
        let is_done = AtomicBool::new(false);
        let reading = async {
            let read = reader.read_pages(&mut pager, usize::MAX).await;
            is_done.store(true, Ordering::Relaxed);
            read
        };
        let buying = async {
            // More changes than that would fill the cursor, which is no fault.
            for _ in 0..20 {
                if is_done.load(Ordering::Relaxed) {
                    break;
                }
                other.take_or_release().await?;
            }
            Ok(())
        };
        tokio::try_join!(reading, buying)?;
        reader.ensure_each_once(&products)?;
    }

    let mut reader = Reader::new("relevance");
    reader.read_pages(&mut pager, 2).await?;
    lose_index(cluster, 3).await?;
    reader.read_pages(&mut pager, usize::MAX).await?;
    reader.ensure_each_once(&products)
}

/// A drop with one cheap unit of each product. Every other product also has a dear one, so that selling the cheap one changes
/// its price instead of its status.
async fn open_drop(shop: &Shop) -> Result<(String, Vec<String>)> {
    let price_of = |number: usize| json!({ "amount": 1_000 + number * 37 % 500, "currency": "EUR" });
    let making = stream::iter(0..PRODUCTS).map(|number| make_product(shop, number, price_of(number)));
    let products: Vec<String> = making.buffered(16).try_collect().await?;

    let mut items = Vec::new();
    for (number, id) in products.iter().enumerate() {
        let price = price_of(number);
        items.push(json!({ "sku": format!("cheap-{number}"), "product_id": id, "stock": 1, "price": price }));
        if number % 2 == 0 {
            let price = json!({ "amount": 9_000, "currency": "EUR" });
            items.push(json!({ "sku": format!("dear-{number}"), "product_id": id, "stock": 1, "price": price }));
        }
    }

    let new = json!({
        "product_id": products[0], "items": items, "cart": false, "hold_seconds": 3_600,
        "per_customer_limit": 0, "limit_per_card": false, "share_per_source": false,
    });
    let opened = shop.api.post(&format!("{}/v1/drops", shop.urls[0]), Some(&shop.creator), new).await?;
    Ok((text(&opened.expect_status(201, "opening a drop")?.body["id"])?, products))
}

async fn make_product(shop: &Shop, number: usize, price: Value) -> Result<String> {
    let new = json!({ "name": format!("Beaker {number}"), "price": price });
    let made = shop.api.post(&format!("{}/v1/products", shop.urls[0]), Some(&shop.creator), new).await?;
    text(&made.expect_status(201, "making a product")?.body["id"])
}

async fn lose_index(cluster: &mut Cluster, node: usize) -> Result<()> {
    cluster.stop(node).await?;
    std::fs::remove_dir_all(cluster.data_directory(node).join("search"))?;
    cluster.start(node)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;
    Ok(())
}

fn text(value: &Value) -> Result<String> {
    value.as_str().map(str::to_owned).with_context(|| format!("{value} is no text"))
}

/// Reserves cheap units, and cancels her orders again.
struct Buyer<'a> {
    shop: &'a Shop,
    drop_id: &'a str,
    number: usize,
    seed: SeededRng,
    orders: Vec<String>,
    requests: usize,
}

impl<'a> Buyer<'a> {
    fn new(shop: &'a Shop, drop_id: &'a str, number: usize, seed: &mut SeededRng) -> Result<Self> {
        let seed = SeededRng::new(seed.below(u64::MAX));
        Ok(Buyer { shop, drop_id, number, seed, orders: Vec::new(), requests: 0 })
    }

    async fn take_or_release(&mut self) -> Result<()> {
        self.requests += 1;
        let (api, account) = (&self.shop.api, &self.shop.buyers[self.number]);
        let (url, key) = (&self.shop.urls[self.requests % self.shop.urls.len()], format!("change-{}", self.requests));

        if self.orders.len() > 8 && self.seed.below(2) == 0 {
            let path = format!("{url}/v1/orders/{}/cancel", self.orders.remove(0));
            api.post_keyed(&path, account, &key, json!({})).await?.expect_status(200, "cancelling an order")?;
            return Ok(());
        }

        let sku = format!("cheap-{}", self.seed.below(PRODUCTS as u64));
        let order = json!({ "drop_id": self.drop_id, "sku": sku, "quantity": 1 });
        let placed = api.post_keyed(&format!("{url}/v1/orders"), account, &key, order).await?;
        if placed.code() != "sold_out" {
            self.orders.push(text(&placed.expect_status(201, "placing an order")?.body["id"])?);
        }
        Ok(())
    }
}

struct Reader {
    sort: &'static str,
    /// The query for the next page; `None` after the last.
    query: Option<String>,
    pages: usize,
    sightings: BTreeMap<String, usize>,
}

impl Reader {
    fn new(sort: &'static str) -> Self {
        Reader { sort, query: Some("consistency=linearizable".to_owned()), pages: 0, sightings: BTreeMap::new() }
    }

    /// Reads at most so many pages, each from the next node.
    async fn read_pages(&mut self, buyer: &mut Buyer<'_>, most: usize) -> Result<()> {
        let shop = buyer.shop;
        for _ in 0..most {
            let Some(query) = self.query.take() else { break };
            let node = &shop.urls[self.pages % shop.urls.len()];
            let url = format!("{node}/v1/search?q=beaker&sort={}&limit={PAGE_SIZE}&{query}", self.sort);
            let answer = wait::until("an index to be ready", STATE_TIMEOUT, async || {
                let answer = shop.api.get(&url, None).await?;
                ensure!(answer.status != 503, "{}", answer.body);
                Ok(answer)
            });
            let page = answer.await?.expect_status(200, "a search")?.body;

            for item in page["items"].as_array().context("a page has items")? {
                *self.sightings.entry(text(&item["id"])?).or_default() += 1;
            }
            self.pages += 1;

            // Every other page has all changes, and the rest come from an index that lags.
            let consistency = if self.pages.is_multiple_of(2) { "linearizable" } else { "local" };
            self.query =
                page["next_cursor"].as_str().map(|cursor| format!("consistency={consistency}&cursor={cursor}"));
            for _ in 0..CHANGES_PER_PAGE {
                buyer.take_or_release().await?;
            }
        }
        Ok(())
    }

    fn ensure_each_once(&self, products: &[String]) -> Result<()> {
        let missed = products.iter().filter(|id| !self.sightings.contains_key(*id)).count();
        let repeated = self.sightings.values().filter(|times| **times > 1).count();
        ensure!(missed + repeated == 0, "by {}, {missed} products were missed and {repeated} repeated", self.sort);
        Ok(())
    }
}
