//! The first task of "Today": the orders that wait to be shipped.

use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sales::{ListSales, SaleFilter, SalesQuery};

use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::orders::row::OrderRow;

/// The list begins with the newest orders, so the oldest is known only if there are no more than this.
const ORDERS_READ: u32 = 25;
const PHOTOS_MAX: usize = 3;

pub struct Packing {
    pub orders: u64,
    /// The day on which the oldest was paid.
    pub since: Option<String>,
    pub photos: Vec<String>,
}

impl Packing {
    pub async fn load(context: &RequestContext, orders: u64) -> Result<Option<Self>, PageError> {
        if orders == 0 {
            return Ok(None);
        }
        let query = SalesQuery::builder().status(SaleFilter::ToShip).build();
        let operation = op::ListSales::new().with_query(ListSales::new(Page::first(ORDERS_READ), query));
        let mut list = context.api().get(operation).await?;

        let oldest = if list.has_more { None } else { list.items.last() };
        let mut since = None;
        if let Some(sale) = oldest {
            let drop = context.api().get_optional(op::ReadDrop::new(&sale.drop_id)).await?;
            let zone = drop.as_ref().and_then(|drop| drop.time_zone.as_deref());
            since = Some(context.clock().or_in(zone).day(&sale.paid_at));
        }

        list.items.truncate(PHOTOS_MAX);
        let rows = OrderRow::all(context, &list.items).await;
        Ok(Some(Packing { orders, since, photos: rows.into_iter().map(|row| row.picture).collect() }))
    }
}
