//! The orders of a drop, for its creator: as a list, or as a CSV export (RFC 4180) that is read and sent in chunks.

use std::fmt::Write;
use std::future::ready;

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::books::earnings::Totals;
use livedrop_domain::books::payments::{self, Payment, StripeModes};
use livedrop_domain::people::accounts;
use livedrop_domain::selling::orders::{Line, Order, Position};
use livedrop_domain::selling::{drops, sales};
use livedrop_domain::{DropId, FatalError, Money, Timestamp, View};
use livedrop_proto::input::format_percent;
use livedrop_proto::rest;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::models;
use livedrop_proto::rest::operations::Raw;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_spreadsheets::quoted_cell;

use super::early::all_orders;
use super::parse_id;
use crate::AppState;
use crate::consistency;
use crate::downloads;
use crate::handlers::orders::buyer_email;
use crate::handlers::sales::csv::money_cells;
use crate::handlers::sales::drop_cache::DropCache;
use crate::handlers::sales::shape::{refunded_amounts, refunded_units, sum, totals_shape};
use crate::middleware::identity::{Caller, Manager};
use crate::pagination::Paged;
use crate::problem::Problem;
use crate::response::ApiResponse;
use livedrop_consensus::backend::read_state;
use livedrop_serializers::format;
use livedrop_serializers::order_json::{is_for_creator, order_with_buyer};
use livedrop_serializers::receipt_json::ReceiptHeading;

/// List the orders of a drop, newest first.
pub async fn list(
    State(state): State<AppState>,
    manager: Manager,
    caller: Result<Caller, Problem>,
    Path(id): Path<String>,
    paged: Paged<Position>,
) -> Result<ApiResponse<rest::List<models::Order>>, Problem> {
    let id = parse_id(&id)?;
    let shows_emails = caller.is_ok_and(|caller| buyer_email::is_visible_to(&caller.0));
    let get = |view: &dyn View| {
        let drop = drops::get(view, id)?;
        let found = all_orders(view, id, paged.request.after, paged.request.fetch_limit())?.into_iter();
        let to_json = |(position, order): (Position, Order)| {
            let email = if shows_emails { buyer_email::of(view, &order)? } else { None };
            Ok((position, order_with_buyer(view, &order, payment(view, &order)?.as_ref(), email.as_deref())?))
        };
        Ok((drop, found.map(to_json).collect::<Result<Vec<_>, FatalError>>()?))
    };
    let read = paged.read(&state, get).await?;
    let (drop, found) = read.value;
    manager.ensure_manages(drop)?;
    if wants_csv(&paged.headers) {
        return Ok(csv(&state, id, shows_emails).declared_as().at(read.index));
    }
    Ok(paged.respond(found).declared_as().at(read.index))
}

