//! Mails to single people, and a test of the relay.

use axum::extract::{OriginalUri, Path, State};
use http::{HeaderMap, StatusCode};
use livedrop_domain::notifying::messaging::{self, Mail, Resend};
use livedrop_domain::people::accounts;
use livedrop_domain::{FatalError, MailId, View};
use livedrop_proto::input;
use livedrop_proto::rest;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::messaging as api;

use crate::AppState;
use crate::body::{Json, Params};
use crate::consistency;
use crate::context::Context;
use crate::middleware::identity::Operator;
use crate::pagination::PageRequest;
use crate::problem::Problem;
use crate::response::ApiResponse;
use livedrop_serializers::format;

/// Mails that are looked at for a page of one state.
const SCAN_MAX: usize = 1_000;

/// List emails to individual recipients, newest first.
pub async fn list(
    State(state): State<AppState>,
    _: Operator,
    Params(query): Params<api::ListMail>,
    OriginalUri(uri): OriginalUri,
    headers: HeaderMap,
) -> Result<ApiResponse<rest::List<api::AdminMail>>, Problem> {
    let page_request = PageRequest::<MailId>::new(query.limit, query.cursor.as_deref())?;
    let scanned = if query.state.is_none() { page_request.fetch_limit() } else { SCAN_MAX };
    let get = |view: &dyn View| {
        let mails = messaging::mails(view, page_request.after, scanned)?;
        let (found, next) = page(&mails, query.state, page_request.limit, scanned);
        Ok((found.into_iter().map(|mail| mail_shape(view, mail)).collect::<Result<Vec<_>, _>>()?, next))
    };
    let read = consistency::read(&state, &headers, None, Consistency::Linearizable, get).await?;
    let (items, next) = read.value;
    Ok(page_request.respond_until(&uri, items, next).at(read.index))
}

/// Resend an email.
pub async fn resend(
    State(state): State<AppState>,
    Operator(by): Operator,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<api::AdminMail>, Problem> {
    let id = id.parse().map_err(|_| Problem::not_found("mail or invitation"))?;
    let (mail, index) = state.propose_as(&context.request_id, Some(by), Resend { id }).await?;
    let read = consistency::read_own_change(&state, index, |view| mail_shape(view, &mail)).await?;
    Ok(ApiResponse::json(StatusCode::ACCEPTED, &read.value).at(index))
}

/// Send a test email.
pub async fn test(
    State(state): State<AppState>,
    _: Operator,
    Json(body): Json<api::TestMail>,
) -> Result<ApiResponse<api::MailTested>, Problem> {
    let mailer = state.ensure_mail()?;
    let to = input::normalize_email(&body.to).map_err(|why| Problem::field("/to", why.to_string()))?;
    Ok(ApiResponse::ok(&mailer.send_test(&to).await))
}

/// The matching mails of a page, and the last one that was looked at if there may be more.
fn page(mails: &[Mail], state: Option<api::MailState>, limit: usize, scanned: usize) -> (Vec<&Mail>, Option<MailId>) {
    let (mut items, mut last) = (Vec::new(), None);
    for mail in mails {
        if items.len() == limit {
            return (items, last);
        }
        last = Some(mail.id);
        if state.is_none_or(|state| state == state_shape(mail.state)) {
            items.push(mail);
        }
    }
    (items, last.filter(|_| mails.len() == scanned))
}

pub(super) fn mail_shape(view: &dyn View, mail: &Mail) -> Result<api::AdminMail, FatalError> {
    let recipient = if mail.goes_to_own_address() { accounts::get(view, mail.account_id)? } else { None };
    // While it is sent, the time is that of the end of the try.
    let next_try_at = mail.due_at.filter(|_| mail.state == messaging::MailState::Pending);
    Ok(api::AdminMail {
        id: mail.id.to_string(),
        kind: mail.kind.name().to_owned(),
        state: state_shape(mail.state),
        account_id: mail.account_id.to_string(),
        to: recipient.map(|account| account.email).filter(|email| !email.is_empty()),
        order_id: mail.order_id.map(|id| id.to_string()),
        tries: mail.tries,
        created_at: format::time(mail.created_at),
        next_try_at: next_try_at.map(format::time),
        answer: mail.answer.clone(),
    })
}

fn state_shape(state: messaging::MailState) -> api::MailState {
    match state {
        messaging::MailState::Pending => api::MailState::Pending,
        messaging::MailState::Sending => api::MailState::Sending,
        messaging::MailState::Sent => api::MailState::Sent,
        messaging::MailState::Failed | messaging::MailState::Unknown => api::MailState::Failed,
        messaging::MailState::Dropped => api::MailState::Dropped,
    }
}
