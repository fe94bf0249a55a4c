//! Disk faults: stalls, hangs, failures, full disks, and corruption of a file while its node is stopped. After corruption a node
//! may continue with correct data, or stop and be replaced, but it must never continue with wrong data.

use std::collections::BTreeMap;
use std::fs::{self, File, OpenOptions};
use std::io::{Read, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use tokio::task::JoinSet;

use super::{ActiveFault, FaultContext, InjectedFault, Injection, Target};
use crate::disks::Disks;

/// Why disk faults are not possible.
pub const NO_DISKS: &str = "the node has no disk of its own: mounting needs root, and joining nodes have none";

/// The duration of a stall, and the pause until the next.
const STALL: Duration = Duration::from_millis(400);
const STALL_GAP: Duration = Duration::from_millis(50);
/// How long a disk hangs.
pub const HANG: Duration = Duration::from_secs(30);

/// The leader's disk stalls repeatedly, so that each operation takes about half a second.
pub async fn slow(field: &mut FaultContext<'_>) -> Result<Injection> {
    let Some((disks, victim)) = target(field, Target::Leader).await else { return Ok(skipped()) };
    let (mut task, times) = (JoinSet::new(), Arc::new(AtomicU64::new(0)));
    let count = times.clone();
    task.spawn(async move {
        loop {
            if let Ok(frozen) = disks.freeze(victim) {
                count.fetch_add(1, Ordering::Relaxed);
                wait::delay(STALL).await;
                drop(frozen);
            }
            wait::delay(STALL_GAP).await;
        }
    });
    let what = format!("a disk that stalls for {} ms repeatedly", STALL.as_millis());
    Ok(Injection::Done(InjectedFault { what, nodes: vec![victim], active: ActiveFault::Repeating(task, times) }))
}

/// Delays each sync, on all nodes or on a random set of them.
pub fn slow_syncs(field: &mut FaultContext<'_>) -> Result<Injection> {
    let mut nodes = field.shuffled();
    if field.rng.below(3) > 0 {
        nodes.truncate(1 + field.rng.below(nodes.len() as u64) as usize);
    }

    let delay = Duration::from_millis(100 * (1 + field.rng.below(4)));
    nodes.iter().try_for_each(|id| field.cluster.set_sync_delay(*id, delay))?;
    let what = format!("syncs of {} ms", delay.as_millis());
    Ok(Injection::Done(InjectedFault { what, nodes: nodes.clone(), active: ActiveFault::SlowSyncs(nodes) }))
}

/// No sync of a node returns until the fault is healed. The victim is as often the leader as a follower.
pub async fn hang(field: &mut FaultContext<'_>) -> Result<Injection> {
    let (target, whose) = match field.rng.below(2) {
        0 => (Target::Leader, "the leader's"),
        _ => (Target::Follower, "a follower's"),
    };
    let Some(victim) = field.choose_nodes(target).await.first().copied() else {
        return Ok(Injection::Skipped("no such node runs".to_owned()));
    };

    field.cluster.set_sync_delay(victim, Duration::from_secs(3_600))?;
    let what = format!("{whose} disk hangs");
    Ok(Injection::Done(InjectedFault { what, nodes: vec![victim], active: ActiveFault::SlowSyncs(vec![victim]) }))
}

/// All writes of a node fail until its disk is restored.
pub async fn failing(field: &mut FaultContext<'_>) -> Result<Injection> {
    let Some((disks, victim)) = target(field, Target::One).await else { return Ok(skipped()) };
    disks.fail(victim)?;
    let what = "a failing disk".to_owned();
    Ok(Injection::Done(InjectedFault { what, nodes: vec![victim], active: ActiveFault::DiskGone(disks, victim) }))
}

pub async fn full(field: &mut FaultContext<'_>) -> Result<Injection> {
    let Some((disks, victim)) = target(field, Target::One).await else { return Ok(skipped()) };
    disks.fill(victim)?;
    let what = "a full disk".to_owned();
    Ok(Injection::Done(InjectedFault { what, nodes: vec![victim], active: ActiveFault::DiskFull(disks, victim) }))
}

async fn target(field: &mut FaultContext<'_>, target: Target) -> Option<(Arc<Disks>, usize)> {
    let victim = field.choose_nodes(target).await.first().copied();
    field.hardware.disks.clone().zip(victim).filter(|(disks, victim)| disks.has(*victim))
}

fn skipped() -> Injection {
    Injection::Skipped(NO_DISKS.to_owned())
}

/// The block size of a disk.
const BLOCK: u64 = 4_096;

pub async fn corrupt(field: &mut FaultContext<'_>) -> Result<Injection> {
    let Some(victim) = field.choose_nodes(Target::One).await.first().copied() else {
        return Ok(Injection::Skipped("no node runs".to_owned()));
    };
    field.cluster.kill(victim)?;
    let what = corrupt_one_file(&field.cluster.data_directory(victim), &mut field.rng)?;
    field.cluster.start(victim)?;
    Ok(Injection::Done(InjectedFault { what, nodes: vec![victim], active: ActiveFault::Damaged(victim) }))
}

/// Whether a node is ready after its disk was corrupted, and has not stopped.
pub async fn survives_corruption(cluster: &mut Cluster, id: usize) -> Result<bool> {
    wait::until("a damaged node to be ready, or to end", STATE_TIMEOUT, async || {
        if cluster.has_ended(id)? {
            return Ok(false);
        }
        ensure!(cluster.is_ready(id).await, "it runs and is not ready");
        Ok(true)
    })
    .await
}

/// Replaces a broken node by a new one, as an operator does.
pub async fn replace_node(cluster: &mut Cluster, id: usize) -> Result<()> {
    let (_, peer, http) = cluster.next_node();
    cluster.add_member(&["member", "replace", &id.to_string(), &peer, "--http", &http]).await?;
    if cluster.is_running(id) {
        cluster.wait_exit(id).await?;
    }
    cluster.mark_removed(id);
    Ok(())
}

/// Corrupts one file of a random kind, and describes it.
fn corrupt_one_file(data: &Path, rng: &mut SeededRng) -> Result<String> {
    let mut kinds = BTreeMap::<String, Vec<PathBuf>>::new();
    collect(data, data, &mut kinds)?;
    let count = kinds.len() as u64;
    let files = kinds.into_values().nth(rng.below(count.max(1)) as usize).context("a data directory has files")?;
    let path = &files[rng.below(files.len() as u64) as usize];
    let length = fs::metadata(path)?.len();
    let mut file = OpenOptions::new().read(true).write(true).open(path)?;
    let at = rng.below(length);
    let how = match rng.below(4) {
        0 | 1 => {
            let bit = rng.below(8);
            flip_bit(&mut file, at, 1 << bit)?;
            format!("bit {bit} of byte {at} flipped")
        }
        2 => {
            let (from, to) = (at / BLOCK * BLOCK, (at / BLOCK * BLOCK + BLOCK).min(length));
            file.seek(SeekFrom::Start(from))?;
            file.write_all(&vec![0; (to - from) as usize])?;
            format!("bytes {from} to {to} are zeros")
        }
        _ => {
            file.set_len(at)?;
            format!("cut off at byte {at}")
        }
    };
    file.sync_all()?;
    Ok(format!("{} of {length} bytes: {how}", path.strip_prefix(data).unwrap_or(path).display()))
}

fn flip_bit(file: &mut File, at: u64, bit: u8) -> Result<()> {
    let mut byte = [0];
    file.seek(SeekFrom::Start(at))?;
    file.read_exact(&mut byte)?;
    file.seek(SeekFrom::Start(at))?;
    Ok(file.write_all(&[byte[0] ^ bit])?)
}

/// Groups files by folder and type, so that rare types are chosen as often as others.
fn collect(top: &Path, folder: &Path, kinds: &mut BTreeMap<String, Vec<PathBuf>>) -> Result<()> {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            collect(top, &path, kinds)?;
            continue;
        }
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        // Log files of a program are no data, and an empty file has nothing to corrupt.
        if name.starts_with("LOG") || name == "LOCK" || name == "operator.token" || fs::metadata(&path)?.len() == 0 {
            continue;
        }
        let kind = match name.rsplit_once('.') {
            Some((_, extension)) => extension.to_owned(),
            None => name.trim_end_matches(|it: char| it.is_ascii_digit()).to_owned(),
        };
        let place = folder.strip_prefix(top).unwrap_or(folder).components().next();
        let place = place.map(|it| it.as_os_str().to_string_lossy().into_owned()).unwrap_or_default();
        kinds.entry(format!("{place}/{kind}")).or_default().push(path);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exactly_one_file_is_corrupted_and_every_kind_is_chosen() {
        let mut damaged = std::collections::BTreeSet::new();
        for seed in 0..60 {
            let folder = tempfile::tempdir().unwrap();
            let files = ["log/000004.log", "log/000007.sst", "log/000008.sst", "log/CURRENT", "IDENTITY"];
            fs::create_dir(folder.path().join("log")).unwrap();
            for file in files {
                fs::write(folder.path().join(file), vec![7; 10_000]).unwrap();
            }
            corrupt_one_file(folder.path(), &mut SeededRng::new(seed)).unwrap();
            let is_spoiled = |file: &&&str| fs::read(folder.path().join(file)).unwrap() != vec![7; 10_000];
            let spoiled: Vec<_> = files.iter().filter(is_spoiled).collect();
            assert_eq!(spoiled.len(), 1);
            damaged.insert(*spoiled[0]);
        }
        assert_eq!(damaged.len(), 5, "{damaged:?}");
    }
}
