//! A star's race, her emails and her winners' payments run at once, and the leader is killed. Meanwhile potters open
//! drops and sell a mug each. Apart from the failover, they should hardly notice. Fans and buyers order through the API.

mod potter;

use std::ops::Range;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use futures_util::future::try_join_all;
use futures_util::{StreamExt, TryStreamExt, stream};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::gateway::webhooks::DeliveryBehavior;
use livedrop_harness::gateway::{self, Gateway};
use livedrop_harness::relay::Relay;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::bulk_accounts::{self, ImportedAccount, Known};
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::workload::throughput::in_own_thread;
use serde_json::json;

use self::potter::{Potter, STEPS, Visit};
use super::many_followers::wait_quiescent;
use super::{Report, mail, payment_rush, payments, push};

/// From scheduling a drop to its opening.
const LEAD: Duration = Duration::from_secs(3);
/// All fans click within this time. The leader is killed in the middle of it.
const RACE: Duration = Duration::from_secs(4);
const CLICKS_AT_ONCE: usize = 1_000;
const SIGN_INS_AT_ONCE: usize = 16;
/// How many seconds after the star each potter opens.
const POTTERS_AFTER: [u64; 7] = [0, 1, 3, 5, 8, 12, 18];
/// The relay's rate lets the star's emails take this many seconds, so that they outlast the potters.
const MAIL_SECONDS: usize = 100;
const PAYMENT_TIMEOUT: Duration = Duration::from_secs(600);
const DELAY_TARGET: Duration = Duration::from_secs(2);

#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub followers: usize,
    /// The followers who click.
    pub fans: usize,
    pub units: usize,
}

pub fn options(options: Options, gateway: &Gateway, relay: &Relay, folder: &Path, size: Parameters) -> Result<Options> {
    let options = mail::options(payment_rush::options(options, gateway, folder)?, relay);
    Ok(options.set("mail", "per_second", (size.followers / MAIL_SECONDS).clamp(10, 10_000)))
}

/// Needs a cluster with these [`options`].
pub async fn run(
    cluster: &mut Cluster,
    gateway: &Gateway,
    relay: &Relay,
    seed: &mut SeededRng,
    size: Parameters,
) -> Result<Report> {
    let Parameters { followers, fans, units } = size;
    ensure!(units <= fans && fans <= followers, "each unit needs a fan, and each fan is a follower");
    let mut report = Report::new(&format!(
        "potters beside a star with {followers} followers, of whom {fans} race for {units} units"
    ));

    mail::wait_first_mail(cluster, relay).await?;
    let people = bulk_accounts::generate(seed, followers + potter::FOLLOWERS * (1 + POTTERS_AFTER.len()));
    bulk_accounts::import_accounts(cluster, &people, Known::PasswordAndVerified).await?;
    let (of_star, of_potters) = people.split_at(followers);
    let star = open_shop(cluster, 0, of_star, fans).await?;
    let poster = star.api.create_product(cluster.url(1), &star.creator).await?;
    let mut potters = Vec::new();
    for (number, followers) in (1..).zip(of_potters.chunks(potter::FOLLOWERS)) {
        potters.push(Potter { shop: open_shop(cluster, number, followers, 1).await?, followers, relay });
    }
    gateway::send_webhooks_with(gateway, &star.urls, &[DeliveryBehavior::Normal], seed);
    wait_quiescent(cluster).await?;

    let first = potters.remove(0);
    let quiet = first.visit(push::schedule_drop(&first.shop, LEAD).await?).await?;

    let mut visits = Vec::new();
    for (potter, seconds) in potters.iter().zip(POTTERS_AFTER) {
        visits.push(potter.visit(push::schedule_drop(&potter.shop, LEAD + Duration::from_secs(seconds)).await?));
    }
    let (drop_id, opens_at) = push::schedule_units(&star, LEAD, units).await?;
    // Emails about a drop pause while it is sold out, so the star also has one that lasts.
    let lasting = async {
        delay_until(opens_at).await;
        star.open_drop_with(json!({ "product_id": poster, "stock": 1_000 })).await
    };
    let raced_drop = drop_id.clone();
    let racing = in_own_thread(&star, async move |star, _| race(&star, &raced_drop, opens_at).await);
    let (_, winners, failover, visits) =
        tokio::try_join!(lasting, racing, kill_leader(cluster, opens_at + RACE / 2), try_join_all(visits))?;

    ensure!(winners.len() == units, "{} fans have won one of {units} units", winners.len());
    report.add_line(format!("a new leader was known after {:.1?}", failover.end - failover.start));
    report.add_line(format!(
        "when the last potter was done, {} emails were sent and {} cards charged",
        relay.message_count(),
        gateway.charges().len()
    ));
    let was_mailing = (gateway.charges().len() + followers / 20..followers).contains(&relay.message_count());
    report.check_target(was_mailing, "the star's emails were not under way beside the potters".to_owned());
    compare(&quiet, &visits, &failover, &mut report);

    let mut orders: Vec<_> = visits.into_iter().chain([quiet]).map(|visit| visit.order).collect();
    for (fan, order) in winners {
        orders.push(star.wait_settled(&order, fan, PAYMENT_TIMEOUT).await?);
    }
    ensure!(orders.iter().all(|order| order.status == "confirmed"), "not every order is paid");
    for id in cluster.ids() {
        if !cluster.is_running(id) {
            cluster.start(id)?;
        }
    }
    cluster.wait_ready(STATE_TIMEOUT).await?;
    payments::check(cluster, gateway, &star, &[drop_id.as_str()], &orders, &mut report).await?;
    Ok(report)
}

