//! A whole opening as buyers meet it: through pages and over TLS, with the default rate limits. Visitors have the drop's
//! page and its live stream open, and every other one is signed in. They join a waiting room, or all press within
//! seconds. The winners pay.

mod group;
pub mod memory;
mod probes;
mod verdict;
mod visitor;

use std::path::PathBuf;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use futures_util::future::try_join_all;
use futures_util::stream::{self, StreamExt, TryStreamExt};
use livedrop_harness::api::Account;
use livedrop_harness::browser::Tls;
use livedrop_harness::browser::html::pattern;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::relay::{Relay, StoredMessage, Upstream};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::bulk_accounts::{self, Known};
use livedrop_harness::{cpu_time, wait};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::Report;
pub(crate) use group::now;
pub use group::serve as serve_group;
use group::{Codes, Group, Plan, Start};
use visitor::{Outcome, Person};

/// A visitor can have two connections, and a process has a limited number of open files.
const GROUP_MAX: usize = 5_000;
/// From moving the drop's start to the opening. The streams report the new time meanwhile.
const COUNTDOWN: Duration = Duration::from_secs(4);
const COUNTDOWN_PER_VISITOR: Duration = Duration::from_micros(500);
/// Entrants are mailed the new time, which must be over by the opening.
const COUNTDOWN_PER_ENTRANT: Duration = Duration::from_millis(3);
/// From the opening to the first press.
const REACTION: Duration = Duration::from_millis(250);

/// How long before the opening of a waiting room the leader is killed.
const KILLED_BEFORE: Duration = Duration::from_millis(200);
/// A drop that starts this much later has an open waiting room.
pub(crate) const ROOM_OPEN_FOR: Duration = Duration::from_secs(29 * 60);
/// The most pieces that an entrant chooses.
const CHOICES: u64 = 3;
/// How many pieces an entrant picks.
const PICKS: usize = 5;
/// Earlier orders come from one address and one account, whose rate limits must allow them.
const EARLIER_ORDERS_BURST: usize = 100_000_000;
const EARLIER_ORDERS_AT_ONCE: usize = 64;
/// In a race, the nodes together may take this many times the CPU time of the load.
const CPU_RATIO_MAX: f64 = 2.0;
/// On full nodes, results may take this many times as long (p99).
const FULL_RATIO_MAX: f64 = 3.0;
const COMMANDS: &str = "livedrop_state_commands_total";

/// How the units are sold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Sale {
    /// First come, first served. All press within this time.
    Race {
        within: Duration,
    },
    Room,
    /// A waiting room for many pieces, with choices.
    Pieces,
    /// The same, but each entrant picks five pieces, and wants all of them.
    Picks,
    /// One-off pieces without a room. Nobody clicks, since only [`memory`] uses it.
    Grid,
}

impl Sale {
    fn has_room(self) -> bool {
        matches!(self, Sale::Room | Sale::Pieces | Sale::Picks)
    }

    fn has_pieces(self) -> bool {
        matches!(self, Sale::Pieces | Sale::Picks | Sale::Grid)
    }
}

/// The parameters.
#[derive(Debug, Clone)]
pub struct Parameters {
    pub visitors: usize,
    /// At most half as many as visitors.
    pub units: usize,
    pub sale: Sale,
    /// The units of each piece. With more than one, a room gets a limit per product by default.
    pub copies: usize,
    /// So many orders of another drop are placed before the visitors arrive.
    pub earlier_orders: usize,
    /// Kills the leader just before a waiting room ends, or when half of the units have been asked for.
    pub kill_leader: bool,
    /// Whether visitors use two connections of HTTP/1.1, like some proxies, instead of one of HTTP/2.
    pub http1: bool,
    /// A limit for each node that the visitors exceed. The nodes are then probed throughout.
    pub max_connections: Option<usize>,
    /// The `scenarios` binary, which runs the visitors.
    pub program: PathBuf,
}

impl Parameters {
    fn protocol(&self) -> &'static str {
        if self.http1 { "HTTP/1.1" } else { "HTTP/2" }
    }

    fn pieces(&self) -> usize {
        self.units / self.copies
    }
}

pub async fn run(options: Options, seed: &mut SeededRng, size: Parameters) -> Result<Report> {
    Ok(measure(options, seed, size).await?.0)
}

