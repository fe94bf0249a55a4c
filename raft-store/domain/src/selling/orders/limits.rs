//! The mailbox and the card of an order: see the `claims` module.

use std::rc::Rc;

use super::{Order, Rejection, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts::{self, Account};
use crate::selling::claims::{self, Digest, Mailbox};
use crate::selling::drops::{self, Drop};
use crate::{ApplyError, Entry, FatalError, Feature};

/// Counts an order whose payment begins against its buyer's mailbox, unless its hold has done that. An address that is not
/// confirmed is only checked. The caller stores the order. Rejects: `MailboxLimitReached`.
pub(crate) fn claim_mailbox(tx: &mut Tx, entry: &Entry, mut order: Order) -> Result<Order, ApplyError> {
    if order.claims.is_some() {
        return Ok(order);
    }
    let Some((drop, buyer)) = counted_payer(tx, &order)? else { return Ok(order) };
    let Some(mailbox) = Mailbox::of_payer(tx, &drop, &buyer.email)? else { return Ok(order) };

    let units = order.units();
    let limit_reached = Rejection::MailboxLimitReached { limit: drop.per_customer_limit };
    if tx.has(Feature::UnprovedAddresses) && buyer.email_verified_at.is_none() {
        let unproved = Mailbox::of_unproved_payer(tx, &drop, &buyer.email)?;
        let unproved_units = unproved.map_or(0, |unproved| unproved.units());
        ensure(units + unproved_units <= mailbox.remaining(), limit_reached)?;
        return Ok(order);
    }

    ensure(units <= mailbox.remaining(), limit_reached)?;
    order.claims = Some(mailbox.claim(tx, entry, units));
    Ok(order)
}

/// Counts a paid order whose address was not confirmed when its payment began. The caller stores the order.
pub(super) fn claim_paid_address(tx: &mut Tx, entry: &Entry, order: &mut Order) -> Result<(), FatalError> {
    let has_mailbox = order.claims.as_ref().is_some_and(|claims| claims.mailbox.is_some());
    if !tx.has(Feature::UnprovedAddresses) || has_mailbox {
        return Ok(());
    }
    let Some((drop, buyer)) = counted_payer(tx, order)? else { return Ok(()) };

    let mailbox = if buyer.email_verified_at.is_some() {
        Mailbox::of_payer(tx, &drop, &buyer.email)?
    } else {
        Mailbox::of_unproved_payer(tx, &drop, &buyer.email)?
    };
    let Some(mailbox) = mailbox else { return Ok(()) };

    // Two payments may have passed the check at the same time, and the money is taken now.
    let units = order.units();
    if units > mailbox.remaining() {
        return Ok(());
    }

    let mut claims = mailbox.claim(tx, entry, units);
    claims.card = order.claims.as_ref().and_then(|claims| claims.card);
    order.claims = Some(claims);
    Ok(())
}

/// The drop and the buyer of an order, if the drop counts mailboxes at payment and the buyer has an address.
fn counted_payer(tx: &mut Tx, order: &Order) -> Result<Option<(Rc<Drop>, Account)>, FatalError> {
    let Some(drop) = drops::get_cached(tx, order.drop_id)? else { return Ok(None) };
    if !claims::counts_payers(tx, &drop) {
        return Ok(None);
    }

    let Some(buyer) = accounts::get(tx, order.buyer_id)? else { return Ok(None) };
    if buyer.email.is_empty() {
        return Ok(None);
    }
    Ok(Some((drop, buyer)))
}

/// Counts the units of an order against the card that it is being paid with. Returns `false`, and changes nothing, if
/// that would exceed the limit.
pub(crate) fn claim_card(tx: &mut Tx, order: &mut Order, card: Digest) -> Result<bool, FatalError> {
    let order_claims = match &order.claims {
        None => claims::without_mailbox(tx, order.drop_id, order.units())?,
        known => known.clone(),
    };
    let Some(mut order_claims) = order_claims else { return Ok(true) };
    let is_allowed = claims::claim_card(tx, order.drop_id, &mut order_claims, card)?;
    if is_allowed {
        order.claims = Some(order_claims);
        table::put(tx, order);
    }
    Ok(is_allowed)
}

/// Removes the digests of an order, and its claims. The order keeps its version, since nothing visible changes.
pub(crate) fn forget_claims(tx: &mut Tx, mut order: Order) -> Result<(), FatalError> {
    if let Some(units) = order.claims.as_ref().map(|claims| claims.units) {
        claims::release(tx, order.drop_id, &mut order.claims, units)?;
        table::put_internal_change(tx, &order);
    }
    Ok(())
}
