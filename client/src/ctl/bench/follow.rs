//! `bench follow`: accounts follow and unfollow creators, then all nodes are checked for the right number of followers.

use std::cell::Cell;
use std::sync::Arc;

use clap::Args;
use futures_util::stream::{self, StreamExt, TryStreamExt};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations::{self as op, Operation};
use serde::Serialize;

use super::accounts::{CONCURRENCY, Tokens, create_creator, patient_client};
use super::connection::Connection;
use super::http_client::request_head;
use super::load::{DurationArgs, Load, LoadArgs};
use super::runner;
use super::stats::{LoadStats, Profile};
use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, ErrorContext, Exit};
use crate::ctl::output::print_note;
use crate::{Client, Error};

#[derive(Debug, Args)]
pub struct BenchFollowArgs {
    #[command(flatten)]
    shape: LoadArgs,
    #[command(flatten)]
    times: DurationArgs,
    /// Accounts that follow; each costs the nodes two password hashes
    #[arg(long, default_value_t = 64, value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    followers: u32,
    /// Creators that each account follows and unfollows in turn
    #[arg(long, default_value_t = 8, value_parser = clap::value_parser!(u32).range(1..=1_000))]
    creators: u32,
}

/// What `-o json` shows.
#[derive(Debug, Serialize)]
struct Report {
    profile: Profile,
    followers: usize,
    creators: usize,
    /// Follows and unfollows that were acknowledged after the warm-up.
    changes: u64,
    changes_per_second: f64,
    #[serde(flatten)]
    figures: LoadStats,
    audit: Audit,
}

#[derive(Debug, Serialize)]
struct Audit {
    passed: bool,
    /// Expected follow relations at the end, according to the responses.
    following: usize,
    /// Follower counts that were checked: of each creator, at each node.
    counts_checked: usize,
    /// What is wrong.
    findings: Vec<String>,
}

/// One follower and one creator. Only one connection changes the relation, so that its requests are ordered.
#[derive(Debug, Clone, Copy)]
struct Pair {
    follower: usize,
    creator: usize,
    follows: bool,
    /// A request was retried or abandoned: the original may be applied after later ones.
    is_in_doubt: bool,
    /// How many requests were refused.
    refused: u64,
}

/// The accounts that take part.
struct People {
    tokens: Vec<String>,
    creators: Vec<String>,
}

pub async fn run(context: &Context, args: &BenchFollowArgs) -> Result<Exit, CommandError> {
    let load = Load::new(context, &args.shape, args.times.warm_up, Some(args.times.duration)).await?;
    if load.connections > args.followers as usize * args.creators as usize {
        let why = "each connection needs its own pair of follower and creator";
        let advice = "use more --followers or --creators, or fewer --connections";
        return Err(CommandError::new(Exit::Usage, "there are too few followers for so many connections", why, advice));
    }
    let client = patient_client(context);
    let tokens = Tokens::open(&client, args.followers).await?;
    tokens.check_lifetime(load.max_duration())?;
    let creators: Result<Vec<(Client, String)>, Error> =
        stream::iter(0..args.creators).map(|_| create_creator(&client)).buffered(CONCURRENCY).try_collect().await;
    let creators = creators.context("the creators cannot be created")?.into_iter().map(|(_, id)| id).collect();
    let people = Arc::new(People { tokens: tokens.all, creators });
    print_note(&format!("following {} creators over {} connections", args.creators, load.connections));
    let change = {
        let (load, people) = (load.clone(), people.clone());
        async move |connection| change(connection, &load, &people).await
    };
    let run = runner::run(&load, change).await?;
    print_note("checking the follower counts");
    let pairs: Vec<Pair> = run.outcomes.iter().flatten().copied().collect();
    let audit = audit(&client, &people, &pairs).await?;
    let figures = LoadStats::new(&load, &run);
    let report = Report {
        profile: Profile::new(&load),
        followers: people.tokens.len(),
        creators: people.creators.len(),
        changes: run.counters.acknowledged,
        changes_per_second: figures.per_second(run.counters.acknowledged),
        figures,
        audit,
    };
    report.show(context)?;
    Ok(if report.audit.passed { Exit::Ok } else { Exit::Failed })
}

