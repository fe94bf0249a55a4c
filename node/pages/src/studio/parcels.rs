//! The parcels that a drop's creator has to send: the list, its export and import, and packing slips.

use askama::Template;
use axum::extract::{Path, Query};
use axum::response::Response;
use http::StatusCode;
use livedrop_proto::rest::delivery::{NewShipment, ParcelsShipped};
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::models::Parcel;
use livedrop_proto::rest::operations::{self as op, Operation};
use serde::Deserialize;

use super::spreadsheet::{Spreadsheet, download};
use super::wording::drop_name;
use crate::address;
use crate::error_page::PageError;
use crate::form::{Form, refusal};
use crate::format;
use crate::layout::{Frame, Page};
use crate::orders::names::NameLookup;
use crate::pagination::{ListPage, PageParams};
use crate::request_context::RequestContext;

/// Parcels on one page of the list, and slips that are printed at once.
const PARCELS: usize = 25;
const SLIPS: usize = 500;

#[derive(Template)]
#[template(path = "studio/parcels.html")]
struct ParcelsPage {
    frame: Frame,
    drop_id: String,
    name: String,
    rows: Vec<ParcelRow>,
    more: Option<String>,
    /// Of this page of the list.
    cursor: String,
    news: News,
}

struct ParcelRow {
    parcel: Parcel,
    /// The lines of the address; empty if it was deleted.
    address: Vec<String>,
    typed: ShipForm,
}

/// What became of the form that was submitted.
#[derive(Default)]
struct News {
    /// Why it was refused.
    wrong: String,
    /// The order whose form was refused, with what was typed.
    typed: Option<(String, ShipForm)>,
    imported: Option<ParcelsShipped>,
    /// The table that was imported, as long as some of its rows are wrong.
    table: String,
}

#[derive(Template)]
#[template(path = "studio/slips.html")]
struct SlipsPage {
    frame: Frame,
    drop_id: String,
    slips: Vec<Slip>,
    more: Option<String>,
}

/// A parcel with the names that its order was placed under.
struct Slip {
    row: ParcelRow,
    product: String,
    seller: String,
}

/// What the form of a parcel calls the API's fields.
const LABELS: [(&str, &str); 3] =
    [("carrier", "parcels-the-carrier"), ("number", "parcels-the-number"), ("link", "parcels-the-link")];

impl ParcelRow {
    fn new(parcel: Parcel, refused: Option<&(String, ShipForm)>) -> Self {
        let typed = refused.filter(|(order, _)| *order == parcel.order_id).map(|(_, typed)| typed.clone());
        let address = parcel.address.as_ref().map(address::lines).unwrap_or_default();
        ParcelRow { address, typed: typed.unwrap_or_default(), parcel }
    }

    /// `2 × L`
    fn units(&self) -> String {
        let Parcel { quantity, sku, .. } = &self.parcel;
        if sku == DEFAULT_SKU { quantity.to_string() } else { format!("{quantity} × {sku}") }
    }
}

pub async fn show(
    context: RequestContext,
    Path(id): Path<String>,
    Query(from): Query<PageParams>,
) -> Result<Page, PageError> {
    render_page(&context, &id, from, StatusCode::OK, News::default()).await
}

async fn render_page(
    context: &RequestContext,
    id: &str,
    from: PageParams,
    status: StatusCode,
    news: News,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let list = |page| op::ListParcels::new(id).with_query(page);
    let address = format!("/studio/drops/{id}/parcels");
    let (drop, parcels) =
        tokio::join!(context.api().get(op::ReadDrop::new(id)), from.fetch_filtered(context, list, PARCELS, &address));
    let (drop, ListPage { items, more }) = (drop?, parcels?);
    // The last parcel of this page was sent, and there are others before it.
    if items.is_empty() && more.is_none() && !from.cursor.is_empty() && news.wrong.is_empty() {
        return Ok(Page::redirect(&address));
    }
    let page = ParcelsPage {
        frame: context.frame(),
        name: drop_name(&drop),
        drop_id: drop.id,
        rows: items.into_iter().map(|parcel| ParcelRow::new(parcel, news.typed.as_ref())).collect(),
        more,
        cursor: from.cursor,
        news,
    };
    Page::render_with_status(status, &page)
}

