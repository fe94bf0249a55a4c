//! Gives slugs to the products from before state version 4.

use minicbor::{Decode, Encode};

use super::follow_product;
use crate::catalogue::products::Product;
use crate::foundation::transaction::Tx;
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys, rows};
use crate::{FatalError, Feature, ProductId, View};

#[derive(Debug, Default, Encode, Decode)]
struct Progress {
    /// The product that was processed last.
    #[n(0)]
    after: Option<ProductId>,
    #[n(1)]
    is_done: bool,
}

fn progress(view: &dyn View) -> Result<Progress, FatalError> {
    Ok(rows::read_row(view, &keys::SLUG_BACKFILL, "the backfill of slugs")?.unwrap_or_default())
}

pub(crate) fn needs_backfill(view: &dyn View) -> Result<bool, FatalError> {
    Ok(Feature::Handles.is_active(view)? && !progress(view)?.is_done)
}

/// Processes at most `limit` products, oldest first, and returns their number, at least 1. Earlier writes are flushed:
/// only for ticks. Handles need no step here: creators get them with their standing (`sellers/backfill.rs`).
pub(crate) fn backfill(tx: &mut Tx, limit: usize) -> Result<usize, FatalError> {
    let from = progress(tx)?.after.map_or(vec![keys::PRODUCT], |id| keys::key(keys::PRODUCT, &[&id.bytes(), &[0]]));
    let rows = tx.scan(&from, &[keys::PRODUCT + 1], ScanOrder::Forward, limit)?;
    let mut after = None;
    for (_, bytes) in &rows {
        let product: Product = codec::decode(bytes, "a product")?;
        after = Some(product.id);
        // A retired product would take the plain slug from the product that replaced it.
        if !product.retired {
            follow_product(tx, &product)?;
            tx.flush();
        }
    }
    tx.put(keys::SLUG_BACKFILL, &Progress { after, is_done: rows.len() < limit });
    Ok(rows.len().max(1))
}
