//! Tells buyers that it is their turn in a drop with a waiting room, where an offer may last only minutes.
//!
//! The leader sends these without a record in the log. A new leader may repeat one, which its device shows once, or miss
//! those that were under way. The email about the offer is the durable message.

use std::collections::BTreeMap;
use std::sync::Arc;

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::notifying::messaging;
use livedrop_domain::notifying::notifications;
use livedrop_domain::people::accounts;
use livedrop_domain::selling::{drops, orders};
use livedrop_domain::{AccountId, FatalError, OrderId, Timestamp, View};

use super::message::Message;
use super::retries::{self, Current};
use super::sender::PushSender;
use crate::wording::language_of;

/// Applying and the requests of a thread wait for a read, so it takes about a millisecond.
const OFFERS_PER_READ: usize = 20;

/// Pushes those of these offers that are in a drop with a waiting room and still stand.
pub async fn send_offers(backend: Arc<dyn Backend>, sender: PushSender, offers: Vec<OrderId>) {
    if let Err(fault) = send(backend, sender, &offers).await {
        tracing::error!(%fault, "offers could not be read for push notifications");
    }
}

async fn send(backend: Arc<dyn Backend>, sender: PushSender, offers: &[OrderId]) -> Result<(), FatalError> {
    let mut pushes = Vec::new();
    let mut orders_by_buyer = BTreeMap::new();
    for offers in offers.chunks(OFFERS_PER_READ) {
        let now = backend.now();
        read_state(&*backend, |view| {
            for &id in offers {
                let Some((buyer, message)) = write(view, id, now)? else { continue };
                let message = Arc::new(message);
                let devices = messaging::channels(view, buyer)?.devices;
                pushes.extend(devices.into_iter().map(|device| (buyer, device, message.clone())));
                orders_by_buyer.insert(buyer, id);
            }
            Ok(())
        })?;
        tokio::task::yield_now().await;
    }
    if pushes.is_empty() {
        return Ok(());
    }

    let Some(keys) = read_state(&*backend, messaging::keys)?.value else { return Ok(()) };
    let report = sender.send(&Arc::new(keys), pushes).await.await.unwrap_or_default();
    retries::remove_gone(&*backend, &report.gone).await;

    let write_again = move |view: &dyn View, buyer, now| {
        let written = write(view, orders_by_buyer[&buyer], now)?;
        Ok(written.map_or(Current::Over, |(_, message)| Current::Message(message)))
    };
    retries::retry(backend, sender, report.deferred, write_again).await;
    Ok(())
}

/// The buyer and the push, if she has a device and wants it.
fn write(view: &dyn View, id: OrderId, now: Timestamp) -> Result<Option<(AccountId, Message)>, FatalError> {
    let Some(order) = orders::get(view, id)? else { return Ok(None) };
    let has_device = !messaging::channels(view, order.buyer_id)?.devices.is_empty();
    if !has_device || !notifications::wants(view, order.buyer_id, None, notifications::Kind::WaitlistOffered)? {
        return Ok(None);
    }
    let drop = drops::get(view, order.drop_id)?.filter(|drop| drop.has_room());
    let buyer = accounts::get(view, order.buyer_id)?.filter(|buyer| buyer.disabled_at.is_none());
    let (Some(drop), Some(buyer)) = (drop, buyer) else { return Ok(None) };
    let message = language_of(&buyer).within(|| Message::of_offer(view, &order, &drop, now))?;
    Ok(message.map(|message| (buyer.id, message)))
}
