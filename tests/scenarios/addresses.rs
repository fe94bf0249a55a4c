//! Addresses are gone after their retention: no file has their text, and none has a key that opens what is left of them,
//! also not in backups that were made before.

use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail, ensure};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use livedrop_harness::api::Account;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use super::Report;

/// How long an address is kept after its order was sent.
const KEEP_DAYS: u64 = 1;
/// How far all clocks are moved.
const DAYS_LATER: i64 = 3;
const ORDERS: usize = 6;

/// A cluster whose clocks can be moved, with a short retention.
pub fn options(options: Options) -> Options {
    options.with_own_clocks().set("delivery", "keep_address_days", KEEP_DAYS)
}

pub async fn run(cluster: &mut Cluster, seed: &SeededRng) -> Result<Report> {
    let mut report = Report::new(&format!("{ORDERS} delivery addresses, {DAYS_LATER} days later"));
    ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
    // Hexadecimal, so that it is the same in all variants of base64. Of two texts, one is kept.
    let mut rng = seed.clone();
    let [deleted, kept] = [(); 2].map(|()| format!("{:016x}{:016x}", rng.next_u64(), rng.next_u64()));
    let shop = Shop::open(cluster, seed.seed(), 1).await?;
    let orders = sell(&shop, &deleted, &kept).await?;
    let (waiting, sent) = orders.split_last().context("there are orders")?;
    for order in sent {
        shop.ship(order, "1").await?.expect_status(200, "sending a parcel")?;
    }

    let backups = ["before", "after"].map(|name| cluster.folder().join(name));
    operate(cluster, &["snapshot"])?;
    operate(cluster, &["backup", text(&backups[0])?])?;
    let ids = cluster.ids();
    let old_keys = wait::until("every node to have the keys", STATE_TIMEOUT, async || {
        let keys = ids.iter().map(|id| read_keys(cluster, *id)).collect::<Result<Vec<_>>>()?;
        ensure!(!keys[0].is_empty() && keys.iter().all(|of_node| *of_node == keys[0]), "they have {}", keys.len());
        Ok(keys[0].clone())
    })
    .await?;
    let readable = count_readable(cluster, &shop, &shop.creator, &orders, &deleted).await?;
    ensure!(readable == ORDERS, "{readable} addresses can be read");
    let secrets: BTreeSet<String> =
        old_keys.iter().filter_map(|line| line.split(' ').next_back()).map(str::to_owned).collect();
    let with_keys = files_with(cluster.folder(), &secrets)?;
    ensure!(with_keys.len() == ids.len() + 1, "the nodes and the backup have the keys: {with_keys:?}");

    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let away = ids.iter().copied().find(|id| *id != leader).context("there are followers")?;
    cluster.stop(away).await?;
    for id in cluster.running() {
        cluster.move_clock(id, DAYS_LATER * 86_400)?;
    }
    let creator = sign_in(cluster, &shop).await?;
    wait::until("the addresses of sent orders to be deleted", STATE_TIMEOUT, async || {
        let left = count_readable(cluster, &shop, &creator, sent, &deleted).await?;
        ensure!(left == 0, "{left} can be read");
        Ok(())
    })
    .await?;
    let is_kept = count_readable(cluster, &shop, &creator, std::slice::from_ref(waiting), &deleted).await? == 1;
    ensure!(is_kept, "the address of an order that waits for its parcel is gone");
    cluster.start(away)?;
    cluster.move_clock(away, DAYS_LATER * 86_400)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;
    wait::until("every node to destroy the old keys", STATE_TIMEOUT, async || {
        for id in &ids {
            ensure!(read_keys(cluster, *id)?.is_disjoint(&old_keys), "node {id} has them");
        }
        Ok(())
    })
    .await?;
    operate(cluster, &["backup", text(&backups[1])?])?;

    for id in &ids {
        cluster.stop(*id).await?;
    }
    let found = files_with(cluster.folder(), &BTreeSet::from([kept]))?;
    for place in ids.iter().map(|id| cluster.data_directory(*id)).chain(backups.clone()) {
        ensure!(found.iter().any(|file| file.starts_with(&place)), "the search misses a text in {}", place.display());
    }
    let found = files_with(cluster.folder(), &forms(&deleted).chain(secrets).collect())?;
    ensure!(found.is_empty(), "an address or an old key is in {found:?}");
    report.add_line("no address and no old key is in any data directory, snapshot or backup");

    // Outside the folder, and only now: the keys that an operator should not have kept.
    let folder = tempfile::tempdir()?;
    let copy = folder.path().join("old.keys");
    std::fs::write(&copy, old_keys.iter().map(|line| format!("{line}\n")).collect::<String>())?;
    cluster.rename("restored")?;
    let command = ["restore", "--from", text(&backups[0])?, "--of", "test"];
    let former: [&str; 2] = ["--keys", text(&copy)?];
    for (keys, expected) in [(&former[..], ORDERS), (&former[..0], 0)] {
        restore(cluster, &[&command[..], keys].concat()).await?;
        let creator = sign_in(cluster, &shop).await?;
        let readable = count_readable(cluster, &shop, &creator, &orders, &deleted).await?;
        ensure!(readable == expected, "{readable} addresses of the old backup can be read, and not {expected}");
    }
    report.add_line("the backup from before shows them with the keys from before, and none with the newest");
    Ok(report)
}

