use livedrop_consensus::raft::ConsensusSettings;

use super::cluster::{Cluster, ClusterPlan, payload, request};
use super::network::Network;
use super::proxy::LinkState;

/// Of five voters one is down, and the leader reaches only one of the others. The remaining three reach each other:
/// they are a majority if the node that the old leader still reaches grants its vote.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_partitioned_leader_does_not_prevent_an_election() {
    let mut plan = ClusterPlan::of(5).await;
    plan.settings = ConsensusSettings::default();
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
