//! One membership change or leadership transfer by `livedropctl`, with a crash during it.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use serde_json::Value;

/// Until a new node is ready. It first copies the state, and one with a million orders has 700 MB.
const APPLY_TIMEOUT: Duration = Duration::from_secs(600);

/// The exit code of a removed node.
const REMOVED_EXIT_CODE: i32 = 79;
/// The approximate duration of a step; the crash happens at a random time within it.
const STEP_DURATION: Duration = Duration::from_millis(60);

/// The node that is killed during a change. It is restarted at once, as by a supervisor.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Victim {
    /// The leader at that time, even if it is being removed.
    Leader,
    /// The subject of the change: the node that is added, removed, or becomes leader.
    Subject,
    /// A voter that is neither the leader nor the subject.
    Bystander,
}

/// The time of the crash: during the step after `after_steps` reported ones.
#[derive(Debug, Clone, Copy)]
pub struct Kill {
    pub victim: Victim,
    pub after_steps: usize,
}

/// `livedropctl ARGUMENTS`.
pub struct MembershipChange {
    pub arguments: Vec<String>,
    /// The node that is added, removed, or becomes leader.
    pub subject: usize,
    /// The node that is removed by it.
    pub removed_node: Option<usize>,
}

/// The result of a change.
pub struct ChangeResult {
    /// From the command to its end.
    pub duration: Duration,
    /// The node that was killed; none if the change was completed before.
    pub killed: Option<usize>,
}

impl MembershipChange {
    pub fn add(cluster: &Cluster, learner: bool) -> Self {
        let (id, peer, http) = cluster.next_node();
        let mut arguments = to_arguments(&["member", "add", &peer, "--http", &http]);
        arguments.extend(learner.then(|| "--learner".to_owned()));
        MembershipChange { arguments, subject: id, removed_node: None }
    }

    pub fn promote(id: usize) -> Self {
        MembershipChange {
            arguments: to_arguments(&["member", "promote", &id.to_string()]),
            subject: id,
            removed_node: None,
        }
    }

    pub fn remove(id: usize) -> Self {
        MembershipChange {
            arguments: to_arguments(&["member", "remove", &id.to_string()]),
            subject: id,
            removed_node: Some(id),
        }
    }

    /// Replaces an existing node by the next new one.
    pub fn replace(cluster: &Cluster, old: usize) -> Self {
        let (id, peer, http) = cluster.next_node();
        let arguments = to_arguments(&["member", "replace", &old.to_string(), &peer, "--http", &http]);
        MembershipChange { arguments, subject: id, removed_node: Some(old) }
    }

    pub fn transfer(to: usize) -> Self {
        MembershipChange {
            arguments: to_arguments(&["leader", "transfer", "--to", &to.to_string()]),
            subject: to,
            removed_node: None,
        }
    }

    /// Runs the change, and then again, which must have no effect. Starts the new node when it is invited.
    pub async fn run(
        &self,
        cluster: &mut Cluster,
        shop: &Shop,
        seed: &mut SeededRng,
        kill: Option<Kill>,
    ) -> Result<ChangeResult> {
        let arguments: Vec<&str> = self.arguments.iter().map(String::as_str).collect();
        let (began, mut progress, mut killed) = (Instant::now(), cluster.start_livedropctl(&arguments)?, None);
        for steps in 0.. {
            if let Some(kill) = kill.filter(|kill| kill.after_steps == steps) {
                wait::delay(STEP_DURATION.mul_f64(seed.below(100) as f64 / 100.0)).await;
                killed = self.victim(cluster, kill.victim).await?;
                if let Some(victim) = killed {
                    shop.recorder.fault("kill", victim);
                    cluster.kill(victim)?;
                    cluster.start(victim)?;
                }
            }
            let Some(step) = progress.next_step().await? else { break };
            if let (Some(token), Some(peers)) = (step["start"]["token"].as_str(), step["start"]["peers"].as_array()) {
                // A leader that takes over before the node has joined replaces its token.
                let (next_id, ..) = cluster.next_node();
                if next_id > self.subject {
                    cluster.kill(self.subject)?;
                    cluster.keep_token(self.subject, token);
                    cluster.start(self.subject)?;
                    continue;
                }

                let peers: Vec<String> = peers.iter().filter_map(Value::as_str).map(str::to_owned).collect();
                let id = cluster.join(token, &peers)?;
                // A supervisor restarts it with the same arguments.
                cluster.keep_token(id, token);
            }
        }
        match progress.finish().await {
            Err(error) if killed.is_some() && is_refused_after_a_crash(&error) => {
                cluster.wait_ready(STATE_TIMEOUT).await?;
                let repeat = async || cluster.start_livedropctl(&arguments)?.finish().await;
                wait::until_every(wait::PROGRAM_INTERVAL, "the refused change", STATE_TIMEOUT, repeat).await?;
            }
            finished => finished?,
        }
        let took = began.elapsed();
        if let Some(goes) = self.removed_node {
            let status = cluster.wait_exit(goes).await?;
            ensure!(status.code() == Some(REMOVED_EXIT_CODE), "node {goes} was removed and ended with {status}");
        }
        cluster.wait_ready(APPLY_TIMEOUT).await?;
        shop.set_target_nodes(cluster.running());
        cluster.start_livedropctl(&arguments)?.finish().await.context("repeating the change")?;
        Ok(ChangeResult { duration: took, killed })
    }

    /// The current node in this role; none if it does not exist yet.
    async fn victim(&self, cluster: &mut Cluster, victim: Victim) -> Result<Option<usize>> {
        Ok(match victim {
            Victim::Subject => Some(self.subject).filter(|id| cluster.running().contains(id)),
            Victim::Leader => Some(cluster.wait_leader(STATE_TIMEOUT).await?),
            Victim::Bystander => {
                let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
                let others = cluster.running().into_iter();
                others.filter(|id| *id != leader && *id != self.subject && Some(*id) != self.removed_node).min()
            }
        })
    }
}

/// The crash can come before the command has reached the leader. A new leader may not have heard from the others by then,
/// and a node that is restarting cannot lead. It is right to refuse in both cases.
fn is_refused_after_a_crash(error: &anyhow::Error) -> bool {
    let error = error.to_string();
    error.contains("would lose its quorum") || error.contains("leadership cannot be transferred")
}

fn to_arguments(words: &[&str]) -> Vec<String> {
    words.iter().map(|word| (*word).to_owned()).collect()
}
