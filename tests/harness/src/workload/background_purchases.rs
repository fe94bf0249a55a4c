//! A few purchases during other work, to check that they succeed. [`throughput`](super::throughput) measures them.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Result, bail};
use futures_util::future::try_join_all;

use crate::outcome::Outcome;
use crate::wait;
use crate::workload::shop::Shop;

/// A pause between a buyer's purchases that leaves the CPU to the other work.
pub const PAUSE: Duration = Duration::from_millis(200);

/// Buys through every node, at least once, until `work` is done. Fails unless every purchase succeeds. Returns the result
/// of the work, and the log indices of the purchases. Keys begin with `mark`.
pub async fn buy_beside<T>(
    work: impl Future<Output = Result<T>>,
    shop: &Shop,
    drop_id: &str,
    mark: &str,
    pause: Duration,
) -> Result<(T, Vec<u64>)> {
    let is_done = AtomicBool::new(false);
    let buyers = (0..shop.urls.len()).map(async |number| {
        let mut indices = Vec::new();
        while indices.is_empty() || !is_done.load(Ordering::Relaxed) {
            let key = format!("{mark}-{number}-{}", indices.len());
            match shop.buy_beside_load(&shop.urls[number], &shop.buyers[number], &key, drop_id).await {
                Outcome::Ok { index, .. } => indices.push(index),
                other => bail!("the purchase {key}: {other:?}"),
            }
            wait::delay(pause).await;
        }
        Ok(indices)
    });
    let work = async {
        let result = work.await;
        is_done.store(true, Ordering::Relaxed);
        result
    };
    let (indices, result) = tokio::try_join!(try_join_all(buyers), work)?;
    Ok((result, indices.concat()))
}
