//! What is stored outside the log: buyers give shipping addresses, which need keys, and a creator uploads photos. All that
//! a node has acknowledged must be readable on every node in the end.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::outcome::Outcome;
use livedrop_harness::workload::delivery::address;
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::{photos, wait};
use serde_json::json;
use tokio::sync::watch;
use tokio::task::{JoinHandle, JoinSet};

use crate::checker::Verdict;

const CHECKOUT_INTERVAL: Duration = Duration::from_secs(1);
const UPLOAD_INTERVAL: Duration = Duration::from_millis(500);
/// A new node takes longer to fetch this many photos than to join.
const MANY_PHOTOS: usize = 40;
const PHOTO_SIZES: [&str; 5] = ["160", "480", "960", "1600", "preview"];

pub struct FileLoad {
    shop: Shop,
    stop: watch::Sender<bool>,
    checkouts: JoinSet<Checkouts>,
    photos: JoinHandle<Vec<String>>,
}

/// What was acknowledged during a round.
pub struct StoredFiles {
    shop: Shop,
    checkouts: Checkouts,
    photos: Vec<String>,
}

#[derive(Default)]
struct Checkouts {
    /// Orders of the first buyer. Each has its own id as the name in its address.
    addressed: Vec<String>,
    /// Reads that did not show the address that their node had just acknowledged.
    violations: Vec<String>,
}

impl FileLoad {
    pub async fn start(shop: &Shop, seed: u64) -> Result<Self> {
        let drop_id = shop.open_parcel_drop().await?;
        let (stop, stopped) = watch::channel(false);
        let mut checkouts = JoinSet::new();
        for node in 1..=shop.urls.len() {
            checkouts.spawn(check_out(shop.clone(), node, drop_id.clone(), stopped.clone()));
        }
        let photos = tokio::spawn(upload_photos(shop.clone(), seed, stopped));
        Ok(FileLoad { shop: shop.clone(), stop, checkouts, photos })
    }

    pub async fn finish(self) -> Result<StoredFiles> {
        self.stop.send_replace(true);
        let mut checkouts = Checkouts::default();
        for of_node in self.checkouts.join_all().await {
            checkouts.addressed.extend(of_node.addressed);
            checkouts.violations.extend(of_node.violations);
        }
        Ok(StoredFiles { shop: self.shop, checkouts, photos: self.photos.await? })
    }
}

/// Goes through checkouts on one node, and gives each up after a failure.
async fn check_out(shop: Shop, node: usize, drop_id: String, stopped: watch::Receiver<bool>) -> Checkouts {
    let buyer = &shop.buyers[0];
    let url = &shop.urls[node - 1];
    let mut checkouts = Checkouts::default();
    for turn in 0_u64.. {
        if *stopped.borrow() {
            break;
        }
        wait::delay(CHECKOUT_INTERVAL).await;

        let bought = shop.api.buy(url, buyer, &format!("checkout-{node}-{turn}"), &drop_id, 1).await;
        let Outcome::Ok { order_id, .. } = bought else { continue };
        let path = format!("{url}/v1/orders/{order_id}/address");
        let given = shop.api.put_once(&path, buyer, address(&order_id, "DE")).await;
        if !given.is_ok_and(|response| response.status == 200) {
            continue;
        }

        if let Ok(shown) = shop.api.get(&path, Some(buyer)).await
            && shown.status < 500
            && shown.body["name"] != order_id
        {
            checkouts.violations.push(format!("{path} was set, and then shows {} {}", shown.status, shown.body));
        }
        checkouts.addressed.push(order_id);
    }
    checkouts
}

/// Returns the ids of the photos that products have.
async fn upload_photos(shop: Shop, seed: u64, stopped: watch::Receiver<bool>) -> Vec<String> {
    let mut ids = Vec::new();
    for (turn, url) in (0_u64..).zip(shop.urls.iter().cycle()) {
        if *stopped.borrow() {
            break;
        }
        if let Ok(id) = publish_photo(&shop, url, seed.wrapping_add(turn)).await {
            ids.push(id);
        }
        wait::delay(UPLOAD_INTERVAL).await;
    }
    ids
}

async fn publish_photo(shop: &Shop, url: &str, seed: u64) -> Result<String> {
    let uploaded = shop.api.upload(url, &shop.creator, photos::photo(seed, 64, 48).into()).await?;
    let uploaded = uploaded.expect_status(201, "uploading a photo")?;
    let id = uploaded.body["id"].as_str().context("a picture has an id")?;

    let product = json!({ "name": "Bowl", "price": { "amount": 900, "currency": "EUR" }, "pictures": [id] });
    let created = shop.api.post_keyed(&format!("{url}/v1/products"), &shop.creator, id, product).await?;
    created.expect_status(201, "creating a product")?;
    Ok(id.to_owned())
}

impl StoredFiles {
    /// Uploads photos until there are many. Under load, conversions have a low priority, and few complete.
    pub async fn add_photos(&mut self, url: &str) -> Result<()> {
        for seed in self.photos.len()..MANY_PHOTOS {
            let publish = async || publish_photo(&self.shop, url, seed as u64).await;
            let id = wait::until("a photo to be published", STATE_TIMEOUT, publish).await?;
            self.photos.push(id);
        }
        Ok(())
    }

    /// Reads every address and every photo on every node.
    pub async fn read_all(self, cluster: &Cluster) -> Vec<(&'static str, Verdict)> {
        let StoredFiles { shop, checkouts, photos } = self;
        let mut lost_addresses = checkouts.violations;
        let mut lost_photos = Vec::new();
        // All reads share the time for retries, so that many losses do not take long.
        let retry_until = Instant::now() + wait::stretched(STATE_TIMEOUT);

        for node in cluster.running() {
            let url = cluster.url(node);
            for order in &checkouts.addressed {
                if let Err(why) = retry(retry_until, async || read_address(&shop, url, order).await).await {
                    lost_addresses.push(format!("node {node}, {order}: {why:#}"));
                }
            }
            for id in &photos {
                if let Err(why) = retry(retry_until, async || read_photo(&shop, url, id).await).await {
                    lost_photos.push(format!("node {node}: {why:#}"));
                }
            }
        }

        vec![
            ("every address is kept", Verdict::from_violations(lost_addresses, checkouts.addressed.len(), "addresses")),
            ("every photo is kept", Verdict::from_violations(lost_photos, photos.len(), "photos")),
        ]
    }
}

async fn retry(until: Instant, read: impl AsyncFn() -> Result<()>) -> Result<()> {
    loop {
        let result = read().await;
        if result.is_ok() || Instant::now() >= until {
            return result;
        }
        wait::delay(wait::PROGRAM_INTERVAL).await;
    }
}

async fn read_address(shop: &Shop, url: &str, order: &str) -> Result<()> {
    let shown = shop.api.get(&format!("{url}/v1/orders/{order}/address"), Some(&shop.buyers[0])).await?;
    ensure!(shown.status == 200 && shown.body["name"] == order, "{} {}", shown.status, shown.body);
    Ok(())
}

async fn read_photo(shop: &Shop, url: &str, id: &str) -> Result<()> {
    for size in PHOTO_SIZES {
        let jpeg = shop.api.get_bytes(&format!("{url}/pictures/{id}/{size}")).await?;
        if size != "preview" {
            photos::check_upright(&jpeg).with_context(|| format!("size {size} of {id}"))?;
        }
    }
    Ok(())
}
