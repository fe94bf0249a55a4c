//! More drops than fit into the page cache are viewed at random in four languages, on one follower: how many pages it
//! serves, and whether the cache keeps its size.

use std::cell::Cell;
use std::net::Ipv4Addr;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use futures_util::future::try_join_all;
use futures_util::{StreamExt, TryStreamExt, stream};
use livedrop_harness::browser::{Browser, Tls};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::{cpu_time, wait};
use serde_json::json;

use super::Report;

const LANGUAGES: [&str; 4] = ["en", "de", "es", "fr"];
const DROPS_PER_CREATOR: usize = 100;
const CONNECTIONS: usize = 64;
/// The first pages of a round are read, and then one of so many. Reading all would take the CPU from the node.
const READ_EVERY: u64 = 50;
const GAUGE: &str = "livedrop_page_cache_bytes";
const GAUGE_INTERVAL: Duration = Duration::from_millis(500);

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    /// At least one.
    pub drops: usize,
    /// The first round begins with an empty cache.
    pub rounds: usize,
    pub round: Duration,
}

pub fn options(options: Options) -> Options {
    options.with_client_tls()
}

/// Needs a cluster with these [`options`].
pub async fn run(cluster: &mut Cluster, seed: &mut SeededRng, size: Parameters) -> Result<Report> {
    let mut report = Report::new(&format!("{} drops are viewed at random in four languages", size.drops));
    report.add_line(cluster.version()?.lines().next().unwrap_or_default());
    let paths = open_drops(cluster, size.drops).await?;
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let node = cluster.ids().into_iter().find(|id| *id != leader).unwrap_or(leader);
    report.add_line(format!("memory before: {} MiB", cluster.resident_bytes(node)? >> 20));

    let (tls, address) = (Tls::trusting(&cluster.authority())?, cluster.http_addresses()[node - 1]);
    let browser =
        |_| (Browser::new(tls.clone(), Ipv4Addr::LOCALHOST.into(), vec![address]), SeededRng::new(seed.next_u64()));
    let mut browsers: Vec<_> = (0..CONNECTIONS).map(browser).collect();
    let mut cache_max = 0;
    for round in 1..=size.rounds {
        let cpu_times = || anyhow::Ok((cluster.cpu_time(node)?, cpu_time::of_process(std::process::id())?));
        let (began, before, totals) = (Instant::now(), cpu_times()?, Totals::default());
        let end = began + size.round;
        let views = try_join_all(browsers.iter_mut().map(|(browser, seed)| view(browser, seed, &paths, end, &totals)));
        let (_, cache) = tokio::try_join!(views, largest_cache(cluster, node, end))?;
        let (took, after, pages) = (began.elapsed(), cpu_times()?, totals.pages.get());
        report.add_line(format!(
            "round {round}: {:.0} pages per second of {} bytes each; CPU time per page {} µs on the node, {} µs in the \
             load; memory {} MiB",
            f64::from(pages) / took.as_secs_f64(),
            totals.bytes.get() / pages as usize,
            ((after.0 - before.0) / pages).as_micros(),
            ((after.1 - before.1) / pages).as_micros(),
            cluster.resident_bytes(node)? >> 20,
        ));
        cache_max = cache_max.max(cache).max(cluster.metric(node, GAUGE).await? as u64);
        report.operations += u64::from(pages);
    }

    let Some(limit) = cluster.setting("page_cache_bytes")? else {
        report.add_line("this version has no page cache");
        return Ok(report);
    };
    report.add_line(format!("{GAUGE} was at most {cache_max}; http.page_cache_bytes is {limit}"));
    let limit: u64 = limit.parse()?;
    ensure!(cache_max <= limit, "the page cache had {cache_max} bytes, and may have {limit}");
    ensure!(cache_max > 0 || limit == 0, "{GAUGE} is missing, or the cache has stayed empty");
    Ok(report)
}

fn product_name(number: usize) -> String {
    format!("Lantern {number} in copper")
}

/// Returns the paths of the drops' pages, once every node can search for their products.
async fn open_drops(cluster: &Cluster, count: usize) -> Result<Vec<String>> {
    let (api, node) = (cluster.api(), cluster.url(1));
    let mut creators = Vec::new();
    for number in 0..count.div_ceil(DROPS_PER_CREATOR) {
        creators.push(api.open_account(node, &format!("creator-{number}"), "creator").await?);
    }
    let open = async |number: usize| {
        let creator = &creators[number / DROPS_PER_CREATOR];
        let product = json!({
            "name": product_name(number), "description": "Hammered by hand, and one of few. ".repeat(10),
            "price": { "amount": 4_999, "currency": "EUR" },
        });
        let product = api.post(&format!("{node}/v1/products"), Some(creator), product).await?;
        let product = product.expect_status(201, "creating a product")?.body;
        let drop_id = api.open_drop(node, creator, product["id"].as_str().context("it has an id")?, 100, 0).await?;
        anyhow::Ok(format!("/drops/{drop_id}"))
    };
    let mut paths: Vec<String> = stream::iter(0..count - 1).map(&open).buffered(CONNECTIONS).try_collect().await?;
    // Products are indexed in order, so the last one is created alone.
    paths.push(open(count - 1).await?);
    for url in cluster.urls() {
        let url = format!("{url}/v1/search?creator_id={}&sort=newest&limit=1", creators[creators.len() - 1].id);
        wait::until("the search index", STATE_TIMEOUT, async || {
            let found = api.get(&url, None).await?.body;
            ensure!(found["items"][0]["name"] == product_name(count - 1), "the newest product is {found}");
            Ok(())
        })
        .await?;
    }
    Ok(paths)
}

#[derive(Default)]
struct Totals {
    pages: Cell<u32>,
    bytes: Cell<usize>,
}

/// Views at least one page, and more until `end`.
async fn view(
    browser: &mut Browser,
    seed: &mut SeededRng,
    paths: &[String],
    end: Instant,
    totals: &Totals,
) -> Result<()> {
    loop {
        let number = seed.below(paths.len() as u64) as usize;
        browser.language = LANGUAGES[seed.below(LANGUAGES.len() as u64) as usize];
        let page = browser.get(&paths[number]).await?;
        if page.status != 200 || (totals.pages.get() as usize) < CONNECTIONS || seed.below(READ_EVERY) == 0 {
            let html = page.expect_ok()?;
            let title = html.split_once("</title>").context("a page has a title")?.0;
            let is_right =
                title.contains(&product_name(number)) && title.contains(&format!("lang=\"{}\"", browser.language));
            ensure!(is_right, "{} in {} begins with {title}", page.path, browser.language);
        }
        totals.pages.set(totals.pages.get() + 1);
        totals.bytes.set(totals.bytes.get() + page.bytes());
        if Instant::now() >= end {
            return Ok(());
        }
    }
}

/// The highest value of the gauge until `end`; 0 if the node has none.
async fn largest_cache(cluster: &Cluster, node: usize, end: Instant) -> Result<u64> {
    let mut largest = 0;
    while let Some(left) = end.checked_duration_since(Instant::now()) {
        wait::delay(GAUGE_INTERVAL.min(left)).await;
        largest = largest.max(cluster.metric(node, GAUGE).await? as u64);
    }
    Ok(largest)
}
