//! The messages of this module: commands, replies, rejections and events.

use minicbor::{Decode, Encode};

use super::{Product, Variant};
use crate::foundation::typed::replies;
use crate::{AccountId, Money, PictureId, ProductId, TaxClass};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Create(#[n(0)] Create),
    #[n(1)]
    Edit(#[n(0)] Edit),
    #[n(2)]
    Retire(#[n(0)] Retire),
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Create {
    #[n(0)]
    pub product_id: ProductId,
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
    /// The first one stands for the product.
    #[n(7)]
    pub pictures: Option<Vec<PictureId>>,
    #[n(8)]
    pub safety_information: Option<String>,
    #[n(9)]
    pub draft: Option<bool>,
    #[n(10)]
    pub variants: Option<Vec<Variant>>,
    #[n(11)]
    pub more_image_urls: Option<Vec<String>>,
    /// The units that are on its shelf.
    #[n(12)]
    pub counts: Option<Vec<StartingCount>>,
    #[n(13)]
    pub settings: Option<Settings>,
}

/// What the drops of a product start from. Absent fields do not change.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Settings {
    #[n(0)]
    pub fresh: Option<bool>,
    /// For all who have paid for it. An empty text removes it.
    #[n(1)]
    pub message: Option<String>,
    #[n(2)]
    pub tax_class: Option<TaxClass>,
    /// Whether a new draft is provisional.
    #[n(3)]
    pub provisional: Option<bool>,
    /// An empty text removes it.
    #[n(4)]
    pub sku: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct StartingCount {
    /// Empty for a product without variants.
    #[n(0)]
    pub variant: String,
    #[n(1)]
    pub units: u64,
}

/// Edits a product. Absent fields do not change. Drops keep the price from when they were scheduled.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Edit {
    #[n(0)]
    pub product_id: ProductId,
    #[n(1)]
    pub creator_id: AccountId,
    /// The version that the caller read; if it has changed, the edit is rejected with `Changed`.
    #[n(2)]
    pub expected_version: u64,
    #[n(3)]
    pub name: Option<String>,
    #[n(4)]
    pub description: Option<String>,
    /// Empty: removes the image.
    #[n(5)]
    pub image_url: Option<String>,
    #[n(6)]
    pub price: Option<Money>,
    #[n(7)]
    pub tags: Option<Vec<String>>,
    /// Replaces all.
    #[n(8)]
    pub pictures: Option<Vec<PictureId>>,
    /// Empty: removes it.
    #[n(9)]
    pub safety_information: Option<String>,
    /// `false` publishes the product, `true` makes it a draft again.
    #[n(10)]
    pub draft: Option<bool>,
    /// Replaces all.
    #[n(11)]
    pub variants: Option<Vec<Variant>>,
    /// Replaces all.
    #[n(12)]
    pub more_image_urls: Option<Vec<String>>,
    #[n(13)]
    pub settings: Option<Settings>,
}

/// Retires a product. Its drops and orders do not change, but show only the first of its pictures.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Retire {
    #[n(0)]
    pub product_id: ProductId,
    #[n(1)]
    pub creator_id: AccountId,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Created(#[n(0)] Product),
    #[n(1)]
    Edited(#[n(0)] Product),
    #[n(2)]
    Retired(#[n(0)] Product),
}

replies! {
    Products:
    Create(Create) -> Product { Reply::Created(product) => product }
    Edit(Edit) -> Product { Reply::Edited(product) => product }
    Retire(Retire) -> Product { Reply::Retired(product) => product }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// No such account, or it is not a creator.
    #[n(0)]
    NotACreator,
    /// No such product, or it belongs to another creator.
    #[n(1)]
    NotFound,
    /// The product was changed since the caller read it.
    #[n(2)]
    Changed {
        #[n(0)]
        version: u64,
    },
    #[n(3)]
    Retired,
    /// Empty, too long or too many.
    #[n(4)]
    BadField,
    /// The id belongs to another product.
    #[n(5)]
    IdTaken,
    /// No such picture of this creator, or it is not stored yet.
    #[n(6)]
    PictureNotFound,
    /// A product that has a drop cannot become a draft.
    #[n(7)]
    InDrop,
    /// Another product of the seller has this SKU, or this product would have it twice.
    #[n(8)]
    SkuTaken {
        #[n(0)]
        sku: String,
        #[n(1)]
        product_id: ProductId,
        /// The name of that product.
        #[n(2)]
        name: String,
    },
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Event {
    #[n(0)]
    Created {
        #[n(0)]
        product_id: ProductId,
    },
    #[n(1)]
    Edited {
        #[n(0)]
        product_id: ProductId,
    },
    #[n(2)]
    Retired {
        #[n(0)]
        product_id: ProductId,
    },
}
