//! Purchases alone and during two hundred concurrent sign-ins, in alternating rounds: password hashing is expensive,
//! and must not slow down purchases much.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use anyhow::{Result, ensure};
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use livedrop_harness::workload::throughput::{PairedRounds, buy};
use tokio::task::JoinSet;

use super::Report;

const CONCURRENT_SIGN_INS: usize = 200;
/// The delay before a retry after a 503.
const RETRY_DELAY: Duration = Duration::from_secs(1);

/// The parameters.
#[derive(Debug, Clone, Copy)]
pub struct Parameters {
    /// Pairs of rounds.
    pub rounds: usize,
    pub round: Duration,
    /// The maximum slowdown of purchases by the sign-ins.
    pub slowdown_max: f64,
}

/// Password hashing with the default cost.
pub fn options(options: Options) -> Options {
    options.set("auth", "password_memory_kib", 19_456).set("auth", "password_passes", 2).set(
        "auth",
        "password_hash_queue",
        32,
    )
}

/// Needs a cluster with these [`options`].
pub async fn run(cluster: &mut Cluster, seed: &SeededRng, size: Parameters) -> Result<Report> {
    let Parameters { rounds, round, slowdown_max: times_max } = size;
    let mut report = Report::new(&format!("purchases alone and beside {CONCURRENT_SIGN_INS} parallel sign-ins"));
    let shop = Shop::open(cluster, seed.seed(), CONCURRENT_SIGN_INS).await?;
    let drop_id = shop.open_drop(100_000_000, 0).await?;
    // A warm-up that is not measured.
    buy(&shop, &drop_id, "warm-up", round).await?;
    let (mut pairs, mut signed_in) = (PairedRounds::default(), 0);
    for number in 0..rounds {
        let alone = buy(&shop, &drop_id, &format!("alone-{number}"), round).await?;
        let load = SignInLoad::start(&shop);
        let beside = buy(&shop, &drop_id, &format!("beside-{number}"), round).await?;
        let in_this_round = load.finish().await?;
        report.add_line(format!("alone {alone:.0} per second, during {in_this_round} sign-ins {beside:.0}"));
        pairs.alone.push(alone);
        pairs.under_load.push(beside);
        signed_in += in_this_round;
    }
    let (alone, beside, times) = pairs.medians();
    report.add_line(format!(
        "purchases per second, median of {rounds}: alone {alone:.0}, under load {beside:.0}: {times:.2}x"
    ));
    ensure!(signed_in > 0, "there were no sign-ins: the result is meaningless");
    report.check_target(times <= times_max, format!("purchases are {times:.2} times slower during sign-ins"));
    Ok(report)
}

/// Clients that sign in repeatedly.
struct SignInLoad {
    stop: Arc<AtomicBool>,
    signed_in: Arc<AtomicU64>,
    tasks: JoinSet<()>,
}

impl SignInLoad {
    fn start(shop: &Shop) -> Self {
        let (stop, signed_in, mut at_work) =
            (Arc::<AtomicBool>::default(), Arc::<AtomicU64>::default(), JoinSet::new());
        for number in 0..CONCURRENT_SIGN_INS {
            let (shop, stop, signed_in) = (shop.clone(), stop.clone(), signed_in.clone());
            at_work.spawn(async move {
                let node = &shop.urls[number % shop.urls.len()];
                while !stop.load(Ordering::Relaxed) {
                    match shop.api.sign_in(node, &shop.buyers[number].name).await {
                        Ok(_) => {
                            signed_in.fetch_add(1, Ordering::Relaxed);
                        }
                        // Some are rejected because of the load, and retry.
                        Err(_) => wait::delay(RETRY_DELAY).await,
                    }
                }
            });
        }
        SignInLoad { stop, signed_in, tasks: at_work }
    }

    async fn finish(mut self) -> Result<u64> {
        self.stop.store(true, Ordering::Relaxed);
        while let Some(ended) = self.tasks.join_next().await {
            ended?;
        }
        Ok(self.signed_in.load(Ordering::Relaxed))
    }
}
