//! Messages to people who have left the shop, in a real browser: an alert about a drop after the tab was closed, and a
//! mail about an offer that came at night. The tests are in `tests/browser/cluster/reach.spec.js`.

use std::time::Duration;

use anyhow::{Result, ensure};
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::external::{Trial, external_test};
use livedrop_harness::gateway::now_s;
use livedrop_harness::push_service::{self, PushService};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use livedrop_scenarios::push;
use serde_json::json;

use super::{browser, seed};

const TEST: &str = "a_stranger_hears_of_a_drop_and_another_buys_the_offer_of_the_night";
/// How long a browser may take until it opens the drop.
const TEST_TIMEOUT: Duration = Duration::from_secs(180);
/// The creator opens the drop earlier, when a test has come so far.
const STARTS_IN_SECONDS: u64 = 3_600;
const NIGHT_SECONDS: i64 = 20 * 3_600;

pub fn tests() -> Vec<Trial> {
    let lacks = browser::missing_requirement().or_else(push_service::missing_requirement);
    vec![external_test(TEST, lacks, people_are_reached)]
}

async fn people_are_reached() {
    let seed = seed(TEST);
    // A demo, so that it has an outbox.
    let options = push::options(Options::three()).with_own_clocks().set("http", "demo_sign_ins", true);
    Cluster::with(options, async |cluster: &mut Cluster| reach(cluster, &seed).await).await.unwrap();
}

async fn reach(cluster: &mut Cluster, seed: &SeededRng) -> Result<()> {
    ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
    let (shop, service) = (Shop::open(cluster, seed.seed(), 0).await?, PushService::start()?);
    let starts_at = jiff::Timestamp::from_second(i64::try_from(now_s() + STARTS_IN_SECONDS)?)?.to_string();
    let new = json!({ "product_id": shop.product(), "stock": 2, "per_customer_limit": 2, "starts_at": starts_at });
    let (drop_id, device) = (shop.open_drop_with(new).await?, service.devices(1).remove(0));
    let (urls, message) = (cluster.urls().to_vec(), cluster.folder().join("message.json"));
    let run_in_browser = async |test: &str| {
        browser::run(test, &urls, |command| {
            command.env("DROP", &drop_id).env("CREATOR", format!("{}@example.com", shop.creator.name));
            command.env("SUBSCRIPTION", device.subscription().to_string()).env("MESSAGE", &message);
            for person in ["first", "second"] {
                command.env(person.to_uppercase(), format!("{person}-{}@example.com", seed.seed()));
            }
        })
        .await
    };
    let pass_message_on = async {
        wait::until("a message for the device", wait::stretched(TEST_TIMEOUT), async || {
            ensure!(service.count() > 0, "there is none; refused: {:?}", service.rejected());
            Ok(())
        })
        .await?;
        let (_, content) = service.open_requests().await?.remove(0);
        anyhow::Ok(std::fs::write(&message, content.to_string())?)
    };
    tokio::try_join!(run_in_browser("a buyer who has left is notified of the drop"), pass_message_on)?;
    run_in_browser("another buyer joins the waitlist and the first one cancels").await?;
    for id in cluster.running() {
        cluster.move_clock(id, NIGHT_SECONDS)?;
    }
    run_in_browser("an offer made at night is bought the next day").await
}
