//! A discount code is used no more often than its seller has said, also while the leader changes.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::api::ApiResponse;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use serde_json::json;
use tokio::sync::Notify;

use crate::seed;

const BUYERS: usize = 200;
const USES: usize = 5;
const RETRY_PAUSE: Duration = Duration::from_millis(50);
/// The buyers begin one after another, so that the leader dies with some uses taken, some on their way and some left.
const STAGGER: Duration = Duration::from_millis(2);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn five_of_two_hundred_buyers_get_a_code_with_five_uses_while_the_leader_is_killed() {
    let seed = seed("five_of_two_hundred_buyers_get_a_code_with_five_uses_while_the_leader_is_killed");
    Cluster::with(Options::three(), async |cluster: &mut Cluster| race(cluster, seed.seed()).await).await.unwrap();
}

async fn race(cluster: &mut Cluster, seed: u64) -> Result<()> {
    let shop = Shop::open(cluster, seed, BUYERS).await?;
    let drop_id = shop.open_drop(BUYERS as u64, 1).await?;
    let code = json!({"code": "FIVE", "percent_off": "10", "max_uses": USES});
    let codes_url = format!("{}/v1/me/discount_codes", shop.urls[0]);
    shop.api.post(&codes_url, Some(&shop.creator), code).await?.expect_status(201, "creating a code")?;
    let order_ids = try_join_all((0..BUYERS).map(|buyer| reserve(&shop, buyer, &drop_id))).await?;

    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let first_answer = Notify::new();
    let typing = try_join_all(order_ids.iter().enumerate().map(async |(buyer, order_id)| {
        wait::delay(STAGGER * buyer as u32).await;
        let response = type_code(&shop, buyer, order_id).await;
        first_answer.notify_one();
        response
    }));
    let killing = async {
        first_answer.notified().await;
        cluster.kill(leader)
    };
    let (responses, ()) = tokio::try_join!(typing, killing)?;

    let mut winners = BTreeSet::new();
    for (order_id, response) in order_ids.iter().zip(responses) {
        if response.status == 200 {
            winners.insert(order_id.clone());
        } else {
            ensure!(response.code() == "discount_code_unavailable", "{order_id} gets {}", response.body);
        }
    }
    ensure!(winners.len() == USES, "{} buyers were told that they have the code", winners.len());

    cluster.start(leader)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;
    for url in shop.urls.iter() {
        // This read returns once the node has everything that the buyers were told.
        shop.api
            .get(&format!("{url}/v1/drops/{drop_id}?consistency=linearizable"), None)
            .await?
            .expect_status(200, url)?;

        let orders = shop.api.list(&format!("{url}/v1/drops/{drop_id}/orders"), Some(&shop.creator)).await?;
        let reduced =
            orders.iter().filter(|order| order["discount_code"] == "FIVE" && order["amount"]["amount"] == 4_499);
        let reduced_ids: BTreeSet<String> =
            reduced.filter_map(|order| order["id"].as_str()).map(str::to_owned).collect();
        let at_full_price = orders.iter().filter(|order| order["amount"]["amount"] == 4_999).count();
        ensure!(reduced_ids == winners && at_full_price == BUYERS - USES, "at {url}, {reduced_ids:?} have the code");

        let codes = shop.api.list(&format!("{url}/v1/me/discount_codes"), Some(&shop.creator)).await?;
        ensure!(codes[0]["held_uses"] == USES && codes[0]["status"] == "in_carts", "{url} has {}", codes[0]);
    }
    Ok(())
}

async fn reserve(shop: &Shop, buyer: usize, drop_id: &str) -> Result<String> {
    let url = format!("{}/v1/orders", shop.urls[shop.node_for(buyer) - 1]);
    let order = json!({"drop_id": drop_id, "quantity": 1});
    let response = shop.api.post(&url, Some(&shop.buyers[buyer]), order).await?.expect_status(201, "reserving")?;
    response.body["id"].as_str().map(str::to_owned).context("an order has an id")
}

/// Repeats the request at the next node for as long as its outcome is unknown.
async fn type_code(shop: &Shop, buyer: usize, order_id: &str) -> Result<ApiResponse> {
    let give_up_at = Instant::now() + wait::stretched(STATE_TIMEOUT);
    let mut node = shop.node_for(buyer);
    while Instant::now() < give_up_at {
        let url = format!("{}/v1/orders/{order_id}/discount_code", shop.urls[node - 1]);
        if let Ok(response) = shop.api.put_once(&url, &shop.buyers[buyer], json!({"code": "five"})).await
            && response.status != 503
        {
            return Ok(response);
        }

        node = shop.node_after(node);
        wait::delay(RETRY_PAUSE).await;
    }
    bail!("{order_id} got no answer")
}
