//! Polls the disk every second and raises its alarms.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use futures_util::future::{BoxFuture, join};
use livedrop_store::{LogMetrics, Reader};
use tokio_util::sync::CancellationToken;

use super::alarm::{self, SlowSyncDetector};
use super::{DiskHealth, space};

const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Below this the ballast is released, before a write fails.
const CRITICAL_BYTES: u64 = 8 << 20;

/// Thresholds of the disk alarms.
#[derive(Debug, Clone)]
pub struct Settings {
    pub data_dir: PathBuf,
    /// Bytes.
    pub reserve: u64,
    /// Bytes; recreated when there is enough free space.
    pub ballast: u64,
    /// The longest acceptable average sync; zero disables the check.
    pub slow_sync: Duration,
}

/// Runs until stopped.
pub fn watch(
    disk: Arc<DiskHealth>,
    settings: Settings,
    reader: Reader,
    stop: CancellationToken,
) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        disk.reserve_bytes.store(settings.reserve, Ordering::Relaxed);
        let watching = join(raise_alarms(&disk, &settings, &reader), probe(&disk, &settings.data_dir));
        stop.run_until_cancelled(watching).await;
    })
}

async fn raise_alarms(disk: &DiskHealth, settings: &Settings, reader: &Reader) {
    let mut slowness = SlowSyncDetector::new(settings.slow_sync);
    let mut synced = reader.metrics().log;
    let mut interval = crate::clock::interval(POLL_INTERVAL);
    loop {
        interval.tick().await;
        check_space(disk, settings).await;
        let metrics = reader.metrics();
        disk.update_tight(disk.free_bytes(), metrics.state_bytes);

        let slow = slowness.update(sync_time(&synced, &metrics.log));
        synced = metrics.log;
        if disk.slow.swap(slow, Ordering::Relaxed) != slow {
            let bound = settings.slow_sync;
            match slow {
                true => tracing::warn!(?bound, "disk_slow: syncs of this node take too long"),
                false => tracing::info!("syncs of this node are fast enough again"),
            }
        }
    }
}

/// Syncs the data directory again and again. In a quiet shop, the first write to meet a hang would otherwise be a
/// buyer's, and that of an address key or a picture would not be noticed at all.
async fn probe(disk: &DiskHealth, data_dir: &Path) {
    loop {
        tokio::time::sleep(POLL_INTERVAL).await;

        disk.probes().requested += 1;
        let data_dir = data_dir.to_owned();
        // A disk that fails has responded, and the next write ends the process.
        let _outcome = tokio::task::spawn_blocking(move || File::open(data_dir)?.sync_all()).await;
        disk.probes().completed += 1;
    }
}

async fn check_space(disk: &DiskHealth, settings: &Settings) {
    let Settings { data_dir, reserve, ballast, .. } = settings.clone();
    let was_full = disk.alarms().full;
    let sampled = tokio::task::spawn_blocking(move || {
        let mut free = space::free_bytes(&data_dir)?;
        if free < CRITICAL_BYTES && reserve > 0 && space::release_ballast(&data_dir) {
            free = space::free_bytes(&data_dir)?;
        }
        let full = alarm::is_full(was_full, free, reserve);
        if !full && space::has_room_for_ballast(free, reserve, ballast) {
            livedrop_store::create_ballast(&data_dir, ballast)?;
        }
        Ok::<_, std::io::Error>((free, full))
    });
    match sampled.await {
        Ok(Ok((free, full))) => {
            disk.free_bytes.store(free, Ordering::Relaxed);
            if disk.full.swap(full, Ordering::Relaxed) != full {
                match full {
                    true => tracing::error!(free, reserve, "disk_full: too little free space on the data disk"),
                    false => tracing::info!(free, reserve, "there is enough free space on the data disk again"),
                }
            }
        }
        Ok(Err(error)) => tracing::error!(%error, "the free space on the data disk cannot be determined"),
        Err(panicked) => tracing::error!(%panicked, "the free space on the data disk cannot be determined"),
    }
}

/// The average duration of the syncs between two polls. A sync in progress counts with its duration so far.
fn sync_time(before: &LogMetrics, now: &LogMetrics) -> Option<Duration> {
    let groups = now.groups_total.saturating_sub(before.groups_total);
    let micros = now.group_micros_total.saturating_sub(before.group_micros_total);
    let ended = micros.checked_div(groups);
    let lasting = Some(now.current_group_micros).filter(|micros| *micros > 0);
    ended.max(lasting).map(Duration::from_micros)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sync_in_progress_counts_with_its_duration_so_far() {
        let before = LogMetrics { groups_total: 10, group_micros_total: 1_000, ..LogMetrics::default() };
        assert_eq!(sync_time(&before, &before), None);
        let now = LogMetrics { groups_total: 14, group_micros_total: 9_000, ..before };
        assert_eq!(sync_time(&before, &now), Some(Duration::from_micros(2_000)));
        let hangs = LogMetrics { current_group_micros: 3_000_000, ..now };
        assert_eq!(sync_time(&now, &hangs), Some(Duration::from_secs(3)));
    }
}
