use std::time::Duration;

use super::cluster::{Cluster, ClusterPlan, Node, TIMEOUT, payload, request};
use super::network::Network;
use super::proxy::LinkState;

/// Of five voters one is down, and the leader reaches only one of the others. The remaining three reach each other:
/// they are a majority if the node that the old leader still reaches grants its vote.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_partitioned_leader_does_not_prevent_an_election() {
    let mut plan = ClusterPlan::of(5).await;
    let ways = Network::between(&plan.members).await;
    plan.network = Some(ways.clone());
    let mut cluster = Cluster::start(plan).await;
    let down = cluster.followers_of(cluster.leader().await)[0];
    cluster.nodes.remove(&down).unwrap().stop().await;
    cluster.write().await;
    let old = cluster.leader().await;
    let lost = &cluster.followers_of(old)[1..];

    lost.iter().for_each(|node| ways.set(old, *node, LinkState::BlackHole));
    let last = loop {
        let new = cluster.nodes[&lost[0]].wait_leader(|leader| leader != old).await;
        if let Ok(outcomes) = cluster.nodes[&new].consensus.propose(payload(&[request()])).await {
            break outcomes[0].index;
        }
    };

    lost.iter().for_each(|node| ways.set(old, *node, LinkState::Up));
    cluster.assert_states_equal(last).await;
    cluster.stop().await;
}

async fn wait_for_readiness(node: &Node, is_ready: bool) {
    let polling = async {
        while node.consensus.leader_checks().iter().all(|check| check.problem.is_none()) != is_ready {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    assert!(tokio::time::timeout(TIMEOUT, polling).await.is_ok(), "{:?}", node.consensus.leader_checks());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_follower_is_ready_only_while_calls_work_in_both_directions() {
    let mut plan = ClusterPlan::of(3).await;
    let ways = Network::between(&plan.members).await;
    plan.network = Some(ways.clone());
    let cluster = Cluster::start(plan).await;

    for is_outgoing in [true, false] {
        let follower = cluster.followers_of(cluster.leader().await)[0];
        let set_calls = |state| {
            for other in cluster.followers_of(follower) {
                let (from, to) = if is_outgoing { (follower, other) } else { (other, follower) };
                ways.set_calls(from, to, state);
            }
        };

        wait_for_readiness(&cluster.nodes[&follower], true).await;
        set_calls(LinkState::BlackHole);
        // A log that is behind keeps the follower from winning an election.
        cluster.write().await;
        wait_for_readiness(&cluster.nodes[&follower], false).await;
        set_calls(LinkState::Up);
        wait_for_readiness(&cluster.nodes[&follower], true).await;
    }
    cluster.stop().await;
}
