//! Graceful shutdown, in order.

use std::pin::Pin;
use std::time::Duration;

use anyhow::Context;
use livedrop_store::Reader;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use super::scaling;
use super::workers::{IndexerTask, Senders};
use crate::systemd;
use livedrop_api::AppState;
use livedrop_consensus::health::Departure;
use livedrop_consensus::raft::Consensus;

/// How long the hand-over waits for the mail worker, which first gives the recipients without a try back to the log.
const GIVE_BACK_TIMEOUT: Duration = Duration::from_secs(1);
/// How long the stop waits for emails and pushes that are under way, and for their results to be in the log.
const SENDING_TIMEOUT: Duration = Duration::from_secs(20);

/// Everything that has to be shut down on a serving node.
pub(super) struct RunningNode {
    pub state: AppState,
    pub consensus: Consensus,
    pub http_served: JoinHandle<anyhow::Result<()>>,
    pub http_stop: CancellationToken,
    pub peers_served: JoinHandle<Result<(), tonic::transport::Error>>,
    pub stop: CancellationToken,
    pub reader: Reader,
    pub indexer: Option<IndexerTask>,
    pub senders: Senders,
    /// Whether it removes itself from the cluster if it is a learner.
    pub leaves_as_learner: bool,
}

impl RunningNode {
    /// Becomes unready → transfers leadership → waits `drain` for load balancers to notice → closes the event streams →
    /// finishes requests, emails and pushes in flight → stops. Returns an error when data could not be flushed.
    pub async fn shut_down(self, drain: Duration) -> anyhow::Result<()> {
        systemd::notify_stopping();
        self.state.drain(true);
        self.senders.mail.request();
        self.senders.push.request();
        let _waited_for_below = tokio::time::timeout(GIVE_BACK_TIMEOUT, self.senders.mail.finished()).await;
        match self.consensus.hand_over(Departure::Certain).await {
            Ok(leader) => tracing::info!(?leader, "leadership was transferred"),
            Err(error) => tracing::warn!(%error, "leadership was not transferred; the others will elect a leader"),
        }
        tokio::time::sleep(drain).await;
        // Stream clients reconnect to other nodes; only requests remain here.
        self.state.event_hub.close();
        self.http_stop.cancel();
        // The HTTP server itself waits for requests in flight, up to its own timeout.
        let _ended = self.http_served.await;
        let sending = async { tokio::join!(self.senders.mail.finished(), self.senders.push.finished()) };
        if tokio::time::timeout(SENDING_TIMEOUT, sending).await.is_err() {
            tracing::warn!("the results of some emails or pushes are not in the log, so they may be sent again");
        }
        if self.leaves_as_learner {
            scaling::leave_as_learner(&*self.state.backend, &self.consensus).await;
        }
        self.stop.cancel();
        self.consensus.shutdown().await;
        let _ended = tokio::time::timeout(Duration::from_secs(2), self.peers_served).await;
        tokio::task::spawn_blocking(move || self.reader.flush())
            .await
            .context("flushing")?
            .context("flushing the state")?;
        // What the search index does not commit now, the next start replays from the event log.
        if let Some(indexer) = self.indexer
            && let Ok(Some(thread)) = indexer.await
        {
            let _ended = tokio::task::spawn_blocking(move || thread.join()).await;
        }
        tracing::info!("stopped");
        Ok(())
    }
}

pub(super) type ShutdownSignal = Pin<Box<dyn Future<Output = ()> + Send>>;

/// Resolves at the first SIGTERM or SIGINT. After that a second signal kills the process immediately.
pub(super) async fn shutdown_signal() {
    use tokio::signal::unix::{SignalKind, signal};
    let (Ok(mut terminate), Ok(mut interrupt)) = (signal(SignalKind::terminate()), signal(SignalKind::interrupt()))
    else {
        return std::future::pending().await;
    };
    tokio::select! {
        _ = terminate.recv() => {}
        _ = interrupt.recv() => {}
    }
    tokio::spawn(async move {
        tokio::select! {
            _ = terminate.recv() => {}
            _ = interrupt.recv() => {}
        }
        std::process::exit(1);
    });
}
