//! Items whose offers keep ending unpaid: taking one off sale, closing its waitlist, and undoing either.

use axum::extract::Path;
use livedrop_proto::rest::items::{ItemChange, NewDropItems};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use serde::Deserialize;

use super::redirect_after_saving;
use crate::drop_page::item_name;
use crate::forms::form::Form;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

pub struct Row {
    pub sku: String,
    pub name: String,
    pub is_on_sale: bool,
    pub is_waitlist_open: bool,
}

/// The button that was pressed gives one of the two options.
#[derive(Deserialize)]
pub struct BlockedForm {
    sku: String,
    on_sale: Option<bool>,
    waitlist_open: Option<bool>,
}

/// The blocked items that still have unsold units.
pub fn rows(drop: &Drop) -> Vec<Row> {
    let mut rows = Vec::new();
    for blocked in &drop.blocked_items {
        let Some(index) = drop.items.iter().position(|item| item.sku == blocked.sku) else { continue };
        if drop.items[index].sold < drop.items[index].stock {
            rows.push(Row {
                sku: blocked.sku.clone(),
                name: item_name(drop, index),
                is_on_sale: blocked.on_sale,
                is_waitlist_open: blocked.waitlist_open,
            });
        }
    }
    rows
}

pub async fn submit(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<BlockedForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;

    // A change names what the item is to have, so repeating it does no harm.
    let change =
        ItemChange::builder().sku(form.sku).maybe_on_sale(form.on_sale).maybe_waitlist_open(form.waitlist_open);
    let body = NewDropItems::new(Vec::new()).with_changes(vec![change.build()]);
    context.api().request(op::AddDropItems::new(&id, body)).execute().await?;
    Ok(redirect_after_saving(&id))
}
