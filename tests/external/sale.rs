//! A whole sale in a real browser: three real nodes, and the double of Stripe with its script. The tests are in
//! `tests/browser/cluster/sale.spec.js`, `banks.spec.js` and `checkout-walk.spec.js`.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::external::{Trial, external_test};
use livedrop_harness::gateway::fault_plan::{Barrier, Fault, Operation};
use livedrop_harness::gateway::{self, Gateway};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::payments::SETTLE_TIMEOUT;
use livedrop_harness::workload::shop::Shop;
use livedrop_scenarios::{Report, payments};
use serde_json::json;

use super::{browser, seed};

const TEST: &str = "a_stranger_pays_by_card_and_gets_a_parcel_while_the_leader_is_killed";
const BANK_TEST: &str = "a_stranger_pays_at_a_bank";
const GUEST_TEST: &str = "guests_say_who_they_are_beside_a_card_or_in_a_wallet";
const WALK_TEST: &str = "a_random_walk_through_the_checkout_with_a_wallet";
/// How long a browser may take to its second card.
const TEST_TIMEOUT: Duration = Duration::from_secs(180);

pub fn tests() -> Vec<Trial> {
    vec![
        external_test(TEST, browser::missing_requirement(), a_stranger_gets_a_parcel),
        external_test(BANK_TEST, browser::missing_requirement(), a_stranger_pays_at_a_bank),
        external_test(GUEST_TEST, browser::missing_requirement(), guests_say_who_they_are),
        external_test(WALK_TEST, browser::missing_requirement(), a_random_walk),
    ]
}

async fn guests_say_who_they_are() {
    run_with_guests(GUEST_TEST, "the checkout asks a guest who she is").await;
}

async fn a_random_walk() {
    run_with_guests(WALK_TEST, "a checkout with a card field and a wallet keeps its promises").await;
}

async fn run_with_guests(test: &str, title: &str) {
    let seed = seed(test);
    let gateway = Gateway::start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let options = gateway::options(&gateway.url(), folder.path()).unwrap().set("payments", "hold_seconds", 300);
    // A demo has an outbox.
    let options = options.set("http", "demo_sign_ins", true);

    let run = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, seed.seed(), 0).await?;
        let urls = cluster.urls().to_vec();
        browser::run(title, &urls, |command| {
            command.env("CREATOR", format!("{}@example.com", shop.creator.name));
        })
        .await
    };
    Cluster::with(options, run).await.unwrap();
}

async fn a_stranger_pays_at_a_bank() {
    let seed = seed(BANK_TEST);
    let gateway = Gateway::start().await.unwrap();
    gateway.set_methods(None, &["ideal", "swish"]);
    let folder = tempfile::tempdir().unwrap();
    let options = gateway::options(&gateway.url(), folder.path()).unwrap().set("payments", "hold_seconds", 300);

    let run = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, seed.seed(), 0).await?;
        let urls = cluster.urls().to_vec();
        browser::run("a buyer gives up at the bank, goes back, and approves in another browser", &urls, |command| {
            command.env("CREATOR", format!("{}@example.com", shop.creator.name));
            command.env("STRANGER", "stranger@example.com");
        })
        .await
    };
    Cluster::with(options, run).await.unwrap();
}

async fn a_stranger_gets_a_parcel() {
    let seed = seed(TEST);
    let (gateway, folder) = (Gateway::start().await.unwrap(), tempfile::tempdir().unwrap());
    // A browser is slower than the clients of other tests.
    let options = gateway::options(&gateway.url(), folder.path()).unwrap();
    let options = options.set("payments", "hold_seconds", 300);
    let run = async |cluster: &mut Cluster| sell(cluster, &gateway, &seed).await;
    Cluster::with(options, run).await.unwrap();
}

