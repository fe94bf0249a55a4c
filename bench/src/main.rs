//! Benchmarks Live Drops: its own workloads (`make bench`), how their costs grow with a shop (`make bench-growth`), and
//! a comparison of its purchase endpoint with implementations on other stores, or of its pages with pretix
//! (`make bench-peers`).

mod account;
mod browser;
mod buyers;
mod cluster;
mod expiry;
mod growth;
mod http;
mod interrupt;
mod machine;
mod mixed_workload;
mod pages;
mod peer_comparison;
mod peers;
mod plot;
mod pretix;
mod process;
mod processor;
mod results;
mod schedule;
mod shop;
mod workloads;
mod wrk;

use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context;
use clap::{Args, Parser, Subcommand};
use tempfile::TempDir;

use machine::Machine;
use results::Results;

/// The allocator of livedropd, for all servers alike.
#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

#[derive(Debug, Parser)]
#[command(about = "Measures Live Drops, and what others would build in its place")]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Runs every workload of `livedropctl bench` and the pages on a new cluster, round after round
    Workloads(workloads::WorkloadsArgs),
    /// Times pages, the API and `livedropctl` in a small shop and in one with ten times the data, and sorts by growth
    Growth(growth::GrowthArgs),
    /// Buys from a new cluster and from the same shop on other stores, in turn, round after round
    Peers(peer_comparison::PeersArgs),
    /// Serves the purchase endpoint with another store, for `peers`
    Shop(shop::ShopArgs),
}

/// The arguments of all measurements.
#[derive(Debug, Args)]
struct RunArgs {
    /// The folder with livedropd and livedropctl
    #[arg(long, value_name = "DIR")]
    bin: PathBuf,
    /// Where the results go, as JSON and as a plot
    #[arg(long, value_name = "DIR")]
    to: PathBuf,
    /// A folder on the disk that is measured; the data is deleted at the end
    #[arg(long, value_name = "DIR", default_value = "/var/tmp")]
    data: PathBuf,
    /// How often everything is measured
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u32).range(1..))]
    rounds: u32,
    /// How long each measurement takes, after a warm-up
    #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u32).range(1..=600))]
    seconds: u32,
    /// Measures only what has one of these words in its name
    #[arg(long, value_name = "WORD,…", value_delimiter = ',')]
    only: Vec<String>,
    /// The commit that is measured
    #[arg(long)]
    commit: String,
    /// When, for the record
    #[arg(long)]
    when: String,
}

impl RunArgs {
    fn is_selected(&self, name: &str) -> bool {
        self.only.is_empty() || self.only.iter().any(|word| name.contains(word.as_str()))
    }

    fn duration(&self) -> Duration {
        Duration::from_secs(self.seconds.into())
    }

    /// An empty folder for data. It is not in the system's temporary folder, which is often in memory.
    fn data_folder(&self) -> anyhow::Result<TempDir> {
        let folder = TempDir::with_prefix_in("livedrop-bench-", &self.data);
        folder.with_context(|| format!("{} cannot be used for data", self.data.display()))
    }

    fn results(&self, what: &'static str) -> Results {
        Results {
            what,
            machine: Machine::read(&self.data),
            commit: self.commit.clone(),
            when: self.when.clone(),
            seconds: self.seconds,
            history: 0,
            groups: Vec::new(),
            skipped: Vec::new(),
        }
    }
}

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    match Cli::parse().command {
        Command::Workloads(args) => interrupt::run_interruptible(move || workloads::run(&args)).await,
        Command::Growth(args) => interrupt::run_interruptible(move || growth::run(&args)).await,
        Command::Peers(args) => interrupt::run_interruptible(move || peer_comparison::run(&args)).await,
        Command::Shop(args) => shop::serve(args).await,
    }
}
