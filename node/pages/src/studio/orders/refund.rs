//! Refunds an order in three steps: choosing what, seeing the sum, and confirming it.

use askama::Template;
use axum::extract::{Path, Query};
use http::StatusCode;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::refunds::{QuoteRefund, RefundQuote};

use super::order::SellerOrder;
use super::query::url;
use super::refund_form::{Choice, RefundForm, Refusal};
use super::row::{Item, items, items_left, product_with_variant};
use crate::forms::form::{UploadForm, field_error_text};
use crate::orders::lines::{Pictures, distinct_names};
use crate::render::format;
use crate::render::html::{self, HtmlText};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::bill::with_rate;
use crate::{t, text};

/// What the API's fields are called in its errors.
const LABELS: [(&str, &str); 8] = [
    ("line_units", "refund-the-units"),
    ("lines", "refund-the-units"),
    ("units", "refund-the-units"),
    ("shipping", "refund-the-shipping"),
    ("shipping_share", "refund-the-shipping"),
    ("shipping_amount", "refund-the-amount"),
    ("amount", "refund-the-amount"),
    ("restock", "refund-the-restock"),
];

#[derive(Template)]
#[template(path = "studio/orders/refund.html")]
struct RefundPage {
    frame: Frame,
    order: SellerOrder,
    typed: RefundForm,
    refusal: Refusal,
    pictures: Pictures,
    /// For each line.
    already_refunded: Vec<Option<Money>>,
}

/// The field for the units of a line.
struct LineField<'a> {
    id: String,
    name: String,
    picture: String,
    hint: String,
    typed: &'a str,
    error: Option<&'a str>,
    /// Whether it has units left.
    is_offered: bool,
}

impl RefundPage {
    fn has_money(&self) -> bool {
        self.order.sale.refundable.amount > 0
    }

    /// Shipping that another order in the parcel still needs is kept, as the review then says.
    fn all_label(&self) -> HtmlText {
        let may_keep_shipping = self.has_shipping() && !self.order.sale.same_parcel.is_empty();
        let label = if may_keep_shipping { html::t("refund-all-up-to") } else { html::t("refund-all") };
        label.with("amount", format::money(&self.order.sale.refundable))
    }

    fn line_fields(&self) -> Vec<LineField<'_>> {
        let lines = &self.order.sale.lines;
        let mut fields = Vec::new();
        for (position, (line, (product, variant))) in lines.iter().zip(distinct_names(lines)).enumerate() {
            let words = if line.discount.is_some() { "refund-units-hint-discounted" } else { "refund-units-hint" };
            let hint = text(words).with("amount", format::money(&line.discounted_unit_price()));
            let mut hint = hint.with("count", line.units_left()).to_string();
            if let Some(money) = &self.already_refunded[position] {
                hint = format!("{hint}. {}", text("refund-units-reduced").with("amount", format::money(money)));
            }
            if line.delivered_units.is_some() && line.owed_units.is_some() {
                hint = format!("{hint}. {}", t("refund-undelivered-first"));
            }
            fields.push(LineField {
                id: if position == 0 { "units".to_owned() } else { format!("units-{position}") },
                name: product_with_variant(&product, &variant),
                picture: self.pictures.thumbnail(&self.order.sale.drop_id, &line.sku),
                hint,
                typed: self.typed.units.get(position).map_or("", String::as_str),
                error: self.refusal.at_line(position),
                is_offered: line.units_left() > 0,
            });
        }
        fields
    }

    fn has_shipping(&self) -> bool {
        self.order.sale.refundable_shipping.amount > 0
    }

    /// Whether the parcel can get lighter, and still be sent.
    fn has_shipping_share(&self) -> bool {
        self.has_shipping() && self.order.units_to_deliver() > 0 && self.order.units_left() > 1
    }

    /// Whether anything but the whole order can be refunded.
    fn has_parts(&self) -> bool {
        self.has_money() || self.order.units_left() > 1
    }
}

#[derive(Template)]
#[template(path = "studio/orders/refund_review.html")]
struct ReviewPage {
    frame: Frame,
    order: SellerOrder,
    typed: RefundForm,
    quote: RefundQuote,
    amount: String,
    pictures: Pictures,
    /// The units that are refunded, and what remains of the order.
    items: Vec<Item>,
    remaining: String,
    /// The refunded units that were still owed, if others were delivered.
    undelivered: Vec<Item>,
    /// Whether units that have left the seller are refunded, and may be back with her.
    may_be_returned: bool,
    /// Whether the seller first has to say if the buyer gets or keeps the items.
    asks_about_delivery: bool,
    has_owed_units: bool,
}

