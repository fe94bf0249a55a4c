//! Measures the throughput of purchases, alone and under additional load, in alternating rounds.

use std::convert::Infallible;
use std::sync::{Arc, Weak};
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use futures_util::future::try_join_all;

use crate::api::Api;
use crate::workload::shop::Shop;

/// Concurrent buyers, on alternating nodes.
const BUYERS: usize = 16;
/// How long [`keep_buying`] counts for each of its figures.
const ROUND: Duration = Duration::from_secs(1);

/// Buys for the given time, and returns purchases per second. Fails when one is rejected.
pub async fn buy(shop: &Shop, drop_id: &str, mark: &str, duration: Duration) -> Result<f64> {
    let (drop_id, mark) = (drop_id.to_owned(), mark.to_owned());
    in_own_thread(shop, async move |shop, caller| buy_until(&shop, &drop_id, &mark, duration, &caller).await).await
}

/// Runs clients in a thread of their own: beside thousands of others on one runtime, they would measure that runtime.
/// The second argument of `clients` is gone when the caller no longer waits for them.
pub async fn in_own_thread<T: Send + 'static>(
    shop: &Shop,
    clients: impl AsyncFnOnce(Shop, Weak<()>) -> Result<T> + Send + 'static,
) -> Result<T> {
    let (mut shop, caller) = (shop.clone(), Arc::new(()));
    let waiting = Arc::downgrade(&caller);
    let run = move || {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        runtime.block_on(async {
            // Connections belong to the runtime that opened them.
            shop.api = Api::new()?;
            clients(shop, waiting).await
        })
    };
    let result = tokio::task::spawn_blocking(run).await?;
    drop(caller);
    result
}

async fn buy_until(shop: &Shop, drop_id: &str, mark: &str, duration: Duration, caller: &Weak<()>) -> Result<f64> {
    let began = Instant::now();
    let buyers = (0..BUYERS).map(async |buyer| {
        let (mut bought, node) = (0_u64, &shop.urls[buyer % shop.urls.len()]);
        while began.elapsed() < duration && caller.strong_count() > 0 {
            let key = format!("{mark}-{buyer}-{bought}");
            let outcome = shop.buy_beside_load(node, &shop.buyers[buyer % shop.buyers.len()], &key, drop_id).await;
            ensure!(outcome.is_ok(), "a purchase beside others: {outcome:?}");
            bought += 1;
        }
        Ok(bought)
    });
    let bought: u64 = try_join_all(buyers).await?.into_iter().sum();
    Ok(bought as f64 / began.elapsed().as_secs_f64())
}

/// Buys for as long as it is polled, and adds the purchases per second of each round. Fails when one is rejected. Keys
/// begin with `mark`.
pub async fn keep_buying(shop: &Shop, drop_id: &str, mark: &str, rates: &mut Vec<f64>) -> Result<Infallible> {
    loop {
        let mark = format!("{mark}-{}", rates.len());
        rates.push(buy(shop, drop_id, &mark, ROUND).await?);
    }
}

/// The throughput of paired rounds.
#[derive(Debug, Default)]
pub struct PairedRounds {
    pub alone: Vec<f64>,
    pub under_load: Vec<f64>,
}

impl PairedRounds {
    /// The median alone, the median under load, and their ratio.
    pub fn medians(&self) -> (f64, f64, f64) {
        let (alone, beside) = (median(&self.alone), median(&self.under_load));
        (alone, beside, alone / beside)
    }
}

/// `NaN` without values.
pub fn median(of: &[f64]) -> f64 {
    let mut sorted = of.to_vec();
    sorted.sort_unstable_by(f64::total_cmp);
    sorted.get(sorted.len() / 2).copied().unwrap_or(f64::NAN)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_outlier_does_not_change_the_result() {
        let pairs = PairedRounds { alone: vec![300.0, 5.0, 310.0], under_load: vec![150.0, 155.0, 900.0] };
        assert_eq!(pairs.medians(), (300.0, 155.0, 300.0 / 155.0));
        assert!(PairedRounds::default().medians().2.is_nan(), "without a round there is nothing to compare");
    }
}
