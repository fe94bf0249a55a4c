//! Collects the status of all nodes.

use std::collections::{BTreeMap, HashMap};
use std::time::Duration;

use futures_util::future::{join, join_all};
use livedrop_proto::rest::admin::NodeStatus;
use livedrop_proto::rest::cluster::{Cluster, NodeRole};
use livedrop_proto::rest::health::ClusterHealth;
use livedrop_proto::rest::operations as op;
use secrecy::SecretString;

use crate::ctl::context::{Context, is_unauthenticated};
use crate::ctl::error::{CommandError, ErrorContext, Exit};
use crate::{Answer, Attempt, Client, Endpoint, Error, Policy};

/// After this time the nodes know that one of them has died: they ask each other every second.
const NOTICE_TIME: Duration = Duration::from_secs(2);
/// The checks of `/readyz` that an unfit node fails. They are newer than the verdict of the last poll, so a rolling
/// upgrade does not stop the next node too early. A node that is drained, or fetches pictures, is fit.
const UNFIT_CHECKS: [&str; 7] = ["recovered", "member", "stalls", "progress", "applied_lag", "hash", "not_cut_off"];

/// The combined view of the cluster.
#[derive(Debug)]
pub struct ClusterView {
    pub cluster_id: String,
    /// According to the node with the highest term.
    pub leader: Option<String>,
    pub term: u64,
    /// The nodes have seen that the leader's writes do not complete.
    pub writes_blocked: bool,
    /// In the order of their ids.
    pub nodes: Vec<Row>,
}

/// One node.
#[derive(Debug, Clone)]
pub struct Row {
    pub id: String,
    pub http: String,
    pub role: NodeRole,
    /// It responded to this command.
    pub up: bool,
    /// It responds to the other nodes. Its address may be for them only.
    pub reachable_by_cluster: bool,
    /// As the node reports it; `None` when it does not respond.
    pub term: Option<u64>,
    /// As the node reports it, else as the leader last heard.
    pub applied: Option<u64>,
    /// With its commit, as the node reports it here or to the others.
    pub version: Option<String>,
    /// Details for operators.
    pub status: Option<NodeStatus>,
    /// The problems that the node or the others report, each as "name: why".
    pub alarms: Vec<String>,
    /// By the verdict of the nodes, or by its own checks.
    pub is_unfit: bool,
    /// False when the others have seen that it stopped storing the leader's entries.
    pub takes_entries: bool,
}

impl Row {
    /// Whether it responds, here or to the other nodes.
    pub fn is_alive(&self) -> bool {
        self.up || self.reachable_by_cluster
    }

    /// Whether its disk has too little room. While this is so on a majority of the voters, writes are refused.
    pub fn disk_is_full(&self) -> bool {
        self.alarms.iter().any(|alarm| name_of(alarm) == "disk")
    }

    /// Whether it knows no leader that a majority answers.
    pub fn lacks_quorum(&self) -> bool {
        // The check also fails while a majority responds but its disks hang, which other alarms explain.
        self.alarms.iter().any(|alarm| name_of(alarm) == "quorum" && !alarm.ends_with("commits no entries"))
    }

    /// Whether the certificate of its public port has expired. Only operators are told.
    pub fn has_expired_certificate(&self) -> bool {
        self.alarms.iter().any(|alarm| name_of(alarm) == "https_expired")
    }

    /// How many log entries this node has applied less than the leader.
    pub fn lag(&self, leader_applied: Option<u64>) -> Option<u64> {
        Some(leader_applied?.saturating_sub(self.applied?))
    }
}

/// The name in "name: why".
fn name_of(alarm: &str) -> &str {
    alarm.split_once(": ").map_or(alarm, |(name, _)| name)
}

