//! Mail, with small sizes. `make scenarios` runs the same scenarios at full size, and with a real relay.

use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::relay::{Relay, Upstream};
use livedrop_scenarios::{mail, mail_quota, message};

use crate::seed;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_receipt_and_offer_arrives_though_leaders_die_and_the_relay_fails() {
    let seed = seed("every_receipt_and_offer_arrives_though_leaders_die_and_the_relay_fails");
    let relay = Relay::start(Upstream::Store).unwrap();
    let options = mail::options(Options::three(), &relay);
    let size = mail::Parameters { receipts: 300, kills: 5 };
    let run = async |cluster: &mut Cluster| mail::run(cluster, &relay, || Ok(relay.messages()), &seed, size).await;
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_mail_is_lost_by_a_relay_that_is_down_or_refuses_or_breaks_off() {
    let seed = seed("no_mail_is_lost_by_a_relay_that_is_down_or_refuses_or_breaks_off");
    let relay = Relay::start(Upstream::Store).unwrap();
    let options = mail::options(Options::three().with_own_clocks(), &relay);
    let run = async |cluster: &mut Cluster| mail::run_with_failing_relay(cluster, &relay, &seed).await;
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn codes_and_receipts_outlast_a_refused_account_and_a_daily_quota() {
    let seed = seed("codes_and_receipts_outlast_a_refused_account_and_a_daily_quota");
    let relay = Relay::start(Upstream::Store).unwrap();
    let options = mail_quota::options(Options::three().with_own_clocks(), &relay, 2_000);
    let mailbox = || Ok(relay.messages());
    let run = async |cluster: &mut Cluster| mail_quota::run(cluster, &relay, &mailbox, &seed, 2_000, None).await;
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_message_reaches_each_follower_though_the_leader_dies() {
    let mut seed = seed("a_message_reaches_each_follower_though_the_leader_dies");
    let relay = Relay::start(Upstream::Store).unwrap();
    let options = message::options(Options::three(), &relay, 100);
    let run = async |cluster: &mut Cluster| message::run(cluster, &relay, &mut seed, 500).await;
    Cluster::with(options, run).await.unwrap();
}
