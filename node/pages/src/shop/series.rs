//! The one address of a series, which opens its current or next run.

use axum::extract::Path;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::drops::ReadDrop;
use livedrop_proto::rest::operations as op;

use super::readable;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::page_cache::{Cacheable, Subject};
use crate::serving::request_context::RequestContext;
use crate::views::links;

/// The percent-encoded path of the current run. A crowd arrives through it when that opens.
struct CurrentRun(String);

impl Cacheable for CurrentRun {
    fn bytes(&self) -> usize {
        self.0.len()
    }
}

impl CurrentRun {
    async fn load(context: RequestContext, drop_id: &str) -> Result<Self, PageError> {
        let local = op::ReadSeries::new(drop_id).with_query(ReadDrop::new(Some(Consistency::Local)));
        let series = context.api().get(local).await?;
        Ok(CurrentRun(links::encode(&links::path(&context, &series.current_drop_id).await)))
    }
}

pub async fn open(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let load = |context| CurrentRun::load(context, &id);
    let current = context.shared(Subject::Series(id.clone()), context.min_index_before(), load).await?;
    Ok(Page::redirect(&current.0))
}

pub async fn open_readable(
    context: RequestContext,
    Path((handle, slug)): Path<(String, String)>,
) -> Result<Page, PageError> {
    let link =
        readable::find(&context, format!("{handle}/{slug}"), || op::FindProductLink::new(&handle, &slug)).await?;
    match &link.drop_id {
        Some(id) => open(context, Path(id.clone())).await,
        None => Ok(Page::redirect(&links::encode(&link.path))),
    }
}
