//! The one table of a published drop: what each item has sold, its price and quantity to change, and rows to add.
//!
//! The page gets no live updates, so nothing changes under the cursor. Each row carries what it showed, and only what was
//! typed over that is saved.

mod edits;
mod single;
pub mod table;

use askama::Template;
use aws_lc_rs::digest::SHA256;
use axum::extract::{Path, Query};
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::items::NewDropItems;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_translations::t;

use super::{BackLink, load_own, page_url, redirect_after_saving};
use crate::forms::form::UploadForm;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::assets;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::added_units::AddedUnits;
use crate::studio::early_quantities;
use crate::studio::field_errors::FieldErrors;
use crate::studio::planner::add::{NewRows, NewRowsView};
use crate::studio::shelf::change::{self as shelf_change, ShelfForm};
use edits::{Changes, Edits};
use table::{ItemParams, ItemTable, Listed};

#[derive(Template)]
#[template(path = "studio/drop/items.html")]
struct ItemsPage<'a> {
    frame: Frame,
    title: &'static str,
    back: BackLink,
    action: String,
    errors: &'a FieldErrors,
    table: ItemTable,
    /// Absent once nothing can change.
    new_rows: Option<NewRowsView>,
    added_units: AddedUnits,
    early_id: Option<&'a str>,
}

pub fn url(drop_id: &str) -> String {
    format!("{}/items", page_url(drop_id))
}

/// The page of one item.
pub fn item_url(drop_id: &str, sku: &str) -> String {
    format!("{}?sku={}", url(drop_id), format::percent_encode(sku))
}

/// Whether its items can change.
pub fn is_open(drop: &Drop) -> bool {
    !matches!(drop.status, DropStatus::Ended | DropStatus::Cancelled) && !drop.taken_down
}

/// The id of the page's title.
pub fn title(drop: &Drop) -> &'static str {
    if is_open(drop) { "table-title" } else { "table-sales" }
}

pub async fn show(
    context: RequestContext,
    Path(id): Path<String>,
    Query(params): Query<ItemParams>,
) -> Result<Page, PageError> {
    let drop = load_own(&context, &id).await?;
    let listed = Listed::for_creator(&context, &drop).await?;
    render(&context, &listed, &params, &Edits::default(), &NewRows::receive(&drop, &[]), &FieldErrors::default()).await
}

pub async fn save(
    context: RequestContext,
    Path(id): Path<String>,
    Query(params): Query<ItemParams>,
    UploadForm { fields, files, .. }: UploadForm,
) -> Result<Page, PageError> {
    let drop = load_own(&context, &id).await?;
    let listed = Listed::for_creator(&context, &drop).await?;
    let mut edits = Edits::receive(&fields, &drop);
    let mut new_rows = NewRows::receive(&drop, &fields);
    let mut errors = FieldErrors::default();
    if let Some(units) = &edits.sold_elsewhere
        && let Some(item) = params.chosen_item(&listed)
    {
        // A lower quantity beside a sale could mean the same units, and one of two requests could fail alone.
        if edits.has_changed_rows() {
            errors.add_general(t("table-sale-alone"));
            return render(&context, &listed, &params, &edits, &new_rows, &errors).await;
        }
        let variant = item.shelf_count.as_ref().and_then(|count| count.variant.as_deref());
        let sale = ShelfForm::sale_from_drop(&drop.id, variant.unwrap_or_default(), units);
        return shelf_change::record(&context, &item.details.product_id, &sale).await;
    }
    if !is_open(&drop) {
        errors.add_general(t("table-closed"));
        return render(&context, &listed, &params, &edits, &new_rows, &errors).await;
    }
    // Also when only rows are added: the next page carries the present values, and would hide a conflict.
    let mut added = AddedUnits::default();
    let Changes { own: mut changes, early } = edits.check(&listed, &mut added, &mut errors);
    for change in &mut changes {
        change.take_over_at_opening = change.take_over && !edits.move_now;
    }
    if new_rows.update(&context, &fields, files, &mut errors).await? {
        return render(&context, &listed, &params, &edits, &new_rows, &errors).await;
    }
    let items = new_rows.check(&context, &mut errors).await?;
    new_rows.add_units_to(&mut added);
    added.check(&edits.made_more, &mut errors);

    let mut body = NewDropItems::new(items).with_changes(changes.clone());
    body.early_changes = early_quantities::changes(&context, &drop, &early, &[], &mut errors).await?;
    // Before the opening a quantity is only a plan, and lowering it strikes out what was never made.
    body.to_shelf = edits.to_shelf && drop.status != DropStatus::Upcoming;
    body.early_to_shelf = Some(edits.to_shelf);
    if errors.is_empty()
        && let Err(error) = send(&context, &drop, body).await
    {
        errors.add_refusal(error, |pointer| match pointer {
            ["changes", rest @ ..] => edits::field_of(&drop, &changes, rest),
            _ => new_rows.field_of(pointer),
        })?;
    }
    if errors.is_empty() {
        return Ok(redirect_after_saving(&id));
    }
    render(&context, &listed, &params, &edits, &new_rows, &errors).await
}

/// Saves everything in one request.
async fn send(context: &RequestContext, drop: &Drop, body: NewDropItems) -> Result<(), PageError> {
    if body.items.is_empty() && body.changes.is_empty() && body.early_changes.is_empty() {
        return Ok(());
    }

    // The back button leads to a form whose key is used, and other input there is another request.
    let part = digest(&format!("{body:?}"));
    context.api().request(op::AddDropItems::new(&drop.id, body)).idempotent_part(&part).execute().await
}

fn digest(request: &str) -> String {
    assets::short_hash(aws_lc_rs::digest::digest(&SHA256, request.as_bytes()).as_ref())
}

async fn render(
    context: &RequestContext,
    listed: &Listed<'_>,
    params: &ItemParams,
    edits: &Edits,
    new_rows: &NewRows<'_>,
    errors: &FieldErrors,
) -> Result<Page, PageError> {
    let drop = listed.drop;
    let table = ItemTable::for_creator(listed, params, edits, errors);
    let mut added = edits.added_units(listed, params.chosen_item(listed));
    let may_wait = !listed.has_opened;
    let shown = |added: AddedUnits| added.shown(&edits.made_more, errors).with_timing(may_wait, edits.move_now, errors);
    if let Some(item) = params.chosen_item(listed) {
        return single::render(context, drop, item, table, shown(added), edits, errors);
    }

    let new_rows = if is_open(drop) { Some(new_rows.view(context, &mut added, errors).await?) } else { None };
    let page = ItemsPage {
        frame: context.frame().with_linked_styles().without_live_updates(),
        title: t(title(drop)),
        back: BackLink::to(drop),
        action: params.url(&url(&drop.id)),
        errors,
        table,
        new_rows,
        added_units: shown(added),
        early_id: drop.early_drop_id.as_deref().filter(|_| drop.status == DropStatus::Upcoming),
    };
    Page::render_with_status(errors.status(), &page)
}
