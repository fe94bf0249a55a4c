//! Many concurrent requests for a few units, through all nodes.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Result;
use tokio::sync::Barrier;
use tokio::task::JoinSet;

use crate::outcome::Outcome;
use crate::workload::buyer::Purchase;
use crate::workload::shop::Shop;

const PURCHASE_TIMEOUT: Duration = Duration::from_secs(30);

/// The number of orders, and of rejections by code.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct OutcomeCounts {
    pub acknowledged: u64,
    pub rejected: BTreeMap<String, u64>,
    pub undecided: u64,
}

/// Sends `rivals` concurrent requests with different keys. With `one_buyer` they are all of that account, otherwise
/// of one each.
pub async fn run(
    shop: &Shop,
    drop_id: &str,
    mark: &str,
    rivals: usize,
    one_buyer: Option<usize>,
) -> Result<OutcomeCounts> {
    let start = Arc::new(Barrier::new(rivals));
    let mut tasks = JoinSet::new();
    for number in 0..rivals {
        let (shop, start) = (shop.clone(), start.clone());
        let purchase = Purchase {
            drop_id: drop_id.to_owned(),
            buyer: one_buyer.unwrap_or(number % shop.buyers.len()),
            key: format!("{mark}-{number}"),
            quantity: 1,
        };
        tasks.spawn(async move {
            start.wait().await;
            shop.buy(&purchase, number % shop.urls.len() + 1, PURCHASE_TIMEOUT).await
        });
    }
    let mut counts = OutcomeCounts::default();
    while let Some(outcome) = tasks.join_next().await {
        match outcome? {
            Outcome::Ok { .. } => counts.acknowledged += 1,
            Outcome::Rejected { status, code, .. } => {
                *counts.rejected.entry(format!("{status} {code}")).or_default() += 1
            }
            Outcome::Refused { .. } | Outcome::Unknown { .. } => counts.undecided += 1,
        }
    }
    Ok(counts)
}
