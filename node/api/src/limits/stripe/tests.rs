//! The tests name the time, so their results do not depend on how long they take.

use std::sync::{Arc, OnceLock};

use livedrop_consensus::raft::{LeaseProvider, OwnerClient};

use super::*;
use crate::limits::{Options, Rate, START_NS};

const MS: u64 = 1_000_000;
const SECOND: u64 = 1_000 * MS;
const LIVE: Limits = Limits { per_endpoint: 25, total: 100 };
const TEST_MODE: Limits = Limits { per_endpoint: 25, total: 25 };

fn claim(endpoint: u8, priority: Priority, limits: Limits) -> Claim {
    Claim { endpoint, priority, limits }
}

fn calls(grant: Grant) -> u32 {
    match grant {
        Grant::Calls(calls) => calls,
        Grant::Wait(_) => 0,
    }
}

/// How many calls each claim gets in a second, if all ask every millisecond.
fn calls_in_a_second<const N: usize>(buckets: &mut Buckets, claims: [Claim; N], from: u64) -> [u32; N] {
    let mut granted = [0; N];
    for ms in 0..1_000 {
        for (claim, granted) in claims.iter().zip(&mut granted) {
            *granted += calls(buckets.take(*claim, 1, 1, from + ms * MS));
        }
    }
    granted
}

#[test]
fn no_second_has_more_calls_than_the_total_limit() {
    let mut buckets = Buckets::default();
    let claims = [0, 1, 2, 3, 4].map(|endpoint| claim(endpoint, Priority::Finish, LIVE));
    for second in 0..3 {
        let total: u32 = calls_in_a_second(&mut buckets, claims, START_NS + second * SECOND).iter().sum();
        assert!((89..=100).contains(&total), "{total} in second {second}");
    }
}

#[test]
fn results_go_before_new_payments_and_those_before_background_work() {
    let mut buckets = Buckets::default();
    let background = claim(0, Priority::Background, TEST_MODE);
    let start = claim(1, Priority::Start, TEST_MODE);
    let finish = claim(2, Priority::Finish, TEST_MODE);
    calls_in_a_second(&mut buckets, [finish], START_NS);
    let granted = calls_in_a_second(&mut buckets, [background, start, finish], START_NS + SECOND);
    assert!(matches!(granted, [0, 0, 22..=23]), "{granted:?}");
    let granted = calls_in_a_second(&mut buckets, [background, start], START_NS + 2 * SECOND);
    assert!(matches!(granted, [0, 21..=23]), "{granted:?}");
    let granted = calls_in_a_second(&mut buckets, [background], START_NS + 3 * SECOND);
    assert!(matches!(granted, [21..=23]), "{granted:?}");
}

#[test]
fn a_busy_endpoint_gets_its_limit_and_leaves_the_rest_to_others() {
    let mut buckets = Buckets::default();
    let claims = [claim(0, Priority::Finish, LIVE), claim(1, Priority::Background, LIVE)];
    calls_in_a_second(&mut buckets, claims, START_NS);
    assert_eq!(calls_in_a_second(&mut buckets, claims, START_NS + SECOND), [25, 25]);
}

#[test]
fn refusals_lower_the_rate_until_it_recovers() {
    let mut buckets = Buckets::default();
    let claim = claim(0, Priority::Finish, Limits { per_endpoint: 1_000, total: 100 });
    // After the burst, the wait is the time between two calls.
    let rate_at = |buckets: &mut Buckets, now| {
        assert_eq!(buckets.take(claim, 100, 1, now), Grant::Calls(10));
        let Grant::Wait(gap) = buckets.take(claim, 1, 1, now) else { panic!("the bucket is empty") };
        SECOND / u64::try_from(gap.as_nanos()).unwrap()
    };
    for _ in 0..20 {
        buckets.cut(claim, Scope::Total, START_NS);
    }
    assert_eq!(rate_at(&mut buckets, START_NS), 67, "refusals of one moment count once");
    for second in 1..=20 {
        buckets.cut(claim, Scope::Total, START_NS + second * SECOND);
    }
    assert_eq!(rate_at(&mut buckets, START_NS + 20 * SECOND), 22, "a quarter remains");
    assert_eq!(rate_at(&mut buckets, START_NS + 95 * SECOND), 90);
}

/// Node 1, as the other nodes see it.
enum Owner {
    Current(OnceLock<Arc<ClusterLimiter>>),
    Silent,
}

