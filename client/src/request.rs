//! Requests to the API: an operation, and how the client sends it.

use std::marker::PhantomData;

use http::Method;
use livedrop_proto::rest::operations::{self, Operation};

use crate::IdempotencyKey;
use crate::response::BODY_MAX;
use crate::retry::Repeat;

/// A request that has not been sent yet.
#[derive(Debug)]
pub(crate) struct Request<'a> {
    pub operation: operations::Request,
    /// The media type of the response, if it is not JSON.
    pub accept: Option<&'static str>,
    pub key: Option<&'a IdempotencyKey>,
    pub if_match: Option<&'a str>,
    /// Safe to send twice.
    pub idempotent: bool,
    /// The idempotency key is only honoured once all nodes have activated state version 3.
    pub needs_key_support: bool,
    /// The largest response body that is read, in bytes.
    pub answer_max: usize,
}

impl Request<'_> {
    pub(crate) fn new(operation: operations::Request) -> Self {
        Request {
            operation,
            accept: None,
            key: None,
            if_match: None,
            idempotent: false,
            needs_key_support: false,
            answer_max: BODY_MAX,
        }
    }

    /// Whether the retry policy may send it twice.
    pub(crate) fn repeat(&self) -> Repeat {
        let says_the_same = matches!(self.operation.method, Method::GET | Method::PUT | Method::DELETE);
        let has_key = self.key.is_some() && !self.needs_key_support;
        if says_the_same || has_key || self.idempotent { Repeat::Safe } else { Repeat::Unsafe }
    }
}

/// A request whose response is an `R`. The type is kept apart so that the code that sends requests is compiled once.
#[must_use]
pub(crate) struct Call<'a, R> {
    pub request: Request<'a>,
    response: PhantomData<fn() -> R>,
}

impl<'a, R> Call<'a, R> {
    pub(crate) fn new(operation: impl Operation<Response = R>) -> Self {
        Call { request: Request::new(operation.encode()), response: PhantomData }
    }

    /// Marks the request as safe to send twice, whatever its method.
    pub(crate) fn idempotent(mut self) -> Self {
        self.request.idempotent = true;
        self
    }

    /// Adds an idempotency key that nodes of every release honour, which makes the request safe to retry.
    pub(crate) fn with_key(mut self, key: &'a IdempotencyKey) -> Self {
        self.request.key = Some(key);
        self
    }

    /// Adds an idempotency key, which makes the request safe to retry once all nodes honour it.
    pub(crate) fn with_new_key(mut self, key: &'a IdempotencyKey) -> Self {
        self.request.needs_key_support = true;
        self.with_key(key)
    }

    pub(crate) fn if_match(mut self, etag: &'a str) -> Self {
        self.request.if_match = Some(etag);
        self
    }
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::models::ChangeProduct;
    use livedrop_proto::rest::operations as op;

    use super::*;

    #[test]
    fn only_idempotent_requests_are_safe_to_repeat() {
        let key = IdempotencyKey::random();
        let post = || Call::new(op::PauseDrop::new("drp_1"));
        assert_eq!(post().request.repeat(), Repeat::Unsafe);
        assert_eq!(post().with_key(&key).request.repeat(), Repeat::Safe);
        assert_eq!(post().with_new_key(&key).request.repeat(), Repeat::Unsafe, "an older node applies it again");
        assert_eq!(post().idempotent().request.repeat(), Repeat::Safe);
        assert_eq!(Call::new(op::ReadMe::new()).request.repeat(), Repeat::Safe);
        assert_eq!(Call::new(op::EndCurrentSession::new()).request.repeat(), Repeat::Safe);
        let patch = Call::new(op::EditProduct::new("prd_1", ChangeProduct::default()));
        assert_eq!(patch.request.repeat(), Repeat::Unsafe);
    }
}