/// A cluster starts empty under its old id, and the next backup is made before anybody restores: the addresses of the
/// earlier backup stay readable.
pub async fn run_with_lost_data(cluster: &mut Cluster, seed: &SeededRng) -> Result<Report> {
    let mut report = Report::new("a backup of a cluster that has lost its data");
    let shop = Shop::open(cluster, seed.seed(), 1).await?;
    let orders = sell(&shop, "Ada", "Olga").await?;
    let sold_at = cluster.hashes().await?[0].index;
    cluster.wait_applied(sold_at, STATE_TIMEOUT).await?;
    let [good, empty, no_keys] = ["monday", "tuesday", "no.keys"].map(|name| cluster.folder().join(name));
    operate(cluster, &["backup", text(&good)?])?;
    for id in cluster.ids() {
        cluster.stop(id).await?;
        std::fs::remove_dir_all(cluster.data_directory(id))?;
    }
    for id in cluster.ids() {
        cluster.start(id)?;
    }
    cluster.wait_ready(STATE_TIMEOUT).await?;
    let error = operate(cluster, &["backup", text(&empty)?]).err().context("the backup reports nothing")?;
    ensure!(format!("{error:#}").contains("may have lost its data"), "{error:#}");

    let verify = ["backup", "verify", text(&good)?, "--complete"];
    operate(cluster, &verify)?;
    let error = operate(cluster, &[&verify[..], &["--keys", text(&no_keys)?]].concat()).err();
    let error = format!("{:#}", error.context("it is complete without keys")?);
    ensure!(error.contains(&format!("cannot be read without them: {ORDERS}")), "{error}");
    cluster.rename("restored")?;
    restore(cluster, &["restore", "--from", text(&good)?]).await?;
    let creator = sign_in(cluster, &shop).await?;
    let readable = count_readable(cluster, &shop, &creator, &orders, "Ada").await?;
    ensure!(readable == ORDERS, "{readable} addresses can be read");
    report.add_line("the keys were kept, and all addresses of the earlier backup can be read");
    Ok(report)
}

/// Sells units of a drop that is sent, each to an address with the text `deleted`. The seller has the text `kept`, twice:
/// a file may be written in blocks, and one of them end in the middle of a text.
async fn sell(shop: &Shop, deleted: &str, kept: &str) -> Result<Vec<String>> {
    let postage = json!({ "amount": 490, "currency": "EUR" });
    let seller = [kept, kept].join(", ");
    let new = json!({
        "product_id": shop.product(), "stock": ORDERS, "seller": seller,
        "ships_to": [{ "country": "DE", "postage": postage }],
    });
    let drop_id = shop.open_drop_with(new).await?;
    let mut orders = Vec::new();
    for number in 0..ORDERS {
        orders.push(shop.buy_parcel(&drop_id, 0, &format!("order-{number}"), deleted).await?);
    }
    Ok(orders)
}

/// The creator with a new session: one from before is over when the clocks were moved or the cluster was restored.
async fn sign_in(cluster: &Cluster, shop: &Shop) -> Result<Account> {
    let node = *cluster.running().first().context("no node runs")?;
    shop.api.sign_in(cluster.url(node), &shop.creator.name).await
}

/// The number of orders whose address the creator can read.
async fn count_readable(
    cluster: &Cluster,
    shop: &Shop,
    creator: &Account,
    orders: &[String],
    name: &str,
) -> Result<usize> {
    let node = *cluster.running().first().context("no node runs")?;
    let mut readable = 0;
    for order in orders {
        let url = format!("{}/v1/orders/{order}/address", cluster.url(node));
        let answer = shop.api.get(&url, Some(creator)).await?;
        match answer.status {
            200 if answer.body["name"] == name => readable += 1,
            404 => {}
            _ => bail!("{order}: {} {}", answer.status, answer.body),
        }
    }
    Ok(readable)
}

/// The lines of a node's file of keys.
fn read_keys(cluster: &Cluster, id: usize) -> Result<BTreeSet<String>> {
    let text = std::fs::read_to_string(cluster.data_directory(id).join("address.keys"))?;
    Ok(text.lines().map(str::to_owned).collect())
}

/// A text as files may have it: plain, and in base64 at each of its three positions.
fn forms(text: &str) -> impl Iterator<Item = String> {
    let encoded = [0, 1, 2].map(|before| BASE64_STANDARD.encode(format!("{:before$}{text}", "")));
    // The ends also depend on what stands around it.
    std::iter::once(text.to_owned()).chain(encoded.map(|encoded| encoded[4..36].to_owned()))
}

/// The files below a folder that contain one of the texts.
fn files_with(folder: &Path, texts: &BTreeSet<String>) -> Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            found.extend(files_with(&path, texts)?);
            continue;
        }
        let content = match std::fs::read(&path) {
            Ok(content) => content,
            // A node that runs deletes files.
            Err(error) if error.kind() == ErrorKind::NotFound => continue,
            Err(error) => return Err(error).with_context(|| format!("reading {}", path.display())),
        };
        let has = |text: &String| content.windows(text.len()).any(|part| part == text.as_bytes());
        if texts.iter().any(has) {
            found.push(path);
        }
    }
    Ok(found)
}

/// Replaces all data directories, and starts the cluster again.
async fn restore(cluster: &mut Cluster, command: &[&str]) -> Result<()> {
    for id in cluster.running() {
        cluster.stop(id).await?;
    }
    for id in cluster.ids() {
        std::fs::remove_dir_all(cluster.data_directory(id))?;
        cluster.run_livedropd(id, command)?;
    }
    for id in cluster.ids() {
        cluster.start(id)?;
    }
    cluster.wait_ready(STATE_TIMEOUT).await
}

fn operate(cluster: &Cluster, arguments: &[&str]) -> Result<()> {
    tokio::task::block_in_place(|| cluster.operate(arguments)).map(drop)
}

fn text(path: &Path) -> Result<&str> {
    path.to_str().context("the path is text")
}
