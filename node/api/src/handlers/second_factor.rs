//! The second step of signing in, by an authenticator app or a passkey, and how to come back without it.
//!
//! ```text
//!  password ────► 401 with a ticket ──┬─ code or passkey ─────────────────────► session
//!  mailed code ─► 401 with a ticket ──┘
//!  password ────► 401 with a ticket ──── link in a mail ──► no second step ──► sign in again
//! ```
//!
//! A ticket is a challenge: it is stored nowhere, and ends after five minutes or with the password.

use axum::extract::{Path, State};
use data_encoding::BASE32_NOPAD;
use http::HeaderMap;
use livedrop_domain::notifying::messaging::Kind;
use livedrop_domain::people::accounts::{
    self, Account, MAIL_RESET_PAUSE_MS, Proof, SetSecondFactor, SignInMethods, Totp,
};
use livedrop_domain::{AccountId, Timestamp, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::accounts::Session;
use livedrop_proto::rest::passkeys as api;
use livedrop_translations::text;

use super::messaging::{open_link, parse_code, propose_mail};
use super::passkeys::{Answer, find_signed, load_methods, new_challenge, open_by_proof, passkey_shape};
use crate::auth::{KeyRing, Purpose, subject_of, totp};
use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::Caller;
use crate::problem::{Problem, day};
use crate::response::ApiResponse;
use crate::{AppState, consistency, error_codes};
use livedrop_workers::links;

/// Read how the caller can sign in.
pub async fn methods(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
) -> Result<ApiResponse<api::SignInMethods>, Problem> {
    consistency::wait_until_fresh(&state, &headers, None, Consistency::Local).await?;
    let (account, SignInMethods { passkeys, totp }) = load_methods(&state, caller.account_id()).await?;
    Ok(ApiResponse::ok(&api::SignInMethods {
        password: !account.password_hash.is_empty(),
        passkeys: passkeys.into_iter().map(passkey_shape).collect(),
        app: totp.is_some(),
        second_factor: account.second_factor == Some(true),
    }))
}

/// Start setting up an authenticator app.
pub async fn new_app(State(state): State<AppState>, caller: Caller) -> Result<ApiResponse<api::AppSecret>, Problem> {
    caller.ensure_recent(&state).await?;
    let (account, _) = load_methods(&state, caller.account_id()).await?;
    let secret = totp::new_secret();
    let uri = totp::uri(&secret, state.site.shop_name(), &account.email);
    Ok(ApiResponse::ok(&api::AppSecret { secret: BASE32_NOPAD.encode(&secret), uri }))
}

/// Finish setting up an authenticator app.
pub async fn confirm_app(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
    Json(body): Json<api::ConfirmApp>,
) -> Result<ApiResponse<()>, Problem> {
    caller.ensure_recent(&state).await?;
    let secret = BASE32_NOPAD.decode(body.secret.as_bytes()).ok().and_then(|secret| secret.try_into().ok());
    let secret: [u8; 20] = secret.ok_or_else(|| Problem::field("/secret", text("field-app-secret")))?;
    let last_step = parse_code(&body.code).and_then(|code| totp::step_of(&secret, code, state.now()));
    let last_step = last_step.ok_or_else(|| Problem::field("/code", text("field-app-code-now")))?;
    let index = set(&state, &context, caller.account_id(), true, Some(Totp { secret, last_step })).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Turn on two-factor authentication.
pub async fn require(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    caller.ensure_recent(&state).await?;
    let index = set(&state, &context, caller.account_id(), true, None).await.map_err(|problem| {
        let is_missing = *problem.code() == error_codes::NOT_FOUND;
        if is_missing { Problem::new(&error_codes::WRONG_STATUS, text("detail-add-factor-first")) } else { problem }
    })?;
    Ok(ApiResponse::no_content().at(index))
}

/// Turn off two-factor authentication.
pub async fn remove(
    State(state): State<AppState>,
    caller: Caller,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    caller.ensure_recent(&state).await?;
    let index = set(&state, &context, caller.account_id(), false, None).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Complete a sign-in with the second factor.
pub async fn sign_in(
    State(state): State<AppState>,
    context: Context,
    headers: HeaderMap,
    Json(body): Json<api::SecondFactor>,
) -> Result<ApiResponse<Session>, Problem> {
    let opened = match (body.code, body.passkey) {
        (Some(code), None) => {
            let code = parse_code(&code).ok_or_else(|| Problem::field("/code", text("field-app-code")))?;
            // The state machine knows the steps that are used up, but not which app has shown a code: one that was
            // replaced on another node must not count.
            state.backend.linearizable().await?;
            let ticket = Ticket::open(&state, &body.ticket).await?;
            create_session_by_code(&state, &context, &headers, ticket, code).await
        }
        (None, Some(answer)) => {
            let ticket = Ticket::open(&state, &body.ticket).await?;
            create_session_by_passkey(&state, &context, &headers, ticket, &body.ticket, &answer).await
        }
        _ => return Err(Problem::field("/code", text("field-code-or-passkey"))),
    };
    match opened {
        Ok(Some(response)) => Ok(response),
        Ok(None) => Err(Problem::new(&error_codes::BAD_CREDENTIALS, text("detail-bad-second-step"))),
        // The password was changed, and this node did not know it yet.
        Err(problem) if *problem.code() == error_codes::ACCOUNT_CHANGED => Err(ticket_ended()),
        Err(problem) => Err(problem),
    }
}

/// Opens a session if the code is right. Guesses are counted apart from those of the password, which a right password
/// forgives.
async fn create_session_by_code(
    state: &AppState,
    context: &Context,
    headers: &HeaderMap,
    Ticket { account, methods, .. }: Ticket,
    code: u32,
) -> Result<Option<ApiResponse<Session>>, Problem> {
    let mut attempt = state.begin_second_step(account.id, context.client).await?;
    attempt.check_begins();
    let opened = match methods.totp.and_then(|app| totp::step_of(&app.secret, code, state.now())) {
        Some(step) => open_by_proof(state, context, headers, &account, Proof::Totp { step }).await,
        None => Ok(None),
    };
    match opened {
        Ok(Some(response)) => {
            attempt.succeeded().await;
            Ok(Some(response))
        }
        Ok(None) => {
            attempt.failed().await;
            Ok(None)
        }
        Err(problem) => {
            attempt.aborted().await;
            Err(problem)
        }
    }
}

/// Opens a session if the passkey has signed the ticket. The device need not have checked its owner: the first step
/// did.
async fn create_session_by_passkey(
    state: &AppState,
    context: &Context,
    headers: &HeaderMap,
    Ticket { account, methods, at, .. }: Ticket,
    ticket: &str,
    answer: &api::PasskeyAnswer,
) -> Result<Option<ApiResponse<Session>>, Problem> {
    let party = state.ensure_relying_party()?;
    let answer = Answer::decode(answer).filter(|answer| answer.challenge == ticket);
    let proof = answer.and_then(|answer| answer.verify(party, &answer.passkey(methods)?, at, false));
    match proof {
        Some(proof) => open_by_proof(state, context, headers, &account, proof).await,
        None => Ok(None),
    }
}

/// Request an email that turns off two-factor authentication.
pub async fn request_reset(
    State(state): State<AppState>,
    context: Context,
    Json(body): Json<api::Ticket>,
) -> Result<ApiResponse<()>, Problem> {
    state.ensure_mail()?;
    let Ticket { account, first, .. } = Ticket::open(&state, &body.ticket).await?;
    if first == FirstStep::MailedCode {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-password-first")));
    }
    // Else the mailbox alone would open the account, and its owner may not have noticed yet.
    if let Some(set_at) = account.password_mailed_at.filter(|at| state.now().since_ms(*at) < MAIL_RESET_PAUSE_MS) {
        let until = set_at.after_ms(MAIL_RESET_PAUSE_MS);
        let detail = text("detail-password-mailed").with("set", day(set_at)).with("until", day(until));
        return Err(Problem::new(&error_codes::WRONG_STATUS, detail));
    }
    state.count_mail_request(context.client).await?;
    propose_mail(&state, &context, account.id, Kind::LostFactor, None).await
}

/// Turn off two-factor authentication with the link in an email.
pub async fn reset(
    State(state): State<AppState>,
    Path(token): Path<String>,
    context: Context,
) -> Result<ApiResponse<()>, Problem> {
    let account = open_link(&state, links::Purpose::LostFactor, &token).await?;
    let index = set(&state, &context, account.id, false, None).await?;
    Ok(ApiResponse::no_content().at(index))
}

/// Sets whether an account asks for a second step, and returns the log index.
async fn set(
    state: &AppState,
    context: &Context,
    account_id: AccountId,
    required: bool,
    totp: Option<Totp>,
) -> Result<u64, Problem> {
    let command = SetSecondFactor { account_id, required, totp };
    let (_, index) = state.propose(&context.request_id, command).await?;
    Ok(index)
}

/// What was right before the second step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FirstStep {
    Password,
    /// Its ticket asks for no mail: else the mailbox alone would open the account.
    MailedCode,
}

impl FirstStep {
    /// The purpose of its tickets. No other challenge for signing in names an account.
    const fn purpose(self) -> Purpose {
        match self {
            FirstStep::Password => Purpose::SecondFactor,
            FirstStep::MailedCode => Purpose::SignIn,
        }
    }
}

/// Adds the ticket to a problem that asks for the second step.
pub async fn with_ticket(
    state: &AppState,
    context: &Context,
    account: &Account,
    first: FirstStep,
    problem: Problem,
) -> Problem {
    if *problem.code() != error_codes::SECOND_FACTOR_REQUIRED {
        return problem;
    }
    match new_challenge(state, context, first.purpose(), Some(account)).await {
        Ok(ticket) => problem.with_ticket(ticket),
        Err(fault) => fault,
    }
}

/// A valid ticket, and whose it is.
struct Ticket {
    account: Account,
    methods: SignInMethods,
    first: FirstStep,
    /// When it was made.
    at: Timestamp,
}

impl Ticket {
    /// Rejects with `unauthenticated` if it has ended.
    async fn open(state: &AppState, ticket: &str) -> Result<Self, Problem> {
        let id = subject_of(ticket).ok_or_else(ticket_ended)?;
        let now = state.now();
        let find = |view: &dyn View, keys: &KeyRing| {
            let Some(account) = accounts::get(view, id)? else { return Ok(None) };
            let after = |first: FirstStep| {
                let at = keys.open_challenge(first.purpose(), Some(id), account.session_epoch, ticket, now)?;
                Some((first, at))
            };
            let Some((first, at)) = after(FirstStep::Password).or_else(|| after(FirstStep::MailedCode)) else {
                return Ok(None);
            };
            Ok(Some(Ticket { methods: accounts::sign_in_methods(view, id)?, account, first, at }))
        };
        find_signed(state, find).await?.ok_or_else(ticket_ended)
    }
}

fn ticket_ended() -> Problem {
    Problem::unauthenticated(text("detail-step-ended"))
}
