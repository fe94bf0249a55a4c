//! Orders: units of a drop for one buyer.
//!
//! ```text
//!  place ──► reserved ──begin_payment──► paying ──confirm──► confirmed ──begin_refund──► refunding ──► refunded
//!                │                          │                                               ▲
//!                ├──cancel──► cancelled ◄───┤                                               │
//!                └──timeout─► expired ◄─────┤                                               │
//!                             failed ◄──────┘      cancelled, expired, failed ──late charge─┘
//!                                                  refunded ──the refund failed later──► refunding
//!  paying ──declined, and another method may be tried──► reserved
//!  reserved, expired ──paid outside the shop──► confirmed
//! ```
//!
//! Units are held while the order is reserved or paying, sold from `confirmed` on, and otherwise released.
//! Some units of a confirmed order may be refunded, and sold again, while the buyer keeps the others.
//!
//! In a drop with a cart, a reserved order can gain and lose lines. All lines share its status and its hold.
//!
//! This module places orders, changes their lines and offers units to waiters; everything later is driven by
//! `payments` and `shipping`, which call back into this module.
//!
//! In this file a purchase passes `apply`, `place` and `reserve`. Its limits are in `admission`.

mod access;
mod admission;
mod amounts;
mod as_paid;
mod bill;
mod billing;
mod bookings;
mod conduct;
mod discount;
mod giveaway;
mod gone;
mod guest_carts;
mod guest_purchases;
mod id_filter;
mod item_filter;
mod late_payment;
mod limits;
mod lines;
mod messages;
mod metadata;
mod movements;
mod network_share;
mod offers;
mod parcel;
mod postage;
mod preview;
mod rewind;
mod set_line;
mod stats;
mod swap;
mod sweep;
mod table;
#[cfg(test)]
pub(crate) mod testing;
mod transitions;
mod types;
mod unpaid;
mod whole_drop;

pub use access::has_access;
pub(crate) use access::{ensure_access, pass_code_on};
pub(crate) use admission::{Admitted, Request, RequestKind, admit};
pub use as_paid::as_paid;
pub(crate) use as_paid::keep_as_paid;
pub use bill::{Bill, BillLine, BillTerms, Charge, RateSum};
pub(crate) use bill::{Goods, LineDiscount};
pub(crate) use billing::version_6::DropRates;
pub(crate) use billing::with_final_bill;
pub(crate) use bookings::{expected_booking, first_due_reminder, reminder_key, update_booking};
pub use conduct::{DECLINES_PER_HOUR, had_recent_decline, wait_after_declines};
pub(crate) use conduct::{excuse, forget, may_be_of_stranger, record_decline, record_hand_over, rewind_conduct};
pub use discount::with_code_reviewed;
pub(crate) use discount::{claim_card_for_code, claim_code, costs_more_with_code, review_code, settle_code};
pub use giveaway::{Giveaway, giveaways};
pub use gone::gone_item;
pub(crate) use id_filter::{NewestOrderIds, is_taken};
pub use item_filter::ItemFilter;
pub(crate) use late_payment::hold_again;
pub(crate) use limits::{claim_card, claim_mailbox, forget_claims};
pub use lines::{LINES_MAX, Line, LineUnits, StoredLine};
pub use messages::{
    Command, Event, GuestHold, LeaveParcel, OrderSummary, PlaceAsGuest, PlaceOrder, Rejection, Reply, SetDiscountCode,
    SetLine, SetMetadata, TakeOver, TakeOverKind, Unlock,
};
pub use metadata::Metadata;
pub(crate) use metadata::forget_metadata;
pub use movements::{LatePurchase, Movement, MovementKind, late_purchase, movements};
pub(crate) use network_share::{latest_hold_end, needs_card, note_card};
pub(crate) use offers::{WaitlistOffer, admit_offer, hold_offer};
pub use parcel::{JOINED_MAX, Parcel, ParcelOrder, ParcelShare, joinable_orders, same_parcel, share as parcel_share};
pub(crate) use parcel::{ensure_parcel_open, move_parcel, set_destination, set_postage_paid, with_region};
pub use postage::PostageRates;
pub use preview::{Delivery, Preview, preview};
pub(crate) use rewind::rewind_holds;
pub use stats::{DropStats, MinuteBucket, minute_buckets, stats};
pub(crate) use swap::LineSwap;
pub(crate) use sweep::{cost, sweep_buyer, sweep_drop};
pub use table::{Position, get, of_buyer, of_drop, recent};
pub(crate) use table::{all, any_placed_from, as_placed, first_due_hold, schedule_hold_check};
pub(crate) use transitions::{
    UnitsAfterRefund, begin_payment, begin_refund, complete_refund, confirm, confirm_again, extend_hold,
    extend_hold_once, mark_shipped, record_correction, record_refund, refund_units, release_units, renew,
    report_dispute, report_partial_refund, reserve_again, return_time, revert_refund, set_collected, set_no_show,
    set_slot, set_withdrawn,
};
pub use types::{Order, Pickup, QUANTITY_MAX, Shipping, Status};
pub(crate) use unpaid::all_unpaid;
pub use unpaid::{ReturnedTime, UNPAID_DROPS_MAX, Unpaid};
pub(crate) use whole_drop::hold_whole_drop;