/// Runs a race in which all press `within` this time, and then the waiting room of `size`.
pub async fn compare(
    options: Options,
    seed: &mut SeededRng,
    size: Parameters,
    within: Duration,
) -> Result<[Report; 2]> {
    let race = Parameters { sale: Sale::Race { within }, ..size.clone() };
    let (mut race, race_p99) = measure(options.clone(), seed, race).await?;
    // It is only the baseline.
    race.missed_targets.clear();
    let (mut room, room_p99) = measure(options, seed, size).await?;
    let speed_up = race_p99.div_duration_f64(room_p99);
    room.add_line(format!("the race took {speed_up:.1} times as long (p99)"));
    Ok([race, room])
}

/// Runs the opening with the default limit of connections, and then with that of `size`.
pub async fn compare_limits(options: Options, seed: &mut SeededRng, size: Parameters) -> Result<[Report; 2]> {
    let roomy = Parameters { max_connections: None, ..size.clone() };
    let (mut roomy, roomy_p99) = measure(options.clone(), seed, roomy).await?;
    // It is only the baseline.
    roomy.missed_targets.clear();

    let (mut full, full_p99) = measure(options, seed, size).await?;
    let ratio = full_p99.div_duration_f64(roomy_p99);
    full.add_line(format!("on full nodes, results took {ratio:.1} times as long (p99)"));
    full.check_target(ratio <= FULL_RATIO_MAX, format!("results took more than {FULL_RATIO_MAX} times as long"));
    Ok([roomy, full])
}

/// The cluster has TLS and the default rate limits. It has a mail relay, without which strangers cannot buy.
fn shop_options(options: Options, relay: &Relay) -> Options {
    let options = options.set_text("mail", "server", relay.url()).set_text("mail", "from", "orders@shop.example");
    options.with_client_tls().set("limits", "enabled", true).set("mail", "per_second", 1_000)
}

/// Starts a cluster, and returns the 99th percentile too.
async fn measure(options: Options, seed: &mut SeededRng, size: Parameters) -> Result<(Report, Duration)> {
    let relay = Relay::start(Upstream::Store)?;
    let mut options = shop_options(options, &relay);
    if size.earlier_orders > 0 {
        options = options.set("limits", "account_burst", EARLIER_ORDERS_BURST);
        options = options.set("limits", "address_burst", EARLIER_ORDERS_BURST);
    }
    let Some(max_connections) = size.max_connections else {
        return Cluster::with(options, async |cluster: &mut Cluster| run_on(cluster, &relay, seed, size).await).await;
    };

    options = options.set("http", "max_connections", max_connections);
    Cluster::with(options, async |cluster: &mut Cluster| run_on_full_nodes(cluster, &relay, seed, size).await).await
}

/// Also fails if a probe does, or if the nodes were not full.
async fn run_on_full_nodes(
    cluster: &mut Cluster,
    relay: &Relay,
    seed: &mut SeededRng,
    size: Parameters,
) -> Result<(Report, Duration)> {
    ensure!(!size.kill_leader, "a killed node would fail its probes");
    let tls = Tls::trusting(&cluster.authority())?;
    let nodes = cluster.http_addresses();

    let mut probe_times = Vec::new();
    let (mut report, p99) = tokio::select! {
        measured = run_on(cluster, relay, seed, size) => measured?,
        Err(error) = probes::run(&tls, &nodes, &mut probe_times) => return Err(error),
    };
    report.add_percentiles(&format!("{} probes, of which none failed", probe_times.len()), &probe_times);

    let evicted = sum_of_metric(cluster, "livedrop_http_connections_evicted_total").await?;
    ensure!(evicted > 0.0, "no node had to close a connection, so the limit is too high for so few visitors");
    report.add_line(format!("{evicted} connections were closed to make room"));
    Ok((report, p99))
}

async fn sum_of_metric(cluster: &Cluster, name: &str) -> Result<f64> {
    let mut sum = 0.0;
    for id in cluster.ids() {
        sum += cluster.metric(id, name).await?;
    }
    Ok(sum)
}

