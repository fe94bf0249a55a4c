//! Deterministic simulation of whole clusters, each from one seed. Network, disks, clocks, payment gateway and clients
//! are simulated; the domain, the store, consensus, the write path and the payment worker are the server's own code.
//!
//! In reading order: [`simulation`] (one run), [`node`], [`network`], [`faults`], [`clients`], [`draw`],
//! [`marketplace`], [`carts`], [`room`], [`invariants`], [`grey_faults`], [`progress`], [`campaign`] (many runs).

mod campaign;
mod carts;
mod clients;
mod draw;
mod faults;
mod faulty_gateway;
mod grey_faults;
mod injected_bugs;
mod invariants;
mod ledger;
mod libc_overrides;
mod marketplace;
mod network;
mod node;
mod progress;
#[path = "../../src/checker/progress/rules.rs"]
mod progress_rules;
mod redirects;
mod request;
mod rng;
mod room;
mod simulation;

use clap::{Parser, Subcommand};

#[derive(Parser)]
#[command(about = "Simulates clusters of Live Drops, each from one seed")]
struct Arguments {
    #[command(subcommand)]
    what: Subcommands,
}

#[derive(Subcommand)]
enum Subcommands {
    /// Runs one seed and prints the result as one line of JSON.
    One {
        seed: u64,
        /// Writes all events to standard error.
        #[arg(long)]
        trace: bool,
        /// Enable an injected bug.
        #[arg(long)]
        bug: Option<String>,
    },
    /// Runs many seeds, each in a process of its own, and fails when an invariant is violated.
    Many(campaign::CampaignArgs),
    /// Checks that the simulation detects injected bugs.
    InjectedBugs(injected_bugs::InjectedBugsArgs),
}

fn main() -> anyhow::Result<()> {
    match Arguments::parse().what {
        Subcommands::One { seed, trace, bug } => {
            let is_known = bug.is_none_or(|bug| livedrop_domain::checking::fault_injection::activate(&bug));
            anyhow::ensure!(is_known, "unknown bug");
            campaign::run_here(seed, trace)
        }
        Subcommands::InjectedBugs(arguments) => arguments.run(),
        Subcommands::Many(campaign) => campaign.run(),
    }
}
