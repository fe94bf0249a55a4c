//! Identifies and authorizes callers of the peer port.
//!
//! The metadata of every call contains the caller's cluster id, node id and incarnation (of its data directory), and
//! the id of the target node. Callers of other clusters are rejected. So is a node that returns with its old id and
//! another data directory: it has lost votes and log entries that the others rely on, which could create two
//! majorities.

use std::sync::Arc;

use livedrop_domain::operating::members;
use tonic::metadata::{Ascii, MetadataMap, MetadataValue};
use tonic::service::Interceptor;
use tonic::{Code, Request, Status};

use livedrop_serializers::format::{hex, unhex};

const CLUSTER: &str = "livedrop-cluster";
const NODE: &str = "livedrop-node";
const INCARNATION: &str = "livedrop-incarnation";
const TO: &str = "livedrop-to";
/// Marks a rejection of an evicted node.
const EVICTED: &str = "livedrop-left-behind";

/// A random id of a data directory, created on its first use.
pub type Incarnation = [u8; 16];

/// A node's registration in the replicated state.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Registration {
    pub incarnation: Incarnation,
    /// The removal was recorded; the node may belong to the membership a little longer.
    pub removed: bool,
}

/// Looks up a node's registration in the replicated state.
pub type RegistrationLookup = Arc<dyn Fn(u64) -> Option<Registration> + Send + Sync>;

/// How a node identifies itself to its peers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Identity {
    pub cluster_id: String,
    pub node_id: u64,
    pub incarnation: Incarnation,
}

/// Adds this node's identity to every call to one peer.
#[derive(Clone)]
pub(super) struct IdentityHeaders {
    cluster: MetadataValue<Ascii>,
    node: MetadataValue<Ascii>,
    incarnation: MetadataValue<Ascii>,
    to: MetadataValue<Ascii>,
}

impl IdentityHeaders {
    /// Rejects a cluster id that is not visible ASCII and so not valid in a header.
    pub(super) fn new(identity: &Identity, to: u64) -> Result<Self, InvalidClusterId> {
        let cluster = identity.cluster_id.parse().map_err(|_| InvalidClusterId(identity.cluster_id.clone()))?;
        let incarnation = hex(&identity.incarnation).parse().expect("hex digits are visible ASCII");
        Ok(Self { cluster, node: identity.node_id.into(), incarnation, to: to.into() })
    }
}

#[derive(Debug, thiserror::Error)]
#[error("the cluster id {0:?} must consist of visible ASCII characters")]
pub struct InvalidClusterId(String);

impl Interceptor for IdentityHeaders {
    fn call(&mut self, mut request: Request<()>) -> Result<Request<()>, Status> {
        let metadata = request.metadata_mut();
        metadata.insert(CLUSTER, self.cluster.clone());
        metadata.insert(NODE, self.node.clone());
        metadata.insert(INCARNATION, self.incarnation.clone());
        metadata.insert(TO, self.to.clone());
        Ok(request)
    }
}

/// Checks that a call comes from this cluster and is meant for this node; returns the caller.
pub(super) fn caller(identity: &Identity, metadata: &MetadataMap) -> Result<(u64, Incarnation), Status> {
    let text = |key: &str| metadata.get(key).and_then(|value| value.to_str().ok());
    let number = |key: &str| text(key).and_then(|value| value.parse::<u64>().ok());
    let cluster = text(CLUSTER).ok_or_else(|| Status::unauthenticated("the call has no cluster id"))?;
    if cluster != identity.cluster_id {
        return Err(Status::permission_denied(format!(
            "this node belongs to cluster {:?}, but the caller to cluster {cluster:?}",
            identity.cluster_id
        )));
    }
    let node = number(NODE).ok_or_else(|| Status::unauthenticated("the call has no node id"))?;
    let incarnation = text(INCARNATION).and_then(unhex);
    let incarnation = incarnation.ok_or_else(|| Status::unauthenticated("the call has no incarnation"))?;
    match number(TO) {
        Some(to) if to == identity.node_id => Ok((node, incarnation)),
        _ => Err(Status::failed_precondition(format!(
            "this is node {}, but the call is for node {}",
            identity.node_id,
            text(TO).unwrap_or("unknown")
        ))),
    }
}

/// Whether the call comes from a node.
pub(super) fn is_from_node(metadata: &MetadataMap) -> bool {
    metadata.contains_key(NODE)
}

