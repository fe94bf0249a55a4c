//! Items with their own product, price and picture, and shipping rates that grow with the units.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::Money;
use super::drops::NewItem;

/// The maximum number of items of a drop.
pub const ITEMS_MAX: usize = 500;
/// The longest title of a drop, in characters.
pub const TITLE_MAX: usize = 200;

/// Which of a place's tax rates applies to an item.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum TaxClass {
    #[default]
    Standard,
    Reduced,
    Untaxed,
    /// A value of a newer server.
    #[serde(skip_deserializing)]
    Unknown,
}

impl TaxClass {
    pub fn is_standard(&self) -> bool {
        *self == TaxClass::Standard
    }

    /// Its name in JSON.
    pub fn as_str(self) -> &'static str {
        match self {
            TaxClass::Standard => "standard",
            TaxClass::Reduced => "reduced",
            TaxClass::Untaxed => "untaxed",
            TaxClass::Unknown => "unknown",
        }
    }

    /// The class with this name, in upper or lower case.
    pub fn named(name: &str) -> Option<Self> {
        let all = [TaxClass::Standard, TaxClass::Reduced, TaxClass::Untaxed];
        all.into_iter().find(|class| class.as_str().eq_ignore_ascii_case(name))
    }
}

/// An item of a drop, and how many units of it are for sale.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewDropItem {
    /// The item's key: 1 to 64 characters, different for each item. The SKU of a variant, or of the product, names that.
    #[schema(min_length = 1, max_length = 64, example = "L")]
    pub sku: String,
    /// Up to 1,000,000,000 units; 0 if another item has some. Required, except in a timed edition, which has no
    /// quantities, and for a `download`, which then has no limit and no count.
    #[schema(minimum = 0, maximum = 1_000_000_000)]
    pub stock: Option<u64>,
    /// How many units of `stock` come from the shelf; in an edit, of those that it adds. The others are new. If the shelf has
    /// fewer, the response is `sold_out`. When absent, the shelf gives as many as it has; 0 makes all of them new.
    #[schema(minimum = 0, maximum = 1_000_000_000)]
    pub from_shelf: Option<u64>,
    /// `true`: what the shelf lacks of `from_shelf` is taken out of the creator's other open drops, as far as it is free.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub take_over: bool,
    /// `true`: as `take_over`, but those units keep selling where they are until this drop first takes picks or orders. It
    /// then gets what is left of them. The response is `moves_at_once` if entries or early access would begin at once.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub take_over_at_opening: bool,
    /// `true`: its product is made fresh, in this drop and in later ones.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub fresh: bool,
    /// The name that `variant` has had so far. Its count and the product's variant get the new one.
    #[schema(min_length = 1, max_length = 64)]
    pub renamed_from: Option<String>,
    /// `prd_…`, one of the creator's own; the drop's product when absent. A draft is published by the drop.
    pub product_id: Option<String>,
    /// In the drop's currency. When absent, the price of its variant, or else of its product. A drop's `price` takes the
    /// place of that of its product.
    pub price: Option<Money>,
    /// `true`: `price` also becomes that of its product, or of its variant. In an edit, use `this_drop_only` instead.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub corrects_price: bool,
    /// The size or other variant, shown after the product's name. When absent, the `sku` if the product has such a variant,
    /// or if another item has the same product.
    #[schema(min_length = 1, max_length = 64, example = "Black / M")]
    pub variant: Option<String>,
    /// `pic_…`, one of its product's pictures; the first of them when absent.
    pub picture_id: Option<String>,
    /// The maximum number of units of its product that one customer may hold and buy, in all items with that product.
    /// If several of them have one, it must be the same. 0 is no limit. When absent, it is 1 in a waiting room, a draw or
    /// a protected drop whose default `per_customer_limit` would allow several.
    #[schema(minimum = 0)]
    pub product_limit: Option<u32>,
    /// What shipping each unit costs in place of the drop's rate, in the drop's currency. A destination that is dearer
    /// than the drop's cheapest adds the difference, once per parcel.
    pub postage: Option<Money>,
    /// Whether it is never shipped. It cannot have `postage` then. In a drop with `pickup`, an order that has it must be
    /// picked up, unless it is a `download`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub no_shipping: bool,
    /// Whether it is neither shipped nor picked up. This includes `no_shipping`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub download: bool,
    /// When absent, that of its product. The product takes it over if all its items have the same.
    pub tax_class: Option<TaxClass>,
}

