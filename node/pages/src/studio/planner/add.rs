//! Adding items to a drop until it ends.

use std::collections::BTreeSet;

use askama::Template;
use axum::extract::Path;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::items::{ITEMS_MAX, NewDropItem, NewDropItems};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_texts::{t, text};

use super::check::{Checker, field_of};
use super::field::Field;
use super::finder::Finder;
use super::form::PlanForm;
use super::items::{Cell, ItemsView, Origin, TABLE};
use super::rates::Rates;
use super::{drafts, sources};
use crate::forms::form::UploadForm;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::drop::load_own;
use crate::studio::field_errors::FieldErrors;
use crate::studio::wording::{drop_name, item_details};

#[derive(Template)]
#[template(path = "studio/planner/add.html")]
struct AddPage<'a> {
    frame: Frame,
    action: String,
    back_url: String,
    name: String,
    form: &'a PlanForm,
    errors: &'a FieldErrors,
    items: ItemsView,
    finder: Option<Finder>,
    has_cart: bool,
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let drop = load_own(&context, &id).await?;
    if matches!(drop.status, DropStatus::Ended | DropStatus::Cancelled) {
        return Ok(Page::redirect(&format!("/studio/drops/{id}")));
    }
    render(&context, &drop, &PlanForm::empty(), &FieldErrors::default()).await
}

pub async fn save(
    context: RequestContext,
    Path(id): Path<String>,
    UploadForm { fields, files, .. }: UploadForm,
) -> Result<Page, PageError> {
    let drop = load_own(&context, &id).await?;
    let (mut form, mut errors, currency) = (PlanForm::empty(), FieldErrors::default(), &drop.product.price.currency);
    form.receive(&fields, currency, &[]);
    form.set(Field::Edition, if drop.is_timed_edition() { "on" } else { "" });
    let has_new_rows = sources::update(&context, &mut form, (&fields, files), currency, &mut errors).await?;
    if form.press(&fields) || has_new_rows {
        return render(&context, &drop, &form, &errors).await;
    }
    let mut checker = Checker::new(&form, currency, context.now());
    if add(&context, &mut checker, &drop).await? {
        return Ok(Page::redirect(&format!("/studio/drops/{id}?saved=1")));
    }
    render(&context, &drop, &form, &checker.errors).await
}

/// Returns whether the drop has the items now, or records errors.
async fn add(context: &RequestContext, checker: &mut Checker<'_>, drop: &Drop) -> Result<bool, PageError> {
    let form = checker.form;
    let stock = checker.listing(&drop.items.iter().map(|item| item.sku.as_str()).collect::<Vec<_>>());
    let details = item_details(drop);
    let present: BTreeSet<_> = details.iter().map(|item| (item.product_id.as_str(), item.variant.as_deref())).collect();
    let is_present = |item: &&NewDropItem| {
        present.contains(&(item.product_id.as_deref().unwrap_or_default(), item.variant.as_deref()))
    };
    let repeated: Vec<usize> = stock.main.iter().filter(is_present).map(|item| stock.rows[&item.sku]).collect();
    // Only this form knows the products of its photos, so it was submitted before.
    if repeated.len() == stock.main.len() && repeated.iter().any(|row| form.items[*row].origin == Origin::Photo) {
        return Ok(true);
    }
    for row in repeated {
        checker.errors.add(&Cell::Units.field(row), t("items-error-in-drop"));
    }
    if drop.items.len() + stock.main.len() > ITEMS_MAX {
        checker.errors.add(TABLE, text("items-error-many").with("count", ITEMS_MAX));
    }
    if checker.errors.is_empty() {
        drafts::complete(context, checker, &stock).await?;
    }
    if !checker.errors.is_empty() {
        return Ok(false);
    }
    let items = NewDropItems::new(stock.main.clone());
    if let Err(error) = context.api().request(op::AddDropItems::new(&drop.id, items)).idempotent().execute().await {
        checker.errors.add_refusal(error, |pointer| field_of(form, &stock, &Rates::default(), pointer))?;
    }
    Ok(checker.errors.is_empty())
}

async fn render(
    context: &RequestContext,
    drop: &Drop,
    form: &PlanForm,
    errors: &FieldErrors,
) -> Result<Page, PageError> {
    let mut form = form.clone();
    form.set(Field::Edition, if drop.is_timed_edition() { "on" } else { "" });
    let finder = Finder::load(context, &form).await?;
    let page = AddPage {
        frame: context.frame().with_linked_styles().without_live_updates(),
        action: format!("/studio/drops/{}/add", drop.id),
        back_url: format!("/studio/drops/{}", drop.id),
        name: drop_name(drop),
        form: &form,
        errors,
        items: ItemsView::new(&form.items, errors, &drop.product.price.currency, context.bucket().is_some()),
        finder,
        has_cart: drop.has_cart(),
    };
    Page::render_with_status(errors.status(), &page)
}