async fn run_on(
    cluster: &mut Cluster,
    relay: &Relay,
    seed: &mut SeededRng,
    size: Parameters,
) -> Result<(Report, Duration)> {
    let Parameters { visitors, units, sale, kill_leader, .. } = size;
    ensure!((1..=visitors / 2).contains(&units), "{units} units need at least twice as many visitors, and one unit");
    ensure!(!kill_leader || cluster.ids().len() >= 3, "killing the leader needs at least three nodes");
    ensure!(!sale.has_pieces() || units.is_multiple_of(size.copies), "{units} units are no multiple of the copies");
    let pieces = size.pieces();
    ensure!(sale != Sale::Picks || pieces >= PICKS, "{PICKS} picks need as many pieces");
    let fault = if kill_leader { ", and the leader is killed" } else { "" };
    let what = match sale {
        Sale::Race { within } => format!("press within {within:?} for {units} units"),
        Sale::Grid => bail!("a grid without a room is only waited for"),
        Sale::Room => format!("are in a waiting room for {units} units"),
        Sale::Pieces => format!("are in a waiting room for {units} units of {pieces} pieces"),
        Sale::Picks => format!("are in a waiting room with {PICKS} picks each among {units} units of {pieces} pieces"),
    };
    let mut report = Report::new(&format!("{visitors} visitors over {} {what}{fault}", size.protocol()));
    report.add_line(cluster.version()?.lines().next().unwrap_or_default());

    let began = Instant::now();
    let (creator, drop_id) = schedule_drop(cluster, &size).await?;
    let people = import_people(cluster, seed, &size).await?;
    if size.earlier_orders > 0 {
        place_earlier_orders(cluster, &creator, size.earlier_orders).await?;
        report.add_line(format!("{} orders of another drop were placed first", size.earlier_orders));
    }
    let mut groups = start_groups(cluster, relay, &size, &people, &drop_id).await?;
    report.add_line(format!("all have the page and its stream open after {:.0?}", began.elapsed()));
    let refused = sum_of_metric(cluster, "livedrop_event_streams_refused_total").await?;
    report.add_line(format!("{refused} of these streams were refused, and their pages would poll"));

    press(cluster, relay, &mut groups, &size, &creator, &drop_id, &mut report).await?;
    let outcomes = try_join_all(groups.iter_mut().map(|group| group.ask::<Vec<Outcome>>(&()))).await?;
    let outcomes: Vec<Outcome> = outcomes.into_iter().flatten().collect();
    let p99 = verdict::report_figures(&people, &outcomes, &size, &mut report)?;

    let orders = paid_orders(cluster, &creator, &drop_id).await?;
    let url = format!("{}/v1/drops/{drop_id}", cluster.url(cluster.running()[0]));
    let drop = cluster.api().get(&url, None).await?.expect_status(200, "reading the drop")?.body;
    ensure!(drop["status"] == "sold_out", "the drop is not sold out: {drop}");
    verdict::check(&people, &outcomes, &orders, &size)?;
    report.add_line(format!("exactly {units} are sold and paid, and every page agrees with the orders"));
    (report.operations, report.faults) = (visitors as u64, kill_leader.into());
    Ok((report, p99))
}

/// The drop starts much later, since nobody knows yet how long the visitors take to arrive. Its limits, its holds and its
/// cart are the defaults, which the API shares with the studio.
async fn schedule_drop(cluster: &Cluster, size: &Parameters) -> Result<(Account, String)> {
    let (api, node) = (cluster.api(), cluster.url(1));
    let creator = api.open_account(node, "creator", "creator").await?;
    let mut drop = json!({
        "product_id": api.create_product(node, &creator).await?,
        "starts_at": (now() + ROOM_OPEN_FOR).to_string(),
    });
    if size.sale.has_room() {
        drop["waiting_room"] = json!(true);
    }
    if size.sale.has_pieces() {
        let mut items = Vec::new();
        for sku in (0..size.pieces()).map(visitor::piece) {
            let product_id = api.create_product(node, &creator).await?;
            items.push(json!({ "sku": sku, "stock": size.copies, "product_id": product_id }));
        }
        drop["product_id"] = items[0]["product_id"].clone();
        drop["items"] = items.into();
    } else {
        drop["stock"] = json!(size.units);
    }
    let drop = api.post(&format!("{node}/v1/drops"), Some(&creator), drop).await?;
    let drop = drop.expect_status(201, "scheduling the drop")?.body;
    Ok((creator, drop["id"].as_str().context("a drop has an id")?.to_owned()))
}

