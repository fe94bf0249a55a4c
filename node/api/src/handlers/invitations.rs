//! Invitations: a creator asks the people of an old mailing list, once and by mail, whether they want to follow.
//!
//! The addresses are encrypted before they are proposed, so the log and the state never have their text. An invitation
//! ends with the key of its address. Its id is a keyed hash of creator and address: a person is asked once, and the id
//! says nothing to others.

use std::collections::HashSet;

use axum::extract::{Path, State};
use http::{HeaderMap, header};
use livedrop_domain::notifying::messaging::{
    self, AnswerInvitation, INVITATIONS_MAX, Invitation, InvitationStatus, Invite, Kind, NewFollower, NewInvitation,
};
use livedrop_domain::people::accounts::{self, Account, EMAIL_MAX};
use livedrop_domain::people::follows;
use livedrop_domain::{AccountId, FatalError, InvitationId, Rejection, View};
use livedrop_proto::input::{self, InputError};
use livedrop_proto::rest;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::messaging as api;
use livedrop_spreadsheets::{EntryLocation, ListKind, PEOPLE_COLUMNS};
use livedrop_translations::{t, text};

use super::accounts::{find_account, validate_names};
use super::messaging::propose_mail;
use crate::auth::Overloaded;
use crate::body::{self, Json, is_csv};
use crate::consistency;
use crate::context::Context;
use crate::middleware::identity::Seller;
use crate::problem::{Problem, input_detail, language_of, list_of, requested_language};
use crate::response::ApiResponse;
use crate::validation::{ERRORS_MAX, Validator};
use crate::{AppState, error_codes, ids};
use livedrop_consensus::backend::read_state;
use livedrop_workers::links;

/// The most people of a list. A table may have more.
const LIST_MAX: usize = 1_000;
/// The most people of a command, which has some hundred bytes for each.
const COMMAND_PEOPLE: usize = 100;
/// How many days an invitation can be answered.
const KEEP_DAYS: u32 = 14;

/// Count the caller's invitations.
pub async fn counts(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    headers: HeaderMap,
) -> Result<ApiResponse<api::InvitationCounts>, Problem> {
    let get = |view: &dyn View| messaging::invitation_counts(view, creator_id);
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let messaging::InvitationCounts { asked, accepted, declined } = read.value;
    Ok(ApiResponse::ok(&api::InvitationCounts { asked, accepted, declined }).at(read.index))
}

/// Read how many of the caller's invitations were delivered.
pub async fn delivery(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    headers: HeaderMap,
) -> Result<ApiResponse<rest::bounces::InvitationDelivery>, Problem> {
    let get = |view: &dyn View| messaging::invitation_delivery(view, creator_id);
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let messaging::InvitationDelivery { sent, bounced, complaints, is_stopped } = read.value;
    let response = rest::bounces::InvitationDelivery::builder().sent(sent).bounced(bounced).complaints(complaints);
    Ok(ApiResponse::ok(&response.stopped(is_stopped).build()).at(read.index))
}

/// Invite people to follow the caller.
pub async fn invite(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    uri: http::Uri,
    headers: HeaderMap,
    context: Context,
) -> Result<ApiResponse<api::PeopleInvited>, Problem> {
    state.ensure_mail()?;
    let SentPeople { mut summary, addresses } =
        requested_language(&headers).within(|| read_people(&uri, &headers, &context))?;
    let strangers = find_strangers(&state, creator_id, &addresses).await?;
    summary.known += (addresses.len() - strangers.len()) as u32;
    let mut index = state.backend.applied();
    for (part, strangers) in strangers.chunks(COMMAND_PEOPLE).enumerate() {
        let failed = |problem: Problem| if part == 0 { problem } else { problem.after_change() };
        let people = new_invitations(&state, strangers).await.map_err(failed)?;
        let command = Invite { creator_id, people };
        let (counts, applied) = state.propose(&context.request_id, command).await.map_err(failed)?;
        summary.invited += counts.added;
        summary.known += counts.known;
        index = applied;
    }
    Ok(ApiResponse::ok(&summary).at(index))
}

