//! The command-line definition: all commands and the global flags.

use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, Parser, Subcommand, ValueEnum};

use super::{
    account, api_key, audit, backup, bench, buy, cert, clock, connect, discount, drain, draw, drop, earnings, events,
    follow, handle, hash, inbox, key, login, look, mail, member, message, now, order, payments, product, push, report,
    search, seller, seller_details, snapshot, takedown, trace, waitlist,
};
use crate::Endpoints;

const EXIT_CODES: &str = "\
Exit codes:
  0  success
  1  failed, or a check did not pass
  2  invalid command line, or an import skipped entries
  3  no node can be reached, or the cluster has no majority
  4  not found
  5  refused: sold out, limit reached, payment declined, not allowed, …
  6  doctor has only warnings, or checks that could not run";

/// Use and operate a Live Drops cluster.
#[derive(Debug, Parser)]
#[command(name = "livedropctl", version, infer_subcommands = true, after_help = EXIT_CODES, max_term_width = 100)]
pub struct Cli {
    #[command(flatten)]
    pub global: GlobalArgs,
    #[command(subcommand)]
    pub command: Command,
}

/// The flags of every command. Each can also be set by an environment variable, once for a whole script.
#[derive(Debug, Args)]
#[command(next_help_heading = "Global options")]
pub struct GlobalArgs {
    /// The URLs of the nodes, separated by commas; if one does not respond, the next is tried
    #[arg(
        long,
        env = "LIVEDROPCTL_ENDPOINTS",
        global = true,
        value_name = "URL,…",
        default_value = "http://127.0.0.1:8081,http://127.0.0.1:8082,http://127.0.0.1:8083"
    )]
    pub endpoints: Endpoints,
    /// The file `members` in a node's data directory; if --endpoints names only nodes in it, the others are tried too
    #[arg(long, env = "LIVEDROPCTL_MEMBERS_FILE", global = true, value_name = "FILE")]
    pub members_file: Option<PathBuf>,
    /// The format of standard output: a table, or the JSON of the REST API
    #[arg(short, long, env = "LIVEDROPCTL_OUTPUT", global = true, value_name = "FORMAT", default_value = "table")]
    pub output: Format,
    /// Answer yes to all questions
    #[arg(short, long, env = "LIVEDROPCTL_YES", global = true)]
    pub yes: bool,
    /// A bearer token or an API key; other users of this machine may be able to see it, so prefer a file
    #[arg(long, env = "LIVEDROPCTL_TOKEN", global = true, hide_env_values = true, value_name = "TOKEN")]
    pub token: Option<String>,
    /// Files with bearer tokens, such as a node's operator.token, which are tried in turn
    #[arg(long, env = "LIVEDROPCTL_TOKEN_FILE", global = true, value_name = "FILE,…", value_delimiter = ',')]
    pub token_file: Vec<PathBuf>,
    /// The certificate of the cluster's CA, to verify the nodes
    #[arg(long, env = "LIVEDROPCTL_AUTHORITY", global = true, value_name = "FILE")]
    pub authority: Option<PathBuf>,
    /// Your own certificate, for operator commands that use the nodes' peer ports
    #[arg(long, env = "LIVEDROPCTL_CERTIFICATE", global = true, value_name = "FILE", requires = "authority")]
    pub certificate: Option<PathBuf>,
    /// The private key of --certificate [default: the same file name with the extension .key]
    #[arg(long, env = "LIVEDROPCTL_CERTIFICATE_KEY", global = true, value_name = "FILE", requires = "certificate")]
    pub certificate_key: Option<PathBuf>,
    /// Where `login` stores the session
    #[arg(long, env = "LIVEDROPCTL_SESSION_FILE", global = true, value_name = "FILE")]
    pub session_file: Option<PathBuf>,
    /// The timeout of a request to one node, in seconds
    #[arg(long, env = "LIVEDROPCTL_TIMEOUT", global = true, value_name = "SECONDS", default_value = "10",
          value_parser = seconds)]
    pub timeout: Duration,
}