impl NewDropItem {
    /// Whether it names more than a sku and its units.
    pub fn has_terms(&self) -> bool {
        let NewDropItem {
            sku: _,
            stock: _,
            from_shelf: _,
            take_over: _,
            take_over_at_opening: _,
            fresh: _,
            renamed_from: _,
            product_id,
            price,
            corrects_price: _,
            variant,
            picture_id,
            product_limit,
            postage,
            no_shipping,
            download,
            tax_class,
        } = self;
        product_id.is_some()
            || price.is_some()
            || variant.is_some()
            || picture_id.is_some()
            || product_limit.is_some()
            || postage.is_some()
            || *no_shipping
            || *download
            || tax_class.is_some()
    }
}

impl From<NewItem> for NewDropItem {
    fn from(NewItem { sku, stock }: NewItem) -> Self {
        NewDropItem::builder().sku(sku).stock(stock).build()
    }
}

/// `POST /v1/drops/{id}/items`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewDropItems {
    /// With skus that the drop does not have yet. A drop has at most 500 items. Required without `changes`.
    #[serde(default)]
    #[schema(max_items = 500)]
    pub items: Vec<NewDropItem>,
    /// New prices and quantities of items that the drop has, each at most once.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 500)]
    pub changes: Vec<ItemChange>,
    /// `true`: the units that `changes` remove can be sold again, and go on the shelf. Otherwise they count as `gone` once
    /// the drop has opened.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub to_shelf: bool,
    /// Changes of the items of its early access, in the same step. Once that sells, the units that they remove go on the shelf.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 500)]
    pub early_changes: Vec<ItemChange>,
    /// `false`: the units that `early_changes` remove count as `gone` instead.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub early_to_shelf: Option<bool>,
    /// `true` also gives the drop a cart, and its main drop if it is early access. When absent, its second item does.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cart: Option<bool>,
}

impl NewDropItems {
    pub fn new(items: Vec<NewDropItem>) -> Self {
        NewDropItems {
            items,
            changes: Vec::new(),
            to_shelf: false,
            early_changes: Vec::new(),
            early_to_shelf: None,
            cart: None,
        }
    }

    pub fn with_changes(self, changes: Vec<ItemChange>) -> Self {
        NewDropItems { changes, ..self }
    }
}

/// What an item of a drop is to have. Absent fields do not change.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ItemChange {
    #[schema(min_length = 1, max_length = 64, example = "L")]
    pub sku: String,
    /// Only while none of its units is held. It becomes the item's own price, in `item_details`, and those who wait for
    /// the item are told. Orders keep their price. Early access and its main drop both get it, if they had the same.
    pub price: Option<Money>,
    /// `true`: the product keeps its price. Otherwise `price` also corrects that of the product, or of its variant.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub this_drop_only: bool,
    /// The price that the seller saw. If the item has neither this nor `price`, the response is `item_changed`.
    pub expected_price: Option<Money>,
    /// All its units, including those that are held or sold, so that purchases in between do not matter. Not in a timed
    /// edition.
    #[schema(minimum = 0, maximum = 1_000_000_000)]
    pub stock: Option<u64>,
    /// How many of the units that `stock` adds come from the shelf. If the shelf has fewer, the response is `sold_out`.
    #[schema(minimum = 0, maximum = 1_000_000_000)]
    pub from_shelf: Option<u64>,
    /// `true`: what the shelf lacks of `from_shelf` is taken out of the creator's other open drops, as far as it is free.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub take_over: bool,
    /// `true`: as `take_over`, but those units keep selling where they are until this drop first takes picks or orders. It
    /// then gets what is left of them. The response is `moves_at_once` if entries or early access would begin at once.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub take_over_at_opening: bool,
    /// The stock that the seller saw. If the item has neither this nor `stock`, the response is `item_changed`.
    pub expected_stock: Option<u64>,
    /// An item that is off sale has no `available` units; those that are held can still be paid. In a drop with quantities
    /// its units are set aside, now and as they come back: `true` stops that, and a higher `stock` brings them back. There it
    /// is only possible once the drop sells, and not together with `stock`.
    pub on_sale: Option<bool>,
    /// `false` ends the wait of all who wait for the item, tells them, and lets nobody join. Open offers stay. Only once the
    /// drop sells.
    pub waitlist_open: Option<bool>,
    /// Orders keep their tax. The product takes it over if all its items have the same.
    pub tax_class: Option<TaxClass>,
    /// `true`: the creator's other open drops that have this item with its former `tax_class` are corrected too.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub in_all_drops: bool,
    /// What shipping each unit costs in place of the drop's rate. Orders that have an address keep their shipping cost.
    pub postage: Option<Money>,
    /// `true` removes its own `postage`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub usual_postage: bool,
}

