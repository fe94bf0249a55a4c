//! Sellers write to their followers and buyers.

use livedrop_in_process_shop::text_at;
use serde_json::{Value, json};

use super::{Act, Actor};
use crate::memory::SentMessage;
use crate::people::Person;
use crate::rules::pickups::slot_of;
use crate::steps::{Following, Readers, Subject};
use crate::view::{DropView, OrderView};

impl Actor<'_> {
    pub(super) fn write(&mut self, drop: &DropView, to: Readers, delay_seconds: i64) -> Option<Act> {
        let seller = drop.seller;
        let mut pickup_at = None;
        let (audience, whom) = match to {
            Readers::FollowersWith(follower) => {
                self.follow(follower, seller, Following::Follow);
                (json!({}), format!("the followers, after {follower} has tried to follow"))
            }
            Readers::Buyers => (json!({"drop_id": drop.id}), format!("the buyers of {}", drop.label)),
            Readers::Pickup => {
                pickup_at = Some(drop.pickup.as_ref()?.slots.first()?.starts_at.clone());
                (json!({"drop_id": drop.id, "pickup_at": pickup_at}), format!("the first pickup of {}", drop.label))
            }
        };
        let subject = format!("Note {} from {seller}", self.memory.messages.len() + 1);
        let body = json!({"to": audience, "subject": subject, "text": "Thank you.", "delay_seconds": delay_seconds});
        let response = self.site.call(seller, "POST /v1/me/messages", body);
        let act =
            Act::answered(format!("{seller} writes to {whom}, with a delay of {delay_seconds} seconds"), &response);
        if act.is_accepted() {
            let slot_id = drop.pickup.as_ref().and_then(|pickup| pickup.slots.first()?.id.clone());
            let is_booked = |order: &&OrderView| {
                order.was_paid() && slot_of(order).is_some_and(|slot| Some(&slot.starts_at) == pickup_at.as_ref())
            };
            let booked = self.view.orders().filter(is_booked).map(|order| order.id.clone()).collect();
            self.memory.messages.push(SentMessage {
                id: text_at(&response.json(), "id"),
                seller,
                drop: (!matches!(to, Readers::FollowersWith(_))).then_some(drop.label),
                pickup_at,
                slot_id,
                booked,
                subject,
                sent_at: self.view.now,
                starts_at: self.view.now + delay_seconds,
                stopped_at: None,
            });
        }
        Some(act)
    }

    pub(super) fn stop_message(&mut self, seller: Person) -> Option<Act> {
        // The shop refuses that of a seller who is taken down, whose messages reach nobody anyway.
        if self.memory.taken_down.contains(&Subject::Seller(seller)) {
            return None;
        }
        let message = self.memory.messages.iter_mut().rev().find(|message| message.seller == seller)?;
        self.site.call(seller, &format!("POST /v1/me/messages/{}/stop", message.id), Value::Null).expect_success();
        message.stopped_at.get_or_insert(self.view.now);
        Some(Act::done(format!("{seller} stops “{}”", message.subject)))
    }
}
