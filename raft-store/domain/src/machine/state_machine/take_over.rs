//! What follows an order from a guest to its new buyer, in the modules that `orders` cannot call.

use crate::foundation::transaction::Tx;
use crate::notifying::messaging::{self, Kind};
use crate::selling::orders::{self, TakeOver, TakeOverKind};
use crate::selling::{drops, sales, shipping, waitlist};
use crate::{ApplyError, Entry, FatalError, Feature, MailId};

pub(super) fn apply(tx: &mut Tx, entry: &Entry, command: TakeOver) -> Result<orders::Reply, ApplyError> {
    let reply = orders::apply(tx, entry, orders::Command::TakeOver(command))?;

    let missing = || FatalError::new("taking over an order", format!("{} does not exist", command.order_id));
    let order = orders::get(tx, command.order_id)?.ok_or_else(missing)?;
    let creator_id = drops::get_cached(tx, order.drop_id)?.ok_or_else(missing)?.creator_id;

    // Only a purchase is still in a parcel now.
    let mut moved = orders::same_parcel(tx, &order)?;
    moved.insert(0, order);
    for order in &moved {
        shipping::follow_take_over(tx, order, &command)?;
        if tx.has(Feature::GuestPlaces) {
            waitlist::forget_offer(tx, order, command.guest_id)?;
        }
    }

    let Some(TakeOverKind::Purchase { mail_id }) = command.kind else { return Ok(reply) };
    sales::recount_customer(tx, creator_id, command.guest_id)?;
    sales::recount_customer(tx, creator_id, command.account_id)?;
    for (offset, order) in (0..).zip(&moved) {
        let id = MailId::from_u128(u128::from_be_bytes(mail_id.bytes()).wrapping_add(offset));
        messaging::mail_about_order(tx, entry, id, Kind::Receipt, command.account_id, order.id)?;
    }
    Ok(reply)
}
