//! The operator's own site vouches for its customers. It gets tokens for its server, and a link for the browser.

use std::net::IpAddr;

use axum::extract::{Path, State};
use http::{HeaderMap, StatusCode};
use livedrop_consensus::backend::read_state;
use livedrop_domain::people::accounts::{
    self, EXTERNAL_ID_MAX, NEXT_MAX, NewSignInLink, SignIn, SignInByLink, SignInLink, Vouch, Vouched,
};
use livedrop_domain::{Feature, Rejection};
use livedrop_proto::input;
use livedrop_proto::rest::accounts::Session;
use livedrop_proto::rest::customer_sessions as api;
use livedrop_translations::{Language, text};

use super::accounts::{account_shape, ensure_no_legacy_spelling, validate_names};
use super::sessions::{device_name, open_session, session_shape};
use crate::auth::RefreshToken;
use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::Voucher;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::visibility::private;
use crate::{AppState, ids};

/// Sign in a customer of your own site.
pub async fn create(
    State(state): State<AppState>,
    Voucher { by, key_id }: Voucher,
    context: Context,
    headers: HeaderMap,
    Json(body): Json<api::NewCustomerSession>,
) -> Result<ApiResponse<api::CustomerSession>, Problem> {
    state.require(Feature::Vouching)?;
    let Checked { email, next, ip_address } = validate(&body)?;
    ensure_no_legacy_spelling(&state, &email).await?;

    // The link's own copy is the one that counts. This one lets its page lead on once it has ended.
    let query = url::form_urlencoded::Serializer::new(String::new()).append_pair("next", &next).finish();
    let token = RefreshToken::generate(ids::session(state.now()));
    let link = RefreshToken::generate(ids::session(state.now()));
    let command = Vouch {
        external_id: body.external_id,
        email,
        display_name: body.display_name,
        language: body.language,
        sign_in: SignIn {
            session_id: token.session_id,
            account_id: ids::account(state.now()),
            refresh_hash: token.digest(),
            lifetime_ms: state.auth.options.session_ms,
            session_epoch: None,
            device: Some(device_name(&headers)),
        },
        ip_address,
        link: NewSignInLink { id: link.session_id, secret_hash: link.digest(), next },
        key_id,
    };
    let (vouched, index) = state.propose_as(&context.request_id, Some(by), command).await?;
    let Vouched { account, session } =
        vouched.map_err(|refusal| Problem::from(Rejection::Accounts(refusal)).at(index))?;

    let session = session_shape(&state, &context.request_id, &session, &account, &token, None).await?;
    let url = format!("{}/sign-in/link/{}?{query}", state.public_url, link.encode_for_link());
    Ok(private(ApiResponse::json(StatusCode::CREATED, &api::CustomerSession::new(session, url))).at(index))
}

/// The fields that a command takes in another form than they are sent.
struct Checked {
    email: String,
    next: String,
    ip_address: Option<IpAddr>,
}

fn validate(body: &api::NewCustomerSession) -> Result<Checked, Problem> {
    let mut validator = Validator::default();
    validator.line(&body.external_id, 1..=EXTERNAL_ID_MAX, "/external_id");
    let email = validate_names(&mut validator, &body.email, &body.display_name, |field| format!("/{field}"));

    let is_spoken = body.language.as_deref().is_none_or(|code| Language::from_code(code).is_some());
    validator.ensure(is_spoken, "/language", text("field-language"));

    let next = body.next.clone().unwrap_or_else(|| "/".to_owned());
    let is_path = next.len() <= NEXT_MAX && next.is_ascii() && input::is_local_path(&next);
    validator.ensure(is_path, "/next", text("field-local-path").with("most", NEXT_MAX));

    let ip_address = body.ip_address.as_deref().and_then(|typed| {
        let address = typed.parse::<IpAddr>().ok().filter(|address| !address.to_canonical().is_unspecified());
        validator.require(address, "/ip_address", text("field-ip-address"))
    });

    validator.finish()?;
    Ok(Checked { email: email.expect("invalid addresses were rejected"), next, ip_address })
}

/// Read a sign-in link without using it.
pub async fn read_link(
    State(state): State<AppState>,
    Path(token): Path<String>,
) -> Result<ApiResponse<api::SignInLink>, Problem> {
    let SignInLink { account, next } = load_link(&state, &parse_link(&token)?).await?;
    let link = api::SignInLink::builder().account(account_shape(&account)).next(next).build();
    Ok(private(ApiResponse::ok(&link)))
}

/// Sign in with a sign-in link.
pub async fn sign_in(
    State(state): State<AppState>,
    Path(token): Path<String>,
    context: Context,
    headers: HeaderMap,
) -> Result<ApiResponse<Session>, Problem> {
    let token = parse_link(&token)?;
    let link = load_link(&state, &token).await?;
    let command = |sign_in| SignInByLink { link_id: token.session_id, secret_hash: token.digest(), sign_in };
    open_session(&state, &context, &headers, &link.account, command).await
}

fn parse_link(token: &str) -> Result<RefreshToken, Problem> {
    RefreshToken::parse_link(token).ok_or_else(link_ended)
}

/// Another node may have made or used the link a moment ago.
async fn load_link(state: &AppState, token: &RefreshToken) -> Result<SignInLink, Problem> {
    state.backend.linearizable().await?;
    let now = state.now();
    let read = read_state(&*state.backend, |view| accounts::sign_in_link(view, token.session_id, token.digest(), now))?;
    read.value.ok_or_else(link_ended)
}

fn link_ended() -> Problem {
    Rejection::Accounts(accounts::Rejection::LinkEnded).into()
}
