//! Runs one round.

use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::Result;
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::gateway::{self, Gateway};
use livedrop_harness::history::{History, Record, Recovery};
use livedrop_harness::relay::Expected;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::buyer::Purchase;
use livedrop_harness::workload::hot_drop::{HotDropLoad, Pace};
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::workload::small_drops::SmallDropLoad;
use tokio::task::JoinSet;

use super::background_load::BackgroundLoad;
use super::files::FileLoad;
use super::mail::{Mailbox, Offers};
use super::probes::Probes;
use super::{Environment, Round, RoundResult};
use crate::checker::{UNDER_FAULTS, Verdict, progress};
use crate::disks::Disks;
use crate::ledger;
use crate::nemesis::supervisor::Supervisor;
use crate::nemesis::{Hardware, Nemesis, move_to_a_new_node, schedule};

const BUYERS: usize = 100;
/// The request timeout. The server promises a response within two seconds.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);
/// Seconds until a hot drop is sold out, approximately.
const SECONDS_TO_SELL_OUT: usize = 3;
/// Concurrent small drops, and the pause between two steps of one of their buyers.
const SMALL_DROPS: usize = 6;
const STEP_INTERVAL: Duration = Duration::from_millis(60);
/// Acknowledged purchases before the first fault.
const WARM_UP_PURCHASES: u64 = 200;
/// Disk space that a node keeps free.
const RESERVE: usize = 48 << 20;
const BALLAST: usize = 24 << 20;
/// How long to wait for nodes to sell again before the failure is recorded.
const RECOVERY_TIMEOUT: Duration = Duration::from_secs(30);
const POLL_INTERVAL: Duration = Duration::from_millis(50);

pub async fn run(round: &Round, environment: &Environment, folder: &Path) -> Result<RoundResult> {
    let options = Options::of(round.nodes).with_topology(environment.network.topology());
    let mut options = round.nemesis.prepare(options);
    let mut hardware = Hardware { network: Some(environment.network.clone()), disks: None };
    if environment.has_disks {
        let disks = Disks::create(round.nodes)?;
        options = options.in_folder(disks.folder());
        options = options.set("storage", "reserve_bytes", RESERVE).set("storage", "ballast_bytes", BALLAST);
        hardware.disks = Some(Arc::new(disks));
    }
    let (gateway, secrets) = (Gateway::start_at(environment.network.host_address()).await?, tempfile::tempdir()?);
    options = gateway::with_gateway(options, &gateway.url(), secrets.path())?;
    let mailbox = Mailbox::start(environment.network.host_address()).await?;
    options = mailbox.configure(options);
    Cluster::with(options, async |cluster: &mut Cluster| {
        let sold = sell_under_faults(cluster, &hardware, &gateway, &mailbox, round).await;
        for id in cluster.ids() {
            std::fs::copy(cluster.log_file(id), folder.join(format!("node-{id}.log")))?;
        }
        let (history, of_others) = sold?;
        history.save(&folder.join("history.jsonl"))?;
        let mut verdicts: Vec<_> = UNDER_FAULTS.iter().map(|(name, check)| (*name, check(&history))).collect();
        verdicts.extend(progress::check(&history, round.nodes, round.nemesis.promise()));
        verdicts.extend(of_others);
        Ok(RoundResult { round: round.clone(), commit: ledger::commit(), verdicts, history })
    })
    .await
}

/// The history, and the verdicts on the background load.
type RoundHistory = (History, Vec<(&'static str, Verdict)>);

async fn sell_under_faults(
    cluster: &mut Cluster,
    hardware: &Hardware,
    gateway: &Gateway,
    mailbox: &Mailbox,
    round: &Round,
) -> Result<RoundHistory> {
    let mut rng = SeededRng::new(round.seed);
    let mut shop = Shop::open(cluster, round.seed, BUYERS).await?;
    shop.api = Api::with_timeout(REQUEST_TIMEOUT)?;
    let offers = Offers::prepare(&shop).await?;
    let background = BackgroundLoad::start(cluster, &shop, gateway, &mut rng).await?;
    let last_drop = shop.open_drop(10_000, 0).await?;
    let probes = Probes::start(&shop).await?;
    let files = FileLoad::start(&shop, round.seed).await?;
    let (stock, purchases_per_second) = ((round.rate * SECONDS_TO_SELL_OUT) as u64, round.rate);
    let hot = HotDropLoad::start(&shop, Pace { purchases_per_second, stock }, "hot", SeededRng::new(rng.next_u64()));
    let small = SmallDropLoad::start(&shop, SMALL_DROPS, STEP_INTERVAL, "small", SeededRng::new(rng.next_u64()));
    shop.recorder.wait_acknowledged(WARM_UP_PURCHASES, STATE_TIMEOUT).await?;
    let mut supervisor = Supervisor::default();
    mailbox.add_faults();
    let faults =
        schedule::run(cluster, hardware, &shop.recorder, &mut supervisor, round.nemesis, round.duration, &mut rng);
    let (scheduled, ()) = tokio::join!(faults, offers.release_during(round.duration));
    scheduled?;
    // One of them may have been replaced by a new one.
    shop.urls = Arc::new(cluster.urls().to_vec());
    recover(cluster, &shop, &mut supervisor, &last_drop).await?;
    hot.finish().await;
    small.finish().await;
    probes.finish().await?;
    let mut files = files.finish().await?;
    let offers = offers.finish(&shop).await?;
    let (mut of_others, receipts) = background.finish(cluster, gateway).await?;
    of_others.push(("every email arrives", mailbox.check(&Expected { receipts, offers }).await));
    shop.read_everything(cluster).await?;

    // While one of the first nodes remains, it would make up for whatever the others lack.
    if round.nemesis == Nemesis::Members {
        files.add_photos(cluster.url(1)).await?;
        move_to_a_new_node(cluster).await?;
    }
    of_others.extend(files.read_all(cluster).await);
    Ok((shop.recorder.history(), of_others))
}

/// After the last fault: records how long it takes until each node sells.
async fn recover(cluster: &mut Cluster, shop: &Shop, supervisor: &mut Supervisor, drop_id: &str) -> Result<()> {
    let healed_ns = shop.recorder.now_ns();
    let mut nodes = JoinSet::new();
    for node in cluster.ids() {
        let (shop, drop_id) = (shop.clone(), drop_id.to_owned());
        nodes.spawn(async move {
            let key = format!("after-all-at-{node}");
            let purchase = Purchase { drop_id, buyer: node, key, quantity: 1 };
            let (began, mut sold_ns) = (Instant::now(), None);
            while sold_ns.is_none() && began.elapsed() < wait::stretched(RECOVERY_TIMEOUT) {
                match shop.attempt(&purchase, node).await.is_ok() {
                    true => sold_ns = Some(shop.recorder.now_ns()),
                    false => wait::delay(POLL_INTERVAL).await,
                }
            }
            shop.recorder.push(Record::Recovery(Recovery { node, healed_ns, sold_ns }));
        });
    }
    while !nodes.is_empty() {
        supervisor.poll(cluster, &shop.recorder)?;
        while let Some(ended) = nodes.try_join_next() {
            ended?;
        }
        wait::delay(POLL_INTERVAL).await;
    }
    Ok(())
}
