//! What the page of an order says about its parcel.

use livedrop_proto::rest::delivery::Shipment;
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::{OrderShipping, OrderStatus};

use super::countries;
use crate::address::{self, AddressForm};
use crate::error_page::PageError;
use crate::request_context::RequestContext;
use crate::{format, sale_terms, t, text};

pub struct Delivery {
    /// What the order costs, before it is paid.
    pub prices: Vec<(&'static str, String)>,
    /// By when it is sent, until it is.
    pub promise: Option<String>,
    pub shipments: Vec<Shipment>,
    /// The lines of the address; empty before the buyer has given one, and once it was deleted.
    pub address: Vec<String>,
    /// For giving or changing the address.
    pub form: Option<AddressForm>,
}

impl Delivery {
    /// The order is reserved or confirmed.
    pub async fn load(context: &RequestContext, order: &Order, shipping: &OrderShipping) -> Result<Self, PageError> {
        let (api, id) = (context.api(), &order.id);
        let address = async {
            match shipping.country {
                Some(_) => api.get_optional(op::ReadOrderAddress::new(id)).await,
                None => Ok(None),
            }
        };
        let shipments = async {
            match shipping.shipped_at {
                Some(_) => api.get(op::ListShipments::new(id)).await.map(|list| list.items),
                None => Ok(Vec::new()),
            }
        };
        let drop = api.get(op::ReadDrop::new(&order.drop_id));
        let (drop, address, shipments) = tokio::join!(drop, address, shipments);
        let (drop, address, shipments) = (drop?, address?, shipments?);
        let (is_reserved, awaits_parcel) = (order.status == OrderStatus::Reserved, shipping.shipped_at.is_none());
        let lines = address.as_ref().map(address::lines).unwrap_or_default();
        let form = match awaits_parcel {
            true => {
                // The form begins with the last address that the buyer gave.
                let known =
                    if address.is_some() { address } else { api.get_optional(op::ReadLatestAddress::new()).await? };
                // Postage and tax of a paid order depend on its country.
                let fixed = shipping.country.as_deref().filter(|_| !is_reserved);
                let countries = countries::all().into_iter().filter(|(code, _)| match fixed {
                    Some(fixed) => *code == fixed,
                    None => sale_terms::destination(&drop.ships_to, code).is_some(),
                });
                Some(AddressForm::new(known, countries.collect()))
            }
            false => None,
        };
        Ok(Delivery {
            prices: if is_reserved { prices(order, shipping, &drop) } else { Vec::new() },
            promise: promise(context, &drop).filter(|_| awaits_parcel),
            shipments,
            address: lines,
            form,
        })
    }
}

/// Units, postage, and the sum once the country is known.
fn prices(order: &Order, shipping: &OrderShipping, drop: &Drop) -> Vec<(&'static str, String)> {
    let price = format::money(&order.unit_price);
    let units = if order.quantity > 1 { format!("{} × {price}", order.quantity) } else { price };
    let Some(code) = shipping.country.as_deref() else {
        return vec![(t("order-price"), units), (t("order-postage"), sale_terms::postage_list(&drop.ships_to))];
    };
    let country = countries::name(code).unwrap_or(code);
    let tax = sale_terms::included_tax(drop, Some(code)).map(|tax| format!(", {tax}")).unwrap_or_default();
    vec![
        (t("order-price"), units),
        (t("order-postage"), format!("{} ({country})", format::money(&shipping.postage))),
        (t("order-total"), format!("{}{tax}", format::money(&order.amount))),
    ]
}

fn promise(context: &RequestContext, drop: &Drop) -> Option<String> {
    let day = format::day(context.current_time(), drop.ships_by.as_ref()?);
    let promise = match &drop.delay_reason {
        Some(reason) => text("order-delayed").with("reason", reason),
        None => text("order-ships-by"),
    };
    Some(promise.with("day", day).to_string())
}
