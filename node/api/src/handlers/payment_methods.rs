//! A seller's choice of payment methods, and the lists of those that are available and offered.

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::books::connect;
use livedrop_domain::books::payments::{self, Method, Methods};
use livedrop_domain::selling::drops;
use livedrop_domain::{Currency, DropId, Money, View};
use livedrop_proto::rest::payment_methods as api;
use livedrop_proto::rest::{Consistency, List};
use livedrop_serializers::payment_methods::method_shape;
use livedrop_translations::text;

use crate::body::Params;
use crate::middleware::identity::Seller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency};

/// List the payment methods that a drop offers now.
pub async fn of_drop(
    State(state): State<AppState>,
    Path(id): Path<String>,
    Params(query): Params<api::MethodsForAmount>,
    headers: HeaderMap,
) -> Result<ApiResponse<List<api::PaymentMethod>>, Problem> {
    let id: DropId = id.parse().map_err(|_| Problem::not_found("drop"))?;
    let get = |view: &dyn View| {
        let Some(drop) = drops::get(view, id)? else { return Ok(None) };
        let offered = payments::offered_methods(view, state.payments.gateway, &drop)?;
        Ok(Some(match query.amount {
            Some(amount) => offered.for_amount(Money { amount, ..drop.unit_price }),
            None => offered,
        }))
    };

    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    let methods = read.value.ok_or_else(|| Problem::not_found("drop"))?;
    Ok(ApiResponse::ok(&list(methods)).at(read.index))
}

/// List the payment methods that the caller's new drops can offer in a currency.
pub async fn own(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Params(query): Params<api::MethodsForCurrency>,
    headers: HeaderMap,
) -> Result<ApiResponse<List<api::PaymentMethod>>, Problem> {
    let currency: Currency = query.currency.parse().map_err(|_| Problem::field("currency", text("field-currency")))?;

    let gateway = state.payments.gateway;
    let get = |view: &dyn View| {
        let Some(mode) = state.connect.terms.direct else {
            return payments::available_methods(view, gateway, None, currency);
        };
        match connect::account_of(view, &connect::seller(view, creator_id)?)? {
            Some(account) if account.mode == mode => {
                payments::available_methods(view, gateway, Some(account.id.as_str()), currency)
            }
            _ => Ok(Methods::CARDS),
        }
    };

    let read = consistency::read(&state, &headers, None, Consistency::Local, get).await?;
    Ok(ApiResponse::ok(&list(read.value)).at(read.index))
}

fn list(methods: Methods) -> List<api::PaymentMethod> {
    List { items: methods.iter().map(method_shape).collect(), has_more: false, next_cursor: None }
}

/// Reads the field `payment_methods` of a request, and records the first name that is unknown.
pub fn checked_choice(validator: &mut Validator, names: &[String]) -> Methods {
    let is_unknown = |name: &String| name != api::ALL && Method::from_name(name).is_none();
    if let Some(index) = names.iter().position(is_unknown) {
        let known = format!("{}, {}", api::ALL, Method::ALL.map(|method| method.name()).join(", "));
        validator.ensure(false, &format!("/payment_methods/{index}"), text("field-method-type").with("names", known));
    }

    if names.iter().any(|name| name == api::ALL) {
        return Methods::ALL;
    }
    names.iter().filter_map(|name| Method::from_name(name)).collect()
}

/// A choice as a request would state it.
pub fn choice_shape(methods: Methods) -> Vec<String> {
    if methods == Methods::ALL {
        return vec![api::ALL.to_owned()];
    }
    methods.iter().map(|method| method.name().to_owned()).collect()
}
