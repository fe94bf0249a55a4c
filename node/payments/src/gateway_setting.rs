//! Reports this node's gateway setting to the cluster, and keeps this node from leading while it cannot charge the shop's
//! payments. The rules are in the domain (`payments/shop_gateway.rs`).

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use livedrop_config::{GatewaySource, NodeConfig, PaymentGateway};
use livedrop_domain::books::payments::{self, Command, GatewayMode, ReportGateway, SettingSource, ShopGateway};
use livedrop_domain::{Request, View};
use tokio_util::sync::CancellationToken;

use super::Gateways;
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::raft::Consensus;

/// How often the setting is compared with the shop's, which also changes when a member is removed.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The interval until the setting is recorded: after a change of the gateway, payments wait for that.
const FIRST_POLL_INTERVAL: Duration = Duration::from_millis(100);

/// The gateway setting of this node.
pub struct GatewaySetting {
    backend: Arc<dyn Backend>,
    report: ReportGateway,
    /// What its key can charge, whichever gateway new payments use.
    key_mode: GatewayMode,
}

impl GatewaySetting {
    pub fn new(config: &NodeConfig, gateways: &Gateways, backend: Arc<dyn Backend>) -> Self {
        let mode = match config.payments.gateway {
            PaymentGateway::Sandbox => GatewayMode::Sandbox,
            PaymentGateway::Stripe => gateways.key_mode,
        };
        let source = match config.sources.gateway {
            GatewaySource::Default => SettingSource::NoFile,
            GatewaySource::Named => SettingSource::Named,
        };
        let report = ReportGateway { node_id: config.node.id, mode, source };
        GatewaySetting { backend, report, key_mode: gateways.key_mode }
    }

    /// Runs on every node, until stopped.
    pub fn run(self, consensus: Consensus, stop: CancellationToken) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            stop.run_until_cancelled(self.watch(&consensus)).await;
        })
    }

    async fn watch(&self, consensus: &Consensus) {
        let mut logged = self.report.mode;
        loop {
            let Some(shop) = self.record().await else {
                tokio::time::sleep(FIRST_POLL_INTERVAL).await;
                continue;
            };
            if std::mem::replace(&mut logged, shop.mode) != shop.mode {
                self.log(shop.mode);
            }
            consensus.health().set_can_charge(self.key_mode >= shop.mode);
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    /// Returns the shop's gateway if it includes this node's setting; otherwise reports the setting.
    async fn record(&self) -> Option<ShopGateway> {
        let report = self.report;
        let read = |view: &dyn View| Ok((payments::shop_gateway(view)?, payments::shop_gateway_after(view, report)?));
        // Another task stops the node when the state cannot be read.
        let (stored, after) = read_state(&*self.backend, read).ok()?.value;
        if stored.as_ref() == Some(&after?) {
            return stored;
        }
        let request = Request::new(format!("gateway-{}", report.node_id), Command::ReportGateway(report));
        // The next read shows whether it took effect.
        drop(self.backend.propose(request).await);
        None
    }

    fn log(&self, shop: GatewayMode) {
        let node = self.report.mode;
        if node == shop {
            tracing::info!(?shop, "this node and the shop use the same payment gateway");
        } else {
            tracing::error!(
                ?shop,
                ?node,
                "this node charges no new payments, because the shop uses another payment gateway or mode; restart it \
                 with the shop's [payments] section, or set payments.gateway and the key on every node to change the \
                 shop's"
            );
        }
    }
}
