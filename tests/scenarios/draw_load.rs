//! A draw with up to a million entrants: how fast they enter and what each costs, how long closing and drawing take, and
//! how much slower purchases of another drop are.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use axum::body::Bytes;
use livedrop_harness::api::Api;
use livedrop_harness::beacon::Beacon;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::gateway::since_epoch;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::background_purchases::buy_beside;
use livedrop_harness::workload::bulk_accounts::{self, ImportedAccount, Known};
use livedrop_harness::workload::draws::{alias_of, enter, sign_in, verify};
use livedrop_harness::workload::event_stream::parse_position;
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::workload::throughput::{PairedRounds, buy, keep_buying};
use serde_json::Value;

use super::Report;
use super::reach::Usage;

const BUYERS: usize = 16;
const UNITS: usize = 1_000;
/// So many are signed in at a time, and then enter.
const SIGNED_IN: usize = 20_000;
/// Entries take less than this, and holds of the purchases beside last longer.
const OPEN_FOR: Duration = Duration::from_secs(6 * 3_600);
/// Before the closing, and before the beacon: purchases alone are measured then, with new tokens.
const BEFORE: Duration = Duration::from_secs(120);
/// From the closing to the beacon, at least.
const GAP: Duration = Duration::from_secs(600);
/// How far clocks are moved beyond the time of a step: the beacon has a round every second.
const PAST: Duration = Duration::from_secs(2);
const ROUND: Duration = Duration::from_secs(1);
/// The most bytes that an entry may add to the log, and to the state.
const ENTRY_BYTES_MAX: f64 = 300.0;
/// How long all entries may take, without the sign-ins.
const ENTER_MAX: Duration = Duration::from_secs(600);
/// How long closing and drawing may take together.
const DRAW_MAX: Duration = Duration::from_secs(300);
/// For the whole file.
const READ_TIMEOUT: Duration = Duration::from_secs(120);
/// The maximum slowdown of purchases.
const SLOWDOWN_MAX: f64 = 1.5;
/// The most entrants that one log entry adds to the list, or draws.
const ENTRANTS_PER_ENTRY: usize = 250;

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub entrants: usize,
    /// Rounds of purchases alone, before each of the two steps.
    pub rounds: usize,
}

/// Nodes whose clocks can be moved to the closing. They check many passwords at a time: with the default of two, few
/// sign-ins share a log entry, and a million of them take most of the time.
pub fn options(options: Options, beacon: &Beacon) -> Options {
    beacon.options(options.with_own_clocks()).set("auth", "password_hash_threads", 64)
}

/// Checks that all entrants are drawn, and that the log has purchases between the entries of each step. Needs a cluster
/// with these [`options`], and thousands of entrants.
pub async fn check(cluster: &mut Cluster, beacon: &Beacon, seed: &mut SeededRng, entrants: usize) -> Result<()> {
    ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
    let mut shop = Shop::open(cluster, seed.seed(), cluster.urls().len()).await?;
    let other_drop = shop.open_drop(100_000_000, 0).await?;
    let people = bulk_accounts::generate(seed, entrants);
    bulk_accounts::import_accounts(cluster, &people, Known::Password).await?;
    let closes_at = since_epoch() + OPEN_FOR;
    let drop_id = shop.open_draw(UNITS, closes_at).await?;
    let entries = enter_all(cluster, &shop, &drop_id, &people).await?;

    for (event, due_at) in [("draw.closed", closes_at), ("draw.drawn", closes_at + GAP)] {
        beacon.early(cluster.set_clocks(due_at - BEFORE)?);
        shop.sign_in_again().await?;
        let step = async {
            let before = cluster.applied_index(1).await?;
            beacon.early(cluster.set_clocks(due_at + PAST)?);
            wait_event(cluster, event, before).await
        };
        // Without a pause some purchase is always waiting, however fast the step is.
        let (last, purchases) = buy_beside(step, &shop, &other_drop, &event.replace('.', "-"), Duration::ZERO).await?;
        let first_at_latest = last + 1 - (entrants / ENTRANTS_PER_ENTRY) as u64;
        ensure!(
            purchases.iter().any(|index| (first_at_latest + 1..last).contains(index)),
            "nothing was sold between the log index {first_at_latest} and {event} at {last}"
        );
    }
    let file = read_file(cluster, &drop_id).await?;
    check_file(cluster, beacon, &file, entries.aliases).await
}

