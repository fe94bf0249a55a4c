//! `payments`

mod audit;
mod self_test;
mod stuck;

use clap::Subcommand;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::payments::{Movement, MovementKind, PaymentLine, PaymentStage};

use super::context::Context;
use super::error::{CommandError, Exit};
use super::money;
use super::order::status_word;
use super::paging::{PageFlags, print_next_cursor};

#[derive(Debug, Subcommand)]
pub enum Command {
    /// List payments and their orders, oldest first (operators)
    List(PageFlags),
    /// List the payments that wait for the gateway, and since when (operators)
    Open(PageFlags),
    /// Send an order's undeliverable refund to the gateway again (the seller, or operators)
    Retry(stuck::RetryArgs),
    /// Record how an abandoned payment or a dispute has ended, if Stripe does not tell the shop (operators)
    Settle(stuck::SettleArgs),
    /// List the charges of the sandbox gateway, oldest first (operators)
    Ledger(PageFlags),
    /// Check that charged = confirmed + refunded, and list the gateway's charges that no order has (operators)
    Audit(audit::AuditArgs),
    /// Try payments, refunds and webhooks in Stripe's test mode, without changing the shop (operators)
    SelfTest(self_test::SelfTestArgs),
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    match command {
        Command::List(page) => list(context, page).await,
        Command::Open(page) => open(context, page).await,
        Command::Retry(args) => stuck::retry(context, args).await,
        Command::Settle(args) => stuck::settle(context, args).await,
        Command::Ledger(page) => ledger(context, page).await,
        Command::Audit(args) => audit::run(context, &args).await,
        Command::SelfTest(args) => self_test::run(context, args).await,
    }
}

async fn list(context: &Context, page: PageFlags) -> Result<Exit, CommandError> {
    let page = Page { limit: Some(page.limit), cursor: page.cursor, consistency: None };
    let what = "the payments cannot be listed";
    let list = context
        .signed_in(what, async |client| client.call(op::ListPayments::new().with_query(page.clone())).await)
        .await?;
    let row = |line: &PaymentLine| {
        vec![
            line.order_id.clone(),
            status_word(line.order_status).to_owned(),
            stage_word(line.stage).to_owned(),
            money::show(&line.amount),
            money::show(&line.charged),
            money::show(&line.refunded),
            line.intent_id.clone().unwrap_or_else(|| "-".to_owned()),
        ]
    };
    let rows = list.items.iter().map(row).collect();
    let header = ["ORDER", "STATUS", "PAYMENT", "AMOUNT", "CHARGED", "REFUNDED", "INTENT"];
    context.output.list(&list, &header, rows)?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(Exit::Ok)
}

async fn open(context: &Context, page: PageFlags) -> Result<Exit, CommandError> {
    let page = Page { limit: Some(page.limit), cursor: page.cursor, consistency: None };
    let what = "the open payments cannot be listed";
    let list = context
        .signed_in(what, async |client| client.call(op::ListOpenPayments::new().with_query(page.clone())).await)
        .await?;
    let row = |line: &PaymentLine| {
        let stage = if line.open { stage_word(line.stage) } else { "refund undeliverable" }.to_owned();
        vec![
            line.order_id.clone(),
            stage,
            money::show(&line.amount),
            line.waits_since.map_or_else(|| "-".to_owned(), |since| since.to_string()),
            line.intent_id.clone().unwrap_or_else(|| "-".to_owned()),
        ]
    };
    let header = ["ORDER", "PAYMENT", "AMOUNT", "WAITS SINCE", "INTENT"];
    context.output.list(&list, &header, list.items.iter().map(row).collect())?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(Exit::Ok)
}

async fn ledger(context: &Context, page: PageFlags) -> Result<Exit, CommandError> {
    let page = Page { limit: Some(page.limit), cursor: page.cursor, consistency: None };
    let what = "the ledger cannot be read";
    let list = context
        .signed_in(what, async |client| client.call(op::ListSandboxLedger::new().with_query(page.clone())).await)
        .await?;
    let row = |line: &Movement| {
        let kind = match line.kind {
            MovementKind::Charge => "charge",
            MovementKind::Refund => "refund",
        };
        vec![
            line.at.to_string(),
            kind.to_owned(),
            money::show(&line.amount),
            line.order_id.clone(),
            line.intent_id.clone(),
        ]
    };
    let rows = list.items.iter().map(row).collect();
    context.output.list(&list, &["AT", "WHAT", "AMOUNT", "ORDER", "INTENT"], rows)?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(Exit::Ok)
}

fn stage_word(stage: PaymentStage) -> &'static str {
    match stage {
        PaymentStage::Creating => "creating",
        PaymentStage::Confirming => "confirming",
        PaymentStage::Acting => "acting",
        PaymentStage::Unknown => "unknown",
        PaymentStage::Cancelling => "cancelling",
        PaymentStage::Charged => "charged",
        PaymentStage::Closed => "closed",
        PaymentStage::Abandoned => "abandoned",
    }
}
