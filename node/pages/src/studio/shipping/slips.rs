//! Packing slips, one per parcel and printed page.

use std::collections::BTreeSet;

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::order_reference::order_reference;

use super::list::PATH;
use super::parcels::{self, Parcel};
use super::queue::{self, BATCH, OrderToShip, SELECTED_MAX, Selection, selection_url};
use crate::forms::address;
use crate::orders::lines::{LineView, Pictures, is_partly_delivered, units_in};
use crate::orders::names::NameLookup;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::orders::row::product_with_variant;
use crate::studio::orders::scope::Scope;

/// The slips of one print job, for a seller who asks for more than a page of the list.
const PRINT_RUN: usize = 500;

#[derive(Template)]
#[template(path = "studio/shipping/slips.html")]
struct SlipsPage {
    frame: Frame,
    /// The list, and the form that ships orders. On both, the orders of these slips are selected.
    list_url: String,
    ship_url: Option<String>,
    slips: Vec<Slip>,
    more: Option<String>,
    /// The same slips and those after them, for one print job.
    print_run: Option<String>,
}

struct Slip {
    references: String,
    date: String,
    /// The names are those that the order was placed under.
    seller: String,
    /// Empty if it was deleted.
    address: Vec<String>,
    phone: Option<String>,
    orders: Vec<SlipOrder>,
}

struct SlipOrder {
    reference: String,
    note: Option<String>,
    /// Those with units to ship.
    lines: Vec<LineView>,
    /// Whether other units were shipped before.
    is_rest: bool,
}

impl SlipOrder {
    fn new(order: &OrderToShip, pictures: &Pictures) -> Self {
        let mut lines = pictures.views(&order.drop_id, &order.lines);
        lines.retain(|view| view.line.units_to_deliver() > 0);
        for view in &mut lines {
            view.line.withdrawn_units = Some(units_in(&order.withdrawn_lines, &view.line)).filter(|units| *units > 0);
        }
        SlipOrder {
            reference: order_reference(&order.id),
            note: order.note.clone(),
            lines,
            is_rest: is_partly_delivered(&order.lines),
        }
    }
}

/// `2 × Heron Tee · L`
fn label(view: &LineView) -> String {
    format!("{} × {}", view.line.units_to_deliver(), product_with_variant(&view.product, &view.variant))
}

/// The slips of the selected orders, or with `slips=page` or `slips=run` of all that are to be shipped.
pub async fn show(context: RequestContext, Query(fields): Query<Vec<(String, String)>>) -> Result<Page, PageError> {
    context.require_seller_or_helper()?;
    let selection = Selection::new(&fields)?;
    match fields.iter().find(|(name, _)| name == "slips") {
        Some((_, extent)) => show_all(&context, &selection.scope, extent == "run").await,
        None if selection.is_empty() => {
            Ok(Page::redirect(&context.studio_url(selection.scope.url(PATH, &[("empty", "1")]))))
        }
        None => {
            let parcels = whole_parcels(&context, selection.load(&context).await?.to_ship).await?;
            Page::render(&page(&context, &selection.scope, parcels).await?)
        }
    }
}

async fn show_all(context: &RequestContext, scope: &Scope, is_print_run: bool) -> Result<Page, PageError> {
    let (extent, limit) = if is_print_run { ("run", PRINT_RUN) } else { ("page", BATCH) };
    let url = |scope: &Scope, extent| scope.url(&context.studio_url("/studio/shipping/slips"), &[("slips", extent)]);
    let found = queue::read(context, scope, limit).await?;
    let more = found.next_cursor.map(|cursor| url(&scope.at(&cursor), extent));
    let print_run = (more.is_some() && !is_print_run).then(|| url(scope, "run"));
    let listed: BTreeSet<String> = found.items.iter().map(|order| order.id.clone()).collect();
    let mut parcels = whole_parcels(context, found.items).await?;
    // The orders of a parcel can be on several pages. It is printed once, with the greatest of their ids.
    if !scope.is_narrowed() {
        parcels.retain(|parcel| parcel.orders().map(|order| &order.id).max().is_some_and(|id| listed.contains(id)));
    }
    Page::render(&SlipsPage { more, print_run, ..page(context, scope, parcels).await? })
}

async fn whole_parcels(context: &RequestContext, mut orders: Vec<OrderToShip>) -> Result<Vec<Parcel>, PageError> {
    let missing = parcels::missing(context, &orders).await?;
    orders.extend(missing);
    Ok(parcels::group(orders))
}

async fn page(context: &RequestContext, scope: &Scope, parcels: Vec<Parcel>) -> Result<SlipsPage, PageError> {
    let creator = context.require_seller_or_helper()?;
    let ids: Vec<&str> = parcels.iter().map(|parcel| parcel.first.id.as_str()).collect();
    let drop_ids: BTreeSet<&str> =
        parcels.iter().flat_map(Parcel::orders).map(|order| order.drop_id.as_str()).collect();
    let (names, pictures) = (NameLookup::load(context, &ids).await?, Pictures::load(context, drop_ids).await);
    let slip = |parcel: &Parcel| {
        let (first, orders) = (&parcel.first, parcel.orders().map(|order| SlipOrder::new(order, &pictures)));
        let orders: Vec<SlipOrder> = orders.collect();
        Slip {
            references: orders.iter().map(|order| order.reference.as_str()).collect::<Vec<_>>().join(" + "),
            date: format::date(&first.ordered_at),
            seller: names.seller(&first.id, creator),
            address: first.address.as_ref().map(|known| address::lines(&known.postal())).unwrap_or_default(),
            phone: parcel.orders().find_map(|order| order.address.as_ref()?.phone.clone()),
            orders,
        }
    };

    let printed: Vec<&OrderToShip> = parcels.iter().flat_map(Parcel::orders).collect();
    let can_ship = (1..=SELECTED_MAX).contains(&printed.len());
    Ok(SlipsPage {
        frame: context.frame().with_linked_styles(),
        list_url: selection_url(&context.studio_url(PATH), scope, printed.iter().copied()),
        ship_url: can_ship
            .then(|| selection_url(&context.studio_url("/studio/shipping/ship"), scope, printed.iter().copied())),
        slips: parcels.iter().map(slip).collect(),
        more: None,
        print_run: None,
    })
}
