//! The link with which the operator's own site signs a browser in.
//!
//! Any customer can get a link to their own account, and lead somebody else there, who would then pay into it. So the
//! page asks first, unless the visitor has nothing to lose and comes from that site.

use askama::Template;
use axum::extract::Path;
use http::{HeaderMap, Method, header};
use livedrop_proto::input::display_email;
use livedrop_proto::rest::customer_sessions::SignInLink;
use livedrop_proto::rest::operations as op;
use serde::Deserialize;

use super::link_ended;
use crate::branding::OwnSite;
use crate::forms::form::{EmptyForm, Form};
use crate::render::format::percent_encode;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::{RequestContext, local_redirect};
use crate::shop::arrival::start_session;
use crate::t;

#[derive(Template)]
#[template(path = "account/sign_in_link.html")]
struct AskingPage {
    frame: Frame,
    name: String,
    email: String,
}

/// The query of a link.
#[derive(Default, Deserialize)]
struct Onward {
    next: Option<String>,
}

pub async fn show(
    context: RequestContext,
    method: Method,
    headers: HeaderMap,
    Path(token): Path<String>,
) -> Result<Page, PageError> {
    context.ensure_known()?;
    let link = match context.api().get(op::ReadSignInLink::new(&token)).await {
        Ok(link) => link,
        Err(error) => return ended(&context, error),
    };

    let is_expected = match context.account() {
        Some(account) => account.id == link.account.id,
        None => comes_from(context.branding().own_site(), &headers),
    };
    if is_expected && is_navigation(&method, &headers) {
        return sign_in(&context, &token, &link).await;
    }
    Page::render(&AskingPage {
        frame: context.frame(),
        name: link.account.display_name,
        email: display_email(&link.account.email),
    })
}

pub async fn confirm(
    context: RequestContext,
    Path(token): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    match context.api().get(op::ReadSignInLink::new(&token)).await {
        Ok(link) => sign_in(&context, &token, &link).await,
        Err(error) => ended(&context, error),
    }
}

async fn sign_in(context: &RequestContext, token: &str, link: &SignInLink) -> Result<Page, PageError> {
    match context.api().request(op::SignInByLink::new(token)).send().await {
        Ok(session) => start_session(context, &session, local_redirect(Some(&link.next))).await,
        Err(error) => ended(context, error),
    }
}

fn ended(context: &RequestContext, error: PageError) -> Result<Page, PageError> {
    let query = context.address().split_once('?').map(|(_, query)| query).unwrap_or_default();
    let Onward { next } = serde_urlencoded::from_str(query).unwrap_or_default();
    let next = local_redirect(next.as_deref());

    let sign_in = format!("/sign-in?next={}", percent_encode(next));
    let is_signed_in = context.account().is_some_and(|account| !account.is_guest());
    let button = if is_signed_in { (t("account-to-shop"), next) } else { (t("account-sign-in"), sign_in.as_str()) };
    link_ended(context, error, t("detail-sign-in-link-ended"), button)
}

/// Whether a person opens the page. A preview, a prefetch or a picture must not use the link up.
fn is_navigation(method: &Method, headers: &HeaderMap) -> bool {
    let is_speculative = ["sec-purpose", "purpose", "x-moz"].iter().any(|name| headers.contains_key(*name));
    let is_document = headers.get("sec-fetch-dest").is_none_or(|destination| destination == "document");
    method == Method::GET && is_document && !is_speculative
}

/// Whether the visitor comes from the operator's site, if the shop knows it, or from the shop's own domain. Programs do not
/// say.
fn comes_from(site: Option<&OwnSite>, headers: &HeaderMap) -> bool {
    let is_near = headers.get("sec-fetch-site").is_none_or(|from| from == "same-site" || from == "same-origin");
    let referrer = headers.get(header::REFERER).and_then(|referrer| referrer.to_str().ok());
    is_near || site.zip(referrer).is_some_and(|(site, referrer)| referrer.starts_with(site.home()))
}
