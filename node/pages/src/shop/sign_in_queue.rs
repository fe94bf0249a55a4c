//! Signing in and signing up while many others do.
//!
//! Checking a password takes some processor time, so a node lets people wait in a queue. When that takes more than half a
//! second, the response is a page that is streamed: it shows the remaining time until the visitor is signed in. This
//! works without scripts.
//!
//! ```text
//!  form ──► API ──soon──────────────────────────────────────────► cookie, redirect
//!            └──there is a queue─► "About 40 seconds." ──► … ──► /sign-in/done ──► cookie, redirect
//! ```
//!
//! The response headers are sent by then, so it is too late for a cookie. The page therefore redirects to an address that
//! contains the encrypted session, which any node can decrypt.

use std::convert::Infallible;
use std::time::Duration;

use askama::Template;
use axum::body::Body;
use axum::extract::Query;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use futures_util::future::{self, BoxFuture};
use futures_util::stream::{self, StreamExt};
use http::header::{CACHE_CONTROL, CONTENT_TYPE};
use http::{HeaderName, HeaderValue};
use livedrop_proto::rest::accounts::{CreateAccount, Session, SignIn};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_telemetry::Meter;
use livedrop_translations::Language;
use serde::Deserialize;
use tokio::task::JoinSet;
use tokio::time::{Instant, timeout};

use crate::account::second_step;
use crate::render::format::percent_encode;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::{RequestContext, local_redirect};
use crate::serving::sealed;
use crate::serving::session::Tokens;
use crate::{Pages, t, text};

/// Splits the page in two. Updates are sent between the halves.
pub const MARK: &str = "<!-- turns -->";
/// A sign-in that takes no longer gets an ordinary response.
const ORDINARY_RESPONSE_MAX: Duration = Duration::from_millis(500);
/// How often the remaining time is updated. Proxies give up on connections without data.
const UPDATE_INTERVAL: Duration = Duration::from_secs(5);
/// How long the encrypted session can be used, in seconds.
const SEALED_S: i64 = 60;

/// How a visitor asks for a session.
#[derive(Clone)]
pub enum SessionRequest {
    SignIn(SignIn),
    SignUp(CreateAccount),
}

pub enum SessionOutcome {
    Session(Box<Session>),
    Queued(QueuedVisitor),
}

/// A visitor who waits for a session.
pub struct QueuedVisitor {
    session: BoxFuture<'static, Result<Session, PageError>>,
    /// The estimated end of the wait.
    ready_at: Instant,
    has_account: bool,
}

#[derive(Template)]
#[template(path = "shop/sign_in_queue.html")]
struct SignInQueuePage<'a> {
    frame: Frame,
    next: &'a str,
    /// Whether the visitor can sign in by a mailed code instead, without waiting.
    offers_code: bool,
}

/// An update of the page, which hides the previous one.
#[derive(Default, Template)]
#[template(path = "fragments/queue_update.html")]
struct QueueUpdate<'a> {
    text: &'a str,
    is_wrong: bool,
    /// The next page.
    address: &'a str,
    /// Whether the browser is redirected there.
    is_redirect: bool,
}

impl SessionRequest {
    async fn send(&self, context: &RequestContext, prefer: &str) -> Result<Session, PageError> {
        let api = context.api();
        let sign_in = match self {
            SessionRequest::SignIn(sign_in) => sign_in.clone(),
            SessionRequest::SignUp(new) => {
                let call = api.request(op::CreateAccount::new(new.clone())).header("prefer", prefer);
                let account = call.idempotent().send().await?;
                SignIn { email: account.email, password: new.password.clone() }
            }
        };
        api.request(op::SignIn::new(sign_in)).header("prefer", prefer).send().await
    }
}

/// Opens a session, or joins the queue for it.
pub async fn open_session(context: &RequestContext, request: SessionRequest) -> Result<SessionOutcome, PageError> {
    let opened = |session| SessionOutcome::Session(Box::new(session));
    match request.send(context, "wait=0").await {
        Err(error) if error.code() == Some(code::OVERLOADED) => {}
        outcome => return outcome.map(opened),
    }
    let ready_at = Instant::now() + context.api().retry_after().unwrap_or_default();
    let (context, has_account) = (context.clone(), matches!(request, SessionRequest::SignIn(_)));
    let mut opening = in_own_task(async move { request.send(&context, "wait=600").await });
    match timeout(ORDINARY_RESPONSE_MAX, &mut opening).await {
        Ok(outcome) => outcome.map(opened),
        Err(_) => Ok(SessionOutcome::Queued(QueuedVisitor { session: opening, ready_at, has_account })),
    }
}

/// A page is produced only as fast as its visitor reads it. One who reads nothing must not keep the turn to check a
/// password from all others. The task ends when the result is dropped.
fn in_own_task(
    opening: impl Future<Output = Result<Session, PageError>> + Send + 'static,
) -> BoxFuture<'static, Result<Session, PageError>> {
    let mut task = JoinSet::new();
    task.spawn(Language::current().scope(opening).metered_as_caller());
    Box::pin(async move {
        let joined = task.join_next().await.expect("the set has a task");
        joined.map_err(|error| PageError::Internal(error.to_string()))?
    })
}

