//! The orders of a drop that go to the same address, and refunding the chosen ones after a page that shows the amount.

use askama::Template;
use axum::extract::{Path, Query};
use http::StatusCode;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::delivery::Address;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::shared_addresses::{BulkRefund, BulkRefundRequest, SharedAddress};
use serde::Deserialize;

use super::wording::drop_name;
use crate::error_page::PageError;
use crate::form::{UploadForm, refusal};
use crate::layout::{Frame, Page};
use crate::pagination::{ListPage, PageParams};
use crate::request_context::RequestContext;
use crate::{address, format};

/// Addresses on one page.
const GROUPS: usize = 10;

#[derive(Template)]
#[template(path = "studio/shared_addresses.html")]
struct GroupsPage {
    frame: Frame,
    drop_id: String,
    name: String,
    groups: ListPage<SharedAddress>,
    /// The refunds that were just requested.
    done: Option<BulkRefund>,
    error: Option<String>,
}

#[derive(Template)]
#[template(path = "studio/confirm_refunds.html")]
struct ConfirmPage {
    frame: Frame,
    drop_id: String,
    refund: BulkRefund,
}

/// The fields besides the repeated `order`. Only the form that confirms has them.
#[derive(Deserialize)]
struct Confirmation {
    amount: Option<u64>,
    currency: Option<String>,
}

impl GroupsPage {
    /// An address without its name, in one line.
    fn place(&self, address: &Address) -> String {
        address::lines(address)[1..].join(", ")
    }
}

pub async fn show(
    context: RequestContext,
    Path(id): Path<String>,
    Query(from): Query<PageParams>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    Page::render(&groups_page(&context, &id, from).await?)
}

async fn groups_page(context: &RequestContext, id: &str, from: PageParams) -> Result<GroupsPage, PageError> {
    let list = |page| op::ListSharedAddresses::new(id).with_query(page);
    let url = format!("/studio/drops/{}/shared-addresses", format::percent_encode(id));
    let groups = from.fetch(context, list, GROUPS, &url).await?;
    let drop = context.api().get(op::ReadDrop::new(id)).await?;
    Ok(GroupsPage { frame: context.frame(), name: drop_name(&drop), drop_id: drop.id, groups, done: None, error: None })
}

/// Shows what refunding the chosen orders costs, or refunds them once that amount is confirmed.
pub async fn refund(context: RequestContext, Path(id): Path<String>, form: UploadForm) -> Result<Page, PageError> {
    context.require_creator()?;
    let Confirmation { amount, currency } = form.parse()?;
    let orders = form.fields.into_iter().filter(|(name, _)| name == "order").map(|(_, id)| id).collect();
    let request = match amount.zip(currency) {
        Some((amount, currency)) => BulkRefundRequest::new(orders, Money { amount, currency }),
        None => BulkRefundRequest::dry_run(orders),
    };
    let is_dry_run = request.dry_run;
    let (status, done, error) = match context.api().request(op::RefundOrders::new(&id, request)).send().await {
        Ok(refund) if is_dry_run => return Page::render(&ConfirmPage { frame: context.frame(), drop_id: id, refund }),
        Ok(done) => (StatusCode::OK, Some(done), None),
        Err(error) => {
            (StatusCode::UNPROCESSABLE_ENTITY, None, Some(refusal(error, &[("order_ids", "shared-the-selection")])?))
        }
    };
    let page = groups_page(&context, &id, PageParams::default()).await?;
    Page::render_with_status(status, &GroupsPage { done, error, ..page })
}
