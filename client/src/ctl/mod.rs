//! The command line `livedropctl`, with one module per command.
//!
//! Data is written to standard output and everything else to standard error. [`error`] defines the error messages and
//! the exit codes.

mod account;
mod api_key;
mod audience;
mod audit;
mod backup;
mod batches;
mod bench;
mod buy;
mod catalog;
mod cert;
mod checks;
mod clock;
mod connect;
mod context;
mod defaults;
mod delivery;
mod discount;
mod doctor;
mod download;
mod drain;
mod draw;
mod drop;
mod drop_items;
mod drop_stats;
mod duplicate;
mod earnings;
mod error;
mod events;
mod follow;
mod handle;
mod hash;
mod inbox;
mod item_changes;
mod journal;
mod key;
mod list_file;
mod local_node;
mod login;
mod look;
mod mail;
mod member;
mod message;
mod money;
mod now;
mod options;
mod order;
mod output;
mod paging;
mod payments;
mod peers;
mod picks;
mod pickup;
mod product;
mod prompt;
mod push;
mod receipt;
mod recent_errors;
mod report;
pub mod roles;
mod sales;
mod search;
mod seller;
mod seller_details;
mod series;
mod session;
mod shared_addresses;
mod shelf;
mod shell;
mod shipping_rates;
mod snapshot;
mod status;
mod takedown;
mod text_file;
mod trace;
mod waitlist;

use std::ffi::OsString;
use std::pin::Pin;
use std::process::ExitCode;
use std::sync::OnceLock;

use clap::parser::ValueSource;
use clap::{ArgMatches, CommandFactory, FromArgMatches};

pub use bench::crowd;
use context::Context;
use error::{CommandError, Exit};
use options::{Cli, Command};

static VERSION: OnceLock<&str> = OnceLock::new();

/// Sets what `--version` prints. The binary does this, so that a new commit does not recompile the library.
pub fn set_version(version: &'static str) {
    let _ = VERSION.set(version);
}

/// Parses the arguments and runs the command.
pub fn main() -> ExitCode {
    let (mut cli, matches) = match parse(std::env::args_os().collect()) {
        Ok(parsed) => parsed,
        Err(error) => {
            // Help and version are printed to standard output. A closed pipe is no error.
            let _ = error.print();
            return if error.use_stderr() { Exit::Usage.into() } else { Exit::Ok.into() };
        }
    };
    let has_endpoints = matches.value_source("endpoints") != Some(ValueSource::DefaultValue);
    // The environment's list must not redirect a command that names its nodes.
    let is_flag = |name| matches.value_source(name) == Some(ValueSource::CommandLine);
    if is_flag("endpoints") && !is_flag("members_file") {
        cli.global.members_file = None;
    }
    let runtime =
        tokio::runtime::Builder::new_current_thread().enable_all().build().expect("the runtime can be started");
    // Boxed, so that the runtime's code is compiled for one future type only.
    let running: Pin<Box<dyn Future<Output = _>>> = Box::pin(run(cli, has_endpoints));
    match runtime.block_on(running) {
        Ok(exit) => exit.into(),
        Err(CommandError::PipeClosed) => Exit::Ok.into(),
        Err(CommandError::Report(report)) => {
            report.print();
            report.exit.into()
        }
    }
}

/// Parses a command line, in which the words of a search may stand anywhere among its flags.
///
/// A word may begin with a hyphen, so clap takes everything from the first word on for words. That word is therefore
/// taken out and the rest is parsed again, until no word is left.
fn parse(mut arguments: Vec<OsString>) -> Result<(Cli, ArgMatches), clap::Error> {
    let mut definition = tree();
    let mut words = Vec::new();
    loop {
        let matches = definition.try_get_matches_from_mut(arguments.clone())?;
        let mut cli = Cli::from_arg_matches(&matches)?;
        let Command::Search(search) = &mut cli.command else { return Ok((cli, matches)) };
        if search.words.is_empty() {
            search.words = words;
            return Ok((cli, matches));
        }

        arguments.remove(arguments.len() - search.words.len());
        words.push(search.words.remove(0));
    }
}

/// The command-line definition, for documentation and tests.
pub fn tree() -> clap::Command {
    let tree = Cli::command().version(VERSION.get().copied().unwrap_or(env!("CARGO_PKG_VERSION")));
    roles::with_groups(tree, roles::GROUPS)
}

