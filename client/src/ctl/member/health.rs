//! The health of the members, for `member list`.

use std::time::Duration;

use livedrop_proto::operate::MembersResponse;
use livedrop_proto::rest::health::ClusterHealth;
use livedrop_proto::rest::operations as op;

use crate::ctl::context::Context;
use crate::{Client, Endpoint, Policy};

/// The list is also for machines that reach only the peer ports, so it does not wait long for the REST API.
const TIMEOUT: Duration = Duration::from_secs(2);

/// Asks the leader, else the nodes of `--endpoints`. `None` if they do not respond.
pub async fn read(context: &Context, listed: &MembersResponse) -> Option<ClusterHealth> {
    let client = context.client.with_policy(Policy::never());
    let ask = async |node: &Client| {
        let health = tokio::time::timeout(TIMEOUT, node.call(op::ReadClusterHealth::new())).await.ok()?.ok()?;
        // With `--peer` the endpoints may be those of another cluster.
        let is_current = health.cluster_id == listed.cluster_id && health.leader == Some(listed.leader.to_string());
        is_current.then_some(health)
    };
    let leader = listed.members.iter().find(|member| member.id == listed.leader);
    if let Some(endpoint) = leader.and_then(|leader| leader.http.parse::<Endpoint>().ok())
        && let Some(health) = ask(&client.at(&endpoint)).await
    {
        return Some(health);
    }
    ask(&client).await
}
