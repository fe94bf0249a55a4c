use std::time::Duration;

use tokio::time::Instant;

use super::cluster::{Cluster, payload, request};
use super::proxy::LinkState;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_unreachable_follower_stops_no_commit_and_causes_no_election() {
    let cluster = Cluster::of(3).await;
    let leader = cluster.leader().await;
    let term = cluster.nodes[&leader].consensus.leadership().borrow().term;
    let lost = cluster.followers_of(leader)[0];
    cluster.set_link(lost, LinkState::BlackHole);

    // Long enough for all timeouts and keep-alives of the lost node to pass several times.
    let until = Instant::now() + Duration::from_secs(7);
    let mut last = 0;
    while Instant::now() < until {
        last = cluster.nodes[&leader].consensus.propose(payload(&[request()])).await.unwrap()[0].index;
    }
    let now = cluster.nodes[&leader].consensus.leadership().borrow().clone();
    assert!(now.is_leader && now.has_quorum && now.term == term, "{now:?}");

    cluster.set_link(lost, LinkState::Up);
    cluster.assert_states_equal(last).await;
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn reconnects_to_a_stopped_follower_back_off() {
    let mut cluster = Cluster::of(3).await;
    let leader = cluster.leader().await;
    let gone = cluster.followers_of(leader)[0];
    cluster.nodes.remove(&gone).expect("the node is running").stop().await;

    let proxy = &cluster.plan.proxies[&gone];
    let (calls, began) = (proxy.connections(), Instant::now());
    while began.elapsed() < Duration::from_secs(2) {
        cluster.nodes[&leader].consensus.propose(payload(&[request()])).await.unwrap();
    }
    let (calls, took) = (proxy.connections() - calls, began.elapsed());
    // Heartbeats, entries and reconnects amount to some tens; without backoff there would be thousands.
    assert!(calls < 100 * took.as_secs(), "{calls} calls in {took:?}");
    cluster.stop().await;
}
