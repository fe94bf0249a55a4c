//! `member` and `leader`: cluster membership and leadership.

mod change;
mod health;
mod invite;
mod operation;
mod start_command;

use clap::{Args, Subcommand};
use livedrop_proto::operate as pb;
use livedrop_proto::operate::operate_client::OperateClient;
use livedrop_proto::rest::health::ClusterHealth;
use serde::Serialize;

use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, Exit};
use crate::ctl::options::seconds;
use crate::ctl::output::print_note;
use crate::ctl::peers::PeerArgs;

use start_command::{NewNode, NodeConfigArg, start_instructions};

#[derive(Debug, Args)]
pub struct MemberArgs {
    #[command(flatten)]
    reach: PeerArgs,
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// List the members as seen by the leader, and pending invitations
    List,
    /// Invite a machine to a shop that `livedropd init` has set up (as root, on any of its machines)
    ///
    /// Prints a command for the new machine, and waits until its node votes. The invitation works once. A single node
    /// first moves to the machine's private address, with TLS, and restarts if that changes anything.
    Invite(invite::InviteArgs),
    /// Add a node: invite it, wait until it has started and caught up, then make it a voter
    Add(change::AddArgs),
    /// Make a learner a voter
    Promote(change::PromoteArgs),
    /// Remove a member permanently; if it is the leader, leadership is transferred first
    Remove(change::RemoveArgs),
    /// Replace a lost member with a new node in one operation
    Replace(change::ReplaceArgs),
    /// Create a token with which one new node can join
    Token(TokenArgs),
}

#[derive(Debug, Args)]
pub struct LeaderArgs {
    #[command(flatten)]
    reach: PeerArgs,
    #[command(subcommand)]
    command: LeaderCommand,
}

#[derive(Debug, Subcommand)]
enum LeaderCommand {
    /// Transfer leadership to another voter
    Transfer {
        /// The new leader [default: the follower with the most recent log]
        #[arg(long, value_name = "ID")]
        to: Option<u64>,
    },
}

/// Manages the members of the cluster. Operators only. All changes are idempotent.
pub async fn run(context: &Context, args: MemberArgs) -> Result<Exit, CommandError> {
    let MemberArgs { reach, command } = args;
    match command {
        Command::List => list(context, &reach).await,
        Command::Invite(args) => invite::run(context, args),
        Command::Add(args) => change::add(context, &reach, args).await,
        Command::Promote(args) => change::promote(context, &reach, args).await,
        Command::Remove(args) => change::remove(context, &reach, args).await,
        Command::Replace(args) => change::replace(context, &reach, args).await,
        Command::Token(args) => create_token(context, &reach, args).await,
    }
}

/// Transfers leadership. Operators only.
pub async fn run_leader(context: &Context, args: LeaderArgs) -> Result<Exit, CommandError> {
    let LeaderArgs { reach, command: LeaderCommand::Transfer { to } } = args;
    change::transfer(context, &reach, to).await
}

/// What `-o json` shows; 64-bit numbers are strings.
#[derive(Serialize)]
struct Report {
    cluster_id: String,
    leader: String,
    term: String,
    members: Vec<Row>,
    /// The membership change in progress; null when there is none.
    under_way: Option<String>,
}

#[derive(Serialize)]
struct Row {
    id: String,
    role: String,
    to_vote: bool,
    peer: String,
    http: String,
    lag: Option<String>,
    silent_ms: Option<String>,
    /// Null when it is not known.
    healthy: Option<bool>,
    alarms: Vec<String>,
}

/// One row per member, as the leader sees them.
async fn list(context: &Context, reach: &PeerArgs) -> Result<Exit, CommandError> {
    let call = async |wire| Ok(OperateClient::new(wire).members(pb::MembersRequest {}).await?.into_inner());
    let response = reach.call(context, "the members cannot be listed", call).await?;
    let health = health::read(context, &response).await.unwrap_or_default();
    let members: Vec<Row> = response.members.into_iter().map(|member| row(member, &health)).collect();
    let rows = members.iter().map(|member| columns(member, response.leader)).collect();
    let under_way = Some(response.under_way).filter(|text| !text.is_empty());
    let report = Report {
        cluster_id: response.cluster_id,
        leader: response.leader.to_string(),
        term: response.term.to_string(),
        members,
        under_way,
    };
    context.output.list(&report, &["NODE", "ROLE", "PEER", "HTTP", "LAG", "SILENT", "HEALTHY"], rows)?;
    let alarms =
        report.members.iter().flat_map(|row| row.alarms.iter().map(|alarm| format!("\n! node {}: {alarm}", row.id)));
    let alarms: String = alarms.collect();
    if context.output.is_table() && !alarms.is_empty() {
        context.output.text(&alarms)?;
    }
    if let (true, Some(under_way)) = (context.output.is_table(), &report.under_way) {
        context.output.text(&format!("\nIn progress: {under_way}"))?;
    }
    Ok(Exit::Ok)
}

