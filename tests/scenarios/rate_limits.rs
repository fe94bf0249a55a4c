//! Limits are cluster-wide: login throttling and rate limits apply across nodes, clients that share an address do not
//! block each other, and sign-ins do not delay purchases.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use livedrop_harness::api::{Account, Api, PASSWORD};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use tokio::task::JoinSet;

use super::Report;

const WRONG_PASSWORDS: usize = 100;
/// The first wrong password that must be throttled, at the latest.
const THROTTLED_BY: usize = 10;
/// The tested limits: large enough for a tolerance of ten per cent.
const ACCOUNT_LIMIT: Limit = Limit { burst: 1_000, per_minute: 6_000 };
const ADDRESS_LIMIT: Limit = Limit { burst: 2_000, per_minute: 12_000 };
/// How long nodes must be connected before the test. After a change of peers a node grants less until its buckets would
/// be full, ten seconds here, because it does not know the earlier usage.
const SETTLING_TIME: Duration = Duration::from_secs(12);
/// The same before wrong passwords, for which the nodes only have to know each other.
const MEETING_TIME: Duration = Duration::from_secs(6);
/// An owner that was slow to count a wrong password is not asked for a second, which no metric shows. Meanwhile the other
/// nodes grant their own shares.
const RECOVERY_TIME: Duration = Duration::from_secs(2);
/// The load relative to the limit, and the number of concurrent clients.
const OVERLOAD_FACTOR: u64 = 10;
const CONCURRENCY: usize = 30;
/// The allowed deviation from the limit.
const ADMITTED_MAX: f64 = 1.1;
/// While the owner of a bucket does not respond in time, as on a busy machine, the other two nodes grant a third each.
const ADMITTED_WITHOUT_OWNER_MAX: f64 = ADMITTED_MAX + 2.0 / 3.0;
const ADMITTED_MIN: f64 = 0.9;
/// The request interval of a client that exceeds its limit threefold, together with others of its account.
const OVERLOAD_INTERVAL: Duration = Duration::from_millis(100);
/// The lockout after wrong passwords takes a minute at most.
const LOCKOUT_TIMEOUT: Duration = Duration::from_secs(90);

/// A rate limit.
struct Limit {
    burst: u64,
    per_minute: u64,
}

/// Limits that can be exceeded tenfold quickly, and a trusted proxy.
pub fn options(options: Options) -> Options {
    options
        .set("limits", "enabled", true)
        .set("limits", "account_burst", ACCOUNT_LIMIT.burst)
        .set("limits", "account_per_minute", ACCOUNT_LIMIT.per_minute)
        .set("limits", "address_burst", ADDRESS_LIMIT.burst)
        .set("limits", "address_per_minute", ADDRESS_LIMIT.per_minute)
        .set("http", "trusted_proxies", "[\"127.0.0.1\"]")
}

/// Needs a cluster with these [`options`].
pub async fn run(cluster: &mut Cluster, seed: &SeededRng) -> Result<Report> {
    let mut report = Report::new("guesses, limits and neighbours at three nodes");
    let shop = Shop::open(cluster, seed.seed(), 5).await?;
    let began = Instant::now();
    wait_connected(began, MEETING_TIME).await?;
    check_login_throttle(&shop, &mut report).await?;
    wait_connected(Instant::now(), RECOVERY_TIME).await?;
    wait_connected(began, SETTLING_TIME).await?;
    count_admitted(cluster, &shop, "an account", ACCOUNT_LIMIT, Some(&shop.buyers[1]), &mut report).await?;
    count_admitted(cluster, &shop, "an address", ADDRESS_LIMIT, None, &mut report).await?;
    check_shared_address(&shop, &mut report).await?;
    Ok(report)
}

async fn wait_connected(since: Instant, time: Duration) -> Result<()> {
    wait::until("the nodes to have been connected for a while", STATE_TIMEOUT, async || {
        ensure!(since.elapsed() >= time, "{:.0} s", since.elapsed().as_secs_f32());
        Ok(())
    })
    .await
}

fn address(last: u8) -> IpAddr {
    // Reserved for documentation (RFC 5737).
    IpAddr::V4(Ipv4Addr::new(203, 0, 113, last))
}

/// Sends a hundred wrong passwords to alternating nodes, sequentially and then concurrently.
async fn check_login_throttle(shop: &Shop, report: &mut Report) -> Result<()> {
    let guess = async |api: &Api, number: usize, name: &str| -> Result<u16> {
        let node = &shop.urls[number % shop.urls.len()];
        Ok(api.try_sign_in(node, name, &format!("wrong-{number}-lantern-93")).await?.status)
    };
    let (api, name) = (shop.api.with_forwarded_for(address(1)), &shop.buyers[0].name);
    let mut answers = Vec::new();
    for number in 0..WRONG_PASSWORDS {
        answers.push(guess(&api, number, name).await?);
    }
    let refused = answers.iter().position(|status| *status == 429).map_or(WRONG_PASSWORDS, |place| place + 1);
    let checked = answers.iter().filter(|status| **status == 401).count();
    report
        .add_line(format!("{WRONG_PASSWORDS} wrong passwords: 429 from attempt {refused} on, {checked} were checked"));
    ensure!(refused <= THROTTLED_BY, "the first 429 came at attempt {refused}");
    ensure!(
        answers.iter().all(|status| [401, 429].contains(status)),
        "the responses to wrong passwords are {answers:?}"
    );
    ensure!(checked <= THROTTLED_BY, "{checked} wrong passwords were checked");

    let began = Instant::now();
    let waited = wait::until("the right password to be taken", LOCKOUT_TIMEOUT, async || {
        let answer = api.try_sign_in(&shop.urls[1], name, PASSWORD).await?;
        answer.expect_status(201, "signing in with the right password")
    });
    waited.await?;
    report.add_line(format!("the right password was taken after {:.1} s", began.elapsed().as_secs_f32()));

    let (api, name) = (shop.api.with_forwarded_for(address(2)), shop.buyers[2].name.clone());
    let mut at_once = JoinSet::new();
    for number in 0..WRONG_PASSWORDS {
        let (api, name, node) = (api.clone(), name.clone(), shop.urls[number % shop.urls.len()].clone());
        at_once.spawn(async move { api.try_sign_in(&node, &name, &format!("wrong-{number}")).await });
    }
    let mut checked = 0;
    while let Some(answer) = at_once.join_next().await {
        checked += usize::from(answer??.status == 401);
    }
    report.add_line(format!("{WRONG_PASSWORDS} wrong passwords at once: {checked} were checked"));
    ensure!(checked <= THROTTLED_BY, "{checked} concurrent wrong passwords were checked");
    // Wrong passwords for one account do not block others at the same address.
    shop.api.with_forwarded_for(address(3)).sign_in(&shop.urls[2], &shop.buyers[3].name).await?;
    Ok(())
}

