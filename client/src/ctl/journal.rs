//! `earnings journal` and `earnings taxes`

use livedrop_proto::rest::earnings::{ListJournal, signed_decimal};
use livedrop_proto::rest::journal::{JournalEntry, JournalTax};
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::download::{self, CsvStyle};
use super::earnings::{ReportArgs, funds, print_period};
use super::error::{CommandError, Exit};
use super::paging::{PageFlags, print_next_cursor};
use super::sales::latest;
use crate::Client;

const JOURNAL_COLUMNS: [&str; 9] = ["NUMBER", "DATE", "KIND", "DOCUMENT", "ORDER", "CURRENCY", "GROSS", "FEE", "TAX"];
const TAX_COLUMNS: [&str; 5] = ["CURRENCY", "PLACE", "RATE", "BEFORE TAX", "TAX"];

pub async fn list(context: &Context, args: ReportArgs, page: PageFlags) -> Result<(), CommandError> {
    let what = "the journal cannot be read";
    if let Some(file) = &args.csv {
        let Some(creator) = &args.creator else {
            let export = || op::ExportOwnJournal::new().with_query(args.period());
            return download::save(context, what, file, CsvStyle::Plain, export).await;
        };
        let export = || op::ExportCreatorJournal::new(creator).with_query(args.period());
        return download::save(context, what, file, CsvStyle::Plain, export).await;
    }

    let period = args.period();
    let page = latest(page);
    let read = async |client: Client| match &args.creator {
        Some(creator) => {
            client
                .call(op::ListCreatorJournal::new(creator).with_query(ListJournal::new(page.clone(), period.clone())))
                .await
        }
        None => client.call(op::ListOwnJournal::new().with_query(ListJournal::new(page.clone(), period.clone()))).await,
    };
    let list = context.signed_in(what, read).await?;

    context.output.list(&list, &JOURNAL_COLUMNS, list.items.iter().map(entry_row).collect())?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(())
}

pub async fn taxes(context: &Context, args: ReportArgs) -> Result<(), CommandError> {
    let what = "the taxes cannot be read";
    if let Some(file) = &args.csv {
        let Some(creator) = &args.creator else {
            let export = || op::ExportOwnTaxes::new().with_query(args.period());
            return download::save(context, what, file, CsvStyle::Plain, export).await;
        };
        let export = || op::ExportCreatorTaxes::new(creator).with_query(args.period());
        return download::save(context, what, file, CsvStyle::Plain, export).await;
    }

    let earnings = args.read(context, what).await?;
    let Some(reports) = &earnings.taxes else {
        let why = "the shop has not entered all orders in the journal yet";
        return Err(CommandError::new(Exit::Refused, what, why, "try again when all nodes are upgraded"));
    };

    let mut rows = Vec::new();
    for report in reports {
        for rate in &report.rates {
            rows.push(vec![
                funds(&report.currency, report.livemode),
                place(rate),
                format!("{}%", rate.percent),
                signed_decimal(rate.net, &report.currency),
                signed_decimal(rate.tax, &report.currency),
            ]);
        }
    }
    if context.output.is_table() {
        print_period("Taxes", &earnings);
    }
    Ok(context.output.list(reports, &TAX_COLUMNS, rows)?)
}

fn entry_row(entry: &JournalEntry) -> Vec<String> {
    let amount = |amount: i64| signed_decimal(amount, &entry.currency);
    let tax = |part: &JournalTax| format!("{} ({}%, {})", amount(part.tax), part.percent, place(part));
    vec![
        entry.number.clone(),
        entry.date.clone(),
        entry.kind.clone(),
        entry.credit_note.as_deref().or(entry.receipt.as_deref()).unwrap_or("-").to_owned(),
        entry.reference.clone(),
        funds(&entry.currency, entry.livemode),
        amount(entry.gross),
        amount(entry.fee),
        entry.taxes.iter().map(tax).collect::<Vec<_>>().join(", "),
    ]
}

/// `DE` or `US-CA`.
fn place(rate: &JournalTax) -> String {
    match (&rate.country, &rate.region) {
        (Some(country), Some(region)) => format!("{country}-{region}"),
        (Some(country), None) => country.clone(),
        (None, _) => "no parcel".to_owned(),
    }
}
