//! The bill for the delivery that a checkout shows, which may not be saved yet, and the words that explain it.

use std::hash::{DefaultHasher, Hash, Hasher};

use livedrop_proto::rest::bills::{Bill, ReadBill};
use livedrop_proto::rest::items::ShippingRate;
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::problem::code;

use crate::forms::address::AddressForm;
use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::bill;
use crate::views::sale_terms::possible_rates;
use crate::{t, text};

pub struct Quote {
    pub bill: Bill,
    /// As in `includes 19% tax`, or `plus tax` while the rate is not known.
    pub tax_note: Option<String>,
    /// How the shipping cost comes about, unless it is one rate for any number of units.
    pub shipping_note: Option<String>,
}

impl Quote {
    pub async fn without_parcel(context: &RequestContext, order: &Order, is_pickup: bool) -> Result<Self, PageError> {
        let query = ReadBill::builder().maybe_pickup(is_pickup.then_some(true)).build();
        let bill = preview(context, order, query).await?;
        Ok(Quote { tax_note: bill::included_tax_note(&bill), shipping_note: None, bill })
    }

    /// Until a state on which the rates depend is chosen, the first possible postage stands in. `is_known_address`:
    /// whether the form has the order's address, or else the buyer's latest one.
    pub async fn to_address(
        context: &RequestContext,
        order: &Order,
        drop: &Drop,
        form: &AddressForm,
        is_known_address: bool,
    ) -> Result<Self, PageError> {
        let rates = drop.shipping_rates();
        let region = form.deciding_region();
        let possible = possible_rates(&rates, form.country(), region.as_deref());
        let Some(rate) = possible.first() else { return Self::without_parcel(context, order, false).await };

        let query = ReadBill::builder()
            .country(form.country())
            .maybe_region(region.or_else(|| rate.region.clone()))
            .known_address(is_known_address);
        let mut bill = preview(context, order, query.build()).await?;

        let tax_note = if possible.iter().all(|other| has_same_tax(rate, other)) {
            bill::included_tax_note(&bill)
        } else if drop.adds_tax() {
            // The tax of another state would mislead. The form is shown again with the right one before it is paid.
            bill.taxes.clear();
            bill.tax.amount = 0;
            bill.total = bill.net.clone();
            Some(t("terms-plus-tax").to_owned())
        } else {
            Some(t("terms-tax").to_owned())
        };
        Ok(Quote { tax_note, shipping_note: shipping_note(order, drop, rate, &bill), bill })
    }
}

/// If the seller has just removed the delivery, the order is shown as it is stored. Paying then says what is wrong.
async fn preview(context: &RequestContext, order: &Order, query: ReadBill) -> Result<Bill, PageError> {
    match context.api().get(op::ReadOrderBill::new(&order.id).with_query(bill::local(query))).await {
        Err(error) if error.code() == Some(code::INVALID_REQUEST) => bill::read(context, &order.id).await,
        result => result,
    }
}

fn has_same_tax(one: &ShippingRate, other: &ShippingRate) -> bool {
    one.tax_percent == other.tax_percent
        && one.reduced_tax_percent == other.reduced_tax_percent
        && one.shipping_untaxed == other.shipping_untaxed
}

fn shipping_note(order: &Order, drop: &Drop, rate: &ShippingRate, bill: &Bill) -> Option<String> {
    let is_free = bill.shipping.as_ref()?.amount == 0;
    let further = rate.additional_postage.as_ref().filter(|further| further.amount > 0).map(format::money);
    let mut with_own_postage = drop.item_details.iter().filter(|item| item.postage.is_some());

    if let Some(first) = &bill.ships_with {
        let note = match further {
            _ if is_free => text("checkout-joins-parcel-free"),
            Some(further) if with_own_postage.next().is_none() => {
                text("checkout-joins-parcel").with("further", further)
            }
            _ => text("checkout-joins-parcel-plain"),
        };
        let note = note.with("reference", order_reference(first)).to_string();
        let Some(refund) = &bill.free_shipping_refund else { return Some(note) };
        return Some(format!("{} {note}", text("checkout-shipping-back").with("amount", format::money(refund))));
    }

    if is_free {
        return None;
    }
    if with_own_postage.any(|item| order.lines.iter().any(|line| line.sku == item.sku)) {
        return Some(t("checkout-own-rates").to_owned());
    }
    Some(text("checkout-rates").with("first", format::money(&rate.postage)).with("further", further?).to_string())
}

/// Identifies the postage and the tax that a drop has for the lines of an order, so that a checkout can say why its total has changed.
pub fn rates_version(order: &Order, drop: &Drop) -> String {
    let items = drop.item_details.iter().filter(|item| order.lines.iter().any(|line| line.sku == item.sku));
    let items: Vec<_> = items.map(|item| (&item.postage, &item.tax_class)).collect();
    let rates = (drop.shipping_rates(), drop.adds_tax(), drop.general_tax_percent(), &drop.reduced_tax_percent, items);

    let mut hasher = DefaultHasher::new();
    serde_json::to_vec(&rates).expect("API types serialize to JSON").hash(&mut hasher);
    format!("{:x}", hasher.finish())
}
