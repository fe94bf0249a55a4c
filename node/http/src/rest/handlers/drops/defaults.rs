//! The terms that a creator's new drops start from.

use axum::extract::State;
use http::HeaderMap;
use livedrop_domain::selling::drop_defaults::{self, DropDefaults, Set};
use livedrop_domain::selling::drops::{DropOptions, TERMS_TEXT_MAX};
use livedrop_domain::{AccountId, Currency, View};
use livedrop_proto::input;
use livedrop_proto::rest::{Consistency, planning as api};
use livedrop_texts::text;

use super::destinations::{RateFields, checked_destinations, rate_shapes};
use super::terms::{RequestedTerms, checked_rate, checked_reduced_rate};
use crate::rest::body::Json;
use crate::rest::context::Context;
use crate::rest::handlers::payment_methods::{checked_choice, choice_shape};
use crate::rest::middleware::identity::Seller;
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use crate::rest::validation::Validator;
use crate::rest::{AppState, consistency};

/// Read the terms that the caller's new drops start from.
pub async fn read(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    headers: HeaderMap,
) -> Result<ApiResponse<api::DropDefaults>, Problem> {
    let get = |view: &dyn View| drop_defaults::get(view, creator_id);
    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    Ok(ApiResponse::ok(&shape(read.value)).at(read.index))
}

/// Set the terms that the caller's new drops start from.
pub async fn set(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    context: Context,
    Json(mut body): Json<api::NewDropDefaults>,
) -> Result<ApiResponse<api::DropDefaults>, Problem> {
    let mut validator = Validator::default();
    let rates = body.take_rates();
    let currency: Option<Currency> =
        rates.iter().filter(|to| !to.not_shipped).find_map(|to| to.postage.currency.parse().ok());
    let ships_to = checked_destinations(&state, &mut validator, &rates, |validator, rate, pointer| {
        validator.shipping_rate(rate, pointer, currency, &state.payments)
    });
    let tax_rate = body.tax_percent.and_then(|typed| checked_rate(&mut validator, &typed, "/tax_percent"));
    let reduced_tax_rate = body.reduced_tax_percent.and_then(|typed| checked_reduced_rate(&mut validator, &typed));
    let seller = input::trim_invisible(body.seller.as_deref().unwrap_or_default());
    validator.length(seller, 0..=TERMS_TEXT_MAX, "/seller");
    let payment_methods = body.payment_methods.map(|names| checked_choice(&mut validator, &names));
    validator.finish()?;

    let tax_added = body.tax_added.filter(|is_added| *is_added);
    let seller = Some(seller.to_owned()).filter(|seller| !seller.is_empty());
    let defaults = DropDefaults {
        ships_to,
        currency,
        tax_rate: tax_rate.filter(|rate| *rate > 0),
        seller,
        tax_added,
        reduced_tax_rate,
        payment_methods,
    };
    let (defaults, index) = state.propose(&context.request_id, Set { creator_id, defaults }).await?;
    Ok(ApiResponse::ok(&shape(defaults)).at(index))
}

/// Fills the terms that a new drop leaves out with its creator's defaults. `currency` is the product's.
pub(super) async fn fill_in(
    state: &AppState,
    creator_id: AccountId,
    currency: Currency,
    terms: &mut RequestedTerms,
    options: &mut DropOptions,
) -> Result<(), Problem> {
    // A stale read would sell with the rates from before the creator's last change.
    let get = |view: &dyn View| drop_defaults::get(view, creator_id);
    let defaults = consistency::read(state, &HeaderMap::new(), None, Consistency::Linearizable, get).await?.value;
    if let Some(other) = defaults.currency.filter(|other| terms.ships_to.is_none() && *other != currency) {
        return Err(Problem::field("/ships_to", text("field-defaults-currency").with("currency", other.to_string())));
    }
    options.payment_methods = options.payment_methods.or(defaults.payment_methods);
    let defaults = shape(defaults);
    terms.ships_to = terms.ships_to.take().or(Some(defaults.shipping_rates()).filter(|rates| !rates.is_empty()));
    let api::DropDefaults { tax_percent, reduced_tax_percent, tax_added, seller, .. } = defaults;
    options.tax_added = options.tax_added.or(tax_added);
    // The reduced rate of the defaults belongs to their standard rate.
    if terms.tax_percent.is_none() {
        terms.tax_percent = tax_percent;
        terms.reduced_tax_percent = terms.reduced_tax_percent.take().or(reduced_tax_percent);
    }
    terms.seller = terms.seller.take().or(seller);
    Ok(())
}

fn shape(
    DropDefaults { ships_to, currency, tax_rate, seller, tax_added, reduced_tax_rate, payment_methods }: DropDefaults,
) -> api::DropDefaults {
    let rates = currency.map(|currency| rate_shapes(&ships_to, currency));
    let RateFields { ships_to, additional_postage, destinations } = RateFields::new(rates.unwrap_or_default(), false);
    api::DropDefaults::builder()
        .ships_to(ships_to)
        .additional_postage(additional_postage)
        .maybe_tax_percent(tax_rate.map(input::format_percent))
        .maybe_reduced_tax_percent(reduced_tax_rate.map(input::format_percent))
        .destinations(destinations)
        .maybe_tax_added(tax_added)
        .maybe_seller(seller)
        .maybe_payment_methods(payment_methods.map(choice_shape))
        .build()
}
