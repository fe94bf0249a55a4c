//! Forms on pages that caches share between strangers, and that therefore have no CSRF token.

use aws_lc_rs::hmac;
use axum::extract::{FromRequest, Request};
use axum::response::{IntoResponse, Redirect, Response};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;

use crate::forms::form::{UploadForm, is_cross_site, is_same_origin};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The query of the URL to which a browser without a cookie sends its form again.
const RETRY_QUERY: &str = "retry=1";

/// A form with this browser's CSRF token, or one that the browser itself says is from this site.
///
/// The browser has the CSRF cookie before anything is done. A second press cancels the first request, whose response with
/// the session is then lost, and only the cookie shows that both came from the same person.
pub struct PublicForm {
    pub fields: UploadForm,
    /// Whether the page was rendered for this browser.
    pub is_personal: bool,
}

impl<S: Send + Sync> FromRequest<S> for PublicForm {
    type Rejection = Response;

    async fn from_request(request: Request, state: &S) -> Result<Self, Response> {
        let stale = || PageError::StaleForm.into_response();
        let context = request.extensions().get::<RequestContext>().cloned().ok_or_else(stale)?;
        let (cross_site, same_origin) = (is_cross_site(request.headers()), is_same_origin(request.headers()));
        let uri = request.uri().clone();
        let fields = UploadForm::read(request, state).await.map_err(IntoResponse::into_response)?;
        let is_personal = fields.has_token_of(&context);
        if cross_site || !is_personal && !same_origin {
            return Err(stale());
        }
        if context.has_csrf_cookie() {
            return Ok(PublicForm { fields, is_personal });
        }
        if uri.query() == Some(RETRY_QUERY) {
            return Err(PageError::InvalidForm(crate::t("guest-needs-cookies").to_owned()).into_response());
        }
        // Asking for the secret sets the cookie, and status 307 makes the browser repeat the form.
        context.csrf_secret();
        Err(Redirect::temporary(&format!("{}?{RETRY_QUERY}", uri.path())).into_response())
    }
}

/// An idempotency key that is the same whenever this browser sends these `parts`, and that nobody else can compute.
pub fn browser_key(context: &RequestContext, parts: &[&str]) -> String {
    let secret = hmac::Key::new(hmac::HMAC_SHA256, context.csrf_secret().as_bytes());
    BASE64_URL_SAFE_NO_PAD.encode(hmac::sign(&secret, parts.join("\0").as_bytes()))
}

#[cfg(test)]
mod tests {
    use http::{HeaderName, HeaderValue};

    use super::*;

    #[test]
    fn only_the_word_of_the_browser_makes_a_form_our_own() {
        let is_own = |pairs: &[(&'static str, &'static str)]| {
            let pairs = pairs.iter().chain(&[("host", "shop.example")]);
            let headers = pairs.map(|(name, value)| (HeaderName::from_static(name), HeaderValue::from_static(value)));
            is_same_origin(&headers.collect())
        };
        assert!(is_own(&[("sec-fetch-site", "same-origin")]) && is_own(&[("origin", "https://shop.example")]));
        assert!(!is_own(&[]) && !is_own(&[("origin", "null")]) && !is_own(&[("origin", "https://shop.example.org")]));
        assert!(!is_own(&[("sec-fetch-site", "same-site"), ("origin", "https://shop.example")]));
    }
}
