//! The form with which a seller or an operator records a refund that was given up as paid, or tries it again.

use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::refunds::OutsideRefund;
use serde::Deserialize;

use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::t;

#[derive(Deserialize)]
pub struct OutsideRefundForm {
    /// As the page showed it, in minor units.
    amount: String,
    /// Present if the card is to be tried again.
    retry: Option<String>,
}

impl OutsideRefundForm {
    /// `is_owed` is whether the order still has such a refund. Otherwise the form was sent twice, or too late.
    pub async fn submit(&self, context: &RequestContext, id: &str, is_owed: bool) -> Result<(), PageError> {
        let error = if self.retry.is_some() {
            context.api().request(op::RetryRefunds::new(id)).execute().await.err()
        } else {
            let refund = OutsideRefund::builder().amount(self.amount.parse().unwrap_or_default()).build();
            context.api().request(op::RecordOutsideRefund::new(id, refund)).execute().await.err()
        };
        let Some(error) = error else { return Ok(()) };

        // Whoever has paid a refund that the gateway has taken meanwhile must be told.
        let is_taken = matches!(&error, PageError::Refused(problem) if problem.detail == t("detail-refund-under-way"));
        if is_owed || is_taken { Err(error) } else { Ok(()) }
    }
}
