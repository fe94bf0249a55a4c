//! `drain`: takes a node out of load balancing while it keeps running, or puts it back.

use clap::Args;
use futures_util::future::join_all;
use livedrop_proto::rest::cluster::Cluster;
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;
use crate::Endpoint;

#[derive(Debug, Args)]
pub struct DrainArgs {
    /// The id of the node, as shown by `livedropctl status`
    node: String,
    /// End the drain
    #[arg(long)]
    undo: bool,
}

/// Asks the node directly, at the address that the cluster reports.
pub async fn run(context: &Context, args: DrainArgs) -> Result<Exit, CommandError> {
    let DrainArgs { node, undo } = args;
    let what = format!("node {node} cannot be {}", if undo { "taken back in" } else { "drained" });
    let cluster = context.cluster(&what).await?;
    let Some(known) = cluster.nodes.iter().find(|known| known.id == node) else {
        let ids: Vec<&str> = cluster.nodes.iter().map(|known| known.id.as_str()).collect();
        let why = format!("the cluster has the nodes {}", ids.join(", "));
        return Err(CommandError::new(Exit::NotFound, what, why, "list them with `livedropctl status`"));
    };
    let endpoint: Endpoint = known.http.parse().map_err(|error| {
        CommandError::new(
            Exit::Failed,
            what.as_str(),
            format!("its address {}: {error}", known.http),
            "correct the node's `http` setting",
        )
    })?;
    let change = async |client: crate::Client| match undo {
        true => client.call(op::EndDrain::new()).await,
        false => client.call(op::BeginDrain::new()).await,
    };
    context.signed_in_at(Some(&endpoint), &what, change).await?;
    if undo {
        print_note(&format!("node {node} is ready again"));
        return Ok(Exit::Ok);
    }
    print_note(&match view_after_drain(context, &endpoint, &node).await {
        None => format!(
            "node {node} reports that it is not ready. Whether it still is the leader is not known: look with `livedropctl status` before you stop it"
        ),
        Some(cluster) if cluster.leader.as_ref() == Some(&node) => format!(
            "node {node} reports that it is not ready, but it still is the leader: no other node can take over now. Before you stop it, repeat this, or choose one with `livedropctl leader transfer`"
        ),
        Some(_) => format!(
            "node {node} is drained: it reports that it is not ready, and is not the leader. To undo: `livedropctl drain {node} --undo`"
        ),
    });
    Ok(Exit::Ok)
}

/// A node whose disk hangs cannot store the new term, and so goes on naming itself as the leader. The others know better.
async fn view_after_drain(context: &Context, endpoint: &Endpoint, node: &str) -> Option<Cluster> {
    let own = context.user_client().at(endpoint).call(op::ReadCluster::new()).await.ok()?;
    if own.leader.as_deref() != Some(node) {
        return Some(own);
    }

    let others = own.nodes.iter().filter(|other| other.reachable && other.id != node);
    let views =
        others.map(async |other| context.client.at(&other.http.parse().ok()?).call(op::ReadCluster::new()).await.ok());
    let newer = join_all(views).await.into_iter().flatten().find(|view| view.term > own.term);
    Some(newer.unwrap_or(own))
}
