//! The exchange of address keys with other nodes, client side.

use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use livedrop_proto::admin as pb;

use super::consensus::Consensus;
use super::peer_client::call_peer;
use livedrop_blob_store::address_keys::KeyPeers;

/// Callers continue without a response, so errors are only logged at debug level.
impl KeyPeers for Consensus {
    fn others(&self) -> Vec<(u64, bool)> {
        let members = self.membership();
        let others = members.nodes.into_keys().filter(|node| *node != self.node_id());
        others.map(|node| (node, members.voters.contains(&node))).collect()
    }

    fn is_voter(&self) -> bool {
        self.membership().voters.contains(&self.node_id())
    }

    fn exchange(&self, node: u64, text: String) -> BoxFuture<'_, Option<String>> {
        async move {
            let mut client = self.link(node)?.admin();
            let answer = call_peer(node, client.exchange_address_keys(pb::AddressKeyList { text })).await;
            answer
                .inspect_err(|error| tracing::debug!(%error, "address keys were not exchanged"))
                .ok()
                .map(|it| it.text)
        }
        .boxed()
    }
}
