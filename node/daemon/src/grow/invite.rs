//! The inviting side, which `livedropctl member invite` runs.

use std::io::Write;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context, anyhow, bail, ensure};
use livedrop_config::{Flags, NodeConfig};
use livedrop_consensus::listen::listen;
use livedrop_proto::operate as pb;
use tokio::time::Instant;

use super::authority::Authority;
use super::channel::{Channel, Hello, Listener, Message, Offer, ReportedFailure, unexpected};
use super::cluster::{Change, Cluster, Discarded, POLL_INTERVAL, Progress, has_joined, votes};
use super::relocate::Relocation;
use super::service::{self, systemctl};
use super::shop::{Files, Shop, with_members_file};
use super::{Interrupts, address, caddy, join, note, now_seconds, text_file};
use crate::init::UsageError;
use crate::init::layout::Layout;

/// A member that has been silent for longer is down.
const SILENT_MS_MAX: u64 = 3_000;
const CLOCK_SECONDS_MAX: u64 = 60;
const AGAIN: &str = "run `livedropctl member invite` again";

/// `livedropctl member invite` documents them.
#[derive(Debug, clap::Args)]
pub struct Options {
    #[arg(long)]
    replace: Option<u64>,
    #[arg(long, conflicts_with = "replace")]
    learner: bool,
    /// `livedrop-learners` sets the variable.
    #[arg(long, env = "LEARNER_SLOT", value_parser = clap::value_parser!(u16).range(1..=1_000))]
    slot: Option<u16>,
    #[arg(long, value_parser = address::parse_private)]
    address: Option<IpAddr>,
    #[arg(long)]
    port: Option<u16>,
    #[arg(long, value_parser = clap::value_parser!(u64).range(1..=600))]
    lives: u64,
    #[arg(long)]
    dir: Option<PathBuf>,
}

pub fn run(options: &Options) -> anyhow::Result<()> {
    super::block_on(Box::pin(async {
        let mut interrupts = Interrupts::catch()?;
        let (inviter, listener) = Inviter::prepare(options, &mut interrupts).await?;
        let (channel, guest) = inviter.wait_for_guest(listener, &mut interrupts).await?;
        inviter.admit(channel, guest, &mut interrupts).await
    }))
}

struct Inviter<'a> {
    options: &'a Options,
    layout: Layout,
    config: NodeConfig,
    cluster: Cluster,
}

/// A machine that has passed all checks.
struct Guest {
    http: SocketAddr,
    peer: SocketAddr,
    /// The member that it replaces.
    old: Option<pb::Member>,
    files: Files,
}

fn load(layout: &Layout) -> anyhow::Result<NodeConfig> {
    let path = layout.config();
    if !path.exists() {
        let problem = format!("{} does not exist: invite on a machine of the shop, or use --dir", path.display());
        return Err(UsageError(problem).into());
    }
    let config = NodeConfig::load(Some(&path), service::environment(layout)?.into_iter(), Flags::default())?;
    let has_own_addresses = [config.peer.listen, config.http.listen].iter().all(|listen| !listen.ip().is_unspecified());
    if !config.peer.tls.is_on() || !has_own_addresses || !layout.client_settings().exists() {
        let problem = "this node was not set up by `livedropd init` or `join`: use `livedropctl member add`";
        return Err(UsageError(problem.to_owned()).into());
    }
    Ok(config)
}

/// The address at which other machines are to reach this one.
fn own_address(given: Option<IpAddr>, current: IpAddr, is_alone: bool) -> anyhow::Result<IpAddr> {
    let is_default = current == Ipv4Addr::LOCALHOST || current == Ipv6Addr::LOCALHOST;
    match given {
        Some(given) if given != current && !is_alone => {
            bail!("this node is at {current}, and only a cluster's single node can move: leave out --address")
        }
        Some(given) => Ok(given),
        None if is_alone && (is_default || !address::is_private(current)) => address::only_private(),
        None => Ok(current),
    }
}

fn check_replaced(old: u64, members: &[pb::Member], own_peer: SocketAddr) -> anyhow::Result<()> {
    match members.iter().find(|member| member.id == old) {
        None => bail!("node {old} is not a member: see `livedropctl member list`, or invite without --replace"),
        Some(member) if member.peer == own_peer.to_string() => bail!(
            "node {old} is this machine's own: invite on another machine, or invite without --replace and then run \
             `livedropctl member remove {old}`"
        ),
        Some(_) => Ok(()),
    }
}

