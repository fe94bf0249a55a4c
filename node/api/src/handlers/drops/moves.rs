//! Units that move between drops, in requests and responses.

use livedrop_domain::selling::drops::{self, Drop, NewItem, Stage, Stock};
use livedrop_domain::{DropId, FatalError, View};
use livedrop_proto::rest::drops as api;
use livedrop_proto::rest::moves::{UnitsElsewhere, UnitsFrom};
use livedrop_translations::text;

use crate::problem::Problem;
use crate::{AppState, consistency};

/// The units that a new drop with these `items` takes. A timed edition has no quantities, and gives none.
pub async fn checked(
    state: &AppState,
    from: Option<UnitsFrom>,
    items: &[NewItem],
) -> Result<Option<Box<drops::UnitsFrom>>, Problem> {
    let Some(from) = from else { return Ok(None) };
    let unfit = || Problem::field("/units_from", text("field-units-from"));
    let drop_id: DropId = from.drop_id.parse().map_err(|_| unfit())?;
    let load = |view: &dyn View| {
        let Some(source) = drops::get(view, drop_id)? else { return Ok(None) };
        Ok(Some((source, drops::stock(view, drop_id)?)))
    };
    // The source may just have got an item on another node.
    state.backend.linearizable().await?;
    let (source, stock) = consistency::read_existing(state, load).await?.ok_or_else(unfit)?;
    if source.is_timed_edition() {
        return Ok(None);
    }
    let mut taken: Vec<NewItem> = match from.items {
        Some(given) => given.into_iter().map(|item| NewItem { sku: item.sku, stock: item.stock }).collect(),
        None => items.iter().filter(|item| stock.item(&item.sku).is_some()).cloned().collect(),
    };
    taken.retain(|item| item.stock > 0);
    if taken.is_empty() {
        return Ok(None);
    }
    if taken.len() > items.len() || taken.iter().any(|item| stock.item(&item.sku).is_none()) {
        return Err(unfit());
    }
    Ok(Some(Box::new(drops::UnitsFrom { drop_id, items: taken })))
}

/// The units that will come from early access. It reads nothing for a drop without one.
pub fn load_early_units(view: &dyn View, drop: &Drop, stock: &Stock) -> Result<Vec<UnitsElsewhere>, FatalError> {
    let may_get_units = drop.stage() != Stage::Ended && !drop.is_timed_edition();
    let Some(early_id) = drop.early_drop_id.filter(|_| may_get_units) else { return Ok(Vec::new()) };
    // The reply to a command can be newer than this node's state.
    if drops::get(view, early_id)?.is_none() {
        return Ok(Vec::new());
    }

    let counts = stock.0.iter().zip(drops::early_units(view, drop, stock)?).filter(|(_, units)| *units > 0);
    Ok(counts.map(|(item, units)| elsewhere(&item.sku, units, early_id)).collect())
}

pub fn awaited_units(drop: &Drop) -> Vec<api::NewItem> {
    let awaited = drop.shelf_marks.iter().flat_map(|marks| &marks.awaited);
    awaited.map(|(sku, units)| api::NewItem { sku: sku.clone(), stock: *units }).collect()
}

pub fn moved_items(drop: &Drop, stock: &Stock) -> Vec<UnitsElsewhere> {
    let moved = drop.moved_items.iter().flatten();
    moved.map(|moved| elsewhere(&stock.0[usize::from(moved.item)].sku, moved.units, moved.drop_id)).collect()
}

fn elsewhere(sku: &str, units: u64, drop_id: DropId) -> UnitsElsewhere {
    UnitsElsewhere::builder().sku(sku).units(units).drop_id(drop_id.to_string()).build()
}
