//! What a new machine receives, and the files that it makes of it.

use std::collections::BTreeSet;
use std::net::{IpAddr, Ipv6Addr, SocketAddr};
use std::path::Path;

use anyhow::{Context, ensure};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use livedrop_api::OPERATOR_TOKEN_FILE;
use livedrop_certificates::{CertificateAndKey, CertificateFiles};
use livedrop_config::NodeConfig;
use serde::{Deserialize, Serialize};
use toml_edit::Array;

use super::authority::Authority;
use super::autoscaler::Autoscaler;
use super::backups::Backups;
use super::channel::Offer;
use super::config_file::{self, ConfigFile};
use super::{address, caddy, text_file};
use crate::app::members_file::MEMBERS_FILE;
use crate::app::settings;
use crate::init::files::{OPERATOR, caddy_drop_in, client_settings};
use crate::init::layout::Layout;
use crate::init::new_files::{NewFiles, Readers};
use crate::service_user::ServiceUser;

pub(super) const MEMBERS_VARIABLE: &str = "LIVEDROPCTL_MEMBERS_FILE";

#[derive(Serialize, Deserialize)]
pub(super) struct Shop {
    pub node: u64,
    pub join_token: String,
    /// The member whose place the node takes.
    pub replaces: Option<u64>,
    /// Whether the node stays without a vote.
    pub is_learner: bool,
    /// The slot of a learner that the autoscaler adds.
    pub slot: Option<u16>,
    pub files: Files,
}

#[derive(Serialize, Deserialize)]
pub(super) struct Files {
    pub authority: Authority,
    pub backups: Backups,
    /// Only for voters, since its commands may have the keys of a cloud account.
    pub autoscaler: Option<Autoscaler>,
    config: String,
    has_http_tls: bool,
    /// The same on all nodes, so that `livedropctl` can use any of them.
    operator_token: String,
    named: Vec<NamedFile>,
    /// Names and texts.
    pages: Option<Vec<(String, String)>>,
    caddyfile: Option<String>,
}

/// A file that an option names.
#[derive(Serialize, Deserialize)]
struct NamedFile {
    option: String,
    name: String,
    base64: String,
}

/// The addresses of the new node.
pub(super) struct Addresses {
    pub http: SocketAddr,
    pub peer: SocketAddr,
    pub public: Option<[SocketAddr; 2]>,
}

impl Addresses {
    pub fn new(offer: &Offer, own: IpAddr, http_port: Option<u16>, peer_port: Option<u16>) -> Self {
        let public = |listen: SocketAddr| match listen.ip() {
            any if any.is_unspecified() => listen,
            private if private.is_loopback() || private == offer.peer.ip() => SocketAddr::new(own, listen.port()),
            // This machine has another public address.
            _ => SocketAddr::new(Ipv6Addr::UNSPECIFIED.into(), listen.port()),
        };
        Addresses {
            http: SocketAddr::new(own, http_port.unwrap_or(offer.http.port())),
            peer: SocketAddr::new(own, peer_port.unwrap_or(offer.peer.port())),
            public: offer.public.map(|listeners| listeners.map(public)),
        }
    }
}

impl Files {
    pub async fn read(layout: &Layout, config: &NodeConfig, is_learner: bool) -> anyhow::Result<Self> {
        let pages = Some(Path::new(&config.shop.pages)).filter(|pages| !pages.as_os_str().is_empty());
        Ok(Files {
            authority: Authority::read(layout)?,
            backups: Backups::read(layout).await?,
            autoscaler: if is_learner { None } else { Autoscaler::read(layout).await? },
            config: text_file::read(&layout.config())?,
            has_http_tls: config.http.tls.is_on(),
            operator_token: read_operator_token(&config.node.data_dir.join(OPERATOR_TOKEN_FILE))?,
            named: read_named(config_file::shared_files(config)?)?,
            pages: pages.map(settings::read_pages).transpose().context("reading shop.pages")?,
            caddyfile: text_file::read_if_exists(&layout.caddyfile())?.filter(|_| !config.https.is_on()),
        })
    }

    pub fn has_caddy(&self) -> bool {
        self.caddyfile.is_some()
    }
}

