//! The summary directly above the pay button: what is bought, from whom, for how much, and on which terms.

use askama::Template;
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::operations as op;

use super::countries;
use super::names::NameLookup;
use crate::error_page::PageError;
use crate::request_context::RequestContext;
use crate::seller::SellerView;
use crate::{format, sale_terms, t};

#[derive(Template)]
#[template(path = "orders/checkout.html")]
pub struct Checkout {
    /// Labels and values.
    rows: Vec<(&'static str, String)>,
    seller: SellerView,
    /// Path and title of the shop's terms and withdrawal policy.
    legal_pages: Vec<(String, String)>,
}

impl askama::filters::HtmlSafe for Checkout {}

impl Checkout {
    /// For a reserved order that can be paid. `None` if the visitor can no longer see its drop.
    pub async fn load(context: &RequestContext, order: &Order) -> Result<Option<Self>, PageError> {
        let ids = [order.id.as_str()];
        let (drop, names) = tokio::join!(
            context.api().get_optional(op::ReadDrop::new(&order.drop_id)),
            NameLookup::load(context, &ids)
        );
        let (Some(drop), names) = (drop?, names?) else { return Ok(None) };
        let mut rows = vec![(t("checkout-item"), item(order, &names.product(&order.id, &drop.product.name)))];
        rows.extend(prices(order, &drop));
        let ships_by = drop.ships_by.as_ref().map(|day| format::day(context.current_time(), day));
        rows.extend(ships_by.map(|day| (t("drop-ships-by"), day)));
        let seller = SellerView::of(&drop).unwrap_or_else(|| SellerView::named(&names.seller(&order.id, "")));
        let legal_pages = context.branding().contract_pages(livedrop_texts::Language::current());
        let legal_pages = legal_pages.map(|page| (page.path(), page.title.clone())).collect();
        Ok(Some(Checkout { rows, seller, legal_pages }))
    }
}

fn item(order: &Order, product: &str) -> String {
    if order.sku == DEFAULT_SKU { product.to_owned() } else { format!("{product}, {}", order.sku) }
}

/// Price, shipping and total. The total is left out until the shipping country is known.
pub fn prices(order: &Order, drop: &Drop) -> Vec<(&'static str, String)> {
    let price = format::money(&order.unit_price);
    let units = if order.quantity > 1 { format!("{} × {price}", order.quantity) } else { price };
    let mut rows = vec![(t("order-price"), units)];
    let code = order.shipping.as_ref().and_then(|shipping| shipping.country.as_deref());
    match (&order.shipping, code) {
        (Some(shipping), Some(code)) => {
            let country = countries::name(code).unwrap_or(code);
            rows.push((t("order-postage"), format!("{} ({country})", format::money(&shipping.postage))));
        }
        (Some(_), None) => {
            rows.push((t("order-postage"), sale_terms::postage_list(&drop.ships_to)));
            return rows;
        }
        (None, _) => {}
    }
    let tax = sale_terms::included_tax(drop, code).map(|tax| format!(", {tax}")).unwrap_or_default();
    rows.push((t("order-total"), format!("{}{tax}", format::money(&order.amount))));
    rows
}
