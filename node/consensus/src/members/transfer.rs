//! Transfers leadership.

use tokio::time::Instant;
use tonic::Status;

use super::progress::ProgressSender;
use super::{Members, NEW_LEADER_GRACE, POLL_INTERVAL, not_leader};
use crate::health::{Departure, Rank};
use crate::raft::{TransferError, outcome_unknown};

/// To the given node, or to the best successor. Does nothing if the node leads already.
///
/// It waits for neither the disk nor the state of this node, which may be the reason for the transfer.
pub async fn transfer(members: &Members, to: u64, progress: &ProgressSender<'_>) -> Result<(), Status> {
    let known = members.consensus.leadership().borrow().clone();
    if !known.is_leader {
        return Err(not_leader(known.leader));
    }

    let turn = members.lock.try_lock(match to {
        0 => "leadership is transferred to another node".to_owned(),
        to => format!("leadership is transferred to node {to}"),
    });
    // A change that an unfit leader has begun may never end.
    let _turn = if members.consensus.rank() == Rank::Unfit { turn.ok() } else { Some(turn?) };

    if to == members.consensus.node_id() {
        // It may have been deposed without knowing it.
        members.ensure_leader().await?;
        progress.done(to, format!("node {to} is the leader already")).await;
        return Ok(());
    }
    let target = if to == 0 { Target::Best(Departure::Optional) } else { Target::Node(to) };
    let to = hand_over(members, target).await?;
    progress.done(to, format!("node {to} is the leader")).await;
    Ok(())
}

/// To any follower that can take over from a leader that is being removed; returns which.
pub async fn transfer_away(members: &Members) -> Result<u64, Status> {
    hand_over(members, Target::Best(Departure::Certain)).await
}

#[derive(Clone, Copy)]
enum Target {
    Node(u64),
    Best(Departure),
}

/// Returns the new leader. Retries while a new leader may not have heard from its followers yet, or the last poll may
/// not show that the target has recovered.
async fn hand_over(members: &Members, target: Target) -> Result<u64, Status> {
    let until = Instant::now() + NEW_LEADER_GRACE;
    loop {
        let handed = match target {
            Target::Node(to) => members.consensus.transfer_leader(to).await.map(|()| Some(to)),
            Target::Best(departure) => members.consensus.hand_over(departure).await,
        };
        match handed {
            Err(
                TransferError::Unresponsive(_)
                | TransferError::NoCandidate
                | TransferError::Behind { .. }
                | TransferError::Unfit { .. },
            ) if Instant::now() < until => {
                tokio::time::sleep(POLL_INTERVAL).await;
            }
            Err(error) => return Err(transfer_error_status(error)),
            Ok(leader) => return leader.ok_or_else(|| not_leader(None)),
        }
    }
}

fn transfer_error_status(error: TransferError) -> Status {
    match error {
        TransferError::NotLeader { leader } => not_leader(leader),
        TransferError::NotAVoter(_) => {
            Status::failed_precondition(format!("{error}; `livedropctl member list` shows the voters"))
        }
        TransferError::Behind { .. } | TransferError::Unresponsive(_) => {
            Status::failed_precondition(format!("{error}; choose another node, or wait until it has caught up"))
        }
        TransferError::Unfit { .. } | TransferError::NoCandidate => {
            Status::failed_precondition(format!("{error}; `livedropctl status` shows the alarms of each node"))
        }
        // The caller retries at the new leader, which rejects a target that is really down.
        TransferError::NotTaken { .. } | TransferError::Stopped => outcome_unknown(error.to_string()),
    }
}
