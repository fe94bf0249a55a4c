//! Membership changes under constant load: from three nodes to five and back, including the removal of the leader,
//! followed by repeated leadership transfers.

use std::fs::OpenOptions;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, KilledOnDrop, STATE_TIMEOUT, binary};
use livedrop_harness::history::History;
use livedrop_harness::outcome::Outcome;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait::{self, GiveUp};
use livedrop_harness::workload::probe::Probe;
use livedrop_harness::workload::shop::Shop;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;

use super::membership_change::MembershipChange;
use super::{Report, conclude_without_sign_in};

const BUYERS: usize = 50;
/// The maximum gap between two acknowledgements that is attributed to a leadership transfer.
const TRANSFER_GAP_MAX: Duration = Duration::from_millis(500);

/// `transfers` is the number of leadership transfers at the end.
pub async fn run(cluster: &mut Cluster, seed: &mut SeededRng, transfers: usize) -> Result<Report> {
    let mut report = Report::new("3 → 5 → 3 nodes under load");
    let mut shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let drop_id = shop.open_drop(1_000_000, 0).await?;
    shop.urls = cluster.all_urls().into();
    let probe = Probe::start(&shop, &drop_id, &seed.seed().to_string());

    for _ in 0..2 {
        let change = MembershipChange::add(cluster, false);
        let took = change.run(cluster, &shop, seed, None).await?.duration;
        report.add_line(format!("node {} added in {} ms", change.subject, took.as_millis()));
    }
    for goes_first in [true, false] {
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        let followers = cluster.running().into_iter().filter(|id| *id != leader);
        let goes = if goes_first { leader } else { followers.min().context("there are others")? };
        let took = MembershipChange::remove(goes).run(cluster, &shop, seed, None).await?.duration;
        let role = if goes_first { "the leader" } else { "a follower" };
        report.add_line(format!("node {goes}, {role}, removed in {} ms", took.as_millis()));
    }
    cluster.wait_ready(STATE_TIMEOUT).await?;
    transfer_leadership(cluster, &shop, transfers, &mut report).await?;
    let undecided = probe.finish().await?;
    ensure!(undecided == 0, "{undecided} purchases were never decided");
    report.add_line(format!("{} purchases acknowledged, 0 failed", shop.recorder.acknowledged()));
    conclude_without_sign_in(cluster, &shop, &mut report).await?;
    Ok(report)
}

/// Transfers leadership to one node after another, and reports the outages.
async fn transfer_leadership(cluster: &mut Cluster, shop: &Shop, times: usize, report: &mut Report) -> Result<()> {
    let mut waits = Vec::new();
    for time in 0..times {
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        let others: Vec<usize> = cluster.running().into_iter().filter(|id| *id != leader).collect();
        let to = others[time % others.len()];
        let from_ns = shop.recorder.fault("transfer", to);
        cluster.start_livedropctl(&["leader", "transfer", "--to", &to.to_string()])?.finish().await?;
        let until_ns = shop.recorder.now_ns() + TRANSFER_GAP_MAX.as_nanos() as u64;
        let acknowledged = shop.recorder.acknowledged();
        shop.recorder.wait_acknowledged(acknowledged + 30, STATE_TIMEOUT).await?;
        wait::until("the new leader to be known everywhere", STATE_TIMEOUT, async || {
            let now = cluster.wait_leader(STATE_TIMEOUT).await?;
            ensure!(now == to, "node {now} leads");
            Ok(())
        })
        .await?;
        waits.push(longest_outage(&shop.recorder.history(), from_ns, until_ns));
    }
    if times > 0 {
        waits.sort_unstable();
        let at = |share: usize| waits[(waits.len() * share / 100).min(waits.len() - 1)].as_millis();
        report.add_line(format!(
            "{times} leadership transfers: time without acknowledgements p50 {} ms, p99 {} ms",
            at(50),
            at(99)
        ));
    }
    Ok(())
}

/// The longest time without an acknowledgement between two times.
fn longest_outage(history: &History, from_ns: u64, until_ns: u64) -> Duration {
    let acknowledged = history.attempts().filter(|attempt| matches!(attempt.outcome, Outcome::Ok { .. }));
    let within = |at: &u64| (from_ns..until_ns).contains(at);
    let mut moments: Vec<u64> = acknowledged.map(|attempt| attempt.returned_ns).filter(within).collect();
    moments.extend([from_ns, until_ns]);
    moments.sort_unstable();
    let longest = moments.windows(2).map(|pair| pair[1] - pair[0]).max().unwrap_or(0);
    Duration::from_nanos(longest)
}