impl GlobalArgs {
    /// For commands that contact no node: they also work while the files do not exist that the environment names for
    /// others.
    pub fn without_credentials(self) -> Self {
        GlobalArgs {
            token: None,
            token_file: Vec::new(),
            authority: None,
            certificate: None,
            certificate_key: None,
            ..self
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Format {
    Table,
    Json,
}

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Show every node, and whether the cluster can sell; exit code 1 when it cannot
    Status,
    /// Check the shop's setup on every node, and say what to fix (operators)
    ///
    /// Each node checks the payment gateway, Stripe's webhook, the mail relay, the public URL, the proxy, certificates,
    /// its clock and disk, the legal pages and the last backup. Its only change is to register the domain for wallets
    /// at Stripe. The exit code is 1 if there is an error, and 6 if there are only warnings or checks that could not
    /// run.
    Doctor {
        /// Instead, end the warning about the last restore or recovery
        #[arg(long)]
        dismiss_restore: bool,
    },
    /// Compare the state hashes of all nodes at one log index; exit code 1 when they differ (operators)
    Hash(hash::HashArgs),
    /// Make load balancers avoid a node, for example before maintenance (operators)
    Drain(drain::DrainArgs),
    /// Show purchases, the load of each service and the state of each node (operators)
    ///
    /// Any node responds, also without a leader. A figure that it does not know is shown as a dash.
    Now(now::NowArgs),
    /// List the last day's errors of all nodes by their cause, with ids for `trace` (operators)
    Errors,
    /// Show what became of a request, order, email or webhook, on all nodes (operators)
    Trace(trace::TraceArgs),
    /// Sign in and store the session for later commands
    Login(login::LoginArgs),
    /// End the stored session
    Logout,
    /// Manage accounts
    #[command(subcommand)]
    Account(account::Command),
    /// Manage API keys
    #[command(subcommand)]
    ApiKey(api_key::Command),
    /// Manage products
    #[command(subcommand)]
    Product(product::Command),
    /// Show and change the counts of your products (creators)
    #[command(subcommand)]
    Shelf(super::shelf::Command),
    /// Show or set the legal name, address and contact that your buyers see (creators)
    #[command(subcommand)]
    SellerDetails(seller_details::Command),
    /// Show or change the handle in your links, as in /@nora (creators)
    #[command(subcommand)]
    Handle(handle::Command),
    /// Show or change the style, colour and banner of your pages and emails (creators)
    #[command(subcommand)]
    Look(look::Command),
    /// Show or set the shipping rates, tax and seller text that your new drops start from (creators)
    #[command(subcommand)]
    Defaults(super::defaults::Command),
    /// Search products
    Search(Box<search::SearchArgs>),
    /// Manage drops: timed sales with limited stock
    #[command(subcommand)]
    Drop(drop::Command),
    /// Enter draws and waiting rooms, and verify their results
    #[command(subcommand)]
    Draw(draw::Command),
    /// Manage orders
    #[command(subcommand)]
    Order(order::Command),
    /// Find, ship, correct, refund and export the paid orders of all your drops
    #[command(subcommand)]
    Sales(super::sales::Command),
    /// Buy units of a drop
    Buy(buy::BuyArgs),
    /// Print events as they happen, one per line, with failover between the nodes
    Events(events::EventsArgs),
    /// Join or leave the waitlist of a sold-out drop
    #[command(subcommand)]
    Waitlist(waitlist::Command),
    /// Create, list and end your discount codes
    #[command(subcommand)]
    Discount(discount::Command),
    /// Follow creators and list followers
    #[command(subcommand)]
    Follow(follow::Command),
    /// Write to your followers, or to the buyers of a drop or a pickup time
    #[command(subcommand)]
    Message(message::Command),
    /// List your notifications, newest first
    Inbox(inbox::InboxArgs),
    /// Read and decide abuse reports (operators)
    #[command(subcommand)]
    Report(report::Command),
    /// Apply to sell, and approve or decline applications
    #[command(subcommand)]
    Seller(seller::Command),
    /// Take down drops, products and creators, and restore them
    #[command(subcommand)]
    Takedown(takedown::Command),
    /// List emails, send them again, and test the relay (operators)
    #[command(subcommand)]
    Mail(mail::Command),
    /// Test push notifications on your devices
    #[command(subcommand)]
    Push(push::Command),
    /// List payments, and reconcile them with orders and the payment gateway
    #[command(subcommand)]
    Payments(payments::Command),
    /// Set up creators' own Stripe accounts, and set their fees
    #[command(subcommand)]
    Connect(connect::Command),
    /// Show what creators have earned and are owed, and record payouts
    #[command(subcommand)]
    Earnings(earnings::Command),
    /// Accept or repair the time of the cluster after a clock was wrong (operators)
    #[command(subcommand)]
    Clock(clock::Command),
    /// Manage the keys that sign access tokens (operators)
    #[command(subcommand)]
    Key(key::Command),
    /// Manage cluster members: add, promote, remove, replace (operators)
    Member(member::MemberArgs),
    /// Transfer leadership (operators)
    Leader(member::LeaderArgs),
    /// Write a backup of the whole state to a file while the cluster is running (operators); `backup verify FILE`
    /// verifies one
    Backup(backup::BackupArgs),
    /// Make a node take a snapshot of its state, and wait for it (operators)
    Snapshot(snapshot::SnapshotArgs),
    /// List the audit log, newest first, or verify its integrity (operators)
    Audit(audit::AuditArgs),
    /// Create and show the certificates of nodes and operators, or renew the public one
    #[command(subcommand)]
    Cert(cert::Command),
    /// Benchmark a cluster
    #[command(subcommand)]
    Bench(bench::Command),
    /// Print shell completions
    Completions { shell: clap_complete::Shell },
    /// Print the manual page, or write one page per command to a folder
    Man {
        /// The folder; created when it does not exist
        #[arg(long)]
        dir: Option<PathBuf>,
    },
}

impl Command {
    pub fn contacts_nodes(&self) -> bool {
        match self {
            Command::Cert(cert::Command::Renew | cert::Command::Revoke) => true,
            Command::Cert(_)
            | Command::Completions { .. }
            | Command::Man { .. }
            | Command::Bench(bench::Command::Disk(_)) => false,
            Command::Backup(args) => args.contacts_nodes(),
            Command::Draw(command) => command.contacts_nodes(),
            _ => true,
        }
    }
}

/// Parses a duration in seconds, which may be a fraction: more than 0, at most one day.
pub fn seconds(text: &str) -> Result<Duration, String> {
    let number: f64 =
        text.strip_suffix('s').unwrap_or(text).parse().map_err(|_| "not a number of seconds".to_owned())?;
    if number > 0.0 && number <= 86_400.0 {
        Ok(Duration::from_secs_f64(number))
    } else {
        Err("must be more than 0 and at most 86400 seconds".to_owned())
    }
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;

    use super::*;

    #[test]
    fn the_command_line_definition_is_valid() {
        Cli::command().debug_assert();
    }

    #[test]
    fn seconds_are_bounded() {
        assert_eq!(seconds("1.5"), Ok(Duration::from_millis(1_500)));
        assert_eq!(seconds("30s"), Ok(Duration::from_secs(30)));
        for text in ["0", "-1", "NaN", "inf", "1e9", "soon", ""] {
            assert!(seconds(text).is_err(), "{text}");
        }
    }
}
