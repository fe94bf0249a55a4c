//! Stock and orders in Redis: one script per purchase.

use std::net::SocketAddr;
use std::sync::atomic::{AtomicUsize, Ordering};

use ::redis::aio::MultiplexedConnection;
use ::redis::io::tcp::TcpSettings;
use ::redis::{AsyncConnectionConfig, Client, IntoConnectionInfo, Script, cmd, pipe};
use tokio::sync::Mutex;

use super::{PurchaseOutcome, UNLIMITED_STOCK};

/// Takes the units first and returns them when that was too much. An order's id is its position in the list.
const BUY: &str = "
    local buyer, units, most = ARGV[1], tonumber(ARGV[2]), tonumber(ARGV[3])
    if redis.call('HINCRBY', 'shares', buyer, units) > most then
        redis.call('HINCRBY', 'shares', buyer, -units)
        return -1
    end
    if redis.call('DECRBY', 'available', units) < 0 then
        redis.call('INCRBY', 'available', units)
        redis.call('HINCRBY', 'shares', buyer, -units)
        return 0
    end
    return redis.call('RPUSH', 'orders', buyer .. ' ' .. units)";

pub struct Redis {
    buy: Script,
    connections: Connections,
}

enum Connections {
    /// All purchases share one connection, and the syncs of the log.
    Shared(MultiplexedConnection),
    /// `WAIT` blocks its connection until a replica has all earlier writes, so a pool is needed.
    Pool(Vec<Mutex<MultiplexedConnection>>, AtomicUsize),
}

impl Redis {
    pub async fn open(at: SocketAddr) -> anyhow::Result<Self> {
        Ok(Redis { buy: Script::new(BUY), connections: Connections::Shared(connect_and_initialize(at).await?) })
    }

    pub async fn with_replica(at: SocketAddr, connections: usize) -> anyhow::Result<Self> {
        // Ready when a replica has the first write.
        let () = cmd("WAIT").arg(1).arg(0).query_async(&mut connect_and_initialize(at).await?).await?;
        let mut pool = Vec::with_capacity(connections);
        for _ in 0..connections {
            pool.push(Mutex::new(connect(at).await?));
        }
        Ok(Redis { buy: Script::new(BUY), connections: Connections::Pool(pool, AtomicUsize::new(0)) })
    }

    pub async fn buy(&self, buyer: &str, units: i64) -> anyhow::Result<PurchaseOutcome> {
        let mut call = self.buy.prepare_invoke();
        call.arg(buyer).arg(units).arg(UNLIMITED_STOCK);
        let order: i64 = match &self.connections {
            Connections::Shared(connection) => call.invoke_async(&mut connection.clone()).await?,
            Connections::Pool(pool, next) => {
                let place = next.fetch_add(1, Ordering::Relaxed) % pool.len();
                let mut connection = pool[place].lock().await;
                let (order, replicas): (i64, u32) =
                    pipe().invoke_script(&call).cmd("WAIT").arg(1).arg(0).query_async(&mut *connection).await?;
                anyhow::ensure!(replicas >= 1, "no replica has the purchase");
                order
            }
        };
        Ok(match order {
            -1 => PurchaseOutcome::LimitReached,
            0 => PurchaseOutcome::SoldOut,
            order => PurchaseOutcome::Placed(order.to_string()),
        })
    }
}

/// A connection without a response timeout and with `TCP_NODELAY`, which are the defaults of the other stores' clients.
/// Without the latter, requests wait while an earlier one on the same connection is not acknowledged.
pub async fn connect(at: SocketAddr) -> anyhow::Result<MultiplexedConnection> {
    let address = (at.ip().to_string(), at.port()).into_connection_info()?;
    let client = Client::open(address.set_tcp_settings(TcpSettings::default().set_nodelay(true)))?;
    let config = AsyncConnectionConfig::new().set_response_timeout(None);
    Ok(client.get_multiplexed_async_connection_with_config(&config).await?)
}

/// A connection to a Redis that has the stock and the script.
async fn connect_and_initialize(at: SocketAddr) -> anyhow::Result<MultiplexedConnection> {
    let mut connection = connect(at).await?;
    let () = cmd("SET").arg("available").arg(UNLIMITED_STOCK).query_async(&mut connection).await?;
    Script::new(BUY).prepare_invoke().load_async(&mut connection).await?;
    Ok(connection)
}
