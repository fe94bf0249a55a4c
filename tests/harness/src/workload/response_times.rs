//! How long purchases take at a constant rate, which the nodes have room for.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use tokio::task::JoinSet;

use crate::workload::shop::Shop;
use crate::workload::throughput::in_own_thread;

/// Buys `rate` times a second on alternating nodes until `event` is over. Returns its result, and how long the purchases
/// took. Fails when one is rejected.
pub async fn buy_during<T>(
    event: impl Future<Output = Result<T>>,
    shop: &Shop,
    drop_id: &str,
    mark: &str,
    rate: u32,
) -> Result<(T, Vec<Duration>)> {
    let over = Arc::new(AtomicBool::new(false));
    let (drop_id, mark, is_over) = (drop_id.to_owned(), mark.to_owned(), over.clone());
    let purchases = in_own_thread(shop, async move |shop, caller| {
        let (gap, began) = (Duration::from_secs(1) / rate, tokio::time::Instant::now());
        let (mut buyers, count) = (JoinSet::new(), u32::try_from(shop.buyers.len())?);
        for buyer in 0..count {
            let (shop, drop_id, mark) = (shop.clone(), drop_id.clone(), mark.clone());
            let (is_over, caller) = (is_over.clone(), caller.clone());
            let mut turns = tokio::time::interval_at(began + gap * buyer, gap * count);
            buyers.spawn(async move {
                let (place, mut times) = (buyer as usize, Vec::new());
                let (node, account) = (&shop.urls[place % shop.urls.len()], &shop.buyers[place]);
                while !is_over.load(Ordering::Relaxed) && caller.strong_count() > 0 {
                    // A purchase that begins late because of the one before has waited too.
                    let due = turns.tick().await;
                    let key = format!("{mark}-{buyer}-{}", times.len());
                    let outcome = shop.buy_beside_load(node, account, &key, &drop_id).await;
                    ensure!(outcome.is_ok(), "a purchase {mark}: {outcome:?}");
                    times.push(due.elapsed());
                }
                Ok(times)
            });
        }
        let mut times = Vec::new();
        while let Some(buyer) = buyers.join_next().await {
            times.extend(buyer??);
        }
        Ok(times)
    });
    let event = async {
        let result = event.await;
        over.store(true, Ordering::Relaxed);
        result
    };
    tokio::try_join!(event, purchases)
}

/// The 99th percentile.
pub fn p99(mut times: Vec<Duration>) -> Result<Duration> {
    times.sort_unstable();
    times.get(times.len() * 99 / 100).copied().context("there were no purchases")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fewer_than_one_in_a_hundred_may_be_slower() {
        let times = |slow: u64| (0..200).rev().map(|number| Duration::from_secs(u64::from(number < slow))).collect();
        assert_eq!(p99(times(1)).unwrap(), Duration::ZERO);
        assert_eq!(p99(times(2)).unwrap(), Duration::from_secs(1));
        assert!(p99(Vec::new()).is_err());
    }
}
