//! The emails that have not arrived, by cause.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use axum::extract::{Path, State};
use http::{HeaderMap, StatusCode};
use livedrop_domain::notifying::messaging::{BATCH_MAX, Mail, MailState, ResendAll};
use livedrop_domain::{Feature, View};
use livedrop_mail::undelivered::{self, Cause};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::messaging as api;

use super::mail::mail_shape;
use crate::context::Context;
use crate::middleware::identity::Operator;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, consistency};

/// The emails that are listed for each cause.
const LISTED_MAX: usize = 10;

/// The mails of each cause, and whether these are all.
struct Causes {
    mails: BTreeMap<Cause, Vec<Mail>>,
    is_complete: bool,
}

/// List the emails that have not arrived, by cause.
pub async fn read(
    State(state): State<AppState>,
    _: Operator,
    headers: HeaderMap,
) -> Result<ApiResponse<api::UndeliveredMail>, Problem> {
    let Causes { mut mails, is_complete } = read_causes(&state, &headers).await?;
    for mails in mails.values_mut() {
        mails.sort_by_key(|mail| Reverse(mail.created_at));
    }

    let get = |view: &dyn View| {
        let mut causes = Vec::new();
        for (cause, mails) in &mails {
            causes.push(api::MailCause {
                id: id_of(cause),
                title: title_of(cause),
                count: mails.len() as u64,
                failed: mails.iter().filter(|mail| mail.state == MailState::Failed).count() as u64,
                can_resend: *cause != Cause::Queued,
                emails: mails.iter().take(LISTED_MAX).map(|mail| mail_shape(view, mail)).collect::<Result<_, _>>()?,
            });
        }
        Ok(api::UndeliveredMail { causes, complete: is_complete })
    };
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    Ok(ApiResponse::ok(&read.value).at(read.index))
}

/// Resend all emails that have not arrived for one cause.
pub async fn resend(
    State(state): State<AppState>,
    Operator(by): Operator,
    Path(id): Path<String>,
    context: Context,
    headers: HeaderMap,
) -> Result<ApiResponse<api::MailResent>, Problem> {
    state.require(Feature::MailAtLeastOnce)?;
    let mut ids = Vec::new();
    for (cause, mails) in read_causes(&state, &headers).await?.mails {
        if cause != Cause::Queued && id_of(&cause) == id {
            ids.extend(mails.iter().filter(|mail| mail.state != MailState::Sending).map(|mail| mail.id));
        }
    }

    let mut response = ApiResponse::json(StatusCode::ACCEPTED, &api::MailResent { count: ids.len() as u64 });
    for ids in ids.chunks(BATCH_MAX) {
        let ((), index) =
            state.propose_as(&context.request_id, Some(by.clone()), ResendAll { ids: ids.to_vec() }).await?;
        response = response.at(index);
    }
    Ok(response)
}

async fn read_causes(state: &AppState, headers: &HeaderMap) -> Result<Causes, Problem> {
    // The mails are read in several steps, all after this one.
    consistency::read(state, headers, None, Consistency::Linearizable, |_| Ok(())).await?;

    let mut mails = BTreeMap::<Cause, Vec<Mail>>::new();
    let add = |mail: &Mail| mails.entry(Cause::of(mail)).or_default().push(mail.clone());
    let is_complete = undelivered::visit(&*state.backend, add).await?;
    Ok(Causes { mails, is_complete })
}

fn id_of(cause: &Cause) -> String {
    match cause {
        Cause::Response(codes) => codes.replace(' ', "-"),
        Cause::NoResponse => "no_response".to_owned(),
        Cause::NotComposed => "not_composed".to_owned(),
        Cause::WrongAddress => "wrong_address".to_owned(),
        Cause::FullMailbox => "full_mailbox".to_owned(),
        Cause::Queued => "queued".to_owned(),
    }
}

fn title_of(cause: &Cause) -> String {
    match cause {
        Cause::Response(codes) if codes.starts_with('4') => format!("The relay defers them with {codes}"),
        Cause::Response(codes) => format!("The relay rejects them with {codes}"),
        Cause::NoResponse => "The relay hung up or did not respond".to_owned(),
        Cause::NotComposed => "The shop could not write them".to_owned(),
        Cause::WrongAddress => "The relay says that the address does not exist".to_owned(),
        Cause::FullMailbox => "The mailbox is full or unavailable".to_owned(),
        Cause::Queued => "Queued".to_owned(),
    }
}
