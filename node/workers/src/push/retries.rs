//! Sends pushes again while their service is busy or down, for as long as they are of use.
//!
//! They wait in this node's memory. The log would need a row for each device, and the inbox and the email are the durable
//! messages.

use std::sync::Arc;
use std::time::Duration;

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::notifying::messaging::{self, BATCH_MAX, Device, GoneDevice, MarkUnreachable};
use livedrop_domain::{AccountId, FatalError, Timestamp, View};
use tokio::time::sleep;

use super::message::Message;
use super::sender::PushSender;

const FIRST_PAUSE: Duration = Duration::from_secs(5);
const PAUSE_MAX: Duration = Duration::from_secs(300);
/// Applying and the requests of a thread wait for a read, so it takes about a millisecond.
const DEVICES_PER_READ: usize = 20;

/// What an account would be told now.
pub(super) enum Current {
    Message(Message),
    /// It is not true at the moment, and may be again.
    NotNow,
    Over,
}

/// Runs until each device has its push, is gone, or has nothing to be told any more.
pub(super) async fn retry(
    backend: Arc<dyn Backend>,
    sender: PushSender,
    mut waiting: Vec<(AccountId, Device)>,
    write: impl Fn(&dyn View, AccountId, Timestamp) -> Result<Current, FatalError> + Send + Sync,
) {
    let Some(_room) = sender.room_for_deferred(waiting.len()) else {
        tracing::warn!(pushes = waiting.len(), "too many push notifications wait for their service, so these are lost");
        return;
    };

    let mut pause = FIRST_PAUSE;
    while !waiting.is_empty() {
        sleep(pause).await;
        pause = (2 * pause).min(PAUSE_MAX);
        match try_once(&*backend, &sender, &waiting, &write).await {
            Ok(left) => waiting = left,
            Err(fault) => return tracing::error!(%fault, "push notifications could not be written"),
        }
    }
}

/// Returns the devices that still wait.
async fn try_once(
    backend: &dyn Backend,
    sender: &PushSender,
    waiting: &[(AccountId, Device)],
    write: &(impl Fn(&dyn View, AccountId, Timestamp) -> Result<Current, FatalError> + Sync),
) -> Result<Vec<(AccountId, Device)>, FatalError> {
    let mut pushes = Vec::new();
    let mut left = Vec::new();
    for devices in waiting.chunks(DEVICES_PER_READ) {
        let now = backend.now();
        read_state(backend, |view| {
            for (account, device) in devices {
                // Its owner may have signed out on it.
                if !messaging::channels(view, *account)?.devices.contains(device) {
                    continue;
                }
                match write(view, *account, now)? {
                    Current::Message(message) => pushes.push((*account, device.clone(), Arc::new(message))),
                    Current::NotNow => left.push((*account, device.clone())),
                    Current::Over => {}
                }
            }
            Ok(())
        })?;
        tokio::task::yield_now().await;
    }

    let Some(keys) = read_state(backend, messaging::keys)?.value else { return Ok(Vec::new()) };
    let report = sender.send(&Arc::new(keys), pushes).await.await.unwrap_or_default();
    remove_gone(backend, &report.gone).await;
    left.extend(report.deferred);
    Ok(left)
}

pub(super) async fn remove_gone(backend: &dyn Backend, gone: &[GoneDevice]) {
    for devices in gone.chunks(BATCH_MAX) {
        let gone = MarkUnreachable { devices: devices.to_vec(), emails: Vec::new() };
        // If this fails, the next push to them finds out again.
        backend.propose_typed("push", gone).await.ok();
    }
}
