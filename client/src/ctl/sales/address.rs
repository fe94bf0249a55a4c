//! `sales correct-address` and `sales correct-rates`

use clap::Args;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::address_changes::{AcceptDifference, AddressQuote};
use livedrop_proto::rest::operations as op;

use super::{OrderArg, print};
use crate::ctl::context::Context;
use crate::ctl::delivery::NewAddressArgs;
use crate::ctl::error::CommandError;
use crate::ctl::output::print_note;
use crate::ctl::{money, prompt};

#[derive(Debug, Args)]
pub struct CorrectArgs {
    #[command(flatten)]
    order: OrderArg,
    #[command(flatten)]
    address: NewAddressArgs,
    /// Allow another country or other rates: shows the difference and asks first. You bear what it costs more, and the
    /// buyer gets back what it costs less
    #[arg(long)]
    anywhere: bool,
    /// With --anywhere: do not refund what it costs less
    #[arg(long, requires = "anywhere")]
    no_refund: bool,
}

pub async fn run(context: &Context, args: CorrectArgs) -> Result<(), CommandError> {
    let id = args.order.id(context).await?;
    let what = format!("the address of {id} cannot be corrected");
    let address = args.address.for_order(context, &id, &what).await?;

    let mut accepted = AcceptDifference::default();
    if args.anywhere {
        let quote = context
            .signed_in(&what, async |client| client.call(op::QuoteAddress::new(&id, address.clone())).await)
            .await?;
        let refunds = quote.refundable.amount > 0 && !args.no_refund;
        if quote.changes_bill {
            describe(&quote, refunds);
            prompt::confirm(context, &format!("Ship {id} there?"))?;
        }
        accepted = AcceptDifference::new(quote.difference, refunds);
    }

    let mut sale = context
        .signed_in(&what, async |client| {
            client.call(op::CorrectAddress::new(&id, address.clone()).with_query(accepted.clone())).await
        })
        .await;
    if let Err(CommandError::Report(report)) = &mut sale
        && !args.anywhere
        && report.errors.iter().any(|error| matches!(error.pointer.as_str(), "/country" | "/region"))
    {
        report.advice = "for another country or other rates, repeat it with --anywhere".to_owned();
    }
    print::sale(context, &sale?)
}

#[derive(Debug, Args)]
pub struct RatesArgs {
    #[command(flatten)]
    order: OrderArg,
    /// Do not refund what it costs less
    #[arg(long)]
    no_refund: bool,
}

pub async fn correct_rates(context: &Context, args: RatesArgs) -> Result<(), CommandError> {
    let id = args.order.id(context).await?;
    let what = format!("the rates of {id} cannot be corrected");
    let quote = context.signed_in(&what, async |client| client.call(op::QuoteRates::new(&id)).await).await?;
    if !quote.changes_bill {
        print_note("There is nothing to correct.");
        let sale = context.signed_in(&what, async |client| client.call(op::ReadSale::new(&id)).await).await?;
        return print::sale(context, &sale);
    }

    let refunds = quote.refundable.amount > 0 && !args.no_refund;
    describe(&quote, refunds);
    prompt::confirm(context, &format!("Apply the current rates to {id}?"))?;

    let accepted = AcceptDifference::new(quote.difference, refunds);
    let sale = context
        .signed_in(&what, async |client| client.call(op::CorrectRates::new(&id).with_query(accepted.clone())).await)
        .await?;
    print::sale(context, &sale)
}

fn describe(quote: &AddressQuote, refunds: bool) {
    if quote.refundable.amount > 0 {
        let outcome = if refunds { "the buyer gets back" } else { "is not refunded" };
        print_note(&format!("It costs {} less, which {outcome}.", money::show(&quote.refundable)));
    }
    if quote.borne.amount > 0 {
        print_note(&format!("It costs {} more, which you bear.", money::show(&quote.borne)));
    }
    if quote.refundable.amount == 0 && quote.borne.amount == 0 {
        print_note("The total stays the same.");
    }

    let tax = if refunds { quote.tax_difference } else { quote.tax_difference_without_refund };
    if tax != 0 {
        let changes = if tax < 0 { "falls" } else { "rises" };
        let amount = Money { amount: tax.unsigned_abs(), currency: quote.borne.currency.clone() };
        print_note(&format!("The tax in your books {changes} by {}.", money::show(&amount)));
    }
    if !quote.is_served {
        print_note("The drop has no rates for that place, so shipping stays as paid and its general tax rate applies.");
    }
}
