//! A node that lacks entries which it has acknowledged stops, stays stopped, and says what to do.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::buyer::Purchase;
use livedrop_harness::workload::shop::Shop;

use super::Report;

/// The exit code of a node that refuses its data directory.
const REFUSED_EXIT_CODE: i32 = 78;
const PURCHASES: usize = 20;

/// How a node loses entries.
#[derive(Debug, Clone, Copy)]
pub enum Loss {
    /// The leader's write-ahead log is cut short. No other node knows what it had stored.
    LogCutShort,
    /// A follower's whole directory is replaced by an older copy. Only the leader knows what it had stored.
    OlderCopy,
}

/// A long election timeout: only the leader that received an acknowledgement can recognize an older copy, and a busy
/// machine must not replace it.
pub fn options(options: Options) -> Options {
    options.set("raft", "election_timeout_min_ms", 2_000).set("raft", "election_timeout_max_ms", 4_000)
}

pub async fn run(cluster: &mut Cluster, seed: &SeededRng, loss: Loss) -> Result<Report> {
    let mut report = Report::new(&format!("a node loses acknowledged entries: {loss:?}"));
    let shop = Shop::open(cluster, seed.seed(), 1).await?;
    let drop_id = shop.open_drop(1_000, 0).await?;
    let (victim, cause) = match loss {
        Loss::LogCutShort => (cut_log_short(cluster, &shop, &drop_id).await?, "has lost its end"),
        Loss::OlderCopy => (put_back_older_copy(cluster, &shop, &drop_id).await?, "no longer has it"),
    };
    for _ in 0..2 {
        let known = cluster.log_text(victim)?.len();
        cluster.start(victim)?;
        let status = cluster.wait_exit(victim).await?;
        let output = cluster.log_text(victim)?.split_off(known);
        ensure!(status.code() == Some(REFUSED_EXIT_CODE), "it exited with {status}: {output}");
        ensure!(output.contains(cause) && output.contains("replace this node"), "cause or advice is missing: {output}");
    }
    report.add_line(format!("node {victim} exits with {REFUSED_EXIT_CODE} at each start"));
    sell(cluster, &shop, &drop_id, "after").await?;
    Ok(report)
}

async fn cut_log_short(cluster: &mut Cluster, shop: &Shop, drop_id: &str) -> Result<usize> {
    sell(cluster, shop, drop_id, "before").await?;
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.kill(leader)?;
    let file = newest_write_ahead_log(&cluster.data_directory(leader).join("log"))?;
    let bytes = std::fs::read(&file)?;
    let used = bytes.iter().rposition(|byte| *byte != 0).context("the log is empty")?;
    std::fs::write(&file, &bytes[..used / 4])?;
    Ok(leader)
}

fn newest_write_ahead_log(folder: &Path) -> Result<PathBuf> {
    let paths = std::fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    let logs = paths.into_iter().filter(|path| path.extension().is_some_and(|extension| extension == "log"));
    logs.max().context("there is no write-ahead log")
}

async fn put_back_older_copy(cluster: &mut Cluster, shop: &Shop, drop_id: &str) -> Result<usize> {
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let follower = cluster.ids().into_iter().find(|id| *id != leader).context("there is no follower")?;
    let (data, copy) = (cluster.data_directory(follower), cluster.folder().join("older-copy"));
    cluster.stop(follower).await?;
    ensure!(Command::new("cp").arg("-a").arg(&data).arg(&copy).status()?.success(), "copying {}", data.display());
    cluster.start(follower)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;
    sell(cluster, shop, drop_id, "before").await?;
    cluster.stop(follower).await?;
    std::fs::remove_dir_all(&data)?;
    std::fs::rename(&copy, &data)?;
    Ok(follower)
}

/// Sells some units, and waits until all running nodes have applied that.
async fn sell(cluster: &mut Cluster, shop: &Shop, drop_id: &str, mark: &str) -> Result<()> {
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    for number in 0..PURCHASES {
        let purchase = Purchase { drop_id: drop_id.to_owned(), buyer: 0, key: format!("{mark}-{number}"), quantity: 1 };
        ensure!(shop.buy(&purchase, leader, STATE_TIMEOUT).await.is_ok(), "purchase {number} {mark} the loss failed");
    }
    let index = cluster.applied_index(leader).await?;
    cluster.wait_applied(index, STATE_TIMEOUT).await
}
