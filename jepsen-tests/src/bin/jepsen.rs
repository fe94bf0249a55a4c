//! `jepsen`: runs Jepsen-style tests: real nodes in network namespaces, constant load, and injected faults.

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use anyhow::Result;
use clap::{Parser, ValueEnum};
use livedrop_harness::external;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::sandbox::{self, Sandbox};
use livedrop_jepsen::campaign::{Environment, Round, RoundRunner};
use livedrop_jepsen::nemesis::{JOINING_NODES_MAX, Nemesis};
use livedrop_jepsen::network::Network;

/// Runs clusters under faults and checks every response. Exit code 0 only when all checkers passed in every round.
#[derive(Parser)]
struct Arguments {
    /// The faults to inject, a round for each; all of them by default.
    #[arg(long, value_enum, value_delimiter = ',')]
    nemesis: Vec<Nemesis>,
    #[arg(long, default_value_t = 3)]
    nodes: usize,
    /// How long a round starts new faults; a lasting one may follow. Access tokens are not renewed meanwhile.
    #[arg(long, default_value_t = 60, value_parser = clap::value_parser!(u64).range(1..=600))]
    seconds: u64,
    /// Purchases per second.
    #[arg(long, default_value_t = 500)]
    rate: usize,
    /// The seed of all random choices; random by default.
    #[arg(long)]
    seed: Option<u64>,
    /// The folder for reports and histories.
    #[arg(long, default_value = "target/jepsen")]
    folder: PathBuf,
    /// Appends an entry for each round to this file. Without `--seed`, skips rounds that it says have passed on this
    /// commit and were not shorter.
    #[arg(long)]
    ledger: Option<PathBuf>,
    /// Uses no namespaces, as on systems that have none.
    #[arg(long)]
    loopback: bool,
    /// Also writes each history in Jepsen's EDN format.
    #[arg(long)]
    edn: bool,
}

fn main() -> Result<ExitCode> {
    let arguments = Arguments::parse();
    let sandbox = match arguments.loopback {
        true => Sandbox::None("as asked for".to_owned()),
        false => sandbox::enter()?,
    };
    tokio::runtime::Builder::new_multi_thread().enable_all().build()?.block_on(async {
        tokio::spawn(exit_on_signal());
        run(arguments, sandbox).await
    })
}

/// As PID 1 of its namespace this process must handle signals itself.
async fn exit_on_signal() {
    let mut term = tokio::signal::unix::signal(tokio::signal::unix::SignalKind::terminate())
        .expect("signal handlers can be installed");
    tokio::select! {
        _ = tokio::signal::ctrl_c() => {}
        _ = term.recv() => {}
    }
    std::process::exit(130);
}

async fn run(arguments: Arguments, sandbox: Sandbox) -> Result<ExitCode> {
    let seed = arguments.seed.map_or_else(|| getrandom::u32().map(u64::from), Ok)?;
    let network = match &sandbox {
        Sandbox::Root | Sandbox::User => {
            Network::with_namespaces(arguments.nodes + JOINING_NODES_MAX, &mut SeededRng::new(seed))?
        }
        Sandbox::None(why) => {
            println!("namespaces are not available ({why}): the nodes run on loopback, with a proxy in front of each");
            Network::with_proxies(arguments.nodes)
        }
    };
    let ground = Environment { network, has_disks: sandbox == Sandbox::Root };
    let all = || Nemesis::value_variants().to_vec();
    let nemeses = if arguments.nemesis.is_empty() { all() } else { arguments.nemesis.clone() };
    let place = RoundRunner { folder: arguments.folder.clone(), ledger: arguments.ledger.clone(), edn: arguments.edn };
    let mut all_held = true;
    for nemesis in nemeses {
        let has_namespaces = ground.network.has_namespaces();
        if let Some(why) = nemesis.missing_requirement(arguments.nodes, ground.has_disks, has_namespaces) {
            external::skip(&nemesis.name(), why)?;
            continue;
        }
        let lasts = Duration::from_secs(arguments.seconds);
        let round = Round { nemesis, nodes: arguments.nodes, duration: lasts, rate: arguments.rate, seed };
        if arguments.seed.is_none() && place.has_passed(&round)? {
            println!("{:<22} has passed before, by the ledger", nemesis.name());
            continue;
        }
        match place.run(&round, &ground).await {
            Ok((judged, report)) => {
                all_held &= judged.holds();
                let line = judged.ledger_entry();
                println!(
                    "{:<22} {:<9} {:>7} operations, {:>3} faults   {}",
                    nemesis.name(),
                    line.verdict,
                    line.operations,
                    line.faults,
                    report.display()
                );
                for (name, verdict) in judged.verdicts.iter().filter(|(_, verdict)| !verdict.holds()) {
                    println!("    {name}: {verdict}");
                }
                if !judged.holds() {
                    println!("    again: {}", round.command());
                }
            }
            Err(why) => {
                all_held = false;
                println!("{:<22} could not be completed: {why:#}\n    again: {}", nemesis.name(), round.command());
            }
        }
    }
    Ok(if all_held { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
