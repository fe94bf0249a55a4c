//! Compares the purchases per second of a cluster and of other stores: each runs alone on the machine, in turn, under
//! the same load.
//!
//! The nodes of a cluster share the machine that a single store has for itself. So the processor time that the busiest
//! node spends on a purchase is compared as well: it limits the rate once each node has its own machine.

use std::time::Duration;

use anyhow::{Context, ensure};
use clap::Args;
use rustix::fs::statvfs;
use tempfile::TempDir;

use crate::buyers::{self, Buyers};
use crate::cluster::Cluster;
use crate::peers::{PEERS, Peer, PeerEnvironment, REPLICATED};
use crate::process::{find_program, raise_open_files_limit};
use crate::processor::{self, Part};
use crate::results::Results;
use crate::wrk::{self, ReadTarget, Target};
use crate::{RunArgs, expiry, interrupt, pretix, schedule, shop};

const TO_THE_LEADER: &str = "Live Drops, to the leader";
const THROUGH_ALL: &str = "Live Drops, through 3 nodes";
const LOCAL: &str = "Live Drops, local";
const LINEARIZABLE: &str = "Live Drops, linearizable on a follower";
/// The peer without a store; its reads are measured as well.
const NO_STORE: &str = "no store";
const READS: &str = "reads of one drop a second";
const WARM_UP: Duration = Duration::from_secs(2);
/// A file system in memory, which every Linux has.
const MEMORY: &str = "/dev/shm";
/// More than the data and the logs of three nodes grow by in a second of purchases.
const MEMORY_BYTES_PER_SECOND: u64 = 120 << 20;

#[derive(Debug, Args)]
pub struct PeersArgs {
    #[command(flatten)]
    run: RunArgs,
    /// Connections of the load; each number is measured
    #[arg(long, value_delimiter = ',', default_value = "64,256", value_parser = clap::value_parser!(u32).range(3..=10_000))]
    connections: Vec<u32>,
    /// Accounts that buy in turn; each costs a new cluster a password's hash
    #[arg(long, default_value_t = 1_000, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    buyers: u32,
    /// Sells this many million orders first, and measures the cluster with them; the other stores begin empty, and
    /// nothing is measured with its data in memory
    #[arg(long, value_name = "MILLIONS", default_value_t = 0, value_parser = clap::value_parser!(u32).range(..=1_000))]
    history: u32,
    /// Compares with pretix instead of the stores: a page view, a stranger's hold and a completed order
    #[arg(long, conflicts_with_all = ["buyers", "connections", "history", "only"])]
    pretix: bool,
}

impl PeersArgs {
    fn most_connections(&self) -> u32 {
        self.connections.iter().copied().max().unwrap_or_default()
    }
}

/// Where the data is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Data {
    OnDisk,
    InMemory,
}

impl Data {
    /// An empty folder there.
    fn folder(self, args: &PeersArgs) -> anyhow::Result<TempDir> {
        match self {
            Data::OnDisk => args.run.data_folder(),
            Data::InMemory => Ok(TempDir::with_prefix_in("livedrop-bench-", MEMORY)?),
        }
    }

    /// The end of a group's name.
    fn suffix(self) -> &'static str {
        match self {
            Data::OnDisk => "",
            Data::InMemory => ", data in memory",
        }
    }
}

/// Whether latencies are measured as well, and all of it once more with the data in memory: for a cluster, and for
/// Redis and Valkey, which come nearest.
fn is_timed(name: &str) -> bool {
    name == TO_THE_LEADER || name.starts_with("redis") || name.starts_with("valkey")
}