/// Fills the nodes' memory with recent rows that have nothing to do with the opening.
async fn place_earlier_orders(cluster: &mut Cluster, creator: &Account, orders: usize) -> Result<()> {
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let api = cluster.api();
    let node = cluster.url(leader);
    let product = api.create_product(node, creator).await?;
    let drop_id = api.open_drop(node, creator, &product, orders as u64, 0).await?;
    let buyer = api.open_account(node, "earlier", "buyer").await?;

    let url = format!("{node}/v1/orders");
    let place = async |number: usize| {
        let order = json!({ "drop_id": drop_id, "quantity": 1 });
        let placed = api.post_keyed(&url, &buyer, &format!("earlier-{number}"), order).await?;
        placed.expect_status(201, "placing an earlier order").map(drop)
    };
    stream::iter(0..orders).map(place).buffer_unordered(EARLIER_ORDERS_AT_ONCE).try_collect().await
}

/// Every other visitor gets an account. In a race each presses at a random moment.
async fn import_people(cluster: &Cluster, seed: &mut SeededRng, size: &Parameters) -> Result<Vec<Person>> {
    let mut accounts = bulk_accounts::generate(seed, size.visitors.div_ceil(2));
    for (index, account) in accounts.iter_mut().enumerate() {
        account.name = visitor::name(2 * index);
    }
    bulk_accounts::import_accounts(cluster, &accounts, Known::Password).await?;
    let person = |number: usize| Person {
        number,
        account_id: number.is_multiple_of(2).then(|| accounts[number / 2].id.clone()),
        presses_at: match size.sale {
            Sale::Race { within } => Duration::from_micros(seed.below(within.as_micros() as u64 + 1)),
            Sale::Room | Sale::Pieces | Sale::Picks | Sale::Grid => Duration::ZERO,
        },
        choices: if size.sale.has_pieces() { choose(seed, number, size) } else { Vec::new() },
    };
    Ok((0..size.visitors).map(person).collect())
}

/// First choices are spread evenly, so that every piece sells.
fn choose(seed: &mut SeededRng, number: usize, size: &Parameters) -> Vec<usize> {
    let count = if size.sale == Sale::Picks { PICKS } else { 1 + seed.below(CHOICES) as usize };
    let mut choices = vec![number / 2 % size.pieces()];
    while choices.len() < count.min(size.pieces()) {
        let piece = seed.below(size.pieces() as u64) as usize;
        if !choices.contains(&piece) {
            choices.push(piece);
        }
    }
    choices
}

/// Waits until each of so many strangers was mailed a code.
async fn mailed_codes(relay: &Relay, strangers: usize) -> Result<Codes> {
    let code = pattern("(?m)^[0-9]{3} [0-9]{3}$");
    wait::until_every(wait::PROGRAM_INTERVAL, "the codes", 5 * STATE_TIMEOUT, async || {
        ensure!(relay.message_count() >= strangers, "{} emails have arrived", relay.message_count());
        let read = |mail: StoredMessage| Some((mail.to, code.find(&mail.text)?.as_str().to_owned()));
        let codes: Codes = relay.messages().into_iter().filter_map(read).collect();
        ensure!(codes.len() >= strangers, "{} codes have arrived", codes.len());
        Ok(codes)
    })
    .await
}

/// Returns when all visitors wait for the opening.
async fn start_groups(
    cluster: &Cluster,
    relay: &Relay,
    size: &Parameters,
    people: &[Person],
    drop_id: &str,
) -> Result<Vec<Group>> {
    // At least two, so that small runs work like large ones.
    let parts = people.chunks(people.len().div_ceil(people.len().div_ceil(GROUP_MAX).max(2)));
    let groups = parts.map(async |people| {
        let (authority, nodes) = (cluster.authority(), cluster.http_addresses());
        let plan = Plan {
            authority,
            nodes,
            drop_id: drop_id.to_owned(),
            sale: size.sale,
            http1: size.http1,
            people: people.to_vec(),
        };
        let mut group = Group::start(&size.program)?;
        group.ask::<()>(&plan).await?;
        anyhow::Ok(group)
    });
    let mut groups = try_join_all(groups).await?;
    let codes = if size.sale.has_room() { mailed_codes(relay, people.len() / 2).await? } else { Codes::new() };
    // A step of its own also in a race, so that no connection is idle for long enough to be closed.
    try_join_all(groups.iter_mut().map(|group| group.ask::<()>(&codes))).await?;
    Ok(groups)
}

