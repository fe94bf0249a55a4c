//! Reads the body of a request, within its limits of size and time.

use std::sync::Arc;

use axum::body::HttpBody;
use bytes::{Bytes, BytesMut};
use http::header::{self, HeaderValue};
use http::request::Parts;
use http::{Method, StatusCode};
use http_body_util::BodyExt;
use livedrop_pages_interface::UnreadForm;
use livedrop_translations::text;

use super::HttpService;
use super::large_bodies::{Reservation, Work};
use super::timeouts::ConnectionTimer;
use super::uploader::Uploader;
use crate::error_codes;
use crate::problem::Problem;
use crate::routes::{BodyLimit, Policy};

const KIB: usize = 1 << 10;
const MIB: usize = 1 << 20;
/// A body counts as moving each time that so much more has arrived, which takes a second on the slowest mobile networks.
const STEP_BYTES: usize = 4 * KIB;

/// The body of a request.
#[derive(Default)]
pub(super) struct ReadBody {
    pub bytes: Bytes,
    /// The memory that is reserved for it, if it is large.
    pub reservation: Option<Reservation>,
}

impl HttpService {
    /// Reads a body, and stops as soon as it is refused. If its declared length is reason enough to refuse it, none of
    /// it is read, and the sender gets no `100 Continue`.
    pub(super) async fn read_body<B>(
        &self,
        body: &mut B,
        parts: &Parts,
        policy: Policy,
        timer: &Arc<ConnectionTimer>,
    ) -> Result<ReadBody, Problem>
    where
        B: HttpBody<Data = Bytes> + Unpin,
    {
        let limit = policy.body_limit.bytes(self.limits.body_bytes);
        let small_limit = Work::of(parts, policy.body_limit).small_bytes(policy.body_limit, self.limits.body_bytes);
        let declared = declared_bytes(parts).unwrap_or_default();
        if declared > limit {
            return Err(policy.body_limit.exceeded(self.limits.body_bytes));
        }
        if body.is_end_stream() {
            return Ok(ReadBody::default());
        }

        let mut received = ReceivedBytes::default();
        let mut reservation = None;
        if declared > small_limit {
            reservation = Some(Box::pin(self.reserve(parts, policy, declared, timer)).await?);
            received.make_room_for(declared);
        }

        timer.body_begins();
        while let Some(frame) = timer.with_body_timeout(body.frame()).await.map_err(|_| body_timeout())? {
            let Ok(data) = frame.map_err(|_| body_incomplete())?.into_data() else { continue };
            let total = received.len() + data.len();
            if total > limit {
                return Err(policy.body_limit.exceeded(self.limits.body_bytes));
            }

            // A body without a declared length turns out to be large only now.
            if total > small_limit && reservation.is_none() {
                let expected = match body.size_hint().upper() {
                    Some(rest) => limit.min(total.saturating_add(rest as usize)),
                    None => limit,
                };
                reservation = Some(Box::pin(self.reserve(parts, policy, expected, timer)).await?);
                received.make_room_for(expected);
            }

            // Each MiB has a time limit of its own.
            if total / MIB > received.len() / MIB {
                timer.body_begins();
            }
            if total / STEP_BYTES > received.len() / STEP_BYTES {
                timer.body_moves();
            }
            if reservation.is_none() {
                // The connection's buffer has grown to as much.
                timer.hold(2 * total);
            }
            received.push(data);
        }
        timer.body_ends();

        Ok(ReadBody { bytes: received.into_bytes(), reservation })
    }

    /// Authenticates the sender of a large body, and reserves memory from their share.
    async fn reserve(
        &self,
        parts: &Parts,
        policy: Policy,
        bytes: usize,
        timer: &Arc<ConnectionTimer>,
    ) -> Result<Reservation, Problem> {
        let uploader = Uploader::of(&self.state, parts, policy).await?;
        Ok(self.large_bodies.reserve(uploader, bytes, timer)?)
    }

    /// What a page should say about a form whose body was refused. Returns `None` for all other requests, which are
    /// answered with the problem itself.
    pub(super) fn unread_form(&self, parts: &Parts, body_limit: BodyLimit, problem: &Problem) -> Option<UnreadForm> {
        if !is_form(parts) {
            return None;
        }

        let status = StatusCode::from_u16(problem.code().status).ok()?;
        let why = match status {
            StatusCode::BAD_REQUEST
            | StatusCode::UNAUTHORIZED
            | StatusCode::FORBIDDEN
            | StatusCode::REQUEST_TIMEOUT => problem.detail().clone(),
            StatusCode::PAYLOAD_TOO_LARGE => {
                let limit = body_limit.bytes(self.limits.body_bytes);
                let size = if limit < MIB { format!("{} KiB", limit / KIB) } else { format!("{} MiB", limit / MIB) };
                text("detail-form-large").with("size", size)
            }
            // A busy node renders no page.
            _ => return None,
        };
        Some(UnreadForm { status, why })
    }
}

/// The chunks of a body so far. Nearly every body arrives in one, which is used without a copy.
#[derive(Default)]
struct ReceivedBytes {
    only_chunk: Bytes,
    joined: BytesMut,
}

impl ReceivedBytes {
    fn len(&self) -> usize {
        self.only_chunk.len() + self.joined.len()
    }

    /// Allocates the whole body at once. A buffer that grows step by step takes up to twice the memory.
    fn make_room_for(&mut self, whole: usize) {
        self.joined.reserve(whole - self.joined.len());
    }

    fn push(&mut self, chunk: Bytes) {
        if self.len() == 0 {
            self.only_chunk = chunk;
        } else {
            self.joined.extend_from_slice(&std::mem::take(&mut self.only_chunk));
            self.joined.extend_from_slice(&chunk);
        }
    }

    fn into_bytes(self) -> Bytes {
        if self.joined.is_empty() { self.only_chunk } else { self.joined.freeze() }
    }
}

fn declared_bytes(parts: &Parts) -> Option<usize> {
    let length = parts.headers.get(header::CONTENT_LENGTH)?;
    length.to_str().ok()?.parse().ok()
}

/// Whether a browser submits a form of the pages. The pages' scripts do not accept HTML, because they read problems.
fn is_form(parts: &Parts) -> bool {
    if parts.method != Method::POST || parts.uri.path().starts_with("/v1/") {
        return false;
    }

    let Some(accept) = parts.headers.get(header::ACCEPT) else { return false };
    accept.to_str().is_ok_and(|accept| accept.contains("text/html"))
}

fn body_incomplete() -> Problem {
    Problem::new(&error_codes::BAD_REQUEST, text("detail-body-incomplete"))
}

fn body_timeout() -> Problem {
    Problem::new(&error_codes::REQUEST_TIMEOUT, text("detail-body-late"))
        .with(header::CONNECTION, HeaderValue::from_static("close"))
}
