//! A parcel and its orders name each other. They have the same buyer, and are of one drop, or of it and its early access.

use std::collections::BTreeMap;

use super::Violation;
use crate::selling::orders::{JOINED_MAX, Order, Parcel, Status};
use crate::selling::{drops, orders};
use crate::{DropId, OrderId, View};

pub(super) fn check(view: &dyn View) -> Result<(), Violation> {
    let all: BTreeMap<OrderId, Order> = orders::all(view)?.into_iter().map(|order| (order.id, order)).collect();
    let main_drops: BTreeMap<DropId, DropId> =
        drops::all(view)?.into_iter().map(|(drop, _)| (drop.id, drop.limit_drop_id())).collect();
    let buyer_and_drop = |order: &Order| (order.buyer_id, main_drops.get(&order.drop_id).copied());
    let parcel_id = |id: OrderId| all.get(&id).map(|order| order.ships_with().unwrap_or(id));

    for order in all.values() {
        let violation = |what| Err(Violation::Shipping { order: order.id, what });
        let Some(parcel) = Parcel::of(view, order)? else { continue };
        let Some(first) = all.get(&parcel.id) else { return violation("joins that of no order") };

        let has_joined = order.ships_with().is_some();
        let has_ended_unpaid = matches!(order.status, Status::Cancelled | Status::Expired | Status::Failed);
        let is_in_its_country = order.location().is_some_and(|own| own.country == parcel.location.country);
        let rules = [
            (
                parcel.orders.iter().all(|member| parcel_id(member.id) == Some(parcel.id)),
                "lists an order that does not join it",
            ),
            (parcel.orders.iter().filter(|member| member.id == order.id).count() == 1, "does not list its order once"),
            (parcel.orders.len() <= JOINED_MAX + 1, "has too many orders"),
            (buyer_and_drop(first) == buyer_and_drop(order), "joins that of another buyer or drop"),
            (is_in_its_country || !order.awaits_parcel(), "goes to another country than its order"),
            (!has_joined || first.status.is_paid(), "joins one whose postage was not paid"),
            (!has_joined || !has_ended_unpaid, "still joins another one after its order has ended"),
            (order.status.is_paid() || parcel.postage_paid_by(order.id) == 0, "counts the postage of an unpaid order"),
        ];
        if let Some((_, what)) = rules.into_iter().find(|(holds, _)| !holds) {
            return violation(what);
        }
    }
    Ok(())
}
