//! The opening of a waiting room must not take longer with ten times the entrants.

use std::net::Ipv4Addr;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use futures_util::{StreamExt, TryStreamExt, stream};
use livedrop_harness::api::Account;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::bulk_accounts::{self, ImportedAccount, Known};
use livedrop_harness::workload::shop::Shop;
use serde_json::json;
use tokio::time::Instant;

use crate::Report;
use crate::opening::{ROOM_OPEN_FOR, now};

/// Each entrant has an address of their own, as told by a proxy. The range is not routed.
const FIRST_ADDRESS: Ipv4Addr = Ipv4Addr::new(100, 64, 0, 1);
const CONCURRENCY: usize = 256;
const RETRY_DELAY: Duration = Duration::from_millis(200);
const COUNTDOWN: Duration = Duration::from_secs(5);
const POLL_INTERVAL: Duration = Duration::from_millis(2);
const FACTOR: usize = 10;
const SLOWDOWN_MAX: f64 = 2.0;

struct Figures {
    last_hold: Duration,
    first_place: Duration,
    /// What entrants and opening have added to the memory of the largest node.
    growth_mib: u64,
}

/// Opens a room with a tenth of `entrants`, and one with all of them, each on a new cluster.
pub async fn run(options: Options, seed: &mut SeededRng, entrants: usize, units: usize) -> Result<Report> {
    ensure!(entrants / FACTOR >= units, "{units} units need at least {} entrants", FACTOR * units);
    let options = options.set("limits", "enabled", true).set("auth", "password_hash_threads", 64);
    let options = options.set("http", "trusted_proxies", r#"["127.0.0.1"]"#);
    let mut report = Report::new(&format!("waiting rooms for {units} units"));
    let mut measure = async |entrants| {
        let run = async |cluster: &mut Cluster| open_room(cluster, seed, entrants, units).await;
        let figures = Cluster::with(options.clone(), run).await?;
        report.add_line(format!(
            "{entrants} entrants: the last hold after {:.0?}, an entrant's place after {:.0?}; {} MiB more memory",
            figures.last_hold, figures.first_place, figures.growth_mib
        ));
        anyhow::Ok(figures)
    };
    let (small, large) = (measure(entrants / FACTOR).await?, measure(entrants).await?);
    let slowdown = large.last_hold.div_duration_f64(small.last_hold);
    report.check_target(slowdown <= SLOWDOWN_MAX, format!("the larger opening took {slowdown:.2} times as long"));
    let is_linear = large.growth_mib <= FACTOR as u64 * small.growth_mib;
    report.check_target(is_linear, "memory has grown faster than the number of entrants".to_owned());
    report.operations = (entrants + entrants / FACTOR) as u64;
    Ok(report)
}

async fn open_room(cluster: &mut Cluster, seed: &mut SeededRng, entrants: usize, units: usize) -> Result<Figures> {
    cluster.wait_newest_state_version(STATE_TIMEOUT).await?;
    let shop = Shop::open(cluster, seed.seed(), 1).await?;
    let people = bulk_accounts::generate(seed, entrants);
    bulk_accounts::import_accounts(cluster, &people, Known::Password).await?;
    let largest_node = |cluster: &Cluster| anyhow::Ok(cluster.resident_mib()?.into_iter().max().unwrap_or_default());
    let memory_before = largest_node(cluster)?;
    let drop = json!({
        "product_id": shop.product(), "stock": units, "per_customer_limit": 1, "waiting_room": true,
        "starts_at": (now() + ROOM_OPEN_FOR).to_string(),
    });
    let drop_id = shop.open_drop_with(drop).await?;
    let entries = people.iter().enumerate().map(|(number, person)| enter(&shop, &drop_id, number, person));
    let last = stream::iter(entries).buffer_unordered(CONCURRENCY).try_fold(None, async |_, one| Ok(Some(one))).await?;

    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let (api, node) = (&shop.api, cluster.url(leader));
    let (creator, url) = (api.sign_in(node, &shop.creator.name).await?, format!("{node}/v1/drops/{drop_id}"));
    let (opening, start) = (Instant::now() + COUNTDOWN, json!({ "starts_at": (now() + COUNTDOWN).to_string() }));
    api.patch(&url, &creator, start).await?.expect_status(200, "moving the start")?;
    tokio::time::sleep_until(opening).await;
    wait::until_every(POLL_INTERVAL, "the holds", STATE_TIMEOUT, async || {
        let drop = api.get(&format!("{url}?consistency=local"), None).await?.expect_status(200, "reading it")?.body;
        ensure!(drop["items"][0]["held"] == units, "it has {}", drop["items"]);
        Ok(())
    })
    .await?;
    let last_hold = opening.elapsed();
    let entry = api.get(&format!("{url}/entry"), last.as_ref()).await?.expect_status(200, "reading an entry")?.body;
    let first_place = opening.elapsed();
    let place = entry["place"].as_u64().with_context(|| format!("an entry has no place: {entry}"))?;
    ensure!((1..=entrants as u64).contains(&place), "an entrant among {entrants} has place {place}");
    Ok(Figures { last_hold, first_place, growth_mib: largest_node(cluster)?.saturating_sub(memory_before) })
}

async fn enter(shop: &Shop, drop_id: &str, number: usize, person: &ImportedAccount) -> Result<Account> {
    let api = shop.api.with_forwarded_for(Ipv4Addr::from_bits(FIRST_ADDRESS.to_bits() + u32::try_from(number)?).into());
    let node = &shop.urls[number % shop.urls.len()];
    wait::until_every(RETRY_DELAY, "an entry", STATE_TIMEOUT, async || {
        let account = api.sign_in(node, &person.name).await?;
        let url = format!("{node}/v1/drops/{drop_id}/entry");
        api.put(&url, &account, json!({})).await?.expect_status(200, "joining the room")?;
        Ok(account)
    })
    .await
}
