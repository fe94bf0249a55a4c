//! A potter runs three kilns with leftovers, in a real browser. The tests are in `tests/browser/cluster/kilns.spec.js`.

use std::time::Duration;

use anyhow::{Result, ensure};
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::external::{Trial, external_test};
use livedrop_harness::gateway::since_epoch;

use super::browser;

const TEST: &str = "a_potter_runs_three_kilns_with_leftovers";
const KILNS: [&str; 3] = [
    "the first kiln sells one of three pieces",
    "the second kiln takes what is left of the first",
    "the third kiln offers no piece that was sold",
];
/// The cluster's certificates last for 30 days.
const TWO_WEEKS: Duration = Duration::from_secs(14 * 86_400);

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
    api.register(cluster.url(1), "potter", "creator").await?;
    api.register(cluster.url(1), "buyer", "buyer").await?;
    for (kiln, title) in (0..).zip(KILNS) {
        cluster.set_clocks(since_epoch() + TWO_WEEKS * kiln)?;
        browser::run(title, cluster.urls(), |_| {}).await?;
    }
    Ok(())
}
