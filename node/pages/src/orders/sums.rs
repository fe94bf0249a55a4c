//! The total of an order and its parts, as they are listed below its lines.

use askama::Template;
use livedrop_proto::rest::bills::Bill;
use livedrop_proto::rest::models::Order;

use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::bill;
use crate::views::earnings::exact;
use crate::{t, text};

#[derive(Clone, Template)]
#[template(path = "orders/sums.html")]
pub struct Sums {
    /// Labels and amounts. There are none if the items alone make the total.
    parts: Vec<(String, String)>,
    total: String,
    /// As in `includes 19% tax`, or `plus tax` while the rate is not known.
    pub tax_note: Option<String>,
    /// What is missing for free shipping, in a cart that can still grow.
    pub free_shipping: Option<String>,
}

impl askama::filters::HtmlSafe for Sums {}

impl Sums {
    /// The amounts that are stored with the order.
    pub async fn load(context: &RequestContext, order: &Order) -> Result<Self, PageError> {
        let country = order.shipping.as_ref().and_then(|shipping| shipping.country.as_deref());
        if country.is_none() && order.added_tax.is_none() && order.discount_code.is_none() {
            return Ok(Sums { parts: Vec::new(), total: exact(&order.amount), tax_note: None, free_shipping: None });
        }

        Ok(match &order.bill {
            Some(bill) => Sums::new(order, bill, country),
            None => Sums::new(order, &bill::read(context, &order.id).await?, country),
        })
    }

    /// The stored amounts, for a page that must not say where the order goes.
    pub fn without_country(order: &Order) -> Self {
        let mut parts = Vec::new();
        if let Some(bill) = &order.bill {
            parts.extend(bill::discount(bill, exact));
            parts.extend(bill.shipping.iter().map(|postage| (t("order-shipping").to_owned(), exact(postage))));
            parts.extend(bill::adjustments(bill, exact));
        }
        Sums { parts, total: exact(&order.amount), tax_note: None, free_shipping: None }
    }

    /// A checkout has its own bill, since it may show another `country` than the order has.
    pub fn new(order: &Order, bill: &Bill, country: Option<&str>) -> Self {
        let mut parts = Vec::from_iter(bill::discount(bill, exact));
        if let Some((postage, country)) = bill.shipping.as_ref().zip(country) {
            parts.push((format!("{} ({})", t("order-shipping"), bill::place_name(country, None)), exact(postage)));
        }
        parts.extend(bill::adjustments(bill, exact));

        if !parts.is_empty() {
            let items = text("order-items").with("count", super::units(&order.lines));
            parts.insert(0, (items.to_string(), exact(&bill.subtotal)));
        }
        Sums { parts, total: exact(&bill.total), tax_note: None, free_shipping: None }
    }
}
