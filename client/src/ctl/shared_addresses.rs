//! `sales shared-addresses`

use clap::Args;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;
use super::paging::{PageFlags, print_next_cursor};

#[derive(Debug, Args)]
pub struct SharedAddressesArgs {
    /// Only this drop, also its shipped orders
    #[arg(long, value_name = "ID")]
    drop: Option<String>,
    #[command(flatten)]
    page: PageFlags,
}

pub async fn list(
    context: &Context,
    SharedAddressesArgs { drop, page }: SharedAddressesArgs,
) -> Result<Exit, CommandError> {
    let drop = drop.as_deref();
    let page = Page { limit: Some(page.limit), cursor: page.cursor, consistency: None };
    let what = format!("the shared addresses of {} cannot be listed", drop.unwrap_or("your drops"));
    let list = context
        .signed_in(&what, async |client| match drop {
            Some(id) => client.call(op::ListSharedAddresses::new(id).with_query(page.clone())).large().await,
            None => client.call(op::ListOwnSharedAddresses::new().with_query(page.clone())).large().await,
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