fn row(member: pb::Member, health: &ClusterHealth) -> Row {
    let health = health.node(&member.id.to_string());
    Row {
        id: member.id.to_string(),
        role: member.role,
        to_vote: member.to_vote,
        peer: member.peer,
        http: member.http,
        lag: member.lag.map(|lag| lag.to_string()),
        silent_ms: member.silent_ms.map(|ms| ms.to_string()),
        healthy: health.map(|health| health.healthy),
        alarms: health.map(|health| health.alarms.clone()).unwrap_or_default(),
    }
}

fn columns(row: &Row, leader: u64) -> Vec<String> {
    let lag = row.lag.clone().unwrap_or_else(|| "-".to_owned());
    let silent = match &row.silent_ms {
        Some(ms) => format!("{ms} ms"),
        None if row.id == leader.to_string() || row.role == "invited" => "-".to_owned(),
        // A leader that was just elected does not know yet whether the node is up.
        None => "not heard yet".to_owned(),
    };
    let healthy = row.healthy.map_or("-", |healthy| if healthy { "yes" } else { "no" });
    vec![row.id.clone(), row.role.clone(), row.peer.clone(), row.http.clone(), lag, silent, healthy.to_owned()]
}

#[derive(Debug, Args)]
pub struct TokenArgs {
    /// Keep the node as a learner; otherwise it becomes a voter by `member promote`, or automatically with
    /// cluster.auto_promote
    #[arg(long)]
    learner: bool,
    /// The validity of the token in seconds, at most 600
    #[arg(long, value_name = "SECONDS", default_value = "600", value_parser = seconds)]
    lives: std::time::Duration,
    /// Create another token for a node that was invited but has not joined
    #[arg(long, value_name = "ID")]
    node: Option<u64>,
    #[command(flatten)]
    config: NodeConfigArg,
}

/// Shows the token and how to start a node with it. The node reports its own addresses when it joins.
async fn create_token(context: &Context, reach: &PeerArgs, args: TokenArgs) -> Result<Exit, CommandError> {
    let request = pb::InviteRequest {
        peer: String::new(),
        http: String::new(),
        to_vote: !args.learner,
        lives_ms: args.lives.as_millis() as u64,
        node_id: args.node.unwrap_or(0),
    };
    let call = async |wire| Ok(OperateClient::new(wire).invite(request.clone()).await?.into_inner());
    let invitation = reach.call(context, "the token cannot be created", call).await?;
    let node = NewNode { config: args.config.node_config.as_deref(), ..NewNode::default() };
    let start = start_instructions(context.certificates_folder.as_deref(), &invitation, node);
    let fields = vec![
        ("node", start.node.clone()),
        ("token", start.token.clone()),
        ("certificate", start.certificate_command.clone().unwrap_or_else(|| "-".to_owned())),
        ("start", format!("{} --peer-listen IP:PORT --http-listen IP:PORT", start.command)),
    ];
    context.output.record(&start, fields)?;
    if let Some(advice) = start.advice.filter(|_| context.output.is_table()) {
        print_note(advice);
    }
    Ok(Exit::Ok)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_leader_does_not_know_yet_how_the_others_are() {
        let member = |id: u64, role: &str, silent_ms: Option<u64>| pb::Member {
            id,
            role: role.to_owned(),
            lag: silent_ms.map(|_| 0),
            silent_ms,
            ..pb::Member::default()
        };
        let shown = |member| columns(&row(member, &ClusterHealth::default()), 2)[4..6].join(" ");
        assert_eq!(shown(member(1, "follower", None)), "- not heard yet");
        assert_eq!(shown(member(3, "follower", Some(47))), "0 47 ms");
        assert_eq!(shown(member(2, "leader", None)), "- -");
        assert_eq!(shown(member(4, "invited", None)), "- -");
    }
}
