//! Corrupts files of stopped nodes under constant load. A node continues with correct data, or stops and is replaced,
//! but it must never continue with wrong data.

use std::collections::BTreeMap;
use std::time::Instant;

use anyhow::{Result, bail, ensure};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::probe::Probe;
use livedrop_harness::workload::shop::Shop;
use livedrop_jepsen::nemesis::{FaultContext, Hardware, Injection, Nemesis, replace_node, survives_corruption};

use super::{Report, conclude_without_sign_in};

const BUYERS: usize = 50;
/// Each corruption may cost a node, and a cluster has a maximum number of them.
pub const TIMES_MAX: usize = 25;
/// Purchases between two corruptions, so that every file has new data.
const PURCHASES_BETWEEN: u64 = 30;

pub fn options(options: Options, times: usize) -> Options {
    Nemesis::Damage.prepare(options).with_extra_nodes(times)
}

/// Corrupts a file `times` times. Affected nodes are replaced, so that only one is corrupted at any time.
pub async fn run(cluster: &mut Cluster, seed: &mut SeededRng, times: usize) -> Result<Report> {
    let mut report = Report::new(&format!("{times} files damaged, one after the other"));
    let mut shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let drop_id = shop.open_drop(1_000_000, 0).await?;
    shop.urls = cluster.all_urls().into();
    let probe = Probe::start(&shop, &drop_id, &seed.seed().to_string());
    let (mut went_on, mut stopped, mut took) = (0, BTreeMap::<String, usize>::new(), Vec::new());
    let hardware = Hardware::default();
    for _ in 0..times {
        shop.recorder.wait_acknowledged(shop.recorder.acknowledged() + PURCHASES_BETWEEN, STATE_TIMEOUT).await?;
        let mut field = FaultContext { cluster, hardware: &hardware, rng: SeededRng::new(seed.next_u64()) };
        let struck = match Nemesis::Damage.inject(&mut field).await? {
            Injection::Done(struck) => struck,
            Injection::Skipped(why) => bail!("nothing was damaged: {why}"),
        };
        let victim = struck.nodes[0];
        shop.recorder.fault("damage", victim);
        let hashes = if survives_corruption(cluster, victim).await? { Some(cluster.hashes().await) } else { None };
        // It may read the corrupted data only after it became ready.
        if let Some(hashes) = hashes.filter(|_| !cluster.has_ended(victim).unwrap_or(true)) {
            went_on += 1;
            let hashes = hashes?;
            ensure!(hashes.windows(2).all(|pair| pair[0].hash == pair[1].hash), "{}: {hashes:?}", struck.what);
        } else {
            let file = struck.what.split_once(' ').map_or(struck.what.as_str(), |(file, _)| file);
            let kind = file.trim_end_matches(|it: char| it.is_ascii_digit() || it == '-').rsplit(['/', '.']).next();
            *stopped.entry(kind.unwrap_or(file).to_owned()).or_default() += 1;
        }
        let began = Instant::now();
        replace_node(cluster, victim).await?;
        cluster.wait_ready(STATE_TIMEOUT).await?;
        shop.set_target_nodes(cluster.running());
        took.push(began.elapsed());
    }
    let undecided = probe.finish().await?;
    ensure!(undecided == 0, "{undecided} purchases were never decided");
    report
        .add_line(format!("{went_on} nodes continued with correct data, and {} stopped: {stopped:?}", times - went_on));
    report.add_durations("until another node had replaced it", &took);
    conclude_without_sign_in(cluster, &shop, &mut report).await?;
    Ok(report)
}
