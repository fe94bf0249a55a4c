//! A drop on a creator's own site, in a real browser. The test is in `tests/browser/cluster/own-site.spec.js`.

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::external::{Trial, external_test};
use livedrop_harness::rng::SeededRng;
use serde_json::json;

use super::{browser, seed};

const TEST: &str = "a_page_of_another_origin_sells_a_drop_with_a_key_that_can_do_nothing_else";
const STOCK: u64 = 12;

pub fn tests() -> Vec<Trial> {
    vec![external_test(TEST, browser::missing_requirement(), another_site_sells)]
}

async fn another_site_sells() {
    let seed = seed(TEST);
    // Only a demo's pages offer pretend cards.
    let options = Options::three().set("http", "demo_sign_ins", true);
    Cluster::with(options, async |cluster: &mut Cluster| sell(cluster, &seed).await).await.unwrap();
}

async fn sell(cluster: &mut Cluster, seed: &SeededRng) -> Result<()> {
    let (api, url) = (Api::new()?, cluster.url(1));
    let names = ["creator", "other", "visitor", "next"].map(|name| format!("{name}-{}", seed.seed()));
    let [creator, other, visitor, next] = names;
    let (drop_id, other_drop) = (open_drop(&api, url, &creator).await?, open_drop(&api, url, &other).await?);
    browser::run("another site sells with a key that can do nothing else", cluster.urls(), |command| {
        command.env("DROP", &drop_id).env("OTHER_DROP", &other_drop).env("CREATOR", format!("{creator}@example.com"));
        command.env("VISITOR", format!("{visitor}@example.com")).env("NEXT_VISITOR", format!("{next}@example.com"));
    })
    .await?;

    let expected = ["confirmed"];
    for name in [visitor, next] {
        let account = api.sign_in(url, &name).await?;
        let orders = api.list(&format!("{url}/v1/me/orders"), Some(&account)).await?;
        let found: Vec<&str> = orders.iter().filter_map(|order| order["status"].as_str()).collect();
        let is_of_drop = orders.iter().all(|order| order["drop_id"] == drop_id.as_str());
        ensure!(is_of_drop && found == expected, "{name} has other orders than {expected:?}: {orders:?}");
    }
    for (drop_id, available) in [(drop_id, STOCK - 2), (other_drop, STOCK)] {
        let drop = api.get(&format!("{url}/v1/drops/{drop_id}"), None).await?.body;
        ensure!(drop["items"][0]["available"] == available, "{available} should be left: {drop}");
    }
    Ok(())
}

/// Registers a creator with a drop, whose product has no picture on another site.
async fn open_drop(api: &Api, url: &str, name: &str) -> Result<String> {
    let creator = api.open_account(url, name, "creator").await?;
    let new = json!({ "name": "Copper lantern", "price": { "amount": 4_999, "currency": "EUR" } });
    let product = api.post(&format!("{url}/v1/products"), Some(&creator), new).await?;
    let product = product.expect_status(201, "creating a product")?;
    let product = product.body["id"].as_str().context("a product has an id")?;
    api.open_drop(url, &creator, product, STOCK, 0).await
}
