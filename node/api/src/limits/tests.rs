//! Three nodes in one process that call each other directly.

use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{OnceLock, Weak};

use futures_util::FutureExt;
use futures_util::future::BoxFuture;

use super::*;

#[derive(Default)]
struct InProcessPeers {
    nodes: OnceLock<Vec<Weak<ClusterLimiter>>>,
    disconnected: AtomicBool,
    lease_requests: AtomicUsize,
}

impl InProcessPeers {
    fn node(&self, id: u64) -> Option<Arc<ClusterLimiter>> {
        let cut = self.disconnected.load(Ordering::Relaxed);
        self.nodes.get().filter(|_| !cut)?.get(id as usize - 1)?.upgrade()
    }
}

impl OwnerClient for InProcessPeers {
    fn lease(&self, node: u64, request: pb::LeaseRequest) -> BoxFuture<'_, Option<pb::LeaseResponse>> {
        async move {
            self.lease_requests.fetch_add(1, Ordering::Relaxed);
            tokio::task::yield_now().await;
            Some(self.node(node)?.grant_leases(request))
        }
        .boxed()
    }

    fn guess(&self, node: u64, request: pb::GuessRequest) -> BoxFuture<'_, Option<pb::GuessResponse>> {
        async move { Some(self.node(node)?.record_login_for_peer(&request)) }.boxed()
    }
}

/// Refills slowly, so that the duration of a test does not matter.
const RATE: Rate = Rate { per_minute: 60, burst: 600 };

fn three_nodes(account: Rate) -> (Arc<InProcessPeers>, Vec<Arc<ClusterLimiter>>) {
    let peers = Arc::new(InProcessPeers::default());
    let options =
        Options { account, address: RATE, guests: RATE, declines: RATE, free_failures: 3, failures_per_address: RATE };
    let mut nodes = Vec::new();
    for own in 1..=3 {
        let (limits, refills) = ClusterLimiter::new(own, options.clone(), peers.clone());
        // As if the owners had not changed for a long time.
        limits.owners.set(3, 1..=3, true, 0);
        tokio::spawn(limits.clone().run_lease_client(refills));
        nodes.push(limits);
    }
    let _first = peers.nodes.set(nodes.iter().map(Arc::downgrade).collect());
    (peers, nodes)
}

fn account(name: u128) -> Subject {
    Subject { policy: Policy::Account, name }
}

/// How many of `requests` are allowed for one caller that alternates between the nodes.
async fn count_allowed(nodes: &[Arc<ClusterLimiter>], subject: Subject, requests: usize) -> usize {
    let one = async |at: usize| nodes[at].check(subject, Instant::now()).await.wait_ns.is_none();
    let mut through = 0;
    for begin in (0..requests).step_by(30) {
        let some = (begin..(begin + 30).min(requests)).map(|at| one(at % nodes.len()));
        through += futures_util::future::join_all(some).await.into_iter().filter(|yes| *yes).count();
    }
    through
}

#[tokio::test]
async fn the_limit_holds_across_three_nodes() {
    let (_wire, nodes) = three_nodes(RATE);
    for name in 0..20 {
        let through = count_allowed(&nodes, account(name), 6_000).await;
        assert!((540..=660).contains(&through), "{through} of caller {name}");
    }
}

#[tokio::test]
async fn a_small_limit_holds_as_well() {
    let (_wire, nodes) = three_nodes(Rate { per_minute: 1, burst: 10 });
    for name in 0..20 {
        let through = count_allowed(&nodes, account(name), 100).await;
        assert!((9..=11).contains(&through), "{through} of caller {name}");
    }
}

#[tokio::test]
async fn the_limit_of_a_key_holds_across_three_nodes() {
    let (_wire, nodes) = three_nodes(RATE);
    for name in 0..20 {
        // Ten at once, and the next one after ten seconds.
        let key = Subject { policy: Policy::Key { per_minute: 6 }, name };
        let through = count_allowed(&nodes, key, 100).await;
        assert!((9..=11).contains(&through), "{through} of key {name}");
    }
    let rate = |per_minute| nodes[0].rate(Policy::Key { per_minute });
    assert_eq!(rate(60), Rate { per_minute: 60, burst: 10 });
    assert_eq!(rate(6_000), rate(60), "at most that of an account");
}

