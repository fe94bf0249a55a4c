//! Lets a buyer send a click or a payment again as it was, with the same idempotency key, after the shop could not answer.
//!
//! `retry.js` does that by itself. Without it, the error page has the form with a button.

use axum::body::{Body, to_bytes};
use axum::extract::Request;
use axum::response::Response;
use bytes::Bytes;
use http::header::CONTENT_TYPE;
use http::{HeaderMap, StatusCode};

use super::form::{CSRF_TOKEN_FIELD, is_same_origin};
use crate::serving::request_context::RequestContext;

/// The header of a form that `retry.js` sends.
const SCRIPT_HEADER: &str = "livedrop-script";
/// The field that tells a click which is sent again from a new one, in a form that serves many clicks.
pub const CLICK_FIELD: &str = "click";
/// For so many seconds, a click that is repeated before its response has come is the same one.
const REPEAT_S: i64 = 10;

/// A form of a drop's or an order's page, kept while its handler runs.
pub struct SentForm {
    body: Bytes,
    is_same_origin: bool,
}

impl SentForm {
    /// `None` for other requests. Their forms may have passwords or files, which do not belong into a page.
    pub async fn keep(context: &RequestContext, request: &mut Request) -> Option<Self> {
        if !context.is_form() || !["/drops/", "/orders/"].iter().any(|path| context.address().starts_with(path)) {
            return None;
        }
        if !request.headers().get(CONTENT_TYPE)?.as_bytes().starts_with(b"application/x-www-form-urlencoded") {
            return None;
        }

        // The node has read the body within its limit, so this copies nothing.
        let body = to_bytes(std::mem::take(request.body_mut()), usize::MAX).await.ok()?;
        *request.body_mut() = Body::from(body.clone());
        Some(SentForm { body, is_same_origin: is_same_origin(request.headers()) })
    }

    /// The fields to send again. `None` for the form of another site, which must not become one of this site.
    pub fn fields(&self, context: &RequestContext) -> Option<Vec<(String, String)>> {
        let mut fields: Vec<(String, String)> = serde_urlencoded::from_bytes(&self.body).ok()?;
        let has_token =
            fields.iter().any(|(name, value)| name == CSRF_TOKEN_FIELD && context.is_csrf_token_valid(value));
        if !has_token && !self.is_same_origin {
            return None;
        }

        if fields.iter().all(|(name, _)| name != CLICK_FIELD) {
            fields.push((CLICK_FIELD.to_owned(), default_click(context)));
        }
        Some(fields)
    }
}

/// Stands for a click that has no [`CLICK_FIELD`]. Each response moves the index on.
pub fn default_click(context: &RequestContext) -> String {
    format!("{:?} {}", context.min_index_before(), context.now().as_second() / REPEAT_S)
}

pub fn is_from_script(headers: &HeaderMap) -> bool {
    headers.contains_key(SCRIPT_HEADER)
}

/// A script can learn where a redirect leads only by loading that page, which the browser would then load again.
pub fn leave_redirect_to_script(response: &mut Response) {
    if response.status() == StatusCode::SEE_OTHER {
        *response.status_mut() = StatusCode::NO_CONTENT;
    }
}