/// Opens the drop, waits until every visitor has a result, and reports what that has cost.
async fn press(
    cluster: &mut Cluster,
    relay: &Relay,
    groups: &mut [Group],
    size: &Parameters,
    creator: &Account,
    drop_id: &str,
    report: &mut Report,
) -> Result<()> {
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let memory_before = cluster.resident_mib()?;
    let per_visitor = if size.sale.has_room() { COUNTDOWN_PER_ENTRANT } else { COUNTDOWN_PER_VISITOR };
    let countdown = COUNTDOWN + per_visitor * u32::try_from(size.visitors)?;
    let (opening, starts_at) = (tokio::time::Instant::now() + countdown, now() + countdown);
    let (url, change) =
        (format!("{}/v1/drops/{drop_id}", cluster.url(leader)), json!({ "starts_at": starts_at.to_string() }));
    cluster.api().patch(&url, creator, change).await?.expect_status(200, "moving the start")?;
    let killed = size.kill_leader.then_some(leader);
    let first_press = if size.sale.has_room() { starts_at } else { starts_at + REACTION };
    let start = Start { first_press, killed_node: killed.map(|id| id - 1) };
    for group in groups.iter_mut() {
        group.send(&start).await?;
    }

    let nodes: Vec<usize> = cluster.ids().into_iter().filter(|id| Some(*id) != killed).collect();
    let commands_before = cluster.metric(nodes[0], COMMANDS).await?;
    if let Some(leader) = killed.filter(|_| size.sale.has_room()) {
        tokio::time::sleep_until(opening - KILLED_BEFORE).await;
        cluster.kill(leader)?;
    }
    tokio::time::sleep_until(opening).await;
    let nodes_before = nodes.iter().map(|id| cluster.cpu_time(*id)).collect::<Result<Vec<_>>>()?;
    let load_time =
        |groups: &[Group]| groups.iter().map(|group| cpu_time::of_process(group.id)).sum::<Result<Duration>>();
    let emails_before = relay.message_count();
    let load_before = load_time(groups)?;
    if let (Some(leader), Sale::Race { within }) = (killed, size.sale) {
        let half_sold = within.mul_f64(size.units as f64 / 2.0 / size.visitors as f64);
        tokio::time::sleep_until(opening + REACTION + half_sold).await;
        cluster.kill(leader)?;
    }
    try_join_all(groups.iter_mut().map(Group::receive::<()>)).await?;

    report.add_line(format!("from the opening to the last result: {:.2?}, with this CPU time:", opening.elapsed()));
    let mut add_time = |who: String, time: Duration, more: String| {
        report.add_line(format!(
            "  {who}: {time:.2?}, {} µs per visitor{more}",
            time.as_micros() / size.visitors as u128
        ));
    };
    let mut of_nodes = Duration::ZERO;
    for (id, before) in nodes.iter().copied().zip(nodes_before) {
        let role = if id == leader { " (leader)" } else { "" };
        let memory =
            format!("; memory {} MiB before, {} after", memory_before[id - 1], cluster.resident_bytes(id)? >> 20);
        let time = cluster.cpu_time(id)? - before;
        of_nodes += time;
        add_time(format!("node {id}{role}"), time, memory);
    }
    let of_load = load_time(groups)? - load_before;
    let ratio = of_nodes.div_duration_f64(of_load);
    add_time("the load".to_owned(), of_load, String::new());
    add_time("all nodes".to_owned(), of_nodes, format!("; {ratio:.2} times the load"));
    if !size.sale.has_room() && !size.kill_leader {
        let missed = format!("the nodes took more than {CPU_RATIO_MAX} times the CPU time of the load");
        report.check_target(ratio <= CPU_RATIO_MAX, missed);
    }

    let commands = cluster.metric(nodes[0], COMMANDS).await? - commands_before;
    report.add_line(format!("{commands} commands were applied since the countdown began"));
    report.add_line(format!("{} emails were sent meanwhile", relay.message_count() - emails_before));
    Ok(())
}

/// All orders of the drop, once no payment is in progress.
async fn paid_orders(cluster: &Cluster, creator: &Account, drop_id: &str) -> Result<Vec<Value>> {
    let url = format!("{}/v1/drops/{drop_id}/orders", cluster.url(cluster.running()[0]));
    wait::until_every(wait::PROGRAM_INTERVAL, "the payments", 5 * STATE_TIMEOUT, async || {
        let orders = cluster.api().list(&url, Some(creator)).await?;
        let paying = orders.iter().filter(|order| order["status"] == "paying").count();
        ensure!(paying == 0, "{paying} are in progress");
        Ok(orders)
    })
    .await
}