fn check_hello(hello: &Hello, now: u64) -> anyhow::Result<()> {
    let (ours, theirs) = (env!("CARGO_PKG_VERSION"), &hello.version);
    ensure!(ours == theirs, "the shop runs version {ours}, and the new machine has {theirs}: install the same one");
    let difference = hello.time.abs_diff(now);
    ensure!(difference <= CLOCK_SECONDS_MAX, "the machines' clocks differ by {difference} seconds: set them by NTP");
    Ok(())
}

async fn joined_members(cluster: &Cluster) -> anyhow::Result<Vec<pb::Member>> {
    let deadline = Instant::now() + Duration::from_millis(SILENT_MS_MAX);
    let mut members = list_members(cluster).await?;
    // A leader that was just elected has heard from nobody yet.
    while members.iter().any(|member| !is_up(member) && member.silent_ms.is_none()) && Instant::now() < deadline {
        tokio::time::sleep(POLL_INTERVAL).await;
        members = list_members(cluster).await?;
    }
    require_majority(&members)?;
    Ok(members)
}

fn is_up(member: &pb::Member) -> bool {
    member.role == "leader" || member.silent_ms.is_some_and(|ms| ms < SILENT_MS_MAX)
}

/// A leader goes on listing the members after it has lost its majority, but can admit nobody.
fn require_majority(members: &[pb::Member]) -> anyhow::Result<()> {
    let voters = members.iter().filter(|member| votes(member)).count();
    let up = members.iter().filter(|member| votes(member) && is_up(member)).count();
    ensure!(
        2 * up > voters,
        "only {up} of {voters} voters can be reached, so no machine can join. Start the others. If they are lost for \
         good, stop this node, run `livedropd recover`, start it again, and then invite without --replace"
    );
    Ok(())
}

async fn list_members(cluster: &Cluster) -> anyhow::Result<Vec<pb::Member>> {
    let members = cluster.members().await.context(
        "this machine's node is down or knows no leader. Start it, or invite on another machine; if most machines are \
         lost, see `livedropd recover --help`",
    )?;
    Ok(members.into_iter().filter(has_joined).collect())
}

impl<'a> Inviter<'a> {
    async fn prepare(options: &'a Options, interrupts: &mut Interrupts) -> anyhow::Result<(Self, Listener)> {
        let layout = super::layout(options.dir.as_deref())?;
        let (mut config, authority) = (load(&layout)?, Authority::read(&layout)?);
        let mut cluster = Cluster::new(&[config.peer.listen.to_string()], &authority)?;
        let members = interrupts.or(joined_members(&cluster)).await.context("interrupted")??;
        if let Some(old) = options.replace {
            check_replaced(old, &members, config.peer.listen)?;
        }
        // What cannot be sent fails now, before a restart and before anybody copies an invitation.
        Files::read(&layout, &config, options.learner).await?;
        let is_alone = members.len() == 1;
        let address = own_address(options.address, config.peer.listen.ip(), is_alone)?;
        let port = options.port.unwrap_or(config.peer.listen.port().wrapping_add(1));
        let listener = listen(SocketAddr::new(address, port)).map_err(|error| {
            let why = error.root_cause();
            anyhow!(
                "port {port} of {address} cannot be used ({why}): end another invitation, or see --port and --address"
            )
        })?;
        let is_there = [config.http.listen, config.peer.listen].iter().all(|listen| listen.ip() == address);
        if is_alone && !(is_there && config.http.tls.is_on()) {
            Relocation { layout: &layout, config: &config, authority: &authority, address }.run(interrupts).await?;
            config = load(&layout)?;
            cluster = Cluster::new(&[config.peer.listen.to_string()], &authority)?;
        }
        let settings = layout.client_settings();
        text_file::replace(&settings, &with_members_file(&text_file::read(&settings)?, &config.node.data_dir))?;
        let inviter = Inviter { options, layout, config, cluster };
        inviter.warn(&members)?;
        Ok((inviter, Listener::new(listener)?))
    }

    fn warn(&self, members: &[pb::Member]) -> anyhow::Result<()> {
        let adds_voter = self.options.replace.is_none() && !self.options.learner;
        if adds_voter && members.iter().filter(|member| votes(member)).count() == 1 {
            note("Warning: two nodes stop selling when either fails. Have the third machine ready.");
        }
        let is_dead = |member: &&pb::Member| votes(member) && !is_up(member) && Some(member.id) != self.options.replace;
        for pb::Member { id, .. } in members.iter().filter(is_dead) {
            note(&format!(
                "Warning: node {id} is down, and still counts as a voter, so another machine does not make up for it. If \
                 it is lost, put a machine in its place with `livedropctl member invite --replace {id}`."
            ));
        }
        if !self.config.http.tls.is_on() {
            note(
                "Warning: the HTTP ports of this cluster have no TLS ([http.tls]), so the new node's has none either.",
            );
        }
        let identity = ["LIVEDROP_NODE__", "LIVEDROP_CLUSTER__JOIN", "LIVEDROP_HTTP__LISTEN", "LIVEDROP_PEER__LISTEN"];
        for (name, _) in service::environment(&self.layout)? {
            if !identity.iter().any(|prefix| name.starts_with(prefix)) {
                note(&format!("Warning: {name} in /etc/default/livedropd is not copied to the new machine."));
            }
        }
        Ok(())
    }

