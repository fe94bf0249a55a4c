//! Errors and their pages: what happened, and what to do next.
//!
//! They say nothing about money: a request that fails cannot know what an earlier one has charged.

use askama::Template;
use axum::response::{IntoResponse, Response};
use http::header::ACCEPT;
use http::{HeaderMap, Method, StatusCode, Uri};
use livedrop_proto::rest::Problem;
use livedrop_proto::rest::problem::code;

use crate::forms::form::{UnreadForm, field_error_text};
use crate::forms::resend::SentForm;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::request_context::RequestContext;
use crate::{t, text};

/// Why a page cannot be shown or a form cannot be processed.
#[derive(Debug, Clone, thiserror::Error)]
pub enum PageError {
    #[error("the API refused: {}", .0.code)]
    Refused(Box<Problem>),
    #[error("only for people who are signed in")]
    SignInRequired,
    #[error("only for creators")]
    NotACreator,
    #[error("only with a valid helper's link")]
    NotAHelper,
    #[error("a form that is not ours, or was open for too long")]
    StaleForm,
    #[error("a form that cannot be read: {0}")]
    InvalidForm(String),
    #[error("a form that was not read: {}", .0.why)]
    UnreadForm(UnreadForm),
    /// An internal error.
    #[error("{0}")]
    Internal(String),
}

/// What fields are called that several forms have.
const LABELS: [(&str, &str); 4] = [
    ("sku", "studio-drop-the-size"),
    ("quantity", "studio-drop-how-many"),
    ("starts_at", "schedule-the-opening"),
    ("ends_at", "schedule-the-end"),
];

/// How soon the page of an order that could not be read is loaded again, in seconds.
const ORDER_RELOAD_S: u32 = 5;

#[derive(Template)]
#[template(path = "error.html")]
struct ErrorPage {
    frame: Frame,
    title: String,
    detail: String,
    /// Whether it helps to open the page again.
    again: bool,
    /// Whether it helps to reload the page, which sends a form as it was. A link would lead to an empty one.
    reload: bool,
    /// The fields of a form that a button sends again.
    resend: Option<Vec<(String, String)>>,
    /// After how many seconds the browser loads the page again.
    refresh_s: Option<u32>,
    /// Where to sign in before the reload.
    sign_in: Option<&'static str>,
    /// Where to sign in with another account, which may see the page.
    other_account: Option<String>,
    /// Whether the page is one for operators, who can ask the cluster otherwise.
    is_for_operators: bool,
    request_id: Option<String>,
}

/// The fallback for unknown paths: a page for browsers, and a plain 404 for API clients.
pub async fn not_found(uri: Uri, headers: HeaderMap) -> Response {
    let accepted = headers.get(ACCEPT).and_then(|accepted| accepted.to_str().ok()).unwrap_or_default();
    match accepted.contains("text/html") && !uri.path().starts_with("/v1/") {
        true => PageError::not_found().into_response(),
        false => StatusCode::NOT_FOUND.into_response(),
    }
}

/// The fallback for the address of a form that is opened as a page: people choose a language on its answer, sign in, or
/// try again. It leads to the page that has the form.
pub async fn page_of_form(method: Method, uri: Uri) -> Response {
    if method != Method::GET {
        return StatusCode::METHOD_NOT_ALLOWED.into_response();
    }
    let page = match uri.path().rsplit_once('/').map_or("", |(page, _)| page) {
        "" => "/",
        page if page.starts_with("/studio/webhooks/") => "/studio/webhooks",
        "/studio/tables" => "/studio",
        "/staff/tables" => "/staff",
        page if page.starts_with("/ops/nodes/") => "/ops/cluster",
        page if page.starts_with("/ops/") => "/ops",
        page => page,
    };
    Page::redirect(page).into_response()
}

impl PageError {
    pub fn not_found() -> Self {
        let text = |text: &str| text.to_owned();
        PageError::Refused(Box::new(Problem {
            kind: text("/problems/not_found"),
            title: text("Not found"),
            status: 404,
            detail: text("There is nothing at this address."),
            code: text(code::NOT_FOUND),
            request_id: String::new(),
            errors: Vec::new(),
            opens_at: None,
            violated_policies: Vec::new(),
            ticket: None,
        }))
    }

    /// Whether the same request may succeed a little later.
    pub fn is_busy(&self) -> bool {
        self.status().is_server_error() || self.status() == StatusCode::TOO_MANY_REQUESTS
    }

    /// The code of the API's problem document, if there is one.
    pub fn code(&self) -> Option<&str> {
        match self {
            PageError::Refused(problem) => Some(&problem.code),
            _ => None,
        }
    }

    /// One sentence, for display next to a form.
    pub fn message(&self) -> String {
        let (title, detail) = self.title_and_detail();
        if detail.is_empty() { title } else { detail }
    }

