//! Reads the status and the resource usage of nodes, and waits for expected states.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use futures_util::future::join_all;

use super::Cluster;
use crate::api::Account;
use crate::history::HashRead;
use crate::wait;

/// How long a healthy node may take to report its leader.
const STATUS_TIMEOUT: Duration = Duration::from_millis(500);

impl Cluster {
    /// Waits until every running node is ready.
    pub async fn wait_ready(&mut self, deadline: Duration) -> Result<()> {
        let live = self.running();
        wait::until("all running nodes to be ready", deadline, async || {
            self.require_running()?;
            for id in &live {
                let answer = self.api.get(&format!("{}/readyz", self.url(*id)), None).await?;
                ensure!(answer.status == 200, "node {id} answers {} {}", answer.status, answer.body);
            }
            Ok(())
        })
        .await
    }

    /// Waits until all running nodes have at least this state version.
    pub async fn wait_state_version(&mut self, version: u64, deadline: Duration) -> Result<()> {
        wait::until(&format!("all running nodes to have state version {version}"), deadline, async || {
            self.require_running()?;
            for id in self.running() {
                let state = self.api.get(&format!("{}/v1/cluster", self.url(id)), None).await?;
                ensure!(state.body["rules"].as_u64() >= Some(version), "node {id} has {}", state.body["rules"]);
            }
            Ok(())
        })
        .await
    }

    /// Whether a node reports that it is ready.
    pub async fn is_ready(&self, id: usize) -> bool {
        let answer = self.api.get(&format!("{}/readyz", self.url(id)), None).await;
        answer.is_ok_and(|answer| answer.status == 200)
    }

    /// Waits until the running nodes agree on a running leader, and returns its number.
    pub async fn wait_leader(&mut self, deadline: Duration) -> Result<usize> {
        wait::until("a leader that all running nodes know", deadline, async || {
            self.require_running()?;
            let mut leaders = BTreeMap::new();
            for id in self.running() {
                let state = self.api.get(&format!("{}/v1/cluster", self.url(id)), None).await?;
                let leader = state.body["leader"].as_str().and_then(|leader| leader.parse::<usize>().ok());
                leaders.insert(id, leader);
            }
            let named: Vec<usize> = leaders.values().filter_map(|leader| *leader).collect();
            let first = *named.first().with_context(|| format!("no node knows one: {leaders:?}"))?;
            ensure!(
                named.len() == leaders.len() && named.iter().all(|it| *it == first),
                "the nodes report {leaders:?}"
            );
            ensure!(self.running().contains(&first), "the nodes still report {first}, which does not run");
            Ok(first)
        })
        .await
    }

    /// The leader, as reported by one node.
    pub async fn leader_of(&self, id: usize) -> Result<Option<usize>> {
        let state = self.api.get(&format!("{}/v1/cluster", self.url(id)), None).await?;
        Ok(state.body["leader"].as_str().and_then(|leader| leader.parse().ok()))
    }

    /// The leader, according to the running node with the newest term. Unlike `wait_leader` it does not wait for
    /// agreement, which may be impossible during a fault.
    pub async fn leader_now(&self) -> Option<usize> {
        let views = join_all(self.running().into_iter().map(|id| self.term_and_leader(id))).await;
        let newest = views.into_iter().flatten().max_by_key(|(term, _)| *term);
        newest.and_then(|(_, leader)| leader).filter(|leader| self.running().contains(leader))
    }

    /// The term and the leader that a node knows. None if it does not respond soon.
    async fn term_and_leader(&self, id: usize) -> Option<(u64, Option<usize>)> {
        let url = format!("{}/v1/cluster", self.url(id));
        let state = tokio::time::timeout(STATUS_TIMEOUT, self.api.get(&url, None)).await.ok()?.ok()?;
        let number = |name: &str| state.body[name].as_str().and_then(|number| number.parse::<u64>().ok());
        Some((number("term")?, number("leader").map(|leader| leader as usize)))
    }

    /// The applied index of a node.
    pub async fn applied_index(&self, id: usize) -> Result<u64> {
        let state = self.api.get(&format!("{}/v1/cluster", self.url(id)), None).await?;
        let nodes = state.body["nodes"].as_array().context("/v1/cluster lists nodes")?;
        let own = nodes.iter().find(|node| node["id"].as_str() == Some(&id.to_string()));
        let index =
            own.and_then(|node| node["applied_index"].as_str()).context("a node lists its own applied_index")?;
        index.parse().with_context(|| format!("{index} is not an index"))
    }

    /// Waits until every running node has applied everything up to `index`.
    pub async fn wait_applied(&mut self, index: u64, deadline: Duration) -> Result<()> {
        wait::until(&format!("all running nodes to apply index {index}"), deadline, async || {
            self.require_running()?;
            for id in self.running() {
                let applied = self.applied_index(id).await?;
                ensure!(applied >= index, "node {id} is at {applied}");
            }
            Ok(())
        })
        .await
    }

