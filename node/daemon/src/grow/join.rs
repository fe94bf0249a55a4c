//! `livedropd join`: makes this machine a member of a shop's cluster, or leaves it as it was.

use std::fs;
use std::io::{self, ErrorKind, Write};
use std::net::{IpAddr, SocketAddr};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{Context, anyhow, bail, ensure};
use livedrop_api::OPERATOR_TOKEN_FILE;
use livedrop_api::site::OpenSite;
use livedrop_config::{Flags, NodeConfig};
use livedrop_consensus::listen::listen;
use livedrop_proto::operate as pb;
use tokio::net::{TcpListener, TcpStream};

use super::channel::{Channel, Message, Offer, unexpected};
use super::cluster::{Change, Cluster, Discarded, POLL_INTERVAL, Progress, has_joined, votes};
use super::config_file::ConfigFile;
use super::invitation::Invitation;
use super::service::{self, Service};
use super::shop::{Addresses, Shop};
use super::{Interrupts, address, now_seconds, text_file};
use crate::init::layout::Layout;
use crate::init::new_files::NewFiles;
use crate::init::{self, UsageError};

/// How long a started node may take to become a learner.
const REGISTER_TIMEOUT: Duration = Duration::from_secs(90);
const NEW_INVITATION: &str = "Get a new one with `livedropctl member invite`";

#[derive(Debug, clap::Args)]
pub struct Options {
    /// What `livedropctl member invite` has printed on a machine of the shop
    invitation: String,
    /// This machine's address in the private network [default: the one from which it reaches the inviting machine]
    #[arg(long, value_name = "IP", value_parser = address::parse_private)]
    address: Option<IpAddr>,
    /// The port for livedropctl, metrics and proxies [default: as on the inviting machine]
    #[arg(long, value_name = "PORT", value_parser = clap::value_parser!(u16).range(1..))]
    http_port: Option<u16>,
    /// The port for other nodes [default: as on the inviting machine]
    #[arg(long, value_name = "PORT", value_parser = clap::value_parser!(u16).range(1..))]
    peer_port: Option<u16>,
    /// The directory for all files and the data; the node then runs in the background without systemd [default: the
    /// paths of the Debian package]
    #[arg(long, value_name = "DIR")]
    dir: Option<PathBuf>,
}

pub fn run(options: &Options, open_site: OpenSite) -> anyhow::Result<()> {
    // Not parsed by clap, whose error would repeat the text.
    let invitation = Invitation::decode(&options.invitation).ok_or_else(|| {
        UsageError(
            "the invitation is incomplete or mistyped: copy the whole line from `livedropctl member invite`".into(),
        )
    })?;
    let layout = super::layout(options.dir.as_deref())?;
    require_unused(&layout)?;
    super::block_on(Box::pin(async {
        let mut interrupts = Interrupts::catch()?;
        let received =
            interrupts.or(receive(options, &invitation)).await.unwrap_or_else(|| Err(anyhow!("interrupted")));
        let (channel, received) = received.context("nothing has changed on this machine")?;
        let mut peers = received.offer.members.clone();
        // The inviting machine may be lost, or hand its leadership to this node.
        peers.push(received.own.peer.to_string());
        let joining = Joining {
            open_site,
            cluster: Cluster::new(&peers, &received.shop.files.authority)?,
            files: NewFiles::new(layout.service_group),
            service: Service::new(&layout),
            progress: Progress(Some(channel)),
            is_started: false,
            may_vote: false,
            layout: &layout,
            received: &received,
        };
        joining.run(&mut interrupts).await
    }))
}

