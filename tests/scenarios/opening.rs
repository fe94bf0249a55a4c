//! A whole opening as buyers meet it: through pages and over TLS, with the default rate limits. Visitors have the drop's
//! page and its live stream open, every other one is signed in, and all press within seconds. The winners pay.

mod group;
mod verdict;
mod visitor;

use std::path::PathBuf;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::api::Account;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::relay::{Relay, Upstream};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::bulk_accounts::{self, Known};
use livedrop_harness::{cpu_time, wait};
use serde_json::{Value, json};

use super::Report;
pub use group::serve as serve_group;
use group::{Group, Plan, Start, now};
use visitor::{Outcome, Person};

/// Each visitor has two connections, and a process has a limited number of open files.
const GROUP_MAX: usize = 5_000;
/// From moving the drop's start to the opening. The streams report the new time meanwhile.
const COUNTDOWN: Duration = Duration::from_secs(4);
/// From the opening to the first press.
const REACTION: Duration = Duration::from_millis(250);

/// The parameters.
#[derive(Debug, Clone)]
pub struct Parameters {
    pub visitors: usize,
    /// At most half as many as visitors.
    pub units: usize,
    /// The time in which all of them press.
    pub within: Duration,
    /// Kills the leader when half of the units have been asked for.
    pub kill_leader: bool,
    /// The `scenarios` binary, which runs the visitors.
    pub program: PathBuf,
}

/// Starts a cluster with TLS and the default rate limits. It has a mail relay, without which strangers cannot buy.
pub async fn run(options: Options, seed: &mut SeededRng, size: Parameters) -> Result<Report> {
    let relay = Relay::start(Upstream::Store)?;
    let options = options.set_text("mail", "server", relay.url()).set_text("mail", "from", "orders@shop.example");
    let options = options.with_client_tls().set("limits", "enabled", true);
    Cluster::with(options, async |cluster: &mut Cluster| run_on(cluster, seed, size).await).await
}

async fn run_on(cluster: &mut Cluster, seed: &mut SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { visitors, units, within, kill_leader, .. } = size;
    ensure!((1..=visitors / 2).contains(&units), "{units} units need at least twice as many visitors, and one unit");
    ensure!(!kill_leader || cluster.ids().len() >= 3, "killing the leader needs at least three nodes");
    let fault = if kill_leader { ", and the leader is killed" } else { "" };
    let mut report = Report::new(&format!("{visitors} visitors press within {within:?} for {units} units{fault}"));
    report.add_line(cluster.version()?.lines().next().unwrap_or_default());

    let began = Instant::now();
    cluster.wait_newest_state_version(STATE_TIMEOUT).await?;
    let (creator, drop_id) = schedule_drop(cluster, units).await?;
    let people = import_people(cluster, seed, visitors, within).await?;
    let mut groups = start_groups(cluster, &size, &people, &drop_id).await?;
    report.add_line(format!("all have the page and its stream open after {:.0?}", began.elapsed()));

    press(cluster, &mut groups, &size, &creator, &drop_id, &mut report).await?;
    let outcomes = try_join_all(groups.iter_mut().map(|group| group.ask::<Vec<Outcome>>(&()))).await?;
    let outcomes: Vec<Outcome> = outcomes.into_iter().flatten().collect();
    verdict::report_figures(&people, &outcomes, kill_leader, &mut report);

    let orders = paid_orders(cluster, &creator, &drop_id).await?;
    let url = format!("{}/v1/drops/{drop_id}", cluster.url(cluster.running()[0]));
    let drop = cluster.api().get(&url, None).await?.expect_status(200, "reading the drop")?.body;
    ensure!(drop["status"] == "sold_out", "the drop is not sold out: {drop}");
    verdict::check(&people, &outcomes, &orders, &size)?;
    report.add_line(format!("exactly {units} are sold and paid, and every page agrees with the orders"));
    (report.operations, report.faults) = (visitors as u64, kill_leader.into());
    Ok(report)
}

