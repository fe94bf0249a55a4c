//! Plays the kubelets of three machines: runs the pods that the scheduler has assigned, and reports their status.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use base64::prelude::{BASE64_STANDARD, Engine};
use reqwest::Method;
use serde_json::{Value, json};

use super::container::{Container, PodSetting};
use super::control_plane::NAMESPACE;
use super::volumes::{self, PodVolumes};
use super::{ControlPlane, list, text};
use crate::api::Api;
use crate::gateway::now_s;
use crate::sandbox::Sandbox;

const MACHINES: usize = 3;
const RESTART_DELAY: Duration = Duration::from_secs(2);

pub struct Kubelet<'a> {
    plane: &'a ControlPlane,
    folder: PathBuf,
    backup_script: PathBuf,
    /// Whether containers can run as the users of their manifests.
    has_users: bool,
    api: Api,
    /// By their uids.
    pods: BTreeMap<String, Pod>,
    /// How many IP addresses were given out.
    addresses: u8,
}

struct Pod {
    name: String,
    /// Its name in DNS and that of its service, separated by a space, if it has them.
    host: Option<String>,
    ip: String,
    folder: PathBuf,
    /// How many init containers have succeeded.
    initialized: usize,
    container: Option<Container>,
    not_before: Instant,
    is_terminating: bool,
    has_succeeded: bool,
    /// Phase, readiness and IP address, as last reported.
    reported: Option<(&'static str, bool, String)>,
}

impl<'a> Kubelet<'a> {
    /// Registers the machines. Volumes and logs are kept in `folder`. The image has the scripts of `repository`.
    pub async fn register(
        plane: &'a ControlPlane,
        folder: &Path,
        repository: &Path,
        sandbox: &Sandbox,
    ) -> Result<Self> {
        std::fs::create_dir_all(folder)?;
        for number in 1..=MACHINES {
            let name = format!("machine-{number}");
            let room = json!({ "cpu": "8", "memory": "32Gi", "ephemeral-storage": "100Gi", "pods": "110" });
            let machine = json!({
                "metadata": { "name": name, "labels": { "kubernetes.io/hostname": name } },
                "status": { "capacity": room, "allocatable": room, "conditions": [{ "type": "Ready", "status": "True" }] },
            });
            plane.send(Method::POST, "/api/v1/nodes", Some(&machine)).await?;
        }
        std::fs::write(folder.join("hosts"), "")?;
        let (api, has_users) = (Api::with_timeout(Duration::from_secs(5))?, *sandbox == Sandbox::Root);
        let backup_script = repository.join("cluster-config/backup/livedrop-backup").canonicalize()?;
        Ok(Self {
            plane,
            folder: folder.to_owned(),
            backup_script,
            has_users,
            api,
            pods: BTreeMap::new(),
            addresses: 0,
        })
    }

    /// Takes each volume and each pod one step towards what the control plane wants.
    pub async fn sync(&mut self) -> Result<()> {
        volumes::provision(self.plane).await?;
        let mut wanted = self.plane.items(&format!("{NAMESPACE}/pods")).await?;
        wanted.retain(|pod| pod["spec"]["nodeName"].is_string());
        self.pods.retain(|uid, _| wanted.iter().any(|pod| pod["metadata"]["uid"] == *uid));
        for manifest in &wanted {
            let uid = text(&manifest["metadata"]["uid"]);
            let mut pod = match self.pods.remove(uid) {
                Some(pod) => pod,
                None => self.admit(manifest)?,
            };
            let synced = self.sync_pod(&mut pod, manifest).await.with_context(|| format!("pod {}", pod.name));
            self.pods.insert(uid.to_owned(), pod);
            synced?;
        }
        self.write_hosts()
    }

    /// The names and URLs of the pods that are ready.
    pub fn ready_pods(&self) -> BTreeMap<String, String> {
        let ready = self.pods.values().filter(|pod| matches!(pod.reported, Some((_, true, _))) && !pod.is_terminating);
        ready.map(|pod| (pod.name.clone(), format!("http://{}:8080", pod.ip))).collect()
    }

    /// Does to a pod what a reboot of its machine does: its processes die, its volumes in memory are emptied, and it
    /// starts again with its init containers, at a new IP address.
    pub fn reboot(&mut self, name: &str) -> Result<()> {
        let ip = self.next_address()?;
        let pod = self.pods.values_mut().find(|pod| pod.name == name).with_context(|| format!("no pod {name}"))?;
        (pod.container, pod.initialized, pod.ip, pod.reported) = (None, 0, ip, None);
        Ok(std::fs::remove_dir_all(PodVolumes::memory(&pod.folder))?)
    }

    /// The last lines that the containers of each pod have written.
    pub fn log_ends(&self) -> String {
        let end = |pod: &Pod| {
            let log = std::fs::read_to_string(pod.folder.join("log")).unwrap_or_default();
            let lines: Vec<&str> = log.lines().collect();
            format!("--- {}\n{}\n", pod.name, lines[lines.len().saturating_sub(5)..].join("\n"))
        };
        self.pods.values().map(end).collect()
    }

    fn next_address(&mut self) -> Result<String> {
        self.addresses = self.addresses.checked_add(1).context("pods are created without end")?;
        Ok(format!("127.0.1.{}", self.addresses))
    }

