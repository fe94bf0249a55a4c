//! Keeps slugs in step with the names of products and the titles of drops.

use super::slug::candidates;
use super::table;
use super::types::{CurrentSlug, SLUG_MAX, SLUGS_MAX, SlugOwner};
use crate::catalogue::products::{self, Product};
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::drops::{self, Drop};
use crate::{AccountId, FatalError, Feature};

/// Gives a product the slug of its name.
pub(crate) fn follow_product(tx: &mut Tx, product: &Product) -> Result<(), FatalError> {
    if !Feature::Handles.is_active(tx)? {
        return Ok(());
    }
    follow(tx, product.creator_id, SlugOwner::Product(product.id), &product.name)
}

/// Gives a drop the slug of its title. Early access gets none, because it usually has the title of its main drop.
/// Nor does an unlisted drop, whose link must not be guessed.
pub(crate) fn follow_drop(tx: &mut Tx, drop: &Drop) -> Result<(), FatalError> {
    let Some(title) = &drop.options.title else { return Ok(()) };
    if drop.main_drop_id.is_some() || drop.is_unlisted() || !Feature::DropPresentation.is_active(tx)? {
        return Ok(());
    }
    follow(tx, drop.creator_id, SlugOwner::Drop(drop.id), title)
}

/// Gives `owner` the first slug for `name` that no link to another product or drop of the creator may have.
fn follow(tx: &mut Tx, creator: AccountId, owner: SlugOwner, name: &str) -> Result<(), FatalError> {
    if !accounts::is_open(tx, creator)? {
        return Ok(());
    }
    let before = table::current_slug(tx, creator, owner)?;
    let count = before.as_ref().map_or(0, |before| before.count);
    let fallback = match owner {
        SlugOwner::Product(_) => "item",
        SlugOwner::Drop(_) => "drop",
    };
    for current in candidates(name, fallback, owner.id_bytes(), SLUG_MAX) {
        let count = match table::slug_owner(tx, creator, &current)? {
            Some(holder) if holder == owner => count,
            Some(holder) if count < SLUGS_MAX && release(tx, holder, &current)? => count + 1,
            Some(_) => continue,
            None if count < SLUGS_MAX => count + 1,
            None => break,
        };
        let slug = CurrentSlug { current, count };
        if before.as_ref() != Some(&slug) {
            table::put_slug(tx, creator, owner, &slug);
        }
        break;
    }
    Ok(())
}

/// Frees a slug if its holder is a product that never had a drop, and was deleted or is a draft with another slug by now.
fn release(tx: &mut Tx, holder: SlugOwner, slug: &str) -> Result<bool, FatalError> {
    let SlugOwner::Product(id) = holder else { return Ok(false) };
    let found = if Feature::SlugReuse.is_active(tx)? { products::get(tx, id)? } else { None };
    let Some(product) = found else { return Ok(false) };
    let is_current = table::slug(tx, product.creator_id, holder)?.is_some_and(|current| current == slug);
    let is_free = (product.retired || product.is_draft() && !is_current) && !drops::was_in_drop(tx, id)?;
    if is_free && is_current {
        table::delete_current_slug(tx, product.creator_id, holder);
    }
    Ok(is_free)
}
