//! What shipping costs at the checkout, before the address is saved.

use livedrop_proto::rest::Money;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::models::{Drop, Order, ShippingAddress};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::orders::OrderStatus;

use super::show::was_sent;
use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::text;
use crate::views::sale_terms;

/// How many of the buyer's newest orders are searched for a parcel to join.
const RECENT_ORDERS: u32 = 20;

pub struct Postage {
    pub amount: Money,
    /// How it comes about, unless it is one rate for any number of units.
    pub note: Option<String>,
}

impl Postage {
    /// `None` if the drop does not ship to the country. `joins` is the order whose parcel this one joins.
    /// Until a `region` on which the rates depend is known, the first possible rate stands in.
    pub fn new(order: &Order, drop: &Drop, country: &str, region: Option<&str>, joins: Option<&str>) -> Option<Self> {
        let rates = drop.shipping_rates();
        let to = *sale_terms::possible_rates(&rates, country, region).first()?;
        let (first, further) = (to.postage.amount, to.additional_postage.as_ref().map_or(0, |rate| rate.amount));
        let money = |amount| Money { amount, ..to.postage.clone() };
        let units = u64::from(super::units(&order.lines));
        let (amount, note) = match joins {
            Some(id) => {
                let note = text(if further > 0 { "checkout-joins-parcel" } else { "checkout-joins-parcel-free" });
                (
                    further.min(first) + further * units.saturating_sub(1),
                    Some(note.with("reference", order_reference(id))),
                )
            }
            None => {
                let note = (further > 0).then(|| text("checkout-rates").with("first", format::money(&money(first))));
                (first + further * units.saturating_sub(1), note)
            }
        };
        // What the order has for this country and parcel is what will be charged.
        let saved = order.shipping.as_ref().filter(|saved| saved.country.as_deref() == Some(country));
        let saved = saved.filter(|_| order.shipping_region.as_deref() == region);
        let amount =
            saved.filter(|_| order.ships_with.as_deref() == joins).map_or(amount, |saved| saved.postage.amount);
        let note = note.map(|note| note.with("further", format::money(&money(further))).to_string());
        Some(Postage { amount: money(amount), note })
    }
}

/// The order whose parcel this one is expected to join at an address. The API decides when the address is saved, and
/// another total is then shown before anything is charged.
pub async fn expected_parcel(
    context: &RequestContext,
    order: &Order,
    address: &ShippingAddress,
) -> Result<Option<String>, PageError> {
    let recent = context.api().get(op::ListOwnOrders::new().with_query(Page::first(RECENT_ORDERS))).await?;
    let is_waiting = |other: &&Order| {
        let is_open = other.status == OrderStatus::Confirmed && other.withdrawn_at.is_none();
        other.drop_id == order.drop_id && is_open && other.shipping.is_some() && !was_sent(other)
    };
    let Some(earlier) = recent.items.iter().find(is_waiting) else { return Ok(None) };
    let known = context.api().get_optional(op::ReadOrderAddress::new(&earlier.id)).await?;
    let is_same = known.is_some_and(|known| known.postal() == address.postal());
    Ok(is_same.then(|| earlier.ships_with.as_ref().unwrap_or(&earlier.id).clone()))
}
