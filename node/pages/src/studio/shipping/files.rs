//! Exports the orders to ship for a spreadsheet, and imports it again with carriers and tracking numbers.

use askama::Template;
use axum::extract::Query;
use axum::response::Response;
use http::StatusCode;
use livedrop_proto::rest::delivery::{ParcelError, ParcelsShipped};
use livedrop_proto::rest::models::ShipParcels;
use livedrop_proto::rest::operations as op;
use livedrop_spreadsheets::{Defaults, ListKind};

use super::list::PATH;
use crate::forms::form::{UploadForm, refusal};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::list_preview::{ListForm, ListPreview, REMARKS_MAX, Remarks};
use crate::studio::orders::scope::Scope;
use crate::studio::spreadsheet::Download;
use crate::studio::wording::translated;

const PARCELS_PER_REQUEST: usize = 1_000;

#[derive(Template)]
#[template(path = "studio/shipping/import.html")]
struct ImportPage {
    frame: Frame,
    scope: Scope,
    /// The table that was submitted, as long as something in it is wrong.
    table: String,
    preview: Option<ListPreview>,
    refused: Option<String>,
    imported: Option<ParcelsShipped>,
    failed: Remarks,
}

impl ImportPage {
    fn new(context: &RequestContext, scope: Scope) -> Self {
        let frame = context.frame();
        ImportPage {
            frame,
            scope,
            table: String::new(),
            preview: None,
            refused: None,
            imported: None,
            failed: Remarks::default(),
        }
    }

    fn refuse(self, why: String) -> Result<Page, PageError> {
        Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &ImportPage { refused: Some(why), ..self })
    }

    fn url_of(&self, page: &str) -> String {
        self.scope.url(&self.frame.studio_url(format!("{PATH}{page}")), &[])
    }
}

pub async fn export(
    context: RequestContext,
    Query(scope): Query<Scope>,
    Query(download): Query<Download>,
) -> Result<Response, PageError> {
    context.require_seller_or_helper()?;
    if !scope.drop.is_empty() {
        return download.send(context.api().request(op::ExportParcels::new(&scope.drop))).await;
    }
    download.send_dated(&context, "to-ship", context.api().request(op::ExportOrdersToShip::new())).await
}

pub async fn show_import(context: RequestContext, Query(scope): Query<Scope>) -> Result<Page, PageError> {
    context.require_seller_or_helper()?;
    Page::render(&ImportPage::new(&context, scope))
}

/// The table can have orders of any drop. Importing it again records nothing twice.
pub async fn import(
    context: RequestContext,
    Query(scope): Query<Scope>,
    upload: UploadForm,
) -> Result<Page, PageError> {
    context.require_seller_or_helper()?;
    let form = ListForm::new(&upload);
    let mut page = ImportPage { table: upload.table, ..ImportPage::new(&context, scope) };
    let file = match form.read(&page.table, ListKind::Shipments) {
        Ok(file) => file,
        Err(why) => return page.refuse(why),
    };
    let mut preview = form.wants_preview.then(|| form.preview(&file, ListKind::Shipments, Defaults::default()));

    let (mut imported, mut locations, mut parcels) = (ParcelsShipped::default(), Vec::new(), Vec::new());
    for entry in file.shipments() {
        match entry.result {
            Ok(Some(parcel)) => {
                locations.push(entry.location);
                parcels.push(parcel);
            }
            Ok(None) => imported.skipped += 1,
            Err(why) => page.failed.add(entry.location, translated(why).to_string()),
        }
    }
    for (parcels, locations) in parcels.chunks(PARCELS_PER_REQUEST).zip(locations.chunks(PARCELS_PER_REQUEST)) {
        let mut list = ShipParcels::new(parcels.to_vec());
        list.dry_run = form.wants_preview;
        let request = op::RecordShipments::new(list);
        let done = match context.api().request(request).send().await {
            Ok(done) => done,
            Err(error) => return page.refuse(refusal(error, &[("parcels", "shipping-the-table")])?),
        };
        imported.shipped += done.shipped;
        imported.known += done.known;
        for error in done.failed {
            // The API counts the entries of the request from 1, as in "entry 3".
            let number: usize = error.place.trim_matches(|letter: char| !letter.is_ascii_digit()).parse().unwrap_or(1);
            let location = *locations.get(number.saturating_sub(1)).unwrap_or(&locations[0]);
            let remarks = match &mut preview {
                Some(preview) => &mut preview.skipped,
                None => &mut page.failed,
            };
            let remark = if remarks.count < REMARKS_MAX { with_order(&context, error).await } else { error.detail };
            remarks.add(location, remark);
        }
    }

    if let Some(mut preview) = preview {
        preview.ready = imported.shipped as usize;
        preview.known = imported.known;
        // The examples are the file's first rows, and must not show one as ready that is left out.
        if preview.ready < parcels.len() {
            preview.examples.clear();
        }
        page.preview = Some(preview);
        return Page::render(&page);
    }
    if page.failed.count == 0 {
        page.table.clear();
    }
    page.imported = Some(imported);
    Page::render(&page)
}

/// Why a row was left out, after the reference and the buyer by which the seller finds its parcel.
async fn with_order(context: &RequestContext, error: ParcelError) -> String {
    let Some(typed) = error.order_id else { return error.detail };
    match context.api().get(op::ReadSale::new(&typed)).await {
        Ok(sale) => format!("{} {} · {}", sale.reference, sale.buyer_label().unwrap_or_default(), error.detail),
        Err(_) => format!("{typed} · {}", error.detail),
    }
}
