//! Purchases while holds expire, on a cluster and on the replicated peer, and what an expiry costs a cluster.

use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context, ensure};
use serde_json::json;

use crate::account::open_account;
use crate::buyers::{self, Buyers};
use crate::cluster::Cluster;
use crate::http::Request;
use crate::pages::sale::open_drop;
use crate::peers::books::Books;
use crate::peers::{Peer, PeerEnvironment};
use crate::processor::{self, Part};
use crate::results::Results;
use crate::wrk::{self, Target};
use crate::{interrupt, shop};

/// Its name for `--only`.
pub const NAME: &str = "expiry";

/// The shortest that a drop can have.
const SHORTEST_HOLD: Duration = Duration::from_secs(1);
/// It is longer than a hold, so that holds expire from the first measured purchase on.
const WARM_UP: Duration = Duration::from_secs(2);
/// From the last purchase to the first expiry, where the two are measured apart.
const GAP: Duration = Duration::from_secs(3);
const IDLE: Duration = Duration::from_secs(3);
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// How long after their end holds may still exist.
const OVERDUE_MAX: Duration = Duration::from_secs(300);

const COSTS: &str = "µs a hold on the 3 nodes together";
const COST_RATIO: &str = "CPU time for expiring a hold, to placing it";
/// The most that expiring a hold should cost, as a share of placing it.
const COST_RATIO_TARGET: f64 = 0.5;

pub struct Load {
    pub buyers: u32,
    pub connections: u32,
    pub duration: Duration,
}

/// Measures a cluster, whose row in the results is `name`.
pub fn measure_ours(
    load: &Load,
    name: &str,
    cluster: &Cluster,
    folder: &Path,
    results: &mut Results,
) -> anyhow::Result<()> {
    let buyers = Buyers::create(cluster, load.buyers, folder)?;
    let port = cluster.leader()?;
    let parts = cluster.parts()?;
    let open = |hold: Duration| {
        let (_, creator) = open_account(port, &format!("creator-{}", wrk::unique_run()), "creator")?;
        let drop_id = open_drop(port, &creator, "Lantern", shop::UNLIMITED_STOCK as u64, hold)?;
        buyers.prepare(WARM_UP + load.duration)?;
        anyhow::Ok(Target { ports: vec![port], tokens: &buyers.tokens, drop_id })
    };

    measure_costs(load, &open(load.duration + GAP)?, &parts, results)?;

    let target = open(SHORTEST_HOLD)?;
    sustain(load, name, &target, &parts, || held_in_cluster(&target), results).map(drop)
}

pub fn measure_peer(load: &Load, peer: &Peer, folder: &Path, results: &mut Results) -> anyhow::Result<()> {
    let shop = peer.start(&PeerEnvironment { folder, hold: SHORTEST_HOLD })?;
    let [primary, ..] = shop.replicas.context("this peer has no holds")?;
    let tokens = buyers::tokens_for_peers(load.buyers, folder)?;
    let target = Target { ports: vec![shop.address.port()], tokens: &tokens, drop_id: "1".to_owned() };

    let held = || Ok(Books::read(primary)?.held);
    let acknowledged = sustain(load, &peer.label()?, &target, &shop.parts(), held, results)?;
    shop.check_books(acknowledged)
}

/// Buys while the holds of earlier purchases expire, and returns how many purchases were acknowledged.
fn sustain(
    load: &Load,
    name: &str,
    target: &Target<'_>,
    parts: &[Part],
    held: impl Fn() -> anyhow::Result<i64>,
    results: &mut Results,
) -> anyhow::Result<u64> {
    let warm_up = wrk::buy(target, load.connections, WARM_UP, "warm-up")?;
    let (bought, spent) = processor::measure(parts, || wrk::buy(target, load.connections, load.duration, "sustained"))?;
    // A store that puts expiries off would have a rate that it cannot keep up.
    let last_expiry = wait_for_expiry(SHORTEST_HOLD, held)?;

    let rate = bought.per_second();
    eprintln!("  {name}, {NAME}: {rate:.0} purchases a second; µs for each: {}", spent.summary(bought.requests));
    let setting = format!("holds of 1 s, {} connections", load.connections);
    results.record(&format!("purchases a second, {setting}"), name, rate);
    results.record(&format!("µs a purchase on the busiest node, {setting}"), name, spent.busiest_us(bought.requests));
    results.record(&format!("seconds until the last expiry, {setting}"), name, last_expiry.as_secs_f64());
    Ok(warm_up.requests + bought.requests)
}

