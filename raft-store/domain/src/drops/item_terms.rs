//! What each item of a drop sells, and at what price. Since state version 5.
//!
//! The terms are part of the drop and not of its stock, which every purchase writes.

use minicbor::{Decode, Encode};

use super::Drop;
use crate::{Money, PictureId, ProductId};

/// The longest title of a drop, in characters.
pub const TITLE_MAX: usize = 200;

/// The product and price of one item.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ItemTerms {
    #[n(0)]
    pub sku: String,
    #[n(1)]
    pub product_id: ProductId,
    /// In the drop's currency.
    #[n(2)]
    pub price: Money,
    /// Shown after the product's name.
    #[n(3)]
    pub variant: Option<String>,
    /// Shown while it is one of the product's pictures, and else the first of them.
    #[n(4)]
    pub picture_id: Option<PictureId>,
    /// The units of the product that one account may hold or buy. All items of a product have the same.
    #[n(5)]
    pub product_limit: Option<u32>,
    /// Whether its product is taken down. Absent for `false`, and in commands.
    #[n(6)]
    pub taken_down: Option<bool>,
}

impl ItemTerms {
    pub fn is_taken_down(&self) -> bool {
        self.taken_down == Some(true)
    }
}

impl Drop {
    /// Whether its orders can have several lines.
    pub fn has_cart(&self) -> bool {
        self.options.cart == Some(true)
    }

    /// The terms of all items, in the order of the stock. Empty if each is a variant of the drop's product at the drop's
    /// price.
    pub fn item_terms(&self) -> &[ItemTerms] {
        self.options.item_terms.as_deref().unwrap_or_default()
    }

    pub fn terms_of(&self, sku: &str) -> Option<&ItemTerms> {
        self.item_terms().iter().find(|terms| terms.sku == sku)
    }

    /// The product and unit price of the item at this index in the stock.
    pub fn product_and_price(&self, item: usize) -> (ProductId, Money) {
        self.item_terms().get(item).map_or((self.product_id, self.unit_price), |terms| (terms.product_id, terms.price))
    }

    /// What to show after the product's name for an item, if anything.
    pub fn variant_name<'a>(&'a self, sku: &'a str) -> Option<&'a str> {
        match self.terms_of(sku) {
            Some(terms) => terms.variant.as_deref(),
            None => Some(sku).filter(|sku| *sku != "default"),
        }
    }
}
