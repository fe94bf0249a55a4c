//! Adding units to a drop, and taking unsold ones off sale.

use askama::Template;
use axum::extract::{Path, Query};
use livedrop_proto::input;
use livedrop_proto::rest::drops::{DEFAULT_SKU, Restock, Withdraw};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_texts::t;
use serde::Deserialize;

use super::{BackLink, load_own, redirect_after_saving};
use crate::forms::form::Form;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::field_errors::FieldErrors;
use crate::studio::wording::{item_name, translated};
use crate::views::drop_view::DropView;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct StockForm {
    sku: String,
    quantity: String,
}

#[derive(Clone, Copy)]
enum Change {
    Restock,
    Withdraw,
}

#[derive(Template)]
#[template(path = "studio/drop/stock.html")]
struct StockPage {
    frame: Frame,
    back: BackLink,
    drop: DropView,
    /// The name of each item. Empty if it sells one product without variants.
    names: Vec<String>,
    has_products: bool,
    action: String,
    title: &'static str,
    note: &'static str,
    typed: StockForm,
    errors: FieldErrors,
}

impl StockPage {
    fn label(&self) -> &'static str {
        t(if self.has_products { "items-item" } else { "stock-variant" })
    }
}

/// `?sku=` selects an item.
pub async fn show_restock(
    context: RequestContext,
    Path(id): Path<String>,
    Query(form): Query<StockForm>,
) -> Result<Page, PageError> {
    render(&context, &id, Change::Restock, form, FieldErrors::default()).await
}

pub async fn show_withdraw(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    render(&context, &id, Change::Withdraw, StockForm::default(), FieldErrors::default()).await
}

pub async fn restock(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<StockForm>,
) -> Result<Page, PageError> {
    submit(&context, &id, Change::Restock, form).await
}

pub async fn withdraw(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<StockForm>,
) -> Result<Page, PageError> {
    submit(&context, &id, Change::Withdraw, form).await
}

async fn submit(context: &RequestContext, id: &str, change: Change, form: StockForm) -> Result<Page, PageError> {
    context.require_creator()?;
    let quantity = match input::parse_count(&form.quantity) {
        Ok(quantity) => quantity,
        Err(error) => return render(context, id, change, form, FieldErrors::at("quantity", translated(error))).await,
    };
    let sku = Some(form.sku.clone()).filter(|sku| !sku.is_empty());
    let call = match change {
        Change::Restock => context.api().request(op::RestockDrop::new(id, Restock { sku, quantity })),
        Change::Withdraw => context.api().request(op::WithdrawUnits::new(id, Withdraw { sku, quantity })),
    };
    let errors = match call.idempotent().send().await {
        Ok(_) => return Ok(redirect_after_saving(id)),
        // The usual message of this code is for buyers.
        Err(PageError::Refused(problem)) if problem.code == code::SOLD_OUT => {
            FieldErrors::at("quantity", &problem.detail)
        }
        Err(error) => FieldErrors::of_refusal(error, &["sku", "quantity"])?,
    };
    render(context, id, change, form, errors).await
}

async fn render(
    context: &RequestContext,
    id: &str,
    change: Change,
    typed: StockForm,
    errors: FieldErrors,
) -> Result<Page, PageError> {
    let drop = load_own(context, id).await?;
    if drop.is_timed_edition() {
        return Ok(Page::redirect(&super::page_url(id)));
    }
    let (path, title, note) = match change {
        Change::Restock => ("restock", t("stock-add"), t("stock-add-note")),
        Change::Withdraw => ("withdraw", t("stock-set-aside"), t("stock-set-aside-note")),
    };
    let has_products = !drop.item_details.is_empty();
    let is_plain = !has_products && matches!(&drop.items[..], [only] if only.sku == DEFAULT_SKU);
    let names = (0..if is_plain { 0 } else { drop.items.len() }).map(|index| item_name(&drop, index)).collect();
    let (back, drop) = (BackLink::to(&drop), DropView::new(&drop, context.now()));
    let action = format!("{}/{path}", back.url);
    let page =
        StockPage { frame: context.frame(), back, drop, names, has_products, action, title, note, typed, errors };
    Page::render_with_status(page.errors.status(), &page)
}
