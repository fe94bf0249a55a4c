//! Search over the products.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::drops::Item;
use super::{Consistency, Money, Time, Wide};

/// The status of a product in its current or next drop. It is sold out as soon as its own items are.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum FoundStatus {
    /// It has no drop, or only cancelled ones.
    None,
    Upcoming,
    Live,
    Paused,
    SoldOut,
    Ended,
}

/// The sort order. Ties are sorted newest first. The price is taken from the product's current or next drop, or else
/// from the product.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub enum SearchSort {
    /// What is on sale or coming first, and of that the best matches; without `q` the newest.
    #[default]
    #[serde(rename = "relevance")]
    Relevance,
    #[serde(rename = "newest")]
    Newest,
    /// The cheapest first, by minor units: `currency` restricts the results to comparable prices.
    #[serde(rename = "price")]
    Price,
    /// The most expensive first.
    #[serde(rename = "-price")]
    PriceDescending,
    /// By when the current or next drop starts; products without one last.
    #[serde(rename = "starts_at")]
    StartsAt,
}

/// What is searched for.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct SearchProducts {
    /// Words that must all be in the name, the tags, the variants, the title of a drop, the creator's name or the
    /// description, in any form; the last one may be the beginning of a word. Except in the last two, a word may be the
    /// end of a compound. In scripts without spaces a word is found anywhere. `"a phrase"`, `-without`, `tag:…` and
    /// `creator:…` are understood. When hardly anything is found, words of four letters may have one wrong letter, and
    /// words of eight two. A word that no product has is ignored, unless it is quoted or nothing else is left. Text
    /// after 256 letters or 16 words is ignored.
    pub q: Option<String>,
    /// Only products of this creator.
    pub creator_id: Option<String>,
    /// Only products with this tag; case is ignored.
    pub tag: Option<String>,
    /// Only products whose current or next drop has this status.
    #[param(inline)]
    pub status: Option<FoundStatus>,
    /// The minimum price, in minor units of `currency`, or of any currency if that is absent.
    pub price_min: Option<u64>,
    /// The maximum price, in the same units.
    pub price_max: Option<u64>,
    /// Only products that can be bought now, or only products that cannot. The latter include draws that have not taken
    /// place.
    pub in_stock: Option<bool>,
    /// `relevance` when absent.
    #[param(inline)]
    pub sort: Option<SearchSort>,
    /// The page size, 1 to 100; 20 when absent.
    #[param(minimum = 1, maximum = 100, default = 20)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page, of the same search, from any node; the first page when absent. It has up
    /// to 2,000 characters. Each product that matches from the first page to the last is on exactly one of them.
    pub cursor: Option<String>,
    /// `local` when absent.
    #[param(inline)]
    pub consistency: Option<Consistency>,
    /// Only products priced in this currency: three upper-case letters.
    #[param(example = "EUR")]
    pub currency: Option<String>,
    /// Lets creators take turns: the first product of each, in the sort order, then the second of each, and so on. Such a
    /// search has one page, and takes no `cursor`. Without `q` and `tag`, one product stands for a drop of several.
    pub mix_creators: Option<bool>,
}

/// A page of search results. Products and drops are current; the index only selects them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[schema(as = CatalogPage)]
#[non_exhaustive]
pub struct SearchPage {
    /// At most `limit` entries, and fewer where some have changed since they were indexed.
    pub items: Vec<FoundProduct>,
    /// Whether there is a next page.
    pub has_more: bool,
    /// What to send as `cursor` for the next page; null on the last.
    #[schema(required)]
    pub next_cursor: Option<String>,
    /// The log index that the search index reflects.
    pub indexed_index: Wide,
    /// How many products the index has for this search, on all pages.
    pub total: u64,
    /// Facets of all results, as of the index; on the first page only.
    #[schema(required)]
    pub facets: Option<Facets>,
    /// The node's time when it responded, to count down against.
    #[schema(value_type = String, format = DateTime)]
    pub server_time: Time,
    /// The words of `q` that no product has, as they were typed. The results are those for the other words.
    #[serde(default)]
    #[builder(default)]
    pub ignored_words: Vec<String>,
    /// At most three drops of this page's products whose titles have all the words; on the first page only.
    #[serde(default)]
    #[builder(default)]
    pub drops: Vec<TitleMatch>,
}

