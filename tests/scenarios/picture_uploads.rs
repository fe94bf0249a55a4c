//! Uploads of every kind, good and bad, one by one and many at once: each is answered soon and clearly, the nodes stay
//! small, and purchases go on. And a picture that is taken off a product is gone from all disks a day later.

use std::convert::Infallible;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use axum::body::Bytes;
use futures_util::future::try_join_all;
use livedrop_harness::api::{Api, ApiResponse};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::photos::{self, Photo};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::background_purchases::{PAUSE, buy_beside};
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use super::Report;

const UPLOAD_TIMEOUT: Duration = Duration::from_secs(60);
/// How much a node may grow, with its children: a process that decodes, and eight uploads that arrive or wait.
const GROWTH_MAX: u64 = (1 << 30) + (120 << 20);
const SAMPLE_INTERVAL: Duration = Duration::from_millis(50);
const AT_ONCE: usize = 20;
/// Pictures that nothing shows are kept for a day.
const LATER_SECONDS: i64 = 25 * 3_600;
/// The leader looks for such pictures every ten seconds, and deletes one in two steps.
const REMOVAL_TIMEOUT: Duration = Duration::from_secs(180);
const REMOVAL_POLL_INTERVAL: Duration = Duration::from_millis(500);

pub async fn run(cluster: &mut Cluster, seed: &SeededRng) -> Result<Report> {
    let mut report = Report::new("uploads of every kind while the shop sells");
    let mut shop = Shop::open(cluster, seed.seed(), cluster.urls().len()).await?;
    shop.api = Api::with_timeout(wait::stretched(UPLOAD_TIMEOUT))?;
    let drop_id = shop.open_drop(100_000_000, 0).await?;
    let phone = Bytes::from(Photo::new(seed.seed(), 3_000, 4_000).turned(6).with_place().jpeg());
    let files = samples();

    let mut before = Vec::new();
    for id in cluster.ids() {
        before.push(cluster.resident_bytes_with_children(id)?);
    }
    let mut most = before.clone();
    let uploads = async {
        upload_each(&shop, files, &mut report).await?;
        upload_at_once(&shop, &phone, &mut report).await
    };
    let (picture, purchases) = tokio::select! {
        done = buy_beside(uploads, &shop, &drop_id, "uploading", PAUSE) => done?,
        never = watch_memory(cluster, &mut most) => match never? {},
    };
    let ended = cluster.take_exited()?;
    ensure!(ended.is_empty(), "nodes ended: {ended:?}");
    shop.check_photo(&picture, &cluster.ids()).await?;
    // A buyer's second purchase begins only if the first one was acknowledged before the uploads were over.
    ensure!(purchases.len() > shop.urls.len(), "nothing was sold meanwhile");
    report.add_line(format!("{} purchases meanwhile", purchases.len()));
    let grown: Vec<u64> = before.iter().zip(&most).map(|(before, most)| most - before).collect();
    report.add_line(format!(
        "the nodes grew by {:?} MiB at most",
        grown.iter().map(|bytes| bytes >> 20).collect::<Vec<_>>()
    ));
    ensure!(grown.iter().all(|bytes| *bytes < GROWTH_MAX), "the limit is {} MiB", GROWTH_MAX >> 20);
    Ok(report)
}

/// Files with the status and some words of the answer.
fn samples() -> Vec<(&'static str, Vec<u8>, u16, &'static str)> {
    vec![
        ("a text", b"This is no picture.".to_vec(), 422, "not a JPEG, PNG or WebP picture"),
        ("a HEIC photo", b"\0\0\0\x18ftypheic\0\0\0\0mif1heic".to_vec(), 422, "HEIC"),
        ("a GIF", b"GIF89a\x01\0\x01\0\0\0\0;".to_vec(), 422, "GIF pictures cannot be used"),
        ("half a photo", photos::cut_off(), 422, "The file is incomplete"),
        ("a picture 50,000 pixels wide", photos::wide(), 422, "50,000 × 300 pixels"),
        ("a file of 16 MiB", vec![0xff; 16 << 20], 413, "15 MiB"),
        ("an animation", photos::animated_webp(), 201, ""),
        ("a picture that is as large as allowed", photos::largest(), 201, ""),
    ]
}