impl ReviewPage {
    /// The label and the tax of each rate, if the order has several.
    fn taxes(&self) -> Vec<(String, String)> {
        let taxed = self.quote.taxes.iter().filter(|rate| rate.is_taxed());
        taxed.map(|rate| (with_rate("sales-sum-tax", &rate.percent), format::money(&rate.tax))).collect()
    }

    /// What the rest would have cost to ship, unless the seller has chosen the amount herself.
    fn uncharged_postage(&self) -> Option<&Money> {
        if self.typed.amount.is_empty() { self.quote.ended_free_shipping.as_ref() } else { None }
    }

    fn question(&self) -> String {
        if self.asks_about_delivery {
            let title = if self.has_owed_units { text("refund-deliver-title") } else { text("refund-keep-title") };
            return title.with("count", self.quote.units).to_string();
        }
        self.words("refund-confirm-title", "refund-remove-title")
    }

    fn restock_field(&self) -> &'static str {
        if self.quote.can_restock { "restock" } else { "returned" }
    }

    fn button_label(&self) -> String {
        self.words("refund-confirm", "refund-remove")
    }

    fn words(&self, with_money: &'static str, without_money: &'static str) -> String {
        if self.quote.amount.amount == 0 {
            text(without_money).with("count", self.quote.units).to_string()
        } else {
            text(with_money).with("amount", &self.amount).to_string()
        }
    }

    /// What the seller should know before confirming.
    fn notes(&self) -> String {
        let ReviewPage { quote, order, .. } = self;
        let has_no_share =
            !self.typed.shipping_share.is_empty() && self.typed.what == "part" && quote.shipping.amount == 0;
        let notes = [
            (self.typed.removes && self.has_owed_units, "refund-not-delivered"),
            (quote.amount.amount == 0, "refund-no-money"),
            (has_no_share && quote.kept_shipping.is_none(), "refund-no-share"),
            (quote.kept_shipping.is_some(), "refund-kept-shipping-note"),
            (quote.units < order.units_left() && order.units_to_deliver() > quote.units, "refund-rest-owed"),
            (quote.is_full && order.sale.buyer_email.is_some(), "sales-email-after-refund"),
            (quote.amount.amount > 0 && order.sale.payment_reference.is_some(), "refund-only-recorded"),
            (true, "refund-final"),
        ];
        notes.into_iter().filter(|(applies, _)| *applies).map(|(_, id)| t(id)).collect::<Vec<_>>().join(" ")
    }
}

pub async fn show(
    context: RequestContext,
    Path(id): Path<String>,
    Query(fields): Query<Vec<(String, String)>>,
) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    let mut typed = RefundForm::new(&fields)?;
    typed.suggest(&order);
    render_form(&context, StatusCode::OK, order, typed, Refusal::default()).await
}

async fn render_form(
    context: &RequestContext,
    status: StatusCode,
    order: SellerOrder,
    typed: RefundForm,
    refusal: Refusal,
) -> Result<Page, PageError> {
    let pictures = Pictures::load(context, [order.sale.drop_id.as_str()].into()).await;
    let mut already_refunded = Vec::new();
    for position in 0..order.sale.lines.len() {
        already_refunded.push(read_already_refunded(context, &order, position).await);
    }

    let page = RefundPage { frame: context.frame(), order, typed, refusal, pictures, already_refunded };
    Page::render_with_status(status, &page)
}

/// What a refund of the rest of a line would leave out of its price. Errors are left to the review.
async fn read_already_refunded(context: &RequestContext, order: &SellerOrder, position: usize) -> Option<Money> {
    let line = &order.sale.lines[position];
    if line.refunded_amount.is_none() || line.units_left() == 0 {
        return None;
    }

    let mut units = vec!["0".to_owned(); order.sale.lines.len()];
    units[position] = line.units_left().to_string();
    let query = QuoteRefund::builder().line_units(units.join(",")).build();
    context.api().get(op::QuoteRefund::new(&order.sale.id).with_query(query)).await.ok()?.already_refunded
}