/// A node that joined later and lost its data cannot rejoin under its old id, with or without its old token.
pub async fn rejoin_wiped_node(cluster: &mut Cluster) -> Result<String> {
    let (id, peer, http) = cluster.next_node();
    let mut progress = cluster.start_livedropctl(&["member", "add", &peer, "--http", &http])?;
    while let Some(step) = progress.next_step().await? {
        if let Some(token) = step["start"]["token"].as_str() {
            let peers = step["start"]["peers"].as_array().context("the members are named")?;
            let peers: Vec<String> = peers.iter().filter_map(Value::as_str).map(str::to_owned).collect();
            cluster.join(token, &peers)?;
            cluster.keep_token(id, token);
        }
    }
    progress.finish().await?;
    cluster.wait_ready(STATE_TIMEOUT).await?;
    cluster.stop(id).await?;
    cluster.start(id)?;
    cluster.wait_ready(STATE_TIMEOUT).await.context("restarted with its data and a used token")?;
    cluster.stop(id).await?;
    std::fs::remove_dir_all(cluster.data_directory(id))?;
    let said_before = std::fs::read_to_string(cluster.log_file(id))?.len();
    cluster.start(id)?;
    let status = cluster.wait_exit(id).await?;
    ensure!(!status.success(), "it exited successfully");
    Ok(std::fs::read_to_string(cluster.log_file(id))?[said_before..].to_owned())
}

/// A node that listens on every interface, as one that was added by its host name, has its address from the invitation.
/// It starts again without one.
pub async fn join_on_every_interface(cluster: &Cluster) -> Result<()> {
    let (id, peer, http) = cluster.next_node();
    let port = peer.rsplit_once(':').context("an address has a port")?.1;
    let mut progress = cluster.start_livedropctl(&["member", "add", &peer, "--http", &http, "--learner"])?;
    let invited = loop {
        let step = progress.next_step().await?.context("no node is invited")?;
        if let Some((token, peers)) = step["start"]["token"].as_str().zip(step["start"]["peers"].as_array()) {
            let peers: Vec<&str> = peers.iter().filter_map(Value::as_str).collect();
            break (token.to_owned(), peers.join(","));
        }
    };
    let (token, peers) = &invited;
    let start = |more: &[&str]| -> Result<KilledOnDrop> {
        let log = OpenOptions::new().create(true).append(true).open(cluster.log_file(id))?;
        let mut command = Command::new(binary::find("livedropd")?);
        command.arg("--config").arg(cluster.folder().join("joining.toml"));
        command.arg("--data-dir").arg(cluster.data_directory(id)).args(["--peers", peers]);
        command.args(["--peer-listen", &format!("0.0.0.0:{port}")]);
        command.args(["--http-listen", http.trim_start_matches("http://")]).args(more);
        // The environment of the shell must not configure the node, and it stops when this process has ended.
        command.env_clear().arg("--exit-with-parent").stdin(Stdio::piped());
        Ok(KilledOnDrop(command.stdout(log.try_clone()?).stderr(log).spawn()?))
    };
    let mut node = start(&["--join", token])?;
    progress.finish().await?;
    wait_serving(&mut node, &http).await?;
    kill_process(Pid::from_child(&node.0), Signal::TERM)?;
    let stopped = wait::until("the node to stop", STATE_TIMEOUT, async || node.0.try_wait()?.context("it runs"));
    ensure!(stopped.await?.success(), "it did not stop cleanly");
    wait_serving(&mut start(&[])?, &http).await
}

/// Waits until a node that this test has started itself is ready.
async fn wait_serving(node: &mut KilledOnDrop, http: &str) -> Result<()> {
    let api = Api::new()?;
    wait::until("the node to be ready", STATE_TIMEOUT, async || {
        if let Some(status) = node.0.try_wait()? {
            return Err(GiveUp(format!("it ended with {status}")).into());
        }
        api.get(&format!("{http}/readyz"), None).await?.expect_status(200, "the node")
    })
    .await
    .map(drop)
}

/// `member add` can be repeated for a node that has become the leader meanwhile, as after a crash of the leader during
/// the change.
pub async fn repeat_add(cluster: &mut Cluster) -> Result<()> {
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let (peer, http) = cluster.addresses(leader);
    let progress = cluster.start_livedropctl(&["member", "add", &peer, "--http", &http])?;
    tokio::time::timeout(STATE_TIMEOUT, progress.finish()).await.context("it waits until the leader has caught up")?
}
