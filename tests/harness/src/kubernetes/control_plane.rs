//! A real control plane on loopback, with a CA, a token and a kubeconfig of its own.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use livedrop_certificates::{CertificateAuthority, CertificateFiles, Validity, write_pair};
use reqwest::Method;
use serde_json::{Value, json};

use super::list;
use crate::cluster::{Ports, binary};
use crate::edge::Daemon;
use crate::gateway::now_s;
use crate::{external, wait};

const PROGRAMS: [&str; 5] = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl"];
const START_TIMEOUT: Duration = Duration::from_secs(300);
/// The path of the namespace that everything is in.
pub(super) const NAMESPACE: &str = "/api/v1/namespaces/default";

/// Stopped when dropped.
pub struct ControlPlane {
    /// Clients before their servers, which is the order in which they can stop.
    daemons: Vec<Daemon>,
    client: reqwest::Client,
    url: String,
    token: String,
    folder: PathBuf,
    _ports: Ports,
}

fn programs() -> PathBuf {
    external::tools("kubernetes").join("bin")
}

impl ControlPlane {
    /// Checks that its programs are installed.
    pub fn require() -> Result<()> {
        for name in PROGRAMS {
            ensure!(
                programs().join(name).is_file(),
                "{name} is not installed; `scripts/set-up kubernetes` installs it"
            );
        }
        Ok(())
    }

    /// Starts it with its files in `folder`, and waits until pods can be created.
    pub async fn start(folder: &Path) -> Result<Self> {
        std::fs::create_dir_all(folder)?;
        let (ports, period) = (Ports::reserve(3)?, Validity::from_days(now_s(), 1));
        let (authority, root) = CertificateAuthority::create("kubernetes", period)?;
        write_pair(&CertificateFiles::in_directory(folder, "ca"), &root)?;
        let server = authority.issue_node(None, 1, &["127.0.0.1".to_owned()], period)?;
        write_pair(&CertificateFiles::in_directory(folder, "server"), &server)?;
        let token = format!("{:016x}{:016x}", getrandom::u64()?, getrandom::u64()?);
        std::fs::write(folder.join("tokens.csv"), format!("{token},admin,admin,system:masters\n"))?;
        let port = ports.port(0);
        let url = format!("https://127.0.0.1:{port}");
        let kubeconfig = json!({
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{ "name": "test", "cluster": { "server": url, "certificate-authority": "ca.pem" } }],
            "users": [{ "name": "admin", "user": { "token": token } }],
            "contexts": [{ "name": "test", "context": { "cluster": "test", "user": "admin" } }],
            "current-context": "test",
        });
        std::fs::write(folder.join("kubeconfig"), kubeconfig.to_string())?;
        let client = reqwest::Client::builder()
            .no_proxy()
            .tls_certs_only([reqwest::Certificate::from_pem(root.certificate.as_bytes())?])
            .timeout(Duration::from_secs(60))
            .build()?;
        let [etcd, etcd_peer] = [1, 2].map(|offset| format!("http://127.0.0.1:{}", ports.port(offset)));
        let mut plane = Self { daemons: Vec::new(), client, url, token, folder: folder.to_owned(), _ports: ports };

        plane.start_daemon(
            "etcd",
            &format!(
                "--data-dir=etcd --listen-client-urls={etcd} --advertise-client-urls={etcd} \
                 --listen-peer-urls={etcd_peer} --initial-advertise-peer-urls={etcd_peer} \
                 --initial-cluster=default={etcd_peer}"
            ),
        )?;
        // Endpoints cannot be on loopback. Nothing would remove the taint of a new node, since nodes send no heartbeats.
        plane.start_daemon(
            "kube-apiserver",
            &format!(
                "--etcd-servers={etcd} --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port={port} \
                 --tls-cert-file=server.pem --tls-private-key-file=server.key --token-auth-file=tokens.csv \
                 --authorization-mode=RBAC --service-account-issuer=https://127.0.0.1 \
                 --service-account-key-file=server.pem --service-account-signing-key-file=server.key \
                 --service-cluster-ip-range=10.96.0.0/24 --endpoint-reconciler-type=none \
                 --disable-admission-plugins=TaintNodesByCondition"
            ),
        )?;
        plane.wait_for("the API server", NAMESPACE).await?;
        let common = "--kubeconfig=kubeconfig --secure-port=0 --leader-elect=false";
        let controllers = "*,-node-lifecycle-controller,-endpoints-controller,-endpointslice-controller";
        plane.start_daemon("kube-controller-manager", &format!("{common} --controllers={controllers}"))?;
        plane.start_daemon("kube-scheduler", common)?;
        plane.wait_for("the controller manager", &format!("{NAMESPACE}/serviceaccounts/default")).await?;
        Ok(plane)
    }

    fn start_daemon(&mut self, name: &'static str, arguments: &str) -> Result<()> {
        let mut command = Command::new(programs().join(name));
        command.env_clear().current_dir(&self.folder).args(arguments.split_whitespace());
        self.daemons.insert(0, Daemon::start(name, &mut command, &self.folder)?);
        Ok(())
    }

    async fn wait_for(&mut self, what: &str, path: &str) -> Result<()> {
        wait::until_every(wait::PROGRAM_INTERVAL, what, START_TIMEOUT, async || {
            self.daemons.iter_mut().try_for_each(Daemon::require_running)?;
            self.get(path).await.map(drop)
        })
        .await
    }

    /// Runs an operator's shell commands in `folder`, with `kubectl` for this control plane and the `livedropctl` under
    /// test. Returns their output.
    pub async fn shell(&self, commands: &str, folder: &Path, timeout: Duration) -> Result<String> {
        let livedropctl = binary::find("livedropctl")?.canonicalize()?;
        let binaries = livedropctl.parent().context("a file is in a folder")?;
        let mut shell = tokio::process::Command::new("/bin/sh");
        shell.args(["-ec", commands]).current_dir(folder).kill_on_drop(true).env_clear();
        shell.env("PATH", format!("{}:{}:/usr/bin:/bin", programs().display(), binaries.display()));
        shell.env("KUBECONFIG", self.folder.join("kubeconfig")).env("HOME", &self.folder);
        let output = tokio::time::timeout(timeout, shell.output()).await;
        let output = output.with_context(|| format!("`{commands}` has not ended after {} s", timeout.as_secs()))??;
        let (out, error) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
        ensure!(output.status.success(), "`{commands}`: {}\n{out}{error}", output.status);
        Ok(out.into_owned())
    }

    pub async fn get(&self, path: &str) -> Result<Value> {
        self.send(Method::GET, path, None).await?.with_context(|| format!("there is no {path}"))
    }

    pub(super) async fn items(&self, path: &str) -> Result<Vec<Value>> {
        Ok(list(&self.get(path).await?["items"]).to_vec())
    }

    /// Returns none if the object is gone, or has been replaced or created meanwhile.
    pub(super) async fn send(&self, method: Method, path: &str, body: Option<&Value>) -> Result<Option<Value>> {
        let kind = if method == Method::PATCH { "application/merge-patch+json" } else { "application/json" };
        let mut request = self.client.request(method.clone(), format!("{}{path}", self.url)).bearer_auth(&self.token);
        if let Some(body) = body {
            request = request.header("content-type", kind).body(body.to_string());
        }
        let response = request.send().await?;
        let status = response.status();
        if status == 404 || status == 409 {
            return Ok(None);
        }
        let body = response.text().await?;
        ensure!(status.is_success(), "{method} {path}: {status} {body}");
        Ok(Some(serde_json::from_str(&body)?))
    }
}
