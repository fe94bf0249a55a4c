//! A cluster over TLS whose certificates are all replaced while it works.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use livedrop_consensus::tls::ReloadOutcome;

use super::cluster::{Cluster, payload, request};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nodes_with_certificates_elect_a_leader_forward_and_apply_the_same() {
    let cluster = Cluster::with_tls(3).await;
    let mut last = 0;
    for _ in 0..20 {
        let outcome = cluster.write().await;
        assert!(outcome.result.is_ok(), "{outcome:?}");
        last = outcome.index;
    }
    // Larger than one TLS record.
    let leader = cluster.leader().await;
    let many: Vec<_> = (0..5_000).map(|_| request()).collect();
    let outcomes = cluster.nodes[&leader].consensus.propose(payload(&many)).await.unwrap();
    last = outcomes.last().map_or(last, |outcome| outcome.index);
    cluster.assert_states_equal(last).await;
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn certificates_are_rotated_under_load_without_failures() {
    let mut cluster = Cluster::with_tls(3).await;
    let leader = cluster.leader().await;
    let (stop, done) = (Arc::new(AtomicBool::new(false)), Arc::new(AtomicU64::new(0)));
    let traffic = tokio::spawn({
        let (stop, done) = (stop.clone(), done.clone());
        let consensus = cluster.nodes[&leader].consensus.clone();
        async move {
            while !stop.load(Ordering::Acquire) {
                consensus.propose(payload(&[request()])).await.expect("no write fails");
                done.fetch_add(1, Ordering::Release);
            }
        }
    });
    let some_more = async || {
        let seen = done.load(Ordering::Acquire);
        while done.load(Ordering::Acquire) < seen + 20 {
            assert!(!traffic.is_finished(), "a write has failed");
            tokio::task::yield_now().await;
        }
    };
    some_more().await;
    let certificates = cluster.plan.certificates.as_ref().unwrap();
    // Rotates the authority: first all nodes trust both, then each presents a certificate of the new one, then the old
    // one is removed.
    let old = certificates.authority();
    certificates.replace_authority();
    let new = certificates.authority();
    certificates.write_authorities(&[&old, &new]);
    assert_eq!(certificates.reload(), [ReloadOutcome::Reloaded; 3]);
    some_more().await;
    for id in 1..=3 {
        certificates.issue_node(id);
        certificates.reload();
        some_more().await;
    }
    certificates.write_authorities(&[&new]);
    assert_eq!(certificates.reload(), [ReloadOutcome::Reloaded; 3]);
    some_more().await;
    assert_eq!(certificates.reload(), [ReloadOutcome::Unchanged; 3]);

    // Repeatedly opens new connections with the current certificates.
    let follower = cluster.followers_of(leader)[0];
    let address = cluster.nodes[&follower].address;
    let directory = cluster.nodes.remove(&follower).unwrap().stop().await;
    let restarted = cluster.plan.launch_in(follower, Some(address), directory).await.start().await.unwrap();
    cluster.nodes.insert(follower, restarted);
    some_more().await;
    stop.store(true, Ordering::Release);
    traffic.await.expect("no write has failed");
    let outcome = cluster.write().await;
    cluster.assert_states_equal(outcome.index).await;
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn invalid_new_certificates_are_ignored() {
    let cluster = Cluster::with_tls(1).await;
    let certificates = cluster.plan.certificates.as_ref().unwrap();
    let other = super::certificates::Certificates::of("test-shop");
    certificates.issue_node(2);
    // Another node's certificate; one of another authority; none.
    let pair =
        certificates.signed(|authority| authority.issue_node(None, 2, &[], super::certificates::today()).unwrap());
    let foreign = other.signed(|authority| authority.issue_node(None, 1, &[], super::certificates::today()).unwrap());
    for bad in [&pair, &foreign] {
        certificates.write_pair_files("node-1", bad);
        assert_eq!(certificates.reload(), [ReloadOutcome::Rejected]);
    }
    std::fs::remove_file(certificates.files("node-1").key).unwrap();
    assert_eq!(certificates.reload(), [ReloadOutcome::Rejected]);
    assert!(cluster.write().await.result.is_ok());
    certificates.issue_node(1);
    assert_eq!(certificates.reload(), [ReloadOutcome::Reloaded]);
    cluster.stop().await;
}
