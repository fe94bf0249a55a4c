//! A photo from a phone, in a real browser: it appears in a live drop, and each node serves it although the one that
//! received it is down. The tests are in `tests/browser/cluster/pictures.spec.js`.

use std::collections::BTreeSet;

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::Api;
use livedrop_harness::bucket::{self, Bucket};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT, conversion_timeout};
use livedrop_harness::external::{Trial, external_test};
use livedrop_harness::photos::{self, Photo};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use super::{browser, seed};

const ON_NODES: &str = "a_phones_photo_goes_live_and_outlasts_the_node_that_took_it";
const IN_BUCKET: &str = "a_phones_photo_goes_from_the_browser_into_a_bucket";
const TESTS: [&str; 2] = ["a photo goes live", "a photo goes live without JavaScript"];
const PHOTO_BYTES: usize = 4 << 20;

pub fn tests() -> Vec<Trial> {
    let lacks = browser::missing_requirement();
    vec![
        external_test(ON_NODES, lacks.clone(), photos_on_nodes),
        external_test(IN_BUCKET, lacks.or_else(bucket::missing_requirement), photos_in_a_bucket),
    ]
}

async fn photos_on_nodes() {
    let seed = seed(ON_NODES);
    let run = async |cluster: &mut Cluster| {
        let shop = open_shop(cluster, &seed).await?;
        sell_photos(cluster, &shop, None).await
    };
    Cluster::with(Options::three(), run).await.unwrap();
}

async fn photos_in_a_bucket() {
    let (seed, bucket) = (seed(IN_BUCKET), Bucket::start().await.unwrap());
    let options = bucket.settings(Options::three()).unwrap();
    let run = async |cluster: &mut Cluster| {
        let shop = open_shop(cluster, &seed).await?;
        let mut pictures = vec![upload_in_two_steps(&shop).await?];
        pictures.extend(sell_photos(cluster, &shop, Some(bucket.url())).await?);
        // The uploads themselves, which say where they were taken, are gone.
        let expected: BTreeSet<String> = pictures.iter().map(|id| format!("pictures/{id}")).collect();
        let keys: BTreeSet<String> = bucket.keys().await?.into_iter().collect();
        ensure!(keys == expected, "the bucket has {keys:?} and not {expected:?}");
        anyhow::Ok(())
    };
    Cluster::with(options, run).await.unwrap();
}

async fn open_shop(cluster: &mut Cluster, seed: &SeededRng) -> Result<Shop> {
    Shop::open(cluster, seed.seed(), 0).await
}

/// Puts a photo into the bucket as any program can, and reports it twice. Returns the picture.
async fn upload_in_two_steps(shop: &Shop) -> Result<String> {
    let (url, photo) = (format!("{}/v1/picture_uploads", shop.urls[0]), photos::photo(1, 800, 600));
    let begun = shop.api.post(&url, Some(&shop.creator), json!({ "bytes": photo.len() })).await?;
    let begun = begun.expect_status(201, "beginning an upload")?.body;
    let text = |field: &str| begun[field].as_str().with_context(|| format!("{field} is missing: {begun}"));
    let (id, target) = (text("id")?, text("url")?);
    // The node converts the photo before it responds.
    let api = Api::with_timeout(conversion_timeout())?;
    let report = async || api.put(&format!("{url}/{id}"), &shop.creator, json!({})).await;
    report().await?.expect_status(404, "reporting an upload before it was made")?;
    reqwest::Client::builder().no_proxy().build()?.put(target).body(photo).send().await?.error_for_status()?;
    let first = report().await?.expect_status(200, "reporting an upload")?.body;
    let again = report().await?.expect_status(200, "reporting it again")?.body;
    ensure!(first == again && first["width"] == 800, "{first}, and then {again}");
    Ok(id.to_owned())
}

/// Has a creator sell a photo, with scripts and without. Each time the node that took it is stopped, and the others are
/// asked for it. Returns the pictures.
async fn sell_photos(cluster: &mut Cluster, shop: &Shop, bucket: Option<&str>) -> Result<Vec<String>> {
    let file = cluster.folder().join("photo.jpg");
    // A node converts at a low priority, so on a busy machine the photo must have few pixels.
    // It is still tall enough for the page to shrink it, and padded to the file size of a phone's photo.
    let mut photo = Photo::new(2, 400, 2_500).turned(6).with_place().jpeg();
    photo.resize(PHOTO_BYTES, 0);
    std::fs::write(&file, photo)?;
    let mut pictures = Vec::new();
    for test in TESTS {
        browser::run(test, cluster.urls(), |command| {
            command.env("CREATOR", format!("{}@example.com", shop.creator.name));
            command.env("PHOTO", &file).envs(bucket.map(|url| ("BUCKET", url)));
        })
        .await?;

        // The browser was at the first node.
        cluster.stop(1).await?;
        let others = cluster.running();
        let url = format!("{}/v1/drops?creator_id={}&limit=1", cluster.url(others[0]), shop.creator.id);
        let drops = shop.api.get(&url, None).await?.expect_status(200, "reading the newest drop")?.body;
        let picture = drops["items"][0]["product"]["pictures"][0].as_str();
        let picture = picture.with_context(|| format!("the drop has no picture: {drops}"))?;
        shop.check_photo(picture, &others).await?;
        pictures.push(picture.to_owned());
        cluster.start(1)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
    }
    Ok(pictures)
}
