//! `bench events`: how soon all subscribers learn that a drop is live.

use std::net::{IpAddr, Ipv4Addr};
use std::time::{Duration, Instant};

use clap::Args;
use futures_util::stream::{self, FuturesUnordered, StreamExt, TryStreamExt};
use livedrop_proto::rest::models::NewDrop;
use livedrop_proto::rest::operations as op;
use serde::Serialize;

use super::accounts::{CONCURRENCY, Tokens, create_creator, create_drop, patient_client};
use super::latency::{Latencies, Percentiles};
use super::load::raise_open_file_limit;
use super::progress::Progress;
use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, ErrorContext, Exit};
use crate::ctl::output::print_note;
use crate::{Client, Endpoint, Error, Events};

/// How many streams are opened concurrently.
const CONNECT_CONCURRENCY: usize = 64;
/// The nodes' default limits of streams per address and per account.
const STREAMS_PER_ADDRESS: usize = 1_000;
const STREAMS_PER_ACCOUNT: usize = 5;
/// How long an event is awaited.
const EVENT_TIMEOUT: Duration = Duration::from_secs(60);

#[derive(Debug, Args)]
pub struct BenchEventsArgs {
    /// Streams, distributed over the endpoints
    #[arg(long, short, default_value_t = 100, value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    pub streams: u32,
    /// Subscribe to the drop itself, which needs no accounts, and not to the events of accounts that follow its
    /// creator; those accounts are created first, one per five streams
    #[arg(long)]
    pub public: bool,
    /// How often the drop goes live
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u32).range(1..=1_000))]
    pub times: u32,
}

#[derive(Debug, Serialize)]
struct Report {
    streams: usize,
    public: bool,
    times: u32,
    /// Events that were received.
    arrived: u64,
    /// Events that were not received in time, over all streams.
    missing: u64,
    /// From the request that resumes the drop until the event is received: this includes the commit.
    from_asking_ms: Percentiles,
    /// From the response to that request.
    from_answer_ms: Percentiles,
}

pub async fn run(context: &Context, args: &BenchEventsArgs) -> Result<Exit, CommandError> {
    raise_open_file_limit(args.streams as usize)?;
    let client = patient_client(context);
    let (creator, id) = create_creator(&client).await.context("the creator cannot be created")?;
    let one = NewDrop::builder().product_id("").stock(1).build();
    let drop = create_drop(&creator, one).await.context("the drop cannot be created")?;
    let mut streams = open_streams(context, &client, args, &drop, &id).await?;
    print_note(&format!("{} streams are open", streams.len()));
    let (mut asking, mut answer, mut missing) = (Latencies::new(), Latencies::new(), 0);
    for _ in 0..args.times {
        creator.call(op::PauseDrop::new(&drop)).await.context("the drop cannot be paused")?;
        wait_for_event(&mut streams, "drop.paused").await;
        let requested_at = Instant::now();
        let live = async {
            let resumed = creator.call(op::ResumeDrop::new(&drop)).await;
            resumed.map(|_| Instant::now())
        };
        let (answered, arrived) = tokio::join!(live, wait_for_event(&mut streams, "drop.live"));
        let answered = answered.context("the drop cannot be resumed")?;
        for at in arrived {
            match at {
                Some(at) => {
                    asking.record(at - requested_at);
                    answer.record(at.saturating_duration_since(answered));
                }
                None => missing += 1,
            }
        }
    }
    let report = Report {
        streams: streams.len(),
        public: args.public,
        times: args.times,
        arrived: u64::from(args.times) * streams.len() as u64 - missing,
        missing,
        from_asking_ms: asking.percentiles(),
        from_answer_ms: answer.percentiles(),
    };
    show(context, &report)?;
    Ok(if missing == 0 { Exit::Ok } else { Exit::Failed })
}

/// Opens all streams, from as many local addresses as the nodes' limits require.
async fn open_streams(
    context: &Context,
    client: &Client,
    args: &BenchEventsArgs,
    drop: &str,
    creator: &str,
) -> Result<Vec<Events>, CommandError> {
    let count = args.streams as usize;
    let accounts = if args.public { 0 } else { count.div_ceil(STREAMS_PER_ACCOUNT) };
    let tokens = followers(client, accounts, creator).await?;
    let endpoints = context.client.endpoints();
    let places = count.div_ceil(endpoints.len() * STREAMS_PER_ADDRESS);
    let clients: Vec<Client> =
        (0..places).map(|place| client.with_local_address(loopback_address(endpoints, place))).collect();
    let progress = Progress::steps(count, "streams opened");
    let begin = async |number: usize| -> Result<Events, Error> {
        let endpoint = &endpoints[number % endpoints.len()];
        let client = clients[number / endpoints.len() / STREAMS_PER_ADDRESS].at(endpoint);
        let mut events = match tokens.get(number / STREAMS_PER_ACCOUNT) {
            Some(token) => client.with_token(token.as_str()).events(None),
            None => client.drop_events(drop, None),
        };
        events.connect().await?;
        progress.step();
        Ok(events)
    };
    let streams: Result<Vec<Events>, Error> =
        stream::iter(0..count).map(begin).buffered(CONNECT_CONCURRENCY).try_collect().await;
    progress.finish();
    streams.context("the streams cannot be opened")
}

/// On loopback each group of streams can use a source address of its own.
fn loopback_address(endpoints: &[Endpoint], place: usize) -> Option<IpAddr> {
    let is_loopback = endpoints.iter().all(|endpoint| endpoint.authority().starts_with("127.0.0.1:"));
    let [.., high, low] = (place as u32 + 2).to_be_bytes();
    is_loopback.then_some(IpAddr::V4(Ipv4Addr::new(127, 0, high, low)))
}

/// Creates accounts that follow the creator, and returns their tokens.
async fn followers(client: &Client, count: usize, creator: &str) -> Result<Vec<String>, CommandError> {
    if count == 0 {
        return Ok(Vec::new());
    }
    let tokens = Tokens::open(client, count as u32).await?.all;
    let follow = async |token: &String| client.with_token(token.as_str()).call(op::Follow::new(creator)).await;
    let followed: Result<(), Error> = stream::iter(&tokens).map(follow).buffered(CONCURRENCY).try_collect().await;
    followed.context("the accounts cannot follow the creator")?;
    Ok(tokens)
}

/// When each stream received an event of this kind; `None` after the timeout.
async fn wait_for_event(streams: &mut [Events], kind: &str) -> Vec<Option<Instant>> {
    let received = async |events: &mut Events| {
        while events.next().await.ok()?.kind != kind {}
        Some(Instant::now())
    };
    let waiting: FuturesUnordered<_> =
        streams.iter_mut().map(|events| tokio::time::timeout(EVENT_TIMEOUT, received(events))).collect();
    waiting.map(|received| received.ok().flatten()).collect().await
}

fn show(context: &Context, report: &Report) -> Result<(), CommandError> {
    let line = |times: &Percentiles| {
        let Percentiles { p50, p90, p99, max, .. } = times;
        format!("p50 {p50:.1} ms, p90 {p90:.1} ms, p99 {p99:.1} ms, longest {max:.1} ms")
    };
    let fields = vec![
        ("streams", report.streams.to_string()),
        ("events", format!("{} arrived, {} missing", report.arrived, report.missing)),
        ("from asking", line(&report.from_asking_ms)),
        ("from the answer", line(&report.from_answer_ms)),
    ];
    Ok(context.output.record(report, fields)?)
}
