//! The buyers of `bench purchase` as a crowd, for `livedropd demo rush`.
//!
//! Each visitor is a guest with a connection of their own. They wait on the drop's page, click once after the opening,
//! and pay if they got a unit. Nothing is spawned, so a step stops when its future is dropped.

mod comparison;
mod page;
mod payment;
mod timing;

use std::cell::Cell;
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;
use futures_util::stream::{self, StreamExt, TryStreamExt};
use livedrop_proto::rest::guests::NewGuest;
use livedrop_proto::rest::operations as op;
use tokio::sync::Semaphore;
use tokio::time::{Instant, sleep, sleep_until};

use super::super::connection::Connection;
use super::super::load::{Load, raise_open_file_limit, targets};
use super::audit::{self, Expected};
use super::keys::{Keys, Outcome, RequestTemplates};
use super::{Buyers, Purchases, buyer};
use crate::ctl::error::{CommandError, ErrorContext};
use crate::{Client, Endpoint, Endpoints, Policy, ids};
pub use comparison::{Comparison, Tally};
use comparison::{Standing, Told};
use timing::Click;

/// How many guests sign in concurrently.
const SIGN_IN_CONCURRENCY: usize = 96;
/// The most clicks and payments that wait for a result; further visitors act late. Otherwise their retries would bury a
/// cluster that has too little CPU time for the schedule.
const CLICKS_MAX: usize = 256;
const PAYMENTS_MAX: usize = 48;
/// How long a request may take at one node.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
/// The keys that the audit looks up at each node. The orders of all visitors are compared as well.
const KEYS_AUDITED: usize = 150;

/// Visitors who have signed in.
pub struct Guests {
    /// The id of each account, with its token.
    accounts: Vec<(String, String)>,
}

impl Guests {
    /// Signs in `most` guests with addresses at `domain`, or as many as the nodes have taken after `time`.
    pub async fn sign_in(nodes: &[Endpoint], domain: &str, most: usize, time: Duration) -> Result<Self, CommandError> {
        // Each has a stream and a connection for its requests.
        raise_open_file_limit(2 * most)?;

        let clients = client_for_each(nodes);
        let sign_in = async |number: usize| {
            let email = format!("fan-{}@{domain}", ids::random_id().to_lowercase());
            let session = clients[number % clients.len()].call(op::CreateGuest::new(NewGuest::new(&email))).await;
            session.map(|session| (session.account.id, session.access_token))
        };
        let numbers = stream::iter(0..most).take_until(sleep(time));
        let accounts = numbers.map(sign_in).buffer_unordered(SIGN_IN_CONCURRENCY).try_collect().await;
        Ok(Guests { accounts: accounts.context("the visitors cannot sign in")? })
    }

    pub fn count(&self) -> usize {
        self.accounts.len()
    }
}

/// The visitors of one drop.
pub struct Crowd {
    purchases: Purchases,
    /// One for each node, which prefers that node.
    clients: Vec<Client>,
    visitors: Vec<Visitor>,
    /// The outcomes of each visitor's clicks.
    outcomes: Vec<Vec<Outcome>>,
    /// The most units that visitors were told were theirs at one time.
    most_promised: usize,
    longest_pause: Duration,
}

struct Visitor {
    account_id: String,
    /// The order that a click has got them.
    order_id: Option<String>,
    /// How its payment ended, or why the visitor has not learned that.
    payment: Option<Result<Standing, String>>,
}

impl Visitor {
    fn has_to_pay(&self) -> bool {
        self.order_id.is_some() && self.payment.is_none()
    }

    fn has_unit(&self) -> bool {
        self.has_to_pay() || self.payment == Some(Ok(Standing::Paid))
    }
}

/// When the visitors of a race click.
pub struct Race {
    /// How many of those without an order take part.
    pub visitors: usize,
    pub start: Instant,
    pub duration: Duration,
}

/// How a race ended for its visitors.
pub struct RaceResult {
    pub held: usize,
    pub refused: usize,
}

/// How the payments ended for the visitors.
pub struct Payments {
    pub paid: usize,
    pub declined: usize,
}

impl Crowd {
    /// Distributes the guests over the nodes. The drop must have one item, and need no address.
    pub async fn new(guests: Guests, nodes: &[Endpoint], drop_id: &str) -> Result<Self, CommandError> {
        let count = guests.count();
        let load = Load {
            targets: targets(nodes).await?,
            connections: count,
            threads: 1,
            rate: None,
            warm_up: Duration::ZERO,
            measured: None,
            timeout: REQUEST_TIMEOUT,
        };
        let (account_ids, tokens): (Vec<String>, Vec<String>) = guests.accounts.into_iter().unzip();
        let purchases = Purchases {
            load: Arc::new(load),
            tokens,
            buyers: Buyers::OnePerConnection,
            drop_id: drop_id.to_owned(),
            skus: vec![None],
            quantity: 1,
            pay: None,
            keys: Keys::random(),
        };

        let visitor = |account_id| Visitor { account_id, order_id: None, payment: None };
        Ok(Crowd {
            purchases,
            clients: client_for_each(nodes),
            visitors: account_ids.into_iter().map(visitor).collect(),
            outcomes: vec![Vec::new(); count],
            most_promised: 0,
            longest_pause: Duration::ZERO,
        })
    }

    /// The visitors open the drop's page in the course of `duration`, and stay until the future is dropped.
    pub fn watch_page(&self, duration: Duration) -> impl Future<Output = Infallible> + use<> {
        page::watch(self.purchases.load.clone(), self.purchases.drop_id.clone(), duration)
    }

