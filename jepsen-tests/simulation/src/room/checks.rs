//! Replays the events of the room's drop in a [`Model`], which checks each hold against the rounds and the shares.

use livedrop_domain::selling::draws::{self, EntrantStatus};
use livedrop_domain::selling::{drops, orders, waitlist};
use livedrop_domain::{Event, FatalError, OrderId, View};

use super::model::{Hold, Model};
use super::{CROWD, ROOM, SKUS, is_in_crowd};
use crate::draw;
use crate::invariants::{Violation, violation};
use crate::request::DecidedRequest;

/// What an event does to the units of the room's drop.
enum Change {
    /// An order was placed, by a purchase or for an offer.
    Reserved(orders::OrderSummary),
    Offered(Hold),
    Ended {
        order_id: OrderId,
        is_paid: bool,
    },
}

fn unreadable(error: FatalError) -> Violation {
    Violation { invariant: "the state can be read", details: error.to_string() }
}

pub fn check(view: &dyn View, decided: &[DecidedRequest]) -> Result<(), Violation> {
    let Some(drop) = drops::get(view, ROOM).map_err(unreadable)? else { return Ok(()) };
    let mut entrants = draws::entrants(view, ROOM, None, CROWD.into()).map_err(unreadable)?;
    draw::check_acknowledged(&entrants, decided.iter().filter(|one| is_in_crowd(one.idempotency.account)))?;
    let key = draws::room_key(view, ROOM).map_err(unreadable)?;
    entrants.sort_by_key(|(alias, _)| draws::place(&key, *alias));
    let ranked = entrants.iter().map(|(_, entrant)| entrant).filter(|entrant| entrant.status == EntrantStatus::In);
    let stock = drops::stock(view, ROOM).map_err(unreadable)?;
    let units = stock.0.iter().map(|item| item.available + item.held + item.sold).collect();
    // A head start begins with the opening, so one that is still running has covered every hold.
    let mut model = Model::new(ranked, units, drop.head_start.is_some());

    let mut changes = draw::events(view).map_err(unreadable)?.into_iter().filter_map(change_of).peekable();
    while let Some(change) = changes.next() {
        match change {
            Change::Reserved(order) => {
                let is_offer = matches!(changes.peek(), Some(Change::Offered(hold)) if hold.order_id == order.order_id);
                if !is_offer {
                    model.hold(purchase(view, &order)?)?;
                }
            }
            Change::Offered(hold) => model.hold(hold)?,
            Change::Ended { order_id, is_paid } => model.end_order(order_id, is_paid)?,
        }
    }
    model.check_nobody_is_left_out()
}

/// The crowd changes no lines, so an order grows only by offers.
fn change_of(event: Event) -> Option<Change> {
    use orders::Event::{Cancelled, Confirmed, Expired, Failed, Reserved};
    match event {
        Event::Orders(Reserved(order)) if order.drop_id == ROOM => Some(Change::Reserved(order)),
        Event::Orders(Confirmed(order)) if order.drop_id == ROOM => {
            Some(Change::Ended { order_id: order.order_id, is_paid: true })
        }
        Event::Orders(Cancelled(order) | Expired(order) | Failed(order)) if order.drop_id == ROOM => {
            Some(Change::Ended { order_id: order.order_id, is_paid: false })
        }
        Event::Waitlist(waitlist::Event::Offered { drop_id, account_id, order_id, quantity, turn, .. })
            if drop_id == ROOM =>
        {
            let item = turn.expect("every run activates the latest state version first").item.into();
            Some(Change::Offered(Hold { buyer_id: account_id, order_id, item, units: quantity.into() }))
        }
        _ => None,
    }
}

fn purchase(view: &dyn View, summary: &orders::OrderSummary) -> Result<Hold, Violation> {
    let order = orders::get(view, summary.order_id).map_err(unreadable)?;
    let item = order.and_then(|order| SKUS.iter().position(|sku| *sku == order.as_first_held().sku));
    let Some(item) = item else { return violation("every event has an order", summary.order_id) };
    Ok(Hold { buyer_id: summary.buyer_id, order_id: summary.order_id, item, units: summary.quantity.into() })
}
