//! `earnings`

use std::path::PathBuf;

use clap::{Args, Subcommand};
use livedrop_proto::rest::earnings::{
    Balance, Earnings, EarningsTotals, ListEarnings, NewPayout, OfMonth, OfQuarter, Payout, signed_decimal,
};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::download::{self, CsvStyle};
use super::error::{CommandError, Exit};
use super::output::print_note;
use super::paging::{PageFlags, print_next_cursor};
use super::{journal, money, prompt};
use crate::call::FILE_TIMEOUT;
use crate::{Client, IdempotencyKey};

const TOTALS_COLUMNS: [&str; 10] =
    ["CURRENCY", "ORDERS", "SALES", "SHIPPING", "REFUNDS", "DISPUTES", "FEE", "NET", "TAX", "PAID DIRECTLY"];
const BALANCE_COLUMNS: [&str; 7] =
    ["CURRENCY", "EARNED", "PAID OUT", "OWED", "PENDING REFUNDS", "OPEN DISPUTES", "AVAILABLE"];
const PAYOUT_COLUMNS: [&str; 6] = ["NUMBER", "AMOUNT", "CURRENCY", "RECORDED AT", "VOIDED AT", "REFERENCE"];

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Show the earnings of a month, quarter or year, and what the operator owes
    Show(ReportArgs),
    /// Show the tax of a period by country, state and rate
    Taxes(ReportArgs),
    /// List the payments, refunds, lost disputes and corrections of a period, oldest first
    Journal {
        #[command(flatten)]
        report: ReportArgs,
        #[command(flatten)]
        page: PageFlags,
    },
    /// List the earnings of all creators in a quarter, and what each is owed now (operators)
    List(ListArgs),
    /// List recorded payouts, newest first
    Payouts {
        /// List the payouts to this creator instead of your own (operators)
        #[arg(long, value_name = "ID")]
        creator: Option<String>,
        #[command(flatten)]
        page: PageFlags,
    },
    /// Record a transfer that you have made to a creator; this moves no money (operators)
    RecordPayout(RecordArgs),
    /// Void a payout that was recorded by mistake, so that its amount is owed again (operators)
    VoidPayout {
        /// The creator's id
        creator: String,
        /// The number of the payout
        number: u64,
    },
}

#[derive(Debug, Args)]
pub struct ReportArgs {
    /// Of this creator instead of your own (operators)
    #[arg(long, value_name = "ID")]
    pub(super) creator: Option<String>,
    /// The month in the creator's time zone, such as 2026-11 [default: the current one]
    #[arg(long)]
    month: Option<String>,
    /// A quarter instead, such as 2026-Q4
    #[arg(long, conflicts_with = "month")]
    quarter: Option<String>,
    /// A year instead, such as 2026
    #[arg(long, conflicts_with_all = ["month", "quarter"])]
    year: Option<String>,
    /// Write the whole table to this file as CSV, or as a workbook if it ends in .xlsx; - is standard output
    #[arg(long, visible_alias = "file", value_name = "FILE")]
    pub(super) csv: Option<PathBuf>,
}

impl ReportArgs {
    pub(super) fn period(&self) -> OfMonth {
        match (&self.quarter, &self.year) {
            (Some(quarter), _) => OfMonth::whole_quarter(quarter),
            (None, Some(year)) => OfMonth::whole_year(year),
            (None, None) => OfMonth::new(self.month.as_deref()),
        }
    }

    pub(super) async fn read(&self, context: &Context, what: &str) -> Result<Earnings, CommandError> {
        let period = self.period();
        let read = async |client: Client| match &self.creator {
            Some(creator) => {
                client
                    .call(op::ReadCreatorEarnings::new(creator).with_query(period.clone()))
                    .timeout(FILE_TIMEOUT)
                    .await
            }
            None => client.call(op::ReadOwnEarnings::new().with_query(period.clone())).timeout(FILE_TIMEOUT).await,
        };
        context.signed_in(what, read).await
    }
}

#[derive(Debug, Args)]
pub struct ListArgs {
    /// The quarter, such as 2026-Q4 [default: the current one]
    #[arg(long)]
    quarter: Option<String>,
    /// Write the totals of all creators to this file as CSV, or as a workbook if it ends in .xlsx; - is standard output
    #[arg(long, visible_alias = "file", value_name = "FILE", conflicts_with_all = ["limit", "cursor"])]
    csv: Option<PathBuf>,
    #[command(flatten)]
    page: PageFlags,
}

