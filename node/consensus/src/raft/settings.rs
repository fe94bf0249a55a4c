//! Settings of consensus.

use std::time::Duration;

use openraft::{Config, ConfigError, SnapshotPolicy};

use crate::clock::ClockSettings;

/// Times are in milliseconds, the rest are log entries.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConsensusSettings {
    /// Heartbeat interval.
    pub heartbeat_ms: u64,
    /// A follower that hears nothing for `election_max_ms` waits another `election_min_ms` to
    /// `election_max_ms` before it starts an election. A leader accepts no new commands when no quorum has responded
    /// for `election_max_ms`. Recent delays lengthen both silences (see `failure_detector.rs`).
    pub election_min_ms: u64,
    pub election_max_ms: u64,
    /// A snapshot is taken after this many new entries.
    pub snapshot_every: u64,
    /// Entries that are kept although a snapshot covers them, so that a lagging follower can catch up from the log.
    pub keep_logs: u64,
    /// Minimum number of entries per purge: each purge is a synced write.
    pub purge_batch: u64,
    /// Most entries per append request.
    pub entries_per_message: u64,
    /// Most entries per write to the log.
    pub entries_per_write: u64,
    /// Timeout for sending and installing a snapshot.
    pub snapshot_ms: u64,
    pub clock: ClockSettings,
}

impl Default for ConsensusSettings {
    fn default() -> Self {
        Self {
            heartbeat_ms: 150,
            election_min_ms: 200,
            election_max_ms: 500,
            snapshot_every: 50_000,
            keep_logs: 500_000,
            purge_batch: 10_000,
            entries_per_message: 300,
            entries_per_write: 4096,
            snapshot_ms: 600_000,
            clock: ClockSettings::default(),
        }
    }
}

impl ConsensusSettings {
    pub(super) fn heartbeat(&self) -> Duration {
        Duration::from_millis(self.heartbeat_ms)
    }

    /// openraft's lease, which `election.rs` usually ends early. It is also the timeout of Raft's calls: a late vote or
    /// acknowledgement is still useful, and to ask again would only repeat the wait for the peer's disk.
    pub(super) fn lease(&self) -> Duration {
        Duration::from_millis(6 * self.election_max_ms)
    }

    /// Converts to openraft's configuration; fails when the times contradict each other.
    pub(super) fn config(&self, cluster_id: &str) -> Result<Config, ConfigError> {
        let lease_ms = self.lease().as_millis() as u64;
        let config = Config {
            cluster_name: cluster_id.to_owned(),
            heartbeat_interval: self.heartbeat_ms,
            election_timeout_min: lease_ms - self.election_max_ms,
            election_timeout_max: lease_ms,
            install_snapshot_timeout: self.snapshot_ms,
            max_payload_entries: self.entries_per_message,
            max_append_entries: Some(self.entries_per_write),
            snapshot_policy: SnapshotPolicy::LogsSinceLast(self.snapshot_every),
            max_in_snapshot_log_to_keep: self.keep_logs,
            purge_batch_size: self.purge_batch,
            // A restarted leader would otherwise campaign at once and without a pre-vote, and so depose its successor.
            enable_leader_restore: Some(false),
            // A node that cannot win an election must not disrupt the leader with a higher term.
            enable_pre_vote: Some(true),
            // Replication to a recovered peer resumes within half a second.
            backoff: Some("50ms 100ms 200ms ...400ms".to_owned()),
            ..Config::default()
        };
        config.validate()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_defaults_are_valid() {
        ConsensusSettings::default().config("shop").unwrap();
    }

    #[test]
    fn an_election_shorter_than_a_heartbeat_is_rejected() {
        let settings = ConsensusSettings { election_min_ms: 10, election_max_ms: 20, ..ConsensusSettings::default() };
        assert!(settings.config("shop").is_err());
    }
}
