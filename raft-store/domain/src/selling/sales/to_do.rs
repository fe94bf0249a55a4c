//! What a seller has to ship and to refund. Every list, file, count and reminder asks here.
//!
//! The stored lists know only the status of an order: [`Filter::ToShip`] has every confirmed one with units to ship.
//! The rest is decided when they are read, because it also depends on whether the shop takes real money by now.

use std::collections::BTreeSet;
use std::ops::Range;

use super::{Filter, Position, Scope, table};
use crate::books::payments::{self, Dispute, Payment, Refund, Rehearsals};
use crate::selling::orders::{self, Order, Status};
use crate::storage::view::ScanOrder;
use crate::{DAY_MS, FatalError, OrderId, Timestamp, View};

/// How many orders are listed at a time in search of one that is due. Mostly the first one is.
const ORDERS_PER_READ: usize = 32;
const NO_ORDER: OrderId = OrderId::from_u128(0);

/// Whether an order is to be shipped.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Dispatch {
    Due,
    Held(Hold),
    /// It is unpaid, refunded, shipped or picked up, or its drop ships nothing.
    Nothing,
}

/// Why a paid order is not to be shipped for now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Hold {
    /// It was paid with test money, and the shop takes real money now.
    TestPayment,
    /// The buyer's bank has yet to decide.
    Dispute,
    /// The buyer has withdrawn from it or from some units, which are not refunded yet.
    Withdrawal,
}

impl Dispatch {
    pub fn of(order: &Order, payment: Option<&Payment>, rehearsals: &Rehearsals) -> Self {
        match payment {
            _ if !is_unshipped(order) => Dispatch::Nothing,
            Some(payment) if rehearsals.has(payment) => Dispatch::Held(Hold::TestPayment),
            Some(payment) if payment.dispute == Some(Dispute::Open) => Dispatch::Held(Hold::Dispute),
            Some(payment) if payments::is_withdrawal_open(order, payment) => Dispatch::Held(Hold::Withdrawal),
            _ => Dispatch::Due,
        }
    }

    /// The same, with the stored payment.
    pub fn read(view: &dyn View, order: &Order, rehearsals: &Rehearsals) -> Result<Self, FatalError> {
        let payment = if is_unshipped(order) { payments::get(view, order.id)? } else { None };
        Ok(Dispatch::of(order, payment.as_ref(), rehearsals))
    }

    fn read_id(view: &dyn View, id: OrderId, rehearsals: &Rehearsals) -> Result<Self, FatalError> {
        orders::get(view, id)?.map_or(Ok(Dispatch::Nothing), |order| Dispatch::read(view, &order, rehearsals))
    }
}

fn is_unshipped(order: &Order) -> bool {
    order.status == Status::Confirmed && order.awaits_parcel()
}

/// The orders of a scope that are confirmed and not shipped.
#[derive(Debug, Default)]
pub struct Backlog {
    pub to_ship: u64,
    /// Newest first.
    pub on_hold: Vec<Position>,
}

/// Reads only the orders that may be an exception, so its cost does not grow with a drop that sells well.
pub fn backlog(view: &dyn View, scope: Scope) -> Result<Backlog, FatalError> {
    let mut backlog = Backlog { to_ship: table::counts(view, scope)?.of(Filter::ToShip), on_hold: Vec::new() };
    if backlog.to_ship == 0 {
        return Ok(backlog);
    }
    let (rehearsals, mut doubtful) = (Rehearsals::read(view)?, BTreeSet::new());
    for filter in [Filter::OpenDispute, Filter::Withdrawn] {
        doubtful.extend(in_both(view, scope, [Filter::ToShip, filter])?);
    }
    if rehearsals.are_possible() {
        doubtful.extend(unshipped_on_test_days(view, scope)?);
    }
    for position in doubtful.into_iter().rev() {
        if matches!(Dispatch::read_id(view, position.1, &rehearsals)?, Dispatch::Held(_)) {
            backlog.on_hold.push(position);
            backlog.to_ship = backlog.to_ship.saturating_sub(1);
        }
    }
    Ok(backlog)
}

/// Whether any order that was paid within `range` is to be shipped.
pub fn has_due(view: &dyn View, scope: Scope, mut range: Range<Position>) -> Result<bool, FatalError> {
    let rehearsals = Rehearsals::read(view)?;
    loop {
        let page = table::list(view, scope, Filter::ToShip, range.clone(), ORDERS_PER_READ)?;
        for (_, id) in &page {
            if Dispatch::read_id(view, *id, &rehearsals)? == Dispatch::Due {
                return Ok(true);
            }
        }

        match page.last() {
            Some(last) if page.len() == ORDERS_PER_READ => range.end = *last,
            _ => return Ok(false),
        }
    }
}

/// Whether a withdrawal notice still waits for the seller.
///
/// A buyer who has the goods may return fewer than the notice names, or damaged ones, so any refund of goods since the
/// notice answers it. Until they are handed over, only the refund of all that it names does.
pub fn awaits_refund(order: &Order, payment: &Payment) -> bool {
    let has_goods = order.units_to_deliver() == 0 && (order.pickup.is_none() || order.collected_at().is_some());
    let is_answer = |refund: &Refund| {
        order.withdrawn_at.is_some_and(|at| refund.requested_at >= at)
            && (refund.units.is_some() || refund.amount > refund.shipping.unwrap_or_default())
    };
    payments::is_withdrawal_open(order, payment) && !(has_goods && payment.refunds.iter().any(is_answer))
}

/// The number of orders whose withdrawal notice [waits for the seller](awaits_refund).
pub fn open_withdrawals(view: &dyn View, scope: Scope) -> Result<u64, FatalError> {
    let mut open = table::counts(view, scope)?.of(Filter::Withdrawn);
    for (_, id) in in_both(view, scope, [Filter::Withdrawn, Filter::Refunded])? {
        let found = orders::get(view, id)?.zip(payments::get(view, id)?);
        if found.is_some_and(|(order, payment)| !awaits_refund(&order, &payment)) {
            open = open.saturating_sub(1);
        }
    }
    Ok(open)
}

/// The orders that are in two lists, found by reading the shorter one. One of them has only what waits for a decision.
fn in_both(view: &dyn View, scope: Scope, mut filters: [Filter; 2]) -> Result<Vec<Position>, FatalError> {
    let counts = table::counts(view, scope)?;
    filters.sort_by_key(|filter| counts.of(*filter));
    let (all, mut found) = ((Timestamp(0), NO_ORDER)..(Timestamp::NEVER, NO_ORDER), Vec::new());
    for position in table::list(view, scope, filters[0], all, usize::MAX)? {
        if table::get(view, position.1)?.is_some_and(|sale| sale.is_in(filters[1])) {
            found.push(position);
        }
    }
    Ok(found)
}

/// The unshipped orders of the days on which test money has moved.
fn unshipped_on_test_days(view: &dyn View, scope: Scope) -> Result<Vec<Position>, FatalError> {
    let books = table::books(view, scope, 0..u32::MAX)?;
    let days: BTreeSet<u32> = books.by_day().filter(|(_, funds, _)| !funds.livemode).map(|(day, ..)| day).collect();
    let start = |day: u32| (Timestamp(u64::from(day) * DAY_MS), NO_ORDER);
    let mut found = Vec::new();
    for day in days {
        let range = start(day)..start(day + 1);
        found.extend(table::list_in_order(view, scope, Filter::ToShip, range, ScanOrder::Forward, usize::MAX)?);
    }
    Ok(found)
}