/// Waits for an event of this type after the log index `after`, and returns its index.
async fn wait_event(cluster: &Cluster, event: &str, after: u64) -> Result<u64> {
    let operator = cluster.operator(1)?;
    let mut cursor = format!("{after}-0");
    wait::until(event, STATE_TIMEOUT, async || {
        let url = format!("{}/v1/admin/events?limit=1000&after={cursor}", cluster.url(1));
        let page = cluster.api().get(&url, Some(&operator)).await?.expect_status(200, "reading events")?.body;
        page["next_after"].as_str().context("a page has a cursor")?.clone_into(&mut cursor);
        let events = page["items"].as_array().context("a page has items")?;
        let found = events.iter().find(|item| item["type"] == event).context("it has not happened")?;
        Ok(parse_position(found["id"].as_str().context("an event has an id")?)?.0)
    })
    .await
}

async fn read_file(cluster: &Cluster, drop_id: &str) -> Result<Bytes> {
    Api::with_timeout(READ_TIMEOUT)?.get_bytes(&format!("{}/v1/drops/{drop_id}/draw", cluster.url(1))).await
}

/// Fails unless the published file verifies, and has exactly these aliases.
async fn check_file(cluster: &Cluster, beacon: &Beacon, file: &[u8], mut aliases: Vec<String>) -> Result<()> {
    let path = cluster.folder().join("draw.json");
    std::fs::write(&path, file)?;
    let order = verify(cluster, &path, &beacon.public_key()).await?;
    let mut drawn: Vec<&str> = order.lines().map(alias_of).collect();
    drawn.sort_unstable();
    aliases.sort_unstable();
    ensure!(drawn == aliases, "{} were drawn, and they are not the {} who entered", drawn.len(), aliases.len());
    Ok(())
}

/// Needs a cluster with these [`options`].
pub async fn measure(cluster: &mut Cluster, beacon: &Beacon, seed: &mut SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { entrants, rounds } = size;
    let mut report = Report::new(&format!("a draw among {entrants}"));
    ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
    let mut shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let other_drop = shop.open_drop(100_000_000, 0).await?;
    let people = bulk_accounts::generate(seed, entrants);
    let began = Instant::now();
    bulk_accounts::import_accounts(cluster, &people, Known::Password).await?;
    let importing = began.elapsed();

    shop.sign_in_again().await?;
    let closes_at = since_epoch() + OPEN_FOR;
    let drop_id = shop.open_draw(UNITS, closes_at).await?;
    let Entries { aliases, signing_in, entering, log_bytes, state_bytes } =
        enter_all(cluster, &shop, &drop_id, &people).await?;

    let mut beside = OtherDrop { shop, drop_id: other_drop, rounds, pairs: PairedRounds::default() };
    let sealing = beside.step(cluster, beacon, &drop_id, closes_at, |draw| draw["root"].is_string()).await?;
    let placing = beside.step(cluster, beacon, &drop_id, closes_at + GAP, |draw| draw["status"] == "drawn").await?;
    let (alone, _, times) = beside.pairs.medians();

    let began = Instant::now();
    let file = read_file(cluster, &drop_id).await?;
    let read_in = began.elapsed();
    check_file(cluster, beacon, &file, aliases).await?;

    let per_second =
        |took: Duration| format!("{:.0}, in {:.0} s", entrants as f64 / took.as_secs_f64(), took.as_secs_f32());
    let rows = [
        ("accounts imported per second", per_second(importing)),
        ("sign-ins per second", per_second(signing_in)),
        ("entries per second", per_second(entering)),
        ("each in the log", format!("{log_bytes:.0} bytes")),
        ("each in the state", format!("{state_bytes:.0} bytes")),
        ("closing the list", format!("{:.1} s", sealing.as_secs_f32())),
        ("drawing", format!("{:.1} s", placing.as_secs_f32())),
        ("purchases per second, alone", format!("{alone:.0}")),
        ("purchases per second, meanwhile", beside.slowest_words()),
        ("the file", format!("{} MB, read in {:.1} s", file.len() / 1_000_000, read_in.as_secs_f32())),
        ("its check", format!("{:.1} s", (began.elapsed() - read_in).as_secs_f32())),
        ("memory of the nodes", format!("{:?} MiB", cluster.resident_mib()?)),
    ];
    for (what, figure) in rows {
        report.add_line(format!("{what:<34}{figure}"));
    }
    report.check_target(entering <= ENTER_MAX, format!("the entries took {entering:?}; the limit is {ENTER_MAX:?}"));
    report.check_target(
        sealing + placing <= DRAW_MAX,
        format!("the draw took {:?}; the limit is {DRAW_MAX:?}", sealing + placing),
    );
    report.check_target(
        beside.pairs.under_load.is_empty() || times <= SLOWDOWN_MAX,
        format!("purchases are {times:.2} times slower during the draw"),
    );
    Ok(report)
}

