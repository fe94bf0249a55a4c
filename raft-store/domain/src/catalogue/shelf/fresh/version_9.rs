//! The search for a product's newest listed drop before there was an index of those.

use crate::selling::drops::{self, Drop};
use crate::{FatalError, ProductId, View};

/// The search ended after so many unlisted drops.
const SKIPPED_MAX: usize = 256;

pub(super) fn newest_listed(view: &dyn View, product_id: ProductId) -> Result<Option<Drop>, FatalError> {
    for id in drops::ids_of_product(view, product_id, SKIPPED_MAX)? {
        if let Some(drop) = drops::get(view, id)?.filter(|drop| !drop.is_unlisted()) {
            return Ok(Some(drop));
        }
    }
    Ok(None)
}
