//! Packing slips, one per printed page.

use askama::Template;
use axum::extract::{Path, Query};
use livedrop_proto::rest::order_reference::order_reference;

use super::list::PATH;
use super::queue::{self, BATCH, OrderToShip, Scope, Selection};
use crate::error_page::PageError;
use crate::layout::{Frame, Page};
use crate::orders::names::NameLookup;
use crate::pagination::PageParams;
use crate::request_context::RequestContext;
use crate::studio::orders::row::item;
use crate::{address, format};

/// The slips of one print job, for a seller who asks for more than a page of the list.
const PRINT_RUN: usize = 500;

#[derive(Template)]
#[template(path = "studio/shipping/slips.html")]
struct SlipsPage {
    frame: Frame,
    list_url: String,
    slips: Vec<Slip>,
    more: Option<String>,
    /// The same slips and those after them, for one print job.
    print_run: Option<String>,
}

struct Slip {
    reference: String,
    date: String,
    /// The names are those that the order was placed under.
    seller: String,
    item: String,
    /// Empty if it was deleted.
    address: Vec<String>,
    phone: Option<String>,
    withdrawn_on: Option<String>,
    is_rehearsal: bool,
}

/// The slips of the selected orders, or with `slips=page` or `slips=run` of all that are to be shipped.
pub async fn show(context: RequestContext, Query(fields): Query<Vec<(String, String)>>) -> Result<Page, PageError> {
    context.require_creator()?;
    let selection = Selection::new(&fields)?;
    match fields.iter().find(|(name, _)| name == "slips") {
        Some((_, extent)) => show_all(&context, &selection.scope, extent == "run").await,
        None if selection.is_empty() => Ok(Page::redirect(&selection.scope.url(PATH, &[("empty", "1")]))),
        None => Page::render(&page(&context, &selection.scope, selection.load(&context).await?.to_ship).await?),
    }
}

/// The former URL of a drop's slips.
pub async fn show_of_drop(
    context: RequestContext,
    Path(drop): Path<String>,
    Query(PageParams { cursor }): Query<PageParams>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    show_all(&context, &Scope { drop, cursor, ..Scope::default() }, false).await
}

async fn show_all(context: &RequestContext, scope: &Scope, is_print_run: bool) -> Result<Page, PageError> {
    let (extent, limit) = if is_print_run { ("run", PRINT_RUN) } else { ("page", BATCH) };
    let url = |scope: &Scope, extent| scope.url("/studio/shipping/slips", &[("slips", extent)]);
    let found = queue::read(context, scope, limit).await?;
    let more = found.next_cursor.map(|cursor| url(&scope.at(&cursor), extent));
    let print_run = (more.is_some() && !is_print_run).then(|| url(scope, "run"));
    Page::render(&SlipsPage { more, print_run, ..page(context, scope, found.items).await? })
}

async fn page(context: &RequestContext, scope: &Scope, orders: Vec<OrderToShip>) -> Result<SlipsPage, PageError> {
    let creator = &context.require_creator()?.display_name;
    let ids: Vec<&str> = orders.iter().map(|order| order.id.as_str()).collect();
    let names = NameLookup::load(context, &ids).await?;
    let slip = |order: OrderToShip| Slip {
        reference: order_reference(&order.id),
        date: format::date(&order.ordered_at),
        seller: names.seller(&order.id, creator),
        item: item(order.units, &names.product(&order.id, &order.product), &order.sku),
        address: order.address.as_ref().map(|known| address::lines(&known.postal())).unwrap_or_default(),
        phone: order.address.and_then(|known| known.phone),
        withdrawn_on: order.withdrawn_at.as_deref().map(format::date),
        is_rehearsal: order.is_rehearsal,
    };
    Ok(SlipsPage {
        frame: context.frame().with_linked_styles(),
        list_url: scope.at("").url(PATH, &[]),
        slips: orders.into_iter().map(slip).collect(),
        more: None,
        print_run: None,
    })
}
