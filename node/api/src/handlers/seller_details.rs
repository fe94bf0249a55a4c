//! A creator's seller details: legal name, address and contact.

use axum::extract::State;
use http::HeaderMap;
use livedrop_domain::people::seller_details::{
    self, ADDRESS_MAX, NAME_MAX, PHONE_MAX, REGISTRATION_MAX, SellerDetails, Set,
};
use livedrop_domain::{AccountId, View};
use livedrop_proto::input;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::seller_details as api;
use livedrop_translations::text;

use super::accounts::validate_email;
use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::Seller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency};

/// Read the caller's seller details.
pub async fn read(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    headers: HeaderMap,
) -> Result<ApiResponse<api::SellerDetails>, Problem> {
    let (details, index) = load(&state, &headers, creator_id).await?;
    let details = details.ok_or_else(|| Problem::missing("detail-no-seller-details").at(index))?;
    Ok(ApiResponse::ok(&details).at(index))
}

/// The details for the download of an account's data: null if there are none.
pub async fn read_or_null(
    state: AppState,
    creator_id: AccountId,
) -> Result<ApiResponse<Option<api::SellerDetails>>, Problem> {
    Ok(ApiResponse::ok(&load(&state, &HeaderMap::new(), creator_id).await?.0))
}

async fn load(
    state: &AppState,
    headers: &HeaderMap,
    creator_id: AccountId,
) -> Result<(Option<api::SellerDetails>, u64), Problem> {
    let get = |view: &dyn View| seller_details::get(view, creator_id);
    let read = consistency::read(state, headers, None, Consistency::Local, get).await?;
    Ok((read.value.as_ref().map(shape), read.index))
}

/// Set the caller's seller details.
pub async fn set(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    context: Context,
    Json(body): Json<api::NewSellerDetails>,
) -> Result<ApiResponse<api::SellerDetails>, Problem> {
    let command = Set { creator_id, details: validate(&body)? };
    let (details, index) = state.propose(&context.request_id, command).await?;
    Ok(ApiResponse::ok(&shape(&details)).at(index))
}

fn validate(body: &api::NewSellerDetails) -> Result<SellerDetails, Problem> {
    let mut validator = Validator::default();
    let is_trader = body.kind == api::SellerKind::Trader;
    let legal_name = input::trim_invisible(&body.legal_name).to_owned();
    validator.line(&legal_name, 1..=NAME_MAX, "/legal_name");
    let lines = body.address.as_deref().unwrap_or_default().lines().map(input::trim_invisible);
    let lines: Vec<&str> = lines.filter(|line| !line.is_empty()).collect();
    let address = lines.join("\n");
    validator.ensure(!is_trader || !address.is_empty(), "/address", text("field-trader-address"));
    validator.length(&address, 0..=ADDRESS_MAX, "/address");
    validator.ensure(!lines.iter().any(|line| line.contains(input::is_control)), "/address", text("field-control"));
    let email = validate_email(&mut validator, &body.email, "/email");
    let mut optional_line = |typed: &Option<String>, max: usize, pointer: &str| {
        let line = input::trim_invisible(typed.as_deref().unwrap_or_default());
        validator.line(line, 0..=max, pointer);
        (!line.is_empty()).then(|| line.to_owned())
    };
    let phone = optional_line(&body.phone, PHONE_MAX, "/phone");
    let registration = optional_line(&body.registration, REGISTRATION_MAX, "/registration");
    validator.finish()?;
    let address = (!address.is_empty()).then_some(address);
    let email = email.expect("invalid email addresses were rejected");
    Ok(SellerDetails { is_trader, legal_name, address, email, phone, registration })
}

pub fn shape(details: &SellerDetails) -> api::SellerDetails {
    api::SellerDetails::builder()
        .kind(if details.is_trader { api::SellerKind::Trader } else { api::SellerKind::Private })
        .legal_name(&details.legal_name)
        .maybe_address(details.address.as_ref())
        .email(&details.email)
        .maybe_phone(details.phone.as_ref())
        .maybe_registration(details.registration.as_ref())
        .build()
}
