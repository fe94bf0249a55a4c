//! `scenarios`: runs the scenarios of the cluster tests at full size, and prints their figures.

mod run;
mod stripe_double;

use std::path::PathBuf;

use anyhow::Result;
use clap::{Parser, Subcommand};
use livedrop_harness::cluster::Options;
use livedrop_harness::rng::SeededRng;
use livedrop_jepsen::ledger::LedgerEntry;
use livedrop_scenarios::{Report, earnings, failover, opening};
use serde_json::{Value, json};

/// Runs scenarios on real processes. The exit code is 0 unless a result is wrong.
#[derive(Parser)]
struct Arguments {
    #[command(subcommand)]
    scenario: Scenario,
    /// Number of nodes.
    #[arg(long, default_value_t = 3, global = true)]
    nodes: usize,
    /// A livedropd option that differs from its default; may be repeated.
    #[arg(long, value_name = "SECTION.KEY=VALUE", global = true, value_parser = setting)]
    set: Vec<(String, String, String)>,
    /// Appends an entry for each cluster to this file.
    #[arg(long, global = true)]
    ledger: Option<PathBuf>,
    /// Fails on a missed target for speed or memory too, instead of only printing it.
    #[arg(long, global = true)]
    require_targets: bool,
}

fn setting(text: &str) -> Result<(String, String, String), String> {
    let parts = text.split_once('=').and_then(|(path, value)| Some((path.split_once('.')?, value)));
    let ((section, key), value) = parts.ok_or("this is not SECTION.KEY=VALUE")?;
    Ok((section.to_owned(), key.to_owned(), value.to_owned()))
}

