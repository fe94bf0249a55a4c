//! Products of creators.
//!
//! ```text
//!  create ──► draft ──edit, or schedule a drop──► published ──retire──► retired
//!               ▲                                     │
//!               └────────edit, if it has no drop──────┘
//! ```
//!
//! A product can also be created as published, and a draft be retired.

mod catalog;
mod create;
mod draft;
mod edit;
mod messages;
mod provisional;
mod retire;
mod skus;
mod table;
mod types;
mod variant_names;
mod word_index;
mod words;

pub use catalog::{CatalogPosition, CatalogQuery, catalog};
pub(crate) use draft::publish;
pub(crate) use edit::store_correction;
pub use messages::{Command, Create, Edit, Event, Rejection, Reply, Retire, Settings, StartingCount};
pub(crate) use provisional::{expire as expire_provisional, first_expired};
pub(crate) use retire::forget;
pub(crate) use skus::keys_of as sku_keys;
pub use skus::{SKU_MAX, id_with_sku, is_sku};
pub(crate) use table::all;
pub use table::{Filter, created_by, get, list};
pub use types::{
    DESCRIPTION_MAX, Delivery, IMAGE_URL_MAX, MESSAGE_MAX, MORE_IMAGES_MAX, NAME_MAX, PICTURES_MAX, Product,
    SAFETY_INFORMATION_MAX, TAG_MAX, TAGS_MAX, VARIANT_IMAGE_URL_MAX, VARIANT_NAME_MAX, VARIANTS_MAX, Variant, is_tag,
};
pub(crate) use variant_names::{Rename, names_only_in, renamed_variants};
pub(crate) use word_index::{backfill, is_complete as is_word_index_complete, keys_of as word_keys, needs_backfill};

use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, PictureId, ProductId, View};

/// Whether a product was ever in a drop. The caller brings it, since the module of drops uses this one.
pub(crate) type WasInDrop = fn(&dyn View, ProductId) -> Result<bool, FatalError>;

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command, was_in_drop: WasInDrop) -> Result<Reply, ApplyError> {
    match command {
        Command::Create(command) => create::create(tx, entry, command),
        Command::Edit(command) => edit::edit(tx, entry, command, was_in_drop),
        Command::Retire(command) => retire::retire(tx, entry, command, was_in_drop),
    }
}

/// Older programs do not know the settings, so they count only since state version 8.
fn apply_settings(tx: &Tx, product: &mut Product, settings: Option<Settings>) {
    let Some(Settings { fresh, message, tax_class, provisional: _, sku }) = settings else { return };
    if !tx.has(Feature::KeptStock) {
        return;
    }

    product.fresh = fresh.or(product.fresh);
    product.tax_class = tax_class.unwrap_or(product.tax_class);
    if sku.is_some() && tx.has(Feature::ProductSkus) {
        product.sku = sku;
    }
    if let Some(text) = message {
        let mut delivery = product.delivery();
        if text.is_empty() {
            delivery.message = None;
            delivery.message_since = None;
        } else {
            delivery.message = Some(text);
        }
        product.set_delivery(delivery);
    }
}

/// The pictures that a command names. Absent before state version 3: older programs do not know the field.
fn given_pictures(tx: &Tx, pictures: Option<Vec<PictureId>>) -> Result<Option<Vec<PictureId>>, FatalError> {
    Ok(if pictures.is_some() && !Feature::Pictures.is_active(tx)? { None } else { pictures })
}

/// The safety information to store: `given`, or else `before`. An empty text removes it. Older programs do not know the
/// field, so `given` counts only since state version 4.
fn storable_safety_information(
    view: &dyn View,
    given: Option<String>,
    before: Option<String>,
) -> Result<Option<String>, FatalError> {
    let given = if given.is_some() && !Feature::SafetyInformation.is_active(view)? { None } else { given };
    Ok(given.or(before).filter(|text| !text.is_empty()))
}

/// The variants or further images to store: `given`, or else `before`. An empty list removes them. Older programs do not
/// know these fields, so `given` counts only since state version 5.
fn storable_list<T>(
    view: &dyn View,
    given: Option<Vec<T>>,
    before: Option<Vec<T>>,
) -> Result<Option<Vec<T>>, FatalError> {
    let given = if given.is_some() && !Feature::ProductVariants.is_active(view)? { None } else { given };
    Ok(given.or(before).filter(|list| !list.is_empty()))
}

/// The variants that a command names. Older programs do not know their images, so those count only since state version 6.
/// Nor do they know their SKUs.
fn given_variants(view: &dyn View, mut variants: Option<Vec<Variant>>) -> Result<Option<Vec<Variant>>, FatalError> {
    let has_images = variants.iter().flatten().any(|variant| variant.image_url.is_some());
    if has_images && !Feature::VariantImages.is_active(view)? {
        for variant in variants.iter_mut().flatten() {
            variant.image_url = None;
        }
    }

    let has_skus = variants.iter().flatten().any(|variant| variant.sku.is_some());
    if has_skus && !Feature::ProductSkus.is_active(view)? {
        for variant in variants.iter_mut().flatten() {
            variant.sku = None;
        }
    }
    Ok(variants)
}

/// The product, if it is for sale and belongs to `creator`.
///
/// Rejects, in this order: `NotFound` (also for other creators), `Retired`.
pub(crate) fn for_sale_by(tx: &Tx, id: ProductId, creator: AccountId) -> Result<Product, ApplyError> {
    let product = get(tx, id)?.filter(|product| product.creator_id == creator).ok_or(Rejection::NotFound)?;
    ensure(!product.retired, Rejection::Retired)?;
    Ok(product)
}