/// Sends ten times the limit through all nodes, and counts the admitted requests.
async fn count_admitted(
    cluster: &Cluster,
    shop: &Shop,
    whose: &str,
    Limit { burst, per_minute }: Limit,
    who: Option<&Account>,
    report: &mut Report,
) -> Result<()> {
    let path = if who.is_some() { "/v1/me".to_owned() } else { format!("/v1/products/{}", shop.product()) };
    let each = usize::try_from(OVERLOAD_FACTOR * burst)? / CONCURRENCY;
    let timeouts_before = owner_timeouts(cluster).await?;
    let (began, mut senders) = (Instant::now(), JoinSet::new());
    for sender in 0..CONCURRENCY {
        // An account has many addresses.
        let place = if who.is_some() { u8::try_from(sender)? } else { 0 };
        let api = shop.api.with_forwarded_for(address(100 + place));
        let (url, who) = (format!("{}{path}", shop.urls[sender % shop.urls.len()]), who.cloned());
        senders.spawn(async move {
            let (mut let_through, mut refused) = (0_u64, 0_u64);
            for _ in 0..each {
                match api.get(&url, who.as_ref()).await?.status {
                    200 => let_through += 1,
                    429 => refused += 1,
                    other => anyhow::bail!("{url} was answered {other}"),
                }
            }
            Ok((let_through, refused))
        });
    }
    let (mut let_through, mut refused) = (0, 0);
    while let Some(sent) = senders.join_next().await {
        let (more_through, more_refused) = sent??;
        let_through += more_through;
        refused += more_refused;
    }
    let seconds = began.elapsed().as_secs_f64();
    // Tokens that are refilled meanwhile count as part of the limit.
    let allowed = burst as f64 + per_minute as f64 / 60.0 * seconds;
    let (sent, times) = (let_through + refused, let_through as f64 / allowed);
    report.add_line(format!(
        "{whose}: of {sent} in {seconds:.1} s {let_through} were admitted, {times:.3} of {allowed:.0} allowed"
    ));
    let timeouts = owner_timeouts(cluster).await? - timeouts_before;
    let most = if timeouts > 0.0 { ADMITTED_WITHOUT_OWNER_MAX } else { ADMITTED_MAX };
    ensure!(
        (ADMITTED_MIN..=most).contains(&times),
        "{whose}: {let_through} were admitted, but {allowed:.0} are allowed; the owner timed out {timeouts} times"
    );
    Ok(())
}

/// How often the owner of a bucket has not responded to another node in time.
async fn owner_timeouts(cluster: &Cluster) -> Result<f64> {
    let mut sum = 0.0;
    for id in cluster.ids() {
        sum += cluster.metric(id, "livedrop_limits_unanswered_total").await?;
    }
    Ok(sum)
}

/// Two buyers at one address can buy while a third one there exceeds its limit.
async fn check_shared_address(shop: &Shop, report: &mut Report) -> Result<()> {
    let (drop_id, api) = (shop.open_drop(10, 0).await?, shop.api.with_forwarded_for(address(200)));
    let refused = Arc::new(AtomicU64::new(0));
    let mut hammering = JoinSet::new();
    for sender in 0..CONCURRENCY {
        let (api, shop, refused) = (api.clone(), shop.clone(), refused.clone());
        hammering.spawn(async move {
            let url = format!("{}/v1/me", shop.urls[sender % shop.urls.len()]);
            loop {
                // The other responses do not matter.
                if let Ok(answer) = api.get(&url, Some(&shop.buyers[1])).await
                    && answer.status == 429
                    && answer.retry_after
                {
                    refused.fetch_add(1, Ordering::Relaxed);
                }
                wait::delay(OVERLOAD_INTERVAL).await;
            }
        });
    }
    let seen = async |at_least: u64| {
        let over = wait::until("another client to exceed the limit", STATE_TIMEOUT, async || {
            let refused = refused.load(Ordering::Relaxed);
            ensure!(refused >= at_least, "it was rejected {refused} times");
            Ok(refused)
        });
        over.await
    };
    let before = seen(1).await?;
    for buyer in [3, 4] {
        let outcome = api.buy(&shop.urls[buyer % 3], &shop.buyers[buyer], &format!("door-{buyer}"), &drop_id, 1).await;
        ensure!(outcome.is_ok(), "buyer {buyer} at a shared address: {outcome:?}");
    }
    let refused = seen(before + 1).await?;
    report
        .add_line(format!("two buyers at a shared address bought, while a third client was rejected {refused} times"));
    Ok(())
}
