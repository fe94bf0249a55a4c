//! The interface between the HTTP API and the node: write path, reads, and cluster status.

use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use livedrop_domain::machine::event_log::{self, EntryRecord, Meta};
use livedrop_domain::{FatalError, Feature, OperatorIdentity, Outcome, Request, Timestamp, TypedCommand, View};
use livedrop_proto::rest::admin::{Happened, Member, NodeStatus};
use livedrop_proto::rest::cluster::Cluster;
use livedrop_proto::rest::health::ClusterHealth;
use livedrop_telemetry::exposition::Exposition;
use tonic::Status;

use crate::health::Agreement;
use crate::propose::{Propose, ProposeError};
use crate::raft::OperatorCommand;
use crate::readiness::Check;

/// Reads the state as of one log index.
pub type ReadFn<'a> = &'a mut dyn FnMut(&dyn View, u64) -> Result<(), FatalError>;

/// Implemented by the node, and for tests by an in-memory version that runs the same domain.
pub trait Backend: Send + Sync + 'static {
    /// The write path.
    fn proposer(&self) -> &dyn Propose;

    /// Proposes a command that is not traced, and returns its outcome, within a deadline.
    fn propose(&self, request: Request) -> BoxFuture<'_, Result<Outcome, ProposeError>> {
        self.proposer().propose_traced(request, None)
    }

    /// The recorded spans and log messages of a request that failed, was slow or is traced, or the problems of an
    /// order, an email or a webhook's event.
    fn trace_request<'a>(&'a self, _request_id: &'a str) -> BoxFuture<'a, Happened> {
        std::future::ready(Happened { moments: vec![], silent: vec![] }).boxed()
    }

    /// Waits until this node has applied everything that was acknowledged before the call.
    fn linearizable(&self) -> BoxFuture<'_, Result<u64, ProposeError>>;

    /// Waits, for a second at most, until this node has applied `index`.
    fn wait_applied(&self, index: u64) -> BoxFuture<'_, Result<(), ProposeError>>;

    /// Reads this node's current state.
    fn read_state(&self, read_fn: ReadFn) -> Result<(), FatalError>;

    /// The time that this node uses: see [`NodeClock`](crate::clock::NodeClock).
    fn now(&self) -> Timestamp;

    /// The applied log index of this node.
    fn applied(&self) -> u64;

    /// The events of all entries up to this index were sent to those who follow them. 0 if that is not known.
    fn published(&self) -> u64 {
        0
    }

    /// The id of the leader, as far as this node knows.
    fn leader(&self) -> Option<u64>;

    /// The public view of the cluster.
    fn cluster(&self) -> Cluster;

    /// The health of all members, as of this node's last poll.
    fn health(&self) -> ClusterHealth {
        ClusterHealth::default()
    }

    /// How far the members share this node's values of these shared options, as of its last poll.
    fn agreement(&self, _paths: &[&str]) -> Agreement {
        Agreement::Unanimous
    }

    /// The status of this node, for operators.
    fn status(&self) -> NodeStatus;

    /// The latest status of all members, for operators.
    fn members(&self) -> Vec<Member> {
        Vec::new()
    }

    /// Has the leader execute an operator command; returns the last progress message.
    fn operate(&self, _by: OperatorIdentity, _change: OperatorCommand) -> BoxFuture<'_, Result<String, Status>> {
        std::future::ready(Err(Status::failed_precondition("there is no other node"))).boxed()
    }

    /// Adds the metrics of consensus and the store.
    fn collect(&self, to: &mut Exposition);

    /// Whether the state has a version at which this node serves. Every request asks, so it must be cheap.
    fn is_served(&self) -> bool {
        true
    }

    /// The readiness checks.
    fn checks(&self) -> Vec<Check>;

    /// Whether another node is healthy and not drained, as of this node's last poll.
    fn is_another_node_fit(&self) -> bool {
        false
    }

    /// Tells the other nodes whether this one is drained, so that they do not hand over to it.
    fn set_drained(&self, _is_drained: bool) {}

    /// Transfers leadership if this node leads and another one is fit to take over.
    fn transfer_leadership(&self) -> BoxFuture<'_, ()> {
        std::future::ready(()).boxed()
    }
}

impl dyn Backend {
    /// Whether the cluster has activated `feature`, so that every member supports it; `false` if the read fails.
    pub fn is_active(&self, feature: Feature) -> bool {
        read_state(self, |view| feature.is_active(view)).is_ok_and(|seen| seen.value)
    }

    /// As [`propose`](Backend::propose), for a command without idempotency key or operator, and with that command's
    /// reply. The reply of another command is a bug, which is logged; the outcome is then unknown.
    pub async fn propose_typed<C: TypedCommand>(
        &self,
        request_id: &str,
        command: C,
    ) -> Result<Outcome<C::Reply>, ProposeError> {
        self.propose(Request::new(request_id, command)).await?.typed::<C>().map_err(|error| {
            tracing::error!(%error, request_id, "the outcome of a command could not be read");
            ProposeError::Unknown
        })
    }
}

/// Runs `read_fn` on one consistent view of the state.
pub fn read_state<T>(
    backend: &dyn Backend,
    read_fn: impl FnOnce(&dyn View) -> Result<T, FatalError>,
) -> Result<Versioned<T>, FatalError> {
    let (mut read_fn, mut seen) = (Some(read_fn), None);
    backend.read_state(&mut |view, index| {
        let read_fn = read_fn.take().expect("`read_state` calls the closure once");
        seen = Some(Versioned { value: read_fn(view)?, index });
        Ok(())
    })?;
    Ok(seen.expect("a successful `read_state` has called the closure"))
}

/// A part of the event log.
#[derive(Debug)]
pub struct EventLogPage {
    /// The newest entry with commands.
    pub newest: Meta,
    /// The lowest index that was not trimmed.
    pub floor: u64,
    /// The records with their log indices, oldest first.
    pub records: Vec<(u64, EntryRecord)>,
}

/// Reads at most `limit` records of entries after `index`. Applying waits while their bytes are copied, but not while
/// they are decoded.
pub fn read_event_log(backend: &dyn Backend, index: u64, limit: usize) -> Result<Versioned<EventLogPage>, FatalError> {
    let Versioned { value: (newest, floor, rows), index } = read_state(backend, |view| {
        Ok((event_log::meta(view)?, event_log::floor(view)?, event_log::list_encoded_after(view, index, limit)?))
    })?;
    let decode = |(index, stored): (u64, Vec<u8>)| Ok::<_, FatalError>((index, event_log::decode(&stored)?));
    let records = rows.into_iter().map(decode).collect::<Result<Vec<_>, _>>()?;
    Ok(Versioned { value: EventLogPage { newest, floor, records }, index })
}

/// A value with the log index that it reflects.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Versioned<T> {
    pub value: T,
    pub index: u64,
}
