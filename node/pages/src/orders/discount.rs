//! The discount code of a checkout: typed there, or brought along from a [link](linked_code).
//!
//! The order keeps every code that exists, and its bill says whether that applies. Any other stays in the field, and
//! nothing is paid while it does.

use http::HeaderValue;
use livedrop_proto::input::normalize_discount_code;
use livedrop_proto::rest::bills::Bill;
use livedrop_proto::rest::discounts::{Discount, TypedDiscountCode};
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::problem::code;

use super::input::Input;
use super::saving::{Stage, is_too_late};
use crate::forms::address::TypedAddress;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::linked_code;
use crate::{t, text};

pub(super) const CODE_FIELD: &str = "discount_code";
/// The field with a text that has turned out to be no code. Each attempt counts as a guess, so only a press repeats it.
pub(super) const UNKNOWN_CODE: &str = "unknown_code";
/// The field with the code of the link that the form has known about.
const LINKED_CODE: &str = "linked_code";
/// The button that gives the order the code of a link instead of its own.
const USE_BUTTON: &str = "use_code";
const REMOVE_BUTTON: &str = "remove_code";

/// What the checkout shows of codes.
pub struct CodeField {
    /// The one that the order has.
    pub own: Option<Discount>,
    /// Whether a code can be typed.
    pub is_offered: bool,
    pub typed: String,
    pub is_unknown: bool,
    pub error: Option<String>,
    /// The code of a link, or nothing.
    pub linked: String,
}

impl CodeField {
    pub fn new(context: &RequestContext, order: &Order, drop: &Drop, bill: &Bill, input: &CodeInput) -> Self {
        let own = bill.discount.clone().filter(|_| order.status == OrderStatus::Reserved);
        let is_own = own.as_ref().is_some_and(|own| own.code == normalize_discount_code(&input.typed));
        let typed = if is_own { String::new() } else { input.typed.clone() };
        let error = input.error.clone().or_else(|| input.is_unknown.then(|| t("detail-discount-unknown").to_owned()));

        let takes_code = own.as_ref().map_or(bill.takes_discount_code == Some(true), |own| !own.applies());
        CodeField {
            is_offered: order.status == OrderStatus::Reserved && (takes_code || !typed.is_empty() || error.is_some()),
            own,
            typed,
            is_unknown: input.is_unknown,
            error,
            linked: linked_code::of_seller(context, &drop.creator_id).unwrap_or_default(),
        }
    }

    /// The code that is part of the total, or nothing.
    pub fn applied(&self) -> &str {
        self.own.as_ref().filter(|own| own.applies()).map_or("", |own| &own.code)
    }

    /// Why the order's code takes nothing off.
    pub fn explanation(&self) -> Option<&str> {
        self.own.as_ref()?.explanation.as_deref()
    }

    /// A link never replaces the order's code by itself, since the buyer may have chosen that.
    pub fn offers_linked(&self) -> bool {
        !self.linked.is_empty() && self.own.as_ref().is_some_and(|own| own.code != self.linked)
    }
}

/// What a request says about the field.
pub struct CodeInput {
    typed: String,
    is_unknown: bool,
    error: Option<String>,
}

impl CodeInput {
    pub fn of(input: &Input) -> Self {
        let typed = typed_code(&input.form).to_owned();
        CodeInput { typed, is_unknown: is_unknown(&input.form), error: input.code_error.clone() }
    }
}

fn typed_code(form: &TypedAddress) -> &str {
    form.get(CODE_FIELD).map_or("", |code| code.trim())
}

fn is_unknown(form: &TypedAddress) -> bool {
    !typed_code(form).is_empty() && form.get(UNKNOWN_CODE).is_some_and(|unknown| unknown == typed_code(form))
}

/// What has become of the code of a form.
#[derive(Default)]
pub struct Outcome {
    /// Whether the order has taken a code that the form's total has not included.
    pub is_new: bool,
    pub error: Option<String>,
    /// Forgets the code of a link.
    pub cookie: Option<HeaderValue>,
}

