//! A creator writes to all followers, and the leader is killed when a third of them have the email. Each follower gets it,
//! nobody who has unsubscribed does, and sign-in codes keep arriving.
//!
//! SMTP cannot tell the next leader what the relay has taken. So a few followers get a second copy, which has the same
//! `Message-ID`.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::email_of;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::relay::Relay;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::bulk_accounts::{self, ImportedAccount, Known};
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

use super::many_followers::wait_quiescent;
use super::{Report, mail};

const SUBJECT: &str = "The kiln opens on Friday";
/// The followers who unsubscribe beforehand, and those whose inbox is read.
const UNSUBSCRIBED: usize = 20;
/// The last ranges of the dead leader may be sent again. Each has at most 100 recipients.
const COPIES_MAX: usize = 300;
/// Each account gets one code a minute, so every request is for another one.
const SIGN_INS: usize = 1_000;
const CODE_INTERVAL: Duration = Duration::from_millis(250);
/// The longest wait for a code.
const CODE_WAIT_MAX: Duration = Duration::from_secs(3);
/// The same for a code that is asked for so close to the leader's death. One that it was sending is repeated after 15 s.
const NEAR_FAILOVER: Duration = Duration::from_secs(5);
const CODE_WAIT_IN_FAILOVER_MAX: Duration = Duration::from_secs(20);
/// How long the relay may take nothing, whatever the goals are.
const SILENCE_MAX: Duration = Duration::from_secs(120);

/// A cluster whose relay takes so many emails a second.
pub fn options(options: Options, relay: &Relay, per_second: u32) -> Options {
    mail::options(options, relay).set("mail", "per_second", per_second)
}

/// What the relay has taken.
#[derive(Default)]
struct Mailboxes {
    read: usize,
    /// The `Message-ID` of each copy of the creator's message, by recipient.
    copies: BTreeMap<String, Vec<String>>,
    /// When the first other email came, by recipient.
    others: BTreeMap<String, Instant>,
}

impl Mailboxes {
    /// Returns whether there were new emails.
    fn receive(&mut self, relay: &Relay) -> bool {
        let new = relay.messages_after(self.read);
        self.read += new.len();
        for mail in &new {
            if mail.header("Subject") == Some(SUBJECT) {
                self.copies.entry(mail.to.clone()).or_default().push(mail.id.clone());
            } else {
                self.others.entry(mail.to.clone()).or_insert_with(Instant::now);
            }
        }
        !new.is_empty()
    }
}

/// What happened while the message was sent.
struct Sending {
    mailboxes: Mailboxes,
    /// When a code was asked for, by recipient.
    asked: BTreeMap<String, Instant>,
    killed_at: Instant,
}

/// Needs a cluster with these [`options`], and a new relay. There must be at least 500 followers.
pub async fn run(cluster: &mut Cluster, relay: &Relay, seed: &mut SeededRng, followers: usize) -> Result<Report> {
    let mut report = Report::new(&format!("a message to {followers} followers, the leader killed meanwhile"));
    mail::wait_first_mail(cluster, relay).await?;
    let mut shop = Shop::open(cluster, seed.seed(), 0).await?;
    let people = bulk_accounts::generate(seed, followers + SIGN_INS);
    let (following, signing_in) = people.split_at(followers);
    let (unsubscribed, subscribed) = following.split_at(UNSUBSCRIBED);
    let began = Instant::now();
    bulk_accounts::import_accounts(cluster, &people, Known::PasswordAndVerified).await?;
    bulk_accounts::import_follows(cluster, &shop.creator.id, following.iter().map(|person| person.id.as_str())).await?;
    wait_quiescent(cluster).await?;
    for person in unsubscribed {
        let account = shop.api.sign_in(&shop.urls[0], &person.name).await?;
        let only_receipts = json!({ "mail": ["receipt"], "push": [] });
        let url = format!("{}/v1/me/channels", shop.urls[0]);
        shop.api.put(&url, &account, only_receipts).await?.expect_status(200, "unsubscribing")?;
    }
    report.add_line(format!("imported in {:.0} s; {UNSUBSCRIBED} have unsubscribed", began.elapsed().as_secs_f32()));

    shop.sign_in_again().await?;
    let new = json!({ "to": {}, "subject": SUBJECT, "text": "Forty mugs came out whole.", "delay_seconds": 0 });
    let sent = shop.api.post(&format!("{}/v1/me/messages", shop.urls[0]), Some(&shop.creator), new).await?;
    let sent = sent.expect_status(202, "sending a message")?.body;
    let began = Instant::now();
    let mut sending = send_through_failover(cluster, relay, &shop, subscribed.len(), signing_in).await?;
    report.add_line(format!("the last follower had it after {:.0} s", began.elapsed().as_secs_f32()));

    cluster.wait_ready(STATE_TIMEOUT).await?;
    shop.sign_in_again().await?;
    let message = wait_sent(&shop, sent["id"].as_str().context("a message has an id")?).await?;
    ensure!(message["emails"]["sent"] == subscribed.len(), "the shop counts other emails: {message}");
    sending.mailboxes.receive(relay);
    check_copies(&sending.mailboxes, subscribed, &mut report)?;
    check_codes(&sending, &mut report)?;
    check_inboxes(&shop, unsubscribed.iter().chain(&subscribed[..UNSUBSCRIBED])).await?;
    report.add_line(format!("{} followers found it once in their inbox", 2 * UNSUBSCRIBED));
    Ok(report)
}

