//! Payments and refunds by buyers and creators, and the resulting orders, through any available node.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use futures_util::future::try_join_all;
use serde_json::{Value, json};
use tokio::task::JoinHandle;

use crate::api::{Account, Api, ApiResponse};
use crate::rng::SeededRng;
use crate::wait;
use crate::workload::shop::Shop;

/// How long a request is retried while there is no leader.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);

/// How long an order may take to reach a final status after the last fault.
pub const SETTLE_TIMEOUT: Duration = Duration::from_secs(60);

/// Many buyers wait for their orders at the same time.
const SETTLE_POLL_INTERVAL: Duration = Duration::from_millis(80);

/// The final statuses of an order.
const FINAL_STATUSES: [&str; 5] = ["confirmed", "failed", "expired", "cancelled", "refunded"];

/// An order as the shop reports it at the end. Amounts are in minor units.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OrderReport {
    pub order_id: String,
    /// As in the API: `confirmed`, `failed`, `refunded` …
    pub status: String,
    pub amount: u64,
    /// The refunded amount, by the shop.
    pub refunded: u64,
}

impl Shop {
    /// Places an order, and starts its payment if `method` is given. Returns its id, or none after a definite
    /// rejection.
    pub async fn order(&self, drop_id: &str, buyer: usize, key: &str, method: Option<&str>) -> Result<Option<String>> {
        let mut body = json!({ "drop_id": drop_id, "quantity": 1 });
        if let Some(method) = method {
            body["payment_method"] = json!(method);
        }
        let answer = self.post_until_decided("/v1/orders", &self.buyers[buyer], key, body).await?;
        Ok((answer.status == 201).then(|| answer.body["id"].as_str().unwrap_or_default().to_owned()))
    }

    /// Starts the payment of an order. `false` if that is no longer possible.
    pub async fn pay(&self, order: &str, buyer: usize, key: &str, method: &str) -> Result<bool> {
        let path = format!("/v1/orders/{order}/pay");
        let answer =
            self.post_until_decided(&path, &self.buyers[buyer], key, json!({ "payment_method": method })).await?;
        Ok(answer.status == 202)
    }

    /// Requests the cancellation of an order. `false` if that is no longer possible.
    pub async fn cancel(&self, order: &str, buyer: usize) -> Result<bool> {
        let path = format!("/v1/orders/{order}/cancel");
        Ok(self.post_until_decided(&path, &self.buyers[buyer], "unused", json!({})).await?.status == 200)
    }

    /// Refunds `amount`, or everything that is left. `false` if that is not possible.
    pub async fn refund(&self, order: &str, key: &str, amount: Option<u64>, restock: bool) -> Result<bool> {
        let path = format!("/v1/orders/{order}/refunds");
        let mut body = json!({ "restock": restock });
        if let Some(amount) = amount {
            body["amount"] = json!(amount);
        }
        Ok(self.post_until_decided(&path, &self.creator, key, body).await?.status == 202)
    }

    /// Takes one order through a random sequence of actions. Returns the order and its buyer; none after a definite
    /// rejection.
    pub async fn random_order_lifecycle(
        &self,
        drop_id: &str,
        buyer: usize,
        key: &str,
        seed: &mut SeededRng,
    ) -> Result<Option<(String, usize)>> {
        let method = match seed.below(10) {
            0 => "pm_card_chargeCustomerFail",
            1 => "pm_card_authenticationRequired",
            _ => "pm_card_visa",
        };
        let at_once = seed.below(2) == 0;
        let Some(order) = self.order(drop_id, buyer, key, at_once.then_some(method)).await? else { return Ok(None) };
        if !at_once && seed.below(10) > 0 {
            self.pay(&order, buyer, &format!("pay-{key}"), method).await?;
        }
        match seed.below(10) {
            // Some are cancelled at a random time.
            0 | 1 => drop(self.cancel(&order, buyer).await?),
            // Some are refunded, partially or completely.
            2 => {
                self.wait_settled(&order, buyer, SETTLE_TIMEOUT).await?;
                if self.refund(&order, &format!("part-{key}"), Some(1_000), false).await? && seed.below(2) == 0 {
                    self.refund(&order, &format!("rest-{key}"), None, true).await?;
                }
            }
            3 => {
                self.wait_settled(&order, buyer, SETTLE_TIMEOUT).await?;
                self.refund(&order, &format!("all-{key}"), None, seed.below(2) == 0).await?;
            }
            _ => {}
        }
        Ok(Some((order, buyer)))
    }

