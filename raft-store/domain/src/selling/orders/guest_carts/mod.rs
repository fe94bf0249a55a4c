//! The cart of a browser that is not signed in.
//!
//! ```text
//!  tap ──► guest with a hold ──a new address──► the guest pays
//!                  ├──a sign-in──► the account takes the order over, and pays
//!                  └──another browser or person──► another guest takes it over, without its delivery
//! ```

use super::admission::units_to_take_over;
use super::billing::Terms;
use super::set_line::reduce_line;
use super::{
    Event, GuestHold, LineUnits, Order, PlaceAsGuest, PlaceOrder, Rejection, Reply, Request, RequestKind, Status,
    TakeOver, TakeOverKind, access, billing, bookings, conduct, discount, parcel, place, release_units, summary, table,
    unpaid,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts::{self, Session};
use crate::selling::drops::{self, Drop};
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, View};

/// Unpaid orders are looked for among this many of a guest's newest.
const ORDERS_SEARCHED: usize = 20;

/// Registers a guest and places its order. A browser that has its guest already gets that again, and nothing changes.
///
/// Rejects: `accounts::BadField`, and as [`place`] does.
pub(super) fn place_as_guest(tx: &mut Tx, entry: &Entry, command: PlaceAsGuest) -> Result<GuestHold, ApplyError> {
    let sign_in = &command.guest.sign_in;
    let is_valid = tx.has(Feature::GuestCarts) && command.place.buyer_id == sign_in.account_id;
    ensure(is_valid, accounts::Rejection::BadField)?;
    if let Some(session) = accounts::holder_session(tx, sign_in.session_id, sign_in.refresh_hash, entry.now)? {
        return Ok(repeated_hold(tx, session, &command.place)?);
    }

    // The rules of admission read the account. If they refuse the order, the guest is rolled back.
    let session = accounts::register_holder(tx, entry, command.guest)?;
    let order = place(tx, entry, command.place)?;
    Ok(GuestHold { session, order_id: Some(order.id) })
}

/// Finds the order in which the guest of a session holds the wanted units.
fn repeated_hold(view: &dyn View, session: Session, wanted: &PlaceOrder) -> Result<GuestHold, FatalError> {
    let holds_units = |order: &Order| {
        let line = order.line(wanted.sku.as_deref().unwrap_or(&order.sku));
        order.drop_id == wanted.drop_id
            && matches!(order.status, Status::Reserved | Status::Paying)
            && line.is_some_and(|line| line.quantity >= wanted.quantity)
    };
    let order = table::of_buyer(view, session.account_id, None, ORDERS_SEARCHED)?.into_iter().find(holds_units);
    Ok(GuestHold { session, order_id: order.map(|order| order.id) })
}

/// Gives an account the unpaid order of a guest, with the same id and deadline. Units beyond the account's limits are
/// released, the latest first, and an order without any is cancelled. After a sign-in an expired order moves too, so that
/// the account can reserve it again.
///
/// Rejects, in this order: `NotFound` (also for other buyers), `WrongStatus`, `EmailNotVerified`. Emits `Changed` if the
/// order is still reserved, after the events of the released units.
pub(super) fn take_over(tx: &mut Tx, entry: &Entry, command: TakeOver) -> Result<Reply, ApplyError> {
    let TakeOver { account_id, kind, .. } = command;
    let mut order = order_to_take_over(tx, &command)?;
    let drop = drops::get_cached(tx, order.drop_id)?.ok_or(Rejection::NotFound)?;

    let shares_parcel = !parcel::same_parcel(tx, &order)?.is_empty();
    let can_leave_parcel = tx.has(Feature::GuestPlaces) && order.status == Status::Reserved;
    ensure(!shares_parcel || can_leave_parcel, Rejection::NotFound)?;

    let status = order.status;
    let is_bare = kind == Some(TakeOverKind::BareCart);
    let can_move = status == Status::Reserved || (status == Status::Expired && !is_bare);
    ensure(can_move, Rejection::WrongStatus { status })?;
    if is_bare && drop.needs_verified_email() {
        ensure(accounts::confirmed_email(tx, account_id)?.is_some(), Rejection::EmailNotVerified)?;
    }

    // No rejections from here on.
    access::pass_code_on(tx, &drop, order.buyer_id, account_id)?;
    if is_bare {
        forget_choices(tx, entry, &mut order)?;
    } else if shares_parcel {
        parcel::leave(tx, entry, &mut order)?;
        billing::update(tx, entry, &mut order, Terms::Kept)?;
    }

    let mut released_units = 0;
    if status == Status::Reserved {
        let excess = move_allowed_units(tx, entry, &drop, &order, account_id)?;
        released_units = excess.iter().map(|line| line.units).sum();
        if released_units == order.units() {
            order = release_units(tx, entry, order, Status::Cancelled)?;
        } else {
            for line in excess {
                order = reduce_line(tx, entry, order, &line.sku, line.units)?;
            }
            unpaid::move_to(tx, &drop, &mut order, account_id)?;
        }
    }

    let mut order = change_buyer(tx, entry, order, account_id);
    if order.status == Status::Reserved {
        discount::follow_buyer(tx, entry, &drop, &mut order)?;
        tx.emit(Event::Changed(summary(&order)));
    }
    Ok(Reply::TakenOver { released_units })
}

