//! Kills a node during each step of every kind of membership change and leadership transfer, under constant load: each
//! change must be completed.
//!
//! A round grows the cluster from three nodes to five and shrinks it again: add a node, promote a learner, remove the
//! leader, replace a follower, transfer leadership, remove a follower. The first round kills during the first step of
//! each change, the next one during the second, until no change has that many steps.

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::probe::Probe;
use livedrop_harness::workload::shop::Shop;

use super::membership_change::{Kill, MembershipChange, Victim};
use super::{Report, conclude_without_sign_in};

const BUYERS: usize = 50;
/// New nodes per round.
pub const NEW_NODES_PER_ROUND: usize = 3;
/// The maximum number of steps of a change.
pub const ROUNDS_MAX: usize = 8;

/// The node to kill, and the steps to interrupt.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub victim: Victim,
    /// Completed steps before the kill in the first round.
    pub first_step: usize,
    pub rounds: usize,
}

pub async fn run(cluster: &mut Cluster, seed: &mut SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { victim, first_step: first, rounds } = size;
    let mut report = Report::new(&format!("{victim:?} killed in the middle of each step of each change of members"));
    let mut shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let drop_id = shop.open_drop(1_000_000, 0).await?;
    shop.urls = cluster.all_urls().into();
    let probe = Probe::start(&shop, &drop_id, &seed.seed().to_string());
    let mut kills = 0;
    for after_steps in first..first + rounds {
        let killed = round(cluster, &shop, seed, Kill { victim, after_steps }, &mut report).await?;
        kills += killed;
        if killed == 0 {
            break;
        }
    }
    ensure!(kills > 0, "no node was killed");
    let undecided = probe.finish().await?;
    ensure!(undecided == 0, "{undecided} purchases were never decided");
    report.add_line(format!("{kills} kills, {} purchases acknowledged, 0 failed", shop.recorder.acknowledged()));
    conclude_without_sign_in(cluster, &shop, &mut report).await?;
    Ok(report)
}

/// From three nodes to five and back. Returns the number of kills.
async fn round(
    cluster: &mut Cluster,
    shop: &Shop,
    seed: &mut SeededRng,
    kill: Kill,
    report: &mut Report,
) -> Result<usize> {
    let mut results = Vec::new();
    let mut kills = 0;
    for name in ["add", "promote", "remove the leader", "replace", "transfer", "remove a follower"] {
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        let others: Vec<usize> = cluster.running().into_iter().filter(|id| *id != leader).collect();
        let (first, last) = others.first().zip(others.last()).context("there are others")?;
        let change = match name {
            "add" => MembershipChange::add(cluster, false),
            "promote" => {
                let learner = MembershipChange::add(cluster, true);
                learner.run(cluster, shop, seed, None).await.context("adding a learner")?;
                MembershipChange::promote(learner.subject)
            }
            "remove the leader" => MembershipChange::remove(leader),
            "replace" => MembershipChange::replace(cluster, *first),
            "transfer" => MembershipChange::transfer(*last),
            _ => MembershipChange::remove(*first),
        };
        let done = change.run(cluster, shop, seed, Some(kill)).await;
        let done = done.with_context(|| format!("{name}: {:?}, with {kill:?}", change.arguments))?;
        kills += usize::from(done.killed.is_some());
        let mark = if done.killed.is_some() { "" } else { " (over before)" };
        results.push(format!("{name} {} ms{mark}", done.duration.as_millis()));
    }
    ensure!(cluster.running().len() == 3, "three nodes are left, not {:?}", cluster.running());
    report.add_line(format!("killed after {} steps: {}", kill.after_steps, results.join(", ")));
    Ok(kills)
}
