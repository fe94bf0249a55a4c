//! Notifies systemd (`Type=notify`): startup status, readiness, watchdog and shutdown. Does nothing without systemd.

use std::time::Duration;

use sd_notify::NotifyState;
use tokio::runtime::Handle;

/// Poll interval during startup.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// Reports what the node still waits for, then that it is ready.
pub async fn notify_when_ready(problem: impl Fn() -> Option<String>) {
    let mut interval = tokio::time::interval(POLL_INTERVAL);
    let mut last_status = None;
    loop {
        interval.tick().await;
        let Some(now) = problem() else { break };
        if last_status.as_ref() != Some(&now) {
            notify(&[NotifyState::Status(&now)]);
            last_status = Some(now);
        }
    }
    notify(&[NotifyState::Ready, NotifyState::Status("serving")]);
}

/// Sends the watchdog signal at three times the required rate, as long as all runtimes schedule tasks. Otherwise
/// systemd restarts the process.
pub async fn run_watchdog(runtimes: [Handle; 2]) {
    let Some(watchdog) = sd_notify::watchdog_enabled() else { return };
    let mut beat = tokio::time::interval(watchdog / 3);
    loop {
        beat.tick().await;
        for runtime in &runtimes {
            if runtime.spawn(async {}).await.is_err() {
                // The runtime is shutting down, which has its own timeout.
                return;
            }
        }
        notify(&[NotifyState::Watchdog]);
    }
}

/// Reports an intended shutdown.
pub fn notify_stopping() {
    notify(&[NotifyState::Stopping, NotifyState::Status("stopping")]);
}

fn notify(states: &[NotifyState]) {
    if let Err(error) = sd_notify::notify(states) {
        tracing::warn!(%error, "the service manager could not be notified");
    }
}
