//! The configuration that `livedropctl backup` stores beside a backup: what describes the shop, without its secrets and
//! without what belongs to one machine or cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::{Context, anyhow, ensure};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use livedrop_config::{Flags, NodeConfig};
use serde::{Deserialize, Serialize};

use crate::app::settings;
use crate::grow::config_file::{self, ConfigFile};
use crate::grow::text_file;
use crate::init::layout::{Layout, PACKAGE_CONFIG_DIR};
use crate::package::PackagedNode;

/// A restore sets these anew.
const OF_THE_MACHINE: [&str; 11] = [
    "cluster.members",
    "cluster.join",
    "cluster.join_token",
    "node.id",
    "node.data_dir",
    "node.peer_address",
    "node.http_address",
    "http.listen",
    "http.tls",
    "peer.listen",
    "peer.tls",
];

/// The options of `livedropd export-config`.
#[derive(Debug, clap::Args)]
pub struct ExportArgs {
    #[arg(long)]
    config: PathBuf,
    /// The cluster of the backup.
    #[arg(long)]
    of: String,
}

/// Stored as JSON. Later versions must read it, so a new field needs a default.
#[derive(Serialize, Deserialize)]
pub(super) struct SavedConfig {
    /// The text of `livedrop.toml`, with its comments and the options of `/etc/default/livedropd`.
    pub config: String,
    pub http_port: u16,
    pub peer_port: u16,
    pub files: Vec<NamedFile>,
    /// The texts of the legal pages, by file name.
    pub pages: BTreeMap<String, String>,
    /// The options from whose URLs a user name and password were removed.
    pub without_login: Vec<String>,
    pub has_caddy: bool,
}

/// A file that an option names.
#[derive(Serialize, Deserialize)]
pub(super) struct NamedFile {
    pub option: String,
    pub name: String,
    /// `None` for a secret.
    pub base64: Option<String>,
}

pub fn export(args: &ExportArgs, to: &mut impl Write) -> anyhow::Result<()> {
    let is_package = args.config.parent() == Some(Path::new(PACKAGE_CONFIG_DIR));
    let packaged = if is_package { PackagedNode::find()? } else { None };
    let environment = packaged.map(|node| node.environment).unwrap_or_default();
    let config = match NodeConfig::load(Some(&args.config), environment.clone().into_iter(), Flags::default()) {
        // All nodes of a shared file describe the same shop.
        Err(errors) if errors.node_id_is_missing() => {
            NodeConfig::load_all(&args.config, environment.clone().into_iter(), &Flags::default())?.remove(0)
        }
        loaded => loaded?,
    };
    let cluster = &config.cluster.id;
    ensure!(cluster.is_empty() || *cluster == args.of, "it is that of the cluster {cluster}, not of {}", args.of);
    let has_caddy = !config.https.is_on() && Layout::caddyfile_beside(&args.config).exists();
    let saved = SavedConfig::read(&text_file::read(&args.config)?, &config, &environment, has_caddy)?;
    Ok(serde_json::to_writer_pretty(to, &saved)?)
}

impl SavedConfig {
    /// The configuration beside a backup. An old backup may have none.
    pub fn beside(backup: &Path) -> anyhow::Result<Option<Self>> {
        let path = backup.with_added_extension("config");
        let Some(text) = text_file::read_if_exists(&path)? else { return Ok(None) };
        let damaged = |error| anyhow!("{} is damaged ({error}); move it away to restore without it", path.display());
        serde_json::from_str(&text).map(Some).map_err(damaged)
    }

