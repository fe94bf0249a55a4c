//! What the whole cluster is doing now, and its recent errors. Any node responds from its memory, also without a leader.
//!
//! A figure that the responding node does not know is null, never zero. One that it knows in part is marked as incomplete.

use bon::Builder;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

use super::Time;
use super::cluster::NodeRole;

/// Query parameters of `GET /v1/admin/now`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, Builder)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct NowQuery {
    /// How far back the points and totals go: `2m` (the default), `15m` or `1h`.
    pub range: Option<String>,
}

/// `GET /v1/admin/now`: all nodes, as the responding one knows them.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Now {
    #[schema(example = "1")]
    pub node_id: String,
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    pub status: SalesStatus,
    pub range_seconds: u64,
    /// The length of a point.
    pub step_seconds: u64,
    pub totals: NowTotals,
    #[serde(default)]
    pub incomplete: IncompleteFigures,
    /// Oldest first. The last one ends a second or two ago, when all nodes have reported it.
    pub points: Vec<NowPoint>,
    /// Oldest first.
    pub events: Vec<NowEvent>,
    /// The members, and nodes that have left within the range.
    pub nodes: Vec<NodeNow>,
    /// The seven services in the last minute, the one with the most CPU time first.
    pub services: Vec<ServiceLoad>,
    /// The cluster's own work in the last minute: replication, storage, probes and administration.
    pub rest: ServiceLoad,
    /// The routes with the most requests in the last minute.
    pub routes: Vec<RouteLoad>,
    /// The drops with the most holds and visitors.
    pub drops: Vec<BusyDrop>,
    pub capacity: Option<NodeCapacity>,
}

/// Whether the shop sells, in words.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct SalesStatus {
    /// Whether the responding node can complete a purchase.
    pub is_selling: bool,
    /// `ok`, `warning` or `error`.
    pub severity: String,
    #[schema(example = "Selling, with one node down")]
    pub headline: String,
    #[schema(example = "2 of 3 voters healthy; survives no failure")]
    pub summary: String,
    pub advice: String,
}

/// The main figures of all nodes.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct NowTotals {
    /// The event streams that are open on the nodes that respond. Each open page of a drop has one.
    pub visitors: Option<u64>,
    /// The orders that were placed within the range. The log has them, so none is lost with a node.
    pub reserved: Option<u64>,
    /// The orders that were paid within the range, or cost nothing.
    pub paid: Option<u64>,
    /// Within the range.
    pub errors: Option<u64>,
    /// The time within which 99 % of the last minute's purchases got their response.
    pub purchase_p99_micros: Option<u64>,
}

/// Which figures the responding node knows only in part. Such a count may be too low.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct IncompleteFigures {
    /// `reserved` and `paid` of the totals. The node is still reading the log, lacks entries, or no longer has their events.
    pub orders: bool,
    /// `reserved` and `paid` of the drops.
    pub orders_by_drop: bool,
    /// `visitors` of the totals. A member has no current figures.
    pub visitors: bool,
    /// `visitors` of the drops.
    pub visitors_by_drop: bool,
    /// `errors` of the totals. A part of the range is not known from every node, for example after a restart.
    pub errors: bool,
    /// `purchase_p99_micros`, and the load of services and routes. A part of the last minute is not known from every node.
    pub last_minute: bool,
}

/// The purchases of one step of time, by page or API.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct NowPoint {
    /// When it began.
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    pub reserved: Option<u64>,
    pub paid: Option<u64>,
    /// The item was gone, or the drop had ended.
    pub too_late: Option<u64>,
    /// Another rule did not allow it, such as a limit.
    pub refused: Option<u64>,
    /// The buyer had to try again.
    pub failed: Option<u64>,
    /// Whether all nodes have reported it, and the responding one has counted its orders. Otherwise its counts may be too low.
    pub is_complete: bool,
}

/// Something that the responding node has seen happen.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct NowEvent {
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    /// One of `opened`, `lost`, `returned`, `elected`, `joined`, `promoted` and `left`. More may be added.
    pub kind: String,
    #[schema(example = "Node 2 leads")]
    pub text: String,
}

