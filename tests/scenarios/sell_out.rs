//! A drop sells out through all nodes under full load, while the leader is killed and restarted repeatedly.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Cluster, STATE_TIMEOUT};
use livedrop_harness::history::{Fault, History, StockRead};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::probe;
use livedrop_harness::workload::sale::Sale;
use livedrop_harness::workload::shop::Shop;

use super::{Report, conclude};

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    pub units: usize,
    pub buyers: usize,
    /// Concurrent purchases.
    pub concurrency: usize,
    /// Number of leader crashes.
    pub leader_kills: usize,
}

pub async fn run(cluster: &mut Cluster, seed: &SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { units, buyers, concurrency: at_once, leader_kills: kills } = size;
    let mut report = Report::new(&format!(
        "{units} units to {buyers} buyers, {at_once} at one time, through {} nodes, leader killed {kills} times",
        cluster.urls().len()
    ));
    let mut shop = Shop::open(cluster, seed.seed(), buyers).await?;
    let drop_id = shop.open_drop(u64::try_from(units)?, 0).await?;
    // More purchases than units, so that the last unit is contended too.
    let purchases = units + (units / 10).max(at_once);
    let sale = Sale::start(&shop, &drop_id, &seed.seed().to_string(), purchases, at_once);
    let share = units / (kills + 1);
    let (mut back, mut faults) = (Vec::new(), Vec::new());
    for kill in 0..kills {
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        sale.admit(share);
        let sold = |part: usize| u64::try_from(kill * share + part).expect("a count of units");
        shop.recorder.wait_acknowledged(sold(share / 4), STATE_TIMEOUT).await?;
        let waiting = sale.waiting();
        let at_ns = shop.recorder.fault("kill", leader);
        cluster.kill(leader)?;
        report.add_line(format!("kill {}: node {leader}, with {waiting} of its {share} purchases remaining", kill + 1));
        faults.push(Fault { what: "kill".to_owned(), node: leader, at_ns });
        // The sale continues before it is restarted.
        shop.recorder.wait_acknowledged(sold(share / 2), STATE_TIMEOUT).await?;
        let restarted = Instant::now();
        cluster.start(leader)?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
        back.push(restarted.elapsed());
        shop.recorder.wait_acknowledged(sold(share), STATE_TIMEOUT).await?;
    }
    let (served, took) = sale.finish().await?;
    let rate = served.acknowledged as f64 / took.as_secs_f64();
    report.add_line(format!(
        "{served:?} in {:.1} s, {rate:.0} acknowledged purchases per second, including outages",
        took.as_secs_f32()
    ));
    let outages = outages(&shop.recorder.history(), &faults)?;
    report.add_durations("from kill to the next acknowledged purchase", &outages);
    report.add_durations("from restart to ready", &back);
    conclude(cluster, &mut shop, &mut report).await?;
    let history = shop.recorder.history();
    let last: Vec<&StockRead> = history.stock_reads().filter(|read| read.last).collect();
    ensure!(last.iter().all(|read| read.available == 0), "units are left despite more purchases: {last:?}");
    Ok(report)
}

/// For each fault the time without acknowledged purchases.
pub fn outages(history: &History, faults: &[Fault]) -> Result<Vec<Duration>> {
    let outage = |fault: &Fault| probe::outage_ns(history, fault).map(Duration::from_nanos);
    faults.iter().map(|fault| outage(fault).context("nothing was sold after a kill")).collect()
}
