//! A creator with many products, drops and orders, and one with a tenth of each on another cluster. Everything can be
//! reached by paging, and no page or search of the studio takes more than twice as long for the larger one.

mod business;
mod downloads;

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::PASSWORD;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::gateway::since_epoch;

use super::Report;
use business::{Business, RARE_NAME};

/// The most by which ten times the data may slow a page down.
const RATIO_MAX: f64 = 2.0;
/// How often a first search is timed at most. Each time needs a restart.
const RESTARTS_MAX: usize = 3;

/// The size of the larger creator.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub products: usize,
    pub drops: usize,
    pub orders: usize,
    /// How often each page is timed.
    pub rounds: usize,
}

/// Checks the pages and lists of one creator, on a node that has yet to build its index of orders.
pub async fn check(cluster: &mut Cluster, size: Parameters) -> Result<()> {
    let studio = Studio::open(Business::set_up(cluster, size).await?).await?;
    studio.restart(cluster, "/studio/orders?q=Kim").await?;
    for (_, path) in studio.pages() {
        studio.get(&path).await?;
    }
    let mut report = Report::new("the lists of a large studio");
    downloads::check(cluster, &studio, &mut report).await?;
    check_lists(&studio, &mut report).await
}

/// Downloads a year of one creator's orders and journal.
pub async fn measure_downloads(cluster: &mut Cluster, orders: usize) -> Result<Report> {
    let size = Parameters { products: 50, drops: 50, orders, rounds: 0 };
    let studio = Studio::open(Business::set_up(cluster, size).await?).await?;

    let mut report = Report::new(&format!("the downloads of a year with {orders} orders"));
    downloads::check(cluster, &studio, &mut report).await?;
    Ok(report)
}

pub async fn measure(options: Options, size: Parameters) -> Result<Report> {
    ensure!(size.drops >= 20 && size.products >= size.drops, "it takes 20 drops, and a product for each");
    ensure!(size.orders >= 200, "it takes 200 orders");
    let both = async |large: &mut Cluster| {
        Cluster::with(options.clone(), async |small: &mut Cluster| compare(large, small, size).await).await
    };
    Cluster::with(options.clone(), both).await
}

async fn compare(large_cluster: &mut Cluster, small_cluster: &mut Cluster, size: Parameters) -> Result<Report> {
    let Parameters { products, drops, orders, rounds } = size;
    let mut report = Report::new(&format!("{products} products, {drops} drops and {orders} orders, against a tenth"));
    let began = Instant::now();
    let tenth = Parameters { products: products / 10, drops: drops / 10, orders: orders / 10, rounds };
    let (small, large) = (Business::set_up(small_cluster, tenth).await?, Business::set_up(large_cluster, size).await?);
    let (small, large) = (Studio::open(small).await?, Studio::open(large).await?);
    report.add_line(format!("set up in {:.0} s", began.elapsed().as_secs_f64()));

    let of_small = small.time_first_searches(small_cluster, rounds).await?;
    let of_large = large.time_first_searches(large_cluster, rounds).await?;
    for ((name, of_small), (_, of_large)) in of_small.into_iter().zip(of_large) {
        report.add_line(format!("the first search on a node, {name}: {}", times(of_small, of_large)));
    }
    for ((name, small_path), (_, large_path)) in small.pages().into_iter().zip(large.pages()) {
        let (mut of_small, mut of_large) = (Vec::new(), Vec::new());
        // In turns, so that other load on the machine slows both down alike.
        for _ in 0..rounds {
            of_small.push(small.time(&small_path).await?);
            of_large.push(large.time(&large_path).await?);
        }
        let (of_small, of_large) = (median(of_small)?, median(of_large)?);
        report.add_line(format!("{name}: {}", times(of_small, of_large)));
        let ratio = of_large.div_duration_f64(of_small);
        report.check_target(ratio <= RATIO_MAX, format!("{name} takes {ratio:.2} times as long"));
    }

    check_lists(&large, &mut report).await?;
    Ok(report)
}

/// Fails unless paging reaches everything, and a search finds the oldest order.
async fn check_lists(studio: &Studio, report: &mut Report) -> Result<()> {
    let Business { products, drops, orders, rare_order, .. } = &studio.business;
    for (list, ids) in [("products", products), ("drops", drops), ("orders", orders)] {
        let (reached, pages) = studio.follow_pages(&format!("/studio/{list}"), &format!("/studio/{list}/")).await?;
        let missing = ids.iter().filter(|id| !reached.contains(*id)).count();
        ensure!(missing == 0, "{missing} of {} {list} are on none of {pages} pages", ids.len());
        report.add_line(format!("all {} {list} are reached, on {pages} pages", ids.len()));
        report.operations += pages;
    }
    let (found, _) = studio.follow_pages(&format!("/studio/orders?q={RARE_NAME}"), "/studio/orders/").await?;
    ensure!(found.iter().eq([rare_order]), "a search for the oldest order finds {found:?}");
    Ok(())
}

fn times(small: Duration, large: Duration) -> String {
    let [of_small, of_large] = [small, large].map(|time| time.as_secs_f64() * 1e3);
    format!("{of_small:.1} ms, {of_large:.1} ms: {:.2}x", of_large / of_small)
}

fn median(mut times: Vec<Duration>) -> Result<Duration> {
    times.sort_unstable();
    times.get(times.len() / 2).copied().context("it takes a round at least")
}

/// The creator's browser.
struct Studio {
    business: Business,
    client: reqwest::Client,
    cookie: String,
}

