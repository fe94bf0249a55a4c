//! Gives other nodes the recent figures and errors of this one, and asks for theirs.

use std::collections::BTreeSet;
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use livedrop_proto::watch as pb;
use livedrop_proto::watch::watch_server::Watch;
use livedrop_telemetry::Telemetry;
use tonic::{Request, Response, Status};

use super::consensus::Consensus;
use super::peer_services::PeerServices;
use crate::clock;

/// Together these decide how soon a dashboard shows that a node is lost.
const POLL_INTERVAL: Duration = Duration::from_millis(500);
const POLL_TIMEOUT: Duration = Duration::from_millis(1_300);

pub(super) struct WatchService(pub(super) PeerServices);

#[tonic::async_trait]
impl Watch for WatchService {
    async fn report(&self, request: Request<pb::ReportRequest>) -> Result<Response<pb::ReportResponse>, Status> {
        self.0.authorize(&request)?;
        Ok(Response::new(self.0.telemetry()?.report(request.get_ref())))
    }
}

impl Consensus {
    /// Asks all other members for their reports, and never returns. A member that hangs delays no other.
    pub(super) async fn collect_reports(&self, telemetry: &Telemetry) {
        let mut interval = clock::interval(POLL_INTERVAL);
        let mut asked = BTreeSet::from([self.node_id()]);
        let mut calls = FuturesUnordered::new();
        loop {
            tokio::select! {
                _ = interval.tick() => {
                    for node in self.members().into_keys().filter(|node| asked.insert(*node)) {
                        let request = telemetry.peers().entry(node).request();
                        calls.push(async move { (node, self.ask_for_report(node, request).await) });
                    }
                }
                Some((node, outcome)) = calls.next() => {
                    asked.remove(&node);
                    telemetry.peers().entry(node).receive(outcome);
                }
            }
        }
    }

    /// `None` if the node does not respond.
    async fn ask_for_report(&self, node: u64, request: pb::ReportRequest) -> Option<pb::ReportResponse> {
        let mut client = self.link(node)?.watch();
        let response = tokio::time::timeout(POLL_TIMEOUT, client.report(request)).await.ok()?.ok()?;
        Some(response.into_inner())
    }
}
