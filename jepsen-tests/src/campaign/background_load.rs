//! Background load during the faults: payments, carts, follows, event streams and concurrent edits. Each has a checker of
//! its own.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::gateway::{self, Gateway};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::background_activity::{BackgroundActivity, Pace};
use livedrop_harness::workload::cart_load::{CartLoad, counts_on_all_nodes};
use livedrop_harness::workload::event_recorder::EventRecorder;
use livedrop_harness::workload::followers::{FollowPeriods, Followers};
use livedrop_harness::workload::payments::Payers;
use livedrop_harness::workload::registers::Registers;
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::workload::stream_readers::{StreamReaders, Subscription};

use crate::checker::{Verdict, carts, charged_once, event_order, followers};

/// Accounts that buy without being recorded, read their own stream, and follow.
const BUYERS: usize = 20;
const READERS: usize = 40;
const PACE: Pace = Pace {
    purchase_interval: Duration::from_millis(500),
    status_change_interval: Duration::from_millis(400),
    pays: false,
};
const PAYERS: usize = 12;
const PAYMENT_INTERVAL: Duration = Duration::from_millis(300);
const CART_BUYERS: usize = 4;
const REGISTERS: usize = 4;
const CHANGE_INTERVAL: Duration = Duration::from_millis(80);
/// The feed is kept for longer than any round, so a reset would be an error.
const KEEP_ENTRIES: u64 = u64::MAX / 2;

type Verdicts = Vec<(&'static str, Verdict)>;

pub struct BackgroundLoad {
    shop: Shop,
    event_recorder: EventRecorder,
    followers: Followers,
    readers: StreamReaders,
    activity: BackgroundActivity,
    payers: Payers,
    cart_load: CartLoad,
    registers: Registers,
}

impl BackgroundLoad {
    /// Starts the load before any fault.
    pub async fn start(cluster: &Cluster, shop: &Shop, gateway: &Gateway, rng: &mut SeededRng) -> Result<Self> {
        let buyers = shop.buyers.iter().take(BUYERS).cloned().collect();
        let mut shop = shop.clone();
        shop.buyers = Arc::new(buyers);
        let open = async || shop.api.open_drop(&shop.urls[0], &shop.creator, shop.product(), 1_000_000, 0).await;
        let drops = [open().await?, open().await?];
        let event_recorder = EventRecorder::start(cluster, &shop)?;
        let following = Followers::start(&shop).await?;
        let about = (0..READERS).map(|number| match number % 2 {
            0 => Subscription::Drop(drops[number / 2 % drops.len()].clone()),
            _ => Subscription::Own(shop.buyers[number / 2 % BUYERS].clone()),
        });
        let readers = StreamReaders::start(&shop.urls, about.collect(), event_recorder.oldest_index.clone(), rng)?;
        readers.wait_connected(STATE_TIMEOUT).await?;
        let activity = BackgroundActivity::start(&shop, &drops, PACE);
        gateway::send_webhooks(gateway, &shop, rng, true);
        gateway::add_random_faults(gateway, rng);
        let paid = shop.open_short_drop(1_000_000, 5).await?;
        let payers = Payers::start(&shop, &paid, PAYERS, PAYMENT_INTERVAL, SeededRng::new(rng.next_u64()));
        let cart_load = CartLoad::start(&shop, CART_BUYERS, PAYMENT_INTERVAL, SeededRng::new(rng.next_u64())).await?;
        let registers = Registers::start(&shop, REGISTERS, CHANGE_INTERVAL, SeededRng::new(rng.next_u64()));
        Ok(BackgroundLoad {
            shop,
            event_recorder,
            followers: following,
            readers,
            activity,
            payers,
            cart_load,
            registers,
        })
    }

    /// Lets everything finish after the last fault, and checks the results. Also returns the orders that are paid.
    pub async fn finish(self, cluster: &mut Cluster, gateway: &Gateway) -> Result<(Verdicts, Vec<String>)> {
        let BackgroundLoad {
            shop,
            event_recorder,
            followers: following,
            readers,
            activity,
            payers,
            cart_load,
            registers,
        } = self;
        registers.finish().await;
        activity.finish().await?;
        let spans = following.finish().await?;
        gateway.plan(|plan| plan.clear());
        let cart_drop = cart_load.drop_id.clone();
        let (orders, final_carts) = tokio::join!(payers.finish(&shop), cart_load.finish(&shop));
        let (mut orders, final_carts) = (orders.context("payments")?, final_carts.context("carts")?);
        orders.extend(final_carts.iter().map(|cart| cart.report.clone()));
        let charged = charged_once::check(&gateway.ledger(), &orders);

        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        let index = cluster.applied_index(leader).await?;
        cluster.wait_applied(index, STATE_TIMEOUT).await?;
        let counted = count_followers(&shop, cluster, &spans).await?;
        let lines = carts::check(&final_carts, &counts_on_all_nodes(cluster, &cart_drop).await?);
        let feed = event_recorder.until(index, spans.clone()).await?;
        let (logs, _) = readers.finish(STATE_TIMEOUT, |logs| feed.last(logs)).await?;
        let whole = event_recorder.until(cluster.applied_index(leader).await?, spans).await?;
        let chains: Vec<_> = logs.into_iter().map(|logs| whole.history_of(logs, &feed)).collect();
        let streams = event_order::check(&chains, KEEP_ENTRIES);
        let verdicts = vec![
            ("charged once, to the cent", charged),
            ("carts", lines),
            ("streams", streams),
            ("followers", counted),
        ];
        let paid = orders.into_iter().filter(|order| order.status == "confirmed").map(|order| order.order_id);
        Ok((verdicts, paid.collect()))
    }
}

async fn count_followers(shop: &Shop, cluster: &Cluster, spans: &FollowPeriods) -> Result<Verdict> {
    let follows = |spans: &Vec<_>| {
        spans.last().is_some_and(|last: &livedrop_harness::workload::followers::FollowPeriod| last.ended.is_none())
    };
    let follow = spans.values().filter(|spans| follows(spans)).count() as u64;
    let mut counted = Vec::new();
    for node in cluster.running() {
        let url = format!("{}/v1/creators/{}", cluster.url(node), shop.creator.id);
        let creator = shop.api.get(&url, None).await?.expect_status(200, "a creator")?;
        counted.push((node, creator.body["follower_count"].as_u64().context("a creator has followers")?));
    }
    Ok(followers::check(follow, &counted))
}
