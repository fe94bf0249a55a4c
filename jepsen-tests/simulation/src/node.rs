//! A simulated node: the real store, consensus, write path, reads and payment worker, on a runtime and clocks of its
//! own.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::Duration;

use livedrop_config::NodeConfig;
use livedrop_consensus::backend::{self, NodeBackend};
use livedrop_consensus::consistent_reader::ConsistentReader;
use livedrop_consensus::propose::{Proposer, WritePathLimits};
use livedrop_consensus::raft::{self, Consensus, ConsensusSettings, PeerServices, StartParams};
use livedrop_consensus::readiness::Readiness;
use livedrop_consensus::{clock, join, upgrade};
use livedrop_domain::DAY_MS;
use livedrop_domain::machine::event_log;
use livedrop_domain::operating::members;
use livedrop_payments::Gateways;
use livedrop_payments::gateway::Gateway;
use livedrop_payments::worker::{self, PaymentWorker};
use livedrop_store::types::Member;
use livedrop_store::{BackgroundTask, FailPoint, Hooks, Options, Reader};
use livedrop_telemetry::Telemetry;
use tokio::runtime::{Builder, Handle, Runtime};
use tokio_stream::wrappers::ReceiverStream;
use tokio_util::sync::CancellationToken;

use crate::libc_overrides;
use crate::network::{Network, address};
use crate::rng::SeededRng;

pub const CLUSTER: &str = "simulated";
/// The initial wall clock time in nanoseconds.
const EPOCH: u64 = 1_790_000_000_000_000_000;

/// What clocks show that are right, in milliseconds.
pub fn wall_clock_ms(now: u64) -> u64 {
    (EPOCH + NodeClocks::default().steady_time(now)) / 1_000_000
}

/// The options shared by all nodes.
#[derive(Clone)]
pub struct NodeOptions {
    pub root: PathBuf,
    pub members: BTreeMap<u64, Member>,
    pub settings: ConsensusSettings,
    pub write_buffer_bytes: usize,
    pub network: Network,
    pub gateway: Arc<dyn Gateway>,
    pub telemetry: Telemetry,
    pub config: Arc<NodeConfig>,
}

/// The server's default configuration.
pub fn default_config() -> anyhow::Result<NodeConfig> {
    let text = "[cluster]\nid = \"simulated\"\nmembers = [{ id = 1, http = \"http://127.0.0.1:1\", peer = \"127.0.0.1:2\" }]\n";
    let flags = livedrop_config::Flags::default();
    Ok(NodeConfig::parse(Some(("simulated", text)), std::iter::empty(), flags)?)
}

/// A node's clocks, relative to true time: they run at `rate` millionths of it, and the wall clock is ahead by an
/// offset.
#[derive(Debug, Clone, Copy)]
pub struct NodeClocks {
    pub rate: u64,
    pub wall_offset: u64,
    /// A gross error of the wall clock, in nanoseconds.
    pub wall_error: i64,
    changed_at: u64,
    steady_at_change: u64,
}

impl Default for NodeClocks {
    fn default() -> Self {
        // No clock starts at zero, which some programs take for "never".
        NodeClocks {
            rate: 1_000_000,
            wall_offset: 0,
            wall_error: 0,
            changed_at: 0,
            steady_at_change: 1_000_000_000_000,
        }
    }
}

impl NodeClocks {
    fn steady_time(&self, now: u64) -> u64 {
        self.steady_at_change + (u128::from(now - self.changed_at) * u128::from(self.rate) / 1_000_000) as u64
    }

    /// Changes the rate from `now` on.
    pub fn run_at(&mut self, rate: u64, now: u64) {
        (self.steady_at_change, self.changed_at, self.rate) = (self.steady_time(now), now, rate);
    }

    fn apply(&self, now: u64) {
        let steady = self.steady_time(now);
        libc_overrides::set_clocks(steady, (EPOCH + steady + self.wall_offset).saturating_add_signed(self.wall_error));
    }
}