    fn read(
        text: &str,
        config: &NodeConfig,
        environment: &BTreeMap<String, String>,
        has_caddy: bool,
    ) -> anyhow::Result<Self> {
        let mut file = ConfigFile::parse(text)?;
        let effective = ConfigFile::parse(&config.to_toml())?;
        for variable in environment.keys() {
            let option = variable.trim_start_matches("LIVEDROP_").to_lowercase().replace("__", ".");
            if let Some(value) = effective.get(&option) {
                file.set(&option, value.clone());
            }
        }
        for option in OF_THE_MACHINE {
            file.remove(option);
        }
        let mut without_login = Vec::new();
        for (option, value) in file.texts() {
            let public = value.split(' ').map(remove_login).collect::<Vec<_>>().join(" ");
            if public != value {
                file.set(&option, public);
                without_login.push(option);
            }
        }
        let pages = Some(Path::new(&config.shop.pages)).filter(|pages| !pages.as_os_str().is_empty());
        let pages = pages.map(settings::read_pages).transpose().context("reading shop.pages")?;
        Ok(SavedConfig {
            config: file.to_string(),
            http_port: config.http.listen.port(),
            peer_port: config.peer.listen.port(),
            files: read_files(config)?,
            pages: pages.into_iter().flatten().collect(),
            without_login,
            has_caddy,
        })
    }
}

fn read_files(config: &NodeConfig) -> anyhow::Result<Vec<NamedFile>> {
    let mut taken = BTreeSet::new();
    let mut files = Vec::new();
    for (option, path) in config_file::shared_files(config)? {
        // The configuration names each of its secrets by such an option.
        let is_secret = option.ends_with("_file");
        let content = (!is_secret).then(|| std::fs::read(&path)).transpose();
        let content = content.with_context(|| format!("reading {path}, which {option} names"))?;
        // All get into one directory.
        let name = path.rsplit('/').next().filter(|name| taken.insert((*name).to_owned()));
        let name = name.unwrap_or(&option).to_owned();
        files.push(NamedFile { option, name, base64: content.map(|content| BASE64_STANDARD.encode(content)) });
    }
    Ok(files)
}

/// A URL without its user name and password. Other words stay as they are.
fn remove_login(word: &str) -> String {
    let Some((scheme, rest)) = word.split_once("://") else { return word.to_owned() };
    let host = rest.split(['/', '?', '#']).next().unwrap_or(rest);
    host.rfind('@').map_or_else(|| word.to_owned(), |at| format!("{scheme}://{}", &rest[at + 1..]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_settings_are_saved_and_no_secret_is() {
        let folder = tempfile::tempdir().unwrap();
        let key = folder.path().join("stripe-key");
        let logo = folder.path().join("logo.png");
        std::fs::write(&key, "sk_test_hidden").unwrap();
        std::fs::write(&logo, "logo").unwrap();
        let text = format!(
            "[cluster]\njoin = [\"10.0.0.1:9090\"]\n\n[node]\ndata_dir = \"/data\"\n\n\
             [shop]\n# Ours.\nname = \"Kiln\"\nlogo = {logo:?}\ncontact = \"https://social.example/@kiln\"\n\n\
             [payments]\nstripe_key_file = {key:?}\n\n[telemetry]\notlp = \"https://kiln:hidden@traces.example\"\n"
        );
        let environment = BTreeMap::from([("LIVEDROP_HTTP__DRAIN_MS".to_owned(), "1234".to_owned())]);
        let config = NodeConfig::parse(Some(("", &text)), environment.clone().into_iter(), Flags::default()).unwrap();
        let saved = SavedConfig::read(&text, &config, &environment, false).unwrap();

        for kept in ["# Ours.\nname = \"Kiln\"", "drain_ms = 1234", "social.example/@kiln", "https://traces.example"] {
            assert!(saved.config.contains(kept), "{kept}: {}", saved.config);
        }
        assert!(!saved.config.contains("hidden") && !saved.config.contains("10.0.0.1"), "{}", saved.config);
        assert_eq!(saved.without_login, ["telemetry.otlp"]);
        let has_content = |name: &str| saved.files.iter().find(|file| file.name == name).unwrap().base64.is_some();
        assert!(has_content("logo.png") && !has_content("stripe-key"));
    }
}
