//! Limits the clusters on one machine, because tests run in parallel. One that measures times or sizes has at most one
//! other beside it.

use std::fs::File;
use std::time::Duration;

use anyhow::{Context, Result};
use rustix::fs::{FlockOperation, flock};
use rustix::io::Errno;

/// Clusters that may run at the same time: tests mostly wait. Five on two processors would fail for lack of processor
/// time.
const SLOTS: usize = 4;
/// How many of them a cluster takes that measures something.
const SLOTS_TO_MEASURE: usize = SLOTS - 1;
/// The interval at which a shared user looks for a free slot.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// Held while a cluster runs. File locks also work between processes, and end with them.
pub struct MachineLock {
    _locks: Vec<File>,
}

impl MachineLock {
    /// Waits until at most one other test cluster runs on this machine.
    pub fn for_measuring() -> Result<Self> {
        // In order, and a shared user never waits for a second slot, so there is no deadlock.
        let locks =
            (1..=SLOTS_TO_MEASURE).map(|slot| lock_slot(slot, FlockOperation::LockExclusive)).collect::<Result<_>>()?;
        Ok(Self { _locks: locks })
    }

    /// Waits for a free slot.
    pub fn shared() -> Result<Self> {
        loop {
            for slot in (1..=SLOTS).rev() {
                match lock_slot(slot, FlockOperation::NonBlockingLockExclusive) {
                    Err(error) if error.downcast_ref() == Some(&Errno::WOULDBLOCK) => {}
                    taken => return Ok(Self { _locks: vec![taken?] }),
                }
            }
            std::thread::sleep(POLL_INTERVAL);
        }
    }
}

fn lock_slot(number: usize, how: FlockOperation) -> Result<File> {
    let path = std::env::temp_dir().join(format!("livedrop-cluster-{number}.lock"));
    let file = File::create(&path).with_context(|| format!("opening {}", path.display()))?;
    flock(&file, how).with_context(|| format!("locking {}", path.display()))?;
    Ok(file)
}