/// An item whose offers keep ending unpaid, or that its seller has restricted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct BlockedItem {
    pub sku: String,
    /// Whether its unsold units were offered three times without a sale.
    pub unpaid_offers: bool,
    pub on_sale: bool,
    pub waitlist_open: bool,
}

/// What an item of a drop sells, and at what price.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct ItemDetails {
    pub sku: String,
    /// `prd_…`
    pub product_id: String,
    /// The name of the product. Empty while that is taken down, except in the responses to the creator's changes.
    pub name: String,
    /// The size or other variant, to show after `name`.
    pub variant: Option<String>,
    /// The unit price. The seller can correct it while none of its units is held.
    pub price: Money,
    /// `pic_…`: its own picture, or else the first of its product. Absent if it shows the image of its variant.
    pub picture_id: Option<String>,
    /// Without `picture_id`: the image of its variant, or else one of its product that belongs to no other variant.
    pub image_url: Option<String>,
    /// The picture to show: a path in the shop, or the URL of a picture from elsewhere. Absent without a picture.
    pub picture_url: Option<String>,
    /// The maximum number of units of its product that one customer may hold and buy.
    pub product_limit: Option<u32>,
    /// What shipping each unit costs in place of the drop's rate. A destination that is dearer than the drop's cheapest
    /// (or than its `base_postage`) adds the difference, once per parcel.
    pub postage: Option<Money>,
    /// Whether it is never shipped. In a drop with `pickup`, an order that has it must be picked up, unless it is a `download`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub no_shipping: bool,
    /// Whether it is not picked up either.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub download: bool,
    /// Absent for `standard`.
    #[serde(default, deserialize_with = "crate::rest::fallback::or_unknown")]
    #[serde(skip_serializing_if = "TaxClass::is_standard")]
    #[builder(default)]
    pub tax_class: TaxClass,
    /// Whether people wait for it, so that its available units are not for sale.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub waitlisted: bool,
    /// Whether an operator has taken its product down. It is not for sale then, and is not to be shown.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub taken_down: bool,
}

impl ItemDetails {
    /// Whether an order that has it must be picked up, in a drop that offers that. `ships` says whether the drop also ships.
    pub fn must_be_picked_up(&self, ships: bool) -> bool {
        !self.download && (self.no_shipping || !ships)
    }
}

/// What a card needs to know of the items of a drop. Items that are taken down do not count, unless all are.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct ItemSummary {
    /// The number of different products.
    pub products: u32,
    /// Of the items that can still be bought, or of all if none can.
    pub lowest_price: Money,
    /// Of the same items as `lowest_price`.
    pub highest_price: Money,
    /// The units that are for sale: without those of items that are waitlisted or taken down.
    pub available: u64,
}

/// A country or a region with its rates, in a request. The most specific one applies to an address.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ShippingRate {
    /// ISO 3166-1, two upper-case letters. `ZZ` stands for every country that is not listed.
    #[schema(pattern = "^[A-Z]{2}$", example = "DE")]
    pub country: String,
    /// A state or province of `country`, by its name or by its code in ISO 3166-2, as `CA` for `US-CA`. Addresses in that
    /// country must then name a valid one. Known for AU, BR, CA, ES, IN, IT, JP, MX and US.
    #[schema(example = "CA")]
    pub region: Option<String>,
    /// Whether nothing is shipped there. Its rates are then ignored.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub not_shipped: bool,
    /// The shipping cost of an order with one unit, in the currency of the product. Required unless `not_shipped`.
    #[serde(default = "super::destinations::no_postage")]
    pub postage: Money,
    /// What each further unit adds; 0 when absent.
    pub additional_postage: Option<Money>,
    /// The tax rate of price and shipping there, in percent, such as `19` or `8.875`; the drop's rate when absent.
    #[schema(example = "19")]
    pub tax_percent: Option<String>,
    /// The rate of items whose `tax_class` is `reduced`. When absent, they have `tax_percent`, or without that the drop's rates.
    #[schema(example = "7")]
    pub reduced_tax_percent: Option<String>,
    /// Whether shipping is free of tax there. Otherwise it has the rates of the items, in proportion to their value.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub shipping_untaxed: bool,
    /// Shipping is free if the prices of the items add up to this or more. At least 1.
    pub free_from: Option<Money>,
}

/// What each unit after the first adds to the shipping cost to a country.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct AdditionalPostage {
    /// As in `ships_to`.
    pub country: String,
    pub postage: Money,
}
