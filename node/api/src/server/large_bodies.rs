//! Bounds the memory that large request bodies take together, from their first byte until they are handled.
//!
//! ```text
//!  authenticate ──► reserve room ──► read ──► wait for working memory ──► handle
//!                   or 503                    or 503                      lists: on a thread of their own
//! ```
//!
//! A file with a list counts as large whatever its size, since a few kilobytes of a workbook can take seconds. Each
//! uploader's files are read one after the other.
//!
//! A slow sender holds only room, of which each account has a share, and only while [no other needs it](Room). Creators
//! cannot take the room of operators and of the mail relay, and their largest bodies cannot take that of small ones.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;

use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use futures_util::future::BoxFuture;
use http::StatusCode;
use http::request::Parts;
use livedrop_spreadsheets::while_wanted;
use livedrop_telemetry::spawn_blocking;
use tokio::runtime::Handle;
use tokio::sync::Semaphore;
use tokio_util::sync::CancellationToken;

use super::room::{Room, Taken};
use super::timeouts::ConnectionTimer;
use super::uploader::Uploader;
use crate::auth::Overloaded;
use crate::body::is_csv;
use crate::routes::BodyLimit;

/// The sum of all large bodies up to which a creator may send one: six of the largest.
const ROOM_BYTES: usize = 96 << 20;
/// The same for a creator who is sending another one already.
const FURTHER_ROOM_BYTES: usize = ROOM_BYTES / 2;
/// The same for a first body of at most [`MODEST_BYTES`], such as a list of parcels.
const MODEST_ROOM_BYTES: usize = ROOM_BYTES + (16 << 20);
const MODEST_BYTES: usize = 1 << 20;
/// The sum of those of one uploader: two of the largest.
const SHARE_BYTES: usize = 32 << 20;
/// What a body counts as at least, which limits the number of tiny files.
const RESERVED_BYTES_MIN: usize = 64 << 10;
/// What their handlers may need, by [`working_bytes`]: the largest list and a small one.
const WORKING_BYTES: usize = 288 << 20;
/// How long a request waits for that.
const WAIT_MAX: Duration = Duration::from_secs(30);
/// A list in JSON is large from this size, since tiny rows take hundreds of times their size.
const SMALL_LIST_BYTES: usize = 8 << 10;
/// What the most rows take, beside copies of their text. A workbook of any size may unpack to as many.
const ROWS_BYTES_MAX: usize = 120 << 20;
/// How each part of a workbook begins.
const ZIP: &[u8] = b"PK\x03\x04";

/// The kind of work that a body causes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Work {
    /// A file with a list is unpacked or decoded.
    File,
    /// A list in JSON is parsed.
    List,
    Other,
}

impl Work {
    pub fn of(parts: &Parts, limit: BodyLimit) -> Self {
        if !matches!(limit, BodyLimit::Table | BodyLimit::Followers) {
            return Work::Other;
        }

        // A page takes its list from a form, whatever the media type says.
        let is_page = !parts.uri.path().starts_with("/v1/");
        if is_page || is_csv(&parts.headers) { Work::File } else { Work::List }
    }

    /// The most bytes that a body may have without a reservation.
    pub fn small_bytes(self, limit: BodyLimit, configured: usize) -> usize {
        match self {
            Work::File => 0,
            Work::List => SMALL_LIST_BYTES,
            // Buyers send these too, and get no reservation.
            Work::Other if limit == BodyLimit::Lines => limit.bytes(configured),
            Work::Other => configured,
        }
    }

    /// An estimate of the most memory that a handler needs for a body. Lists need some for each row, whose number is
    /// limited, and copies of their text. With their minimum, at most six are handled at once, and two workbooks.
    fn working_bytes(self, body: &[u8]) -> usize {
        if self == Work::Other {
            return (3 * body.len()).min(WORKING_BYTES);
        }

        let mut rows_bytes = (400 * body.len()).clamp(WORKING_BYTES / 6, ROWS_BYTES_MAX);
        if rows_bytes < ROWS_BYTES_MAX && self == Work::File && body.windows(ZIP.len()).any(|bytes| bytes == ZIP) {
            rows_bytes = ROWS_BYTES_MAX;
        }
        (rows_bytes + 8 * body.len()).min(WORKING_BYTES)
    }
}

