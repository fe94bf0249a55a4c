//! Mails that people ask for, the links in them, and the channels by which an account is reached.
//!
//! Whether an address has an account shows in no answer, and not in how long it takes: the same command is proposed
//! either way, without an account for one that does not exist.

use axum::extract::{Path, State};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::{HeaderMap, HeaderValue, StatusCode, header};
use livedrop_domain::notifying::messaging::{
    self, AddDevice, ChangeNews, Channel, Channels, ENDPOINT_MAX, Kind, NewsChange, RemoveDevices, RequestMail,
    SetChannels,
};
use livedrop_domain::people::accounts::{Account, ChangePassword, ConfirmEmail, DisownEmail, PasswordCheck, SignIn};
use livedrop_domain::selling::drops;
use livedrop_domain::{AccountId, FatalError, View};
use livedrop_proto::input::{normalize_char, trim_invisible};
use livedrop_proto::rest;
use livedrop_proto::rest::accounts::Session;
use livedrop_proto::rest::messaging as api;
use livedrop_proto::rest::operations::Raw;
use livedrop_proto::rest::{Consistency, List};
use livedrop_translations::text;

use super::accounts::{account_shape, find_account, hash_password};
use super::drops::parse_id;
use super::drops::status::ensure_owner;
use super::guests::repeatable_token;
use super::second_factor::{FirstStep, with_ticket};
use super::sessions::{device_name, session_shape};
use super::webhooks::address_detail;
use crate::auth::{PASSWORD_LENGTH, RefreshToken};
use crate::body::Json;
use crate::consistency;
use crate::context::Context;
use crate::middleware::identity::{Caller, Seller, bearer, identify};
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, error_codes, ids};
use livedrop_consensus::backend::read_state;
use livedrop_serializers::format;
use livedrop_telemetry::MAIL_FIELD;
use livedrop_workers::links::{self, Purpose};
use livedrop_workers::push;
use livedrop_workers::webhooks::address::Address;

/// Request a confirmation email for the caller's email address.
pub async fn request_verification(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    state.ensure_mail()?;
    state.count_mail_request(context.client).await?;
    propose_mail(&state, &context, caller.account_id(), Kind::VerifyEmail, None).await
}

/// Read which account a confirmation link belongs to.
pub async fn read_verification(
    State(state): State<AppState>,
    Path(token): Path<String>,
) -> Result<ApiResponse<rest::accounts::Account>, Problem> {
    let account = open_link(&state, Purpose::VerifyEmail, &token).await?;
    Ok(ApiResponse::ok(&account_shape(&account)))
}

/// Report that somebody else created the account, with the link in an email.
pub async fn disown(
    State(state): State<AppState>,
    Path(token): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let account = open_link(&state, Purpose::VerifyEmail, &token).await?;
    // An old backup can make this link, so it must not lock out an owner who is known.
    if account.email_verified_at.is_some() {
        return Err(link_ended());
    }
    if account.is_guest() {
        let command = DisownEmail { account_id: account.id, email: account.email };
        let (_, index) = state.propose(&context.request_id, command).await?;
        return Ok(ApiResponse::no_content().at(index));
    }
    let command = ChangePassword {
        account_id: account.id,
        password_hash: String::new(),
        keep: None,
        // Otherwise the stranger could stay by changing the password all the time.
        password_check: None,
        by_mail: Some(true),
    };
    let (_, index) = state.propose(&context.request_id, command).await?;
    state.auth.invalidate_account(account.id);
    Ok(ApiResponse::no_content().at(index))
}

