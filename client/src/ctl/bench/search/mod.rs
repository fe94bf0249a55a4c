//! `bench search`: the latency of searches, and the indexing lag of new products.

mod lag;
mod queries;
mod sample_products;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use clap::Args;
use futures_util::future::join_all;
use livedrop_proto::rest::operations as op;
use serde::Serialize;

use super::accounts::create_creator;
use super::latency::{Latencies, Percentiles};
use super::pace::Pace;
use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, ErrorContext, Exit};
use crate::ctl::options::seconds;
use crate::ctl::output::print_note;
use crate::{Client, Error, Policy};
use queries::Query;

/// The warm-up, which is not measured.
const WARM_UP: Duration = Duration::from_secs(2);

#[derive(Debug, Args)]
pub struct BenchSearchArgs {
    /// Searches per second, sent on schedule however long the responses take (open loop)
    #[arg(long, short, default_value_t = 500, value_parser = clap::value_parser!(u32).range(1..=100_000))]
    rate: u32,
    /// The duration in seconds; 0 only creates products
    #[arg(long, short, value_name = "SECONDS", default_value = "30", value_parser = super::load::zero_or_seconds)]
    duration: Duration,
    /// Concurrent searches, distributed over the endpoints
    #[arg(long, short, default_value_t = 64, value_parser = clap::value_parser!(u16).range(1..=1_024))]
    connections: u16,
    /// Products to create first; when absent, the existing ones are searched
    #[arg(long, default_value_t = 0, value_parser = clap::value_parser!(u32).range(0..=10_000_000))]
    products: u32,
    /// Creators of the new products
    #[arg(long, default_value_t = 20, value_parser = clap::value_parser!(u32).range(1..=1_000))]
    creators: u32,
    /// Products that are created concurrently
    #[arg(long, default_value_t = 128, value_parser = clap::value_parser!(u16).range(1..=1_024))]
    parallel: u16,
    /// Products per second that are created during the searches, to measure how soon they are found
    #[arg(long, default_value_t = 0, value_parser = clap::value_parser!(u32).range(0..=50))]
    changes: u32,
    /// The time in seconds after which a new product that was not found counts as lost
    #[arg(long, value_name = "SECONDS", default_value = "30", value_parser = seconds)]
    patience: Duration,
}

/// What `-o json` shows. Times are in milliseconds.
#[derive(Debug, Serialize)]
struct Report {
    rate: u32,
    seconds: f64,
    connections: u16,
    endpoints: Vec<String>,
    /// Products in the index.
    products: u64,
    searches: u64,
    searches_per_second: f64,
    /// From when a search was due until its response.
    latency_ms: Percentiles,
    /// The same by kind of query.
    by_kind: BTreeMap<&'static str, Percentiles>,
    /// Failed searches, by reason.
    failed: BTreeMap<String, u64>,
    /// From the acknowledgement of a new product until it is found, at every node.
    lag_ms: Option<Percentiles>,
    /// New products that were not found in time.
    lost: u64,
}

/// The results of one connection.
struct ConnectionStats {
    kinds: BTreeMap<&'static str, Latencies>,
    failed: BTreeMap<String, u64>,
}

pub async fn run(context: &Context, args: BenchSearchArgs) -> Result<Exit, CommandError> {
    if args.products > 0 {
        sample_products::create_products(context, args.products, args.creators, args.parallel).await?;
    }
    if args.duration.is_zero() {
        return Ok(Exit::Ok);
    }
    let nodes: Vec<Client> = nodes(context);
    let everything = nodes[0].call(op::SearchCatalog::new()).await.context("the products cannot be searched")?;
    print_note(&format!("searching {} products, {} times per second", everything.total, args.rate));
    // Created before the clock starts, as this can take longer than a short run on a busy node.
    let seller = match args.changes {
        0 => None,
        _ => Some(create_creator(&context.client).await.context("the seller's account cannot be created")?.0),
    };
    let start = Instant::now();
    let (measure_from, until) = (start + WARM_UP, start + WARM_UP + args.duration);
    let turn = Arc::new(AtomicUsize::new(0));
    let connections = usize::from(args.connections);
    let searching = join_all((0..connections).map(|connection| {
        let pace = Pace::new(Some(args.rate), connections, connection, start);
        search(&nodes[connection % nodes.len()], pace, turn.clone(), measure_from, until)
    }));
    let changing = lag::measure(seller, &nodes, args.changes, until, args.patience);
    let (stats, lags) = tokio::join!(searching, changing);
    let lags = lags?;
    let report = Report::new(context, &args, everything.total, stats, lags);
    report.show(context)?;
    Ok(if report.failed.is_empty() && report.lost == 0 { Exit::Ok } else { Exit::Failed })
}

