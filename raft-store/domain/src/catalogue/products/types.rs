//! The stored row and its limits.

use std::collections::BTreeSet;

use minicbor::{Decode, Encode};

use crate::values::length;
use crate::{AccountId, FatalError, Money, PRICE_MAX, PictureId, ProductId, TaxClass, Timestamp, Unshipped, View};

/// The longest name, in characters.
pub const NAME_MAX: usize = 200;
/// The longest description, in characters.
pub const DESCRIPTION_MAX: usize = 20_000;
/// The longest safety information, in characters.
pub const SAFETY_INFORMATION_MAX: usize = 2_000;
/// The longest message for buyers, in characters.
pub const MESSAGE_MAX: usize = 2_000;
/// The longest image URL, in characters.
pub const IMAGE_URL_MAX: usize = 2_000;
/// The maximum number of tags of a product.
pub const TAGS_MAX: usize = 16;
/// The longest tag, in characters.
pub const TAG_MAX: usize = 64;
/// The maximum number of pictures of a product.
pub const PICTURES_MAX: usize = 8;
/// The maximum number of image URLs of a product, besides the first.
pub const MORE_IMAGES_MAX: usize = 24;
/// The maximum number of variants of a product.
pub const VARIANTS_MAX: usize = 250;
/// The longest name of a variant, in characters. It fits into the SKU of a drop's item.
pub const VARIANT_NAME_MAX: usize = 64;
/// The longest image URL of a variant, in characters. It is shorter than others, because a product has many variants.
pub const VARIANT_IMAGE_URL_MAX: usize = 500;

/// A size, a colour or a combination such as `Black / M`. Drops are planned from variants, and their items take
/// only the image from the variant of the same name.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Variant {
    #[n(0)]
    pub name: String,
    /// In the product's currency. Absent if it costs what the product costs.
    #[n(1)]
    pub price: Option<Money>,
    #[n(2)]
    pub image_url: Option<String>,
    /// In an edit, an absent SKU stays as it is, and an empty one is removed.
    #[n(3)]
    pub sku: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Product {
    #[n(0)]
    pub id: ProductId,
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub name: String,
    #[n(3)]
    pub description: String,
    #[n(4)]
    pub image_url: Option<String>,
    /// Of one unit.
    #[n(5)]
    pub price: Money,
    #[n(6)]
    pub tags: Vec<String>,
    #[n(7)]
    pub created_at: Timestamp,
    /// The log index of the last change.
    #[n(8)]
    pub version: u64,
    #[n(9)]
    pub retired: bool,
    /// The first one stands for it. Absent for none.
    #[n(10)]
    pub pictures: Option<Vec<PictureId>>,
    /// The manufacturer and safety warnings.
    #[n(11)]
    pub safety_information: Option<String>,
    /// Absent for `false`.
    #[n(12)]
    pub draft: Option<bool>,
    /// Absent for none.
    #[n(13)]
    pub variants: Option<Vec<Variant>>,
    /// The images after `image_url`. Absent for none.
    #[n(14)]
    pub more_image_urls: Option<Vec<String>>,
    /// What its items were last given in a drop.
    #[n(15)]
    pub tax_class: TaxClass,
    /// Whether it is made fresh for each drop. Absent until the seller has said so of the product, and not only of a
    /// series.
    #[n(16)]
    pub fresh: Option<bool>,
    #[n(17)]
    pub delivery: Option<Box<Delivery>>,
    /// When it is deleted, while it is a provisional draft.
    #[n(18)]
    pub expires_at: Option<Timestamp>,
    /// Absent for `false`.
    #[n(19)]
    pub unlisted: Option<bool>,
    /// The seller's own article number. It also stands for the variants that have none.
    #[n(20)]
    pub sku: Option<String>,
}

/// How a product reaches its buyers, as its last drop had it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Delivery {
    #[n(0)]
    pub no_shipping: Option<Unshipped>,
    /// For each unit, in place of a drop's rates.
    #[n(1)]
    pub postage: Option<Money>,
    /// Only for those who have paid for it.
    #[n(2)]
    pub message: Option<String>,
    /// Earlier orders do not show the message, which may be the link to an event that they were not for.
    #[n(3)]
    pub message_since: Option<Timestamp>,
}

impl Product {
    pub fn delivery(&self) -> Delivery {
        self.delivery.as_deref().cloned().unwrap_or_default()
    }

    pub(crate) fn set_delivery(&mut self, delivery: Delivery) {
        self.delivery = if delivery == Delivery::default() { None } else { Some(Box::new(delivery)) };
    }

    /// The message for an order that was placed at this time.
    pub fn message_for(&self, ordered_at: Timestamp) -> Option<&str> {
        let delivery = self.delivery.as_deref()?;
        if delivery.message_since > Some(ordered_at) { None } else { delivery.message.as_deref() }
    }

