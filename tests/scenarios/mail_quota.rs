//! A creator invites far more people than the relay's daily quota allows, and the relay refuses the shop's account for
//! a while. Every sign-in code and receipt still arrives, also after the leader was killed.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::prometheus::Prometheus;
use livedrop_harness::relay::{Fault, Relay, Step, StoredMessage};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use super::{Report, mail};

const BUYERS: usize = 10;
const PEOPLE_PER_REQUEST: usize = 1_000;
/// A refused mail is tried again after a minute.
const DELIVERY_TIMEOUT: Duration = Duration::from_secs(300);
const ALERT: &str = "LivedropMailWaits";
/// The alert fires after five minutes.
const ALERT_TIMEOUT: Duration = Duration::from_secs(420);
/// Mails that are in flight when the limit of invitations is reached, under each of the two leaders.
const IN_FLIGHT_MAX: usize = 2 * 2;

type Mailbox<'a> = &'a dyn Fn() -> Result<Vec<StoredMessage>>;

fn quota(invitations: usize) -> usize {
    invitations / 5
}

/// A cluster that knows the relay's quota. There must be at least 2,000 invitations.
pub fn options(options: Options, relay: &Relay, invitations: usize) -> Options {
    mail::options(options, relay).set("mail", "per_day", quota(invitations))
}

/// Needs a cluster with these [`options`] and its own clocks. `mailbox` reads what was delivered. With `prometheus`,
/// the relay refuses until the alert fires there.
pub async fn run(
    cluster: &mut Cluster,
    relay: &Relay,
    mailbox: Mailbox<'_>,
    seed: &SeededRng,
    invitations: usize,
    prometheus: Option<&Prometheus>,
) -> Result<Report> {
    let mut report = Report::new(&format!("{invitations} invitations, and a quota of {}", quota(invitations)));
    relay.set_quota(quota(invitations));
    mail::wait_first_mail(cluster, relay).await?;
    let shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let drop_id = shop.open_drop(100, 0).await?;
    confirm_creator(&shop, relay).await?;

    relay.plan(|plan| {
        plan.always(Step::Text, Fault::Reply("554 Message rejected: Sending is paused for this account."))
    });
    let refused_at = Instant::now();
    invite(&shop, invitations).await?;
    let mut orders = buy(&shop, &drop_id, "refused").await?;
    for buyer in shop.buyers.iter() {
        let email = json!({ "email": format!("{}@example.com", buyer.name) });
        let url = format!("{}/v1/sign_in_codes", shop.urls[0]);
        shop.api.post(&url, None, email).await?.expect_status(202, "asking for a code")?;
    }
    wait_relay_up(cluster, false).await?;
    report.add_line("while the relay refused the account, the metric of the alert said that it was down");
    if let Some(prometheus) = prometheus {
        wait_alert(prometheus, true).await?;
        report.add_line(format!("{ALERT} fired in Prometheus after {} s of refusal", refused_at.elapsed().as_secs()));
    }

    relay.plan(|plan| plan.clear());
    // The refused mails are due again, and the codes are still valid.
    for id in cluster.running() {
        cluster.move_clock(id, 61)?;
    }
    wait_delivered(mailbox, &orders).await?;
    wait_relay_up(cluster, true).await?;
    if let Some(prometheus) = prometheus {
        wait_alert(prometheus, false).await?;
        report.add_line("it stopped firing once the relay accepted mail again");
    }
    // Half of what is not reserved.
    let limit = quota(invitations) * 75 / 100 / 2;
    wait::until("the invitations to use their part of the quota", DELIVERY_TIMEOUT, async || {
        ensure!(relay.message_count() >= limit, "{} of {limit} were sent", relay.message_count());
        Ok(())
    })
    .await?;

    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.kill(leader)?;
    cluster.start(leader)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;
    orders.extend(buy(&shop, &drop_id, "later").await?);
    wait_delivered(mailbox, &orders).await?;
    let sent = relay.messages().iter().filter(|message| message.to.starts_with("fan-")).count();
    ensure!((1..=limit + IN_FLIGHT_MAX).contains(&sent), "{sent} invitations were sent, and {limit} may be");
    report.add_line(format!("all {} receipts and {BUYERS} codes arrived", orders.len()));
    report.add_line(format!("{sent} invitations were sent, also under the next leader; the others wait"));
    Ok(report)
}

async fn confirm_creator(shop: &Shop, relay: &Relay) -> Result<()> {
    mail::wait_mail_to(relay, &shop.creator).await?;
    let email = format!("{}@example.com", shop.creator.name);
    let message = relay.messages().into_iter().find(|message| message.to == email).context("it was sent")?;
    let token = message.text.split_once("/confirm/").and_then(|(_, rest)| rest.split_whitespace().next());
    let url = format!("{}/v1/email_verifications/{}", shop.urls[0], token.context("the mail has no link")?);
    shop.api.put(&url, &shop.creator, json!({})).await?.expect_status(204, "confirming the creator").map(drop)
}

async fn invite(shop: &Shop, invitations: usize) -> Result<()> {
    let url = format!("{}/v1/me/invitations", shop.urls[0]);
    let people: Vec<String> = (0..invitations).map(|number| format!("fan-{number}@example.com")).collect();
    for people in people.chunks(PEOPLE_PER_REQUEST) {
        shop.api.post(&url, Some(&shop.creator), json!({ "people": people })).await?.expect_status(200, "inviting")?;
    }
    Ok(())
}

async fn buy(shop: &Shop, drop_id: &str, name: &str) -> Result<Vec<String>> {
    let mut orders = Vec::new();
    for number in 0..BUYERS {
        orders.push(mail::buy(shop, drop_id, &format!("{name}-{number}")).await?);
    }
    Ok(orders)
}

async fn wait_relay_up(cluster: &mut Cluster, is_up: bool) -> Result<()> {
    wait::until(&format!("livedrop_mail_relay_up to be {is_up}"), DELIVERY_TIMEOUT, async || {
        let leader = cluster.leader_now().await.context("there is no leader")?;
        ensure!((cluster.metric(leader, "livedrop_mail_relay_up").await? > 0.5) == is_up, "it is not");
        Ok(())
    })
    .await
}

async fn wait_alert(prometheus: &Prometheus, is_firing: bool) -> Result<()> {
    let what = format!("{ALERT} to {}", if is_firing { "fire" } else { "stop firing" });
    wait::until(&what, ALERT_TIMEOUT, async || {
        let firing = prometheus.firing_alerts().await?;
        ensure!(firing.iter().any(|name| name == ALERT) == is_firing, "these alerts are firing: {firing:?}");
        Ok(())
    })
    .await
}

/// Waits for the receipt of each order, and for a code to each buyer.
async fn wait_delivered(mailbox: Mailbox<'_>, orders: &[String]) -> Result<()> {
    wait::until("all receipts and codes", DELIVERY_TIMEOUT, async || {
        let messages = mailbox()?;
        let receipts: Vec<String> = messages.iter().filter_map(StoredMessage::order).collect();
        let missing = orders.iter().filter(|order| !receipts.contains(order)).count();
        let codes = messages.iter().filter(|message| message.text.contains("Enter this code")).count();
        ensure!(missing == 0 && codes >= BUYERS, "{missing} receipts are missing, and {codes} codes have arrived");
        Ok(())
    })
    .await
}
