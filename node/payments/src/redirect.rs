//! What any node can find out about redirects, when a buyer returns from the bank or an event arrives. The leader polls
//! for the same, so all of this only makes a result known sooner.

use std::time::Duration;

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::books::payments::{self, Command, Payment, ReportLeft, Stage};
use livedrop_domain::{OrderId, Request};
use tokio::time::timeout;

use crate::gateway::{Gateway, GatewayError, IntentState};
use crate::{Gateways, steps};

/// A buyer waits for a page meanwhile.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(3);

/// Records the result of one of an order's redirects, or its late approval if it was cancelled.
pub async fn catch_up(backend: &dyn Backend, gateways: &Gateways, order_id: OrderId, intent_id: &str) {
    let Some(payment) = read_state(backend, |view| payments::get(view, order_id)).ok().and_then(|seen| seen.value)
    else {
        return;
    };
    let Some(gateway) = gateways.for_payment(&payment) else { return };

    if let Ok(Ok(Some(command))) = timeout(CATCH_UP_TIMEOUT, news(&*gateway, &payment, intent_id)).await {
        crate::metrics::count_report(&command);
        // It is rejected if the leader was faster.
        drop(backend.propose(Request::new(format!("pay-{order_id}"), command)).await);
    }
}

async fn news(gateway: &dyn Gateway, payment: &Payment, intent_id: &str) -> Result<Option<Command>, GatewayError> {
    if payment.stage == Stage::RequiresAction && payment.intent_id.as_deref() == Some(intent_id) {
        let state = gateway.poll(intent_id, &steps::charge(payment)).await?.state;
        let is_unchanged = matches!(state, IntentState::ActionRequired { .. });
        return Ok(if is_unchanged { None } else { Some(steps::report(payment, steps::outcome(state))) });
    }

    match payment.left().iter().find(|left| left.payment.intent_id.as_deref() == Some(intent_id)) {
        Some(left) if left.is_watched => late_approval(gateway, &left.payment).await,
        _ => Ok(None),
    }
}

/// The report of a cancelled redirect that was charged nevertheless, unless the log has it.
pub async fn late_approval(gateway: &dyn Gateway, left: &Payment) -> Result<Option<Command>, GatewayError> {
    let Some(intent_id) = &left.intent_id else { return Ok(None) };
    if left.stage == Stage::Charged {
        return Ok(None);
    }

    if gateway.poll(intent_id, &steps::charge(left)).await?.state != IntentState::Succeeded {
        return Ok(None);
    }
    Ok(Some(Command::ReportLeft(ReportLeft { order_id: left.order_id, attempt: left.attempt, is_charged: true })))
}

/// What the log does not know about the refunds of an order's late charges.
pub async fn late_refund_updates(gateway: &dyn Gateway, payment: &Payment) -> Result<Vec<Command>, GatewayError> {
    let mut updates = Vec::new();
    for left in payment.left() {
        updates.extend(steps::refund_updates(gateway, &left.payment).await?);
    }
    Ok(updates)
}
