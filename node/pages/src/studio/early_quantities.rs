//! A main drop's quantities include the units of its early access. One that is lowered below these lowers them too.

use livedrop_proto::rest::items::{ItemChange, NewDropItems};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_texts::text;

use super::drop::items::is_open;
use super::field_errors::FieldErrors;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// An item of which early access is to have fewer units.
pub struct EarlyQuantity {
    pub sku: String,
    /// The field in which the quantity was typed.
    pub field: String,
    /// Its stock in early access, as the seller saw it.
    pub shown: u64,
    pub wanted: u64,
}

/// Lowers the quantities in the early access of `main`, and leaves the `removed` skus only their sold units. Records why
/// that is refused. Call it before saving the main drop: subscribers are buying, so this part is the likelier to fail.
pub async fn lower(
    context: &RequestContext,
    main: &Drop,
    quantities: &[EarlyQuantity],
    removed: &[String],
    to_shelf: bool,
    errors: &mut FieldErrors,
) -> Result<(), PageError> {
    let has_changes = !quantities.is_empty() || !removed.is_empty();
    let Some(id) = main.early_drop_id.as_ref().filter(|_| has_changes) else { return Ok(()) };
    let early = context.api().get(op::ReadDrop::new(id)).await?;
    if !is_open(&early) {
        for quantity in quantities {
            errors.add(&quantity.field, text("planner-error-in-early-access").with("count", quantity.shown));
        }
        return Ok(());
    }
    let mut changes = Vec::new();
    for EarlyQuantity { sku, shown, wanted, .. } in quantities {
        changes.push(ItemChange::builder().sku(sku.as_str()).stock(*wanted).expected_stock(*shown).build());
    }
    for item in early.items.iter().filter(|item| removed.contains(&item.sku)) {
        changes.push(ItemChange::builder().sku(item.sku.as_str()).stock(item.sold).build());
    }
    if changes.is_empty() {
        return Ok(());
    }
    // A change names the new stock, so repeating it does no harm.
    let mut body = NewDropItems::new(Vec::new()).with_changes(changes);
    body.to_shelf = to_shelf;
    match context.api().request(op::AddDropItems::new(id, body)).execute().await {
        Ok(()) => Ok(()),
        Err(error) => errors.add_refusal(error, |_| None),
    }
}
