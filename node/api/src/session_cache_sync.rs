//! Keeps the cached signing keys and tokens of this node in sync with the committed events.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use livedrop_domain::people::accounts::{AddSigningKey, Command, Event as AccountEvent};
use livedrop_domain::{Event, Request};
use livedrop_store::{CommittedEvents, EventGroup, Reader};
use tokio::sync::broadcast::error::RecvError;
use tokio_util::sync::CancellationToken;

use crate::auth::{Auth, generate_signing_key};
use livedrop_consensus::propose::Proposer;

/// How often a node proposes a signing key while the cluster has none.
const RETRY_INTERVAL: Duration = Duration::from_millis(500);

/// Applies committed events until stopped.
pub fn run(auth: Arc<Auth>, reader: Reader, stop: CancellationToken) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let mut committed = reader.subscribe_to(EventGroup::Sessions);
        // Events before the subscription are already in the state.
        load_keys(&auth, &reader);
        while let Some(next) = stop.run_until_cancelled(committed.recv()).await {
            match next {
                Ok(committed) if committed.resync => invalidate_all(&auth, &reader),
                Ok(committed) => observe(&auth, &reader, &committed),
                Err(RecvError::Lagged(_)) => invalidate_all(&auth, &reader),
                Err(RecvError::Closed) => return,
            }
        }
    })
}

fn observe(auth: &Auth, reader: &Reader, committed: &CommittedEvents) {
    for event in &committed.events {
        if let Event::Accounts(
            AccountEvent::SigningKeyAdded { .. }
            | AccountEvent::SigningKeyRetired { .. }
            | AccountEvent::SigningKeyRevoked { .. },
        ) = event
        {
            load_keys(auth, reader);
        }
        // After the keys were reloaded, so that tokens verified with the old keys are dropped.
        auth.apply_event(event);
    }
}

/// Events were missed: sessions may have ended and keys may have changed.
fn invalidate_all(auth: &Auth, reader: &Reader) {
    load_keys(auth, reader);
    auth.invalidate_all();
}

fn load_keys(auth: &Auth, reader: &Reader) {
    if let Err(error) = reader.try_read(|view| auth.load_keys(view)) {
        tracing::error!(%error, "could not read the signing keys");
    }
}

/// Proposes a signing key until the cluster has one. If several nodes propose one, the first is kept.
pub fn ensure_signing_key(auth: Arc<Auth>, proposer: Proposer, stop: CancellationToken) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let mut offer = tokio::time::interval(RETRY_INTERVAL);
        while stop.run_until_cancelled(offer.tick()).await.is_some() && auth.keys().is_empty() {
            let command = Command::AddSigningKey(AddSigningKey { key: generate_signing_key() });
            if let Err(unanswered) = proposer.propose(Request::new("offer-signing-key", command)).await {
                tracing::debug!(%unanswered, "no signing key yet");
            }
        }
    })
}