    /// Whether it is hidden because it has not been published.
    pub fn is_draft(&self) -> bool {
        self.draft == Some(true)
    }

    /// Whether only unlisted drops have sold it since it was a draft. It can be read by its id, and is in no public list.
    pub fn is_unlisted(&self) -> bool {
        self.unlisted == Some(true)
    }

    /// The first one stands for it.
    pub fn pictures(&self) -> &[PictureId] {
        self.pictures.as_deref().unwrap_or_default()
    }

    pub fn variants(&self) -> &[Variant] {
        self.variants.as_deref().unwrap_or_default()
    }

    pub fn more_image_urls(&self) -> &[String] {
        self.more_image_urls.as_deref().unwrap_or_default()
    }

    /// The price of the variant with this name, or else the product's.
    pub fn price_of(&self, variant: &str) -> Money {
        let variant = self.variants().iter().find(|known| known.name == variant);
        variant.and_then(|variant| variant.price).unwrap_or(self.price)
    }

    /// Its own SKU and those of its variants.
    pub fn skus(&self) -> impl Iterator<Item = &str> {
        let of_variants = self.variants().iter().filter_map(|variant| variant.sku.as_deref());
        self.sku.as_deref().into_iter().chain(of_variants)
    }

    /// The SKU of the variant with this name, or of the product for an empty name.
    pub fn sku_of(&self, variant: &str) -> Option<&str> {
        if variant.is_empty() {
            return self.sku.as_deref();
        }
        self.variants().iter().find(|known| known.name == variant)?.sku.as_deref()
    }

    pub fn variant_with_sku(&self, sku: &str) -> Option<&Variant> {
        self.variants().iter().find(|variant| variant.sku.as_deref() == Some(sku))
    }

    /// The image of the variant with this name, if it has its own.
    pub fn image_url_of(&self, variant: &str) -> Option<&str> {
        self.variants().iter().find(|known| known.name == variant)?.image_url.as_deref()
    }

    /// The first image that belongs to no variant, and so can stand for any of them.
    pub fn shared_image_url(&self) -> Option<&str> {
        let is_shared = |url: &&String| self.variants().iter().all(|variant| variant.image_url.as_ref() != Some(*url));
        self.image_url.iter().chain(self.more_image_urls()).find(is_shared).map(String::as_str)
    }

    pub fn has_variant_images(&self) -> bool {
        self.variants().iter().any(|variant| variant.image_url.is_some())
    }

    fn has_valid_variants(&self) -> bool {
        let mut names = BTreeSet::new();
        let is_price = |price: Money| price.currency == self.price.currency && price.amount <= PRICE_MAX;
        self.variants().len() <= VARIANTS_MAX
            && self.variants().iter().all(|Variant { name, price, image_url, .. }| {
                (1..=VARIANT_NAME_MAX).contains(&name.chars().count())
                    && !name.contains(char::is_control)
                    && price.is_none_or(is_price)
                    && image_url.as_ref().is_none_or(|url| (1..=VARIANT_IMAGE_URL_MAX).contains(&url.chars().count()))
                    && names.insert(name)
            })
    }

    pub(super) fn is_well_formed(&self, view: &dyn View) -> Result<bool, FatalError> {
        let pictures = self.pictures();
        let is_valid = !self.name.is_empty()
            && self.image_url.as_ref().is_none_or(|url| !url.is_empty())
            && self.price.amount <= PRICE_MAX
            && self.tags.len() <= TAGS_MAX
            && self.tags.iter().all(|tag| is_tag(tag))
            && self.has_valid_variants()
            && self.skus().all(super::is_sku)
            && self.more_image_urls().len() <= MORE_IMAGES_MAX
            && self.more_image_urls().iter().all(|url| (1..=IMAGE_URL_MAX).contains(&url.chars().count()))
            && pictures.len() <= PICTURES_MAX
            && pictures.iter().enumerate().all(|(at, picture)| !pictures[..at].contains(picture));
        Ok(is_valid
            && length::at_most(view, NAME_MAX, &self.name)?
            && length::at_most(view, DESCRIPTION_MAX, &self.description)?
            && length::each_at_most(view, SAFETY_INFORMATION_MAX, self.safety_information.as_deref())?
            && length::each_at_most(view, MESSAGE_MAX, self.delivery().message.as_deref())?
            && length::each_at_most(view, IMAGE_URL_MAX, self.image_url.as_deref())?
            && length::each_at_most(view, TAG_MAX, self.tags.iter().map(String::as_str))?)
    }
}

/// Whether a text is a valid tag: not empty, not too long, no control characters (a zero byte terminates the tag in
/// index keys).
pub fn is_tag(tag: &str) -> bool {
    (1..=TAG_MAX).contains(&tag.chars().count()) && !tag.chars().any(char::is_control)
}
