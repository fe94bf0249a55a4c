//! What an import does to the counts of a product that exists.

use livedrop_proto::invalid;

use super::{CatalogProduct, InputError};
use livedrop_proto::rest::models::Product;
use livedrop_proto::rest::shelf::{ShelfChange, ShelfChangeKind, ShelfCount};

#[derive(Default)]
pub(super) struct Recount {
    pub changes: Vec<ShelfChange>,
    /// The units on the shelf afterwards.
    pub on_shelf: u64,
    /// Why a count of the list is not taken, or may be wrong.
    pub note: Option<InputError>,
}

impl Recount {
    /// `variants` are the names that the product has after the import.
    pub fn new(before: &Product, variants: &[&str], listed: &CatalogProduct, replaces: bool) -> Self {
        let shelf = before.shelf.as_ref();
        let on_shelf = shelf.map_or(0, |shelf| shelf.total(|count| count.on_shelf));
        let mut recount = Recount { on_shelf, ..Recount::default() };
        let removes_variant = before.variants.iter().any(|old| !variants.contains(&old.name.as_str()));

        for (index, units) in listed.stated_quantities.iter().enumerate() {
            let Some(units) = *units else { continue };
            let variant = listed.product.variants.get(index).map(|variant| variant.name.as_str());
            let count = shelf.and_then(|shelf| shelf.count(variant));
            let counted = count.map_or(0, |count| count.on_shelf);
            // A new name may take over the count of a variant that goes, so nothing is known of its units yet.
            let is_new = variant.is_some_and(|name| before.variants.iter().all(|old| old.name != name));
            let may_be_renamed = is_new && removes_variant;
            if units == counted && !may_be_renamed {
                continue;
            }

            let exists = variant.map_or(variants.is_empty(), |name| variants.contains(&name));
            let in_drops = count.map_or(0, ShelfCount::in_drops);
            if !replaces {
                recount.note = Some(invalid!(
                    "input-note-counts-kept",
                    "its count on the shelf is kept, although the file has another; choose to replace counts to change it"
                ));
            } else if !exists || may_be_renamed {
                recount.note = Some(invalid!(
                    "input-note-counts-variants",
                    "a count is left out, because the product has other variants than the file"
                ));
            } else if in_drops > 0 {
                recount.note = Some(invalid!(
                    "input-note-counts-in-drops",
                    "a count is kept, because the file may include units that are in a drop; change it on the shelf"
                ));
            } else {
                let sold = count.map_or(0, |count| count.sold);
                if units > counted && sold > 0 {
                    recount.note = Some(invalid!(
                        "input-note-counts-sold",
                        "a count rises from {counted} to {units}; check that the file leaves out what was sold here: {sold}",
                        counted,
                        units,
                        sold
                    ));
                }

                // A sale or a new drop since the counts were read must not be overwritten.
                let change = ShelfChange::builder().kind(ShelfChangeKind::Counted).units(units).expected(counted);
                recount.changes.push(change.maybe_variant(variant).build());
                recount.on_shelf = recount.on_shelf.saturating_sub(counted) + units;
            }
        }
        recount
    }
}