/// Read an invitation, by the link in its email.
pub async fn read(
    State(state): State<AppState>,
    Path(id): Path<String>,
) -> Result<ApiResponse<api::Invitation>, Problem> {
    let (id, invitation) = load(&state, &id).await?;
    let email = address_of(&state, id, &invitation).await?;
    let get = |view: &dyn View| Ok((accounts::get(view, invitation.creator_id)?, find_account(view, &email)?));
    let read = read_state(&*state.backend, get)?;
    let (creator, account) = read.value;
    let creator = creator.filter(|creator| creator.disabled_at.is_none()).ok_or_else(ended)?;
    let response = api::Invitation {
        creator_id: creator.id.to_string(),
        creator: creator.display_name,
        email,
        needs_name: account.is_none(),
    };
    Ok(ApiResponse::ok(&response).at(read.index))
}

/// Accept or decline an invitation, with the link in its email.
pub async fn answer(
    State(state): State<AppState>,
    Path(id): Path<String>,
    context: Context,
    headers: HeaderMap,
    Json(body): Json<api::AnswerInvitation>,
) -> Result<ApiResponse<()>, Problem> {
    let (id, invitation) = load(&state, &id).await?;
    let accept = match body.accept {
        true => {
            let follower = new_follower(&state, id, &invitation, body.display_name.unwrap_or_default()).await?;
            let language = headers.get(header::ACCEPT_LANGUAGE).map(|accepted| language_of(accepted).code().to_owned());
            Some(NewFollower { language, ..follower })
        }
        false => None,
    };
    let command = AnswerInvitation { id, accept };
    let (account_id, index) = state.propose(&context.request_id, command).await?;
    if let Some(id) = account_id
        && !consistency::read_own_change(&state, index, |view| accounts::is_email_verified(view, id)).await?.value
    {
        // A stranger may have opened the account. The page behind this link shows whose it is.
        propose_mail(&state, &context, id, Kind::VerifyEmail, None).await.map_err(Problem::after_change)?;
    }
    Ok(ApiResponse::no_content().at(index))
}

/// The people of a request.
struct SentPeople {
    /// What is known before they are asked.
    summary: api::PeopleInvited,
    /// Normalized.
    addresses: Vec<String>,
}

/// Errors are in the language of this task.
fn read_people(uri: &http::Uri, headers: &HeaderMap, context: &Context) -> Result<SentPeople, Problem> {
    let (mut summary, mut addresses) = (api::PeopleInvited::default(), Vec::new());
    let mut add = |location: EntryLocation, row: Result<Option<String>, InputError>| {
        let why = match row {
            Ok(Some(address)) if address.len() <= EMAIL_MAX => {
                addresses.push(address);
                return;
            }
            Ok(None) => {
                summary.skipped += 1;
                return;
            }
            Ok(Some(_)) => None,
            Err(why) => Some(why),
        };
        if summary.failed.len() < ERRORS_MAX {
            let detail = why.map_or_else(|| t("field-email-long").to_owned(), |why| input_detail(&why).to_string());
            summary.failed.push(api::InvitationError { place: body::place(location), detail });
        }
    };
    if is_csv(headers) {
        let file = body::parse_table(uri, headers, &context.body, PEOPLE_COLUMNS)?;
        file.ensure_clear_consent(ListKind::People).map_err(|why| Problem::field("", input_detail(&why)))?;
        file.people().for_each(|row| add(row.location, row.result));
        summary.sheet = file.sheet().map(Into::into);
        return Ok(SentPeople { summary, addresses });
    }
    let api::InvitePeople { people } = body::parse(headers, &context.body)?;
    if people.len() > LIST_MAX {
        return Err(Problem::field("/people", list_of(LIST_MAX)));
    }
    for (at, typed) in people.iter().enumerate() {
        add(EntryLocation::Entry(at as u64 + 1), input::normalize_email(typed).map(Some));
    }
    Ok(SentPeople { summary, addresses })
}

/// A person whom the creator can ask.
struct Stranger<'a> {
    address: &'a str,
    id: InvitationId,
    /// The same for every creator.
    anyone: InvitationId,
}

