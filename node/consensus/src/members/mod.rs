//! Cluster membership, as operators change it. All of this runs on the leader.
//!
//! Each operation is a sequence of idempotent steps. If the leader fails in between, the caller repeats the operation
//! at the new leader, which skips the steps that are done.
//!
//! ```text
//!  add:      invited ──► joined as a learner ──► caught up ──► voter
//!  remove:   copy pictures and keys ──► transfer leadership ──► record the removal ──► remove from the membership
//!  replace:  add without the last step ──► promote the new node and remove the old one in one change
//! ```
//!
//! Only one membership change runs at a time ([`lock`]); waiting for a new node does not count as one. The state
//! machine assigns ids and records who joins and leaves (`livedrop_domain::operating::members`); consensus determines who votes.

mod add;
mod commands;
mod invite;
mod last_copies;
mod list;
mod lock;
mod own_address;
mod progress;
mod promote;
mod quorum;
mod reconciler;
mod register;
mod removal_watch;
mod remove;
mod replace;
mod transfer;

use std::sync::Arc;
use std::time::Duration;

use livedrop_blob_store::address_keys::AddressKeys;
use livedrop_blob_store::pictures::PictureFiles;
use livedrop_domain::operating::{backups, members};
use livedrop_domain::{FatalError, OperatorIdentity, View};
use livedrop_proto::{join, operate as pb};
use livedrop_store::Reader;
use tokio::time::Instant;
use tonic::Status;

pub use invite::{InvalidToken, JoinToken};
pub use own_address::record_own_addresses;
pub use removal_watch::{NodeRemoved, wait_until_removed};

use crate::propose::Proposer;
use crate::raft::{
    ChangeError, Consensus, JoinHandler, MemberChange, OperatorCaller, OperatorCommand, OperatorHandler,
    ProgressChannel, mark_unknown, outcome_unknown,
};
use lock::ChangeLock;
use progress::ProgressSender;
use quorum::Voters;

/// How long a membership change may take to be committed.
const CHANGE_TIMEOUT: Duration = Duration::from_secs(30);
/// How long an operation with further steps waits for another change.
const LOCK_TIMEOUT: Duration = Duration::from_secs(120);
/// Poll interval.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// How long a new leader waits for heartbeats of the others before it rejects a change.
const NEW_LEADER_GRACE: Duration = Duration::from_secs(3);

/// What the leader does automatically.
#[derive(Debug, Clone, Copy)]
pub struct Settings {
    /// Promotes nodes that joined in order to vote, once they have caught up.
    pub auto_promote: bool,
    /// Removes members that have not responded for this long.
    pub reap_dead_after: Option<Duration>,
    /// A member that responded within this time is up.
    pub alive_within: Duration,
}

/// Changes the membership while this node leads.
pub struct Members {
    consensus: Consensus,
    proposer: Proposer,
    reader: Reader,
    address_keys: AddressKeys,
    pictures: PictureFiles,
    cluster_id: String,
    settings: Settings,
    lock: ChangeLock,
}

impl Members {
    pub fn new(
        cluster_id: String,
        consensus: Consensus,
        proposer: Proposer,
        reader: Reader,
        address_keys: AddressKeys,
        pictures: PictureFiles,
        settings: Settings,
    ) -> Arc<Self> {
        Arc::new(Members {
            consensus,
            proposer,
            reader,
            address_keys,
            pictures,
            cluster_id,
            settings,
            lock: ChangeLock::default(),
        })
    }

    /// Reads this node's state. On a leader that has applied its log it contains everything committed before.
    fn read<T>(&self, read: impl FnOnce(&dyn View) -> Result<T, FatalError>) -> Result<T, Status> {
        self.reader.try_read(|view| read(view as &dyn View)).map_err(|error| Status::internal(error.to_string()))
    }

    fn member(&self, node: u64) -> Result<Option<members::Member>, Status> {
        self.read(|view| members::get(view, node))
    }

    fn voters(&self) -> Voters {
        let stalled = self.consensus.health().latest().stalled();
        Voters::from_status(&self.consensus.status(), self.settings.alive_within, &stalled)
    }