use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop, HeldUnits, Hold, Phase};
use crate::{ApplyError, Entry, FatalError};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::Place(command) => {
            let order = place(tx, entry, command)?;
            // A repeated request restores this reply from the order's row, so it leaves out what may have changed by then.
            Ok(Reply::Placed(Order { claims: None, unpaid: None, metadata: None, ..order }))
        }
        Command::PlaceAsGuest(command) => Ok(Reply::PlacedAsGuest(guest_carts::place_as_guest(tx, entry, *command)?)),
        Command::TakeOver(command @ TakeOver { kind: Some(TakeOverKind::Purchase { .. }), .. }) => {
            guest_purchases::take_over(tx, entry, command)
        }
        Command::TakeOver(command) => guest_carts::take_over(tx, entry, command),
        Command::Unlock(command) => access::unlock(tx, command),
        Command::SetLine(command) => Ok(Reply::Changed(set_line::set_line(tx, entry, command)?)),
        Command::SetDiscountCode(command) => Ok(Reply::Changed(discount::set_code(tx, entry, command)?)),
        Command::SetMetadata(command) => Ok(Reply::Changed(metadata::set_metadata(tx, entry, command)?)),
        Command::LeaveParcel(command) => Ok(Reply::Changed(parcel::leave_closed(tx, entry, command)?)),
    }
}

/// Places an order and holds its units.
///
/// Rejects, in this order: `BadQuantity`, `BadMetadata`, `DropNotFound`, `NotOpen`, `Paused` or `Ended`, `DrawOnly`,
/// `UnknownSku`, `ItemUnavailable`, `LimitReached`, `ProductLimitReached`, `SoldOut`, `IdTaken`, `MustWait`, `EmailNotVerified`,
/// `AccessNeeded`, `MailboxLimitReached`, `TooManyUnpaid`, `ShareReached`, `EntrantsFirst`, `NoPickupTime`. Emits `Reserved`,
/// after the events of the drop.
///
/// The buyer's account is read only if the drop restricts who may order. The request had a valid token of that account,
/// and commands of disabled accounts are rejected before they get here.
pub(crate) fn place(tx: &mut Tx, entry: &Entry, command: PlaceOrder) -> Result<Order, ApplyError> {
    let PlaceOrder { order_id, buyer_id, drop_id, sku, quantity, sources, metadata } = command;

    ensure((1..=QUANTITY_MAX).contains(&quantity), Rejection::BadQuantity)?;
    let metadata = match metadata {
        Some(changes) => metadata::changed(tx, None, *changes)?,
        None => None,
    };

    let drop = drops::get_cached(tx, drop_id)?.ok_or(Rejection::DropNotFound)?;
    let item = item_on_sale(tx, entry, &drop, sku.as_deref())?;

    let request = Request {
        kind: RequestKind::Order,
        drop: &drop,
        buyer_id,
        order_id,
        items: &[item],
        quantity,
        sources: sources.as_deref(),
    };
    let admitted = admit(tx, entry, &request)?;

    // Nothing is rejected from here on, because what purchases write together cannot be rolled back.
    let hold = Hold { drop: &drop, item, buyer_id, quantity, customer_units: admitted.customer_units };
    let held = drops::hold(tx, entry, &hold)?;
    let order = reserve(tx, entry, &request, admitted, held, metadata)?;
    Ok(order)
}

