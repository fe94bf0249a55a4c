//! Thousands of people sign in within seconds, while others buy. Most of them were here this month and renew their
//! session. The others are queued until their password is checked. None is refused, and purchases stay fast.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use futures_util::{StreamExt, TryStreamExt, stream};
use livedrop_harness::api::{Api, ApiResponse, PASSWORD};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::bulk_accounts::{self, Known};
use livedrop_harness::workload::response_times::{buy_during, p99};
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::{open_files, wait};
use tokio::task::JoinSet;

use super::Report;

const BUYERS: usize = 16;
/// Concurrent sign-ins before the rush.
const CONCURRENCY: usize = 64;
/// The longest wait in the queue, whatever the goal is.
const QUEUE_TIMEOUT: Duration = Duration::from_secs(600);

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    /// At least one.
    pub people: usize,
    /// How many of them have no session, and need their password.
    pub passwords: usize,
    /// The time in which all of them arrive.
    pub within: Duration,
    /// Purchases per second, at least one.
    pub rate: u32,
    /// The maximum 99th percentile of purchases meanwhile.
    pub p99_max: Duration,
}

/// Password hashing with the default cost.
pub fn options(options: Options) -> Options {
    options.set("auth", "password_memory_kib", 19_456).set("auth", "password_passes", 2)
}

/// How a person gets in.
enum Ticket {
    /// The refresh token of a session.
    Session(String),
    /// The name of an account with the common password.
    Password(String),
}

/// Needs a cluster with these [`options`].
pub async fn run(cluster: &mut Cluster, seed: &mut SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { people, passwords, within, rate, p99_max } = size;
    let seconds = within.as_secs_f32();
    let mut report =
        Report::new(&format!("{people} people sign in within {seconds:.0} s of a sale, {passwords} by password"));
    open_files::raise_limit(people as u64 + 1_000)?;
    let shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let drop_id = shop.open_drop(100_000_000, 0).await?;
    let tickets = prepare_tickets(cluster, &shop, seed, size).await?;

    let nothing = async {
        wait::delay(within).await;
        Ok(())
    };
    let ((), before) = buy_during(nothing, &shop, &drop_id, "before", rate).await?;
    let sessions = sign_in_all(&shop, tickets, within);
    let ([by_session, by_password], meanwhile) = buy_during(sessions, &shop, &drop_id, "meanwhile", rate).await?;
    report.add_line("none was refused");
    report.add_percentiles("sessions renewed", &by_session);
    report.add_percentiles("signed in by password", &by_password);
    report.add_percentiles(&format!("purchases before, {rate} per second"), &before);
    report.add_percentiles("purchases meanwhile", &meanwhile);
    let slow = p99(meanwhile)?;
    report.check_target(slow <= p99_max, format!("purchases took {slow:?} meanwhile (p99); the limit is {p99_max:?}"));
    Ok(report)
}

/// Imports the accounts, and signs in those who will have a session. Returns the tickets in the order of arrival.
async fn prepare_tickets(
    cluster: &Cluster,
    shop: &Shop,
    seed: &mut SeededRng,
    Parameters { people, passwords, .. }: Parameters,
) -> Result<Vec<Ticket>> {
    ensure!(passwords <= people, "there are {passwords} passwords of {people} people");
    let mut returning = bulk_accounts::generate(seed, people);
    let others = returning.split_off(people - passwords);
    for (accounts, known) in [(&returning, Known::Password), (&others, Known::CostlyPassword)] {
        if !accounts.is_empty() {
            bulk_accounts::import_accounts(cluster, accounts, known).await?;
        }
    }
    let sessions = returning.iter().enumerate().map(|(number, person)| async move {
        let node = &shop.urls[number % shop.urls.len()];
        let session = wait::until("a session", STATE_TIMEOUT, async || {
            shop.api.try_sign_in(node, &person.name, PASSWORD).await?.expect_status(201, "signing in")
        })
        .await?;
        session.body["refresh_token"].as_str().map(str::to_owned).context("a session has a refresh token")
    });
    let sessions: Vec<String> = stream::iter(sessions).buffer_unordered(CONCURRENCY).try_collect().await?;
    let mut sessions = sessions.into_iter().map(Ticket::Session);
    let mut names = others.into_iter().map(|person| Ticket::Password(person.name));
    let next = |number: usize| match (number + 1) * passwords / people > number * passwords / people {
        true => names.next(),
        false => sessions.next(),
    };
    Ok((0..people).filter_map(next).collect())
}

/// Lets people arrive one after another. Returns how long it took those with a session, and those with a password.
async fn sign_in_all(shop: &Shop, tickets: Vec<Ticket>, within: Duration) -> Result<[Vec<Duration>; 2]> {
    let (api, people) = (Api::with_timeout(QUEUE_TIMEOUT)?, u32::try_from(tickets.len())?);
    let (mut arrivals, mut entering) = (tokio::time::interval(within / people), JoinSet::new());
    for (number, ticket) in tickets.into_iter().enumerate() {
        arrivals.tick().await;
        let (api, node) = (api.clone(), shop.urls[number % shop.urls.len()].clone());
        entering.spawn(async move {
            let began = Instant::now();
            let (kind, response) = match &ticket {
                Ticket::Session(token) => (0_usize, api.renew_session(&node, token).await),
                Ticket::Password(name) => (1, api.wait_to_sign_in(&node, name).await),
            };
            (kind, began.elapsed(), response)
        });
    }
    let (mut times, mut refused) = ([Vec::new(), Vec::new()], Vec::new());
    while let Some(entered) = entering.join_next().await {
        let (kind, took, response) = entered?;
        match response {
            Ok(ApiResponse { status: 200 | 201, .. }) => times[kind].push(took),
            Ok(ApiResponse { status, body, .. }) => refused.push(format!("{status} {body}")),
            Err(error) => refused.push(format!("{error:#}")),
        }
    }
    match refused.first() {
        Some(first) => bail!("{} of {people} were refused: {first}", refused.len()),
        None => Ok(times),
    }
}