/// A client for each node. They search as strangers do: with the seller's log index, each search would wait for the newest
/// product, and have the node index it early.
fn nodes(context: &Context) -> Vec<Client> {
    let once = Policy { attempts: 1, ..Policy::default() };
    let node = |endpoint: &crate::Endpoint| {
        context.client.with_local_address(None).with_own_min_index().at(endpoint).with_policy(once.clone())
    };
    context.client.endpoints().iter().map(node).collect()
}

/// Runs queries on schedule.
async fn search(
    client: &Client,
    pace: Pace,
    turn: Arc<AtomicUsize>,
    measure_from: Instant,
    until: Instant,
) -> ConnectionStats {
    let mut stats = ConnectionStats { kinds: BTreeMap::new(), failed: BTreeMap::new() };
    for sequence in 0.. {
        if pace.due(sequence).is_none_or(|due| due >= until) {
            break;
        }
        let due = pace.wait(sequence).await;
        let query = Query::nth(turn.fetch_add(1, Ordering::Relaxed));
        let answered = query.run(client).await;
        if due < measure_from {
            continue;
        }
        match answered {
            Ok(()) => stats.kinds.entry(query.kind()).or_insert_with(Latencies::new).record(due.elapsed()),
            Err(error) => *stats.failed.entry(why(&error)).or_default() += 1,
        }
    }
    stats
}

fn why(error: &Error) -> String {
    error.code().map_or_else(|| "no answer".to_owned(), str::to_owned)
}

impl Report {
    fn new(
        context: &Context,
        args: &BenchSearchArgs,
        products: u64,
        stats: Vec<ConnectionStats>,
        lags: lag::IndexLag,
    ) -> Self {
        let (mut all, mut kinds, mut failed) = (Latencies::new(), BTreeMap::new(), BTreeMap::new());
        for one in stats {
            for (kind, latencies) in one.kinds {
                all.add(&latencies);
                kinds.entry(kind).or_insert_with(Latencies::new).add(&latencies);
            }
            for (why, count) in one.failed {
                *failed.entry(why).or_default() += count;
            }
        }
        let seconds = args.duration.as_secs_f64();
        let searches = all.count();
        Report {
            rate: args.rate,
            seconds,
            connections: args.connections,
            endpoints: context.client.endpoints().iter().map(ToString::to_string).collect(),
            products,
            searches,
            searches_per_second: (searches as f64 / seconds).round(),
            latency_ms: all.percentiles(),
            by_kind: kinds.into_iter().map(|(kind, latencies)| (kind, latencies.percentiles())).collect(),
            failed,
            lag_ms: lags.found.map(|found| found.percentiles()),
            lost: lags.lost,
        }
    }

    fn show(&self, context: &Context) -> Result<(), CommandError> {
        let line = |of: &Percentiles| {
            let Percentiles { p50, p90, p99, max, .. } = of;
            format!("p50 {p50:.2}  p90 {p90:.2}  p99 {p99:.2}  max {max:.2} ms")
        };
        let load = format!("{} a second on schedule at {} nodes", self.rate, self.endpoints.len());
        let mut fields = vec![
            ("products", self.products.to_string()),
            ("load", load),
            ("searches", format!("{} in {:.0} s", self.searches, self.seconds)),
            ("latency", line(&self.latency_ms)),
        ];
        fields.extend(self.by_kind.iter().map(|(kind, of)| (*kind, line(of))));
        fields.extend(self.failed.iter().map(|(why, count)| ("failed", format!("{count} × {why}"))));
        fields.extend(self.lag_ms.as_ref().map(|lag| ("index lag", line(lag))));
        if self.lost > 0 {
            fields.push(("lost", format!("{} new products were not found in time", self.lost)));
        }
        Ok(context.output.record(self, fields)?)
    }
}
