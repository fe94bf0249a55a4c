//! `sales customers`, and the commands of `follow` that are about email addresses and single followers.

use std::path::PathBuf;

use clap::Args;
use livedrop_proto::rest::audience::{Customer, CustomerTotal, EmailShare, Follower};
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::download::{self, CsvStyle};
use super::error::CommandError;
use super::money;
use super::paging::{PageFlags, print_next_cursor};
use super::sales::latest;

#[derive(Debug, Args)]
pub struct PeopleArgs {
    /// Write all of them to this file as CSV, or as a workbook if it ends in .xlsx; - is standard output
    #[arg(long, visible_alias = "file", value_name = "FILE", conflicts_with = "cursor")]
    csv: Option<PathBuf>,
    #[command(flatten)]
    page: PageFlags,
}

pub async fn customers(context: &Context, PeopleArgs { csv, page }: PeopleArgs) -> Result<(), CommandError> {
    let what = "your customers cannot be listed";
    if let Some(file) = csv {
        return download::save(context, what, &file, CsvStyle::ForExcel, op::ExportCustomers::new).await;
    }
    let page = latest(page);
    let list = context
        .signed_in(what, async |client| client.call(op::ListCustomers::new().with_query(page.clone())).await)
        .await?;
    let total = |total: &CustomerTotal| {
        let amount = money::show(&total.amount);
        if total.livemode { amount } else { format!("{amount} (test)") }
    };
    let row = |customer: &Customer| {
        let totals: Vec<String> = customer.totals.iter().map(total).collect();
        vec![
            customer.id.clone(),
            customer.orders.to_string(),
            totals.join(", "),
            or_dash(customer.email.as_deref()),
            or_dash(customer.name.as_deref()),
        ]
    };
    context.output.list(
        &list,
        &["CUSTOMER", "ORDERS", "TOTAL", "EMAIL", "NAME"],
        list.items.iter().map(row).collect(),
    )?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(())
}

pub async fn followers(context: &Context, PeopleArgs { csv, page }: PeopleArgs) -> Result<(), CommandError> {
    let what = "your followers cannot be listed";
    if let Some(file) = csv {
        return download::save(context, what, &file, CsvStyle::ForExcel, op::ExportFollowers::new).await;
    }
    let page = latest(page);
    let list = context
        .signed_in(what, async |client| client.call(op::ListFollowerDetails::new().with_query(page.clone())).await)
        .await?;
    let row = |follower: &Follower| {
        vec![
            follower.id.clone(),
            follower.followed_at.to_string(),
            or_dash(follower.email.as_deref()),
            or_dash(follower.name.as_deref()),
        ]
    };
    context.output.list(&list, &["FOLLOWER", "SINCE", "EMAIL", "NAME"], list.items.iter().map(row).collect())?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(())
}

pub async fn check(context: &Context, account: &str) -> Result<(), CommandError> {
    let what = format!("{account} cannot be shown as your follower");
    let follower = context.signed_in(&what, async |client| client.call(op::ReadFollower::new(account)).await).await?;
    let fields = vec![
        ("follower", follower.id.clone()),
        ("since", follower.followed_at.to_string()),
        ("name", or_dash(follower.name.as_deref())),
        ("email", or_dash(follower.email.as_deref())),
    ];
    Ok(context.output.record(&follower, fields)?)
}

pub async fn email_shares(context: &Context) -> Result<(), CommandError> {
    let what = "the creators who see your email address cannot be listed";
    let list = context.signed_in(what, async |client| client.call(op::ListEmailShares::new()).await).await?;
    let row = |share: &EmailShare| vec![share.creator_id.clone(), share.shared_at.to_string()];
    Ok(context.output.list(&list, &["CREATOR", "SINCE"], list.items.iter().map(row).collect())?)
}

fn or_dash(text: Option<&str>) -> String {
    text.unwrap_or("-").to_owned()
}
