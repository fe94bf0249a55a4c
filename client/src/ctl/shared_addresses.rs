//! `drop shared-addresses` and `drop refund`, and for all drops `sales shared-addresses`.

use clap::Args;
use livedrop_proto::rest::list::Page;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;
use super::paging::{PageFlags, print_next_cursor};
use super::sales::bulk_refund::{self, BulkRefundArgs};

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
    let RefundOrdersArgs { id, orders, dry_run } = args;
    bulk_refund::run(context, BulkRefundArgs { orders, drop: Some(id), dry_run, ..BulkRefundArgs::default() }).await
}