/// The index of an item that buyers can order now.
///
/// Rejects, in this order: `NotOpen`, `Paused` or `Ended`, `DrawOnly`, `UnknownSku`, `ItemUnavailable`.
#[inline]
fn item_on_sale(tx: &mut Tx, entry: &Entry, drop: &Drop, sku: Option<&str>) -> Result<u16, ApplyError> {
    // Ticks open and end drops with a delay, and a purchase does not wait for them.
    ensure(drop.ends_at > entry.now, Rejection::Ended)?;
    match drop.phase {
        Phase::Scheduled => ensure_purchase_may_open(tx, entry, drop)?,
        Phase::Live => ensure(!drops::is_stopped(tx, drop)?, Rejection::Paused)?,
        Phase::Paused => return Err(Rejection::Paused.into()),
        Phase::Ended | Phase::Cancelled => return Err(Rejection::Ended.into()),
    }
    ensure(!drop.awaits_draw(), Rejection::DrawOnly)?;

    let item = drops::item_index(tx, drop.id, sku)?.ok_or(Rejection::UnknownSku)?;
    ensure(!drops::is_item_stopped_at(tx, drop, item.into())?, Rejection::ItemUnavailable)?;
    Ok(item)
}

/// Checks that a purchase may open a scheduled drop. Rejects: `Paused`, `NotOpen`.
fn ensure_purchase_may_open(tx: &mut Tx, entry: &Entry, drop: &Drop) -> Result<(), ApplyError> {
    let opens_at = drop.starts_at;

    ensure(!drops::is_stopped(tx, drop)?, Rejection::Paused)?;
    ensure(opens_at <= entry.now, Rejection::NotOpen { opens_at })?;

    // Only a tick opens a waiting room, so that its entrants are served first.
    ensure(!drop.has_room(), Rejection::NotOpen { opens_at })?;

    ensure(drops::is_payable(tx, drop)?, Rejection::Paused)?;
    ensure(drop.awaits_early_check.is_none(), Rejection::Paused)?;

    // The waiters of early access are served first, too.
    ensure(!drops::awaits_early_waiters(tx, drop)?, Rejection::NotOpen { opens_at })
}

/// Creates an order for held units, and counts it against its mailbox and its sources. Emits `Reserved`.
#[inline]
fn reserve(
    tx: &mut Tx,
    entry: &Entry,
    request: &Request,
    admitted: Admitted,
    held: HeldUnits,
    metadata: Option<Box<Metadata>>,
) -> Result<Order, FatalError> {
    let quantity = admitted.quantity;
    let claims = admitted.mailbox.map(|mailbox| mailbox.claim(tx, entry, quantity));
    let unpaid = match admitted.allowance {
        Some(allowance) => allowance.take(tx, quantity)?,
        None => None,
    };

    let mut order = Order {
        id: request.order_id,
        buyer_id: request.buyer_id,
        drop_id: request.drop.id,
        product_id: held.product_id,
        sku: held.sku,
        product_sku: held.product_sku,
        quantity,
        unit_price: held.unit_price,
        status: Status::Reserved,
        created_at: entry.now,
        hold_expires_at: held.expires_at,
        placed_index: entry.index,
        version: entry.index,
        extended_to: None,
        shipping: if held.ships { Some(Box::default()) } else { None },
        refunded_units: None,
        restocked_units: None,
        withdrawn_at: None,
        pickup: if held.is_pickup_only { Some(Box::default()) } else { None },
        claims,
        more_lines: None,
        withdrawn_units: None,
        delivered_units: None,
        no_shipping: held.no_shipping,
        placed_line: None,
        unpaid,
        added_tax_rate: None,
        metadata,
        stored_bill: None,
        placed_by: None,
        discount: None,
    };
    order.set_rate_of_hold(request.drop);

    table::insert(tx, entry, &order);
    tx.emit(Event::Reserved(summary(&order)));
    Ok(order)
}