/// Held while a file is read, so that one uploader's files do not keep all others waiting.
type Turn = tokio::sync::Mutex<()>;

pub(super) struct LargeBodies {
    room: Room<Uploader>,
    /// Of the uploaders who have a reservation.
    turns: Mutex<HashMap<Uploader, Weak<Turn>>>,
    /// A permit for each byte.
    working: Arc<Semaphore>,
}

/// Room for one body, until it is dropped.
pub(super) struct Reservation {
    _room: Taken<Uploader>,
    turn: Arc<Turn>,
}

impl LargeBodies {
    pub fn new() -> Self {
        LargeBodies { room: Room::new(), turns: Mutex::default(), working: Arc::new(Semaphore::new(WORKING_BYTES)) }
    }

    /// Reserves room for the body of the request with this timer.
    pub fn reserve(
        &self,
        uploader: Uploader,
        bytes: usize,
        timer: &Arc<ConnectionTimer>,
    ) -> Result<Reservation, Overloaded> {
        // The configured limit can be higher than a share.
        let bytes = bytes.clamp(RESERVED_BYTES_MIN, SHARE_BYTES);
        let capacity = |own: usize| match uploader {
            _ if own + bytes > SHARE_BYTES => Err(Overloaded),
            Uploader::Operators | Uploader::MailRelay => Ok(usize::MAX),
            Uploader::Creator(_) if own > 0 => Ok(FURTHER_ROOM_BYTES),
            Uploader::Creator(_) if bytes <= MODEST_BYTES => Ok(MODEST_ROOM_BYTES),
            Uploader::Creator(_) => Ok(ROOM_BYTES),
        };
        let taken = self.room.take(uploader, bytes, timer, capacity)?;

        let mut turns = self.turns.lock().unwrap_or_else(PoisonError::into_inner);
        turns.retain(|_, turn| turn.strong_count() > 0);
        let turn = turns.get(&uploader).and_then(Weak::upgrade).unwrap_or_default();
        turns.insert(uploader, Arc::downgrade(&turn));
        Ok(Reservation { _room: taken, turn })
    }

    /// Runs the handler of a body when there is memory for it.
    pub async fn handle(
        &self,
        reservation: Reservation,
        work: Work,
        body: Bytes,
        handler: BoxFuture<'static, Response>,
    ) -> Result<Response, Overloaded> {
        let working_bytes = work.working_bytes(&body) as u32;
        drop(body);

        let turn = reservation.turn.clone();
        let waiting = async {
            let turn = if work == Work::File { Some(turn.lock_owned().await) } else { None };
            Some((turn, self.working.clone().acquire_many_owned(working_bytes).await.ok()?))
        };
        let (turn, working) = tokio::time::timeout(WAIT_MAX, waiting).await.ok().flatten().ok_or(Overloaded)?;

        let respond = async move {
            let _until_handled = (turn, working, reservation);
            handler.await
        };
        Ok(if work == Work::Other { respond.await } else { on_own_thread(respond).await })
    }

    /// Waits until no handler runs. Those on their own threads must not outlive the runtime's timers.
    pub async fn wait_until_idle(&self) {
        drop(self.working.acquire_many(WORKING_BYTES as u32).await);
    }
}

