//! Starts and stops the new node: as the package's service, or as a process of its own.

use std::fs::File;
use std::io::Write;
use std::path::PathBuf;
use std::process::Stdio;
use std::time::Duration;

use anyhow::{Context, bail, ensure};
use tokio::process::{Child, Command};

use super::text_file;
use crate::init::layout::Layout;
use crate::init::new_files::{NewFiles, Readers};
use crate::package;

/// Longer than the unit's `TimeoutStopSec`.
const SYSTEMCTL_TIMEOUT: Duration = Duration::from_secs(180);
const LOG_LINES: usize = 5;

pub(super) async fn systemctl(arguments: &str) -> anyhow::Result<()> {
    let mut command = Command::new("systemctl");
    // In its own group, so that Ctrl-C does not end it halfway.
    command.args(arguments.split(' ')).stdin(Stdio::null()).process_group(0).kill_on_drop(true);
    let failed = || format!("`systemctl {arguments}` has failed");
    let output = tokio::time::timeout(SYSTEMCTL_TIMEOUT, command.output()).await.with_context(failed)?;
    let output = output.with_context(failed)?;
    ensure!(output.status.success(), "{}: {}", failed(), String::from_utf8_lossy(&output.stderr).trim());
    Ok(())
}

/// The options in `/etc/default/livedropd`, which take precedence over the service's configuration file.
pub(super) fn environment(layout: &Layout) -> anyhow::Result<Vec<(String, String)>> {
    let file = layout.is_package().then(|| PathBuf::from(package::DEFAULTS));
    let text = file.map(|file| text_file::read_if_exists(&file)).transpose()?.flatten().unwrap_or_default();
    Ok(text_file::variables(&text).filter(|(name, _)| package::is_option(name)).collect())
}

pub(super) enum Service {
    Systemd,
    Process { log: PathBuf, pid_file: PathBuf, child: Option<Box<Child>> },
}

impl Service {
    pub fn new(layout: &Layout) -> Self {
        if layout.is_package() {
            return Service::Systemd;
        }
        let file = |name| layout.config().with_file_name(name);
        Service::Process { log: file("livedropd.log"), pid_file: file("livedropd.pid"), child: None }
    }

    pub async fn start(&mut self, layout: &Layout, files: &mut NewFiles) -> anyhow::Result<()> {
        let Service::Process { log, pid_file, child } = self else {
            return systemctl("enable --now --no-block livedropd").await;
        };
        files.create(log, "", Readers::Owner)?;
        files.create(pid_file, "", Readers::Owner)?;
        let output = File::options().append(true).open(&log)?;
        let mut command = Command::new(std::env::current_exe().context("finding this program")?);
        command.arg("--config").arg(layout.config()).process_group(0);
        command.stdin(Stdio::null()).stdout(output.try_clone()?).stderr(output);
        let pid = child.insert(Box::new(command.spawn().context("starting the node")?)).id().unwrap_or_default();
        Ok(writeln!(File::options().append(true).open(&pid_file)?, "{pid}")?)
    }

    /// Fails if the node has ended and is not started again.
    pub async fn require_running(&mut self) -> anyhow::Result<()> {
        let has_ended = match self {
            Service::Systemd => systemctl("is-failed --quiet livedropd").await.is_ok(),
            Service::Process { child, .. } => child.as_mut().is_none_or(|child| !matches!(child.try_wait(), Ok(None))),
        };
        if has_ended {
            bail!("the node has stopped. {}", self.log());
        }
        Ok(())
    }

    /// The end of the log, which is deleted with the other files, or where to read it.
    pub fn log(&self) -> String {
        let Service::Process { log, .. } = self else { return "See `journalctl -u livedropd`".to_owned() };
        let text = text_file::read(log).unwrap_or_default();
        let lines: Vec<&str> = text.lines().collect();
        format!("Its log ends with:\n{}\n", lines[lines.len().saturating_sub(LOG_LINES)..].join("\n"))
    }

    pub async fn stop(&mut self) -> anyhow::Result<()> {
        match self {
            Service::Systemd => {
                systemctl("disable --now livedropd").await?;
                // Otherwise the next attempt would take this failure for its own. It fails if there is none.
                let _ = systemctl("reset-failed livedropd").await;
            }
            Service::Process { child, .. } => {
                if let Some(mut child) = child.take()
                    && child.try_wait()?.is_none()
                {
                    child.kill().await?;
                }
            }
        }
        Ok(())
    }

    /// How to find the node and start it again, if systemd does not run it.
    pub fn instructions(&self, layout: &Layout) -> Option<String> {
        let Service::Process { log, pid_file, .. } = self else { return None };
        Some(format!(
            "The node runs in the background, with its process id in {} and its log in {}. After a reboot, start it with \
             `livedropd --config '{}'`.",
            pid_file.display(),
            log.display(),
            layout.config().display()
        ))
    }
}
