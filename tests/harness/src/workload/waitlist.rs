//! Buyers on the waitlist of a sold-out drop.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::cluster::STATE_TIMEOUT;
use crate::wait;
use crate::workload::shop::Shop;

impl Shop {
    /// Opens a drop whose holds and offers outlast any run.
    pub async fn open_drop_with_long_offers(&self, stock: usize) -> Result<String> {
        let new = json!({
            "product_id": self.product(), "stock": stock, "hold_seconds": 86_400, "offer_seconds": 86_400,
            "per_customer_limit": 0, "limit_per_card": false, "share_per_source": false,
        });
        let opened = self.api.post(&format!("{}/v1/drops", self.urls[0]), Some(&self.creator), new).await?;
        let opened = opened.expect_status(201, "opening a drop")?;
        opened.body["id"].as_str().map(str::to_owned).context("a drop has an id")
    }

    /// Waits until a buyer on the waitlist has an offer, and returns its order.
    pub async fn wait_offer(&self, drop_id: &str, buyer: usize) -> Result<String> {
        wait::until("an offer", STATE_TIMEOUT, async || {
            let place = self.waitlist_position(drop_id, buyer).await?;
            place["order_id"].as_str().map(str::to_owned).with_context(|| format!("the place is {place}"))
        })
        .await
    }

    /// Adds a buyer to the waitlist, retrying on other nodes; it is idempotent.
    pub async fn join_waitlist(&self, drop_id: &str, buyer: usize) -> Result<Value> {
        let mut node = buyer % self.urls.len();
        wait::until("the waitlist position", STATE_TIMEOUT, async || {
            let url = format!("{}/v1/drops/{drop_id}/waitlist", self.urls[node]);
            node = (node + 1) % self.urls.len();
            let answer = self.api.put(&url, &self.buyers[buyer], json!({})).await?;
            ensure!(answer.status == 200, "{} {}", answer.status, answer.body);
            Ok(answer.body)
        })
        .await
    }

    /// A buyer's position on the waitlist or their offer, read from any node; null without either.
    pub async fn waitlist_position(&self, drop_id: &str, buyer: usize) -> Result<Value> {
        let mut node = buyer % self.urls.len();
        wait::until("the waitlist position to be readable", STATE_TIMEOUT, async || {
            let url = format!("{}/v1/drops/{drop_id}/waitlist", self.urls[node]);
            node = (node + 1) % self.urls.len();
            let answer = self.api.get(&url, Some(&self.buyers[buyer])).await?;
            ensure!(matches!(answer.status, 200 | 404), "{} {}", answer.status, answer.body);
            Ok(if answer.status == 200 { answer.body } else { Value::Null })
        })
        .await
    }

    /// The buyers of a drop's orders in log order, at most a hundred.
    pub async fn buyers_in_order(&self, drop_id: &str) -> Result<Vec<String>> {
        let orders = wait::until("the orders of a drop", STATE_TIMEOUT, async || {
            let url = format!("{}/v1/drops/{drop_id}/orders?limit=100&consistency=linearizable", self.urls[0]);
            let answer = self.api.get(&url, Some(&self.creator)).await?;
            ensure!(answer.status == 200, "{} {}", answer.status, answer.body);
            Ok(answer.body)
        })
        .await?;
        ensure!(orders["has_more"] == false, "a hundred orders and more");
        let items = orders["items"].as_array().context("a list has items")?;
        let buyers = items.iter().rev().map(|order| order["buyer_id"].as_str().map(str::to_owned));
        buyers.collect::<Option<_>>().context("an order names its buyer")
    }
}