async fn sell(cluster: &mut Cluster, gateway: &Gateway, seed: &SeededRng) -> Result<()> {
    let mut shop = Shop::open(cluster, seed.seed(), 0).await?;
    let product = shop.api.product_at(&shop.urls[0], &shop.creator, 2_450, "EUR").await?;
    let to = |country: &str, amount: u64| json!({ "country": country, "postage": { "amount": amount, "currency": "EUR" }, "tax_percent": "19" });
    let new = json!({
        "product_id": product, "stock": 3, "tax_percent": "19", "seller": "Lanterns Ltd, 2 Harbour Street",
        "ships_to": [to("DE", 490), to("US", 1_490), to("CA", 1_990), to("FR", 490), to("RE", 1_990), to("PF", 1_990)],
    });
    let drop_id = shop.open_drop_with(new).await?;
    let strangers = ["with", "without", "wallet"].map(|scripts| format!("{scripts}-{}", seed.seed()));

    // The first card is declined. The leader dies when the gateway has been asked to charge the second one.
    let barrier = Barrier::default();
    gateway.plan(|plan| {
        plan.next(Operation::Confirm, Fault::Slow(Duration::ZERO));
        plan.next(Operation::Confirm, Fault::BarrierAfter(barrier.clone()));
    });
    let urls = cluster.urls().to_vec();
    let run_in_browser = async |test: &str, stranger: &str| {
        browser::run(test, &urls, |command| {
            command.env("DROP", &drop_id).env("CREATOR", format!("{}@example.com", shop.creator.name));
            command.env("STRANGER", format!("{stranger}@example.com"));
        })
        .await
    };
    let crash = async {
        barrier.wait_arrival(wait::stretched(TEST_TIMEOUT)).await?;
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        cluster.kill(leader)?;
        barrier.release();
        cluster.wait_leader(STATE_TIMEOUT).await?;
        cluster.start(leader)?;
        cluster.wait_ready(STATE_TIMEOUT).await
    };
    tokio::try_join!(run_in_browser("a new buyer pays by card and tracks the shipment", &strangers[0]), crash)?;
    run_in_browser("without JavaScript a buyer reads how to pay", &strangers[1]).await?;
    run_in_browser("a wallet supplies address and payment", &strangers[2]).await?;

    // What the gateway took is what the orders show, and the stock.
    let mut buyers = Vec::new();
    for stranger in &strangers {
        buyers.push(shop.api.sign_in(&shop.urls[0], stranger).await?);
    }
    shop.buyers = Arc::new(buyers);
    let mut seen = Vec::new();
    for (buyer, expected) in [("confirmed", 2_940), ("cancelled", 2_450), ("confirmed", 4_440)].into_iter().enumerate()
    {
        let orders = shop.api.get(&format!("{}/v1/me/orders", shop.urls[0]), Some(&shop.buyers[buyer])).await?;
        let order = orders.body["items"][0]["id"].as_str().context("a stranger has an order")?;
        let order = shop.wait_settled(order, buyer, SETTLE_TIMEOUT).await?;
        ensure!((order.status.as_str(), order.amount) == expected, "{order:?}, and not {expected:?}");
        seen.push(order);
    }
    let mut report = Report::new("the books after a sale in the browser");
    payments::check(cluster, gateway, &shop, &[&drop_id], &seen, &mut report).await?;
    let drop = shop.api.get(&format!("{}/v1/drops/{drop_id}", shop.urls[0]), None).await?.body;
    ensure!(drop["items"][0]["sold"] == 2 && drop["items"][0]["available"] == 1, "{drop}");

    // Each of these buyers leaves a unit held.
    let restock = format!("{}/v1/drops/{drop_id}/items", shop.urls[0]);
    let more = json!({ "changes": [{ "sku": "default", "stock": 4 }] });
    let restocked = shop.api.post_keyed(&restock, &shop.creator, "restock", more).await?;
    restocked.expect_status(200, "adding a unit")?;
    run_in_browser("a wallet's card that Stripe refuses is explained", "refused").await?;
    run_in_browser("a card field that cannot load says so", "blocked").await?;

    // Last, since their payments are of other drops.
    run_in_browser("a wallet's state decides shipping and tax", "taxed").await?;
    run_in_browser("postage that changes under an open wallet is not charged unseen", "surprised").await?;
    run_in_browser("a pickup is paid by card or wallet, within the limit per card", "pickup").await?;
    run_in_browser("a wallet and a card wait for the seller's tick", "ticking").await
}
