//! A creator's orders across all drops as CSV (RFC 4180), read and sent in chunks.

use std::collections::BTreeSet;

use axum::extract::State;
use http::HeaderMap;
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::earnings::Totals;
use livedrop_domain::books::payments::Rehearsals;
use livedrop_domain::selling::orders;
use livedrop_domain::selling::sales::{self, Dispatch, Filter, Position, Scope};
use livedrop_domain::{Timestamp, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::earnings::signed_decimal;
use livedrop_proto::rest::models::ShippingAddress;
use livedrop_proto::rest::operations::Raw;
use livedrop_proto::rest::sales as api;
use livedrop_spreadsheets::{phone_cell, quoted_cell, shipments_csv};

use super::selection::Selection;
use super::shape::totals_shape;
use super::{NO_ORDER, Reader, catch_up, terms};
use crate::AppState;
use crate::body::Params;
use crate::handlers::drops::parcels::{parcel_rows, read_parcels};
use crate::long_reads::STEP_ORDERS;
use crate::middleware::identity::{Caller, Seller};
use crate::problem::Problem;
use crate::response::ApiResponse;

const MEDIA_TYPE: &str = "text/csv; charset=utf-8";
/// Clients rely on the position of columns, so new ones are appended.
const HEADER: &str = "id,reference,paid_at,status,fulfillment,dispute,drop_id,product_id,product,sku,quantity,\
                      refunded_units,currency,livemode,unit_price,total,sales,shipping,refunds,disputes,fee,net,tax,\
                      revenue,tax_percent,country,buyer_id,buyer_name,buyer_email,name,line1,line2,postal_code,city,\
                      region,phone,carrier,tracking_number,shipped_at,withdrawn_at,pickup_name,pickup_starts_at,\
                      pickup_ends_at,collected_at,line,variant,receipt_date,shipping_hold,note,no_show_at,\
                      line_amount,line_refunds,added_tax,tax_region,terms_version,terms_statement,terms_text,\
                      terms_text_continued,discount_code,line_discount,product_sku\r\n";
/// The characters of `terms_text`. A cell of a spreadsheet holds 32,767, and terms can be longer.
const TERMS_CELL_MAX: usize = 30_000;

/// Download paid orders of the caller's drops as CSV, newest first.
pub async fn export(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    Params(query): Params<api::SalesQuery>,
    headers: HeaderMap,
) -> Result<ApiResponse<Raw>, Problem> {
    let index = catch_up(&state, &headers, None, Consistency::Linearizable).await?;
    let reader = Reader::new(seller, &caller);
    let selection = Selection::new(&state, reader, &query).await?;
    let chunk = move |(before, mut written_terms): (Option<Position>, BTreeSet<u64>)| {
        let (state, selection) = (state.clone(), selection.clone());
        async move {
            let (found, next) = selection.page(&state, before, STEP_ORDERS).await?;
            let mut rows = if before.is_none() { HEADER.to_owned() } else { String::new() };
            for mut sale in found {
                // A text is only in the first row with its version, or it would be most of the file.
                if let Some(version) = sale.terms_version
                    && written_terms.insert(version)
                {
                    sale.terms_text = terms::text(&state, reader.creator_id, version)?;
                }
                rows.extend((0..sale.lines.len()).map(|index| row(&sale, index)));
            }
            tokio::task::yield_now().await;
            Ok::<_, Problem>((rows, next.map(|next| (Some(next), written_terms))))
        }
    };
    Ok(ApiResponse::file(MEDIA_TYPE, "orders.csv", (None, BTreeSet::new()), chunk).at(index))
}

/// Download the orders of all the caller's drops that are to be shipped as CSV.
pub async fn export_to_ship(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    headers: HeaderMap,
) -> Result<ApiResponse<Raw>, Problem> {
    let index = catch_up(&state, &headers, None, Consistency::Linearizable).await?;
    let chunk = move |before: Option<Position>| {
        let state = state.clone();
        async move {
            let range = (Timestamp(0), NO_ORDER)..before.unwrap_or((Timestamp::NEVER, NO_ORDER));
            let read = |view: &dyn View| {
                let found = sales::list(view, Scope::Creator(creator_id), Filter::ToShip, range, STEP_ORDERS)?;
                let rehearsals = Rehearsals::read(view)?;
                let mut to_ship = Vec::new();
                for (_, id) in &found {
                    if let Some(order) = orders::get(view, *id)?
                        && Dispatch::read(view, &order, &rehearsals)? == Dispatch::Due
                    {
                        to_ship.push(order);
                    }
                }
                Ok((read_parcels(view, to_ship)?, found.last().copied().filter(|_| found.len() == STEP_ORDERS)))
            };
            let (parcels, next) = read_state(&*state.backend, read)?.value;
            let rows = shipments_csv("", &[], before.is_none()) + &parcel_rows(&state, parcels).await?;
            tokio::task::yield_now().await;
            Ok::<_, Problem>((rows, next.map(Some)))
        }
    };
    Ok(ApiResponse::file(MEDIA_TYPE, "orders-to-ship.csv", None, chunk).at(index))
}

/// The cells `sales,shipping,refunds,disputes,fee,net,tax,revenue`.
pub fn money_cells(totals: &api::SalesTotals, currency: &str) -> String {
    let api::SalesTotals { sales, shipping, refunds, disputes, fee, net, tax, revenue, .. } = *totals;
    [sales, shipping, refunds, disputes, fee, net, tax, revenue]
        .map(|amount| signed_decimal(amount, currency))
        .join(",")
}

/// The row of one line. The amounts of the order are in that of the first, so that the columns add up.
fn row(sale: &api::Sale, index: usize) -> String {
    let (line, currency) = (&sale.lines[index], &sale.amount.currency);
    let (total, totals) = match index {
        0 => (sale.amount.decimal(), money_cells(&sale.totals, currency)),
        _ => (signed_decimal(0, currency), money_cells(&totals_shape(Totals::default()), currency)),
    };
    let quoted = |text: Option<&str>| text.filter(|text| !text.is_empty()).map(quoted_cell).unwrap_or_default();
    let of_address = |field: fn(&ShippingAddress) -> Option<&str>| quoted(sale.address.as_ref().and_then(field));
    let of_shipments = |field: fn(&api::SaleShipment) -> Option<&str>| {
        quoted(Some(&sale.shipments.iter().filter_map(field).collect::<Vec<_>>().join(", ")))
    };
    let pickup = sale.pickup.as_ref();
    let added_tax = sale.added_tax.as_ref().filter(|_| index == 0);
    let terms = if index == 0 { sale.terms_text.as_deref().unwrap_or_default() } else { "" };
    let (terms, terms_continued) =
        terms.split_at(terms.char_indices().nth(TERMS_CELL_MAX).map_or(terms.len(), |(at, _)| at));
    let cells = [
        sale.id.clone(),
        // Quoted, since spreadsheets take some references for dates.
        quoted_cell(&sale.reference),
        sale.paid_at.to_string(),
        name_of(sale.status),
        name_of(sale.fulfillment),
        name_of(sale.dispute),
        sale.drop_id.clone(),
        line.product_id.clone(),
        quoted_cell(line.product.as_deref().unwrap_or_default()),
        quoted_cell(&line.sku),
        line.quantity.to_string(),
        line.refunded_units.unwrap_or_default().to_string(),
        currency.clone(),
        sale.livemode.to_string(),
        line.unit_price.decimal(),
        total,
        totals,
        sale.tax_percent.clone().unwrap_or_default(),
        sale.country.clone().unwrap_or_default(),
        sale.buyer_id.clone(),
        quoted(sale.buyer_name.as_deref()),
        quoted(sale.buyer_email.as_deref()),
        of_address(|to| Some(&to.name)),
        of_address(|to| Some(&to.line1)),
        of_address(|to| to.line2.as_deref()),
        of_address(|to| Some(&to.postal_code)),
        of_address(|to| Some(&to.city)),
        of_address(|to| to.region.as_deref()),
        sale.address.as_ref().and_then(|to| to.phone.as_deref()).map(phone_cell).unwrap_or_default(),
        of_shipments(|sent| Some(&sent.carrier)),
        of_shipments(|sent| sent.number.as_deref()),
        sale.shipments.first().map(|first| first.sent_at.to_string()).unwrap_or_default(),
        sale.withdrawn_at.map(|at| at.to_string()).unwrap_or_default(),
        quoted(pickup.and_then(|pickup| pickup.name.as_deref())),
        pickup.map(|pickup| pickup.slot.starts_at.clone()).unwrap_or_default(),
        pickup.map(|pickup| pickup.slot.ends_at.clone()).unwrap_or_default(),
        pickup.and_then(|pickup| pickup.collected_at).map(|at| at.to_string()).unwrap_or_default(),
        (index + 1).to_string(),
        quoted(line.variant.as_deref()),
        sale.receipt_date.clone().unwrap_or_default(),
        name_of(sale.shipping_hold),
        quoted(sale.note.as_deref()),
        pickup.and_then(|pickup| pickup.no_show_at).map(|at| at.to_string()).unwrap_or_default(),
        line.amount().decimal(),
        line.refunded_amount.as_ref().map_or_else(|| signed_decimal(0, currency), |refunded| refunded.decimal()),
        added_tax.map_or_else(|| signed_decimal(0, currency), |tax| tax.amount.decimal()),
        sale.region.clone().unwrap_or_default(),
        sale.terms_version.map(|version| version.to_string()).unwrap_or_default(),
        quoted(sale.terms_statement.as_deref()),
        quoted(Some(terms)),
        quoted(Some(terms_continued)),
        quoted(sale.discount.as_ref().map(|discount| discount.code.as_str())),
        line.discount.as_ref().map_or_else(|| signed_decimal(0, currency), |discount| discount.decimal()),
        quoted(line.product_sku.as_deref()),
    ];
    cells.join(",") + "\r\n"
}

/// The name that a variant has in JSON; empty for `None`.
fn name_of(variant: impl serde::Serialize) -> String {
    serde_json::to_value(variant).ok().and_then(|name| name.as_str().map(str::to_owned)).unwrap_or_default()
}
