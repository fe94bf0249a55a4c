//! The opening of a waiting room must not take longer with many times the entrants.

use std::net::Ipv4Addr;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use futures_util::{StreamExt, TryStreamExt, stream};
use livedrop_harness::api::{Account, Api};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::bulk_accounts::{self, ImportedAccount, Known};
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};
use tokio::time::Instant;

use crate::Report;
use crate::opening::{ROOM_OPEN_FOR, now};

/// Each entrant has an address of their own, as told by a proxy. The range is not routed.
const FIRST_ADDRESS: Ipv4Addr = Ipv4Addr::new(100, 64, 0, 1);
const CONCURRENCY: usize = 256;
/// So many sign in, and then enter. Their tokens are verified and valid for that long.
const BATCH: usize = 10_000;
const RETRY_DELAY: Duration = Duration::from_millis(200);
/// The start is postponed when it is this near while people still enter.
const TIME_LEFT_MIN: Duration = Duration::from_secs(5 * 60);
const COUNTDOWN: Duration = Duration::from_secs(5);
/// Each entrant is told of the new start, which must be over by the opening.
const COUNTDOWN_PER_ENTRANT: Duration = Duration::from_micros(200);
/// The log entries of this time before the opening are counted.
const LAST_MOMENTS: Duration = Duration::from_secs(2);
const POLL_INTERVAL: Duration = Duration::from_millis(2);
const SLOWDOWN_MAX: f64 = 2.0;
const ITEMS: usize = 50;
const PICKS: usize = 5;

#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub entrants: usize,
    /// The entrants of the smaller room.
    pub baseline: usize,
    pub units: usize,
    pub has_picks: bool,
}

struct Figures {
    last_hold: Duration,
    first_place: Duration,
    entries_per_second: f64,
    /// What sessions, entrants and the opening have added to the memory of the largest node.
    growth_mib: u64,
    /// Many mean that the countdown was too short.
    log_entries_before: u64,
}

/// Opens the smaller room and the larger one, each on a new cluster.
pub async fn run(options: Options, seed: &mut SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { entrants, baseline, units, has_picks } = size;
    ensure!((units..=entrants).contains(&baseline), "the baseline must be between the units and the entrants");
    ensure!(!has_picks || units.is_multiple_of(ITEMS), "with picks, the units must be a multiple of {ITEMS}");
    let options = options.set("limits", "enabled", true).set("auth", "password_hash_threads", 64);
    let options = options.set("http", "trusted_proxies", r#"["127.0.0.1"]"#);
    let picks = if has_picks { format!(", with {PICKS} picks each among {ITEMS} items") } else { String::new() };
    let mut report = Report::new(&format!("waiting rooms for {units} units{picks}"));
    let mut measure = async |entrants| {
        let run = async |cluster: &mut Cluster| open_room(cluster, seed, Parameters { entrants, ..size }).await;
        let figures = Cluster::with(options.clone(), run).await?;
        let Figures { last_hold, first_place, entries_per_second, growth_mib, log_entries_before } = figures;
        report.add_line(format!(
            "{entrants} entrants: the last hold after {last_hold:.0?}, an entrant's place after {first_place:.0?}"
        ));
        report.add_line(format!(
            "  {entries_per_second:.0} entries per second; {growth_mib} MiB more memory; \
             {log_entries_before} log entries in the {LAST_MOMENTS:?} before the opening"
        ));
        anyhow::Ok(figures)
    };
    let small = measure(baseline).await?;
    let large = measure(entrants).await?;
    let slowdown = large.last_hold.div_duration_f64(small.last_hold);
    report.check_target(slowdown <= SLOWDOWN_MAX, format!("the larger opening took {slowdown:.2} times as long"));
    let is_linear = large.growth_mib * baseline as u64 <= small.growth_mib * entrants as u64;
    report.check_target(is_linear, "memory has grown faster than the number of entrants".to_owned());
    report.operations = (entrants + baseline) as u64;
    Ok(report)
}

async fn open_room(cluster: &mut Cluster, seed: &mut SeededRng, size: Parameters) -> Result<Figures> {
    let Parameters { entrants, units, .. } = size;
    let shop = Shop::open(cluster, seed.seed(), 1).await?;
    let people = bulk_accounts::generate(seed, entrants);
    bulk_accounts::import_accounts(cluster, &people, Known::Password).await?;
    let largest_node = |cluster: &Cluster| anyhow::Ok(cluster.resident_mib()?.into_iter().max().unwrap_or_default());
    let memory_before = largest_node(cluster)?;
    let drop_id = shop.open_drop_with(new_drop(&shop, size)).await?;
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let node = cluster.url(leader);
    let room = Room { shop: &shop, node, url: format!("{node}/v1/drops/{drop_id}"), has_picks: size.has_picks };
    let entering = room.fill(&people).await?;

    let opening = room.start_in(COUNTDOWN + COUNTDOWN_PER_ENTRANT * u32::try_from(entrants)?).await?;
    let entrant = room.sign_in(0, &people[0]).await?;
    tokio::time::sleep_until(opening - LAST_MOMENTS).await;
    let index_before = cluster.applied_index(leader).await?;
    tokio::time::sleep_until(opening - LAST_MOMENTS / 10).await;
    let log_entries_before = cluster.applied_index(leader).await? - index_before;
    tokio::time::sleep_until(opening).await;
    wait::until_every(POLL_INTERVAL, "the holds", STATE_TIMEOUT, async || {
        let held = room.held_units().await?;
        ensure!(held == units as u64, "{held} units are held");
        Ok(())
    })
    .await?;
    let last_hold = opening.elapsed();
    let entry = wait::until_every(RETRY_DELAY, "a place", STATE_TIMEOUT, async || {
        let entry = shop.api.get(&format!("{}/entry", room.url), Some(&entrant)).await?;
        Ok(entry.expect_status(200, "reading an entry")?.body)
    })
    .await?;
    let first_place = opening.elapsed();
    let place = entry["place"].as_u64().with_context(|| format!("an entry has no place: {entry}"))?;
    ensure!((1..=entrants as u64).contains(&place), "an entrant among {entrants} has place {place}");
    Ok(Figures {
        last_hold,
        first_place,
        entries_per_second: entrants as f64 / entering.as_secs_f64(),
        growth_mib: largest_node(cluster)?.saturating_sub(memory_before),
        log_entries_before,
    })
}

fn new_drop(shop: &Shop, size: Parameters) -> Value {
    let mut drop = json!({
        "product_id": shop.product(), "per_customer_limit": 1, "waiting_room": true,
        "starts_at": (now() + ROOM_OPEN_FOR).to_string(),
    });
    if size.has_picks {
        drop["items"] = (0..ITEMS).map(|item| json!({ "sku": sku(item), "stock": size.units / ITEMS })).collect();
    } else {
        drop["stock"] = json!(size.units);
    }
    drop
}

fn sku(item: usize) -> String {
    format!("item-{item}")
}

/// All requests go to the leader, which is the quickest way to fill the room.
struct Room<'a> {
    shop: &'a Shop,
    node: &'a str,
    url: String,
    has_picks: bool,
}

