//! Replaces the signing key periodically, which limits how long a stolen key is useful.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use livedrop_domain::people::accounts::{self, Command, RotateSigningKey, SigningKey};
use livedrop_domain::{Request, Timestamp};
use livedrop_store::Reader;
use tokio_util::sync::CancellationToken;

use crate::auth::{Auth, generate_signing_key};
use livedrop_consensus::clock;
use livedrop_consensus::propose::Proposer;
use livedrop_consensus::raft::Consensus;

/// How often the leader checks the age of the key.
const CHECK_INTERVAL: Duration = Duration::from_secs(60);

/// While this node leads, replaces a signing key that is too old. A lost proposal is repeated at the next check; if two
/// leaders propose at the same time, only one replacement takes effect.
pub fn run(
    auth: Arc<Auth>,
    consensus: Consensus,
    reader: Reader,
    proposer: Proposer,
    stop: CancellationToken,
) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let Some(after_ms) = auth.options.rotate_keys_after_ms else { return };
        let mut interval = clock::interval(CHECK_INTERVAL);
        let leadership = consensus.leadership();
        while stop.run_until_cancelled(interval.tick()).await.is_some() {
            let is_leader = leadership.borrow().is_leader;
            let now = consensus.clock().now();
            let Some(old) = signing_key(&reader).filter(|key| is_leader && is_old(key, now, after_ms)) else {
                continue;
            };
            let command = Command::RotateSigningKey(RotateSigningKey {
                key: generate_signing_key(),
                old_valid_for_ms: auth.options.retired_key_lifetime_ms(),
                expected_signer: Some(old.id),
            });
            let request_id = format!("rotate-signing-key-{}", now.0);
            match proposer.propose(Request::new(request_id, command)).await {
                Ok(outcome) => tracing::info!(index = outcome.index, "replaced the signing key"),
                Err(unanswered) => tracing::debug!(%unanswered, "could not replace the signing key"),
            }
        }
    })
}

fn signing_key(reader: &Reader) -> Option<SigningKey> {
    reader.try_read(|view| accounts::signer(view)).unwrap_or_else(|error| {
        tracing::error!(%error, "could not read the age of the signing key");
        None
    })
}

/// A key without a creation time was added by an older release and counts as old.
fn is_old(key: &SigningKey, now: Timestamp, after_ms: u64) -> bool {
    key.added_at.is_none_or(|added_at| now.since_ms(added_at) >= after_ms)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_old_after_its_lifetime_or_without_a_known_age() {
        let key = |added_at| SigningKey { added_at, ..generate_signing_key() };
        let now = Timestamp(5_000);
        assert!(is_old(&key(Some(Timestamp(4_000))), now, 1_000) && is_old(&key(None), now, 1_000));
        assert!(!is_old(&key(Some(Timestamp(4_001))), now, 1_000));
        assert!(!is_old(&key(Some(Timestamp(9_000))), now, 1_000), "a clock that was ahead");
    }
}
