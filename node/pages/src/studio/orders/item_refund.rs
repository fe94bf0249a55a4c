//! Refunds an item for all its buyers, after a preview.
//!
//! The page shows what is left to refund, also after the confirmation. So it tells the truth after a second press, an
//! interruption or a refund in another window.

use std::collections::BTreeMap;

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::list::Page as ListPage;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::sales::{ListSales, Sale, SaleFilter};
use livedrop_proto::rest::shared_addresses::{BulkRefund, BulkRefundRequest, ORDERS_MAX, SkippedOrder};
use livedrop_proto::rest::{Consistency, Money};
use serde::Deserialize;

use super::item::FollowedItem;
use super::item_sale;
use super::query::{Found, read_up_to};
use super::row::{OrderRow, add_pictures, items_left};
use super::scope::Scope;
use crate::forms::form::UploadForm;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::standing::takes_outside_payments;
use crate::{t, text};

const PATH: &str = "/studio/orders/refund";
/// The most orders that one confirmation is for. Their ids fit into the body of a form.
const ORDERS_PER_PAGE: usize = 1_000;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Params {
    /// Set to leave out the buyers who have got the item.
    waiting: String,
    restock: String,
    off_sale: String,
    /// Set after a confirmation.
    done: String,
}

#[derive(Template)]
#[template(path = "studio/orders/item_refund.html")]
struct PreviewPage {
    frame: Frame,
    scope: Scope,
    params: Params,
    followed: FollowedItem,
    /// One for each request to the API, which takes a limited number of orders of one currency.
    batches: Vec<BulkRefund>,
    rows: Vec<OrderRow>,
    skipped: Vec<SkippedOrder>,
    /// Whether some buyers have got the item, and others wait for it.
    is_mixed: bool,
    can_restock: bool,
    is_on_sale: bool,
    more: Option<String>,
    may_be_paid_outside: bool,
}

impl PreviewPage {
    fn amount(&self) -> String {
        let mut sums: BTreeMap<&str, u64> = BTreeMap::new();
        for batch in &self.batches {
            *sums.entry(batch.amount.currency.as_str()).or_default() += batch.amount.amount;
        }
        let show = |(currency, amount): (&str, u64)| format::money(&Money { amount, currency: currency.to_owned() });
        sums.into_iter().map(show).collect::<Vec<_>>().join(" + ")
    }

    fn units(&self) -> u64 {
        self.batches.iter().map(|batch| batch.units).sum()
    }

    fn title(&self) -> String {
        if self.batches.is_empty() {
            return t("refund-item").to_owned();
        }
        text("refund-confirm-title").with("amount", self.amount()).to_string()
    }

    fn item_url(&self, path: &str) -> String {
        self.scope.whole_item().url(path, &[])
    }

    fn tab_url(&self, waiting: &str) -> String {
        self.scope.url(PATH, &[("waiting", waiting)])
    }

    /// The values that [`parse_batch`] reads.
    fn batch_fields(&self) -> Vec<String> {
        let field = |batch: &BulkRefund| {
            format!("{} {} {}", batch.amount.amount, batch.amount.currency, batch.order_ids.join(" "))
        };
        self.batches.iter().map(field).collect()
    }
}

pub async fn show(
    context: RequestContext,
    Query(scope): Query<Scope>,
    Query(params): Query<Params>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let scope = scope.whole_item().at(&scope.cursor);
    let Some(followed) = FollowedItem::load(&context, &scope).await? else {
        return Ok(Page::redirect("/studio/orders"));
    };

    let Found { items: mut sales, next_cursor } = read_unrefunded(&context, &scope).await?;
    let is_mixed = sales.iter().any(is_waiting) && !sales.iter().all(is_waiting);
    if !params.waiting.is_empty() {
        sales.retain(is_waiting);
    }

    let mut batches = dry_run(&context, &scope, &sales).await?;
    let skipped: Vec<SkippedOrder> = batches.iter().flat_map(|batch| batch.skipped.clone()).collect();
    batches.retain(|batch| !batch.order_ids.is_empty());
    sales.retain(|sale| skipped.iter().all(|order| order.order_id != sale.id));

    let mut rows = Vec::new();
    for sale in &sales {
        rows.push(OrderRow { items: items_left(&sale.lines), ..OrderRow::new(sale, context.now()) });
    }
    add_pictures(&context, &mut rows).await;
    let is_on_sale = !item_sale::find(&context, &scope).await?.is_empty();

    Page::render(&PreviewPage {
        may_be_paid_outside: takes_outside_payments(&context).await?,
        frame: context.frame().with_linked_styles(),
        more: next_cursor.map(|cursor| scope.at(&cursor).url(PATH, &[("waiting", &params.waiting)])),
        can_restock: sales.iter().any(|sale| sale.lines.iter().all(|line| line.delivered_units.is_none())),
        scope,
        params,
        followed,
        batches,
        rows,
        skipped,
        is_mixed,
        is_on_sale,
    })
}

