//! Reconciles the membership on the leader: finishes changes that a former leader left incomplete and, if configured,
//! promotes learners that have caught up and removes dead members.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use futures_util::future::BoxFuture;
use livedrop_domain::operating::members::all;
use tokio_util::sync::CancellationToken;
use tonic::{Code, Status};

use super::last_copies::Departure;
use super::progress::ProgressSender;
use super::quorum::is_up;
use super::{CHANGE_TIMEOUT, Members, promote, remove};
use crate::raft::{LastCopies, NodeStatus};

/// Poll interval.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Largest lag of a learner that is considered for promotion.
const LAG_MAX: u64 = 100;
/// How long a dead member that may have last copies is left alone.
const SPARE_TIME: Duration = Duration::from_secs(60);

impl Members {
    /// Runs while this node leads, until stopped.
    pub fn run(self: Arc<Self>, stop: CancellationToken) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let mut interval = crate::clock::interval(POLL_INTERVAL);
            let mut known_since = KnownSince::default();
            let mut spared_at = BTreeMap::new();
            while stop.run_until_cancelled(interval.tick()).await.is_some() {
                let leadership = self.consensus.leadership().borrow().clone();
                if !leadership.is_leader || !leadership.has_quorum {
                    known_since = KnownSince::default();
                    continue;
                }
                if let Err(status) = self.reconcile(&mut known_since, &mut spared_at).await {
                    tracing::info!(why = status.message(), "a membership change was postponed");
                }
            }
        })
    }

    async fn reconcile(
        &self,
        known_since: &mut KnownSince,
        spared_at: &mut BTreeMap<u64, Instant>,
    ) -> Result<(), Status> {
        if !self.consensus.membership().settled {
            // The holder of the lock finishes the change.
            let Ok(_turn) = self.lock.try_lock("completing an unfinished change") else { return Ok(()) };
            let deadline = tokio::time::Instant::now() + CHANGE_TIMEOUT;
            self.consensus.settle(deadline).await.map_err(super::change_error_status)?;
        }
        let status = self.consensus.status();
        known_since.update(status.members.keys().copied(), Instant::now());
        if let Some(node) = self.learner_to_promote(&status)? {
            tracing::info!(node, "promoting a node that has caught up (cluster.auto_promote)");
            return promote::promote_now(self, None, node, &ProgressSender::log_only()).await;
        }

        spared_at.retain(|_, at| at.elapsed() < SPARE_TIME);
        let Some(node) = self.dead_member(&status, known_since, spared_at) else { return Ok(()) };
        match self.reap(node).await {
            Err(status) if status.code() == Code::DataLoss => {
                tracing::warn!(node, why = status.message(), "a member that does not respond is not removed");
                spared_at.insert(node, Instant::now());
                Ok(())
            }
            reaped => reaped,
        }
    }

    async fn reap(&self, node: u64) -> Result<(), Status> {
        let progress = ProgressSender::log_only();
        let mut departure = Departure::new(node, None, LastCopies::Keep);
        departure.secure_copies(self, &progress).await?;

        let _turn = self.lock.try_lock(format!("node {node} is removed because it does not respond"))?;
        departure.secure_copies(self, &progress).await?;
        // Copying may have taken long.
        if is_up(&self.consensus.status(), node, self.settings.alive_within) || !self.may_reap(node) {
            return Ok(());
        }
        tracing::warn!(node, "removing a member that does not respond (cluster.reap_dead_after_seconds)");
        remove::remove_locked(self, None, node, &progress).await
    }

    fn may_reap(&self, node: u64) -> bool {
        let voters = self.voters();
        !voters.all.contains(&node) || voters.may_reap(node)
    }

    /// A learner that joined in order to vote, responds, and has caught up.
    fn learner_to_promote(&self, status: &NodeStatus) -> Result<Option<u64>, Status> {
        if !self.settings.auto_promote {
            return Ok(None);
        }
        let known = self.read(all)?;
        let able = known.iter().filter(|it| it.to_vote == Some(true) && it.removed_index.is_none());
        let able = able.map(|it| it.node_id).find(|id| {
            let learns = status.members.get(id).is_some_and(|member| !member.voter);
            let near = status.followers.get(id).is_some_and(|it| it.matched_index.is_some() && it.lag <= LAG_MAX);
            learns && near && is_up(status, *id, self.settings.alive_within)
        });
        Ok(able)
    }

    /// A member that has not responded for too long and may be removed. One that never did may have joined just now, so
    /// the time counts since this leader knows it.
    fn dead_member(
        &self,
        status: &NodeStatus,
        known_since: &KnownSince,
        spared_at: &BTreeMap<u64, Instant>,
    ) -> Option<u64> {
        let now = Instant::now();
        // A new leader has yet to hear from the others.
        let after = self.settings.reap_dead_after.filter(|after| known_since.time(status.node_id, now) >= *after)?;
        let silent = |id: &u64| {
            let age = status.followers.get(id).and_then(|follower| follower.heartbeat_age_ms);
            *id != status.node_id && age.map_or_else(|| known_since.time(*id, now), Duration::from_millis) >= after
        };
        status.members.keys().copied().find(|id| silent(id) && self.may_reap(*id) && !spared_at.contains_key(id))
    }
}

/// Since when a leader leads each member, itself included.
#[derive(Default)]
struct KnownSince(BTreeMap<u64, Instant>);

impl KnownSince {
    fn update(&mut self, members: impl Iterator<Item = u64>, now: Instant) {
        self.0 = members.map(|id| (id, self.0.get(&id).copied().unwrap_or(now))).collect();
    }

    fn time(&self, id: u64, now: Instant) -> Duration {
        self.0.get(&id).map_or(Duration::ZERO, |since| now.saturating_duration_since(*since))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_time_of_a_new_member_begins_when_it_joins_and_not_with_the_leader() {
        let (began, hour) = (Instant::now(), Duration::from_secs(3_600));
        let mut known_since = KnownSince::default();
        known_since.update([1, 2].into_iter(), began);
        known_since.update([1, 3].into_iter(), began + hour);
        assert_eq!([1, 2, 3].map(|id| known_since.time(id, began + hour)), [hour, Duration::ZERO, Duration::ZERO]);
        assert_eq!(known_since.time(3, began + 2 * hour), hour);
    }
}
