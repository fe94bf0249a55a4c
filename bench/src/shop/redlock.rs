//! Postgres behind a lock in Redis, as in the [Redlock
//! algorithm](https://redis.io/docs/latest/develop/clients/patterns/distributed-locks/), but with one instance: the
//! recommended five would only be slower.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use ::redis::aio::MultiplexedConnection;
use ::redis::{Script, cmd};

use super::postgres::Postgres;
use super::{PurchaseOutcome, redis};

/// The lock expires after this time if its holder crashes.
const LEASE_MS: u64 = 3_000;
/// Only its holder may release the lock.
const RELEASE: &str = "return redis.call('GET', 'lock') == ARGV[1] and redis.call('DEL', 'lock') or 0";

pub struct Redlock(Arc<Inner>);

struct Inner {
    redis: MultiplexedConnection,
    release: Script,
    postgres: Postgres,
    /// Identifies holders of the lock, as there is only one server.
    holders: AtomicU64,
}

impl Redlock {
    pub async fn open(lock: SocketAddr, postgres: SocketAddr, connections: usize) -> anyhow::Result<Self> {
        let (redis, postgres) = (redis::connect(lock).await?, Postgres::open(postgres, connections).await?);
        let (release, holders) = (Script::new(RELEASE), AtomicU64::new(1));
        Ok(Redlock(Arc::new(Inner { redis, release, postgres, holders })))
    }

    /// Runs to its end even if the buyer disconnects: an unreleased lock would block everybody until it expires.
    pub async fn buy(&self, buyer: &str, units: i64) -> anyhow::Result<PurchaseOutcome> {
        let (inner, buyer) = (self.0.clone(), buyer.to_owned());
        tokio::spawn(async move { inner.buy(&buyer, units).await }).await?
    }
}

impl Inner {
    async fn buy(&self, buyer: &str, units: i64) -> anyhow::Result<PurchaseOutcome> {
        let (mut redis, holder) = (self.redis.clone(), self.holders.fetch_add(1, Ordering::Relaxed));
        let mut take = cmd("SET");
        take.arg("lock").arg(holder).arg("NX").arg("PX").arg(LEASE_MS);
        for attempt in 0_u64.. {
            if take.query_async::<Option<String>>(&mut redis).await?.is_some() {
                break;
            }
            // Exponential backoff with jitter, as there are many waiting.
            let usual_us = 1_000 << attempt.min(4);
            let pause_us = usual_us / 2 + (holder * 7_919 + attempt * 104_729) % usual_us;
            tokio::time::sleep(Duration::from_micros(pause_us)).await;
        }
        let outcome = self.postgres.buy(buyer, units).await;
        let _: i64 = self.release.arg(holder).invoke_async(&mut redis).await?;
        outcome
    }
}
