//! Closes guests that have neither confirmed their address nor bought anything.

use crate::books::payments;
use crate::foundation::transaction::Tx;
use crate::operating::audit::{self, Action, Actor, AuditEvent};
use crate::people::accounts::{self, Account, Role};
use crate::selling::orders::{self, Order, Status};
use crate::{AccountId, DAY_MS, Entry, FatalError, Timestamp};

/// How much longer a guest is kept that has an unpaid order, or may be owed money for one.
const POSTPONE_MS: u64 = DAY_MS;
/// The orders that are read to decide about a guest. One with more is kept.
const ORDERS_READ: usize = 100;

/// Decides about a guest that is due `at` this time.
pub(super) fn expire(tx: &mut Tx, entry: &Entry, at: Timestamp, id: AccountId) -> Result<(), FatalError> {
    accounts::delete_guest_expiry(tx, at, id);
    let is_unused = |account: &Account| account.is_unconfirmed_guest() && account.role == Role::Buyer;
    let Some(account) = accounts::get(tx, id)?.filter(is_unused) else { return Ok(()) };
    let orders = orders::of_buyer(tx, account.id, None, ORDERS_READ)?;
    let has = |statuses: &[Status]| orders.iter().any(|order| statuses.contains(&order.status));
    if orders.len() == ORDERS_READ || has(&[Status::Confirmed, Status::Refunding, Status::Refunded]) {
        return Ok(());
    }
    if has(&[Status::Reserved, Status::Paying]) || may_be_owed(tx, &orders)? {
        accounts::put_guest_expiry(tx, entry.now.after_ms(POSTPONE_MS), id);
        return Ok(());
    }
    accounts::close_guest(tx, entry, id)?;
    let (subject, detail) = (id.to_string(), "unconfirmed guest".to_owned());
    let event = AuditEvent { actor: Actor::System, action: Action::AccountClosed, subject, detail };
    audit::record(tx, entry, "clock", event)
}

/// Whether a bank may yet approve a payment too late, or its refund is open. The shop then needs the guest's address.
fn may_be_owed(tx: &Tx, orders: &[Order]) -> Result<bool, FatalError> {
    for order in orders {
        if payments::get(tx, order.id)?.is_some_and(|payment| payment.is_watched() || payment.undeliverable() > 0) {
            return Ok(true);
        }
    }
    Ok(false)
}
