//! The results that crowds get, with small sizes. `make scenarios` runs the same scenarios with up to a million accounts,
//! and checks their times and rates too.

use std::time::Duration;

use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::push_service::PushService;
use livedrop_harness::relay::{Relay, Upstream};
use livedrop_scenarios::{
    come_back, many_followers, many_items, many_pages, opening, overload, picks, push, reach, search, search_pages,
    sign_in_rush, slow_disk,
};

use crate::seed;

const RACE: opening::Sale = opening::Sale::Race { within: Duration::from_secs(3) };

fn small_opening(sale: opening::Sale) -> opening::Parameters {
    let program = env!("CARGO_BIN_EXE_scenarios").into();
    opening::Parameters {
        visitors: 200,
        units: 20,
        sale,
        copies: 2,
        earlier_orders: 0,
        kill_leader: false,
        http1: false,
        max_connections: None,
        program,
    }
}

async fn run_opening(test: &str, sale: opening::Sale, kill_leader: bool) {
    let size = opening::Parameters { kill_leader, ..small_opening(sale) };
    opening::run(Options::three(), &mut seed(test), size).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_visitor_of_an_opening_gets_a_true_result() {
    let mut seed = seed("every_visitor_of_an_opening_gets_a_true_result");
    let size = opening::Parameters { earlier_orders: 100, ..small_opening(RACE) };
    opening::run(Options::three(), &mut seed, size).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_results_of_an_opening_are_true_though_the_leader_dies() {
    run_opening("the_results_of_an_opening_are_true_though_the_leader_dies", RACE, true).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn all_can_buy_on_nodes_with_fewer_connections_than_visitors() {
    let mut seed = seed("all_can_buy_on_nodes_with_fewer_connections_than_visitors");
    for http1 in [false, true] {
        let size =
            opening::Parameters { visitors: 400, units: 40, http1, max_connections: Some(100), ..small_opening(RACE) };
        opening::run(Options::three(), &mut seed, size).await.unwrap();
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_entrant_of_a_waiting_room_gets_a_true_result() {
    run_opening("every_entrant_of_a_waiting_room_gets_a_true_result", opening::Sale::Room, false).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_results_of_a_room_with_picks_are_true_though_the_leader_dies() {
    run_opening("the_results_of_a_room_with_picks_are_true_though_the_leader_dies", opening::Sale::Picks, true).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_script_gets_only_its_turns_and_the_leftovers_of_a_room_with_picks() {
    let mut seed = seed("a_script_gets_only_its_turns_and_the_leftovers_of_a_room_with_picks");
    let size = picks::Parameters { entrants: 12, drops: 2 };
    let run = async |cluster: &mut Cluster| picks::run(cluster, &mut seed, size).await;
    Cluster::with(picks::options(Options::three()), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn pages_of_many_drops_are_shown_in_the_right_language() {
    let mut seed = seed("pages_of_many_drops_are_shown_in_the_right_language");
    // In a round without a duration, each connection views one page. Only some of them fit into the cache.
    let options = Options::three().set("http", "page_cache_bytes", 128 << 10);
    let size = many_pages::Parameters { drops: 20, rounds: 4, round: Duration::ZERO };
    let run = async |cluster: &mut Cluster| many_pages::run(cluster, &mut seed, size).await;
    Cluster::with(many_pages::options(options), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn all_followers_are_notified_of_a_live_drop_with_few_log_entries() {
    let mut seed = seed("all_followers_are_notified_of_a_live_drop_with_few_log_entries");
    let size = many_followers::Parameters { followers: 5_000, streams: 300, times: 2, within: Duration::from_secs(2) };
    let run = async |cluster: &mut Cluster| many_followers::run(cluster, &mut seed, size).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn none_of_many_who_sign_in_at_once_is_refused() {
    let mut seed = seed("none_of_many_who_sign_in_at_once_is_refused");
    let (within, p99_max) = (Duration::from_secs(2), Duration::from_millis(250));
    let size = sign_in_rush::Parameters { people: 400, passwords: 100, within, rate: 50, p99_max };
    let run = async |cluster: &mut Cluster| sign_in_rush::run(cluster, &mut seed, size).await;
    Cluster::with(sign_in_rush::options(Options::three()), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn everybody_signs_in_by_passkey_or_session_after_an_opening() {
    let mut seed = seed("everybody_signs_in_by_passkey_or_session_after_an_opening");
    let run = async |cluster: &mut Cluster| come_back::check(cluster, &mut seed, 100, Duration::from_secs(1)).await;
    Cluster::with(come_back::options(Options::three().with_own_clocks()), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn all_nodes_give_the_same_search_results_even_after_an_index_rebuild() {
    let mut seed = seed("all_nodes_give_the_same_search_results_even_after_an_index_rebuild");
    let run = async |cluster: &mut Cluster| search::check(cluster, &mut seed, 1_000).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn search_pages_have_each_product_once_while_stock_comes_and_goes() {
    let mut seed = seed("search_pages_have_each_product_once_while_stock_comes_and_goes");
    let run = async |cluster: &mut Cluster| search_pages::check(cluster, &mut seed).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_device_hears_once_of_a_drop_though_the_leader_dies() {
    let mut seed = seed("each_device_hears_once_of_a_drop_though_the_leader_dies");
    let service = PushService::start().unwrap();
    let run =
        async |cluster: &mut Cluster| push::check(cluster, &service, &mut seed, 1_000, Duration::from_secs(5)).await;
    Cluster::with(push::options(Options::three()), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_log_does_not_grow_with_each_follower_who_hears() {
    let mut seed = seed("the_log_does_not_grow_with_each_follower_who_hears");
    let (relay, service) = (Relay::start(Upstream::Store).unwrap(), PushService::start().unwrap());
    let lead = Duration::from_secs(5);
    let run = async |cluster: &mut Cluster| reach::run(cluster, &relay, &service, &mut seed, 2_500, lead).await;
    Cluster::with(reach::options(Options::three(), &relay), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_with_a_slow_disk_raises_an_alarm_and_keeps_selling() {
    let seed = seed("a_leader_with_a_slow_disk_raises_an_alarm_and_keeps_selling");
    let run = async |cluster: &mut Cluster| slow_disk::run(cluster, &seed, false).await;
    Cluster::with(slow_disk::options(Options::three()), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn drops_of_many_items_are_bought_read_and_updated_live() {
    let seed = seed("drops_of_many_items_are_bought_read_and_updated_live");
    let size = many_items::Parameters { items: [10, 120], rounds: 1, round: Duration::from_millis(200) };
    let run = async |cluster: &mut Cluster| many_items::measure(cluster, &seed, size).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn cancelled_drop_releases_more_full_carts_than_one_tick_takes() {
    let seed = seed("cancelled_drop_releases_more_full_carts_than_one_tick_takes");
    let size = many_items::cancellation::Parameters { items: 120, carts: 12 };
    let run = async |cluster: &mut Cluster| many_items::cancellation::measure(cluster, &seed, size).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn payments_and_a_quiet_drop_go_before_a_crowd() {
    let seed = seed("payments_and_a_quiet_drop_go_before_a_crowd");
    let size = overload::Size { duration: Duration::from_secs(8), sync: Duration::from_millis(80), batch_commands: 16 };
    let run = async |cluster: &mut Cluster| overload::run(cluster, &seed, size).await;
    Cluster::with(overload::options(Options::three(), size), run).await.unwrap();
}