/// A new creator with these followers, the first of whom are signed in as her buyers.
async fn open_shop(cluster: &Cluster, number: u64, followers: &[ImportedAccount], buyers: usize) -> Result<Shop> {
    let mut shop = Shop::open(cluster, number, 0).await?;
    bulk_accounts::import_follows(cluster, &shop.creator.id, followers.iter().map(|person| person.id.as_str())).await?;

    let sign_ins = stream::iter(&followers[..buyers]).map(|person| cluster.api().sign_in(cluster.url(1), &person.name));
    shop.buyers = Arc::new(sign_ins.buffered(SIGN_INS_AT_ONCE).try_collect().await?);
    Ok(shop)
}

/// Returns the winners with their orders, whose payments have begun.
async fn race(star: &Shop, drop_id: &str, opens_at: Instant) -> Result<Vec<(usize, String)>> {
    let fans = star.buyers.len();
    let click = async |fan: usize| {
        delay_until(opens_at + RACE.mul_f64(fan as f64 / fans as f64)).await;
        // Requests go to the first node that answers.
        let mut shop = star.clone();
        Arc::make_mut(&mut shop.urls).rotate_left(fan % star.urls.len());

        let order = shop.order(drop_id, fan, "click", Some("pm_card_visa")).await?;
        anyhow::Ok(order.map(|order| (fan, order)))
    };
    let clicks: Vec<_> = stream::iter(0..fans).map(click).buffer_unordered(CLICKS_AT_ONCE).try_collect().await?;
    Ok(clicks.into_iter().flatten().collect())
}

/// Returns the time without a leader.
async fn kill_leader(cluster: &mut Cluster, at: Instant) -> Result<Range<Instant>> {
    delay_until(at).await;
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let killed_at = Instant::now();
    cluster.kill(leader)?;
    cluster.wait_leader(STATE_TIMEOUT).await?;
    Ok(killed_at..Instant::now())
}

async fn delay_until(at: Instant) {
    wait::delay(at.saturating_duration_since(Instant::now())).await;
}

fn compare(quiet: &Visit, visits: &[Visit], failover: &Range<Instant>, report: &mut Report) {
    let without_failover = |step: &Range<Instant>| {
        let overlap = step.end.min(failover.end).saturating_duration_since(step.start.max(failover.start));
        (step.end - step.start).saturating_sub(overlap)
    };

    report.add_line(format!("without the failover, for potters who open {POTTERS_AFTER:?} seconds after the star:"));
    for (index, name) in STEPS.into_iter().enumerate() {
        let alone = without_failover(&quiet.steps[index]);
        let beside: Vec<_> = visits.iter().map(|visit| without_failover(&visit.steps[index])).collect();
        report.add_line(format!("  {name}: {beside:.1?}, and {alone:.1?} on the quiet cluster"));

        let is_met = beside.iter().all(|took| *took <= alone + DELAY_TARGET);
        report.check_target(is_met, format!("a potter's {name} took over {DELAY_TARGET:?} longer"));
    }
}
