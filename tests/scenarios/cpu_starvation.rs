//! On a machine with fully loaded CPUs, a killed node exits at once, even during sign-ins. Otherwise it would keep its
//! ports, and clients would wait for responses.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::available_parallelism;
use std::time::{Duration, Instant};

use anyhow::Result;
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::wait;
use tokio::net::TcpStream;

use super::Report;

/// Busy threads per CPU.
const THREADS_PER_CPU: usize = 3;
/// A node normally exits within some tens of milliseconds.
const EXIT_TIMEOUT: Duration = Duration::from_secs(1);

/// Kills the first node `times` times, each time after a sign-in.
pub async fn run(cluster: &mut Cluster, times: usize) -> Result<Report> {
    let mut report = Report::new(&format!("a node killed {times} times on a machine that is never idle"));
    let (api, url) = (Api::new()?, cluster.url(1).to_owned());
    for round in 0..times {
        let busy_threads = BusyThreads::start()?;
        let (name, began) = (format!("ada-{round}"), Instant::now());
        api.register(&url, &name, "buyer").await?;
        api.sign_in(&url, &name).await?;
        let (signed_in, killed) = (began.elapsed(), Instant::now());
        // The system may take longer to clean up the process.
        let gone = tokio::spawn(wait_refused(url.trim_start_matches("http://").to_owned()));
        cluster.kill(1)?;
        let gone = gone.await?.duration_since(killed);
        report.add_line(format!("signed up and in within {signed_in:.0?}; gone {gone:.0?} after it was killed"));
        report.check_target(gone <= EXIT_TIMEOUT, format!("a killed node took {gone:.0?} to exit"));
        drop(busy_threads);
        cluster.start(1)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
    }
    Ok(report)
}

/// Returns when a port first refuses connections.
async fn wait_refused(address: String) -> Instant {
    while TcpStream::connect(&address).await.is_ok() {
        wait::delay(Duration::from_millis(5)).await;
    }
    Instant::now()
}

/// Threads in a busy loop.
struct BusyThreads(Arc<AtomicBool>);

impl BusyThreads {
    fn start() -> Result<Self> {
        let go_home = Arc::new(AtomicBool::new(false));
        for _ in 0..THREADS_PER_CPU * available_parallelism()?.get() {
            let go_home = go_home.clone();
            std::thread::Builder::new().spawn(move || while !go_home.load(Ordering::Relaxed) {})?;
        }
        Ok(BusyThreads(go_home))
    }
}

impl Drop for BusyThreads {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}
