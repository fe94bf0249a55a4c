//! Draws when something is wrong: people enter at the moment of the closing, a node joins before the draw, the beacon is
//! late or lies, and clocks are ahead or behind. Each time the published file is checked, and offers must follow it.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use axum::body::Bytes;
use futures_util::future::try_join_all;
use livedrop_harness::api::ApiResponse;
use livedrop_harness::beacon::{Beacon, Wrong};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::gateway::since_epoch;
use livedrop_harness::history::Record;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::draws::{alias_of, verify};
use livedrop_harness::workload::shop::Shop;
use livedrop_jepsen::checker::{Verdict, replica_hash};
use serde_json::{Value, json};

use super::Report;
use super::membership_change::MembershipChange;

/// They enter the first draw within this time, in the middle of which it closes.
const ENTRANTS: usize = 300;
const RUSH: Duration = Duration::from_millis(600);
const UNITS: usize = 10;
/// Few enter the later draws.
const FEW: usize = 5;
/// From scheduling a draw to its closing.
const LEAD: Duration = Duration::from_secs(5);
/// From the closing to the beacon: ten minutes, and at most another second to its next round.
const GAP: Duration = Duration::from_secs(601);
const FIVE_MINUTES: Duration = Duration::from_secs(300);

/// Nodes with clocks of their own and a short log, so that a new one needs a snapshot.
pub fn options(options: Options, beacon: &Beacon) -> Options {
    // The statement in a draw's file names the shop's address, which is the same on every node.
    let options = options.set_text("http", "public_url", "https://shop.example");
    beacon.options(options.with_own_clocks().with_a_short_log().with_extra_nodes(1))
}

/// Needs a cluster with these [`options`].
pub async fn run(cluster: &mut Cluster, beacon: &Beacon, seed: &mut SeededRng) -> Result<Report> {
    let mut report = Report::new("draws with late entries, a wrong beacon and wrong clocks");
    ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
    let mut shop = Shop::open(cluster, seed.seed(), ENTRANTS).await?;
    let mut clocks = Clocks { beacon, ahead: Duration::ZERO };

    enter_while_it_closes(cluster, &mut clocks, &shop, seed, &mut report).await?;
    shop.buyers = Arc::new(shop.buyers[..FEW].to_vec());
    shop.sign_in_again().await?;
    close_early(cluster, &mut clocks, &shop, &mut report).await?;
    shop.sign_in_again().await?;
    fail_late(cluster, &mut clocks, &shop, &mut report).await?;

    for read in cluster.hashes().await? {
        shop.recorder.push(Record::Hash(read));
    }
    let equal = replica_hash::check(&shop.recorder.history());
    report.add_line(format!("replica hash: {equal}"));
    ensure!(matches!(equal, Verdict::Holds { .. }), "a checker failed, see above");
    Ok(report)
}

/// How far all nodes are ahead of this machine, and the beacon with them.
struct Clocks<'a> {
    beacon: &'a Beacon,
    ahead: Duration,
}

impl Clocks<'_> {
    fn now(&self) -> Duration {
        since_epoch() + self.ahead
    }

    /// Lets time pass, with the beacon further ahead than the nodes.
    fn advance(&mut self, cluster: &Cluster, by: Duration, beacon_ahead: Duration) -> Result<()> {
        self.ahead += by;
        self.beacon.early(self.ahead + beacon_ahead);
        let seconds = i64::try_from(self.ahead.as_secs())?;
        cluster.running().into_iter().try_for_each(|id| cluster.move_clock(id, seconds))
    }
}

