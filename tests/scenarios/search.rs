//! Search with many products: all nodes return the same results at one log index, pagination is complete and free of
//! duplicates despite new products, and a node can rebuild a lost index.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::search_queries;
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};
use tokio::task::JoinHandle;

use super::{Report, search_load};

/// Pages compared for each query.
const PAGES_COMPARED: usize = 3;
/// How often the nodes are compared, until no entry comes in between.
const COMPARISONS_MAX: usize = 5;
/// Buyers during the searches.
const BUYERS: usize = 16;
/// Open drops, so that some products can be bought.
const OPEN_DROPS: usize = 20;
/// Renamed products, and retired ones.
const CHANGED_PRODUCTS: usize = 50;
/// The interval at which products are created during the pagination test.
const CREATE_INTERVAL: Duration = Duration::from_millis(20);
/// The maximum 99th percentile of the time until a new product is found on every node.
const LAG_P99_MAX: Duration = Duration::from_secs(2);

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub products: usize,
    /// Searches per second while the indexing delay is measured, and the duration.
    pub rate: usize,
    pub seconds: u64,
    /// Purchases during searches.
    pub load: search_load::Parameters,
}

/// Checks the results, and measures nothing.
pub async fn check(cluster: &mut Cluster, seed: &mut SeededRng, products: usize) -> Result<()> {
    let mut report = Report::new(&format!("search over {products} products"));
    let shop = check_results(cluster, seed, products, &mut report).await?;
    let changes = ["bench", "search", "--rate", "1", "--duration", "1", "--changes", "5"].map(str::to_owned);
    // Polls for the new products can crowd out the other search. The next step allows no refusal.
    let is_only_overloaded = |output: &Value| {
        output["failed"].as_object().is_some_and(|failed| failed.keys().all(|reason| reason == "overloaded"))
    };
    index_lag_p99(&cluster.run_livedropctl_allowing(&changes, is_only_overloaded).await?)?;
    search_load::check(cluster, &shop).await
}

/// Checks the results, and measures searches, indexing, and purchases beside them.
pub async fn measure(cluster: &mut Cluster, seed: &mut SeededRng, size: Parameters) -> Result<Report> {
    let mut report = Report::new(&format!("search over {} products", size.products));
    let shop = check_results(cluster, seed, size.products, &mut report).await?;
    measure_index_lag(cluster, size, &mut report).await?;
    search_load::measure(cluster, &shop, size.load, &mut report).await?;
    Ok(report)
}

/// Creates the products, and compares nodes, pages and a rebuilt index.
async fn check_results(
    cluster: &mut Cluster,
    seed: &mut SeededRng,
    products: usize,
    report: &mut Report,
) -> Result<Shop> {
    let shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let began = Instant::now();
    let count = products.to_string();
    cluster.start_livedropctl(&["bench", "search", "--products", &count, "--duration", "0"])?.finish().await?;
    report.add_line(format!("{count} products made in {:.0} s", began.elapsed().as_secs_f32()));
    let products = all_products(&shop).await?;
    change_some(&shop, &products).await?;

    let queries = search_queries::queries_for(&products);
    let before = compare_nodes(cluster, &shop, &queries).await?;
    report.add_line(format!("{} queries, {PAGES_COMPARED} pages each: all nodes return the same", queries.len()));
    let sorts: &[&str] = &["sort=newest", "sort=price", "q=&sort=relevance"];
    for sort in sorts {
        check_pagination(cluster, &shop, sort, report).await?;
    }
    rebuild_index(cluster, &shop, &queries, seed, report).await?;
    ensure!(before > 0, "no query found anything: the result is meaningless");
    Ok(shop)
}

/// All products, from the state and not the index.
async fn all_products(shop: &Shop) -> Result<Vec<Value>> {
    shop.api.list(&format!("{}/v1/products", shop.urls[0]), None).await
}

/// Sells, renames and retires some products.
async fn change_some(shop: &Shop, products: &[Value]) -> Result<()> {
    for number in 0..OPEN_DROPS + 2 * CHANGED_PRODUCTS {
        let like = &products[number * 37 % products.len()];
        let product = make_product(shop, like["name"].as_str().unwrap_or_default(), number).await?;
        let url = format!("{}/v1/products/{product}", shop.urls[number % shop.urls.len()]);
        match number {
            0..OPEN_DROPS => {
                shop.api.open_drop(&shop.urls[0], &shop.creator, &product, 1 + number as u64, 0).await?;
            }
            number if number < OPEN_DROPS + CHANGED_PRODUCTS => {
                let name = json!({ "name": format!("Renamed lantern {number}") });
                shop.api.patch(&url, &shop.creator, name).await?.expect_status(200, "renaming a product")?;
            }
            _ => {
                shop.api.delete(&url, &shop.creator).await?.expect_status(204, "retiring a product")?;
            }
        }
    }
    Ok(())
}

