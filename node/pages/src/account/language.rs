//! The choice of a language, at the foot of each page.

use axum::extract::rejection::FormRejection;
use http::HeaderMap;
use livedrop_proto::rest::accounts::EditAccount;
use livedrop_proto::rest::operations as op;
use livedrop_translations::Language;
use serde::Deserialize;

use crate::forms::form::is_cross_site;
use crate::render::layout::Page;
use crate::serving::cookies::{CookieJar, LANGUAGE_COOKIE, LANGUAGE_TTL_S};
use crate::serving::error_page::PageError;
use crate::serving::request_context::{RequestContext, local_redirect};

#[derive(Deserialize)]
pub struct LanguageForm {
    language: String,
    next: Option<String>,
}

/// Keeps the language in a cookie and, if there is one, in the account.
///
/// The form has no CSRF token, since no cache could keep a page with one. Other sites are refused by the browser's own
/// word, and their forms come without the session.
pub async fn choose(
    context: RequestContext,
    headers: HeaderMap,
    form: Result<axum::Form<LanguageForm>, FormRejection>,
) -> Result<Page, PageError> {
    if is_cross_site(&headers) {
        return Err(PageError::StaleForm);
    }
    let axum::Form(form) = form.map_err(|error| PageError::InvalidForm(error.body_text()))?;
    let chosen = Language::from_code(&form.language).unwrap_or_default().code();
    if context.account().is_some() {
        let edit = EditAccount { language: Some(chosen.to_owned()), ..EditAccount::default() };
        context.api().request(op::EditMe::new(edit)).execute().await?;
    }
    let cookie = CookieJar::for_request(&headers).set(LANGUAGE_COOKIE, chosen, Some(LANGUAGE_TTL_S));
    Ok(Page::redirect(local_redirect(form.next.as_deref())).with_cookie(cookie))
}