#[tokio::test]
async fn a_caller_on_one_node_gets_the_whole_bucket() {
    let (_wire, nodes) = three_nodes(RATE);
    for node in &nodes {
        let alone = std::slice::from_ref(node);
        let through = count_allowed(alone, account(u128::from(node.owners.own()) + 100), 2_000).await;
        assert!((570..=660).contains(&through), "{through}");
    }
}

#[tokio::test]
async fn one_caller_does_not_use_up_anothers_bucket() {
    let (_wire, nodes) = three_nodes(RATE);
    count_allowed(&nodes, account(1), 2_000).await;
    assert_eq!(count_allowed(&nodes, account(2), 300).await, 300);
    let behind_the_same_address = Subject { policy: Policy::Address, name: 1 };
    assert_eq!(count_allowed(&nodes, behind_the_same_address, 300).await, 300);
}

#[tokio::test]
async fn partitioned_nodes_grant_their_share() {
    let (peers, nodes) = three_nodes(RATE);
    peers.disconnected.store(true, Ordering::Relaxed);
    let through = count_allowed(&nodes, account(1), 6_000).await;
    // The owner cannot tell that the others do not reach it, and grants the whole bucket.
    assert!((200..=600 + 2 * 230).contains(&through), "{through}");
}

#[tokio::test]
async fn an_unresponsive_owner_gives_a_caller_at_its_limit_nothing_more() {
    let (peers, nodes) = three_nodes(Rate { per_minute: 1, burst: 600 });
    count_allowed(&nodes, account(1), 3_000).await;
    peers.disconnected.store(true, Ordering::Relaxed);
    // Past the time for which the nodes remember that the bucket is empty, so that they ask the owner again.
    nodes.iter().for_each(|node| node.advance(120_000));
    let through = count_allowed(&nodes, account(1), 3_000).await;
    assert!(through <= 60, "{through}");
}

#[tokio::test]
async fn wrong_passwords_are_counted_once_for_all_nodes() {
    let (peers, nodes) = three_nodes(RATE);
    let mut allowed = 0;
    for at in 0..100 {
        allowed += usize::from(nodes[at % 3].record_login(Step::Begin, account(7)).await == 0);
    }
    assert_eq!(allowed, 3);
    nodes[0].record_login(Step::Right, account(7)).await;
    assert_eq!(nodes[1].record_login(Step::Begin, account(7)).await, 0);
    peers.disconnected.store(true, Ordering::Relaxed);
    let mut allowed = 0;
    for at in 0..100 {
        allowed += usize::from(nodes[at % 3].record_login(Step::Begin, account(8)).await == 0);
    }
    assert_eq!(allowed, 9, "three per node");
}

#[tokio::test]
async fn a_sign_in_without_a_response_from_its_owner_is_counted() {
    let recorder = metrics_exporter_prometheus::PrometheusBuilder::new().build_recorder();
    let _metrics = metrics::set_default_local_recorder(&recorder);
    let (peers, nodes) = three_nodes(RATE);
    peers.disconnected.store(true, Ordering::Relaxed);
    for node in &nodes {
        node.record_login(Step::Begin, account(7)).await;
    }
    // One of the nodes owns the account, and asks no other.
    let rendered = recorder.handle().render();
    assert!(rendered.lines().any(|line| line == "livedrop_limits_unanswered_total 2"), "{rendered}");
}

#[tokio::test]
async fn a_steady_caller_never_waits_for_the_owner_which_is_rarely_asked() {
    let (peers, nodes) = three_nodes(RATE);
    for node in &nodes {
        // Several times the credit, so that leases must be refilled in advance.
        for request in 0..100 {
            let verdict = node.check(account(1), Instant::now()).now_or_never();
            assert!(verdict.is_some_and(|verdict| verdict.wait_ns.is_none()), "request {request}: {verdict:?}");
            tokio::task::yield_now().await;
        }
    }
    let requests = peers.lease_requests.load(Ordering::Relaxed);
    assert!((2..=30).contains(&requests), "the owner was asked {requests} times");
}
