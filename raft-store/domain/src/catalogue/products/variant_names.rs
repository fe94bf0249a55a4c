//! Which variants an edit of a product renames. They keep their counts and their SKUs.

use std::collections::{BTreeMap, BTreeSet};

use super::Product;

pub(crate) struct Rename<'a> {
    pub from: &'a str,
    pub to: &'a str,
}

/// A new name takes the place of the removed one whose SKU it has, or else of the one that it was typed over. One that is
/// added elsewhere in the list, or that has another SKU than the removed one, is a new variant.
pub(crate) fn renamed_variants<'a>(before: &'a Product, product: &'a Product) -> Vec<Rename<'a>> {
    let mut removed = names_only_in(before, product);
    let mut added = names_only_in(product, before);

    let mut renamed = Vec::new();
    for &to in added.values().flatten() {
        if let Some(old) = product.sku_of(to).and_then(|sku| before.variant_with_sku(sku))
            && removed.values().flatten().any(|name| *name == old.name)
        {
            renamed.push(Rename { from: &old.name, to });
        }
    }
    for names in removed.values_mut().chain(added.values_mut()) {
        names.retain(|name| renamed.iter().all(|rename| rename.from != *name && rename.to != *name));
    }

    for (place, old_names) in &removed {
        let Some(new_names) = added.get(place).filter(|names| names.len() == old_names.len()) else { continue };
        for (&from, &to) in old_names.iter().zip(new_names) {
            // Those with the same SKU were paired above.
            let has_other_sku = before.sku_of(from).is_some() && product.sku_of(to).is_some_and(|sku| !sku.is_empty());
            if !has_other_sku {
                renamed.push(Rename { from, to });
            }
        }
    }
    renamed
}

/// Grouped by their place, which is the nearest name before them that both products have.
pub(crate) fn names_only_in<'a>(product: &'a Product, other: &Product) -> BTreeMap<Option<&'a str>, Vec<&'a str>> {
    let known: BTreeSet<&str> = other.variants().iter().map(|variant| variant.name.as_str()).collect();
    let mut by_place: BTreeMap<_, Vec<&str>> = BTreeMap::new();
    let mut place = None;
    for variant in product.variants() {
        if known.contains(variant.name.as_str()) {
            place = Some(variant.name.as_str());
        } else {
            by_place.entry(place).or_default().push(&variant.name);
        }
    }
    by_place
}
