//! Which orders are confirmed as soon as they are placed.

use std::sync::Arc;

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::operating::audit;
use livedrop_domain::people::seller_details;
use livedrop_domain::selling::drops::{self, Drop, Phase};
use livedrop_domain::{DropId, FatalError, View};
use quick_cache::sync::Cache;

/// Many more than are on sale at a time.
const CACHED_DROPS: usize = 4_096;

/// Cache of the skus of each drop that are free, and need neither an address, a slot nor a checkout.
///
/// An item that is added or becomes free later is missing, so its orders are confirmed by paying. A free item can get a
/// price, which extends the audit trail, so it counts as free only while the trail's head is the same.
pub struct FreeItems(Cache<DropId, Arc<Known>>);

struct Known {
    audit_head: audit::Head,
    skus: Vec<String>,
}

impl Default for FreeItems {
    fn default() -> Self {
        FreeItems(Cache::new(CACHED_DROPS))
    }
}

impl FreeItems {
    /// Whether an order of the item is known to be free, and can be confirmed at once. Without a sku, the drop has one
    /// item or the order is rejected.
    pub fn contains(&self, backend: &dyn Backend, id: DropId, sku: Option<&str>) -> Result<bool, FatalError> {
        Ok(self.is_free(backend, id, sku)? && !read_state(backend, |view| needs_tick(view, id))?.value)
    }

    fn is_free(&self, backend: &dyn Backend, id: DropId, sku: Option<&str>) -> Result<bool, FatalError> {
        let has = |skus: &[String]| skus.iter().any(|free| sku.is_none_or(|sku| sku == free));
        if let Some(known) = self.0.get(&id) {
            if !has(&known.skus) {
                return Ok(false);
            }
            if read_state(backend, audit::head)?.value == known.audit_head {
                return Ok(true);
            }
        }
        let read = |view: &dyn View| match drops::get(view, id)? {
            Some(drop) => {
                Ok(Some((drop.phase, Known { audit_head: audit::head(view)?, skus: free_skus(view, &drop)? })))
            }
            None => Ok(None),
        };
        let Some((phase, known)) = read_state(backend, read)?.value else { return Ok(false) };
        let is_free = has(&known.skus);
        // Prices and terms can change until the drop starts.
        if phase != Phase::Scheduled {
            self.0.insert(id, Arc::new(known));
        }
        Ok(is_free)
    }
}

fn needs_tick(view: &dyn View, id: DropId) -> Result<bool, FatalError> {
    let Some(drop) = drops::get(view, id)? else { return Ok(false) };
    Ok(seller_details::terms_version(view, drop.creator_id)?.needs_tick)
}

fn free_skus(view: &dyn View, drop: &Drop) -> Result<Vec<String>, FatalError> {
    if drop.has_cart() || drop.pickup().is_some() {
        return Ok(Vec::new());
    }
    if drop.ships() {
        let free = drop.item_terms().iter().filter(|item| item.price.amount == 0 && !item.needs_shipping());
        return Ok(free.map(|item| item.sku.clone()).collect());
    }
    Ok(match drop.item_terms() {
        [] if drop.unit_price.amount == 0 => drops::stock(view, drop.id)?.0.into_iter().map(|item| item.sku).collect(),
        items => items.iter().filter(|item| item.price.amount == 0).map(|item| item.sku.clone()).collect(),
    })
}
