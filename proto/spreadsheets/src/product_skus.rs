//! The SKUs of a list against those of a creator's products. Other shops let several products share one, and this does not.

use std::collections::{HashMap, HashSet};

use livedrop_proto::input::is_control;
use livedrop_proto::invalid;
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::models::Product;

use super::{CatalogProduct, InputError};

/// The limit of the API.
const SKU_MAX: usize = 64;

/// Whether the API accepts a SKU.
pub(super) fn is_valid(sku: &str) -> bool {
    (1..=SKU_MAX).contains(&sku.chars().count())
        && !sku.contains(is_control)
        && !matches!(sku, "." | ".." | DEFAULT_SKU)
}

pub(super) struct Skus<'a> {
    owners: HashMap<&'a str, &'a Product>,
    /// How many entries have each SKU.
    entries: HashMap<&'a str, usize>,
    /// Those that earlier entries or variants have kept.
    given: HashSet<String>,
}

impl<'a> Skus<'a> {
    pub fn new(listed: &[&'a CatalogProduct], existing: &'a [Product]) -> Self {
        let owners = existing.iter().flat_map(|product| product.skus().map(move |sku| (sku, product))).collect();
        let mut entries = HashMap::new();
        for listed in listed {
            for sku in listed.product.skus().collect::<HashSet<_>>() {
                *entries.entry(sku).or_default() += 1;
            }
        }
        Skus { owners, entries, given: HashSet::new() }
    }

    /// Whether only one entry has this SKU, so that it says which product that is, however the list is sorted.
    fn is_identifying(&self, sku: &str) -> bool {
        is_valid(sku) && self.entries.get(sku) == Some(&1)
    }

    pub fn identify(&self, listed: &CatalogProduct) -> bool {
        listed.product.skus().any(|sku| self.is_identifying(sku))
    }

    /// The product that an entry means by its SKUs. Under another name, some of its variants do not stand for all of it.
    pub fn product_of(&self, listed: &CatalogProduct) -> Option<&'a Product> {
        let entry = &listed.product;
        entry.skus().filter(|sku| self.is_identifying(sku)).find_map(|sku| {
            let owner = *self.owners.get(sku)?;
            let mut of_variants = owner.variants.iter().filter_map(|variant| variant.sku.as_deref());
            let is_whole = entry.name == owner.name || of_variants.all(|sku| entry.skus().any(|own| own == sku));
            (owner.sku.as_deref() == Some(sku) || !entry.variants.is_empty() && is_whole).then_some(owner)
        })
    }

    /// Refuses to create a product for an entry whose SKU says that the seller has its goods already.
    pub fn ensure_new(&self, listed: &CatalogProduct) -> Result<(), InputError> {
        let mut identifying = listed.product.skus().filter(|sku| self.is_identifying(sku));
        let Some((sku, owner)) = identifying.find_map(|sku| self.owners.get_key_value(sku)) else { return Ok(()) };
        let name = &owner.name;
        Err(invalid!(
            "input-product-sku-taken",
            "its SKU `{sku}` belongs to `{name}`, or to one of its variants",
            sku,
            name
        ))
    }

    /// The entry without the SKUs that it cannot have, and with a note for each. `before` is the product that it matches.
    pub fn fit(&mut self, listed: &CatalogProduct, before: Option<&Product>) -> CatalogProduct {
        let keeps_variants = listed.product.variants.is_empty();
        let mut fitted = listed.clone();
        let of_variants = fitted.product.variants.iter_mut().map(|variant| &mut variant.sku);
        for slot in std::iter::once(&mut fitted.product.sku).chain(of_variants) {
            let Some(sku) = slot.as_deref() else { continue };
            if let Err(note) = self.claim(sku, before, keeps_variants) {
                *slot = None;
                if !fitted.notes.contains(&note) {
                    fitted.notes.push(note);
                }
            }
        }
        fitted
    }

    /// With `keeps_variants`, those of `before` stay as they are, and so do their SKUs.
    fn claim(&mut self, sku: &str, before: Option<&Product>, keeps_variants: bool) -> Result<(), InputError> {
        if !is_valid(sku) {
            let text = sku.chars().take(SKU_MAX).collect::<String>();
            let most = SKU_MAX;
            return Err(invalid!(
                "input-note-sku-invalid",
                "the SKU `{text}` is left out, because it is reserved, or no single line of up to {most} characters",
                text,
                most
            ));
        }
        if let Some(owner) = self.owners.get(sku)
            && (before.is_none_or(|before| before.id != owner.id)
                || keeps_variants && owner.sku.as_deref() != Some(sku))
        {
            let name = &owner.name;
            return Err(invalid!(
                "input-note-sku-taken",
                "the SKU `{sku}` is left out, because it belongs to `{name}`; change or remove it there first",
                sku,
                name
            ));
        }
        if !self.given.insert(sku.to_owned()) {
            return Err(invalid!(
                "input-note-sku-twice",
                "the SKU `{sku}` is in the file more than once, and only the first product or variant gets it",
                sku
            ));
        }
        Ok(())
    }
}
