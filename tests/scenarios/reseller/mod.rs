//! A reseller's script against ordinary buyers, in a sale and in a draw, with the leader killed during the payments.
//!
//! The script has many accounts on a few mailboxes, and a few cards. It always acts before the ordinary buyers, tries
//! all its cards, keeps the holds that it cannot pay, and joins the waitlist. Some of its accounts never pay. The run
//! has rounds: everybody acts, and then the clocks move until the unpaid holds have expired. The reseller
//! of a waiting [`room`] uses no tags in its email addresses.

mod buyer;
pub mod room;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use futures_util::{StreamExt, TryStreamExt, stream};
use livedrop_harness::beacon::Beacon;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::gateway::fault_plan::{Fault, Operation};
use livedrop_harness::gateway::ledger::MovementKind;
use livedrop_harness::gateway::{self, Gateway, card_number, since_epoch};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::bulk_accounts::{self, ImportedAccount, Known};
use livedrop_harness::workload::draws::{pass_draw, sign_in};
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

use super::Report;
use buyer::{Buyer, Sale};

const MAILBOXES: usize = 5;
const CARDS: usize = 3;
/// How long holds and offers last.
const HOLD: Duration = Duration::from_secs(600);
/// How far the clocks move after a round: past a hold, also if a payment has extended it.
const ROUND: Duration = Duration::from_secs(660);
const ROUNDS_MAX: usize = 20;
/// Buyers who act at the same time.
const CONCURRENCY: usize = 32;
/// How long the first payments may take, on a busy machine.
const PAYMENTS_TIMEOUT: Duration = Duration::from_secs(300);

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub units: usize,
    pub ordinary_buyers: usize,
    pub reseller_accounts: usize,
    pub is_draw: bool,
    pub is_protected: bool,
}

/// Nodes with Stripe's double, a beacon, and clocks that can be moved. Secrets are written into `folder`.
pub fn options(options: Options, gateway: &Gateway, beacon: &Beacon, folder: &Path) -> Result<Options> {
    let options = gateway::with_gateway(beacon.options(options.with_own_clocks()), &gateway.url(), folder)?;
    Ok(options.set("auth", "password_hash_threads", 64))
}

