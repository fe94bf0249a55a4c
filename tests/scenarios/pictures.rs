//! A shop with many pictures: purchases alone and while pictures are read, in alternating rounds, and then while a node
//! joins that has to fetch all of them.

use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use axum::body::Bytes;
use futures_util::future::try_join_all;
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::photos::photo;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::background_purchases::{PAUSE, buy_beside};
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::workload::throughput::{PairedRounds, buy, keep_buying, median};
use serde_json::json;
use tokio::task::JoinSet;

use super::Report;

const BUYERS: usize = 16;
const CREATORS: usize = 4;
const PICTURES_OF_PRODUCT: usize = 8;
/// Different photos. They are uploaded again and again, since nodes store each upload for itself.
const PHOTOS: u64 = 16;
/// The largest width that is read here. Uploading takes most of the time.
const WIDTH: u32 = 960;
/// What pages ask for: cards mostly, then lists, and now and then a large picture.
const READ_WIDTHS: [u32; 4] = [480, 160, 480, 960];
/// The interval of bursts of reads.
const BURST_INTERVAL: Duration = Duration::from_millis(10);
/// How long a new node may take. Buyers are signed in for a little longer.
const JOIN_TIMEOUT: Duration = Duration::from_secs(840);
/// The maximum slowdown of purchases by the reads.
const SLOWDOWN_MAX: f64 = 1.5;

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub pictures: usize,
    /// Reads per second, over all nodes.
    pub reads: usize,
    /// Pairs of rounds, at least one.
    pub rounds: usize,
    pub round: Duration,
}

/// A cluster that can grow, with room for the pictures of a few creators.
pub fn options(options: Options) -> Options {
    options.with_extra_nodes(1).set("pictures", "quota_bytes", 64_u64 << 30)
}

/// Checks that every node serves every picture and a new node fetches them, and that purchases succeed meanwhile. Needs a
/// cluster with these [`options`].
pub async fn check(cluster: &mut Cluster, seed: &SeededRng, pictures: usize) -> Result<()> {
    let mut shop = Shop::open(cluster, seed.seed(), cluster.urls().len()).await?;
    let (ids, _) = upload_all(cluster, &shop, seed, pictures).await?;
    shop.sign_in_again().await?;
    let drop_id = shop.open_drop(100_000_000, 0).await?;
    let index = cluster.applied_index(1).await?;
    cluster.wait_applied(index, STATE_TIMEOUT).await?;
    let reads = try_join_all(shop.urls.iter().map(|node| read_all(&shop.api, node, &ids)));
    buy_beside(reads, &shop, &drop_id, "reading", Duration::ZERO).await?;
    buy_beside(join(cluster, &ids), &shop, &drop_id, "joining", PAUSE).await.map(drop)
}

/// Needs a cluster with these [`options`].
pub async fn measure(cluster: &mut Cluster, seed: &SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { pictures, reads, rounds, round } = size;
    let mut report = Report::new(&format!("purchases in a shop with {pictures} pictures"));
    let mut shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let (ids, uploaded_in) = upload_all(cluster, &shop, seed, pictures).await?;

    shop.sign_in_again().await?;
    let drop_id = shop.open_drop(100_000_000, 0).await?;
    // A warm-up that is not measured.
    buy(&shop, &drop_id, "warm-up", round).await?;
    let (mut pairs, mut took) = (PairedRounds::default(), Vec::new());
    for number in 0..rounds {
        let alone = buy(&shop, &drop_id, &format!("alone-{number}"), round).await?;
        let mark = format!("beside-{number}");
        let mut rng = SeededRng::new(seed.seed() + number as u64);
        let (read, beside) =
            tokio::join!(read(&shop, &ids, &mut rng, reads, round), buy(&shop, &drop_id, &mark, round));
        let (read, beside) = (read?, beside?);
        report.add_line(format!("purchases per second: alone {alone:.0}, during {} reads {beside:.0}", read.len()));
        pairs.alone.push(alone);
        pairs.under_load.push(beside);
        took.extend(read);
    }

    shop.sign_in_again().await?;
    let mut joining = Vec::new();
    let (new, joined_in) = tokio::select! {
        joined = join(cluster, &ids) => joined?,
        never = keep_buying(&shop, &drop_id, "joining", &mut joining) => match never? {},
    };
    let (alone, beside, times) = pairs.medians();
    took.sort_unstable();
    let p99 = took.get(took.len() * 99 / 100).context("no picture was read")?;
    let rows = [
        ("pictures uploaded in", format!("{:.0} s", uploaded_in.as_secs_f32())),
        ("purchases per second, alone", format!("{alone:.0}")),
        ("purchases per second, beside the reads", format!("{beside:.0} ({times:.2}x)")),
        ("purchases per second, while a node joins", format!("{:.0}", median(&joining))),
        ("reads per second", reads.to_string()),
        ("reads, 99th percentile", format!("{:.1} ms", p99.as_secs_f64() * 1e3)),
        ("a new node has all pictures after", format!("{:.0} s", joined_in.as_secs_f32())),
        ("pictures on each disk", format!("{} MB", file_sizes(&folder(cluster, new))?.iter().sum::<u64>() / 1_000_000)),
        ("memory of the nodes", format!("{:?} MiB", cluster.resident_mib()?)),
    ];
    for (what, figure) in rows {
        report.add_line(format!("{what:<42}{figure}"));
    }
    report
        .check_target(times <= SLOWDOWN_MAX, format!("purchases are {times:.2} times slower while pictures are read"));
    Ok(report)
}

