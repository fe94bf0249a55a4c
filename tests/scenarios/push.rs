//! A drop opens, and the devices of all followers hear of it, each once, although the leader dies meanwhile. Then
//! purchases of another drop just before such openings, and during them, beside a leader with processors of its own: how
//! long buyers wait, and how many purchases there are when nothing but the nodes limits them. A device that is gone is
//! asked once.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::external;
use livedrop_harness::gateway::since_epoch;
use livedrop_harness::push_service::{self, PushRequest, PushService};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::background_purchases::{PAUSE, buy_beside};
use livedrop_harness::workload::bulk_accounts::{self, Known};
use livedrop_harness::workload::devices;
use livedrop_harness::workload::response_times::{buy_during, p99};
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::workload::throughput::{PairedRounds, buy};
use serde_json::{Value, json};

use super::Report;
use super::many_followers::wait_quiescent;

const BUYERS: usize = 16;
/// Purchases a second of which the response times are measured.
const RATE: u32 = 200;
/// How long all devices may take, whatever the goal is.
const NOTIFY_TIMEOUT: Duration = Duration::from_secs(300);
/// The maximum slowdown of purchases by an opening, when nothing but the nodes limits them.
const SLOWDOWN_MAX: f64 = 1.2;
/// The maximum 99th percentile of purchases during an opening, at a constant rate.
const P99_MAX: Duration = Duration::from_millis(100);
/// The maximum time from the opening to the last device.
const DELIVERY_MAX: Duration = Duration::from_secs(10);

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    /// Each of a follower of its own.
    pub devices: usize,
    /// From scheduling a drop to its opening. The nodes prepare for it.
    pub lead: Duration,
    /// Of each measurement, at least one: purchases before an opening, and during it.
    pub rounds: usize,
    /// Less than `lead`.
    pub round: Duration,
}

/// A cluster that calls services on this machine.
pub fn options(options: Options) -> Options {
    options.set("webhooks", "allow_private", true)
}

/// Checks the messages, and that purchases succeed meanwhile. Needs a cluster with these [`options`], and a new service.
pub async fn check(
    cluster: &mut Cluster,
    service: &PushService,
    seed: &mut SeededRng,
    devices: usize,
    lead: Duration,
) -> Result<()> {
    let mut report = Report::new(&format!("{devices} devices hear of a drop, the leader killed meanwhile"));
    let (shop, other_drop) = notify_during_failover(cluster, service, seed, devices, lead, &mut report).await?;
    for opening in ["second", "third"] {
        let (drop_id, _) = schedule_drop(&shop, lead).await?;
        buy_beside(wait_notified(&shop, &drop_id, "push"), &shop, &other_drop, opening, PAUSE).await?;
        end_drop(&shop, &drop_id).await?;
        let asked = service.gone_requests();
        ensure!(asked == 1, "after the {opening} opening, a device that was gone has got {asked} messages");
    }
    Ok(())
}

/// Needs a cluster with these [`options`], and a new service.
pub async fn measure(
    cluster: &mut Cluster,
    service: &PushService,
    seed: &mut SeededRng,
    size: Parameters,
) -> Result<Report> {
    let mut report = Report::new(&format!("{} devices hear of a drop, the leader killed meanwhile", size.devices));
    let (mut shop, other_drop) =
        notify_during_failover(cluster, service, seed, size.devices, size.lead, &mut report).await?;
    // The leader leaves alerts to the other nodes. What those and the push service do must not slow it down by being on
    // the same machine.
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let is_separate = cluster.separate_leader(leader, push_service::THREAD_NAME)?;
    report.add_line(match is_separate {
        true => "from here on the leader has processors of its own",
        false => "the leader shares the only processor",
    });
    buy_during_openings(service, &mut shop, &other_drop, size, &mut report).await?;
    let asked = service.gone_requests();
    ensure!(asked == 1, "a device that was gone got {asked} messages in {} openings", 2 * size.rounds);
    report.add_line("a device that was gone got one further message");
    Ok(report)
}

