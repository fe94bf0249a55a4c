//! A drop opens, and thousands of people sign in within ten seconds: half of them by a passkey, half by a session whose
//! access token has expired. Measures how long each waits, and how much slower purchases of another drop are.

use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use futures_util::{StreamExt, TryStreamExt, stream};
use livedrop_harness::api::{Account, PASSWORD};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::authenticator::Authenticator;
use livedrop_harness::workload::background_purchases::{PAUSE, buy_beside};
use livedrop_harness::workload::bulk_accounts::{self, Known};
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::workload::throughput::{PairedRounds, buy};
use livedrop_harness::{open_files, wait};
use serde_json::{Value, json};
use tokio::sync::Semaphore;
use tokio::task::JoinSet;

use super::Report;

const BUYERS: usize = 16;
/// Concurrent accounts before the first opening.
const CONCURRENCY: usize = 64;
/// How many are served at a time. The others wait until a connection is free, and their time counts from their arrival.
const CONNECTIONS_MAX: usize = 10_000;
/// The most open files, with connections that are kept for the next ones. Many systems allow 20,000 in a process.
const FILES_MAX: u64 = 16_000;
/// How long after an opening the last one may be out.
const OUT_MAX: Duration = Duration::from_secs(20);
/// How long access tokens are good for.
const TOKEN_SECONDS: i64 = 10;
/// The delay before another try.
const RETRY_DELAY: Duration = Duration::from_millis(200);
/// The maximum slowdown of purchases.
const SLOWDOWN_MAX: f64 = 2.0;

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    /// So many have a passkey, and as many a session.
    pub people: usize,
    /// Pairs of rounds: purchases alone, and beside an opening.
    pub rounds: usize,
    /// The time in which all of them arrive.
    pub within: Duration,
}

/// Access tokens that run out between two openings.
pub fn options(options: Options) -> Options {
    options.set("auth", "access_token_seconds", TOKEN_SECONDS)
}

/// How a person gets in.
enum Ticket {
    Passkey(Authenticator),
    /// The refresh token of a session.
    Session(String),
}

/// Checks that everybody gets in, and that purchases succeed meanwhile. Needs a cluster with these [`options`]; it takes
/// less time with clocks that can be moved.
pub async fn check(cluster: &mut Cluster, seed: &mut SeededRng, people: usize, within: Duration) -> Result<()> {
    let mut shop = open_shop(cluster, seed, people).await?;
    let other_drop = open_drop(&mut shop).await?;
    let tickets = prepare_tickets(cluster, &shop, seed, people).await?;
    let newest = shop.api.sign_in(&shop.urls[0], &shop.creator.name).await?;
    expire_tokens(cluster, &shop, &newest, 0).await?;
    let drop_id = open_drop(&mut shop).await?;
    buy_beside(sign_in_all(&shop, &drop_id, tickets, within), &shop, &other_drop, "beside", PAUSE).await.map(drop)
}

/// Needs a cluster with these [`options`].
pub async fn measure(cluster: &mut Cluster, seed: &mut SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { people, rounds, within } = size;
    let seconds = within.as_secs_f32();
    let mut report =
        Report::new(&format!("{people} come back by passkeys and {people} by sessions, within {seconds:.0} s"));
    let mut shop = open_shop(cluster, seed, people).await?;
    let other_drop = open_drop(&mut shop).await?;
    let mut tickets = prepare_tickets(cluster, &shop, seed, people).await?;

    // A warm-up that is not measured.
    buy(&shop, &other_drop, "warm-up", within).await?;
    let (mut pairs, mut last) = (PairedRounds::default(), Duration::ZERO);
    let mut halves: [(&str, Vec<Duration>, usize); 2] =
        [("by a passkey", Vec::new(), 0), ("by a session", Vec::new(), 0)];
    for round in 0..rounds {
        // Its token is newer than those of all others.
        let newest = shop.api.sign_in(&shop.urls[0], &shop.creator.name).await?;
        pairs.alone.push(buy(&shop, &other_drop, &format!("alone-{round}"), within).await?);
        expire_tokens(cluster, &shop, &newest, round).await?;
        let (drop_id, mark) = (open_drop(&mut shop).await?, format!("beside-{round}"));
        let purchases = buy(&shop, &other_drop, &mark, within);
        let (rate, returns) = tokio::try_join!(purchases, sign_in_all(&shop, &drop_id, tickets, within))?;
        pairs.under_load.push(rate);
        tickets = Vec::with_capacity(returns.len());
        for person in returns {
            let (_, times, refused) = &mut halves[usize::from(matches!(person.ticket, Ticket::Session(_)))];
            times.push(person.took);
            *refused += person.refused;
            last = last.max(person.out_for);
            tickets.push(person.ticket);
        }
    }
    let (alone, beside, times) = pairs.medians();
    for (how, times, refused) in &halves {
        report.operations += times.len() as u64;
        report.add_percentiles(&format!("back {how}"), times);
        report.add_line(format!("tries {how} that were refused or had no answer: {refused}"));
    }
    report.add_line(format!("the last one was back {:.1} s after an opening", last.as_secs_f32()));
    report.add_line(format!(
        "purchases per second, median of {rounds}: alone {alone:.0}, meanwhile {beside:.0}: {times:.2}x"
    ));
    report.check_target(last <= OUT_MAX, format!("the last one was out for {last:?}; the limit is {OUT_MAX:?}"));
    report.check_target(times <= SLOWDOWN_MAX, format!("purchases are {times:.2} times slower while people come back"));
    Ok(report)
}

async fn open_shop(cluster: &mut Cluster, seed: &SeededRng, people: usize) -> Result<Shop> {
    open_files::raise_limit(FILES_MAX.min(2 * people as u64 + 1_000))?;
    let mut shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    give_keys(&mut shop).await?;
    Ok(shop)
}