#[derive(Subcommand, Clone, Debug)]
enum Scenario {
    /// Concurrent buyers of one unit, then concurrent requests of one buyer with a limit of two.
    Race {
        #[arg(long, default_value_t = 1_000)]
        rounds: usize,
        #[arg(long, default_value_t = 200)]
        rivals: usize,
    },
    /// A drop sells out while the leader is killed and restarted.
    SellOut {
        #[arg(long, default_value_t = 100_000)]
        units: usize,
        #[arg(long, default_value_t = 2_000)]
        buyers: usize,
        #[arg(long, default_value_t = 128)]
        at_once: usize,
        #[arg(long, default_value_t = 3)]
        kills: usize,
    },
    /// Time without purchases when the leader fails: killed, paused, or shut down gracefully.
    Failover {
        #[arg(long, value_enum, default_value = "kill")]
        how: failover::FailureMode,
        #[arg(long, default_value_t = 20)]
        times: usize,
    },
    /// Time from the leader's death to the next write on slow disks, beside etcd. Needs `scripts/set-up etcd`.
    FailoverBesideEtcd {
        #[arg(long, default_value = "5")]
        rounds: std::num::NonZeroUsize,
    },
    /// All nodes killed at once under load.
    Blackout {
        #[arg(long, default_value_t = 50_000)]
        units: usize,
    },
    /// One and two of three nodes down, stopped or paused, with the leader or a follower left.
    Quorum,
    /// A node that was down until its log entries were purged.
    CatchUp {
        /// Instead measure a backup, a restart and a join during a sale, with this many paid orders. It needs restic.
        #[arg(long)]
        orders: Option<usize>,
    },
    /// A wiped data directory under the old node id.
    WipedNode,
    /// A log that was cut short, and an older copy of a data directory.
    LostEntries,
    /// The leader killed after each step of a payment.
    CrashMatrix {
        #[arg(long, default_value_t = 5)]
        times: usize,
    },
    /// Random orders that are paid, cancelled, expired and refunded, with gateway faults and leader crashes.
    Payments {
        #[arg(long, default_value_t = 5_000)]
        orders: usize,
        #[arg(long, default_value_t = 32)]
        at_once: usize,
        #[arg(long, default_value_t = 10)]
        kills: usize,
        /// Duration of the gateway outage, in seconds.
        #[arg(long, default_value_t = 30)]
        outage: u64,
    },
    /// Potters sell during a star's race, emails and payments, and the leader is killed.
    Star {
        #[arg(long, default_value_t = 100_000)]
        followers: usize,
        /// The followers who click, within four seconds.
        #[arg(long, default_value_t = 20_000)]
        fans: usize,
        #[arg(long, default_value_t = 1_000)]
        units: usize,
    },
    /// All buyers pay at once, at Stripe's rate limits, with declines and 3-D Secure.
    PaymentRush {
        #[arg(long, default_value_t = 4_000)]
        buyers: usize,
        /// How long a buyer takes for 3-D Secure.
        #[arg(long, default_value_t = 20)]
        bank_seconds: u64,
    },
    /// Refunds that the gateway rejects, in twenty currencies, together with new orders; then disputes, and refunds
    /// that fail after they were completed.
    RejectedRefunds {
        #[arg(long, default_value_t = 20_000)]
        orders: usize,
        #[arg(long, default_value_t = 32)]
        at_once: usize,
        /// Maximum requests per second that the gateway accepts.
        #[arg(long, default_value_t = 2_000, value_parser = clap::value_parser!(u32).range(1..=10_000))]
        calls_per_second: u32,
    },
    /// Downloads a year of orders and its journal as CSV and as workbooks, and measures the node's memory.
    LargeDownloads {
        #[arg(long, default_value_t = 100_000)]
        orders: usize,
    },
    /// Times each page and search of the studio for a large creator and for one with a tenth of the data.
    LargeStudio {
        #[arg(long, default_value_t = 5_000)]
        products: usize,
        #[arg(long, default_value_t = 1_000)]
        drops: usize,
        #[arg(long, default_value_t = 100_000)]
        orders: usize,
        /// How often each page is timed.
        #[arg(long, default_value_t = 31)]
        rounds: usize,
    },
    /// Many creators sell in three currencies, with refunds, disputes and leader crashes; their earnings must agree with
    /// the gateway's books.
    Earnings {
        /// Whose account buyers pay into.
        #[arg(long, value_enum, default_value = "connect")]
        mode: earnings::Mode,
        #[arg(long, default_value_t = 20, value_parser = clap::value_parser!(u16).range(1..))]
        creators: u16,
        #[arg(long, default_value_t = 5_000)]
        orders: usize,
        #[arg(long, default_value_t = 32, value_parser = clap::value_parser!(u16).range(1..))]
        at_once: u16,
        /// The leader is killed in each round, and once more at the end.
        #[arg(long, default_value_t = 10)]
        rounds: usize,
    },
    /// A crowd fills, changes, abandons and pays carts of one-off pieces while leaders crash; refunds and disputes follow.
    Carts {
        /// Whose account buyers pay into; each in turn by default.
        #[arg(long, value_enum)]
        mode: Option<earnings::Mode>,
        #[arg(long, default_value_t = 500, value_parser = clap::value_parser!(u16).range(1..))]
        buyers: u16,
        /// The pieces of each drop.
        #[arg(long, default_value_t = 60, value_parser = clap::value_parser!(u16).range(1..=500))]
        pieces: u16,
        #[arg(long, default_value_t = 32, value_parser = clap::value_parser!(u16).range(1..))]
        at_once: u16,
        #[arg(long, default_value_t = 3)]
        drops: usize,
        /// How often the leader is killed during each drop.
        #[arg(long, default_value_t = 2)]
        kills: usize,
    },
    /// Orders with added and included tax are shipped in parts, swapped and refunded while leaders crash.
    AfterSales {
        /// Whose account buyers pay into; each in turn by default.
        #[arg(long, value_enum)]
        mode: Option<earnings::Mode>,
        #[arg(long, default_value_t = 2_000)]
        orders: usize,
        #[arg(long, default_value_t = 32, value_parser = clap::value_parser!(u16).range(1..))]
        at_once: u16,
        #[arg(long, default_value_t = 6, value_parser = clap::value_parser!(u16).range(1..))]
        drops: u16,
        /// How often the leader is killed during each drop.
        #[arg(long, default_value_t = 2)]
        kills: usize,
    },
    /// Orders with several tax rates are corrected, refunded and disputed while leaders crash, and the journal is audited.
    Bills {
        /// Whose account buyers pay into; each in turn by default.
        #[arg(long, value_enum)]
        mode: Option<earnings::Mode>,
        #[arg(long, default_value_t = 2_000)]
        orders: usize,
        #[arg(long, default_value_t = 32, value_parser = clap::value_parser!(u16).range(1..))]
        at_once: u16,
        #[arg(long, default_value_t = 6, value_parser = clap::value_parser!(u16).range(1..))]
        drops: u16,
        /// How often the leader is killed during each drop.
        #[arg(long, default_value_t = 2)]
        kills: usize,
    },
    /// Compares the cost of a purchase, a read, a page view and a live update in two drops with a cart. Then measures the
    /// memory that cancelling the larger one takes.
    ManyItems {
        /// The items of the smaller drop.
        #[arg(long, default_value_t = 50)]
        few: usize,
        /// The items of the larger one.
        #[arg(long, default_value_t = 500)]
        many: usize,
        #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u32).range(1..))]
        rounds: u32,
        /// Duration of each load in a round, in seconds.
        #[arg(long, default_value_t = 2, value_parser = clap::value_parser!(u64).range(1..))]
        seconds: u64,
        /// The full carts of the drop that is cancelled.
        #[arg(long, default_value_t = 1_000)]
        carts: usize,
    },
    /// Random orders with postage, taxes and partial refunds, while limits, ends and stock change and leaders crash.
    Sale {
        #[arg(long, default_value_t = 5_000)]
        orders: usize,
        #[arg(long, default_value_t = 32)]
        at_once: usize,
        #[arg(long, default_value_t = 5)]
        kills: usize,
    },
    /// Delivery addresses after their retention, also in backups and on a node that was away.
    Addresses,
    /// Scheduled backups with restic and moto: alerts, key deletion, and a restore from the bucket. Needs
    /// `scripts/set-up backups`.
    Backups,
    /// A backup in the middle of a sale is restored: no unit is sold twice, and the audit names the lost charges.
    RestoreMidSale {
        #[arg(long, default_value_t = 3_000)]
        units: usize,
    },
    /// A creator with many followers and half of the buyers close their accounts while the leader is killed: what is left
    /// of them.
    Closing {
        #[arg(long, default_value_t = 100_000)]
        followers: usize,
        #[arg(long, default_value_t = 200, value_parser = clap::value_parser!(u32).range(2..))]
        buyers: u32,
    },
    /// Receipts and offers by OpenSMTPD, while it fails and the leader is killed at each step of a transfer; then longer
    /// outages of a relay.
    Mail {
        #[arg(long, default_value_t = 10_000)]
        receipts: usize,
        #[arg(long, default_value_t = 24, value_parser = clap::value_parser!(u32).range(1..))]
        kills: u32,
    },
    /// Codes and receipts by OpenSMTPD behind a daily quota and a refused account, while invitations exceed the quota.
    MailQuota {
        #[arg(long, default_value_t = 100_000, value_parser = clap::value_parser!(u32).range(2_000..=100_000))]
        invitations: u32,
        /// Refuse the account until the mail alert fires in a real Prometheus, which takes five more minutes.
        #[arg(long)]
        prometheus: bool,
    },
    /// A creator's message reaches each follower who has not unsubscribed, with the leader killed meanwhile, while sign-in
    /// codes keep arriving.
    Message {
        #[arg(long, default_value_t = 100_000, value_parser = clap::value_parser!(u32).range(500..))]
        followers: u32,
        /// The rate of the relay.
        #[arg(long, default_value_t = 1_000, value_parser = clap::value_parser!(u32).range(1..))]
        per_second: u32,
    },
    /// A drop opens, and the devices of all followers hear of it, with the leader killed meanwhile; then purchases
    /// during openings.
    Push {
        #[arg(long, default_value_t = 100_000)]
        devices: usize,
        /// Pairs of rounds: purchases before an opening, and during it.
        #[arg(long, default_value_t = 5)]
        rounds: usize,
    },
    /// An opening is emailed to all followers: its rate, memory and log entries, beside those for a tenth as many.
    Reach {
        #[arg(long, default_value_t = 1_000_000)]
        followers: usize,
    },
    /// Behind Varnish: edits and sell-outs become visible in time.
    HttpCache {
        #[arg(long, default_value_t = 40)]
        edits: usize,
        #[arg(long, default_value_t = 40)]
        sell_outs: usize,
    },
    /// Behind HAProxy: no read fails while each node is killed.
    LoadBalancer {
        #[arg(long, default_value_t = 3)]
        times: usize,
    },
    /// A creator with many followers opens drops: streams, inbox, pagination, log entries and memory.
    ManyFollowers {
        #[arg(long, default_value_t = 1_000_000)]
        followers: usize,
        /// Number of followers with an open stream.
        #[arg(long, default_value_t = 5_000)]
        streams: usize,
        /// Drops that go live.
        #[arg(long, default_value_t = 5)]
        times: usize,
        /// Maximum time until everybody is notified, in milliseconds.
        #[arg(long, default_value_t = 2_000)]
        within: u64,
    },
    /// Slow stream readers and more products than fit into the caches: memory of each node over time.
    MemoryPlateau {
        #[arg(long, default_value_t = 10_000)]
        readers: usize,
        #[arg(long, default_value_t = 300)]
        seconds: u64,
        /// The output file for all samples.
        #[arg(long, value_name = "FILE")]
        csv: Option<PathBuf>,
    },
    /// Login throttling and rate limits across three nodes; then purchases during sign-ins.
    RateLimits {
        /// Pairs of rounds: purchases alone, and during sign-ins.
        #[arg(long, default_value_t = 5)]
        rounds: usize,
        /// Duration of a round, in seconds.
        #[arg(long, default_value_t = 5)]
        seconds: u64,
        /// Maximum slowdown of purchases by the sign-ins.
        #[arg(long, default_value_t = 1.2)]
        times: f64,
    },
    /// Thousands of people sign in within seconds of a sale: none is refused, and purchases stay fast.
    SignInRush {
        #[arg(long, default_value_t = 10_000, value_parser = clap::value_parser!(u32).range(1..))]
        people: u32,
        /// How many of them have no session from before, and need their password.
        #[arg(long, default_value_t = 1_000)]
        passwords: usize,
        /// The time in which they arrive, in seconds.
        #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u64).range(1..))]
        seconds: u64,
        /// Purchases per second.
        #[arg(long, default_value_t = 200, value_parser = clap::value_parser!(u32).range(1..=10_000))]
        rate: u32,
        /// Maximum 99th percentile of purchases meanwhile, in milliseconds.
        #[arg(long, default_value_t = 250)]
        within: u64,
    },
    /// A whole opening through pages and over TLS: visitors with the drop's page and its live stream open press within
    /// seconds or join a waiting room, and the winners pay. LIVEDROPD in the environment names another binary to measure.
    Opening {
        /// Every other one is signed in.
        #[arg(long, default_value_t = 20_000, value_parser = clap::value_parser!(u32).range(2..=1_000_000))]
        visitors: u32,
        /// At most half as many as visitors.
        #[arg(long, default_value_t = 500)]
        units: usize,
        /// The time in which they press, in seconds.
        #[arg(long, default_value_t = 4, value_parser = clap::value_parser!(u64).range(0..=30))]
        seconds: u64,
        /// They join during the countdown, strangers with a mailed code.
        #[arg(long)]
        waiting_room: bool,
        /// The units are pieces, each a product of its own, and entrants choose up to three.
        #[arg(long, requires = "waiting_room")]
        pieces: bool,
        /// As --pieces, but entrants pick five and want all.
        #[arg(long, requires = "waiting_room", conflicts_with = "pieces")]
        picks: bool,
        /// The units of each piece. With more than one, the default is a limit per product.
        #[arg(long, default_value_t = 2, value_parser = clap::value_parser!(u32).range(1..))]
        copies: u32,
        /// Places so many orders of another drop first.
        #[arg(long, default_value_t = 0)]
        earlier_orders: usize,
        /// Runs the opening without a waiting room first, and compares the times.
        #[arg(long, requires = "waiting_room")]
        beside_race: bool,
        /// Kills the leader at the opening.
        #[arg(long)]
        kill_leader: bool,
        /// Visitors use two connections of HTTP/1.1, instead of one of HTTP/2.
        #[arg(long)]
        http1: bool,
        /// Runs the race again with this limit on each node, and compares the times.
        #[arg(long, conflicts_with_all = ["waiting_room", "kill_leader"])]
        max_connections: Option<usize>,
    },
    /// Visitors as in `opening` wait for a drop with a grid of one-off pieces: the memory that each adds to a node.
    Waiting {
        #[arg(long, default_value_t = 20_000, value_parser = clap::value_parser!(u32).range(2..=1_000_000))]
        visitors: u32,
        #[arg(long, default_value_t = 60, value_parser = clap::value_parser!(u32).range(1..=500))]
        pieces: u32,
        /// Visitors use two connections of HTTP/1.1, instead of one of HTTP/2.
        #[arg(long)]
        http1: bool,
    },
    /// Waiting rooms with few and with many entrants: the time to the last hold, entries per second, and memory.
    LargeRoom {
        #[arg(long, default_value_t = 200_000)]
        entrants: usize,
        /// The entrants of the smaller room.
        #[arg(long, default_value_t = 20_000)]
        baseline: usize,
        #[arg(long, default_value_t = 500)]
        units: usize,
        /// The units are of 50 kinds, of which each entrant picks five.
        #[arg(long)]
        picks: bool,
    },
    /// Some of the visitors of `opening`, which starts it.
    #[command(hide = true)]
    OpeningGroup,
    /// Drops are viewed at random in four languages: pages per second, memory, and the size of the page cache.
    ManyPages {
        #[arg(long, default_value_t = 10_000, value_parser = clap::value_parser!(u32).range(1..))]
        drops: u32,
        #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u32).range(1..))]
        rounds: u32,
        /// Duration of a round, in seconds.
        #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u64).range(1..))]
        seconds: u64,
    },
    /// A drop opens, and thousands of people sign in within ten seconds, by passkeys and by sessions: how long each
    /// waits, and how much slower purchases of another drop are.
    ComeBack {
        /// So many have a passkey, and as many a session.
        #[arg(long, default_value_t = 10_000, value_parser = clap::value_parser!(u32).range(1..))]
        people: u32,
        /// Pairs of rounds: purchases alone, and beside an opening.
        #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u32).range(1..))]
        rounds: u32,
    },
    /// Equal results on every node, consistent pagination, and an index rebuild; then purchases during searches.
    Search {
        #[arg(long, default_value_t = 100_000)]
        products: usize,
        /// Searches per second while the indexing delay is measured.
        #[arg(long, default_value_t = 500)]
        rate: usize,
        #[arg(long, default_value_t = 30)]
        seconds: u64,
        /// Pairs of rounds: purchases alone, and during searches.
        #[arg(long, default_value_t = 5)]
        rounds: usize,
    },
    /// Purchases while many pictures are read, and while a node joins that has to fetch all of them.
    Pictures {
        #[arg(long, default_value_t = 10_000)]
        pictures: usize,
        /// Reads per second, over all nodes.
        #[arg(long, default_value_t = 1_000)]
        reads: usize,
        /// Pairs of rounds: purchases alone, and during reads.
        #[arg(long, default_value_t = 5)]
        rounds: usize,
    },
    /// Draws with late entries, a wrong beacon and wrong clocks; then one with many entrants, beside purchases.
    Draw {
        #[arg(long, default_value_t = 1_000_000)]
        entrants: usize,
        /// Rounds of purchases alone, before the closing and before the draw.
        #[arg(long, default_value_t = 5)]
        rounds: usize,
    },
    /// A reseller's script against ordinary buyers, with a leader crash: as a sale and as a draw, protected and open.
    Reseller {
        #[arg(long, default_value_t = 100, value_parser = clap::value_parser!(u32).range(16..))]
        units: u32,
        /// Ordinary buyers; more than there are units.
        #[arg(long, default_value_t = 300)]
        buyers: usize,
        /// The reseller's accounts, on five mailboxes and with three cards.
        #[arg(long, default_value_t = 1_000, value_parser = clap::value_parser!(u32).range(5..))]
        accounts: u32,
    },
    /// A reseller in a waiting room, with a leader crash: from one network, with one email domain, with one subdomain at a
    /// mail provider, and with none of them. Then forty entrants on one network, against latecomers.
    ResellerInRoom {
        #[arg(long, default_value_t = 100, value_parser = clap::value_parser!(u32).range(16..))]
        units: u32,
        /// Ordinary buyers, a fifth of them behind one IP address; at least twice as many as there are units.
        #[arg(long, default_value_t = 300)]
        buyers: usize,
        /// The reseller's accounts, each with its own confirmed email address.
        #[arg(long, default_value_t = 1_000, value_parser = clap::value_parser!(u32).range(5..))]
        accounts: u32,
        /// The cards that those accounts share. Without any, the reseller never pays.
        #[arg(long, default_value_t = 0, value_parser = clap::value_parser!(u8).range(..=3))]
        cards: u8,
    },
    /// Waiting rooms for thirty one-off pieces: entrants with several picks, and scripts that press Add on everything.
    Picks {
        /// The sizes of the crowd, each on a cluster of its own.
        #[arg(long, value_delimiter = ',', default_value = "12,120", value_parser = clap::value_parser!(u16).range(2..))]
        entrants: Vec<u16>,
        /// The drops for each size.
        #[arg(long, default_value_t = 20, value_parser = clap::value_parser!(u16).range(1..))]
        drops: u16,
    },
    /// Event streams, read while nodes are killed, with changing follows and absences longer than the retention.
    Streams {
        #[arg(long, default_value_t = 500)]
        readers: usize,
        #[arg(long, default_value_t = 300)]
        seconds: u64,
    },
    /// Expiring holds under load, with a waitlist; then again with a leader crash.
    Waitlist {
        #[arg(long, default_value_t = 10)]
        units: usize,
        #[arg(long, default_value_t = 30)]
        waiting_buyers: usize,
        /// Purchases per second by buyers who are not on the waitlist.
        #[arg(long, default_value_t = 1_000)]
        rate: usize,
    },
    /// Three nodes become five and three again under load, including the removal of the leader; then repeated
    /// leadership transfers.
    Membership {
        #[arg(long, default_value_t = 50)]
        transfers: usize,
    },
    /// The leader's disk becomes slow, until the alarm clears.
    SlowDisk,
    /// Twice as many orders as the cluster can take, beside payments, probes and a quiet drop.
    Overload {
        #[arg(long, default_value_t = 30)]
        seconds: u64,
        /// The time of each sync. With 0 and batches of 1024, the CPUs are the limit.
        #[arg(long, default_value_t = 50)]
        sync_ms: u64,
        #[arg(long, default_value_t = 32)]
        batch_commands: usize,
    },
    /// A node is killed while all CPUs are busy: how soon its ports are free.
    CpuStarvation,
    /// Size limits of the log and the event feed.
    RetentionLimits,
    /// A crash during each step of each membership change and leadership transfer, under load: of the leader, the node
    /// concerned, or another one.
    InterruptedChanges,
    /// Corrupts one file after another on stopped nodes.
    DiskCorruption {
        #[arg(long, default_value_t = 100)]
        times: usize,
    },
    /// A rolling restart under load, as for an upgrade.
    RollingRestart {
        #[arg(long, default_value_t = 10)]
        rounds: usize,
        /// An older livedropd to start with; the first round replaces it.
        #[arg(long, value_name = "LIVEDROPD")]
        from: Option<PathBuf>,
    },
    /// A rolling upgrade and a rollback, with payments and killed leaders. Not part of `all`.
    Upgrade {
        /// The livedropd of the last release, with its livedropctl in the same folder. With an earlier release, the nodes
        /// must refuse a rolling upgrade, and are then upgraded all at once.
        #[arg(long, value_name = "LIVEDROPD")]
        from: PathBuf,
    },
    /// All of the above in sequence, each with its defaults.
    All,
    /// Serves the Stripe double for a shop outside the harness, which gets its webhooks.
    #[command(hide = true)]
    StripeDouble { shop_url: String },
    /// Installs, repairs and scales a cluster as the guide says, with a real Kubernetes control plane. Not part
    /// of `all`; needs `scripts/set-up kubernetes` and namespaces.
    Kubernetes {
        /// The checkout whose guide and files are used.
        #[arg(long, value_name = "DIR", default_value = ".")]
        repository: PathBuf,
    },
}