impl OwnerClient for Owner {
    fn lease(&self, _: u64, request: pb::LeaseRequest) -> BoxFuture<'_, Option<pb::LeaseResponse>> {
        let want = &request.wants[0];
        let grant = match self {
            Owner::Current(node) => node.get().unwrap().stripe.grant(want, START_NS),
            Owner::Silent => None,
        };
        Box::pin(std::future::ready(grant.map(|grant| pb::LeaseResponse { grants: vec![grant] })))
    }

    fn guess(&self, _: u64, _: pb::GuessRequest) -> BoxFuture<'_, Option<pb::GuessResponse>> {
        Box::pin(std::future::ready(None))
    }
}

/// A node of a cluster with three voters, of which only node 1 can be the owner.
fn node(id: u64, owner: &Arc<Owner>) -> Arc<ClusterLimiter> {
    let rate = Rate { per_minute: 1, burst: 1 };
    let options = Options {
        account: rate,
        address: rate,
        guests: rate,
        declines: rate,
        free_failures: 1,
        failures_per_address: rate,
    };
    let (node, _refills) = ClusterLimiter::new(id, options, owner.clone());
    node.set_owners(3, &[1], false);
    node
}

/// The owner, another voter and a learner.
fn three_nodes() -> [Arc<ClusterLimiter>; 3] {
    let owner = Arc::new(Owner::Current(OnceLock::new()));
    let nodes = [1, 2, 9].map(|id| node(id, &owner));
    let Owner::Current(first) = &*owner else { panic!("it was made above") };
    first.get_or_init(|| nodes[0].clone());
    nodes
}

async fn take(node: &ClusterLimiter, wanted: u32) -> Grant {
    node.take_stripe_calls(claim(0, Priority::Finish, LIVE), wanted, || START_NS).await
}

#[tokio::test]
async fn all_nodes_draw_on_the_owners_buckets_and_learn_of_a_refusal() {
    let nodes = three_nodes();
    assert_eq!(take(&nodes[0], 1).await, Grant::Calls(1));
    assert_eq!(take(&nodes[1], 2).await, Grant::Calls(2));
    assert_eq!(take(&nodes[2], 2).await, Grant::Calls(1));
    for node in &nodes {
        assert_eq!(take(node, 1).await, Grant::Wait(Duration::from_millis(40)));
    }

    let other = claim(1, Priority::Finish, LIVE);
    nodes[1].report_refusal(other, Scope::Endpoint).await;
    assert_eq!(nodes[2].take(other, 9).await, Grant::Calls(4));
    assert_eq!(nodes[2].take(other, 1).await, Grant::Wait(Duration::from_millis(54)));
}

#[tokio::test]
async fn without_its_owner_a_node_takes_a_share() {
    let node = node(2, &Arc::new(Owner::Silent));
    assert_eq!(take(&node, 100).await, Grant::Calls(4));
    assert_eq!(take(&node, 1).await, Grant::Wait(Duration::from_millis(120)));
}

#[tokio::test]
async fn a_node_that_replaces_the_owner_has_the_whole_budget() {
    let node = node(2, &Arc::new(Owner::Silent));
    node.set_owners(3, &[], true);
    assert_eq!(take(&node, 100).await, Grant::Calls(4));
    assert_eq!(take(&node, 1).await, Grant::Wait(Duration::from_millis(40)));
}

#[tokio::test]
async fn one_node_reads_for_an_event_that_all_have_got() {
    let [owner, voter, learner] = three_nodes();
    assert!(voter.claim_event(7).await);
    assert!(!learner.claim_event(7).await);
    assert!(voter.claim_event(7).await, "its read may have failed");
    assert!(learner.claim_event(8).await);
    let own_claim = EventClaim { event: 7, node: 1 };
    assert!(!owner.stripe.readers.claim(own_claim, START_NS + 14 * SECOND));
    assert!(owner.stripe.readers.claim(own_claim, START_NS + 15 * SECOND));
    assert!(node(2, &Arc::new(Owner::Silent)).claim_event(7).await);
}

#[test]
fn a_message_reaches_the_owner_unchanged() {
    for (priority, refusal) in
        [(Priority::Finish, None), (Priority::Start, Some(Scope::Endpoint)), (Priority::Background, Some(Scope::Total))]
    {
        let message = Message { claim: claim(7, priority, LIVE), wanted: 3, refusal };
        assert_eq!(Message::from_pb(&message.to_pb()), Some(message));
    }
}