/// Exports all parcels to send, for a spreadsheet.
pub async fn export(context: RequestContext, Path(id): Path<String>) -> Result<Response, PageError> {
    context.require_creator()?;
    let call = context.api().request(op::ListParcels::new(&id)).header("accept", "text/csv");
    download(call.stream().await?, &format!("{id}-parcels"), Spreadsheet::default())
}

#[derive(Deserialize)]
pub struct ImportForm {
    table: String,
}

/// Records the parcels of a table, which is the export with carriers and tracking numbers.
pub async fn import(
    context: RequestContext,
    Path(id): Path<String>,
    Form(ImportForm { table }): Form<ImportForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let body = op::Body::new("text/csv", table.clone());
    let request = op::Request::new(op::ShipParcels::DEFINITION, &[&id]).with_body(body);
    let (status, news) = match context.api().request_encoded::<ParcelsShipped>(request).send().await {
        Ok(imported) => {
            let table = if imported.failed.is_empty() { String::new() } else { table };
            (StatusCode::OK, News { imported: Some(imported), table, ..News::default() })
        }
        Err(error) => {
            let wrong = refusal(error, &[("", "parcels-the-table")])?;
            (StatusCode::UNPROCESSABLE_ENTITY, News { wrong, table, ..News::default() })
        }
    };
    render_page(&context, &id, PageParams::default(), status, news).await
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub struct ShipForm {
    /// The drop and the page of the list with the form.
    drop: String,
    cursor: String,
    carrier: String,
    number: String,
    link: String,
}

/// Records the parcel of one order.
pub async fn ship(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<ShipForm>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let given = |typed: &str| Some(typed.trim().to_owned()).filter(|text| !text.is_empty());
    let shipment =
        NewShipment { carrier: form.carrier.trim().to_owned(), number: given(&form.number), link: given(&form.link) };
    let call = context.api().request(op::ShipOrder::new(&id, shipment));
    // Escaped, so that the drop leads to no other page.
    let (drop, from) = (format::percent_encode(&form.drop), PageParams { cursor: form.cursor.clone() });
    match call.send().await {
        Ok(_) => Ok(Page::redirect(&from.url(&format!("/studio/drops/{drop}/parcels")))),
        Err(error) => {
            let news = News { wrong: refusal(error, &LABELS)?, typed: Some((id, form)), ..News::default() };
            render_page(&context, &drop, from, StatusCode::UNPROCESSABLE_ENTITY, news).await
        }
    }
}

/// One slip for each parcel, with the address.
pub async fn show_slips(
    context: RequestContext,
    Path(id): Path<String>,
    Query(from): Query<PageParams>,
) -> Result<Page, PageError> {
    let account = context.require_creator()?;
    let list = |page| op::ListParcels::new(&id).with_query(page);
    let address = format!("/studio/drops/{id}/slips");
    let (drop, parcels) =
        tokio::join!(context.api().get(op::ReadDrop::new(&id)), from.fetch_filtered(&context, list, SLIPS, &address));
    let (drop, ListPage { items, more }) = (drop?, parcels?);
    let order_ids: Vec<&str> = items.iter().map(|parcel| parcel.order_id.as_str()).collect();
    let names = NameLookup::load(&context, &order_ids).await?;
    let seller = drop.seller.as_ref().unwrap_or(&account.display_name);
    let slip = |parcel: Parcel| Slip {
        product: names.product(&parcel.order_id, &drop.product.name),
        seller: names.seller(&parcel.order_id, seller),
        row: ParcelRow::new(parcel, None),
    };
    let slips = items.into_iter().map(slip).collect();
    Page::render(&SlipsPage { frame: context.frame(), drop_id: drop.id, slips, more })
}
