//! The pages at readable links. Former handles and slugs, and other spellings, redirect to the current ones.

use axum::extract::Path;
use livedrop_proto::rest::links::Link;
use livedrop_proto::rest::operations as op;

use super::{creator, drop, product};
use crate::error_page::PageError;
use crate::layout::Page;
use crate::links;
use crate::request_context::RequestContext;

pub async fn show_creator(context: RequestContext, Path(handle): Path<String>) -> Result<Page, PageError> {
    let link = context.api().get(op::FindCreatorLink::new(&handle)).await?;
    match redirect(&context, &link) {
        Some(redirect) => Ok(redirect),
        None => creator::view(&context, &link.id, link.path.clone()).await,
    }
}

/// Shows the product's current or next drop, else the product.
pub async fn show_product(
    context: RequestContext,
    Path((handle, slug)): Path<(String, String)>,
) -> Result<Page, PageError> {
    let link = context.api().get(op::FindProductLink::new(&handle, &slug)).await?;
    match (redirect(&context, &link), &link.drop_id) {
        (Some(redirect), _) => Ok(redirect),
        (None, Some(id)) => drop::view(&context, drop::load_drop(&context, id).await?).await,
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
