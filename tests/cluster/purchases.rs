//! Purchases under faults, with small sizes. `make scenarios` runs the same scenarios at full size.

use std::time::Duration;

use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::gateway::{self, Gateway};
use livedrop_scenarios::{
    blackout, catch_up, crash_matrix, failover, payment_rush, payments, quorum, race, rejected_refunds,
    rolling_restart, sale, sell_out, waitlist, webhooks, wiped_node,
};

use crate::seed;

/// A size from the environment, for longer runs of the same test.
fn size(variable: &str, usual: usize) -> usize {
    match std::env::var(variable) {
        Ok(text) => text.parse().unwrap_or_else(|_| panic!("{variable} is a whole number, not {text}")),
        Err(_) => usual,
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_unit_is_sold_once_to_two_hundred_concurrent_buyers() {
    let seed = seed("one_unit_is_sold_once_to_two_hundred_concurrent_buyers");
    let rounds = size("LIVEDROP_ROUNDS", 10);
    let run = async |cluster: &mut Cluster| race::run(cluster, &seed, race::RaceKind::OneUnit, rounds, 200).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn concurrent_requests_of_one_buyer_never_exceed_the_limit() {
    let seed = seed("concurrent_requests_of_one_buyer_never_exceed_the_limit");
    let rounds = size("LIVEDROP_ROUNDS", 10);
    let run = async |cluster: &mut Cluster| race::run(cluster, &seed, race::RaceKind::OneBuyer, rounds, 200).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_without_a_quorum_rejects_purchases() {
    let seed = seed("a_leader_without_a_quorum_rejects_purchases");
    let case = quorum::Case { leader_stays: true, paused: false };
    let run = async |cluster: &mut Cluster| quorum::run(cluster, &seed, case, 5).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_follower_without_a_quorum_rejects_purchases() {
    let seed = seed("a_follower_without_a_quorum_rejects_purchases");
    let case = quorum::Case { leader_stays: false, paused: true };
    let run = async |cluster: &mut Cluster| quorum::run(cluster, &seed, case, 5).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_drop_sells_out_exactly_while_the_leader_is_killed_three_times() {
    let seed = seed("a_drop_sells_out_exactly_while_the_leader_is_killed_three_times");
    let size =
        sell_out::Parameters { units: size("LIVEDROP_UNITS", 2_000), buyers: 200, concurrency: 64, leader_kills: 3 };
    let run = async |cluster: &mut Cluster| sell_out::run(cluster, &seed, size).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn purchases_resume_after_the_leader_is_killed() {
    purchases_resume("purchases_resume_after_the_leader_is_killed", failover::FailureMode::Kill).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn purchases_resume_while_the_leader_is_paused() {
    purchases_resume("purchases_resume_while_the_leader_is_paused", failover::FailureMode::Pause).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn purchases_resume_after_a_graceful_leader_shutdown() {
    purchases_resume("purchases_resume_after_a_graceful_leader_shutdown", failover::FailureMode::Stop).await;
}

async fn purchases_resume(test: &str, how: failover::FailureMode) {
    let seed = seed(test);
    let times = size("LIVEDROP_LOSSES", 3);
    let run = async |cluster: &mut Cluster| failover::run(cluster, &seed, how, times).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nothing_acknowledged_is_lost_when_all_nodes_are_killed_at_once() {
    let seed = seed("nothing_acknowledged_is_lost_when_all_nodes_are_killed_at_once");
    let units = size("LIVEDROP_UNITS", 2_000);
    let run = async |cluster: &mut Cluster| blackout::run(cluster, &seed, units).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_behind_the_purged_log_catches_up_by_snapshot() {
    let seed = seed("a_node_behind_the_purged_log_catches_up_by_snapshot");
    let run = async |cluster: &mut Cluster| catch_up::run(cluster, &seed, 200).await;
    Cluster::with(Options::three().with_a_short_log(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_wiped_node_cannot_restart_under_its_old_id() {
    let mut seed = seed("a_wiped_node_cannot_restart_under_its_old_id");
    let run = async |cluster: &mut Cluster| wiped_node::run(cluster, &mut seed).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_wiped_founder_cannot_begin_the_cluster_again() {
    let mut seed = seed("a_wiped_founder_cannot_begin_the_cluster_again");
    let run = async |cluster: &mut Cluster| wiped_node::run_with_founder(cluster, &mut seed).await;
    Cluster::with(Options::of(1).with_extra_nodes(2), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_request_fails_permanently_during_a_rolling_restart() {
    let seed = seed("no_request_fails_permanently_during_a_rolling_restart");
    let rounds = size("LIVEDROP_ROUNDS", 1);
    let run = async |cluster: &mut Cluster| rolling_restart::run(cluster, &seed, rounds, None).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_payment_completes_after_a_leader_crash_at_any_step() {
    let seed = seed("a_payment_completes_after_a_leader_crash_at_any_step");
    let times = size("LIVEDROP_LOSSES", 1);
    let (gateway, folder) = (Gateway::start().await.unwrap(), tempfile::tempdir().unwrap());
    let options = gateway::options(&gateway.url(), folder.path()).unwrap();
    let run = async |cluster: &mut Cluster| crash_matrix::run(cluster, &gateway, &seed, times).await;
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn payments_reconcile_under_leader_crashes_and_gateway_faults() {
    let seed = seed("payments_reconcile_under_leader_crashes_and_gateway_faults");
    let size = payments::Parameters {
        orders: size("LIVEDROP_ORDERS", 300),
        concurrency: 16,
        leader_kills: 2,
        outage: Duration::from_secs(3),
    };
    let (gateway, folder) = (Gateway::start().await.unwrap(), tempfile::tempdir().unwrap());
    let options = gateway::options(&gateway.url(), folder.path()).unwrap();
    let run = async |cluster: &mut Cluster| payments::run(cluster, &gateway, &seed, size).await;
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_buyer_in_a_rush_gets_the_banks_decision() {
    let seed = seed("every_buyer_in_a_rush_gets_the_banks_decision");
    let size = payment_rush::Parameters { buyers: size("LIVEDROP_ORDERS", 60), at_the_bank: Duration::from_secs(1) };
    let (gateway, folder) = (Gateway::start().await.unwrap(), tempfile::tempdir().unwrap());
    let options = payment_rush::options(Options::three(), &gateway, folder.path()).unwrap();
    let run = async |cluster: &mut Cluster| payment_rush::run(cluster, &gateway, &seed, size).await;
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn new_orders_are_paid_beside_refused_refunds_and_the_books_agree_in_every_currency() {
    let seed = seed("new_orders_are_paid_beside_refused_refunds_and_the_books_agree_in_every_currency");
    let size = rejected_refunds::Size { orders: size("LIVEDROP_ORDERS", 100), at_once: 10, calls_per_second: 300 };
    let (gateway, folder) = (Gateway::start().await.unwrap(), tempfile::tempdir().unwrap());
    let options = rejected_refunds::options(&gateway.url(), folder.path(), size).unwrap();
    let run = async |cluster: &mut Cluster| rejected_refunds::run(cluster, &gateway, &seed, size).await;
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_sale_with_parcels_is_exact_while_its_rules_change_and_leaders_crash() {
    let seed = seed("a_sale_with_parcels_is_exact_while_its_rules_change_and_leaders_crash");
    let size = sale::Parameters { orders: size("LIVEDROP_ORDERS", 300), concurrency: 16, leader_kills: 2 };
    let (gateway, folder) = (Gateway::start().await.unwrap(), tempfile::tempdir().unwrap());
    let options = gateway::options(&gateway.url(), folder.path()).unwrap();
    let run = async |cluster: &mut Cluster| sale::run(cluster, &gateway, &seed, size).await;
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn webhooks_deliver_every_order_despite_failures() {
    let seed = seed("webhooks_deliver_every_order_despite_failures");
    let run = async |cluster: &mut Cluster| webhooks::run(cluster, &seed, 40).await;
    Cluster::with(Options::three().set("webhooks", "allow_private", true), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn expired_holds_are_offered_in_waitlist_order() {
    waitlist_order("expired_holds_are_offered_in_waitlist_order", false).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn waitlist_order_survives_a_leader_crash_at_expiry() {
    waitlist_order("waitlist_order_survives_a_leader_crash_at_expiry", true).await;
}

async fn waitlist_order(test: &str, kill: bool) {
    let seed = seed(test);
    // Requests that a busy machine cannot answer in time each keep a connection open.
    let rate = size("LIVEDROP_RATE", 200);
    let size = waitlist::Parameters {
        units: 10,
        waiting_buyers: 30,
        rate,
        lead_seconds: 2,
        hold_seconds: 12,
        kill_leader: kill,
    };
    let run = async |cluster: &mut Cluster| waitlist::run(cluster, &seed, size).await;
    Cluster::with(Options::three(), run).await.unwrap();
}
