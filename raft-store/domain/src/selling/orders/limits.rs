//! The mailbox and the card of an order: see the `claims` module.

use super::{Order, Rejection, table};
use crate::machine::error::ensure;
use crate::machine::transaction::Tx;
use crate::people::accounts;
use crate::selling::claims::{self, Digest, Mailbox};
use crate::selling::drops;
use crate::{ApplyError, Entry, FatalError};

/// Counts an order whose payment begins against its buyer's mailbox, unless its hold has done that. The caller stores the
/// order. Rejects: `MailboxLimitReached`.
pub(crate) fn claim_mailbox(tx: &mut Tx, entry: &Entry, mut order: Order) -> Result<Order, ApplyError> {
    if order.claims.is_some() {
        return Ok(order);
    }
    let Some(drop) = drops::get_cached(tx, order.drop_id)? else { return Ok(order) };
    if !claims::counts_payers(tx, &drop) {
        return Ok(order);
    }

    let buyer = accounts::get(tx, order.buyer_id)?.filter(|buyer| !buyer.email.is_empty());
    let Some(buyer) = buyer else { return Ok(order) };
    let Some(mailbox) = Mailbox::of_payer(tx, &drop, &buyer.email)? else { return Ok(order) };

    let units = order.units();
    ensure(units <= mailbox.remaining(), Rejection::MailboxLimitReached { limit: drop.per_customer_limit })?;
    order.claims = Some(mailbox.claim(tx, entry, units));
    Ok(order)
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