fn require_unused(layout: &Layout) -> anyhow::Result<()> {
    let mut paths = vec![layout.config(), layout.client_settings(), layout.certificates(), layout.pages()];
    paths.extend([layout.stripe_key(), layout.webhook_secrets(), layout.mail_password(), layout.caddyfile()]);
    paths.extend(layout.caddy_drop_in().into_iter().chain([layout.acme_authority()]));
    paths.retain(|path| path.symlink_metadata().is_ok());
    if !data_entries(&layout.data())?.is_empty() {
        paths.push(layout.data());
    }
    let list: String = paths.iter().map(|path| format!("\n  {}", path.display())).collect();
    ensure!(
        list.is_empty(),
        UsageError(format!(
            "this machine already has a shop, and join overwrites nothing. Run it on the new machine; the invitation is \
             unused. If this node is no longer a member, run `livedropd leave`, or stop it and move these away:{list}"
        ))
    );
    Ok(())
}

/// The data directory may be the mount point of an empty disk.
pub(super) fn data_entries(data: &Path) -> anyhow::Result<Vec<PathBuf>> {
    let entries = match fs::read_dir(data) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries.and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()),
    };
    let entries = entries.with_context(|| format!("reading {}", data.display()))?;
    Ok(entries
        .into_iter()
        .filter(|path| !path.ends_with("lost+found") && !path.ends_with(livedrop_store::SET_ASIDE))
        .collect())
}

struct Received {
    offer: Offer,
    own: Addresses,
    shop: Box<Shop>,
}

async fn receive(options: &Options, invitation: &Invitation) -> anyhow::Result<(Channel, Received)> {
    let inviter = invitation.address;
    let connected = tokio::time::timeout(address::CONNECT_TIMEOUT, TcpStream::connect(inviter)).await;
    let connected = connected.unwrap_or_else(|_| Err(ErrorKind::TimedOut.into()));
    let stream = connected.map_err(|error| unreachable(invitation, &error, now_seconds()))?;
    let address = options.address.unwrap_or(stream.local_addr()?.ip());
    let mut channel = Channel::open(stream, invitation).await.map_err(|error| {
        anyhow!("{inviter} does not offer this invitation ({error}): it was used, or a newer one has replaced it. {NEW_INVITATION}")
    })?;
    let Message::Offer(offer) = channel.receive().await? else { return Err(unexpected()) };
    let own = Addresses::new(&offer, address, options.http_port, options.peer_port);
    // Until the inviting machine has tested them.
    let _ports = match check_ports(&offer, &own).await {
        Ok(ports) => ports,
        Err(error) => {
            channel.fail(&error).await;
            return Err(anyhow!("{error:#}. Then repeat this command"));
        }
    };
    channel.send(&Message::Ready { http: own.http, peer: own.peer }).await?;
    let Message::Shop(shop) = channel.receive().await? else { return Err(unexpected()) };
    Ok((channel, Received { offer, own, shop }))
}

fn unreachable(invitation: &Invitation, error: &io::Error, now: u64) -> anyhow::Error {
    let (address, port) = (invitation.address, invitation.address.port());
    if now >= invitation.expires_at {
        anyhow!("the invitation has expired. {NEW_INVITATION}")
    } else if error.kind() == ErrorKind::ConnectionRefused {
        anyhow!(
            "{address} refuses the connection: the invitation was used, or its command has ended. {NEW_INVITATION}. If \
             that command is still waiting, allow port {port} in its machine's firewall"
        )
    } else {
        anyhow!(
            "{address} cannot be reached ({error}): connect this machine to the private network, allow port {port} in the \
             inviting machine's firewall, and repeat this command"
        )
    }
}

