//! The cluster's budget of calls to Stripe. One voter owns all its [`buckets`], whichever node leads. The others lease
//! only the calls that are waiting: Stripe counts by the second, so a stock of leased calls would exceed its limit.
//!
//! | owner | what a node does |
//! |---|---|
//! | this node, also alone or cut off | takes from its own buckets |
//! | another node | leases from it |
//! | one that does not respond | takes a voter's share from its own buckets, until it responds or is replaced |

mod buckets;
mod events;
#[cfg(test)]
mod tests;

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use bytes::{Buf, BufMut};
use futures_util::future::BoxFuture;
use livedrop_payments::stripe::budget::{Budget, Claim, Grant, Limits, Priority, Scope};
use livedrop_proto::limits as pb;

use super::ClusterLimiter;
use super::owners::{OwnerUnresponsive, Owners};
use buckets::Buckets;
use events::{EventClaim, Readers};

/// The policy in [`pb::Subject`].
const POLICY: u32 = 6;
/// The length of the name in [`pb::Subject`].
const NAME_BYTES: usize = 16;
/// The budget is one subject, so that one node has both buckets of a call.
const SUBJECT: u128 = 0;
/// How long to wait for the owner. A call to Stripe takes about as long, and can wait longer than a request.
const OWNER_TIMEOUT: Duration = Duration::from_millis(500);

pub(super) struct StripeBudget {
    /// Apart from those of requests, which count as unresponsive much sooner.
    pub owners: Owners,
    own: u64,
    buckets: Mutex<Buckets>,
    readers: Readers,
}

impl StripeBudget {
    pub fn new(own: u64, now: u64) -> Self {
        StripeBudget { owners: Owners::new(own, now), own, buckets: Mutex::default(), readers: Readers::default() }
    }

    /// Responds to another node, as the owner. `None` if it wants something else.
    pub fn grant(&self, want: &pb::Want, now: u64) -> Option<pb::Grant> {
        if let Some(claim) = EventClaim::from_pb(want) {
            let granted = u32::from(self.readers.claim(claim, now));
            return Some(pb::Grant { granted, left: granted, empty_ms: 0 });
        }
        let Message { claim, wanted, refusal } = Message::from_pb(want)?;
        let mut buckets = self.buckets();
        if let Some(scope) = refusal {
            buckets.cut(claim, scope, now);
        }
        Some(match buckets.take(claim, wanted, 1, now) {
            // Release 0.8.0 ignores a grant whose `left` is smaller.
            Grant::Calls(calls) => pb::Grant { granted: calls, left: calls, empty_ms: 0 },
            Grant::Wait(time) => {
                let empty_ms = u32::try_from(time.as_nanos().div_ceil(1_000_000)).unwrap_or(u32::MAX);
                pb::Grant { granted: 0, left: 0, empty_ms }
            }
        })
    }

    fn buckets(&self) -> MutexGuard<'_, Buckets> {
        self.buckets.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// What became of a message to the owner.
enum Reply {
    Granted(Grant),
    /// No other node keeps the budget.
    NoOtherOwner,
    Unresponsive,
}

impl ClusterLimiter {
    async fn take_stripe_calls(&self, claim: Claim, wanted: u32, now: impl Fn() -> u64) -> Grant {
        let nodes = match self.ask_stripe_owner(Message { claim, wanted, refusal: None }.to_pb()).await {
            Reply::Granted(grant) => return grant,
            Reply::NoOtherOwner => 1,
            Reply::Unresponsive => self.stripe.owners.members(),
        };
        self.stripe.buckets().take(claim, wanted, nodes, now())
    }

    async fn ask_stripe_owner(&self, want: pb::Want) -> Reply {
        let owner = match self.stripe.owners.remote_owner(SUBJECT, self.now()) {
            Ok(Some(owner)) => owner,
            Ok(None) => return Reply::NoOtherOwner,
            Err(OwnerUnresponsive) => return Reply::Unresponsive,
        };
        let request = pb::LeaseRequest { wants: vec![want] };
        let response = tokio::time::timeout(OWNER_TIMEOUT, self.owner_client.lease(owner, request)).await;
        match response.ok().flatten().and_then(|mut response| response.grants.pop()) {
            Some(grant) if grant.granted > 0 => Reply::Granted(Grant::Calls(grant.granted)),
            Some(grant) => Reply::Granted(Grant::Wait(Duration::from_millis(u64::from(grant.empty_ms)))),
            None => {
                self.stripe.owners.mark_unresponsive(owner, self.now());
                Reply::Unresponsive
            }
        }
    }
}

impl Budget for ClusterLimiter {
    fn take(&self, claim: Claim, wanted: u32) -> BoxFuture<'_, Grant> {
        Box::pin(self.take_stripe_calls(claim, wanted, || self.now()))
    }

    fn claim_event(&self, event: u64) -> BoxFuture<'_, bool> {
        Box::pin(async move {
            let claim = EventClaim { event, node: self.stripe.own };
            match self.ask_stripe_owner(claim.to_pb()).await {
                Reply::Granted(grant) => matches!(grant, Grant::Calls(_)),
                Reply::NoOtherOwner | Reply::Unresponsive => self.stripe.readers.claim(claim, self.now()),
            }
        })
    }

    fn report_refusal(&self, claim: Claim, scope: Scope) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            // Also here, since this node's buckets may be needed next.
            self.stripe.buckets().cut(claim, scope, self.now());
            self.ask_stripe_owner(Message { claim, wanted: 0, refusal: Some(scope) }.to_pb()).await;
        })
    }
}

/// A message to the owner. It includes the limits, which depend on a key that the owner may lack.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Message {
    claim: Claim,
    wanted: u32,
    refusal: Option<Scope>,
}

impl Message {
    fn to_pb(self) -> pb::Want {
        let mut name = Vec::with_capacity(NAME_BYTES);
        name.put_u8(self.claim.endpoint);
        name.put_u8(match self.claim.priority {
            Priority::Finish => 0,
            Priority::Start => 1,
            Priority::Background => 2,
        });
        name.put_u8(match self.refusal {
            None => 0,
            Some(Scope::Endpoint) => 1,
            Some(Scope::Total) => 2,
        });
        name.put_u32(self.claim.limits.per_endpoint);
        name.put_u32(self.claim.limits.total);
        name.resize(NAME_BYTES, 0);
        let subject = pb::Subject { policy: POLICY, name: name.into() };
        pb::Want { subject: Some(subject), wanted: self.wanted, owed: 0, returned: 0 }
    }

    fn from_pb(want: &pb::Want) -> Option<Self> {
        let subject = want.subject.as_ref()?;
        if subject.policy != POLICY || subject.name.len() != NAME_BYTES {
            return None;
        }
        let mut name = &subject.name[..];
        let endpoint = name.get_u8();
        let priority = match name.get_u8() {
            0 => Priority::Finish,
            1 => Priority::Start,
            _ => Priority::Background,
        };
        let refusal = match name.get_u8() {
            1 => Some(Scope::Endpoint),
            2 => Some(Scope::Total),
            _ => None,
        };
        let limits = Limits { per_endpoint: name.get_u32(), total: name.get_u32() };
        Some(Message { claim: Claim { endpoint, priority, limits }, wanted: want.wanted, refusal })
    }
}