/// Gives a reserved order the code of a form, or else that of a link which the form has not known about.
pub(super) async fn save(
    context: &RequestContext,
    order: &Order,
    form: &mut TypedAddress,
    stage: Stage,
) -> Result<Outcome, PageError> {
    let mut outcome = Outcome::default();
    let link = linked_code::for_drop(context, &order.drop_id).await?;
    let removes = form.contains_key(REMOVE_BUTTON);
    if removes {
        remove(context, &order.id).await?;
        // The code of a link would otherwise come back with the next page.
        outcome.cookie = link.as_ref().map(|link| link.removal(context));
    }

    let uses_link = form.contains_key(USE_BUTTON);
    if !typed_code(form).is_empty() && !uses_link {
        if is_unknown(form) && stage == Stage::Filling {
            return Ok(outcome);
        }
        let typed = typed_code(form).to_owned();
        match apply(context, &order.id, &typed).await? {
            None => {
                outcome.is_new = true;
                form.retain(|name, _| name != CODE_FIELD && name != UNKNOWN_CODE);
            }
            Some(Refused::Unknown) => {
                outcome.error = Some(t("detail-discount-unknown").to_owned());
                form.insert(UNKNOWN_CODE.to_owned(), typed);
            }
            Some(Refused::Throttled(reason) | Refused::Other(reason)) => {
                outcome.error = Some(reason);
                form.remove(UNKNOWN_CODE);
            }
        }
        return Ok(outcome);
    }

    let Some(link) = link else { return Ok(outcome) };
    let is_news = order.discount_code.is_none() && !removes && form.get(LINKED_CODE) != Some(&link.code);
    if !is_news && !uses_link {
        return Ok(outcome);
    }
    let named = |reason: &str| format!("{} {reason}", text("discount-of-link").with("code", link.code.as_str()));
    match apply(context, &order.id, &link.code).await? {
        None => outcome.is_new = true,
        // The buyer has not typed it, so it does not keep her from paying.
        Some(Refused::Unknown) => {
            outcome.error = Some(named(t("detail-discount-unknown")));
            outcome.cookie = Some(link.removal(context));
        }
        Some(Refused::Other(reason)) => outcome.error = Some(named(&reason)),
        Some(Refused::Throttled(reason)) => {
            outcome.error = Some(reason);
            form.insert(CODE_FIELD.to_owned(), link.code.clone());
        }
    }
    Ok(outcome)
}

/// Gives the order that a page is about to show the code of a link, unless the buyer has typed or chosen another.
pub(super) async fn bring_along(
    context: &RequestContext,
    id: &str,
    input: &mut Input,
) -> Result<Option<HeaderValue>, PageError> {
    if context.linked_codes().is_empty() || !typed_code(&input.form).is_empty() {
        return Ok(None);
    }
    let account = context.require_account()?;
    let order = context.api().get(op::ReadOrder::new(id)).await?;
    if order.status != OrderStatus::Reserved || order.buyer_id != account.id {
        return Ok(None);
    }

    let mut form = TypedAddress::new();
    let outcome = match save(context, &order, &mut form, Stage::Filling).await {
        Err(error) if is_too_late(&error) => return Ok(None),
        result => result?,
    };
    input.form.extend(form);
    input.code_error = outcome.error;
    Ok(outcome.cookie)
}

/// Why an order has not taken a code.
pub enum Refused {
    Unknown,
    Throttled(String),
    Other(String),
}

pub async fn apply(context: &RequestContext, id: &str, code: &str) -> Result<Option<Refused>, PageError> {
    match context.api().request(op::SetOrderDiscountCode::new(id, TypedDiscountCode::kept(code))).execute().await {
        Ok(()) => Ok(None),
        Err(error) if is_too_late(&error) => Err(error),
        // To a buyer, a text that no code can be is just another wrong code.
        Err(error) if matches!(error.code(), Some(code::DISCOUNT_CODE_UNKNOWN | code::INVALID_REQUEST)) => {
            Ok(Some(Refused::Unknown))
        }
        Err(PageError::Refused(problem)) if problem.status == 429 => Ok(Some(Refused::Throttled(problem.detail))),
        Err(PageError::Refused(problem)) if matches!(problem.status, 409 | 422) => {
            Ok(Some(Refused::Other(problem.detail)))
        }
        Err(error) => Err(error),
    }
}

pub(super) async fn remove(context: &RequestContext, id: &str) -> Result<(), PageError> {
    context.api().request(op::RemoveOrderDiscountCode::new(id)).execute().await
}

/// Has a form ask for a code, unless another one is typed there.
pub(super) fn suggest(form: &mut TypedAddress, code: &str) {
    if typed_code(form).is_empty() {
        form.insert(CODE_FIELD.to_owned(), code.to_owned());
    }
}
