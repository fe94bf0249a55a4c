//! Stock and orders in Redis: one script per purchase.

use std::net::SocketAddr;

use ::redis::aio::MultiplexedConnection;
use ::redis::io::tcp::TcpSettings;
use ::redis::{AsyncConnectionConfig, Client, IntoConnectionInfo, Script, cmd};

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
    /// All purchases share one connection, and the syncs of the log.
    connection: MultiplexedConnection,
}

impl Redis {
    pub async fn open(at: SocketAddr) -> anyhow::Result<Self> {
        let mut connection = connect(at).await?;
        let () = cmd("SET").arg("available").arg(UNLIMITED_STOCK).query_async(&mut connection).await?;
        Ok(Redis { buy: Script::new(BUY), connection })
    }

    pub async fn buy(&self, buyer: &str, units: i64) -> anyhow::Result<PurchaseOutcome> {
        let mut call = self.buy.prepare_invoke();
        call.arg(buyer).arg(units).arg(UNLIMITED_STOCK);
        let order: i64 = call.invoke_async(&mut self.connection.clone()).await?;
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
