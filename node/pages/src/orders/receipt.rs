//! The receipt of an order and its credit notes, for printing.

use askama::Template;
use axum::extract::Path;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::bills::{Bill, CreditNote, FormerPlace};
use livedrop_proto::rest::lines::LineUnits;
use livedrop_proto::rest::models::{Order, Receipt};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::orders::OrderStatus;

use super::lines::{LineView, Pictures, photo_shape};
use super::tax_table::TaxTable;
use crate::drop_page::TileShape;
use crate::forms::address;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::t;
use crate::views::bill::{adjustments, discount, place_name, with_rate};
use crate::views::earnings::exact;

/// Where a document is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Medium {
    Page,
    /// A file with many documents, which has neither photos nor the creator's look.
    File,
}

/// What a receipt and its credit notes have in common.
struct Purchase {
    receipt: Receipt,
    reference: String,
    /// As they were paid.
    lines: Vec<LineView>,
    /// The lines of the shipping address, as long as it is kept.
    address: Vec<String>,
    /// When, where and by whom it is picked up; empty if it is not.
    pickup: Vec<String>,
    /// Absent if its drop was not read.
    creator_id: Option<String>,
}

impl Purchase {
    async fn load(context: &RequestContext, id: &str, medium: Medium) -> Result<Self, PageError> {
        context.require_account()?;
        let api = context.api();
        let (receipt, address) =
            tokio::join!(api.get(op::ReadOrderReceipt::new(id)), api.get_optional(op::ReadOrderAddress::new(id)));
        let receipt = receipt?;
        let address = address?;

        // A file needs the order and its drop, which can have hundreds of items, only for a pickup.
        let mut drop = None;
        let mut pickup = Vec::new();
        if medium == Medium::Page || address.is_none() {
            let order = api.get(op::ReadOrder::new(id)).await?;
            if medium == Medium::Page || order.pickup.is_some() {
                drop = api.get_optional(op::ReadDrop::new(&order.drop_id)).await?;
            }
            pickup = super::pickup::lines(context, &order, drop.as_ref()).await?;
        }

        let drop_id = drop.as_ref().map(|drop| drop.id.as_str()).unwrap_or_default();
        Ok(Purchase {
            creator_id: drop.as_ref().map(|drop| drop.creator_id.clone()),
            reference: order_reference(&receipt.order_id),
            lines: Pictures::of(&drop).views(drop_id, receipt.lines_as_paid()),
            address: address.as_ref().map(|it| address::lines(&it.postal())).unwrap_or_default(),
            pickup,
            receipt,
        })
    }

    async fn frame(&self, context: &RequestContext) -> Frame {
        super::frame::of_creator(context, self.creator_id.as_deref()).await
    }

    /// The day on which the address that its documents show was changed. One in another place is listed apart.
    fn changed_on(&self) -> Option<String> {
        let changed_at = self.receipt.delivery_changed_at.as_ref().filter(|_| self.receipt.former_place.is_none())?;
        Some(format::date_in(&self.receipt.time_zone, changed_at))
    }

    /// A receipt needs a unique number, and two orders can have the same reference.
    fn number(&self) -> &str {
        self.receipt.number.as_deref().unwrap_or(&self.receipt.order_id)
    }

    /// The address on a document. If the order has moved since that was issued, only its country and state are known.
    fn address_at(&self, former: Option<&FormerPlace>) -> Vec<String> {
        let Some(FormerPlace { country, region, .. }) = former else { return self.address.clone() };
        let mut lines = vec![place_name(country, region.as_deref()).to_owned(), place_name(country, None).to_owned()];
        lines.dedup();
        lines
    }

    /// The day on which the books count it. The payment may have begun on the day before.
    fn paid_on(&self) -> String {
        let begun = format::date_in(&self.receipt.time_zone, &self.receipt.paid_at);
        match self.receipt.date.as_deref().map(written_day) {
            Some(entered) if !begun.starts_with(&entered) => entered,
            _ => begun,
        }
    }

