//! A creator's customers, with their orders and totals.

use askama::Template;
use axum::extract::Query;
use axum::response::Response;
use livedrop_proto::rest::audience::Customer;
use livedrop_proto::rest::operations as op;

use super::orders::query::unless_upgrading;
use super::spreadsheet::Download;
use crate::render::format::percent_encode;
use crate::render::layout::{Frame, Page};
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

const CUSTOMERS_PER_PAGE: usize = 50;

#[derive(Template)]
#[template(path = "studio/customers.html")]
struct CustomersPage {
    frame: Frame,
    /// Absent during an upgrade.
    list: Option<ListPage<Customer>>,
}

/// The customer's orders. They are found by the email address, so without one only the last is shown.
fn orders_url(customer: &Customer) -> String {
    match &customer.email {
        Some(email) if customer.orders + customer.refunded_orders > 1 => {
            format!("/studio/orders?q={}", percent_encode(email))
        }
        _ => format!("/studio/orders/{}", customer.last_order_id),
    }
}

pub async fn show(context: RequestContext, Query(from): Query<PageParams>) -> Result<Page, PageError> {
    context.require_creator()?;
    let operation = |page| op::ListCustomers::new().with_query(page);
    let list = unless_upgrading(from.fetch(&context, operation, CUSTOMERS_PER_PAGE, "/studio/customers").await)?;
    Page::render(&CustomersPage { frame: context.frame(), list })
}

pub async fn export(context: RequestContext, Query(download): Query<Download>) -> Result<Response, PageError> {
    context.require_creator()?;
    download.send_dated(&context, "customers", context.api().request(op::ExportCustomers::new())).await
}
