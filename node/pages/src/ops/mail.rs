//! The emails that have not arrived, by cause.

use askama::Template;
use axum::extract::{Path, Query};
use livedrop_proto::rest::messaging::{MailCause, MailState, UndeliveredMail};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::problem::code;
use serde::Deserialize;

use super::navigation::require_operator;
use crate::forms::form::{EmptyForm, Form};
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Template)]
#[template(path = "ops/mail.html")]
struct MailPage {
    frame: Frame,
    section: &'static str,
    undelivered: UndeliveredMail,
    /// What a button has just done.
    notice: Option<String>,
}

impl MailPage {
    fn summary(&self, cause: &MailCause) -> String {
        let at_least = if self.undelivered.complete { "" } else { "At least " };
        let emails = format::count(cause.count, "email");
        let next = match cause.failed {
            _ if !cause.can_resend => "Each is sent as soon as the relay and its rate allow".to_owned(),
            0 => "The shop keeps trying".to_owned(),
            failed if failed == cause.count => "The shop has stopped trying".to_owned(),
            failed => format!("The shop has stopped trying {} of them", format::number(failed)),
        };
        format!("{at_least}{emails}. {next}.")
    }

    fn reference(order_id: &str) -> String {
        order_reference(order_id)
    }
}

#[derive(Deserialize)]
pub struct MailParams {
    resent: Option<u64>,
}

pub async fn show(context: RequestContext, Query(params): Query<MailParams>) -> Result<Page, PageError> {
    require_operator(&context)?;
    let undelivered = context.api().get(op::ReadUndeliveredMail::new()).await?;
    let notice = params.resent.map(|count| match count {
        0 => "Already sent, or on its way. Nothing was sent again.".to_owned(),
        _ => format!("Sending {} again. Reload this page to see what is left.", format::count(count, "email")),
    });
    Page::render(&MailPage { frame: context.frame(), section: "/ops/mail", undelivered, notice })
}

pub async fn resend(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    require_operator(&context)?;
    match context.api().request(op::ResendMail::new(&id)).execute().await {
        Ok(()) => Ok(Page::redirect("/ops/mail?resent=1")),
        Err(error) if error.code() == Some(code::WRONG_STATUS) => Ok(Page::redirect("/ops/mail?resent=0")),
        Err(error) => Err(error),
    }
}

pub async fn resend_all(
    context: RequestContext,
    Path(cause): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    require_operator(&context)?;
    let resent = context.api().request(op::ResendUndeliveredMail::new(&cause)).send().await?;
    Ok(Page::redirect(&format!("/ops/mail?resent={}", resent.count)))
}
