//! Operator commands, the server side: any node authenticates the caller and forwards the call to the leader.

use std::pin::Pin;
use std::sync::Arc;

use futures_util::{Stream, StreamExt};
use livedrop_domain::operating::backups;
use livedrop_proto::copies::ABANDON_HEADER;
use livedrop_proto::operate as pb;
use livedrop_proto::operate::operate_client::OperateClient;
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tonic::metadata::MetadataValue;
use tonic::{Code, Request, Response, Status, Streaming};

use super::network::describe;
use super::operator_auth::{self, OperatorCaller, OperatorRole};
use super::peer_services::PeerServices;
use super::peers::{Link, PeerChannel};

/// Receives the progress of a long operation, which continues even when the receiver is gone.
pub type ProgressChannel = mpsc::Sender<Result<pb::Progress, Status>>;

/// Buffered progress messages per operation.
const PROGRESS_BUFFER: usize = 64;

/// A command that changes the cluster.
#[derive(Debug, Clone)]
pub enum OperatorCommand {
    Add(pb::AddRequest),
    Promote(pb::PromoteRequest),
    Remove(pb::RemoveRequest, LastCopies),
    Replace(pb::ReplaceRequest, LastCopies),
    TransferLeader(pb::TransferLeaderRequest),
}

/// What a removal does about pictures and address keys that only the removed node may have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LastCopies {
    /// It fails with `DATA_LOSS`.
    Keep,
    Abandon,
}

impl LastCopies {
    fn of<T>(request: &Request<T>) -> Self {
        if request.metadata().contains_key(ABANDON_HEADER) { LastCopies::Abandon } else { LastCopies::Keep }
    }

    fn add_to<T>(self, mut request: Request<T>) -> Request<T> {
        if self == LastCopies::Abandon {
            request.metadata_mut().insert(ABANDON_HEADER, 1.into());
        }
        request
    }
}

/// Executes operator commands on the leader. Implemented by this node's `members`.
#[tonic::async_trait]
pub trait OperatorHandler: Send + Sync + 'static {
    async fn members(&self) -> Result<pb::MembersResponse, Status>;

    async fn invite(&self, caller: OperatorCaller, request: pb::InviteRequest) -> Result<pb::Invitation, Status>;

    /// Records the result of a backup. Unlike the other methods, it also works on a follower.
    async fn record_backup(&self, caller: OperatorCaller, record: backups::Record) -> Result<(), Status>;

    /// Executes a command and reports its progress. The last message is `done` or an error.
    async fn execute(
        &self,
        caller: OperatorCaller,
        change: OperatorCommand,
        steps: &ProgressChannel,
    ) -> Result<(), Status>;
}

impl PeerServices {
    /// Executes a command for an authenticated caller of the REST API, here or on the leader. Returns the last progress
    /// message.
    pub async fn execute_as(&self, caller: OperatorCaller, change: OperatorCommand) -> Result<String, Status> {
        let mut progress: ProgressStream = match self.remote_leader()? {
            Some(leader) => Box::pin(forward_to_leader(&leader, caller, change).await?),
            None => start(self.operator_handler()?, caller, change),
        };
        while let Some(step) = progress.next().await {
            let step = step.map_err(|status| match std::error::Error::source(&status) {
                // The connection broke. A status that the leader has sent has no source.
                Some(_) => outcome_unknown(describe(&status)),
                None => status,
            })?;
            if step.done {
                return Ok(step.text);
            }
        }
        Err(outcome_unknown("the leader has stopped before the change was complete; try again"))
    }
}

/// Marks a status of an operation that may have been done all the same.
const OUTCOME: &str = "livedrop-outcome";

/// `UNAVAILABLE`, for an operation that may have been done, or may still be.
pub fn outcome_unknown(why: impl Into<String>) -> Status {
    mark_unknown(Status::unavailable(why))
}

/// Says of a status that the operation may have been done, or may still be.
pub fn mark_unknown(mut status: Status) -> Status {
    status.metadata_mut().insert(OUTCOME, MetadataValue::from_static("unknown"));
    status
}

pub fn is_outcome_unknown(status: &Status) -> bool {
    status.metadata().contains_key(OUTCOME)
}

/// The gRPC service for operators.
pub(super) struct OperateService {
    services: PeerServices,
}

type ProgressStream = Pin<Box<dyn Stream<Item = Result<pb::Progress, Status>> + Send>>;

impl OperateService {
    pub(super) fn new(services: PeerServices) -> Self {
        Self { services }
    }

    /// Executes a command here if this node leads or another node has forwarded it.
    async fn execute<T>(
        &self,
        request: Request<T>,
        change: impl FnOnce(T) -> OperatorCommand,
    ) -> Result<Response<ProgressStream>, Status> {
        let caller = operator_auth::caller(&self.services, &request, OperatorRole::Operator).await?;
        let remote_leader = remote_leader(&self.services, &request)?;
        let change = change(request.into_inner());
        let progress: ProgressStream = match remote_leader {
            Some(leader) => Box::pin(forward_to_leader(&leader, caller, change).await?),
            None => start(self.services.operator_handler()?, caller, change),
        };
        Ok(Response::new(Box::pin(progress.take_until(self.services.closing()))))
    }
}

/// The operation continues if the caller disconnects.
fn start(handler: Arc<dyn OperatorHandler>, caller: OperatorCaller, change: OperatorCommand) -> ProgressStream {
    let (steps, progress) = mpsc::channel(PROGRESS_BUFFER);
    tokio::spawn(run(handler, caller, change, steps));
    Box::pin(ReceiverStream::new(progress))
}

