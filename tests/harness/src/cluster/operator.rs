//! What an operator does: runs `livedropctl` and `livedropd` commands, adds nodes and removes them.

use std::ffi::OsString;
use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail, ensure};
use serde_json::Value;
use tokio::io::{AsyncBufReadExt, BufReader, Lines};
use tokio::process::{Child, ChildStdout};

use super::certificates::Certificates;
use super::process::Process;
use super::{Cluster, binary};

impl Cluster {
    /// Runs `livedropd ARGUMENTS` for a stopped node, with the cluster's configuration. Returns its output; fails when
    /// it does.
    pub fn run_livedropd(&self, id: usize, arguments: &[&str]) -> Result<String> {
        ensure!(self.nodes[id - 1].is_none(), "node {id} runs");
        let mut command = Command::new(&self.binary);
        let place = self.config.to_str().context("the path is text")?;
        command.args(arguments).args(["--config", place, "--node-id", &id.to_string()]);
        output_of(command, &format!("livedropd {}", arguments.join(" ")))
    }

    /// The output of `livedropd --version`.
    pub fn version(&self) -> Result<String> {
        let mut command = Command::new(&self.binary);
        command.arg("--version");
        output_of(command, "livedropd --version")
    }

    /// The configured or default value of an option whose key is unique; `None` if this version has no such option.
    pub fn setting(&self, key: &str) -> Result<Option<String>> {
        let mut command = Command::new(&self.binary);
        command.env_clear().args(["check", "--node-id", "1", "--config"]).arg(&self.config);
        let settings = output_of(command, "livedropd check")?;
        Ok(settings.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(" = ")).map(str::to_owned))
    }

    /// Runs `livedropctl ARGUMENTS` as an operator, with the running nodes. Returns its output; fails when it does.
    pub fn operate(&self, arguments: &[&str]) -> Result<String> {
        let mut command = self.operator_command()?;
        command.args(self.operator_certificate()).args(arguments);
        output_of(command, &format!("livedropctl {}", arguments.join(" ")))
    }

    /// The `livedropctl` command with the addresses and tokens of the running nodes, and JSON output.
    pub(super) fn operator_command(&self) -> Result<Command> {
        let mut command = self.livedropctl()?;
        command.args(["-o", "json"]);
        Ok(command)
    }

    /// The flags with the operator's certificate for peer ports.
    pub(super) fn operator_certificate(&self) -> [OsString; 4] {
        let certificate = |name: &str| self.folder().join("certificates").join(name).into_os_string();
        let (authority, own) = (certificate("authority.pem"), certificate("operator.pem"));
        ["--authority".into(), authority, "--certificate".into(), own]
    }

    /// Gives the cluster another name, with new certificates, for all nodes that are started later.
    pub fn rename(&self, name: &str) -> Result<()> {
        let file = std::fs::read_to_string(&self.config)?;
        let key = "[cluster]\nid = ";
        let (before, rest) = file.split_once(key).context("the configuration does not name the cluster")?;
        let (_, after) = rest.split_once('\n').context("the members follow the name")?;
        let renamed = format!("{before}{key}\"{name}\"\n{after}");
        std::fs::write(&self.config, renamed).context("writing the configuration")?;
        let folder = self.folder().join("certificates");
        std::fs::remove_dir_all(&folder)?;
        Certificates::create_for(name, folder, &self.placement.peer_ips(self.nodes.len())).map(drop)
    }

    /// The log output of a node.
    pub fn log_text(&self, id: usize) -> Result<String> {
        let log: &Path = &self.log_file(id);
        std::fs::read_to_string(log).with_context(|| format!("reading {}", log.display()))
    }

    /// The command `livedropctl` with the addresses of the running nodes and operator rights; the arguments are still
    /// missing.
    pub fn livedropctl(&self) -> Result<Command> {
        let live = self.running();
        let endpoints: Vec<&str> = live.iter().map(|id| self.url(*id)).collect();
        let tokens: Vec<String> = live.iter().map(|id| self.operator_token(*id).display().to_string()).collect();
        let mut command = Command::new(binary::find("livedropctl")?);
        let inherited = std::env::vars().map(|(name, _)| name).filter(|name| name.starts_with("LIVEDROPCTL_"));
        inherited.for_each(|name| {
            command.env_remove(name);
        });
        command.args(["--endpoints", &endpoints.join(","), "--token-file", &tokens.join(",")]);
        if self.url(1).starts_with("https:") {
            command.env("LIVEDROPCTL_AUTHORITY", &self.authority);
        }
        Ok(command)
    }

    /// Runs `livedropctl` and parses its JSON output. Fails when it does.
    pub async fn run_livedropctl(&self, what: &[String]) -> Result<Value> {
        self.run_livedropctl_allowing(what, |_| false).await
    }

    /// The same, but a failure counts only if its output is not one that `is_allowed`.
    pub async fn run_livedropctl_allowing(
        &self,
        what: &[String],
        is_allowed: impl FnOnce(&Value) -> bool,
    ) -> Result<Value> {
        let (mut command, line) = (self.livedropctl()?, what.join(" "));
        command.args(["-o", "json"]).args(what);
        // Asynchronous, because it may take minutes.
        let output = tokio::task::spawn_blocking(move || command.output()).await?;
        let output = output.with_context(|| format!("running livedropctl {line}"))?;
        let (output_text, why) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
        let parsed = serde_json::from_str(&output_text);
        let is_good = output.status.success() || parsed.as_ref().is_ok_and(is_allowed);
        ensure!(is_good, "livedropctl {line}: {}\n{output_text}{why}", output.status);
        parsed.with_context(|| format!("the output of livedropctl {line}: {output_text}"))
    }
}

