//! A main drop's quantities include the units of its early access. One that is lowered below these lowers them too.

use livedrop_proto::rest::items::ItemChange;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_translations::text;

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

/// The changes that lower the quantities in the early access of `main`, and leave the `removed` skus only their sold units.
/// Records if it is too late for that.
pub async fn changes(
    context: &RequestContext,
    main: &Drop,
    quantities: &[EarlyQuantity],
    removed: &[String],
    errors: &mut FieldErrors,
) -> Result<Vec<ItemChange>, PageError> {
    let has_changes = !quantities.is_empty() || !removed.is_empty();
    let Some(id) = main.early_drop_id.as_ref().filter(|_| has_changes) else { return Ok(Vec::new()) };
    let early = context.api().get(op::ReadDrop::new(id)).await?;
    if !is_open(&early) {
        for quantity in quantities {
            errors.add(&quantity.field, text("planner-error-in-early-access").with("count", quantity.shown));
        }
        return Ok(Vec::new());
    }

    let mut changes = Vec::new();
    for EarlyQuantity { sku, shown, wanted, .. } in quantities {
        changes.push(ItemChange::builder().sku(sku.as_str()).stock(*wanted).expected_stock(*shown).build());
    }
    for item in early.items.iter().filter(|item| removed.contains(&item.sku)) {
        changes.push(ItemChange::builder().sku(item.sku.as_str()).stock(item.sold).build());
    }
    Ok(changes)
}