/// Confirm an email address with the link in an email.
pub async fn verify_email(
    State(state): State<AppState>,
    Path(token): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let owner = open_link(&state, Purpose::VerifyEmail, &token).await?;
    let index = confirm_email(&state, &context, owner).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Request a password reset email.
pub async fn request_password_reset(
    State(state): State<AppState>,
    context: Context,
    Json(body): Json<api::MailRequest>,
) -> Result<ApiResponse<()>, Problem> {
    request_mail(&state, &context, &body.email, Kind::ResetPassword).await
}

/// Set a new password with the link in an email.
pub async fn reset_password(
    State(state): State<AppState>,
    Path(token): Path<String>,
    context: Context,
    Json(body): Json<api::NewPassword>,
) -> Result<ApiResponse<()>, Problem> {
    let mut validator = Validator::default();
    validator.length(&body.new_password, PASSWORD_LENGTH, "/new_password");
    validator.finish()?;
    let owner = open_link(&state, Purpose::ResetPassword, &token).await?;
    let (wait_limit, name) = (context.wait_limit(), &owner.display_name);
    let password_hash = hash_password(&state, wait_limit, body.new_password, &owner.email, name).await?;
    let command = ChangePassword {
        account_id: owner.id,
        password_hash,
        keep: None,
        password_check: Some(PasswordCheck { session_epoch: owner.session_epoch }),
        by_mail: Some(true),
    };
    let changed = state.propose(&context.request_id, command).await;
    let (_, index) = changed.map_err(|problem| match *problem.code() == error_codes::ACCOUNT_CHANGED {
        true => link_ended(),
        false => problem,
    })?;
    state.auth.invalidate_account(owner.id);
    // Earlier failures say nothing about the new password, and its owner should not have to wait.
    state.reset_login_failures(&owner.email).await;
    Ok(ApiResponse::no_content().at(index))
}

/// Request a sign-in code by email.
pub async fn request_sign_in_code(
    State(state): State<AppState>,
    context: Context,
    Json(body): Json<api::MailRequest>,
) -> Result<ApiResponse<()>, Problem> {
    request_mail(&state, &context, &body.email, Kind::SignInCode).await
}

/// Sign in with an emailed code.
pub async fn sign_in_by_code(
    State(state): State<AppState>,
    context: Context,
    headers: HeaderMap,
    Json(body): Json<api::SignInByCode>,
) -> Result<ApiResponse<Session>, Problem> {
    let code = parse_code(&body.code).ok_or_else(|| Problem::field("/code", text("field-mailed-code")))?;
    let mut attempt = state.begin_code_attempt(&body.email, context.client).await?;
    attempt.check_begins();
    match create_session(&state, &context, &headers, &body.email, code).await {
        Ok(Some(response)) => {
            attempt.succeeded().await;
            Ok(response)
        }
        Ok(None) => {
            attempt.failed().await;
            Err(Problem::new(&error_codes::BAD_CREDENTIALS, text("detail-bad-mailed-code")))
        }
        Err(problem) => {
            attempt.aborted().await;
            Err(problem)
        }
    }
}

/// Read which notifications the caller gets on each channel.
pub async fn channels(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
) -> Result<ApiResponse<api::Channels>, Problem> {
    let get = |view: &dyn View| messaging::channels(view, caller.account_id());
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    Ok(ApiResponse::ok(&channels_shape(&read.value)).at(read.index))
}

/// Set which notifications the caller gets on each channel.
pub async fn set_channels(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
    Json(body): Json<api::Channels>,
) -> Result<ApiResponse<api::Channels>, Problem> {
    let mut validator = Validator::default();
    let mail_off = switched_off(&mut validator, Channel::Mail, &body.mail, "/mail");
    let push_off = switched_off(&mut validator, Channel::Push, &body.push, "/push");
    validator.finish()?;
    let command = SetChannels { account_id: caller.account_id(), mail_off, push_off };
    let (channels, index) = state.propose(&context.request_id, command).await?;
    Ok(ApiResponse::ok(&channels_shape(&channels)).at(index))
}

/// Unsubscribe from a list, with the link in one of its emails.
pub async fn unsubscribe(
    State(state): State<AppState>,
    Path(token): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let (token, list) = api::MailingList::split(&token);
    let account_id = open_link(&state, Purpose::Unsubscribe, token).await?.id;
    let change = match list {
        api::MailingList::Draws => return switch_off(&state, &context, account_id, bit(Kind::Draw)).await,
        api::MailingList::Creator(id) => NewsChange::LeaveCreator(id.parse().map_err(|_| link_ended())?),
        _ => NewsChange::LeaveAll,
    };

    let (_, index) = state.propose(&context.request_id, ChangeNews { accounts: vec![account_id], change }).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Switches off the kinds of email with these bits.
async fn switch_off(
    state: &AppState,
    context: &Context,
    account_id: AccountId,
    kinds: u32,
) -> Result<ApiResponse<()>, Problem> {
    let channels = read_state(&*state.backend, |view| messaging::channels(view, account_id))?.value;
    let mail_off = channels.mail_off | kinds;
    let command = SetChannels { account_id, mail_off, push_off: channels.push_off };
    let (_, index) = state.propose(&context.request_id, command).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Read the public key for push subscriptions.
pub async fn push_key(State(state): State<AppState>) -> Result<ApiResponse<api::PushKey>, Problem> {
    let keys = read_state(&*state.backend, messaging::keys)?;
    let key = keys.value.as_ref().map(push::public_key).ok_or_else(|| Problem::not_found("key").at(keys.index))?;
    Ok(ApiResponse::ok(&api::PushKey { key }).at(keys.index))
}

/// Subscribe a browser of the caller to push notifications.
pub async fn add_device(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
    Json(body): Json<api::PushSubscription>,
) -> Result<ApiResponse<()>, Problem> {
    let api::PushSubscription { endpoint, keys, .. } = body;
    let mut validator = Validator::default();
    let is_short = endpoint.len() <= ENDPOINT_MAX;
    validator.ensure(is_short, "/endpoint", text("field-bytes").with("most", ENDPOINT_MAX));
    // Every node sends requests there, as to a webhook endpoint.
    if let Err(refusal) = Address::parse(&endpoint, state.private_webhooks) {
        validator.ensure(false, "/endpoint", address_detail(refusal));
    }
    // An uncompressed point of P-256 begins with 4.
    let public = decode::<65>(&keys.p256dh).filter(|point| point[0] == 4);
    let keys = validator.require(public.zip(decode::<16>(&keys.auth)), "/keys", text("field-browser-keys"));
    validator.finish()?;
    let (p256dh, auth) = keys.expect("invalid keys were rejected");
    let command = AddDevice { account_id: caller.account_id(), endpoint, p256dh, auth };
    let (_, index) = state.propose(&context.request_id, command).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// List the caller's push subscriptions.
pub async fn devices(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
) -> Result<ApiResponse<List<api::PushDevice>>, Problem> {
    let get = |view: &dyn View| Ok(messaging::channels(view, caller.account_id())?.devices);
    let read = consistency::read(&state, &headers, None, Consistency::Linearizable, get).await?;
    let shown = |messaging::Device { endpoint, added_at, .. }| {
        let added_at = format::time(added_at);
        api::PushDevice { endpoint, added_at }
    };
    let items = read.value.into_iter().map(shown).collect();
    Ok(ApiResponse::ok(&List { items, has_more: false, next_cursor: None }).at(read.index))
}

/// Delete all push subscriptions of the caller.
pub async fn remove_devices(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let command = RemoveDevices { account_id: caller.account_id() };
    let (_, index) = state.propose(&context.request_id, command).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Send a test push notification to all browsers of the caller.
pub async fn test_devices(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
) -> Result<ApiResponse<List<api::PushTest>>, Problem> {
    let get = |view: &dyn View| Ok((messaging::keys(view)?, messaging::channels(view, caller.account_id())?.devices));
    let read = consistency::read(&state, &headers, None, Consistency::Linearizable, get).await?;
    let items = match (&state.push, read.value) {
        (Some(push), (Some(keys), devices)) if !devices.is_empty() => push.send_test(&keys, devices).await,
        _ => Vec::new(),
    };
    Ok(ApiResponse::ok(&List { items, has_more: false, next_cursor: None }).at(read.index))
}

/// Count the notifications sent about a drop.
pub async fn alerts(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<List<api::AlertCounts>>, Problem> {
    let id = parse_id(&id)?;
    let get = |view: &dyn View| {
        let mut counts = Vec::new();
        for kind in [Kind::Published, Kind::Reminder, Kind::Opening, Kind::SoldOut] {
            let Some(broadcast) = messaging::broadcast(view, id, kind)? else { continue };
            for (channel, name) in [(Channel::Mail, "mail"), (Channel::Push, "push")] {
                let progress = broadcast.progress(channel);
                if kind != Kind::SoldOut || channel == Channel::Push {
                    counts.push(api::AlertCounts {
                        kind: kind.name().to_owned(),
                        channel: name.to_owned(),
                        sent: progress.sent,
                        failed: progress.failed,
                        unknown: progress.unknown,
                        done: progress.is_complete && progress.ranges.is_empty(),
                    });
                }
            }
        }
        Ok((drops::get(view, id)?, counts))
    };
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let (drop, items) = read.value;
    ensure_owner(drop, creator_id)?;
    Ok(ApiResponse::ok(&List { items, has_more: false, next_cursor: None }).at(read.index))
}

/// List the emails of a demo, newest first.
pub async fn outbox(State(state): State<AppState>) -> Result<ApiResponse<List<api::OutboxMail>>, Problem> {
    let mailer = state.mailer.as_ref().filter(|mailer| mailer.has_outbox());
    let items = mailer.ok_or_else(|| Problem::not_found("outbox"))?.outbox().await;
    let items = items.map_err(|error| FatalError::new("reading the outbox", error))?;
    Ok(ApiResponse::ok(&List { items, has_more: false, next_cursor: None }))
}

/// Read an email of a demo as HTML.
pub async fn outbox_html(State(state): State<AppState>, Path(id): Path<String>) -> Result<ApiResponse<Raw>, Problem> {
    // An email has inline styles, and links to the pictures and fonts of the node that wrote it. It needs nothing else.
    const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; img-src *; font-src *; form-action 'none'";

    let mailer = state.mailer.as_ref().ok_or_else(|| Problem::not_found("email"))?;
    let stored = mailer.outbox_html(&id).await.map_err(|error| FatalError::new("reading the outbox", error))?;
    let html = stored.ok_or_else(|| Problem::not_found("email"))?;

    let response = ApiResponse::from_bytes(StatusCode::OK, "text/html; charset=utf-8", html);
    Ok(response.with(header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(POLICY)))
}

/// Sends a mail to the account with this address, if there is one.
async fn request_mail(
    state: &AppState,
    context: &Context,
    email: &str,
    kind: Kind,
) -> Result<ApiResponse<()>, Problem> {
    state.ensure_mail()?;
    state.count_mail_request(context.client).await?;
    state.backend.linearizable().await?;
    let account = read_state(&*state.backend, |view| find_account(view, email))?.value;
    let account_id = account.map_or_else(|| ids::account(state.now()), |account| account.id);
    propose_mail(state, context, account_id, kind, None).await
}

/// Asks for a mail to an account. `email` is the new address that it is about, if it is.
pub async fn propose_mail(
    state: &AppState,
    context: &Context,
    account_id: AccountId,
    kind: Kind,
    email: Option<String>,
) -> Result<ApiResponse<()>, Problem> {
    let (mail_id, secret) = (ids::mail(state.now()), ids::mail_secret());
    let sender = if kind == Kind::SignInCode { Some(sender_of(state, context, account_id)?) } else { None };
    let command = RequestMail { mail_id, account_id, kind, secret, email, sender };
    let (_, index) = state.propose(&context.request_id, command).await?;
    let request_id = &context.request_id;
    state.telemetry.record_origin(request_id.as_str(), request_id.span, MAIL_FIELD, mail_id.to_string());
    Ok(ApiResponse::accepted().at(index))
}

/// The network that asks for an account's sign-in code or sends one.
fn sender_of(state: &AppState, context: &Context, account: AccountId) -> Result<messaging::SenderId, Problem> {
    let network = crate::sources::network_of(context.client).octets();
    Ok(read_state(&*state.backend, |view| messaging::SenderId::of(view, account, &network))?.value)
}

/// The account that the link in a mail belongs to.
pub async fn open_link(state: &AppState, purpose: Purpose, token: &str) -> Result<Account, Problem> {
    state.backend.linearizable().await?;
    let now = state.now();
    let account = read_state(&*state.backend, |view| links::open(view, purpose, token, now))?.value;
    account.ok_or_else(link_ended)
}

pub fn link_ended() -> Problem {
    Problem::new(&error_codes::NOT_FOUND, text("detail-link-ended"))
}

/// Marks the address of an account as confirmed, and returns the log index.
async fn confirm_email(state: &AppState, context: &Context, account: Account) -> Result<u64, Problem> {
    let Account { id: account_id, email, .. } = account;
    // The address may be corrected between the check of the link and this command.
    let (_, index) = state.propose(&context.request_id, ConfirmEmail { account_id, email }).await?;
    Ok(index)
}

/// People copy codes with blanks in them, and some type them in the digits of their own script.
pub fn parse_code(text: &str) -> Option<u32> {
    let letters = trim_invisible(text).chars().map(normalize_char);
    let digits: String = letters.filter(|letter| !letter.is_whitespace()).collect();
    let is_code = digits.len() == 6 && digits.bytes().all(|byte| byte.is_ascii_digit());
    digits.parse().ok().filter(|_| is_code)
}

/// Opens a session if the code is right.
async fn create_session(
    state: &AppState,
    context: &Context,
    headers: &HeaderMap,
    email: &str,
    code: u32,
) -> Result<Option<ApiResponse<Session>>, Problem> {
    state.backend.linearizable().await?;
    let account = read_state(&*state.backend, |view| find_account(view, email))?.value;
    let repeatable = repeatable_token(state, headers, &format!("{code} {email}"));
    let is_repeatable = repeatable.is_some().then_some(true);
    let mut token = repeatable.unwrap_or_else(|| RefreshToken::generate(ids::session(state.now())));
    let caller = match bearer(headers) {
        Ok(token) => identify(state, token).await.ok().filter(|caller| caller.key.is_none()),
        Err(_) => None,
    };
    let sign_in = SignIn {
        session_id: token.session_id,
        account_id: account.as_ref().map_or_else(|| ids::account(state.now()), |account| account.id),
        refresh_hash: token.digest(),
        lifetime_ms: state.auth.options.session_ms,
        session_epoch: account.as_ref().and_then(|account| account.session_epoch),
        device: Some(device_name(headers)),
    };
    let sender = Some(sender_of(state, context, sign_in.account_id)?);
    let session = caller.map(|caller| caller.session_id);
    let command = messaging::SignInByCode { sign_in, code, session, is_repeatable, sender };
    let (session, index) = match state.propose(&context.request_id, command).await {
        Ok((Some(session), index)) => (session, index),
        // The code is wrong.
        Ok((None, _)) => return Ok(None),
        // The state machine knows no such account.
        Err(problem) if *problem.code() == error_codes::UNAUTHENTICATED => return Ok(None),
        Err(problem) => {
            return Err(match &account {
                Some(account) => with_ticket(state, context, account, FirstStep::MailedCode, problem).await,
                None => problem,
            });
        }
    };
    // The state machine opens no session without an account.
    let Some(account) = account else { return Ok(None) };
    // A repetition gets the session of the first request.
    token.session_id = session.id;
    if account.email_verified_at.is_none() || account.is_guest() {
        // Its other sessions have ended.
        state.auth.invalidate_account(account.id);
    }
    // The code has confirmed the address. That is not read from the state: if this node lagged, an error would use up
    // the code for nothing.
    let email_verified_at = account.email_verified_at.or(Some(session.opened_at));
    let account = Account { email_verified_at, ..account };
    let response = session_shape(state, &context.request_id, &session, &account, &token, None).await?;
    Ok(Some(ApiResponse::json(StatusCode::CREATED, &response).at(index)))
}

/// The kinds that an account can switch off for a channel.
pub fn optional_kinds(channel: Channel) -> impl Iterator<Item = Kind> {
    Kind::ALL.into_iter().filter(move |kind| kind.is_optional(channel))
}

pub fn channels_shape(channels: &Channels) -> api::Channels {
    let wanted = |channel: Channel| {
        let kinds = optional_kinds(channel).filter(|kind| channels.wants(channel, *kind));
        kinds.map(|kind| kind.name().to_owned()).collect()
    };
    api::Channels { mail: wanted(Channel::Mail), push: wanted(Channel::Push) }
}

/// The kinds that are missing in a list of wanted ones, as the bits of [`Channels`].
fn switched_off(validator: &mut Validator, channel: Channel, wanted: &[String], pointer: &str) -> u32 {
    let names: Vec<&str> = optional_kinds(channel).map(Kind::name).collect();
    for (at, name) in wanted.iter().enumerate() {
        let is_known = names.contains(&name.as_str());
        validator.ensure(is_known, &format!("{pointer}/{at}"), text("field-one-of").with("names", names.join(", ")));
    }
    optional_kinds(channel).filter(|kind| !wanted.iter().any(|name| name == kind.name())).map(bit).sum()
}

/// The bit of a kind in [`Channels`].
fn bit(kind: Kind) -> u32 {
    1 << kind as u32
}

/// Decodes base64url without padding.
fn decode<const N: usize>(text: &str) -> Option<[u8; N]> {
    BASE64_URL_SAFE_NO_PAD.decode(text).ok()?.try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn codes_are_read_as_people_copy_them() {
        for typed in ["204815", " 204 815\n", "204\u{a0}815", "\u{200b}204815", "٢٠٤٨١٥", "２０４８１５"] {
            assert_eq!(parse_code(typed), Some(204_815), "{typed:?}");
        }
        assert_eq!(parse_code("000007"), Some(7));
        for wrong in ["", "20481", "2048150", "+20481", "20481x"] {
            assert_eq!(parse_code(wrong), None, "{wrong:?}");
        }
    }
}