/// The drop starts in a day, since nobody knows yet how long the visitors take to arrive.
async fn schedule_drop(cluster: &Cluster, units: usize) -> Result<(Account, String)> {
    let (api, node) = (cluster.api(), cluster.url(1));
    let creator = api.open_account(node, "creator", "creator").await?;
    let drop = json!({
        "product_id": api.create_product(node, &creator).await?, "stock": units, "per_customer_limit": 1,
        "starts_at": (now() + Duration::from_secs(86_400)).to_string(), "hold_seconds": 900,
    });
    let drop = api.post(&format!("{node}/v1/drops"), Some(&creator), drop).await?;
    let drop = drop.expect_status(201, "scheduling the drop")?.body;
    Ok((creator, drop["id"].as_str().context("a drop has an id")?.to_owned()))
}

/// Every other visitor gets an account. Each presses at a random moment.
async fn import_people(cluster: &Cluster, seed: &mut SeededRng, count: usize, within: Duration) -> Result<Vec<Person>> {
    let mut accounts = bulk_accounts::generate(seed, count.div_ceil(2));
    for (index, account) in accounts.iter_mut().enumerate() {
        account.name = visitor::name(2 * index);
    }
    bulk_accounts::import_accounts(cluster, &accounts, Known::Password).await?;
    let person = |number: usize| Person {
        number,
        account_id: number.is_multiple_of(2).then(|| accounts[number / 2].id.clone()),
        presses_at: Duration::from_micros(seed.below(within.as_micros() as u64 + 1)),
    };
    Ok((0..count).map(person).collect())
}

/// Returns when all visitors wait for the opening.
async fn start_groups(cluster: &Cluster, size: &Parameters, people: &[Person], drop_id: &str) -> Result<Vec<Group>> {
    // At least two, so that small runs work like large ones.
    let parts = people.chunks(people.len().div_ceil(people.len().div_ceil(GROUP_MAX).max(2)));
    let groups = parts.map(async |people| {
        let (authority, nodes) = (cluster.authority(), cluster.http_addresses());
        let plan = Plan { authority, nodes, drop_id: drop_id.to_owned(), people: people.to_vec() };
        let mut group = Group::start(&size.program)?;
        group.ask::<()>(&plan).await?;
        anyhow::Ok(group)
    });
    let mut groups = try_join_all(groups).await?;
    // A step of its own, so that no connection is idle for long enough to be closed.
    try_join_all(groups.iter_mut().map(|group| group.ask::<()>(&()))).await?;
    Ok(groups)
}

/// Opens the drop, waits until every visitor has a result, and reports what that has cost.
async fn press(
    cluster: &mut Cluster,
    groups: &mut [Group],
    size: &Parameters,
    creator: &Account,
    drop_id: &str,
    report: &mut Report,
) -> Result<()> {
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let memory_before = cluster.resident_mib()?;
    let (opening, starts_at) = (tokio::time::Instant::now() + COUNTDOWN, now() + COUNTDOWN);
    let (url, change) =
        (format!("{}/v1/drops/{drop_id}", cluster.url(leader)), json!({ "starts_at": starts_at.to_string() }));
    cluster.api().patch(&url, creator, change).await?.expect_status(200, "moving the start")?;
    let killed = size.kill_leader.then_some(leader);
    let start = Start { first_press: starts_at + REACTION, killed_node: killed.map(|id| id - 1) };
    for group in groups.iter_mut() {
        group.send(&start).await?;
    }

    tokio::time::sleep_until(opening).await;
    let nodes: Vec<usize> = cluster.ids().into_iter().filter(|id| Some(*id) != killed).collect();
    let nodes_before = nodes.iter().map(|id| cluster.cpu_time(*id)).collect::<Result<Vec<_>>>()?;
    let load_time =
        |groups: &[Group]| groups.iter().map(|group| cpu_time::of_process(group.id)).sum::<Result<Duration>>();
    let load_before = load_time(groups)?;
    if let Some(leader) = killed {
        let half_sold = size.within.mul_f64(size.units as f64 / 2.0 / size.visitors as f64);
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
    for (id, before) in nodes.into_iter().zip(nodes_before) {
        let role = if id == leader { " (leader)" } else { "" };
        let memory =
            format!("; memory {} MiB before, {} after", memory_before[id - 1], cluster.resident_bytes(id)? >> 20);
        add_time(format!("node {id}{role}"), cluster.cpu_time(id)? - before, memory);
    }
    add_time("the load".to_owned(), load_time(groups)? - load_before, String::new());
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
