//! The mails of a demo, which sends none: visitors read them here.

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::messaging::OutboxMail;
use livedrop_proto::rest::operations as op;
use serde::Deserialize;

use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

const MAILS_PER_PAGE: usize = 20;

#[derive(Template)]
#[template(path = "account/outbox.html")]
struct OutboxPage {
    frame: Frame,
    mails: Vec<OutboxMail>,
    more: Option<String>,
}

#[derive(Deserialize)]
pub struct OutboxParams {
    /// The id of the last mail of the previous page.
    after: Option<String>,
    /// Shows only the mails to this address.
    #[serde(default)]
    to: String,
}

pub async fn show(context: RequestContext, Query(params): Query<OutboxParams>) -> Result<Page, PageError> {
    let mut all = context.api().get(op::ReadOutbox::new()).await?.items;
    all.retain(|mail| params.to.is_empty() || mail.to.eq_ignore_ascii_case(&params.to));
    let skipped = all.iter().position(|mail| Some(&mail.id) == params.after.as_ref()).map_or(0, |last| last + 1);
    let has_more = all.len() > skipped + MAILS_PER_PAGE;
    let mails: Vec<_> = all.into_iter().skip(skipped).take(MAILS_PER_PAGE).collect();
    let to = crate::render::format::percent_encode(&params.to);
    let more = mails.last().filter(|_| has_more).map(|last| format!("/outbox?to={to}&after={}", last.id));
    Page::render(&OutboxPage { frame: context.frame(), mails, more })
}