    fn url(&self, rest: &str) -> String {
        format!("/orders/{}{rest}", self.receipt.order_id)
    }
}

/// `14 March 2027`, of `2027-03-14`.
fn written_day(day: &str) -> String {
    let midnight = format!("{day}T00:00:00Z").parse();
    midnight.map(|at| format::date(&at)).unwrap_or_default()
}

#[derive(Template)]
#[template(path = "orders/receipt.html")]
struct ReceiptPage {
    frame: Frame,
    sheet: ReceiptSheet,
}

#[derive(Template)]
#[template(path = "orders/receipt_sheet.html")]
pub struct ReceiptSheet {
    purchase: Purchase,
    issued_to: Vec<String>,
    bill: Bill,
    /// Absent in a file, which must not depend on the shop.
    photo_shape: Option<TileShape>,
}

impl askama::filters::HtmlSafe for ReceiptSheet {}

impl ReceiptSheet {
    pub async fn load(context: &RequestContext, order_id: &str, medium: Medium) -> Result<Self, PageError> {
        let mut purchase = Purchase::load(context, order_id, medium).await?;
        let bill = purchase.receipt.bill.take().ok_or_else(PageError::not_found)?;
        let issued_to = purchase.address_at(purchase.receipt.former_place.as_ref());
        Ok(ReceiptSheet { purchase, issued_to, bill, photo_shape: None })
    }

    /// An order that was paid before receipts were numbered keeps the receipt that its buyer has. It names one rate, and
    /// lists refunds directly below the total, so it has no room for a correction.
    fn has_former_layout(&self) -> bool {
        let Receipt { number, corrections, .. } = &self.purchase.receipt;
        number.is_none() && corrections.is_empty() && self.bill.taxes.len() <= 1
    }

    /// The labels and values below the title.
    fn facts(&self) -> Vec<(&'static str, String)> {
        let receipt = &self.purchase.receipt;
        let mut facts = vec![(t("document-number"), self.purchase.number().to_owned())];
        facts.extend(receipt.date.as_ref().map(|day| (t("document-date"), written_day(day))));
        if let Some(method) = &receipt.payment_method {
            facts.push((t("method-paid-with"), method.brand().unwrap_or(t("method-card")).to_owned()));
        }
        facts
    }

    /// Each line with its rate, if the bill has several.
    fn rated_lines(&self) -> Vec<(&LineView, Option<String>)> {
        let rates = self.bill.lines.iter().map(|charge| match &charge.tax_percent {
            Some(percent) if self.bill.taxes.len() > 1 => Some(with_rate("receipt-line-rate", percent)),
            _ => None,
        });
        self.purchase.lines.iter().zip(rates).collect()
    }

    /// The rows between the lines and the total.
    fn charges(&self) -> Vec<(String, String)> {
        let mut rows = Vec::from_iter(discount(&self.bill, exact));
        rows.extend(self.bill.shipping.as_ref().map(|shipping| (t("order-shipping").to_owned(), exact(shipping))));

        match &self.purchase.receipt.added_tax {
            Some(added) if self.has_former_layout() && self.bill.discount.is_none() => {
                rows.push((with_rate("order-added-tax", &added.percent), exact(&added.amount)));
            }
            _ => rows.extend(adjustments(&self.bill, exact)),
        }
        rows
    }

    fn taxes(&self) -> TaxTable {
        TaxTable::of_rates(&self.bill.taxes)
    }