/// Everybody who got a statement must be in the list; all others were too late. Meanwhile a node joins, and the beacon
/// returns a wrong number, so that the right one is handed in by a request.
async fn enter_while_it_closes(
    cluster: &mut Cluster,
    clocks: &mut Clocks<'_>,
    shop: &Shop,
    seed: &mut SeededRng,
    report: &mut Report,
) -> Result<()> {
    let closes_at = clocks.now() + LEAD;
    let drop_id = shop.open_draw(UNITS, closes_at).await?;
    let begins = Instant::now() + (closes_at - RUSH / 2).saturating_sub(clocks.now());
    let entries = (0..ENTRANTS).map(|buyer| {
        let (at, drop_id) = (begins + RUSH * buyer as u32 / ENTRANTS as u32, &drop_id);
        async move {
            tokio::time::sleep_until(at.into()).await;
            enter(shop, drop_id, buyer).await
        }
    });
    let answers = try_join_all(entries).await?;
    let unsure = answers.iter().filter(|(_, asked)| *asked > 1).count();
    let mut aliases = HashMap::new();
    for (buyer, (answer, _)) in answers.iter().enumerate() {
        match answer.body["alias"].as_str() {
            Some(alias) => drop(aliases.insert(alias.to_owned(), buyer)),
            None => ensure!(answer.code() == "draw_closed", "{} {}", answer.status, answer.body),
        }
    }
    ensure!((1..ENTRANTS).contains(&aliases.len()), "{} of {ENTRANTS} were in time", aliases.len());
    let sealed = shop.wait_sealed(&drop_id, STATE_TIMEOUT).await?;
    let file = read_file(cluster, shop, &drop_id).await?;
    let proof: Value = serde_json::from_slice(&file)?;
    let listed: Vec<_> = entries_of(&proof)?.into_iter().map(alias_of).collect();
    let missing = aliases.keys().find(|alias| !listed.contains(&alias.as_str()));
    ensure!(missing.is_none(), "{missing:?} has a statement, and is not in the list");
    // A repeated request may come too late although the first one did not.
    ensure!(listed.len() <= aliases.len() + unsure, "{} are listed, {} had an answer", listed.len(), aliases.len());
    report.add_line(format!("{} of {ENTRANTS} entered in time, the others were refused", aliases.len()));

    MembershipChange::add(cluster, true).run(cluster, shop, seed, None).await?;
    ensure!(read_file(cluster, shop, &drop_id).await? == file, "another file after a node has joined");
    clocks.beacon.wrong(Some(Wrong::Signature));
    clocks.advance(cluster, GAP + LEAD, Duration::ZERO)?;
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    wait::until("the draw to wait for its beacon", STATE_TIMEOUT, async || {
        let overdue = cluster.metric(leader, "livedrop_draw_beacon_overdue_seconds").await?;
        ensure!(overdue > 0.0, "it does not wait");
        Ok(())
    })
    .await?;
    // Through the new node.
    let url = format!("{}/v1/drops/{drop_id}/beacon", cluster.urls().last().context("a node has joined")?);
    let round = sealed["round"].as_u64().context("a draw has a round")?;
    for (round, status) in [(round + 1, 422), (round, 204)] {
        let number = json!({ "signature": clocks.beacon.signature(round) });
        shop.api.post(&url, None, number).await?.expect_status(status, "handing in a beacon")?;
    }
    clocks.beacon.wrong(None);
    shop.wait_drawn(&drop_id, STATE_TIMEOUT).await?;
    check_offers(cluster, clocks.beacon, shop, &drop_id, &aliases, UNITS).await?;
    report
        .add_line("a node joined; the beacon gave another signature; the draw waited, and took the right one by hand");
    Ok(())
}

/// Asks one node after another until there is an answer. Returns it, and how often a node was asked.
async fn enter(shop: &Shop, drop_id: &str, buyer: usize) -> Result<(ApiResponse, usize)> {
    let mut asked = 0;
    let answer = wait::until("an answer to an entry", STATE_TIMEOUT, async || {
        let node = &shop.urls[(buyer + asked) % shop.urls.len()];
        asked += 1;
        let answer = shop.try_enter(drop_id, &shop.buyers[buyer], node).await?;
        ensure!(answer.status < 500, "{} {}", answer.status, answer.body);
        Ok(answer)
    })
    .await?;
    Ok((answer, asked))
}

/// The leader's clock is ahead: entries close early, and still before the beacon, which then is a little early, too.
async fn close_early(cluster: &mut Cluster, clocks: &mut Clocks<'_>, shop: &Shop, report: &mut Report) -> Result<()> {
    let lead = Duration::from_secs(120);
    let (drop_id, aliases) = open_for_few(shop, clocks.now() + lead).await?;
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.move_clock(leader, i64::try_from((clocks.ahead + FIVE_MINUTES).as_secs())?)?;
    shop.wait_sealed(&drop_id, STATE_TIMEOUT).await?;
    let (answer, _) = enter(shop, &drop_id, 0).await?;
    ensure!(answer.code() == "draw_closed", "after the closing: {} {}", answer.status, answer.body);

    // For the nodes it is six minutes after the closing, and for the beacon more than ten.
    clocks.advance(cluster, lead + FIVE_MINUTES + Duration::from_secs(60), FIVE_MINUTES)?;
    shop.wait_drawn(&drop_id, STATE_TIMEOUT).await?;
    check_offers(cluster, clocks.beacon, shop, &drop_id, &aliases, 1).await?;
    report.add_line("a leader whose clock was ahead closed early; a beacon that came four minutes early was taken");
    Ok(())
}

