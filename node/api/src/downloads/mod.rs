//! Sends the table of every operation that responds with CSV, as it is or as a workbook.
//!
//! A table is made chunk by chunk, when its reader asks for more. Each chunk is read and converted on a blocking thread,
//! and all downloads take turns, so a slow reader holds no thread and a large table delays no purchase.

mod workbook;

use std::io;
use std::sync::Arc;

use axum::body::{Body, BodyDataStream};
use axum::response::Response;
use bytes::Bytes;
use futures_util::stream::{self, StreamExt};
use http::header::{ACCEPT, CONTENT_DISPOSITION, CONTENT_TYPE};
use http::{HeaderMap, HeaderValue};
use jiff::tz::TimeZone;
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::journal;
use livedrop_proto::input::find_time_zone;
use livedrop_proto::rest::WORKBOOK_MEDIA_TYPE;
use livedrop_telemetry::spawn_blocking;
use tokio::runtime::Handle;
use tokio::sync::{Semaphore, oneshot};

use super::AppState;
use super::problem::Problem;
use super::server::{Connection, Room, Taken};
use super::visibility::Viewer;
use workbook::WorkbookWriter;

pub const CSV: &str = "text/csv";
/// Chunks that are made at once on a node.
const THREADS_MAX: usize = 2;
/// Workbooks that are being sent at once. Each keeps the state of its compression, which is under a megabyte.
const WORKBOOKS_MAX: usize = 64;

pub struct Downloads {
    threads: Arc<Semaphore>,
    workbooks: Room<()>,
}

impl Default for Downloads {
    fn default() -> Self {
        Downloads { threads: Arc::new(Semaphore::new(THREADS_MAX)), workbooks: Room::new() }
    }
}

/// Whether the `Accept` header names this media type.
pub fn accepts(headers: &HeaderMap, media_type: &str) -> bool {
    let accepted = headers.get(ACCEPT).and_then(|accepted| accepted.to_str().ok()).unwrap_or_default();
    accepted.split([',', ';']).any(|kind| kind.trim().eq_ignore_ascii_case(media_type))
}

/// Takes the response of a handler, in which each chunk must consist of whole rows.
pub async fn send(
    state: &AppState,
    request: &HeaderMap,
    connection: Option<Connection>,
    response: Response,
) -> Result<Response, Problem> {
    if !response.status().is_success() {
        return Ok(response);
    }

    let limits = &state.0.downloads;
    let (mut head, body) = response.into_parts();
    let mut download = Download { rows: body.into_data_stream(), workbook: None, threads: Arc::clone(&limits.threads) };

    if accepts(request, WORKBOOK_MEDIA_TYPE) {
        let zone = zone_of_caller(state, request).await?;
        let Connection(timer) = connection.unwrap_or_default();
        let taken = limits.workbooks.take((), 1, &timer, |_| Ok(WORKBOOKS_MAX))?;
        download.workbook = Some((WorkbookWriter::new(zone), taken));
        head.headers.insert(CONTENT_TYPE, HeaderValue::from_static(WORKBOOK_MEDIA_TYPE));
        if let Some(disposition) = head.headers.get_mut(CONTENT_DISPOSITION) {
            let renamed = disposition.to_str().unwrap_or_default().replace(".csv\"", ".xlsx\"");
            *disposition = HeaderValue::try_from(renamed).expect("the value is visible ASCII");
        }
    }

    let chunks = stream::try_unfold(Some(Box::new(download)), |download: Option<Box<Download>>| async move {
        match download {
            Some(download) => download.next_chunk().await.map(Some),
            None => Ok(None),
        }
    });
    Ok(Response::from_parts(head, Body::from_stream(chunks)))
}

/// A workbook is for people, so it has the times of the seller who asks for it.
async fn zone_of_caller(state: &AppState, request: &HeaderMap) -> Result<Option<TimeZone>, Problem> {
    let Viewer::Account(id) = Viewer::of(state, request).await? else { return Ok(None) };
    let name = read_state(&*state.backend, |view| journal::time_zone(view, id))?.value;
    Ok(name.as_deref().and_then(find_time_zone))
}

struct Download {
    rows: BodyDataStream,
    workbook: Option<(WorkbookWriter, Taken<()>)>,
    threads: Arc<Semaphore>,
}

/// Bytes to send and, unless they are the last, the rest of the download.
type Chunk = (Bytes, Option<Box<Download>>);

impl Download {
    async fn next_chunk(mut self: Box<Self>) -> io::Result<Chunk> {
        let turn = Arc::clone(&self.threads).acquire_owned().await.map_err(io::Error::other)?;
        // Dropping the sender frees the thread when the reader leaves or the node stops.
        let (_is_wanted, abandoned) = oneshot::channel::<()>();

        let work = spawn_blocking(move || {
            let _turn = turn;
            let rows = Handle::current().block_on(async {
                tokio::select! {
                    biased;
                    _ = abandoned => Err(io::Error::other("the download was abandoned")),
                    rows = self.rows.next() => rows.transpose().map_err(io::Error::other),
                }
            })?;
            self.convert(rows).inspect_err(|error| tracing::error!(%error, "a workbook cannot be written"))
        });
        work.await.map_err(io::Error::other)?
    }

    /// `rows` is `None` at the end of the table.
    fn convert(mut self: Box<Self>, rows: Option<Bytes>) -> io::Result<Chunk> {
        let has_more = rows.is_some();
        let bytes = match (&mut self.workbook, rows) {
            (Some((workbook, _)), Some(rows)) => workbook.add(&rows)?,
            (Some((workbook, _)), None) => workbook.finish()?,
            (None, rows) => rows.unwrap_or_default(),
        };
        Ok((bytes, has_more.then_some(self)))
    }
}