async fn check_ports(offer: &Offer, own: &Addresses) -> anyhow::Result<[TcpListener; 2]> {
    let ip = own.peer.ip();
    ensure!(address::is_private(ip), "{ip} is a public address: give the new machine's private one with --address");
    ensure!(ip.is_loopback() == offer.peer.ip().is_loopback(), "{ip} and {} cannot reach each other", offer.peer.ip());
    let bind = |port: SocketAddr| {
        listen(port).map_err(|error| {
            let why = error.root_cause();
            anyhow!(
                "the new node cannot listen on {port} ({why}): free it, or see --address, --http-port and --peer-port"
            )
        })
    };
    let ports = [bind(own.http)?, bind(own.peer)?];
    for port in own.public.into_iter().flatten() {
        // Other errors are left to the node, which does without IPv6.
        if let Err(error) = std::net::TcpListener::bind(port)
            && matches!(error.kind(), ErrorKind::AddrInUse | ErrorKind::PermissionDenied)
        {
            bail!("the new node cannot listen on {port} ({error}): stop the other web server, or join as root");
        }
    }
    for member in &offer.members {
        address::require_open(member, "a member").await?;
    }
    Ok(ports)
}

struct Joining<'a> {
    open_site: OpenSite,
    layout: &'a Layout,
    received: &'a Received,
    cluster: Cluster,
    files: NewFiles,
    service: Service,
    progress: Progress,
    is_started: bool,
    /// Its promotion was requested, so the cluster may need it for a majority.
    may_vote: bool,
}

impl Joining<'_> {
    async fn run(mut self, interrupts: &mut Interrupts) -> anyhow::Result<()> {
        let node = self.received.shop.node;
        if let Err(error) = self.join(interrupts).await {
            match self.cluster.discard(node).await {
                Ok(Discarded::Votes) => {}
                Err(other) if self.may_vote => {
                    self.files.keep();
                    return Err(error.context(format!(
                        "node {node} keeps running, because it may vote ({other}). If `livedropctl member list` shows it \
                         as a learner, run `livedropctl member promote {node}`"
                    )));
                }
                discarded => return Err(self.undo(error, discarded.is_ok()).await),
            }
        }
        self.finish().await;
        Ok(())
    }

    async fn join(&mut self, interrupts: &mut Interrupts) -> anyhow::Result<()> {
        let Received { offer, own, shop } = self.received;
        shop.write(&mut self.files, self.layout, offer, own)?;
        init::check(self.layout, self.open_site)?;
        let environment = service::environment(self.layout)?.into_iter();
        let config = NodeConfig::load(Some(&self.layout.config()), environment, Flags::default())?;
        ensure!(
            (config.node.id, config.http.listen, config.peer.listen) == (shop.node, own.http, own.peer),
            "/etc/default/livedropd has the settings of an earlier node; remove them"
        );
        self.progress.say(&format!("starting node {} at {}", shop.node, own.peer.ip())).await;
        self.is_started = true;
        self.service.start(self.layout, &mut self.files).await?;
        let member = interrupts.or(self.catch_up()).await.context("interrupted")??;
        if shop.is_learner {
            return Ok(());
        }
        // From here on, signals wait.
        self.may_vote = true;
        let change = match shop.replaces {
            Some(old) => Change::Replace { old, new: member },
            None => Change::Promote(shop.node),
        };
        Ok(self.cluster.change(change, &mut self.progress).await?)
    }

    async fn catch_up(&mut self) -> anyhow::Result<pb::Member> {
        let (node, began) = (self.received.shop.node, Instant::now());
        let member = loop {
            let members = self.cluster.members_now().await.unwrap_or_default();
            if let Some(member) = members.into_iter().find(|member| member.id == node && has_joined(member)) {
                break member;
            }
            self.service.require_running().await?;
            ensure!(began.elapsed() < REGISTER_TIMEOUT, "the node has not reached the cluster. {}", self.service.log());
            tokio::time::sleep(POLL_INTERVAL).await;
        };
        self.cluster.change(Change::CatchUp(member.clone()), &mut self.progress).await?;
        Ok(member)
    }

    async fn undo(mut self, error: anyhow::Error, is_removed: bool) -> anyhow::Error {
        let node = self.received.shop.node;
        let cleaned = self.delete_node().await;
        drop(self.files);
        self.progress.send(&Message::Failed(format!("{error:#}"))).await;
        let mut outcome = match cleaned {
            Ok(()) => "This machine is as it was before.".to_owned(),
            Err(error) => format!("Stop the node and empty {} yourself ({error:#}).", self.layout.data().display()),
        };
        if !is_removed {
            outcome += &format!(" If `livedropctl member list` on another machine shows node {node}, remove it.");
        }
        anyhow!("joining has failed: {error:#}\n{outcome} The invitation is used up. {NEW_INVITATION}")
    }

    /// The data directory was empty before.
    async fn delete_node(&mut self) -> anyhow::Result<()> {
        if !self.is_started {
            return Ok(());
        }
        self.service.stop().await?;
        for path in data_entries(&self.layout.data())?.iter().filter(|path| !path.ends_with(OPERATOR_TOKEN_FILE)) {
            if path.symlink_metadata()?.is_dir() { fs::remove_dir_all(path)? } else { fs::remove_file(path)? }
        }
        Ok(())
    }

    async fn finish(mut self) {
        let Received { own, shop, .. } = self.received;
        self.files.keep();
        self.progress.send(&Message::Done).await;
        let mut lines = summary(&self.cluster, shop.node, shop.is_learner).await;
        if let Err(error) = remove_join_token(self.layout) {
            lines.push(format!("Warning: remove cluster.join_token, which is used up, yourself: {error:#}"));
        }
        if shop.is_learner {
            lines.push("It gets visitors once your load balancer or the shop's DNS records lead to it.".into());
        } else if own.public.is_some() {
            lines.push(
                "Add this machine to the shop's load balancer or its checked DNS records, and remove lost machines."
                    .into(),
            );
        } else if shop.files.has_caddy() {
            lines.push(format!(
                "Visitors reach the shop only through machines that run Caddy. For this one, install Caddy, which then uses \
                 {}, and point the shop's DNS records here.",
                self.layout.caddyfile().display()
            ));
        }
        // Learners come and go, so the backups must not depend on them.
        if !shop.is_learner {
            lines.push(shop.files.backups.schedule(self.layout, shop.node).await);
        }
        if let Some(autoscaler) = &shop.files.autoscaler {
            lines.push(autoscaler.install(self.layout, shop.node).await);
        }
        lines.extend(self.service.instructions(self.layout));
        // The node has joined, so a closed pipe is no error.
        let _ = writeln!(io::stdout(), "{}", lines.join("\n"));
    }
}

