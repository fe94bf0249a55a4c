//! The rows of the items that a drop has. Operators get the same, only to read.

use std::collections::HashMap;

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::input::parse_count;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::drops::{DropStats, DropStatus, Item};
use livedrop_proto::rest::items::ItemDetails;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sales::SalesSummary;
use livedrop_proto::rest::shelf::{ShelfCount, ShelfQuery};
use livedrop_translations::{t, text};
use serde::Deserialize;

use super::edits::{self, Edits};
use super::is_open;
use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::added_units::{Kind, Supply};
use crate::studio::field_errors::FieldErrors;
use crate::studio::revenue;
use crate::studio::wording::item_details;
use crate::views::early_access;
use crate::views::product_image::ProductImage;

/// A longer table can be searched.
const UNSEARCHED_MAX: usize = 30;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ItemParams {
    q: String,
    /// Shows only this item.
    sku: String,
}

impl ItemParams {
    pub fn chosen_item<'a>(&self, listed: &'a Listed<'_>) -> Option<&'a ListedItem> {
        listed.items.iter().find(|item| item.details.sku == self.sku)
    }

    pub fn url(&self, path: &str) -> String {
        if self.q.is_empty() { path.to_owned() } else { format!("{path}?q={}", format::percent_encode(&self.q)) }
    }
}

/// A drop's items as they are now.
pub struct Listed<'a> {
    pub drop: &'a Drop,
    pub items: Vec<ListedItem>,
    /// Whether the drop or its early access has opened, so that a quantity is a count and no longer a plan.
    pub has_opened: bool,
}

pub struct ListedItem {
    pub index: usize,
    pub details: ItemDetails,
    /// The units in the drop itself.
    pub own: Item,
    /// With those of its early access, so that their move at the opening changes nothing.
    pub counts: Item,
    /// The stock in `counts`. In a timed edition it is 1 while the item is on sale, and else 0.
    pub quantity: u64,
    /// The part of that which is neither sold nor held.
    pub left: u64,
    /// Whether some of them still sell elsewhere, so that the drop may get fewer.
    pub is_awaited: bool,
    /// The people who wait for it.
    pub waiting: u64,
    /// What it has sold for, after refunds. Only for the creator.
    revenue: Option<Money>,
    /// The sold units that were refunded and not restocked. Only for the creator.
    pub refunded: u64,
    /// The count of its product or variant, and what the shelf can add to it. Only for the creator.
    pub shelf_count: Option<ShelfCount>,
    pub supply: Option<Supply>,
}

impl<'a> Listed<'a> {
    pub async fn load(context: &RequestContext, drop: &'a Drop) -> Result<Self, PageError> {
        Ok(Listed::new(drop, &early_access::load_stats(context, drop, None).await?))
    }

    pub fn new(drop: &'a Drop, stats: &DropStats) -> Self {
        let mut items = Vec::with_capacity(drop.items.len());
        for (index, (own, details)) in drop.items.iter().zip(item_details(drop).into_owned()).enumerate() {
            let with_early = stats.items.get(index).filter(|it| it.sku == own.sku && drop.early_drop_id.is_some());
            let counts = with_early.unwrap_or(own).clone();
            items.push(ListedItem {
                index,
                details,
                own: own.clone(),
                quantity: if drop.is_timed_edition() { u64::from(own.available > 0) } else { counts.stock },
                left: if drop.is_timed_edition() { u64::from(own.available > 0) } else { counts.available },
                is_awaited: drop.awaited_units.iter().any(|awaited| awaited.sku == own.sku),
                counts,
                waiting: stats.waiting_per_item.get(index).copied().filter(|_| is_open(drop)).unwrap_or_default(),
                revenue: None,
                refunded: 0,
                shelf_count: None,
                supply: None,
            });
        }
        Listed { drop, items, has_opened: drop.status != DropStatus::Upcoming }
    }

    /// As [`load`](Self::load), for the drop's creator.
    pub async fn for_creator(context: &RequestContext, drop: &'a Drop) -> Result<Self, PageError> {
        let (listed, summary) = tokio::try_join!(Listed::load(context, drop), revenue::of_drop(context, &drop.id))?;
        let mut listed = listed.with_sales(summary.as_ref());
        if drop.is_timed_edition() {
            return Ok(listed);
        }
        if !listed.has_opened
            && let Some(early_id) = &drop.early_drop_id
        {
            listed.has_opened = context.api().get(op::ReadDrop::new(early_id)).await?.status != DropStatus::Upcoming;
        }

        let shelves = context.api().get(op::ListShelves::new().with_query(ShelfQuery::of_drop(&drop.id))).await?;
        let main_id = drop.main_drop_id.as_ref().unwrap_or(&drop.id);
        let mut left_of_products: HashMap<String, u64> = HashMap::new();
        for item in &listed.items {
            *left_of_products.entry(item.details.product_id.clone()).or_default() += item.left;
        }

        for item in &mut listed.items {
            let Some(shelf) = shelves.of_product(&item.details.product_id) else { continue };
            let Some(count) = shelves.of_item(&item.details.sku) else { continue };
            let own_units = left_of_products[&item.details.product_id];
            item.supply = Some(Supply::of(shelf, count.variant.as_deref(), main_id, own_units));
            item.shelf_count = Some(count.clone());
        }
        Ok(listed)
    }

