//! What an order would cost with another delivery, before the buyer has chosen it.

use super::billing::{Terms, version_6};
use super::{Bill, Order, ParcelShare, Pickup, Shipping, Status, parcel, parcel_share};
use crate::selling::drops;
use crate::{FatalError, Feature, Location, OrderId, View};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Delivery {
    /// What the order has, at the terms that it keeps.
    AsStored,
    Pickup,
    Ship {
        location: Location,
        ships_with: Option<OrderId>,
    },
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Preview {
    pub order: Order,
    pub bill: Bill,
    /// For how much more the buyer would have to order, in minor units. Absent without such an offer, and without postage.
    pub missing_for_free_shipping: Option<u64>,
}

/// The order and the bill that choosing this delivery would give. `None` if the drop does not ship there.
pub fn preview(view: &dyn View, order: &Order, delivery: Delivery) -> Result<Option<Preview>, FatalError> {
    let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(None) };
    let has_bills = Feature::Bills.is_active(view)?;

    let mut changed = order.clone();
    let mut share = ParcelShare::default();
    match delivery {
        Delivery::AsStored if has_bills => share = parcel_share(view, order)?,
        Delivery::AsStored => {}
        Delivery::Pickup => {
            changed.shipping = None;
            changed.pickup = Some(Box::new(Pickup { slot: order.slot(), ..Pickup::default() }));
        }
        Delivery::Ship { location, ships_with } => {
            if drop.terms.as_ref().and_then(|terms| terms.destination(location)).is_none() {
                return Ok(None);
            }
            if has_bills && let Some(first_id) = ships_with {
                share = parcel::share_if_joined(view, order, first_id)?;
            }
            let Location { country, region } = location;
            let shipping = Shipping { country: Some(country), region, ships_with, ..Shipping::default() };
            changed.shipping = Some(Box::new(shipping));
            changed.pickup = None;
        }
    }

    if delivery != Delivery::AsStored {
        // An order whose hold has ended is shown as it would be if it were placed again.
        changed.status = Status::Reserved;
        if has_bills {
            changed.update_bill(&drop, Terms::Current, &share);
        } else {
            version_6::update(view, &drop, &mut changed)?;
        }
    }
    let bill = changed.bill(&drop).into_owned();

    let mut missing_for_free_shipping = None;
    if let Some(rates) = bill.terms.postage
        && bill.postage() > 0
    {
        let mut goods = changed.goods_on(&bill);
        goods.extend(share.goods(&drop));
        missing_for_free_shipping = rates.missing_for_free_shipping(&goods);
    }
    Ok(Some(Preview { order: Order { status: order.status, ..changed }, bill, missing_for_free_shipping }))
}
