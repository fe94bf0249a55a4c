//! Addresses whose postal code is in a territory with its own shipping rate and tax, such as Réunion under France.

use livedrop_domain::selling::orders::{self, Status};
use livedrop_domain::selling::{drops, shipping};
use livedrop_domain::{AccountId, Country, OrderId, View};
use livedrop_proto::input::address::territory;
use livedrop_proto::rest::models::ShippingAddress;
use livedrop_translations::text;

use super::address::decrypt;
use crate::problem::Problem;
use crate::{AppState, consistency};

/// The address with the country that its postal code is in. The state machine would reject the same addresses, but for a
/// country that the request does not name. `buyer` is absent if the caller is known to have access to the order.
pub async fn locate(
    state: &AppState,
    order_id: OrderId,
    buyer: Option<AccountId>,
    (mut address, named): (ShippingAddress, Country),
) -> Result<(ShippingAddress, Country), Problem> {
    let Some(code) = territory(&address.country, &address.postal_code).filter(|code| *code != address.country) else {
        return Ok((address, named));
    };
    let country: Country = code.parse().expect("territories have country codes");
    let read = |view: &dyn View| {
        let order = orders::get(view, order_id)?.filter(|order| buyer.is_none_or(|id| id == order.buyer_id));
        let Some(order) = order else { return Ok(None) };
        let terms = drops::get(view, order.drop_id)?.and_then(|drop| drop.terms);
        let is_served = terms.is_some_and(|terms| terms.destination(country.into()).is_some());
        let charged = order.shipping.as_ref().and_then(|to| to.country).filter(|_| order.status != Status::Reserved);
        Ok(Some((is_served, charged, shipping::address(view, &order)?)))
    };
    let found = consistency::read_existing(state, read).await?;
    let (is_served, charged, stored) = found.ok_or_else(|| Problem::not_found("order"))?;
    match charged {
        Some(charged) if charged != country => {
            // A stored order may have such an address, charged as the mainland's. It can still be corrected.
            let before = decrypt(state, order_id, stored).await?;
            if before.is_some_and(|before| territory(&before.country, &before.postal_code) == Some(code)) {
                return Ok((address, named));
            }
            let detail = text("field-territory-stays").with("territory", code).with("country", charged.to_string());
            return Err(Problem::field("/postal_code", detail));
        }
        None if !is_served => {
            return Err(Problem::field("/postal_code", text("field-territory-not-served").with("territory", code)));
        }
        _ => {}
    }
    address.country = code.to_owned();
    Ok((address, country))
}

/// The same for a seller who accepts the rates of any place.
pub fn locate_anywhere((mut address, named): (ShippingAddress, Country)) -> (ShippingAddress, Country) {
    let Some(code) = territory(&address.country, &address.postal_code) else { return (address, named) };
    address.country = code.to_owned();
    (address, code.parse().expect("territories have country codes"))
}
