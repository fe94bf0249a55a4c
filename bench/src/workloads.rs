//! The workloads of `make bench`: everything that `livedropctl bench` measures, and the pages, on one cluster.

use anyhow::{Context, ensure};
use clap::Args;
use tempfile::TempDir;

use crate::cluster::Cluster;
use crate::process::{Process, StopSignal};
use crate::results::Results;
use crate::{RunArgs, interrupt, mixed_workload, pages};

#[derive(Debug, Args)]
pub struct WorkloadsArgs {
    #[command(flatten)]
    run: RunArgs,
    /// Products that there are to search
    #[arg(long, default_value_t = 100_000)]
    products: u32,
}

struct Workload {
    name: &'static str,
    to: Nodes,
    /// The arguments of `livedropctl bench`.
    arguments: &'static str,
    /// Runs on a schedule, at half the rate that this workload reached in the same round.
    half_of: Option<&'static str>,
    /// Arguments of purchases that run in the background.
    beside: Option<&'static str>,
    /// Groups of the results, and the JSON pointers of their numbers in the report.
    figures: &'static [(&'static str, &'static str)],
}

#[derive(Clone, Copy)]
enum Nodes {
    All,
    Leader,
    Followers,
}

const PURCHASES: &str = "purchases a second";
const BUYING: &[(&str, &str)] = &[(PURCHASES, "/purchases_per_second")];
const READING: &[(&str, &str)] = &[("reads a second", "/reads_per_second")];
const DISK: &str = "disk --beside 30";
const PEAK: &str = "to the leader, 64 connections";

const fn workload(
    name: &'static str,
    to: Nodes,
    arguments: &'static str,
    figures: &'static [(&'static str, &'static str)],
) -> Workload {
    Workload { name, to, arguments, half_of: None, beside: None, figures }
}

const WORKLOADS: [Workload; 14] = [
    workload(PEAK, Nodes::Leader, "purchase --connections 64", BUYING),
    workload("to the leader, 256 connections", Nodes::Leader, "purchase --connections 256", BUYING),
    workload(
        "a drop from the studio, 256 connections",
        Nodes::Leader,
        "purchase -c 256 --protected --shipping",
        BUYING,
    ),
    workload("through 3 nodes, 64 connections", Nodes::All, "purchase --connections 64", BUYING),
    workload("through 3 nodes, 256 connections", Nodes::All, "purchase --connections 256", BUYING),
    Workload {
        half_of: Some(PEAK),
        ..workload("purchase at half of the peak", Nodes::Leader, "purchase", &[("p99 in ms", "/latency_ms/p99")])
    },
    // The lower limit of a purchase's latency.
    workload("the disk alone", Nodes::All, DISK, &[("p99 in ms", "/latency_ms/p99")]),
    workload("one drop, local", Nodes::All, "read --lists 0", READING),
    workload("one drop, linearizable", Nodes::Followers, "read --lists 0 --consistency linearizable", READING),
    workload("lists, local", Nodes::All, "read --lists 100", READING),
    workload("lists, linearizable", Nodes::Followers, "read --lists 100 --consistency linearizable", READING),
    Workload {
        beside: Some("purchase --connections 16 --rate 1000"),
        ..workload(
            "search, 200 a second, beside 1,000 purchases",
            Nodes::All,
            "search --rate 200",
            &[("p99 in ms", "/latency_ms/p99")],
        )
    },
    workload(
        "drop.live to 300 streams",
        Nodes::All,
        "events --public --streams 300",
        &[("p99 in ms", "/from_answer_ms/p99")],
    ),
    workload("follow and unfollow", Nodes::All, "follow", &[("changes a second", "/changes_per_second")]),
];