/// The service can write its data directory, and must not get another file sent in the token's place.
fn read_operator_token(path: &Path) -> anyhow::Result<String> {
    let token = text_file::read(path)?;
    ensure!(token.starts_with("op_") && token.lines().count() == 1, "{} is not an operator token", path.display());
    Ok(token)
}

fn read_named(files: Vec<(String, String)>) -> anyhow::Result<Vec<NamedFile>> {
    let mut taken = BTreeSet::new();
    let mut named = Vec::new();
    for (option, path) in files {
        let content = std::fs::read(&path).with_context(|| format!("reading {path}, which {option} names"))?;
        // All get into one directory.
        let name =
            path.rsplit('/').next().filter(|name| taken.insert((*name).to_owned())).unwrap_or(&option).to_owned();
        named.push(NamedFile { option, name, base64: BASE64_STANDARD.encode(content) });
    }
    Ok(named)
}

impl Shop {
    pub fn write(&self, files: &mut NewFiles, layout: &Layout, offer: &Offer, own: &Addresses) -> anyhow::Result<()> {
        let mut config = ConfigFile::parse(&self.files.config)?;
        self.set_identity(&mut config, layout, offer, own)?;
        self.write_certificates(files, &mut config, layout, own.peer.ip())?;
        self.files.write_named(files, &mut config, layout)?;
        self.files.write_caddyfile(files, &mut config, layout, offer.http, own.http)?;
        self.files.backups.write(layout, files)?;
        let client = client_settings(layout, &address::url(own.http, self.files.has_http_tls));
        files.create(&layout.client_settings(), &with_members_file(&client, &layout.data()), Readers::Service)?;
        let token = layout.data().join(OPERATOR_TOKEN_FILE);
        files.create(&token, &self.files.operator_token, Readers::Owner)?;
        // Last, so that no node starts with a part of the files after a power failure.
        files.create(&layout.config(), &config.to_string(), Readers::Service)?;
        if let Some(service) = ServiceUser::of(&layout.config()).filter(|_| layout.is_package()) {
            for path in [token, layout.data()] {
                service.take(&path).with_context(|| format!("changing the owner of {}", path.display()))?;
            }
        }
        Ok(())
    }

    fn set_identity(
        &self,
        config: &mut ConfigFile,
        layout: &Layout,
        offer: &Offer,
        own: &Addresses,
    ) -> anyhow::Result<()> {
        for option in ["cluster.members", "node.peer_address", "node.http_address"] {
            config.remove(option);
        }
        config.set("cluster.join", offer.members.iter().map(String::as_str).collect::<Array>());
        config.set("cluster.join_token", self.join_token.as_str());
        config.set("node.id", i64::try_from(self.node)?);
        config.set_path("node.data_dir", &layout.data());
        config.set("http.listen", own.http.to_string());
        config.set("peer.listen", own.peer.to_string());
        if let Some(slot) = self.slot {
            config.set("scaling.slot", i64::from(slot));
        } else if config.get("scaling.slot").is_some() {
            config.remove("scaling.slot");
        }
        if let Some([https, redirect]) = own.public {
            config.set("https.listen", https.to_string());
            config.set("https.redirect_listen", redirect.to_string());
        }
        Ok(())
    }

    fn write_certificates(
        &self,
        files: &mut NewFiles,
        config: &mut ConfigFile,
        layout: &Layout,
        address: IpAddr,
    ) -> anyhow::Result<()> {
        let authority = &self.files.authority;
        let paths = |name: &str| CertificateFiles::in_directory(&layout.certificates(), name);
        let own = CertificateAndKey { certificate: authority.certificate.clone(), key: authority.key.clone() };
        for (paths, pair, key_readers) in [
            (paths("authority"), own, Readers::Owner),
            (paths(&format!("node-{}", self.node)), authority.issue_node(self.node, &[address])?, Readers::Service),
            (paths(&format!("operator-{OPERATOR}")), authority.issue_operator()?, Readers::Service),
        ] {
            files.create(&paths.certificate, &pair.certificate, Readers::Service)?;
            files.create(&paths.key, &pair.key, key_readers)?;
        }
        let node = paths("node-{id}");
        config.set_path("peer.tls.authority", &paths("authority").certificate);
        config.set_path("peer.tls.certificate", &node.certificate);
        config.set_path("peer.tls.key", &node.key);
        if self.files.has_http_tls {
            config.use_node_certificate_for_http(&node.certificate, &node.key);
        }
        Ok(())
    }
}

