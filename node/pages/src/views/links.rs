//! The readable links of creators, products and drops: `/@nora` and `/@nora/heron-tee`.

use livedrop_proto::rest::links::{IDS_MAX, Link, ListLinks, split_path};
use livedrop_proto::rest::operations as op;

use crate::render::format::percent_encode;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The links of several ids, read with one request.
#[derive(Default)]
pub struct Links(Vec<Link>);

impl Links {
    /// Does not fail: without a response, links have ids.
    pub fn load<'a, 'c>(
        context: &'c RequestContext,
        ids: impl IntoIterator<Item = &'a str>,
    ) -> impl Future<Output = Self> + Send + 'c {
        let query = ListLinks::new(ids.into_iter().take(IDS_MAX));
        async move {
            if query.ids.is_empty() {
                return Links::default();
            }
            Links(context.api().get(op::ListLinks::new(query)).await.map(|links| links.items).unwrap_or_default())
        }
    }

    pub fn get(&self, id: &str) -> Option<&Link> {
        self.0.iter().find(|link| link.id == id)
    }

    /// For `href`; not percent-encoded.
    pub fn path(&self, id: &str) -> String {
        let folder = match id.split_once('_') {
            Some(("usr", _)) => "creators",
            Some(("prd", _)) => "products",
            _ => "drops",
        };
        self.get(id).map_or_else(|| format!("/{folder}/{id}"), |link| link.path.clone())
    }
}

/// The path of a creator, a product or a drop; not percent-encoded.
pub async fn path(context: &RequestContext, id: &str) -> String {
    Links::load(context, [id]).await.path(id)
}

/// The absolute URL of a creator, a product or a drop, for sharing.
pub async fn url(context: &RequestContext, id: &str) -> String {
    format!("{}{}", context.branding().public_url(), encode(&path(context, id).await))
}

/// Percent-encodes what is not ASCII in a path.
pub fn encode(path: &str) -> String {
    let encoded = |letter: char| if letter.is_ascii() { letter.into() } else { percent_encode(&letter.to_string()) };
    path.chars().map(encoded).collect()
}

/// What a readable link leads to. `text` is a URL, a path, or a handle with its `@`.
pub async fn resolve(context: &RequestContext, text: &str) -> Result<Option<Link>, PageError> {
    match split_path(text) {
        Some((handle, Some(slug))) => context.api().get_optional(op::FindProductLink::new(&handle, &slug)).await,
        Some((handle, None)) => context.api().get_optional(op::FindCreatorLink::new(&handle)).await,
        None => Ok(None),
    }
}
