//! One share per mailbox, card and source, on three nodes with the leader killed.

use livedrop_harness::beacon::Beacon;
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::gateway::{self, Gateway};
use livedrop_scenarios::reseller::room::{self, Common, one_network};
use livedrop_scenarios::reseller::{self, Parameters};

use crate::seed;

async fn run_small(test: &str, is_draw: bool) {
    let mut seed = seed(test);
    let (gateway, beacon) = (Gateway::start().await.unwrap(), Beacon::start().await.unwrap());
    let folder = tempfile::tempdir().unwrap();
    let options = reseller::options(Options::three(), &gateway, &beacon, folder.path()).unwrap();
    let size = Parameters { units: 16, ordinary_buyers: 24, reseller_accounts: 40, is_draw, is_protected: true };
    let run = async |cluster: &mut Cluster| reseller::run(cluster, (&gateway, &beacon), &mut seed, size).await;
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_reseller_gets_one_unit_per_card_in_a_sale() {
    run_small("a_reseller_gets_one_unit_per_card_in_a_sale", false).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_reseller_gets_one_unit_per_card_in_a_draw() {
    run_small("a_reseller_gets_one_unit_per_card_in_a_draw", true).await;
}

async fn run_small_room(test: &str, common: Common, reseller_cards: usize) {
    let mut seed = seed(test);
    let (gateway, folder) = (Gateway::start().await.unwrap(), tempfile::tempdir().unwrap());
    let options = room::options(Options::three(), &gateway, folder.path()).unwrap();
    let size = room::Parameters { units: 100, ordinary_buyers: 200, reseller_accounts: 100, reseller_cards, common };
    let run = async |cluster: &mut Cluster| room::run(cluster, &gateway, &mut seed, size).await;
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_reseller_on_one_network_holds_a_tenth_of_a_waiting_room() {
    run_small_room("a_reseller_on_one_network_holds_a_tenth_of_a_waiting_room", Common::Network, 0).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_reseller_with_one_domain_holds_a_tenth_of_a_waiting_room() {
    run_small_room("a_reseller_with_one_domain_holds_a_tenth_of_a_waiting_room", Common::Domain, 3).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_reseller_with_one_subdomain_enters_a_waiting_room_once() {
    run_small_room("a_reseller_with_one_subdomain_enters_a_waiting_room_once", Common::Subdomain, 0).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn entrants_on_one_network_get_all_units_before_latecomers() {
    let mut seed = seed("entrants_on_one_network_get_all_units_before_latecomers");
    let gateway = Gateway::start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let options = room::options(Options::three(), &gateway, folder.path()).unwrap();
    let run = async |cluster: &mut Cluster| one_network::run(cluster, &gateway, &mut seed).await;
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn fifty_accounts_with_one_card_are_charged_once() {
    let mut seed = seed("fifty_accounts_with_one_card_are_charged_once");
    let (gateway, folder) = (Gateway::start().await.unwrap(), tempfile::tempdir().unwrap());
    let options = gateway::options(&gateway.url(), folder.path()).unwrap();
    let run = async |cluster: &mut Cluster| reseller::one_card(cluster, &gateway, &mut seed, 50).await;
    Cluster::with(options, run).await.unwrap();
}