impl QueuedVisitor {
    /// The page, which redirects to `next`. `refusal` explains why there is no session.
    pub fn respond(
        self,
        pages: &Pages,
        context: &RequestContext,
        next: &str,
        refusal: fn(PageError) -> Result<&'static str, PageError>,
    ) -> Result<Response, PageError> {
        let offers_code = self.has_account && context.sends_mail();
        let page = SignInQueuePage { frame: context.frame(), next, offers_code };
        let html = page.render().map_err(|error| PageError::Internal(error.to_string()))?;
        let (before, after) = html.split_once(MARK).unwrap_or((html.as_str(), ""));
        let (begin, end) = ([before, &self.describe()].concat(), after.to_owned());
        let (pages, context, next) = (pages.clone(), context.clone(), next.to_owned());
        let updates = stream::unfold(Some(self), move |waiting| {
            let (pages, context, next, end) = (pages.clone(), context.clone(), next.clone(), end.clone());
            async move {
                let mut waiting = waiting?;
                let Ok(outcome) = timeout(UPDATE_INTERVAL, &mut waiting.session).await else {
                    return Some((waiting.describe(), Some(waiting)));
                };
                let last = match outcome {
                    Ok(session) => redirect_to(&address_of(&pages, &context, &session, &next)),
                    Err(error) => match second_step::address(&context, &error, &next) {
                        Some(address) => redirect_to(&address),
                        None => {
                            let form = if waiting.has_account { "/sign-in" } else { "/sign-up" };
                            let address = format!("{form}?next={}", percent_encode(&next));
                            let text = refusal(error).unwrap_or_else(|error| {
                                tracing::debug!(%error, "a waiting visitor got no session");
                                match error.code() {
                                    Some(code::OUTCOME_UNKNOWN) => t("page-error-unknown"),
                                    _ => t("line-busy"),
                                }
                            });
                            render(&QueueUpdate { text, is_wrong: true, address: &address, is_redirect: false })
                        }
                    },
                };
                Some((last + &end, None))
            }
        });
        let chunks = stream::once(future::ready(begin)).chain(updates);
        let chunks = chunks.map(|chunk| Ok::<_, Infallible>(Bytes::from(chunk)));
        let mut response = Body::from_stream(chunks).into_response();
        let headers = response.headers_mut();
        headers.insert(CONTENT_TYPE, HeaderValue::from_static("text/html; charset=utf-8"));
        headers.insert(CACHE_CONTROL, HeaderValue::from_static("private, no-store"));
        // Keeps proxies from holding the page back until it is complete.
        headers.insert(HeaderName::from_static("x-accel-buffering"), HeaderValue::from_static("no"));
        Ok(response)
    }

    /// The remaining time.
    fn describe(&self) -> String {
        let seconds = self.ready_at.saturating_duration_since(Instant::now()).as_secs();
        let left = match seconds {
            0..10 => text("line-moment"),
            10..90 => text("line-seconds").with("count", seconds.next_multiple_of(10)),
            _ => text("line-minutes").with("count", seconds.div_ceil(60)),
        };
        render(&QueueUpdate { text: &left.to_string(), ..QueueUpdate::default() })
    }
}

/// The address of [`done`] with the session.
fn address_of(pages: &Pages, context: &RequestContext, session: &Session, next: &str) -> String {
    let now = pages.now();
    let text = format!("{} {}", now.as_second() + SEALED_S, Tokens::new(session, now).to_text());
    let key = sealed::seal(context.csrf_secret(), &text);
    format!("/sign-in/done?key={key}&next={}", percent_encode(next))
}

fn redirect_to(address: &str) -> String {
    render(&QueueUpdate { text: t("shop-your-turn"), address, is_redirect: true, ..QueueUpdate::default() })
}

fn render(update: &QueueUpdate) -> String {
    update.render().expect("text can be written to memory")
}

#[derive(Deserialize)]
pub struct DoneParams {
    #[serde(default)]
    key: String,
    next: Option<String>,
}

/// Sets the cookie of a session that was opened after the headers of the previous page had been sent.
pub async fn done(context: RequestContext, Query(params): Query<DoneParams>) -> Result<Page, PageError> {
    let next = local_redirect(params.next.as_deref());
    let opened = sealed::open(context.csrf_secret(), &params.key);
    let tokens = opened.as_deref().and_then(|text| {
        let (until, tokens) = text.split_once(' ')?;
        let is_fresh = until.parse::<i64>().is_ok_and(|until| context.now().as_second() < until);
        Tokens::parse(tokens).filter(|_| is_fresh)
    });
    let Some(tokens) = tokens else { return Ok(Page::redirect(&format!("/sign-in?next={}", percent_encode(next)))) };

    super::arrival::redirect(&context, &tokens, next).await
}