/// Waits until the access token of `newest` has expired, and so all older ones.
async fn expire_tokens(cluster: &Cluster, shop: &Shop, newest: &Account, round: usize) -> Result<()> {
    if cluster.has_own_clocks() {
        let ahead = TOKEN_SECONDS * i64::try_from(round + 1)?;
        cluster.running().into_iter().try_for_each(|id| cluster.move_clock(id, ahead))?;
    }
    wait::until("all access tokens to run out", STATE_TIMEOUT, async || {
        let answer = shop.api.get(&format!("{}/v1/me", shop.urls[0]), Some(newest)).await?;
        answer.expect_status(401, "the newest one").map(drop)
    })
    .await
}

/// Has the buyers buy by keys, which do not run out.
async fn give_keys(shop: &mut Shop) -> Result<()> {
    let (url, mut buyers) = (&shop.urls[0], Vec::new());
    for buyer in shop.buyers.iter() {
        let account = shop.api.sign_in(url, &buyer.name).await?;
        let new = json!({ "name": "Purchases", "rights": ["buy"] });
        let key = shop.api.post(&format!("{url}/v1/me/api_keys"), Some(&account), new).await?;
        let token = text(&key.expect_status(201, "creating a key")?.body, "key")?;
        buyers.push(Account { token, ..account });
    }
    shop.buyers = Arc::new(buyers);
    Ok(())
}

/// Opens a drop. The last token of the creator may have run out.
async fn open_drop(shop: &mut Shop) -> Result<String> {
    shop.creator = shop.api.sign_in(&shop.urls[0], &shop.creator.name).await?;
    shop.open_drop(100_000_000, 0).await
}

/// Imports the accounts. Every other one gets a passkey, the others have a session.
async fn prepare_tickets(cluster: &Cluster, shop: &Shop, seed: &mut SeededRng, people: usize) -> Result<Vec<Ticket>> {
    let accounts = bulk_accounts::generate(seed, 2 * people);
    bulk_accounts::import_accounts(cluster, &accounts, Known::Password).await?;
    let tickets = accounts.iter().enumerate().map(|(number, person)| async move {
        let node = &shop.urls[number % shop.urls.len()];
        wait::until("a passkey or a session", STATE_TIMEOUT, async || {
            if number % 2 == 0 {
                let account = shop.api.sign_in(node, &person.name).await?;
                return Ok(Ticket::Passkey(Authenticator::register(&shop.api, node, &account).await?));
            }
            let session = shop.api.try_sign_in(node, &person.name, PASSWORD).await?;
            Ok(Ticket::Session(text(&session.expect_status(201, "signing in")?.body, "refresh_token")?))
        })
        .await
    });
    stream::iter(tickets).buffered(CONCURRENCY).try_collect().await
}

fn text(body: &Value, field: &str) -> Result<String> {
    body[field].as_str().map(str::to_owned).with_context(|| format!("there is no {field}"))
}

/// A person who is back.
struct Return {
    ticket: Ticket,
    /// From the arrival until the drop was read.
    took: Duration,
    /// From the opening on.
    out_for: Duration,
    /// Tries that were refused, or had no answer.
    refused: usize,
}

/// Lets people arrive one after another, from now on.
async fn sign_in_all(shop: &Shop, drop_id: &str, tickets: Vec<Ticket>, within: Duration) -> Result<Vec<Return>> {
    let (opened_at, people) = (Instant::now(), u32::try_from(tickets.len())?);
    let (mut arrivals, mut entering) = (tokio::time::interval(within / people), JoinSet::new());
    let connections = Arc::new(Semaphore::new(CONNECTIONS_MAX));
    for (number, ticket) in tickets.into_iter().enumerate() {
        arrivals.tick().await;
        entering.spawn(come_back(shop.clone(), drop_id.to_owned(), number, ticket, opened_at, connections.clone()));
    }
    let mut returns = Vec::new();
    while let Some(entered) = entering.join_next().await {
        returns.push(entered??);
    }
    Ok(returns)
}

async fn come_back(
    shop: Shop,
    drop_id: String,
    number: usize,
    mut ticket: Ticket,
    opened_at: Instant,
    connections: Arc<Semaphore>,
) -> Result<Return> {
    let (arrived_at, mut refused) = (Instant::now(), 0);
    while let Err(why) = enter(&shop, &drop_id, number + refused, &mut ticket, &connections).await {
        ensure!(opened_at.elapsed() < wait::stretched(OUT_MAX), "a person is still not signed in: {why:#}");
        refused += 1;
        wait::delay(RETRY_DELAY).await;
    }
    Ok(Return { ticket, took: arrived_at.elapsed(), out_for: opened_at.elapsed(), refused })
}

/// Signs in at a node, and reads the drop there.
async fn enter(shop: &Shop, drop_id: &str, number: usize, ticket: &mut Ticket, connections: &Semaphore) -> Result<()> {
    let _connection = connections.acquire().await?;
    let node = &shop.urls[number % shop.urls.len()];
    let session = match ticket {
        Ticket::Passkey(device) => device.sign_in(&shop.api, node).await?.expect_status(201, "a passkey")?,
        Ticket::Session(token) => {
            let session = shop.api.renew_session(node, token).await?.expect_status(200, "a session")?;
            *token = text(&session.body, "refresh_token")?;
            session
        }
    };
    let account = Account { name: String::new(), id: String::new(), token: text(&session.body, "access_token")? };
    let read = shop.api.get(&format!("{node}/v1/drops/{drop_id}"), Some(&account)).await?;
    read.expect_status(200, "reading the drop").map(drop)
}
