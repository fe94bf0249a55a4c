//! Finds an account, an order, a drop, a product or a trace.

use askama::Template;
use axum::extract::Query;
use http::StatusCode;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sellers::WithEmail;
use serde::Deserialize;

use super::navigation::require_operator;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::links;

/// The prefixes of ids, and the pages that show them.
const PAGES: [(&str, &str); 4] =
    [("usr_", "/ops/accounts"), ("ord_", "/ops/orders"), ("drp_", "/ops/takedowns"), ("prd_", "/ops/takedowns")];

#[derive(Template)]
#[template(path = "ops/find.html")]
struct FindPage {
    frame: Frame,
    section: &'static str,
    query: String,
    refusal: Option<&'static str>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct FindParams {
    q: String,
}

pub async fn show(context: RequestContext, Query(FindParams { q }): Query<FindParams>) -> Result<Page, PageError> {
    require_operator(&context)?;
    let query = q.trim().to_owned();
    let refusal = if query.is_empty() {
        None
    } else if let Some(link) = links::resolve(&context, &query).await? {
        return Ok(Page::redirect(&page_of(&link.id).ok_or_else(PageError::not_found)?));
    } else if query.find('@').is_some_and(|at| at > 0) && !query.contains('/') {
        let found = context.api().get(op::ListAccounts::new().with_extra_query(WithEmail::new(&query))).await?;
        match found.items.first() {
            Some(account) => return Ok(Page::redirect(&format!("/ops/accounts/{}", account.id))),
            None => Some("No account has this email address."),
        }
    } else {
        match page_of(&query) {
            Some(page) => return Ok(Page::redirect(&page)),
            None if has_trace(&context, &query).await => {
                return Ok(Page::redirect(&format!("/ops/requests?id={}", format::percent_encode(&query))));
            }
            None if query.to_ascii_lowercase().starts_with("req_") => Some(
                "No node has a record of this request. Nodes keep those that failed or were slow, until they restart.",
            ),
            None => Some("This is neither an email address nor an id or a link of this shop."),
        }
    };
    let status = if refusal.is_some() { StatusCode::NOT_FOUND } else { StatusCode::OK };
    Page::render_with_status(status, &FindPage { frame: context.frame(), section: "/ops/find", query, refusal })
}

async fn has_trace(context: &RequestContext, id: &str) -> bool {
    let traced = context.api().get_optional(op::TraceRequest::new(id)).await;
    traced.is_ok_and(|happened| happened.is_some_and(|happened| !happened.moments.is_empty()))
}

/// The page of the first id in a text.
fn page_of(query: &str) -> Option<String> {
    query.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_').find_map(|word| {
        let (_, page) = PAGES.iter().find(|(prefix, _)| word.starts_with(prefix))?;
        Some(format!("{page}/{word}"))
    })
}
