//! What the page of an order says about its parcel.

use livedrop_proto::rest::delivery::Shipment;
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::{OrderShipping, OrderStatus};

use super::{checkout, countries};
use crate::address::{self, AddressForm};
use crate::error_page::PageError;
use crate::request_context::RequestContext;
use crate::{format, sale_terms, text};

pub struct Delivery {
    /// What the order costs, until it has an address. Then the summary above the pay button shows that.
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
        // A drop that is taken down cannot be read, and its orders stay.
        let drop = api.get_optional(op::ReadDrop::new(&order.drop_id));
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
                    None => drop.as_ref().is_some_and(|drop| sale_terms::destination(&drop.ships_to, code).is_some()),
                });
                Some(AddressForm::new(known, countries.collect()))
            }
            false => None,
        };
        Ok(Delivery {
            prices: drop
                .as_ref()
                .filter(|_| shipping.country.is_none())
                .map(|drop| checkout::prices(order, drop))
                .unwrap_or_default(),
            promise: drop.as_ref().and_then(|drop| promise(context, drop)).filter(|_| awaits_parcel),
            shipments,
            address: lines,
            form,
        })
    }
}

fn promise(context: &RequestContext, drop: &Drop) -> Option<String> {
    let day = format::day(context.current_time(), drop.ships_by.as_ref()?);
    let promise = match &drop.delay_reason {
        Some(reason) => text("order-delayed").with("reason", reason),
        None => text("order-ships-by"),
    };
    Some(promise.with("day", day).to_string())
}