/// Shows the sum, and changes nothing.
pub async fn review(
    context: RequestContext,
    Path(id): Path<String>,
    Query(fields): Query<Vec<(String, String)>>,
) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    let typed = RefundForm::new(&fields)?;
    // The back button leads here after a refund, and must not offer the same one again.
    if !order.can_refund() || typed.is_outdated(&order) {
        return render_form(&context, StatusCode::CONFLICT, order, typed, Refusal::new("", t("refund-changed"))).await;
    }
    let choice = match typed.choice(&order.sale.amount.currency).and_then(|choice| choice.check(&order)) {
        Ok(choice) => choice,
        Err(refusal) => return render_form(&context, StatusCode::UNPROCESSABLE_ENTITY, order, typed, refusal).await,
    };
    let quote = match context.api().get(op::QuoteRefund::new(&id).with_query(choice.to_query(&order))).await {
        Ok(quote) => quote,
        // Until all nodes are upgraded, a reduction cannot name its units.
        Err(error) if typed.keeps_units && error.code() == Some(code::WRONG_STATUS) => {
            let path = format!("{}/refund/review", order.url());
            return Ok(Page::redirect(&url(&path, &[("what", "part"), ("amount", typed.amount.as_str())])));
        }
        Err(error) => return render_refusal(&context, &id, typed, error).await,
    };

    let items = match choice.units(&order) {
        Some(units) => items(&order.sale.lines, units.into_iter()),
        None if quote.units > 0 => items_left(&order.sale.lines),
        None => Vec::new(),
    };
    let may_be_returned = !quote.can_restock && quote.units > 0;
    let pictures = Pictures::load(&context, [order.sale.drop_id.as_str()].into()).await;
    Page::render(&ReviewPage {
        pictures,
        frame: context.frame(),
        amount: format::money(&quote.amount),
        items,
        may_be_returned,
        asks_about_delivery: !typed.removes && choice.may_mean_reduction(&order),
        has_owed_units: choice.has_owed_units(&order),
        undelivered: undelivered(&order, &choice, &quote),
        remaining: format::money(&order.money(quote.refundable.amount.saturating_sub(quote.amount.amount))),
        order,
        typed,
        quote,
    })
}

/// Units that are still owed are refunded first, which a seller who takes back a delivered one does not expect.
fn undelivered(order: &SellerOrder, choice: &Choice, quote: &RefundQuote) -> Vec<Item> {
    let lines = &order.sale.lines;
    if quote.units == 0 || lines.iter().all(|line| line.delivered_units.is_none()) {
        return Vec::new();
    }
    let chosen = choice.units(order).unwrap_or_else(|| lines.iter().map(|line| line.units_left()).collect());
    items(lines, lines.iter().zip(chosen).map(|(line, units)| units.min(line.owed_units.unwrap_or_default())))
}

/// Refunds what was confirmed. Submitted twice, it is refunded once.
pub async fn submit(context: RequestContext, Path(id): Path<String>, form: UploadForm) -> Result<Page, PageError> {
    let order = SellerOrder::load(&context, &id).await?;
    let typed = RefundForm::new(&form.fields)?;
    // Without money, the API cannot tell that another window has removed the same units already.
    let is_outdated = typed.total == Some(0) && order.can_refund() && typed.is_outdated(&order);
    if is_outdated || typed.seen.is_none() {
        return render_form(&context, StatusCode::CONFLICT, order, typed, Refusal::new("", t("refund-changed"))).await;
    }

    let choice = match typed.choice(&order.sale.amount.currency) {
        Ok(choice) => choice,
        Err(refusal) => return render_form(&context, StatusCode::UNPROCESSABLE_ENTITY, order, typed, refusal).await,
    };
    let refund = op::CreateRefund::new(&id, choice.to_request(&order, &typed));
    if let Err(error) = context.api().request(refund).idempotent().execute().await {
        return render_refusal(&context, &id, typed, error).await;
    }
    Ok(Page::redirect(&format!("{}?done=refund", order.url())))
}

/// Shows the form again if the API has refused for certain. After other errors the refund may have been made, so their
/// page offers to send the same confirmation again.
async fn render_refusal(
    context: &RequestContext,
    id: &str,
    typed: RefundForm,
    error: PageError,
) -> Result<Page, PageError> {
    let (status, problem) = match error {
        PageError::Refused(problem) if problem.status == 409 => (StatusCode::CONFLICT, problem),
        PageError::Refused(problem) if problem.status == 422 => (StatusCode::UNPROCESSABLE_ENTITY, problem),
        error => return Err(error),
    };
    let refusal = match problem.errors.first().map(|error| error.pointer.trim_start_matches('/')) {
        None => Refusal::new("", &problem.detail),
        Some("amount" | "shipping_amount") if !typed.amount.is_empty() => {
            Refusal::new("amount", field_error_text(&problem, &LABELS))
        }
        Some(_) => Refusal::new("", field_error_text(&problem, &LABELS)),
    };
    render_form(context, status, SellerOrder::load(context, id).await?, typed, refusal).await
}
