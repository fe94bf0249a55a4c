//! A streetwear label and a plant shop plan, sell, ship and refund over ten days, in a real browser. The tests are in
//! `streetwear.spec.js` and `plant-shop.spec.js` in `tests/browser/cluster`.

use std::time::Duration;

use anyhow::{Result, ensure};
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::external::{Trial, external_test};
use livedrop_harness::gateway::since_epoch;

use super::browser;

const TEST: &str = "a_label_and_a_plant_shop_sell_and_ship_over_ten_days";
const DAY_SECONDS: u64 = 86_400;
/// Each day with its tests. All begin at 20:00 UTC, when both drops of day 2 have opened.
const DAYS: [(u64, &[&str]); 4] = [
    (
        0,
        &[
            "a streetwear label plans a capsule for the day after tomorrow",
            "a plant shop plans sales tax in its own state, and excludes Hawaii",
        ],
    ),
    (2, &["the capsule opens and sells sizes and a download", "the ferns go on sale with tax only in California"]),
    (5, &["the label swaps a size and ships the first parcel"]),
    (
        9,
        &[
            "the label ships the second parcel after the drop has ended",
            "the plant shop refunds shipping and its tax a week later",
        ],
    ),
];

pub fn tests() -> Vec<Trial> {
    vec![external_test(TEST, browser::missing_requirement(), || async {
        // Only a demo's pages offer the sandbox's cards.
        let options = Options::of(1).with_own_clocks().set("http", "demo_sign_ins", true);
        Cluster::with(options, run).await.unwrap();
    })]
}

async fn run(cluster: &mut Cluster) -> Result<()> {
    ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
    let api = Api::new()?;
    for name in ["label", "nursery"] {
        api.register(cluster.url(1), name, "creator").await?;
    }
    for name in ["kim", "dana"] {
        api.register(cluster.url(1), name, "buyer").await?;
    }
    let first_day = since_epoch().as_secs() / DAY_SECONDS + 1;
    for (day, titles) in DAYS {
        cluster.set_clocks(Duration::from_secs((first_day + day) * DAY_SECONDS + 20 * 3_600))?;
        for title in titles {
            browser::run(title, cluster.urls(), |command| {
                command.env("FIRST_DAY", first_day.to_string());
            })
            .await?;
        }
    }
    Ok(())
}
