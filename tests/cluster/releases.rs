//! A real node opens the data and the backups of released programs, upgrades them, and serves them.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::{Account, PASSWORD};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};

/// The data directories that `raft-store/tests/releases/mod.rs` replays.
const ARCHIVES: &str = "../raft-store/tests/releases";
/// The state version of the last release, from which a node serves.
const OLDEST_SERVED: u64 = 9;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_data_of_every_release_is_served_backed_up_and_restored() {
    let files = std::fs::read_dir(ARCHIVES).unwrap().map(|file| file.unwrap().path());
    let archives: Vec<PathBuf> = files.filter(|path| path.extension().is_some_and(|it| it == "gz")).collect();
    assert!(archives.len() >= 6, "{archives:?}");

    for archive in archives {
        let run = async |cluster: &mut Cluster| open_and_restore(cluster, &archive).await;
        let ran = Cluster::before_start(Options::of(1), run).await;
        ran.with_context(|| archive.display().to_string()).unwrap();
    }
}

async fn open_and_restore(cluster: &mut Cluster, archive: &Path) -> Result<()> {
    let cluster_id = unpack(archive, &cluster.data_directory(1))?;
    cluster.rename(&cluster_id)?;
    let opened = start_and_read(cluster).await?;

    let backup = cluster.folder().join("backup");
    let backup = backup.to_str().context("the path is text")?;
    tokio::task::block_in_place(|| cluster.operate(&["backup", backup]))?;
    cluster.stop(1).await?;
    std::fs::remove_dir_all(cluster.data_directory(1))?;

    cluster.rename("restored")?;
    cluster.run_livedropd(1, &["restore", "--from", backup, "--of", &cluster_id])?;
    let restored = start_and_read(cluster).await?;
    ensure!(restored == opened, "{restored:?} was restored from {opened:?}");
    Ok(())
}

/// Returns the id of the cluster that the data belongs to.
fn unpack(archive: &Path, directory: &Path) -> Result<String> {
    std::fs::create_dir_all(directory)?;
    let status = Command::new("tar").arg("-xzf").arg(archive).arg("-C").arg(directory).status()?;
    ensure!(status.success(), "tar ended with {status}");

    let identity = std::fs::read_to_string(directory.join("IDENTITY"))?;
    let cluster_id = identity.lines().find_map(|line| line.strip_prefix("cluster = "));
    Ok(cluster_id.context("the identity names the cluster")?.to_owned())
}

/// The ids of what a shop has.
#[derive(Debug, PartialEq)]
struct Content {
    accounts: Vec<String>,
    products: Vec<String>,
    sales: Vec<String>,
}

async fn start_and_read(cluster: &mut Cluster) -> Result<Content> {
    cluster.start(1)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;

    let api = cluster.api();
    let url = cluster.url(1);
    let view = api.get(&format!("{url}/v1/cluster"), None).await?.body;
    ensure!(view["rules"].as_u64() >= Some(OLDEST_SERVED), "it is ready with {view}");

    let ids = |items: &[serde_json::Value]| items.iter().map(|item| item["id"].to_string()).collect();
    let operator = cluster.operator(1)?;
    let accounts = api.list(&format!("{url}/v1/admin/accounts"), Some(&operator)).await?;
    let products = api.list(&format!("{url}/v1/products"), None).await?;

    // Old releases lack the index of sales, so this list needs the backfill that a ready node has finished.
    let mut sales = Vec::new();
    for creator in accounts.iter().filter(|account| account["role"] == "creator" && account["disabled_at"].is_null()) {
        api.set_password(url, &operator, creator["id"].as_str().context("an account has an id")?).await?;
        let credentials = serde_json::json!({ "email": creator["email"], "password": PASSWORD });
        let session = api.post(&format!("{url}/v1/sessions"), None, credentials).await?;
        // Some have a second factor.
        let Some(token) = session.body["access_token"].as_str() else { continue };
        let seller = Account { token: token.to_owned(), ..operator.clone() };
        sales.extend(api.list(&format!("{url}/v1/me/sales"), Some(&seller)).await?);
    }

    ensure!(!products.is_empty() && !sales.is_empty(), "{} products and {} sales", products.len(), sales.len());
    Ok(Content { accounts: ids(&accounts), products: ids(&products), sales: ids(&sales) })
}