async fn run(mut cli: Cli, has_endpoints: bool) -> Result<Exit, CommandError> {
    if !has_endpoints && cli.command.contacts_nodes() {
        local_node::apply_defaults(&mut cli.global)?;
    }
    let global = if cli.command.contacts_nodes() { cli.global } else { cli.global.without_credentials() };
    let context = Context::new(global)?;
    match cli.command {
        Command::Status => status::run(&context).await,
        Command::Doctor { dismiss_restore: false } => doctor::run(&context).await,
        Command::Doctor { dismiss_restore: true } => doctor::dismiss_restore(&context).await,
        Command::Hash(args) => hash::run(&context, args).await,
        Command::Drain(args) => drain::run(&context, args).await,
        Command::Now(args) => now::run(&context, args).await,
        Command::Errors => recent_errors::run(&context).await,
        Command::Trace(args) => trace::run(&context, args).await,
        Command::Login(args) => login::sign_in(&context, args).await,
        Command::Logout => login::sign_out(&context).await,
        Command::Account(command) => account::run(&context, command).await,
        Command::ApiKey(command) => api_key::run(&context, command).await,
        Command::Product(command) => product::run(&context, command).await,
        Command::Shelf(command) => shelf::run(&context, command).await,
        Command::Handle(command) => handle::run(&context, command).await,
        Command::Look(command) => look::run(&context, command).await,
        Command::Defaults(command) => defaults::run(&context, command).await,
        Command::SellerDetails(command) => seller_details::run(&context, command).await,
        Command::Search(args) => search::run(&context, *args).await,
        Command::Drop(command) => drop::run(&context, command).await,
        Command::Draw(command) => draw::run(&context, command).await,
        Command::Order(command) => order::run(&context, command).await,
        Command::Buy(args) => buy::run(&context, args).await,
        Command::Events(args) => events::run(&context, args).await,
        Command::Waitlist(command) => waitlist::run(&context, command).await,
        Command::Follow(command) => follow::run(&context, command).await,
        Command::Discount(command) => discount::run(&context, command).await,
        Command::Message(command) => message::run(&context, command).await,
        Command::Inbox(args) => inbox::run(&context, args).await,
        Command::Report(command) => report::run(&context, command).await,
        Command::Seller(command) => seller::run(&context, command).await,
        Command::Takedown(command) => takedown::run(&context, command).await,
        Command::Mail(command) => mail::run(&context, command).await,
        Command::Push(command) => push::run(&context, command).await,
        Command::Payments(command) => payments::run(&context, command).await,
        Command::Connect(command) => connect::run(&context, command).await,
        Command::Sales(command) => sales::run(&context, command).await,
        Command::Earnings(command) => earnings::run(&context, command).await,
        Command::Clock(command) => clock::run(&context, command).await,
        Command::Key(command) => key::run(&context, command).await,
        Command::Cert(command) => cert::run(&context, command).await,
        Command::Member(args) => member::run(&context, args).await,
        Command::Leader(args) => member::run_leader(&context, args).await,
        Command::Backup(args) => backup::run(&context, args).await,
        Command::Snapshot(args) => snapshot::run(&context, args).await,
        Command::Audit(args) => audit::run(&context, args).await,
        Command::Bench(command) => bench::run(&context, command).await,
        Command::Completions { shell } => shell::completions(&context, shell),
        Command::Man { dir } => shell::manual(&context, dir.as_deref()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_words_of_a_search_may_stand_anywhere_among_its_flags() {
        for (line, words, limit) in [
            ("--limit 2 paper", "paper", 2),
            ("paper --limit 2 -o json", "paper", 2),
            ("paper --limit=2 -moon --sort -price sun", "paper -moon sun", 2),
            ("-moon paper", "-moon paper", 20),
            ("paper -- --limit 2", "paper --limit 2", 20),
            ("--limit 2", "", 2),
        ] {
            let arguments = ["livedropctl", "search"].into_iter().chain(line.split(' '));
            let (cli, matches) = parse(arguments.map(OsString::from).collect()).unwrap();
            let Command::Search(search) = cli.command else { panic!("{line} is no search") };
            let flags = matches.subcommand_matches("search").unwrap();

            assert_eq!(search.words.join(" "), words, "{line}");
            assert_eq!(flags.get_one::<u32>("limit").copied(), Some(limit), "{line}");
        }
    }
}
