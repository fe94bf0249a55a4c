//! Measures how soon a new product is found at every node.

use std::time::{Duration, Instant};

use futures_util::future::join_all;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::search::SearchProducts;

use super::super::latency::Latencies;
use super::super::pace::Pace;
use super::sample_products::product;
use crate::ctl::error::{CommandError, ErrorContext};
use crate::{Client, ids};

/// How often a node is searched for a new product.
const POLL_INTERVAL: Duration = Duration::from_millis(25);

#[derive(Default)]
pub struct IndexLag {
    /// `None` when nothing was created.
    pub found: Option<Latencies>,
    pub lost: u64,
}

/// Creates `rate` products per second with `seller`, if there is one, until `until`, and waits for each to be found.
pub async fn measure(
    seller: Option<Client>,
    nodes: &[Client],
    rate: u32,
    until: Instant,
    patience: Duration,
) -> Result<IndexLag, CommandError> {
    let Some(seller) = seller else { return Ok(IndexLag::default()) };
    let pace = Pace::new(Some(rate), 1, 0, Instant::now());
    let (mut waiting, mut index_lag) = (Vec::new(), IndexLag { found: Some(Latencies::new()), lost: 0 });
    for sequence in 0.. {
        pace.wait(sequence).await;
        if Instant::now() >= until {
            break;
        }
        // A unique name, in one word.
        let name =
            format!("{}x", ids::random_id().to_lowercase().replace(|letter: char| !letter.is_alphanumeric(), ""));
        let mut product = product(sequence as u64);
        product.name = name.clone();
        seller.call(op::CreateProduct::new(product)).await.context("a product cannot be created")?;
        let acknowledged = Instant::now();
        let nodes = nodes.to_vec();
        waiting.push(tokio::spawn(async move {
            let found = nodes.iter().map(|node| wait_until_found(node, &name, acknowledged, patience));
            join_all(found).await
        }));
    }
    for found in join_all(waiting).await.into_iter().flatten().flatten() {
        match found {
            Some(lag) => index_lag.found.iter_mut().for_each(|found| found.record(lag)),
            None => index_lag.lost += 1,
        }
    }
    Ok(index_lag)
}

async fn wait_until_found(node: &Client, name: &str, acknowledged: Instant, patience: Duration) -> Option<Duration> {
    let query = SearchProducts { q: Some(format!("\"{name}\"")), limit: Some(1), ..SearchProducts::default() };
    while acknowledged.elapsed() < patience {
        if node
            .call(op::SearchCatalog::new().with_query(query.clone()))
            .await
            .is_ok_and(|found| found.items.iter().any(|one| one.name == name))
        {
            return Some(acknowledged.elapsed());
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    None
}