impl Files {
    fn write_named(&self, files: &mut NewFiles, config: &mut ConfigFile, layout: &Layout) -> anyhow::Result<()> {
        for NamedFile { option, name, base64 } in &self.named {
            let path = layout.config().with_file_name(file_name(name)?);
            files.create(&path, &BASE64_STANDARD.decode(base64)?, Readers::Service)?;
            config.set_path(option, &path);
        }
        match self.pages.as_deref() {
            None | Some([]) => config.remove("shop.pages"),
            Some(pages) => {
                for (name, text) in pages {
                    files.create(&layout.pages().join(file_name(name)?), text, Readers::Service)?;
                }
                config.set_path("shop.pages", &layout.pages());
            }
        }
        Ok(())
    }

    /// With this node as the only upstream: the older nodes do not trust this machine as a proxy.
    fn write_caddyfile(
        &self,
        files: &mut NewFiles,
        config: &mut ConfigFile,
        layout: &Layout,
        inviter: SocketAddr,
        own: SocketAddr,
    ) -> anyhow::Result<()> {
        let Some(text) = &self.caddyfile else { return Ok(()) };
        let only_own = |upstreams: &mut Vec<String>| *upstreams = vec![own.to_string()];
        let mut text = caddy::with_upstreams(text, inviter, only_own).unwrap_or_else(|| text.clone());
        if self.has_http_tls {
            let authority = caddy::authority_path(layout);
            if !authority.exists() {
                files.create(&authority, &self.authority.certificate, Readers::Everybody)?;
            }
            text = caddy::with_tls(&text, own, &authority).unwrap_or(text);
        }
        config.trust_proxy(own.ip());
        files.create(&layout.caddyfile(), &text, Readers::Everybody)?;
        layout.caddy_drop_in().map_or(Ok(()), |path| files.create(&path, &caddy_drop_in(layout), Readers::Everybody))
    }
}

fn file_name(name: &str) -> anyhow::Result<&str> {
    ensure!(Path::new(name).file_name().is_some_and(|last| last == name), "{name:?} is not the name of a file");
    Ok(name)
}

/// The text of `livedropctl.env`, with the file from which `livedropctl` knows the other nodes.
pub(super) fn with_members_file(settings: &str, data: &Path) -> String {
    text_file::with_variable(settings, MEMBERS_VARIABLE, &data.join(MEMBERS_FILE).to_string_lossy())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn public_ports_do_not_keep_an_address_of_the_inviting_machine() {
        let listen = |public: &str| {
            let (http, peer) = ("10.0.0.1:8080".parse().unwrap(), "10.0.0.1:9090".parse().unwrap());
            let offer = Offer { http, peer, public: Some([public.parse().unwrap(); 2]), members: Vec::new() };
            let own = Addresses::new(&offer, "10.0.0.2".parse().unwrap(), Some(81), None);
            assert_eq!(format!("{} {}", own.http, own.peer), "10.0.0.2:81 10.0.0.2:9090");
            own.public.unwrap()[0].to_string()
        };
        assert_eq!(
            ["0.0.0.0:443", "10.0.0.1:443", "203.0.113.1:443"].map(listen),
            ["0.0.0.0:443", "10.0.0.2:443", "[::]:443"]
        );
    }

    #[test]
    fn files_of_the_same_name_are_both_sent_and_only_a_token_is_sent_as_one() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("key");
        std::fs::write(&path, "hidden\n").unwrap();
        let files = ["a.key_file", "b.key_file"].map(|option| (option.to_owned(), path.display().to_string()));
        let names: Vec<String> = read_named(files.into()).unwrap().into_iter().map(|file| file.name).collect();
        assert_eq!(names, ["key", "b.key_file"]);
        assert!(read_operator_token(&path).is_err());
        assert!(["", "..", "../key", "/key"].into_iter().all(|name| file_name(name).is_err()));
    }
}