    /// Prints the invitation. It ends with the listener, when this returns.
    async fn wait_for_guest(
        &self,
        mut listener: Listener,
        interrupts: &mut Interrupts,
    ) -> anyhow::Result<(Channel, Guest)> {
        let lives = self.options.lives;
        let deadline = Instant::now() + Duration::from_secs(lives);
        let invitation = listener.invitation(now_seconds() + lives)?;
        note(&format!(
            "Run this on the new machine within {lives} seconds. It works once, and gives all the shop's secrets to \
             whoever runs it.\n"
        ));
        let sudo = if self.layout.is_package() { "sudo " } else { "" };
        writeln!(std::io::stdout(), "{sudo}livedropd join {}", invitation.encode())?;
        note(&format!("\nWaiting at {}. Keep this command running.", invitation.address));
        loop {
            let accepted = interrupts.or(tokio::time::timeout_at(deadline, listener.accept())).await;
            let accepted =
                accepted.context("interrupted; the invitation is no longer valid, and no machine has joined")?;
            let Ok(accepted) = accepted else {
                bail!("the invitation has expired, and no machine has joined; {AGAIN}")
            };
            let (mut channel, hello) = accepted?;
            let checked = interrupts.or(self.check(&mut channel, &hello)).await;
            match checked.context("interrupted; the invitation is no longer valid, and no machine has joined")? {
                Ok(guest) => return Ok((channel, guest)),
                Err(error) => {
                    channel.fail(&error).await;
                    note(&format!("The new machine cannot join yet: {error:#}. The invitation can be tried again."));
                }
            }
        }
    }

    async fn check(&self, channel: &mut Channel, hello: &Hello) -> anyhow::Result<Guest> {
        check_hello(hello, now_seconds())?;
        let members = joined_members(&self.cluster).await?;
        let is_replaced = |member: &&pb::Member| Some(member.id) == self.options.replace;
        let staying = members.iter().filter(|member| is_up(member) && !is_replaced(member));
        let https = &self.config.https;
        let offer = Offer {
            http: self.config.http.listen,
            peer: self.config.peer.listen,
            public: https.listen.map(|listen| [listen, https.redirect_listen]),
            members: staying.map(|member| member.peer.clone()).collect(),
        };
        channel.send(&Message::Offer(offer)).await?;
        let Message::Ready { http, peer } = channel.receive().await? else { return Err(unexpected()) };
        if let Some(member) = members.iter().find(|member| member.peer == peer.to_string() && !is_replaced(member)) {
            let id = member.id;
            bail!(
                "{peer} is the address of node {id}: to replace that, run `livedropctl member invite --replace {id}`"
            );
        }
        for port in [peer, http] {
            address::require_open(&port.to_string(), "the new machine").await?;
        }
        let old = members.iter().find(is_replaced).cloned();
        Ok(Guest { http, peer, old, files: Files::read(&self.layout, &self.config, self.options.learner).await? })
    }

    async fn admit(&self, mut channel: Channel, guest: Guest, interrupts: &mut Interrupts) -> anyhow::Result<()> {
        let (http, old) = (guest.http, guest.old.clone());
        note(&format!("{} is joining.", guest.peer.ip()));
        let shop = match self.reserve(guest).await {
            Ok(shop) => shop,
            Err(error) => {
                let error = error.context(format!("the cluster cannot take a node now; {AGAIN} once it can"));
                channel.fail(&error).await;
                return Err(error);
            }
        };
        let node = shop.node;
        let outcome = match channel.send(&Message::Shop(Box::new(shop))).await {
            Ok(()) => interrupts.or(follow(&mut channel)).await.context(
                "interrupted. The new machine has the shop's files and goes on by itself; interrupt it there to undo that",
            )?,
            Err(error) => Err(error),
        };
        if let Err(error) = outcome {
            self.clean_up(node, error).await?;
        }
        join::summary(&self.cluster, node, self.options.learner).await.iter().for_each(|line| note(line));
        if let Err(error) = self.update_caddy(http, old.as_ref()).await {
            note(&format!("Warning: add {http} to the upstreams of your proxy yourself: {error:#}"));
        }
        Ok(())
    }

