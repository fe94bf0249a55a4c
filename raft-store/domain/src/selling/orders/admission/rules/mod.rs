//! The limits on what a buyer may have, and their order.
//!
//! A new limit is a [`Rule`] in this file, and a line at the end of [`apply_all`]. Its check finds no excess until its
//! `Feature` is active.

mod version_5;

use super::Effect::{Reduce, Refuse, Skip, Tolerate};
use super::{Admission, Excess, Request, RequestKind, Rule};
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::claims::{self, Mailbox, Sources};
use crate::selling::drops;
use crate::selling::orders::access::{self, Access};
use crate::selling::orders::unpaid::Allowance;
use crate::selling::orders::{Rejection, UNPAID_DROPS_MAX, conduct, id_filter};
use crate::{ApplyError, FatalError, Feature};

/// Applies every rule to a request. The rejection is part of the state hash, so the order of released rules never changes.
pub(super) fn apply_all(admission: &mut Admission) -> Result<(), ApplyError> {
    let kind = admission.request.kind;
    let is_for_later = matches!(kind, RequestKind::Waitlist | RequestKind::Entry { .. });

    if is_for_later {
        admission.apply(&ACCESS)?;
        admission.apply(&WAIT)?;
    }

    // Most purchases of a rush end with these three, before the reads that may go to the disk.
    admission.apply(&CUSTOMER_LIMIT)?;
    admission.apply(&PRODUCT_LIMIT)?;
    admission.apply(&STOCK)?;

    admission.apply(&NEW_ORDER_ID)?;
    admission.apply(&ENABLED_ACCOUNT)?;
    if !is_for_later {
        admission.apply(&WAIT)?;
        admission.apply(&ACCESS)?;
    }

    if matches!(kind, RequestKind::Line { .. }) {
        admission.apply(&SHARE)?;
        admission.apply(&MAILBOX_LIMIT)?;
        admission.apply(&UNPAID_DROPS)?;
    } else {
        admission.apply(&MAILBOX_LIMIT)?;
        admission.apply(&UNPAID_DROPS)?;
        admission.apply(&SHARE)?;
    }

    admission.apply(&HEAD_START)?;
    admission.apply(&PICKUP_TIME)
}

/// The rules for an account that takes over a guest's units. The guest has passed the others.
pub(super) const OF_NEW_OWNER: [Rule; 3] = [CUSTOMER_LIMIT, PRODUCT_LIMIT, WAIT];

/// The rules for an expired order that was paid after all. The others bound only unpaid holds.
pub(super) const OF_LATE_PAYMENT: [Rule; 6] = [STOCK, HEAD_START, CUSTOMER_LIMIT, PRODUCT_LIMIT, ACCESS, MAILBOX_LIMIT];

/// The buyer has what the drop asks for: a confirmed address, its code, or to follow its creator. A waiter had that when
/// they joined.
const ACCESS: Rule =
    Rule { check: has_access, order: Refuse, line: Refuse, offer: Skip, waitlist: Refuse, entry: Refuse };

fn has_access(admission: &mut Admission) -> Result<Option<Excess>, FatalError> {
    let request = admission.request;
    let is_free = is_free(admission.tx, request);

    match access::check(admission.tx, request.drop, request.buyer_id, is_free)? {
        Access::Granted { email } => {
            admission.email = email;
            Ok(None)
        }
        Access::Denied(rejection) => Ok(Some(Excess::total(rejection))),
    }
}

/// Whether a request may get the buyer something without a payment.
fn is_free(tx: &Tx, request: &Request) -> bool {
    if !tx.has(Feature::Picks) {
        return version_5::is_free(request);
    }

    match request.kind {
        RequestKind::Order | RequestKind::Line { .. } | RequestKind::Offer { .. } | RequestKind::Waitlist => {
            names_free_item(request)
        }
        // Entering a waiting room costs no payment either.
        RequestKind::Entry { .. } => request.drop.has_room() || access::has_free_item(request.drop),
    }
}

fn names_free_item(request: &Request) -> bool {
    request.items.iter().any(|item| {
        let (_, price) = request.drop.product_and_price(usize::from(*item));
        price.amount == 0
    })
}

/// The buyer does not have to wait after unpaid holds. An entrant's wait is checked when their turn comes.
const WAIT: Rule =
    Rule { check: has_no_wait, order: Refuse, line: Refuse, offer: Refuse, waitlist: Refuse, entry: Skip };

