//! Waiting rooms for one-off pieces, whose entrants have several picks, against two scripts that press *Add* on every
//! piece. One script has joined like everybody else, and the other is a latecomer.
//!
//! After the rounds a winner cancels, so that the scripts also compete for pieces that come back. Entrants do not choose
//! again, which leaves the most to the scripts. Each drop's public files are checked by `livedropctl`, and by a model of
//! the [`rounds`].

mod rounds;
mod script;

use std::cell::Cell;
use std::collections::BTreeSet;
use std::net::Ipv4Addr;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use futures_util::future::try_join_all;
use futures_util::{StreamExt, TryStreamExt, stream};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::bulk_accounts::{self, Known};
use livedrop_harness::workload::carts::{self, Piece};
use livedrop_harness::workload::draws::sign_in;
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

use crate::Report;
use crate::opening::{ROOM_OPEN_FOR, now};
use rounds::Outcome;
use script::Script;

const PIECES: usize = 30;
const LIMIT: usize = 10;
const PICKS_MIN: u64 = 3;
const PICKS_MAX: u64 = 5;
/// No hold expires during a run.
const HOLD_SECONDS: u64 = 3_600;
/// These open together. A buyer can have unpaid orders in no more of one creator's drops.
const DROPS_PER_CREATOR: usize = 5;
/// The scripts are pressing already when the drop opens.
const COUNTDOWN: Duration = Duration::from_secs(1);
/// Entries that are sent to one drop at the same time.
const CONCURRENCY: usize = 16;
/// Each buyer has an address of their own, as told by a proxy. The range is reserved for benchmarks.
const FIRST_ADDRESS: Ipv4Addr = Ipv4Addr::new(198, 18, 0, 1);
/// The indices of the scripts in the shop's buyers. The ordinary entrants follow them.
const LATECOMER: usize = 0;
const SCRIPT: usize = 1;

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    /// Without the script.
    pub entrants: usize,
    pub drops: usize,
}

/// An entrant's picks in one drop.
struct PickList {
    /// The index in the shop's buyers.
    buyer: usize,
    skus: Vec<String>,
}

