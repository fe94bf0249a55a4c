//! The count of each product: where its units are, and what happens to them outside the shop.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::Time;
use super::moves::UnitsInDrop;

/// The most products that one request for shelves can name.
pub const PRODUCTS_MAX: usize = 100;

/// Where the units of a product are.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Shelf {
    /// `prd_…`
    pub product_id: String,
    /// Whether it is a one-off piece: one unit was ever made of it, or at most one of each variant.
    pub one_off: bool,
    /// One for each of its variants, and then for each other variant that has had units. Never empty.
    pub counts: Vec<ShelfCount>,
    /// Whether it is made fresh for each drop.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub fresh: bool,
    /// What those read who have paid for it. The product itself is public, and leaves it out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message_after_payment: Option<String>,
}

impl Shelf {
    /// The count of the variant that has this name, or had it.
    pub fn count(&self, variant: Option<&str>) -> Option<&ShelfCount> {
        let had_name = |count: &&ShelfCount| count.former_names.iter().any(|name| Some(name.as_str()) == variant);
        let named = self.counts.iter().find(|count| count.variant.as_deref() == variant);
        self.counts.iter().find(had_name).or(named)
    }

    /// The sum of one number over all variants.
    pub fn total(&self, units: impl Fn(&ShelfCount) -> u64) -> u64 {
        self.counts.iter().map(units).sum()
    }
}

/// The count of a product, or of one of its variants.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct ShelfCount {
    /// Absent for units without a variant.
    pub variant: Option<String>,
    /// The SKU of the variant, or of the product for units without a variant.
    pub sku: Option<String>,
    /// Without `sku`: the key of its item in its newest drop, or else in one that still offers it. Absent if that is only
    /// the name of the variant or `default`. Only in `GET /v1/me/shelves`.
    pub item_sku: Option<String>,
    /// Always `on_shelf + available + held + sold + gone`.
    pub made: u64,
    /// Free for a new drop. This includes what drops that are over have not sold.
    pub on_shelf: u64,
    /// In drops that are not over, and not held.
    pub available: u64,
    /// In carts and offers, or being paid for.
    pub held: u64,
    /// Sold in this shop, and not restocked.
    pub sold: u64,
    /// Sold elsewhere, set aside, or left over from fresh goods.
    pub gone: u64,
    /// Whether more units than `on_shelf` may be there. A change of the kind `counted` settles it.
    pub needs_check: bool,
    /// When a one-off piece was sold. Only in `GET /v1/me/shelves` with `product_ids`.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub last_sold_at: Option<Time>,
    /// Up to three drops that are not over, and have available or held units.
    pub drops: Vec<UnitsInDrop>,
    /// The units that another drop can `take_over`, by their main drops. Only in `GET /v1/me/shelves`, like the next two.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub free_in_drops: Vec<UnitsInDrop>,
    /// The units that planned drops await, by their main drops. They count where they still are.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub awaited_in_drops: Vec<UnitsInDrop>,
    /// For a fresh product, the `batch` in its newest drop.
    pub last_batch: Option<u64>,
    /// The earlier names of the variant, which drops may still use.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub former_names: Vec<String>,
}

impl ShelfCount {
    pub fn in_drops(&self) -> u64 {
        self.available + self.held
    }
}

/// Where a product has at least one unit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ShelfPlace {
    OnShelf,
    InDrop,
    /// `sold` or `gone`.
    Sold,
    /// One of its counts has `needs_check`.
    ToCheck,
}

/// Which shelves are read. Exactly one of the two is required.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ShelfQuery {
    /// Up to 100 `prd_…`, separated by commas. Those that are not the caller's are left out.
    pub product_ids: Option<String>,
    /// `drp_…`: all products of this drop.
    pub drop_id: Option<String>,
}

impl ShelfQuery {
    pub fn of_products(ids: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        let ids: Vec<String> = ids.into_iter().map(|id| id.as_ref().to_owned()).collect();
        ShelfQuery { product_ids: Some(ids.join(",")), drop_id: None }
    }

    pub fn of_drop(id: impl AsRef<str>) -> Self {
        ShelfQuery { product_ids: None, drop_id: Some(id.as_ref().to_owned()) }
    }
}

/// The shelves of several products.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct Shelves {
    /// `false` until a shop that was upgraded has counted the units of its drops. `items` is empty until then.
    pub counted: bool,
    pub items: Vec<Shelf>,
    /// With `drop_id`: one for each of the drop's items, in their order.
    pub drop_items: Vec<ItemOnShelf>,
}

impl Shelves {
    pub fn of_product(&self, product_id: &str) -> Option<&Shelf> {
        self.items.iter().find(|shelf| shelf.product_id == product_id)
    }

    /// The count that an item of the drop belongs to.
    pub fn of_item(&self, sku: &str) -> Option<&ShelfCount> {
        let item = self.drop_items.iter().find(|item| item.sku == sku)?;
        self.of_product(&item.product_id)?.count(item.variant.as_deref())
    }
}

/// The count that an item of a drop belongs to, and what a duplicate or a swap can have of it.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct ItemOnShelf {
    pub sku: String,
    /// `prd_…`
    pub product_id: String,
    pub variant: Option<String>,
    pub one_off: bool,
    /// What a duplicate has: all units that the drop and its early access had. For a one-off piece it is 1 if the piece is
    /// on the shelf, and otherwise 0.
    pub quantity: u64,
    /// The last quantity above 0 that was planned for it, here or in the runs before. Changes after the opening do not count.
    #[serde(default)]
    #[builder(default)]
    pub batch: u64,
    /// What the drop has not sold and is still on the shelf. It is 0 until the drop is over.
    pub left: u64,
    pub on_shelf: u64,
    /// What a swap can take from the shelf and from other drops, besides the drop's own units.
    pub free_elsewhere: u64,
}

/// What has happened to units outside the shop.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ShelfChangeKind {
    /// Takes free units from the shelf, or else from drops. Fresh goods leave only the drop that is being sold or handed over.
    SoldElsewhere,
    /// Puts units on the shelf that were gone, or else sold.
    CameBack,
    /// Puts new units on the shelf.
    MadeMore,
    /// Sets the number on the shelf.
    Counted,
}

/// `POST /v1/products/{id}/shelf`.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ShelfChange {
    pub kind: ShelfChangeKind,
    /// As in the product's `counts`.
    #[schema(max_length = 64, example = "Black / M")]
    pub variant: Option<String>,
    /// At least 1, which is the default. For `counted` it is required, and can be 0.
    #[schema(minimum = 0, maximum = 1_000_000_000)]
    pub units: Option<u64>,
    /// For `sold_elsewhere`: if no unit is free, take one that a buyer holds and has not begun to pay for.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub cancel_hold: bool,
    /// For `counted`: the `on_shelf` that the seller saw. If it has changed since, the response is `item_changed`.
    pub expected: Option<u64>,
    /// For `came_back`: the drop that has sold the units. While it is open they go on sale there, and first to its waitlist.
    /// With `last`, gone units return to the drop or the shelf that they left, the latest first. Sold ones go to the newest
    /// open drop that has sold any.
    ///
    /// For `sold_elsewhere`: the drop that the units leave first. Fresh goods leave no other.
    pub drop_id: Option<String>,
}

impl ShelfChange {
    /// The `drop_id` that stands for the place where the units were last.
    pub const LAST_DROP: &str = "last";
}