#[tokio::main]
async fn main() -> Result<()> {
    let arguments = Arguments::parse();
    if matches!(arguments.scenario, Scenario::OpeningGroup) {
        return tokio::task::spawn_blocking(opening::serve_group).await?;
    }
    let mut line: Vec<String> = std::env::args().collect();
    line[0] = "scenarios".to_owned();
    let mut seed = SeededRng::for_run(&line.join(" "));
    let apply = |options: Options, (section, key, value): &(String, String, String)| options.set(section, key, value);
    let options = arguments.set.iter().fold(Options::of(arguments.nodes), apply);
    let scenarios = match arguments.scenario {
        Scenario::All => all_scenarios(),
        Scenario::StripeDouble { shop_url } => return stripe_double::serve(shop_url, &seed).await,
        one => vec![one],
    };
    for scenario in scenarios {
        let parameters = json!([format!("{scenario:?}"), arguments.nodes, arguments.set]);
        let mut result = run::run(scenario, &options, &mut seed).await;
        if arguments.require_targets {
            result = result.and_then(require_targets);
        }
        if let Some(ledger) = &arguments.ledger {
            let lines = match &result {
                Ok(reports) => reports.iter().map(|report| ledger_entry(report, &seed, &parameters)).collect(),
                Err(why) => vec![LedgerEntry {
                    details: json!({ "failed": [format!("{why:#}")], "parameters": parameters }),
                    ..LedgerEntry::new(&command_line(&line), seed.seed().to_string(), "failed")
                }],
            };
            lines.iter().try_for_each(|line| line.append(ledger))?;
        }
        result?;
    }
    Ok(())
}

