//! Waits until nodes report that they are ready.

use std::time::Duration;

use anyhow::bail;
use livedrop_config::NodeConfig;
use tokio::time::{sleep, timeout};

/// Poll interval.
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// Timeout of one request.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(2);

/// Waits until every node is ready. Errors: names the nodes that were not ready in time.
pub(super) async fn wait_for_all(nodes: &[NodeConfig], timeout_after: Duration) -> anyhow::Result<()> {
    let waits = nodes.iter().map(|node| wait_for(&node.own_member().http, timeout_after));
    let unready: Vec<String> = futures_util::future::join_all(waits)
        .await
        .into_iter()
        .zip(nodes)
        .filter_map(|(result, node)| result.err().map(|error| format!("node {}: {error}", node.node.id)))
        .collect();
    if !unready.is_empty() {
        bail!("the cluster did not come up\n{}", unready.join("\n"));
    }
    Ok(())
}

/// Waits until the node at `address` is ready. Errors: the timeout, with the last response.
pub(super) async fn wait_for(address: &str, timeout_after: Duration) -> anyhow::Result<()> {
    let client = reqwest::Client::builder().timeout(REQUEST_TIMEOUT).no_proxy().build()?;
    let url = format!("{address}/readyz?verbose");
    let mut last = String::from("nothing");
    let asking = async {
        loop {
            match client.get(&url).send().await {
                Ok(response) if response.status().is_success() => return,
                Ok(response) => last = response.text().await.unwrap_or_else(|error| error.to_string()),
                Err(error) => last = error.to_string(),
            }
            sleep(POLL_INTERVAL).await;
        }
    };
    if timeout(timeout_after, asking).await.is_err() {
        bail!("{address} was not ready after {} s; its last response: {}", timeout_after.as_secs(), last.trim());
    }
    Ok(())
}

#[cfg(test)]
pub(super) mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpListener;

    use super::*;

    /// Responds to each request with the next status, and repeats the last one.
    pub(crate) async fn node_that_answers(statuses: &'static [&'static str]) -> String {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port is free");
        let address = format!("http://{}", listener.local_addr().expect("the socket is bound"));
        tokio::spawn(async move {
            for turn in 0.. {
                let (mut stream, _) = listener.accept().await.expect("a connection arrives");
                let mut request = [0; 1024];
                let _ = stream.read(&mut request).await;
                let status = statuses[turn.min(statuses.len() - 1)];
                let response = format!("HTTP/1.1 {status}\r\ncontent-length: 0\r\nconnection: close\r\n\r\n");
                let _ = stream.write_all(response.as_bytes()).await;
            }
        });
        address
    }

    #[tokio::test]
    async fn a_node_is_polled_until_it_is_ready() {
        let node = node_that_answers(&["503 Service Unavailable", "503 Service Unavailable", "200 OK"]).await;
        wait_for(&node, Duration::from_secs(30)).await.expect("the node is ready at the third request");
    }

    #[tokio::test]
    async fn a_node_that_never_becomes_ready_is_reported() {
        let node = node_that_answers(&["503 Service Unavailable"]).await;
        let error =
            wait_for(&node, Duration::from_millis(120)).await.expect_err("the node never becomes ready").to_string();
        assert!(error.starts_with(&format!("{node} was not ready")), "{error}");
    }
}
