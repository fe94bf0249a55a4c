//! The final reads, with no request in flight: every key and every stock count on every node, and the hashes.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use anyhow::{Context, Result, bail};
use tokio::task::JoinSet;

use crate::api::Account;
use crate::cluster::{Cluster, STATE_TIMEOUT};
use crate::history::{FoundOrder, KeyRead, Record, StockRead};
use crate::workload::shop::Shop;

const READERS: usize = 48;

/// A key to read: buyer, account, key, drop.
type KeyQuery = (usize, Account, String, String);

impl Shop {
    /// Waits until all nodes are ready and have applied the same log, then reads from each. The reads are local, to
    /// compare the nodes.
    pub async fn read_everything(&self, cluster: &mut Cluster) -> Result<()> {
        cluster.wait_ready(STATE_TIMEOUT).await?;
        let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
        let index = cluster.applied_index(leader).await?;
        cluster.wait_applied(index, STATE_TIMEOUT).await?;
        self.read_keys(cluster).await?;
        for offer in self.recorder.history().offers() {
            for node in cluster.running() {
                let read = self.read_stock(node, &offer.drop_id, true).await?;
                self.recorder.push(Record::Stock(read));
            }
        }
        for read in cluster.hashes().await? {
            self.recorder.push(Record::Hash(read));
        }
        Ok(())
    }

    /// One node's stock counts of a drop with a single variant.
    pub async fn read_stock(&self, node: usize, drop_id: &str, last: bool) -> Result<StockRead> {
        let url = format!("{}/v1/drops/{drop_id}?consistency=local", self.urls[node - 1]);
        let answer = self.api.get(&url, None).await?;
        let item = &answer.body["items"][0];
        let count = |name: &str| {
            item[name].as_u64().with_context(|| format!("{name} of {drop_id}: {} {}", answer.status, answer.body))
        };
        Ok(StockRead {
            drop_id: drop_id.to_owned(),
            node,
            stock: count("stock")?,
            available: count("available")?,
            held: count("held")?,
            sold: count("sold")?,
            last,
        })
    }

    async fn read_keys(&self, cluster: &Cluster) -> Result<()> {
        let queries = Arc::new(self.key_queries(&cluster.running()));
        let next = Arc::new(AtomicUsize::new(0));
        let mut readers = JoinSet::new();
        for _ in 0..READERS {
            let (shop, queries, next) = (self.clone(), queries.clone(), next.clone());
            readers.spawn(async move {
                while let Some((node, account, key, drop_id)) = queries.get(next.fetch_add(1, Ordering::Relaxed)) {
                    let read = shop.read_key(*node, account, key, drop_id).await?;
                    shop.recorder.push(Record::Key(read));
                }
                Ok::<_, anyhow::Error>(())
            });
        }
        while let Some(reader) = readers.join_next().await {
            reader??;
        }
        Ok(())
    }

    /// Every used key, once for each node.
    fn key_queries(&self, nodes: &[usize]) -> Vec<KeyQuery> {
        let accounts: BTreeMap<&str, &Account> = self.buyers.iter().map(|buyer| (buyer.id.as_str(), buyer)).collect();
        self.recorder.with_history(|history| {
            let mut keys: Vec<(&str, &str, &str)> = history
                .attempts()
                .map(|attempt| (attempt.account.as_str(), attempt.key.as_str(), attempt.drop_id.as_str()))
                .collect();
            keys.sort_unstable();
            keys.dedup();
            let mut queries = Vec::with_capacity(keys.len() * nodes.len());
            for (account, key, drop_id) in keys {
                for node in nodes {
                    queries.push((*node, accounts[account].clone(), key.to_owned(), drop_id.to_owned()));
                }
            }
            queries
        })
    }

    async fn read_key(&self, node: usize, account: &Account, key: &str, drop_id: &str) -> Result<KeyRead> {
        let url = format!("{}/v1/orders?idempotency_key={key}&consistency=local", self.urls[node - 1]);
        let answer = self.api.get(&url, Some(account)).await?;
        let order = match answer.status {
            200 => {
                let order_id = answer.body["id"].as_str().context("an order has an id")?.to_owned();
                let quantity = answer.body["quantity"].as_u64().context("an order has a quantity")?;
                let index = answer.body["log_index"].as_str().context("an order has a log index")?;
                Some(FoundOrder { order_id, quantity, index: index.parse()? })
            }
            // Undecided, or rejected.
            404 | 409 => None,
            status => bail!("asking node {node} for key {key}: {status} {}", answer.body),
        };
        Ok(KeyRead { drop_id: drop_id.to_owned(), account: account.id.clone(), key: key.to_owned(), node, order })
    }
}
