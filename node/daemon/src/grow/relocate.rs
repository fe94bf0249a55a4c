//! Prepares a shop's only node for others: moves it to the machine's private address, with TLS on its HTTP port.

use std::net::{IpAddr, SocketAddr};
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, anyhow, bail};
use livedrop_config::{Flags, NodeConfig};
use livedrop_consensus::listen::listen;
use toml_edit::{Array, InlineTable};

use super::authority::Authority;
use super::cluster::{Cluster, POLL_INTERVAL};
use super::config_file::ConfigFile;
use super::service::{self, systemctl};
use super::{Interrupts, address, caddy, note, text_file};
use crate::init::layout::Layout;
use crate::init::new_files::{NewFiles, Readers};

const RESTART_TIMEOUT: Duration = Duration::from_secs(60);

struct Edit {
    path: PathBuf,
    old: String,
    new: String,
}

impl Edit {
    fn new(path: &Path, change: impl FnOnce(&str) -> anyhow::Result<String>) -> anyhow::Result<Self> {
        let old = text_file::read(path)?;
        Ok(Edit { path: path.to_owned(), new: change(&old)?, old })
    }
}

pub(super) struct Relocation<'a> {
    pub layout: &'a Layout,
    pub config: &'a NodeConfig,
    pub authority: &'a Authority,
    pub address: IpAddr,
}

impl Relocation<'_> {
    /// Returns once the cluster has recorded the new addresses. If the service does not come back, the files are restored.
    pub async fn run(&self, interrupts: &mut Interrupts) -> anyhow::Result<()> {
        let (edits, mut created) = (self.plan().await?, NewFiles::new(None));
        let caddy_authority = caddy::authority_path(self.layout);
        if self.uses_caddy() && !caddy_authority.exists() {
            created.create(&caddy_authority, &self.authority.certificate, Readers::Everybody)?;
        }
        note(&format!(
            "The node moves from {} to {}, where other machines can reach it. Point your own scripts and Prometheus there.",
            address::url(self.config.http.listen, self.config.http.tls.is_on()),
            address::url(self.http(), true)
        ));
        let moving = async {
            edits.iter().try_for_each(|edit| text_file::replace(&edit.path, &edit.new))?;
            if self.layout.is_package() {
                note("Restarting it, which takes a few seconds.");
                self.restart().await?;
                tokio::time::timeout(RESTART_TIMEOUT, self.recorded())
                    .await
                    .context("the node has not come back")??;
            }
            anyhow::Ok(())
        };
        if let Err(error) = moving.await {
            let outcome = match self.restore(&edits).await {
                Ok(()) => "its former configuration is back. See `journalctl -u livedropd -u caddy`".to_owned(),
                Err(error) => format!("it could not be restored either ({error:#}). See `journalctl -u livedropd`"),
            };
            return Err(error.context(format!("the node has not moved, and {outcome}")));
        }
        created.keep();
        if self.layout.is_package() {
            return Ok(());
        }
        let caddy = if self.uses_caddy() { ", reload Caddy" } else { "" };
        let steps = format!("Restart the node now{caddy}, and read {} again.", self.layout.client_settings().display());
        note(&steps);
        let interrupted = || Err(anyhow!("interrupted. The files have the new address. {steps} Then invite again"));
        interrupts.or(self.recorded()).await.unwrap_or_else(interrupted)
    }

    fn http(&self) -> SocketAddr {
        SocketAddr::new(self.address, self.config.http.listen.port())
    }

    fn peer(&self) -> SocketAddr {
        SocketAddr::new(self.address, self.config.peer.listen.port())
    }

    fn uses_caddy(&self) -> bool {
        !self.config.https.is_on()
    }

    /// Changes nothing, and fails if the move would take the shop offline.
    async fn plan(&self) -> anyhow::Result<Vec<Edit>> {
        let (config, url) = (self.config, address::url(self.http(), true));
        for (old, new) in [(config.http.listen, self.http()), (config.peer.listen, self.peer())] {
            if old != new {
                listen(new)?;
            }
        }
        let pair = self.authority.issue_node(config.node.id, &[self.address])?;
        let mut edits = vec![
            Edit::new(Path::new(&config.peer.tls.certificate), |_| Ok(pair.certificate))?,
            Edit::new(Path::new(&config.peer.tls.key), |_| Ok(pair.key))?,
            Edit::new(&self.layout.config(), |text| self.moved_config(text))?,
            Edit::new(&self.layout.client_settings(), |text| {
                Ok(text_file::with_variable(text, "LIVEDROPCTL_ENDPOINTS", &url))
            })?,
        ];
        if self.uses_caddy() {
            let is_running = !self.layout.is_package() || systemctl("is-active --quiet caddy").await.is_ok();
            let edit =
                Edit::new(&self.layout.caddyfile(), |text| self.moved_caddyfile(text).context("it was rewritten"));
            let Some(edit) = edit.ok().filter(|_| is_running) else {
                bail!(
                    "the node must move to {url}, but its proxy is not a running Caddy with the file from `init`, so the \
                     shop would be offline. Start Caddy, or turn on [https]; for another proxy, see \"Add a node\" in \
                     maintain.md"
                );
            };
            edits.push(edit);
        }
        Ok(edits)
    }

    fn moved_config(&self, text: &str) -> anyhow::Result<String> {
        let mut file = ConfigFile::parse(text)?;
        let mut member = InlineTable::new();
        member.insert("id", i64::try_from(self.config.node.id)?.into());
        member.insert("peer", self.peer().to_string().into());
        member.insert("http", address::url(self.http(), true).into());
        file.set("cluster.members", Array::from_iter([member]));
        for option in ["cluster.join", "cluster.join_token", "http.listen", "peer.listen"] {
            file.remove(option);
        }
        let tls = &self.config.peer.tls;
        file.use_node_certificate_for_http(Path::new(&tls.certificate), Path::new(&tls.key));
        if self.uses_caddy() {
            file.trust_proxy(self.address);
        }
        let text = file.to_string();
        let environment = service::environment(self.layout)?.into_iter();
        let moved = NodeConfig::parse(Some(("livedrop.toml", &text)), environment, Flags::default())?;
        if (moved.http.listen, moved.peer.listen) != (self.http(), self.peer()) {
            bail!("/etc/default/livedropd sets the node's addresses; move them into livedrop.toml");
        }
        Ok(text)
    }

    fn moved_caddyfile(&self, text: &str) -> Option<String> {
        let only_new = |upstreams: &mut Vec<String>| *upstreams = vec![self.http().to_string()];
        let text = caddy::with_upstreams(text, self.config.http.listen, only_new)?;
        caddy::with_tls(&text, self.http(), &caddy::authority_path(self.layout))
    }

    /// Caddy first, so that requests wait for the node at its new address.
    async fn restart(&self) -> anyhow::Result<()> {
        if self.uses_caddy() {
            systemctl("reload caddy").await?;
        }
        systemctl("restart livedropd").await
    }

    async fn restore(&self, edits: &[Edit]) -> anyhow::Result<()> {
        edits.iter().try_for_each(|edit| text_file::replace(&edit.path, &edit.old))?;
        if self.layout.is_package() { self.restart().await } else { Ok(()) }
    }

    async fn recorded(&self) -> anyhow::Result<()> {
        let (peer, http) = (self.peer().to_string(), address::url(self.http(), true));
        let cluster = Cluster::new(std::slice::from_ref(&peer), self.authority)?;
        loop {
            let members = cluster.members_now().await.unwrap_or_default();
            if members.iter().any(|member| member.peer == peer && member.http == http) {
                return Ok(());
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }
}
