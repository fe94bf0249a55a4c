use std::time::Duration;

use futures_util::FutureExt;
use livedrop_consensus::raft::{JoinError, MemberChange, StartError};
use livedrop_proto::raft::VoteRequest;
use livedrop_proto::raft::raft_client::RaftClient;
use tokio::time::timeout;
use tonic::transport::Endpoint;
use tonic::{Code, Request, Status};

use super::cluster::{CLUSTER, Cluster, ClusterPlan, TIMEOUT};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_wiped_node_under_its_old_id_does_not_start() {
    let mut cluster = Cluster::of(3).await;
    let leader = cluster.leader().await;
    let lost = cluster.followers_of(leader)[0];
    let node = cluster.nodes.remove(&lost).unwrap();
    let address = node.address;
    node.stop().await;

    let wiped = cluster.plan.launch(lost, Some(address)).await;
    let error = timeout(TIMEOUT, wiped.start())
        .await
        .expect("the node learns of it in time")
        .err()
        .expect("the node must not start");
    let StartError::Join(JoinError::Wiped { node, .. }) = &error else { panic!("{error}") };
    assert_eq!(*node, lost);
    assert!(error.to_string().contains("a wiped node must return with a new id"), "{error}");

    assert!(cluster.write().await.result.is_ok(), "the other nodes keep working");
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_first_node_of_a_cluster_that_has_grown_begins_no_other_one_after_it_was_wiped() {
    let mut cluster = Cluster::of(1).await;
    for id in [2, 3] {
        let member = cluster.start_new_node(id).await;
        cluster.plan.register.lock().unwrap().insert(id, cluster.nodes[&id].incarnation);
        cluster.change(MemberChange::AddLearner { node: id, member }).await.expect("the node is new");
        cluster.change(MemberChange::Promote { node: id }).await.expect("it has joined");
    }
    let first = cluster.nodes.remove(&1).expect("it runs");
    let address = first.address;
    first.stop().await;

    // Its state has no registrations any more.
    cluster.plan.register = Default::default();
    let wiped = cluster.plan.launch(1, Some(address)).await;
    let error = match timeout(TIMEOUT, wiped.start()).await.expect("it waits for a moment only") {
        Err(StartError::Join(error)) => error,
        Err(error) => panic!("{error}"),
        // On a busy machine the others may call it later.
        Ok(node) => {
            let error = timeout(TIMEOUT, node.consensus.wait_until_excluded()).await.expect("the others call it");
            node.stop().await;
            error
        }
    };
    assert!(matches!(error, JoinError::LostData { node: 1, by: 2 | 3 }), "{error}");
    assert!(cluster.write().await.result.is_ok(), "the other nodes keep working");
    cluster.stop().await;
}

/// Asks node 1 for its vote, as node 2.
async fn ask_for_vote(cluster: &Cluster) -> Status {
    let channel = Endpoint::from_shared(format!("http://{}", cluster.nodes[&1].address)).unwrap().connect_lazy();
    let mut client = RaftClient::new(channel);
    loop {
        let mut request = Request::new(VoteRequest::default());
        request.metadata_mut().insert("livedrop-cluster", CLUSTER.parse().unwrap());
        request.metadata_mut().insert("livedrop-node", 2.into());
        request.metadata_mut().insert("livedrop-incarnation", "02".repeat(16).parse().unwrap());
        request.metadata_mut().insert("livedrop-to", 1.into());
        match client.vote(request).await.map(drop).expect_err("node 2 is no member") {
            // Node 1 is still applying its log.
            status if status.code() == Code::Unavailable => tokio::task::yield_now().await,
            status => return status,
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_is_alone_gives_no_vote_and_stops_if_it_never_knew_another_one() {
    let mut cluster = Cluster::of(1).await;
    assert_eq!(ask_for_vote(&cluster).await.code(), Code::PermissionDenied);
    let excluded = timeout(TIMEOUT, cluster.nodes[&1].consensus.wait_until_excluded()).await;
    assert!(matches!(excluded, Ok(JoinError::LostData { node: 1, by: 2 })), "{excluded:?}");

    // An operator has added a node to the configuration instead of inviting it.
    let member = cluster.plan.address(2).await;
    cluster.plan.members.insert(2, member);
    let second = cluster.plan.launch(2, None).await;
    let error = timeout(TIMEOUT, second.start()).await.expect("node 1 answers").err().expect("node 1 refuses it");
    assert!(error.to_string().contains("node 1 has a cluster of its own"), "{error}");
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_remained_alone_gives_no_vote_and_goes_on() {
    let cluster = Cluster::of(1).await;
    // It registers another node.
    assert!(cluster.write().await.result.is_ok());
    assert_eq!(ask_for_vote(&cluster).await.code(), Code::PermissionDenied);
    assert!(cluster.nodes[&1].consensus.wait_until_excluded().now_or_never().is_none());
    assert!(cluster.write().await.result.is_ok());
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_cluster_waits_for_a_quorum() {
    let mut plan = ClusterPlan::of(3).await;
    let first = plan.launch(1, None).await;
    let second = plan.launch(2, None).await;
    let mut alone = Box::pin(futures_util::future::join(first.start(), second.start()));
    // Two of three nodes must not start yet: the third may know that one of them was wiped.
    assert!(timeout(Duration::from_millis(1500), &mut alone).await.is_err());
    let third = plan.launch(3, None).await;
    let (two, third) = timeout(TIMEOUT, futures_util::future::join(alone, third.start())).await.unwrap();
    let nodes = [two.0, two.1, third].map(|node| node.map_err(|error| error.to_string()).unwrap());
    let cluster = Cluster { plan, nodes: nodes.into_iter().map(|node| (node.id, node)).collect() };
    assert!(cluster.write().await.result.is_ok());
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_with_another_incarnation_is_rejected() {
    let cluster = Cluster::of(3).await;
    let leader = cluster.leader().await;
    // From now on the others treat the leader as an impostor.
    cluster.plan.register.lock().unwrap().insert(leader, [0xff; 16]);
    let followers = cluster.followers_of(leader);
    // Callers are checked when a stream is opened.
    followers.iter().for_each(|id| cluster.plan.proxies[id].disconnect_all());
    let follower = followers[0];
    let next = cluster.nodes[&follower].wait_leader(|id| id != leader).await;
    assert_ne!(next, leader);
    cluster.stop().await;
}
