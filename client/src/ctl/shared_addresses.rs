//! `drop shared-addresses` and `drop refund`, and the same for all drops: `sales shared-addresses` and `sales refund-orders`.

use clap::Args;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::shared_addresses::{BulkRefund, BulkRefundRequest};

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;
use super::product::{PageFlags, print_next_cursor};
use super::{money, prompt};

#[derive(Debug, Args)]
pub struct SharedAddressesArgs {
    /// The drop
    id: String,
    #[command(flatten)]
    page: PageFlags,
}

#[derive(Debug, Args)]
pub struct RefundOrdersArgs {
    /// The drop
    id: String,
    #[command(flatten)]
    selection: Selection,
}

#[derive(Debug, Args)]
pub struct Selection {
    /// The ids of at most 200 orders
    #[arg(required = true, value_name = "ORDER")]
    orders: Vec<String>,
    /// Only show what would be refunded
    #[arg(long)]
    dry_run: bool,
}

pub async fn list(
    context: &Context,
    SharedAddressesArgs { id, page }: SharedAddressesArgs,
) -> Result<Exit, CommandError> {
    list_of(context, Some(&id), page).await
}

/// Without a drop, the unshipped orders of all.
pub async fn list_of(context: &Context, drop: Option<&str>, page: PageFlags) -> Result<Exit, CommandError> {
    let page = Page { limit: Some(page.limit), cursor: page.cursor, consistency: None };
    let what = format!("the shared addresses of {} cannot be listed", drop.unwrap_or("your drops"));
    let list = context
        .signed_in(&what, async |client| match drop {
            Some(id) => client.shared_addresses(id, &page).await,
            None => client.own_shared_addresses(&page).await,
        })
        .await?;
    let mut rows = Vec::new();
    for (number, group) in (1..).zip(&list.items) {
        for order in &group.orders {
            let address = &order.address;
            let line2 = address.line2.as_ref().map(|line| format!(", {line}")).unwrap_or_default();
            let first = || (order.product_name.clone().unwrap_or_default(), order.quantity);
            let (product, units) =
                super::delivery::list_units(&order.lines, |line| line.units_left()).unwrap_or_else(first);
            rows.push(vec![
                format!("{number}"),
                order.order_id.clone(),
                order.buyer_id.clone(),
                units.to_string(),
                if order.shipped_at.is_some() { "yes" } else { "no" }.to_owned(),
                address.name.clone(),
                format!("{}{line2}, {} {}, {}", address.line1, address.postal_code, address.city, address.country),
                product,
            ]);
        }
        if group.order_count > group.orders.len() as u64 {
            print_note(&format!("Group {number} has {} orders; {} are listed.", group.order_count, group.orders.len()));
        }
    }
    context.output.list(&list, &["GROUP", "ORDER", "BUYER", "UNITS", "SHIPPED", "NAME", "ADDRESS", "PRODUCT"], rows)?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(Exit::Ok)
}

pub async fn refund(context: &Context, args: RefundOrdersArgs) -> Result<Exit, CommandError> {
    refund_of(context, Some(&args.id), args.selection).await
}

/// Without a drop, the orders may be of any.
pub async fn refund_of(context: &Context, drop: Option<&str>, args: Selection) -> Result<Exit, CommandError> {
    let what = format!("the orders of {} cannot be refunded", drop.unwrap_or("your drops"));
    let send = async |request: BulkRefundRequest| {
        let refund = context
            .signed_in(&what, async |client| match drop {
                Some(id) => client.refund_orders(id, &request).await,
                None => client.refund_sales(&request).await,
            })
            .await?;
        for order in &refund.skipped {
            print_note(&format!("{} is skipped: {}", order.order_id, order.detail));
        }
        Ok::<BulkRefund, CommandError>(refund)
    };
    let mut refund = send(BulkRefundRequest::dry_run(args.orders.clone())).await?;
    let mut is_complete = refund.skipped.is_empty();
    if !args.dry_run && !refund.order_ids.is_empty() {
        let (amount, orders, units) = (money::show(&refund.amount), refund.order_ids.len(), refund.units);
        prompt::confirm(context, &format!("Refund {amount} and restock (orders: {orders}, units: {units})?"))?;
        refund = send(BulkRefundRequest::new(refund.order_ids, refund.amount)).await?;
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