impl Studio {
    async fn open(business: Business) -> Result<Self> {
        let shop = &business.shop;
        let session = shop.api.try_sign_in(&shop.urls[0], &shop.creator.name, PASSWORD).await?;
        let session = session.expect_status(201, "signing in")?.body;
        let token = |name: &str| session[name].as_str().context("a session has its tokens");
        let expires = since_epoch().as_secs() + session["expires_in"].as_u64().unwrap_or_default();
        let cookie = format!("livedrop_session={expires}~{}~{}", token("access_token")?, token("refresh_token")?);
        let client = reqwest::Client::builder().no_proxy().redirect(reqwest::redirect::Policy::none()).build()?;
        Ok(Studio { business, client, cookie })
    }

    /// The name and path of each page that is timed.
    fn pages(&self) -> Vec<(&'static str, String)> {
        let Business { products, drops, rare_order: order, shop, .. } = &self.business;
        let (product, drop, buyer) = (&products[0], &drops[0], &shop.buyers[0].name);
        let reference = &order[order.len() - 8..];
        vec![
            ("overview", "/studio".into()),
            ("drops", "/studio/drops".into()),
            ("search for a drop", "/studio/drops?q=heron".into()),
            ("the largest drop", format!("/studio/drops/{drop}")),
            ("new drop", "/studio/drops/new".into()),
            ("duplicate of a drop", format!("/studio/drops/new?from={drop}")),
            ("products", "/studio/products".into()),
            ("search for a product", "/studio/products?q=heron".into()),
            ("product", format!("/studio/products/{product}")),
            ("orders", "/studio/orders".into()),
            ("orders of the largest drop", format!("/studio/orders?drop={drop}")),
            ("orders to ship", "/studio/orders?status=to_ship".into()),
            ("shipped orders", "/studio/orders?status=shipped".into()),
            ("refunded orders", "/studio/orders?status=refunded".into()),
            ("disputed orders", "/studio/orders?status=disputed".into()),
            ("search for a common name", "/studio/orders?q=Kim".into()),
            ("search for a rare name", format!("/studio/orders?q={RARE_NAME}")),
            ("search without a result", "/studio/orders?q=Nobody".into()),
            ("search for an email address", format!("/studio/orders?q={buyer}%40example.com")),
            ("search for a reference", format!("/studio/orders?q={reference}")),
            ("order", format!("/studio/orders/{order}")),
            ("shipping", "/studio/shipping".into()),
            ("customers", "/studio/customers".into()),
            ("followers", "/studio/followers".into()),
            ("earnings", "/studio/earnings".into()),
            ("settings", "/studio/profile".into()),
        ]
    }

    async fn request(&self, path: &str) -> Result<reqwest::Response> {
        let url = format!("{}{path}", self.business.shop.urls[0]);
        let response = self.client.get(url).header("cookie", &self.cookie).send().await?;
        ensure!(response.status() == 200, "{path}: {}", response.status());
        Ok(response)
    }

    async fn get(&self, path: &str) -> Result<String> {
        Ok(self.request(path).await?.text().await?)
    }

    async fn time(&self, path: &str) -> Result<Duration> {
        let began = Instant::now();
        self.get(path).await?;
        Ok(began.elapsed())
    }

    /// Restarts the node, which then has no index of orders, and opens a page.
    async fn restart(&self, cluster: &mut Cluster, path: &str) -> Result<()> {
        cluster.stop(1).await?;
        cluster.start(1)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
        self.get(path).await.map(drop)
    }

    /// Times searches on a node that has yet to build its index. Afterwards it has one.
    async fn time_first_searches(&self, cluster: &mut Cluster, rounds: usize) -> Result<[(&'static str, Duration); 3]> {
        let rare_search = format!("/studio/orders?q={RARE_NAME}");
        let mut common = Vec::new();
        for _ in 0..rounds.min(RESTARTS_MAX) {
            self.restart(cluster, "/studio/profile").await?;
            common.push(self.time("/studio/orders?q=Kim").await?);
        }
        let waiting = self.time(&rare_search).await?;
        self.restart(cluster, "/studio").await?;
        // The creator reads the overview for longer than the index took.
        tokio::time::sleep(2 * waiting).await;
        let prepared = self.time(&rare_search).await?;
        Ok([
            ("at once for a common name", median(common)?),
            ("at once for the oldest order, which waits for the index", waiting),
            ("for the oldest order, after the overview was open for twice that time", prepared),
        ])
    }

    /// Follows the links to the next page. Returns the ids in all links that begin with `prefix`, and the number of pages.
    async fn follow_pages(&self, first: &str, prefix: &str) -> Result<(BTreeSet<String>, u64)> {
        let (mut ids, mut visited, mut next) = (BTreeSet::new(), BTreeSet::new(), Some(first.to_owned()));
        let list = first.split('?').next().unwrap_or(first);
        while let Some(path) = next {
            let page = self.get(&path).await?;
            visited.insert(path);
            let links = page.split("href=\"").skip(1).filter_map(|rest| rest.split('"').next());
            let links: Vec<String> = links.map(|link| link.replace("&amp;", "&").replace("&#38;", "&")).collect();
            let linked = links.iter().filter_map(|link| link.strip_prefix(prefix)?.split(['/', '?', '#']).next());
            ids.extend(linked.filter(|id| id.contains('_')).map(str::to_owned));
            next = links
                .into_iter()
                .find(|link| link.starts_with(list) && link.contains("cursor=") && !visited.contains(link));
        }
        Ok((ids, visited.len() as u64))
    }
}