/// The orders that have units of the item left, each with only those lines.
async fn read_unrefunded(context: &RequestContext, scope: &Scope) -> Result<Found<Sale>, PageError> {
    let query = scope.to_query(Some(SaleFilter::Confirmed));
    // No buyer may be missed because this node lags.
    let list = |page| {
        let latest = ListPage { consistency: Some(Consistency::Linearizable), ..page };
        op::ListSales::new().with_query(ListSales::new(latest, query.clone()))
    };
    let mut found = read_up_to(context, list, &scope.cursor, ORDERS_PER_PAGE).await?;

    for sale in &mut found.items {
        sale.lines.retain(|line| query.asks_for(line) && line.units_left() > 0);
    }
    found.items.retain(|sale| !sale.lines.is_empty());
    Ok(found)
}

fn is_waiting(sale: &Sale) -> bool {
    sale.lines.iter().any(|line| line.owed_units.is_some())
}

async fn dry_run(context: &RequestContext, scope: &Scope, sales: &[Sale]) -> Result<Vec<BulkRefund>, PageError> {
    let mut by_currency: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for sale in sales {
        by_currency.entry(sale.amount.currency.clone()).or_default().push(sale.id.clone());
    }

    let mut batches = Vec::new();
    for ids in by_currency.into_values() {
        for chunk in ids.chunks(ORDERS_MAX) {
            batches.push(send(context, scope, BulkRefundRequest::dry_run(chunk.to_vec())).await?);
        }
    }
    Ok(batches)
}

async fn send(context: &RequestContext, scope: &Scope, request: BulkRefundRequest) -> Result<BulkRefund, PageError> {
    let query = scope.to_query(None);
    context.api().request(op::RefundSales::new(request.of_item(query.sku, query.product_id))).send().await
}

/// Refunds only the orders that the preview has shown, and for no more than its sum.
pub async fn submit(context: RequestContext, form: UploadForm) -> Result<Page, PageError> {
    context.require_creator()?;
    let scope = Scope::of_fields(&form.fields);
    let params: Params = form.parse()?;
    // Without an item, the API would refund the whole orders.
    if !scope.has_item() {
        return Err(PageError::not_found());
    }

    let mut requests = Vec::new();
    for (name, value) in &form.fields {
        if name == "batch" {
            requests.push(parse_batch(value).ok_or_else(|| PageError::InvalidForm(name.clone()))?);
        }
    }

    if !params.off_sale.is_empty() && params.restock.is_empty() {
        item_sale::stop(&context, &scope).await?;
    }
    for request in requests {
        // If a sum has grown, nothing of it is refunded, and the next preview shows it.
        if let Err(error) = send(&context, &scope, request.with_restock(!params.restock.is_empty())).await
            && error.code() != Some(code::WRONG_STATUS)
        {
            return Err(error);
        }
    }
    Ok(Page::redirect(&scope.url(PATH, &[("waiting", params.waiting.as_str()), ("done", "1")])))
}

/// Reads an amount in minor units, its currency and the ids of orders, with spaces between them.
fn parse_batch(value: &str) -> Option<BulkRefundRequest> {
    let mut words = value.split(' ');
    let amount = words.next()?.parse().ok()?;
    let currency = words.next()?.to_owned();
    Some(BulkRefundRequest::new(words.map(str::to_owned).collect(), Money { amount, currency }))
}