/// Download all orders of a drop as CSV, newest first.
pub async fn export(
    State(state): State<AppState>,
    manager: Manager,
    caller: Result<Caller, Problem>,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<Raw>, Problem> {
    let id = parse_id(&id)?;
    let shows_emails = caller.is_ok_and(|caller| buyer_email::is_visible_to(&caller.0));
    let read =
        consistency::read(&state, &headers, None, Consistency::Linearizable, |view| drops::get(view, id)).await?;
    manager.ensure_manages(read.value)?;
    Ok(csv(&state, id, shows_emails).at(read.index))
}

/// The payment of an order, if the creator sees it. Most orders need no lookup.
fn payment(view: &dyn View, order: &Order) -> Result<Option<Payment>, FatalError> {
    if !order.status.is_paid() {
        return Ok(None);
    }
    Ok(payments::get(view, order.id)?.filter(|payment| is_for_creator(order, payment)))
}

pub fn wants_csv(headers: &HeaderMap) -> bool {
    downloads::accepts(headers, downloads::CSV)
}

/// `amount` is in minor units, `total` is the same as a decimal number. Clients rely on the position of columns, so new
/// ones are appended.
const HEADER: &str = "id,buyer_id,product_id,sku,quantity,amount,currency,status,created_at,hold_expires_at,log_index,\
                      total,buyer_name,withdrawn_at,buyer_email,reference,paid_at,country,tax_percent,refunded_units,\
                      livemode,sales,shipping,refunds,disputes,fee,net,tax,revenue,line,unit_price,\
                      receipt_date,line_amount,line_refunds,discount_code,line_discount,product_sku\r\n";
/// Orders read at once.
pub const CHUNK_ORDERS: usize = 500;

/// Newest first. Orders placed during the export are not included; changes during the export may be.
fn csv(state: &AppState, drop: DropId, shows_emails: bool) -> ApiResponse<Raw> {
    let state = state.clone();
    csv_response(format!("{drop}-orders.csv"), move |after| ready(read_chunk(&state, drop, after, shows_emails)))
}

/// A table that is read and sent in chunks. `chunk` returns the rows after a position and, if there may be more, the
/// position of the last order that it has read.
pub fn csv_response<F>(file: String, chunk: impl Fn(Option<Position>) -> F + Send + 'static) -> ApiResponse<Raw>
where
    F: Future<Output = Result<(String, Option<Position>), Problem>> + Send + 'static,
{
    ApiResponse::file("text/csv; charset=utf-8", &file, None, move |after| {
        let rows = chunk(after);
        async move { rows.await.map(|(rows, last)| (rows, last.map(Some))) }
    })
}

fn read_chunk(
    state: &AppState,
    drop: DropId,
    after: Option<Position>,
    shows_emails: bool,
) -> Result<(String, Option<Position>), Problem> {
    let found = read_state(&*state.backend, |view| {
        let (modes, mut drops) = (StripeModes::read(view)?, DropCache::default());
        let orders = all_orders(view, drop, after, CHUNK_ORDERS)?.into_iter();
        let rows = orders.map(|(position, order)| {
            let buyer = accounts::get(view, order.buyer_id)?.map(|buyer| buyer.display_name).unwrap_or_default();
            let email = if shows_emails { buyer_email::of(view, &order)? } else { None };
            let sale = Sale::read(view, &modes, drops.of(view, &order)?, &order)?;
            Ok((position, Rows { order, buyer, email, sale }))
        });
        rows.collect::<Result<Vec<_>, FatalError>>()
    })?;
    let (found, mut table) = (found.value, if after.is_none() { HEADER.to_owned() } else { String::new() });
    for (_, rows) in &found {
        for (index, line) in rows.order.lines().enumerate() {
            rows.write(&mut table, index, line).expect("writing to memory cannot fail");
        }
    }
    Ok((table, found.last().filter(|_| found.len() == CHUNK_ORDERS).map(|(position, _)| *position)))
}

/// An order in the table, which has a row for each line.
struct Rows {
    order: Order,
    buyer: String,
    email: Option<String>,
    sale: Option<Sale>,
}

impl Rows {
    /// The amounts of the order are in the row of its first line, so that the columns add up.
    fn write(&self, table: &mut String, index: usize, line: Line<'_>) -> std::fmt::Result {
        let Rows { order, buyer, email, sale } = self;
        let (Order { id, buyer_id, created_at, placed_index, .. }, Line { product_id, quantity, .. }) = (order, line);
        let amount = if index == 0 { order.amount() } else { Money { amount: 0, ..line.unit_price } };
        let (sku, status) = (quoted_cell(line.sku), format::order_status(order.status));
        write!(table, "{id},{buyer_id},{product_id},{sku},{quantity},{},{},{status},", amount.amount, amount.currency)?;
        write!(table, "{},{},{placed_index},", format::time(*created_at), format::time(order.held_until()))?;
        let withdrawn_at = order.withdrawn_at.map(|at| format::time(at).to_string()).unwrap_or_default();
        let email = email.as_deref().map(quoted_cell).unwrap_or_default();
        write!(table, "{},{},{withdrawn_at},{email},", format::money(amount).decimal(), quoted_cell(buyer))?;
        write!(table, "{},", quoted_cell(&order_reference(&id.to_string())))?;
        let country = order.shipping.as_ref().and_then(|shipping| shipping.country);
        let country = country.map(|country| country.to_string()).unwrap_or_default();
        match sale {
            Some(Sale { paid_at, tax_percent, livemode, .. }) => {
                write!(
                    table,
                    "{},{country},{tax_percent},{},{livemode},",
                    format::time(*paid_at),
                    refunded_units(order, line)
                )?;
            }
            None => write!(table, ",{country},,0,,")?,
        }
        let totals = sale.as_ref().filter(|_| index == 0).map(|sale| sale.totals).unwrap_or_default();
        let amounts = money_cells(&totals_shape(totals), amount.currency.as_str());
        let receipt_date = sale.as_ref().map_or("", |sale| sale.receipt_date.as_str());
        write!(table, "{amounts},{},{},{receipt_date},", index + 1, format::money(line.unit_price).decimal())?;
        let refunded = sale.as_ref().map_or(Money { amount: 0, ..amount }, |sale| sale.line_refunds[index]);
        write!(table, "{},{},", format::money(line.amount()).decimal(), format::money(refunded).decimal())?;
        let code = order.discount.as_ref().map(|applied| quoted_cell(&applied.terms.word)).unwrap_or_default();
        let discount = Money { amount: order.discount_of(line.sku), ..amount };
        let product_sku = line.product_sku.map(quoted_cell).unwrap_or_default();
        write!(table, "{code},{},{product_sku}\r\n", format::money(discount).decimal())
    }
}

/// What the earnings have of an order.
struct Sale {
    paid_at: Timestamp,
    receipt_date: String,
    tax_percent: String,
    livemode: bool,
    totals: Totals,
    line_refunds: Vec<Money>,
}

impl Sale {
    /// `None` unless it was paid in time.
    fn read(
        view: &dyn View,
        modes: &StripeModes,
        drop: &drops::Drop,
        order: &Order,
    ) -> Result<Option<Self>, FatalError> {
        let payment = if order.status.is_paid() { payments::get(view, order.id)? } else { None };
        let Some(payment) = payment.filter(|payment| payment.cancel_reason.is_none()) else { return Ok(None) };
        let history = payments::history(view, order.id)?;
        Ok(Some(Sale {
            paid_at: history.charged_at.unwrap_or(payment.started_at),
            receipt_date: ReceiptHeading::read(view, drop, &payment)?.date,
            tax_percent: order.bill(drop).main_rate().map(format_percent).unwrap_or_default(),
            livemode: modes.is_live(&payment),
            totals: sales::get(view, order.id)?.map(|sale| sum(&sale.days)).unwrap_or_default(),
            line_refunds: refunded_amounts(order, &payment),
        }))
    }
}
