//! Receipts and offers by mail: a sale with a waitlist, while the leader is killed and the relay fails at each step of a
//! transfer. Then a relay that is down for a day, one that refuses the sender, and one that breaks off after the text.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::api::{Account, Api};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::relay::{Barrier, Expected, Fault, Relay, Step, StoredMessage};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

use super::Report;
use super::many_followers::wait_quiescent;

const BUYERS: usize = 16;
/// The maximum number of people on the waitlist.
const WAITING_MAX: usize = 50;
/// The connections that the relay allows. A crash causes at most one duplicate for each.
const CONNECTIONS: usize = 8;
/// Longer than a try at a relay that hangs, and the pause after it.
const DELIVERY_TIMEOUT: Duration = Duration::from_secs(300);
/// The longest pause between two connections to a relay that does not answer, and the time to send.
const RELAY_TIMEOUT: Duration = Duration::from_secs(120);
const DAY_SECONDS: i64 = 86_400;

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    /// The units of the drop. A tenth of them go to the waitlist.
    pub receipts: usize,
    /// How often the leader is killed, in turns at each step; at least once.
    pub kills: usize,
}

/// A cluster that sends its mail by this relay.
pub fn options(options: Options, relay: &Relay) -> Options {
    let options = options.set_text("mail", "server", relay.url()).set("mail", "per_second", 10_000);
    options.set_text("mail", "from", "Live Drops <orders@shop.example>")
}

/// Needs a cluster with these [`options`]. `mailbox` reads what was delivered. No operator does anything.
pub async fn run(
    cluster: &mut Cluster,
    relay: &Relay,
    mailbox: impl Fn() -> Result<Vec<StoredMessage>>,
    seed: &SeededRng,
    size: Parameters,
) -> Result<Report> {
    let Parameters { receipts, kills } = size;
    let mut report = Report::new(&format!("a sale of {receipts} units by mail, the leader killed {kills} times"));
    relay.limit_connections(CONNECTIONS);
    wait_first_mail(cluster, relay).await?;

    let waiting = (receipts / 10).min(WAITING_MAX);
    let shop = Shop::open(cluster, seed.seed(), BUYERS + waiting).await?;
    let drop_id = shop.open_drop_with_long_offers(receipts).await?;
    let held = hold_all(&shop, &drop_id, receipts).await?;
    for buyer in BUYERS..BUYERS + waiting {
        shop.join_waitlist(&drop_id, buyer).await?;
    }
    let (cancelled, paid) = held.split_at(waiting);

    let faults = relay_faults();
    for round in 0..kills {
        let step = Step::ALL[(round + 1) % Step::ALL.len()];
        let barrier = Barrier::default();
        relay.plan(|plan| {
            plan.next(step, Fault::Barrier(barrier.clone()));
            for (step, fault) in part(&faults, round, kills) {
                plan.next(*step, fault.clone());
            }
        });
        let selling = pay_and_cancel(&shop, part(paid, round, kills), part(cancelled, round, kills));
        let (sold, killed) = tokio::join!(selling, kill_leader_at(cluster, &barrier));
        killed.with_context(|| format!("round {round}, killed at {step:?}"))?;
        sold?;
    }

    // An offer that is paid needs no email any more, so these must arrive first.
    let mut expected = Expected { receipts: paid.iter().map(|hold| hold.order.clone()).collect(), offers: Vec::new() };
    for buyer in BUYERS..BUYERS + waiting {
        expected.offers.push(shop.wait_offer(&drop_id, buyer).await?);
    }
    wait_told(&expected, &mailbox).await?;
    for (buyer, order) in (BUYERS..).zip(&expected.offers) {
        ensure!(shop.pay(order, buyer, order, "pm_card_ok").await?, "the offer {order} cannot be paid");
    }
    expected.receipts.extend(expected.offers.clone());
    let duplicates = wait_told(&expected, &mailbox).await?;

    let left = relay.planned_faults();
    ensure!(left == 0, "{left} faults of the relay have not happened");
    report.add_line(format!(
        "{} receipts and {waiting} offers have arrived after {} faults of the relay, with {duplicates} duplicates",
        expected.receipts.len(),
        faults.len()
    ));
    Ok(report)
}

/// A reserved order.
struct Hold {
    order: String,
    buyer: usize,
}

/// At each step of a transfer the relay refuses, defers, hangs and hangs up.
fn relay_faults() -> Vec<(Step, Fault)> {
    let faults = [
        Fault::Reply("554 5.7.1 Not now"),
        Fault::Reply("451 4.3.0 Try again later"),
        Fault::Slow(Duration::from_secs(100)),
        Fault::HangUp,
    ];
    faults.iter().flat_map(|fault| Step::ALL.map(|step| (step, fault.clone()))).collect()
}

/// One of so many equal parts.
fn part<T>(all: &[T], number: usize, parts: usize) -> &[T] {
    &all[all.len() * number / parts..all.len() * (number + 1) / parts]
}

