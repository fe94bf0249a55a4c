//! A visitor's payment, with a test card of the sandbox.

use std::time::{Duration, Instant};

use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::payment_methods::NewPayment;

use super::comparison::Standing;
use crate::{Client, IdempotencyKey};

/// How long a visitor waits for the result.
const PATIENCE: Duration = Duration::from_secs(30);

/// Pays an order, and waits for the result. Errors: why there is none.
pub async fn pay(visitor: &Client, order_id: &str, is_declined: bool) -> Result<Standing, String> {
    let began = Instant::now();
    let card = if is_declined { "pm_card_declined" } else { "pm_card_ok" };
    let payment = NewPayment::builder().payment_method(card).build();

    let mut answer =
        visitor.call(op::StartPayment::new(order_id, payment)).key(&IdempotencyKey::random()).answer().await;
    loop {
        let status = answer.map_err(|error| error.to_string())?.body.status;
        if status != OrderStatus::Paying {
            return Ok(Standing::of(status));
        }
        if began.elapsed() > PATIENCE {
            return Err(format!("it had no result after {} s", PATIENCE.as_secs()));
        }
        answer = visitor.sales().changed_order(order_id, PATIENCE).await;
    }
}
