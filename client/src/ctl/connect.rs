//! `connect`

use std::time::Duration;

use clap::Subcommand;
use livedrop_proto::input::{format_percent, parse_percent};
use livedrop_proto::rest::connect::{
    ConnectedAccount, CreatorFee, FEE_BASIS_POINTS_MAX, PaymentRoute, SellerPayments, StartOnboarding,
};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::money;
use super::output::print_note;
use super::paging::{PageFlags, print_next_cursor};

/// The node waits for up to two calls of Stripe.
const STRIPE_TIMEOUT: Duration = Duration::from_secs(30);

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Show the current status of your Stripe account, and your fee
    Status {
        /// Show this creator's last known status instead (operators)
        #[arg(long, value_name = "ID")]
        creator: Option<String>,
    },
    /// Create your Stripe account unless you have one, and print a single-use link to set it up
    Onboard {
        /// Where you or your business are based, such as DE
        #[arg(long, value_name = "CODE")]
        country: String,
    },
    /// List creators' Stripe accounts (operators)
    Accounts(PageFlags),
    /// Set the fee of a creator's future drops (operators)
    SetFee {
        /// The creator's account id
        creator: String,
        /// The rate, such as 2.5
        #[arg(long, value_parser = parse_basis_points, required_unless_present = "default", conflicts_with = "default")]
        percent: Option<u32>,
        /// Use the shop's rate again
        #[arg(long)]
        default: bool,
    },
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    let what = "the payment status cannot be shown";
    let payments = match command {
        Command::Status { creator: None } => {
            context
                .signed_in(what, async |client| {
                    client.call(op::RefreshSellerPayments::new()).timeout(STRIPE_TIMEOUT).await
                })
                .await?
        }
        Command::Status { creator: Some(id) } => {
            context.signed_in(what, async |client| client.call(op::ReadCreatorPayments::new(&id)).await).await?
        }
        Command::SetFee { creator, percent, .. } => {
            context
                .signed_in("the fee cannot be set", async |client| {
                    client.call(op::SetCreatorFee::new(&creator, CreatorFee::new(percent))).await
                })
                .await?
        }
        Command::Onboard { country } => {
            return onboard(context, livedrop_proto::input::country::find(&country).unwrap_or(&country)).await;
        }
        Command::Accounts(page) => return list_accounts(context, page).await,
    };
    context.output.record(&payments, fields(&payments))?;
    Ok(Exit::Ok)
}

async fn onboard(context: &Context, country: &str) -> Result<Exit, CommandError> {
    let link = context
        .signed_in("onboarding cannot start", async |client| {
            client.call(op::StartOnboarding::new(StartOnboarding::new(country))).timeout(STRIPE_TIMEOUT).await
        })
        .await?;
    context.output.record(&link, vec![("account", link.account_id.clone()), ("link", link.url.clone())])?;
    print_note("open the link now and do not share it; afterwards run `livedropctl connect status`");
    Ok(Exit::Ok)
}

async fn list_accounts(context: &Context, page: PageFlags) -> Result<Exit, CommandError> {
    let page = Page { limit: Some(page.limit), cursor: page.cursor, consistency: None };
    let what = "the accounts cannot be listed";
    let list = context
        .signed_in(what, async |client| client.call(op::ListConnectedAccounts::new().with_query(page.clone())).await)
        .await?;
    let row = |account: &ConnectedAccount| {
        let ConnectedAccount { id, creator_id, country, status, checked_at, .. } = account.clone();
        vec![id, creator_id, country, status.name().to_owned(), checked_at.to_string()]
    };
    let header = ["ACCOUNT", "CREATOR", "COUNTRY", "STATUS", "CHECKED"];
    context.output.list(&list, &header, list.items.iter().map(row).collect())?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(Exit::Ok)
}

fn fields(payments: &SellerPayments) -> Vec<(&'static str, String)> {
    let is_direct = payments.payment == PaymentRoute::Connect;
    let payee = match payments.payment {
        PaymentRoute::Connect => "the creator's Stripe account",
        PaymentRoute::Shop => "the shop",
        _ => "unknown",
    };
    let origin = if payments.has_own_fee { " (individual rate)" } else { "" };
    let mut fields = vec![
        ("buyers pay", payee.to_owned()),
        ("fee", format!("{}%{origin}", format_percent(payments.fee_basis_points * 10))),
    ];
    match &payments.account {
        Some(account) => {
            fields.push(("account", format!("{} ({})", account.id, account.country)));
            fields.push(("status", account.status.name().to_owned()));
            for book in account.sandbox_books.iter().flatten() {
                let [charged, refunded, fees] = [&book.charged, &book.refunded, &book.fees].map(money::show);
                fields.push(("sandbox", format!("{charged} charged, {refunded} refunded, {fees} in fees")));
            }
        }
        None if is_direct => {
            fields
                .push(("account", format!("none; `connect onboard` creates one in {}", payments.countries.join(", "))));
        }
        None => {}
    }
    for refund in &payments.open_refunds {
        let amount = money::show(&refund.amount);
        fields.push(("open refund", format!("{amount} for {} since {}", refund.order_id, refund.requested_at)));
    }
    fields
}

fn parse_basis_points(text: &str) -> Result<u32, String> {
    let thousandths = parse_percent(text).ok().filter(|rate| rate % 10 == 0 && rate / 10 <= FEE_BASIS_POINTS_MAX);
    thousandths.map(|rate| rate / 10).ok_or_else(|| "write a number from 0 to 50 with at most two decimals".to_owned())
}
