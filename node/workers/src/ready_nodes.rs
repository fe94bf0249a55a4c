//! Finds out whether another node sells, for a node that has lost its leader and so cannot tell by the peer port.
//!
//! It asks `/readyz` at the members' HTTP addresses. These usually share the network that has failed, so it also asks at
//! each address of the shop's public name, as a visitor would.

use std::net::SocketAddr;
use std::time::Duration;

use futures_util::stream::{FuturesUnordered, StreamExt};
use livedrop_config::NodeConfig;
use livedrop_http_client::http_client;
use livedrop_proto::rest::NODE_HEADER;
use reqwest::{Certificate, ClientBuilder, Url};
use tokio::net::lookup_host;
use tokio::time::timeout;

/// This is enough for a TLS handshake with a distant node.
const SEARCH_TIMEOUT: Duration = Duration::from_secs(2);
const ADDRESSES_MAX: usize = 16;

pub struct ReadyNodes {
    own_id: String,
    /// Empty if the shop has none.
    public_url: String,
    /// The private CAs that may have issued the certificates of other nodes.
    roots: Vec<Certificate>,
}

impl ReadyNodes {
    pub fn new(config: &NodeConfig) -> Self {
        // Neither file has to be configured, and a node does not start if it cannot read one that it needs.
        let files = [&config.https.acme_authority, &config.peer.tls.authority];
        let bundles = files.into_iter().filter_map(|path| std::fs::read(path).ok());
        let roots = bundles.flat_map(|pem| Certificate::from_pem_bundle(&pem).unwrap_or_default()).collect();
        ReadyNodes { own_id: config.node.id.to_string(), public_url: config.http.public_url.clone(), roots }
    }

    /// Whether another node says that it is ready. `member_urls` are the HTTP addresses of the other members.
    pub async fn find_any(&self, member_urls: &[String]) -> bool {
        // An only node may be the rehearsal of a restore, whose public name leads to another cluster.
        if member_urls.is_empty() {
            return false;
        }

        let members = any(member_urls.iter().map(|url| self.is_ready(self.client(), url)).collect());
        let either = async {
            tokio::select! {
                true = members => true,
                true = self.find_by_public_name() => true,
                else => false,
            }
        };
        timeout(SEARCH_TIMEOUT, either).await.unwrap_or(false)
    }

    async fn find_by_public_name(&self) -> bool {
        let Ok(url) = Url::parse(&self.public_url) else { return false };
        let Some(domain) = url.domain() else { return self.is_ready(self.client(), &self.public_url).await };

        // With port 0, the client takes that of the URL.
        let Ok(addresses) = lookup_host((domain, 0)).await else { return false };
        let ask = |address: SocketAddr| self.is_ready(self.client().resolve(domain, address), &self.public_url);
        any(addresses.take(ADDRESSES_MAX).map(ask).collect()).await
    }

    /// Each request has a new client, and so a new connection, for which a load balancer chooses the node again.
    fn client(&self) -> ClientBuilder {
        http_client::builder_also_trusting(self.roots.clone())
    }

    async fn is_ready(&self, client: ClientBuilder, url: &str) -> bool {
        // Building a client may read the system's certificates.
        let Ok(Ok(client)) = tokio::task::spawn_blocking(|| client.build()).await else { return false };
        let Ok(response) = client.get(format!("{url}/readyz")).send().await else { return false };

        // A proxy's own page, such as one for maintenance, names no node.
        let is_other_node = response.headers().get(NODE_HEADER).is_some_and(|id| id != self.own_id.as_str());
        is_other_node && response.status().is_success()
    }
}

async fn any(answers: FuturesUnordered<impl Future<Output = bool>>) -> bool {
    answers.any(std::future::ready).await
}

#[cfg(test)]
mod tests {
    use axum::response::IntoResponse;
    use http::StatusCode;
    use livedrop_fakes::stub_server::StubServer;

    use super::*;

    #[tokio::test]
    async fn only_another_node_that_is_ready_counts_at_the_public_name() {
        for (response, expected) in [
            ((StatusCode::OK, [(NODE_HEADER, "2")]).into_response(), true),
            ((StatusCode::OK, [(NODE_HEADER, "1")]).into_response(), false),
            ((StatusCode::SERVICE_UNAVAILABLE, [(NODE_HEADER, "2")]).into_response(), false),
            (StatusCode::OK.into_response(), false),
        ] {
            let shop = StubServer::start([response], None).await;
            let public_url = shop.url.replace("127.0.0.1", "localhost");
            let nodes = ReadyNodes { own_id: "1".to_owned(), public_url, roots: Vec::new() };
            assert!(!nodes.find_any(&[]).await, "an only node asks nobody");
            assert_eq!(nodes.find_by_public_name().await, expected);
        }
    }
}