async fn hold_all(shop: &Shop, drop_id: &str, units: usize) -> Result<Vec<Hold>> {
    let buyers = (0..BUYERS).map(async |buyer| {
        let mut holds = Vec::new();
        for number in (buyer..units).step_by(BUYERS) {
            let order = shop.order(drop_id, buyer, &format!("order-{number}"), None).await?;
            holds.push(Hold { order: order.context("there are units")?, buyer });
        }
        anyhow::Ok(holds)
    });
    Ok(try_join_all(buyers).await?.into_iter().flatten().collect())
}

async fn pay_and_cancel(shop: &Shop, paid: &[Hold], cancelled: &[Hold]) -> Result<()> {
    for hold in cancelled {
        shop.cancel(&hold.order, hold.buyer).await?;
    }
    for holds in paid.chunks(BUYERS) {
        let payments = holds.iter().map(|hold| shop.pay(&hold.order, hold.buyer, &hold.order, "pm_card_ok"));
        ensure!(try_join_all(payments).await?.into_iter().all(|is_begun| is_begun), "an order cannot be paid");
    }
    Ok(())
}

/// Waits until all of these emails have arrived, and returns the number of duplicates.
async fn wait_told(expected: &Expected, mailbox: &impl Fn() -> Result<Vec<StoredMessage>>) -> Result<usize> {
    wait::until_every(Duration::from_secs(1), "all receipts and offers", DELIVERY_TIMEOUT, async || {
        let told = expected.compare(&mailbox()?);
        ensure!(told.violations.is_empty(), "{} are wrong: {}", told.violations.len(), told.violations[0]);
        Ok(told.duplicates)
    })
    .await
}

/// Waits until the cluster writes to people who sign up. Those who did before it could do so get no mail.
pub(super) async fn wait_first_mail(cluster: &mut Cluster, relay: &Relay) -> Result<()> {
    let (api, mut number) = (Api::new()?, 0);
    wait::until("the cluster to send mail", STATE_TIMEOUT, async || {
        number += 1;
        api.register(cluster.url(1), &format!("early-{number}"), "buyer").await?;
        wait::until("a first mail", Duration::from_secs(1), async || {
            ensure!(relay.message_count() > 0, "{number} people got none");
            Ok(())
        })
        .await
    })
    .await
}

/// Waits until a mail was sent to an account: that to confirm its address is the first one.
pub(super) async fn wait_mail_to(relay: &Relay, account: &Account) -> Result<()> {
    let email = format!("{}@example.com", account.name);
    wait::until(&format!("a mail to {email}"), RELAY_TIMEOUT, async || {
        ensure!(relay.messages().iter().any(|message| message.to == email), "there is none");
        Ok(())
    })
    .await
}

/// Waits until no connection is open: the cluster has nothing to send.
async fn wait_idle(relay: &Relay) -> Result<()> {
    wait::until("the relay to have no connections", RELAY_TIMEOUT, async || {
        ensure!(relay.open_connections() == 0, "{} are open", relay.open_connections());
        Ok(())
    })
    .await
}

/// Kills the leader when a connection has arrived at the barrier, and starts it again.
async fn kill_leader_at(cluster: &mut Cluster, barrier: &Barrier) -> Result<()> {
    barrier.wait_arrival(DELIVERY_TIMEOUT).await?;
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.kill(leader)?;
    // What the dead leader has sent still reaches the relay.
    barrier.release();
    cluster.start(leader)?;
    cluster.wait_ready(STATE_TIMEOUT).await
}

/// All mails, as operators see them, newest first.
async fn list_mails(cluster: &Cluster, api: &Api) -> Result<Vec<Value>> {
    let node = *cluster.running().first().context("no node runs")?;
    api.list(&format!("{}/v1/admin/mail", cluster.url(node)), Some(&cluster.operator(node)?)).await
}