    /// What was refunded, what is left, and the tax in that.
    fn balance(&self) -> Vec<(String, String)> {
        let Receipt { amount, refunded, tax, tax_percent, added_tax, corrections, .. } = &self.purchase.receipt;
        let mut rows = Vec::new();
        if refunded.amount > 0 {
            let kept = Money { amount: amount.amount.saturating_sub(refunded.amount), ..amount.clone() };
            let label = if self.has_former_layout() { t("receipt-refunded") } else { t("mail-refund-total") };
            rows.push((label.to_owned(), format!("−{}", exact(refunded))));
            rows.push((t("receipt-after-refunds").to_owned(), exact(&kept)));
        }

        let Some(tax) = tax else { return rows };
        match (added_tax, tax_percent) {
            (None, Some(percent)) if self.bill.taxes.len() <= 1 && corrections.is_empty() => {
                rows.push((with_rate("receipt-tax-rate", percent), exact(tax)));
            }
            (None, _) => rows.push((t("receipt-tax").to_owned(), exact(tax))),
            (Some(added), _) if refunded.amount > 0 && added.amount != *tax => {
                rows.push((t("receipt-tax-after-refunds").to_owned(), exact(tax)));
            }
            (Some(_), _) => {}
        }
        rows
    }

    fn has_later_balance(&self) -> bool {
        !self.has_former_layout() && self.purchase.receipt.refunded.amount > 0
    }

    fn has_later_changes(&self) -> bool {
        let Receipt { credit_notes, corrections, paid_lines, swaps, .. } = &self.purchase.receipt;
        let is_swapped = paid_lines.is_some() && !swaps.is_empty();
        self.has_later_balance() || is_swapped || !credit_notes.is_empty() || !corrections.is_empty()
    }

    /// The day of each correction, and what it has changed.
    fn corrections(&self) -> Vec<(String, TaxTable)> {
        let currency = &self.bill.total.currency;
        let corrections = self.purchase.receipt.corrections.iter();
        corrections.map(|one| (written_day(&one.date), TaxTable::of_changes(&one.changes, currency))).collect()
    }
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let mut sheet = ReceiptSheet::load(&context, &id, Medium::Page).await?;
    sheet.photo_shape = Some(photo_shape(&context, &sheet.purchase.lines));
    Page::render(&ReceiptPage { frame: sheet.purchase.frame(&context).await, sheet })
}

#[derive(Template)]
#[template(path = "orders/credit_note.html")]
struct CreditNotePage {
    frame: Frame,
    sheet: CreditNoteSheet,
}

#[derive(Template)]
#[template(path = "orders/credit_note_sheet.html")]
pub struct CreditNoteSheet {
    purchase: Purchase,
    issued_to: Vec<String>,
    note: CreditNote,
    /// As in `2 × Hoodie (M)`.
    items: Vec<String>,
    taxes: TaxTable,
}

impl askama::filters::HtmlSafe for CreditNoteSheet {}

impl CreditNoteSheet {
    pub async fn load(
        context: &RequestContext,
        order_id: &str,
        number: &str,
        medium: Medium,
    ) -> Result<Self, PageError> {
        let purchase = Purchase::load(context, order_id, medium).await?;
        let receipt = &purchase.receipt;
        let note = receipt.credit_notes.iter().find(|note| note.number == number);
        let note = note.ok_or_else(PageError::not_found)?.clone();

        let item = |named: &LineUnits| {
            let line = receipt.lines.iter().chain(receipt.lines_as_paid()).find(|line| line.sku == named.sku);
            format!("{} × {}", named.units, line.map_or_else(|| named.sku.clone(), |line| line.name()))
        };
        let items = note.lines.iter().map(item).collect();
        let issued_to = purchase.address_at(note.former_place.as_ref());
        Ok(CreditNoteSheet { issued_to, items, taxes: TaxTable::of_rates(&note.taxes), note, purchase })
    }
}

pub async fn credit_note(
    context: RequestContext,
    Path((id, number)): Path<(String, String)>,
) -> Result<Page, PageError> {
    let sheet = CreditNoteSheet::load(&context, &id, &number, Medium::Page).await?;
    Page::render(&CreditNotePage { frame: sheet.purchase.frame(&context).await, sheet })
}

/// Whether an order was paid, and so has a receipt.
pub fn has_receipt(order: &Order) -> bool {
    let paid = [OrderStatus::Confirmed, OrderStatus::Refunding, OrderStatus::Refunded];
    order.amount.amount > 0 && paid.contains(&order.status)
}
