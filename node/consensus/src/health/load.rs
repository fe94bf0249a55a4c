//! What a node tells the others about its visitors.

use livedrop_proto::admin as pb;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Load {
    /// Its open event streams.
    pub streams: u64,
    /// The visitors that it can serve at an opening.
    pub capacity: u64,
    /// The visitors that it expects in the whole cluster.
    pub visitors: u64,
    /// Whether load balancers may send it visitors.
    pub is_ready: bool,
}

impl Load {
    pub(crate) fn to_pb(self) -> pb::Load {
        let Load { streams, capacity, visitors, is_ready } = self;
        pb::Load { streams, capacity, visitors, is_ready }
    }

    pub(crate) fn from_pb(load: pb::Load) -> Self {
        let pb::Load { streams, capacity, visitors, is_ready } = load;
        Load { streams, capacity, visitors, is_ready }
    }
}
