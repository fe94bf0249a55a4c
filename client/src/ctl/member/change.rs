//! Membership changes.

use clap::Args;
use livedrop_proto::copies::ABANDON_HEADER;
use livedrop_proto::operate as pb;
use livedrop_proto::operate::operate_client::OperateClient;
use tonic::{Code, Request, Status, Streaming};

use super::operation::{run_operation, try_operation};
use super::start_command::{NewNode, NodeConfigArg};
use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, Exit};
use crate::ctl::peers::{PeerArgs, command_error};
use crate::ctl::prompt;
use crate::peer_client::Wire;

#[derive(Debug, Args)]
pub struct AddArgs {
    /// The new node's peer address, host:port
    peer_address: String,
    /// The new node's HTTP URL, http://host:port
    #[arg(long, value_name = "URL")]
    http: String,
    /// Keep the node as a learner: it serves reads but does not vote
    #[arg(long)]
    learner: bool,
    #[command(flatten)]
    config: NodeConfigArg,
}

#[derive(Debug, Args)]
pub struct PromoteArgs {
    /// The learner
    id: u64,
}

#[derive(Debug, Args)]
pub struct RemoveArgs {
    /// The member, or the node that was invited
    id: u64,
    /// Remove the member even if the remaining ones have no majority
    #[arg(long)]
    force: bool,
    /// Also if the member may have the last copy of pictures or address keys; --yes does not accept that
    #[arg(long)]
    abandon: bool,
}

#[derive(Debug, Args)]
pub struct ReplaceArgs {
    /// The lost member
    old: u64,
    /// The new node's peer address, host:port
    peer_address: String,
    /// The new node's HTTP URL, http://host:port
    #[arg(long, value_name = "URL")]
    http: String,
    /// Also if the lost member may have the last copy of pictures or address keys; --yes does not accept that
    #[arg(long)]
    abandon: bool,
    #[command(flatten)]
    config: NodeConfigArg,
}

/// Invites a node, waits until it has joined and caught up, and makes it a voter.
pub async fn add(context: &Context, reach: &PeerArgs, args: AddArgs) -> Result<Exit, CommandError> {
    let AddArgs { peer_address: peer, http, learner, config } = args;
    let call = async |wire, node_id| {
        let request = pb::AddRequest { peer: peer.clone(), http: http.clone(), learner, node_id };
        Ok(OperateClient::new(wire).add(request).await?.into_inner())
    };
    let node = NewNode { peer: &peer, http: &http, config: config.node_config.as_deref() };
    run_operation(context, reach, "the node cannot be added", node, call).await
}

pub async fn promote(
    context: &Context,
    reach: &PeerArgs,
    PromoteArgs { id }: PromoteArgs,
) -> Result<Exit, CommandError> {
    let what = format!("node {id} cannot be promoted");
    let call =
        async |wire, _| Ok(OperateClient::new(wire).promote(pb::PromoteRequest { node_id: id }).await?.into_inner());
    run_operation(context, reach, &what, NewNode::default(), call).await
}

pub async fn remove(
    context: &Context,
    reach: &PeerArgs,
    RemoveArgs { id, force, abandon }: RemoveArgs,
) -> Result<Exit, CommandError> {
    prompt::confirm(context, &format!("Remove node {id} permanently? Its id is never used again."))?;
    let what = format!("node {id} cannot be removed");
    let call = async |wire, _, abandon| {
        let request = with_consent(pb::RemoveRequest { node_id: id, force }, abandon);
        Ok(OperateClient::new(wire).remove(request).await?.into_inner())
    };
    run_removal(context, reach, &what, NewNode::default(), abandon, call).await
}

pub async fn replace(context: &Context, reach: &PeerArgs, args: ReplaceArgs) -> Result<Exit, CommandError> {
    let ReplaceArgs { old, peer_address: peer, http, abandon, config } = args;
    prompt::confirm(context, &format!("Replace node {old} permanently? Its id is never used again."))?;
    let what = format!("node {old} cannot be replaced");
    let call = async |wire, node_id, abandon| {
        let request = pb::ReplaceRequest { old, peer: peer.clone(), http: http.clone(), node_id };
        Ok(OperateClient::new(wire).replace(with_consent(request, abandon)).await?.into_inner())
    };
    let node = NewNode { peer: &peer, http: &http, config: config.node_config.as_deref() };
    run_removal(context, reach, &what, node, abandon, call).await
}

/// Runs an operation that removes a member, and asks if that would lose last copies. `call` is also told whether the
/// operator accepts such a loss.
async fn run_removal(
    context: &Context,
    reach: &PeerArgs,
    what: &str,
    node: NewNode<'_>,
    mut abandon: bool,
    call: impl AsyncFn(Wire, u64, bool) -> Result<Streaming<pb::Progress>, Status>,
) -> Result<Exit, CommandError> {
    loop {
        let attempt = async |wire, id| call(wire, id, abandon).await;
        let Err(error) = try_operation(context, reach, what, node, attempt).await? else { return Ok(Exit::Ok) };

        let may_ask = error.code() == Code::DataLoss && !abandon;
        if !may_ask || !prompt::agrees(context, &format!("{error}.\nAccept the loss now?"))? {
            return Err(command_error(&error, what));
        }
        abandon = true;
    }
}

fn with_consent<T>(message: T, abandon: bool) -> Request<T> {
    let mut request = Request::new(message);
    if abandon {
        request.metadata_mut().insert(ABANDON_HEADER, 1.into());
    }
    request
}

/// Transfers leadership to a node, or to the best successor.
pub async fn transfer(context: &Context, reach: &PeerArgs, to: Option<u64>) -> Result<Exit, CommandError> {
    let call = async |wire, _| {
        let request = pb::TransferLeaderRequest { to: to.unwrap_or(0) };
        Ok(OperateClient::new(wire).transfer_leader(request).await?.into_inner())
    };
    run_operation(context, reach, "leadership cannot be transferred", NewNode::default(), call).await
}
