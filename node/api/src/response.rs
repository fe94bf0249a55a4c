//! Successful responses.

use std::io;
use std::marker::PhantomData;

use axum::body::Body;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use futures_util::stream;
use http::{HeaderName, HeaderValue, StatusCode, header};
use livedrop_proto::rest;
use livedrop_proto::rest::operations::Raw;
use serde::Serialize;

use super::problem::Problem;

pub const INDEX: HeaderName = HeaderName::from_static(rest::INDEX_HEADER);
pub const MIN_INDEX: HeaderName = HeaderName::from_static(rest::MIN_INDEX_HEADER);
pub const NODE: HeaderName = HeaderName::from_static(rest::NODE_HEADER);
pub const LEADER: HeaderName = HeaderName::from_static(rest::LEADER_HEADER);
pub const REQUEST_ID: HeaderName = HeaderName::from_static(rest::REQUEST_ID_HEADER);
pub const IDEMPOTENCY_KEY: HeaderName = HeaderName::from_static(rest::IDEMPOTENCY_KEY_HEADER);
pub const REPLAYED: HeaderName = HeaderName::from_static(rest::REPLAYED_HEADER);

/// Media type of API responses.
pub const JSON: &str = "application/json";

/// Initial buffer size. Most bodies fit.
const TYPICAL_BYTES: usize = 640;

/// The log index that a response reflects, and whether it was replayed for an idempotency key.
#[derive(Debug, Clone, Copy)]
pub struct CommitInfo {
    pub index: u64,
    pub replayed: bool,
}

impl CommitInfo {
    fn add_to(self, response: &mut Response) {
        response.headers_mut().insert(INDEX, self.index.into());
        if self.replayed {
            response.headers_mut().insert(REPLAYED, HeaderValue::from_static("true"));
        }
    }
}

impl From<u64> for CommitInfo {
    fn from(index: u64) -> Self {
        CommitInfo { index, replayed: false }
    }
}

/// The JSON of a `T`, from a cache or from a writer that is faster than serde.
pub struct Rendered<T> {
    pub bytes: Bytes,
    of: PhantomData<fn() -> T>,
}

impl<T> Rendered<T> {
    pub fn new(bytes: Bytes) -> Self {
        Rendered { bytes, of: PhantomData }
    }
}

/// A response of a handler, whose body is a `T`: a JSON type, `()` or [`Raw`]. Not cacheable unless a handler makes it
/// so.
pub struct ApiResponse<T>(Response, PhantomData<fn() -> T>);

impl<T: Serialize> ApiResponse<T> {
    pub fn json(status: StatusCode, body: &T) -> Self {
        let mut bytes = Vec::with_capacity(TYPICAL_BYTES);
        serde_json::to_writer(&mut bytes, body).expect("API types serialize to JSON");
        ApiResponse::from_bytes(status, JSON, bytes).declared_as()
    }

    pub fn ok(body: &T) -> Self {
        Self::json(StatusCode::OK, body)
    }

    pub fn rendered(status: StatusCode, body: Rendered<T>) -> Self {
        ApiResponse::from_bytes(status, JSON, body.bytes).declared_as()
    }
}

impl ApiResponse<Raw> {
    pub fn from_bytes(status: StatusCode, media_type: &'static str, body: impl Into<Bytes>) -> Self {
        let mut response = Response::new(Body::from(body.into()));
        *response.status_mut() = status;
        response.headers_mut().reserve(10);
        response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static(media_type));
        response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        ApiResponse(response, PhantomData)
    }

    /// A file that is read and sent in chunks. `next` returns a chunk and, unless it is the last, the state for the one
    /// after it.
    pub fn file<S, F>(media_type: &'static str, name: &str, first: S, next: impl Fn(S) -> F + Send + 'static) -> Self
    where
        S: Send + 'static,
        F: Future<Output = Result<(String, Option<S>), Problem>> + Send + 'static,
    {
        let chunks = stream::try_unfold(Some(first), move |state| {
            let next = state.map(&next);
            async move {
                let Some(next) = next else { return Ok(None) };
                // The response has started, so an error can only close the connection.
                let (text, state) = next.await.map_err(|problem| {
                    let code = problem.code().name;
                    if problem.failure().is_some() {
                        tracing::error!(code, "an export failed");
                    } else {
                        tracing::info!(code, "the rest of an export was refused");
                    }
                    io::Error::other(code)
                })?;
                Ok::<_, io::Error>(Some((Bytes::from(text), state)))
            }
        });
        Self::from(Body::from_stream(chunks).into_response())
            .with(header::CONTENT_TYPE, HeaderValue::from_static(media_type))
            .with(header::CACHE_CONTROL, HeaderValue::from_static("no-store"))
            .with_text(header::CONTENT_DISPOSITION, format!("attachment; filename=\"{name}\""))
    }
}

impl ApiResponse<()> {
    pub fn no_content() -> Self {
        ApiResponse::empty(StatusCode::NO_CONTENT)
    }

    /// For work whose result comes in another way, as by mail.
    pub fn accepted() -> Self {
        ApiResponse::empty(StatusCode::ACCEPTED)
    }

    fn empty(status: StatusCode) -> Self {
        let mut response = Response::new(Body::empty());
        *response.status_mut() = status;
        response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        ApiResponse(response, PhantomData)
    }
}

impl<T> ApiResponse<T> {
    /// For a client whose copy of the `T` is current.
    pub fn not_modified() -> Self {
        ApiResponse(StatusCode::NOT_MODIFIED.into_response(), PhantomData)
    }

    /// Changes the type unchecked: for JSON that is put together from rendered parts, and for another format that the
    /// client has asked for, such as CSV.
    pub fn declared_as<U>(self) -> ApiResponse<U> {
        ApiResponse(self.0, PhantomData)
    }

    /// Sets the log index that the response reflects, and marks replayed responses.
    pub fn at(mut self, commit: impl Into<CommitInfo>) -> Self {
        commit.into().add_to(&mut self.0);
        self
    }

    pub fn with(mut self, name: HeaderName, value: HeaderValue) -> Self {
        self.0.headers_mut().insert(name, value);
        self
    }

    /// `value` must be visible ASCII.
    pub fn with_text(self, name: HeaderName, value: impl Into<Bytes>) -> Self {
        let value = HeaderValue::from_maybe_shared(value.into()).expect("the value is visible ASCII");
        self.with(name, value)
    }
}

impl<T> IntoResponse for ApiResponse<T> {
    fn into_response(self) -> Response {
        self.0
    }
}

impl From<Response> for ApiResponse<Raw> {
    fn from(response: Response) -> Self {
        ApiResponse(response, PhantomData)
    }
}
