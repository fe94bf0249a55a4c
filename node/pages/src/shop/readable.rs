//! The pages at readable links. Former handles and slugs, and other spellings, redirect to the current ones.

use std::sync::Arc;

use axum::extract::Path;
use livedrop_proto::rest::links::Link;
use livedrop_proto::rest::operations::{self as op, Operation};

use super::{creator, drop, product};
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::page_cache::{Cacheable, Subject, estimate_bytes};
use crate::serving::request_context::RequestContext;
use crate::views::links;

impl Cacheable for Link {
    fn bytes(&self) -> usize {
        estimate_bytes(self)
    }
}

/// A handle has no slash, so the paths of creators and products differ.
pub(super) async fn find<O>(
    context: &RequestContext,
    path: String,
    operation: impl Fn() -> O,
) -> Result<Arc<Link>, PageError>
where
    O: Operation<Response = Link>,
{
    let load = |context: RequestContext| {
        let operation = operation();
        async move { context.api().get(operation).await }
    };
    context.shared(Subject::Link(path), context.min_index_before(), load).await
}

pub async fn show_creator(context: RequestContext, Path(handle): Path<String>) -> Result<Page, PageError> {
    let link = find(&context, handle.clone(), || op::FindCreatorLink::new(&handle)).await?;
    match redirect(&context, &link) {
        Some(redirect) => Ok(redirect),
        None => creator::view(&context, &link.id).await,
    }
}

/// Shows the drop that has the slug. For a product it shows the current or next drop, else the product.
pub async fn show_product(
    context: RequestContext,
    Path((handle, slug)): Path<(String, String)>,
) -> Result<Page, PageError> {
    let link = find(&context, format!("{handle}/{slug}"), || op::FindProductLink::new(&handle, &slug)).await?;
    match (redirect(&context, &link), &link.drop_id) {
        (Some(redirect), _) => Ok(redirect),
        (None, Some(id)) => drop::view(&context, id, Some(&link.id)).await,
        (None, None) => product::view(&context, &link.id).await,
    }
}

/// Never permanent: browsers would remember it, and a creator can go back to a former name.
fn redirect(context: &RequestContext, link: &Link) -> Option<Page> {
    let (path, query) = context.address().split_at(context.address().find('?').unwrap_or(context.address().len()));
    let canonical = links::encode(&link.path);
    // Clients differ in the case of escapes, and some escape nothing.
    let is_same = path == link.path || (canonical.contains('%') && path.eq_ignore_ascii_case(&canonical));
    (!is_same).then(|| Page::redirect(&format!("{canonical}{query}")))
}
