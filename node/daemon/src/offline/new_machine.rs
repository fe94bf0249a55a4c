//! Sets up a machine for `livedropd restore`, from the configuration that was saved with the backup.

use std::fs::File;
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::{Path, PathBuf};

use anyhow::{Context, bail, ensure};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use livedrop_api::site::OpenSite;
use livedrop_consensus::clock;
use livedrop_proto::backup_file;
use toml_edit::{Array, InlineTable};

use super::saved_config::{NamedFile, SavedConfig};
use super::{RestoreArgs, used_machine};
use crate::app::secrets;
use crate::grow::config_file::ConfigFile;
use crate::grow::{self, text_file};
use crate::init::layout::Layout;
use crate::init::new_files::{NewFiles, Readers};
use crate::init::terminal::Terminal;
use crate::init::{self, UsageError, files};

/// Leaves room for the suffix within the 64 bytes of a cluster id.
const BASE_ID_BYTES_MAX: usize = 50;

#[derive(Debug, Clone, clap::Args)]
pub struct NewMachineArgs {
    /// A directory with the files of the secrets, under their former names
    /// [default: take those of a former shop on this machine, or ask for them]
    #[arg(long, value_name = "DIR")]
    secrets: Option<PathBuf>,
    /// The directory for all files and the data, as for `init` [default: the paths of the Debian package]
    #[arg(long, value_name = "DIR", conflicts_with_all = ["config", "data_dir"])]
    pub dir: Option<PathBuf>,
    /// Do not ask before a former shop on this machine is moved aside
    #[arg(long)]
    yes: bool,
}

/// Writes the files of a shop with one node, unless the machine has a configuration for the new cluster. Returns the path
/// of that. A former shop is moved aside, unless flags or variables change its configuration (`has_overrides`).
pub fn set_up(
    restore: &RestoreArgs,
    args: &NewMachineArgs,
    has_overrides: bool,
    open_site: OpenSite,
) -> anyhow::Result<PathBuf> {
    let layout = grow::layout(args.dir.as_deref())?;
    let mut former = None;
    if layout.config().exists() {
        match grow::leave::load(&layout) {
            Ok(config) if !has_overrides => former = Some(config),
            // The caller loads it with its flags, and reports what is wrong.
            _ => return Ok(layout.config()),
        }
    } else {
        layout.require_unused().context("restore sets up this machine as init does")?;
    }

    // Before the questions, so that nobody answers them for a damaged backup.
    let backup = restore.from.display();
    let file = File::open(&restore.from).with_context(|| format!("opening {backup}"))?;
    let manifest = backup_file::read(file, restore.of.as_deref(), |_| Ok(())).with_context(|| backup.to_string())?;
    if former.as_ref().is_some_and(|config| !used_machine::has_former_shop(config, &manifest)) {
        return Ok(layout.config());
    }

    let cluster_id = new_cluster_id(&manifest.cluster_id, clock::since_epoch().as_secs());
    let Some(saved) = SavedConfig::beside(&restore.from)? else {
        let leave = if former.is_some() { "`livedropd leave --abandon` and " } else { "" };
        bail!(UsageError(format!(
            "{backup} has no configuration beside it. Write one with {leave}`livedropd init DOMAIN --https \
             --cluster-id {cluster_id}`, do not start the shop, and repeat this command"
        )));
    };

    // All questions come first, since Ctrl-C would leave the files behind.
    let config_file = layout.config();
    let former_secrets = if former.is_some() { config_file.parent() } else { None };
    let contents =
        contents(&saved.files, args.secrets.as_deref().or(former_secrets)).context("no files were created")?;
    if let Some(config) = &former {
        used_machine::clear(&layout, config, &restore.from, &manifest, args.yes)?;
    }

    let mut created = NewFiles::new(layout.service_group);
    write_all(&mut created, &layout, &saved, &cluster_id, contents).context("no files were created")?;
    let config = init::check(&layout, open_site).context("no files were created")?;
    created.keep();
    eprintln!("livedropd: wrote {} with the settings of the backup, and new certificates", layout.config().display());
    for option in &saved.without_login {
        eprintln!("livedropd: warning: add the user name and password to the URL in {option} again");
    }
    for warning in secrets::warnings(&config) {
        eprintln!("livedropd: warning: {warning}");
    }
    if !config.https.is_on() {
        let proxy = if saved.has_caddy { "Install and restart Caddy" } else { "Point your proxy there" };
        eprintln!("livedropd: the node will listen at http://{}. {proxy}.", config.http.listen);
    }
    Ok(layout.config())
}

/// It has the time, so that two restores of one backup are two clusters.
fn new_cluster_id(old: &str, now_seconds: u64) -> String {
    let is_time = |suffix: &str| suffix.len() >= 10 && suffix.bytes().all(|byte| byte.is_ascii_digit());
    let base = old.rsplit_once('-').filter(|(_, suffix)| is_time(suffix)).map_or(old, |(base, _)| base);
    let base: String = base.chars().take(BASE_ID_BYTES_MAX).collect();
    format!("{base}-{now_seconds}")
}

