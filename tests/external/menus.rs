//! A baker runs three weekly menus from a phone, in a real browser. The tests are in `tests/browser/cluster/menus.spec.js`.

use std::time::Duration;

use anyhow::{Result, ensure};
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::external::{Trial, external_test};
use livedrop_harness::gateway::since_epoch;

use super::browser;

const TEST: &str = "a_baker_runs_three_weekly_menus_from_a_phone";
const DAY_SECONDS: u64 = 86_400;
/// Each test, with its day. All begin at 09:30 UTC.
const DAYS: [(&str, u64); 3] = [
    ("the first menu fills a pickup time", 0),
    ("on the first pickup day the baker is late and a buyer stays away", 3),
    ("the second menu is collected and the third opens", 10),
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
    for (name, role) in [("baker", "creator"), ("kim", "buyer"), ("lea", "buyer")] {
        api.register(cluster.url(1), name, role).await?;
    }
    let first_day = since_epoch().as_secs() / DAY_SECONDS + 1;
    for (title, day) in DAYS {
        cluster.set_clocks(Duration::from_secs((first_day + day) * DAY_SECONDS + 9 * 3_600 + 1_800))?;
        browser::run(title, cluster.urls(), |command| {
            command.env("FIRST_DAY", first_day.to_string());
        })
        .await?;
    }
    Ok(())
}
