//! The swaps of an order, as the API and emails name them.

use livedrop_domain::catalogue::names;
use livedrop_domain::selling::drops::Drop;
use livedrop_domain::selling::orders::Order;
use livedrop_domain::selling::shipping::{Correction, CorrectionKind};
use livedrop_domain::{FatalError, View};
use livedrop_proto::rest::swaps::Swap;

use crate::format;

/// The swaps among the corrections of an order of `drop`, oldest first.
pub fn named_swaps(
    view: &dyn View,
    order: &Order,
    drop: &Drop,
    corrections: &[Correction],
) -> Result<Vec<Swap>, FatalError> {
    let mut swaps = Vec::new();
    for Correction { at, kind } in corrections {
        let CorrectionKind::Swap { sku, new_sku, units } = kind else { continue };
        let swap = Swap::builder()
            .at(format::time(*at))
            .sku(sku)
            .new_sku(new_sku)
            .units(*units)
            .name(item_name(view, order, drop, sku)?)
            .new_name(item_name(view, order, drop, new_sku)?);
        swaps.push(swap.build());
    }
    Ok(swaps)
}

/// `Heron Tee, M`
fn item_name(view: &dyn View, order: &Order, drop: &Drop, sku: &str) -> Result<String, FatalError> {
    let product_id = drop.terms_of(sku).map_or(drop.product_id, |terms| terms.product_id);
    let product = names::product(view, order, product_id)?;
    Ok(match drop.variant_name(sku) {
        Some(variant) => format!("{product}, {variant}"),
        None => product,
    })
}