    fn status(&self) -> StatusCode {
        match self {
            PageError::Refused(problem) => StatusCode::from_u16(problem.status).unwrap_or(StatusCode::BAD_GATEWAY),
            PageError::SignInRequired => StatusCode::SEE_OTHER,
            PageError::NotACreator | PageError::NotAHelper | PageError::StaleForm => StatusCode::FORBIDDEN,
            PageError::InvalidForm(_) => StatusCode::BAD_REQUEST,
            PageError::UnreadForm(form) => form.status,
            PageError::Internal(_) => StatusCode::INTERNAL_SERVER_ERROR,
        }
    }

    fn title_and_detail(&self) -> (String, String) {
        let (title, detail) = match self {
            PageError::Refused(problem) => return describe_problem(problem),
            PageError::SignInRequired => (t("page-error-sign-in"), ""),
            PageError::NotACreator => (t("page-error-studio"), t("page-error-studio-detail")),
            PageError::NotAHelper => (t("helper-link-invalid"), t("helper-link-invalid-detail")),
            PageError::StaleForm => (t("page-error-stale-form"), t("page-error-stale-form-detail")),
            PageError::UnreadForm(UnreadForm { why, .. }) => {
                let detail = text("page-error-unread-form").with("why", why.to_string());
                return (t("page-error-form").to_owned(), detail.to_string());
            }
            PageError::InvalidForm(why) => {
                let detail = text("page-error-invalid-form").with("why", why);
                return (t("page-error-form").to_owned(), detail.to_string());
            }
            PageError::Internal(_) => (t("page-error-internal"), t("page-error-internal-detail")),
        };
        (title.to_owned(), detail.to_owned())
    }

    /// The error page, or a redirect to sign in.
    pub fn into_response_for(self, context: &RequestContext, form: Option<&SentForm>) -> Response {
        let unknown = matches!(self.code(), Some(code::UNAUTHENTICATED)) && context.account().is_none();
        // The link was revoked during the request.
        if unknown && context.helper().is_some() {
            return PageError::NotAHelper.into_response_for(context, form);
        }
        let is_long_ago = self.code() == Some(code::SIGN_IN_AGAIN);
        if unknown || is_long_ago || matches!(self, PageError::SignInRequired) {
            if is_long_form(context) && !is_long_ago {
                return ErrorPage::to_sign_in(context).respond(StatusCode::FORBIDDEN);
            }
            let again = if is_long_ago { "again=yes&" } else { "" };
            let next = format::percent_encode(context.address());
            let page = if !is_long_ago && may_be_guest(context) { "/code" } else { "/sign-in" };
            return Page::redirect(&format!("{page}?{again}next={next}")).into_response();
        }
        if let PageError::Internal(why) = &self {
            // Not the address, which has a secret when it is that of a mailed link.
            let request_id = context.api().request_id();
            tracing::error!(request_id, %why, "a page could not be rendered");
        }
        let is_busy = self.is_busy();
        let order_title = unread_order_title(context).filter(|_| is_busy);
        let resend =
            form.filter(|_| self.status() == StatusCode::SERVICE_UNAVAILABLE).and_then(|form| form.fields(context));
        let (title, detail) = match order_title {
            Some(title) => (title.to_owned(), t("page-error-order-detail").to_owned()),
            None if resend.is_some() => (self.title_and_detail().0, t("error-resend").to_owned()),
            None => self.title_and_detail(),
        };
        let request_id = match &self {
            PageError::Refused(problem) if problem.status >= 500 => Some(problem.request_id.clone()),
            PageError::Internal(_) => context.api().request_id(),
            _ => None,
        };
        let page = ErrorPage {
            frame: context.frame(),
            title,
            detail,
            again: is_busy && !context.is_form(),
            // The detail of an unknown outcome says so, and more.
            reload: is_busy && context.is_form() && resend.is_none() && self.code() != Some(code::OUTCOME_UNKNOWN),
            resend,
            refresh_s: order_title.map(|_| ORDER_RELOAD_S),
            sign_in: None,
            other_account: other_account_url(context).filter(|_| self.code() == Some(code::NOT_FOUND)),
            is_for_operators: is_busy && context.address().starts_with("/ops"),
            request_id,
        };
        page.respond(self.status())
    }
}

/// The title of the error page if the request reads orders. Their buyer may just have paid, and must not pay again.
fn unread_order_title(context: &RequestContext) -> Option<&'static str> {
    match context.address().split('?').next() {
        _ if context.is_form() => None,
        Some("/orders") => Some(t("page-error-orders")),
        Some(path) if path.starts_with("/orders/") => Some(t("page-error-order")),
        _ => None,
    }
}

/// Whether the visitor may have no password: the page is one that the emails to guests link to.
fn may_be_guest(context: &RequestContext) -> bool {
    context.offers_guests() && ["/orders", "/settings"].iter().any(|path| context.address().starts_with(path))
}

/// Where to sign in as somebody else, for an order that is not found. Its email may have gone to another address than the
/// one that this browser is signed in with.
fn other_account_url(context: &RequestContext) -> Option<String> {
    let page = if may_be_guest(context) { "/code?" } else { "/sign-in?again=yes&" };
    let is_order = context.address().starts_with("/orders/") && !context.is_form() && context.account().is_some();
    is_order.then(|| format!("{page}next={}", format::percent_encode(context.address())))
}

