//! Bounds the memory that large request bodies take together, from their first byte to the last of their responses.
//!
//! ```text
//!  authenticate ──► reserve room ──► read ──► wait for working memory ──► handle ──► send the response
//!                   or 503                    or 503                      lists: on a thread of their own
//! ```
//!
//! A slow sender holds only room, of which each account has a share. Creators cannot take the room of operators and
//! of the mail relay, and their largest bodies cannot take that of small ones.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use axum::body::{Body, HttpBody, to_bytes};
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use futures_util::future::BoxFuture;
use http::StatusCode;
use livedrop_telemetry::spawn_blocking;
use tokio::runtime::Handle;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, oneshot};

use super::uploader::Uploader;
use crate::auth::Overloaded;
use crate::rest::routes::BodyLimit;

/// The sum of all large bodies up to which a creator may send one: six of the largest.
const ROOM_BYTES: usize = 96 << 20;
/// The same for a creator who is sending another one already.
const FURTHER_ROOM_BYTES: usize = ROOM_BYTES / 2;
/// The same for a first body of at most [`MODEST_BYTES`], such as a list of parcels.
const MODEST_ROOM_BYTES: usize = ROOM_BYTES + (16 << 20);
const MODEST_BYTES: usize = 1 << 20;
/// The sum of those of one uploader: two of the largest.
const SHARE_BYTES: usize = 32 << 20;
/// What their handlers may need, by [`working_bytes`]: the largest list and a small one.
const WORKING_BYTES: usize = 288 << 20;
/// How long a request waits for that.
const WAIT_MAX: Duration = Duration::from_secs(30);
/// A list is large from this size, since tiny rows take hundreds of times their size.
const SMALL_LIST_BYTES: usize = 8 << 10;

fn is_list(limit: BodyLimit) -> bool {
    matches!(limit, BodyLimit::Table | BodyLimit::Followers)
}

/// The most bytes that a body may have without a reservation.
pub(super) fn small_bytes(limit: BodyLimit, configured: usize) -> usize {
    match limit {
        // Buyers send these too, and get no reservation.
        BodyLimit::Lines => limit.bytes(configured),
        _ if is_list(limit) => SMALL_LIST_BYTES,
        _ => configured,
    }
}

/// An estimate of the most memory that a handler needs for a body. Lists need some for each row, whose number is
/// limited, and copies of their text. With their minimum, at most six are handled at once.
fn working_bytes(limit: BodyLimit, body_bytes: usize) -> usize {
    let bytes = match is_list(limit) {
        true => (400 * body_bytes).clamp(WORKING_BYTES / 6, 120 << 20) + 8 * body_bytes,
        false => 3 * body_bytes,
    };
    bytes.min(WORKING_BYTES)
}

/// The reserved bytes of each uploader who has some.
type Room = Arc<Mutex<HashMap<Uploader, usize>>>;

pub(super) struct LargeBodies {
    room: Room,
    /// A permit for each byte.
    working: Arc<Semaphore>,
}

/// Room for one body, until it is dropped.
pub(super) struct Reservation {
    room: Room,
    uploader: Uploader,
    bytes: usize,
}

impl Drop for Reservation {
    fn drop(&mut self) {
        let mut room = self.room.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(bytes) = room.get_mut(&self.uploader) {
            *bytes -= self.bytes;
        }
        room.retain(|_, bytes| *bytes > 0);
    }
}

impl LargeBodies {
    pub fn new() -> Self {
        LargeBodies { room: Room::default(), working: Arc::new(Semaphore::new(WORKING_BYTES)) }
    }

    pub fn reserve(&self, uploader: Uploader, bytes: usize) -> Result<Reservation, Overloaded> {
        // The configured limit can be higher than a share.
        let bytes = bytes.min(SHARE_BYTES);
        let mut room = self.room.lock().unwrap_or_else(PoisonError::into_inner);
        let own = room.get(&uploader).copied().unwrap_or_default() + bytes;
        let sum_max = match uploader {
            Uploader::Operators | Uploader::MailRelay => usize::MAX,
            Uploader::Creator(_) if own > bytes => FURTHER_ROOM_BYTES,
            Uploader::Creator(_) if bytes <= MODEST_BYTES => MODEST_ROOM_BYTES,
            Uploader::Creator(_) => ROOM_BYTES,
        };
        if own > SHARE_BYTES || room.values().sum::<usize>() + bytes > sum_max {
            return Err(Overloaded);
        }
        room.insert(uploader, own);
        Ok(Reservation { room: self.room.clone(), uploader, bytes })
    }