/// The people of a list who can be asked, each once. An error if they are more than the creator may still invite:
/// either all are asked, or none.
async fn find_strangers<'a>(
    state: &AppState,
    creator_id: AccountId,
    addresses: &'a [String],
) -> Result<Vec<Stranger<'a>>, Problem> {
    // The same list may have been sent to another node a moment ago.
    state.backend.linearizable().await?;
    let (mut strangers, mut ids) = (Vec::new(), HashSet::new());
    for addresses in addresses.chunks(COMMAND_PEOPLE) {
        let found = read_state(&*state.backend, |view| strangers_among(view, creator_id, addresses))?.value;
        // The first leader adds the keys, so they are there in a moment.
        strangers.extend(found.ok_or(Overloaded)?.into_iter().filter(|stranger| ids.insert(stranger.id)));
        // A long list does not keep other requests waiting.
        tokio::task::yield_now().await;
    }
    let counts = read_state(&*state.backend, |view| messaging::invitation_counts(view, creator_id))?.value;
    let left = INVITATIONS_MAX.saturating_sub(counts.asked);
    match strangers.len() as u64 <= left {
        true => Ok(strangers),
        false => Err(Rejection::Messaging(messaging::Rejection::TooMany { left }).into()),
    }
}

/// Those who do not follow the creator, have not been asked, and have not declined all invitations. `None` before there
/// are keys.
fn strangers_among<'a>(
    view: &dyn View,
    creator_id: AccountId,
    addresses: &'a [String],
) -> Result<Option<Vec<Stranger<'a>>>, FatalError> {
    let Some(keys) = messaging::keys(view)? else { return Ok(None) };
    let mut strangers = Vec::with_capacity(addresses.len());
    for address in addresses {
        let [id, anyone] = [Some(creator_id), None].map(|creator| links::invitation_id(&keys, creator, address));
        let is_known = match find_account(view, address)? {
            Some(account) => account.id == creator_id || follows::edge(view, account.id, creator_id)?.is_some(),
            None => false,
        };
        if !is_known && messaging::invitation(view, id)?.is_none() && messaging::may_invite(view, anyone)? {
            strangers.push(Stranger { address, id, anyone });
        }
    }
    Ok(Some(strangers))
}

async fn new_invitations(state: &AppState, strangers: &[Stranger<'_>]) -> Result<Vec<NewInvitation>, Problem> {
    let (now, mut people) = (state.now(), Vec::with_capacity(strangers.len()));
    for Stranger { address, id, anyone } in strangers {
        people.push(NewInvitation {
            id: *id,
            anyone: *anyone,
            mail_id: ids::mail(now),
            address: state.address_keys.seal(id.bytes(), now.day() + KEEP_DAYS, address.as_bytes()).await?,
        });
    }
    Ok(people)
}

async fn load(state: &AppState, id: &str) -> Result<(InvitationId, Invitation), Problem> {
    let id: InvitationId = id.parse().map_err(|_| ended())?;
    state.backend.linearizable().await?;
    let invitation = read_state(&*state.backend, |view| messaging::invitation(view, id))?.value;
    Ok((id, invitation.ok_or_else(ended)?))
}

/// The address of an open invitation, while its key exists.
async fn address_of(state: &AppState, id: InvitationId, invitation: &Invitation) -> Result<String, Problem> {
    if invitation.status != InvitationStatus::Open {
        return Err(ended());
    }
    let address = state.address_keys.unseal(id.bytes(), &invitation.address).await?;
    address.and_then(|plain| String::from_utf8(plain).ok()).ok_or_else(ended)
}

/// The account that accepts an invitation, or a new one.
async fn new_follower(
    state: &AppState,
    id: InvitationId,
    invitation: &Invitation,
    display_name: String,
) -> Result<NewFollower, Problem> {
    let account_id = ids::account(state.now());
    if invitation.status != InvitationStatus::Open {
        // The address is gone. The state machine compares the answers and needs no more.
        return Ok(NewFollower { account_id, email: String::new(), display_name: String::new(), language: None });
    }
    let email = address_of(state, id, invitation).await?;
    if let Some(account) = read_state(&*state.backend, |view| find_account(view, &email))?.value {
        let Account { id: account_id, email, display_name, .. } = account;
        return Ok(NewFollower { account_id, email, display_name, language: None });
    }
    let mut validator = Validator::default();
    validate_names(&mut validator, &email, &display_name, |field| format!("/{field}"));
    validator.finish()?;
    Ok(NewFollower { account_id, email, display_name, language: None })
}

fn ended() -> Problem {
    Problem::new(&error_codes::NOT_FOUND, text("detail-invitation-ended"))
}