/// The order of a command, if its buyer may give it and the account may take it. Rejects: `NotFound`.
pub(super) fn order_to_take_over(tx: &Tx, command: &TakeOver) -> Result<Order, ApplyError> {
    let TakeOver { order_id, guest_id, account_id, kind } = *command;
    let feature = if kind.is_some() { Feature::GuestPlaces } else { Feature::GuestCarts };
    ensure(tx.has(feature) && guest_id != account_id, Rejection::NotFound)?;

    let guest = accounts::get(tx, guest_id)?.ok_or(Rejection::NotFound)?;
    // A link in a receipt confirms a guest, whose browser may then be used by somebody else.
    let can_give = if kind == Some(TakeOverKind::BareCart) { guest.is_guest() } else { guest.is_unconfirmed_guest() };
    ensure(can_give && guest.disabled_at.is_none(), Rejection::NotFound)?;

    let can_take = kind.is_some() || !accounts::is_unconfirmed_guest(tx, account_id)?;
    ensure(can_take && !accounts::is_disabled(tx, account_id)?, Rejection::NotFound)?;

    let order = table::get(tx, order_id)?.ok_or(Rejection::NotFound)?;
    ensure(order.buyer_id == guest_id, Rejection::NotFound)?;
    Ok(order)
}

/// Stores an order for its new buyer.
pub(super) fn change_buyer(tx: &mut Tx, entry: &Entry, order: Order, account_id: AccountId) -> Order {
    let former_buyer_id = order.buyer_id;
    let placed_by = Some(Box::new(order.first_buyer_id()));

    let order = Order { buyer_id: account_id, placed_by, version: entry.index, ..order };
    table::put_for_new_buyer(tx, &order, former_buyer_id);
    order
}

/// Leaves a reserved order as it was before its buyer chose an address or a pickup time. The caller stores it.
fn forget_choices(tx: &mut Tx, entry: &Entry, order: &mut Order) -> Result<(), FatalError> {
    parcel::leave(tx, entry, order)?;
    bookings::leave_slot(tx, order);
    if !tx.has(Feature::WantedCodes) {
        discount::remove_code(tx, order)?;
    }

    order.shipping = None;
    order.pickup = None;
    parcel::fit_delivery(tx, entry, order)?;
    billing::update(tx, entry, order, Terms::Current)
}

/// Counts as many units against the account as it may have, and returns the others.
fn move_allowed_units(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    order: &Order,
    account_id: AccountId,
) -> Result<Vec<LineUnits>, FatalError> {
    let mut excess = Vec::new();
    for line in order.lines() {
        let item = drops::item_index(tx, drop.id, Some(line.sku))?;
        let item = item.ok_or_else(|| FatalError::new("taking over an order", "a line of no item"))?;
        let request = Request {
            kind: RequestKind::Order,
            drop,
            buyer_id: account_id,
            order_id: order.id,
            items: &[item],
            quantity: line.quantity,
            sources: None,
        };

        if units_to_take_over(tx, entry, &request)? < line.quantity {
            make_room(tx, entry, &request)?;
        }
        let allowed = units_to_take_over(tx, entry, &request)?;
        drops::change_holder(tx, drop, item, allowed, order.buyer_id, account_id)?;
        if allowed < line.quantity {
            excess.push(LineUnits { sku: line.sku.to_owned(), units: line.quantity - allowed });
        }
    }
    Ok(excess)
}

/// Releases what somebody holds who has only typed the account's address, as far as it stands in the way of the request.
/// Otherwise a stranger could use up the limit of anybody who has no account yet.
fn make_room(tx: &mut Tx, entry: &Entry, request: &Request) -> Result<(), FatalError> {
    let drop = request.drop;
    let (product_id, _) = drop.product_and_price(request.items[0].into());

    for mut other in table::of_buyer(tx, request.buyer_id, None, ORDERS_SEARCHED)? {
        let is_held_here = other.drop_id == drop.id && other.status == Status::Reserved;
        if !is_held_here || !conduct::is_of_unproven_guest(tx, &other)? {
            continue;
        }

        // Units of the same product make room under both limits, and others only under that of the drop.
        let mut lines = other.stored_lines();
        lines.sort_by_key(|line| line.product_id != product_id);
        for line in lines {
            let missing = if line.product_id == product_id {
                request.quantity - units_to_take_over(tx, entry, request)?
            } else if drop.per_customer_limit > 0 {
                let units = drops::units_of(tx, drop.limit_drop_id(), request.buyer_id)?;
                (units + request.quantity).saturating_sub(drop.per_customer_limit)
            } else {
                0
            };
            if missing > 0 {
                other = reduce_line(tx, entry, other, &line.sku, missing.min(line.quantity))?;
            }
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests;