    fn admit(&mut self, manifest: &Value) -> Result<Pod> {
        let (name, spec) = (text(&manifest["metadata"]["name"]), &manifest["spec"]);
        ensure!(list(&spec["containers"]).len() == 1, "{name}: only pods with one container are supported");
        Ok(Pod {
            name: name.to_owned(),
            host: spec["subdomain"].as_str().map(|domain| format!("{}.{domain} {domain}", text(&spec["hostname"]))),
            ip: self.next_address()?,
            folder: self.folder.join(format!("{name}-{}", text(&manifest["metadata"]["uid"]))),
            initialized: 0,
            container: None,
            not_before: Instant::now(),
            is_terminating: false,
            has_succeeded: false,
            reported: None,
        })
    }

    /// Containers have this file mounted, so it is changed in place.
    fn write_hosts(&self) -> Result<()> {
        let names = self.pods.values().filter_map(|pod| Some(format!("{} {}\n", pod.ip, pod.host.as_ref()?)));
        let (file, hosts) = (self.folder.join("hosts"), format!("127.0.0.1 localhost\n{}", names.collect::<String>()));
        if !std::fs::read_to_string(&file).is_ok_and(|present| present == hosts) {
            std::fs::write(file, hosts)?;
        }
        Ok(())
    }

    async fn sync_pod(&self, pod: &mut Pod, manifest: &Value) -> Result<()> {
        let (spec, path) = (&manifest["spec"], format!("{NAMESPACE}/pods/{}", pod.name));
        let (uid, init) = (&manifest["metadata"]["uid"], list(&spec["initContainers"]));
        if let Some(status) = pod.container.as_mut().map(Container::exit_status).transpose()?.flatten() {
            pod.container = None;
            if status.success() && pod.initialized < init.len() {
                pod.initialized += 1;
            } else if status.success() && spec["restartPolicy"] != "Always" {
                pod.has_succeeded = true;
            } else {
                pod.not_before = Instant::now() + RESTART_DELAY;
            }
        }
        if manifest["metadata"]["deletionTimestamp"].is_string() {
            match &pod.container {
                Some(container) if !pod.is_terminating => container.terminate()?,
                Some(_) => {}
                None => {
                    let now = json!({ "gracePeriodSeconds": 0, "preconditions": { "uid": uid } });
                    self.plane.send(Method::DELETE, &path, Some(&now)).await?;
                }
            }
            pod.is_terminating = true;
            return Ok(());
        }
        let current = init.get(pod.initialized).unwrap_or(&spec["containers"][0]);
        if pod.container.is_none() && !pod.has_succeeded && Instant::now() >= pod.not_before {
            pod.container = Some(self.start(pod, spec, current).await?);
        }
        let phase = match (pod.has_succeeded, pod.initialized < init.len()) {
            (true, _) => "Succeeded",
            (false, true) => "Pending",
            (false, false) => "Running",
        };
        let is_ready = phase == "Running" && pod.container.is_some() && self.passes_probe(pod, current).await;
        let state = Some((phase, is_ready, pod.ip.clone()));
        if pod.reported != state {
            let since = jiff::Timestamp::from_second(now_s().cast_signed())?.to_string();
            let ready = if is_ready { "True" } else { "False" };
            let status = json!({
                "phase": phase,
                "podIP": pod.ip,
                "podIPs": [{ "ip": pod.ip }],
                "conditions": [{ "type": "Ready", "status": ready, "lastTransitionTime": since }],
            });
            let patch = json!({ "metadata": { "uid": uid }, "status": status });
            self.plane.send(Method::PATCH, &format!("{path}/status"), Some(&patch)).await?;
            pod.reported = state;
        }
        Ok(())
    }

    async fn start(&self, pod: &Pod, spec: &Value, container: &Value) -> Result<Container> {
        let id = |key: &str| spec["securityContext"][key].as_u64().filter(|_| self.has_users);
        let group = id("fsGroup").map(u32::try_from).transpose()?;
        let folders = PodVolumes { pod: &pod.folder, persistent: &self.folder, group };
        let mut volumes = BTreeMap::new();
        for volume in list(&spec["volumes"]) {
            volumes.insert(text(&volume["name"]), folders.folder(self.plane, volume).await?);
        }
        let user = id("runAsUser").zip(id("runAsGroup")).map(|(user, group)| format!("{user}:{group}"));
        let (hosts, user) = (self.folder.join("hosts"), user.unwrap_or_default());
        let setting = PodSetting {
            name: &pod.name,
            ip: &pod.ip,
            folder: &pod.folder,
            hosts: &hosts,
            backup_script: &self.backup_script,
            volumes,
            user,
        };
        Container::start(container, self.secrets_of(container).await?, &setting)
    }

    /// The variables that a container takes from whole secrets.
    async fn secrets_of(&self, container: &Value) -> Result<Vec<(String, String)>> {
        let mut variables = Vec::new();
        for source in list(&container["envFrom"]) {
            let name = source["secretRef"]["name"].as_str().context("`envFrom` supports only secrets")?;
            let secret = self.plane.get(&format!("{NAMESPACE}/secrets/{name}")).await?;
            for (name, value) in secret["data"].as_object().into_iter().flatten() {
                variables.push((name.clone(), String::from_utf8(BASE64_STANDARD.decode(text(value))?)?));
            }
        }
        Ok(variables)
    }

    async fn passes_probe(&self, pod: &Pod, container: &Value) -> bool {
        let Some(path) = container["readinessProbe"]["httpGet"]["path"].as_str() else { return true };
        self.api.get(&format!("http://{}:8080{path}", pod.ip), None).await.is_ok_and(|response| response.status == 200)
    }
}