/// Asks for codes until so many followers have the message and all codes have come, and kills the leader on the way.
async fn send_through_failover(
    cluster: &mut Cluster,
    relay: &Relay,
    shop: &Shop,
    recipients: usize,
    signing_in: &[ImportedAccount],
) -> Result<Sending> {
    let mut mailboxes = Mailboxes::default();
    let mut asked = BTreeMap::new();
    let mut signing_in = signing_in.iter();
    let mut killed = None;
    let mut asked_at = Instant::now();
    let mut heard_at = Instant::now();
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let survivor = cluster.running().into_iter().find(|id| *id != leader).context("there are other nodes")?;
    let url = format!("{}/v1/sign_in_codes", cluster.url(survivor));
    while mailboxes.copies.len() < recipients || asked.keys().any(|address| !mailboxes.others.contains_key(address)) {
        wait::delay(Duration::from_millis(10)).await;
        if mailboxes.receive(relay) {
            heard_at = Instant::now();
        }
        let reached = mailboxes.copies.len();
        ensure!(
            heard_at.elapsed() < wait::stretched(SILENCE_MAX),
            "the emails have stopped at {reached} of {recipients}"
        );
        if killed.is_none() && reached >= recipients / 3 {
            cluster.kill(leader)?;
            killed = Some(Instant::now());
        }
        if reached < recipients
            && asked_at.elapsed() >= CODE_INTERVAL
            && let Some(person) = signing_in.next()
        {
            asked_at = Instant::now();
            let address = email_of(&person.name);
            // Without a leader the request is refused, and its sender sees that.
            if shop
                .api
                .post_once(&url, None, json!({ "email": address }))
                .await
                .is_ok_and(|answer| answer.status == 202)
            {
                asked.insert(address, asked_at);
            }
        }
    }
    cluster.start(leader)?;
    Ok(Sending { mailboxes, asked, killed_at: killed.context("the leader was not killed")? })
}

async fn wait_sent(shop: &Shop, id: &str) -> Result<Value> {
    let url = format!("{}/v1/me/messages/{id}", shop.urls[0]);
    wait::until("the message to be sent", SILENCE_MAX, async || {
        let message = shop.api.get(&url, Some(&shop.creator)).await?.expect_status(200, "reading a message")?.body;
        ensure!(message["status"] == "sent", "it goes on: {message}");
        Ok(message)
    })
    .await
}

fn check_copies(mailboxes: &Mailboxes, subscribed: &[ImportedAccount], report: &mut Report) -> Result<()> {
    let expected: BTreeSet<String> = subscribed.iter().map(|person| email_of(&person.name)).collect();
    let missed = expected.iter().filter(|address| !mailboxes.copies.contains_key(*address)).count();
    let unwanted = mailboxes.copies.keys().filter(|address| !expected.contains(*address)).count();
    ensure!(missed == 0 && unwanted == 0, "{missed} followers got no email, and {unwanted} others got one");
    let mut repeated = 0;
    for (address, ids) in &mailboxes.copies {
        ensure!(ids.iter().all(|id| *id == ids[0]), "{address} got different emails: {ids:?}");
        repeated += ids.len() - 1;
    }
    ensure!(repeated <= COPIES_MAX, "the relay got {repeated} emails again");
    report.add_line(format!(
        "{} followers got one email each, and nobody else; the relay got {repeated} of them again, with the same Message-ID",
        expected.len()
    ));
    Ok(())
}

fn check_codes(sending: &Sending, report: &mut Report) -> Result<()> {
    let mut usual = Vec::new();
    let mut in_failover = Vec::new();
    for (address, asked_at) in &sending.asked {
        let waited = sending.mailboxes.others[address].saturating_duration_since(*asked_at);
        let distance = asked_at.max(&sending.killed_at).duration_since(*asked_at.min(&sending.killed_at));
        if distance < NEAR_FAILOVER { in_failover.push(waited) } else { usual.push(waited) }
    }
    ensure!(!sending.asked.is_empty(), "no code was asked for");
    for (when, waits, limit) in
        [("during the message", usual, CODE_WAIT_MAX), ("around the failover", in_failover, CODE_WAIT_IN_FAILOVER_MAX)]
    {
        let Some(slowest) = waits.iter().max().copied() else { continue };
        report.add_percentiles(&format!("from the request to the code, {when}"), &waits);
        report.check_target(slowest <= limit, format!("a code took {slowest:?} {when}; the limit is {limit:?}"));
    }
    Ok(())
}

async fn check_inboxes(shop: &Shop, people: impl Iterator<Item = &ImportedAccount>) -> Result<()> {
    for person in people {
        let account = shop.api.sign_in(&shop.urls[0], &person.name).await?;
        let inbox = shop.api.list(&format!("{}/v1/me/notifications", shop.urls[0]), Some(&account)).await?;
        let count = inbox.iter().filter(|entry| entry["message"]["subject"] == SUBJECT).count();
        ensure!(count == 1, "{} finds it {count} times in the inbox", person.name);
    }
    Ok(())
}
