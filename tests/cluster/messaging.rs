//! Mail, with small sizes. `make scenarios` runs the same scenarios at full size, and with a real relay.

use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::relay::{Relay, Upstream};
use livedrop_scenarios::mail;

use crate::seed;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_order_has_one_receipt_though_leaders_die_at_each_step() {
    let seed = seed("each_order_has_one_receipt_though_leaders_die_at_each_step");
    let relay = Relay::start(Upstream::Store).unwrap();
    let options = mail::options(Options::three().with_own_clocks(), &relay);
    let size = mail::Parameters { receipts: 240, kills: 6 };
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
