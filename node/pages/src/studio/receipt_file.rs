//! The receipts and credit notes of a period as one file, for the seller to keep after the shop has deleted their addresses.
//!
//! It is written while it is sent: a proxy gives up on a node that is silent for a few seconds. An error
//! breaks the download off, so that no incomplete file looks whole.

use std::{future, io};

use askama::Template;
use axum::body::Body;
use axum::extract::Query;
use axum::response::{IntoResponse, Response};
use futures_util::stream::{self, StreamExt, TryStreamExt};
use http::header::{CONTENT_DISPOSITION, CONTENT_TYPE};
use livedrop_proto::rest::List;
use livedrop_proto::rest::earnings::{ListJournal, OfMonth};
use livedrop_proto::rest::journal::JournalEntry;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;
use livedrop_translations::Language;

use crate::orders::receipt::{CreditNoteSheet, Medium, ReceiptSheet};
use crate::serving::assets;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::earnings::PeriodParams;

const ENTRIES_PER_READ: u32 = 100;
/// Reads that wait at the same time share one confirmation by the leader.
const SHEETS_AT_ONCE: usize = 16;

#[derive(Template)]
#[template(path = "studio/receipt_file.html")]
struct Beginning {
    language: Language,
    styles: String,
}

pub async fn download(context: RequestContext, Query(params): Query<PeriodParams>) -> Result<Response, PageError> {
    context.require_creator()?;
    let period = params.period();
    let first = read_journal(&context, &period, None).await?;

    let name = match (first.items.first(), serde_urlencoded::to_string(&period)) {
        // The API has accepted the period, so it is a date, though perhaps with any number of leading zeros.
        (_, Ok(query)) if !query.is_empty() => {
            let period = query.rsplit('=').next().unwrap_or_default();
            period[period.len().saturating_sub("2027-03".len())..].to_owned()
        }
        (Some(entry), _) => entry.date.chars().take("2027-03".len()).collect(),
        _ => "empty".to_owned(),
    };
    let styles =
        ["receipt-file.css", "receipt.css"].map(|file| format!("<style>{}</style>", assets::text_of(file))).concat();
    let beginning = render(&Beginning { language: Language::current(), styles })?;

    let reader = context.clone();
    let later_pages = stream::try_unfold(first.next_cursor, move |cursor| {
        let context = reader.clone();
        let period = period.clone();
        async move {
            if cursor.is_none() {
                return Ok(None);
            }
            let page = read_journal(&context, &period, cursor).await?;
            Ok::<_, PageError>(Some((page.items, page.next_cursor)))
        }
    });
    let pages = stream::iter([Ok(first.items)]).chain(later_pages);
    let entries = pages.map_ok(|entries| stream::iter(entries).map(Ok::<_, PageError>)).try_flatten();
    let sheets = entries.map_ok(move |entry| write_sheet(context.clone(), entry)).try_buffered(SHEETS_AT_ONCE);
    let sheets = sheets.try_filter_map(|sheet| future::ready(Ok(sheet)));
    let parts = stream::iter([Ok(beginning)]).chain(sheets).chain(stream::iter([Ok("</html>\n".to_owned())]));
    let body = Body::from_stream(parts.map(|part| part.map_err(|error| io::Error::other(error.message()))));

    let headers = [
        (CONTENT_TYPE, "text/html; charset=utf-8".to_owned()),
        (CONTENT_DISPOSITION, format!("attachment; filename=\"receipts-{name}.html\"")),
    ];
    Ok((headers, body).into_response())
}

async fn read_journal(
    context: &RequestContext,
    period: &OfMonth,
    cursor: Option<String>,
) -> Result<List<JournalEntry>, PageError> {
    let mut page = Page::first(ENTRIES_PER_READ);
    page.cursor = cursor;
    context.api().get(op::ListOwnJournal::new().with_query(ListJournal::new(page, period.clone()))).await
}

/// `None` for an entry that has neither a receipt nor a credit note.
async fn write_sheet(context: RequestContext, entry: JournalEntry) -> Result<Option<String>, PageError> {
    let sheet = match (entry.kind.as_str(), &entry.credit_note) {
        ("payment", _) => render(&ReceiptSheet::load(&context, &entry.order_id, Medium::File).await?)?,
        ("refund", Some(number)) => {
            render(&CreditNoteSheet::load(&context, &entry.order_id, number, Medium::File).await?)?
        }
        _ => return Ok(None),
    };

    let mut written = "<article>".to_owned();
    written.extend(sheet.lines().map(str::trim_start).flat_map(|line| [line, "\n"]));
    written.push_str("</article>\n");
    Ok(Some(written))
}

fn render(template: &impl Template) -> Result<String, PageError> {
    template.render().map_err(|error| PageError::Internal(error.to_string()))
}
