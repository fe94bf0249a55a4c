//! A network with a separate proxy for each pair of nodes, so that single links can fail.

use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;

use futures_util::future::BoxFuture;
use livedrop_consensus::raft::{Connector, Transport};
use livedrop_store::types::Member;
use tokio::net::TcpStream;

use super::proxy::{LinkState, Proxy};

/// The proxies by calling node and called address.
pub struct Network {
    members: BTreeMap<u64, Member>,
    proxies: BTreeMap<(u64, String), Proxy>,
}

impl Network {
    pub async fn between(members: &BTreeMap<u64, Member>) -> Arc<Self> {
        let mut proxies = BTreeMap::new();
        for from in members.keys() {
            for (_, to) in members.iter().filter(|(id, _)| *id != from) {
                proxies.insert((*from, to.peer.clone()), Proxy::to(to.peer.parse().unwrap()).await);
            }
        }
        Arc::new(Network { members: members.clone(), proxies })
    }

    /// The links of one node.
    pub fn of(self: &Arc<Self>, own: u64) -> Arc<dyn Connector> {
        Arc::new(NodeNetwork { own, network: self.clone() })
    }

    /// Changes the link between two nodes in both directions.
    pub fn set(&self, one: u64, other: u64, state: LinkState) {
        self.set_calls(one, other, state);
        self.set_calls(other, one, state);
    }

    /// Changes only the connections that `from` opens.
    pub fn set_calls(&self, from: u64, to: u64, state: LinkState) {
        self.proxies[&(from, self.members[&to].peer.clone())].set(state);
    }
}

struct NodeNetwork {
    own: u64,
    network: Arc<Network>,
}

impl Connector for NodeNetwork {
    fn connect(&self, address: &str) -> BoxFuture<'static, io::Result<Box<dyn Transport>>> {
        let way = self.network.proxies[&(self.own, address.to_owned())].address;
        Box::pin(async move {
            let connection = TcpStream::connect(way).await?;
            connection.set_nodelay(true)?;
            Ok(Box::new(connection) as Box<dyn Transport>)
        })
    }
}