pub fn run(args: &WorkloadsArgs) -> anyhow::Result<()> {
    let folder = args.run.data_folder()?;
    let mut results = args.run.results("bench");
    let workloads: Vec<&Workload> = WORKLOADS.iter().filter(|one| args.run.is_selected(one.name)).collect();
    let cluster = Cluster::start(&args.run.bin, folder.path())?;
    if workloads.iter().any(|one| one.arguments.starts_with("search")) && args.products > 0 {
        eprintln!("creating {} products", args.products);
        let products = args.products.to_string();
        let make = ["bench", "search", "--duration", "0", "--products", &products];
        ensure!(cluster.command(cluster.ports(), &make).status()?.success(), "the products cannot be created");
    }
    let has_pages = args.run.is_selected(pages::NAME) && pages::can_run(&mut results);
    for round in 1..=args.run.rounds {
        eprintln!("round {round} of {}", args.run.rounds);
        for workload in &workloads {
            interrupt::check()?;
            measure(args, workload, &cluster, &folder, &mut results).with_context(|| workload.name)?;
        }
        if args.run.is_selected(mixed_workload::NAME) {
            mixed_workload::measure(&args.run, &cluster, &mut results).context(mixed_workload::NAME)?;
        }
        if has_pages {
            pages::measure(&args.run, &cluster, folder.path(), &mut results).context(pages::NAME)?;
        }
    }
    results.publish(&args.run.to)
}

fn measure(
    args: &WorkloadsArgs,
    workload: &Workload,
    cluster: &Cluster,
    folder: &TempDir,
    results: &mut Results,
) -> anyhow::Result<()> {
    let seconds = args.run.seconds.to_string();
    let mut arguments = vec!["bench"];
    arguments.extend(workload.arguments.split(' '));
    // The duration depends on the number of events.
    if !workload.arguments.starts_with("events") {
        arguments.extend(["--duration", &seconds]);
    }
    let ports = nodes(cluster, workload.to)?;
    // Only an operator can create accounts with confirmed addresses.
    let token_file = cluster.operator_token_file(ports[0]);
    if workload.arguments.contains("--protected") {
        arguments.extend(["--token-file", &token_file]);
    }
    let on = folder.path().to_str().context("the path of the temporary folder is not UTF-8")?;
    arguments.extend((workload.arguments == DISK).then_some(on));
    let half = workload.half_of.map(|peak| {
        let peak = results.newest(PURCHASES, peak).context("the peak was not measured")?;
        anyhow::Ok(((peak / 2.0) as u64).max(1).to_string())
    });
    let half = half.transpose()?;
    arguments.extend(half.iter().flat_map(|rate| ["--rate", rate]));
    let mut beside = workload.beside.map(|load| start_background_purchases(load, args, cluster, folder)).transpose()?;
    let report = cluster.ctl(&ports, &arguments)?;
    if let Some(beside) = &mut beside {
        ensure!(beside.is_running()?, "the background purchases ended too soon:\n{}", beside.log().read());
    }
    for (group, place) in workload.figures {
        let number = report.pointer(place).and_then(|number| number.as_f64());
        let number = number.with_context(|| format!("the report has no {place}"))?;
        eprintln!("  {}: {number} {group}", workload.name);
        results.record(group, workload.name, number);
    }
    Ok(())
}

/// Starts purchases in the background, which run until they are dropped; returns once they have begun.
fn start_background_purchases(
    load: &str,
    args: &WorkloadsArgs,
    cluster: &Cluster,
    folder: &TempDir,
) -> anyhow::Result<Process> {
    // Longer than the workload in the foreground.
    let seconds = (args.run.seconds + 60).to_string();
    let mut arguments = vec!["bench"];
    arguments.extend(load.split(' ').chain(["--duration", &seconds]));
    let command = cluster.command(cluster.ports(), &arguments);
    let mut buying = Process::start("beside", folder.path(), StopSignal::Terminate, &command)?;
    let log = buying.log();
    buying.wait_until("it bought", || log.read().contains("buying from"))?;
    Ok(buying)
}

fn nodes(cluster: &Cluster, which: Nodes) -> anyhow::Result<Vec<u16>> {
    let leader = cluster.leader()?;
    let all = cluster.ports().iter().copied();
    Ok(match which {
        Nodes::All => all.collect(),
        Nodes::Leader => vec![leader],
        Nodes::Followers => all.filter(|port| *port != leader).collect(),
    })
}