/// The order data in events.
fn summary(order: &Order) -> OrderSummary {
    OrderSummary { order_id: order.id, drop_id: order.drop_id, buyer_id: order.buyer_id, quantity: order.units() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, account, change_status, drop};
    use crate::people::accounts;
    use crate::selling::drops::{Command, NewItem, Schedule};

    fn counts(machine: &Machine) -> (u64, u64, u64) {
        let stock = drops::stock(&machine.view, drop(1).drop_id).expect("it exists");
        (stock.0[0].available, stock.0[0].held, stock.0[0].sold)
    }

    #[test]
    fn purchase_holds_units() {
        let mut machine = Machine::with_drop(5);
        let order = machine.place(1, 1, 2).expect("there are five");
        assert_eq!((order.quantity, order.status), (2, Status::Reserved));
        assert_eq!(order.hold_expires_at, machine.now.after_ms(drop(1).hold_ms));
        assert_eq!(order.amount().amount, 2 * order.unit_price.amount);
        assert_eq!(counts(&machine), (3, 2, 0));
        assert_eq!(get(&machine.view, order.id).expect("in-memory reads do not fail"), Some(order));
    }

    #[test]
    fn stock_is_never_oversold() {
        let mut machine = Machine::with_drop(3);
        machine.place(1, 1, 2).expect("there are three");
        assert_eq!(machine.place(2, 2, 2), Err(Rejection::SoldOut.into()));
        machine.place(3, 2, 1).expect("there is one");
        assert_eq!(machine.place(4, 3, 1), Err(Rejection::SoldOut.into()));
        assert_eq!((machine.event_count("SoldOut"), machine.event_count("Reserved")), (1, 2));
        assert_eq!(counts(&machine), (0, 3, 0));
    }

    #[test]
    fn per_customer_limit_is_enforced() {
        let mut machine = Machine::with_product();
        machine.run(Command::Schedule(Schedule { per_customer_limit: 2, ..drop(1) })).expect("the creator is allowed");
        machine.place(1, 1, 2).expect("two are allowed");
        assert_eq!(machine.place(2, 1, 1), Err(Rejection::LimitReached { limit: 2 }.into()));
        assert_eq!(machine.place(3, 2, 3), Err(Rejection::LimitReached { limit: 2 }.into()));
        machine.place(4, 2, 1).expect("another account is allowed");
    }

    #[test]
    fn duplicate_order_id_is_rejected() {
        let mut machine = Machine::with_drop(5);
        let first = machine.place(1, 1, 2).expect("there are five");
        assert_eq!(machine.place(1, 2, 1), Err(Rejection::IdTaken.into()));
        assert_eq!(counts(&machine), (3, 2, 0));
        assert_eq!(get(&machine.view, first.id).expect("in-memory reads do not fail"), Some(first));
    }

    #[test]
    fn duplicate_order_id_is_rejected_however_old() {
        let mut machine = Machine::with_drop(9);
        for order in [5, 3, 4, 9, 1] {
            machine.place(order, 1, 1).expect("there are nine");
            for taken in [5, order] {
                assert_eq!(machine.place(taken, 2, 1), Err(Rejection::IdTaken.into()));
            }
        }
        assert_eq!(counts(&machine), (4, 5, 0));
    }

    #[test]
    fn drop_can_be_only_for_accounts_with_a_confirmed_address() {
        let mut machine = Machine::with_product();
        let terms = Some(drops::NewTerms { verified_email: Some(true), ..drops::NewTerms::default() });
        machine.run(Command::Schedule(Schedule { terms, ..drop(1) })).expect("the creator is allowed");
        let account_id = machine.buyer(1);
        let register = accounts::Register { account_id, ..account(1_001, accounts::Role::Buyer) };
        machine.run(accounts::Command::Register(register)).expect("the address is free");
        assert_eq!(machine.place(1, 1, 5), Err(Rejection::EmailNotVerified.into()));
        let verify = accounts::VerifyEmail { account_id };
        machine.run(accounts::Command::VerifyEmail(verify)).expect("it exists");
        machine.place(1, 1, 5).expect("the units were not held");
        let not_verified = crate::selling::waitlist::Rejection::EmailNotVerified;
        assert_eq!(machine.join(102, 2, 1), Err(not_verified.into()));
        machine.join(101, 1, 1).expect("the address is confirmed");
    }

    #[test]
    fn quantity_out_of_range_is_rejected() {
        let mut machine = Machine::with_drop(5);
        for quantity in [0, QUANTITY_MAX + 1] {
            assert_eq!(machine.place(1, 1, quantity), Err(Rejection::BadQuantity.into()));
        }
    }

    #[test]
    fn purchase_before_the_start_is_rejected_with_the_opening_time() {
        let mut machine = Machine::with_product();
        let opens_at = machine.now.after_ms(10);
        machine
            .run(Command::Schedule(Schedule { starts_at: Some(opens_at), ..drop(1) }))
            .expect("the creator is allowed");
        assert_eq!(machine.place(1, 1, 1), Err(Rejection::NotOpen { opens_at }.into()));
        machine.now = opens_at;
        machine.place(2, 1, 1).expect("a purchase at the start does not wait for the tick");
        assert_eq!(machine.event_count("Live"), 1);
    }

    #[test]
    fn purchase_after_the_end_is_rejected_before_the_tick() {
        let mut machine = Machine::with_product();
        let ends_at = machine.now.after_ms(10);
        machine.run(Command::Schedule(Schedule { ends_at: Some(ends_at), ..drop(1) })).expect("the creator is allowed");
        machine.now = ends_at;
        assert_eq!(machine.place(1, 1, 1), Err(Rejection::Ended.into()));
    }

    #[test]
    fn drop_with_variants_requires_a_sku() {
        let mut machine = Machine::with_product();
        let items = ["s", "m"].map(|sku| NewItem { sku: sku.into(), stock: 1 }).to_vec();
        machine.run(Command::Schedule(Schedule { items, ..drop(1) })).expect("the creator is allowed");
        assert_eq!(machine.place(1, 1, 1), Err(Rejection::UnknownSku.into()));
        assert_eq!(machine.place_sku(2, 1, Some("xl"), 1), Err(Rejection::UnknownSku.into()));
        machine.place_sku(3, 1, Some("m"), 1).expect("there is one");
        assert_eq!(machine.place_sku(4, 1, Some("m"), 1), Err(Rejection::SoldOut.into()));
        assert_eq!(machine.event_count("SoldOut"), 0, "one variant is left");
        machine.place_sku(5, 1, Some("s"), 1).expect("there is one");
        assert_eq!(machine.event_count("SoldOut"), 1);
    }

    #[test]
    fn low_stock_is_emitted_once() {
        let mut machine = Machine::with_product();
        machine.run(Command::Schedule(Schedule { low_stock_threshold: 3, ..drop(1) })).expect("the creator is allowed");
        for order in 1..=5 {
            machine.place(order, 1, 1).expect("there are five");
        }
        assert_eq!((machine.event_count("LowStock"), machine.event_count("SoldOut")), (1, 1));
    }

    #[test]
    fn low_stock_is_not_emitted_without_a_threshold() {
        let mut machine = Machine::with_drop(2);
        machine.place(1, 1, 2).expect("there are two");
        assert_eq!((machine.event_count("LowStock"), machine.event_count("SoldOut")), (0, 1));
    }

    #[test]
    fn orders_are_listed_newest_first_page_by_page() {
        let mut machine = Machine::with_drop(5);
        let placed: Vec<_> = (1..=5).map(|order| machine.place(order, 1, 1).expect("there are five").id).collect();
        let newest_first: Vec<_> = placed.iter().rev().copied().collect();
        let (mut by_buyer, mut by_drop, mut last, mut position) = (Vec::new(), Vec::new(), None, None);
        for _ in 0..3 {
            let buyer = machine.buyer(1);
            let page = of_buyer(&machine.view, buyer, last, 2).expect("in-memory reads do not fail");
            last = page.last().map(|order| order.id).or(last);
            by_buyer.extend(page.iter().map(|order| order.id));
            let page = of_drop(&machine.view, drop(1).drop_id, position, 2).expect("in-memory reads do not fail");
            position = page.last().map(|(at, _)| *at).or(position);
            by_drop.extend(page.iter().map(|(_, order)| order.id));
        }
        assert_eq!((by_buyer, by_drop), (newest_first.clone(), newest_first));
    }

    #[test]
    fn purchase_from_a_paused_drop_is_rejected() {
        let mut machine = Machine::with_drop(5);
        machine.run(Command::Pause(change_status())).expect("it is live");
        assert_eq!(machine.place(1, 1, 1), Err(Rejection::Paused.into()));
    }
}
