//! The shelf: a creator's products, and where their units are.

pub mod change;
mod row;

use std::collections::BTreeMap;

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::ListOwnProducts;
use livedrop_proto::rest::shelf::{PRODUCTS_MAX, Shelf, ShelfPlace, ShelfQuery};
use livedrop_translations::t;
use serde::Deserialize;

use super::products::{ProductList, ProductParams};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
pub use row::ProductRow;

const PATH: &str = "/studio/products";

/// What has just happened.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct OutcomeParams {
    /// Present after a product was deleted.
    deleted: Option<String>,
    /// The product whose count has changed.
    changed: String,
}

#[derive(Template)]
#[template(path = "studio/shelf.html")]
struct ShelfPage {
    frame: Frame,
    products: ProductList,
    /// Where its forms return to.
    return_url: String,
    changed_id: String,
    outcome: Option<&'static str>,
    /// It is false until a shop that was upgraded has counted its units.
    is_counted: bool,
    has_counts_to_check: bool,
}

impl ShelfPage {
    fn place_url(&self, place: &str) -> String {
        let q = self.products.params.q.clone();
        ProductParams { q, place: place.to_owned(), ..ProductParams::default() }.url(PATH)
    }

    fn shows(&self, place: &str) -> bool {
        self.products.params.place == place && self.products.params.status.is_empty()
    }

    fn is_open(&self, row: &ProductRow) -> bool {
        row.id == self.changed_id || self.products.rows.len() == 1 && self.shows("check")
    }
}

pub async fn show(
    context: RequestContext,
    Query(params): Query<ProductParams>,
    Query(OutcomeParams { deleted, changed }): Query<OutcomeParams>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let products = ProductList::load(&context, params, PATH).await?;

    // A row confirms its own change, unless the change has taken it out of this list.
    let outcome = if deleted.is_some() {
        Some(t("catalog-deleted"))
    } else if !changed.is_empty() && products.rows.iter().all(|row| row.id != changed) {
        Some(t("shelf-saved"))
    } else {
        None
    };

    let has_counts_to_check = products.params.place != "check" && has_counts_to_check(&context).await?;
    Page::render(&ShelfPage {
        frame: context.frame(),
        return_url: products.params.url(PATH),
        is_counted: products.rows.iter().all(|row| !row.counts.is_empty()),
        products,
        changed_id: changed,
        outcome,
        has_counts_to_check,
    })
}

/// The shelves of these products, by their ids. There are none until a shop that was upgraded has counted its units.
pub async fn load(context: &RequestContext, product_ids: &[String]) -> Result<BTreeMap<String, Shelf>, PageError> {
    let mut shelves = BTreeMap::new();
    for ids in product_ids.chunks(PRODUCTS_MAX) {
        let found = context.api().get(op::ListShelves::new().with_query(ShelfQuery::of_products(ids))).await?;
        for shelf in found.items {
            shelves.insert(shelf.product_id.clone(), shelf);
        }
    }
    Ok(shelves)
}

pub async fn has_counts_to_check(context: &RequestContext) -> Result<bool, PageError> {
    let query = ListOwnProducts::builder().place(ShelfPlace::ToCheck).limit(1).build();
    let found = context.api().get(op::ListOwnProducts::new().with_query(query)).await?;
    Ok(!found.items.is_empty())
}