    pub fn with_sales(mut self, summary: Option<&SalesSummary>) -> Self {
        let Some(sales) = summary.and_then(|summary| summary.items.as_ref()) else { return self };
        let by_sku: HashMap<&str, _> = sales.iter().map(|sales| (sales.sku.as_str(), sales)).collect();
        for item in &mut self.items {
            let sales = by_sku.get(item.details.sku.as_str());
            item.revenue = sales.map(|sales| sales.amount.clone()).filter(|money| money.amount > 0);
            item.refunded = item.counts.sold.saturating_sub(sales.map_or(0, |sales| sales.units));
        }
        self
    }
}

impl ListedItem {
    pub fn image_url(&self, width: u32) -> String {
        let image = ProductImage {
            image_url: self.details.image_url.as_deref(),
            pictures: self.details.picture_id.as_slice(),
            ..ProductImage::default()
        };
        image.url(width)
    }

    pub fn name(&self) -> String {
        match &self.details.variant {
            _ if self.details.name.is_empty() => self.details.sku.clone(),
            Some(variant) => format!("{} · {variant}", self.details.name),
            None => self.details.name.clone(),
        }
    }

    fn matches(&self, wanted: &str) -> bool {
        [&self.name(), &self.details.sku].iter().any(|text| text.to_lowercase().contains(wanted))
    }

    /// `7 sold · 2 available · 1 reserved`
    fn figures(&self, drop: &Drop, is_editable: bool) -> String {
        let counted = |id, count: u64| text(id).with("count", count).to_string();
        let mut parts = Vec::new();
        if !is_editable {
            parts.push(format::money(&self.details.price));
        }
        let sold = self.counts.sold - self.refunded;
        if let Some(sum) = &self.revenue {
            parts.push(text("table-sold-for").with("count", sold).with("amount", format::money(sum)).to_string());
        } else if sold > 0 {
            parts.push(counted("edition-sold", sold));
        }
        parts.extend((self.refunded > 0).then(|| counted("sales-units-refunded", self.refunded)));
        if self.is_awaited {
            parts.push(counted("stock-up-to", self.counts.available));
        } else if !drop.is_timed_edition() && !self.counts.is_unlimited() && self.counts.available > 0 {
            parts.push(counted(if is_open(drop) { "stock-available" } else { "table-unsold" }, self.counts.available));
        }
        parts.extend((self.counts.held > 0).then(|| counted("items-reserved", self.counts.held)));
        parts.extend((self.waiting > 0).then(|| counted("watch-waiting", self.waiting)));
        if self.details.no_shipping && (!drop.ships_to.is_empty() || drop.pickup.is_some()) {
            parts.push(t("table-no-shipping").to_owned());
        } else if let Some(postage) = self.details.postage.as_ref().filter(|_| !drop.ships_to.is_empty()) {
            parts.push(text("table-own-shipping").with("amount", format::money(postage)).to_string());
        }
        parts.join(" · ")
    }
}

#[derive(Template)]
#[template(path = "studio/drop/item_table.html")]
pub struct ItemTable {
    /// The search has a form of its own, which the page puts outside of the table's.
    pub search: Option<Search>,
    is_edition: bool,
    is_for_operator: bool,
    /// Whether it is on the page of its only row's item, which has the photo and the name.
    is_single: bool,
    /// Whether its prices never reach the products.
    pub is_unlisted: bool,
    /// Whether the box is ticked that keeps prices from the products. Absent if nothing can change.
    pub this_drop_only: Option<bool>,
    /// Whether the box is ticked that keeps on the shelf what is taken off. Absent if nothing can go there.
    pub to_shelf: Option<bool>,
    has_opened: bool,
    currency: String,
    rows: Vec<Row>,
}

impl HtmlSafe for ItemTable {}

#[derive(Template)]
#[template(path = "studio/drop/item_search.html")]
pub struct Search {
    path: String,
    query: String,
}

impl HtmlSafe for Search {}

impl Search {
    /// For the page of a drop, which shows all items as photos.
    pub fn of_long(drop: &Drop) -> Option<Search> {
        (drop.items.len() > UNSEARCHED_MAX).then(|| Search { path: super::url(&drop.id), query: String::new() })
    }
}

