//! `livedropd replace-ca`: gives a running cluster a new CA. The command runs on all machines at the same time.
//!
//! ```text
//!   1. get the new CA: create it, or fetch it with an invitation
//!   2. trust both CAs                  then wait until every member accepts a certificate of the new one
//!   3. reissue this machine's pairs    then wait until every member presents a certificate of the new one
//!   4. trust only the new CA
//! ```
//!
//! The nodes reload the files, so none restarts. What the members have done is read from their TLS handshakes, and the new
//! CA stays in a file until the end, so a repeated command continues. The old CA vouches for nothing here: a thief may
//! have its key.

use std::fs::{self, File};
use std::io::Write;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, anyhow, bail, ensure};
use futures_util::future::join_all;
use livedrop_blob_store::private_file;
use livedrop_certificates::{
    CertificateAuthority, CertificateFiles, CertificateInfo, Holder, Validity, is_signed_by, read_certificate,
};
use livedrop_config::{Flags, NodeConfig};
use livedrop_consensus::listen::listen;
use livedrop_proto::operate as pb;
use tokio::net::TcpStream;
use tokio::time::{Instant, sleep, timeout};

use super::authority::{Authority, next_authority_path};
use super::channel::{Channel, Listener, Message, unexpected};
use super::cluster::{Cluster, has_joined};
use super::invitation::Invitation;
use super::service::{self, systemctl};
use super::{Interrupts, address, caddy, note, now_seconds, text_file};
use crate::init::UsageError;
use crate::init::files::{CERTIFICATE_DAYS, OPERATOR};
use crate::init::layout::Layout;

const PROBE_INTERVAL: Duration = Duration::from_secs(1);
const PROBE_TIMEOUT: Duration = Duration::from_secs(5);
/// How long this machine's node may be unable to list the members.
const OWN_NODE_TIMEOUT: Duration = Duration::from_secs(30);
/// Longer than a node takes to notice changed files. Its HTTP port reloads them apart from its peer port.
const RELOAD_WAIT: Duration = Duration::from_secs(4);
const DAY_SECONDS: u64 = 86_400;

#[derive(Debug, clap::Args)]
pub struct Options {
    /// What this command has printed on the first machine
    invitation: Option<String>,
    /// The port on which the other machines fetch the new CA [default: the one after the node's peer port]
    #[arg(long, value_name = "PORT", value_parser = clap::value_parser!(u16).range(1..))]
    port: Option<u16>,
    /// The directory that `init` or `join` was given [default: the paths of the Debian package]
    #[arg(long, value_name = "DIR")]
    dir: Option<PathBuf>,
}

pub fn run(options: &Options) -> anyhow::Result<()> {
    let layout = super::layout(options.dir.as_deref())?;
    let config = load(&layout)?;
    let lock = File::open(layout.certificates())?;
    ensure!(lock.try_lock().is_ok(), "this command is already running on this machine");
    super::block_on(Box::pin(async {
        let mut interrupts = Interrupts::catch()?;
        let next = interrupts.or(next_authority(options, &layout, &config)).await.context("interrupted")??;
        let replacement = Replacement { options, layout: &layout, config: &config, next };
        let replaced = interrupts.or(replacement.run()).await.unwrap_or_else(|| Err(anyhow!("interrupted")));
        replaced.context("the CA is not replaced yet, and the shop keeps running. Repeat this command to continue")
    }))?;
    let done = format!(
        "This machine trusts only the new CA. Once all do, the old one is worthless.\nIssue new certificates to people \
         and programs on other machines, and give them and Prometheus {}.",
        authority_files(&layout).certificate.display()
    );
    // The work is done, so a closed pipe is no error.
    let _ = writeln!(std::io::stdout(), "{done}");
    Ok(())
}

fn authority_files(layout: &Layout) -> CertificateFiles {
    CertificateFiles::in_directory(&layout.certificates(), "authority")
}

fn load(layout: &Layout) -> anyhow::Result<NodeConfig> {
    let config = NodeConfig::load(Some(&layout.config()), service::environment(layout)?.into_iter(), Flags::default())?;
    let real = |path: &Path| path.canonicalize().ok();
    let tls = &config.peer.tls;
    let certificate = Path::new(&tls.certificate);
    let has_usual_files = tls.is_on()
        && real(Path::new(&tls.authority)) == real(&authority_files(layout).certificate)
        && certificate.parent().and_then(real) == real(&layout.certificates())
        && certificate.with_extension("key") == Path::new(&tls.key);
    ensure!(
        has_usual_files && !config.peer.listen.ip().is_unspecified(),
        UsageError(
            "this node was not set up by `livedropd init` or `join`: see \"Replace the CA\" in maintain.md".into()
        )
    );
    Ok(config)
}

