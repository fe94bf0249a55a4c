//! The exchange of the keys of session tickets with the other members. It needs no leader and no majority.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures_util::future::{BoxFuture, join_all};
use livedrop_domain::operating::members;
use livedrop_proto::tickets as pb;
use livedrop_store::Reader;
use tokio_util::sync::CancellationToken;
use tonic::{Request, Response, Status};

use super::consensus::Consensus;
use super::peer_client::call_peer;
use super::peer_services::PeerServices;
use crate::clock;
use crate::tls::TicketKeys;

const INTERVAL: Duration = Duration::from_secs(1);

pub(super) struct TicketService(pub(super) PeerServices);

#[tonic::async_trait]
impl pb::tickets_server::Tickets for TicketService {
    async fn share(&self, request: Request<pb::KeyList>) -> Result<Response<pb::KeyList>, Status> {
        let caller = self.0.authorize(&request)?;
        let keys = self.0.ticket_keys()?;
        let removed = removed_nodes(&self.0.consensus()?.reader);
        let removed = removed.ok_or_else(|| Status::unavailable("the members cannot be read"))?;
        if removed.contains(&caller) {
            return Err(Status::permission_denied(format!("node {caller} is being removed from this cluster")));
        }
        let removals = removed.len() as u64;
        keys.forget(removals, clock::now());
        let theirs = request.into_inner();
        keys.add(&theirs, clock::now());
        // A caller that has not learned of a removal would pass the keys on to the removed node.
        let own = keys.list(removals).filter(|_| theirs.removals == removals);
        own.map(Response::new).ok_or_else(|| Status::failed_precondition("one of the nodes has not applied a removal"))
    }
}

/// Rotates the keys, and gives them to each member that may lack one, until `stop`.
pub fn share_ticket_keys(consensus: Consensus, keys: TicketKeys, stop: CancellationToken) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let mut sharing = Sharing { consensus, keys, given: BTreeMap::new() };
        stop.run_until_cancelled(sharing.run()).await;
    })
}

struct Sharing {
    consensus: Consensus,
    keys: TicketKeys,
    /// The version of the keys that each member has got. A member that restarts has none, and asks by itself.
    given: BTreeMap<u64, u64>,
}

impl Sharing {
    async fn run(&mut self) {
        let mut interval = clock::interval(INTERVAL);
        loop {
            interval.tick().await;
            // The others come first, since they may have a young key already.
            self.exchange().await;
            if self.keys.rotate(clock::now()) {
                self.exchange().await;
            }
        }
    }

    async fn exchange(&mut self) {
        let Some(removed) = removed_nodes(self.consensus.reader()) else { return };
        let removals = removed.len() as u64;
        self.keys.forget(removals, clock::now());
        let version = self.keys.version();
        let Some(own) = self.keys.list(removals) else { return };
        let mut nodes = self.consensus.members();
        nodes.retain(|node, _| *node != self.consensus.node_id() && !removed.contains(node));
        self.given.retain(|node, given| nodes.contains_key(node) && *given == version);
        nodes.retain(|node, _| !self.given.contains_key(node));
        let calls = nodes.into_keys().map(|node| self.exchange_with(node, own.clone()));
        let reached = join_all(calls).await;
        self.given.extend(reached.into_iter().flatten().map(|node| (node, version)));
    }

    /// Returns the node if it has responded.
    async fn exchange_with(&self, node: u64, own: pb::KeyList) -> Option<u64> {
        let mut client = self.consensus.link(node)?.tickets();
        let response = call_peer(node, client.share(own)).await;
        let theirs = response.inspect_err(|error| tracing::trace!(%error, "ticket keys were not exchanged")).ok()?;
        self.keys.add(&theirs, clock::now());
        Some(node)
    }
}

/// The nodes whose removal has begun.
fn removed_nodes(reader: &Reader) -> Option<BTreeSet<u64>> {
    let all = reader.try_read(|view| members::all(view)).ok()?;
    Some(all.iter().filter(|member| member.removed_index.is_some()).map(|member| member.node_id).collect())
}
