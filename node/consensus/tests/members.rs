use livedrop_consensus::raft::{ChangeError, MemberChange};
use livedrop_store::types::Member;
use tokio::time::{Instant, timeout};

use super::cluster::{Cluster, TIMEOUT, deadline};

impl Cluster {
    /// Starts a node that is not a member yet, and returns its address.
    pub async fn start_new_node(&mut self, id: u64) -> Member {
        let member = self.plan.address(id).await;
        let launch = self.plan.launch(id, None).await;
        let node = timeout(TIMEOUT, launch.start())
            .await
            .expect("the node starts without waiting")
            .expect("it starts without an error");
        self.nodes.insert(id, node);
        member
    }

    pub async fn change(&self, change: MemberChange) -> Result<(), ChangeError> {
        let leader = self.leader_of_members().await;
        self.nodes[&leader].consensus.change_members(&change, deadline()).await
    }

    /// Like `leader`, but not all nodes of the test are members.
    async fn leader_of_members(&self) -> u64 {
        self.nodes[&1].wait_leader(|leader| self.nodes.contains_key(&leader)).await
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_joins_becomes_a_voter_and_leads_at_once() {
    let mut cluster = Cluster::of(3).await;
    let index = cluster.write().await.index;
    let member = cluster.start_new_node(4).await;
    for _ in 0..2 {
        cluster
            .change(MemberChange::AddLearner { node: 4, member: member.clone() })
            .await
            .expect("adding a learner is idempotent");
    }
    timeout(TIMEOUT, cluster.nodes[&4].reader.wait_applied(index)).await.expect("the new node receives the log");
    for _ in 0..2 {
        cluster.change(MemberChange::Promote { node: 4 }).await.expect("promoting is idempotent");
    }
    let leader = cluster.leader().await;
    let seen = cluster.nodes[&leader].consensus.membership();
    assert_eq!((seen.voters.len(), seen.settled), (4, true));
    if leader != 4 {
        // A voter that was a learner a moment ago (openraft issue 1805).
        while cluster.nodes[&leader].consensus.transfer_leader(4).await.is_err() {
            tokio::task::yield_now().await;
        }
    }
    assert_eq!(cluster.leader().await, 4);
    let index = cluster.write().await.index;
    cluster.assert_states_equal(index).await;
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_joins_after_a_long_log_starts_from_a_snapshot() {
    let mut cluster = Cluster::of(1).await;
    let mut index = 0;
    while index < 1_100 {
        index = cluster.write().await.index;
    }

    let member = cluster.start_new_node(2).await;
    cluster.change(MemberChange::AddLearner { node: 2, member }).await.expect("the node is new");
    let next = cluster.write().await.index;
    cluster.assert_states_equal(next).await;

    let [leader, new] = [1, 2].map(|id| cluster.nodes[&id].consensus.status());
    assert!(new.snapshot_index >= Some(index), "the new node has executed the log: {new:?}");
    assert!(leader.purged_index <= Some(1), "the leader has purged what a follower may need: {leader:?}");
    cluster.stop().await;
}

/// Its first entry is not committed yet, so consensus refuses the change at first.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_accepts_a_change_in_the_moment_of_its_election() {
    let mut cluster = Cluster::of(3).await;
    let member = cluster.start_new_node(4).await;
    let leader = cluster.leader_of_members().await;
    let heir = &cluster.nodes[&(leader % 3 + 1)].consensus;
    let transfer = async {
        while heir.leader() != Some(heir.node_id()) {
            let _may_be_behind = cluster.nodes[&leader].consensus.transfer_leader(heir.node_id()).await;
            tokio::task::yield_now().await;
        }
    };
    let change = async {
        heir.leadership().wait_for(|seen| seen.is_leader).await.expect("consensus runs");
        heir.change_members(&MemberChange::AddLearner { node: 4, member }, deadline()).await
    };
    let ((), changed) = timeout(TIMEOUT, async { tokio::join!(transfer, change) }).await.expect("it takes over");
    assert!(!matches!(changed, Err(ChangeError::Refused(_))), "{changed:?}");
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replaced_voter_is_removed_and_the_new_one_votes() {
    let mut cluster = Cluster::of(3).await;
    let leader = cluster.leader().await;
    let old = *cluster.followers_of(leader).iter().find(|id| **id != 1).expect("there are two followers");
    let member = cluster.start_new_node(4).await;
    cluster.change(MemberChange::AddLearner { node: 4, member }).await.expect("the node is new");
    cluster.change(MemberChange::Replace { old, new: 4 }).await.expect("a replacement is one change");
    cluster.change(MemberChange::Replace { old, new: 4 }).await.expect("the change is idempotent");
    let seen = cluster.nodes[&leader].consensus.membership();
    assert!(seen.voters.contains(&4) && !seen.nodes.contains_key(&old) && seen.voters.len() == 3, "{seen:?}");
    cluster.nodes.remove(&old).expect("the node is running").stop().await;
    assert!(cluster.write().await.result.is_ok());
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn concurrent_membership_changes_are_serialized_or_rejected() {
    let mut cluster = Cluster::of(3).await;
    let leader = cluster.leader().await;
    let (four, five) = (cluster.start_new_node(4).await, cluster.start_new_node(5).await);
    let consensus = cluster.nodes[&leader].consensus.clone();
    let add = |node, member: Member| {
        let consensus = consensus.clone();
        async move { consensus.change_members(&MemberChange::AddLearner { node, member }, deadline()).await }
    };
    let both = futures_util::future::join(add(4, four.clone()), add(5, five.clone())).await;
    // Each change may be based on a membership that the other has changed meanwhile, but none is left incomplete.
    assert!(both.0.is_ok() || both.1.is_ok(), "{both:?}");
    let seen = consensus.membership();
    assert_eq!(seen.nodes.contains_key(&4), both.0.is_ok());
    assert_eq!(seen.nodes.contains_key(&5), both.1.is_ok());
    assert!(seen.settled);
    add(4, four).await.expect("a retry succeeds");
    add(5, five).await.expect("a retry succeeds");
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_follower_rejects_membership_changes_and_names_the_leader() {
    let cluster = Cluster::of(3).await;
    let leader = cluster.leader().await;
    let follower = cluster.followers_of(leader)[0];
    let error =
        cluster.nodes[&follower].consensus.change_members(&MemberChange::Remove { node: leader }, Instant::now()).await;
    assert_eq!(error, Err(ChangeError::NotLeader { leader: Some(leader) }));
    cluster.stop().await;
}
