//! A load balancer's health checks during an opening, each on a new connection.

use std::net::{Ipv4Addr, SocketAddr};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::browser::{Browser, Tls};
use livedrop_harness::wait;
use tokio::time::timeout;

const INTERVAL: Duration = Duration::from_millis(250);
const TIMEOUT: Duration = Duration::from_secs(5);

/// Probes the nodes in turn, adds how long each probe took to `times`, and returns only when one fails.
pub async fn run(tls: &Tls, nodes: &[SocketAddr], times: &mut Vec<Duration>) -> Result<()> {
    for node in nodes.iter().cycle() {
        let began = Instant::now();
        let mut prober = Browser::new(tls.clone(), Ipv4Addr::LOCALHOST.into(), vec![*node]);
        let response = timeout(TIMEOUT, prober.get("/readyz")).await;
        let status = response.with_context(|| format!("a probe of {node} got no response in {TIMEOUT:?}"))??.status;
        ensure!(status == 200, "a probe of {node} has status {status}");

        times.push(began.elapsed());
        wait::delay(INTERVAL).await;
    }
    Ok(())
}