/// Checks that each of `count` devices hears of an opening once. Afterwards one of them is gone. Returns the shop, and
/// another drop to buy from.
async fn notify_during_failover(
    cluster: &mut Cluster,
    service: &PushService,
    seed: &mut SeededRng,
    count: usize,
    lead: Duration,
    report: &mut Report,
) -> Result<(Shop, String)> {
    let mut shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    // Long before the creator has followers, who would hear of this one too.
    let other_drop = shop.open_drop(100_000_000, 0).await?;
    let began = Instant::now();
    let people = bulk_accounts::generate(seed, count);
    bulk_accounts::import_accounts(cluster, &people, Known::Password).await?;
    bulk_accounts::import_follows(cluster, &shop.creator.id, people.iter().map(|person| person.id.as_str())).await?;
    wait_quiescent(cluster).await?;
    let devices = devices::subscribe(&shop, service, &people).await?;
    report.add_line(format!("subscribed in {:.0} s", began.elapsed().as_secs_f32()));

    shop.sign_in_again().await?;
    let (drop_id, opens_at) = schedule_drop(&shop, lead).await?;
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    wait_heard(service, count.div_ceil(5), lead + NOTIFY_TIMEOUT).await?;
    cluster.kill(leader)?;
    let heard_before = service.count();
    wait_heard(service, count, NOTIFY_TIMEOUT).await?;
    cluster.start(leader)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;
    let notified = wait_notified(&shop, &drop_id, "push").await?;
    ensure!(notified == count as u64, "the shop counts {notified} of {count} devices");
    let waited = check_requests(&service.requests(), count, opens_at)?;
    ensure!(service.rejected().is_empty(), "malformed: {:?}", service.rejected().first());
    report.add_line(format!("each device heard once; {heard_before} had when the leader was killed"));
    report.add_percentiles("from the opening to the device", &waited);
    check_contents(service, &drop_id, count, report).await?;
    let slowest = waited.iter().max().copied().unwrap_or_default();
    report.check_target(
        slowest <= DELIVERY_MAX,
        format!("the last device heard after {slowest:?}; the limit is {DELIVERY_MAX:?}"),
    );

    end_drop(&shop, &drop_id).await?;
    service.take_requests();
    service.gone(&devices[0]);
    Ok((shop, other_drop))
}

/// Schedules a drop. Returns its id, and when it opens.
pub(super) async fn schedule_drop(shop: &Shop, lead: Duration) -> Result<(String, Instant)> {
    schedule_units(shop, lead, 1_000).await
}

/// The same with this stock.
pub(super) async fn schedule_units(shop: &Shop, lead: Duration, units: usize) -> Result<(String, Instant)> {
    // A whole second, and not before the time is over.
    let opens = (since_epoch() + lead).as_secs() + 1;
    let starts_at = jiff::Timestamp::from_second(i64::try_from(opens)?)?.to_string();
    let new = json!({ "product_id": shop.product(), "stock": units, "starts_at": starts_at });
    let drop_id = shop.open_drop_with(new).await?;
    Ok((drop_id, Instant::now() + Duration::from_secs(opens).saturating_sub(since_epoch())))
}

/// Ends a drop, since the next one would share its announcement.
async fn end_drop(shop: &Shop, drop_id: &str) -> Result<()> {
    let url = format!("{}/v1/drops/{drop_id}/end", shop.urls[0]);
    shop.api.post(&url, Some(&shop.creator), json!({})).await?.expect_status(200, "ending a drop")?;
    Ok(())
}

/// Waits until all followers were notified of an opening by mail or push, and returns how many took it.
pub(super) async fn wait_notified(shop: &Shop, drop_id: &str, channel: &str) -> Result<u64> {
    let url = format!("{}/v1/drops/{drop_id}/alerts", shop.urls[0]);
    wait::until(&format!("all followers to be notified by {channel}"), NOTIFY_TIMEOUT, async || {
        let answer = shop.api.get(&url, Some(&shop.creator)).await?.expect_status(200, "reading alerts")?;
        let counts = answer.body["items"].as_array().context("a list has items")?;
        let counts = counts.iter().find(|counts| counts["type"] == "opening" && counts["channel"] == channel);
        let counts = counts.context("it has not begun")?;
        ensure!(counts["done"] == true, "it goes on: {counts}");
        counts["sent"].as_u64().context("they are counted")
    })
    .await
}

/// Waits until the service took this many messages.
pub(super) async fn wait_heard(service: &PushService, count: usize, deadline: Duration) -> Result<()> {
    wait::until(&format!("{count} devices to hear"), deadline, async || {
        ensure!(service.count() >= count, "{} have", service.count());
        Ok(())
    })
    .await
}

