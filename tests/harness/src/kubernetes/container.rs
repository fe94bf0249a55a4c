//! A container of a pod, as a process with the command, the environment, the mounts and the user of its manifest.

use std::collections::BTreeMap;
use std::fs::OpenOptions;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};

use anyhow::{Context, Result, bail};
use rustix::process::{Pid, Signal, kill_process, kill_process_group};
use serde_json::Value;

use super::{list, text};
use crate::cluster::binary;

/// The `ENV` of the Dockerfile, with the folder of the binaries under test in `PATH`.
const IMAGE_ENVIRONMENT: [(&str, &str); 4] = [
    ("PATH", "/image:/usr/sbin:/usr/bin:/sbin:/bin"),
    ("LIVEDROP_CONFIG", "/etc/livedrop/livedrop.toml"),
    ("LIVEDROP_NODE__DATA_DIR", "/var/lib/livedrop"),
    ("LIVEDROP_LOG__FORMAT", "json"),
];

/// What the containers of a pod share.
pub struct PodSetting<'a> {
    pub name: &'a str,
    pub ip: &'a str,
    pub folder: &'a Path,
    pub hosts: &'a Path,
    /// The image has it beside the binaries.
    pub backup_script: &'a Path,
    /// By their names.
    pub volumes: BTreeMap<&'a str, PathBuf>,
    /// `USER:GROUP`, or empty for the user of this process.
    pub user: String,
}

/// Killed when dropped, with all its processes.
pub struct Container(Child);

impl Container {
    /// Starts an element of `containers` or `initContainers`, with the variables of its `envFrom` in `secrets`. Its
    /// output is appended to the file `log` of the pod.
    pub fn start(spec: &Value, secrets: Vec<(String, String)>, pod: &PodSetting<'_>) -> Result<Self> {
        let root = pod.folder.join("root");
        std::fs::create_dir_all(&root)?;
        let mut command = Command::new("unshare");
        command.args(["--mount", "/bin/sh", "-c", include_str!("container.sh"), "container"]).arg(root).arg(&pod.user);
        command.arg(pod.hosts).args(["/etc/hosts", "ro"]);
        for name in ["livedropd", "livedropctl"] {
            command.arg(binary::find(name)?).args([&format!("/image/{name}"), "ro"]);
        }
        command.arg(pod.backup_script).args(["/image/livedrop-backup", "ro"]);
        for mount in list(&spec["volumeMounts"]) {
            command.arg(pod.volumes.get(text(&mount["name"])).context("a mount names no volume")?);
            command.args([text(&mount["mountPath"]), if mount["readOnly"] == true { "ro" } else { "rw" }]);
        }
        let variables = variables(spec, pod)?;
        let words = list(&spec["command"]).iter().chain(list(&spec["args"]));
        command.arg("--").args(words.map(|word| expand(text(word), &variables)));
        command.env_clear().envs(IMAGE_ENVIRONMENT).envs(secrets).envs(variables);
        // Pods share one network here, so each listens on its own address instead of all.
        command.env("LIVEDROP_HTTP__LISTEN", format!("{}:8080", pod.ip));
        command.env("LIVEDROP_PEER__LISTEN", format!("{}:9090", pod.ip));
        let log = OpenOptions::new().create(true).append(true).open(pod.folder.join("log"))?;
        command.stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log).process_group(0);
        Ok(Self(command.spawn().context("starting a container")?))
    }

    pub fn exit_status(&mut self) -> Result<Option<ExitStatus>> {
        Ok(self.0.try_wait()?)
    }

    /// SIGTERM.
    pub fn terminate(&self) -> Result<()> {
        Ok(kill_process(Pid::from_child(&self.0), Signal::TERM)?)
    }
}

impl Drop for Container {
    fn drop(&mut self) {
        // Both calls fail only if it has exited.
        let _ = kill_process_group(Pid::from_child(&self.0), Signal::KILL);
        let _ = self.0.wait();
    }
}

fn variables(spec: &Value, pod: &PodSetting<'_>) -> Result<Vec<(String, String)>> {
    let mut variables = Vec::new();
    for variable in list(&spec["env"]) {
        let value = match variable["valueFrom"]["fieldRef"]["fieldPath"].as_str() {
            Some("metadata.name") => pod.name.to_owned(),
            Some("status.podIP") => pod.ip.to_owned(),
            None if variable["valueFrom"].is_null() => expand(text(&variable["value"]), &variables),
            _ => bail!("this source of a variable is not supported: {variable}"),
        };
        variables.push((text(&variable["name"]).to_owned(), value));
    }
    Ok(variables)
}

/// Replaces `$(NAME)` for the variables that exist, as Kubernetes does.
fn expand(value: &str, variables: &[(String, String)]) -> String {
    variables.iter().fold(value.to_owned(), |value, (name, content)| value.replace(&format!("$({name})"), content))
}
