//! Promotes a learner to voter.

use std::time::{Duration, Instant};

use livedrop_domain::OperatorIdentity;
use livedrop_domain::operating::members::Promote;
use tonic::Status;

use super::commands::propose;
use super::progress::ProgressSender;
use super::quorum::is_up;
use super::{LOCK_TIMEOUT, Members, POLL_INTERVAL, operator_name};
use crate::raft::MemberChange;

/// How long other changes wait for a node that falls behind again after it had caught up.
const LOCKED_CATCH_UP_MAX: Duration = Duration::from_secs(10);

/// For an operator, who gets an error at once when another change is running.
pub async fn promote_now(
    members: &Members,
    by: Option<&OperatorIdentity>,
    node: u64,
    progress: &ProgressSender<'_>,
) -> Result<(), Status> {
    if !members.consensus.membership().nodes.contains_key(&node) {
        return Err(Status::not_found(format!(
            "node {node} is not a member; add new nodes with `livedropctl member invite` or `add`"
        )));
    }
    drop(members.lock.try_lock(lock_reason(by, node))?);
    // That can take long, and nobody else has to wait for it.
    if !members.consensus.membership().voters.contains(&node) {
        catch_up(members, node, progress).await?;
    }
    let _turn = members.lock.try_lock(lock_reason(by, node))?;
    promote_locked(members, by, node, progress).await
}

/// As a step of a longer operation.
pub async fn promote_when_free(
    members: &Members,
    by: Option<&OperatorIdentity>,
    node: u64,
    progress: &ProgressSender<'_>,
) -> Result<(), Status> {
    let _turn = members.lock.lock(lock_reason(by, node), LOCK_TIMEOUT).await?;
    promote_locked(members, by, node, progress).await
}

fn lock_reason(by: Option<&OperatorIdentity>, node: u64) -> String {
    format!("node {node} becomes a voter, for {}", operator_name(by))
}

async fn promote_locked(
    members: &Members,
    by: Option<&OperatorIdentity>,
    node: u64,
    progress: &ProgressSender<'_>,
) -> Result<(), Status> {
    if !members.consensus.membership().voters.contains(&node) {
        let caught_up = tokio::time::timeout(LOCKED_CATCH_UP_MAX, catch_up(members, node, progress)).await;
        caught_up.map_err(|_| {
            Status::failed_precondition(format!(
                "node {node} has not caught up within {} s; check that it runs, or try again when there are fewer writes",
                LOCKED_CATCH_UP_MAX.as_secs()
            ))
        })??;
        check_quorum_after(members, node).await?;
        propose(members, by, "promote", Promote { node_id: node }).await?;
    }
    // Also when it votes already: this completes an unfinished change.
    members.change_members(MemberChange::Promote { node }).await?;
    let voters = members.voters();
    progress.done(node, format!("node {node} is a voter; {}", voters.summary())).await;
    Ok(())
}

/// One more voter may need a larger majority, so the new voter and enough others must be up.
async fn check_quorum_after(members: &Members, node: u64) -> Result<(), Status> {
    let after = members.voters_after(None, Some(node)).await;
    if !is_up(&members.consensus.status(), node, members.settings.alive_within) {
        return Err(Status::failed_precondition(format!("node {node} does not respond; start it, then try again")));
    }
    match after.has_quorum() {
        true => Ok(()),
        false => {
            Err(Status::failed_precondition(format!("after this change {}; restart the others first", after.summary())))
        }
    }
}

/// In one round the node receives all entries that the log held at the round's start. When a round takes no longer than
/// this, the node can become a voter without delaying commits (Raft dissertation, section 4.2.1).
const ROUND_MAX: Duration = Duration::from_millis(500);
/// Interval between progress reports.
const REPORT_INTERVAL: Duration = Duration::from_secs(2);
/// A node that does not respond for this long is given up.
const STUCK_TIMEOUT: Duration = Duration::from_secs(120);
/// One that makes no progress for this long, too. A snapshot shows none before it is there.
const SNAPSHOT_TIMEOUT: Duration = Duration::from_secs(660);

/// Waits until a new node has caught up.
///
/// Errors: `UNAVAILABLE` when this node no longer leads, `NOT_FOUND` when the learner was removed, `DEADLINE_EXCEEDED`
/// when it makes no progress.
pub async fn catch_up(members: &Members, node: u64, progress: &ProgressSender<'_>) -> Result<(), Status> {
    let (mut round, mut target) = (Instant::now(), None);
    let (mut last_reported, mut last_up, mut furthest) = (Instant::now(), Instant::now(), (None, Instant::now()));
    loop {
        members.ensure_still_leading()?;
        let status = members.consensus.status();
        // It has been elected meanwhile, and a leader is up to date.
        if node == status.node_id {
            return Ok(());
        }
        if !status.members.contains_key(&node) {
            return Err(Status::not_found(format!("node {node} is no longer a member")));
        }
        let follower = status.followers.get(&node);
        let matched = follower.and_then(|follower| follower.matched_index);
        let target_index = *target.get_or_insert(status.last_log_index);
        if matched.is_some() && matched >= target_index {
            if round.elapsed() <= ROUND_MAX {
                return Ok(());
            }
            (round, target) = (Instant::now(), None);
            continue;
        }
        if matched > furthest.0 {
            furthest = (matched, Instant::now());
        }
        if is_up(&status, node, members.settings.alive_within) {
            last_up = Instant::now();
        }
        if furthest.1.elapsed() > SNAPSHOT_TIMEOUT || last_up.elapsed() > STUCK_TIMEOUT {
            let why = format!(
                "node {node} has made no progress for {} s; check its log, then try again",
                furthest.1.elapsed().as_secs()
            );
            return Err(Status::deadline_exceeded(why));
        }
        if last_reported.elapsed() >= REPORT_INTERVAL {
            last_reported = Instant::now();
            let lag = follower.map_or(status.last_log_index.unwrap_or(0), |follower| follower.lag);
            progress.step(node, format!("node {node} is catching up: {lag} entries to go")).await;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}
