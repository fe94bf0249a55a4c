//! How long a backup, a restart and a join take in a shop with many paid orders, while it sells.

use std::cell::Cell;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use futures_util::{StreamExt, TryStreamExt, stream};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::edge::find;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;

use crate::Report;
use crate::backups::job::Job;
use crate::membership_change::MembershipChange;

const BUYERS: usize = 256;
const ORDERS_PER_DROP: usize = 10_000;
/// Between two purchases of the sale.
const PAUSE: Duration = Duration::from_millis(10);
const TIMEOUT: Duration = Duration::from_secs(600);
/// Runs begin every five minutes, so a lost disk costs at most ten while one takes no longer than this.
const BACKUP_TARGET: Duration = Duration::from_secs(300);

pub fn options(options: Options) -> Options {
    options.with_extra_nodes(1).set("payments", "calls_per_second", 10_000)
}

/// Needs a cluster with these [`options`], and restic.
pub async fn run(cluster: &mut Cluster, seed: &mut SeededRng, orders: usize) -> Result<Report> {
    let mut report = Report::new(&format!("a backup, a restart and a join during a sale, with {orders} paid orders"));
    find("restic").context("run `scripts/set-up restic` first")?;
    let mut shop = Shop::open(cluster, seed.seed(), BUYERS).await?;

    let began = Instant::now();
    for sold in (0..orders).step_by(ORDERS_PER_DROP) {
        sell_out(&shop, ORDERS_PER_DROP.min(orders - sold)).await?;
        shop.sign_in_again().await?;
    }
    let megabytes = cluster.metric(1, "livedrop_state_bytes").await? / 1e6;
    report.add_line(format!("sold in {:.0?}; the state has {megabytes:.0} MB", began.elapsed()));

    let job = Job::local()?;
    let back_up = async |command| job.succeeds(cluster, command).await;
    during_sale(&shop, "the first, full backup", back_up("livedrop-backup run"), &mut report).await?;
    shop.sign_in_again().await?;
    let took = during_sale(&shop, "a backup after sales", back_up("livedrop-backup follow"), &mut report).await?;
    ensure!(job.list("data", "snapshots").await?.len() == 2, "the second backup was not taken");
    report.check_target(took <= BACKUP_TARGET, format!("a backup after sales took over {BACKUP_TARGET:?}"));

    shop.sign_in_again().await?;
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    let follower = shop.node_after(leader);
    let restart = async {
        cluster.kill(follower)?;
        cluster.start(follower)?;
        cluster.wait_ready(TIMEOUT).await
    };
    during_sale(&shop, "the restart of a killed follower", restart, &mut report).await?;

    let join = async {
        MembershipChange::add(cluster, true).run(cluster, &shop, seed, None).await?;
        cluster.wait_ready(TIMEOUT).await
    };
    during_sale(&shop, "the join of a learner", join, &mut report).await?;
    report.add_line(format!("the nodes take {:?} MiB of memory", cluster.resident_mib()?));
    Ok(report)
}

async fn buy(shop: &Shop, drop_id: &str, number: usize) -> Result<()> {
    let order = shop.order(drop_id, number % BUYERS, &format!("{drop_id}-{number}"), Some("pm_card_ok")).await?;
    order.map(drop).context("a purchase was refused")
}

async fn sell_out(shop: &Shop, units: usize) -> Result<()> {
    let drop_id = shop.open_drop(units as u64, 0).await?;
    let purchases = stream::iter(0..units).map(|number| buy(shop, &drop_id, number));
    purchases.buffer_unordered(BUYERS).try_collect::<()>().await?;

    wait::until("all orders to be paid", TIMEOUT, async || {
        let drop = shop.api.get(&format!("{}/v1/drops/{drop_id}", shop.urls[0]), None).await?.body;
        ensure!(drop["items"][0]["sold"] == units, "{drop}");
        Ok(())
    })
    .await
}

/// Reports how long `work` takes, and how long purchases take meanwhile.
async fn during_sale(
    shop: &Shop,
    what: &str,
    work: impl Future<Output = Result<()>>,
    report: &mut Report,
) -> Result<Duration> {
    let drop_id = shop.open_drop(1_000_000, 0).await?;
    let is_done = Cell::new(false);
    let working = async {
        let began = Instant::now();
        work.await?;
        is_done.set(true);
        anyhow::Ok(began.elapsed())
    };
    let selling = async {
        let mut waits = Vec::new();
        while !is_done.get() {
            let began = Instant::now();
            buy(shop, &drop_id, waits.len()).await?;
            waits.push(began.elapsed());
            wait::delay(PAUSE).await;
        }
        anyhow::Ok(waits)
    };

    let (took, waits) = tokio::try_join!(working, selling)?;
    report.add_line(format!("{what} took {took:.1?}"));
    report.add_percentiles("  purchases meanwhile", &waits);
    Ok(took)
}
