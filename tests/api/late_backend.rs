//! A node that falls behind when it writes.

use std::sync::Arc;

use futures_util::future::BoxFuture;
use livedrop_api::Parts;
use livedrop_api::event_streams;
use livedrop_consensus::backend::{Backend, ReadFn};
use livedrop_consensus::propose::{Propose, ProposeError};
use livedrop_consensus::readiness::Check;
use livedrop_domain::books::payments;
use livedrop_domain::{FatalError, Outcome, Request, Timestamp};
use livedrop_fakes::FakeBackend;
use livedrop_proto::rest::admin::NodeStatus;
use livedrop_proto::rest::cluster::Cluster;
use livedrop_telemetry::TraceContext;
use livedrop_telemetry::exposition::Exposition;

use crate::fixture::{Node, caller_limits};

/// Its writes are committed, but it never applies them.
struct LateBackend(Arc<FakeBackend>);

impl Propose for LateBackend {
    fn propose_traced(
        &self,
        request: Request,
        within: Option<TraceContext>,
    ) -> BoxFuture<'_, Result<Outcome, ProposeError>> {
        self.0.freeze_reads_for_good();
        self.0.propose_traced(request, within)
    }
}

impl Backend for LateBackend {
    fn proposer(&self) -> &dyn Propose {
        self
    }

    fn linearizable(&self) -> BoxFuture<'_, Result<u64, ProposeError>> {
        self.0.linearizable()
    }

    fn wait_applied(&self, index: u64) -> BoxFuture<'_, Result<(), ProposeError>> {
        self.0.wait_applied(index)
    }

    fn read_state(&self, read_fn: ReadFn) -> Result<(), FatalError> {
        self.0.read_state(read_fn)
    }

    fn now(&self) -> Timestamp {
        self.0.now()
    }

    fn applied(&self) -> u64 {
        self.0.applied()
    }

    fn leader(&self) -> Option<u64> {
        self.0.leader()
    }

    fn cluster(&self) -> Cluster {
        self.0.cluster()
    }

    fn status(&self) -> NodeStatus {
        self.0.status()
    }

    fn collect(&self, to: &mut Exposition) {
        self.0.collect(to);
    }

    fn checks(&self) -> Vec<Check> {
        self.0.checks()
    }
}

impl Node {
    /// Another node with the same state. It keeps that state from its first write on.
    pub fn falling_behind(&self) -> Node {
        let backend = Arc::new(self.backend.fork());
        let (streams, gateway) = (event_streams::Settings::default(), payments::Gateway::Sandbox);
        let parts = Node::parts(&backend, streams, caller_limits(), (gateway, None), None);
        let late = Arc::new(LateBackend(backend.clone()));
        Node::with_parts(backend, Parts { backend: late, ..parts })
    }
}