    /// The last purged log index of a node, 0 if nothing is purged.
    pub async fn purged_index(&self, id: usize) -> Result<u64> {
        let operator = self.operator(id)?;
        let status = self.api.get(&format!("{}/v1/admin/status", self.url(id)), Some(&operator)).await?;
        ensure!(status.status == 200, "the status of node {id}: {} {}", status.status, status.body);
        match status.body["purged_index"].as_str() {
            Some(index) => index.parse().with_context(|| format!("{index} is not an index")),
            None => Ok(0),
        }
    }

    /// The operator's account, from a token in the node's data directory.
    pub fn operator(&self, id: usize) -> Result<Account> {
        let token = std::fs::read_to_string(self.operator_token(id)).context("reading the operator's token")?;
        Ok(Account { name: String::new(), id: String::new(), token: token.trim().to_owned() })
    }

    pub(super) fn operator_token(&self, id: usize) -> PathBuf {
        self.data_directory(id).join("operator.token")
    }

    /// The state hashes of all running nodes at one index, by `livedropctl hash`.
    pub async fn hashes(&self) -> Result<Vec<HashRead>> {
        let output = self.operator_command()?.arg("hash").output().context("running livedropctl hash")?;
        let output_text = String::from_utf8_lossy(&output.stdout);
        // Its exit code is 1 when the hashes differ, which is left to the checker.
        self.hash_reads(&output_text).with_context(|| {
            format!("livedropctl hash: {}\n{output_text}{}", output.status, String::from_utf8_lossy(&output.stderr))
        })
    }

    /// Parses `{"index": "…", "nodes": [{"endpoint": "…", "hash": "…"}]}`.
    fn hash_reads(&self, output_text: &str) -> Result<Vec<HashRead>> {
        let output_text: serde_json::Value = serde_json::from_str(output_text)?;
        let index = output_text["index"].as_str().context("no index")?.parse()?;
        let nodes = output_text["nodes"].as_array().context("no nodes")?;
        let reads = nodes.iter().map(|node| {
            let endpoint = node["endpoint"].as_str().context("a node without an endpoint")?;
            let place = self.urls.iter().position(|url| url == endpoint).context("an unknown endpoint")?;
            let hash = node["hash"].as_str().context("a node without a hash")?.to_owned();
            Ok(HashRead { node: place + 1, index, hash })
        });
        reads.collect()
    }
}

impl Cluster {
    /// The resident memory of a node's process in bytes.
    pub fn resident_bytes(&self, id: usize) -> Result<u64> {
        resident_bytes(self.process_id(id)?)
    }

    /// The most that it has had since it started.
    pub fn peak_resident_bytes(&self, id: usize) -> Result<u64> {
        status_bytes(self.process_id(id)?, "VmHWM:")
    }

    /// The resident memory of all running nodes, in MiB.
    pub fn resident_mib(&self) -> Result<Vec<u64>> {
        self.running().into_iter().map(|id| Ok(self.resident_bytes(id)? >> 20)).collect()
    }

    /// The resident memory of a node's process and of those that it has started, in bytes.
    pub fn resident_bytes_with_children(&self, id: usize) -> Result<u64> {
        let parent = self.process_id(id)?;
        let mut sum = resident_bytes(parent)?;
        for entry in std::fs::read_dir("/proc")? {
            let Ok(process) = entry?.file_name().to_string_lossy().parse::<u32>() else { continue };
            // `ID (NAME) STATE PARENT …`. Others end at any time.
            let stat = std::fs::read_to_string(format!("/proc/{process}/stat")).unwrap_or_default();
            if stat.rsplit_once(") ").and_then(|(_, rest)| rest.split(' ').nth(1)) == Some(parent.to_string().as_str())
            {
                sum += resident_bytes(process).unwrap_or(0);
            }
        }
        Ok(sum)
    }

    /// The CPU time of a node since it started.
    pub fn cpu_time(&self, id: usize) -> Result<Duration> {
        crate::cpu_time::of_process(self.process_id(id)?)
    }

    /// The sum of all series in `/metrics` whose names begin with `name`; 0 if there are none.
    pub async fn metric(&self, id: usize, name: &str) -> Result<f64> {
        let answer = self.api.get(&format!("{}/metrics", self.url(id)), None).await?;
        ensure!(answer.status == 200, "the metrics of node {id}: {}", answer.status);
        let text = answer.body.as_str().context("metrics are a text")?;
        let values = text.lines().filter(|line| line.starts_with(name)).filter_map(|line| line.rsplit(' ').next());
        Ok(values.filter_map(|value| value.parse::<f64>().ok()).sum())
    }

    pub fn process_id(&self, id: usize) -> Result<u32> {
        Ok(self.nodes[id - 1].as_ref().with_context(|| format!("node {id} does not run"))?.id())
    }
}

/// `VmRSS` of a process.
fn resident_bytes(process: u32) -> Result<u64> {
    status_bytes(process, "VmRSS:")
}

fn status_bytes(process: u32, label: &str) -> Result<u64> {
    let path = format!("/proc/{process}/status");
    let status = std::fs::read_to_string(&path).with_context(|| format!("reading {path}"))?;
    let line = status.lines().find_map(|line| line.strip_prefix(label));
    let kib = line.and_then(|line| line.trim().strip_suffix(" kB")).with_context(|| format!("{path}: {line:?}"))?;
    Ok(kib.trim().parse::<u64>()? * 1024)
}
