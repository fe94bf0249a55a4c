//! How a demo and a rush, which are separate processes, know of each other: by locks in the demo's directory.

use std::fs::File;
use std::io;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context, bail, ensure};
use livedrop_config::PaymentGateway;

use crate::lock_file;
use crate::plan::Plan;
use crate::settings;

/// Locked by a demo that is ready. It contains the reason why that demo cannot host a rush, if there is one. The demo
/// decides this, because only it knows its flags and its environment.
const DEMO_LOCK: &str = "demo.lock";
/// Locked by a rush.
const RUSH_LOCK: &str = "rush.lock";
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// Why a demo cannot host a rush.
pub(crate) fn obstacle(plan: &Plan, has_samples: bool) -> Option<&'static str> {
    let config = &plan.nodes[0];
    if plan.nodes.len() < 3 {
        return Some("with fewer than three nodes, a shop stops selling when its leader is killed");
    }
    if !has_samples {
        return Some("it was started with --empty, or its sample accounts were changed");
    }
    if config.payments.gateway != PaymentGateway::Sandbox {
        return Some("the payments of the simulated visitors would go to Stripe");
    }
    if settings::outbox(config).is_none() {
        return Some("the receipts of the simulated visitors would not go to the demo's outbox");
    }
    None
}

/// Tells rushes that the demo is ready, until the result is dropped.
pub(crate) fn admit(plan: &Plan, obstacle: Option<&str>) -> io::Result<Option<File>> {
    let path = plan.directory.join(DEMO_LOCK);
    std::fs::write(&path, obstacle.unwrap_or_default())?;
    lock_file::try_lock(&path)
}

/// Whether another process runs a rush in the demo's directory.
pub(crate) fn is_running(directory: &Path) -> bool {
    lock_file::is_locked(&directory.join(RUSH_LOCK))
}

/// Keeps other rushes out, until the result is dropped. `None` if one is running.
pub(super) fn lock(directory: &Path) -> io::Result<Option<File>> {
    lock_file::try_lock(&directory.join(RUSH_LOCK))
}

/// Returns the demo in this directory, and the lock of the only rush in it.
///
/// Errors: no demo is ready, it cannot host a rush, or it has one already.
pub(super) fn enter(directory: &Path) -> anyhow::Result<(Plan, File)> {
    let directory = std::path::absolute(directory).context("the directory has no absolute path")?;
    let shown = directory.display();
    ensure!(
        is_ready(&directory),
        "no demo is ready in {shown}; start `livedropd demo` and wait until it prints `ready`, or name its directory \
         with --dir"
    );

    let obstacle = std::fs::read_to_string(directory.join(DEMO_LOCK))?;
    if !obstacle.is_empty() {
        bail!("this demo cannot host a rush: {obstacle}; stop it, and start one with the defaults in another --dir");
    }

    let lock = lock(&directory).with_context(|| format!("cannot lock {RUSH_LOCK} in {shown}"))?;
    let lock = lock.with_context(|| format!("a rush is already running in {shown}; wait until it has ended"))?;
    Ok((Plan::load(directory)?, lock))
}

pub(super) fn is_ready(directory: &Path) -> bool {
    lock_file::is_locked(&directory.join(DEMO_LOCK))
}

/// Returns when the demo is stopping or gone.
pub(super) async fn stopped(directory: &Path) {
    while is_ready(directory) {
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}
