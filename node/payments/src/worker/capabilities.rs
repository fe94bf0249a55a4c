//! Keeps the capabilities of the shop's own account up to date. Those of creators are read with their status.

use std::time::Duration;

use livedrop_domain::books::payments;
use tokio::time::{sleep, timeout};

use super::PaymentWorker;
use crate::connect::{ConnectError, status};
use crate::gateway::Gateway;

const READ_INTERVAL: Duration = Duration::from_secs(600);
/// The shortest time between two reads, since any buyer can have a payment refused.
const READ_PAUSE: Duration = Duration::from_secs(10);
/// How often a leader checks whether it may begin.
const START_INTERVAL: Duration = Duration::from_millis(250);

impl PaymentWorker {
    pub(super) async fn watch_capabilities(&self) {
        let Some(gateway) = self.gateways.get(payments::Gateway::Stripe) else { return std::future::pending().await };
        loop {
            while !self.may_record_capabilities() {
                sleep(START_INTERVAL).await;
            }

            let result = self.refresh_capabilities(gateway).await;
            sleep(READ_PAUSE).await;
            match result {
                // Stripe refuses all payments whose list has a method that was turned off, so that cannot wait.
                Ok(()) => timeout(READ_INTERVAL, self.list_refused.notified()).await.unwrap_or_default(),
                Err(error) => tracing::info!(%error, "the shop's payment methods will be read again"),
            }
        }
    }

    /// A key of another mode than the shop's has other capabilities.
    fn may_record_capabilities(&self) -> bool {
        self.read(payments::shop_gateway).is_some_and(|shop| shop.mode == self.gateways.key_mode)
    }

    async fn refresh_capabilities(&self, gateway: &dyn Gateway) -> Result<(), ConnectError> {
        let Some(capabilities) = gateway.capabilities().await? else { return Ok(()) };
        status::record_capabilities(&*self.backend, None, capabilities).await
    }
}
