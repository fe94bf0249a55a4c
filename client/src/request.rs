//! Requests to the API.

use http::Method;
use livedrop_proto::rest::Consistency;

use crate::IdempotencyKey;
use crate::response::BODY_MAX;
use crate::retry::Repeat;

/// A request that has not been sent yet.
#[derive(Debug)]
pub(crate) struct Request<'a> {
    pub method: Method,
    pub path: String,
    pub query: Vec<(&'static str, String)>,
    pub body: Option<Vec<u8>>,
    /// Of the body.
    pub media_type: &'static str,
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

impl<'a> Request<'a> {
    pub(crate) fn new(method: Method, path: impl Into<String>) -> Self {
        let path = path.into();
        Request {
            method,
            path,
            query: Vec::new(),
            body: None,
            media_type: "application/json",
            accept: None,
            key: None,
            if_match: None,
            idempotent: false,
            needs_key_support: false,
            answer_max: BODY_MAX,
        }
    }

    pub(crate) fn get(path: impl Into<String>) -> Self {
        Request::new(Method::GET, path)
    }

    pub(crate) fn post(path: impl Into<String>, body: &impl serde::Serialize) -> Self {
        Request::new(Method::POST, path).with_body(body)
    }

    pub(crate) fn with_body(mut self, body: &impl serde::Serialize) -> Self {
        self.body = Some(serde_json::to_vec(body).expect("request bodies can be serialized"));
        self
    }

    /// Adds an idempotency key, which makes the request safe to retry once all nodes honour it.
    pub(crate) fn with_new_key(self, key: &'a IdempotencyKey) -> Self {
        Request { key: Some(key), needs_key_support: true, ..self }
    }

    /// Adds a query parameter if it is set.
    pub(crate) fn with_query(mut self, name: &'static str, value: Option<impl ToString>) -> Self {
        self.query.extend(value.map(|value| (name, value.to_string())));
        self
    }

    /// Adds the parameters of a paginated list.
    pub(crate) fn with_page(
        self,
        limit: Option<u32>,
        cursor: Option<&String>,
        consistency: Option<Consistency>,
    ) -> Self {
        self.with_query("limit", limit)
            .with_query("cursor", cursor)
            .with_query("consistency", consistency.map(consistency_word))
    }

    /// Whether the retry policy may send it twice.
    pub(crate) fn repeat(&self) -> Repeat {
        let says_the_same = matches!(self.method, Method::GET | Method::PUT | Method::DELETE);
        let has_key = self.key.is_some() && !self.needs_key_support;
        if says_the_same || has_key || self.idempotent { Repeat::Safe } else { Repeat::Unsafe }
    }
}

/// Percent-encodes an id as one path segment.
pub(crate) fn segment(id: &str) -> String {
    let keep = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-');
    id.bytes().map(|byte| if keep(byte) { char::from(byte).to_string() } else { format!("%{byte:02X}") }).collect()
}

pub(crate) fn consistency_word(consistency: Consistency) -> &'static str {
    match consistency {
        Consistency::Linearizable => "linearizable",
        Consistency::Local => "local",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_id_is_encoded_as_one_path_segment() {
        assert_eq!(segment("ord_01KAS0FJX0"), "ord_01KAS0FJX0");
        assert_eq!(segment("../me?a=b#c"), "%2E%2E%2Fme%3Fa%3Db%23c");
    }

    #[test]
    fn only_idempotent_requests_are_safe_to_repeat() {
        let key = IdempotencyKey::random();
        let mut keyed = Request::post("/v1/orders", &());
        assert_eq!(keyed.repeat(), Repeat::Unsafe);
        keyed.key = Some(&key);
        assert_eq!(keyed.repeat(), Repeat::Safe);
        assert_eq!(
            Request::post("/v1/products", &()).with_new_key(&key).repeat(),
            Repeat::Unsafe,
            "an older node makes another one"
        );
        assert_eq!(Request::get("/v1/me").repeat(), Repeat::Safe);
        assert_eq!(Request::new(Method::DELETE, "/v1/sessions/current").repeat(), Repeat::Safe);
        assert_eq!(Request::new(Method::PATCH, "/v1/products/1").repeat(), Repeat::Unsafe);
        let sign_in = Request { idempotent: true, ..Request::post("/v1/sessions", &()) };
        assert_eq!(sign_in.repeat(), Repeat::Safe);
    }
}
