//! The mails of a demo, which sends none: visitors read them here.

use askama::Template;
use livedrop_proto::rest::messaging::OutboxMail;
use livedrop_proto::rest::operations as op;

use crate::error_page::PageError;
use crate::layout::{Frame, Page};
use crate::request_context::RequestContext;

#[derive(Template)]
#[template(path = "account/outbox.html")]
struct OutboxPage {
    frame: Frame,
    mails: Vec<OutboxMail>,
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    let mails = context.api().get(op::ReadOutbox::new()).await?;
    Page::render(&OutboxPage { frame: context.frame(), mails: mails.items })
}
