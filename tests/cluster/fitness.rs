//! What the nodes do when a disk hangs, when all are unfit together, and when the leader needs a successor.

use std::cell::Cell;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::wait;
use livedrop_harness::workload::delivery::address;
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

const FOREVER: Duration = Duration::from_secs(3_600);
/// The probe of Kubernetes, and that of a load balancer when no node is ready.
const READABLE: &str = "/readyz?exclude=leader&exclude=quorum";
/// The longest time for which one disk may keep the buyers on other nodes from paying.
const INTERRUPTION_MAX: Duration = Duration::from_secs(10);
/// Enough to notice a hang, to hand over, and to send visitors away.
const OBSERVED_FOR: Duration = Duration::from_secs(12);

fn others(node: usize) -> [usize; 2] {
    [node % 3 + 1, (node + 1) % 3 + 1]
}

/// Waits until the readiness of a node has this text.
async fn wait_unready(cluster: &Cluster, node: usize, text: &str) -> Result<()> {
    wait::until(&format!("node {node} to report {text}"), STATE_TIMEOUT, async || {
        let ready = cluster.api().get(&format!("{}/readyz", cluster.url(node)), None).await?;
        ensure!(ready.status == 503 && ready.body.to_string().contains(text), "{}", ready.body);
        Ok(())
    })
    .await
}

async fn term(cluster: &Cluster, node: usize) -> Result<Value> {
    Ok(cluster.api().get(&format!("{}/v1/cluster", cluster.url(node)), None).await?.body["term"].clone())
}

/// Buys, gives an address and pays, all on one node and without a retry.
async fn check_out(shop: &Shop, url: &str, drop_id: &str, key: &str) -> Result<()> {
    let buyer = &shop.buyers[0];
    let new = json!({ "drop_id": drop_id, "quantity": 1 });
    let placed = shop.api.post_keyed(&format!("{url}/v1/orders"), buyer, key, new).await?;
    let placed = placed.expect_status(201, "ordering")?;
    let order = format!("{url}/v1/orders/{}", placed.body["id"].as_str().context("an order has an id")?);

    shop.api
        .put_once(&format!("{order}/address"), buyer, address("Ada", "DE"))
        .await?
        .expect_status(200, "the address")?;
    let card = json!({ "payment_method": "pm_card_ok" });
    let paid = shop.api.post_keyed(&format!("{order}/pay"), buyer, &format!("pay-{key}"), card).await?;
    paid.expect_status(202, "paying")?;
    shop.api.get(&order, Some(buyer)).await?.expect_status(200, "reading the order").map(drop)
}

/// Writes large drops through a node, which fill the write buffers of the one whose disk hangs.
async fn fill_buffers(shop: &Shop, url: &str) {
    let item = |number| json!({ "sku": format!("size-and-colour-{number:04}-{}", "x".repeat(30)), "stock": 1 });
    let new = json!({ "product_id": shop.product(), "items": (0..500).map(item).collect::<Vec<_>>() });
    for number in 0..70 {
        let key = format!("large-{number}");
        let _may_fail = shop.api.post_keyed(&format!("{url}/v1/drops"), &shop.creator, &key, new.clone()).await;
    }
}

