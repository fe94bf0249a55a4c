//! A creator with up to a million followers opens a drop: it takes a few log entries, and one more for ten thousand of them
//! at most. Everybody with an open stream is notified within two seconds, and all others find it in their inbox.

use std::collections::HashSet;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::open_files;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::bulk_accounts::{self, ImportedAccount, Known};
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::workload::stream_listeners::StreamListeners;
use serde_json::json;

use super::Report;

/// The most log entries of an opening: the drop, its broadcast, and two of each node that sends alerts, for its last
/// reports and the end. The leader leaves alerts to the two others.
const ENTRIES_MAX: u64 = 6;
/// One more for as many followers: nodes look for devices among 20,000 at a time, and both may write an entry for them.
const FOLLOWERS_PER_ENTRY: usize = 10_000;
/// Number of followers without a stream whose inbox is checked.
const INBOX_SAMPLES: usize = 20;
/// The page of followers that is compared with the first one, if there are as many.
const FAR_PAGE: usize = 10_000;
const PAGE_SIZE: usize = 100;
/// Reads of each of the two pages, alternating.
const READS_PER_PAGE: usize = 200;
/// The maximum latency of the far page, relative to the first one.
const SLOWDOWN_MAX: f64 = 2.0;

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub followers: usize,
    /// Followers with an open stream.
    pub streams: usize,
    /// Number of drops.
    pub times: usize,
    /// The maximum time until everybody is notified, from the creator's request.
    pub within: Duration,
}

pub async fn run(cluster: &mut Cluster, seed: &mut SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { followers, streams, times, within } = size;
    let mut report = Report::new(&format!("{followers} follow one creator, {streams} of them listen"));
    open_files::raise_limit(streams as u64 + 1_000)?;
    let mut shop = Shop::open(cluster, seed.seed(), streams).await?;
    report.add_line(format!("memory per node {:?} MiB", cluster.resident_mib()?));
    let people = bulk_accounts::generate(seed, followers - streams);
    import_followers(cluster, &shop, &people, &mut report).await?;
    check_pages(&shop, followers, &mut report).await?;

    // The tokens may have expired during the import.
    shop.sign_in_again().await?;
    let mut listeners = StreamListeners::start(&shop.urls, &shop.buyers).await?;
    report.add_line(format!("{streams} streams; memory per node {:?} MiB", cluster.resident_mib()?));
    let (mut waited, mut drops) = (Vec::new(), Vec::new());
    let at_first = wait_quiescent(cluster).await?;
    for _ in 0..times {
        let before = wait_quiescent(cluster).await?;
        let requested_at = Instant::now();
        drops.push(shop.open_drop(1_000, 0).await?);
        let notified = listeners.wait_notified(STATE_TIMEOUT).await?;
        let grown = wait_quiescent(cluster).await? - before;
        ensure!(notified.len() == streams, "{} of {streams} were notified that the drop is live", notified.len());
        report.add_line(format!("a drop went live: {grown} log entries, {} streams were notified", notified.len()));
        waited.extend(notified.into_iter().map(|at| at.duration_since(requested_at)));
    }
    // Of all drops, because on a busy machine the last entry of one may come with the next.
    let grown = wait_quiescent(cluster).await? - at_first;
    let most = (ENTRIES_MAX + (followers / FOLLOWERS_PER_ENTRY) as u64) * times as u64;
    ensure!(grown <= most, "the log grew by {grown} entries when {times} drops went live; the limit is {most}");
    report.add_percentiles("from the creator's request to the notification", &waited);
    report.add_line(format!("{} streams had to reconnect", listeners.reconnects()));
    drop(listeners);
    check_inboxes(cluster, &shop, &people, &drops, seed, &mut report).await?;
    report.add_line(format!("memory per node {:?} MiB", cluster.resident_mib()?));
    let slowest = waited.iter().max().copied().unwrap_or_default();
    report
        .check_target(slowest <= within, format!("the slowest notification took {slowest:?}; the limit is {within:?}"));
    Ok(report)
}

async fn import_followers(
    cluster: &mut Cluster,
    shop: &Shop,
    people: &[ImportedAccount],
    report: &mut Report,
) -> Result<()> {
    let began = Instant::now();
    bulk_accounts::import_accounts(cluster, people, Known::Nothing).await?;
    report.add_line(format!("{} accounts imported in {:.0} s", people.len(), began.elapsed().as_secs_f32()));
    let began = Instant::now();
    let listeners = shop.buyers.iter().map(|buyer| buyer.id.as_str());
    bulk_accounts::import_follows(
        cluster,
        &shop.creator.id,
        listeners.chain(people.iter().map(|person| person.id.as_str())),
    )
    .await?;
    let seconds = began.elapsed().as_secs_f32();
    wait_quiescent(cluster).await?;
    let creator = shop.api.get(&format!("{}/v1/creators/{}", shop.urls[0], shop.creator.id), None).await?;
    let count = people.len() + shop.buyers.len();
    ensure!(creator.body["follower_count"] == json!(count), "{count} were imported: {}", creator.body);
    report.add_line(format!(
        "{count} followers imported in {seconds:.0} s; memory per node {:?} MiB",
        cluster.resident_mib()?
    ));
    Ok(())
}