/// The entries of all people.
struct Entries {
    /// One of each.
    aliases: Vec<String>,
    signing_in: Duration,
    entering: Duration,
    /// What an entry adds to the log and to the state of a node.
    log_bytes: f64,
    state_bytes: f64,
}

/// Signs people in and enters them, some thousands at a time: their tokens last for minutes.
async fn enter_all(cluster: &mut Cluster, shop: &Shop, drop_id: &str, people: &[ImportedAccount]) -> Result<Entries> {
    let (mut signing_in, mut entering) = (Duration::ZERO, Duration::ZERO);
    let (mut aliases, mut used) = (Vec::with_capacity(people.len()), None);
    for some in people.chunks(SIGNED_IN) {
        let began = Instant::now();
        let accounts = sign_in(shop, some).await?;
        signing_in += began.elapsed();
        let before = if used.is_none() { Some(Usage::read(cluster).await?) } else { None };
        let began = Instant::now();
        aliases.extend(enter(shop, drop_id, &accounts).await?);
        entering += began.elapsed();
        if let Some(before) = before {
            used = Some((Usage::read(cluster).await?.since(&before), some.len() as f64));
        }
    }
    let (used, count) = used.context("some enter")?;
    let (log_bytes, state_bytes) = (used.log_bytes / count, used.state_bytes / count);
    ensure!(
        log_bytes.max(state_bytes) <= ENTRY_BYTES_MAX,
        "an entry takes {log_bytes:.0} bytes in the log and {state_bytes:.0} in the state"
    );
    Ok(Entries { aliases, signing_in, entering, log_bytes, state_bytes })
}

/// Purchases of another drop.
struct OtherDrop {
    shop: Shop,
    drop_id: String,
    rounds: usize,
    /// Alone, and while the list is closed or entrants are drawn. Without any beside a small draw, which is over at once.
    pairs: PairedRounds,
}

impl OtherDrop {
    /// Moves all clocks to the moment at which a step of the draw is due. Returns how long it took until it was done.
    async fn step(
        &mut self,
        cluster: &Cluster,
        beacon: &Beacon,
        drawn: &str,
        due_at: Duration,
        is_done: impl Fn(&Value) -> bool,
    ) -> Result<Duration> {
        beacon.early(cluster.set_clocks(due_at - BEFORE)?);
        self.shop.sign_in_again().await?;
        for _ in 0..self.rounds {
            let mark = format!("alone-{}", self.pairs.alone.len());
            self.pairs.alone.push(buy(&self.shop, &self.drop_id, &mark, ROUND).await?);
        }
        beacon.early(cluster.set_clocks(due_at + PAST)?);
        let (began, mark) = (Instant::now(), format!("beside-{}", self.pairs.alone.len()));
        tokio::select! {
            done = self.shop.wait_draw(drawn, "a step further", DRAW_MAX, is_done) => drop(done?),
            never = keep_buying(&self.shop, &self.drop_id, &mark, &mut self.pairs.under_load) => match never? {},
        }
        Ok(began.elapsed())
    }

    fn slowest_words(&self) -> String {
        let (_, beside, times) = self.pairs.medians();
        match self.pairs.under_load.iter().copied().reduce(f64::min) {
            Some(least) => format!("{beside:.0} ({times:.2}x), {least:.0} in the slowest second"),
            None => "not measured: it took less than a second".to_owned(),
        }
    }
}
