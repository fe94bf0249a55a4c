//! A creator's discount codes: their uses, a form for a new one, and buttons that end or resume one.

use askama::Template;
use axum::extract::{Path, Query};
use jiff::ToSpan;
use jiff::civil::Date;
use livedrop_proto::input::{parse_amount, parse_count, parse_day};
use livedrop_proto::rest::discounts::{DiscountCode, Giveaway, NewDiscountCode};
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::operations as op;
use livedrop_translations::{t, text};
use serde::Deserialize;

use super::field_errors::FieldErrors;
use super::orders::drop_picker::{DropOption, DropPicker};
use super::product::usual_currency;
use super::wording::drop_name;
use crate::forms::form::{EmptyForm, Form};
use crate::render::format;
use crate::render::html::{self, HtmlText};
use crate::render::layout::{Frame, Page};
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::linked_code;

const PATH: &str = "/studio/discounts";
const CODES_PER_PAGE: usize = 25;
/// The fields that are folded away.
const CONDITIONS: [&str; 4] = ["drop_id", "minimum", "ends_at", "max_uses"];

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct CodeForm {
    code: String,
    /// `percent`, `amount` or `shipping`.
    kind: String,
    value: String,
    drop_id: String,
    minimum: String,
    /// The last day.
    ends_at: String,
    max_uses: String,
    once_per_customer: Option<String>,
    /// What the form has said that the code can give away.
    giveaway: String,
}

#[derive(Template)]
#[template(path = "studio/discounts.html")]
struct DiscountsPage {
    frame: Frame,
    rows: Vec<Row>,
    more: Option<String>,
    typed: CodeForm,
    drops: Vec<DropOption>,
    errors: FieldErrors,
}

struct Row {
    code: DiscountCode,
    /// What it gives, and its conditions.
    terms: Vec<HtmlText>,
    uses: String,
    /// Why no further buyer can get it.
    badge: Option<&'static str>,
    link: String,
}

impl Row {
    fn can_be_shared(&self) -> bool {
        matches!(self.code.status.as_str(), "active" | "in_carts")
    }
}

impl DiscountsPage {
    fn has_paused_code(&self) -> bool {
        self.rows.iter().any(|row| row.code.is_paused())
    }

    fn has_conditions(&self) -> bool {
        let typed = &self.typed;
        let is_typed =
            [&typed.drop_id, &typed.minimum, &typed.ends_at, &typed.max_uses].iter().any(|it| !it.is_empty());
        is_typed || typed.once_per_customer.is_some()
    }
}

pub async fn show(context: RequestContext, Query(from): Query<PageParams>) -> Result<Page, PageError> {
    render(&context, &from, CodeForm::default(), FieldErrors::default()).await
}

pub async fn back() -> Page {
    Page::redirect(PATH)
}

async fn render(
    context: &RequestContext,
    from: &PageParams,
    typed: CodeForm,
    errors: FieldErrors,
) -> Result<Page, PageError> {
    let account = context.require_creator()?;
    let list = |page| op::ListDiscountCodes::new().with_query(page);
    let ListPage { items, more } = from.fetch(context, list, CODES_PER_PAGE, PATH).await?;
    let mut picker = DropPicker::load(context, &typed.drop_id).await?;

    let mut rows = Vec::new();
    for code in items {
        let path = linked_code::link(&account.id, &code.code, code.drop_id.as_deref());
        let link = format!("{}{path}", context.branding().public_url());
        let terms = terms(context, &code, &picker).await?;
        rows.push(Row { terms, uses: uses(&code), badge: badge(&code), link, code });
    }

    picker.drops.retain(|drop| !matches!(drop.status, DropStatus::Ended | DropStatus::Cancelled));
    let page = DiscountsPage { frame: context.frame(), rows, more, typed, drops: picker.options(), errors };
    Page::render_with_status(page.errors.status(), &page)
}

async fn terms(context: &RequestContext, code: &DiscountCode, picker: &DropPicker) -> Result<Vec<HtmlText>, PageError> {
    let benefit = match (&code.percent_off, &code.amount_off) {
        (Some(percent), _) => html::t("discounts-percent-off").with("percent", format::decimal(percent)),
        (None, Some(amount)) => html::t("discounts-amount-off").with("amount", format::money(amount)),
        (None, None) => html::t("discount-free-shipping"),
    };
    let mut terms = vec![benefit];

    if let Some(id) = &code.drop_id {
        let name = match picker.drops.iter().find(|drop| drop.id == *id) {
            Some(drop) => Some(drop_name(drop)),
            None => context.api().get_optional(op::ReadDrop::new(id)).await?.as_ref().map(drop_name),
        };
        terms.extend(name.map(|name| html::t("discounts-only-in").with("drop", name)));
    } else {
        terms.push(html::t("discounts-in-all"));
    }
    if let Some(minimum) = &code.minimum {
        terms.push(html::t("discounts-from").with("amount", format::money(minimum)));
    }
    if !code.has_ended()
        && let Some(end) = &code.ends_at
    {
        terms.push(html::t("discounts-until").with("time", format::near(end)));
    }
    if code.once_per_customer {
        terms.push(html::t("discounts-once-each"));
    }
    Ok(terms)
}

