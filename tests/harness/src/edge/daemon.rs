//! An external program, run in the foreground for as long as the value lives.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result, bail, ensure};
use rustix::process::{Pid, Signal, kill_process};

use super::NotInstalled;
use crate::api::Api;
use crate::cluster::STATE_TIMEOUT;
use crate::wait::{self, GiveUp};

/// Where daemons are installed that are not in a user's `PATH`.
const EXTRA_PATHS: [&str; 2] = ["/usr/sbin", "/usr/local/sbin"];

pub(crate) struct Daemon {
    name: &'static str,
    child: Child,
    log: PathBuf,
}

/// The path of a program. Errors: [`NotInstalled`].
pub fn find(name: &'static str) -> Result<PathBuf> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let folders = std::env::split_paths(&path).chain(EXTRA_PATHS.map(PathBuf::from));
    let found = folders.map(|folder| folder.join(name)).find(|path| path.is_file());
    found.ok_or_else(|| NotInstalled(name.to_owned()).into())
}

impl Daemon {
    /// Starts it; its output goes to a file in `folder`.
    pub fn start(name: &'static str, command: &mut Command, folder: &Path) -> Result<Self> {
        let log = folder.join(format!("{name}.log"));
        let words = File::create(&log)?;
        command.stdin(Stdio::null()).stdout(words.try_clone()?).stderr(words);
        let child = command.spawn().with_context(|| format!("starting {name}"))?;
        Ok(Daemon { name, child, log })
    }

    /// Fails permanently when it has exited.
    pub fn require_running(&mut self) -> Result<()> {
        if let Some(status) = self.child.try_wait()? {
            let words = std::fs::read_to_string(&self.log).unwrap_or_default();
            bail!(GiveUp(format!("{} ended with {status}:\n{words}", self.name)));
        }
        Ok(())
    }

    /// Waits until it answers requests to `url`.
    pub async fn wait_serving(&mut self, url: &str) -> Result<()> {
        let (api, what) = (Api::new()?, format!("{} to serve requests", self.name));
        wait::until(&what, STATE_TIMEOUT, async || {
            self.require_running()?;
            let answer = api.get(url, None).await.context("asking it")?;
            ensure!(answer.status == 200, "it answers {} {}", answer.status, answer.body);
            Ok(())
        })
        .await
    }
}

impl Drop for Daemon {
    fn drop(&mut self) {
        // It ends its child processes on SIGTERM. Both calls fail only if it has exited.
        if let Some(pid) = i32::try_from(self.child.id()).ok().and_then(Pid::from_raw) {
            let _ = kill_process(pid, Signal::TERM);
        }
        let _ = self.child.wait();
    }
}
