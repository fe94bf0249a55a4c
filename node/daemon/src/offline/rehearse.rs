//! `livedropd restore --rehearse`: restores a backup into a temporary directory, and serves that copy on loopback.
//!
//! Two things keep the copy from contacting anybody. Its configuration is new and names no service. And it runs none of
//! the workers that act on what its data names, such as webhooks and open payments ([`crate::app::Purpose`]).
//!
//! The restore and the node are child processes, so that this one can delete the copy however they end.

use std::fs::{self, DirBuilder, File};
use std::io::{self, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, bail, ensure};
use livedrop_api::OPERATOR_TOKEN_FILE;
use livedrop_config::NodeConfig;
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::{clock, resources};
use livedrop_domain::operating::backup_contents::{self, BackupContents};
use livedrop_proto::backup_file::{self, Manifest};
use livedrop_serializers::format;
use tokio::process::{Child, Command};

use super::RestoreArgs;
use super::saved_config::SavedConfig;
use crate::grow::config_file::ConfigFile;
use crate::grow::{self, Interrupts, text_file};
use crate::init::UsageError;

/// Unlike `/tmp`, it is not kept in memory.
const DEFAULT_PARENT: &str = "/var/tmp";
/// The only options that the copy takes from the backup. None of them names a service or a file.
const KEPT_OPTIONS: [&str; 4] = ["shop.name", "shop.accent", "shop.time_zone", "delivery.keep_address_days"];
/// The lines of a restore's output that describe the backup. The others are about opening a real shop.
const SHOWN_LINES: [&str; 4] = ["  state hash ", "  address keys ", "  pictures ", "Warning: "];
/// The live shop may use the same disk, and stops selling when that is full.
const FREE_MIB_MIN: u64 = 1_024;
const POLL_PERIOD: Duration = Duration::from_millis(100);

/// Serves the copy until a signal arrives.
pub fn run(backup: &RestoreArgs, parent: Option<&Path>, http_listen: Option<&str>) -> anyhow::Result<()> {
    let http = reserve_port(http_listen)?;
    let peer = reserve_port(None)?;

    let name = backup.from.display();
    let file = File::open(&backup.from).with_context(|| format!("opening {name}"))?;
    let manifest = backup_file::read(file, backup.of.as_deref(), |_| Ok(())).with_context(|| name.to_string())?;
    let saved = SavedConfig::beside(&backup.from)?;

    grow::block_on(Box::pin(async move {
        let mut interrupts = Interrupts::catch()?;
        let copy = TemporaryCopy::create(parent.unwrap_or(Path::new(DEFAULT_PARENT)))?;
        let config = configuration(saved.as_ref(), &copy.directory, http.local_addr()?, peer.local_addr()?)?;
        fs::write(copy.config(), config).context("writing the configuration of the copy")?;

        let restored = copy.restore(backup, &mut interrupts).await?;
        print_backup(&manifest, saved.as_ref(), &restored, &mut io::stdout())?;

        drop([http, peer]);
        copy.serve(&mut interrupts).await
    }))
}

/// Holds the given port, or any free one, until the copy starts.
fn reserve_port(listen: Option<&str>) -> anyhow::Result<TcpListener> {
    let address = match listen.map(str::parse::<SocketAddr>) {
        None => SocketAddr::from((Ipv4Addr::LOCALHOST, 0)),
        Some(Ok(address)) if address.ip().is_loopback() => address,
        Some(_) => {
            bail!(UsageError("a rehearsal listens on loopback, as with --http-listen 127.0.0.1:8089".to_owned()))
        }
    };
    TcpListener::bind(address).with_context(|| format!("listening on {address}"))
}