pub fn run(args: &PeersArgs) -> anyhow::Result<()> {
    if args.pretix {
        return pretix::run(&args.run);
    }
    find_program("wrk").context("wrk is not installed (apt-get install wrk)")?;
    raise_open_files_limit(2 * u64::from(args.most_connections()) + 1_000)?;
    let mut results = args.run.results("peers");
    ensure!(
        !results.machine.has_data_in_memory(),
        "{} is in memory: choose a folder on a disk with --data DIR",
        args.run.data.display()
    );
    let selected = PEERS.into_iter().filter(|peer| args.run.is_selected(peer.name));
    let (peers, absent): (Vec<Peer>, Vec<Peer>) = selected.partition(|peer| peer.missing().is_empty());
    for peer in &absent {
        results.skip(peer.name, &format!("not installed: apt-get install {}", peer.missing().join(" ")));
    }
    ensure!(absent.is_empty() || peers.iter().any(Peer::has_store), "none of these stores is installed");
    ensure!(
        !peers.is_empty() || args.run.is_selected(expiry::NAME),
        "--only leaves nothing to compare with; there are: {}; {}",
        PEERS.map(|peer| peer.name).join("; "),
        expiry::NAME
    );
    let mut places = Vec::new();
    if !peers.is_empty() {
        places.push(Data::OnDisk);
    }
    if args.history == 0 && peers.iter().any(|peer| is_timed(peer.name)) {
        match check_memory(args) {
            Ok(()) => places.push(Data::InMemory),
            Err(error) => results.skip("data in memory", &format!("{error:#}")),
        }
    }
    results.history = args.history;
    let history = (args.history > 0).then(|| sell_history(args)).transpose()?;
    let measured = measure_rounds(args, &peers, &places, history.as_ref(), &mut results);
    // An error late in a run does not lose what was measured before it. An interrupted run leaves earlier results alone.
    if measured.is_ok() || (interrupt::check().is_ok() && !results.groups.is_empty()) {
        if let Err(error) = &measured {
            results.skip("the rest of the run", &format!("{error:#}"));
        }
        // Purchases come first.
        results.groups.sort_by_key(|group| group.name.starts_with(READS));
        results.compare_with(&[TO_THE_LEADER, THROUGH_ALL, LOCAL, LINEARIZABLE]);
        results.publish(&args.run.to)?;
    }
    measured
}

/// Measures everything in turn, round after round. Fails only with our own cluster; other stores are skipped.
fn measure_rounds(
    args: &PeersArgs,
    peers: &[Peer],
    places: &[Data],
    history: Option<&TempDir>,
    results: &mut Results,
) -> anyhow::Result<()> {
    let mut failed = Vec::new();
    for round in 1..=args.run.rounds {
        eprintln!("round {round} of {}", args.run.rounds);
        for data in places.iter().copied() {
            measure_ours(args, data, history, results)?;
            for peer in peers.iter().filter(|peer| data == Data::OnDisk || is_timed(peer.name)) {
                if failed.contains(&(data, peer.name)) {
                    continue;
                }
                if let Err(error) = measure_peer(args, data, peer, results) {
                    // An interrupted measurement has not failed.
                    interrupt::check()?;
                    let what = format!("{}{}", peer.name, data.suffix());
                    results.skip(&what, &format!("failed in round {round}: {error:#}"));
                    failed.push((data, peer.name));
                }
            }
        }
        if args.run.is_selected(expiry::NAME) {
            measure_expiry(args, history, results)?;
        }
    }
    Ok(())
}

/// Measures a cluster and the replicated peer, which alone has holds too, while holds expire.
fn measure_expiry(args: &PeersArgs, history: Option<&TempDir>, results: &mut Results) -> anyhow::Result<()> {
    let load =
        expiry::Load { buyers: args.buyers, connections: args.most_connections(), duration: args.run.duration() };
    let folder = args.run.data_folder()?;
    let cluster = Cluster::start(&args.run.bin, history.unwrap_or(&folder).path())?;
    expiry::measure_ours(&load, TO_THE_LEADER, &cluster, folder.path(), results)?;
    drop(cluster);

    if let Err(error) = expiry::measure_peer(&load, &REPLICATED, folder.path(), results) {
        interrupt::check()?;
        results.skip(&format!("{}, {}", REPLICATED.name, expiry::NAME), &format!("{error:#}"));
    }
    Ok(())
}

/// Whether the data of one round fits into memory.
fn check_memory(args: &PeersArgs) -> anyhow::Result<()> {
    let system = statvfs(MEMORY).with_context(|| format!("{MEMORY} cannot be used"))?;
    // For each number of connections there is a load at the full rate, and another at half of it.
    let seconds = args.connections.len() as u64 * (WARM_UP + args.run.duration()).as_secs() * 3 / 2;
    let needed = seconds * MEMORY_BYTES_PER_SECOND;
    ensure!(
        system.f_bavail * system.f_frsize >= needed,
        "{MEMORY} has less than {} GiB free",
        needed.div_ceil(1 << 30)
    );
    Ok(())
}

/// Makes the history. Returns the folder of its cluster, which has stopped.
fn sell_history(args: &PeersArgs) -> anyhow::Result<TempDir> {
    let folder = args.run.data_folder()?;
    let cluster = Cluster::start(&args.run.bin, folder.path())?;
    for million in 1..=args.history {
        interrupt::check()?;
        eprintln!("selling million {million} of {}", args.history);
        // Not all at once, because the buyers' tokens are only valid for a quarter of an hour.
        let sell = ["bench", "purchase", "--units", "1000000", "--connections", "256"];
        cluster.ctl(&[cluster.leader()?], &sell)?;
    }
    Ok(folder)
}

