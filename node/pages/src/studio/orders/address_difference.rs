//! Shows a seller what another address or corrected rates do to shipping and tax, before that is saved.

use askama::Template;
use http::StatusCode;
use livedrop_proto::rest::address_changes::{AcceptDifference, AddressQuote};
use livedrop_proto::rest::models::ShippingAddress;

use super::order::SellerOrder;
use crate::forms::address::{self, TypedAddress};
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::{t, text};

/// The fields of the address form, which this page sends again.
const KEPT_FIELDS: [&str; 10] =
    ["country", "name", "line1", "line2", "postal_code", "city", "region", "phone", "note", "asked_street"];

#[derive(Template)]
#[template(path = "studio/orders/address_difference.html")]
struct DifferencePage {
    frame: Frame,
    order: SellerOrder,
    /// Empty if only the rates change.
    address_lines: Vec<String>,
    kept_fields: Vec<(&'static str, String)>,
    quote: AddressQuote,
    refusal: Option<String>,
}

impl DifferencePage {
    fn is_move(&self) -> bool {
        !self.address_lines.is_empty()
    }

    fn title(&self) -> &'static str {
        t(if self.is_move() { "address-change-title" } else { "order-rates-title" })
    }

    fn action(&self) -> String {
        let form = if self.is_move() { "address" } else { "rates" };
        format!("{}/{form}", self.order.url())
    }

    fn outcomes(&self) -> Vec<String> {
        let quote = &self.quote;
        let mut outcomes = Vec::new();
        if quote.refundable.amount > 0 {
            let words = if self.is_move() { "address-change-less" } else { "order-rates-less" };
            outcomes.push(text(words).with("amount", format::money(&quote.refundable)));
        }
        if quote.borne.amount > 0 {
            let words = if self.is_move() { "address-change-more" } else { "order-rates-more" };
            outcomes.push(text(words).with("amount", format::money(&quote.borne)));
        }
        if outcomes.is_empty() {
            outcomes.push(text("address-change-same"));
        }

        if quote.tax_difference != quote.tax_difference_without_refund {
            let either = text("address-change-either-tax").with("refunded", self.signed(quote.tax_difference));
            outcomes.push(either.with("kept", self.signed(quote.tax_difference_without_refund)));
        } else if quote.tax_difference != 0 {
            let words = if quote.tax_difference < 0 { "address-change-less-tax" } else { "address-change-more-tax" };
            let tax = format::money(&self.order.money(quote.tax_difference.unsigned_abs()));
            outcomes.push(text(words).with("amount", tax));
        }
        if !quote.is_served {
            outcomes.push(text("address-change-not-served"));
        }
        outcomes.iter().map(ToString::to_string).collect()
    }

    fn signed(&self, amount: i64) -> String {
        let sign = if amount < 0 { '−' } else { '+' };
        format!("{sign}{}", format::money(&self.order.money(amount.unsigned_abs())))
    }

    fn refund_label(&self) -> String {
        text("address-change-refund").with("amount", format::money(&self.quote.refundable)).to_string()
    }
}

/// What the seller has accepted, if the form is that of this page.
pub(super) fn accepted(typed: &TypedAddress) -> AcceptDifference {
    match typed.get("difference").and_then(|difference| difference.parse().ok()) {
        Some(difference) => AcceptDifference::new(difference, typed.contains_key("refund")),
        None => AcceptDifference::default(),
    }
}

pub(super) fn render(
    context: &RequestContext,
    order: SellerOrder,
    typed: &TypedAddress,
    corrected: Option<&ShippingAddress>,
    quote: AddressQuote,
    refusal: Option<String>,
) -> Result<Page, PageError> {
    let status = if refusal.is_some() { StatusCode::CONFLICT } else { StatusCode::OK };
    let kept_fields = KEPT_FIELDS.into_iter().filter_map(|name| Some((name, typed.get(name)?.clone()))).collect();
    let address_lines = corrected.map(|corrected| address::lines(&corrected.postal())).unwrap_or_default();
    let page = DifferencePage { frame: context.frame(), order, address_lines, kept_fields, quote, refusal };
    Page::render_with_status(status, &page)
}