/// The services of a node, available once consensus has started.
pub struct NodeServices {
    pub consensus: Consensus,
    pub proposer: Proposer,
    pub reads: ConsistentReader,
    pub backend: Arc<NodeBackend>,
}

/// A process repeatedly stops and runs for these times, in nanoseconds.
#[derive(Debug, Clone, Copy)]
pub struct Stutter {
    pub stops: u64,
    pub runs: u64,
}

pub struct Node {
    pub id: u64,
    pub clocks: NodeClocks,
    options: NodeOptions,
    process: Option<Process>,
    /// The node is paused until then.
    pub paused_until: u64,
    pub stutter: Option<Stutter>,
    sync_ms: Arc<AtomicU64>,
}

struct Process {
    runtime: Runtime,
    reader: Reader,
    services: Arc<OnceLock<NodeServices>>,
    background_tasks: Arc<Mutex<Vec<BackgroundTask>>>,
    /// Why the process ended by itself, if it did.
    stop_reason: Arc<OnceLock<String>>,
    /// When its disk has completed all operations.
    disk_busy_until: u64,
}

/// The fail point at which the process is to crash, if there is one.
pub type CrashPoint = Arc<Mutex<Option<(FailPoint, u64)>>>;

impl Node {
    pub fn new(id: u64, options: NodeOptions) -> Self {
        Node {
            id,
            clocks: NodeClocks::default(),
            options,
            process: None,
            paused_until: 0,
            stutter: None,
            sync_ms: Arc::default(),
        }
    }

    /// Sets how long each sync of its log takes.
    pub fn set_sync_ms(&self, sync_ms: u64) {
        self.sync_ms.store(sync_ms, Ordering::Relaxed);
    }

    pub fn is_leader(&self) -> bool {
        self.services().is_some_and(|running| running.consensus.leadership().borrow().is_leader)
    }

    pub fn is_up(&self) -> bool {
        self.process.is_some()
    }

    pub fn services(&self) -> Option<&NodeServices> {
        self.process.as_ref()?.services.get()
    }

    pub fn reader(&self) -> Option<&Reader> {
        Some(&self.process.as_ref()?.reader)
    }

    pub fn handle(&self) -> Option<&Handle> {
        Some(self.process.as_ref()?.runtime.handle())
    }

    pub fn directory(&self) -> PathBuf {
        self.options.root.join(format!("node-{}", self.id))
    }

    /// Why the process ended by itself, if it did.
    pub fn stop_reason(&self) -> Option<&str> {
        self.process.as_ref()?.stop_reason.get().map(String::as_str)
    }

    /// The last applied entry with commands, and the hash of the state after it.
    pub fn state(&self) -> anyhow::Result<Option<(u64, [u8; 32])>> {
        let Some(process) = &self.process else { return Ok(None) };
        let meta = process.reader.try_read(|view| event_log::meta(view))?;
        Ok(Some((meta.index, meta.hash)))
    }