/// Whether the request sends a form that takes time to fill in. The others are on pages that people come back to after
/// they have signed in, such as that of a drop.
fn is_long_form(context: &RequestContext) -> bool {
    context.is_form() && context.address().starts_with("/studio/")
}

impl ErrorPage {
    /// For a form that was sent after the session had ended.
    fn to_sign_in(context: &RequestContext) -> Self {
        ErrorPage {
            frame: context.frame(),
            title: t("page-error-sign-in").to_owned(),
            detail: t("page-error-sign-in-detail").to_owned(),
            again: false,
            reload: false,
            resend: None,
            refresh_s: None,
            sign_in: Some("/sign-in?next=/studio"),
            other_account: None,
            is_for_operators: false,
            request_id: None,
        }
    }

    fn respond(&self, status: StatusCode) -> Response {
        Page::render_with_status(status, self).map_or_else(|_| status.into_response(), Page::into_response)
    }
}

/// The title and detail of a problem, reworded for customers.
fn describe_problem(problem: &Problem) -> (String, String) {
    // Such a detail says whom to ask, and which id to give them.
    if !problem.request_id.is_empty() && problem.detail.contains(&problem.request_id) {
        return (problem.title.clone(), problem.detail.clone());
    }

    let (title, detail) = match problem.code.as_str() {
        code::NOT_FOUND => (t("page-error-not-found"), t("page-error-not-found-detail")),
        code::FORBIDDEN => (t("page-error-forbidden"), t("page-error-forbidden-detail")),
        code::RATE_LIMITED | code::TOO_MANY_REQUESTS => (t("page-error-too-many"), t("page-error-too-many-detail")),
        code::NO_QUORUM | code::OVERLOADED | code::STOPPING | code::BEHIND | code::DISK_FULL => {
            (t("page-error-busy"), t("page-error-busy-detail"))
        }
        code::OUTCOME_UNKNOWN => (t("page-error-unknown"), t("page-error-unknown-detail")),
        code::SOLD_OUT => (t("page-error-sold-out"), t("page-error-sold-out-detail")),
        code::LIMIT_REACHED => (t("page-error-limit"), t("page-error-limit-detail")),
        code::EMAIL_NOT_VERIFIED => (t("page-error-unconfirmed"), t("page-error-unconfirmed-detail")),
        code::DRAW_ONLY => (t("page-error-draw"), t("page-error-draw-detail")),
        code::DRAW_CLOSED => (t("page-error-draw-closed"), ""),
        code::ACCESS_NEEDED => (t("page-error-access"), t("page-error-access-detail")),
        code::DROP_ENDED => (t("page-error-ended"), ""),
        // The detail has the field's name for programs.
        code::INVALID_REQUEST if !problem.errors.is_empty() => {
            return (problem.title.clone(), field_error_text(problem, &LABELS));
        }
        // The detail has the time for programs, and the page says when.
        code::DROP_NOT_OPEN => return (problem.title.clone(), String::new()),
        code::DROP_PAUSED => (t("page-error-paused"), t("page-error-paused-detail")),
        code::SHARE_REACHED => return (problem.title.clone(), t("share-page-reached").to_owned()),
        code::HOLD_ENDED => (t("page-error-hold"), t("page-error-hold-detail")),
        code::IDEMPOTENCY_KEY_REUSED => (t("page-error-repeated"), t("page-error-repeated-detail")),
        code::INTERNAL => (t("page-error-internal"), t("page-error-internal-detail")),
        _ => return (problem.title.clone(), problem.detail.clone()),
    };
    (title.to_owned(), detail.to_owned())
}

/// `provide_context` replaces this response by the error page, which needs the request context.
impl IntoResponse for PageError {
    fn into_response(self) -> Response {
        let mut response = self.status().into_response();
        response.extensions_mut().insert(self);
        response
    }
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::problem::FieldError;

    use super::*;

    #[test]
    fn a_refused_field_is_named() {
        let PageError::Refused(mut problem) = PageError::not_found() else { panic!("it has a problem") };
        problem.code = code::INVALID_REQUEST.to_owned();
        problem.detail = "Invalid field `sku`: must be a variant of the drop.".to_owned();
        problem.errors = vec![FieldError { pointer: "/sku".into(), detail: "must be a variant of the drop".into() }];
        assert_eq!(PageError::Refused(problem).message(), "The size must be a variant of the drop.");
    }

    #[test]
    fn visitors_do_not_read_what_is_for_programs() {
        for (code, message) in [
            (code::DROP_NOT_OPEN, "The drop is not open yet"),
            (code::EMAIL_NOT_VERIFIED, "Confirm your address first, with the link that we have mailed you."),
        ] {
            let PageError::Refused(mut problem) = PageError::not_found() else { panic!("it has a problem") };
            problem.code = code.to_owned();
            problem.title = "The drop is not open yet".to_owned();
            problem.detail = "`POST /v1/me/email/verify` until 2027-01-01T00:00:00.000Z.".to_owned();
            assert_eq!(PageError::Refused(problem).message(), message);
        }
    }
}