/// Reads all pages of followers, and compares the latency of a far page with the first one.
async fn check_pages(shop: &Shop, followers: usize, report: &mut Report) -> Result<()> {
    let list = format!("{}/v1/creators/{}/followers?limit={PAGE_SIZE}", shop.urls[0], shop.creator.id);
    let page = async |cursor: &str| -> Result<(Duration, serde_json::Value)> {
        let began = Instant::now();
        let answer = shop.api.get(&format!("{list}{cursor}"), None).await?.expect_status(200, "a page of followers")?;
        Ok((began.elapsed(), answer.body))
    };
    let (mut cursor, mut far, mut number, mut seen) = (String::new(), String::new(), 0, HashSet::new());
    loop {
        let (_, body) = page(&cursor).await?;
        let items = body["items"].as_array().context("a page has items")?;
        number += 1;
        if number <= FAR_PAGE && items.len() == PAGE_SIZE {
            far.clone_from(&cursor);
        }
        for item in items {
            let id = item["id"].as_str().context("a follower has an id")?;
            ensure!(seen.insert(id.to_owned()), "{id} is on two pages");
        }
        let Some(next) = body["next_cursor"].as_str() else { break };
        cursor = format!("&cursor={next}");
    }
    ensure!(seen.len() == followers, "{} of {followers} are on {number} pages", seen.len());
    let (mut first_took, mut far_took) = (Vec::new(), Vec::new());
    for _ in 0..READS_PER_PAGE {
        first_took.push(page("").await?.0);
        far_took.push(page(&far).await?.0);
    }
    first_took.sort_unstable();
    far_took.sort_unstable();
    let (first, farther) = (first_took[READS_PER_PAGE / 2], far_took[READS_PER_PAGE / 2]);
    let times = farther.as_secs_f64() / first.as_secs_f64();
    let far = number.min(FAR_PAGE);
    report.add_line(format!(
        "{number} pages have each follower once; page 1 takes {first:?}, page {far} {farther:?}: {times:.2}x"
    ));
    report.check_target(times <= SLOWDOWN_MAX, format!("page {far} takes {times:.2} times as long as the first one"));
    Ok(())
}

/// Waits until all nodes have the same applied index twice in a row, and returns it.
pub(super) async fn wait_quiescent(cluster: &mut Cluster) -> Result<u64> {
    let mut before = None;
    wait::until("a quiet cluster", STATE_TIMEOUT, async || {
        let mut now = Vec::new();
        for id in cluster.running() {
            now.push(cluster.applied_index(id).await?);
        }
        let (least, most) = (now.iter().min().copied(), now.iter().max().copied());
        let still = least == most && before == least;
        before = least;
        ensure!(still, "the nodes are at {now:?}");
        least.context("no node runs")
    })
    .await
}

/// Checks the inbox of some followers without a stream.
async fn check_inboxes(
    cluster: &Cluster,
    shop: &Shop,
    people: &[ImportedAccount],
    drops: &[String],
    seed: &mut SeededRng,
    report: &mut Report,
) -> Result<()> {
    let operator = cluster.operator(1)?;
    let mut looked = 0;
    for number in 0..INBOX_SAMPLES.min(people.len()) {
        let person = &people[usize::try_from(seed.below(people.len() as u64))?];
        shop.api.set_password(cluster.url(1), &operator, &person.id).await?;
        let url = &shop.urls[number % shop.urls.len()];
        let account = wait::until("an imported account to sign in", STATE_TIMEOUT, async || {
            shop.api.sign_in(url, &person.name).await
        });
        let account = account.await?;
        let inbox = shop.api.get(&format!("{url}/v1/me/notifications?limit=100"), Some(&account)).await?;
        let items = inbox.expect_status(200, "an inbox")?.body["items"].as_array().cloned().unwrap_or_default();
        for drop in drops {
            let live = |item: &&serde_json::Value| item["type"] == "drop.live" && item["drop_id"] == json!(drop);
            let count = items.iter().filter(live).count();
            ensure!(count == 1, "{} finds {drop} {count} times in the inbox", person.name);
        }
        looked += 1;
    }
    report.add_line(format!("{looked} followers without a stream found each drop once in their inbox"));
    Ok(())
}