    /// Starts the process with the content of its disk.
    pub fn start(&mut self, now: u64, crash_point: CrashPoint) -> anyhow::Result<()> {
        self.clocks.apply(now);
        let runtime = Builder::new_current_thread().enable_time().build()?;
        let _on = runtime.enter();
        let (tasks, ended) = (Arc::<Mutex<Vec<BackgroundTask>>>::default(), Arc::new(OnceLock::new()));
        let options = self.options(&tasks, &ended, crash_point);
        let identity = livedrop_store::Identity { cluster_id: CLUSTER.to_owned(), node_id: self.id };
        let store = livedrop_store::open(&self.directory(), &identity, options)?;
        let (reader, incarnation) = (store.reader.clone(), store.incarnation);
        let running = Arc::new(OnceLock::new());
        let peer_services = peer_services(self.id, incarnation, reader.clone());
        peer_services.set_connector(self.options.network.connector(self.id));
        let lines = Box::pin(ReceiverStream::new(self.options.network.bind(self.id)));
        runtime.spawn(raft::serve_transports(lines, peer_services.clone(), CancellationToken::new()));
        let start_up = StartParams {
            log: store.log,
            machine: store.state_machine,
            reader: store.reader,
            snapshots: store.snapshots,
            members: self.options.members.clone(),
            settings: self.options.settings.clone(),
            services: peer_services.clone(),
            on_fatal: Arc::new({
                let ended = ended.clone();
                move |reason| drop(ended.set(reason.to_owned()))
            }),
        };
        let (services, options, directory) = (running.clone(), self.options.clone(), self.directory());
        runtime.spawn({
            let (reader, ended) = (reader.clone(), ended.clone());
            async move {
                match Consensus::start(start_up).await {
                    Ok(consensus) => {
                        drop(services.set(start_services(
                            &options,
                            &directory,
                            consensus,
                            peer_services,
                            reader,
                            incarnation,
                        )));
                    }
                    Err(error) => drop(ended.set(error.to_string())),
                }
            }
        });
        drop(_on);
        self.process = Some(Process {
            runtime,
            reader,
            services: running,
            background_tasks: tasks,
            stop_reason: ended,
            disk_busy_until: 0,
        });
        Ok(())
    }

    fn options(
        &self,
        tasks: &Arc<Mutex<Vec<BackgroundTask>>>,
        ended: &Arc<OnceLock<String>>,
        crash_point: CrashPoint,
    ) -> Options {
        let (take, stop) = (tasks.clone(), ended.clone());
        let sync_ms = self.sync_ms.clone();
        let hooks = Hooks::default()
            .with_sync_time(move || Duration::from_millis(sync_ms.load(Ordering::Relaxed)))
            .without_threads(move |task| take.lock().unwrap_or_else(PoisonError::into_inner).push(task))
            .with_stop(move |reason| drop(stop.set(reason.to_owned())))
            .with_fail_points(move |step| {
                let mut crash_point = crash_point.lock().unwrap_or_else(PoisonError::into_inner);
                match &mut *crash_point {
                    Some((point, left)) if *point == step => match left.checked_sub(1) {
                        Some(fewer) => *left = fewer,
                        None => {
                            *crash_point = None;
                            return Err(std::io::Error::other("the process is killed here"));
                        }
                    },
                    _ => {}
                }
                Ok(())
            });
        const KIB: usize = 1024;
        Options {
            log_cache_bytes: 64 * KIB,
            log_read_bytes: 64 * KIB,
            row_cache_bytes: 256 * KIB,
            write_buffer_bytes: self.options.write_buffer_bytes,
            ballast_bytes: 0,
            hooks,
            ..Options::default()
        }
    }

    /// Runs the process until `now`.
    pub fn run_until(&mut self, now: u64, random: &mut SeededRng) {
        let Some(process) = &mut self.process else { return };
        let stutters = self.stutter.is_some_and(|Stutter { stops, runs }| now % (stops + runs) < stops);
        if stutters || self.paused_until > now || process.stop_reason.get().is_some() {
            return;
        }
        self.clocks.apply(now);
        process.runtime.block_on(yield_times(2));
        if process.disk_busy_until <= now {
            process.disk_busy_until = now + random.in_range(100_000..2_000_000);
            let _on = process.runtime.enter();
            let mut tasks =
                std::mem::take(&mut *process.background_tasks.lock().unwrap_or_else(PoisonError::into_inner));
            tasks.iter_mut().for_each(|task| task());
            let mut newer = process.background_tasks.lock().unwrap_or_else(PoisonError::into_inner);
            tasks.append(&mut newer);
            *newer = tasks;
        }
    }

