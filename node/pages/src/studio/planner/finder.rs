//! The list below a table of items in which the creator ticks existing products.

use std::collections::BTreeSet;

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::ListOwnProducts;

use super::field::Field;
use super::form::PlanForm;
use super::items::ItemRow;
use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

const PAGE_SIZE: u32 = 50;
const QUERY_MAX: usize = 200;

#[derive(Template)]
#[template(path = "studio/planner/finder.html")]
pub struct Finder {
    query: String,
    products: Vec<Found>,
    /// The cursor of the next page.
    next: Option<String>,
}

impl HtmlSafe for Finder {}

struct Found {
    id: String,
    name: String,
    thumbnail: String,
    price: String,
    is_listed: bool,
}

impl Finder {
    /// `None` unless the button that was pressed asks for it: `find-`, followed by the cursor of a later page.
    pub async fn load(context: &RequestContext, form: &PlanForm) -> Result<Option<Self>, PageError> {
        let Some(cursor) = form.get(Field::Intent).strip_prefix("find-") else { return Ok(None) };
        let query: String = form.get(Field::Find).chars().take(QUERY_MAX).collect();
        let wanted = ListOwnProducts::builder()
            .maybe_q(Some(query.as_str()).filter(|query| !query.is_empty()))
            .maybe_cursor(Some(cursor).filter(|cursor| !cursor.is_empty()))
            .limit(PAGE_SIZE)
            .build();
        let page = context.api().get(op::ListOwnProducts::new().with_query(wanted)).await?;
        let listed: BTreeSet<&str> = form.items.iter().map(|row| row.product.as_str()).collect();
        let products = page.items.into_iter().map(|product| Found {
            thumbnail: ItemRow::of(&product).image_url(160),
            price: format::money(&product.price),
            is_listed: listed.contains(product.id.as_str()),
            id: product.id,
            name: product.name,
        });
        Ok(Some(Finder { query, products: products.collect(), next: page.next_cursor }))
    }
}
