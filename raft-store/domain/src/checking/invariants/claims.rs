//! Claims are the sums of the orders, and every digest is due for deletion.

use std::collections::{BTreeMap, BTreeSet};

use super::Violation;
use super::money::units_state;
use crate::books::payments;
use crate::books::payments::{CardCheck, Payment, Stage};
use crate::selling::claims::{self, DropClaims, Kind};
use crate::selling::drops::Drop;
use crate::selling::orders::Order;
use crate::selling::{drops, orders};
use crate::{DropId, OrderId, View};

pub(super) fn check(view: &dyn View) -> Result<(), Violation> {
    let rows: BTreeMap<DropId, DropClaims> = claims::all_drops(view)?.into_iter().collect();
    let due = check_retention(view, &rows)?;
    let drops: BTreeMap<DropId, Drop> = drops::all(view)?.into_iter().map(|(drop, _)| (drop.id, drop)).collect();
    let payments: BTreeMap<OrderId, Payment> =
        payments::all(view)?.into_iter().map(|payment| (payment.order_id, payment)).collect();
    let mut summed = BTreeMap::new();
    for order in orders::all(view)? {
        let Some(drop) = drops.get(&order.drop_id) else { continue };
        let violation = |what| Err(Violation::Claim { drop: drop.id, what });
        let payment = payments.get(&order.id);
        let units = counted_units(&order, payment);
        let Some(order_claims) = &order.claims else {
            let is_complete = rows.get(&drop.id).is_some_and(|row| row.key.is_some() && !row.is_partial);
            if units > 0 && drop.limits_mailboxes() && is_complete {
                return violation("an order with units has no claim");
            }
            continue;
        };
        if order_claims.units != units || units == 0 {
            return violation("an order claims other units than it has");
        }
        if !due.contains(&drop.id) {
            return violation("the digests of an order will never be deleted");
        }
        let has_card = payment
            .is_some_and(|payment| payment.card_check == Some(CardCheck::Passed) && payment.stage != Stage::Declined);
        if order_claims.card.is_some() != has_card || !has_card && order_claims.mailbox.is_none() {
            return violation("the card of an order does not match its payment");
        }
        let card = order_claims.card.map(|card| (Kind::Card, card));
        for (kind, digest) in card.into_iter().chain(order_claims.mailbox.map(|mailbox| (Kind::Mailbox, mailbox))) {
            let sum = summed.entry((drop.limit_drop_id(), kind, digest)).or_insert(0);
            *sum += units;
            if *sum > drop.per_customer_limit {
                return violation("a mailbox or a card has more units than the limit");
            }
        }
    }
    for (claim, units) in claims::all_claims(view)? {
        if summed.remove(&claim) != Some(units) {
            return Err(Violation::Claim { drop: claim.0, what: "a claim is not the sum of its orders" });
        }
    }
    match summed.into_keys().next() {
        Some((drop, ..)) => Err(Violation::Claim { drop, what: "the claim of an order is missing" }),
        None => Ok(()),
    }
}

/// The units that count against the limit: those that were not released or restocked.
fn counted_units(order: &Order, payment: Option<&Payment>) -> u32 {
    let state = units_state(order, payment);
    order.lines().map(|line| state.counted(&line)).sum()
}

/// Returns the drops that are in the due index.
fn check_retention(view: &dyn View, rows: &BTreeMap<DropId, DropClaims>) -> Result<BTreeSet<DropId>, Violation> {
    let mut due = BTreeSet::new();
    for drop in claims::all_due(view)? {
        if !due.insert(drop) || !rows.contains_key(&drop) {
            return Err(Violation::Claim { drop, what: "the due index is wrong" });
        }
    }
    let with_key = rows.iter().filter(|(_, row)| row.key.is_some()).map(|(drop, _)| *drop);
    match with_key.chain(claims::all_places(view)?).find(|drop| !due.contains(drop)) {
        Some(drop) => Err(Violation::Claim { drop, what: "its key or a place will never be deleted" }),
        None => Ok(due),
    }
}
