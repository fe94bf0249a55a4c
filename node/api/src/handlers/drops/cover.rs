//! The picture that stands for a drop: that of the item which its creator has chosen.
//!
//! The picture belongs to the item's product, so it is kept, replaced and taken down with that product.

use livedrop_consensus::backend::read_state;
use livedrop_domain::catalogue::products::{self, Product};
use livedrop_domain::selling::drops::{self, Drop, DropOptions, NewItem};
use livedrop_domain::{AccountId, DropId, FatalError, View};
use livedrop_translations::text;

use super::item_details;
use crate::AppState;
use crate::handlers::picture_urls;
use crate::problem::Problem;

pub struct CoverPicture {
    pub url: String,
    /// Absent for a picture from elsewhere.
    pub picture_id: Option<String>,
}

/// `None` unless the chosen item is in the drop, has a picture, and is not taken down.
pub fn load(view: &dyn View, drop: &Drop) -> Result<Option<CoverPicture>, FatalError> {
    let Some(sku) = &drop.options.cover_sku else { return Ok(None) };
    let Some(index) = drop.item_terms().iter().position(|terms| terms.sku == *sku) else { return Ok(None) };
    of_item(view, drop, index, picture_urls::MAIN_WIDTH)
}

/// The picture that stands for a drop. `shown` is the drop's product, or the one that stands in for it.
pub fn or_product_url(cover: Option<&CoverPicture>, shown: &Product) -> Option<String> {
    match cover {
        Some(cover) => Some(cover.url.clone()),
        None => picture_urls::of_product(shown),
    }
}

/// As [`or_product_url`], for a caller that has read nothing of the drop.
pub fn picture_url(view: &dyn View, drop_id: DropId) -> Result<Option<String>, FatalError> {
    let Some(drop) = drops::get(view, drop_id)? else { return Ok(None) };
    let Some(product) = products::get(view, drop.product_id)? else { return Ok(None) };
    if drops::is_taken_down(view, &drop)? {
        return Ok(None);
    }

    let shown = item_details::stand_in(view, &drop, &product)?.unwrap_or(product);
    Ok(or_product_url(load(view, &drop)?.as_ref(), &shown))
}

/// The picture of one of the drop's item terms. `None` if it has none, or is taken down.
pub fn of_item(view: &dyn View, drop: &Drop, index: usize, width: u32) -> Result<Option<CoverPicture>, FatalError> {
    if drops::is_item_taken_down(view, drop, index)? {
        return Ok(None);
    }
    let terms = &drop.item_terms()[index];
    let product = products::get(view, terms.product_id)?;
    let item = item_details::shape(terms, product.as_ref(), false);
    let url = picture_urls::choose(item.picture_id.as_ref(), item.image_url.as_deref(), width);
    Ok(url.map(|url| CoverPicture { url, picture_id: item.picture_id }))
}

/// Rejects a cover that is none of the items of the same request.
pub fn ensure_among(options: &DropOptions, items: &[NewItem]) -> Result<(), Problem> {
    let is_known = chosen(options).is_none_or(|sku| items.iter().any(|item| item.sku == sku));
    if is_known { Ok(()) } else { Err(unknown_item()) }
}

/// Rejects a cover that is none of the items that the drop has. The command rejects a drop that is not the creator's.
pub async fn ensure_in_drop(
    state: &AppState,
    options: &DropOptions,
    drop_id: DropId,
    creator_id: AccountId,
) -> Result<(), Problem> {
    let Some(sku) = chosen(options) else { return Ok(()) };
    // The item may just have been added on another node.
    state.backend.linearizable().await?;
    let is_missing = |view: &dyn View| {
        let is_own = drops::get(view, drop_id)?.is_some_and(|drop| drop.creator_id == creator_id);
        Ok(is_own && drops::stock(view, drop_id)?.item(sku).is_none())
    };
    if read_state(&*state.backend, is_missing)?.value { Err(unknown_item()) } else { Ok(()) }
}

/// An empty sku removes the cover.
fn chosen(options: &DropOptions) -> Option<&str> {
    options.cover_sku.as_deref().filter(|sku| !sku.is_empty())
}

fn unknown_item() -> Problem {
    Problem::field("/cover_sku", text("field-cover-sku"))
}
