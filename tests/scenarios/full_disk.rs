//! Fills the disks completely, first of one node, then of all. Nothing acknowledged is lost, reads continue, and the
//! service recovers automatically when there is space.

use std::fs::{self, File};
use std::io::Write;
use std::path::PathBuf;
use std::process::Command;
use std::time::Instant;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::outcome::Outcome;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::buyer::Purchase;
use livedrop_harness::workload::shop::Shop;

use super::{Report, conclude};

const BUYERS: usize = 20;
const MIB: usize = 1 << 20;
/// The size of each disk, and of the reserved space.
const DISK_BYTES: usize = 256 * MIB;
const RESERVED_BYTES: usize = 48 * MIB;
const BALLAST_BYTES: usize = 24 * MIB;

/// A tmpfs for each node, unmounted when dropped.
pub struct TmpfsDisks {
    folder: tempfile::TempDir,
    mounted: Vec<PathBuf>,
}

impl TmpfsDisks {
    /// None if this process may not mount file systems.
    pub fn mount(count: usize) -> Result<Option<Self>> {
        if !rustix::process::geteuid().is_root() {
            return Ok(None);
        }
        let mut disks =
            TmpfsDisks { folder: tempfile::Builder::new().prefix("livedrop-full-disks-").tempdir()?, mounted: vec![] };
        for id in 1..=count {
            let place = disks.folder.path().join(id.to_string());
            fs::create_dir(&place)?;
            let size = format!("size={DISK_BYTES},mode=0700");
            let mounted =
                Command::new("mount").args(["-t", "tmpfs", "-o", &size, "livedrop-test"]).arg(&place).status();
            if !mounted.is_ok_and(|status| status.success()) {
                return Ok(None);
            }
            disks.mounted.push(place);
        }
        Ok(Some(disks))
    }

    fn filler(&self, id: usize) -> PathBuf {
        self.mounted[id - 1].join("filler")
    }

    /// Fills the disk completely.
    fn fill(&self, id: usize) -> Result<()> {
        let mut file = File::create(self.filler(id))?;
        let mut block = vec![7_u8; MIB];
        while !block.is_empty() {
            if file.write_all(&block).is_err() {
                block.truncate(block.len() / 2);
            }
        }
        Ok(())
    }

    /// Removes the ballast file, as the node does on a full disk; writes may fail before it has noticed.
    fn remove_ballast(&self, id: usize) -> Result<()> {
        match fs::remove_file(self.mounted[id - 1].join("BALLAST")) {
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => Err(error).context("removing the ballast"),
            _ => Ok(()),
        }
    }

    fn free(&self, id: usize) -> Result<()> {
        fs::remove_file(self.filler(id)).context("removing the filler")
    }
}

impl Drop for TmpfsDisks {
    fn drop(&mut self) {
        for place in &self.mounted {
            // A mount that remains can be identified by its name.
            let _stays = Command::new("umount").arg("-l").arg(place).status();
        }
    }
}

/// Three nodes with these disks.
pub fn options(disks: &TmpfsDisks) -> Options {
    Options::three()
        .in_folder(disks.folder.path())
        .set("storage", "reserve_bytes", RESERVED_BYTES)
        .set("storage", "ballast_bytes", BALLAST_BYTES)
        .set("storage", "write_buffer_bytes", 4 * MIB)
}

/// A drop with recorded purchases.
struct Sale {
    shop: Shop,
    drop_id: String,
    next: usize,
}

impl Sale {
    fn next(&mut self) -> Purchase {
        self.next += 1;
        Purchase {
            drop_id: self.drop_id.clone(),
            buyer: self.next % BUYERS,
            key: format!("key-{}", self.next),
            quantity: 1,
        }
    }
}

