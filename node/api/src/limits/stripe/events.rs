//! Which node reads the payment of a webhook's event. If each node is an endpoint at Stripe, all of them get every event,
//! and their reads would multiply.

use std::convert::Infallible;

use bytes::{Buf, BufMut};
use livedrop_proto::limits as pb;
use quick_cache::sync::Cache;

use super::NAME_BYTES;

/// The policy in [`pb::Subject`].
const POLICY: u32 = 7;
const EVENTS_MAX: usize = 10_000;
/// How long an event stays with its node, in nanoseconds. Stripe repeats a failed delivery later than that, maybe to
/// another node.
const CLAIM_NS: u64 = 15_000_000_000;

/// A node asks to read the payment of an event.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct EventClaim {
    pub event: u64,
    pub node: u64,
}

impl EventClaim {
    pub fn to_pb(self) -> pb::Want {
        let mut name = Vec::with_capacity(NAME_BYTES);
        name.put_u64(self.event);
        name.put_u64(self.node);
        let subject = pb::Subject { policy: POLICY, name: name.into() };
        pb::Want { subject: Some(subject), wanted: 1, owed: 0, returned: 0 }
    }

    pub fn from_pb(want: &pb::Want) -> Option<Self> {
        let subject = want.subject.as_ref()?;
        if subject.policy != POLICY || subject.name.len() != NAME_BYTES {
            return None;
        }
        let mut name = &subject.name[..];
        Some(EventClaim { event: name.get_u64(), node: name.get_u64() })
    }
}

/// The nodes that have claimed recent events.
pub(super) struct Readers(Cache<u64, Reader>);

#[derive(Clone, Copy)]
struct Reader {
    node: u64,
    since: u64,
}

impl Default for Readers {
    fn default() -> Self {
        Readers(Cache::new(EVENTS_MAX))
    }
}

impl Readers {
    /// Whether the node may read. The first one may do so again, since its read can fail.
    pub fn claim(&self, claim: EventClaim, now: u64) -> bool {
        let new = Reader { node: claim.node, since: now };
        let Ok(reader) = self.0.get_or_insert_with(&claim.event, || Ok::<_, Infallible>(new));
        if now.saturating_sub(reader.since) >= CLAIM_NS {
            self.0.insert(claim.event, new);
            return true;
        }
        reader.node == claim.node
    }
}