/// The new CA: that of the inviting machine, of an interrupted run, or a new one.
async fn next_authority(options: &Options, layout: &Layout, config: &NodeConfig) -> anyhow::Result<Authority> {
    let path = next_authority_path(layout);
    let begun = text_file::read_if_exists(&path)?.map(|text| serde_json::from_str::<Authority>(&text));
    // The parser's error could quote the key.
    let begun = begun.transpose().map_err(|_| anyhow!("{} is damaged; delete it", path.display()))?;
    let own = CertificateInfo::from_pem(&read_certificate(Path::new(&config.peer.tls.certificate))?)?.holder?;
    let next = match (&options.invitation, begun) {
        (None, Some(begun)) => begun,
        (None, None) => {
            let validity = Validity::from_days(now_seconds(), CERTIFICATE_DAYS);
            let (_, pair) = CertificateAuthority::create(own.cluster(), validity)?;
            Authority { certificate: pair.certificate, key: pair.key }
        }
        (Some(invitation), None) => fetch(invitation).await?,
        // The inviting command stops listening once every machine has the CA.
        (Some(invitation), Some(begun)) => fetch(invitation).await.unwrap_or(begun),
    };
    let holder = CertificateInfo::from_pem(&next.certificate)?.holder?;
    ensure!(holder.cluster() == own.cluster(), "the invitation is for another cluster, {}", holder.cluster());
    private_file::write(&path, &serde_json::to_string(&next)?)
        .with_context(|| format!("writing {}", path.display()))?;
    Ok(next)
}

async fn fetch(invitation: &str) -> anyhow::Result<Authority> {
    let mistyped = || UsageError("the invitation is incomplete or mistyped: copy the whole line".into());
    let invitation = Invitation::decode(invitation).ok_or_else(mistyped)?;
    let fetching = async {
        let stream = timeout(address::CONNECT_TIMEOUT, TcpStream::connect(invitation.address)).await??;
        Channel::open(stream, &invitation).await?.receive().await
    };
    let message = fetching.await.with_context(|| {
        format!(
            "{} does not offer this invitation. Check that the command still runs on the first machine, and that its \
             firewall allows that port",
            invitation.address
        )
    })?;
    let Message::Authority(authority) = message else { return Err(unexpected()) };
    Ok(authority)
}

struct Replacement<'a> {
    options: &'a Options,
    layout: &'a Layout,
    config: &'a NodeConfig,
    next: Authority,
}

