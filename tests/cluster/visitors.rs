//! What becomes of the visitors of a node that cannot sell. `tests/external/cut_off.rs` follows one in a browser.

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use livedrop_jepsen::network::links::LinkQuality;
use livedrop_jepsen::network::{LinkFaults, Network};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::time::timeout;

/// The probe of Kubernetes, and that of a load balancer when no node is ready.
const READABLE: &str = "/readyz?exclude=leader&exclude=quorum";

fn cut_off(network: &Network, node: usize) -> LinkFaults {
    let links = (1..=3).flat_map(|other| [(node, other), (other, node)]);
    network.add_faults(links.map(|link| (link, LinkQuality::CUT)).collect())
}

/// Waits until node 1 responds with this status, and returns the open connection.
async fn wait_status(cluster: &Cluster, path: &str, status: &str) -> Result<TcpStream> {
    wait::until(&format!("{status} at {path}"), STATE_TIMEOUT, async || {
        let mut connection = TcpStream::connect(cluster.http_addresses()[0]).await?;
        connection.write_all(format!("GET {path} HTTP/1.1\r\nHost: localhost\r\n\r\n").as_bytes()).await?;
        let mut line = [0; "HTTP/1.1 200".len()];
        connection.read_exact(&mut line).await?;
        ensure!(line.ends_with(status.as_bytes()), "{}", String::from_utf8_lossy(&line));
        Ok(connection)
    })
    .await
}

async fn wait_until_closed(mut connection: TcpStream) -> Result<()> {
    timeout(STATE_TIMEOUT, connection.read_to_end(&mut Vec::new())).await.context("the connection stays open")??;
    Ok(())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cut_off_node_lets_its_visitors_go_and_refuses_them_only_while_another_sells() {
    let network = Network::with_proxies(3);
    let run = async |cluster: &mut Cluster| {
        let drop_id = Shop::open(cluster, 1, 1).await?.open_drop(1, 1).await?;
        let page = format!("/drops/{drop_id}");
        let live = format!("/live?drops={drop_id}");
        let events = format!("/v1/drops/{drop_id}/events");
        let mut connections = Vec::new();
        for path in [&page, &live, &events] {
            connections.push(wait_status(cluster, path, "200").await?);
        }

        let first_cut = cut_off(&network, 1);
        for connection in connections {
            wait_until_closed(connection).await?;
        }
        for path in [READABLE, &live, &events] {
            wait_status(cluster, path, "503").await?;
        }
        for path in ["/livez", "/metrics", "/v1/cluster"] {
            wait_status(cluster, path, "200").await?;
        }

        // Now no node can sell.
        let second_cut = cut_off(&network, 2);
        for path in [READABLE, &page] {
            wait_status(cluster, path, "200").await?;
        }
        let reader = wait_status(cluster, &live, "200").await?;

        drop(second_cut);
        wait_until_closed(reader).await?;

        drop(first_cut);
        for path in ["/readyz", &live, &events] {
            wait_status(cluster, path, "200").await?;
        }
        Ok(())
    };
    Cluster::with(Options::three().with_topology(network.topology()), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cut_off_leader_is_removed_although_it_is_the_first_node_that_the_operator_asks() {
    let network = Network::with_proxies(3);
    let run = async |cluster: &mut Cluster| {
        cluster.start_livedropctl(&["leader", "transfer", "--to", "1"])?.finish().await?;

        let _cut = cut_off(&network, 1);
        wait_status(cluster, READABLE, "503").await?;
        cluster.start_livedropctl(&["member", "remove", "1"])?.finish().await?;
        cluster.kill(1)?;

        let members = cluster.api().get(&format!("{}/v1/cluster", cluster.url(2)), None).await?.body;
        ensure!(members["nodes"].as_array().is_some_and(|nodes| nodes.len() == 2), "{members}");
        Ok(())
    };
    Cluster::with(Options::three().with_topology(network.topology()), run).await.unwrap();
}