fn require_targets(reports: Vec<Report>) -> Result<Vec<Report>> {
    let missed: Vec<&str> = reports.iter().flat_map(|report| &report.missed_targets).map(String::as_str).collect();
    anyhow::ensure!(missed.is_empty(), "missed targets: {}", missed.join("; "));
    Ok(reports)
}

/// The command line without the ledger's path.
fn command_line(line: &[String]) -> String {
    let words = line.iter().enumerate().filter(|(place, word)| {
        let follows = place.checked_sub(1).is_some_and(|before| line[before] == "--ledger");
        !follows && !word.starts_with("--ledger")
    });
    words.map(|(_, word)| word.as_str()).collect::<Vec<_>>().join(" ")
}

/// The ledger entry of a cluster that passed.
fn ledger_entry(report: &Report, seed: &SeededRng, parameters: &Value) -> LedgerEntry {
    let Report { title, lines, operations, faults, .. } = report;
    let details = json!({ "figures": lines, "parameters": parameters });
    let line = LedgerEntry::new(&format!("scenario: {title}"), seed.seed().to_string(), "holds");
    LedgerEntry { details, operations: *operations, faults: *faults, ..line }
}

fn all_scenarios() -> Vec<Scenario> {
    let room = |units, picks: bool, kill_leader| Scenario::Opening {
        visitors: 20_000,
        units,
        seconds: 4,
        waiting_room: true,
        pieces: false,
        picks,
        copies: 2,
        earlier_orders: 0,
        beside_race: !picks,
        kill_leader,
        http1: false,
        max_connections: None,
    };
    vec![
        Scenario::Race { rounds: 1_000, rivals: 200 },
        Scenario::SellOut { units: 100_000, buyers: 2_000, at_once: 128, kills: 3 },
        Scenario::Failover { how: failover::FailureMode::Kill, times: 20 },
        Scenario::Failover { how: failover::FailureMode::Pause, times: 10 },
        Scenario::Failover { how: failover::FailureMode::Stop, times: 10 },
        Scenario::Blackout { units: 50_000 },
        Scenario::Quorum,
        Scenario::CatchUp { orders: None },
        Scenario::WipedNode,
        Scenario::LostEntries,
        Scenario::CrashMatrix { times: 5 },
        Scenario::Payments { orders: 5_000, at_once: 32, kills: 10, outage: 30 },
        Scenario::Star { followers: 100_000, fans: 20_000, units: 1_000 },
        Scenario::PaymentRush { buyers: 4_000, bank_seconds: 20 },
        Scenario::RejectedRefunds { orders: 20_000, at_once: 32, calls_per_second: 2_000 },
        Scenario::Sale { orders: 5_000, at_once: 32, kills: 5 },
        Scenario::Carts { mode: None, buyers: 500, pieces: 60, at_once: 32, drops: 3, kills: 2 },
        Scenario::AfterSales { mode: None, orders: 2_000, at_once: 32, drops: 6, kills: 2 },
        Scenario::Bills { mode: None, orders: 2_000, at_once: 32, drops: 6, kills: 2 },
        Scenario::ManyItems { few: 50, many: 500, rounds: 3, seconds: 2, carts: 1_000 },
        Scenario::Addresses,
        Scenario::RestoreMidSale { units: 3_000 },
        Scenario::Closing { followers: 100_000, buyers: 200 },
        Scenario::Mail { receipts: 10_000, kills: 24 },
        Scenario::MailQuota { invitations: 100_000, prometheus: false },
        Scenario::Message { followers: 100_000, per_second: 1_000 },
        Scenario::Push { devices: 100_000, rounds: 5 },
        Scenario::Reach { followers: 1_000_000 },
        Scenario::HttpCache { edits: 40, sell_outs: 40 },
        Scenario::LoadBalancer { times: 3 },
        Scenario::Streams { readers: 500, seconds: 300 },
        Scenario::ManyFollowers { followers: 1_000_000, streams: 5_000, times: 5, within: 2_000 },
        Scenario::MemoryPlateau { readers: 10_000, seconds: 300, csv: None },
        Scenario::RateLimits { rounds: 5, seconds: 5, times: 1.2 },
        Scenario::SignInRush { people: 10_000, passwords: 1_000, seconds: 10, rate: 200, within: 250 },
        Scenario::ComeBack { people: 10_000, rounds: 5 },
        room(500, false, false),
        room(500, false, true),
        room(60, true, false),
        room(60, true, true),
        Scenario::Waiting { visitors: 20_000, pieces: 60, http1: false },
        Scenario::LargeRoom { entrants: 200_000, baseline: 20_000, units: 500, picks: false },
        Scenario::ManyPages { drops: 10_000, rounds: 3, seconds: 10 },
        Scenario::Search { products: 100_000, rate: 500, seconds: 30, rounds: 5 },
        Scenario::Pictures { pictures: 10_000, reads: 1_000, rounds: 5 },
        Scenario::Draw { entrants: 1_000_000, rounds: 5 },
        Scenario::Reseller { units: 100, buyers: 300, accounts: 1_000 },
        Scenario::ResellerInRoom { units: 100, buyers: 300, accounts: 1_000, cards: 0 },
        Scenario::Picks { entrants: vec![12, 120], drops: 20 },
        Scenario::Waitlist { units: 10, waiting_buyers: 30, rate: 1_000 },
        Scenario::Membership { transfers: 50 },
        Scenario::InterruptedChanges,
        Scenario::SlowDisk,
        Scenario::Overload { seconds: 30, sync_ms: 50, batch_commands: 32 },
        Scenario::CpuStarvation,
        Scenario::DiskCorruption { times: 100 },
        Scenario::RetentionLimits,
        Scenario::RollingRestart { rounds: 10, from: None },
    ]
}