/// Asks the nodes of `--endpoints`, then those that they report.
pub async fn collect(context: &Context) -> Result<ClusterView, CommandError> {
    let client = context.user_client().with_policy(Policy::never());
    let mut endpoints: Vec<Endpoint> = client.endpoints().to_vec();
    let mut replies: Vec<(Endpoint, Answer<Cluster>)> = Vec::new();
    let mut failed: Vec<Attempt> = Vec::new();
    // By the name that `query_node` gives the node.
    let mut failing_checks: HashMap<String, Vec<String>> = HashMap::new();
    let mut next = endpoints.clone();
    while !next.is_empty() {
        let answers = join_all(next.iter().map(|endpoint| query_node(&client, endpoint))).await;
        for (endpoint, (answer, name, failing)) in next.into_iter().zip(answers) {
            let reason = failing.join("; ");
            failing_checks.insert(name, failing);
            match answer {
                Ok(answer) => replies.push((endpoint, answer)),
                Err(error) if reason.is_empty() => failed.push(Attempt { endpoint, why: why(&error) }),
                Err(_) => failed.push(Attempt { endpoint, why: reason }),
            }
        }
        let from = endpoints.len();
        for node in replies.iter().flat_map(|(_, reply)| &reply.body.nodes) {
            let named = node.http.parse::<Endpoint>().ok().filter(|named| !endpoints.contains(named));
            endpoints.extend(named);
        }
        next = endpoints[from..].to_vec();
    }
    let Some(mut best) = best_view(replies.iter().map(|(_, reply)| reply)) else {
        let error = Error::Unreachable { tried: failed, request_id: String::new() };
        return Err(error).context("the cluster cannot be shown");
    };
    let nodes: Vec<Client> = replies.iter().map(|(endpoint, _)| client.at(endpoint)).collect();
    let responds = |id: &String| replies.iter().any(|(_, reply)| reply.node.as_ref() == Some(id));
    let mut later: Vec<Answer<Cluster>> = Vec::new();
    let mut health = best_health(&nodes, &replies, best).await;
    // Either only the others reach it, or it has just died and they do not know yet.
    let is_silent = best.nodes.iter().any(|node| node.reachable && !responds(&node.id));
    // A node may be behind for a moment under load, or have caught up since the others polled it.
    let is_unfit = |alarm: &String| UNFIT_CHECKS.contains(&name_of(alarm)) || name_of(alarm) == "quorum";
    let is_troubled = |health: &ClusterHealth| {
        health.writes_blocked || health.nodes.iter().any(|node| !node.healthy && responds(&node.id))
    };
    if is_silent || failing_checks.values().flatten().any(is_unfit) || health.as_ref().is_some_and(is_troubled) {
        tokio::time::sleep(NOTICE_TIME).await;
        let asked = replies.iter().map(|(endpoint, _)| query_node(&client, endpoint));
        for (answer, name, failing) in join_all(asked).await {
            later.extend(answer);
            failing_checks.insert(name, failing);
        }
        best = best_view(&later).unwrap_or(best);
        health = best_health(&nodes, &replies, best).await;
    }
    merge(&replies, best, health.as_ref(), &node_statuses(context, &nodes).await, &failing_checks)
}

/// The health of all nodes according to the leader, else to the node that reaches most. `nodes` are those of `replies`.
async fn best_health(
    nodes: &[Client],
    replies: &[(Endpoint, Answer<Cluster>)],
    best: &Cluster,
) -> Option<ClusterHealth> {
    let reports = join_all(nodes.iter().map(|node| node.call(op::ReadClusterHealth::new()).into_future())).await;
    let reports = reports.into_iter().zip(replies).filter_map(|(report, (_, reply))| Some((report.ok()?, reply)));
    // One that has not noticed the latest election has compared the nodes with a former leader.
    let current = reports.filter(|(report, _)| report.leader.is_none() || report.leader == best.leader);
    let reached = |reply: &Answer<Cluster>| reply.body.nodes.iter().filter(|node| node.reachable).count();
    current
        .max_by_key(|(report, reply)| (reply.node == best.leader, report.leader.is_some(), reached(reply)))
        .map(|(report, _)| report)
}

/// The view of the node with the highest term. The leader knows best who responds.
fn best_view<'a>(answers: impl IntoIterator<Item = &'a Answer<Cluster>>) -> Option<&'a Cluster> {
    let views = answers.into_iter().map(|answer| (&answer.body, answer.node.as_ref()));
    let best = views.max_by_key(|(view, node)| (view.term, view.leader.is_some(), view.leader.as_ref() == *node));
    best.map(|(view, _)| view)
}

/// How a node sees the cluster, its name, and the checks of its readiness that it fails. The name is its id, or its
/// address if it does not say its id, as when it has no room to start.
async fn query_node(client: &Client, endpoint: &Endpoint) -> (Result<Answer<Cluster>, Error>, String, Vec<String>) {
    let node = client.at(endpoint);
    let (cluster, readiness) =
        join(node.call(op::ReadCluster::new()).answer(), node.call(op::CheckReadiness::new()).probe()).await;
    let (id, checks) = readiness.map(|answer| (answer.node, answer.body)).unwrap_or_default();
    let failing = checks.lines().filter_map(|line| line.strip_prefix("[-]"));
    let failing = failing.map(|line| line.replacen(" failed: ", ": ", 1)).collect();
    (cluster, id.unwrap_or_else(|| endpoint.to_string()), failing)
}

/// What the nodes report to operators only. Without a valid token that is nothing, which is no error.
async fn node_statuses(context: &Context, nodes: &[Client]) -> Vec<NodeStatus> {
    let Ok(tokens) = context.tokens("") else { return Vec::new() };
    let read = async |tokens: &[SecretString]| join_all(nodes.iter().map(|node| node_status(node, tokens))).await;
    let mut answers = read(&tokens).await;
    // The session is refreshed once for all nodes and without retries: full disks refuse it until there is room.
    if let Some(refused) = answers.iter().position(is_unauthenticated)
        && context.has_no_token_flag()
        && let Ok(fresh) = context.refresh_token(&nodes[refused], "").await
    {
        answers = read(&[fresh]).await;
    }
    answers.into_iter().flatten().collect()
}

