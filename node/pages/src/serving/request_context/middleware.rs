//! The steps before and after every page.

use std::sync::atomic::AtomicBool;
use std::sync::{Arc, OnceLock};

use axum::body::{Body, HttpBody};
use axum::extract::Request;
use axum::response::{IntoResponse, Response};
use futures_util::stream::{self, StreamExt};
use http::StatusCode;
use livedrop_translations::Language;

use super::facts::RequestFacts;
use super::visitor::Visitor;
use super::{Inner, RequestContext, response_headers};
use crate::Pages;
use crate::api::ApiClient;
use crate::forms::form::UnreadForm;
use crate::forms::resend::{self, SentForm};
use crate::serving::dispatch::Handler;
use crate::serving::error_page::{PageError, not_found};

/// Runs a page: authenticates the visitor, decides on the language, renders errors, and sets cookies and cache
/// headers.
pub async fn provide_context(pages: &Pages, mut request: Request, handler: Handler) -> Response {
    let unread_form = request.extensions_mut().remove::<UnreadForm>();
    let facts = RequestFacts::read(&request, pages.now());
    let headers = request.headers();
    let api = ApiClient::for_request(pages.0.api.clone(), headers, request.extensions().clone(), facts.min_index);
    let mut visitor = Visitor::identify(pages, &facts, headers, api).await;
    let refusal = visitor.take_refusal(&facts);
    let session_cookie = visitor.cookie.take();
    let language = facts.language(visitor.account.as_ref());
    let context = new_context(pages, facts, visitor);
    let sent_form = SentForm::keep(&context, &mut request).await.filter(|_| unread_form.is_none());

    let mut response = if let Some(error) = refusal {
        error.into_response()
    } else if let Some(form) = unread_form {
        refuse_form(&context, form).into_response()
    } else if has_escaped_delimiter(context.address()) {
        not_found(request.uri().clone(), request.headers().clone()).await
    } else {
        language.scope(handler.run(context.clone(), request)).await
    };

    if let Some(error) = response.extensions_mut().remove::<PageError>() {
        response = language.within(|| error.into_response_for(&context, sent_form.as_ref()));
    }
    if context.is_from_script() {
        resend::leave_redirect_to_script(&mut response);
    }
    let mut response = stream_in(language, response);
    response_headers::set(&mut response, &context, session_cookie, language);
    response
}

fn new_context(pages: &Pages, facts: RequestFacts, visitor: Visitor) -> RequestContext {
    RequestContext(Arc::new(Inner {
        pages: pages.clone(),
        settings: pages.0.settings,
        api: visitor.api,
        account: visitor.account,
        helper: visitor.helper,
        obstacle: visitor.obstacle,
        unrenewed_token: visitor.unrenewed_token,
        has_unread: visitor.has_unread,
        carts: visitor.carts,
        now: facts.now,
        reader_zone: facts.reader_zone,
        jar: facts.jar,
        min_index_before: facts.min_index,
        csrf_cookie: facts.csrf_cookie,
        linked_codes: facts.linked_codes,
        address: facts.address,
        is_form: facts.is_form,
        is_from_script: facts.is_from_script,
        wants_fragment: facts.wants_fragment,
        has_cached_assets: facts.has_cached_assets,
        accepts_gzip: facts.accepts_gzip,
        offers_guests: facts.offers_guests,
        new_csrf_secret: OnceLock::new(),
        csrf_token: OnceLock::new(),
        new_session: Arc::default(),
        has_form: AtomicBool::new(false),
        has_card_field: AtomicBool::new(false),
        uploads: AtomicBool::new(false),
        inline_styles: Arc::default(),
        marks: None,
    }))
}

/// The error for a form whose body the node has not read.
fn refuse_form(context: &RequestContext, form: UnreadForm) -> PageError {
    match form.status {
        // Only creators may send a large form.
        StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN => {
            context.require_seller_or_helper().err().unwrap_or(PageError::StaleForm)
        }
        _ => PageError::UnreadForm(form),
    }
}

/// Makes a streamed response write what is yet to come in the language of its beginning.
fn stream_in(language: Language, response: Response) -> Response {
    if response.body().size_hint().exact().is_some() {
        return response;
    }
    response.map(|body| {
        let mut chunks = body.into_data_stream();
        Body::from_stream(stream::poll_fn(move |task| language.within(|| chunks.poll_next_unpin(task))))
    })
}

/// Whether a part of the path has an escaped `/`, `?` or `#`. No id has one, and pages put ids into their links and
/// redirects, where it would lead to another page. Names of legal pages are not put there.
fn has_escaped_delimiter(address: &str) -> bool {
    if !address.contains('%') {
        return false;
    }
    let path = address.split('?').next().unwrap_or_default().to_ascii_lowercase();
    !path.starts_with("/pages/") && ["%2f", "%3f", "%23"].iter().any(|delimiter| path.contains(delimiter))
}
