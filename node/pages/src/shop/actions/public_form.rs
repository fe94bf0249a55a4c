//! Forms on pages that caches share between strangers, and that therefore have no CSRF token.

use aws_lc_rs::digest::{SHA256, digest};
use aws_lc_rs::hmac;
use axum::extract::{FromRequest, Request};
use axum::response::{IntoResponse, Response};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;

use crate::forms::form::{CSRF_TOKEN_FIELD, UploadForm, is_cross_site, is_same_origin};
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The query of the URL to which a browser without a cookie sends its form again.
const RETRY_QUERY: &str = "retry=1";
/// The shortest key that counts as random.
const RANDOM_KEY_MIN: usize = 20;

/// A form with this browser's CSRF token, or one that the browser itself says is from this site.
///
/// The browser has the CSRF cookie before anything is done. A second press cancels the first request, whose response with
/// the session is then lost, and only the cookie shows that both came from the same person.
pub struct PublicForm {
    pub fields: UploadForm,
    /// Whether the page was rendered for this browser.
    pub is_personal: bool,
}

/// The same for a drop's page, where a redirect for the cookie would lose the race.
///
/// The secret of a browser without a cookie is derived from the random key that the page's script has made, so a click
/// that is sent again has the same one. A cookie from the countdown would take the whole crowd past the CDN.
pub struct ClickForm {
    pub form: PublicForm,
    /// Whether there is neither a cookie nor such a key. Nothing may be written before [`ask_for_cookie`] then.
    pub needs_cookie: bool,
}

impl PublicForm {
    async fn read(request: Request) -> Result<(Self, RequestContext), PageError> {
        let context = request.extensions().get::<RequestContext>().cloned().ok_or(PageError::StaleForm)?;
        let cross_site = is_cross_site(request.headers());
        let same_origin = is_same_origin(request.headers());

        let fields = UploadForm::read(request, &()).await?;
        let is_personal = fields.has_token_of(&context);
        if cross_site || !is_personal && !same_origin {
            return Err(PageError::StaleForm);
        }
        Ok((PublicForm { fields, is_personal }, context))
    }
}

impl<S: Send + Sync> FromRequest<S> for PublicForm {
    type Rejection = Response;

    async fn from_request(request: Request, _: &S) -> Result<Self, Response> {
        let (form, context) = PublicForm::read(request).await.map_err(IntoResponse::into_response)?;
        if !context.has_csrf_cookie() {
            return Err(ask_for_cookie(&context).into_response());
        }
        Ok(form)
    }
}

impl<S: Send + Sync> FromRequest<S> for ClickForm {
    type Rejection = PageError;

    async fn from_request(request: Request, _: &S) -> Result<Self, PageError> {
        let (form, context) = PublicForm::read(request).await?;
        if context.has_csrf_cookie() {
            return Ok(ClickForm { form, needs_cookie: false });
        }

        // A form with a token came with a cookie, which the browser has not kept.
        let key = form.fields.field("key").unwrap_or_default();
        if key.len() < RANDOM_KEY_MIN || form.fields.field(CSRF_TOKEN_FIELD).is_some() {
            return Ok(ClickForm { form, needs_cookie: true });
        }

        context.adopt_csrf_secret(BASE64_URL_SAFE_NO_PAD.encode(digest(&SHA256, key.as_bytes())));
        Ok(ClickForm { form, needs_cookie: false })
    }
}

/// Sets the cookie and has the form sent again, or says that cookies are needed if that has not helped.
pub fn ask_for_cookie(context: &RequestContext) -> Result<Page, PageError> {
    let (path, query) = context.address().split_once('?').unwrap_or((context.address(), ""));
    if query == RETRY_QUERY {
        return Err(PageError::InvalidForm(crate::t("guest-needs-cookies").to_owned()));
    }

    // Asking for the secret sets the cookie.
    context.csrf_secret();
    Ok(Page::repeat_form(&format!("{path}?{RETRY_QUERY}")))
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
