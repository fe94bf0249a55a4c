//! Membership changes under load, by operators and automatic.

use livedrop_harness::cluster::{Cluster, Options};
use livedrop_scenarios::membership_change::Victim;
use livedrop_scenarios::{automatic_membership, forced_removal, interrupted_changes, learner, membership};

use crate::seed;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn purchases_continue_during_membership_changes() {
    let mut seed = seed("purchases_continue_during_membership_changes");
    let run = async |cluster: &mut Cluster| membership::run(cluster, &mut seed, 2).await;
    Cluster::with(Options::three().with_extra_nodes(2), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_membership_change_survives_a_crash_of_the_leader() {
    interrupted("a_membership_change_survives_a_crash_of_the_leader", Victim::Leader).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_membership_change_survives_a_crash_of_its_subject() {
    let test = "a_membership_change_survives_a_crash_of_its_subject";
    interrupted(test, Victim::Subject).await;
}

/// One round; the scenario `interrupted-changes` kills during each of the steps.
async fn interrupted(test: &str, victim: Victim) {
    let mut seed = seed(test);
    // Not always the first step: it depends on the seed.
    let size = interrupted_changes::Parameters { victim, first_step: seed.below(2) as usize, rounds: 1 };
    let options = Options::three().with_extra_nodes(size.rounds * interrupted_changes::NEW_NODES_PER_ROUND);
    let run = async |cluster: &mut Cluster| interrupted_changes::run(cluster, &mut seed, size).await;
    Cluster::with(options, run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_wiped_node_cannot_rejoin_with_its_old_token() {
    let run = async |cluster: &mut Cluster| membership::rejoin_wiped_node(cluster).await;
    let refusal = Cluster::with(Options::three().with_extra_nodes(1), run).await.unwrap();
    assert!(refusal.contains("the token was used already"), "the refusal says why: {refusal}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_listens_on_every_interface_joins_and_starts_again() {
    let run = async |cluster: &mut Cluster| membership::join_on_every_interface(cluster).await;
    Cluster::with(Options::of(1).with_extra_nodes(1), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn adding_a_node_can_be_repeated_after_its_election() {
    let run = async |cluster: &mut Cluster| membership::repeat_add(cluster).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_learner_serves_reads_and_forwards_writes() {
    let mut seed = seed("a_learner_serves_reads_and_forwards_writes");
    let run = async |cluster: &mut Cluster| learner::run(cluster, &mut seed).await;
    Cluster::with(Options::three().with_extra_nodes(1), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn learners_are_promoted_and_dead_members_removed_automatically() {
    let run = async |cluster: &mut Cluster| automatic_membership::run(cluster).await;
    Cluster::with(automatic_membership::options(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn removing_a_needed_member_requires_force() {
    let seed = seed("removing_a_needed_member_requires_force");
    let run = async |cluster: &mut Cluster| forced_removal::run(cluster, &seed).await;
    Cluster::with(Options::three(), run).await.unwrap();
}
