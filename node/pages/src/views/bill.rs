//! The bill of an order in words. Pages take every amount from it, and compute none.

use livedrop_proto::input::address::Region;
use livedrop_proto::rest::bills::{Bill, ReadBill, TaxAtRate};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::{Consistency, Money};

use crate::orders::countries;
use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::{t, text};

/// The bill of an order that this request has read already.
pub async fn read(context: &RequestContext, order_id: &str) -> Result<Bill, PageError> {
    context.api().get(op::ReadOrderBill::new(order_id).with_query(local(ReadBill::default()))).await
}

/// Reading the order has brought this node up to date, so the others are not asked again.
pub fn local(mut query: ReadBill) -> ReadBill {
    query.consistency = Some(Consistency::Local);
    query
}

/// The label and the amount of a discount code. They stand before shipping, since a percentage is not taken off that.
pub fn discount(bill: &Bill, write: fn(&Money) -> String) -> Option<(String, String)> {
    let discount = bill.discount.as_ref().filter(|discount| discount.applies())?;
    let label = text("bill-discount").with("code", discount.code.as_str()).to_string();
    if discount.free_shipping {
        return Some((label, t("discount-free-shipping").to_owned()));
    }
    Some((label, format!("−{}", write(&discount.amount))))
}

/// The labels and amounts between shipping and the total.
pub fn adjustments(bill: &Bill, write: fn(&Money) -> String) -> Vec<(String, String)> {
    let mut rows = Vec::new();
    if let Some(borne) = bill.borne_by_seller() {
        rows.push((t("bill-reduction").to_owned(), format!("−{}", write(&borne))));
    }
    if bill.tax_added {
        let taxed = bill.taxes.iter().filter(|rate| rate.is_taxed());
        rows.extend(taxed.map(|rate| (with_rate("order-added-tax", &rate.percent), write(&rate.tax))));
    }
    if let Some(overpaid) = &bill.overpaid {
        rows.push((t("bill-overpaid").to_owned(), write(overpaid)));
    }
    rows
}

/// `includes 19% tax`, or `includes tax` for several rates.
pub fn included_tax_note(bill: &Bill) -> Option<String> {
    if bill.tax_added || !bill.taxes.iter().any(TaxAtRate::is_taxed) {
        return None;
    }
    match &bill.taxes[..] {
        [only] => Some(with_rate("terms-tax-rate", &only.percent)),
        _ => Some(t("terms-tax").to_owned()),
    }
}

/// A text that names a tax rate.
pub fn with_rate(id: &'static str, percent: &str) -> String {
    text(id).with("rate", format::decimal(percent)).to_string()
}

/// The name of a state or province, or else of a country.
pub fn place_name(country: &str, region: Option<&str>) -> &'static str {
    let region = region.and_then(|code| Region::find(country, code)).map(Region::latin);
    region.or_else(|| countries::name(country)).unwrap_or(t("bill-other-countries"))
}