    /// Runs the handler of a body when there is memory for it.
    pub async fn handle(
        &self,
        reservation: Reservation,
        limit: BodyLimit,
        body_bytes: usize,
        handler: BoxFuture<'static, Response>,
    ) -> Result<Response, Overloaded> {
        let working = self.working.clone().acquire_many_owned(working_bytes(limit, body_bytes) as u32);
        let working = tokio::time::timeout(WAIT_MAX, working).await.ok().and_then(Result::ok).ok_or(Overloaded)?;
        let respond = async move { hold_until_sent(handler.await, reservation, working).await };
        Ok(if is_list(limit) { on_own_thread(respond).await } else { respond.await })
    }

    /// Waits until no handler runs. Those on their own threads must not outlive the runtime's timers.
    pub async fn wait_until_idle(&self) {
        drop(self.working.acquire_many(WORKING_BYTES as u32).await);
    }
}

/// A list takes up to seconds to parse and render, which would delay all requests of a worker thread. Like any other
/// handler, it ends at its next `await` if the connection closes.
async fn on_own_thread(respond: impl Future<Output = Response> + Send + 'static) -> Response {
    let (mut sender, receiver) = oneshot::channel();
    let runtime = Handle::current();
    spawn_blocking(move || {
        let response = runtime.block_on(async {
            tokio::select! {
                biased;
                () = sender.closed() => None,
                response = respond => Some(response),
            }
        });
        if let Some(response) = response {
            let _ = sender.send(response);
        }
    });
    receiver.await.unwrap_or_else(|_panicked| StatusCode::INTERNAL_SERVER_ERROR.into_response())
}

/// A page repeats the list in its form, so it counts for as long as a slow reader keeps it in memory.
async fn hold_until_sent(response: Response, reservation: Reservation, mut working: OwnedSemaphorePermit) -> Response {
    struct Held {
        content: Bytes,
        _memory: (Reservation, Option<OwnedSemaphorePermit>),
    }
    impl AsRef<[u8]> for Held {
        fn as_ref(&self) -> &[u8] {
            &self.content
        }
    }
    if response.body().size_hint().exact().is_none_or(|bytes| bytes <= SMALL_LIST_BYTES as u64) {
        return response;
    }
    let (head, body) = response.into_parts();
    let Ok(content) = to_bytes(body, usize::MAX).await else {
        return StatusCode::INTERNAL_SERVER_ERROR.into_response();
    };
    let kept = working.split(content.len().min(working.num_permits()));
    Response::from_parts(head, Body::from(Bytes::from_owner(Held { content, _memory: (reservation, kept) })))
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

    #[test]
    fn each_uploader_has_a_share_of_the_room() {
        let bodies = LargeBodies::new();
        let mut reserved = Vec::new();
        for (number, sum) in [(1, 2), (2, 3), (3, 4), (4, 5), (5, 6), (6, 6)] {
            reserved.extend((0..3).filter_map(|_| bodies.reserve(account(number), LARGEST).ok()));
            assert_eq!(reserved.len(), sum, "creator {number}");
        }
        let modest: Vec<_> = (10..20).map(|number| bodies.reserve(account(number), MODEST_BYTES)).collect();
        assert!(modest.iter().all(Result::is_ok) && bodies.reserve(Uploader::Operators, LARGEST).is_ok());
        drop(modest);
        reserved.pop();
        assert!(bodies.reserve(account(6), LARGEST).is_ok());
    }

    #[tokio::test]
    async fn a_list_is_handled_on_another_thread_and_counts_until_its_response_is_sent() {
        let (bodies, own_thread) = (LargeBodies::new(), std::thread::current().id());
        let handler = async move {
            assert_ne!(std::thread::current().id(), own_thread);
            vec![b'x'; LARGEST].into_response()
        };
        let reservation = bodies.reserve(account(1), SHARE_BYTES).expect("there is room");
        let response = bodies.handle(reservation, BodyLimit::Followers, LARGEST, handler.boxed()).await;
        let content = to_bytes(response.expect("it is the only one").into_body(), LARGEST).await.expect("it fits");
        assert_eq!(bodies.working.available_permits(), WORKING_BYTES - LARGEST);
        assert!(bodies.reserve(account(1), 1).is_err());
        drop(content);
        bodies.wait_until_idle().await;
        assert!(bodies.reserve(account(1), 1).is_ok());
    }

    #[tokio::test]
    async fn an_abandoned_list_ends() {
        let bodies = LargeBodies::new();
        let reservation = bodies.reserve(account(1), LARGEST).expect("there is room");
        let handling = bodies.handle(reservation, BodyLimit::Followers, LARGEST, std::future::pending().boxed());
        assert!(handling.now_or_never().is_none());
        bodies.wait_until_idle().await;
    }
}
