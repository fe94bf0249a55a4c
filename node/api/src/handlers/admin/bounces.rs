//! Bounces and spam complaints, and the invitations that they stop.

use axum::extract::{Path, State};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use http::{HeaderMap, HeaderValue, header};
use livedrop_consensus::backend::read_state;
use livedrop_domain::notifying::messaging::{
    self, BATCH_MAX, Bounce, ChangeNews, NewsChange, ReportBounces, ResumeInvitations,
};
use livedrop_domain::{FatalError, OperatorIdentity, View};
use livedrop_mail::bounce_events::BounceEvents;
use livedrop_proto::input;
use livedrop_proto::rest::bounces::{self as api, BOUNCES_MAX};
use livedrop_translations::text;
use livedrop_workers::links;

use crate::auth::Overloaded;
use crate::body::Json;
use crate::context::Context;
use crate::handlers::accounts::find_account;
use crate::middleware::identity::Operator;
use crate::problem::{Problem, list_of};
use crate::response::ApiResponse;
use crate::{AppState, error_codes};

/// Report bounces and spam complaints.
pub async fn report(
    State(state): State<AppState>,
    Operator(by): Operator,
    context: Context,
    Json(body): Json<api::ReportBounces>,
) -> Result<ApiResponse<api::BouncesReported>, Problem> {
    for (emails, pointer) in [(&body.bounced, "/bounced"), (&body.complained, "/complained")] {
        if emails.len() > BOUNCES_MAX {
            return Err(Problem::field(pointer, list_of(BOUNCES_MAX)));
        }
    }
    record(&state, &context, Some(by), body.bounced, body.complained).await
}

/// Receive bounces and spam complaints from the mail relay.
pub async fn receive(
    State(state): State<AppState>,
    headers: HeaderMap,
    context: Context,
) -> Result<ApiResponse<api::BouncesReported>, Problem> {
    authenticate_relay(&state, &headers)?;
    let events = BounceEvents::parse(&context.body);
    let events = events.ok_or_else(|| Problem::new(&error_codes::BAD_REQUEST, text("detail-bounce-format")))?;
    if let Some(url) = &events.subscribe_url {
        // A node fetches no URL that a request names.
        tracing::warn!(?url, "open this URL to confirm the subscription to bounces at Amazon SNS");
    }
    let response = record(&state, &context, None, events.bounced, events.complained).await?;
    for (emails, change) in [(events.suppressed, NewsChange::Suppress), (events.reactivated, NewsChange::Reactivate)] {
        change_news(&state, &context, emails, change).await.map_err(Problem::after_change)?;
    }
    Ok(response)
}

/// Follows what people have chosen with the relay's own link.
async fn change_news(
    state: &AppState,
    context: &Context,
    emails: Vec<String>,
    change: NewsChange,
) -> Result<(), Problem> {
    let emails = normalized(emails, &mut Vec::new());
    for emails in emails.chunks(BATCH_MAX) {
        let found = read_state(&*state.backend, |view| bounces(view, emails))?.value.ok_or(Overloaded)?;
        let accounts = found.into_iter().filter_map(|address| address.account_id).collect();
        state.propose(&context.request_id, ChangeNews { accounts, change }).await?;
    }
    Ok(())
}

pub fn authenticate_relay(state: &AppState, headers: &HeaderMap) -> Result<(), Problem> {
    let password = basic_password(headers).unwrap_or_default();
    let is_relay = state.mailer.as_ref().and_then(|mailer| mailer.is_bounce_secret(&password));
    if !is_relay.ok_or_else(|| Problem::missing("detail-no-bounce-secret"))? {
        // Amazon SNS sends its password only after this challenge.
        return Err(Problem::new(&error_codes::UNAUTHENTICATED, text("detail-bad-bounce-secret"))
            .with(header::WWW_AUTHENTICATE, HeaderValue::from_static("Basic realm=\"livedrop\"")));
    }
    Ok(())
}

/// The password of HTTP Basic authentication (RFC 7617).
fn basic_password(headers: &HeaderMap) -> Option<Vec<u8>> {
    let (scheme, encoded) = headers.get(header::AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    let credentials = BASE64_STANDARD.decode(encoded.trim()).ok().filter(|_| scheme.eq_ignore_ascii_case("basic"))?;
    credentials.splitn(2, |byte| *byte == b':').nth(1).map(<[u8]>::to_vec)
}

async fn record(
    state: &AppState,
    context: &Context,
    by: Option<OperatorIdentity>,
    bounced: Vec<String>,
    complained: Vec<String>,
) -> Result<ApiResponse<api::BouncesReported>, Problem> {
    let mut skipped = Vec::new();
    let lists = [(normalized(bounced, &mut skipped), false), (normalized(complained, &mut skipped), true)];
    state.backend.linearizable().await?;
    let (mut addresses, mut accounts, mut index) = (0, 0, state.backend.applied());
    for (emails, are_complaints) in lists {
        for emails in emails.chunks(BATCH_MAX) {
            // The leader adds the keys in a new cluster's first moment.
            let bounces = read_state(&*state.backend, |view| bounces(view, emails))?.value.ok_or(Overloaded)?;
            let is_first = addresses == 0;
            addresses += bounces.len() as u64;
            accounts += bounces.iter().filter(|bounce| bounce.account_id.is_some()).count() as u64;
            let command = ReportBounces { addresses: bounces, are_complaints };
            let proposed = state.propose_as(&context.request_id, by.clone(), command).await;
            (_, index) = proposed.map_err(|problem| if is_first { problem } else { problem.after_change() })?;
        }
    }
    Ok(ApiResponse::ok(
        &api::BouncesReported::builder().addresses(addresses).accounts(accounts).skipped(skipped).build(),
    )
    .at(index))
}

/// Resume the invitations and messages of a creator.
pub async fn resume_invitations(
    State(state): State<AppState>,
    Operator(by): Operator,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let creator_id = id.parse().map_err(|_| Problem::not_found("creator"))?;
    let (_, index) = state.propose_as(&context.request_id, Some(by), ResumeInvitations { creator_id }).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Moves what is no email address to `skipped`: one bad entry must not hold back the others.
fn normalized(entries: Vec<String>, skipped: &mut Vec<String>) -> Vec<String> {
    let mut emails = Vec::new();
    for entry in entries {
        match input::normalize_email(&entry) {
            Ok(email) => emails.push(email),
            Err(_) => skipped.push(entry),
        }
    }
    emails
}

/// `None` before the cluster has its keys.
fn bounces(view: &dyn View, emails: &[String]) -> Result<Option<Vec<Bounce>>, FatalError> {
    let Some(keys) = messaging::keys(view)? else { return Ok(None) };
    let bounce = |email: &String| {
        // A former address says nothing about the current one.
        let account = find_account(view, email)?.filter(|account| account.has_address(email));
        Ok(Bounce { anyone: links::invitation_id(&keys, None, email), account_id: account.map(|account| account.id) })
    };
    emails.iter().map(bounce).collect::<Result<_, _>>().map(Some)
}