#[derive(Debug, Args)]
pub struct RecordArgs {
    /// The creator's id
    creator: String,
    /// The amount that was transferred, such as 1250.50
    #[arg(long)]
    amount: String,
    /// Its currency, such as EUR
    #[arg(long, value_name = "CODE")]
    currency: String,
    /// Identifies the transfer, such as the bank's transaction id; the creator sees it, so give no bank details
    #[arg(long, value_name = "TEXT")]
    reference: String,
    /// Fail if a payout was recorded or voided since `earnings show` printed this version [default: the current one]
    #[arg(long, value_name = "VERSION")]
    payouts_version: Option<u64>,
    /// Record it even if it is more than is owed
    #[arg(long)]
    allow_overpayment: bool,
    /// The idempotency key: repeating the command with the same key records only once [default: a random one]
    #[arg(long)]
    key: Option<IdempotencyKey>,
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    match command {
        Command::Show(args) => show(context, args).await?,
        Command::Taxes(args) => journal::taxes(context, args).await?,
        Command::Journal { report, page } => journal::list(context, report, page).await?,
        Command::List(args) => list(context, args).await?,
        Command::Payouts { creator, page } => list_payouts(context, creator.as_deref(), page).await?,
        Command::RecordPayout(args) => record_payout(context, args).await?,
        Command::VoidPayout { creator, number } => {
            prompt::confirm(context, &format!("Void payout {number} to {creator}?"))?;
            let what = format!("payout {number} to {creator} cannot be voided");
            let payout = context
                .signed_in(&what, async |client| client.call(op::VoidPayout::new(&creator, &number.to_string())).await)
                .await?;
            context.output.list(&payout, &PAYOUT_COLUMNS, vec![payout_row(&payout)])?;
        }
    }
    Ok(Exit::Ok)
}

async fn show(context: &Context, args: ReportArgs) -> Result<(), CommandError> {
    let what = "the earnings cannot be read";
    if let Some(file) = &args.csv {
        let Some(creator) = &args.creator else {
            let export = || op::ExportOwnEarnings::new().with_query(args.period());
            return download::save(context, what, file, CsvStyle::Plain, export).await;
        };
        let export = || op::ExportCreatorEarnings::new(creator).with_query(args.period());
        return download::save(context, what, file, CsvStyle::Plain, export).await;
    }

    let earnings = args.read(context, what).await?;
    if !context.output.is_table() {
        return Ok(context.output.json(&earnings)?);
    }
    print_period("Earnings", &earnings);
    context.output.list(&earnings, &TOTALS_COLUMNS, earnings.totals.iter().map(totals_row).collect())?;
    if !earnings.balances.is_empty() {
        print_note(&format!("\nBalance with the operator (payouts version {}):", earnings.payouts_version));
        context.output.list(&earnings, &BALANCE_COLUMNS, earnings.balances.iter().map(balance_row).collect())?;
    }
    warn_of_assumed_mode(earnings.orders_of_assumed_mode);
    Ok(())
}

async fn list(context: &Context, ListArgs { quarter, csv, page }: ListArgs) -> Result<(), CommandError> {
    let (what, quarter) = ("the earnings cannot be listed", quarter.as_deref());
    if let Some(file) = csv {
        let export = || op::ExportEarnings::new().with_query(OfQuarter::new(quarter));
        return download::save(context, what, &file, CsvStyle::Plain, export).await;
    }
    let page = Page { limit: Some(page.limit), cursor: page.cursor, consistency: None };
    let list = context
        .signed_in(what, async |client| {
            client
                .call(op::ListEarnings::new().with_query(ListEarnings::new(page.clone(), quarter)))
                .timeout(FILE_TIMEOUT)
                .await
        })
        .await?;
    let columns = [&["CREATOR"][..], &TOTALS_COLUMNS, &["OWED NOW", "NAME"]].concat();
    context.output.list(&list, &columns, list.items.iter().flat_map(creator_rows).collect())?;
    warn_of_assumed_mode(list.items.iter().map(|earnings| earnings.orders_of_assumed_mode).sum());
    print_next_cursor(list.next_cursor.as_deref());
    Ok(())
}

async fn list_payouts(context: &Context, creator: Option<&str>, page: PageFlags) -> Result<(), CommandError> {
    let page = Page { limit: Some(page.limit), cursor: page.cursor, consistency: None };
    let read = async |client: Client| match creator {
        Some(creator) => client.call(op::ListCreatorPayouts::new(creator).with_query(page.clone())).await,
        None => client.call(op::ListOwnPayouts::new().with_query(page.clone())).await,
    };
    let list = context.signed_in("the payouts cannot be listed", read).await?;
    context.output.list(&list, &PAYOUT_COLUMNS, list.items.iter().map(payout_row).collect())?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(())
}

