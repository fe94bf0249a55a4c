//! Placing an order, and waiting for its payment.

use std::time::Duration;

use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::orders::{PlaceOrder, ReadOrder};

use crate::{Answer, Client, Error, IdempotencyKey, op};

/// How long a response may take after the node has stopped waiting for a change.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(5);

/// The steps of a purchase.
#[derive(Clone, Copy)]
pub struct Sales<'a> {
    client: &'a Client,
}

impl Client {
    pub fn sales(&self) -> Sales<'_> {
        Sales { client: self }
    }
}

impl Sales<'_> {
    /// Calls [`op::CreateOrder`] with this key.
    pub async fn place_order(self, order: &PlaceOrder, key: &IdempotencyKey) -> Result<Answer<Order>, Error> {
        self.client.call(op::CreateOrder::new(order.clone().into())).key(key).answer().await
    }

    /// The order once it has changed, or as it is after `patience`, which counts as 1 to 30 seconds.
    pub async fn changed_order(self, id: &str, patience: Duration) -> Result<Answer<Order>, Error> {
        let seconds = patience.as_secs().clamp(1, 30);
        let query = ReadOrder { wait: Some(format!("{seconds}s")), ..ReadOrder::default() };
        let timeout = Duration::from_secs(seconds) + ANSWER_TIMEOUT;
        self.client.call(op::ReadOrder::new(id).with_query(query)).timeout(timeout).answer().await
    }
}
