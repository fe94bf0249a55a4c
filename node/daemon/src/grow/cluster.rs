//! Membership changes, by the operator service at the nodes' peer ports.

use std::time::{Duration, Instant};

use livedrop_client::peer_client::{Certificates, OperateError, Peers, Wire};
use livedrop_proto::operate as pb;
use livedrop_proto::operate::operate_client::OperateClient;
use tonic::{Code, Status, Streaming};

use super::authority::Authority;
use super::channel::{Channel, Message};
use super::note;

/// How long a call is repeated, such as during an election.
const RETRY_TIMEOUT: Duration = Duration::from_secs(15);
pub(super) const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// Prints steps here, and on the inviting machine while that listens.
pub(super) struct Progress(pub Option<Channel>);

impl Progress {
    pub async fn say(&mut self, text: &str) {
        note(text);
        self.send(&Message::Progress(text.to_owned())).await;
    }

    pub async fn send(&mut self, message: &Message) {
        if let Some(channel) = &mut self.0
            && channel.send(message).await.is_err()
        {
            self.0 = None;
        }
    }
}

#[derive(Clone)]
pub(super) enum Change {
    /// Waits until a learner has the log.
    CatchUp(pb::Member),
    Promote(u64),
    Replace {
        old: u64,
        new: pb::Member,
    },
    Remove(u64),
}

/// What has become of a node whose joining has failed.
#[derive(PartialEq, Eq)]
pub(super) enum Discarded {
    Gone,
    /// It was promoted after all, so the cluster may need it for a majority.
    Votes,
}

pub(super) struct Cluster(Peers);

pub(super) fn votes(member: &pb::Member) -> bool {
    matches!(member.role.as_str(), "leader" | "follower")
}

pub(super) fn has_joined(member: &pb::Member) -> bool {
    member.role != "invited"
}

impl Cluster {
    pub fn new(peers: &[String], authority: &Authority) -> anyhow::Result<Self> {
        Self::trusting(peers, authority, &authority.certificate)
    }

    /// Presents a certificate of `authority`, and accepts those of the CAs in `trusted`.
    pub fn trusting(peers: &[String], authority: &Authority, trusted: &str) -> anyhow::Result<Self> {
        let own = authority.issue_operator()?;
        let certificates =
            Certificates { authority: trusted.to_owned(), certificate: own.certificate, key: own.key.into() };
        Ok(Cluster(Peers::secured(peers, &certificates)?))
    }

    pub async fn members_now(&self) -> Result<Vec<pb::Member>, OperateError> {
        let call = async |wire| OperateClient::new(wire).members(pb::MembersRequest {}).await;
        Ok(self.0.ask(call).await?.into_inner().members)
    }

    pub async fn members(&self) -> Result<Vec<pb::Member>, OperateError> {
        retry(async || self.members_now().await).await
    }

    /// Reserves a node id. The node joins as a learner, which `cluster.auto_promote` leaves alone.
    pub async fn invite(&self, peer: &str, http: &str) -> Result<pb::Invitation, OperateError> {
        let request = pb::InviteRequest { peer: peer.to_owned(), http: http.to_owned(), ..Default::default() };
        let call = async |wire| OperateClient::new(wire).invite(request.clone()).await;
        Ok(retry(async || self.0.ask(&call).await).await?.into_inner())
    }

    pub async fn change(&self, change: Change, progress: &mut Progress) -> Result<(), OperateError> {
        retry(async || self.try_change(&change, progress).await).await
    }

    /// Removes a node or revokes its token, unless it votes.
    pub async fn discard(&self, node: u64) -> Result<Discarded, OperateError> {
        retry(async || match self.members_now().await?.iter().find(|member| member.id == node) {
            Some(member) if votes(member) => Ok(Discarded::Votes),
            // A node that has just used its token is not listed until it is a learner.
            _ => match self.try_change(&Change::Remove(node), &mut Progress(None)).await {
                // The other command has revoked the token meanwhile.
                Err(error) if error.code() == Code::NotFound => Ok(Discarded::Gone),
                removed => removed.map(|()| Discarded::Gone),
            },
        })
        .await
    }

    async fn try_change(&self, change: &Change, progress: &mut Progress) -> Result<(), OperateError> {
        let broken = |status| OperateError::Refused { address: "the node".to_owned(), status: Box::new(status) };
        let mut steps = self.0.ask(async |wire| start(wire, change.clone()).await).await?;
        while let Some(step) = steps.message().await.map_err(broken)? {
            if step.done {
                return Ok(());
            }
            let is_shown = match change {
                Change::CatchUp(_) => true,
                // The steps about the new node were shown while it caught up.
                Change::Replace { old, .. } => step.node_id == *old,
                Change::Promote(_) | Change::Remove(_) => false,
            };
            if is_shown {
                progress.say(&step.text).await;
            }
        }
        Err(broken(Status::unavailable("the node has stopped")))
    }
}

async fn start(wire: Wire, change: Change) -> Result<Streaming<pb::Progress>, Status> {
    let mut client = OperateClient::new(wire);
    let response = match change {
        Change::CatchUp(pb::Member { id, peer, http, .. }) => {
            client.add(pb::AddRequest { peer, http, learner: true, node_id: id }).await
        }
        Change::Promote(node_id) => client.promote(pb::PromoteRequest { node_id }).await,
        Change::Replace { old, new: pb::Member { id, peer, http, .. } } => {
            client.replace(pb::ReplaceRequest { old, peer, http, node_id: id }).await
        }
        Change::Remove(node_id) => client.remove(pb::RemoveRequest { node_id, force: false }).await,
    };
    Ok(response?.into_inner())
}

/// The time counts from the first failure, since a call may have made progress for minutes.
async fn retry<T>(mut call: impl AsyncFnMut() -> Result<T, OperateError>) -> Result<T, OperateError> {
    let mut failing_since = None;
    loop {
        let error = match call().await {
            Ok(result) => return Ok(result),
            Err(error) => error,
        };
        let may_pass = matches!(
            error.code(),
            Code::Unavailable | Code::Unknown | Code::Cancelled | Code::Internal | Code::Aborted
        );
        if !may_pass || failing_since.get_or_insert_with(Instant::now).elapsed() > RETRY_TIMEOUT {
            return Err(error);
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}