struct Row {
    index: usize,
    name: String,
    url: String,
    thumbnail: String,
    figures: String,
    is_taken_down: bool,
    /// Absent if it cannot change.
    cells: Option<Cells>,
}

struct Cells {
    shown: String,
    price: Input,
    present_price: String,
    quantity: Input,
    in_drop: u64,
    is_download: bool,
    is_unlimited: bool,
    supply: Supply,
    split: String,
    error: String,
}

struct Input {
    name: String,
    value: String,
    is_invalid: bool,
}

impl ItemTable {
    fn quantity_label(&self) -> &'static str {
        if self.has_opened { t("table-quantity") } else { t("planner-quantity") }
    }

    pub fn for_operator(listed: &Listed, params: &ItemParams) -> Self {
        let path = format!("/ops/drops/{}/items", listed.drop.id);
        let url_of = |item: &ItemDetails| format!("/ops/takedowns/{}", item.product_id);
        ItemTable { is_for_operator: true, is_single: false, ..ItemTable::new(listed, params, path, url_of, |_| None) }
    }

    pub(super) fn for_creator(listed: &Listed, params: &ItemParams, edits: &Edits, errors: &FieldErrors) -> Self {
        let drop = listed.drop;
        let is_editable = is_open(drop);
        let cells = |item: &ListedItem| {
            let edit = edits.of(&item.details.sku);
            let price_name = edits::price_field(item.index);
            let units_name = edits::units_field(item.index);
            let error = [&price_name, &units_name].map(|name| errors.of(name)).into_iter().flatten();
            let error = error.collect::<Vec<_>>().join(" ");
            let input = |name: String, typed: Option<&String>, present: String| Input {
                is_invalid: errors.of(&name).is_some(),
                name,
                value: typed.cloned().unwrap_or(present),
            };
            let present_price = format::plain_amount(&item.details.price);
            let is_unlimited = item.counts.is_unlimited() && !drop.is_timed_edition();
            let left = if is_unlimited { String::new() } else { item.left.to_string() };
            let quantity = input(units_name, edit.and_then(|edit| edit.quantity.as_ref()), left);
            let added = parse_count(&quantity.value).unwrap_or_default().saturating_sub(item.left);
            let supply = item.supply.clone().unwrap_or_default();
            (is_editable && !item.details.taken_down).then(|| Cells {
                shown: edits::shown(item),
                price: input(price_name, edit.and_then(|edit| edit.price.as_ref()), present_price.clone()),
                present_price,
                quantity,
                in_drop: item.left,
                is_download: item.details.download,
                is_unlimited,
                split: supply.split(added),
                supply,
                error,
            })
        };
        let url_of = |item: &ItemDetails| super::item_url(&drop.id, &item.sku);
        let table = ItemTable::new(listed, params, super::url(&drop.id), url_of, cells);
        let keeps = |cells: &Cells| cells.supply.kind != Kind::Fresh && !cells.is_unlimited;
        let has_goods_that_keep =
            !table.is_edition && table.rows.iter().filter_map(|row| row.cells.as_ref()).any(keeps);
        ItemTable {
            is_unlisted: drop.is_unlisted(),
            this_drop_only: is_editable.then_some(edits.this_drop_only),
            to_shelf: (listed.has_opened && has_goods_that_keep).then_some(edits.to_shelf),
            ..table
        }
    }

    fn new(
        listed: &Listed,
        params: &ItemParams,
        path: String,
        url_of: impl Fn(&ItemDetails) -> String,
        cells: impl Fn(&ListedItem) -> Option<Cells>,
    ) -> Self {
        let drop = listed.drop;
        let wanted = params.q.trim().to_lowercase();
        let chosen = params.chosen_item(listed);
        let is_shown = |item: &&ListedItem| match chosen {
            Some(chosen) => item.index == chosen.index,
            None => item.matches(&wanted),
        };
        let rows = listed.items.iter().filter(is_shown).map(|item| {
            let details = &item.details;
            let cells = cells(item);
            Row {
                index: item.index,
                name: item.name(),
                url: url_of(details),
                thumbnail: item.image_url(160),
                figures: item.figures(drop, cells.is_some()),
                is_taken_down: details.taken_down,
                cells,
            }
        });
        let has_search = listed.items.len() > UNSEARCHED_MAX || !wanted.is_empty();
        ItemTable {
            search: has_search.then(|| Search { path, query: params.q.clone() }),
            is_edition: drop.is_timed_edition(),
            is_for_operator: false,
            is_single: chosen.is_some(),
            is_unlisted: false,
            this_drop_only: None,
            to_shelf: None,
            has_opened: listed.has_opened,
            currency: drop.product.price.currency.clone(),
            rows: rows.collect(),
        }
    }
}
