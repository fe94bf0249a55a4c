//! Everything about a drop's page that does not depend on the visitor.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};

use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::drops::ReadDrop;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;

use super::grid::{Grid, ITEM_BYTES};
use super::{ItemView, Listing, PublicPart};
use crate::serving::error_page::PageError;
use crate::serving::page_cache::{Cacheable, Subject, estimate_bytes};
use crate::serving::request_context::RequestContext;
use crate::views::early_access::{opened_main_drop, with_early_orders, with_early_units};

static NEXT_NUMBER: AtomicU64 = AtomicU64::new(0);

pub struct SharedDrop {
    /// Tells the stencils of this version from those of others. Absent if it was loaded for one account alone.
    pub number: Option<u64>,
    pub listing: Listing,
    pub public: PublicPart,
    /// For an early access that is over: the id of the drop that its link leads on to.
    pub opened_main_id: Option<String>,
    /// Rendered when it is first shown: an item's view and the cart bar do without.
    grid: OnceLock<Grid>,
}

/// The same for the view of one item.
pub struct SharedItem {
    pub view: ItemView,
    pub public: PublicPart,
}

impl SharedDrop {
    /// Includes what the visitor had written before this request.
    pub async fn get(context: &RequestContext, id: &str) -> Result<Arc<Self>, PageError> {
        SharedDrop::including(context, id, context.min_index_before()).await
    }

    /// Includes what the visitor has written in this request, too. In a crowd that takes a render for each log entry.
    pub async fn latest(context: &RequestContext, id: &str) -> Result<Arc<Self>, PageError> {
        SharedDrop::including(context, id, context.api().min_index()).await
    }

    async fn including(context: &RequestContext, id: &str, index: Option<u64>) -> Result<Arc<Self>, PageError> {
        context.shared(Subject::Drop(id.to_owned()), index, |context| SharedDrop::load(context, id)).await
    }

    async fn load(context: RequestContext, id: &str) -> Result<Self, PageError> {
        let drop = load_drop(&context, id).await?;
        let drop = with_early_orders(context.api(), drop).await;
        let opened_main_id = opened_main_drop(&context, &drop).await;
        let listing = Listing::load(&context, drop).await?;
        let public = PublicPart::render(&listing, None, context.branding(), context.now());
        let number = context.account().is_none().then(|| NEXT_NUMBER.fetch_add(1, Ordering::Relaxed));
        Ok(SharedDrop { number, listing, public, opened_main_id, grid: OnceLock::new() })
    }

    /// The view that the page shows with this sku; `None` if it shows the whole drop.
    pub async fn item(
        &self,
        context: &RequestContext,
        sku: Option<&str>,
    ) -> Result<Option<Arc<SharedItem>>, PageError> {
        let Some(index) = ItemView::index_of(&self.listing, sku) else { return Ok(None) };
        let load = |context| SharedItem::load(context, &self.listing, index);
        match self.number {
            Some(number) if context.account().is_some() => {
                let subject = Subject::Item { drop_id: self.listing.drop.id.clone(), index };
                context.derived(subject, number, load).await
            }
            // A stranger's page is cached as a whole.
            _ => Ok(Box::pin(load(context.clone())).await?.map(Arc::new)),
        }
    }

    pub fn grid(&self) -> &Grid {
        self.grid.get_or_init(|| Grid::render(&self.listing, None))
    }
}

impl SharedItem {
    async fn load(context: RequestContext, listing: &Listing, index: usize) -> Result<Option<Self>, PageError> {
        let Some(view) = ItemView::load(&context, listing, index).await? else { return Ok(None) };
        let public = PublicPart::render(listing, Some(&view), context.branding(), context.now());
        Ok(Some(SharedItem { view, public }))
    }
}

impl Cacheable for SharedItem {
    fn bytes(&self) -> usize {
        estimate_bytes(&(&self.view.drop, &self.view.product)) + self.public.bytes()
    }
}

impl Cacheable for SharedDrop {
    fn bytes(&self) -> usize {
        let Listing { drop, product, creator, items, own_terms, .. } = &self.listing;
        let terms = own_terms.as_ref().map(|terms| (&terms.text, &terms.statement));
        estimate_bytes(&(drop, product, creator, terms)) + self.public.bytes() + items.len() * ITEM_BYTES
    }
}

/// A drop as this node knows it, so that it can also be seen without a majority. One that this node does not know may
/// be new. It has the units that will come from its early access.
pub async fn load_drop(context: &RequestContext, id: &str) -> Result<Drop, PageError> {
    let local = op::ReadDrop::new(id).with_query(ReadDrop::new(Some(Consistency::Local)));
    let drop = match context.api().get_optional(local).await? {
        Some(drop) => drop,
        None => context.api().get(op::ReadDrop::new(id)).await?,
    };
    Ok(with_early_units(drop))
}
