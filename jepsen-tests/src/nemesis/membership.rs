//! Changes during a run: a node joins and is removed again, and leadership is transferred.

use std::time::Duration;

use anyhow::{Context, Result};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use tokio::time::timeout;

use super::{ActiveFault, FaultContext, InjectedFault, Injection, Target};

/// A change that takes longer is completed when the fault is healed.
const CHANGE_TIMEOUT: Duration = Duration::from_secs(15);

pub async fn add_and_remove(field: &mut FaultContext<'_>) -> Result<Injection> {
    let (id, peer, http) = field.cluster.next_node();
    if !field.cluster.can_grow() {
        return Ok(Injection::Skipped("no more nodes can be added".to_owned()));
    }
    let added =
        match timeout(CHANGE_TIMEOUT, field.cluster.add_member(&["member", "add", &peer, "--http", &http])).await {
            Ok(Ok(())) => Ok(()),
            Ok(Err(why)) => Err(format!("{why:#}")),
            Err(_) => Err(format!("node {id} did not vote within {} s", CHANGE_TIMEOUT.as_secs())),
        };
    let what = format!("node {id} joined and was removed");
    Ok(Injection::Done(InjectedFault { what, nodes: vec![id], active: ActiveFault::JoinedNode(id, added) }))
}

/// Removes a node for good, with retries.
pub async fn remove_member(cluster: &mut Cluster, id: usize) -> Result<()> {
    let began = std::time::Instant::now();
    while let Err(why) = cluster.start_livedropctl(&["member", "remove", &id.to_string(), "--force"])?.finish().await {
        if began.elapsed() > STATE_TIMEOUT {
            return Err(why).with_context(|| format!("removing node {id}"));
        }
        livedrop_harness::wait::delay(Duration::from_millis(200)).await;
    }
    if cluster.is_running(id) {
        cluster.wait_exit(id).await?;
    }
    cluster.mark_removed(id);
    Ok(())
}

/// It takes less than a second, unless there is no leader.
const TRANSFER_TIMEOUT: Duration = Duration::from_secs(4);

pub async fn transfer_leadership(field: &mut FaultContext<'_>) -> Result<Injection> {
    let Some(to) = field.choose_nodes(Target::Follower).await.first().copied() else {
        return Ok(Injection::Skipped("no node runs".to_owned()));
    };
    let progress = field.cluster.start_livedropctl(&["leader", "transfer", "--to", &to.to_string()])?;
    let handed = match timeout(TRANSFER_TIMEOUT, progress.finish()).await {
        Ok(Ok(())) => Ok(()),
        Ok(Err(why)) => Err(format!("{why:#}")),
        Err(_) => Err(format!("no answer within {} s", TRANSFER_TIMEOUT.as_secs())),
    };
    let what = format!("leadership transferred to node {to}");
    Ok(Injection::Done(InjectedFault { what, nodes: vec![to], active: ActiveFault::Over(handed) }))
}
