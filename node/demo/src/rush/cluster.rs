//! The demo's cluster, as a rush uses it: its voters, its peer ports, and the killing of its leader.

use std::fs::File;
use std::io::Read;
use std::time::Duration;

use anyhow::{Context, bail, ensure};
use livedrop_client::peer_client::{Certificates, Peers, Wire};
use livedrop_client::{Client, Endpoint};
use livedrop_config::NodeConfig;
use livedrop_proto::operate as pb;
use livedrop_proto::operate::operate_client::OperateClient;
use livedrop_proto::rest::cluster::NodeRole;
use livedrop_proto::rest::operations as op;
use rustix::process::{Pid, Signal, kill_process};
use tokio::time::{Instant, sleep};
use tonic::{Code, Status, Streaming};

use super::client_of;
use crate::lock_file;
use crate::plan::Plan;
use crate::{certificates, ready};

/// How long the cluster may take for an election, a restart or a change of its members.
pub(super) const PATIENCE: Duration = Duration::from_secs(30);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

pub(super) struct Cluster<'a> {
    plan: &'a Plan,
    /// The voters that the demo has started, and would restart. Others may have been added by hand.
    voters: Vec<NodeConfig>,
    /// The node that people watch, which is never killed.
    pub spared: u64,
    /// Asks the spared node.
    client: Client,
}

/// A node that the demo does not restart until this is dropped.
pub(super) struct Killed {
    pub id: u64,
    _pid_file: File,
}

impl<'a> Cluster<'a> {
    /// Errors: the cluster would not survive the loss of its leader.
    pub async fn find(plan: &'a Plan) -> anyhow::Result<Self> {
        let view = client_of(&endpoints(&plan.nodes)?)
            .call(op::ReadCluster::new())
            .await
            .context("the demo's nodes do not respond")?;
        let is_voter = |id: u64| view.nodes.iter().any(|it| it.id == id.to_string() && it.role != NodeRole::Learner);
        let voters: Vec<NodeConfig> = plan.nodes.iter().filter(|node| is_voter(node.node.id)).cloned().collect();
        ensure!(voters.len() >= 3, "a rush needs three of the demo's own nodes as voters, and has {}", voters.len());

        for node in view.nodes.iter().filter(|node| node.role != NodeRole::Learner) {
            let is_own = voters.iter().any(|voter| voter.node.id.to_string() == node.id);
            ensure!(is_own || node.reachable, "voter {} does not respond; start it, or remove it first", node.id);
        }

        let client = client_of(&endpoints(&voters[..1])?);
        let cluster = Cluster { plan, spared: voters[0].node.id, voters, client };
        cluster.wait_for_voters().await?;
        Ok(cluster)
    }

    pub fn endpoints(&self) -> anyhow::Result<Vec<Endpoint>> {
        endpoints(&self.voters)
    }

    pub async fn wait_for_voters(&self) -> anyhow::Result<()> {
        ready::wait_for_all(&self.voters, PATIENCE).await
    }

    /// Returns the leader, after a transfer of the lead if the rush may not kill the node that has it.
    pub async fn leader_to_kill(&self) -> anyhow::Result<u64> {
        let leader = self.wait_for_leader(|_| true).await?;
        let candidates = &self.voters[1..];
        if candidates.iter().any(|node| node.node.id == leader) {
            return Ok(leader);
        }

        let to = candidates[0].node.id;
        let request = pb::TransferLeaderRequest { to };
        let transfer = async |wire| Ok(OperateClient::new(wire).transfer_leader(request).await?.into_inner());
        operate(self.plan, transfer).await.with_context(|| format!("the lead cannot be transferred to node {to}"))?;
        self.wait_for_leader(|leader| leader == to).await
    }

    /// Sends SIGKILL to the leader.
    pub async fn kill_leader(&self) -> anyhow::Result<Killed> {
        let id = self.leader_to_kill().await?;
        let path = self.plan.pid_file(id);
        let mut pid_file = lock_file::try_lock(&path)?.with_context(|| format!("{} is locked", path.display()))?;

        let mut text = String::new();
        pid_file.read_to_string(&mut text)?;
        let pid = text.trim().parse().ok().filter(|pid| *pid > 0).and_then(Pid::from_raw);
        kill_process(pid.with_context(|| format!("{} has no process id", path.display()))?, Signal::KILL)?;
        Ok(Killed { id, _pid_file: pid_file })
    }

    pub async fn wait_for_successor(&self, killed: &Killed) -> anyhow::Result<u64> {
        self.wait_for_leader(|leader| leader != killed.id).await
    }

    async fn wait_for_leader(&self, is_awaited: impl Fn(u64) -> bool) -> anyhow::Result<u64> {
        let began = Instant::now();
        while began.elapsed() < PATIENCE {
            let view = self
                .client
                .call(op::ReadCluster::new())
                .await
                .with_context(|| format!("node {} does not respond", self.spared))?;
            let leader = view.leader.and_then(|id| id.parse().ok());
            if let Some(leader) = leader.filter(|leader| is_awaited(*leader)) {
                return Ok(leader);
            }
            sleep(POLL_INTERVAL).await;
        }
        bail!("node {} has seen no new leader for {} s", self.spared, PATIENCE.as_secs())
    }
}

fn endpoints(nodes: &[NodeConfig]) -> anyhow::Result<Vec<Endpoint>> {
    nodes.iter().map(|node| Ok(node.own_member().http.parse()?)).collect()
}

/// The peer ports of the demo's nodes, with the certificate of its operator.
pub(super) fn peers(plan: &Plan) -> anyhow::Result<Peers> {
    let (authority, certificate) = certificates::operator_paths(&plan.directory);
    let read = || {
        std::io::Result::Ok(Certificates {
            authority: std::fs::read_to_string(&authority)?,
            certificate: std::fs::read_to_string(&certificate)?,
            key: livedrop_certificates::read_private(&certificate.with_extension("key"))?.into(),
        })
    };
    let certificates = read().with_context(|| format!("cannot read {}", certificate.display()))?;

    let addresses: Vec<String> = plan.nodes.iter().map(|node| node.own_member().peer.clone()).collect();
    Ok(Peers::secured(&addresses, &certificates)?)
}

/// Runs an operator's change to its end. Changes can be repeated, so an election or another change only delays it. One
/// whose subject does not exist any more is done.
pub(super) async fn operate(
    plan: &Plan,
    change: impl AsyncFn(Wire) -> Result<Streaming<pb::Progress>, Status>,
) -> anyhow::Result<()> {
    let peers = peers(plan)?;
    let complete = async |wire| {
        let mut steps = change(wire).await?;
        while let Some(step) = steps.message().await? {
            if step.done {
                return Ok(());
            }
        }
        Err(Status::unavailable("the node has stopped"))
    };

    let began = Instant::now();
    loop {
        match peers.ask(&complete).await {
            Ok(()) => return Ok(()),
            Err(error) if error.code() == Code::NotFound => return Ok(()),
            Err(error) if began.elapsed() > PATIENCE => return Err(error.into()),
            Err(_) => sleep(POLL_INTERVAL).await,
        }
    }
}
