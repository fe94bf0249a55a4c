//! The payments that wait for the gateway.

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::payments::{PaymentLine, PaymentStage};

use super::navigation::require_operator;
use crate::render::layout::{Frame, Page};
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// A payment that has waited this long is marked as stuck, in seconds.
const STUCK_S: i64 = 600;

#[derive(Template)]
#[template(path = "ops/payments.html")]
struct PaymentsPage {
    frame: Frame,
    section: &'static str,
    payments: Vec<PaymentLine>,
    more: Option<String>,
}

impl PaymentsPage {
    fn is_stuck(&self, payment: &PaymentLine) -> bool {
        let since = payment.waits_since.map(|since| since.timestamp());
        since.is_some_and(|since| self.frame.now().as_second() - since.as_second() >= STUCK_S)
    }

    fn waits_for(payment: &PaymentLine) -> &'static str {
        match payment.stage {
            PaymentStage::Creating | PaymentStage::Confirming => "the charge",
            PaymentStage::Acting => "the buyer's bank",
            PaymentStage::Unknown => "the result of the charge",
            PaymentStage::Cancelling | PaymentStage::Abandoned | PaymentStage::Closed => "the cancellation",
            PaymentStage::Charged if !payment.open => "a refund in another way, or a retry",
            PaymentStage::Charged if payment.waits_since.is_some() => "a refund",
            PaymentStage::Charged => "the end of a dispute",
        }
    }
}

pub async fn payments(context: RequestContext, Query(from): Query<PageParams>) -> Result<Page, PageError> {
    require_operator(&context)?;
    let (section, list) = ("/ops/payments", |page| op::ListOpenPayments::new().with_query(page));
    let ListPage { items: payments, more } = from.fetch(&context, list, 25, section).await?;
    Page::render(&PaymentsPage { frame: context.frame(), section, payments, more })
}
