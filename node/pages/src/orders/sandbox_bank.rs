//! The sandbox's stand-in for a bank or a payment app.

use askama::Template;
use axum::extract::Path;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::payment_methods::{SandboxBankDecision, SandboxBankPayment};
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use crate::forms::form::Form;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Template)]
#[template(path = "orders/sandbox_bank.html")]
struct BankPage {
    frame: Frame,
    url: String,
    amount: String,
    payment: SandboxBankPayment,
}

#[derive(Deserialize)]
pub struct Decision {
    /// Present if that button was pressed.
    approve: Option<String>,
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let payment = context.api().get(op::ReadSandboxBankPayment::new(&id)).await?;
    let amount = format::money(&payment.amount);
    Page::render(&BankPage { frame: context.frame(), url: url(&id), amount, payment })
}

pub async fn decide(
    context: RequestContext,
    Path(id): Path<String>,
    Form(decision): Form<Decision>,
) -> Result<Page, PageError> {
    let decision = SandboxBankDecision::builder().approve(decision.approve.is_some()).build();
    match context.api().request(op::DecideSandboxBankPayment::new(&id, decision)).send().await {
        Ok(payment) if payment.return_url.starts_with('/') => Ok(Page::redirect(&payment.return_url)),
        Err(error) if error.code() != Some(code::WRONG_STATUS) => Err(error),
        // The content security policy lets no form end on another site, so the page links there instead.
        _ => Ok(Page::redirect(&url(&id))),
    }
}

fn url(id: &str) -> String {
    format!("/sandbox/bank/{}", format::percent_encode(id))
}
