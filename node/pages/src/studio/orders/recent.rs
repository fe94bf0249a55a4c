//! The newest orders, as a part of the overview and of a drop's page.

use askama::Template;
use livedrop_proto::rest::list::Page as ListPage;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sales::{ListSales, Sale, SalesQuery};
use serde::Deserialize;

use super::order::as_sales;
use super::query::{unless_upgrading, url};
use super::row::OrderRow;
use super::unpaid::held_units;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

const ROWS: u32 = 10;
/// The overview has more to show on its first screens.
const OVERVIEW_ROWS: u32 = 4;

#[derive(Template)]
#[template(path = "studio/orders/recent.html")]
pub struct RecentOrders {
    rows: Vec<OrderRow>,
    all_url: String,
    /// Given while units of the drop are held.
    unpaid_url: Option<String>,
    /// Whether the orders of all drops cannot be read yet.
    is_upgrading: bool,
}

impl askama::filters::HtmlSafe for RecentOrders {}

impl RecentOrders {
    /// The list of all these orders, if there are any.
    pub fn list_url(&self) -> Option<String> {
        if self.rows.is_empty() { None } else { Some(self.all_url.clone()) }
    }

    /// The orders of a drop and its early access.
    pub async fn load(context: &RequestContext, drop: &Drop) -> Result<Self, PageError> {
        let sales = match newest(context, SalesQuery::builder().drop_id(&drop.id).build(), ROWS).await? {
            Some(sales) => sales,
            None => {
                let list = op::ListDropOrders::new(&drop.id).with_query(ListPage::first(ROWS));
                as_sales(context, &context.api().get(list).await?.items).await?
            }
        };
        let has_unpaid = held_units(context, drop).await? > 0;
        Ok(RecentOrders {
            rows: OrderRow::all(context, &sales).await,
            all_url: url("/studio/orders", &[("drop", &drop.id)]),
            unpaid_url: has_unpaid.then(|| url("/studio/orders", &[("status", "unpaid"), ("drop", &drop.id)])),
            is_upgrading: false,
        })
    }

    pub async fn of_all_drops(context: &RequestContext) -> Result<Self, PageError> {
        let sales = newest(context, SalesQuery::default(), OVERVIEW_ROWS).await?;
        Ok(RecentOrders {
            is_upgrading: sales.is_none(),
            rows: OrderRow::all(context, &sales.unwrap_or_default()).await,
            all_url: "/studio/orders".to_owned(),
            unpaid_url: None,
        })
    }

    pub fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }
}

async fn newest(context: &RequestContext, query: SalesQuery, limit: u32) -> Result<Option<Vec<Sale>>, PageError> {
    let list = op::ListSales::new().with_query(ListSales::new(ListPage::first(limit), query));
    Ok(unless_upgrading(context.api().get(list).await)?.map(|list| list.items))
}

/// The parameters of a drop's page from when it listed all orders. Bookmarks and sent mails have them.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct OldOrderParams {
    order: String,
    cursor: String,
}

impl OldOrderParams {
    pub fn redirect(&self, drop_id: &str) -> Option<Page> {
        let parameter = match self.order.trim() {
            "" if self.cursor.is_empty() => return None,
            "" => ("drop", drop_id),
            order => ("q", order),
        };
        Some(Page::redirect(&url("/studio/orders", &[parameter])))
    }
}