    /// The order, read from any node.
    pub async fn order_status(&self, order: &str, buyer: usize) -> Result<Value> {
        wait::until("an order to be shown", REQUEST_TIMEOUT, async || {
            for url in self.urls.iter() {
                let answer = self.api.get(&format!("{url}/v1/orders/{order}"), Some(&self.buyers[buyer])).await;
                if let Ok(answer) = answer
                    && answer.status == 200
                {
                    return Ok(answer.body);
                }
            }
            anyhow::bail!("no node shows {order}")
        })
        .await
    }

    /// Waits until the order has a final status, and returns it.
    pub async fn wait_settled(&self, order: &str, buyer: usize, deadline: Duration) -> Result<OrderReport> {
        let what = format!("{order} to reach a final status");
        wait::until_every(SETTLE_POLL_INTERVAL, &what, deadline, async || {
            let shown = self.order_status(order, buyer).await?;
            let status = shown["status"].as_str().context("an order has a status")?;
            ensure!(FINAL_STATUSES.contains(&status), "it is {status}: {}", shown["payment"]);
            let payment = shown["payment"]["status"].as_str().unwrap_or("not_charged");
            ensure!(matches!(payment, "charged" | "not_charged"), "its payment is {payment}");
            let refunds = shown["payment"]["refunds"].as_array().cloned().unwrap_or_default();
            ensure!(refunds.iter().all(|refund| !refund["done_at"].is_null()), "refunds are pending: {shown}");
            Ok(OrderReport {
                order_id: order.to_owned(),
                status: status.to_owned(),
                amount: shown["amount"]["amount"].as_u64().context("an order has an amount")?,
                refunded: shown["payment"]["refunded"]["amount"].as_u64().unwrap_or_default(),
            })
        })
        .await
    }

    /// Sends a request with an idempotency key to one node after another until it is decided.
    pub async fn post_until_decided(&self, path: &str, who: &Account, key: &str, body: Value) -> Result<ApiResponse> {
        self.until_decided(path, async |url: String| self.api.post_keyed(&url, who, key, body.clone()).await).await
    }

    /// Sends a request that can be repeated to one node after another until it is decided.
    pub async fn until_decided(
        &self,
        path: &str,
        send: impl AsyncFn(String) -> Result<ApiResponse>,
    ) -> Result<ApiResponse> {
        wait::until(&format!("an answer to {path}"), REQUEST_TIMEOUT, async || {
            for url in self.urls.iter() {
                if let Ok(answer) = send(format!("{url}{path}")).await
                    && answer.status < 500
                {
                    ensure!(answer.status != 401, "the token has expired");
                    return Ok(answer);
                }
            }
            anyhow::bail!("there is no decision")
        })
        .await
    }
}

/// An order and its buyer.
type PlacedOrder = (String, usize);

/// A running load.
pub struct Payers {
    stop: Arc<AtomicBool>,
    tasks: JoinHandle<Result<Vec<Vec<PlacedOrder>>>>,
}

impl Payers {
    /// Uses the first `count` buyers of the shop; `between` is the pause between two orders of one buyer.
    pub fn start(shop: &Shop, drop_id: &str, count: usize, between: Duration, mut rng: SeededRng) -> Self {
        let stop = Arc::new(AtomicBool::new(false));
        let (mut shop, drop_id, over) = (shop.clone(), drop_id.to_owned(), stop.clone());
        // On a thread with its own runtime, because the futures are not `Send`.
        let tasks = tokio::task::spawn_blocking(move || {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
            shop.api = Api::new()?;
            let people = (0..count).map(|buyer| {
                let (shop, drop_id, over, mut rng) = (&shop, &drop_id, &over, SeededRng::new(rng.next_u64()));
                async move {
                    let mut orders = Vec::new();
                    for number in 0.. {
                        if over.load(Ordering::Relaxed) {
                            break;
                        }
                        let key = format!("payer-{buyer}-{number}");
                        orders.extend(shop.random_order_lifecycle(drop_id, buyer, &key, &mut rng).await?);
                        wait::delay(between).await;
                    }
                    Ok(orders)
                }
            });
            runtime.block_on(try_join_all(people))
        });
        Payers { stop, tasks }
    }

    /// Completes pending orders, waits until every order has a final status, and returns them.
    pub async fn finish(self, shop: &Shop) -> Result<Vec<OrderReport>> {
        self.stop.store(true, Ordering::Relaxed);
        let mut orders_seen = Vec::new();
        for (order, buyer) in self.tasks.await??.into_iter().flatten() {
            orders_seen.push(shop.wait_settled(&order, buyer, SETTLE_TIMEOUT).await?);
        }
        Ok(orders_seen)
    }
}