/// A drop that was found by its title.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct TitleMatch {
    /// `drp_…`
    pub id: String,
    pub title: String,
    pub creator_name: String,
    /// That of the whole drop.
    pub status: FoundStatus,
    /// `true` if its status is `sold_out`, but not all units are paid for, so that some may come back. Absent otherwise.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub all_in_carts: Option<bool>,
    /// As in the drop. Absent without a picture.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture_url: Option<String>,
}

/// A product that was found.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FoundProduct {
    /// `prd_…`
    pub id: String,
    /// `usr_…`
    pub creator_id: String,
    pub creator_name: String,
    pub name: String,
    pub description: String,
    /// The link to a picture elsewhere. Null without one, also if `pictures` has uploads, which are shown in its place.
    #[schema(required)]
    pub image_url: Option<String>,
    /// The unit price.
    pub price: Money,
    pub tags: Vec<String>,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// The drop that it is sold in now; else the next one; else the last one that ended. Null without any.
    #[schema(required)]
    pub drop: Option<FoundDrop>,
    pub highlights: Highlights,
    /// `pic_…`, the first is the main picture. Each is served at `/pictures/{id}/960`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub pictures: Vec<String>,
    /// The picture to show: a path in the shop, or the URL of a picture from elsewhere. Absent without a picture.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture_url: Option<String>,
}

/// The current or next drop of a product.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FoundDrop {
    /// `drp_…`
    pub id: String,
    pub status: FoundStatus,
    /// Whether a unit can be bought now.
    pub purchasable: bool,
    /// The product's lowest unit price in the drop, among its items that are left if there are any.
    pub price: Money,
    #[schema(value_type = String, format = DateTime)]
    pub starts_at: Time,
    /// Null for a drop without an end time.
    #[schema(value_type = Option<String>, format = DateTime, required)]
    pub ends_at: Option<Time>,
    /// Those of this product, in the drop's order. In a timed edition, each has a `stock` of 1,000,000,000.
    pub items: Vec<Item>,
    /// When entries close, while the units wait for a draw; nothing can be bought meanwhile.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime)]
    pub draw_at: Option<Time>,
}

/// What was searched for, in `<mark>`. Everything else is escaped: the texts are safe to put into a page.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Highlights {
    pub name: Option<String>,
    /// A part of the description.
    pub description: Option<String>,
    pub creator_name: Option<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tags: Vec<String>,
}

/// Result counts by attribute, largest first.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Facets {
    /// The top 20.
    pub creator: Vec<CreatorCount>,
    /// The top 20.
    pub tag: Vec<TagCount>,
    pub status: Vec<StatusCount>,
    /// In the order of the prices, in minor units of whatever currency.
    pub price: Vec<PriceCount>,
    /// The same for each currency.
    #[serde(default)]
    pub currency: Vec<CurrencyCount>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CreatorCount {
    /// `usr_…`
    pub id: String,
    pub name: String,
    pub count: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TagCount {
    /// In lower case.
    pub tag: String,
    pub count: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct StatusCount {
    pub status: FoundStatus,
    pub count: u64,
}

/// Prices from `min` to `max`, both included, in minor units.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PriceCount {
    pub min: u64,
    /// Null if there is no upper bound.
    #[schema(required)]
    pub max: Option<u64>,
    pub count: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CurrencyCount {
    /// As in ISO 4217.
    pub currency: String,
    pub count: u64,
    /// In the order of the prices.
    pub price: Vec<PriceCount>,
}

/// Suggestions for a search field, while its user types.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct SuggestNames {
    /// What was typed so far.
    pub q: String,
}

/// Names with this prefix, best match first, without duplicates.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Suggestions {
    /// At most 10.
    pub items: Vec<Suggestion>,
    /// The log index that the search index reflects.
    pub indexed_index: Wide,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Suggestion {
    pub name: String,
    /// `prd_…`, the best product of this name.
    pub product_id: String,
}

/// `GET /v1/me/followed_products`: live products of followed creators, then upcoming ones.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[non_exhaustive]
pub struct FollowedProducts {
    pub items: Vec<FoundProduct>,
}

impl FollowedProducts {
    pub fn new(items: Vec<FoundProduct>) -> Self {
        FollowedProducts { items }
    }
}