/// Places holds, none of which ends meanwhile, and then only waits while they expire.
fn measure_costs(load: &Load, target: &Target<'_>, parts: &[Part], results: &mut Results) -> anyhow::Result<()> {
    let held = || held_in_cluster(target);
    // An idle cluster is asked as often as one whose holds expire.
    let idle = CpuUse::of(parts, || poll(|waited| held().map(|_| waited >= IDLE)).map(drop))?;

    let mut acknowledged = 0;
    let placing = CpuUse::of(parts, || {
        acknowledged = wrk::buy(target, load.connections, load.duration, "costs")?.requests;
        // What the nodes do after a response belongs to the purchase too.
        std::thread::sleep(GAP / 2);
        Ok(())
    })?;
    let holds = held()?;
    ensure!(holds >= acknowledged.max(1) as i64, "{acknowledged} purchases have left {holds} holds");
    let expiring = CpuUse::of(parts, || wait_for_expiry(load.duration + GAP, held).map(drop))?;

    let placing_us = placing.seconds_beyond(&idle) * 1e6 / holds as f64;
    let expiring_us = expiring.seconds_beyond(&idle) * 1e6 / holds as f64;
    let ratio = expiring_us / placing_us;
    eprintln!("  {NAME}: each of {holds} holds took {placing_us:.1} µs to place, and {expiring_us:.1} µs to expire");
    results.record(COSTS, "placing", placing_us);
    results.record(COSTS, "expiring", expiring_us);
    results.record(COST_RATIO, &format!("the target is at most {COST_RATIO_TARGET}"), ratio);
    Ok(())
}

/// The CPU time of all nodes during some time.
struct CpuUse {
    cpu: Duration,
    wall: Duration,
}

impl CpuUse {
    fn of(parts: &[Part], work: impl FnOnce() -> anyhow::Result<()>) -> anyhow::Result<Self> {
        let began = Instant::now();
        let ((), spent) = processor::measure(parts, work)?;
        Ok(CpuUse { cpu: spent.total(), wall: began.elapsed() })
    }

    /// Its CPU time, less what idle nodes would have used meanwhile.
    fn seconds_beyond(&self, idle: &CpuUse) -> f64 {
        let idle_share = idle.cpu.div_duration_f64(idle.wall);
        (self.cpu.as_secs_f64() - idle_share * self.wall.as_secs_f64()).max(0.0)
    }
}

/// The held units of the target's drop. Fails unless all others are available.
fn held_in_cluster(target: &Target<'_>) -> anyhow::Result<i64> {
    let path = format!("/v1/drops/{}?consistency=linearizable", target.drop_id);
    let drop = Request::get(&path).send(target.ports[0], 200)?.json()?;
    let item = &drop["items"][0];
    let held = item["held"].as_i64().with_context(|| format!("{item} has no held units"))?;
    ensure!(item["available"] == json!(shop::UNLIMITED_STOCK - held), "the stock does not add up: {item}");
    Ok(held)
}

/// Returns how long it took until nothing was held.
fn wait_for_expiry(hold: Duration, held: impl Fn() -> anyhow::Result<i64>) -> anyhow::Result<Duration> {
    poll(|waited| {
        let held = held()?;
        ensure!(waited < hold + OVERDUE_MAX, "{held} units are still held after {waited:.0?}");
        Ok(held == 0)
    })
}

/// Returns how long it took until `is_done`, which gets the time so far.
fn poll(is_done: impl Fn(Duration) -> anyhow::Result<bool>) -> anyhow::Result<Duration> {
    let began = Instant::now();
    while !is_done(began.elapsed())? {
        interrupt::check()?;
        std::thread::sleep(POLL_INTERVAL);
    }
    Ok(began.elapsed())
}