/// Returns the ids of the pictures, and how long the uploads took.
async fn upload_all(
    cluster: &Cluster,
    shop: &Shop,
    seed: &SeededRng,
    pictures: usize,
) -> Result<(Vec<String>, Duration)> {
    let photos: Vec<Bytes> =
        (0..PHOTOS).take(pictures.div_ceil(CREATORS)).map(|seed| photo(seed, WIDTH, WIDTH * 3 / 4).into()).collect();
    let began = Instant::now();
    let creators = (0..CREATORS).map(|creator| {
        let count = pictures / CREATORS + usize::from(creator < pictures % CREATORS);
        fill_products(cluster, shop, &photos, format!("photographer-{}-{creator}", seed.seed()), creator, count)
    });
    let ids = try_join_all(creators).await?.concat();
    Ok((ids, began.elapsed()))
}

/// Uploads photos through one node as a new creator, and makes products with them. Returns the ids.
async fn fill_products(
    cluster: &Cluster,
    shop: &Shop,
    photos: &[Bytes],
    name: String,
    creator: usize,
    count: usize,
) -> Result<Vec<String>> {
    let node = creator % shop.urls.len() + 1;
    let url = &shop.urls[node - 1];
    let photographer = shop.api.open_account(url, &name, "creator").await?;
    // The photos exceed the quota of a new seller.
    cluster.operate(&["seller", "approve", &photographer.id])?;
    let mut ids = Vec::new();
    while ids.len() < count {
        // A session ends before all are uploaded.
        let account = shop.api.sign_in(url, &name).await?;
        let mut pictures = Vec::new();
        for number in ids.len()..count.min(ids.len() + PICTURES_OF_PRODUCT) {
            pictures.push(shop.upload_picture(&account, node, &photos[number % photos.len()]).await?);
        }
        let new = json!({ "name": "Print", "price": { "amount": 4_900, "currency": "EUR" }, "pictures": pictures });
        shop.api.post(&format!("{url}/v1/products"), Some(&account), new).await?.expect_status(201, "a product")?;
        ids.append(&mut pictures);
    }
    Ok(ids)
}

async fn read_jpeg(api: &Api, url: &str) -> Result<()> {
    let jpeg = api.get_bytes(url).await?;
    ensure!(jpeg.starts_with(&[0xff, 0xd8]), "{url} is no JPEG");
    Ok(())
}

async fn read_all(api: &Api, node: &str, ids: &[String]) -> Result<()> {
    for id in ids {
        for width in READ_WIDTHS {
            read_jpeg(api, &format!("{node}/pictures/{id}/{width}")).await?;
        }
    }
    Ok(())
}

/// Reads pictures at a constant rate, also while earlier reads wait. Returns how long each took from when it was due.
async fn read(
    shop: &Shop,
    ids: &[String],
    rng: &mut SeededRng,
    rate: usize,
    duration: Duration,
) -> Result<Vec<Duration>> {
    let (began, mut started, mut reads) = (Instant::now(), 0, JoinSet::new());
    let mut burst = tokio::time::interval(BURST_INTERVAL);
    while began.elapsed() < duration {
        burst.tick().await;
        while (started as f64) < began.elapsed().as_secs_f64() * rate as f64 {
            let due = began + Duration::from_secs_f64(started as f64 / rate as f64);
            let (id, width) = (&ids[rng.below(ids.len() as u64) as usize], READ_WIDTHS[started % READ_WIDTHS.len()]);
            let url = format!("{}/pictures/{id}/{width}", shop.urls[started % shop.urls.len()]);
            let api = shop.api.clone();
            reads.spawn(async move {
                read_jpeg(&api, &url).await?;
                anyhow::Ok(due.elapsed())
            });
            started += 1;
        }
    }
    let mut took = Vec::new();
    while let Some(read) = reads.join_next().await {
        took.push(read??);
    }
    Ok(took)
}

/// Adds a node. Returns its number, and how long it took until it had all pictures.
async fn join(cluster: &mut Cluster, pictures: &[String]) -> Result<(usize, Duration)> {
    let (began, (id, peer, http)) = (Instant::now(), cluster.next_node());
    cluster.add_member(&["member", "add", &peer, "--http", &http, "--learner"]).await?;
    cluster.wait_ready(JOIN_TIMEOUT).await?;
    // A learner is ready without them, and fetches the newest one last unless it is asked for it.
    let newest = pictures.iter().max().context("there are pictures")?;
    cluster.api().get_bytes(&format!("{http}/pictures/{newest}/{WIDTH}")).await?;

    wait::until("the new node to have all pictures", JOIN_TIMEOUT, async || {
        // Not by their number: an upload that timed out was sent again, and may be stored twice.
        ensure!(pictures.iter().rev().all(|picture| folder(cluster, id).join(picture).exists()), "some are missing");
        Ok(())
    })
    .await?;
    Ok((id, began.elapsed()))
}

fn folder(cluster: &Cluster, id: usize) -> PathBuf {
    cluster.data_directory(id).join("pictures")
}

fn file_sizes(folder: &Path) -> Result<Vec<u64>> {
    std::fs::read_dir(folder)?.map(|file| Ok(file?.metadata()?.len())).collect()
}
