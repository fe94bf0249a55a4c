//! The total of an order and its parts, as they are listed below its lines.

use askama::Template;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::destinations::AddedTax;
use livedrop_proto::rest::models::Order;

use crate::views::earnings::exact;
use crate::views::tax;
use crate::{t, text};

#[derive(Clone, Template)]
#[template(path = "orders/sums.html")]
pub struct Sums {
    /// Labels and amounts. There are none if the items alone make the total.
    parts: Vec<(String, String)>,
    total: String,
    /// As in `includes 19% tax`, or `plus tax` while the rate is not known.
    pub tax_note: Option<String>,
}

impl askama::filters::HtmlSafe for Sums {}

impl Sums {
    /// The amounts that are stored with the order.
    pub fn of(order: &Order) -> Self {
        // Shipping has no price until the order has an address.
        let shipping = order.shipping.as_ref().and_then(|to| Some((&to.postage, to.country.as_deref()?)));
        Sums::new(order, shipping, order.added_tax.as_ref(), &order.amount)
    }

    /// A checkout has its own amounts, since it may show another address than the order has. `shipping` is the
    /// postage and the code of its country.
    pub fn new(order: &Order, shipping: Option<(&Money, &str)>, added_tax: Option<&AddedTax>, total: &Money) -> Self {
        let mut parts = Vec::new();
        if shipping.is_some() || added_tax.is_some() {
            let items = text("order-items").with("count", super::units(&order.lines));
            parts.push((items.to_string(), exact(&super::subtotal(order))));
        }
        if let Some((postage, code)) = shipping {
            let country = super::countries::name(code).unwrap_or(code);
            parts.push((format!("{} ({country})", t("order-shipping")), exact(postage)));
        }
        if let Some(added) = added_tax {
            parts.push((tax::label(added), exact(&added.amount)));
        }

        Sums { parts, total: exact(total), tax_note: None }
    }
}
