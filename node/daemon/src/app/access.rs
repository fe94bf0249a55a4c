//! Peer authentication: the certificates of a node and the services behind its peer listener.

use std::sync::Arc;

use livedrop_config::{ConfigErrors, NodeConfig};
use livedrop_domain::operating::members as known;

use livedrop_consensus::raft::{self, PeerServices};
use livedrop_consensus::tls::{HttpTls, PeerTls};

/// Errors: `ConfigErrors`, when a file cannot be used.
pub(super) fn certificates(config: &NodeConfig) -> Result<(Option<PeerTls>, Option<HttpTls>), ConfigErrors> {
    let config_error = |mistake| ConfigErrors(vec![mistake]);
    Ok((PeerTls::from_config(config).map_err(config_error)?, HttpTls::from_config(config).map_err(config_error)?))
}

pub(super) fn peer_services(
    config: &NodeConfig,
    incarnation: [u8; 16],
    reader: livedrop_store::Reader,
    tls: Option<PeerTls>,
) -> PeerServices {
    let identity = raft::Identity { cluster_id: config.cluster.id.clone(), node_id: config.node.id, incarnation };
    let registered = move |node_id| {
        // A node whose registration cannot be read must not be accepted as a new one.
        let member = reader.try_read(|view| known::get(view, node_id)).unwrap_or_else(|error| {
            livedrop_store::fail_stop(&format!("reading the registration of node {node_id}: {error}"));
        });
        member.map(|member| {
            let removed = member.removed_index.is_some();
            raft::Registration { incarnation: member.incarnation, removed }
        })
    };
    PeerServices::new(identity, Arc::new(registered), tls)
}