async fn record_payout(context: &Context, args: RecordArgs) -> Result<(), CommandError> {
    let (creator, key) = (args.creator, args.key.unwrap_or_else(IdempotencyKey::random));
    let what = format!("the payout to {creator} cannot be recorded (key {key})");
    let amount = money::read(&args.amount, &args.currency.to_ascii_uppercase());
    let amount = amount.map_err(|error| CommandError::new(Exit::Usage, &what, error, "correct --amount"))?;
    let earnings = context
        .signed_in(&what, async |client| {
            client.call(op::ReadCreatorEarnings::new(&creator)).timeout(FILE_TIMEOUT).await
        })
        .await?;
    let balances = earnings.balances.iter().filter(|balance| balance.currency == amount.currency);
    for Balance { currency, livemode, owed, .. } in balances {
        print_note(&format!("Owed now: {} {}", signed_decimal(*owed, currency), funds(currency, *livemode)));
    }
    prompt::confirm(context, &format!("Record a payout of {} to {}?", money::show(&amount), earnings.creator_name))?;
    let version = args.payouts_version.map_or(earnings.payouts_version, Into::into);
    let mut payout = NewPayout::new(amount, args.reference);
    payout.allow_overpayment = args.allow_overpayment;
    let etag = format!("\"{version}\"");
    let record = async |client: Client| {
        client
            .call(op::RecordPayout::new(&creator, payout.clone()))
            .key(&key)
            .if_match(&etag)
            .timeout(FILE_TIMEOUT)
            .await
    };
    let payout = context.signed_in(&what, record).await?;
    Ok(context.output.list(&payout, &PAYOUT_COLUMNS, vec![payout_row(&payout)])?)
}

pub(super) fn print_period(title: &str, earnings: &Earnings) {
    let zone = earnings.time_zone.as_deref().unwrap_or("UTC");
    let state = if earnings.period_closed { ", final" } else { "" };
    print_note(&format!("{title} of {} in {} ({zone}{state}):", earnings.creator_name, earnings.period));
}

fn warn_of_assumed_mode(orders: u64) {
    if orders > 0 {
        print_note(&format!(
            "Orders from before the shop recorded Stripe's mode: {orders}. They may include both real and test money."
        ));
    }
}

/// `EUR`, or `EUR (test)`.
pub(super) fn funds(currency: &str, livemode: bool) -> String {
    if livemode { currency.to_owned() } else { format!("{currency} (test)") }
}

fn totals_row(totals: &EarningsTotals) -> Vec<String> {
    let EarningsTotals { currency, sales, shipping, refunds, disputes, fee, net, tax, paid_directly, .. } = totals;
    let amounts = [sales, shipping, refunds, disputes, fee, net, tax, paid_directly];
    let amounts = amounts.map(|amount| signed_decimal(*amount, currency));
    [&[funds(currency, totals.livemode), totals.orders.to_string()][..], &amounts].concat()
}

fn balance_row(balance: &Balance) -> Vec<String> {
    let Balance { currency, earned, paid_out, owed, pending_refunds, open_disputes, available, .. } = balance;
    let amounts = [earned, paid_out, owed, pending_refunds, open_disputes, available];
    [&[funds(currency, balance.livemode)][..], &amounts.map(|amount| signed_decimal(*amount, currency))].concat()
}

/// A row for each currency with totals or with an open balance.
fn creator_rows(earnings: &Earnings) -> Vec<Vec<String>> {
    let name = format!("{}{}", earnings.creator_name, if earnings.account_closed { " (closed)" } else { "" });
    let row = |(totals, balance): (Option<&EarningsTotals>, Option<&Balance>)| {
        let mut cells = totals.map(totals_row).or_else(|| balance.map(|it| vec![funds(&it.currency, it.livemode)]))?;
        cells.resize(TOTALS_COLUMNS.len(), "-".to_owned());
        let owed = balance.map_or("-".to_owned(), |balance| signed_decimal(balance.owed, &balance.currency));
        Some([vec![earnings.creator_id.clone()], cells, vec![owed, name.clone()]].concat())
    };
    earnings.by_currency().into_iter().filter_map(row).collect()
}

fn payout_row(payout: &Payout) -> Vec<String> {
    vec![
        payout.number.to_string(),
        payout.amount.decimal(),
        funds(&payout.amount.currency, payout.livemode),
        payout.recorded_at.to_string(),
        payout.voided_at.map_or_else(|| "-".to_owned(), |at| at.to_string()),
        payout.reference.clone(),
    ]
}