fn configuration(
    saved: Option<&SavedConfig>,
    directory: &Path,
    http: SocketAddr,
    peer: SocketAddr,
) -> anyhow::Result<String> {
    let member = format!(r#"{{ id = 1, peer = "{peer}", http = "http://{http}" }}"#);
    let mut config = ConfigFile::parse(&format!("[cluster]\nmembers = [{member}]\n"))?;
    config.set("cluster.id", format!("rehearsal-{}", clock::since_epoch().as_secs()));
    config.set_path("node.data_dir", &directory.join("data"));
    // The beacon is the only service that the defaults name.
    config.set("draws.beacon_urls", "");
    config.set("storage.ballast_bytes", 0_i64);
    config.set("log.filter", "error");

    if let Some(saved) = saved {
        let original = ConfigFile::parse(&saved.config)?;
        for option in KEPT_OPTIONS {
            if let Some(value) = original.get(option) {
                config.set(option, value.clone());
            }
        }
    }
    Ok(config.to_string())
}

/// It is deleted when it is dropped, because it has address keys, which must not outlive their retention.
struct TemporaryCopy {
    directory: PathBuf,
}

/// Why a child process has ended.
#[derive(PartialEq, Eq)]
enum End {
    Succeeded,
    Failed,
    Interrupted,
}

impl TemporaryCopy {
    fn create(parent: &Path) -> anyhow::Result<Self> {
        let name = format!("livedrop-rehearsal-{}", clock::since_epoch().as_micros());
        let directory = std::path::absolute(parent.join(name))?;
        let created = DirBuilder::new().mode(0o700).create(&directory);
        created.with_context(|| format!("creating a directory in {}; --dir names another place", parent.display()))?;
        Ok(TemporaryCopy { directory })
    }

    fn config(&self) -> PathBuf {
        self.directory.join("rehearsal.toml")
    }

    /// Returns what the restore has printed.
    async fn restore(&self, backup: &RestoreArgs, interrupts: &mut Interrupts) -> anyhow::Result<String> {
        let log = self.directory.join("restore.log");
        let mut command = livedropd()?;
        command.arg("restore").arg("--config").arg(self.config()).arg("--from").arg(&backup.from);
        if let Some(keys) = &backup.keys {
            command.arg("--keys").arg(keys);
        }
        if let Some(pictures) = &backup.pictures {
            command.arg("--pictures").arg(pictures);
        }

        let child = command.stdin(Stdio::null()).stdout(File::create(&log)?).spawn().context("starting the restore")?;
        match self.supervise(child, interrupts).await? {
            End::Succeeded => text_file::read(&log),
            End::Failed => bail!("the rehearsal has failed: the backup was not restored"),
            End::Interrupted => bail!("the rehearsal was interrupted"),
        }
    }

    async fn serve(&self, interrupts: &mut Interrupts) -> anyhow::Result<()> {
        let mut command = livedropd()?;
        command.args(["--as-rehearsal", "--exit-with-parent", "--config"]).arg(self.config());
        let child = command.stdin(Stdio::piped()).spawn().context("starting the copy")?;

        let end = self.supervise(child, interrupts).await?;
        ensure!(end != End::Failed, "the rehearsal has failed: the copy has stopped");
        Ok(())
    }

    /// Waits until the child has ended. It is killed after a signal, and before it fills the disk.
    async fn supervise(&self, mut child: Child, interrupts: &mut Interrupts) -> anyhow::Result<End> {
        let mut polls = clock::interval(POLL_PERIOD);
        while interrupts.or(polls.tick()).await.is_some() {
            if let Some(status) = child.try_wait()? {
                return Ok(if status.success() { End::Succeeded } else { End::Failed });
            }
            if resources::disk_space(&self.directory).is_some_and(|disk| disk.free_bytes < FREE_MIB_MIN << 20) {
                child.kill().await?;
                bail!("less than {FREE_MIB_MIN} MiB are free on the disk of the copy; --dir names another place");
            }
        }

        child.kill().await?;
        Ok(End::Interrupted)
    }
}

impl Drop for TemporaryCopy {
    fn drop(&mut self) {
        if let Err(error) = fs::remove_dir_all(&self.directory) {
            grow::note(&format!("livedropd: warning: delete {} yourself: {error}", self.directory.display()));
        }
    }
}

/// This program, without the variables that would give it the services or the data directory of the live shop.
fn livedropd() -> anyhow::Result<Command> {
    let mut command = Command::new(std::env::current_exe().context("finding this program")?);
    command.env_clear().kill_on_drop(true);
    Ok(command)
}

fn print_backup(
    manifest: &Manifest,
    saved: Option<&SavedConfig>,
    restored: &str,
    to: &mut impl Write,
) -> io::Result<()> {
    writeln!(to, "The backup of cluster {}, taken at {}:", manifest.cluster_id, manifest.taken_at)?;
    match saved {
        Some(saved) => {
            writeln!(to, "  settings     included")?;
            for secret in saved.files.iter().filter(|file| file.base64.is_none()) {
                writeln!(to, "               a real restore asks for {} ({})", secret.name, secret.option)?;
            }
        }
        None => writeln!(to, "  settings     not included; a real restore needs your configuration")?,
    }

    for line in restored.lines() {
        if SHOWN_LINES.iter().any(|start| line.starts_with(start)) {
            writeln!(to, "{line}")?;
        }
    }
    Ok(())
}

/// Runs in the copy's node. It waits because an older backup has its lists of sales only after the upgrade.
pub async fn report_when_ready(backend: Arc<dyn Backend>, config: NodeConfig) {
    let mut polls = clock::interval(POLL_PERIOD);
    while backend.checks().into_iter().any(|check| check.describe_problem().is_some()) {
        polls.tick().await;
    }

    tokio::task::spawn_blocking(move || match read_state(&*backend, backup_contents::read) {
        Ok(contents) => {
            let _closed = print_contents(&contents.value, &config, &mut io::stdout());
        }
        Err(error) => livedrop_store::fail_stop(&format!("reading the copy: {error}")),
    });
}

fn print_contents(contents: &BackupContents, config: &NodeConfig, to: &mut impl Write) -> io::Result<()> {
    writeln!(to, "  accounts     {}", contents.accounts)?;
    writeln!(to, "  products     {}", contents.products)?;
    writeln!(to, "  drops        {}", contents.drops)?;
    writeln!(to, "  paid orders  {}, of which {} are still to ship", contents.paid_orders, contents.unshipped_orders)?;
    if let Some(at) = contents.last_paid_at {
        writeln!(to, "  last sale    {}", format::time(at))?;
    }

    let url = format!("http://{}", config.http.listen);
    let token = config.node.data_dir.join(OPERATOR_TOKEN_FILE);
    writeln!(to, "\nA copy runs at {url} and contacts no other service. Sign in with your password, or use:")?;
    writeln!(to, "  livedropctl --endpoints {url} --token-file '{}' status", token.display())?;
    writeln!(to, "Ctrl-C stops the copy and deletes it.")
}

#[cfg(test)]
mod tests {
    use livedrop_config::Flags;

    use super::*;

    #[test]
    fn the_copy_has_the_name_of_the_shop_and_none_of_its_services() {
        let original = "[shop]\nname = \"Kiln\"\n[payments]\nstripe_url = \"https://live.example\"\n\
                        [mail]\nserver = \"smtps://live.example\"\n[telemetry]\notlp = \"https://live.example\"\n\
                        [http]\npublic_url = \"https://live.example\"\n[https]\nlisten = \"[::]:443\"\n";
        let saved = serde_json::json!({
            "config": original, "http_port": 1, "peer_port": 2, "files": [], "pages": {}, "without_login": [],
            "has_caddy": false,
        });
        let saved: SavedConfig = serde_json::from_value(saved).unwrap();
        let http = "127.0.0.1:5001".parse().unwrap();
        let peer = "127.0.0.1:5002".parse().unwrap();

        let text = configuration(Some(&saved), Path::new("/copy"), http, peer).unwrap();

        let config = NodeConfig::parse(Some(("", &text)), std::iter::empty(), Flags::default()).unwrap();
        assert_eq!(config.shop.name, "Kiln");
        assert_eq!([config.http.listen, config.peer.listen], [http, peer]);
        assert!(!text.contains("live.example") && !config.https.is_on(), "{text}");
    }

    #[test]
    fn the_copy_listens_only_on_loopback() {
        for listen in ["0.0.0.0:8089", "[::]:8089", "8089"] {
            assert!(reserve_port(Some(listen)).unwrap_err().is::<UsageError>(), "{listen}");
        }
    }
}
