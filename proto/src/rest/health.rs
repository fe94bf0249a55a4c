//! The health of all nodes, from comparing them with each other over time.

use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

/// `GET /v1/cluster/health`: the result of the responding node's last poll of all members, about a second old.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[non_exhaustive]
pub struct ClusterHealth {
    pub cluster_id: String,
    /// The id of the leader that the nodes were compared with; null when none responded.
    #[schema(required, example = "1")]
    pub leader: Option<String>,
    /// There is a leader, but writes do not complete: no majority of the voters takes its entries, or it does not commit
    /// or apply them.
    pub writes_blocked: bool,
    /// In the order of their ids; empty before the first poll.
    pub nodes: Vec<NodeHealth>,
}

impl ClusterHealth {
    /// The entry of one node.
    pub fn node(&self, id: &str) -> Option<&NodeHealth> {
        self.nodes.iter().find(|node| node.id == id)
    }
}

/// The health of one node.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[non_exhaustive]
pub struct NodeHealth {
    #[schema(example = "1")]
    pub id: String,
    /// It responds, has free disk space, and stores and applies the leader's entries in time.
    pub healthy: bool,
    /// False when it has stopped storing the leader's entries, so that it does not count towards a majority.
    pub takes_entries: bool,
    /// Each as "name: reason". The names include `unreachable`, `disk`, `replication`, `apply`, `commit` and
    /// `settings`. A node is healthy despite the last two.
    pub alarms: Vec<String>,
}

/// Query parameters of the liveness check.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[non_exhaustive]
pub struct CheckLiveness {
    /// Lists the checks.
    pub verbose: Option<String>,
}

/// Query parameters of the readiness check.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[non_exhaustive]
pub struct CheckReadiness {
    /// Lists the checks; `verbose=json` as JSON.
    pub verbose: Option<String>,
    /// Name of a check to ignore. Can be repeated.
    pub exclude: Option<String>,
}