    async fn reserve(&self, guest: Guest) -> anyhow::Result<Shop> {
        let (peer, mut replaces) = (guest.peer.to_string(), guest.old.as_ref().map(|old| old.id));
        if let Some(old) = guest.old.filter(|old| old.peer == peer) {
            self.cluster.change(Change::Remove(old.id), &mut Progress(None)).await?;
            note(&format!("Node {} was removed first, because the new machine has its address.", old.id));
            replaces = None;
        }
        let reserved = self.cluster.invite(&peer, &address::url(guest.http, self.config.http.tls.is_on())).await?;
        Ok(Shop {
            node: reserved.node_id,
            join_token: reserved.token,
            replaces,
            is_learner: self.options.learner,
            slot: self.options.slot,
            files: guest.files,
        })
    }

    /// Succeeds only if the node votes in spite of the error.
    async fn clean_up(&self, node: u64, error: anyhow::Error) -> anyhow::Result<()> {
        let outcome = match self.cluster.discard(node).await {
            Ok(Discarded::Votes) => return Ok(()),
            Ok(Discarded::Gone) if error.is::<ReportedFailure>() => format!("node {node} has not joined"),
            Ok(Discarded::Gone) => format!(
                "node {node} has not joined, and the new machine may still have the shop's files. To retry, {AGAIN}"
            ),
            Err(other) => format!("node {node} may be left ({other}); check `livedropctl member list`, and remove it"),
        };
        Err(error.context(outcome))
    }

    async fn update_caddy(&self, new: SocketAddr, old: Option<&pb::Member>) -> anyhow::Result<()> {
        if self.config.https.is_on() {
            return Ok(());
        }
        let path = self.layout.caddyfile();
        let old = old.and_then(|old| old.http.split_once("://")).map(|(_, address)| address);
        let text = caddy::with_upstreams(&text_file::read(&path)?, self.config.http.listen, |upstreams| {
            upstreams.retain(|upstream| Some(upstream.as_str()) != old && *upstream != new.to_string());
            upstreams.push(new.to_string());
        });
        text_file::replace(&path, &text.with_context(|| format!("{} does not name this node", path.display()))?)?;
        if !self.layout.is_package() {
            note(&format!("{} now lists the new node. If Caddy runs here, reload it.", path.display()));
        } else if systemctl("is-active --quiet caddy").await.is_ok() {
            systemctl("reload caddy").await?;
            note("Caddy on this machine now sends requests to the new node too.");
        }
        Ok(())
    }
}

/// Prints the steps of the new machine until it is done.
async fn follow(channel: &mut Channel) -> anyhow::Result<()> {
    loop {
        match channel.receive().await? {
            Message::Progress(text) => note(&text),
            Message::Done => return Ok(()),
            _ => return Err(unexpected()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_single_node_changes_its_address() {
        let (current, other): (IpAddr, IpAddr) = ("10.0.0.1".parse().unwrap(), "10.0.0.9".parse().unwrap());
        assert_eq!(own_address(None, current, true).unwrap(), current);
        assert_eq!(own_address(Some(other), current, true).unwrap(), other);
        assert_eq!(own_address(Some(current), current, false).unwrap(), current);
        assert!(own_address(Some(other), current, false).unwrap_err().to_string().contains("leave out --address"));
    }

    #[test]
    fn nobody_is_invited_without_a_majority_of_the_voters() {
        let member = |role: &str, silent_ms| pb::Member { role: role.to_owned(), silent_ms, ..Default::default() };
        let leader = member("leader", None);
        let dead = member("follower", Some(SILENT_MS_MAX));
        require_majority(&[leader.clone(), member("follower", Some(50)), dead.clone()]).unwrap();
        for other in [member("follower", None), member("learner", Some(50))] {
            let error = require_majority(&[leader.clone(), other, dead.clone()]).unwrap_err().to_string();
            assert!(error.contains("`livedropd recover`"), "{error}");
        }
    }

    #[test]
    fn another_version_or_a_wrong_clock_is_refused() {
        let problem = |version: &str, time: u64| {
            let hello = serde_json::json!({ "secret": vec![0; 16], "version": version, "time": time });
            check_hello(&serde_json::from_value(hello).unwrap(), 1_000).err().map(|error| error.to_string())
        };
        let version = env!("CARGO_PKG_VERSION");
        assert_eq!(problem(version, 1_060), None);
        assert!(problem(version, 900).unwrap().contains("differ by 100 seconds"));
        assert!(problem("0.0.1", 1_000).unwrap().contains("install the same"));
    }
}