fn measure_ours(args: &PeersArgs, data: Data, history: Option<&TempDir>, results: &mut Results) -> anyhow::Result<()> {
    let folder = data.folder(args)?;
    let cluster = Cluster::start(&args.run.bin, history.unwrap_or(&folder).path())?;
    let buyers = Buyers::create(&cluster, args.buyers, folder.path())?;
    let drop_id = &buyers.drop_id;
    let leader = Target { ports: vec![cluster.leader()?], tokens: &buyers.tokens, drop_id: drop_id.clone() };
    let parts = cluster.parts()?;
    if data == Data::InMemory {
        return measure(args, data, TO_THE_LEADER, &leader, Some(&buyers), &parts, results).map(drop);
    }
    let follower = cluster.ports().iter().copied().find(|port| *port != leader.ports[0]);
    let follower = follower.context("the cluster has one node")?;
    for (name, port, consistency) in [(LOCAL, leader.ports[0], "local"), (LINEARIZABLE, follower, "linearizable")] {
        let path = format!("/v1/drops/{drop_id}?consistency={consistency}");
        measure_reads(args, name, &ReadTarget { port, path: &path, folder: folder.path() }, results)?;
    }
    measure(args, data, TO_THE_LEADER, &leader, Some(&buyers), &parts, results)?;
    let all = Target { ports: cluster.ports().to_vec(), ..leader };
    measure(args, data, THROUGH_ALL, &all, Some(&buyers), &parts, results).map(drop)
}

fn measure_peer(args: &PeersArgs, data: Data, peer: &Peer, results: &mut Results) -> anyhow::Result<()> {
    let folder = data.folder(args)?;
    let shop = peer.start(&PeerEnvironment { folder: folder.path(), hold: shop::LONGEST_HOLD })?;
    if peer.name == NO_STORE {
        let bare = ReadTarget { port: shop.address.port(), path: "/v1/drops/1", folder: folder.path() };
        measure_reads(args, peer.name, &bare, results)?;
    }
    let tokens = buyers::tokens_for_peers(args.buyers, folder.path())?;
    let target = Target { ports: vec![shop.address.port()], tokens: &tokens, drop_id: "1".to_owned() };
    let acknowledged = measure(args, data, &peer.label()?, &target, None, &shop.parts(), results)?;
    shop.check_books(acknowledged)
}

/// Returns how many purchases were acknowledged.
fn measure(
    args: &PeersArgs,
    data: Data,
    name: &str,
    target: &Target<'_>,
    buyers: Option<&Buyers<'_>>,
    parts: &[Part],
    results: &mut Results,
) -> anyhow::Result<u64> {
    let mut acknowledged = 0;
    for (number, connections) in args.connections.iter().copied().enumerate() {
        interrupt::check()?;
        let (duration, load) = (args.run.duration(), format!("{connections} connections{}", data.suffix()));
        let run = |what: &str| format!("{what}-{number}-{}", target.ports.len());
        let prepare = || buyers.map_or(Ok(()), |buyers| buyers.prepare(WARM_UP + duration));
        prepare()?;
        acknowledged += wrk::buy(target, connections, WARM_UP, &run("warm-up"))?.requests;
        let buy = || wrk::buy(target, connections, duration, &run("measured"));
        let (bought, spent) = processor::measure(parts, buy)?;
        acknowledged += bought.requests;
        let rate = bought.per_second();
        eprintln!("  {name}, {load}: {rate:.0} purchases a second; µs for each: {}", spent.summary(bought.requests));
        results.record(&format!("purchases a second, {load}"), name, rate);
        results.record(&format!("µs a purchase on the busiest node, {load}"), name, spent.busiest_us(bought.requests));
        if is_timed(name) {
            prepare()?;
            let p99_ms = schedule::p99_ms(target, connections, rate / 2.0, WARM_UP, duration, run("half"))?;
            acknowledged += (rate / 2.0 * (WARM_UP + duration).as_secs_f64()) as u64;
            eprintln!("  {name}, {load}: 99 % take at most {p99_ms:.1} ms at half of that rate");
            results.record(&format!("p99 in ms at half of the rate, {load}"), name, p99_ms);
        }
    }
    Ok(acknowledged)
}

fn measure_reads(args: &PeersArgs, name: &str, target: &ReadTarget<'_>, results: &mut Results) -> anyhow::Result<()> {
    for connections in &args.connections {
        interrupt::check()?;
        wrk::reads_per_second(target, *connections, WARM_UP)?;
        let rate = wrk::reads_per_second(target, *connections, args.run.duration())?;
        eprintln!("  {name}, {connections} connections: {rate:.0} reads a second");
        results.record(&format!("{READS}, {connections} connections"), name, rate);
    }
    Ok(())
}
