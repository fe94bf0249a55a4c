//! The page *Cluster*: the terms and indexes of the nodes, and what an operator can do with them.

use askama::Template;
use askama::filters::HtmlSafe;
use axum::extract::Path;
use jiff::Timestamp;
use livedrop_proto::rest::admin::{Member, MemberState, Nodes};
use livedrop_proto::rest::cluster::NodeRole;
use livedrop_proto::rest::health::ClusterHealth;
use livedrop_proto::rest::now::{Now, NowQuery};
use livedrop_proto::rest::operations as op;

use super::words;
use crate::forms::form::{EmptyForm, Form};
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The members report once a second, but not at the same moment: a node that lags by no more than this counts as up to
/// date.
const SAMPLING_SKEW: u64 = 200;
const EVENTS_SHOWN: usize = 12;
/// What the page has no button for.
const COMMANDS: [(&str, &str); 5] = [
    ("Add a node", "livedropctl member invite"),
    ("Replace a lost node", "livedropctl member invite --replace ID"),
    ("Remove a node", "livedropctl member remove ID"),
    ("Drain a node", "livedropctl drain ID"),
    ("Show the cluster status", "livedropctl status"),
];

#[derive(Template)]
#[template(path = "ops/cluster.html")]
struct ClusterPage {
    frame: Frame,
    section: &'static str,
    board: Board,
}

/// The part that is updated each second.
#[derive(Template)]
#[template(path = "ops/cluster_board.html")]
pub struct Board {
    frame: Frame,
    time: Timestamp,
    now: Now,
    nodes: Vec<NodeCard>,
}

impl HtmlSafe for Board {}

/// One node and its action.
struct NodeCard {
    node: Member,
    role: &'static str,
    is_joining: bool,
    host: String,
    /// Empty for a node that does not respond.
    details: Vec<(&'static str, String)>,
    /// Each as "name: reason".
    alarms: Vec<String>,
    action: Option<NodeAction>,
}

/// A button, and the equivalent command.
struct NodeAction {
    what: &'static str,
    text: &'static str,
    command: String,
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    let board = Board::load(&context).await?;
    Page::render(&ClusterPage { frame: context.frame(), section: "/ops/cluster", board })
}

/// `lead` or `promote`.
pub async fn change(
    context: RequestContext,
    Path((id, what)): Path<(String, String)>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    let call = match what.as_str() {
        "lead" => context.api().request(op::TransferLeadership::new(&id)),
        "promote" => context.api().request(op::PromoteNode::new(&id)),
        _ => return Err(PageError::not_found()),
    };
    call.send().await?;
    Ok(Page::redirect("/ops/cluster"))
}

impl Board {
    pub async fn load(context: &RequestContext) -> Result<Self, PageError> {
        let read_now = op::ReadNow::new().with_query(NowQuery::builder().range("1h").build());
        let now = context.watch(async |api| api.get(read_now).await).await?;
        let Nodes { nodes } = context.watch(async |api| api.get(op::ListNodes::new()).await).await?;
        let seen = context.api().get(op::ReadClusterHealth::new()).await?;

        let nodes = nodes.into_iter().map(|node| NodeCard::new(node, &seen, &now)).collect();
        Ok(Board { frame: context.frame(), time: context.current_time(), now, nodes })
    }
}

impl NodeCard {
    fn is_down(&self) -> bool {
        self.details.is_empty() && !self.is_joining
    }

    /// The tone of the badge with its role.
    fn tone(&self) -> &'static str {
        match self.node.role {
            _ if self.is_joining => "",
            _ if self.is_down() => "bad",
            _ if !self.alarms.is_empty() => "warning",
            NodeRole::Leader => "good",
            NodeRole::Follower | NodeRole::Learner => "",
        }
    }

    fn new(node: Member, seen: &ClusterHealth, now: &Now) -> Self {
        let id = &node.id;
        let alarms = seen.node(id).map(|seen| seen.alarms.clone()).unwrap_or_default();
        // A member that has only just joined is not in `seen` yet.
        let is_healthy = seen.node(id).is_none_or(|seen| seen.healthy);
        let figures = now.nodes.iter().find(|figures| figures.id == *id);
        let is_joining = figures.is_some_and(|figures| figures.state == "joining");
        let (role, action) = match node.role {
            _ if is_joining => ("Joining", None),
            _ if node.said.is_none() => ("Unreachable", None),
            NodeRole::Leader => ("Leader", None),
            NodeRole::Follower if !is_healthy => ("Follower", None),
            NodeRole::Follower => {
                let command = format!("livedropctl leader transfer --to {id}");
                ("Follower", Some(NodeAction { what: "lead", text: "Make leader", command }))
            }
            NodeRole::Learner => {
                let command = format!("livedropctl member promote {id}");
                ("Learner", Some(NodeAction { what: "promote", text: "Promote to voter", command }))
            }
        };
        let host = node.http.split("://").last().unwrap_or_default().to_owned();
        let memory_bytes = figures.and_then(|figures| figures.memory_bytes);
        let details = node.said.as_ref().map(|state| node_details(state, memory_bytes)).unwrap_or_default();
        NodeCard { role, is_joining, host, details, alarms, action, node }
    }
}

fn node_details(state: &MemberState, memory_bytes: Option<u64>) -> Vec<(&'static str, String)> {
    let behind = match state.lag.0 {
        0..=SAMPLING_SKEW => "up to date".to_owned(),
        more => format!("{} entries", format::number(more)),
    };
    let disk = match state.disk_free_bytes {
        _ if state.disk_full => "full".to_owned(),
        _ if state.disk_slow => "slow".to_owned(),
        Some(free) => format!("{} free", words::bytes(free)),
        None => "not known yet".to_owned(),
    };
    let snapshot =
        state.snapshot_index.map_or("none yet".to_owned(), |index| format!("to {}", format::number(index.0)));
    vec![
        ("Term", state.term.to_string()),
        ("Committed", format::number(state.committed_index.0)),
        ("Applied", format::number(state.applied_index.0)),
        ("Lag", behind),
        ("Snapshot", snapshot),
        ("Disk", disk),
        ("Memory", memory_bytes.map_or(words::UNKNOWN.to_owned(), words::bytes)),
    ]
}