/// Needs a cluster with these [`options`].
pub async fn run(
    cluster: &mut Cluster,
    (gateway, beacon): (&Gateway, &Beacon),
    seed: &mut SeededRng,
    size: Parameters,
) -> Result<Report> {
    let Parameters { units, ordinary_buyers, reseller_accounts, is_draw, is_protected } = size;
    let (kind, protection) = (if is_draw { "draw" } else { "sale" }, if is_protected { "protected" } else { "open" });
    let mut report = Report::new(&format!(
        "{protection} {kind} of {units} units: {ordinary_buyers} buyers, and a reseller with {reseller_accounts} accounts"
    ));
    ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
    let mut people = bulk_accounts::generate(seed, reseller_accounts + ordinary_buyers);
    for (number, person) in people[..reseller_accounts].iter_mut().enumerate() {
        person.name = format!("reseller-{}+{number}", number % MAILBOXES);
    }
    let mut shop = open_shop(cluster, seed, &people).await?;
    let mut terms = json!({ "stock": units, "protected": is_protected, "offer_seconds": HOLD.as_secs() });
    if is_draw {
        let closes_at = jiff::Timestamp::from_second(i64::try_from((since_epoch() + HOLD).as_secs())?)?;
        (terms["mode"], terms["draw_at"]) = (json!("draw"), json!(closes_at.to_string()));
    }
    let drop_id = open_drop(&shop, terms).await?;
    let mut buyers: Vec<Buyer> = (0..people.len()).map(|number| cast(number, reseller_accounts)).collect();
    if is_draw {
        let sale = Sale { shop: &shop, gateway, drop_id: &drop_id };
        in_turns(&mut buyers, reseller_accounts, async |buyer| buyer.enter(&sale).await).await?;
        let entries = |buyers: &[Buyer]| buyers.iter().filter(|buyer| buyer.refusals.is_empty()).count();
        let (reseller, all) = (entries(&buyers[..reseller_accounts]), entries(&buyers));
        report.add_line(format!("the reseller has {reseller} of {all} entries"));
        pass_draw(cluster, Some(beacon), &shop, &drop_id).await?;
        shop.buyers = Arc::new(sign_in(&shop, &people).await?);
        wait_sold_out(&shop, &drop_id).await?;
    }

    let (mut rounds, mut unpaid_holds) = (0, 0);
    loop {
        rounds += 1;
        let sale = Sale { shop: &shop, gateway, drop_id: &drop_id };
        let round = in_turns(&mut buyers, reseller_accounts, async |buyer| buyer.take_turn(&sale).await);
        if rounds == 1 {
            tokio::try_join!(round, kill_leader_when(cluster, || charges(gateway).len() >= units / 4))?;
            report.faults += 1;
        } else {
            round.await?;
        }
        if buyers.iter().filter(|buyer| buyer.paid.is_some()).count() == units {
            break;
        }
        ensure!(rounds < ROUNDS_MAX, "units are still unsold after {rounds} rounds");
        cluster.set_clocks(server_time(&shop, &drop_id).await? + ROUND)?;
        shop.buyers = Arc::new(sign_in(&shop, &people).await?);
        for buyer in &mut buyers {
            if let Some(order) = buyer.unpaid.take() {
                shop.wait_settled(&order, buyer.number, STATE_TIMEOUT).await?;
                unpaid_holds += 1;
            }
        }
        wait_sold_out(&shop, &drop_id).await?;
    }

    let (reseller, ordinary) = buyers.split_at(reseller_accounts);
    let bought = |buyers: &[Buyer]| buyers.iter().filter(|buyer| buyer.paid.is_some()).count();
    report.add_line(format!("units: {} for the reseller, {} for ordinary buyers", bought(reseller), bought(ordinary)));
    report.add_line(format!("{unpaid_holds} holds were never paid; sold out in round {rounds}"));
    report.add_line(format!("refusals of the reseller: {:?}", refusals(reseller)));
    report.add_line(format!("refusals of ordinary buyers: {:?}", refusals(ordinary)));
    check_books(&shop, gateway, &drop_id, &buyers).await?;
    ensure!(refusals(ordinary).is_empty(), "a protection has refused an ordinary buyer");
    ensure!(!is_protected || bought(reseller) <= CARDS, "the reseller has more units than cards");
    ensure!(is_protected || bought(reseller) > CARDS, "the script gains nothing even in an open drop");
    Ok(report)
}

/// Many accounts with their own mailboxes pay with one card at once, while the leader is killed: one is charged.
pub async fn one_card(cluster: &mut Cluster, gateway: &Gateway, seed: &mut SeededRng, accounts: usize) -> Result<()> {
    let people = bulk_accounts::generate(seed, accounts);
    let shop = open_shop(cluster, seed, &people).await?;
    let drop_id = open_drop(&shop, json!({ "stock": accounts, "protected": true })).await?;
    let sale = Sale { shop: &shop, gateway, drop_id: &drop_id };
    let mut buyers: Vec<Buyer> = (0..accounts).map(|number| Buyer::new(number, vec![card_number(0)])).collect();
    // The leader dies without knowing that the card was charged.
    gateway.plan(|plan| {
        plan.each(Operation::Confirm, Fault::TimeoutAfter);
        plan.each(Operation::Retrieve, Fault::ErrorBefore(503));
    });
    let pay = futures_util::future::try_join_all(buyers.iter_mut().map(|buyer| buyer.take_turn(&sale)));
    let kill = async {
        kill_leader_when(cluster, || !charges(gateway).is_empty()).await?;
        gateway.plan(|plan| plan.clear());
        anyhow::Ok(())
    };
    tokio::try_join!(pay, kill)?;
    ensure!(refusals(&buyers) == BTreeMap::from([("card_limit_reached", accounts - 1)]), "{:?}", refusals(&buyers));
    check_books(&shop, gateway, &drop_id, &buyers).await
}

/// The reseller's accounts come first. The first account of each mailbox pays, and every fourth of the others never.
fn cast(number: usize, reseller_accounts: usize) -> Buyer {
    let cards = match number < reseller_accounts {
        true if number >= MAILBOXES && number.is_multiple_of(4) => 0..0,
        true => 0..CARDS,
        false => number..number + 1,
    };
    Buyer::new(number, cards.map(|card| card_number(card as u32)).collect())
}