    /// Crashes the process. With `power` the machine loses power too: writes that were not synced are lost, except for
    /// a random prefix.
    pub fn crash(&mut self, now: u64, power: bool, random: &mut SeededRng) {
        let Some(process) = self.process.take() else { return };
        self.clocks.apply(now);
        self.options.network.disconnect_node(self.id);
        process.background_tasks.lock().unwrap_or_else(PoisonError::into_inner).clear();
        let Process { runtime, reader, services: running, background_tasks: tasks, .. } = process;
        {
            let _on = runtime.enter();
            drop((reader, running, tasks));
        }
        drop(runtime);
        if power {
            rocksdb::cut_power(&self.directory().join("log"), |count| random.in_range(0..count as u64 + 1) as usize);
        }
    }
}

/// Yields `count` times, so that all ready tasks run.
async fn yield_times(count: usize) {
    for _ in 0..count {
        tokio::task::yield_now().await;
    }
}

fn peer_services(id: u64, incarnation: [u8; 16], reader: Reader) -> PeerServices {
    let identity = raft::Identity { cluster_id: CLUSTER.to_owned(), node_id: id, incarnation };
    let registered = move |node_id| {
        let member = reader.try_read(|view| members::get(view, node_id)).ok()??;
        Some(raft::Registration { incarnation: member.incarnation, removed: member.removed_index.is_some() })
    };
    PeerServices::new(identity, Arc::new(registered), None)
}

/// Starts the services of the server besides consensus.
fn start_services(
    options: &NodeOptions,
    directory: &Path,
    consensus: Consensus,
    peer_services: PeerServices,
    reader: Reader,
    incarnation: [u8; 16],
) -> NodeServices {
    let (stop, telemetry) = (CancellationToken::new(), options.telemetry.clone());
    let deadline = Duration::from_millis(options.config.limits.request_deadline_ms);
    let bounds = WritePathLimits {
        batch_commands: 64,
        batch_bytes: 1 << 20,
        queue_commands: 10_000,
        queue_wait: Duration::from_millis(options.config.batch.queue_wait_ms),
        in_flight: options.config.batch.in_flight,
        deadline,
    };
    let proposer = Proposer::start(consensus.clone(), bounds, Handle::current(), telemetry.clone());
    peer_services.set_proposer(Arc::new(proposer.clone()));
    let of = clock::RetentionLimits { event_log: Default::default(), audit_ms: DAY_MS, deletion_delay_ms: 3 * DAY_MS };
    let keep = clock::RetentionSettings { limits: of, event_log_bytes: 1 << 30 };
    tokio::spawn(clock::run_ticker(consensus.clone(), reader.clone(), proposer.clone(), keep, stop.clone()));
    tokio::spawn(join::join_and_register(None, consensus.clone(), proposer.clone(), incarnation, stop.clone()));
    tokio::spawn(upgrade::run(consensus.clone(), reader.clone(), proposer.clone(), stop.clone()));
    let reads = ConsistentReader::new(consensus.clone(), reader.clone(), deadline);
    let shop = Arc::new(NodeBackend::new(backend::Parts {
        cluster_id: CLUSTER.to_owned(),
        data_dir: directory.to_owned(),
        consensus: consensus.clone(),
        peer_services,
        proposer: proposer.clone(),
        reads: reads.clone(),
        telemetry,
        readiness: Readiness::default(),
        peer_tls: None,
    }));
    let backend = shop.clone();
    tokio::spawn({
        let backend = backend.clone();
        let consensus = consensus.clone();
        async move { tokio::join!(backend.wait_recovered(), backend.watch_health(), consensus.health().stalls().watch()) }
    });
    let gateways = Gateways::with_stripe(shop.clone(), options.gateway.clone());
    let worker = PaymentWorker::new(
        shop,
        gateways,
        &worker::WorkerLimits { concurrent_calls: 16, backoff_max: Duration::from_secs(1) },
    );
    tokio::spawn(worker.run(consensus.leadership(), reader, stop));
    NodeServices { consensus, proposer, reads, backend }
}

/// The initial members of a cluster.
pub fn initial_members(size: u64) -> BTreeMap<u64, Member> {
    (1..=size).map(|id| (id, Member { peer: address(id), http: format!("http://node-{id}:8080") })).collect()
}