fn has_no_wait(admission: &mut Admission) -> Result<Option<Excess>, FatalError> {
    let tx = &*admission.tx;
    let entry = admission.entry;
    let request = admission.request;

    let wait_ms = match request.kind {
        RequestKind::Order | RequestKind::Waitlist | RequestKind::Entry { .. } => {
            conduct::wait_ms(tx, entry, request.drop, request.buyer_id)?
        }
        RequestKind::Line { order } | RequestKind::Offer { cart: Some(order), .. } => {
            conduct::wait_ms_to_add(tx, entry, request.drop, order)?
        }
        RequestKind::Offer { cart: None, joined_at } => {
            conduct::wait_ms_of_waiter(tx, entry, request.drop, request.buyer_id, request.items[0], joined_at)?
        }
    };

    let Some(wait_ms) = wait_ms else { return Ok(None) };
    Ok(Some(Excess::total(Rejection::MustWait { wait_ms })))
}

/// The drop's limit per customer.
const CUSTOMER_LIMIT: Rule =
    Rule { check: fits_customer_limit, order: Refuse, line: Refuse, offer: Reduce, waitlist: Refuse, entry: Refuse };

fn fits_customer_limit(admission: &mut Admission) -> Result<Option<Excess>, FatalError> {
    let request = admission.request;
    let limit = request.drop.per_customer_limit;
    if limit == 0 {
        return Ok(None);
    }

    // What an entrant of a draw has bought in early access counts only when their turn comes.
    let enters_draw = matches!(request.kind, RequestKind::Entry { .. }) && !request.drop.has_room();
    if !enters_draw {
        admission.admitted.customer_units =
            drops::units_of(admission.tx, request.drop.limit_drop_id(), request.buyer_id)?;
    }

    let allowed = limit.saturating_sub(admission.admitted.customer_units);
    Ok(admission.excess_over(allowed, Rejection::LimitReached { limit }))
}

/// The limit per customer of each item's product.
const PRODUCT_LIMIT: Rule =
    Rule { check: fits_product_limits, order: Refuse, line: Refuse, offer: Reduce, waitlist: Refuse, entry: Refuse };

fn fits_product_limits(admission: &mut Admission) -> Result<Option<Excess>, FatalError> {
    let request = admission.request;

    for item in request.items {
        let item = usize::from(*item);
        let Some(limit) = request.drop.product_limit(item) else { continue };

        let (product_id, _) = request.drop.product_and_price(item);
        let units = drops::product_units_of(admission.tx, request.drop, request.buyer_id, product_id)?;
        let allowed = limit.saturating_sub(units);
        if let Some(excess) = admission.excess_over(allowed, Rejection::ProductLimitReached { limit }) {
            return Ok(Some(excess));
        }
    }
    Ok(None)
}

/// The units are there. Those of an item with waiters are only for offers.
const STOCK: Rule =
    Rule { check: is_in_stock, order: Refuse, line: Refuse, offer: Reduce, waitlist: Skip, entry: Skip };

fn is_in_stock(admission: &mut Admission) -> Result<Option<Excess>, FatalError> {
    let request = admission.request;
    let item = request.items[0];

    let units = if matches!(request.kind, RequestKind::Offer { .. }) {
        drops::free_units(admission.tx, request.drop, item)?
    } else {
        drops::units_for_sale(admission.tx, request.drop, item)?
    };

    let allowed = u32::try_from(units).unwrap_or(u32::MAX);
    Ok(admission.excess_over(allowed, Rejection::SoldOut))
}

/// No order has the id yet. Waitlists and draws check it themselves, since their own rejections come first.
const NEW_ORDER_ID: Rule =
    Rule { check: has_new_order_id, order: Refuse, line: Skip, offer: Refuse, waitlist: Skip, entry: Skip };

fn has_new_order_id(admission: &mut Admission) -> Result<Option<Excess>, FatalError> {
    if id_filter::is_taken(admission.tx, admission.request.order_id)? {
        return Ok(Some(Excess::total(Rejection::IdTaken)));
    }
    Ok(None)
}

/// The account is not disabled. Its own commands are rejected before they get here.
const ENABLED_ACCOUNT: Rule =
    Rule { check: is_enabled, order: Skip, line: Skip, offer: Refuse, waitlist: Skip, entry: Skip };

fn is_enabled(admission: &mut Admission) -> Result<Option<Excess>, FatalError> {
    if accounts::is_disabled(admission.tx, admission.request.buyer_id)? {
        return Ok(Some(Excess::total(accounts::Rejection::Disabled)));
    }
    Ok(None)
}

/// The limit per customer, for all accounts of one mailbox. An entrant needs the mailbox only to take its one place.
const MAILBOX_LIMIT: Rule =
    Rule { check: fits_mailbox_limit, order: Refuse, line: Refuse, offer: Reduce, waitlist: Refuse, entry: Tolerate };

