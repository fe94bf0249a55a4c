//! Requests leases from the owners of buckets: batched per owner, with several requests in flight.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use livedrop_proto::limits as pb;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};

use super::{Caller, ClusterLimiter, OWNER_TIMEOUT, RefillRequest, Subject, subject_to_pb};

/// Leases requested at once.
const BATCH_REFILLS: usize = 1_000;
/// Requests in flight at once.
const IN_FLIGHT_MAX: usize = 8;
/// How often unused leases are returned.
const RETURN_INTERVAL: Duration = Duration::from_millis(500);

/// Queue of leases that need a refill.
pub struct RefillRequests(pub(super) mpsc::Receiver<RefillRequest>);

/// One lease within a request to an owner.
struct LeaseItem {
    subject: Subject,
    caller: Arc<Caller>,
    want: pb::Want,
}

impl ClusterLimiter {
    /// Requests refills and returns unused leases until the limiter is dropped.
    pub fn run_lease_client(self: Arc<Self>, refills: RefillRequests) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let RefillRequests(mut refills) = refills;
            let permits = Arc::new(Semaphore::new(IN_FLIGHT_MAX));
            let mut leases: HashMap<Subject, (u64, Arc<Caller>)> = HashMap::new();
            let mut interval = livedrop_consensus::clock::interval(RETURN_INTERVAL);
            loop {
                // Take the permit first: refills that arrive while all requests are in flight go into the next batch.
                let permit = permits.clone().acquire_owned().await.expect("the semaphore is never closed");
                let parts = tokio::select! {
                    refill = refills.recv() => match refill {
                        Some(first) => batch_by_owner(first, &mut refills, &mut leases),
                        None => return,
                    },
                    _ = interval.tick() => self.collect_unused(&mut leases),
                };
                let permit = Arc::new(permit);
                for (owner, parts) in parts {
                    tokio::spawn(self.clone().send_requests(owner, parts, permit.clone()));
                }
            }
        })
    }

    async fn send_requests(self: Arc<Self>, owner: u64, parts: Vec<LeaseItem>, _place: Arc<OwnedSemaphorePermit>) {
        let wants = parts.iter().map(|part| part.want.clone()).collect();
        let response =
            tokio::time::timeout(OWNER_TIMEOUT, self.owner_client.lease(owner, pb::LeaseRequest { wants })).await;
        let response = response.ok().flatten().filter(|response| response.grants.len() == parts.len());
        let now = self.now();
        match response {
            Some(response) => {
                for (part, grant) in parts.iter().zip(&response.grants) {
                    let size_max = self.lease_max(self.rate(part.subject.policy));
                    part.caller.lease().granted(grant, size_max, now);
                }
            }
            None => {
                self.owners.mark_unresponsive(owner, now);
                for part in &parts {
                    part.caller.lease().request_failed(&part.want);
                }
            }
        }
        for part in parts {
            part.caller.lease_updated.notify_waiters();
        }
    }

    /// Unused requests to return, by owner. Idle leases are dropped from `leases` until they are used again.
    fn collect_unused(&self, leases: &mut HashMap<Subject, (u64, Arc<Caller>)>) -> BTreeMap<u64, Vec<LeaseItem>> {
        let (now, mut back) = (self.now(), BTreeMap::<u64, Vec<LeaseItem>>::new());
        leases.retain(|subject, (owner, caller)| {
            let credit = self.credit(self.rate(subject.policy));
            let mut lease = caller.lease();
            let returned = lease.take_unused(credit, now);
            let at_rest = lease.is_idle(credit);
            if returned > 0 {
                let want = pb::Want { subject: Some(subject_to_pb(*subject)), wanted: 0, owed: 0, returned };
                let (subject, caller) = (*subject, caller.clone());
                back.entry(*owner).or_default().push(LeaseItem { subject, caller, want });
            }
            !at_rest
        });
        back
    }
}

/// All queued refills, by owner.
fn batch_by_owner(
    first: RefillRequest,
    refills: &mut mpsc::Receiver<RefillRequest>,
    leases: &mut HashMap<Subject, (u64, Arc<Caller>)>,
) -> BTreeMap<u64, Vec<LeaseItem>> {
    let mut parts: BTreeMap<u64, Vec<LeaseItem>> = BTreeMap::new();
    let more = std::iter::from_fn(|| refills.try_recv().ok());
    for RefillRequest { owner, subject, caller } in std::iter::once(first).chain(more).take(BATCH_REFILLS) {
        let want = caller.lease().build_request(subject_to_pb(subject));
        leases.insert(subject, (owner, caller.clone()));
        parts.entry(owner).or_default().push(LeaseItem { subject, caller, want });
    }
    parts
}
