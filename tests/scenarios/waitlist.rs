//! Holds expire under a heavy load of purchases: the units are offered to the waitlist in order, even if the leader
//! crashes at that time. A declined offer goes to the next buyer.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::history::Record;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::workload::steady_load::SteadyLoad;
use livedrop_jepsen::checker::{Verdict, replica_hash, waitlist_order};

use super::Report;

/// Buyers who are not on the waitlist.
const OTHER_BUYERS: usize = 20;

/// How long before the first expiry the leader is killed.
const KILL_BEFORE_EXPIRY: Duration = Duration::from_millis(200);

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    /// All of them are held when buyers join the waitlist.
    pub units: usize,
    /// Buyers on the waitlist, for a unit each.
    pub waiting_buyers: usize,
    /// Purchases per second by others.
    pub rate: usize,
    /// How long before the first hold expires they begin.
    pub lead_seconds: u64,
    /// Long enough for all to join before the first hold expires.
    pub hold_seconds: u64,
    /// Whether the leader is killed when the holds expire.
    pub kill_leader: bool,
}

/// Sells a drop out, fills the waitlist, and lets the holds expire under load.
pub async fn run(cluster: &mut Cluster, seed: &SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { units, waiting_buyers: line, rate, lead_seconds, hold_seconds, kill_leader: kill } = size;
    let how = if kill { ", the leader killed" } else { "" };
    let mut report = Report::new(&format!("{units} holds expire, {line} wait, {rate} others a second{how}"));
    // The waitlist begins with the first buyer; the last buyers are not on it.
    let shop = Shop::open(cluster, seed.seed(), line + OTHER_BUYERS).await?;
    let drop_id = shop.open_short_drop(u64::try_from(units)?, hold_seconds).await?;
    let sold_out = Instant::now();
    for unit in 0..units {
        let held = shop.order(&drop_id, line + unit % OTHER_BUYERS, &format!("hold-{unit}"), None).await?;
        held.context("there are units")?;
    }
    for (buyer, position) in (0..line).zip(1..) {
        let place = shop.join_waitlist(&drop_id, buyer).await?;
        ensure!(place["position"] == position, "number {position} has the wrong position: {place}");
    }
    tokio::time::sleep_until((sold_out + Duration::from_secs(hold_seconds - lead_seconds)).into()).await;
    let storm = SteadyLoad::start(&shop, &drop_id, "storm", line, rate);
    let killed = if kill { Some(kill_leader_at_expiry(cluster, sold_out, hold_seconds).await?) } else { None };
    wait_for_offers(&shop, &drop_id, units, hold_seconds).await?;
    report.add_line(format!("all offered {:.1} s after the drop was sold out", sold_out.elapsed().as_secs_f32()));
    let stormed = storm.finish(u64::try_from(rate)?).await?;
    report.add_line(format!("buyers who were not on the waitlist: {stormed:?}"));
    ensure!(stormed.bought == 0, "{} of them bought units of the waitlist", stormed.bought);
    ensure!(stormed.sold_out > 0, "there were no other purchases");
    if let Some(node) = killed {
        cluster.start(node)?;
    }
    cluster.wait_ready(STATE_TIMEOUT).await?;
    decline_offer(&shop, &drop_id, units).await?;
    check(cluster, &shop, &drop_id, size, &mut report).await?;
    Ok(report)
}

/// Kills the leader just before the first hold expires, and returns its number.
async fn kill_leader_at_expiry(cluster: &mut Cluster, sold_out: Instant, hold_seconds: u64) -> Result<usize> {
    let moment = Duration::from_secs(hold_seconds) - KILL_BEFORE_EXPIRY;
    wait::until("the holds to be about to expire", STATE_TIMEOUT, async || {
        ensure!(sold_out.elapsed() >= moment, "{:.1} s have passed", sold_out.elapsed().as_secs_f32());
        Ok(())
    })
    .await?;
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.kill(leader)?;
    Ok(leader)
}

/// Waits until there are as many offers as units.
async fn wait_for_offers(shop: &Shop, drop_id: &str, units: usize, hold_seconds: u64) -> Result<()> {
    let deadline = STATE_TIMEOUT + Duration::from_secs(hold_seconds);
    wait::until("all released units to be offered", deadline, async || {
        let place = shop.waitlist_position(drop_id, units - 1).await?;
        ensure!(place["status"] == "offered", "number {units} on the waitlist: {place}");
        Ok(())
    })
    .await
}

/// Declines the first offer: it goes to the next buyer on the waitlist.
async fn decline_offer(shop: &Shop, drop_id: &str, next: usize) -> Result<()> {
    let first = shop.waitlist_position(drop_id, 0).await?;
    let order =
        first["order_id"].as_str().with_context(|| format!("the first buyer on the waitlist has no offer: {first}"))?;
    ensure!(shop.cancel(order, 0).await?, "{order} cannot be cancelled");
    let place = shop.waitlist_position(drop_id, next).await?;
    ensure!(place["status"] == "offered", "the released unit was not offered by the same log entry: {place}");
    let behind = shop.waitlist_position(drop_id, next + 1).await?;
    ensure!(behind["position"] == 1, "the next buyer has the wrong position: {behind}");
    Ok(())
}

/// Compares the orders in the log with the waitlist, and the nodes with each other.
async fn check(cluster: &mut Cluster, shop: &Shop, drop_id: &str, size: Parameters, report: &mut Report) -> Result<()> {
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let index = cluster.applied_index(leader).await?;
    cluster.wait_applied(index, STATE_TIMEOUT).await?;
    let line: Vec<String> = shop.buyers[..size.waiting_buyers].iter().map(|buyer| buyer.id.clone()).collect();
    // The first orders in the log are those whose holds expired.
    let served = shop.buyers_in_order(drop_id).await?.split_off(size.units);
    let in_turn = waitlist_order::check(&line, &served, size.units + 1);
    report.add_line(format!("waitlist order: {in_turn}"));
    for read in cluster.hashes().await? {
        shop.recorder.push(Record::Hash(read));
    }
    let equal = replica_hash::check(&shop.recorder.history());
    report.add_line(format!("replica hash: {equal}"));
    let holds = |verdict: &Verdict| matches!(verdict, Verdict::Holds { .. });
    ensure!(holds(&in_turn) && holds(&equal), "a checker failed, see above");
    let stock = shop.read_stock(leader, drop_id, true).await?;
    ensure!((stock.available, stock.held) == (0, u64::try_from(size.units)?), "the counts are off: {stock:?}");
    Ok(())
}
