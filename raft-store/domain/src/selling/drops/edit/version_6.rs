//! The terms of a drop that sells, up to state version 6: places can be added, and nothing can be corrected.
//!
//! Released logs replay through this file, so its behaviour never changes.

use crate::selling::drops::{Drop, DropOptions, Edit, NewTerms, storable_destinations};
use crate::{FatalError, Feature, View};

pub(super) fn can_change_terms(
    view: &dyn View,
    drop: &Drop,
    command: &Edit,
    options: &DropOptions,
) -> Result<bool, FatalError> {
    if options.tax_added.is_some() {
        return Ok(false);
    }
    command.terms.as_ref().map_or(Ok(true), |terms| only_adds_countries(view, drop, terms))
}

/// Whether the terms only add countries or regions that could not be shipped to. The others keep their rates, also those that the
/// rate for all other countries covers: receipts read the tax rate from the drop.
fn only_adds_countries(view: &dyn View, drop: &Drop, new: &NewTerms) -> Result<bool, FatalError> {
    let (Some(old), Some(ships_to)) = (drop.terms.as_deref().filter(|_| drop.ships()), &new.ships_to) else {
        return Ok(false);
    };
    let sets_nothing_else = NewTerms { ships_to: None, reduced_tax_rate: None, ..new.clone() } == NewTerms::default();
    let ships_to = storable_destinations(view, ships_to.clone())?;
    Ok(sets_nothing_else
        && Feature::Carts.is_active(view)?
        && old.ships_to.iter().all(|destination| !destination.is_shipped() || ships_to.contains(destination))
        && ships_to.iter().all(|to| old.destination(to.location()).is_none_or(|known| known == to)))
}
