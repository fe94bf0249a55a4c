//! Adds a new node: invitation, learner, voter.

use std::time::{Duration, Instant};

use livedrop_domain::OperatorIdentity;
use livedrop_domain::operating::members::{INVITATION_TTL_MAX_MS, invitations};
use livedrop_proto::operate as pb;
use tonic::Status;

use super::invite::{check_addresses, invite};
use super::progress::ProgressSender;
use super::promote::catch_up;
use super::{Members, POLL_INTERVAL, promote};

/// Interval between progress reports while waiting for the node.
const REPORT_INTERVAL: Duration = Duration::from_secs(15);

/// Adds the node at the given addresses. A pending invitation is renewed under the same id; a node that has joined
/// already continues from there.
pub async fn add(
    members: &Members,
    by: Option<&OperatorIdentity>,
    request: pb::AddRequest,
    progress: &ProgressSender<'_>,
) -> Result<(), Status> {
    let pb::AddRequest { peer, http, learner, node_id } = request;
    let node = add_learner(members, by, NewNode { peer, http, to_vote: !learner, node_id }, progress).await?;
    if learner && members.consensus.membership().voters.contains(&node) {
        return Err(Status::failed_precondition(format!(
            "node {node} is a voter and cannot become a learner; remove it and add a new node"
        )));
    }
    if learner {
        // It may still have to apply the entries that it has received.
        let outcome = format!("node {node} has the log and stays a learner: it serves once `status` shows it as ready");
        progress.done(node, outcome).await;
        return Ok(());
    }
    promote::promote_when_free(members, by, node, progress).await
}

/// The node to add.
pub struct NewNode {
    pub peer: String,
    pub http: String,
    pub to_vote: bool,
    /// The id of an earlier invitation; 0 without one.
    pub node_id: u64,
}

/// Invites the node unless it has joined, then waits until it has caught up as a learner. Returns its id.
pub async fn add_learner(
    members: &Members,
    by: Option<&OperatorIdentity>,
    new: NewNode,
    progress: &ProgressSender<'_>,
) -> Result<u64, Status> {
    if new.peer.is_empty() {
        return Err(Status::invalid_argument(
            "the addresses of the new node are missing: host:port and http://host:port",
        ));
    }
    check_addresses(&new.peer, &new.http)?;
    let node = match member_at(members, &new.peer) {
        Some(node) => node,
        None => invite_and_wait(members, by, new, progress).await?,
    };
    progress.step(node, format!("node {node} has joined as a learner and is receiving the log")).await;
    catch_up(members, node, progress).await?;
    progress.step(node, format!("node {node} has caught up")).await;
    Ok(node)
}

fn member_at(members: &Members, peer: &str) -> Option<u64> {
    let nodes = members.consensus.membership().nodes;
    nodes.into_iter().find(|(_, member)| member.peer == peer).map(|(id, _)| id)
}

/// Invites the node and waits until it has joined, at most until its token expires.
async fn invite_and_wait(
    members: &Members,
    by: Option<&OperatorIdentity>,
    new: NewNode,
    progress: &ProgressSender<'_>,
) -> Result<u64, Status> {
    let invited = members.read(invitations)?.into_iter().find(|it| it.peer == new.peer);
    let node = match invited {
        Some(it) if it.node_id == new.node_id && it.expires_at > members.consensus.clock().now() => {
            progress.step(it.node_id, format!("still waiting for node {}; its token is valid", it.node_id)).await;
            it.node_id
        }
        invited => {
            let NewNode { peer, http, to_vote, .. } = new;
            let node_id = invited.map_or(0, |it| it.node_id);
            let request = pb::InviteRequest { peer, http, to_vote, lives_ms: INVITATION_TTL_MAX_MS, node_id };
            let invitation = invite(members, by.cloned().unwrap_or_default(), request).await?;
            let node = invitation.node_id;
            progress.invited(invitation, format!("node {node} is invited; start it now")).await;
            node
        }
    };
    let (deadline, mut last_reported) = (Instant::now() + Duration::from_millis(INVITATION_TTL_MAX_MS), Instant::now());
    while Instant::now() < deadline {
        members.ensure_still_leading()?;
        let now = members.consensus.membership();
        if now.nodes.contains_key(&node) && now.settled {
            return Ok(node);
        }
        if last_reported.elapsed() >= REPORT_INTERVAL {
            last_reported = Instant::now();
            progress.step(node, format!("waiting for node {node} to be started")).await;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    Err(Status::deadline_exceeded(format!("node {node} was not started in time, and its token has expired; try again")))
}
