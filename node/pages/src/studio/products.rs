//! The list of a creator's products, and the same list as the planner's picker.

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::Product;
use livedrop_proto::rest::moves::{ProductUnits, UnitsInDrop};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::{ListOwnProducts, ProductStatus};
use livedrop_texts::{t, text};
use serde::{Deserialize, Serialize};

use crate::render::format;
use crate::render::html::{self, HtmlText};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::product_image::ProductImage;

const LIST: &str = "/studio/products";
const PICKER: &str = "/studio/drops/new";
const PAGE_SIZE: u32 = 50;

#[derive(Clone, Default, Deserialize, Serialize)]
#[serde(default)]
pub struct ProductParams {
    #[serde(skip_serializing_if = "String::is_empty")]
    q: String,
    /// `draft` or `published`; all if it is neither.
    #[serde(skip_serializing_if = "String::is_empty")]
    status: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    cursor: String,
    /// Present after a product was deleted.
    #[serde(skip_serializing)]
    deleted: Option<String>,
}

impl ProductParams {
    fn url(&self, path: &str) -> String {
        match serde_urlencoded::to_string(self).unwrap_or_default() {
            query if query.is_empty() => path.to_owned(),
            query => format!("{path}?{query}"),
        }
    }

    /// The first page of the list with this status.
    fn tab_url(&self, status: &str) -> String {
        ProductParams { status: status.to_owned(), cursor: String::new(), ..self.clone() }.url(LIST)
    }

    fn is_unfiltered(&self) -> bool {
        self.q.is_empty() && self.status.is_empty() && self.cursor.is_empty()
    }
}

#[derive(Template)]
#[template(path = "studio/products.html")]
struct ProductsPage {
    frame: Frame,
    is_picker: bool,
    path: &'static str,
    params: ProductParams,
    notice: Option<&'static str>,
    rows: Vec<ProductRow>,
    more: Option<String>,
}

struct ProductRow {
    id: String,
    url: String,
    name: String,
    thumbnail: String,
    price: String,
    is_draft: bool,
    /// Such as "2 sold". Absent while none are.
    sold: Option<String>,
    /// Whether units were sold, and no drop has any more.
    is_sold: bool,
    places: Vec<Place>,
}

/// A drop that has units of a product.
struct Place {
    drop_id: String,
    text: HtmlText,
}

impl Place {
    fn of(place: &UnitsInDrop) -> Self {
        let said = match (place.units, place.status) {
            (None, _) => html::t("catalog-in-edition"),
            (Some(units), DropStatus::Upcoming) => html::t("catalog-planned").with("count", units),
            (Some(units), DropStatus::Paused) => html::t("catalog-paused").with("count", units),
            (Some(units), DropStatus::Live | DropStatus::SoldOut) => html::t("catalog-on-sale").with("count", units),
            (Some(units), DropStatus::Ended | DropStatus::Cancelled) => html::t("catalog-left").with("count", units),
        };
        Place { drop_id: place.drop_id.clone(), text: said.with("drop", &place.name) }
    }
}

fn sold_text(units: &ProductUnits) -> Option<String> {
    let said = if units.partial { text("catalog-sold-at-least") } else { text("catalog-sold-units") };
    (units.sold > 0).then(|| said.with("count", units.sold).to_string())
}

/// Whether it is a draft without a price, such as the planner makes of a photo.
pub fn is_unfinished(product: &Product) -> bool {
    product.draft && product.price.amount == 0 && product.variants.is_empty()
}

pub async fn list(context: RequestContext, Query(params): Query<ProductParams>) -> Result<Page, PageError> {
    context.require_creator()?;
    let notice = params.deleted.as_ref().map(|_| t("catalog-deleted"));
    Page::render(&ProductsPage { notice, ..load(&context, params, LIST).await? })
}

/// Asks which products a new drop sells, unless there is no choice. `was_deleted`: the requested one is gone.
pub async fn pick(context: &RequestContext, params: ProductParams, was_deleted: bool) -> Result<Page, PageError> {
    let page = load(context, params, PICKER).await?;
    match &page.rows[..] {
        _ if was_deleted => Page::render(&ProductsPage { notice: Some(t("catalog-pick-another")), ..page }),
        [] if page.params.is_unfiltered() => Ok(Page::redirect(&format!("{PICKER}?items=on"))),
        [only] if page.params.is_unfiltered() => Ok(Page::redirect(&only.url)),
        _ => Page::render(&page),
    }
}

async fn load(context: &RequestContext, params: ProductParams, path: &'static str) -> Result<ProductsPage, PageError> {
    let given = |text: &str| Some(text.trim().to_owned()).filter(|text| !text.is_empty());
    let status = match params.status.as_str() {
        "draft" => Some(ProductStatus::Draft),
        "published" => Some(ProductStatus::Published),
        _ => None,
    };
    let query = ListOwnProducts::builder()
        .maybe_q(given(&params.q))
        .maybe_status(status)
        .maybe_cursor(given(&params.cursor))
        .units(true)
        .limit(PAGE_SIZE)
        .build();
    let found = context.api().get(op::ListOwnProducts::new().with_query(query)).await?;
    let is_picker = path == PICKER;
    let row = |product: Product| ProductRow {
        url: if is_picker { format!("{PICKER}?product={}", product.id) } else { format!("{LIST}/{}", product.id) },
        thumbnail: ProductImage::of(&product).url(160),
        price: format::money(&product.price),
        is_draft: product.draft,
        sold: product.units.as_ref().and_then(sold_text),
        is_sold: product.units.as_ref().is_some_and(|units| units.sold > 0 && units.drops.is_empty()),
        places: product.units.iter().flat_map(|units| &units.drops).map(Place::of).collect(),
        name: product.name,
        id: product.id,
    };
    let rows = found.items.into_iter().map(row).collect();
    let more = found.next_cursor.map(|cursor| ProductParams { cursor, ..params.clone() }.url(path));
    Ok(ProductsPage { frame: context.frame(), is_picker, path, params, notice: None, rows, more })
}