fn remove_join_token(layout: &Layout) -> anyhow::Result<()> {
    let mut config = ConfigFile::parse(&text_file::read(&layout.config())?)?;
    config.remove("cluster.join_token");
    text_file::replace(&layout.config(), &config.to_string())
}

/// What both commands print when a node has joined.
pub(super) async fn summary(cluster: &Cluster, node: u64, is_learner: bool) -> Vec<String> {
    if is_learner {
        return vec![format!("Node {node} is a learner: it serves visitors, and does not vote.")];
    }
    let Ok(members) = cluster.members().await else { return vec![format!("Node {node} votes.")] };
    let voters = members.iter().filter(|member| votes(member)).count();
    let mut lines = vec![format!("Node {node} votes. The cluster has {voters} voters.")];
    if voters == 2 {
        lines.push("Warning: two nodes stop selling when either fails. Invite a third machine now.".to_owned());
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failed_connection_is_explained_as_far_as_it_can_be() {
        let address = "10.0.0.1:9091".parse().unwrap();
        let invitation = Invitation { address, expires_at: 1_000, pin: [0; 32], secret: [0; 16] };
        let explained = |kind: ErrorKind, now| unreachable(&invitation, &kind.into(), now).to_string();
        assert!(explained(ErrorKind::TimedOut, 1_000).starts_with("the invitation has expired"));
        assert!(explained(ErrorKind::ConnectionRefused, 999).contains("the invitation was used"));
        assert!(explained(ErrorKind::TimedOut, 999).contains("allow port 9091 in the inviting machine's firewall"));
    }
}