impl Replacement<'_> {
    async fn run(&self) -> anyhow::Result<()> {
        let files = authority_files(self.layout);
        let mut both = read_certificate(&files.certificate)?;
        if !both.contains(&self.next.certificate) {
            both = format!("{}\n{}", both.trim_end(), self.next.certificate);
        }
        self.trust(&both).await?;
        note("This machine trusts both CAs.");
        if !self.layout.is_package() && !self.config.https.is_on() {
            note("If Caddy runs here, reload it now, and again at the end.");
        }
        let is_first = self.options.invitation.is_none();
        if is_first && self.lagging(&both).await?.iter().any(|id| *id != self.config.node.id) {
            let listener = self.invite()?;
            tokio::select! {
                waited = self.wait_for_all(&both, "trust the new CA") => waited?,
                error = self.hand_out(listener) => return Err(error),
            }
        } else {
            self.wait_for_all(&both, "trust the new CA").await?;
        }

        self.reissue()?;
        self.wait_for_all(&self.next.certificate, "use a new certificate").await?;
        sleep(RELOAD_WAIT).await;

        private_file::write(&files.key, &self.next.key).with_context(|| format!("writing {}", files.key.display()))?;
        self.trust(&self.next.certificate).await?;
        sleep(RELOAD_WAIT).await;
        Ok(fs::remove_file(next_authority_path(self.layout))?)
    }

    /// Caddy comes first, since the other machines see only what the node trusts.
    async fn trust(&self, authorities: &str) -> anyhow::Result<()> {
        let of_caddy = caddy::authority_path(self.layout);
        if self.layout.is_package() && of_caddy.exists() {
            text_file::replace(&of_caddy, authorities)?;
            if systemctl("is-active --quiet caddy").await.is_ok() {
                systemctl("reload caddy").await?;
            }
        }
        text_file::replace(&authority_files(self.layout).certificate, authorities)
    }

    fn invite(&self) -> anyhow::Result<Listener> {
        let peer = self.config.peer.listen;
        let address = SocketAddr::new(peer.ip(), self.options.port.unwrap_or(peer.port().wrapping_add(1)));
        let port = listen(address).map_err(|error| {
            anyhow!("{address} cannot be used ({}): end another invitation, or see --port", error.root_cause())
        })?;
        let listener = Listener::new(port)?;
        note(
            "Run this on every other machine, and keep this command running. It gives the new CA to whoever runs it.\n",
        );
        let sudo = if self.layout.is_package() { "sudo " } else { "" };
        writeln!(std::io::stdout(), "{sudo}livedropd replace-ca {}", listener.invitation(u64::MAX)?.encode())?;
        note("\nIf a machine is lost or stolen, remove its node with `livedropctl member remove`.");
        Ok(listener)
    }

    /// Returns only if the port fails.
    async fn hand_out(&self, mut listener: Listener) -> anyhow::Error {
        loop {
            let (mut channel, _) = match listener.accept().await {
                Ok(accepted) => accepted,
                Err(error) => return error.into(),
            };
            if let Err(error) = channel.send(&Message::Authority(self.next.clone())).await {
                note(&format!("A machine has not received the new CA: {error:#}"));
            }
        }
    }

    async fn wait_for_all(&self, trusted: &str, goal: &str) -> anyhow::Result<()> {
        let mut reported = Vec::new();
        loop {
            let lagging = self.lagging(trusted).await?;
            if lagging.is_empty() {
                return Ok(());
            }
            if lagging != reported {
                let ids: Vec<String> = lagging.iter().map(u64::to_string).collect();
                note(&format!("Waiting for node {} to {goal}.", ids.join(", ")));
                reported = lagging;
            }
            sleep(PROBE_INTERVAL).await;
        }
    }

    /// The members that refuse a certificate of the new CA, or whose own is not from one of `trusted`.
    async fn lagging(&self, trusted: &str) -> anyhow::Result<Vec<u64>> {
        let members = self.members().await?;
        let probes = members.iter().map(|member| self.list_members_at(&member.peer, trusted));
        let results = members.iter().zip(join_all(probes).await);
        Ok(results.filter(|(_, result)| result.is_err()).map(|(member, _)| member.id).collect())
    }

    /// Listed anew each time, so that the removal of a lost member ends the wait for it.
    async fn members(&self) -> anyhow::Result<Vec<pb::Member>> {
        let trusted = read_certificate(&authority_files(self.layout).certificate)?;
        let own = self.config.peer.listen.to_string();
        let deadline = Instant::now() + OWN_NODE_TIMEOUT;
        loop {
            match self.list_members_at(&own, &trusted).await {
                Ok(members) => return Ok(members.into_iter().filter(has_joined).collect()),
                Err(error) if Instant::now() > deadline => {
                    bail!("this machine's node is down or knows no leader ({error})")
                }
                Err(_) => sleep(PROBE_INTERVAL).await,
            }
        }
    }

    /// On a new connection, with a certificate of the new CA.
    async fn list_members_at(&self, peer: &str, trusted: &str) -> anyhow::Result<Vec<pb::Member>> {
        let cluster = Cluster::trusting(&[peer.to_owned()], &self.next, trusted)?;
        Ok(timeout(PROBE_TIMEOUT, cluster.members_now()).await??)
    }

    /// Replaces each pair in the directory of certificates by one with the same names and lifetime.
    fn reissue(&self) -> anyhow::Result<()> {
        let issuer = self.next.issuer()?;
        for entry in fs::read_dir(self.layout.certificates())? {
            let path = entry?.path();
            let key = path.with_extension("key");
            if path.extension().is_none_or(|extension| extension != "pem") || !key.exists() {
                continue;
            }
            let text = read_certificate(&path).with_context(|| format!("reading {}", path.display()))?;
            let old = CertificateInfo::from_pem(&text).with_context(|| path.display().to_string())?;
            if is_signed_by(&text, &self.next.certificate) {
                continue;
            }
            let days = u32::try_from(old.not_after.saturating_sub(old.not_before) / DAY_SECONDS)?;
            let validity = Validity::from_days(now_seconds(), days.max(1));
            let is_expired = old.not_after < now_seconds();
            let pair = match &old.holder {
                Ok(Holder::Node { node, .. }) => issuer.issue_node(None, *node, &old.hosts, validity)?,
                // Somebody whose certificate has expired must not get access again.
                Ok(Holder::Client { role, name, .. }) if !is_expired || name == OPERATOR => {
                    issuer.issue_client(None, *role, name, validity)?
                }
                _ => continue,
            };
            // The certificate is last, since it tells a repeated command that the pair is done.
            text_file::replace(&key, &pair.key)?;
            text_file::replace(&path, &pair.certificate)?;
            note(&format!("Reissued {}.", path.display()));
        }
        Ok(())
    }
}
