//! Changes during a run: a node joins and is removed again, and leadership is transferred.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::wait;
use tokio::time::timeout;

use super::{ActiveFault, FaultContext, InjectedFault, Injection, JOINING_NODES_MAX, Target};

/// A change that takes longer is completed when the fault is healed.
const CHANGE_TIMEOUT: Duration = Duration::from_secs(15);
const NEW_DISK_SYNC: Duration = Duration::from_millis(150);

pub async fn add_and_remove(field: &mut FaultContext<'_>) -> Result<Injection> {
    let (id, peer, http) = field.cluster.next_node();
    // Some namespaces are kept for `move_to_a_new_node`.
    if !field.cluster.can_grow() || id > JOINING_NODES_MAX {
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

/// Removes the node of [`add_and_remove`]. If another fault has kept it from starting, it may have been invited all the same,
/// which uses up its id. So it is started first.
pub async fn remove_joined_node(cluster: &mut Cluster, id: usize) -> Result<()> {
    let began = std::time::Instant::now();
    let (peer, http) = cluster.addresses(id);
    while !cluster.ids().contains(&id) {
        ensure!(began.elapsed() < wait::stretched(STATE_TIMEOUT), "node {id} could not be invited");
        let _may_not_vote =
            timeout(CHANGE_TIMEOUT, cluster.add_member(&["member", "add", &peer, "--http", &http])).await;
        wait::delay(Duration::from_millis(200)).await;
    }
    remove_member(cluster, id).await
}

/// Shrinks the cluster to one node, and moves the shop from that to a new one. The new disk is slow, which stands for a
/// shop with many photos.
pub async fn move_to_a_new_node(cluster: &mut Cluster) -> Result<()> {
    let old = cluster.ids();
    let (last, others) = old.split_last().context("a cluster has a node")?;
    for id in others {
        remove(cluster, *id, &["member", "remove", &id.to_string()]).await?;
    }

    let (new, peer, http) = cluster.next_node();
    cluster.set_sync_delay(new, NEW_DISK_SYNC)?;
    let added = cluster.add_member(&["member", "add", &peer, "--http", &http]).await;
    added.with_context(|| format!("adding node {new}"))?;
    remove(cluster, *last, &["member", "remove", &last.to_string()]).await?;
    cluster.set_sync_delay(new, Duration::ZERO)
}

/// Removes a node for good, even if too few voters are up afterwards.
async fn remove_member(cluster: &mut Cluster, id: usize) -> Result<()> {
    remove(cluster, id, &["member", "remove", &id.to_string(), "--force"]).await
}

/// Repeats the command that removes a node until it succeeds.
async fn remove(cluster: &mut Cluster, id: usize, command: &[&str]) -> Result<()> {
    let began = std::time::Instant::now();
    while let Err(why) = cluster.start_livedropctl(command)?.finish().await {
        if began.elapsed() > wait::stretched(STATE_TIMEOUT) {
            return Err(why).with_context(|| format!("removing node {id}"));
        }
        wait::delay(Duration::from_millis(200)).await;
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
