//! Finds an account, an order, a drop, a product or a trace.

use askama::Template;
use axum::extract::Query;
use http::StatusCode;
use livedrop_proto::rest::admin::ListAccounts;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::parse_reference;
use livedrop_proto::rest::sales::ByReference;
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
    /// Those that have the reference, if there are several.
    orders: Vec<Order>,
}

/// What a search has found.
enum Found {
    /// The path of its page.
    Page(String),
    /// Orders with the same reference.
    Orders(Vec<Order>),
    /// Nothing, and the reason.
    Nothing(&'static str),
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct FindParams {
    q: String,
}

pub async fn show(context: RequestContext, Query(FindParams { q }): Query<FindParams>) -> Result<Page, PageError> {
    let query = q.trim().to_owned();
    let mut page = FindPage { frame: context.frame(), section: "/ops/find", query, refusal: None, orders: Vec::new() };
    if page.query.is_empty() {
        require_operator(&context)?;
        return Page::render(&page);
    }

    let found = match search(&context, &page.query).await {
        // Without a majority no account or order can be read, but the traces that *Errors* links to can.
        Err(error) if error.is_busy() => Found::Page(trace_page(&context, &page.query).await.ok_or(error)?),
        found => found?,
    };
    match found {
        Found::Page(path) => Ok(Page::redirect(&path)),
        Found::Orders(orders) => Page::render(&FindPage { orders, ..page }),
        Found::Nothing(reason) => {
            page.refusal = Some(reason);
            Page::render_with_status(StatusCode::NOT_FOUND, &page)
        }
    }
}

async fn search(context: &RequestContext, query: &str) -> Result<Found, PageError> {
    require_operator(context)?;
    if let Some(link) = links::resolve(context, query).await? {
        return page_of(&link.id).map(Found::Page).ok_or_else(PageError::not_found);
    }

    if query.find('@').is_some_and(|at| at > 0) && !query.contains('/') {
        let accounts = context.api().get(op::ListAccounts::new().with_query(ListAccounts::with_email(query))).await?;
        return Ok(match accounts.items.first() {
            Some(account) => Found::Page(format!("/ops/accounts/{}", account.id)),
            None => Found::Nothing("No account has this email address."),
        });
    }

    if let Some(path) = page_of(query) {
        // The errors of payments have the ids of orders, whose traces are of use while their pages do not open.
        if let Some(id) = path.strip_prefix("/ops/orders/") {
            context.api().get(op::ReadOrder::new(id)).await?;
        }
        return Ok(Found::Page(path));
    }

    let is_reference = parse_reference(query).is_some();
    if is_reference {
        let orders = context.api().get(op::FindOrdersByReference::new(ByReference::new(query))).await?.items;
        match orders.as_slice() {
            [] => {}
            [order] => return Ok(Found::Page(format!("/ops/orders/{}", order.id))),
            _ => return Ok(Found::Orders(orders)),
        }
    }

    Ok(match trace_page(context, query).await {
        Some(path) => Found::Page(path),
        None if is_reference => {
            Found::Nothing("No order was found with this number. Search for the buyer's email address instead.")
        }
        None if query.to_ascii_lowercase().starts_with("req_") => Found::Nothing(
            "No node has a record of this request. Nodes keep those that failed or were slow, until they restart.",
        ),
        None => Found::Nothing(
            "This is neither an email address nor an id or a link of this shop. Order numbers look like K7M2-9QXD.",
        ),
    })
}

/// `None` unless a node has a trace of the id.
async fn trace_page(context: &RequestContext, id: &str) -> Option<String> {
    let happened = context.watch(async |api| api.get(op::TraceRequest::new(id)).await).await.ok()?;
    if happened.moments.is_empty() {
        return None;
    }
    Some(format!("/ops/requests?id={}", format::percent_encode(id)))
}

/// The page of the first id in a text.
pub(super) fn page_of(query: &str) -> Option<String> {
    query.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_').find_map(|word| {
        let (_, page) = PAGES.iter().find(|(prefix, _)| word.starts_with(prefix))?;
        Some(format!("{page}/{word}"))
    })
}