/// A list takes up to seconds to parse and render, which would delay all requests of a worker thread. Like any other
/// handler, it ends at its next `await` if the connection closes, and a workbook is not read any further.
async fn on_own_thread(respond: impl Future<Output = Response> + Send + 'static) -> Response {
    let abandoned = CancellationToken::new();
    let _while_awaited = abandoned.clone().drop_guard();
    let runtime = Handle::current();

    let thread = spawn_blocking(move || {
        let cancelled = abandoned.clone().cancelled_owned();
        let respond = async {
            tokio::select! {
                biased;
                () = cancelled => None,
                response = respond => Some(response),
            }
        };
        while_wanted(move || !abandoned.is_cancelled(), || runtime.block_on(respond))
    });
    match thread.await {
        Ok(Some(response)) => response,
        Ok(None) | Err(_) => StatusCode::INTERNAL_SERVER_ERROR.into_response(),
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;
    use livedrop_domain::AccountId;

    use super::*;

    const LARGEST: usize = 15 << 20;

    fn account(number: u128) -> Uploader {
        Uploader::Creator(AccountId::from_u128(number))
    }

    fn reserve(bodies: &LargeBodies, uploader: Uploader, bytes: usize) -> Result<Reservation, Overloaded> {
        bodies.reserve(uploader, bytes, &Arc::new(ConnectionTimer::detached()))
    }

    #[test]
    fn each_uploader_has_a_share_of_the_room() {
        let bodies = LargeBodies::new();
        let mut reserved = Vec::new();
        for (number, sum) in [(1, 2), (2, 3), (3, 4), (4, 5), (5, 6), (6, 6)] {
            reserved.extend((0..3).filter_map(|_| reserve(&bodies, account(number), LARGEST).ok()));
            assert_eq!(reserved.len(), sum, "creator {number}");
        }
        let modest: Vec<_> = (10..20).map(|number| reserve(&bodies, account(number), MODEST_BYTES)).collect();
        assert!(modest.iter().all(Result::is_ok) && reserve(&bodies, Uploader::Operators, LARGEST).is_ok());
        drop(modest);
        reserved.pop();
        assert!(reserve(&bodies, account(6), LARGEST).is_ok());
    }

    #[tokio::test]
    async fn a_list_is_handled_on_another_thread_and_its_unread_response_keeps_no_room() {
        let (bodies, own_thread) = (LargeBodies::new(), std::thread::current().id());
        let handler = async move {
            assert_ne!(std::thread::current().id(), own_thread);
            vec![b'x'; LARGEST].into_response()
        };
        let reservation = reserve(&bodies, account(1), SHARE_BYTES).expect("there is room");
        let response = bodies.handle(reservation, Work::File, vec![0; LARGEST].into(), handler.boxed()).await;
        assert!(response.is_ok());
        assert_eq!(bodies.working.available_permits(), WORKING_BYTES);
        assert!(reserve(&bodies, account(1), SHARE_BYTES).is_ok());
    }

    #[test]
    fn a_file_is_never_small_and_a_workbook_counts_like_the_longest_list() {
        let work = |path: &str, media_type: &str| {
            let request = http::Request::post(path).header("content-type", media_type).body(()).expect("it is valid");
            Work::of(&request.into_parts().0, BodyLimit::Table)
        };
        assert_eq!(work("/studio/tables/parcels", "application/json"), Work::File);
        assert_eq!(work("/v1/me/shipments", livedrop_proto::rest::WORKBOOK_MEDIA_TYPE), Work::File);
        assert_eq!(work("/v1/me/shipments", "application/json"), Work::List);

        assert_eq!(Work::File.small_bytes(BodyLimit::Table, 64 << 10), 0);
        assert!(Work::File.working_bytes(b"--form\r\n\r\nPK\x03\x04") > ROWS_BYTES_MAX);
        assert!(Work::File.working_bytes(b"name,price") < ROWS_BYTES_MAX / 2);
    }

    #[tokio::test]
    async fn the_files_of_one_uploader_keep_no_other_waiting() {
        let bodies = LargeBodies::new();
        let upload = |number, handler| {
            let reservation = reserve(&bodies, account(number), ZIP.len()).expect("there is room");
            Box::pin(bodies.handle(reservation, Work::File, Bytes::from_static(ZIP), handler))
        };

        let mut endless: Vec<_> = (0..10).map(|_| upload(1, std::future::pending().boxed())).collect();
        for handling in &mut endless {
            assert!(handling.now_or_never().is_none());
        }
        assert!(upload(2, std::future::ready(().into_response()).boxed()).await.is_ok());
    }

    #[tokio::test]
    async fn an_abandoned_list_ends() {
        let bodies = LargeBodies::new();
        let reservation = reserve(&bodies, account(1), LARGEST).expect("there is room");
        let handling = bodies.handle(reservation, Work::File, Bytes::new(), std::future::pending().boxed());
        assert!(handling.now_or_never().is_none());
        bodies.wait_until_idle().await;
    }
}
