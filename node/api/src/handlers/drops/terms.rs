//! The sale terms of a drop: where it is sent, by which day, who may buy, and what buyers read on receipts.

use axum::extract::{Path, State};
use livedrop_domain::selling::drops::{NewTerms, NewValue, SHIPS_BY_DAYS_MAX, SaleTerms, TERMS_TEXT_MAX};
use livedrop_domain::selling::orders::Unlock;
use livedrop_domain::{Money, Timestamp};
use livedrop_proto::input;
use livedrop_proto::rest::draws;
use livedrop_proto::rest::drops::DropAccess;
use livedrop_proto::rest::items::ShippingRate;
use livedrop_proto::rest::models::DropOptions;
use livedrop_translations::text;

use super::destinations::checked_destinations;
use super::parse_id;
use crate::AppState;
use crate::body::Json;
use crate::context::Context;
use crate::error_codes;
use crate::middleware::idempotency::digest;
use crate::middleware::identity::Caller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use livedrop_serializers::format;

/// The terms in a request. Absent ones do not change.
pub struct RequestedTerms {
    pub ships_to: Option<Vec<ShippingRate>>,
    pub ships_by: Option<String>,
    pub tax_percent: Option<String>,
    pub reduced_tax_percent: Option<String>,
    pub seller: Option<String>,
    pub verified_email: Option<bool>,
    pub protected: Option<bool>,
    pub access_code: Option<String>,
    pub followers_since: Option<String>,
}

impl RequestedTerms {
    pub fn is_empty(&self) -> bool {
        let RequestedTerms {
            ships_to,
            ships_by,
            tax_percent,
            reduced_tax_percent,
            seller,
            verified_email,
            protected,
            access_code,
            followers_since,
        } = self;
        let texts = [ships_by, tax_percent, reduced_tax_percent, seller, access_code, followers_since];
        ships_to.is_none() && verified_email.or(*protected).is_none() && texts.into_iter().all(Option::is_none)
    }

    /// Checks the terms of a drop with this unit price. `None` if there are none.
    pub fn checked(self, state: &AppState, price: Money) -> Result<Option<NewTerms>, Problem> {
        if self.is_empty() {
            return Ok(None);
        }

        let mut validator = Validator::default();
        let is_contradictory = (self.protected, self.verified_email) == (Some(true), Some(false));
        validator.ensure(!is_contradictory, "/verified_email", text("field-protected-needs-email"));
        let ships_to = self.ships_to.map(|destinations| {
            checked_destinations(state, &mut validator, &destinations, |validator, postage, pointer| {
                validator.postage(postage, pointer, price, &state.payments)
            })
        });
        let ships_by = self.ships_by.and_then(|text| match text.is_empty() {
            // Removes the day.
            true => Some(0),
            false => checked_day(&mut validator, &text, state.now()),
        });
        let tax_rate = self.tax_percent.and_then(|text| checked_rate(&mut validator, &text, "/tax_percent"));
        let reduced_tax_rate =
            self.reduced_tax_percent.map(|typed| NewValue(checked_reduced_rate(&mut validator, &typed)));
        let seller = self.seller.map(|text| input::trim_invisible(&text).to_owned());
        validator.length(seller.as_deref().unwrap_or_default(), 0..=TERMS_TEXT_MAX, "/seller");
        let code = self.access_code.map(|text| match text.is_empty() {
            // Removes the code.
            true => [0; 16],
            false => checked_code(&mut validator, &text),
        });
        let followers_since = self.followers_since.and_then(|text| match text.is_empty() {
            // Removes the date.
            true => Some(Timestamp(0)),
            false => validator.time(Some(&text), "/followers_since"),
        });
        validator.finish()?;
        let verified_email = self.verified_email.or(self.protected);
        // Giving up confirmed addresses ends the protection.
        let per_card = self.protected.or(verified_email.filter(|is_needed| !is_needed));
        Ok(Some(NewTerms {
            ships_to,
            ships_by,
            tax_rate,
            seller,
            verified_email,
            code,
            followers_since,
            per_card,
            reduced_tax_rate,
        }))
    }
}

/// The day by which everything is sent.
pub fn checked_day(validator: &mut Validator, typed: &str, now: Timestamp) -> Option<u32> {
    let day = validator.require(input::parse_day(typed).ok(), "/ships_by", text("field-day"))?;
    let is_near = day <= now.day() + SHIPS_BY_DAYS_MAX;
    validator.ensure(is_near, "/ships_by", text("field-day-far"));
    Some(day)
}

pub(super) fn checked_rate(validator: &mut Validator, typed: &str, pointer: &str) -> Option<u32> {
    validator.require(input::parse_percent(typed).ok(), pointer, text("field-percent"))
}

/// An empty text stands for none, since 0 is a reduced rate in some countries.
pub(super) fn checked_reduced_rate(validator: &mut Validator, typed: &str) -> Option<u32> {
    if typed.is_empty() { None } else { checked_rate(validator, typed, "/reduced_tax_percent") }
}

fn checked_code(validator: &mut Validator, typed: &str) -> [u8; 16] {
    let length = input::trim_invisible(typed).chars().count();
    validator.ensure(DropOptions::ACCESS_CODE_LENGTH.contains(&length), "/access_code", text("planner-error-code"));
    code_digest(typed)
}

/// What is stored of an access code. People write it in upper or lower case.
fn code_digest(text: &str) -> [u8; 16] {
    digest(input::trim_invisible(text).to_uppercase().as_bytes())
}

/// Unlock a drop for the caller with its access code.
pub async fn unlock(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<draws::Unlock>,
) -> Result<ApiResponse<()>, Problem> {
    let (drop_id, account_id) = (parse_id(&id)?, caller.account_id());
    let client = context.of_buyer(&caller.0).client;
    let mut attempt = state.begin_unlocking(drop_id, account_id, client).await?;
    attempt.check_begins();
    let command = Unlock { drop_id, account_id, code: code_digest(&body.code) };
    match state.propose(&context.request_id, command).await {
        Ok(((), index)) => {
            attempt.succeeded().await;
            Ok(ApiResponse::no_content().at(index))
        }
        Err(problem) if *problem.code() == error_codes::INVALID_REQUEST => {
            attempt.failed().await;
            Err(problem)
        }
        Err(problem) => {
            attempt.aborted().await;
            Err(problem)
        }
    }
}

/// Who may order, if not everybody.
pub fn access_shape(terms: &SaleTerms) -> Option<DropAccess> {
    let followers_since = terms.followers_since.map(format::time);
    let is_limited = terms.code.is_some() || followers_since.is_some();
    is_limited.then(|| DropAccess { code: terms.code.is_some(), followers_since })
}
