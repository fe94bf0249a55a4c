//! One page of a creator's products, for the shelf and for the planner's picker.

use askama::Template;
use livedrop_proto::rest::list;
use livedrop_proto::rest::models::Product;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::{ListOwnProducts, ProductStatus};
use livedrop_proto::rest::shelf::ShelfPlace;
use serde::{Deserialize, Serialize};

use super::shelf::ProductRow;
use crate::render::layout::{Frame, Page};
use crate::render::pagination::read_some;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

const PICKER: &str = "/studio/drops/new";
const PAGE_SIZE: u32 = 50;
/// A list that fits a phone's screen needs no search.
const ROWS_WITHOUT_SEARCH: usize = 7;

#[derive(Clone, Default, Deserialize, Serialize)]
#[serde(default)]
pub struct ProductParams {
    #[serde(skip_serializing_if = "String::is_empty")]
    pub q: String,
    /// `draft` or `published`; all if it is neither.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub status: String,
    /// `shelf`, `drop`, `sold` or `check`; all if it is none of them.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub place: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub cursor: String,
}

impl ProductParams {
    pub fn url(&self, path: &str) -> String {
        match serde_urlencoded::to_string(self).unwrap_or_default() {
            query if query.is_empty() => path.to_owned(),
            query => format!("{path}?{query}"),
        }
    }

    pub fn is_unfiltered(&self) -> bool {
        self.q.is_empty() && self.status.is_empty() && self.place.is_empty() && self.cursor.is_empty()
    }

    fn query(&self, cursor: Option<String>) -> ListOwnProducts {
        let given = |text: &str| Some(text.trim().to_owned()).filter(|text| !text.is_empty());
        let status = match self.status.as_str() {
            "draft" => Some(ProductStatus::Draft),
            "published" => Some(ProductStatus::Published),
            _ => None,
        };
        let place = match self.place.as_str() {
            "shelf" => Some(ShelfPlace::OnShelf),
            "drop" => Some(ShelfPlace::InDrop),
            "sold" => Some(ShelfPlace::Sold),
            "check" => Some(ShelfPlace::ToCheck),
            _ => None,
        };

        ListOwnProducts::builder()
            .maybe_q(given(&self.q))
            .maybe_status(status)
            .maybe_place(place)
            .maybe_cursor(cursor.or_else(|| given(&self.cursor)))
            .units(true)
            .limit(PAGE_SIZE)
            .build()
    }
}

pub struct ProductList {
    pub params: ProductParams,
    pub rows: Vec<ProductRow>,
    /// The URL of the next page.
    pub more: Option<String>,
}

impl ProductList {
    pub async fn load(context: &RequestContext, params: ProductParams, path: &str) -> Result<Self, PageError> {
        let list = |page: list::Page| op::ListOwnProducts::new().with_query(params.query(page.cursor));
        let found = read_some(context, list, list::Page::default()).await?;
        let rows = found.items.iter().map(|product| ProductRow::new(product, product.shelf.as_ref())).collect();
        let more = found.next_cursor.map(|cursor| ProductParams { cursor, ..params.clone() }.url(path));
        Ok(ProductList { params, rows, more })
    }

    pub fn is_only_page(&self) -> bool {
        self.more.is_none() && self.params.cursor.is_empty()
    }

    pub fn has_search(&self) -> bool {
        self.rows.len() > ROWS_WITHOUT_SEARCH || !self.params.q.is_empty() || !self.is_only_page()
    }
}

#[derive(Template)]
#[template(path = "studio/product_picker.html")]
struct PickerPage {
    frame: Frame,
    products: ProductList,
    /// The sold pieces come last, from this row on.
    first_sold: usize,
    has_units_on_shelf: bool,
    was_deleted: bool,
}

/// Whether it is a draft without a price, such as the planner makes of a photo.
pub fn is_unfinished(product: &Product) -> bool {
    product.draft && product.price.amount == 0 && product.variants.is_empty()
}

/// Asks which products a new drop sells, unless there is no choice. `was_deleted`: the requested one is gone.
pub async fn pick(context: &RequestContext, params: ProductParams, was_deleted: bool) -> Result<Page, PageError> {
    let mut products = ProductList::load(context, params, PICKER).await?;
    if !was_deleted && products.params.is_unfiltered() {
        match &products.rows[..] {
            [] => return Ok(Page::redirect(&format!("{PICKER}?items=on"))),
            [only] if !only.is_sold_piece => return Ok(Page::redirect(&format!("{PICKER}?product={}", only.id))),
            _ => {}
        }
    }

    products.rows.sort_by_key(|row| row.is_sold_piece);
    let first_sold = products.rows.partition_point(|row| !row.is_sold_piece);
    let has_units_on_shelf = products.rows.iter().any(|row| row.total.on_shelf > 0);
    Page::render(&PickerPage { frame: context.frame(), products, first_sold, has_units_on_shelf, was_deleted })
}