/// A running `livedropctl -o json`, which prints one line for each step.
pub struct ProgressStream {
    child: Child,
    lines: Lines<BufReader<ChildStdout>>,
}

impl ProgressStream {
    /// The next step; none when the tool has exited.
    pub async fn next_step(&mut self) -> Result<Option<Value>> {
        let line = self.lines.next_line().await?;
        line.map(|line| serde_json::from_str(&line).with_context(|| line.clone())).transpose()
    }

    /// Waits until the tool has exited successfully.
    pub async fn finish(mut self) -> Result<()> {
        while self.next_step().await?.is_some() {}
        let output = self.child.wait_with_output().await?;
        if !output.status.success() {
            bail!("livedropctl ended with {}: {}", output.status, String::from_utf8_lossy(&output.stderr));
        }
        Ok(())
    }
}

impl Cluster {
    /// The number of the next node, with its peer and client addresses.
    pub fn next_node(&self) -> (usize, String, String) {
        let id = self.nodes.len() + 1;
        let (peer, http) = self.addresses(id);
        (id, peer, http)
    }

    /// The peer and client addresses of a node.
    pub fn addresses(&self, id: usize) -> (String, String) {
        (self.placement.peer(id).to_string(), self.placement.url(id))
    }

    /// Whether another node can be added.
    pub fn can_grow(&self) -> bool {
        self.placement.can_grow() && self.nodes.len() < self.nodes_max
    }

    /// Marks a node as removed for good.
    pub fn mark_removed(&mut self, id: usize) {
        self.removed.insert(id);
    }

    /// The client addresses of all nodes, including those that can still be added.
    pub fn all_urls(&self) -> Vec<String> {
        (1..=self.nodes_max).map(|id| self.placement.url(id)).collect()
    }

    /// Starts the next node, which joins with a token.
    pub fn join(&mut self, token: &str, peers: &[String]) -> Result<usize> {
        let (id, peer, http) = self.next_node();
        if id > self.nodes_max {
            bail!("there is room for {} nodes", self.nodes_max);
        }
        let own = [
            ("--data-dir", self.data_directory(id).display().to_string()),
            ("--peer-listen", peer),
            ("--http-listen", http.trim_start_matches("http://").to_owned()),
            ("--peers", peers.join(",")),
        ];
        let own: Vec<String> = own.into_iter().flat_map(|(flag, value)| [flag.to_owned(), value]).collect();
        let first = [own.clone(), vec!["--join".to_owned(), token.to_owned()]].concat();
        let process = Process::start(self.command(id)?, &self.joining_config, &first, &self.log_file(id))?;
        self.nodes.push(Some(process));
        self.urls.push(http);
        self.joined_flags.insert(id, own);
        Ok(id)
    }

    /// Runs `livedropctl ARGUMENTS`, which adds or replaces a member, to its end, and starts the invited node.
    pub async fn add_member(&mut self, arguments: &[&str]) -> Result<()> {
        let mut progress = self.start_livedropctl(arguments)?;
        while let Some(step) = progress.next_step().await? {
            if let (Some(token), Some(peers)) = (step["start"]["token"].as_str(), step["start"]["peers"].as_array()) {
                let peers: Vec<String> = peers.iter().filter_map(Value::as_str).map(str::to_owned).collect();
                self.join(token, &peers)?;
            }
        }
        progress.finish().await
    }

    /// Passes the join token to a node at every start, as its supervisor may do.
    pub fn keep_token(&mut self, id: usize, token: &str) {
        if let Some(own) = self.joined_flags.get_mut(&id) {
            if let Some(earlier) = own.iter().position(|flag| flag == "--join") {
                own.drain(earlier..earlier + 2);
            }
            own.extend(["--join".to_owned(), token.to_owned()]);
        }
    }

    /// Starts `livedropctl -o json …` as an operator, with any running node.
    pub fn start_livedropctl(&self, arguments: &[&str]) -> Result<ProgressStream> {
        let mut command = tokio::process::Command::from(self.livedropctl()?);
        command.args(self.operator_certificate());
        command.args(["-o", "json", "--yes"]).args(arguments);
        command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).kill_on_drop(true);
        let mut child = command.spawn().context("running livedropctl")?;
        let stdout = child.stdout.take().context("its output is piped")?;
        Ok(ProgressStream { child, lines: BufReader::new(stdout).lines() })
    }
}

fn output_of(mut command: Command, what: &str) -> Result<String> {
    let output = command.output().with_context(|| format!("running {what}"))?;
    let (out, error) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
    ensure!(output.status.success(), "{what}: {}\n{out}{error}", output.status);
    Ok(out.into_owned())
}
