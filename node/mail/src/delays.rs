//! The mails to the buyers of a drop whose shipping is delayed.

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::notifying::messaging::{Kind, NewMail};
use livedrop_domain::selling::orders::{self, Order, Status};
use livedrop_domain::{DropId, FatalError, MailId, Timestamp};

/// Applying waits while orders are read.
const ORDERS_PER_READ: usize = 250;

/// Goods that are late for a parcel are late for a pickup too.
pub fn is_waiting(order: &Order) -> bool {
    order.status == Status::Confirmed && order.awaits_parcel() || order.awaits_pickup()
}

/// A mail for each order that waits for its goods. `at` and `position` are those of the event.
pub fn mails(
    backend: &dyn Backend,
    drop: DropId,
    at: Timestamp,
    position: (u64, u32),
) -> Result<Vec<NewMail>, FatalError> {
    let (mut mails, mut before) = (Vec::new(), None);
    loop {
        let page = read_state(backend, |view| orders::of_drop(view, drop, before, ORDERS_PER_READ))?.value;
        let waiting = page.iter().filter(|(_, order)| is_waiting(order));
        mails.extend(waiting.map(|(_, order)| NewMail {
            id: MailId::of_event_and_order(at, position, order.id),
            kind: Kind::Delayed,
            account_id: order.buyer_id,
            order_id: Some(order.id),
            subject: None,
            reason: None,
        }));
        match page.last() {
            Some((last, _)) if page.len() == ORDERS_PER_READ => before = Some(*last),
            _ => return Ok(mails),
        }
    }
}
