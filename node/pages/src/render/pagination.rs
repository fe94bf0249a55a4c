//! Pagination of long lists.

use livedrop_proto::rest::List;
use livedrop_proto::rest::list::{LIMIT_MAX, Page};
use livedrop_proto::rest::operations::Operation;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The most pages of the API that are read for one page, which then ends with a link to the next.
const READS_MAX: usize = 200;

/// The cursor of a page; empty for the first.
#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub struct PageParams {
    pub cursor: String,
}

/// One page of a list.
pub struct ListPage<T> {
    pub items: Vec<T>,
    /// The URL of the next page.
    pub more: Option<String>,
}

impl<T> ListPage<T> {
    fn of(list: List<T>, address: &str) -> Self {
        ListPage { items: list.items, more: list.next_cursor.map(|cursor| PageParams { cursor }.url(address)) }
    }
}

/// Reads a list of the API from `first` on, past pages that are empty although more follow.
pub async fn read_some<T: DeserializeOwned, O: Operation<Response = List<T>>>(
    context: &RequestContext,
    list: impl Fn(Page) -> O,
    first: Page,
) -> Result<List<T>, PageError> {
    read_enough(context, list, first, 1).await
}

async fn read_enough<T: DeserializeOwned, O: Operation<Response = List<T>>>(
    context: &RequestContext,
    list: impl Fn(Page) -> O,
    first: Page,
    enough: usize,
) -> Result<List<T>, PageError> {
    let mut found = context.api().get(list(first.clone())).await?;
    for _ in 1..READS_MAX {
        if found.items.len() >= enough || found.next_cursor.is_none() {
            break;
        }

        let next = context.api().get(list(Page { cursor: found.next_cursor.take(), ..first.clone() })).await?;
        found.items.extend(next.items);
        found.has_more = next.has_more;
        found.next_cursor = next.next_cursor;
    }
    Ok(found)
}

impl PageParams {
    /// Reads at most `limit` items of a list of the API, for the page at `address`. `list` returns the operation
    /// that reads one page of it.
    pub async fn fetch<T: DeserializeOwned, O: Operation<Response = List<T>>>(
        &self,
        context: &RequestContext,
        list: impl Fn(Page) -> O,
        limit: usize,
        address: &str,
    ) -> Result<ListPage<T>, PageError> {
        Ok(ListPage::of(read_some(context, list, self.page(limit)).await?, address))
    }

    /// As [`fetch`](PageParams::fetch), for lists whose pages may have few items although there are more: reads on
    /// until there are `enough`.
    pub async fn fetch_filtered<T: DeserializeOwned, O: Operation<Response = List<T>>>(
        &self,
        context: &RequestContext,
        list: impl Fn(Page) -> O,
        enough: usize,
        address: &str,
    ) -> Result<ListPage<T>, PageError> {
        let first = self.page(enough.min(LIMIT_MAX as usize));
        Ok(ListPage::of(read_enough(context, list, first, enough).await?, address))
    }

    fn page(&self, limit: usize) -> Page {
        let cursor = Some(self.cursor.clone()).filter(|cursor| !cursor.is_empty());
        Page { cursor, ..Page::first(limit as u32) }
    }

    /// The URL of this page of the list at `address`.
    pub fn url(&self, address: &str) -> String {
        if self.cursor.is_empty() {
            return address.to_owned();
        }
        add_parameter(address, &format!("cursor={}", format::percent_encode(&self.cursor)))
    }
}

fn add_parameter(address: &str, parameter: &str) -> String {
    let sign = if address.contains('?') { '&' } else { '?' };
    format!("{address}{sign}{parameter}")
}