/// Nodes that count shares, behind a proxy. No rate limit slows the scripts.
pub fn options(options: Options) -> Options {
    let options = options.set("limits", "enabled", true).set("http", "trusted_proxies", r#"["127.0.0.1"]"#);
    options.set("limits", "account_burst", 1_000_000).set("limits", "address_burst", 1_000_000)
}

/// Needs a cluster with these [`options`].
pub async fn run(cluster: &mut Cluster, seed: &mut SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { entrants, drops } = size;
    let title = format!("{drops} waiting rooms for {PIECES} one-off pieces: {entrants} entrants and two scripts");
    let mut report = Report::new(&title);
    let mut shop = Shop::open(cluster, seed.seed(), 0).await?;
    let people = bulk_accounts::generate(seed, SCRIPT + 1 + entrants);
    bulk_accounts::import_accounts(cluster, &people, Known::PasswordAndVerified).await?;

    let mut outcomes: Vec<Outcome> = Vec::new();
    while outcomes.len() < drops {
        // Tokens would expire in a long run.
        shop.buyers = Arc::new(sign_in(&shop, &people).await?);
        let seller = shop.with_new_creator(&format!("potter-{}-{}", seed.seed(), outcomes.len())).await?;
        let pieces = seller.create_pieces(PIECES, "EUR").await?;
        let mut sales = Vec::new();
        for _ in 0..DROPS_PER_CREATOR.min(drops - outcomes.len()) {
            let entries = (SCRIPT..people.len()).map(|buyer| PickList { buyer, skus: choose(seed, &pieces) }).collect();
            sales.push(sell(cluster, &seller, &pieces, entries));
        }
        outcomes.extend(try_join_all(sales).await?);
    }

    let mean = |count: fn(&Outcome) -> usize| outcomes.iter().map(count).sum::<usize>() as f64 / drops as f64;
    report.add_line("every offer is the one that the model of the rounds makes, and livedropctl accepts every file");
    report.add_line(format!(
        "from the rounds, per drop: {:.2} pieces for the script, {:.2} for each other entrant",
        mean(|outcome| outcome.offered_to_script),
        mean(|outcome| outcome.offered_to_others) / entrants as f64,
    ));
    report.add_line(format!(
        "per drop, {:.2} pieces came back, of which {:.2} went to entrants who waited for them",
        mean(|outcome| outcome.given_back),
        mean(|outcome| outcome.offered_again),
    ));
    report.add_line(format!(
        "of {:.2} leftovers per drop, the script added {:.2} and the latecomer {:.2}",
        mean(|outcome| outcome.leftovers),
        mean(|outcome| outcome.added_by_script),
        mean(|outcome| outcome.added_by_latecomer),
    ));
    report.operations = (drops * (entrants + 1)) as u64;
    Ok(report)
}

fn choose(seed: &mut SeededRng, pieces: &[Piece]) -> Vec<String> {
    let mut left: Vec<&Piece> = pieces.iter().collect();
    let count = PICKS_MIN + seed.below(PICKS_MAX - PICKS_MIN + 1);
    (0..count).map(|_| left.swap_remove(seed.below(left.len() as u64) as usize).sku.clone()).collect()
}

/// The shop as one of its buyers reaches it.
fn from_own_address(shop: &Shop, buyer: usize) -> Shop {
    let mut own = shop.clone();
    own.api = shop.api.with_forwarded_for(Ipv4Addr::from_bits(FIRST_ADDRESS.to_bits() + buyer as u32).into());
    own
}

/// Runs one drop from its room to its end, and checks it. The first entry is the script's.
async fn sell(cluster: &Cluster, shop: &Shop, pieces: &[Piece], entries: Vec<PickList>) -> Result<Outcome> {
    let mut terms = carts::cart_drop(pieces, 1, HOLD_SECONDS);
    terms["per_customer_limit"] = json!(LIMIT);
    terms["waiting_room"] = json!(true);
    terms["starts_at"] = json!((now() + ROOM_OPEN_FOR).to_string());
    let drop_id = shop.open_drop_with(terms).await?;
    let joining = stream::iter(&entries).map(|entry| enter(shop, &drop_id, entry));
    let aliases: Vec<String> = joining.buffered(CONCURRENCY).try_collect().await?;

    let start = json!({ "starts_at": (now() + COUNTDOWN).to_string() });
    let moved = shop.change_drop(&drop_id, &start).await?;
    // An attempt with an unknown outcome may have moved it, so that the drop is open when the request is repeated.
    if moved.code() != "wrong_status" {
        moved.expect_status(200, "moving the start")?;
    }

    let is_over = Cell::new(false);
    let entrants = async {
        wait_for_rounds(shop, &drop_id, &entries).await?;
        cancel_an_offer(shop, &drop_id, &entries[1..]).await?;
        is_over.set(true);
        anyhow::Ok(())
    };
    let script = Script::new(from_own_address(shop, SCRIPT), SCRIPT, &drop_id).press_until(pieces, &is_over);
    let latecomer = Script::new(from_own_address(shop, LATECOMER), LATECOMER, &drop_id).press_until(pieces, &is_over);
    tokio::try_join!(entrants, script, latecomer)?;

    let end = format!("{}/v1/drops/{drop_id}/end", shop.urls[0]);
    shop.api.post(&end, Some(&shop.creator), json!({})).await?.expect_status(200, "ending a drop")?;
    check_files(cluster, shop, &drop_id, &aliases).await.with_context(|| format!("the files of {drop_id}"))
}

/// Returns the entrant's alias.
async fn enter(shop: &Shop, drop_id: &str, entry: &PickList) -> Result<String> {
    let own = from_own_address(shop, entry.buyer);
    let picks: Vec<Value> = entry.skus.iter().map(|sku| json!({ "sku": sku })).collect();
    let put = async |url: String| own.api.put_once(&url, &own.buyers[entry.buyer], json!({ "picks": picks })).await;
    let response = own.until_decided(&format!("/v1/drops/{drop_id}/entry"), put).await?;
    let entered = response.expect_status(200, "joining the room")?.body;
    entered["alias"].as_str().map(str::to_owned).context("an entry has an alias")
}

/// Everybody wants all of their picks, so the rounds are over when every picked piece is held.
async fn wait_for_rounds(shop: &Shop, drop_id: &str, entries: &[PickList]) -> Result<()> {
    let picked: BTreeSet<&String> = entries.iter().flat_map(|entry| &entry.skus).collect();
    let url = format!("{}/v1/drops/{drop_id}", shop.urls[0]);
    wait::until_every(wait::PROGRAM_INTERVAL, "the rounds", STATE_TIMEOUT, async || {
        let counts = carts::counts_of(&shop.api.get(&url, None).await?.expect_status(200, "reading a drop")?.body)?;
        let free: Vec<_> = picked.iter().filter(|sku| counts[sku.as_str()].held == 0).collect();
        ensure!(free.is_empty(), "nobody holds {free:?}");
        Ok(())
    })
    .await
}

async fn cancel_an_offer(shop: &Shop, drop_id: &str, entries: &[PickList]) -> Result<()> {
    for entry in entries {
        let place = shop.waitlist_position(drop_id, entry.buyer).await?;
        if let Some(order) = place["order_id"].as_str() {
            ensure!(shop.cancel(order, entry.buyer).await?, "{order} cannot be cancelled");
            return Ok(());
        }
    }
    bail!("no ordinary entrant of {drop_id} has an offer")
}

/// The first alias is the script's.
async fn check_files(cluster: &Cluster, shop: &Shop, drop_id: &str, aliases: &[String]) -> Result<Outcome> {
    // The room's file must not be older than the ledger.
    let ledger_path = download(cluster, shop, drop_id, "ledger").await?;
    let room_path = download(cluster, shop, drop_id, "waiting_room").await?;
    let verify = ["draw", "verify", room_path.as_str(), "--ledger", ledger_path.as_str()].map(str::to_owned);
    let ranked: Vec<String> = serde_json::from_value(cluster.run_livedropctl(&verify).await?)?;
    ensure!(ranked.len() == aliases.len(), "{} of {} entrants are ranked", ranked.len(), aliases.len());
    let mut ledger: Value = serde_json::from_slice(&std::fs::read(&ledger_path)?)?;
    let lines: Vec<String> = serde_json::from_value(ledger["lines"].take())?;
    rounds::check(&ranked, &lines, &aliases[0])
}

/// Saves a public file of the drop beside the cluster's logs, and returns its path.
async fn download(cluster: &Cluster, shop: &Shop, drop_id: &str, name: &str) -> Result<String> {
    let url = format!("{}/v1/drops/{drop_id}/{name}", shop.urls[0]);
    let file = wait::until(&url, STATE_TIMEOUT, async || shop.api.get_bytes(&url).await).await?;
    let path = cluster.folder().join(format!("{drop_id}-{name}.json"));
    std::fs::write(&path, file)?;
    Ok(path.display().to_string())
}
