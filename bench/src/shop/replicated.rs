//! Stock, orders, holds and idempotency keys in Valkey or Redis with two replicas, used as in a rush: purchases that
//! arrive while a batch is under way go into the next one, and a batch is one script and one wait for a replica.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, UNIX_EPOCH};

use ::redis::aio::MultiplexedConnection;
use ::redis::{Script, cmd, pipe};
use anyhow::{Context, anyhow, bail, ensure};
use tokio::sync::{Mutex, mpsc, oneshot};

use super::redis::connect;
use super::{PurchaseOutcome, UNLIMITED_STOCK};

const BUY: &str = include_str!("replicated_buy.lua");
const EXPIRE: &str = include_str!("replicated_expire.lua");

/// The next batch is carried out while the one before it waits for a replica.
const BATCHES_UNDER_WAY: usize = 2;
/// As many commands as a log entry of Live Drops takes.
const BATCH_MAX: usize = 1_024;
/// More than a load has connections.
const QUEUE_MAX: usize = 16_384;
const WAIT_MS: u32 = 5_000;
const EXPIRY_INTERVAL: Duration = Duration::from_millis(100);

pub struct Replicated {
    queue: mpsc::Sender<Purchase>,
    next_order: AtomicU64,
}

struct Purchase {
    buyer: String,
    units: i64,
    key: String,
    order_id: String,
    /// Gets the order's id, or a refusal that begins with `!`.
    reply: oneshot::Sender<anyhow::Result<String>>,
}

/// Sends one batch at a time. It has its own connection, which `WAIT` blocks.
struct Lane {
    connection: MultiplexedConnection,
    queue: Arc<Mutex<mpsc::Receiver<Purchase>>>,
    buy: Script,
    hold: Duration,
}

impl Replicated {
    pub async fn open(primary: SocketAddr, hold: Duration) -> anyhow::Result<Self> {
        let mut connection = connect(primary).await?;
        let () = cmd("SET").arg("available").arg(UNLIMITED_STOCK).query_async(&mut connection).await?;
        let buy = Script::new(BUY);
        buy.prepare_invoke().load_async(&mut connection).await?;
        tokio::spawn(async move {
            if let Err(error) = expire_holds(connection).await {
                eprintln!("holds no longer expire: {error:#}");
            }
        });

        let (sender, receiver) = mpsc::channel(QUEUE_MAX);
        let queue = Arc::new(Mutex::new(receiver));
        for _ in 0..BATCHES_UNDER_WAY {
            let lane = Lane { connection: connect(primary).await?, queue: queue.clone(), buy: buy.clone(), hold };
            tokio::spawn(lane.run());
        }
        Ok(Replicated { queue: sender, next_order: AtomicU64::new(0) })
    }

    pub async fn buy(&self, buyer: &str, units: i64, key: &str) -> anyhow::Result<PurchaseOutcome> {
        ensure!(!key.is_empty(), "the idempotency key is missing");
        // It is as long as an id of Live Drops.
        let order_id = format!("ord_{:026}", self.next_order.fetch_add(1, Ordering::Relaxed));
        let (reply, replied) = oneshot::channel();
        let purchase = Purchase { buyer: buyer.to_owned(), units, key: key.to_owned(), order_id, reply };
        self.queue.send(purchase).await.ok().context("no batches are sent any more")?;

        let result = replied.await??;
        match result.as_str() {
            "!sold_out" => Ok(PurchaseOutcome::SoldOut),
            "!limit_reached" => Ok(PurchaseOutcome::LimitReached),
            "!key_reused" => bail!("the idempotency key was used for another request"),
            _ => Ok(PurchaseOutcome::Placed(result)),
        }
    }
}

impl Lane {
    async fn run(mut self) {
        let mut batch = Vec::with_capacity(BATCH_MAX);
        while self.queue.lock().await.recv_many(&mut batch, BATCH_MAX).await > 0 {
            // A reply cannot be sent only if its client has gone.
            match self.store(&batch).await {
                Ok(results) => {
                    for (purchase, result) in batch.drain(..).zip(results) {
                        let _ = purchase.reply.send(Ok(result));
                    }
                }
                Err(error) => {
                    for purchase in batch.drain(..) {
                        let _ = purchase.reply.send(Err(anyhow!("{error:#}")));
                    }
                }
            }
        }
    }

    /// Returns the result of each purchase, once the primary and one replica have synced them all.
    async fn store(&mut self, batch: &[Purchase]) -> anyhow::Result<Vec<String>> {
        let hold_end_ms = now_ms() + self.hold.as_millis() as u64;
        let mut pipeline = pipe();
        pipeline.cmd("EVALSHA").arg(self.buy.get_hash()).arg(0).arg(UNLIMITED_STOCK).arg(hold_end_ms);
        for Purchase { buyer, units, key, order_id, .. } in batch {
            pipeline.arg(buyer).arg(units).arg(key).arg(order_id);
        }
        // With `appendfsync always`, a replica acknowledges after its sync. `WAITAOF` would only add stalls, because a
        // replica reports a finished sync only when it is asked again, or by its timer.
        pipeline.cmd("WAIT").arg(1).arg(WAIT_MS);

        let (results, replicas): (Vec<String>, u32) = pipeline.query_async(&mut self.connection).await?;
        ensure!(replicas >= 1, "no replica has the batch");
        Ok(results)
    }
}

/// Nobody waits for an expiry, and a lost one is due again, so this does not wait for a replica.
async fn expire_holds(mut connection: MultiplexedConnection) -> anyhow::Result<()> {
    let expire = Script::new(EXPIRE);
    loop {
        let expired: usize = expire.arg(now_ms()).arg(BATCH_MAX).invoke_async(&mut connection).await?;
        if expired < BATCH_MAX {
            tokio::time::sleep(EXPIRY_INTERVAL).await;
        }
    }
}

fn now_ms() -> u64 {
    UNIX_EPOCH.elapsed().unwrap_or_default().as_millis() as u64
}