fn badge(code: &DiscountCode) -> Option<&'static str> {
    match code.status.as_str() {
        "in_carts" => Some(t("discounts-all-in-carts")),
        "used_up" => Some(t("discounts-used-up")),
        "paused" => Some(t("discounts-paused")),
        "ended" => Some(t("discounts-ended")),
        _ => None,
    }
}

fn uses(code: &DiscountCode) -> String {
    let paid = match code.max_uses {
        Some(most) => text("discounts-uses-of").with("count", code.uses).with("most", most),
        None => text("discounts-uses").with("count", code.uses),
    };
    if code.held_uses == 0 {
        return paid.to_string();
    }
    format!("{paid} · {}", text("discounts-in-carts").with("count", code.held_uses))
}

/// Creates the code once the seller has seen the most that it can give away, and otherwise shows her that.
pub async fn create(context: RequestContext, Form(mut form): Form<CodeForm>) -> Result<Page, PageError> {
    context.require_creator()?;
    let currency = if form.drop_id.is_empty() {
        usual_currency(&context).await?
    } else {
        context.api().get(op::ReadDrop::new(&form.drop_id)).await?.product.price.currency
    };

    let mut errors = FieldErrors::default();
    let new = parse(&context, &form, &currency, &mut errors);
    let seen = std::mem::take(&mut form.giveaway);
    if errors.is_empty() {
        match create_if_seen(&context, new, &seen).await {
            Ok(None) => return Ok(Page::redirect(PATH)),
            Ok(Some(giveaway)) => form.giveaway = giveaway,
            Err(error) => errors.add_refusal(error, field_of)?,
        }
    }
    render(&context, &PageParams::default(), form, errors).await
}

/// Returns what the code can give away instead, if that is not what the seller has `seen`.
async fn create_if_seen(
    context: &RequestContext,
    new: NewDiscountCode,
    seen: &str,
) -> Result<Option<String>, PageError> {
    let quote = context.api().request(op::QuoteDiscountCode::new(new.clone())).send().await?;
    let giveaway = giveaway_in_words(&quote.giveaways, new.drop_id.is_none());
    if giveaway != seen {
        return Ok(Some(giveaway));
    }

    context.api().request(op::CreateDiscountCode::new(new)).idempotent().execute().await?;
    Ok(None)
}

fn giveaway_in_words(giveaways: &[Giveaway], is_for_all_drops: bool) -> String {
    let mut sentences = Vec::new();
    for giveaway in giveaways {
        let per_order = text("discounts-most-per-order").with("amount", format::money(&giveaway.per_order));
        sentences.push(per_order.with("count", giveaway.units).to_string());
        sentences.push(match &giveaway.total {
            Some(total) => text("discounts-most-in-all").with("amount", format::money(total)).to_string(),
            None => t("discounts-most-unlimited").to_owned(),
        });
    }

    if giveaways.is_empty() {
        sentences.push(t("discounts-most-nothing").to_owned());
    }
    if is_for_all_drops {
        sentences.push(t("discounts-most-later").to_owned());
    }
    sentences.join(" ")
}

fn parse(context: &RequestContext, form: &CodeForm, currency: &str, errors: &mut FieldErrors) -> NewDiscountCode {
    let mut new = NewDiscountCode::builder().code(form.code.as_str()).build();
    match form.kind.as_str() {
        "shipping" => new.free_shipping = Some(true),
        "amount" => new.amount_off = errors.parsed("value", parse_amount(&form.value, currency)),
        _ => new.percent_off = Some(form.value.clone()),
    }

    if !form.drop_id.is_empty() {
        new.drop_id = Some(form.drop_id.clone());
    }
    if !form.minimum.trim().is_empty() {
        new.minimum =
            errors.parsed("minimum", parse_amount(&form.minimum, currency)).filter(|minimum| minimum.amount > 0);
    }
    if !form.ends_at.trim().is_empty()
        && let Some(day) = errors.parsed("ends_at", parse_day(&form.ends_at))
    {
        new.ends_at = end_of_day(context, day);
        if new.ends_at.is_none() {
            errors.add("ends_at", t("field-discount-end"));
        }
    }
    if !form.max_uses.trim().is_empty() {
        let uses = errors.parsed("max_uses", parse_count(&form.max_uses));
        new.max_uses = uses.map(|uses| u32::try_from(uses).unwrap_or(u32::MAX));
    }
    new.once_per_customer = Some(form.once_per_customer.is_some());
    new
}

/// The last second of a day where the creator is. Days are counted from 1970-01-01.
fn end_of_day(context: &RequestContext, day: u32) -> Option<String> {
    let date = Date::constant(1970, 1, 1).checked_add(i64::from(day).days()).ok()?;
    Some(date.at(23, 59, 59, 0).to_zoned_datetime(context.reader_zone()).ok()?.timestamp().to_string())
}

fn field_of(pointer: &[&str]) -> Option<String> {
    match *pointer.first()? {
        "percent_off" | "amount_off" => Some("value".to_owned()),
        name if name == "code" || CONDITIONS.contains(&name) => Some(name.to_owned()),
        _ => None,
    }
}

pub async fn end(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    context.api().request(op::EndDiscountCode::new(&id)).execute().await?;
    Ok(Page::redirect(PATH))
}

pub async fn resume(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    context.api().request(op::ResumeDiscountCode::new(&id)).execute().await?;
    Ok(Page::redirect(PATH))
}