    /// The voters after a change. Without a quorum it waits until this node has heard from all that are up.
    async fn voters_after(&self, removed: Option<u64>, added: Option<u64>) -> Voters {
        let until = Instant::now() + NEW_LEADER_GRACE;
        loop {
            let after = self.voters().after(removed, added);
            if after.has_quorum() || Instant::now() >= until {
                return after;
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    /// Changes the membership. The caller must hold the lock.
    async fn change_members(&self, change: MemberChange) -> Result<(), Status> {
        tracing::info!(?change, "changing the membership");
        self.consensus.change_members(&change, Instant::now() + CHANGE_TIMEOUT).await.map_err(change_error_status)
    }

    /// For operations that wait. A leader that is cut off never learns of its successor, and would wait in vain.
    fn ensure_still_leading(&self) -> Result<(), Status> {
        let known = self.consensus.leadership().borrow().clone();
        if !known.is_leader {
            return Err(not_leader(known.leader));
        }
        if !known.has_quorum {
            return Err(Status::unavailable("this leader reaches no majority; try again, completed steps are skipped"));
        }
        Ok(())
    }

    /// Succeeds only if this node leads with a quorum; its state is then up to date.
    async fn ensure_leader(&self) -> Result<(), Status> {
        let known = self.consensus.leadership().borrow().clone();
        if !known.is_leader {
            return Err(not_leader(known.leader));
        }
        let deadline = Instant::now() + Duration::from_secs(2);
        let index =
            self.consensus.read_index(deadline).await.map_err(|error| Status::unavailable(error.to_string()))?;
        let applied = tokio::time::timeout_at(deadline, self.reader.wait_applied(index)).await;
        applied.map_err(|_| Status::unavailable("this leader is still applying its log; try again"))
    }
}

/// Tells the caller to repeat the call, which is forwarded to the new leader.
fn not_leader(leader: Option<u64>) -> Status {
    Status::unavailable(match leader {
        Some(leader) => format!("node {leader} is the leader now; try again, the operation continues there"),
        None => "there is no leader now; try again in a moment".to_owned(),
    })
}

fn change_error_status(error: ChangeError) -> Status {
    match error {
        // It may be in the log already.
        ChangeError::NotLeader { leader } => outcome_unknown(not_leader(leader).message()),
        ChangeError::TimedOut => mark_unknown(Status::deadline_exceeded(format!(
            "no majority has confirmed the change within {CHANGE_TIMEOUT:?}, but it may still succeed: check with \
            `livedropctl member list`, restart voters that are down, then try again"
        ))),
        ChangeError::Refused(why) => Status::failed_precondition(why),
    }
}

#[tonic::async_trait]
impl OperatorHandler for Members {
    async fn members(&self) -> Result<pb::MembersResponse, Status> {
        list::list(self).await
    }

    async fn invite(&self, caller: OperatorCaller, request: pb::InviteRequest) -> Result<pb::Invitation, Status> {
        self.ensure_leader().await?;
        invite::invite(self, caller.operator, request).await
    }

    async fn record_backup(&self, caller: OperatorCaller, record: backups::Record) -> Result<(), Status> {
        commands::propose(self, Some(&caller.operator), "backup", record).await
    }

    async fn execute(
        &self,
        caller: OperatorCaller,
        change: OperatorCommand,
        steps: &ProgressChannel,
    ) -> Result<(), Status> {
        let (progress, by) = (ProgressSender::new(steps), Some(&caller.operator));
        if !matches!(change, OperatorCommand::TransferLeader(_)) {
            self.ensure_leader().await?;
        }
        match change {
            OperatorCommand::Add(request) => add::add(self, by, request, &progress).await,
            OperatorCommand::Promote(request) => promote::promote_now(self, by, request.node_id, &progress).await,
            OperatorCommand::Remove(request, copies) => remove::remove(self, by, &request, copies, &progress).await,
            OperatorCommand::Replace(request, copies) => replace::replace(self, by, request, copies, &progress).await,
            OperatorCommand::TransferLeader(request) => transfer::transfer(self, request.to, &progress).await,
        }
    }
}

#[tonic::async_trait]
impl JoinHandler for Members {
    async fn invitation(&self, request: join::LookRequest) -> Result<join::LookResponse, Status> {
        self.ensure_leader().await?;
        register::look_up_invitation(self, &request)
    }

    async fn join(&self, request: join::EnterRequest) -> Result<join::EnterResponse, Status> {
        self.ensure_leader().await?;
        register::register(self, request).await
    }
}

/// Names the operator of a change, for logs and for others who wait for it.
fn operator_name(by: Option<&OperatorIdentity>) -> String {
    match by {
        None => "the leader itself".to_owned(),
        Some(OperatorIdentity { account: Some(account), .. }) => account.to_string(),
        Some(OperatorIdentity { certificate: Some(name), .. }) => name.clone(),
        Some(OperatorIdentity { account: None, certificate: None }) => "an operator".to_owned(),
    }
}