pub async fn run(cluster: &mut Cluster, disks: &TmpfsDisks, seed: &SeededRng) -> Result<Report> {
    let mut report = Report::new("one full disk, then three");
    let shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let drop_id = shop.open_drop(100_000, 0).await?;
    let mut selling = Sale { shop, drop_id, next: 0 };

    let first = cluster.wait_leader(STATE_TIMEOUT).await?;
    disks.fill(first)?;
    let began = Instant::now();
    wait::until("the full node to be not ready", STATE_TIMEOUT, async || {
        restart_exited(cluster)?;
        wait_not_ready(cluster, &selling.shop, first).await
    })
    .await?;
    for _ in 0..50 {
        let purchase = selling.next();
        let node = 1 + first % 3;
        ensure!(selling.shop.buy(&purchase, node, STATE_TIMEOUT).await.is_ok(), "two nodes have room");
    }
    let leader = wait::until("another leader", STATE_TIMEOUT, async || {
        restart_exited(cluster)?;
        let leader = cluster.leader_of(1 + first % 3).await?.context("there is no leader")?;
        ensure!(leader != first, "the full one leads");
        Ok(leader)
    })
    .await?;
    report.add_line(format!(
        "node {first} full: node {leader} leads and 50 of 50 purchases succeeded, within {} ms",
        began.elapsed().as_millis()
    ));

    let others: Vec<usize> = cluster.ids().into_iter().filter(|id| *id != first).collect();
    others.iter().try_for_each(|id| disks.fill(*id))?;
    let refused = wait::until("writes to be refused", STATE_TIMEOUT, async || {
        restart_exited(cluster)?;
        let purchase = selling.next();
        match selling.shop.attempt(&purchase, others[0]).await {
            Outcome::Refused { reason } if reason.contains("disk_full") => Ok(reason),
            other => anyhow::bail!("{other:?}"),
        }
    })
    .await?;
    let stock = wait::until("a read", STATE_TIMEOUT, async || {
        restart_exited(cluster)?;
        selling.shop.read_stock(others[0], &selling.drop_id, false).await
    })
    .await?;
    ensure!(stock.held >= 50, "a read on a full disk lost purchases: {stock:?}");
    report.add_line(format!("all full: writes are answered {refused}, reads go on ({} held)", stock.held));
    wait::until("a node with room to be invited", STATE_TIMEOUT, async || {
        restart_exited(cluster)?;
        cluster.operate(&["member", "token"])
    })
    .await?;

    // The ballast and its space are used up too: the node cannot even start.
    let waits = others[1];
    if !cluster.has_ended(waits)? {
        cluster.kill(waits)?;
    }
    disks.remove_ballast(waits)?;
    disks.fill(waits)?;
    cluster.start(waits)?;
    wait::until("a node to report that it waits for free space", STATE_TIMEOUT, async || {
        // The ballast may suffice for an attempt that fails.
        restart_exited(cluster)?;
        let url = cluster.url(waits);
        let ready = selling.shop.api.get(&format!("{url}/readyz"), None).await?;
        let message = ready.body.as_str().unwrap_or_default();
        ensure!(
            ready.status == 503 && message.contains("the node starts once there is enough space"),
            "{} {message}",
            ready.status
        );
        let lives = selling.shop.api.get(&format!("{url}/livez"), None).await?;
        ensure!(lives.status == 200, "a supervisor must not restart it: {}", lives.status);
        Ok(())
    })
    .await?;
    report.add_line(format!("node {waits} started on a full disk: it runs, and waits for free space"));

    cluster.ids().into_iter().try_for_each(|id| disks.free(id))?;
    let began = Instant::now();
    wait::until("all nodes to be ready again", STATE_TIMEOUT, async || {
        restart_exited(cluster)?;
        for id in cluster.ids() {
            let ready = selling.shop.api.get(&format!("{}/readyz", cluster.url(id)), None).await?;
            ensure!(ready.status == 200, "node {id}: {}", ready.body);
        }
        Ok(())
    })
    .await?;
    for id in cluster.ids() {
        let purchase = selling.next();
        // The other nodes report free space within a second.
        wait::until("every node to sell again", STATE_TIMEOUT, async || {
            let outcome = selling.shop.attempt(&purchase, id).await;
            ensure!(outcome.is_ok(), "node {id}: {outcome:?}");
            Ok(())
        })
        .await?;
    }
    report.add_line(format!("free space again: all ready and selling after {} ms", began.elapsed().as_millis()));
    conclude(cluster, &mut selling.shop, &mut report).await?;
    Ok(report)
}

/// Restarts nodes that exited after a failed write, as a supervisor does.
fn restart_exited(cluster: &mut Cluster) -> Result<()> {
    for id in cluster.ids() {
        if cluster.has_ended(id)? {
            cluster.start(id)?;
        }
    }
    Ok(())
}

async fn wait_not_ready(cluster: &Cluster, shop: &Shop, id: usize) -> Result<()> {
    let ready = shop.api.get(&format!("{}/readyz", cluster.url(id)), None).await?;
    let message = ready.body.as_str().unwrap_or_default().to_owned();
    ensure!(ready.status == 503 && message.contains("[-]disk"), "node {id}: {} {message}", ready.status);
    Ok(())
}
