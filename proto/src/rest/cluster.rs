//! The public state of the cluster.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::Wide;

/// What a node does in consensus.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum NodeRole {
    /// Orders the log.
    Leader,
    /// Keeps a copy and votes. A voter that asks for votes is a follower here too.
    Follower,
    /// Keeps a copy and does not vote.
    Learner,
}

/// `GET /v1/cluster`: the cluster as the responding node sees it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Cluster {
    pub cluster_id: String,
    #[schema(value_type = String)]
    pub term: Wide,
    /// The id of the leader; null when none is known.
    #[schema(required, example = "1")]
    pub leader: Option<String>,
    /// The state version, which all nodes use to apply entries. A newer one is adopted once every node's binary
    /// supports it.
    #[serde(default)]
    #[schema(example = 2)]
    pub rules: u32,
    /// In the order of their ids.
    pub nodes: Vec<ClusterNode>,
}

/// One node of the cluster.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ClusterNode {
    #[schema(example = "1")]
    pub id: String,
    pub role: NodeRole,
    /// The URL of its REST API.
    #[schema(example = "http://127.0.0.1:8081")]
    pub http: String,
    /// Where the other nodes and operators reach it, `host:port`.
    #[serde(default)]
    #[schema(example = "127.0.0.1:9091")]
    pub peer: String,
    /// Its last reported applied index; null if it has never responded.
    #[schema(value_type = Option<String>, required)]
    pub applied_index: Option<Wide>,
    /// Whether it has responded recently. Always true for the responding node.
    pub reachable: bool,
    /// The version of its binary; null when it has not responded recently.
    #[serde(default)]
    #[schema(required, example = "0.1.0")]
    pub version: Option<String>,
}