/// The shop's clocks are so far behind that the number may have been known while people entered.
async fn fail_late(cluster: &Cluster, clocks: &mut Clocks<'_>, shop: &Shop, report: &mut Report) -> Result<()> {
    let (drop_id, _) = open_for_few(shop, clocks.now() + LEAD).await?;
    clocks.advance(cluster, LEAD, Duration::ZERO)?;
    shop.wait_sealed(&drop_id, STATE_TIMEOUT).await?;
    clocks.beacon.early(clocks.ahead + GAP + LEAD);
    let draw = shop.wait_draw(&drop_id, "given up", STATE_TIMEOUT, |draw| draw["status"] == "failed").await?;
    ensure!(draw["failed_because"] == "late" && draw["root"].is_string(), "{draw}");
    for buyer in 0..FEW {
        let place = shop.waitlist_position(&drop_id, buyer).await?;
        ensure!(place.is_null(), "a buyer has a place after a draw that failed: {place}");
    }
    report.add_line("a beacon that came at the closing ended the draw, and nothing was sold");
    Ok(())
}

/// Opens a draw of one unit, and enters all buyers. Returns the drop, and the buyers by their aliases.
async fn open_for_few(shop: &Shop, closes_at: Duration) -> Result<(String, HashMap<String, usize>)> {
    let drop_id = shop.open_draw(1, closes_at).await?;
    let mut aliases = HashMap::new();
    for buyer in 0..FEW {
        let (answer, _) = enter(shop, &drop_id, buyer).await?;
        let alias = answer.body["alias"].as_str().with_context(|| format!("no entry: {}", answer.body))?;
        aliases.insert(alias.to_owned(), buyer);
    }
    Ok((drop_id, aliases))
}

/// The published file, which each node sends with the same bytes once it has applied the same entries.
async fn read_file(cluster: &Cluster, shop: &Shop, drop_id: &str) -> Result<Bytes> {
    wait::until("the same file from each node", STATE_TIMEOUT, async || {
        let mut first = None;
        for url in cluster.urls() {
            let url = format!("{url}/v1/drops/{drop_id}/draw");
            let file = shop.api.get_bytes(&url).await?;
            ensure!(*first.get_or_insert_with(|| file.clone()) == file, "{url} differs from that of the first node");
        }
        first.context("the cluster has no node")
    })
    .await
}

fn entries_of(proof: &Value) -> Result<Vec<&str>> {
    let entries = proof["entries"].as_array().context("the file has entries")?;
    entries.iter().map(|line| line.as_str().context("an entry is a text")).collect()
}

/// Checks the file, and that the first of its order have an offer and the next one waits. Who is not in `aliases` is left
/// out.
async fn check_offers(
    cluster: &Cluster,
    beacon: &Beacon,
    shop: &Shop,
    drop_id: &str,
    aliases: &HashMap<String, usize>,
    units: usize,
) -> Result<()> {
    let path = cluster.folder().join(format!("{drop_id}.json"));
    std::fs::write(&path, read_file(cluster, shop, drop_id).await?)?;
    let order = verify(cluster, &path, &beacon.public_key()).await?;
    let mut checked = 0;
    for (place, line) in order.lines().enumerate().take(units + 1) {
        let Some(buyer) = aliases.get(alias_of(line)) else { continue };
        wait::until(&format!("number {} to have its turn", place + 1), STATE_TIMEOUT, async || {
            let shown = shop.waitlist_position(drop_id, *buyer).await?;
            let is_right = if place < units { shown["status"] == "offered" } else { shown["position"] == 1 };
            ensure!(is_right, "{shown}");
            Ok(())
        })
        .await?;
        checked += 1;
    }
    ensure!(checked > 0, "none of the first in the order is known");
    Ok(())
}