/// The ways in which a relay fails without dying. Needs a cluster with these [`options`], and clocks that can be moved.
pub async fn run_with_failing_relay(cluster: &mut Cluster, relay: &Relay, seed: &SeededRng) -> Result<Report> {
    let mut report = Report::new("a relay that is down for a day, refuses the sender, and breaks off after the text");
    ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
    wait_first_mail(cluster, relay).await?;
    let mut shop = Shop::open(cluster, seed.seed(), 1).await?;
    let drop_id = shop.open_drop(10, 0).await?;
    for person in [&shop.creator, &shop.buyers[0]] {
        wait_mail_to(relay, person).await?;
    }

    // A connection that is still open would take the receipt, here and below.
    wait_idle(relay).await?;
    relay.plan(|plan| plan.always(Step::Connect, Fault::HangUp));
    let late = buy(&shop, &drop_id, "late").await?;
    request_code(&shop).await?;
    ensure_untouched(cluster, relay, &shop.api, &late).await?;
    for id in cluster.running() {
        cluster.move_clock(id, DAY_SECONDS)?;
    }
    shop.sign_in_again().await?;
    // The creator gets a mail about the first sale.
    let buyer = format!("{}@example.com", shop.buyers[0].name);
    let to_buyer = || relay.messages().into_iter().filter(|message| message.to == buyer).collect::<Vec<_>>();
    let before = to_buyer().len();
    relay.plan(|plan| plan.clear());
    wait_receipts(relay, &late, 1).await?;
    let receipt = wait_mail(cluster, &shop.api, "receipt", "sent").await?;
    ensure!(receipt["tries"] == 1, "the relay that was down has used up tries: {receipt}");
    wait_mail(cluster, &shop.api, "sign_in_code", "dropped").await?;
    ensure!(to_buyer().len() == before + 1, "a code that was over was sent");
    report.add_line("after a day without a relay the receipt was sent, and the code that was over was not");

    wait_idle(relay).await?;
    relay.plan(|plan| plan.always(Step::Sender, Fault::Reply("550 5.7.1 This sender may not send")));
    let refused = buy(&shop, &drop_id, "refused").await?;
    ensure_untouched(cluster, relay, &shop.api, &refused).await?;
    relay.plan(|plan| plan.clear());
    wait_receipts(relay, &refused, 1).await?;
    report.add_line("while the sender was refused nothing was tried, and nothing lost");

    relay.plan(|plan| plan.next(Step::Answer, Fault::HangUp));
    let doubtful = buy(&shop, &drop_id, "doubtful").await?;
    let both = wait_receipts(relay, &doubtful, 2).await?;
    ensure!(both[0].id == both[1].id, "{} and {}", both[0].id, both[1].id);
    report.add_line("a receipt without a response came again with the same id");

    relay.plan(|plan| plan.next(Step::Answer, Fault::HangUp));
    let before = to_buyer().len();
    request_code(&shop).await?;
    wait::until("the code to come twice", RELAY_TIMEOUT, async || {
        let sent = to_buyer().split_off(before);
        ensure!(sent.len() == 2 && sent[0].id == sent[1].id, "{} messages were sent", sent.len());
        Ok(())
    })
    .await?;
    report.add_line("a code without an answer came twice");
    Ok(report)
}

pub(super) async fn buy(shop: &Shop, drop_id: &str, key: &str) -> Result<String> {
    shop.order(drop_id, 0, key, Some("pm_card_ok")).await?.context("there are units")
}

async fn request_code(shop: &Shop) -> Result<()> {
    let email = json!({ "email": format!("{}@example.com", shop.buyers[0].name) });
    let answer = shop.api.post(&format!("{}/v1/sign_in_codes", shop.urls[0]), None, email).await?;
    answer.expect_status(202, "asking for a code").map(drop)
}

/// Fails unless the receipt of an order waits without a log entry or a try, while the cluster connects to the relay
/// again and again.
async fn ensure_untouched(cluster: &mut Cluster, relay: &Relay, api: &Api, order: &str) -> Result<()> {
    wait::until("a receipt", STATE_TIMEOUT, async || receipt_of(cluster, api, order).await).await?;
    // Other work that follows from the order can write late entries. If connections did, no period would be without.
    wait::until("connections without a log entry", RELAY_TIMEOUT, async || {
        let (entries, connections) = (wait_quiescent(cluster).await?, relay.connections());
        wait::until("further connections", RELAY_TIMEOUT, async || {
            ensure!(relay.connections() >= connections + 2, "there were {}", relay.connections() - connections);
            Ok(())
        })
        .await?;
        let grown = wait_quiescent(cluster).await? - entries;
        ensure!(grown == 0, "{grown} log entries were written for a relay that takes nothing");
        Ok(())
    })
    .await?;
    let mail = receipt_of(cluster, api, order).await?;
    ensure!(mail["state"] == "pending" && mail["tries"] == 0, "this was tried: {mail}");
    Ok(())
}

async fn receipt_of(cluster: &Cluster, api: &Api, order: &str) -> Result<Value> {
    let mails = list_mails(cluster, api).await?;
    mails.into_iter().find(|mail| mail["order_id"] == order).context("there is none")
}

/// Waits until this many receipts of an order were sent, and returns them.
async fn wait_receipts(relay: &Relay, order: &str, count: usize) -> Result<Vec<StoredMessage>> {
    wait::until(&format!("{count} receipts of {order}"), RELAY_TIMEOUT, async || {
        let mut sent = relay.messages();
        sent.retain(|message| message.order().as_deref() == Some(order));
        ensure!(sent.len() == count, "there are {}", sent.len());
        Ok(sent)
    })
    .await
}

/// Waits until a mail of this type is in this state, and returns it.
async fn wait_mail(cluster: &Cluster, api: &Api, kind: &str, state: &str) -> Result<Value> {
    wait::until(&format!("a mail of the type {kind} to be {state}"), DELIVERY_TIMEOUT, async || {
        let mails = list_mails(cluster, api).await?;
        let found = mails.into_iter().find(|mail| mail["type"] == kind && mail["state"] == state);
        found.context("there is none")
    })
    .await
}