async fn make_product(shop: &Shop, name: &str, number: usize) -> Result<String> {
    let price = json!({ "amount": 300 + number * 7 % 40_000, "currency": "EUR" });
    let new = json!({ "name": name, "description": "Made meanwhile.", "price": price, "tags": ["meanwhile"] });
    let url = format!("{}/v1/products", shop.urls[number % shop.urls.len()]);
    let answer = shop.api.post(&url, Some(&shop.creator), new).await?.expect_status(201, "making a product")?;
    answer.body["id"].as_str().map(str::to_owned).context("a product has an id")
}

/// Sends all queries to every node at one log index, and returns the number of products found. Fails when two nodes
/// differ.
async fn compare_nodes(cluster: &mut Cluster, shop: &Shop, queries: &[String]) -> Result<usize> {
    for _ in 0..COMPARISONS_MAX {
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        let index = cluster.applied_index(leader).await?;
        cluster.wait_applied(index, STATE_TIMEOUT).await?;
        let found = compare_pages(shop, queries, index).await;
        // Entries come in between that change no product, such as that of a new leader. The nodes may then have answered
        // at different indices.
        if cluster.wait_leader(STATE_TIMEOUT).await? == leader && cluster.applied_index(leader).await? == index {
            return found;
        }
    }
    bail!("the log grew during each of {COMPARISONS_MAX} comparisons")
}

async fn compare_pages(shop: &Shop, queries: &[String], index: u64) -> Result<usize> {
    let mut found = 0;
    for question in queries {
        let mut cursor = String::new();
        for number in 1..=PAGES_COMPARED {
            let path = format!("/v1/search?limit=20&{question}{cursor}");
            let pages = shop.urls.iter().map(|url| read_page(shop, format!("{url}{path}"), index));
            let pages = try_join_all(pages).await?;
            let first = &pages[0];
            if let Some(other) = pages.iter().position(|page| page != first) {
                let parts = ["items", "total", "facets", "has_more", "next_cursor"];
                let differ: Vec<_> = parts.into_iter().filter(|part| first[*part] != pages[other][*part]).collect();
                bail!("page {number} of {question} differs at node {} from node 1 in {differ:?}", other + 1);
            }
            found += first["items"].as_array().map_or(0, Vec::len);
            match first["next_cursor"].as_str() {
                Some(next) => cursor = format!("&cursor={next}"),
                None => break,
            }
        }
    }
    Ok(found)
}

/// Searches a node as soon as it has applied the log up to `index`.
async fn read_page(shop: &Shop, url: String, index: u64) -> Result<Value> {
    let answer = wait::until("a search to be answered", STATE_TIMEOUT, async || shop.api.get_since(&url, index).await);
    Ok(without_volatile_fields(answer.await?.body))
}

/// A page without fields that depend on node and time.
fn without_volatile_fields(mut page: Value) -> Value {
    if let Some(page) = page.as_object_mut() {
        page.remove("server_time");
        page.remove("indexed_index");
    }
    page
}

/// Reads all pages from alternating nodes while products are created; every older product must appear exactly once.
async fn check_pagination(cluster: &mut Cluster, shop: &Shop, sort: &str, report: &mut Report) -> Result<()> {
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let index = cluster.applied_index(leader).await?;
    let expected: BTreeSet<String> =
        all_products(shop).await?.iter().filter_map(|it| it["id"].as_str().map(str::to_owned)).collect();
    let making = ProductCreator::start(shop, sort);
    let (mut seen, mut cursor, mut pages) = (BTreeSet::new(), String::new(), 0);
    let (mut twice, began) = (0, Instant::now());
    for url in shop.urls.iter().cycle() {
        let page = shop.api.get_since(&format!("{url}/v1/search?limit=100&{sort}{cursor}"), index).await?.body;
        pages += 1;
        for item in page["items"].as_array().context("a page has items")? {
            let id = item["id"].as_str().context("a product has an id")?;
            twice += usize::from(!seen.insert(id.to_owned()));
        }
        match page["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => break,
        }
    }
    let took = began.elapsed().as_secs_f32();
    let made = making.finish().await?;
    let missed = expected.difference(&seen).count();
    let new = seen.difference(&expected).count();
    report.add_line(format!(
        "{sort}: {pages} pages in {took:.0} s over all nodes, {made} products made meanwhile, {new} of them on the way: \
         {missed} of {} missed, {twice} twice",
        expected.len()
    ));
    ensure!(made > 0, "no products were created during the test: the result is meaningless");
    ensure!(missed == 0 && twice == 0, "{sort}: {missed} products were missed and {twice} came twice");
    Ok(())
}

