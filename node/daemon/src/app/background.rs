//! Background tasks that maintain a node's state and disk; they stop with the node.

use std::sync::Arc;

use anyhow::Context;
use livedrop_config::NodeConfig;
use livedrop_demo::settings as demo;
use livedrop_domain::selling::shipping;
use livedrop_store::Reader;
use livedrop_telemetry::Component;
use tokio::runtime::{Builder, Runtime};
use tokio_util::sync::CancellationToken;

use super::cluster::Cluster;
use super::{founder, members_file, replay_limit, settings};
use livedrop_api::auth::Auth;
use livedrop_api::{key_rotation, session_cache_sync};
use livedrop_blob_store::address_keys::{ADDRESS_KEYS_FILE, AddressKeys};
use livedrop_blob_store::pictures::{PICTURES_FOLDER, PictureFiles};
use livedrop_consensus::backend::NodeBackend;
use livedrop_consensus::propose::Proposer;
use livedrop_consensus::raft::{Consensus, abort_process};
use livedrop_consensus::{clock, disk, divergence, retention, upgrade};
use livedrop_workers::pictures::{Converter, Pictures};

/// Spawns all of them. Tasks that the cluster depends on run on the consensus runtime, the others on the caller's.
pub(super) fn spawn_all(
    config: &NodeConfig,
    consensus: &Consensus,
    reader: &Reader,
    proposer: &Proposer,
    consensus_runtime: &Runtime,
    stop: &CancellationToken,
) {
    let retention_settings = clock::RetentionSettings {
        limits: settings::retention(config),
        event_log_bytes: config.events.keep_bytes as u64,
    };
    let ticking =
        clock::run_ticker(consensus.clone(), reader.clone(), proposer.clone(), retention_settings, stop.clone());
    consensus_runtime.spawn(ticking);
    let data_dir = config.node.data_dir.clone();
    let comparing = divergence::watch(consensus.clone(), reader.clone(), data_dir, abort_process(), stop.clone());
    consensus_runtime.spawn(comparing);

    tokio::spawn(upgrade::run(consensus.clone(), reader.clone(), proposer.clone(), stop.clone()));
    let (disk, settings) = (consensus.disk().clone(), settings::disk(config));
    tokio::spawn(disk::watch(disk, settings, reader.clone(), stop.clone()));
    tokio::spawn(members_file::keep_current(consensus.clone(), config.node.data_dir.clone(), stop.clone()));
    founder::spawn_noting(config, consensus, stop);
    let log_max_bytes = config.raft.keep_bytes as u64;
    tokio::spawn(retention::run_log_trimmer(consensus.clone(), reader.clone(), log_max_bytes, stop.clone()));
    tokio::spawn(replay_limit::run(reader.clone(), stop.clone()));
}

/// Watches for stalls of this process, on a thread of its own.
pub(super) fn spawn_stall_watch(consensus: &Consensus, stop: &CancellationToken) -> anyhow::Result<()> {
    let consensus = consensus.clone();
    let stop = stop.clone();
    let watch = move || {
        let runtime = Builder::new_current_thread().enable_time().build().expect("timers need nothing of the system");
        runtime.block_on(stop.run_until_cancelled(consensus.health().stalls().watch()));
    };

    std::thread::Builder::new().name("stall-watch".to_owned()).spawn(watch).context("starting a thread")?;
    Ok(())
}

/// The keys of delivery addresses on this node, without those that are over.
pub(super) fn open_address_keys(
    config: &NodeConfig,
    consensus: &Consensus,
    reader: &Reader,
) -> anyhow::Result<AddressKeys> {
    let first_day =
        reader.try_read(|view| shipping::first_key_day(view)).context("reading the days of address keys")?;
    let keys = AddressKeys::open(&config.node.data_dir, config.delivery.keep_address_days, first_day);
    let keys = keys.with_context(|| format!("opening {ADDRESS_KEYS_FILE} in the data directory"))?;
    keys.set_peers(Arc::new(consensus.clone()));
    Ok(keys)
}

/// The pictures on this node, and what converts new ones.
pub(super) fn open_pictures(config: &NodeConfig, consensus: &Consensus) -> anyhow::Result<Pictures> {
    let files = PictureFiles::open(&config.node.data_dir);
    let files = files.with_context(|| format!("opening {PICTURES_FOLDER} in the data directory"))?;
    files.set_peers(Arc::new(consensus.clone()));
    // The program that runs, even after an upgrade has replaced its file.
    let program = "/proc/self/exe".into();
    let converter = if demo::is_demo(config) {
        Converter::Demo { program, prepared: livedrop_demo::PICTURES }
    } else {
        Converter::Process(program)
    };
    Pictures::open(&config.pictures, files, converter).context("preparing pictures")
}

/// The signing keys of access tokens: replicated to all nodes and rotated automatically.
pub(super) fn spawn_auth(config: &NodeConfig, cluster: &Cluster, stop: &CancellationToken) -> Arc<Auth> {
    let Cluster { consensus, reader, proposer, .. } = cluster;
    let auth = Arc::new(Auth::new(config.cluster.id.clone(), settings::auth(config)));
    tokio::spawn(session_cache_sync::run(auth.clone(), reader.clone(), stop.clone()));
    tokio::spawn(session_cache_sync::ensure_signing_key(auth.clone(), proposer.clone(), stop.clone()));
    let rotating = key_rotation::run(auth.clone(), consensus.clone(), reader.clone(), proposer.clone(), stop.clone());
    cluster.spawn_worker(Component::Accounts, stop, rotating);
    auth
}

/// Tracks whether this node has recovered since its start (it is unready before), and judges it and its peers.
pub(super) fn spawn_progress_polling(backend: &Arc<NodeBackend>, stop: &CancellationToken) {
    tokio::spawn({
        // Once consensus has stopped, recovery never completes and returns immediately each time.
        let (backend, stop) = (backend.clone(), stop.clone());
        async move { stop.run_until_cancelled(backend.wait_recovered()).await }
    });
    tokio::spawn({
        let (backend, stop) = (backend.clone(), stop.clone());
        async move { stop.run_until_cancelled(backend.watch_health()).await }
    });
}
