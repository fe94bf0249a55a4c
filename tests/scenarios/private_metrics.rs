//! A proxy with the shipped configuration does not pass `/metrics` on, however the path is spelled.

use anyhow::{Context, Result, ensure};
use livedrop_harness::edge::StubBackends;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;

const PRIVATE: [&str; 17] = [
    "/metrics",
    "/metrics?x",
    "/metrics?x=/../y",
    "/metrics#x",
    "/metrics/",
    "/metrics;x",
    "/METRICS",
    "//metrics",
    "/%6detrics",
    "/%6D%65%74%72%69%63%73",
    "/%2fmetrics",
    "/./metrics",
    "/v1/../metrics",
    "http://shop.example/metrics",
    "https://shop.example/metrics",
    "HTTPS://shop.example/metrics?x",
    "ftp://shop.example/metrics",
];
const PUBLIC: [&str; 4] = ["/v1/cluster", "/v1/creators/metrics", "/metrics-poster", "/search?q=/../metrics"];

/// `proxy` is the URL of a proxy in front of `nodes`.
pub async fn run(proxy: &str, nodes: &StubBackends) -> Result<()> {
    nodes.take_requests();
    for target in PRIVATE {
        for method in ["GET", "HEAD", "PUT"] {
            let status = request(proxy, method, target).await?;
            let passed_on = nodes.take_requests();
            ensure!(passed_on.is_empty(), "{method} {target} reached a node as {passed_on:?}");
            // Some proxies take a fragment or another scheme for a malformed request.
            ensure!(status == "404" || status == "400", "{method} {target} got {status}");
        }
    }
    for target in PUBLIC {
        let status = request(proxy, "GET", target).await?;
        ensure!(status == "200", "GET {target} got {status}");
    }
    Ok(())
}

/// Sends the target as it is, which an HTTP client would normalize. Returns the status code.
async fn request(proxy: &str, method: &str, target: &str) -> Result<String> {
    let mut connection = TcpStream::connect(proxy.trim_start_matches("http://")).await?;
    let head = format!("{method} {target} HTTP/1.1\r\nHost: shop.example\r\nConnection: close\r\n\r\n");
    connection.write_all(head.as_bytes()).await?;
    let mut line = String::new();
    BufReader::new(connection).read_line(&mut line).await?;
    Ok(line.split(' ').nth(1).with_context(|| format!("{method} {target} got no response"))?.to_owned())
}