impl Room<'_> {
    /// Returns the time that the entries took, without the sign-ins.
    async fn fill(&self, people: &[ImportedAccount]) -> Result<Duration> {
        let mut opening = Instant::now() + ROOM_OPEN_FOR;
        let mut entering = Duration::ZERO;
        for (first, batch) in (0..).step_by(BATCH).zip(people.chunks(BATCH)) {
            if Instant::now() + TIME_LEFT_MIN > opening {
                opening = self.start_in(ROOM_OPEN_FOR).await?;
            }
            let sign_ins = (first..).zip(batch).map(|(number, person)| self.sign_in(number, person));
            let accounts: Vec<Account> = stream::iter(sign_ins).buffered(CONCURRENCY).try_collect().await?;
            let began = Instant::now();
            let entries = (first..).zip(&accounts).map(|(number, account)| self.enter(number, account));
            stream::iter(entries).buffer_unordered(CONCURRENCY).try_collect::<()>().await?;
            entering += began.elapsed();
            eprintln!("{} of {} have entered", first + batch.len(), people.len());
        }
        Ok(entering)
    }

    fn api_of(&self, number: usize) -> Result<Api> {
        let address = Ipv4Addr::from_bits(FIRST_ADDRESS.to_bits() + u32::try_from(number)?);
        Ok(self.shop.api.with_forwarded_for(address.into()))
    }

    async fn sign_in(&self, number: usize, person: &ImportedAccount) -> Result<Account> {
        let api = self.api_of(number)?;
        wait::until_every(RETRY_DELAY, "a session", STATE_TIMEOUT, async || api.sign_in(self.node, &person.name).await)
            .await
    }

    async fn enter(&self, number: usize, account: &Account) -> Result<()> {
        let api = self.api_of(number)?;
        let step = 1 + number / ITEMS % (ITEMS / PICKS);
        let picks: Vec<Value> = (0..PICKS).map(|pick| json!({ "sku": sku((number + pick * step) % ITEMS) })).collect();
        let entry = if self.has_picks { json!({ "picks": picks }) } else { json!({}) };
        let url = format!("{}/entry", self.url);
        wait::until_every(RETRY_DELAY, "an entry", STATE_TIMEOUT, async || {
            api.put(&url, account, entry.clone()).await?.expect_status(200, "joining the room")?;
            Ok(())
        })
        .await
    }

    /// Moves the start, and returns it.
    async fn start_in(&self, countdown: Duration) -> Result<Instant> {
        let api = &self.shop.api;
        let creator = api.sign_in(self.node, &self.shop.creator.name).await?;
        let opening = Instant::now() + countdown;
        let change = json!({ "starts_at": (now() + countdown).to_string() });
        api.patch(&self.url, &creator, change).await?.expect_status(200, "moving the start")?;
        Ok(opening)
    }

    async fn held_units(&self) -> Result<u64> {
        let drop = self.shop.api.get(&format!("{}?consistency=local", self.url), None).await?;
        let drop = drop.expect_status(200, "reading the drop")?.body;
        let items = drop["items"].as_array().context("a drop has items")?;
        Ok(items.iter().filter_map(|item| item["held"].as_u64()).sum())
    }
}
