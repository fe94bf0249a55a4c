//! Automatic membership changes by the leader: a new voter is promoted when it has caught up, and an unresponsive
//! member is removed, as long as three remain.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::wait;
use serde_json::Value;

use super::Report;

/// How long a member may be unresponsive. One that runs on a busy machine is not.
const REAP_AFTER: Duration = Duration::from_secs(4);
/// The exit code of a removed node.
const REMOVED_EXIT_CODE: i32 = 79;

pub fn options() -> Options {
    let options = Options::three().with_extra_nodes(1).set("cluster", "auto_promote", true);
    options.set("cluster", "reap_dead_after_seconds", REAP_AFTER.as_secs())
}

/// Needs a cluster with these [`options`].
pub async fn run(cluster: &mut Cluster) -> Result<Report> {
    let mut report = Report::new("members that come and go without an operator");
    let invited: Value = serde_json::from_str(&cluster.operate(&["member", "token"])?)?;
    let (token, peers) = invited["token"].as_str().zip(invited["peers"].as_array()).context("a token")?;
    let peers: Vec<String> = peers.iter().filter_map(Value::as_str).map(str::to_owned).collect();
    let began = Instant::now();
    let new = cluster.join(token, &peers)?;
    wait_member(cluster, new, "a new node to vote", |found| found.is_some_and(|found| found["role"] == "follower"))
        .await?;
    report.add_line(format!("node {new} is a voter {} ms after its start", began.elapsed().as_millis()));
    cluster.wait_ready(STATE_TIMEOUT).await?;

    cluster.kill(new)?;
    let began = Instant::now();
    wait_member(cluster, new, "a dead node to be removed", |found| found.is_none()).await?;
    report.add_line(format!("removed {} ms after it was killed", began.elapsed().as_millis()));
    cluster.start(new)?;
    let status = cluster.wait_exit(new).await?;
    ensure!(status.code() == Some(REMOVED_EXIT_CODE), "node {new} is restarted and exits with {status}");

    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let third = cluster.running().into_iter().find(|id| *id != leader).context("there are others")?;
    cluster.kill(third)?;
    let enough = |found: Option<&Value>| {
        let silent = found.and_then(|found| found["silent_ms"].as_str()).and_then(|ms| ms.parse::<u64>().ok());
        silent.is_some_and(|ms| u128::from(ms) > 2 * REAP_AFTER.as_millis())
    };
    wait_member(cluster, third, "one of three to be unresponsive for twice as long, and still a member", enough)
        .await?;
    cluster.start(third)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;
    report.add_line("one of three that is unresponsive stays a member, and returns");
    Ok(report)
}

/// Waits until `livedropctl member list` shows the expected status of a member; none if it is not listed.
async fn wait_member(cluster: &Cluster, id: usize, what: &str, is_so: impl Fn(Option<&Value>) -> bool) -> Result<()> {
    wait::until_every(wait::PROGRAM_INTERVAL, what, STATE_TIMEOUT, async || {
        let listed: Value = serde_json::from_str(&cluster.operate(&["member", "list"])?)?;
        let members = listed["members"].as_array().context("members are listed")?;
        let found = members.iter().find(|member| member["id"].as_str() == Some(&id.to_string()));
        ensure!(is_so(found), "{listed}");
        Ok(())
    })
    .await
}
