//! The discount code of a checkout: typed there, or brought along from a link.
//!
//! A link leaves its code in a cookie and leads on to the shared page of a drop or a creator. Only the checkout reads that
//! cookie, so the hold comes first.

use axum::extract::{Path, Query};
use http::{HeaderMap, StatusCode};
use livedrop_proto::rest::bills::Bill;
use livedrop_proto::rest::discounts::TypedDiscountCode;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::problem::{Problem, code};
use serde::{Deserialize, Serialize};

use super::actions::{CART, RATES, back_to_checkout, input_of, show_again, to_order};
use super::checkout::{Input, Refusal};
use super::show::render_page;
use crate::forms::address::TypedAddress;
use crate::forms::form::Form;
use crate::render::format;
use crate::render::layout::Page;
use crate::serving::cookies::{CookieJar, DISCOUNT_COOKIE, DISCOUNT_TTL_S};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::links;
use crate::{t, text};

const CODE_FIELD: &str = "discount_code";
const REMOVE_BUTTON: &str = "remove_code";
/// Browsers drop a cookie of more than 4 KiB, and no code comes near this.
const COOKIE_BYTES_MAX: usize = 1_024;

/// A code that the order has not got.
#[derive(Clone)]
pub struct RefusedCode {
    pub typed: String,
    pub reason: String,
}

/// What the checkout shows of codes.
pub enum CodeField {
    /// The seller has no code that the order could get.
    Hidden,
    Empty,
    Refused(RefusedCode),
    Applied {
        code: String,
        /// Why it takes nothing off at the moment.
        notice: Option<String>,
    },
}

impl CodeField {
    pub fn new(order: &Order, bill: &Bill, refused: Option<RefusedCode>) -> Self {
        if order.status != OrderStatus::Reserved {
            return CodeField::Hidden;
        }
        if let Some(discount) = &bill.discount {
            let missing = discount.missing_for_minimum.as_ref();
            let notice =
                missing.map(|missing| text("discount-missing").with("amount", format::money(missing)).to_string());
            return CodeField::Applied { code: discount.code.clone(), notice };
        }

        match refused {
            Some(refused) => CodeField::Refused(refused),
            None if bill.takes_discount_code == Some(true) => CodeField::Empty,
            None => CodeField::Hidden,
        }
    }
}

/// The code of a link, as its cookie has it.
#[derive(Serialize, Deserialize)]
struct LinkedCode {
    creator_id: String,
    code: String,
}

#[derive(Deserialize)]
pub struct LinkParams {
    #[serde(default)]
    code: String,
    drop: Option<String>,
}

/// The path of the link that brings a code along.
pub fn link(creator_id: &str, code: &str, drop_id: Option<&str>) -> String {
    let drop = drop_id.map(|id| format!("&drop={id}")).unwrap_or_default();
    format!("/creators/{creator_id}/discount?code={}{drop}", format::percent_encode(code))
}

/// The code is not checked here, since that would let anybody guess without a limit.
pub async fn open_link(
    context: RequestContext,
    Path(creator_id): Path<String>,
    Query(LinkParams { code, drop }): Query<LinkParams>,
    headers: HeaderMap,
) -> Page {
    let page = match drop {
        Some(id) => Page::redirect(&format!("/drops/{}", format::percent_encode(&id))),
        None => Page::redirect(&links::path(&context, &format::percent_encode(&creator_id)).await),
    };

    let is_empty = code.trim().is_empty();
    let value = serde_urlencoded::to_string(LinkedCode { creator_id, code }).expect("both fields are texts");
    if is_empty || value.len() > COOKIE_BYTES_MAX {
        return page;
    }
    page.with_cookie(CookieJar::for_request(&headers).set(DISCOUNT_COOKIE, &value, Some(DISCOUNT_TTL_S)))
}