/// Tries the tokens in turn: that of a node is valid at that node only.
async fn node_status(node: &Client, tokens: &[SecretString]) -> Result<NodeStatus, Error> {
    let (last, others) = tokens.split_last().expect("there is a token");
    for token in others {
        let answer = node.with_token(token.clone()).call(op::ReadNodeStatus::new()).await;
        if !is_unauthenticated(&answer) {
            return answer;
        }
    }
    node.with_token(last.clone()).call(op::ReadNodeStatus::new()).await
}

fn why(error: &Error) -> String {
    match error {
        Error::Unreachable { tried, .. } => tried.last().map(|attempt| attempt.why.clone()).unwrap_or_default(),
        other => other.to_string(),
    }
}

fn merge(
    replies: &[(Endpoint, Answer<Cluster>)],
    best: &Cluster,
    health: Option<&ClusterHealth>,
    statuses: &[NodeStatus],
    failing_checks: &HashMap<String, Vec<String>>,
) -> Result<ClusterView, CommandError> {
    if let Some((endpoint, other)) = replies.iter().find(|(_, reply)| reply.body.cluster_id != best.cluster_id) {
        let why = format!("{endpoint} belongs to cluster {}, others to {}", other.body.cluster_id, best.cluster_id);
        let what = "the nodes belong to different clusters";
        return Err(CommandError::new(Exit::Failed, what, why, "name the nodes of one cluster with --endpoints"));
    }
    let mut rows: BTreeMap<(usize, String), Row> = BTreeMap::new();
    for node in replies.iter().flat_map(|(_, reply)| &reply.body.nodes) {
        // Shorter ids first: 2 is before 10.
        let row = rows.entry((node.id.len(), node.id.clone())).or_insert_with(|| Row {
            id: node.id.clone(),
            http: node.http.trim_end_matches('/').to_owned(),
            role: node.role,
            up: false,
            reachable_by_cluster: false,
            term: None,
            applied: None,
            version: None,
            status: None,
            alarms: Vec::new(),
            is_unfit: false,
            takes_entries: true,
        });
        row.applied = row.applied.max(node.applied_index.map(|index| index.0));
    }
    for row in rows.values_mut() {
        if let Some(node) = best.nodes.iter().find(|node| node.id == row.id) {
            (row.role, row.reachable_by_cluster) = (node.role, node.reachable);
        }
        // Only the leader of the highest term counts; a partitioned one may still believe that it leads.
        if row.role == NodeRole::Leader && best.leader.as_ref() != Some(&row.id) {
            row.role = NodeRole::Follower;
        }
        // By id: a node may have been asked at another address than the one that the cluster knows.
        let own = replies.iter().find(|(_, reply)| reply.node.as_ref() == Some(&row.id));
        row.status = statuses.iter().find(|status| status.id == row.id).cloned();
        let version = |view: &Cluster| view.nodes.iter().find(|node| node.id == row.id)?.version.clone();
        let reported = row.status.as_ref().map(|status| status.version.clone());
        row.version = reported.or_else(|| version(&own?.1.body)).or_else(|| version(best));
        row.up = own.is_some() || row.status.is_some();
        row.term = own.map(|(_, reply)| reply.body.term.0).or(row.status.as_ref().map(|status| status.term.0));
        row.alarms = failing_checks.get(&row.id).or(failing_checks.get(&row.http)).cloned().unwrap_or_default();
        row.is_unfit = row.alarms.iter().any(|alarm| UNFIT_CHECKS.contains(&name_of(alarm)));
        let seen = health.and_then(|health| health.node(&row.id)).filter(|_| row.is_alive());
        // If a node responds here and lacks the leader, that alarm names the broken link. Otherwise it is outdated.
        let is_cut_off = row.lacks_quorum();
        let seen_alarms = seen.iter().flat_map(|seen| &seen.alarms);
        let seen_alarms = seen_alarms.filter(|alarm| is_cut_off || name_of(alarm) != "unreachable");
        // Those of its status include what does not make the node unready.
        for alarm in row.status.iter().flat_map(|status| &status.alarms) {
            if !row.alarms.iter().any(|known| name_of(known) == name_of(alarm)) {
                row.alarms.push(alarm.clone());
            }
        }
        // The verdict repeats what the node's own checks say.
        let own_alarms = row.alarms.clone();
        for alarm in seen_alarms {
            if !own_alarms.iter().any(|known| name_of(known) == name_of(alarm)) {
                row.alarms.push(alarm.clone());
            }
        }
        row.is_unfit |= seen.is_some_and(|seen| !seen.healthy);
        row.takes_entries = seen.is_none_or(|seen| seen.takes_entries);
    }
    Ok(ClusterView {
        cluster_id: best.cluster_id.clone(),
        leader: best.leader.clone(),
        term: best.term.0,
        writes_blocked: health.is_some_and(|health| health.writes_blocked),
        nodes: rows.into_values().collect(),
    })
}
