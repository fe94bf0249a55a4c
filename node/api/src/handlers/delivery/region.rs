//! The state or province of an address, where the rates of its drop or the tax report depend on it.

use livedrop_domain::selling::drops;
use livedrop_domain::selling::orders;
use livedrop_domain::{AccountId, Country, Location, OrderId, Region, View};
use livedrop_proto::input::address;
use livedrop_proto::rest::models::ShippingAddress;
use livedrop_translations::text;

use crate::problem::Problem;
use crate::{AppState, consistency};

/// Their states and provinces levy sales tax, which sellers owe once they have sold enough there. Elsewhere an order keeps
/// its region only for its rates, since it is not encrypted.
const COUNTRIES_TAXED_BY_REGION: [&str; 2] = ["CA", "US"];

/// The location of an address in `country`. If the rates depend on its region, it must name a valid one that is shipped
/// to, and gets the spelling of labels for it. `buyer` is absent for the order's seller, who may ship anywhere.
pub async fn location_of(
    state: &AppState,
    order_id: OrderId,
    buyer: Option<AccountId>,
    address: &mut ShippingAddress,
    country: Country,
) -> Result<Location, Problem> {
    let code = country.as_str();
    if address::Region::all(code).next().is_none() {
        return Ok(country.into());
    }
    let read = |view: &dyn View| {
        let order = orders::get(view, order_id)?.filter(|order| buyer.is_none_or(|id| id == order.buyer_id));
        let Some(order) = order else { return Ok(None) };
        let charged = if order.status == orders::Status::Reserved { None } else { order.location() };
        drops::get(view, order.drop_id).map(|drop| drop.map(|drop| (drop, charged)))
    };
    let (drop, charged) = consistency::read_existing(state, read).await?.ok_or_else(|| Problem::not_found("order"))?;
    ensure_postal_code_fits(&drop, address, country)?;

    let named = address::Region::find(code, address.region.as_deref().unwrap_or_default());
    let Some(terms) = drop.terms.filter(|terms| terms.depends_on_region(country)) else {
        // A paid order neither gains nor loses a region, so that mending a street moves no tax.
        let charged = charged.filter(|charged| charged.country == country);
        let has_region = match charged {
            Some(charged) => charged.region.is_some(),
            None => COUNTRIES_TAXED_BY_REGION.contains(&code),
        };
        if !has_region {
            return Ok(country.into());
        }

        let region: Option<Region> = named.and_then(|named| named.code().parse().ok());
        return Ok(Location { country, region: region.or(charged.and_then(|charged| charged.region)) });
    };

    let named = named.ok_or_else(|| Problem::field("/region", text("field-region").with("country", code)))?;
    let region: Region = named.code().parse().expect("regions have codes");
    let location = Location { country, region: Some(region) };
    let may_go_anywhere = buyer.is_none();
    if terms.destination(location).is_none() && !may_go_anywhere && charged != Some(location) {
        return Err(Problem::field("/region", text("field-region-not-served").with("region", named.latin())));
    }
    // A name in Latin script stays so.
    let is_latin = !named.latin_name.is_empty() && address::is_latin(&address.line1);
    address.region = Some(if is_latin { named.latin_name } else { named.written }.to_owned());
    Ok(location)
}

/// Rejects a postal code of another state. Where the data on postal codes has gaps, it does so only if the rates differ.
fn ensure_postal_code_fits(drop: &drops::Drop, address: &ShippingAddress, country: Country) -> Result<(), Problem> {
    let named = address::Region::find(country.as_str(), address.region.as_deref().unwrap_or_default());
    let Some(named) = named else { return Ok(()) };
    let Some(actual) = named.other_by_postal_code(&address.postal_code) else { return Ok(()) };

    let rates_of = |region: &address::Region| {
        drop.terms.as_ref()?.destination(Location { country, region: region.code().parse().ok() })
    };
    let is_sure = named.has_exact_postal_codes();
    if is_sure || rates_of(named) != rates_of(actual) {
        return Err(Problem::field("/region", text("field-region-of-postal-code").with("region", actual.written)));
    }
    Ok(())
}
