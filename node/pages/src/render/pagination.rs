//! Pagination of long lists.

use livedrop_proto::rest::List;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations::Operation;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The most pages of the API that [`fetch_filtered`](PageParams::fetch_filtered) reads at once.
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
        let List { items, next_cursor, .. } = context.api().get(list(self.page(limit))).await?;
        Ok(ListPage { items, more: next_cursor.map(|cursor| PageParams { cursor }.url(address)) })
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
        let (mut items, mut next, mut reads) = (Vec::new(), Some(self.clone()), 0);
        while items.len() < enough
            && reads < READS_MAX
            && let Some(from) = next.take()
        {
            let page = context.api().get(list(from.page(enough.min(100)))).await?;
            items.extend(page.items);
            next = page.next_cursor.map(|cursor| PageParams { cursor });
            reads += 1;
        }
        Ok(ListPage { items, more: next.map(|next| next.url(address)) })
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