fn fits_mailbox_limit(admission: &mut Admission) -> Result<Option<Excess>, FatalError> {
    let tx = &*admission.tx;
    let request = admission.request;
    let drop = request.drop;

    let mailbox = match request.kind {
        RequestKind::Order | RequestKind::Waitlist => Mailbox::read(tx, drop, admission.email.as_deref())?,
        RequestKind::Line { order } | RequestKind::Offer { cart: Some(order), .. } => {
            Mailbox::of_order(tx, drop, order.claims.as_deref())?
        }
        RequestKind::Offer { cart: None, .. } => {
            if !claims::is_active(tx, drop)? {
                return Ok(None);
            }
            // The waiter may have changed to an address that is not confirmed, and then the mailbox is unknown.
            let Some(email) = accounts::confirmed_email(tx, request.buyer_id)? else {
                return Ok(Some(Excess::total(Rejection::EmailNotVerified)));
            };
            Mailbox::read(tx, drop, Some(&email))?
        }
        // An entry keeps the mailbox that it was made with.
        RequestKind::Entry { takes_part: true } => None,
        RequestKind::Entry { takes_part: false } => {
            if drop.has_room() {
                let email = accounts::confirmed_email(tx, request.buyer_id)?;
                Mailbox::of_entrant(tx, drop, email.as_deref())?
            } else {
                Mailbox::of_entrant(tx, drop, admission.email.as_deref())?
            }
        }
    };
    let Some(mailbox) = mailbox else { return Ok(None) };

    let allowed = mailbox.remaining();
    admission.admitted.mailbox = Some(mailbox);
    Ok(admission.excess_over(allowed, Rejection::MailboxLimitReached { limit: drop.per_customer_limit }))
}

/// The buyer has unpaid orders in few of the creator's drops. Refusing an offer would cost the waiter their place.
const UNPAID_DROPS: Rule =
    Rule { check: has_few_unpaid_drops, order: Refuse, line: Skip, offer: Tolerate, waitlist: Skip, entry: Skip };

fn has_few_unpaid_drops(admission: &mut Admission) -> Result<Option<Excess>, FatalError> {
    let request = admission.request;
    let allowance = Allowance::read(admission.tx, request.drop, request.buyer_id, request.sources)?;
    let has_too_many = allowance.has_too_many_drops;
    admission.admitted.allowance = Some(allowance);

    if has_too_many {
        return Ok(Some(Excess::total(Rejection::TooManyUnpaid { limit: UNPAID_DROPS_MAX })));
    }
    Ok(None)
}

/// The share of the buyer's network and email domain. Waiters and entrants of a full source are parked instead.
const SHARE: Rule =
    Rule { check: fits_shares, order: Refuse, line: Refuse, offer: Reduce, waitlist: Skip, entry: Skip };

fn fits_shares(admission: &mut Admission) -> Result<Option<Excess>, FatalError> {
    let request = admission.request;
    let Some(sources) = Sources::counted(admission.tx, request.drop, request.sources) else { return Ok(None) };
    let is_placed = matches!(request.kind, RequestKind::Line { .. } | RequestKind::Offer { cart: Some(_), .. });

    for source in sources.digests() {
        let allowed = claims::remaining_share(admission.tx, request.drop, source, is_placed)?;
        if let Some(excess) = admission.excess_over(allowed, Rejection::ShareReached) {
            return Ok(Some(excess));
        }
    }
    Ok(None)
}

/// After an opening, what is left may be only for its entrants. Others can queue for it.
const HEAD_START: Rule =
    Rule { check: respects_head_start, order: Refuse, line: Refuse, offer: Skip, waitlist: Skip, entry: Skip };

fn respects_head_start(admission: &mut Admission) -> Result<Option<Excess>, FatalError> {
    let request = admission.request;
    let Some(head_start) = request.drop.head_start else { return Ok(None) };
    if drops::is_entrant(admission.tx, request.drop.id, request.buyer_id)? {
        return Ok(None);
    }

    let wait_ms = head_start.ends_at.since_ms(admission.entry.now).max(1);
    Ok(Some(Excess::total(Rejection::EntrantsFirst { wait_ms })))
}

/// An item that can only be picked up has a time left, without which its order could not be paid. Buyers may still wait for
/// it, because the seller can add one.
const PICKUP_TIME: Rule =
    Rule { check: has_pickup_time, order: Refuse, line: Refuse, offer: Refuse, waitlist: Skip, entry: Skip };

fn has_pickup_time(admission: &mut Admission) -> Result<Option<Excess>, FatalError> {
    if !admission.tx.has(Feature::PickupChanges) {
        return Ok(None);
    }

    let request = admission.request;
    if request.drop.lacks_pickup_time(request.items[0].into(), admission.entry.now) {
        return Ok(Some(Excess::total(Rejection::NoPickupTime)));
    }
    Ok(None)
}