/// Rejects a caller that is registered with another incarnation, or that was removed and has left the membership.
/// Returns whether it is registered.
pub(super) fn check_registration(
    registered: &RegistrationLookup,
    node: u64,
    incarnation: Incarnation,
    is_member: impl FnOnce() -> bool,
) -> Result<bool, Status> {
    match registered(node) {
        Some(known) if known.incarnation == members::EVICTED => Err(evicted(node)),
        Some(known) if known.incarnation != incarnation => Err(Status::permission_denied(format!(
            "node {node} is registered with another data directory; a wiped node must return with a new id"
        ))),
        Some(known) if known.removed && !is_member() => Err(Status::permission_denied(format!(
            "node {node} was removed from this cluster; its id is never used again"
        ))),
        known => Ok(known.is_some()),
    }
}

fn evicted(node: u64) -> Status {
    let why = format!(
        "node {node} was evicted when this cluster was recovered from the loss of its majority; its data is outdated, \
        so it can only return with an empty directory and a new id"
    );
    let mut metadata = MetadataMap::new();
    metadata.insert(EVICTED, MetadataValue::from_static("yes"));
    Status::with_metadata(Code::PermissionDenied, why, metadata)
}

/// Whether the peer rejected this node because the cluster was recovered without it.
pub(super) fn is_evicted(status: &Status) -> bool {
    status.code() == Code::PermissionDenied && status.metadata().contains_key(EVICTED)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn identity(node_id: u64) -> Identity {
        Identity { cluster_id: "shop".into(), node_id, incarnation: [node_id as u8; 16] }
    }

    fn call(from: &Identity, to: u64) -> MetadataMap {
        let introduced = IdentityHeaders::new(from, to).unwrap().call(Request::new(())).unwrap();
        introduced.metadata().clone()
    }

    #[test]
    fn a_caller_of_this_cluster_is_identified_by_its_metadata() {
        let identity_of_caller = caller(&identity(2), &call(&identity(1), 2)).unwrap();
        assert_eq!(identity_of_caller, (1, [1; 16]));
    }

    #[test]
    fn a_caller_of_another_cluster_is_rejected() {
        let foreign = Identity { cluster_id: "other".into(), ..identity(1) };
        let error = caller(&identity(2), &call(&foreign, 2)).unwrap_err();
        assert_eq!(error.code(), tonic::Code::PermissionDenied);
        assert!(error.message().contains("\"other\""), "{}", error.message());
    }

    #[test]
    fn a_call_for_another_node_is_rejected() {
        let error = caller(&identity(3), &call(&identity(1), 2)).unwrap_err();
        assert_eq!(error.message(), "this is node 3, but the call is for node 2");
    }

    #[test]
    fn a_call_without_identity_is_rejected() {
        let error = caller(&identity(2), &MetadataMap::new()).unwrap_err();
        assert_eq!(error.code(), tonic::Code::Unauthenticated);
    }

    #[test]
    fn stale_incarnations_and_removed_nodes_are_rejected_and_unregistered_ids_reported() {
        let registered: RegistrationLookup =
            Arc::new(|node| (node <= 2).then_some(Registration { incarnation: [7; 16], removed: node == 2 }));
        assert!(check_registration(&registered, 1, [7; 16], || false).unwrap());
        assert!(!check_registration(&registered, 9, [1; 16], || false).unwrap());
        let error = check_registration(&registered, 1, [8; 16], || true).unwrap_err();
        assert!(error.message().contains("with a new id"), "{}", error.message());
        assert!(
            check_registration(&registered, 2, [7; 16], || true).is_ok(),
            "it goes, and still belongs to the cluster"
        );
        let error = check_registration(&registered, 2, [7; 16], || false).unwrap_err();
        assert!(error.message().contains("was removed"), "{}", error.message());
    }

    #[test]
    fn an_evicted_node_is_rejected_whatever_its_incarnation() {
        let registration = |incarnation| Some(Registration { incarnation, removed: false });
        let registered: RegistrationLookup = Arc::new(move |_| registration(members::EVICTED));
        let error = check_registration(&registered, 2, [7; 16], || true).unwrap_err();
        assert!(is_evicted(&error) && error.message().contains("was evicted"), "{}", error.message());
        let wiped: RegistrationLookup = Arc::new(move |_| registration([8; 16]));
        assert!(!is_evicted(&check_registration(&wiped, 2, [7; 16], || true).unwrap_err()));
    }

    #[test]
    fn a_cluster_id_that_is_invalid_in_a_header_is_rejected() {
        let odd = Identity { cluster_id: "café\n".into(), ..identity(1) };
        assert!(IdentityHeaders::new(&odd, 2).is_err());
    }
}
