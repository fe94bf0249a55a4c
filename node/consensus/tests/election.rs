use super::cluster::{Cluster, payload, request};
use livedrop_consensus::raft::{TransferError, WriteError};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn three_nodes_elect_a_leader_and_apply_the_same() {
    let cluster = Cluster::of(3).await;
    let leader = cluster.leader().await;
    let mut last = 0;
    for _ in 0..50 {
        let requests = [request(), request(), request()];
        let outcomes = cluster.nodes[&leader].consensus.propose(payload(&requests)).await.unwrap();
        assert_eq!(outcomes.len(), requests.len());
        assert!(outcomes.iter().all(|outcome| outcome.result.is_ok() && outcome.index > last), "{outcomes:?}");
        last = outcomes[0].index;
    }
    cluster.assert_states_equal(last).await;
    for node in cluster.nodes.values() {
        for other in cluster.nodes.keys() {
            let hash = node.consensus.state_hash(*other, last).await.unwrap();
            assert_eq!(hash.hash, node.reader.hash_at(last).unwrap(), "node {other} as reported to node {}", node.id);
            assert!(hash.applied >= last);
            assert_eq!(node.consensus.status_of(*other).await.unwrap().leader, Some(leader));
        }
    }
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_single_node_leads_itself() {
    let cluster = Cluster::of(1).await;
    assert!(cluster.write().await.result.is_ok());
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_follower_does_not_propose_and_names_the_leader() {
    let cluster = Cluster::of(3).await;
    let leader = cluster.leader().await;
    let follower = cluster.followers_of(leader)[0];
    let result = cluster.nodes[&follower].consensus.propose(payload(&[request()])).await;
    assert_eq!(result, Err(WriteError::NotLeader { leader: Some(leader) }));
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn leadership_is_transferred_on_request() {
    let cluster = Cluster::of(3).await;
    for _ in 0..6 {
        let leader = cluster.leader().await;
        cluster.write().await;
        let to = cluster.followers_of(leader)[0];
        // A follower that still catches up, or has not responded yet, cannot take over until a moment later.
        loop {
            match cluster.nodes[&leader].consensus.transfer_leader(to).await {
                Ok(()) => break,
                Err(TransferError::Behind { .. } | TransferError::Unresponsive(_)) => tokio::task::yield_now().await,
                Err(error) => panic!("{error}"),
            }
        }
        assert_eq!(cluster.leader().await, to);
    }
    let last = cluster.write().await.index;
    cluster.assert_states_equal(last).await;
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn leadership_is_transferred_by_the_leader_to_voters_only() {
    let cluster = Cluster::of(3).await;
    let leader = cluster.leader().await;
    let follower = cluster.followers_of(leader)[0];
    assert_eq!(cluster.nodes[&leader].consensus.transfer_leader(9).await, Err(TransferError::NotAVoter(9)));
    assert_eq!(
        cluster.nodes[&follower].consensus.transfer_leader(leader).await,
        Err(TransferError::NotLeader { leader: Some(leader) })
    );
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_leader_is_elected_when_the_leader_stops() {
    let mut cluster = Cluster::of(3).await;
    let before = cluster.write().await;
    let leader = cluster.leader().await;
    cluster.nodes.remove(&leader).unwrap().stop().await;
    let after = cluster.write().await;
    assert!(after.index > before.index);
    assert_ne!(cluster.leader().await, leader);
    cluster.assert_states_equal(after.index).await;
    cluster.stop().await;
}