/// One node.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct NodeNow {
    #[schema(example = "1")]
    pub id: String,
    /// Null if it has left.
    pub role: Option<NodeRole>,
    /// One of `responding`, `joining`, `silent`, `older_release` and `left`. Only the first is sure to have current figures.
    /// More may be added.
    pub state: String,
    /// Null unless it is silent and has responded before.
    pub silent_seconds: Option<u64>,
    /// Each as "name: reason".
    pub alarms: Vec<String>,
    pub visitors: Option<u64>,
    /// Of all CPUs that it may use.
    pub cpu_percent: Option<f64>,
    pub memory_bytes: Option<u64>,
    /// Whether it has lately had no room for a connection or a stream.
    pub is_full: Option<bool>,
    /// `cpu_percent` at each of the points.
    pub cpu_history: Vec<Option<f64>>,
}

/// The work of one service on all nodes, in the last minute.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct ServiceLoad {
    /// One of `orders`, `products`, `search`, `accounts`, `follows`, `notifications` and `payments`, or `cluster` for the
    /// rest. It is the label `component` of metrics and logs.
    pub component: String,
    /// The time for which it kept a CPU busy, estimated from samples.
    pub cpu_seconds: f64,
    /// Its share of the CPU time of all nodes.
    pub cpu_share_percent: f64,
    pub requests_per_second: f64,
    /// The time within which 99 % of its requests got their response.
    pub p99_micros: Option<u64>,
    pub errors: u64,
    /// Its queues that are not empty.
    pub waiting: Vec<ServiceQueue>,
}

/// Work that waits for another service, as of a few seconds ago.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct ServiceQueue {
    /// One of `news`, `push`, `mail`, `payments` and `webhooks`. More may be added.
    pub queue: String,
    /// Emails, payments and webhooks are counted up to 1,000.
    pub count: u64,
    pub oldest_seconds: u64,
}

impl ServiceQueue {
    /// Emails, payments and webhooks are each counted up to this number.
    pub const COUNTED_MAX: usize = 1_000;

    /// What `count` needs before it, unless it is exact.
    pub fn qualifier(&self) -> &'static str {
        match self.queue.as_str() {
            "news" => "up to ",
            "push" => "",
            _ if self.count >= Self::COUNTED_MAX as u64 => "at least ",
            _ => "",
        }
    }
}

/// The requests of one route on all nodes, in the last minute.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct RouteLoad {
    #[schema(example = "POST /drops/{id}/buy")]
    pub route: String,
    /// Without the seconds in which it was not among a node's twelve busiest.
    pub requests: u64,
    pub mean_micros: u64,
}

/// A drop that people are buying from or looking at.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct BusyDrop {
    /// `drp_…`
    pub id: String,
    pub name: String,
    pub creator_name: String,
    /// `pic_…`
    pub picture_id: Option<String>,
    /// Its orders that were placed, and that were paid, within the range.
    pub reserved: u64,
    pub paid: u64,
    /// Its units now.
    pub sold: u64,
    pub held: u64,
    pub available: u64,
    /// Its pages that are open on the nodes that respond.
    pub visitors: u64,
}

/// What the next hour needs, and what the cluster has.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct NodeCapacity {
    pub visitors_expected: u64,
    pub nodes_needed: u64,
    pub nodes_serving: u64,
}

/// `GET /v1/admin/errors`: the errors of the last day, on all nodes and in background work.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct RecentErrors {
    /// The most recent first.
    pub causes: Vec<ErrorCause>,
    /// The members whose newest errors are missing, because they do not respond or run an older release.
    pub unknown_nodes: Vec<String>,
}

/// The errors that have one cause. It holds no personal data beyond ids.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct ErrorCause {
    /// The service, as in `ServiceLoad`.
    pub component: String,
    #[schema(example = "a request to the bucket of pictures has failed")]
    pub message: String,
    /// What another service or the system said the last time.
    pub reason: Option<String>,
    pub count: u64,
    #[schema(value_type = String, format = DateTime)]
    pub first_at: Time,
    #[schema(value_type = String, format = DateTime)]
    pub last_at: Time,
    pub nodes: Vec<String>,
    /// Up to five, the newest first. `GET /v1/admin/errors/{request_id}` has the trace of each.
    pub correlation_ids: Vec<String>,
}