/// Lets the first account of each of the reseller's mailboxes act, then its others, and then the ordinary buyers.
async fn in_turns(
    buyers: &mut [Buyer],
    reseller_accounts: usize,
    act: impl AsyncFn(&mut Buyer) -> Result<()>,
) -> Result<()> {
    let (reseller, ordinary) = buyers.split_at_mut(reseller_accounts);
    let (first, others) = reseller.split_at_mut(MAILBOXES);
    for group in [first, others, ordinary] {
        stream::iter(group).map(|buyer| act(buyer)).buffer_unordered(CONCURRENCY).try_collect::<()>().await?;
    }
    Ok(())
}

async fn open_shop(cluster: &mut Cluster, seed: &SeededRng, people: &[ImportedAccount]) -> Result<Shop> {
    let mut shop = Shop::open(cluster, seed.seed(), 0).await?;
    bulk_accounts::import_accounts(cluster, people, Known::PasswordAndVerified).await?;
    shop.buyers = Arc::new(sign_in(&shop, people).await?);
    Ok(shop)
}

/// Opens a drop with a limit of one, which only its protection and its waiting room defend.
async fn open_drop(shop: &Shop, mut terms: Value) -> Result<String> {
    terms["product_id"] = json!(shop.product());
    (terms["per_customer_limit"], terms["hold_seconds"]) = (json!(1), json!(HOLD.as_secs()));
    terms["limit_per_card"] = json!(false);
    terms["share_per_source"] = json!(terms["waiting_room"] == true);
    let created = shop.post_until_decided("/v1/drops", &shop.creator, "drop", terms).await?;
    created.expect_status(201, "opening a drop")?.body["id"].as_str().map(str::to_owned).context("a drop has an id")
}

async fn read_drop(shop: &Shop, drop_id: &str) -> Result<Value> {
    let read = shop.until_decided(&format!("/v1/drops/{drop_id}"), async |url| shop.api.get(&url, None).await).await?;
    Ok(read.expect_status(200, "reading a drop")?.body)
}

/// The cluster's time, since the Unix epoch.
async fn server_time(shop: &Shop, drop_id: &str) -> Result<Duration> {
    let drop = read_drop(shop, drop_id).await?;
    let time: jiff::Timestamp = drop["server_time"].as_str().context("a drop has the server's time")?.parse()?;
    Ok(Duration::from_millis(u64::try_from(time.as_millisecond())?))
}

/// Waits until the waitlist has been offered all free units.
async fn wait_sold_out(shop: &Shop, drop_id: &str) -> Result<()> {
    wait::until("all units to be held or sold", STATE_TIMEOUT, async || {
        let item = read_drop(shop, drop_id).await?["items"][0].take();
        ensure!(item["available"] == 0, "{item}");
        Ok(())
    })
    .await
}

/// Kills the leader, and starts it again once another node leads.
async fn kill_leader_when(cluster: &mut Cluster, is_time: impl Fn() -> bool) -> Result<()> {
    wait::until("the first payments", PAYMENTS_TIMEOUT, async || is_time().then_some(()).context("too few")).await?;
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.kill(leader)?;
    cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.start(leader)?;
    cluster.wait_ready(STATE_TIMEOUT).await
}

/// The order of each charge at the gateway.
fn charges(gateway: &Gateway) -> Vec<String> {
    let movements = gateway.ledger().movements.into_iter();
    movements.filter(|movement| movement.kind == MovementKind::Charge).map(|movement| movement.order_id).collect()
}

fn refusals(buyers: &[Buyer]) -> BTreeMap<&str, usize> {
    let mut counts = BTreeMap::new();
    for code in buyers.iter().flat_map(|buyer| &buyer.refusals) {
        *counts.entry(code.as_str()).or_default() += 1;
    }
    counts
}

/// The gateway has charged exactly the confirmed orders, and the stock agrees.
async fn check_books(shop: &Shop, gateway: &Gateway, drop_id: &str, buyers: &[Buyer]) -> Result<()> {
    let paid: BTreeSet<_> = buyers.iter().filter_map(|buyer| buyer.paid.clone()).collect();
    let charged = charges(gateway);
    ensure!(charged.len() == paid.len() && BTreeSet::from_iter(charged) == paid, "other orders were charged than paid");
    let item = read_drop(shop, drop_id).await?["items"][0].take();
    ensure!(item["sold"] == paid.len(), "{} orders were paid: {item}", paid.len());
    Ok(())
}
