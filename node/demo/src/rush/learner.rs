//! The learner of a rush: a child process that joins the demo's cluster, and leaves nothing but its log.

use std::ffi::OsString;
use std::io::{self, ErrorKind};
use std::net::{SocketAddr, TcpListener};
use std::path::PathBuf;

use anyhow::{Context, bail};
use livedrop_proto::operate as pb;
use livedrop_proto::operate::operate_client::OperateClient;
use tokio::sync::mpsc;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use super::cluster::{PATIENCE, operate, peers};
use super::host;
use crate::plan::Plan;
use crate::supervise::{Event, Program, supervise};
use crate::{STOP_TIMEOUT, certificates, ready};

/// The name of its files. Its id differs from rush to rush.
const NAME: &str = "rush-learner";

pub(super) struct Learner<'a> {
    plan: &'a Plan,
    pub id: u64,
    pub http: String,
    events: mpsc::Receiver<Event>,
    stop: CancellationToken,
    supervisor: JoinHandle<io::Result<()>>,
}

impl<'a> Learner<'a> {
    /// Invites a node, and starts it on free ports.
    pub async fn start(plan: &'a Plan) -> anyhow::Result<Self> {
        remove_leftover(plan).await?;

        // The node names its addresses when it joins.
        let request = pb::InviteRequest { to_vote: false, ..pb::InviteRequest::default() };
        let invite = async |wire| Ok(OperateClient::new(wire).invite(request.clone()).await?.into_inner());
        let invitation = peers(plan)?.ask(invite).await.context("the learner cannot be invited")?;
        let id = invitation.node_id;
        std::fs::write(path(plan, ".id"), id.to_string())?;

        let (http, peer) = free_addresses().context("there is no free port for the learner")?;
        let program = program(plan, &invitation, http, peer)?;
        let (sender, events) = mpsc::channel(16);
        let stop = CancellationToken::new();
        let supervisor = tokio::spawn(supervise(program, STOP_TIMEOUT, sender, stop.clone()));
        Ok(Learner { plan, id, http: format!("http://{http}"), events, stop, supervisor })
    }

    /// Waits until it has joined and caught up.
    pub async fn wait_until_ready(&mut self) -> anyhow::Result<()> {
        let log = path(self.plan, ".log");
        let exited = async { while let Some(Event::Started { .. }) = self.events.recv().await {} };
        tokio::select! {
            ready = ready::wait_for(&self.http, PATIENCE) => ready.context("the learner has not joined"),
            () = exited => bail!("the learner did not start; see {}", log.display()),
        }
    }

    /// Stops it, and removes it from the cluster.
    pub async fn leave(mut self) -> anyhow::Result<()> {
        self.stop.cancel();
        self.events.close();
        let stopped = self.supervisor.await?;

        if !host::is_ready(&self.plan.directory) {
            bail!("node {}, the learner, is removed at the next start of the demo", self.id);
        }
        remove_leftover(self.plan).await?;
        stopped.context("the learner's process failed")
    }
}

/// Removes the latest learner from the cluster, unless it has left by itself, and deletes its files.
pub(super) async fn remove_leftover(plan: &Plan) -> anyhow::Result<()> {
    let id_file = path(plan, ".id");
    let Ok(id) = std::fs::read_to_string(&id_file) else { return Ok(()) };

    if let Ok(node_id) = id.parse() {
        let request = pb::RemoveRequest { node_id, force: false };
        let remove = async |wire| Ok(OperateClient::new(wire).remove(request).await?.into_inner());
        let removed = operate(plan, remove).await;
        removed.with_context(|| format!("node {node_id}, the learner of a rush, cannot be removed"))?;
    }

    let files = certificates::files(&plan.directory, NAME);
    let deletions = [
        std::fs::remove_dir_all(path(plan, "")),
        std::fs::remove_file(files.certificate),
        std::fs::remove_file(files.key),
    ];
    for deletion in deletions {
        if deletion.as_ref().is_err_and(|error| error.kind() != ErrorKind::NotFound) {
            return deletion.context("the files of the learner cannot be deleted");
        }
    }
    Ok(std::fs::remove_file(id_file)?)
}

fn path(plan: &Plan, suffix: &str) -> PathBuf {
    plan.directory.join(format!("{NAME}{suffix}"))
}

/// The ports after the demo's own stay free for a node that somebody adds by hand.
fn free_addresses() -> io::Result<(SocketAddr, SocketAddr)> {
    let http = TcpListener::bind("127.0.0.1:0")?;
    let peer = TcpListener::bind("127.0.0.1:0")?;
    Ok((http.local_addr()?, peer.local_addr()?))
}

fn program(plan: &Plan, invitation: &pb::Invitation, http: SocketAddr, peer: SocketAddr) -> anyhow::Result<Program> {
    let files = certificates::issue_node(&plan.directory, NAME, invitation.node_id)?;
    let flags = [
        ("--config", plan.configuration().into_os_string()),
        ("--data-dir", path(plan, "").into_os_string()),
        ("--join", invitation.token.clone().into()),
        ("--peers", invitation.peers.join(",").into()),
        ("--http-listen", http.to_string().into()),
        ("--peer-listen", peer.to_string().into()),
        ("--set", format!("peer.tls.certificate={}", files.certificate.display()).into()),
        ("--set", format!("peer.tls.key={}", files.key.display()).into()),
        // With this it also leaves when the rush is killed.
        ("--set", "scaling.leave_on_stop=true".into()),
    ];

    let mut arguments: Vec<OsString> = flags.into_iter().flat_map(|(flag, value)| [flag.into(), value]).collect();
    arguments.push("--exit-with-parent".into());
    Ok(Program {
        node: invitation.node_id,
        executable: std::env::current_exe().context("the path of this binary is unknown")?,
        arguments,
        log: path(plan, ".log"),
        pid_file: path(plan, ".pid"),
    })
}
