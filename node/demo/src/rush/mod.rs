//! `livedropd demo rush`: a star's drop in a running demo, with a crowd, a learner and a leader that is killed.
//!
//! The visitors and the audit are those of `livedropctl bench purchase`. The nodes know nothing of a rush: it sends them
//! ordinary requests, and kills the leader by the process id in the demo's directory.

mod cluster;
mod encore;
mod host;
mod learner;
mod report;

use std::path::PathBuf;
use std::pin::Pin;
use std::time::Duration;

use anyhow::{Context, anyhow, bail, ensure};
use livedrop_client::ctl::crowd::{Crowd, Guests, Race};
use livedrop_client::{Client, Endpoint, Endpoints};
use tokio::runtime::Builder;
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until};

use super::output::print_line;
use super::plan::Plan;
use super::seed::Account;
use super::{DIRECTORY, ShutdownSignals};
use cluster::Cluster;
use encore::{Encore, Star};
pub(super) use host::{admit, is_running, obstacle};
use learner::Learner;

/// As many as a development build serves on two CPUs.
const VISITORS_MAX: usize = 2_000;
const VISITORS_MIN: usize = 50;
/// A slower machine gets only the visitors that it signs in within this time.
const SIGN_IN_TIME: Duration = Duration::from_secs(12);
/// The domain of the visitors' email addresses, which the demo exempts from the limit on one source's share.
const DOMAIN: &str = "demo.example";
const UNITS_PER_100_VISITORS: usize = 40;
/// One card in so many is declined.
const DECLINE_ONE_IN: usize = 20;
/// How many visitors try again for each unit that has come back.
const RETRIES_PER_UNIT: usize = 3;

const COUNTDOWN: Duration = Duration::from_secs(10);
const ARRIVAL_TIME: Duration = Duration::from_secs(8);
const RACE_TIME: Duration = Duration::from_secs(18);
const PAYMENT_TIME: Duration = Duration::from_secs(12);
/// For the race for returned units, and again for their payments.
const SECOND_ROUND_TIME: Duration = Duration::from_secs(2);

/// The options of `livedropd demo rush`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// The directory of the running demo
    #[arg(long, value_name = "DIR", default_value = DIRECTORY)]
    pub dir: PathBuf,
}

/// Runs one rush.
///
/// Errors: the audit has failed, the demo cannot host a rush, or the rush was interrupted. The learner has left before
/// this returns, or the error says that it could not.
pub fn run(options: &Options) -> anyhow::Result<()> {
    let running: Pin<Box<dyn Future<Output = _>>> = Box::pin(run_with_learner(options));
    Builder::new_current_thread().enable_all().build()?.block_on(running)
}

async fn run_with_learner(options: &Options) -> anyhow::Result<()> {
    let began = Instant::now();
    let (plan, _lock) = host::enter(&options.dir)?;
    let cluster = Cluster::find(&plan).await?;
    let star = Star::sign_in(&cluster.endpoints()?).await?;

    let operator = Account::operator();
    print_line(format_args!(
        "watch: {}/ops, signed in as {} with the password {}",
        plan.http_address(cluster.spared),
        operator.email,
        operator.password
    ));

    let mut rush = Rush { plan: &plan, cluster: &cluster, star: &star, signals: ShutdownSignals::listen()? };
    let mut learner = Learner::start(&plan).await?;
    let result = rush.perform(&mut learner).await;

    let id = learner.id;
    let left = learner.leave().await;
    match &left {
        Ok(()) => print_line(format_args!("learner: node {id} has left")),
        Err(error) if result.is_err() => eprintln!("livedropd: {error:#}"),
        Err(_) => {}
    }
    result.and(left)?;

    print_line(format_args!("done: the rush took {} s", began.elapsed().as_secs()));
    Ok(())
}

struct Rush<'a> {
    plan: &'a Plan,
    cluster: &'a Cluster<'a>,
    star: &'a Star,
    signals: ShutdownSignals,
}

impl Rush<'_> {
    /// Everything for which the learner is there. The steps that create something are never interrupted, so that it can
    /// always be undone.
    async fn perform(&mut self, learner: &mut Learner<'_>) -> anyhow::Result<()> {
        let cluster = self.cluster;
        let guests = self.unless_stopped(prepare(cluster, learner)).await?;

        let mut nodes = cluster.endpoints()?;
        nodes.push(learner.http.parse()?);
        let units = guests.count() * UNITS_PER_100_VISITORS / 100;
        let encore = self.star.schedule(units, COUNTDOWN).await?;
        print_line(format_args!(
            "countdown: {} has {units} units and opens in {} s, at {}/drops/{}",
            encore::TITLE,
            COUNTDOWN.as_secs(),
            self.plan.http_address(cluster.spared),
            encore.id
        ));

        let auditor = self.star.client_at(&nodes);
        let audited = self.unless_stopped(async {
            let crowd = sell(cluster, &encore, guests, &nodes).await?;
            let longest_pause = crowd.longest_pause();
            cluster.wait_for_voters().await?;

            print_line(format_args!("audit: comparing every answer with the orders on {} nodes", nodes.len()));
            Ok((crowd.audit(&auditor).await, longest_pause))
        });
        match audited.await {
            Ok((comparison, longest_pause)) => report::print(&comparison, longest_pause),
            Err(error) => {
                self.cancel(&encore).await;
                Err(error)
            }
        }
    }

    /// Cancels a drop whose sale was not completed, which releases its holds and refunds its payments.
    async fn cancel(&self, encore: &Encore) {
        if !host::is_ready(&self.plan.directory) {
            return;
        }
        match self.star.cancel(encore).await {
            Ok(()) => print_line(format_args!("cancelled: {} is cancelled, with its orders", encore::TITLE)),
            Err(error) => eprintln!("livedropd: {error:#}"),
        }
    }

    /// Runs a step until it ends, a signal comes, or the demo stops.
    async fn unless_stopped<T>(&mut self, step: impl Future<Output = anyhow::Result<T>>) -> anyhow::Result<T> {
        tokio::select! {
            biased;
            () = self.signals.recv() => Err(anyhow!("the rush was interrupted")),
            () = host::stopped(&self.plan.directory) => Err(anyhow!("the demo was stopped during the rush")),
            result = step => result,
        }
    }
}

