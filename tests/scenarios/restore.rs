//! A backup under load, and a new cluster restored from it: its state is that of the backup, all orders acknowledged
//! before and all pictures are there, and streams never go back to older event ids.

use std::collections::BTreeMap;
use std::time::Instant;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::outcome::Outcome;
use livedrop_harness::photos::photo;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::buyer::Purchase;
use livedrop_harness::workload::event_stream::Position;
use livedrop_harness::workload::event_stream::{EventStream, StreamMessage};
use livedrop_harness::workload::sale::Sale;
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

use super::Report;

const BUYERS: usize = 50;
const CONCURRENCY: usize = 16;

/// Runs a sale with this many purchases, and makes the backup halfway.
pub async fn run(cluster: &mut Cluster, seed: &SeededRng, purchases: usize) -> Result<Report> {
    let mut report = Report::new(&format!("a backup in the middle of {purchases} purchases, and a restore"));
    let mut shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let picture = shop.upload_picture(&shop.creator, 1, &photo(seed.seed(), 1_200, 900).into()).await?;
    let drop_id = shop.open_drop(10 * purchases as u64, 0).await?;
    let sale = Sale::start(&shop, &drop_id, "sale", purchases, CONCURRENCY);
    sale.admit(purchases / 2);
    let file = cluster.folder().join("backup");
    let file = file.to_str().context("the path is text")?;
    let began = Instant::now();
    let manifest: Value = serde_json::from_str(&tokio::task::block_in_place(|| cluster.operate(&["backup", file]))?)?;
    let (index, hash) = (manifest["index"].as_u64().context("an index")?, manifest["state_hash"].clone());
    report.add_line(format!("backup of entry {index} in {} ms while it sold", began.elapsed().as_millis()));
    let (served, _) = sale.finish().await?;
    ensure!(served.acknowledged == purchases as u64, "{served:?}");
    let newest = newest_event(cluster, &shop).await?;
    ensure!(newest.0 > index, "there are no events after the backup");
    tokio::task::block_in_place(|| cluster.operate(&["backup", "verify", file, "--of", "test"]))?;

    for id in cluster.ids() {
        cluster.stop(id).await?;
        std::fs::remove_dir_all(cluster.data_directory(id))?;
    }
    cluster.rename("test-2")?;
    for id in cluster.ids() {
        let began = Instant::now();
        cluster.run_livedropd(id, &["restore", "--from", file, "--of", "test"])?;
        report.add_line(format!("node {id} restored in {} ms", began.elapsed().as_millis()));
    }
    for id in cluster.ids() {
        cluster.start(id)?;
    }
    cluster.wait_ready(STATE_TIMEOUT).await?;
    for id in cluster.ids() {
        let url = format!("{}/v1/admin/hash?index={index}", cluster.url(id));
        let found = shop.api.get(&url, Some(&cluster.operator(id)?)).await?;
        ensure!(found.body["hash"] == hash, "node {id}: {} and {hash} in the backup", found.body);
    }
    report.add_line(format!("the hash at entry {index} is that of the backup on all three nodes"));
    shop.check_photo(&picture, &cluster.ids()).await?;
    shop.sign_in_again().await?;
    check_resumed_stream(cluster, &drop_id, newest).await?;
    report.add_line(format!("a stream resumed after {}-{} has no older events", newest.0, newest.1));
    let resume = format!("/v1/drops/{drop_id}/resume");
    shop.post_until_decided(&resume, &shop.creator, "resume", json!({})).await?.expect_status(200, "resuming")?;
    check_orders_kept(&shop, &drop_id, index, &mut report).await?;
    Ok(report)
}

/// The id of the newest event.
async fn newest_event(cluster: &Cluster, shop: &Shop) -> Result<Position> {
    let mut after = "0-0".to_owned();
    loop {
        let url = format!("{}/v1/admin/events?after={after}", cluster.url(1));
        let page = shop.api.get(&url, Some(&cluster.operator(1)?)).await?;
        after = page.body["next_after"].as_str().with_context(|| format!("a page: {}", page.body))?.to_owned();
        if page.body["has_more"] == false {
            let (index, ordinal) = after.split_once('-').context("an id has two parts")?;
            return Ok((index.parse()?, ordinal.parse()?));
        }
    }
}

/// Resumes a stream with an event id of the old cluster from after the backup: it gets a reset first, and then newer
/// events.
async fn check_resumed_stream(cluster: &Cluster, drop_id: &str, last_event: Position) -> Result<()> {
    let client = reqwest::Client::builder().no_proxy().build()?;
    for id in cluster.ids() {
        let url = format!("{}/v1/drops/{drop_id}/events", cluster.url(id));
        let mut stream = EventStream::open(&client, &url, None, Some(last_event)).await?;
        let first = async {
            loop {
                // An incomplete line.
                if let Some(first) = stream.next().await?.context("the stream ended")?.into_iter().next() {
                    return anyhow::Ok(first);
                }
            }
        };
        let first = tokio::time::timeout(STATE_TIMEOUT, first).await.context("the stream has no events")??;
        let StreamMessage::Reset(at, _) = first else {
            anyhow::bail!("node {id} sent {first:?}, but {last_event:?} is not in the backup")
        };
        ensure!(at > last_event, "node {id} continues at {at:?}, before {last_event:?}");
    }
    Ok(())
}

/// Repeats every purchase with its key. Those in the backup return their orders; the others are executed now.
async fn check_orders_kept(shop: &Shop, drop_id: &str, index: u64, report: &mut Report) -> Result<()> {
    let mut acknowledged: BTreeMap<(String, String), (String, u64)> = BTreeMap::new();
    for attempt in shop.recorder.history().attempts() {
        if let Outcome::Ok { order_id, index, .. } = &attempt.outcome {
            let key = (attempt.account.clone(), attempt.key.clone());
            let known = acknowledged.entry(key).or_insert_with(|| (order_id.clone(), *index));
            known.1 = known.1.min(*index);
        }
    }
    let (mut kept, mut lost) = (0, 0);
    for ((account, key), (order_id, acknowledged_at)) in acknowledged {
        let buyer = shop.buyers.iter().position(|buyer| buyer.id == account).context("a buyer")?;
        let purchase = Purchase { drop_id: drop_id.to_owned(), buyer, key, quantity: 1 };
        match shop.buy(&purchase, 1 + buyer % shop.urls.len(), STATE_TIMEOUT).await {
            Outcome::Ok { order_id: found, .. } if found == order_id => kept += 1,
            Outcome::Ok { .. } => {
                ensure!(
                    acknowledged_at > index,
                    "{order_id} of entry {acknowledged_at} is not in the backup of {index}"
                );
                lost += 1;
            }
            other => anyhow::bail!("{order_id} repeated: {other:?}"),
        }
    }
    ensure!(kept > 0 && lost > 0, "{kept} kept, {lost} lost: the backup was not made during the sale");
    report.add_line(format!("{kept} orders before the backup are found by their keys, {lost} later ones are not"));
    Ok(())
}
