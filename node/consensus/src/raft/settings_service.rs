//! Tells other nodes the digests of this node's shared options, and asks for theirs.

use livedrop_proto::settings as pb;
use livedrop_proto::settings::settings_server::Settings;
use tonic::{Request, Response, Status};

use super::consensus::Consensus;
use super::peer_client::call_peer;
use super::peer_services::PeerServices;
use crate::health::Digests;

pub(super) struct SettingsService(pub(super) PeerServices);

#[tonic::async_trait]
impl Settings for SettingsService {
    async fn shared(&self, request: Request<pb::SharedRequest>) -> Result<Response<pb::SharedResponse>, Status> {
        self.0.authorize(&request)?;
        let mut response = pb::SharedResponse::default();
        response.digests = self.0.health().settings().cloned().unwrap_or_default();
        Ok(Response::new(response))
    }
}

impl Consensus {
    /// The shared options of another member; `None` if it does not respond, or its version does not report them.
    pub async fn settings_of(&self, node: u64) -> Option<Digests> {
        let mut client = self.link(node)?.settings();
        let response = call_peer(node, client.shared(pb::SharedRequest::default())).await;
        Some(response.ok()?.digests)
    }
}
