//! Tells buyers that it is their turn in a drop with a waiting room, where an offer may last only minutes.
//!
//! The leader sends these without a record in the log. A new leader may repeat one, which its device shows once, or miss
//! those that were under way. The email about the offer is the durable message.

use std::sync::Arc;

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::notifying::messaging::{self, BATCH_MAX, MarkUnreachable};
use livedrop_domain::notifying::notifications;
use livedrop_domain::people::accounts;
use livedrop_domain::selling::{drops, orders};
use livedrop_domain::{FatalError, OrderId, Timestamp, View};

use super::message::Message;
use super::sender::{Push, PushSender};
use crate::wording::language_of;

/// Applying and the requests of a thread wait for a read, so it takes about a millisecond.
const OFFERS_PER_READ: usize = 20;

/// Pushes those of these offers that are in a drop with a waiting room and still stand.
pub(crate) async fn send_offers(backend: Arc<dyn Backend>, sender: PushSender, offers: Vec<OrderId>) {
    if let Err(fault) = send(&*backend, &sender, &offers).await {
        tracing::error!(%fault, "offers could not be read for push notifications");
    }
}

async fn send(backend: &dyn Backend, sender: &PushSender, offers: &[OrderId]) -> Result<(), FatalError> {
    let mut pushes = Vec::new();
    for offers in offers.chunks(OFFERS_PER_READ) {
        let now = backend.now();
        let read = |view: &dyn View| offers.iter().map(|id| pushes_of(view, *id, now)).collect::<Result<Vec<_>, _>>();
        pushes.extend(read_state(backend, read)?.value.into_iter().flatten());
        tokio::task::yield_now().await;
    }
    let Some(keys) = read_state(backend, messaging::keys)?.value.filter(|_| !pushes.is_empty()) else { return Ok(()) };
    let sending = sender.send(&Arc::new(keys), pushes).await;
    for devices in sending.await.unwrap_or_default().gone.chunks(BATCH_MAX) {
        let gone = MarkUnreachable { devices: devices.to_vec(), emails: Vec::new() };
        // If this fails, the next push to them finds out again.
        backend.propose_typed("push", gone).await.ok();
    }
    Ok(())
}

/// One for each device of the buyer.
fn pushes_of(view: &dyn View, id: OrderId, now: Timestamp) -> Result<Vec<Push>, FatalError> {
    let Some(order) = orders::get(view, id)? else { return Ok(Vec::new()) };
    let devices = messaging::channels(view, order.buyer_id)?.devices;
    if devices.is_empty() || !notifications::wants(view, order.buyer_id, None, notifications::Kind::WaitlistOffered)? {
        return Ok(Vec::new());
    }
    let drop = drops::get(view, order.drop_id)?.filter(|drop| drop.has_room());
    let buyer = accounts::get(view, order.buyer_id)?.filter(|buyer| buyer.disabled_at.is_none());
    let (Some(drop), Some(buyer)) = (drop, buyer) else { return Ok(Vec::new()) };
    let message = language_of(&buyer).within(|| Message::of_offer(view, &order, &drop, now))?;
    let Some(message) = message.map(Arc::new) else { return Ok(Vec::new()) };
    Ok(devices.into_iter().map(|device| (buyer.id, device, message.clone())).collect())
}
