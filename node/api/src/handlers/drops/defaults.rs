//! The terms that a creator's new drops start from.

use axum::extract::State;
use http::HeaderMap;
use livedrop_domain::selling::drop_defaults::{self, DropDefaults, Set};
use livedrop_domain::selling::drops::TERMS_TEXT_MAX;
use livedrop_domain::{AccountId, Currency, View};
use livedrop_proto::input;
use livedrop_proto::rest::drop_defaults::needs_tax_of_each;
use livedrop_proto::rest::models::NewDrop;
use livedrop_proto::rest::{Consistency, planning as api};

use super::destinations::{RateFields, checked_destinations, rate_shapes};
use super::missing_tax::{self, Rates};
use super::terms::{checked_rate, checked_reduced_rate};
use crate::body::Json;
use crate::context::Context;
use crate::handlers::payment_methods::{checked_choice, choice_shape};
use crate::middleware::identity::Seller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency};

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
    let rates = body.ships_to.take().unwrap_or_default();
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

    let stored = load(&state, creator_id).await?;
    let before = Rates { ships_to: &stored.ships_to, currency: stored.currency, general: stored.tax_rate };
    let mut validator = Validator::default();
    missing_tax::check_defaults(&mut validator, Rates { ships_to: &ships_to, currency, general: tax_rate }, before);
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

/// A creator's defaults. A stale read would sell with the rates from before her last change.
pub(super) async fn load(state: &AppState, creator_id: AccountId) -> Result<DropDefaults, Problem> {
    let get = |view: &dyn View| drop_defaults::get(view, creator_id);
    Ok(consistency::read(state, &HeaderMap::new(), None, Consistency::Linearizable, get).await?.value)
}

/// Fills the terms that a new drop leaves out with its creator's defaults. Returns the currency of the shipping rates, if it
/// has filled those in.
pub(super) fn fill_in(body: &mut NewDrop, defaults: &DropDefaults) -> Option<Currency> {
    let mut options = body.take_options();
    let saved = shape(defaults.clone());

    // Whoever names only a pickup does not expect to send parcels.
    let wants_rates = options.ships_to.is_none() && (options.pickup.is_none() || body.use_defaults == Some(true));
    if wants_rates && !defaults.ships_to.is_empty() {
        let mut rates = saved.shipping_rates();
        if needs_tax_of_each(&rates) {
            let (standard, reduced) = (saved.tax_percent.as_deref(), saved.reduced_tax_percent.as_deref());
            rates = rates.into_iter().map(|rate| rate.with_general_tax(standard, reduced)).collect();
        }
        options.ships_to = Some(rates);
    }

    // The reduced rate of the defaults belongs to their standard rate.
    if options.tax_percent.is_none() {
        options.tax_percent = saved.tax_percent;
        options.reduced_tax_percent = options.reduced_tax_percent.or(saved.reduced_tax_percent);
    }
    options.tax_added = options.tax_added.or(saved.tax_added);
    options.seller = options.seller.or(saved.seller);
    options.payment_methods = options.payment_methods.or(saved.payment_methods);

    *body = std::mem::take(body).with_options(options);
    defaults.currency.filter(|_| wants_rates)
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