fn write_all(
    created: &mut NewFiles,
    layout: &Layout,
    saved: &SavedConfig,
    cluster_id: &str,
    contents: Vec<Option<Vec<u8>>>,
) -> anyhow::Result<()> {
    let mut config = ConfigFile::parse(&saved.config)?;
    for (NamedFile { option, name, .. }, content) in saved.files.iter().zip(contents) {
        let Some(content) = content else {
            config.remove(option);
            continue;
        };
        let path = layout.config().with_file_name(file_name(name)?);
        created.create(&path, &content, Readers::Service)?;
        config.set_path(option, &path);
    }
    for (name, text) in &saved.pages {
        created.create(&layout.pages().join(file_name(name)?), text, Readers::Service)?;
    }
    if saved.pages.is_empty() {
        config.remove("shop.pages");
    } else {
        config.set_path("shop.pages", &layout.pages());
    }

    let http = SocketAddr::from((Ipv4Addr::LOCALHOST, saved.http_port));
    let peer = SocketAddr::from((Ipv4Addr::LOCALHOST, saved.peer_port));
    set_node(&mut config, layout, cluster_id, http, peer);
    files::write_certificates(created, layout, cluster_id, peer.ip())?;
    let client = files::client_settings(layout, &format!("http://{http}"));
    created.create(&layout.client_settings(), &client, Readers::Service)?;
    if saved.has_caddy {
        let url = config.get("http.public_url").and_then(|url| url.as_str()).unwrap_or_default();
        files::write_caddyfile(created, layout, url.trim_start_matches("https://"), http)?;
        config.trust_proxy(http.ip());
    }
    // Last, so that no node starts with a part of the files after a power failure.
    created.create(&layout.config(), &config.to_string(), Readers::Service)
}

/// As after `init`, the node listens on loopback until `member invite` moves it.
fn set_node(config: &mut ConfigFile, layout: &Layout, cluster_id: &str, http: SocketAddr, peer: SocketAddr) {
    let mut member = InlineTable::new();
    member.insert("id", 1_i64.into());
    member.insert("peer", peer.to_string().into());
    member.insert("http", format!("http://{http}").into());
    config.set("cluster.id", cluster_id);
    config.set("cluster.members", Array::from_iter([member]));
    config.set_path("node.data_dir", &layout.data());
    for (option, name) in [("authority", "authority.pem"), ("certificate", "node-{id}.pem"), ("key", "node-{id}.key")] {
        config.set_path(&format!("peer.tls.{option}"), &layout.certificates().join(name));
    }
    for option in ["https.listen", "https.redirect_listen"] {
        let listen = config.get(option).and_then(|listen| listen.as_str()?.parse::<SocketAddr>().ok());
        // This machine has another public address.
        if let Some(listen) = listen.filter(|listen| !listen.ip().is_unspecified() && !listen.ip().is_loopback()) {
            config.set(option, SocketAddr::from((Ipv6Addr::UNSPECIFIED, listen.port())).to_string());
        }
    }
}

/// The content of each file, or `None` for a secret that the operator does without.
fn contents(files: &[NamedFile], secrets: Option<&Path>) -> anyhow::Result<Vec<Option<Vec<u8>>>> {
    let terminal = Terminal::open();
    let mut contents = Vec::new();
    let mut missing = String::new();
    for NamedFile { option, name, base64 } in files {
        if let Some(base64) = base64 {
            contents.push(Some(BASE64_STANDARD.decode(base64)?));
            continue;
        }
        let name = file_name(name)?;
        let given = secrets.map(|directory| text_file::read_if_exists(&directory.join(name))).transpose()?.flatten();
        match (given, &terminal) {
            (Some(secret), _) => contents.push(Some(secret.into_bytes())),
            (None, Some(terminal)) => contents.push(ask(terminal, option)?.map(String::into_bytes)),
            (None, None) => missing += &format!("\n  {name} (for {option})"),
        }
    }
    ensure!(
        missing.is_empty(),
        UsageError(format!(
            "a backup has no secrets. Run this on a terminal, or put these files into a directory and name it with \
             --secrets:{missing}"
        ))
    );
    Ok(contents)
}

fn ask(terminal: &Terminal, option: &str) -> anyhow::Result<Option<String>> {
    let lines: &[&str] = match option {
        "payments.stripe_key_file" => &["Stripe secret key"],
        "payments.stripe_webhook_secrets_file" => &["Signing secret of Stripe's webhook endpoint"],
        "payments.stripe_connect_webhook_secrets_file" => &["Signing secret of Stripe's Connect webhook endpoint"],
        "mail.password_file" => &["SMTP password"],
        "mail.news_password_file" => &["SMTP password for news"],
        "mail.bounce_secret_file" => &["Password with which the relay reports bounces"],
        "pictures.s3_keys_file" => &["Id of the access key for pictures", "Secret of that key"],
        "cdn.token_file" => &["API token of the CDN"],
        _ => std::slice::from_ref(&option),
    };
    // The shop sells without webhooks.
    let is_optional = option.ends_with("webhook_secrets_file") || option == "mail.bounce_secret_file";
    let hint = if is_optional { " (Enter to skip)" } else { "" };
    let mut secret = String::new();
    for question in lines {
        let reply = loop {
            match terminal.ask_secret(&format!("{question}{hint}"))? {
                reply if !reply.is_empty() => break reply,
                _ if is_optional => return Ok(None),
                _ => eprintln!("  a value is required"),
            }
        };
        secret += &format!("{reply}\n");
    }
    Ok(Some(secret))
}

fn file_name(name: &str) -> anyhow::Result<&str> {
    ensure!(Path::new(name).file_name().is_some_and(|last| last == name), "{name:?} is not the name of a file");
    Ok(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_id_of_a_restored_cluster_does_not_grow_with_each_restore() {
        let first = new_cluster_id("shop-2", 1_800_000_000);
        assert_eq!(first, "shop-2-1800000000");
        assert_eq!(new_cluster_id(&first, 1_900_000_000), "shop-2-1900000000");
        assert!(new_cluster_id(&"a".repeat(64), 1_800_000_000).len() <= 64);
    }
}
