//! Where the visitor is signed in.

use askama::Template;
use axum::extract::{Path, Query};
use livedrop_proto::rest::accounts::OpenSession;
use livedrop_proto::rest::list;
use livedrop_proto::rest::operations as op;

use super::delete;
use super::navigation::Offset;
use crate::forms::form::{EmptyForm, Form};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

const PAGE_SIZE: usize = 50;

#[derive(Template)]
#[template(path = "account/sessions.html")]
struct SessionsPage {
    frame: Frame,
    sessions: Vec<OpenSession>,
    has_others: bool,
    more: Option<String>,
}

pub async fn show(context: RequestContext, Query(offset): Query<Offset>) -> Result<Page, PageError> {
    context.require_account()?;
    let mut all = sessions(&context).await?;
    all.sort_by_key(|session| !session.current);
    let has_others = all.iter().any(|session| !session.current);
    let (sessions, more) = offset.page(all, PAGE_SIZE, "/settings/sessions");
    Page::render(&SessionsPage { frame: context.frame(), sessions, has_others, more })
}

async fn sessions(context: &RequestContext) -> Result<Vec<OpenSession>, PageError> {
    let mut all = Vec::new();
    let mut query = list::Page::default();
    loop {
        let page = context.api().get(op::ListSessions::new().with_query(query)).await?;
        all.extend(page.items);
        if page.next_cursor.is_none() {
            return Ok(all);
        }
        query = list::Page { cursor: page.next_cursor, ..list::Page::default() };
    }
}

/// The address of a form, opened as a page.
pub async fn back() -> Page {
    Page::redirect("/settings/sessions")
}

/// Ends one session, or all `others`.
pub async fn end(
    context: RequestContext,
    Path(id): Path<String>,
    Form(EmptyForm {}): Form<EmptyForm>,
) -> Result<Page, PageError> {
    context.require_account()?;
    let ids: Vec<String> = match id.as_str() {
        "others" => sessions(&context).await?.into_iter().filter(|open| !open.current).map(|open| open.id).collect(),
        _ => vec![id],
    };
    for id in ids {
        delete(&context, op::EndSession::new(&id)).await?;
    }
    Ok(back().await)
}
