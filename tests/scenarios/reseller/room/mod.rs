//! A reseller against ordinary buyers in the waiting room of a protected drop, with the leader killed during the payments.
//!
//! Each of the reseller's accounts has a confirmed address. The reseller pays until its cards are refused, if it has any,
//! and lets its other holds lapse. Ordinary buyers pay as soon as they have a hold, and a fifth of them share one IP
//! address. The clocks move by a hold time whenever only the reseller's holds are left.

pub mod one_network;

use std::collections::{BTreeMap, BTreeSet};
use std::net::Ipv4Addr;
use std::path::Path;
use std::sync::Arc;

use anyhow::{Context, Result, ensure};
use futures_util::{StreamExt, TryStreamExt, stream};
use livedrop_harness::api::{Account, PASSWORD};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::gateway::{self, Gateway, card_number, since_epoch};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::bulk_accounts::{self, ImportedAccount, Known};
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use super::buyer::{Buyer, Sale};
use super::{CONCURRENCY, HOLD, ROUND, charges, check_books, kill_leader_when, open_drop, refusals, server_time};
use crate::Report;

/// The first of the IP addresses that the nodes are told, as by a proxy. The range is reserved for benchmarks.
const FIRST_ADDRESS: Ipv4Addr = Ipv4Addr::new(198, 18, 0, 1);
/// A reseller who is one source delays the sale of [`LARGE_DROP`] units or more by at most this many hold times. With a
/// smaller share it takes longer until its lapsed holds put it behind the others.
const HOLD_TIMES_MAX: usize = 3;
const LARGE_DROP: usize = 100;
/// The shop treats `example.com` as a provider that gives each user a subdomain.
const SUBDOMAIN: &str = "kim.example.com";

/// What the reseller's accounts have in common.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Common {
    Network,
    Domain,
    /// A user's subdomain at a public mail provider, which is one mailbox.
    Subdomain,
    Nothing,
}

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub units: usize,
    pub ordinary_buyers: usize,
    pub reseller_accounts: usize,
    /// Without any, the reseller never pays.
    pub reseller_cards: usize,
    pub common: Common,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Group {
    Reseller,
    /// Ordinary buyers behind one IP address.
    Campus,
    Others,
    /// They do not join the room.
    Latecomers,
}

struct Person {
    account: ImportedAccount,
    group: Group,
    address: Ipv4Addr,
    has_entered: bool,
    buyer: Buyer,
}

/// The unpaid order of each account that has one.
type Holds = BTreeMap<String, String>;

