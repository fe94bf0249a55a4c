//! The list below a table of items in which the creator ticks existing products.

use std::collections::BTreeSet;

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::models::Product;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::ListOwnProducts;
use livedrop_translations::{t, text};

use super::field::Field;
use super::form::PlanForm;
use super::items::ItemRow;
use crate::render::format;
use crate::render::pagination::read_some;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

const PAGE_SIZE: u32 = 50;
const QUERY_MAX: usize = 200;

#[derive(Template)]
#[template(path = "studio/planner/finder.html")]
pub struct Finder {
    query: String,
    products: Vec<Found>,
    /// The one-off pieces that are sold or gone.
    sold: Vec<Found>,
    has_shelf: bool,
    /// The cursor of the next page.
    next: Option<String>,
}

impl HtmlSafe for Finder {}

struct Found {
    id: String,
    name: String,
    thumbnail: String,
    /// `€24 · 6 on your shelf`
    caption: String,
}

impl Found {
    fn new(product: &Product, is_listed: bool) -> Self {
        let mut parts = vec![format::money(&product.price)];
        if is_listed {
            parts.push(t("items-listed").to_owned());
        } else if on_shelf(product) > 0 {
            parts.push(text("script-units-on-shelf").with("count", on_shelf(product)).to_string());
        } else if let Some(shelf) = &product.shelf
            && let Some(place) = shelf.counts.iter().find_map(|count| count.drops.first())
        {
            parts.push(place.name.clone());
        }
        Found {
            id: product.id.clone(),
            name: product.name.clone(),
            thumbnail: ItemRow::of(product).image_url(160),
            caption: parts.join(" · "),
        }
    }
}

fn on_shelf(product: &Product) -> u64 {
    product.shelf.as_ref().map_or(0, |shelf| shelf.total(|count| count.on_shelf))
}

fn is_sold_piece(product: &Product) -> bool {
    let Some(shelf) = &product.shelf else { return false };
    shelf.one_off && shelf.total(|count| count.on_shelf + count.in_drops()) == 0
}

impl Finder {
    /// `None` unless the button that was pressed asks for it: `find-`, followed by the cursor of a later page.
    pub async fn load(context: &RequestContext, form: &PlanForm) -> Result<Option<Self>, PageError> {
        let Some(cursor) = form.get(Field::Intent).strip_prefix("find-") else { return Ok(None) };
        let query: String = form.get(Field::Find).chars().take(QUERY_MAX).collect();
        let list = |page: Page| {
            let words = Some(query.as_str()).filter(|query| !query.is_empty());
            let wanted = ListOwnProducts::builder().maybe_q(words).maybe_cursor(page.cursor).maybe_limit(page.limit);
            op::ListOwnProducts::new().with_query(wanted.units(true).build())
        };
        let cursor = Some(cursor.to_owned()).filter(|cursor| !cursor.is_empty());
        let page = read_some(context, list, Page { cursor, ..Page::first(PAGE_SIZE) }).await?;
        let listed: BTreeSet<&str> = form.items.iter().map(|row| row.product.as_str()).collect();
        let found = |product: &Product| Found::new(product, listed.contains(product.id.as_str()));
        Ok(Some(Finder {
            query,
            products: page.items.iter().filter(|product| !is_sold_piece(product)).map(found).collect(),
            sold: page.items.iter().filter(|product| is_sold_piece(product)).map(found).collect(),
            has_shelf: page.items.iter().any(|product| on_shelf(product) > 0),
            next: page.next_cursor,
        }))
    }
}
