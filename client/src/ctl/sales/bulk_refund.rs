//! `sales refund-orders`

use clap::Args;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::list::{LIMIT_MAX, Page};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sales::{ListSales, SaleFilter, SalesQuery};
use livedrop_proto::rest::shared_addresses::{BulkRefund, BulkRefundRequest, ORDERS_MAX};

use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, Exit};
use crate::ctl::output::print_note;
use crate::ctl::{money, prompt};

const WHAT: &str = "the orders cannot be refunded";

#[derive(Debug, Args)]
pub struct BulkRefundArgs {
    /// The ids of the orders [default: all that have the item]
    #[arg(required_unless_present_any = ["sku", "product"], value_name = "ORDER")]
    pub orders: Vec<String>,
    /// Only orders of this drop, with its early access
    #[arg(long, value_name = "ID")]
    pub drop: Option<String>,
    /// Refund only this item of the drop, also where it was shipped. Safe to repeat
    #[arg(long, requires = "drop")]
    pub sku: Option<String>,
    /// Refund only this product, in all its variants. Safe to repeat
    #[arg(long, value_name = "ID")]
    pub product: Option<String>,
    /// Whether the units can be sold again [default: true for whole orders, false for an item]
    #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    pub restock: Option<bool>,
    /// Only show what would be refunded
    #[arg(long)]
    pub dry_run: bool,
}

impl BulkRefundArgs {
    fn restocks(&self) -> bool {
        self.restock.unwrap_or(self.sku.is_none() && self.product.is_none())
    }
}

pub async fn run(context: &Context, args: BulkRefundArgs) -> Result<Exit, CommandError> {
    let orders = if args.orders.is_empty() { orders_with_item(context, &args).await? } else { args.orders.clone() };
    let mut batches = Vec::new();
    for ids in orders.chunks(ORDERS_MAX) {
        batches.push(send(context, &args, BulkRefundRequest::dry_run(ids.to_vec())).await?);
    }
    if batches.is_empty() {
        print_note("no order has any of this item left to refund");
        return Ok(Exit::Ok);
    }

    let mut refund = sum(&batches)?;
    let mut is_complete = refund.skipped.is_empty();
    if !args.dry_run && !refund.order_ids.is_empty() {
        let amount = money::show(&refund.amount);
        let restock = if args.restocks() { " and restock" } else { "" };
        let count = refund.order_ids.len();
        prompt::confirm(context, &format!("Refund {amount}{restock} (orders: {count}, units: {})?", refund.units))?;

        for batch in batches.iter_mut().filter(|batch| !batch.order_ids.is_empty()) {
            let request = BulkRefundRequest::new(batch.order_ids.clone(), batch.amount.clone());
            *batch = send(context, &args, request).await?;
        }
        refund = sum(&batches)?;
        is_complete &= refund.skipped.is_empty();
    }

    let fields = vec![
        ("orders", refund.order_ids.len().to_string()),
        ("units", refund.units.to_string()),
        (if args.dry_run { "would refund" } else { "refunding" }, money::show(&refund.amount)),
    ];
    context.output.record(&refund, fields)?;
    Ok(if is_complete { Exit::Ok } else { Exit::Failed })
}

/// The orders in which some units of the item are not refunded yet.
async fn orders_with_item(context: &Context, args: &BulkRefundArgs) -> Result<Vec<String>, CommandError> {
    let query = SalesQuery::builder()
        .status(SaleFilter::Confirmed)
        .maybe_drop_id(args.drop.clone())
        .maybe_sku(args.sku.clone())
        .maybe_product_id(args.product.clone())
        .build();
    let mut page = Page { consistency: Some(Consistency::Linearizable), ..Page::first(LIMIT_MAX) };

    let mut ids = Vec::new();
    loop {
        let list = context
            .signed_in(WHAT, async |client| {
                client.call(op::ListSales::new().with_query(ListSales::new(page.clone(), query.clone()))).await
            })
            .await?;
        for sale in list.items {
            if sale.lines.iter().any(|line| query.asks_for(line) && line.units_left() > 0) {
                ids.push(sale.id);
            }
        }
        if list.next_cursor.is_none() {
            return Ok(ids);
        }
        page.cursor = list.next_cursor;
    }
}

async fn send(
    context: &Context,
    args: &BulkRefundArgs,
    request: BulkRefundRequest,
) -> Result<BulkRefund, CommandError> {
    let mut request = request.of_item(args.sku.clone(), args.product.clone());
    request.restock = args.restock;
    let refund = context
        .signed_in(WHAT, async |client| match &args.drop {
            Some(id) => client.call(op::RefundOrders::new(id, request.clone())).await,
            None => client.call(op::RefundSales::new(request.clone())).await,
        })
        .await?;

    for order in &refund.skipped {
        print_note(&format!("{} is skipped: {}", order.order_id, order.detail));
    }
    Ok(refund)
}

/// Adds up at least one batch.
fn sum(batches: &[BulkRefund]) -> Result<BulkRefund, CommandError> {
    let mut total = batches[0].clone();
    for batch in &batches[1..] {
        if batch.amount.currency != total.amount.currency {
            return Err(CommandError::new(Exit::Usage, WHAT, "they have several currencies", "choose one with --drop"));
        }
        total.amount.amount += batch.amount.amount;
        total.units += batch.units;
        total.order_ids.extend_from_slice(&batch.order_ids);
        total.skipped.extend_from_slice(&batch.skipped);
    }
    Ok(total)
}