/// Nodes with Stripe's double and clocks that can be moved, behind a proxy. Secrets are written into `folder`.
pub fn options(options: Options, gateway: &Gateway, folder: &Path) -> Result<Options> {
    let options = gateway::with_gateway(options.with_own_clocks(), &gateway.url(), folder)?;
    // Shares need the limits. The creator polls the orders faster than an account may.
    let options = options.set("limits", "enabled", true).set("limits", "account_burst", 1_000_000);
    Ok(options.set("auth", "password_hash_threads", 64).set("http", "trusted_proxies", r#"["127.0.0.1"]"#))
}

/// Needs a cluster with these [`options`].
pub async fn run(cluster: &mut Cluster, gateway: &Gateway, seed: &mut SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { units, ordinary_buyers, reseller_accounts, reseller_cards, common } = size;
    let mut report = Report::new(&format!(
        "waiting room for {units} protected units: {ordinary_buyers} buyers, and a reseller with {reseller_cards} cards \
         whose {reseller_accounts} accounts have {} in common",
        match common {
            Common::Network => "a network",
            Common::Domain => "an email domain",
            Common::Subdomain => "a subdomain at a mail provider",
            Common::Nothing => "no source",
        }
    ));
    ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
    ensure!(ordinary_buyers >= 2 * units, "{units} units need at least twice as many ordinary buyers");
    let accounts = bulk_accounts::generate(seed, reseller_accounts + ordinary_buyers);
    let mut people: Vec<Person> = accounts.into_iter().enumerate().map(|(n, account)| cast(n, account, size)).collect();
    let (mut shop, drop_id) = fill_room(cluster, gateway, seed, &mut people, units).await?;

    let (mut hold_times, mut lapsed, mut most_held, mut sold) = (0, BTreeSet::new(), BTreeMap::new(), Vec::new());
    loop {
        shop.creator = shop.api.sign_in(&shop.urls[0], &shop.creator.name).await?;
        let sale = Sale { shop: &shop, gateway, drop_id: &drop_id };
        let selling = sell(&sale, &mut people, units, &lapsed, &mut most_held);
        let left = if hold_times == 0 {
            report.faults += 1;
            tokio::try_join!(selling, kill_leader_when(cluster, || charges(gateway).len() >= units / 10))?.0
        } else {
            selling.await?
        };
        sold.push(units - left.len());
        if left.is_empty() {
            break;
        }
        lapsed.extend(left.into_values());
        hold_times += 1;
        cluster.set_clocks(server_time(&shop, &drop_id).await? + ROUND)?;
    }

    let of = |group| people.iter().filter(move |person| person.group == group);
    let bought = |group| of(group).filter(|person| person.buyer.paid.is_some()).count();
    let held = |group: Group| most_held.get(&group).copied().unwrap_or_default();
    for (group, name) in
        [(Group::Reseller, "the reseller"), (Group::Campus, "behind one address"), (Group::Others, "other buyers")]
    {
        let entrants = of(group).filter(|person| person.has_entered).count();
        let bought = bought(group);
        let held = held(group);
        report.add_line(format!("{name}: {entrants} entrants, {bought} units bought, at most {held} held at a time"));
    }
    report.add_line(format!("{} holds were never paid; sold out after {hold_times} hold times", lapsed.len()));
    report.add_line(format!("units sold at the opening and after each hold time: {sold:?}"));

    let share = share(units);
    if common == Common::Subdomain {
        let entries = of(Group::Reseller).filter(|person| person.has_entered).count();
        ensure!(entries == 1, "one mailbox has {entries} entries");
    }
    ensure!(bought(Group::Reseller) <= reseller_cards, "the reseller has more units than cards");
    ensure!(held(Group::Campus) <= share, "one address has held {} units", held(Group::Campus));
    if common != Common::Nothing {
        ensure!(held(Group::Reseller) <= share, "the reseller has held {} units", held(Group::Reseller));
        ensure!(
            hold_times <= HOLD_TIMES_MAX || units < LARGE_DROP,
            "selling out took {hold_times} hold times: {sold:?}"
        );
    }
    let buyers: Vec<Buyer> = people.into_iter().map(|person| person.buyer).collect();
    let refused = refusals(&buyers[reseller_accounts..]);
    ensure!(refused.is_empty(), "a protection has refused an ordinary buyer: {refused:?}");
    check_books(&shop, gateway, &drop_id, &buyers).await?;
    Ok(report)
}

/// The units that one source may hold unpaid: a tenth, or the limit of one plus one.
fn share(units: usize) -> usize {
    (units / 10).max(2)
}

fn address(network: usize) -> Ipv4Addr {
    Ipv4Addr::from_bits(FIRST_ADDRESS.to_bits() + network as u32)
}

/// The reseller's accounts come first. A domain of one's own stands for a public mail provider: neither is shared.
fn cast(number: usize, mut account: ImportedAccount, size: Parameters) -> Person {
    let group = match number.checked_sub(size.reseller_accounts) {
        None => Group::Reseller,
        Some(ordinary) if ordinary < size.ordinary_buyers / 5 => Group::Campus,
        Some(_) => Group::Others,
    };
    let network = match group {
        Group::Reseller if size.common == Common::Network => 0,
        Group::Campus => size.reseller_accounts,
        _ => number,
    };
    account.name = match (group, size.common) {
        (Group::Reseller, Common::Domain) => format!("fan-{number}@reseller.example"),
        (Group::Reseller, Common::Subdomain) => format!("fan-{number}@{SUBDOMAIN}"),
        _ => format!("fan-{number}@domain-{number}.example"),
    };
    let cards = if group == Group::Reseller { 0..size.reseller_cards } else { number..number + 1 };
    let buyer = Buyer::new(0, cards.map(|card| card_number(card as u32)).collect());
    Person { account, group, address: address(network), has_entered: false, buyer }
}

impl Person {
    /// The shop with this person as its only buyer, who has just signed in.
    async fn visit(&self, shop: &Shop) -> Result<Shop> {
        let mut own = shop.clone();
        own.api = shop.api.with_forwarded_for(self.address.into());
        let who = json!({ "email": self.account.name, "password": PASSWORD });
        let session =
            own.until_decided("/v1/sessions", async |url| own.api.post_once(&url, None, who.clone()).await).await?;
        let session = session.expect_status(201, "signing in")?.body;
        let token = session["access_token"].as_str().context("a session has a token")?.to_owned();
        own.buyers = Arc::new(vec![Account { name: self.account.name.clone(), id: self.account.id.clone(), token }]);
        Ok(own)
    }

    async fn pay(&mut self, sale: &Sale<'_>, order: String) -> Result<()> {
        let shop = self.visit(sale.shop).await?;
        self.buyer.try_cards(&Sale { shop: &shop, ..*sale }, order).await
    }
}

/// Schedules the drop, lets everybody but the latecomers join, and moves the clocks to the opening.
async fn fill_room(
    cluster: &mut Cluster,
    gateway: &Gateway,
    seed: &SeededRng,
    people: &mut [Person],
    units: usize,
) -> Result<(Shop, String)> {
    let shop = Shop::open(cluster, seed.seed(), 0).await?;
    let accounts: Vec<_> = people.iter().map(|person| person.account.clone()).collect();
    bulk_accounts::import_accounts(cluster, &accounts, Known::PasswordAndVerified).await?;
    let starts_at = jiff::Timestamp::from_second(i64::try_from((since_epoch() + HOLD).as_secs())?)?.to_string();
    let terms = json!({
        "stock": units, "protected": true, "waiting_room": true, "starts_at": starts_at, "offer_seconds": HOLD.as_secs(),
    });
    let drop_id = open_drop(&shop, terms).await?;
    let join = async |person: &mut Person| {
        let shop = person.visit(&shop).await?;
        person.buyer.enter(&Sale { shop: &shop, gateway, drop_id: &drop_id }).await?;
        let refused = &person.buyer.refusals;
        person.has_entered = refused.is_empty();
        let is_same_mailbox = person.account.name.ends_with(SUBDOMAIN) && *refused == ["mailbox_limit_reached"];
        ensure!(person.has_entered || is_same_mailbox, "{} cannot join: {refused:?}", person.account.name);
        Ok(())
    };
    let entrants = people.iter_mut().filter(|person| person.group != Group::Latecomers);
    stream::iter(entrants).map(join).buffer_unordered(CONCURRENCY).try_collect::<()>().await?;
    cluster.set_clocks(since_epoch() + ROUND)?;
    Ok((shop, drop_id))
}

/// Lets everybody pay who wants to, also for the holds that follow from that. Returns the holds that are left, and
/// records the most that each group has had at a time.
async fn sell(
    sale: &Sale<'_>,
    people: &mut [Person],
    units: usize,
    lapsed: &BTreeSet<String>,
    most_held: &mut BTreeMap<Group, usize>,
) -> Result<Holds> {
    let mut paid: BTreeSet<String> = people.iter().filter_map(|person| person.buyer.paid.clone()).collect();
    loop {
        let holds =
            wait_holds(sale, units - paid.len(), |order| lapsed.contains(order) || paid.contains(order)).await?;
        for group in [Group::Reseller, Group::Campus, Group::Others] {
            let held = people.iter().filter(|person| person.group == group && holds.contains_key(&person.account.id));
            let most = most_held.entry(group).or_default();
            *most = held.count().max(*most);
        }
        let mut has_cards =
            people.iter().all(|person| person.group != Group::Reseller || person.buyer.unpaid.is_none());
        let holders = people.iter_mut().filter_map(|person| Some((holds.get(&person.account.id)?.clone(), person)));
        let (reseller, ordinary): (Vec<_>, Vec<_>) = holders.partition(|(_, person)| person.group == Group::Reseller);
        for (order, person) in reseller {
            if has_cards {
                person.pay(sale, order).await?;
                has_cards = person.buyer.paid.is_some();
            }
        }
        let payments = stream::iter(ordinary).map(|(order, person)| person.pay(sale, order));
        payments.buffer_unordered(CONCURRENCY).try_collect::<()>().await?;
        let paid_before = paid.len();
        paid.extend(people.iter().filter_map(|person| person.buyer.paid.clone()));
        if paid.len() == paid_before {
            return Ok(holds);
        }
    }
}

/// Waits until exactly this many units are held, by orders that are not over.
async fn wait_holds(sale: &Sale<'_>, units: usize, is_over: impl Fn(&str) -> bool) -> Result<Holds> {
    let Sale { shop, drop_id, .. } = sale;
    let mut nodes = shop.urls.iter().cycle();
    wait::until_every(wait::PROGRAM_INTERVAL, "the next holds", STATE_TIMEOUT, async || {
        let url = format!("{}/v1/drops/{drop_id}/orders", nodes.next().context("a cluster has nodes")?);
        let mut holds = Holds::new();
        for order in shop.api.list(&url, Some(&shop.creator)).await? {
            let text = |field: &str| order[field].as_str().with_context(|| format!("no {field} in {order}"));
            if text("status")? == "reserved" {
                ensure!(!is_over(text("id")?), "this is still held: {order}");
                holds.insert(text("buyer_id")?.to_owned(), text("id")?.to_owned());
            }
        }
        ensure!(holds.len() == units, "{} units are held, and not {units}", holds.len());
        Ok(holds)
    })
    .await
}
