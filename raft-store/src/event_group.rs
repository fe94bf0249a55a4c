//! Who gets which committed events. Consumers subscribe to all of them or to one group, so that the purchases of a sale
//! do not wake consumers that have no use for them.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use livedrop_domain::Event;
use livedrop_domain::books::payments;
use livedrop_domain::people::accounts;
use tokio::sync::broadcast::{Receiver, Sender};

use crate::CommittedEvents;

/// Events that concern the same consumers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EventGroup {
    /// Sessions that end, and signing keys.
    Sessions,
    /// Products, drops and draws, and the names of creators.
    Catalog,
    /// Payments that are due.
    Payments,
}

impl EventGroup {
    const COUNT: usize = 3;

    /// The group of an event. `None` if it only goes to consumers that subscribe to everything.
    pub fn of(event: &Event) -> Option<EventGroup> {
        // This match has no wildcard, because a consumer would never hear of a new event that was forgotten here.
        match event {
            Event::Accounts(event) => match event {
                accounts::Event::Registered { .. }
                | accounts::Event::EmailChanged { .. }
                | accounts::Event::SignInChanged { .. } => None,
                // Search finds products by the name of their creator.
                accounts::Event::Renamed { .. } => Some(EventGroup::Catalog),
                accounts::Event::SessionClosed { .. }
                | accounts::Event::SessionsClosed { .. }
                | accounts::Event::SigningKeyAdded { .. }
                | accounts::Event::SigningKeyRetired { .. }
                | accounts::Event::SigningKeyRevoked { .. } => Some(EventGroup::Sessions),
            },
            Event::Products(_) | Event::Drops(_) | Event::Draws(_) => Some(EventGroup::Catalog),
            Event::Notifications(_) => None,
            Event::Sellers(_) => Some(EventGroup::Catalog),
            Event::Payments(payments::Event::Due { .. }) => Some(EventGroup::Payments),
            Event::Payments(
                payments::Event::AccountProblem { .. }
                | payments::Event::RefundUndeliverable { .. }
                | payments::Event::RefundOverdue { .. }
                | payments::Event::RefundPending { .. }
                | payments::Event::RefundCancelled { .. }
                | payments::Event::RefundRevoked { .. }
                | payments::Event::LateChargeRefunded { .. }
                | payments::Event::DisputeChanged { .. }
                | payments::Event::PaidOut { .. },
            ) => None,
            Event::Orders(_) | Event::Webhooks(_) | Event::Follows(_) | Event::Waitlist(_) => None,
        }
    }
}

/// The channels of the subscribers.
#[derive(Debug)]
pub(crate) struct EventChannels {
    all: Sender<Arc<CommittedEvents>>,
    /// One for each group, in the order of [`EventGroup`].
    groups: [Sender<Arc<CommittedEvents>>; EventGroup::COUNT],
    published_index: AtomicU64,
}

impl EventChannels {
    /// For the events after the entry at `index`. Each channel has room for `capacity` entries.
    pub(crate) fn new(capacity: usize, index: u64) -> Self {
        let groups = std::array::from_fn(|_| Sender::new(capacity));
        EventChannels { all: Sender::new(capacity), groups, published_index: AtomicU64::new(index) }
    }

    pub(crate) fn subscribe(&self, group: Option<EventGroup>) -> Receiver<Arc<CommittedEvents>> {
        match group {
            Some(group) => self.groups[group as usize].subscribe(),
            None => self.all.subscribe(),
        }
    }

    /// Sends the events of one entry to all subscribers whom they concern. There may be none.
    pub(crate) fn send(&self, events: CommittedEvents) {
        // An installed snapshot concerns every group.
        let mut concerned = [events.resync; EventGroup::COUNT];
        for group in events.events.iter().filter_map(EventGroup::of) {
            concerned[group as usize] = true;
        }

        let events = Arc::new(events);
        for (channel, is_concerned) in self.groups.iter().zip(concerned) {
            if is_concerned {
                channel.send(events.clone()).ok();
            }
        }
        self.all.send(events).ok();
    }

    /// Records that the events of all entries up to `index` were sent.
    pub(crate) fn set_published(&self, index: u64) {
        self.published_index.store(index, Ordering::Release);
    }

    pub(crate) fn published_index(&self) -> u64 {
        self.published_index.load(Ordering::Acquire)
    }
}

#[cfg(test)]
mod tests {
    use std::time::Instant;

    use livedrop_domain::catalogue::products;
    use livedrop_domain::selling::{draws, orders};
    use livedrop_domain::{AccountId, DropId, OrderId, ProductId, SessionId, Timestamp};

    use super::*;

    fn committed(index: u64, events: Vec<Event>) -> CommittedEvents {
        CommittedEvents { index, proposed_at: Timestamp(0), events, applied_at: Instant::now(), resync: false }
    }

    #[test]
    fn a_group_gets_its_entries_whole_and_no_others() {
        let channels = EventChannels::new(8, 0);
        let all = [None, Some(EventGroup::Sessions), Some(EventGroup::Catalog), Some(EventGroup::Payments)];
        let mut receivers = all.map(|group| channels.subscribe(group));
        let summary = orders::OrderSummary {
            order_id: OrderId::from_u128(1),
            drop_id: DropId::from_u128(1),
            buyer_id: AccountId::from_u128(1),
            quantity: 1,
        };
        let reserved: Event = orders::Event::Reserved(summary).into();
        let closed: Event = accounts::Event::SessionClosed { session_id: SessionId::from_u128(1) }.into();
        let created: Event = products::Event::Created { product_id: ProductId::from_u128(1) }.into();
        let due: Event = payments::Event::Due { order_id: OrderId::from_u128(1) }.into();
        // Afterwards the drop may be sold out, without an event of its own.
        let (drop_id, creator_id, randomness) = (DropId::from_u128(1), AccountId::from_u128(1), [7; 32]);
        let drawn: Event = draws::Event::Drawn { drop_id, creator_id, randomness }.into();
        let both = vec![reserved.clone(), closed, created.clone()];
        let entries = [vec![reserved.clone()], both.clone(), vec![created], vec![due], vec![drawn]];
        for (index, events) in (1..).zip(entries) {
            channels.send(committed(index, events));
        }
        channels.send(CommittedEvents { resync: true, ..committed(9, vec![]) });

        let received = receivers.each_mut().map(|receiver| {
            let entries = std::iter::from_fn(|| receiver.try_recv().ok());
            entries.map(|events| (events.index, events.events.len())).collect::<Vec<_>>()
        });
        let everything = vec![(1, 1), (2, 3), (3, 1), (4, 1), (5, 1), (9, 0)];
        let catalog = vec![(2, 3), (3, 1), (5, 1), (9, 0)];
        assert_eq!(received, [everything, vec![(2, 3), (9, 0)], catalog, vec![(4, 1), (9, 0)]]);
    }
}
