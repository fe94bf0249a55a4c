//! Compares the time from the leader's death to the next write with etcd's, on slow disks. Each measurement has a new
//! cluster on loopback, with its default timers.

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, KilledOnDrop, Options, Ports, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::{external, wait};
use serde_json::json;

use crate::Report;

const SYNCS_MS: [u64; 4] = [0, 100, 200, 400];
/// The time for pending syncs to end before the leader is killed.
const REST: Duration = Duration::from_secs(1);
const WRITE_INTERVAL: Duration = Duration::from_millis(100);
/// A longer outage counts as this long.
const OUTAGE_MAX: Duration = Duration::from_secs(20);
/// The target for our median, relative to etcd's.
const RATIO_MAX: f64 = 1.25;

pub async fn run(options: &Options, seed: &SeededRng, rounds: usize) -> Result<Report> {
    ensure!(options.nodes >= 3, "a failover needs three nodes");
    for program in ["etcd", "strace"] {
        ensure!(external::is_installed(program), "{program} is missing; `scripts/set-up etcd` installs it");
    }

    let mut report = Report::new(&format!("from the leader's death to the next write, at most {OUTAGE_MAX:?}"));
    for sync_ms in SYNCS_MS {
        let mut ours = Vec::new();
        let mut etcds = Vec::new();
        for _ in 0..rounds {
            let measure = async |cluster: &mut Cluster| our_outage(cluster, seed, sync_ms).await;
            ours.push(Cluster::with(options.clone().with_slow_disks(), measure).await?);
            etcds.push(etcd_outage(options.nodes.try_into()?, sync_ms).await?);
        }
        report.add_durations(&format!("syncs of {sync_ms} ms, Live Drops"), &ours);
        report.add_durations(&format!("syncs of {sync_ms} ms, etcd"), &etcds);

        ours.sort_unstable();
        etcds.sort_unstable();
        let target = etcds[rounds / 2].mul_f64(RATIO_MAX).min(OUTAGE_MAX);
        report.check_target(ours[rounds / 2] < target, format!("under {target:.1?} with syncs of {sync_ms} ms"));
    }
    Ok(report)
}

async fn our_outage(cluster: &mut Cluster, seed: &SeededRng, sync_ms: u64) -> Result<Duration> {
    let shop = Shop::open(cluster, seed.seed(), 1).await?;
    let drop_id = shop.open_drop(1_000, 0).await?;
    let buy = async |node: usize, key: String| {
        shop.api.buy(&shop.urls[node - 1], &shop.buyers[0], &key, &drop_id, 1).await.is_ok()
    };

    for node in cluster.ids() {
        cluster.set_sync_delay(node, Duration::from_millis(sync_ms))?;
    }
    for node in cluster.ids() {
        buy(node, format!("before-{node}")).await;
    }
    wait::delay(REST).await;

    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.kill(leader)?;
    let others = cluster.running();
    Ok(time_to_first_write(async |turn: usize| buy(others[turn % others.len()], format!("after-{turn}")).await).await)
}

async fn etcd_outage(nodes: u16, sync_ms: u64) -> Result<Duration> {
    let folder = tempfile::tempdir()?;
    let ports = Ports::reserve(2 * nodes)?;
    let members = (0..nodes).map(|number| Etcd::start(folder.path(), &ports, number, nodes, sync_ms));
    let mut members = members.collect::<Result<Vec<_>>>()?;

    let api = Api::new()?;
    for member in &members {
        wait::until("etcd to accept a write", STATE_TIMEOUT, async || member.put(&api).await).await?;
    }
    wait::delay(REST).await;

    let mut leader = None;
    for (index, member) in members.iter().enumerate() {
        let status = api.post(&format!("{}/v3/maintenance/status", member.url), None, json!({})).await?;
        let status = status.expect_status(200, "the status of etcd")?.body;
        if status["leader"] == status["header"]["member_id"] {
            leader = Some(index);
        }
    }
    drop(members.remove(leader.context("etcd has no leader")?));
    Ok(time_to_first_write(async |turn: usize| members[turn % members.len()].put(&api).await.is_ok()).await)
}

/// Starts writes at a fixed interval, so that one which hangs delays no other.
async fn time_to_first_write(write: impl AsyncFn(usize) -> bool) -> Duration {
    let began = Instant::now();
    let mut ticks = tokio::time::interval(WRITE_INTERVAL);
    let mut pending = FuturesUnordered::new();
    let mut turn = 0;
    while began.elapsed() < OUTAGE_MAX {
        tokio::select! {
            _ = ticks.tick() => {
                pending.push(write(turn));
                turn += 1;
            }
            Some(is_written) = pending.next() => {
                if is_written {
                    return began.elapsed();
                }
            }
        }
    }
    OUTAGE_MAX
}

/// A member of an etcd cluster, which is killed when this is dropped.
struct Etcd {
    url: String,
    _process: KilledOnDrop,
}

impl Etcd {
    fn start(folder: &Path, ports: &Ports, number: u16, nodes: u16, sync_ms: u64) -> Result<Self> {
        let url_at = |offset: u16| format!("http://127.0.0.1:{}", ports.port(offset));
        let peer = url_at(number);
        let url = url_at(nodes + number);
        let members: Vec<String> = (0..nodes).map(|other| format!("n{other}={}", url_at(other))).collect();

        // Go does not call the C library, so a preloaded one cannot delay its syncs. With -D, etcd stays our own child.
        let mut command = Command::new(if sync_ms > 0 { "strace" } else { "etcd" });
        if sync_ms > 0 {
            command.args(["-D", "-f", "--seccomp-bpf", "-e", "trace=fsync,fdatasync"]);
            command.args(["-e", &format!("inject=fsync,fdatasync:delay_enter={sync_ms}ms"), "etcd"]);
        }
        command.args(["--name", &format!("n{number}"), "--initial-cluster", &members.join(",")]);
        command.args(["--listen-client-urls", &url, "--advertise-client-urls", &url]);
        command.args(["--listen-peer-urls", &peer, "--initial-advertise-peer-urls", &peer]);

        // The shell's variables must not configure it or give it a proxy.
        command.env_clear().env("PATH", std::env::var_os("PATH").unwrap_or_default());
        command.current_dir(folder).stdout(Stdio::null()).stderr(Stdio::null());
        Ok(Etcd { url, _process: KilledOnDrop(command.spawn().context("starting etcd")?) })
    }

    async fn put(&self, api: &Api) -> Result<()> {
        let entry = json!({ "key": "YQ==", "value": "Yg==" });
        api.post(&format!("{}/v3/kv/put", self.url), None, entry).await?.expect_status(200, "a write to etcd")?;
        Ok(())
    }
}