async fn run(
    handler: Arc<dyn OperatorHandler>,
    caller: OperatorCaller,
    change: OperatorCommand,
    steps: ProgressChannel,
) {
    if let Err(status) = handler.execute(caller, change, &steps).await {
        let _closed = steps.send(Err(status)).await;
    }
}

/// The leader to forward the call to. A call that was forwarded before is executed here or rejected.
pub(super) fn remote_leader<T>(services: &PeerServices, request: &Request<T>) -> Result<Option<Arc<Link>>, Status> {
    if operator_auth::is_forwarded(request) {
        return Ok(None);
    }
    services.remote_leader()
}

/// A request to the leader on behalf of the caller.
pub(super) fn on_behalf_of<T>(caller: OperatorCaller, message: T) -> Request<T> {
    let mut request = Request::new(message);
    operator_auth::set_caller_header(request.metadata_mut(), &caller);
    request
}

async fn forward_to_leader(
    leader: &Link,
    caller: OperatorCaller,
    change: OperatorCommand,
) -> Result<Streaming<pb::Progress>, Status> {
    let mut client: OperateClient<PeerChannel> = leader.operate();
    let progress = match change {
        OperatorCommand::Add(it) => client.add(on_behalf_of(caller, it)).await,
        OperatorCommand::Promote(it) => client.promote(on_behalf_of(caller, it)).await,
        OperatorCommand::Remove(it, copies) => client.remove(copies.add_to(on_behalf_of(caller, it))).await,
        OperatorCommand::Replace(it, copies) => client.replace(copies.add_to(on_behalf_of(caller, it))).await,
        OperatorCommand::TransferLeader(it) => client.transfer_leader(on_behalf_of(caller, it)).await,
    };
    let progress = progress.map_err(|status| match std::error::Error::source(&status) {
        // The leader may have got it, and begins before it answers.
        Some(_) => outcome_unknown(leader_error(leader.address(), status).message()),
        None => leader_error(leader.address(), status),
    });
    Ok(progress?.into_inner())
}

/// Explains why a forwarded call failed, to a caller who knows only this node.
fn leader_error(leader: &str, status: Status) -> Status {
    // A status that the leader has sent has no source.
    if std::error::Error::source(&status).is_some() {
        let why = format!(
            "the leader at {leader} does not respond ({}); another one is elected within seconds, then try again",
            describe(&status)
        );
        return Status::new(status.code(), why);
    }
    match status.code() {
        // The caller was authenticated here. So the leader rejects this node, which may have been removed without
        // knowing it yet; the caller should retry at another node.
        Code::PermissionDenied => Status::unavailable(format!("{}; try another node", status.message())),
        _ => status,
    }
}

#[tonic::async_trait]
impl pb::operate_server::Operate for OperateService {
    type AddStream = ProgressStream;
    type PromoteStream = ProgressStream;
    type RemoveStream = ProgressStream;
    type ReplaceStream = ProgressStream;
    type TransferLeaderStream = ProgressStream;

    async fn members(&self, request: Request<pb::MembersRequest>) -> Result<Response<pb::MembersResponse>, Status> {
        let caller = operator_auth::caller(&self.services, &request, OperatorRole::Viewer).await?;
        match remote_leader(&self.services, &request)? {
            Some(leader) => {
                let response = leader.operate().members(on_behalf_of(caller, request.into_inner())).await;
                response.map_err(|status| leader_error(leader.address(), status))
            }
            None => Ok(Response::new(self.services.operator_handler()?.members().await?)),
        }
    }

    async fn invite(&self, request: Request<pb::InviteRequest>) -> Result<Response<pb::Invitation>, Status> {
        let caller = operator_auth::caller(&self.services, &request, OperatorRole::Operator).await?;
        match remote_leader(&self.services, &request)? {
            Some(leader) => {
                let response = leader.operate().invite(on_behalf_of(caller, request.into_inner())).await;
                response.map_err(|status| leader_error(leader.address(), status))
            }
            None => Ok(Response::new(self.services.operator_handler()?.invite(caller, request.into_inner()).await?)),
        }
    }

    async fn add(&self, request: Request<pb::AddRequest>) -> Result<Response<ProgressStream>, Status> {
        self.execute(request, OperatorCommand::Add).await
    }

    async fn promote(&self, request: Request<pb::PromoteRequest>) -> Result<Response<ProgressStream>, Status> {
        self.execute(request, OperatorCommand::Promote).await
    }

    async fn remove(&self, request: Request<pb::RemoveRequest>) -> Result<Response<ProgressStream>, Status> {
        let copies = LastCopies::of(&request);
        self.execute(request, |it| OperatorCommand::Remove(it, copies)).await
    }

    async fn replace(&self, request: Request<pb::ReplaceRequest>) -> Result<Response<ProgressStream>, Status> {
        let copies = LastCopies::of(&request);
        self.execute(request, |it| OperatorCommand::Replace(it, copies)).await
    }

    async fn transfer_leader(
        &self,
        request: Request<pb::TransferLeaderRequest>,
    ) -> Result<Response<ProgressStream>, Status> {
        self.execute(request, OperatorCommand::TransferLeader).await
    }
}

#[cfg(test)]
mod tests {
    use std::io;

    use super::*;

    #[test]
    fn a_leader_that_does_not_respond_is_named() {
        let refused = Status::from_error(Box::new(io::Error::from(io::ErrorKind::ConnectionRefused)));
        let status = leader_error("10.0.0.1:9090", refused);
        assert!(status.message().starts_with("the leader at 10.0.0.1:9090 does not respond"), "{status:?}");
        let decided = leader_error("10.0.0.1:9090", Status::not_found("node 7 is not a member"));
        assert_eq!((decided.code(), decided.message()), (Code::NotFound, "node 7 is not a member"));
    }
}