/// Signs the visitors in, waits for the learner, and moves the lead away from the node that people watch.
async fn prepare(cluster: &Cluster<'_>, learner: &mut Learner<'_>) -> anyhow::Result<Guests> {
    learner.wait_until_ready().await?;
    print_line(format_args!("learner: node {} has joined for the crowd, which is signing in", learner.id));

    let guests = Guests::sign_in(&cluster.endpoints()?, DOMAIN, VISITORS_MAX, SIGN_IN_TIME).await?;
    let count = guests.count();
    ensure!(count >= VISITORS_MIN, "only {count} visitors could sign in; try again when the machine is less busy");
    print_line(format_args!("visitors: {count} have signed in, and arrive on the drop's page"));

    cluster.leader_to_kill().await?;
    Ok(guests)
}

/// The sale, during which all visitors have the drop's page open.
async fn sell(cluster: &Cluster<'_>, encore: &Encore, guests: Guests, nodes: &[Endpoint]) -> anyhow::Result<Crowd> {
    let visitors = guests.count();
    let mut crowd = Crowd::new(guests, nodes, &encore.id).await?;
    let pages = crowd.watch_page(ARRIVAL_TIME);

    let sale = async {
        sleep_until(encore.opens_at).await;
        print_line(format_args!("open: {visitors} visitors race for {} units", encore.units));
        race_and_kill(cluster, encore, &mut crowd, visitors).await?;
        pay(&mut crowd, encore.units).await;
        anyhow::Ok(())
    };
    tokio::select! {
        never = pages => match never {},
        sold = sale => sold?,
    }
    Ok(crowd)
}

/// Kills the leader when a third of the units is held. It stays down until the race is over.
async fn race_and_kill(
    cluster: &Cluster<'_>,
    encore: &Encore,
    crowd: &mut Crowd,
    visitors: usize,
) -> anyhow::Result<()> {
    let units = encore.units;
    let (holds, mut held) = watch::channel(0);

    let racing = async move {
        let race = Race { visitors, start: encore.opens_at, duration: RACE_TIME };
        anyhow::Ok(crowd.race(race, move |count| _ = holds.send_replace(count)).await)
    };
    let killing = async {
        if held.wait_for(|count| *count >= units / 3).await.is_err() {
            bail!("the visitors got only {} of {units} units; was the drop paused or changed?", *held.borrow());
        }
        let killed = cluster.kill_leader().await.context("the leader cannot be killed")?;
        print_line(format_args!("kill: node {}, the leader, is killed with {} units held", killed.id, *held.borrow()));

        let successor = cluster.wait_for_successor(&killed).await?;
        print_line(format_args!("election: node {successor} leads, and the sale goes on"));
        Ok(killed)
    };
    let (result, killed) = tokio::try_join!(racing, killing)?;

    print_line(format_args!("race: {} visitors hold a unit, and {} were refused", result.held, result.refused));
    print_line(format_args!("restart: the demo starts node {} again", killed.id));
    Ok(())
}

/// The winners pay, and the units of those who are declined go to others.
async fn pay(crowd: &mut Crowd, units: usize) {
    let first = crowd.pay(PAYMENT_TIME, units / DECLINE_ONE_IN).await;
    print_line(format_args!("payments: {} have paid, and {} were declined", first.paid, first.declined));

    let visitors = first.declined * RETRIES_PER_UNIT;
    let again = crowd.race(Race { visitors, start: Instant::now(), duration: SECOND_ROUND_TIME }, |_| {}).await;
    let second = crowd.pay(SECOND_ROUND_TIME, 0).await;
    print_line(format_args!("second chance: {} others got a unit, and {} of them have paid", again.held, second.paid));
}

/// Removes the learner of a rush that could not do so, because the demo was stopped or the machine went down.
pub(super) async fn remove_leftover_learner(plan: &Plan) {
    let Ok(Some(_lock)) = host::lock(&plan.directory) else { return };
    if let Err(error) = learner::remove_leftover(plan).await {
        print_line(format_args!("{error:#}"));
    }
}

/// A client that is patient enough for a sign-in, since passwords are hashed at a low priority.
fn client_of(nodes: &[Endpoint]) -> Client {
    Client::with_timeout(Endpoints::new(nodes.to_vec()), Duration::from_secs(60))
}
