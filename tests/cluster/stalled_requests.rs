//! While one network stalls as many requests as a node lets it, buyers from other networks order and pay.

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::{Account, Api};
use livedrop_harness::browser::{Browser, Stall, StallingClients, Tls};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::{open_files, wait};
use serde_json::json;

/// The limits are small, so that a few hundred handshakes reach them.
const CONNECTIONS: usize = 300;
const IN_FLIGHT: usize = 32;
/// More than the node has, so that some always wait to be accepted.
const STALLED_CONNECTIONS: usize = CONNECTIONS + 100;
const BUYERS: u8 = 8;

async fn sell_beside(stall: Stall) {
    open_files::raise_limit(4_096).unwrap();
    let options = Options::of(1).with_client_tls().set("limits", "enabled", true);
    let options = options.set("http", "max_connections", CONNECTIONS).set("http", "max_in_flight", IN_FLIGHT);
    // Otherwise the timeouts would make room on a slow machine.
    let options = options.set("http", "body_timeout_ms", 600_000).set("http", "idle_timeout_ms", 600_000);
    Cluster::with(options, async |cluster| sell(cluster, stall).await).await.unwrap();
}

async fn sell(cluster: &Cluster, stall: Stall) -> Result<()> {
    let (api, node, address) = (cluster.api(), cluster.url(1), cluster.http_addresses()[0]);
    let creator = api.open_account(node, "potter", "creator").await?;
    let product = api.create_product(node, &creator).await?;
    let drop = api.open_drop(node, &creator, &product, 1_000, 1).await?;
    let mut buyers = Vec::new();
    for number in 0..BUYERS {
        buyers.push(api.open_account(node, &format!("buyer{number}"), "buyer").await?);
    }

    let tls = Tls::trusting(&cluster.authority())?;
    let stalling = StallingClients::start(&tls, [127, 0, 1, 1].into(), address, stall, STALLED_CONNECTIONS);
    wait::until("a node that is full of stalled requests", STATE_TIMEOUT, async || {
        ensure!(stalling.accepted() >= CONNECTIONS, "it has accepted {}", stalling.accepted());
        Ok(())
    })
    .await?;

    for (number, buyer) in (0..BUYERS).zip(&buyers) {
        let tls = if number % 2 == 0 { tls.with_http2() } else { tls.clone() };
        let mut browser = Browser::new(tls, [127, 0, 2, number + 1].into(), vec![address]);
        for path in ["/", &format!("/drops/{drop}"), "/sign-in"] {
            browser.get(path).await?.expect_ok()?;
        }
        // Each buyer needs a new connection.
        order_and_pay(&Api::trusting(&cluster.authority())?, node, buyer, &drop).await?;
    }
    println!("{stall:?}: {BUYERS} buyers have paid beside {} stalled connections", stalling.accepted());
    Ok(())
}

/// No request is repeated, so any 5xx is an error.
async fn order_and_pay(api: &Api, node: &str, buyer: &Account, drop: &str) -> Result<()> {
    let new = json!({ "drop_id": drop, "quantity": 1 });
    let order =
        api.post_keyed(&format!("{node}/v1/orders"), buyer, "order", new).await?.expect_status(201, "ordering")?;
    let url = format!("{node}/v1/orders/{}", order.body["id"].as_str().context("an order has an id")?);

    let card = json!({ "payment_method": "pm_card_ok" });
    api.post_keyed(&format!("{url}/pay"), buyer, "pay", card).await?.expect_status(202, "paying")?;
    let paid = wait::until("the end of the payment", STATE_TIMEOUT, async || {
        let read = api.get(&url, Some(buyer)).await?;
        ensure!(read.status != 200 || read.body["status"] == "confirmed", "the order is {}", read.body["status"]);
        Ok(read)
    });
    paid.await?.expect_status(200, "reading the order")?;
    Ok(())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn buyers_pay_beside_stalled_bodies_over_http_1() {
    sell_beside(Stall::Http1Body).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn buyers_pay_beside_refused_bodies_over_http_1() {
    sell_beside(Stall::Http1RefusedBody).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn buyers_pay_beside_stalled_bodies_over_http_2() {
    sell_beside(Stall::Http2Body).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn buyers_pay_beside_unread_responses_over_http_2() {
    sell_beside(Stall::Http2Response).await;
}