/// Shows an order, after giving it the code of a link if it can get one.
pub(super) async fn show_with_linked_code(
    context: &RequestContext,
    id: &str,
    headers: &HeaderMap,
    input: Input,
) -> Result<Page, PageError> {
    let jar = CookieJar::for_request(headers);
    let linked =
        jar.read(headers, DISCOUNT_COOKIE).and_then(|value| serde_urlencoded::from_str::<LinkedCode>(value).ok());
    let Some(linked) = linked else { return render_page(context, id, StatusCode::OK, input).await };
    if !can_get_code(context, id, &linked.creator_id).await? {
        return render_page(context, id, StatusCode::OK, input).await;
    }

    let problem = match apply(context, id, &linked.code).await {
        Ok(()) => return render_page(context, id, StatusCode::OK, input).await,
        Err(PageError::Refused(problem)) if problem.status < 500 => problem,
        Err(error) => return Err(error),
    };
    let refused_code = Some(RefusedCode { typed: linked.code, reason: reason(&problem) });
    let page = render_page(context, id, StatusCode::OK, Input { refused_code, ..input }).await?;

    // A larger cart or another drop may still take it, and a wait ends.
    let may_apply_later =
        [code::DISCOUNT_CODE_NOT_APPLICABLE, code::TOO_MANY_REQUESTS].contains(&problem.code.as_str());
    Ok(if may_apply_later { page } else { page.with_cookie(jar.remove(DISCOUNT_COOKIE)) })
}

/// Whether it is the visitor's reserved order from this creator, and has no code.
async fn can_get_code(context: &RequestContext, id: &str, creator_id: &str) -> Result<bool, PageError> {
    let account = context.require_account()?;
    let order = context.api().get(op::ReadOrder::new(id)).await?;
    if order.status != OrderStatus::Reserved || order.discount_code.is_some() || order.buyer_id != account.id {
        return Ok(false);
    }

    let drop = context.api().get_optional(op::ReadDrop::new(&order.drop_id)).await?;
    Ok(drop.is_some_and(|drop| drop.creator_id == creator_id))
}

pub(super) async fn apply(context: &RequestContext, id: &str, code: &str) -> Result<(), PageError> {
    context.api().request(op::SetOrderDiscountCode::new(id, TypedDiscountCode::new(code))).execute().await
}

/// To a buyer, a text that no code can be is just another wrong code.
fn reason(problem: &Problem) -> String {
    if problem.code == code::INVALID_REQUEST {
        return t("detail-discount-unknown").to_owned();
    }
    problem.detail.clone()
}

/// Applies or removes a code. The script sends the whole checkout with it, so that the new total is for what was typed there.
pub async fn submit(
    context: RequestContext,
    Path(id): Path<String>,
    headers: HeaderMap,
    Form(mut typed): Form<TypedAddress>,
) -> Result<Page, PageError> {
    context.require_account()?;
    let removes = typed.remove(REMOVE_BUTTON).is_some();
    let typed_code = typed.remove(CODE_FIELD).unwrap_or_default();
    let has_checkout = typed.contains_key("total");
    // A change that the buyer has asked for is no news to them.
    typed.remove(CART);
    typed.remove(RATES);

    let changed = if removes { remove(&context, &id).await } else { apply(&context, &id, &typed_code).await };
    let page = match changed {
        Ok(()) if has_checkout => show_again(&context, &id, typed, None).await?,
        Ok(()) => to_order(&id),
        Err(error) if matches!(error.code(), Some(code::HOLD_ENDED | code::WRONG_STATUS)) => {
            return back_to_checkout(&context, &id, typed, Err(error)).await;
        }
        Err(PageError::Refused(problem)) if matches!(problem.status, 409 | 422 | 429) => {
            let refused_code = Some(RefusedCode { typed: typed_code, reason: reason(&problem) });
            let input = Input { refused_code, ..input_of(&context, typed) };
            return render_page(&context, &id, StatusCode::UNPROCESSABLE_ENTITY, input).await;
        }
        Err(error) => return Err(error),
    };

    // The code of a link would otherwise come back with the next page.
    Ok(if removes { page.with_cookie(CookieJar::for_request(&headers).remove(DISCOUNT_COOKIE)) } else { page })
}

async fn remove(context: &RequestContext, id: &str) -> Result<(), PageError> {
    context.api().request(op::RemoveOrderDiscountCode::new(id)).execute().await
}

/// Removes a code that has stopped a payment, and shows the checkout with its new total.
pub(super) async fn give_up(
    context: &RequestContext,
    id: &str,
    typed: TypedAddress,
    reason: String,
) -> Result<Page, PageError> {
    match remove(context, id).await {
        Ok(()) => show_again(context, id, typed, Some(Refusal::LostCode(reason))).await,
        Err(error) => back_to_checkout(context, id, typed, Err(error)).await,
    }
}