async fn upload_each(
    shop: &Shop,
    files: Vec<(&'static str, Vec<u8>, u16, &'static str)>,
    report: &mut Report,
) -> Result<()> {
    for (number, (name, file, status, words)) in files.into_iter().enumerate() {
        let (answer, took) = upload(shop, &shop.urls[number % shop.urls.len()], file.into()).await?;
        let detail = answer.body["detail"].as_str().unwrap_or_default();
        ensure!(answer.status == status && detail.contains(words), "{name}: {} {}", answer.status, answer.body);
        report.add_line(format!("{name}: {status} after {} ms. {detail}", took.as_millis()));
    }
    Ok(())
}

/// Sends many uploads to one node. Returns the id of one that it took.
async fn upload_at_once(shop: &Shop, file: &Bytes, report: &mut Report) -> Result<String> {
    let answers = try_join_all((0..AT_ONCE).map(|_| upload(shop, &shop.urls[0], file.clone()))).await?;
    let (taken, busy): (Vec<_>, Vec<_>) = answers.into_iter().partition(|(answer, _)| answer.status == 201);
    let other = busy.iter().find(|(answer, _)| answer.code() != "overloaded" || !answer.retry_after);
    ensure!(other.is_none(), "a busy node answers {other:?}");
    let slowest = taken.iter().map(|(_, took)| took.as_millis()).max().context("the node took none")?;
    report.add_line(format!(
        "{AT_ONCE} photos of {} KiB at once: {} taken after {slowest} ms at most, {} shall come later",
        file.len() >> 10,
        taken.len(),
        busy.len()
    ));
    taken[0].0.body["id"].as_str().map(str::to_owned).context("a picture has an id")
}

async fn upload(shop: &Shop, node: &str, file: Bytes) -> Result<(ApiResponse, Duration)> {
    let began = Instant::now();
    let answer = shop.api.upload(node, &shop.creator, file).await?;
    Ok((answer, began.elapsed()))
}

/// Notes the highest memory of each node and its children, for as long as it is polled.
async fn watch_memory(cluster: &Cluster, most: &mut [u64]) -> Result<Infallible> {
    loop {
        for (id, most) in cluster.ids().into_iter().zip(most.iter_mut()) {
            *most = cluster.resident_bytes_with_children(id)?.max(*most);
        }
        wait::delay(SAMPLE_INTERVAL).await;
    }
}

/// Needs a cluster whose clocks can be moved.
pub async fn run_removal(cluster: &mut Cluster, seed: &SeededRng) -> Result<Report> {
    let mut report = Report::new("a picture that was taken off a product, a day later");
    ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
    let shop = Shop::open(cluster, seed.seed(), 0).await?;
    let mut pictures = Vec::new();
    for node in [1, 2] {
        let file = photos::photo(node as u64, 800, 600).into();
        pictures.push(shop.upload_picture(&shop.creator, node, &file).await?);
    }
    let product = format!("{}/v1/products/{}", shop.urls[0], shop.product());
    for shown in [&pictures[..], &pictures[..1]] {
        let answer = shop.api.patch(&product, &shop.creator, json!({ "pictures": shown })).await?;
        answer.expect_status(200, "changing the pictures of a product")?;
    }

    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    for id in cluster.running() {
        cluster.move_clock(id, LATER_SECONDS)?;
    }
    wait::until_every(REMOVAL_POLL_INTERVAL, "the picture to be removed", REMOVAL_TIMEOUT, async || {
        let mut removed = 0.0;
        for id in cluster.running() {
            removed += cluster.metric(id, "livedrop_pictures_removed_total").await?;
        }
        ensure!(removed > 0.0, "no leader has removed one");
        Ok(())
    })
    .await?;
    // A node looks through its files when it starts. The leader comes last, so that there is one election.
    let mut ids = cluster.ids();
    ids.sort_by_key(|id| *id == leader);
    for id in ids {
        wait::until(&format!("node {id} to have only what is shown"), REMOVAL_TIMEOUT, async || {
            cluster.stop(id).await?;
            cluster.start(id)?;
            cluster.move_clock(id, LATER_SECONDS)?;
            cluster.wait_ready(STATE_TIMEOUT).await?;
            let files = std::fs::read_dir(cluster.data_directory(id).join("pictures"))?;
            let names = files.map(|file| Ok(file?.file_name().to_string_lossy().into_owned()));
            let names = names.collect::<Result<Vec<String>>>()?;
            ensure!(names == pictures[..1], "it has {names:?}, and {} is shown", pictures[0]);
            Ok(())
        })
        .await?;
    }
    report.add_line("no disk has it, and each has the one that is still shown");
    Ok(report)
}