    /// Each visitor of the race asks for one unit. `on_hold` gets the number of holds so far.
    pub async fn race(&mut self, race: Race, on_hold: impl Fn(usize)) -> RaceResult {
        let purchases = &self.purchases;
        let requests = RequestTemplates::new(purchases);
        let held = Cell::new(0);
        let refused = Cell::new(0);
        let turns = Semaphore::new(CLICKS_MAX);

        let click = async |number: usize, visitor: &mut Visitor, outcomes: &mut Vec<Outcome>, due: Instant| {
            sleep_until(due).await;
            let _turn = turns.acquire().await;
            let sent = Instant::now();
            let mut connection = Connection::uncounted(&purchases.load, number);
            let (outcome, order_id) = buyer::buy_once(&mut connection, purchases, &requests, outcomes.len()).await;
            outcomes.push(outcome);
            visitor.order_id = order_id;

            match outcome {
                Outcome::Acknowledged(_) => {
                    held.set(held.get() + 1);
                    on_hold(held.get());
                }
                Outcome::Refused => refused.set(refused.get() + 1),
                Outcome::Unknown => {}
            }
            Click { sent, answered: Instant::now() }
        };

        // A visitor whose click had no response may have an order.
        let everybody = self.visitors.iter_mut().zip(&mut self.outcomes).enumerate();
        let without_order = everybody.filter(|(_, (_, outcomes))| outcomes.iter().all(|it| *it == Outcome::Refused));
        let mut clicks = Vec::new();
        for (place, (number, (visitor, outcomes))) in without_order.take(race.visitors).enumerate() {
            let due = race.start + timing::on_curve(place, race.visitors, race.duration);
            clicks.push(click(number, visitor, outcomes, due));
        }
        let clicks = join_all(clicks).await;

        let promised = self.visitors.iter().filter(|visitor| visitor.has_unit()).count();
        self.most_promised = self.most_promised.max(promised);
        self.longest_pause = self.longest_pause.max(timing::longest_pause(clicks));
        RaceResult { held: held.get(), refused: refused.get() }
    }

    /// Those who hold a unit pay in the course of `duration`. The cards of `declines` of them are declined.
    pub async fn pay(&mut self, duration: Duration, declines: usize) -> Payments {
        let start = Instant::now();
        let count = self.visitors.iter().filter(|visitor| visitor.has_to_pay()).count();
        let clients = &self.clients;
        let tokens = &self.purchases.tokens;
        let turns = Semaphore::new(PAYMENTS_MAX);

        let pay = async |(place, (number, visitor)): (usize, (usize, &mut Visitor))| {
            sleep_until(start + timing::on_curve(place, count, duration)).await;
            let _turn = turns.acquire().await;
            let client = clients[number % clients.len()].with_token(tokens[number].as_str());
            let is_declined = place * declines % count < declines;
            let result = payment::pay(&client, visitor.order_id.as_deref()?, is_declined).await;
            visitor.payment = Some(result.clone());
            result.ok()
        };
        let holders = self.visitors.iter_mut().enumerate().filter(|(_, visitor)| visitor.has_to_pay());
        let results = join_all(holders.enumerate().map(pay)).await;

        let count_of = |standing| results.iter().filter(|result| **result == Some(standing)).count();
        Payments { paid: count_of(Standing::Paid), declined: count_of(Standing::Declined) }
    }

    /// Runs the audit of `bench purchase`, and compares what each visitor was told with the orders at every node.
    /// `creator` is signed in as the drop's creator, and has all nodes as its endpoints.
    pub async fn audit(mut self, creator: &Client) -> Comparison {
        let declined = self.visitors.iter().filter(|visitor| visitor.payment == Some(Ok(Standing::Declined)));
        // Whoever watches the rush may buy, too.
        let expected = Expected { before: 0, returned: declined.count() as u64, is_alone: false };
        let audit = audit::audit(creator, &self.purchases, &mut self.outcomes, expected, KEYS_AUDITED).await;

        let mut findings = audit.findings;
        findings.extend(audit.not_asked);
        let mut told = Vec::new();
        for (visitor, outcomes) in self.visitors.into_iter().zip(&self.outcomes) {
            if let Some(Err(why)) = &visitor.payment {
                findings.push(format!("{} did not learn how the payment ended: {why}", visitor.account_id));
            }
            let standing = visitor.payment.map_or(Standing::Held, |result| result.unwrap_or(Standing::Unknown));
            let order = outcomes.iter().find_map(|outcome| match outcome {
                Outcome::Acknowledged(digest) => Some((*digest, standing)),
                Outcome::Refused | Outcome::Unknown => None,
            });
            let has_answer = !outcomes.contains(&Outcome::Unknown);
            told.push(Told { account_id: visitor.account_id, has_answer, order });
        }

        let mut nodes = Vec::new();
        let reads = audit.nodes.into_iter().map(|counts| comparison::read(creator, &self.purchases.drop_id, counts));
        for read in join_all(reads).await {
            match read {
                Ok(node) => nodes.push(node),
                Err(why) => findings.push(why),
            }
        }
        comparison::compare(&told, self.most_promised, &nodes, findings)
    }

    /// The longest time in which clicks were waiting and none was answered.
    pub fn longest_pause(&self) -> Duration {
        self.longest_pause
    }
}

/// For each node a client that begins there, and outlasts an election on a busy machine.
fn client_for_each(nodes: &[Endpoint]) -> Vec<Client> {
    let policy = Policy { attempts: 60, patience: Duration::from_secs(30), ..Policy::default() };
    let beginning_at = |first: usize| {
        let mut endpoints = nodes.to_vec();
        endpoints.rotate_left(first);
        Client::with_timeout(Endpoints::new(endpoints), REQUEST_TIMEOUT).with_policy(policy.clone())
    };
    (0..nodes.len()).map(beginning_at).collect()
}
