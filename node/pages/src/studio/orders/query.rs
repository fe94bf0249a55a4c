//! Reading lists of orders, and the URLs of their pages.

use livedrop_proto::rest::List;
use livedrop_proto::rest::list::{LIMIT_MAX, Page};
use livedrop_proto::rest::operations::Operation;
use livedrop_proto::rest::problem::code;
use serde::de::DeserializeOwned;

use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The most pages of the API that are read for one list.
const READS_MAX: usize = 40;

/// A part of a list.
pub struct Found<T> {
    pub items: Vec<T>,
    pub next_cursor: Option<String>,
}

impl<T> Default for Found<T> {
    fn default() -> Self {
        Found { items: Vec::new(), next_cursor: None }
    }
}

/// Reads at most `limit` items from `cursor` on. A filtered page of the API can be short although there are more.
pub async fn read_up_to<T: DeserializeOwned, O: Operation<Response = List<T>>>(
    context: &RequestContext,
    list: impl Fn(Page) -> O,
    cursor: &str,
    limit: usize,
) -> Result<Found<T>, PageError> {
    let mut found = Found { items: Vec::new(), next_cursor: given(cursor) };
    for _ in 0..READS_MAX {
        let wanted = (limit - found.items.len()).min(LIMIT_MAX as usize);
        let page = Page { cursor: found.next_cursor.take(), ..Page::first(wanted as u32) };
        let page = context.api().get(list(page)).await?;
        found.items.extend(page.items);
        found.next_cursor = page.next_cursor;
        if found.next_cursor.is_none() || found.items.len() >= limit {
            break;
        }
    }
    Ok(found)
}

/// `None` while the orders from before an upgrade are being indexed, so that they cannot be read across drops yet.
pub fn unless_upgrading<T>(result: Result<T, PageError>) -> Result<Option<T>, PageError> {
    match result {
        Err(error) if error.code() == Some(code::WRONG_STATUS) => Ok(None),
        result => result.map(Some),
    }
}

/// The trimmed input of a field, unless it is empty.
pub fn given(typed: &str) -> Option<String> {
    Some(typed.trim().to_owned()).filter(|text| !text.is_empty())
}

/// A path with those parameters that have a value.
pub fn url(path: &str, parameters: &[(&str, &str)]) -> String {
    let parameters: Vec<_> = parameters.iter().filter(|(_, value)| !value.is_empty()).collect();
    match serde_urlencoded::to_string(parameters) {
        Ok(query) if !query.is_empty() => format!("{path}?{query}"),
        _ => path.to_owned(),
    }
}

/// The page of an order.
pub fn order_url(id: &str) -> String {
    format!("/studio/orders/{}", crate::render::format::percent_encode(id))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_url_has_only_the_parameters_that_are_set() {
        assert_eq!(url("/studio/orders", &[("q", ""), ("drop", "")]), "/studio/orders");
        assert_eq!(url("/studio/orders", &[("q", "a&b c"), ("drop", "")]), "/studio/orders?q=a%26b+c");
    }
}
