//! `bench`: measures a cluster, and checks afterwards that its responses were correct.

mod accounts;
mod connection;
mod counters;
mod disk;
mod events;
mod follow;
mod http_client;
mod latency;
mod load;
mod pace;
mod progress;
mod purchase;
mod read;
mod route;
mod runner;
mod search;
mod stats;

use clap::Subcommand;

use super::context::Context;
use super::error::{CommandError, Exit};
pub use purchase::crowd;

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Buy as fast as possible or at a fixed rate, then audit orders and stock; exit code 1 on failure
    Purchase(Box<purchase::BenchPurchaseArgs>),
    /// Read a drop and lists as fast as possible, or at a fixed rate; exit code 1 when a response was an error
    Read(read::BenchReadArgs),
    /// Follow and unfollow creators, then check the follower counts on every node; exit code 1 when one is wrong
    Follow(follow::BenchFollowArgs),
    /// Open event streams, start a drop, and measure when all streams have the event; exit code 1 when one missed it
    Events(events::BenchEventsArgs),
    /// Search at a fixed rate with a mix of queries; can create the products first
    Search(search::BenchSearchArgs),
    /// Write and sync like a node's log, to measure the latency that this disk adds to a purchase; contacts no node
    Disk(disk::BenchDiskArgs),
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    match command {
        Command::Purchase(args) => purchase::run(context, &args).await,
        Command::Read(args) => read::run(context, &args).await,
        Command::Follow(args) => follow::run(context, &args).await,
        Command::Events(args) => events::run(context, &args).await,
        Command::Search(args) => search::run(context, args).await,
        Command::Disk(args) => disk::run(context, &args),
    }
}
