//! The page to which a bank or a payment app sends the buyer back.
//!
//! An app may open it in another browser than that of the checkout. The link has passed through other companies, so it
//! starts no session, and shows nothing but the result.

use askama::Template;
use axum::extract::Path;
use http::StatusCode;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::payment_methods::{PaymentReturn, ReturnResult};

use super::actions::to_order;
use crate::render::format::percent_encode;
use crate::render::html::{HtmlText, t};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Template)]
#[template(path = "orders/payment_return.html")]
struct ReturnPage {
    frame: Frame,
    message: Message,
    order_url: String,
    /// The page's own URL, while the result is not known.
    refresh_url: Option<String>,
    is_buyer: bool,
}

struct Message {
    icon: &'static str,
    title: HtmlText,
    lead: HtmlText,
}

pub async fn show(context: RequestContext, Path((id, token)): Path<(String, String)>) -> Result<Page, PageError> {
    let returned = context.api().get_optional(op::ReadPaymentReturn::new(&id, &token)).await?;
    let result = returned.as_ref().map(|returned| returned.result);
    let is_buyer = is_own_order(&context, &id).await;
    if is_buyer && result.is_some_and(|result| result != ReturnResult::Replaced) {
        return Ok(to_order(&id));
    }

    let creator_id = returned.as_ref().and_then(|returned| returned.creator_id.as_deref());
    let frame = super::frame::of_creator(&context, creator_id).await;
    let order_url = format!("/orders/{}", percent_encode(&id));
    let is_pending = result == Some(ReturnResult::Pending);
    let refresh_url = is_pending.then(|| format!("{order_url}/return/{}", percent_encode(&token)));

    let status = if returned.is_some() { StatusCode::OK } else { StatusCode::NOT_FOUND };
    let page = ReturnPage { frame, message: message(returned.as_ref()), order_url, refresh_url, is_buyer };
    Page::render_with_status(status, &page)
}

async fn is_own_order(context: &RequestContext, id: &str) -> bool {
    let Some(account) = context.account() else { return false };
    context.api().get(op::ReadOrder::new(id)).await.is_ok_and(|order| order.buyer_id == account.id)
}

fn message(returned: Option<&PaymentReturn>) -> Message {
    let Some(returned) = returned else {
        return Message { icon: "alert", title: t("return-invalid"), lead: t("return-unchanged") };
    };

    let with_method = |text: HtmlText| text.with("method", returned.method.name.as_str());
    match returned.result {
        ReturnResult::Paid => {
            Message { icon: "check", title: t("return-paid"), lead: with_method(t("return-paid-lead")) }
        }
        ReturnResult::NotPaid => {
            Message { icon: "close", title: t("method-not-completed"), lead: with_method(t("return-not-paid-lead")) }
        }
        ReturnResult::Replaced => {
            Message { icon: "alert", title: t("return-replaced"), lead: t("return-replaced-lead") }
        }
        ReturnResult::Refunding => Message { icon: "clock", title: t("late-title"), lead: t("late-refunding") },
        ReturnResult::Refunded => Message { icon: "clock", title: t("late-title"), lead: t("late-refunded") },
        _ => Message { icon: "clock", title: t("return-pending"), lead: with_method(t("return-pending-lead")) },
    }
}