/// Measures with `livedropctl bench search` how soon new products are found, and the search latency.
async fn measure_index_lag(cluster: &Cluster, size: Parameters, report: &mut Report) -> Result<()> {
    let (rate, seconds) = (size.rate.to_string(), size.seconds.to_string());
    let measure = ["bench", "search", "--rate", &rate, "--duration", &seconds, "--changes", "5"].map(str::to_owned);
    let measured = cluster.run_livedropctl(&measure).await?;
    let times = |of: &str| {
        let at = |part: &str| measured[of][part].as_f64().unwrap_or(f64::NAN);
        format!("p50 {:.1} ms, p99 {:.1} ms, most {:.1} ms", at("p50"), at("p99"), at("max"))
    };
    report.add_line(format!("{} searches at {rate} a second: {}", measured["searches"], times("latency_ms")));
    report.add_line(format!("from the creation of a product until every node finds it: {}", times("lag_ms")));
    let p99 = index_lag_p99(&measured)?;
    report.check_target(p99 <= LAG_P99_MAX.as_secs_f64() * 1e3, format!("the index lags {p99:.0} ms behind (p99)"));
    Ok(())
}

/// Reads the lag from the output of `bench search`. Fails unless every node has found every new product.
fn index_lag_p99(measured: &Value) -> Result<f64> {
    let p99 = measured["lag_ms"]["p99"].as_f64().context("the lag was measured")?;
    ensure!(measured["lost"] == json!(0), "{} new products were never found", measured["lost"]);
    ensure!(p99 > 0.0, "no new product was found: the result is meaningless");
    Ok(p99)
}

/// Deletes the index of a stopped node: after the start it serves reads at once, and finally returns the same search
/// results as the others.
async fn rebuild_index(
    cluster: &mut Cluster,
    shop: &Shop,
    queries: &[String],
    seed: &mut SeededRng,
    report: &mut Report,
) -> Result<()> {
    let ids = cluster.ids();
    let node = ids[usize::try_from(seed.below(ids.len() as u64))?];
    cluster.stop(node).await?;
    let index = cluster.data_directory(node).join("search");
    std::fs::remove_dir_all(&index).with_context(|| format!("throwing {} away", index.display()))?;
    cluster.start(node)?;
    let began = Instant::now();
    cluster.wait_ready(STATE_TIMEOUT).await?;
    let read = shop.api.get(&format!("{}/v1/products/{}", cluster.url(node), shop.product()), None).await?;
    ensure!(read.status == 200, "without its index node {node} answers a read with {}", read.status);
    let ready = began.elapsed().as_secs_f32();
    wait::until("the index to be rebuilt", 10 * STATE_TIMEOUT, async || {
        let answer = shop.api.get(&format!("{}/v1/search?q=", cluster.url(node)), None).await?;
        ensure!(answer.status == 200, "a search is answered {} {}", answer.status, answer.body);
        Ok(())
    })
    .await?;
    let made = began.elapsed().as_secs_f32();
    ensure!(index.is_dir(), "{} was not rebuilt", index.display());
    compare_nodes(cluster, shop, queries).await?;
    report.add_line(format!(
        "node {node} without its index: ready after {ready:.1} s, searches after {made:.1} s with the same results"
    ));
    Ok(())
}

/// Creates products until it is stopped.
struct ProductCreator {
    stop: Arc<AtomicBool>,
    created: Arc<AtomicU64>,
    task: JoinHandle<Result<()>>,
}

impl ProductCreator {
    fn start(shop: &Shop, mark: &str) -> Self {
        let (stop, made) = (Arc::<AtomicBool>::default(), Arc::<AtomicU64>::default());
        let (shop, mark, over, count) = (shop.clone(), mark.to_owned(), stop.clone(), made.clone());
        let task = tokio::spawn(async move {
            for number in 0_usize.. {
                if over.load(Ordering::Relaxed) {
                    break;
                }
                make_product(&shop, &format!("Meanwhile lantern {mark} {number}"), number * 131).await?;
                count.fetch_add(1, Ordering::Relaxed);
                wait::delay(CREATE_INTERVAL).await;
            }
            Ok(())
        });
        ProductCreator { stop, created: made, task }
    }

    async fn finish(self) -> Result<u64> {
        self.stop.store(true, Ordering::Relaxed);
        self.task.await??;
        Ok(self.created.load(Ordering::Relaxed))
    }
}