/// Follows and unfollows with each pair of this connection in turn, until the time is over.
async fn change(mut connection: Connection, load: &Load, people: &People) -> Vec<Pair> {
    let all = people.tokens.len() * people.creators.len();
    let pair = |number: usize| {
        let (follower, creator) = (number / people.creators.len(), number % people.creators.len());
        Pair { follower, creator, follows: false, is_in_doubt: false, refused: 0 }
    };
    let mut pairs: Vec<Pair> = (connection.number..all).step_by(load.connections).map(pair).collect();
    let count = pairs.len();
    for sequence in 0.. {
        let Some(began) = connection.due(sequence).await else { break };
        let pair = &mut pairs[sequence % count];
        let creator = &people.creators[pair.creator];
        let request =
            if pair.follows { op::Unfollow::new(creator).encode() } else { op::Follow::new(creator).encode() };
        let token = &people.tokens[pair.follower];
        let tries = Cell::new(0);
        let write = |buffer: &mut Vec<u8>, target: usize| {
            tries.set(tries.get() + 1);
            let head = request_head(&request, &load.targets[target].authority);
            let text = format!("{head}Authorization: Bearer {token}\r\n\r\n");
            buffer.clear();
            buffer.extend_from_slice(text.as_bytes());
        };
        let done = connection.request_until_settled(write, |reply, _| reply.is_success()).await;
        pair.is_in_doubt |= done.is_none() || tries.get() > 1;
        match done {
            Some(true) => {
                pair.follows = !pair.follows;
                connection.record_success(began);
            }
            Some(false) => pair.refused += 1,
            None => {}
        }
    }
    pairs
}

/// Compares the follower counts of all nodes with the acknowledged changes.
async fn audit(client: &Client, people: &People, pairs: &[Pair]) -> Result<Audit, CommandError> {
    // Repeating the last change has no effect, unless a lost request was applied late.
    for pair in pairs.iter().filter(|pair| pair.is_in_doubt) {
        let follower = client.with_token(people.tokens[pair.follower].as_str());
        let creator = &people.creators[pair.creator];
        let result = if pair.follows {
            follower.call(op::Follow::new(creator)).await
        } else {
            follower.call(op::Unfollow::new(creator)).await
        };
        result.context("an unknown outcome cannot be resolved")?;
    }
    // From here on all nodes must be at least as new as this response.
    let newest = Page { limit: Some(1), cursor: None, consistency: Some(Consistency::Linearizable) };
    client
        .with_token(people.tokens[0].as_str())
        .call(op::ListFollowing::new().with_query(newest))
        .await
        .context("the followed creators cannot be read")?;
    let (mut findings, mut counts_checked) = (Vec::new(), 0);
    let refused: u64 = pairs.iter().map(|pair| pair.refused).sum();
    if refused > 0 {
        findings.push(format!("{refused} requests were refused"));
    }
    for endpoint in client.endpoints() {
        for (place, id) in people.creators.iter().enumerate() {
            let expected = pairs.iter().filter(|pair| pair.creator == place && pair.follows).count() as u64;
            let counted = client
                .at(endpoint)
                .call(op::ReadCreatorWithLook::new(id))
                .await
                .context(format!("{endpoint} does not return a creator"))?;
            counts_checked += 1;
            if counted.follower_count != expected {
                let counted = counted.follower_count;
                findings.push(format!("{endpoint}: {id} has {counted} followers, but {expected} were acknowledged"));
            }
        }
    }
    let following = pairs.iter().filter(|pair| pair.follows).count();
    Ok(Audit { passed: findings.is_empty(), following, counts_checked, findings })
}

impl Report {
    fn show(&self, context: &Context) -> Result<(), CommandError> {
        let clients = format!("{} followers of {} creators", self.followers, self.creators);
        let mut fields = vec![("load", self.profile.summary(&clients))];
        fields.extend(self.figures.table_rows("changes", self.changes));
        fields.extend(self.audit.findings.iter().map(|finding| ("wrong", finding.clone())));
        let verdict = match self.audit.passed {
            true => format!("passed: {} follower counts are correct", self.audit.counts_checked),
            false => "FAILED".to_owned(),
        };
        fields.push(("audit", verdict));
        Ok(context.output.record(self, fields)?)
    }
}
