//! Checks that the replicated peer has stored what it has acknowledged: a store that loses writes is faster.

use std::net::SocketAddr;

use ::redis::{cmd, pipe};
use anyhow::ensure;

use super::redis::connect;
use crate::shop::UNLIMITED_STOCK;

/// How long the slower replica may take to catch up.
const CATCH_UP_MS: u32 = 30_000;

/// What one server has stored.
#[derive(Debug)]
pub struct Books {
    /// Each has its own key, and so has its idempotency key.
    orders: u64,
    available: i64,
    /// The units that count towards the buyers' limits.
    pub held: i64,
}

impl Books {
    pub fn read(at: SocketAddr) -> anyhow::Result<Self> {
        let mut reads = pipe();
        reads.atomic().get("available").hvals("shares").cmd("DBSIZE");
        reads.cmd("EXISTS").arg(&["available", "shares", "events", "holds"]);
        let (available, shares, keys, shared_keys): (i64, Vec<i64>, u64, u64) = reads.query(&mut connect(at)?)?;

        // Each buyer has a list of orders.
        let orders = (keys - shared_keys - shares.len() as u64) / 2;
        Ok(Books { orders, available, held: shares.iter().sum() })
    }
}

/// Fails unless every server has the acknowledged orders, and each unit is either available or held. The first of the
/// servers is the primary.
pub fn check(servers: &[SocketAddr; 3], acknowledged: u64) -> anyhow::Result<()> {
    // `WAIT` needs a write on its own connection.
    let mut primary = connect(servers[0])?;
    let () = cmd("INCRBY").arg("available").arg(0).query(&mut primary)?;
    let replicas: u32 = cmd("WAIT").arg(2).arg(CATCH_UP_MS).query(&mut primary)?;
    ensure!(replicas == 2, "only {replicas} of 2 replicas have all writes");

    for at in servers {
        let books = Books::read(*at)?;
        // There may be more, because a load ends without waiting for its last responses.
        ensure!(books.orders >= acknowledged, "{acknowledged} orders were acknowledged, but {at} has {books:?}");
        ensure!(books.available + books.held == UNLIMITED_STOCK, "the stock of {at} does not add up: {books:?}");
    }
    Ok(())
}