/// Fails unless each device heard once. Returns how long after the opening each did.
fn check_requests(requests: &[PushRequest], devices: usize, opens_at: Instant) -> Result<Vec<Duration>> {
    let mut times = vec![0_u32; devices];
    requests.iter().for_each(|request| times[request.device] += 1);
    let (missed, repeated) =
        (times.iter().filter(|times| **times == 0).count(), times.iter().filter(|times| **times > 1).count());
    ensure!((missed, repeated) == (0, 0), "{missed} devices heard nothing, and {repeated} more than once");
    Ok(requests.iter().map(|request| request.at.saturating_duration_since(opens_at)).collect())
}

/// Has another program open the messages, where it is installed.
async fn check_contents(service: &PushService, drop_id: &str, devices: usize, report: &mut Report) -> Result<()> {
    if let Some(why) = push_service::missing_requirement() {
        return external::skip_without_tool("the contents of the messages", &why);
    }
    let (opened, page) = (service.open_requests().await?, format!("/drops/{drop_id}"));
    ensure!(opened.len() == devices, "{} of {devices} messages were opened", opened.len());
    let is_right = |content: &Value| {
        let title = content["title"].as_str().unwrap_or_default();
        title.ends_with(" is live") && content["url"] == page && content["tag"] == drop_id
    };
    let wrong = opened.iter().find(|(_, content)| !is_right(content));
    ensure!(wrong.is_none(), "a message says something else: {wrong:?}");
    report.add_line(format!("all were opened with the keys of their devices: {}", opened[0].1));
    Ok(())
}

/// Compares purchases before openings with those while the followers are notified.
async fn buy_during_openings(
    service: &PushService,
    shop: &mut Shop,
    other_drop: &str,
    size: Parameters,
    report: &mut Report,
) -> Result<()> {
    let (mut waits, mut rates) = ((Vec::new(), Vec::new()), PairedRounds::default());
    // A warm-up that is not measured.
    buy(shop, other_drop, "warm-up", size.round).await?;
    for round in 0..size.rounds {
        let paced = async |shop: &Shop, when: &str| {
            let round_over = async {
                wait::delay(size.round).await;
                Ok(())
            };
            let ((), times) = buy_during(round_over, shop, other_drop, &format!("paced-{round}-{when}"), RATE).await?;
            Ok(times)
        };
        let (before, during) = around_opening(service, shop, size, paced).await?;
        waits.0.extend(before);
        waits.1.extend(during);
        let unpaced =
            async |shop: &Shop, when: &str| buy(shop, other_drop, &format!("unpaced-{round}-{when}"), size.round).await;
        let (before, during) = around_opening(service, shop, size, unpaced).await?;
        rates.alone.push(before);
        rates.under_load.push(during);
    }
    report.add_line(format!("{RATE} purchases a second:"));
    report.add_percentiles("before an opening", &waits.0);
    report.add_percentiles("while all devices hear of it", &waits.1);
    let (before, during, times) = rates.medians();
    report.add_line(format!(
        "{BUYERS} buyers without a pause, purchases a second: {before:.0}, and {during:.0} meanwhile: {times:.2}x"
    ));
    let slow = p99(waits.1)?;
    report.check_target(
        slow <= P99_MAX,
        format!("purchases took {slow:?} during an opening (p99); the limit is {P99_MAX:?}"),
    );
    report.check_target(times <= SLOWDOWN_MAX, format!("purchases are {times:.2} times slower during an opening"));
    Ok(())
}

/// Measures just before a drop opens, when the nodes have prepared for it, and from the opening on.
async fn around_opening<T>(
    service: &PushService,
    shop: &mut Shop,
    size: Parameters,
    measure: impl AsyncFn(&Shop, &str) -> Result<T>,
) -> Result<(T, T)> {
    shop.sign_in_again().await?;
    let (drop_id, opens_at) = schedule_drop(shop, size.lead).await?;
    tokio::time::sleep_until((opens_at - size.round).into()).await;
    let before = measure(shop, "before").await?;
    let during = measure(shop, "during").await?;
    ensure!(service.count() > 0, "there was no opening beside the purchases");
    wait_notified(shop, &drop_id, "push").await?;
    end_drop(shop, &drop_id).await?;
    service.take_requests();
    Ok((before, during))
}