async fn sell_beside_a_hung_disk(is_leaders: bool) {
    let run = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, 1, 1).await?;
        let drop_id = shop.open_parcel_drop().await?;
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        let hung = if is_leaders { leader } else { others(leader)[0] };

        cluster.set_sync_delay(hung, FOREVER)?;
        let is_full = Cell::new(false);
        let fill = async {
            fill_buffers(&shop, cluster.url(others(hung)[0])).await;
            is_full.set(true);
        };
        let sell = async {
            let began = Instant::now();
            let mut turn = 0;
            while began.elapsed() < OBSERVED_FOR || !is_full.get() {
                wait::until("buyers on both other nodes to pay", INTERRUPTION_MAX, async || {
                    for node in others(hung) {
                        turn += 1;
                        check_out(&shop, cluster.url(node), &drop_id, &format!("order-{turn}")).await?;
                    }
                    Ok(())
                })
                .await?;
                wait::delay(wait::PROGRAM_INTERVAL).await;
            }
            anyhow::Ok(())
        };
        let (sold, ()) = tokio::join!(sell, fill);
        sold?;

        wait_unready(cluster, hung, "progress failed: its disk hangs").await?;
        wait_unready(cluster, hung, "not_cut_off failed").await?;
        let successor = cluster.leader_of(others(hung)[0]).await?;
        ensure!(successor.is_some_and(|successor| successor != hung), "{successor:?} leads");
        let status = cluster.operate(&["status"])?;
        ensure!(status.contains("2 of 3 voters healthy") && status.contains("its disk hangs"), "{status}");

        let home = address("Ada", "DE");
        let order = shop.order(&drop_id, 0, "on-the-hung-node", None).await?.context("there are units")?;
        let url = format!("{}/v1/orders/{order}/address", cluster.url(hung));
        let refused = shop.api.put_once(&url, &shop.buyers[0], home).await?;
        ensure!(refused.body.to_string().contains("The disk of this node"), "{}", refused.body);

        cluster.set_sync_delay(hung, Duration::ZERO)?;
        cluster.wait_ready(STATE_TIMEOUT).await
    };
    Cluster::with(Options::three().with_slow_disks().set("storage", "write_buffer_bytes", 1 << 20), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn buyers_on_other_nodes_pay_while_the_leaders_disk_hangs() {
    sell_beside_a_hung_disk(true).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn buyers_on_other_nodes_pay_while_a_followers_disk_hangs() {
    sell_beside_a_hung_disk(false).await;
}

/// Fails if the term changes, a node sends its visitors away, or the probe for the catalogue fails.
async fn observe_calm(cluster: &Cluster, work: impl AsyncFn(usize)) -> Result<()> {
    let first_term = term(cluster, 1).await?;
    let began = Instant::now();
    for turn in 0.. {
        if began.elapsed() >= OBSERVED_FOR {
            break;
        }
        work(turn).await;
        for node in cluster.ids() {
            cluster.api().get(&format!("{}{READABLE}", cluster.url(node)), None).await?.expect_status(200, READABLE)?;
            ensure!(term(cluster, node).await? == first_term, "node {node} has seen an election");
        }
        wait::delay(wait::PROGRAM_INTERVAL).await;
    }

    for node in cluster.ids() {
        let log = cluster.log_text(node)?;
        ensure!(!log.contains("leaves its visitors") && !log.contains("tried to hand over"), "{log}");
    }
    Ok(())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn with_slow_syncs_on_all_nodes_nobody_hands_over_or_closes_a_port() {
    let run = async |cluster: &mut Cluster| {
        let shop = Shop::open(cluster, 1, 1).await?;
        let drop_id = shop.open_drop(1_000, 0).await?;
        for node in cluster.ids() {
            cluster.set_sync_delay(node, Duration::from_millis(700))?;
        }

        let buy = async |turn: usize| {
            shop.api.buy(&shop.urls[turn % 3], &shop.buyers[0], &format!("order-{turn}"), &drop_id, 1).await;
        };
        observe_calm(cluster, buy).await?;
        ensure!(shop.read_stock(1, &drop_id, false).await?.held > 0, "nothing was sold");
        for node in cluster.ids() {
            ensure!(!cluster.log_text(node)?.contains("this node is unfit"), "node {node} took slow for hung");
        }
        Ok(())
    };
    Cluster::with(Options::three().with_slow_disks(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn when_all_disks_of_a_quiet_shop_hang_nobody_hands_over_and_the_catalogue_stays() {
    let run = async |cluster: &mut Cluster| {
        for node in cluster.ids() {
            cluster.set_sync_delay(node, FOREVER)?;
        }
        observe_calm(cluster, async |_| {}).await?;
        for node in cluster.ids() {
            wait_unready(cluster, node, "its disk hangs").await?;
            cluster
                .api()
                .get(&format!("{}/v1/drops", cluster.url(node)), None)
                .await?
                .expect_status(200, "the drops")?;
        }
        Ok(())
    };
    Cluster::with(Options::three().with_slow_disks(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_nearly_full_disk_fails_the_probe_for_the_catalogue_only_while_another_node_is_fit() {
    let run = async |cluster: &mut Cluster| {
        for (node, expected) in [(1, [503, 200, 200]), (2, [503, 503, 200]), (3, [200, 200, 200])] {
            cluster.stop(node).await?;
            // No disk of a test machine has that much room.
            cluster.set_for(node, "storage.reserve_bytes", 1_u64 << 40);
            cluster.start(node)?;
            wait_unready(cluster, node, "disk failed").await?;

            wait::until("the probes for the catalogue", STATE_TIMEOUT, async || {
                for (url, status) in cluster.urls().iter().zip(expected) {
                    cluster.api().get(&format!("{url}{READABLE}"), None).await?.expect_status(status, url)?;
                }
                Ok(())
            })
            .await?;
        }
        Ok(())
    };
    Cluster::with(Options::three(), run).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_lead_goes_to_no_drained_node() {
    let run = async |cluster: &mut Cluster| {
        let first = cluster.wait_leader(STATE_TIMEOUT).await?;
        let [drained, fit] = others(first);
        cluster.operate(&["drain", &drained.to_string()])?;

        let refused = cluster.operate(&["leader", "transfer", "--to", &drained.to_string()]);
        ensure!(refused.as_ref().is_err_and(|error| error.to_string().contains("is drained")), "{refused:?}");

        cluster.operate(&["drain", &first.to_string()])?;
        wait::until("the only fit node to lead", STATE_TIMEOUT, async || {
            ensure!(cluster.leader_of(drained).await? == Some(fit), "another one does");
            Ok(())
        })
        .await?;

        let refused = cluster.operate(&["leader", "transfer"]);
        ensure!(
            refused.as_ref().is_err_and(|error| error.to_string().contains("no other voter is fit")),
            "{refused:?}"
        );
        Ok(())
    };
    Cluster::with(Options::three(), run).await.unwrap();
}
