//! Handles Ctrl-C: ends the measurement and all processes that were started for it.

use std::sync::atomic::{AtomicBool, Ordering};

use anyhow::ensure;
use tokio::signal::unix::{SignalKind, signal};

static INTERRUPTED: AtomicBool = AtomicBool::new(false);

/// Runs `work` to its end. It must call [`check`] regularly.
pub async fn run_interruptible(work: impl FnOnce() -> anyhow::Result<()> + Send + 'static) -> anyhow::Result<()> {
    let (mut interrupt, mut terminate) = (signal(SignalKind::interrupt())?, signal(SignalKind::terminate())?);
    let mut work = tokio::task::spawn_blocking(work);
    loop {
        tokio::select! {
            done = &mut work => return done?,
            _ = interrupt.recv() => INTERRUPTED.store(true, Ordering::Relaxed),
            _ = terminate.recv() => INTERRUPTED.store(true, Ordering::Relaxed),
        }
    }
}

/// Fails once the run was interrupted.
pub fn check() -> anyhow::Result<()> {
    ensure!(!INTERRUPTED.load(Ordering::Relaxed), "interrupted");
    Ok(())
}
