//! `sales correct-address`

use clap::Args;
use livedrop_proto::rest::address_changes::{AcceptDifference, AddressQuote};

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
    let address = args.address.into_address();
    let what = format!("the address of {id} cannot be corrected");

    let mut accepted = AcceptDifference::default();
    if args.anywhere {
        let quote = context.signed_in(&what, async |client| client.quote_address(&id, &address).await).await?;
        let refunds = quote.refundable.amount > 0 && !args.no_refund;
        if quote.changes_bill {
            describe(&quote, refunds);
            prompt::confirm(context, &format!("Ship {id} there?"))?;
        }
        accepted = AcceptDifference::new(quote.difference, refunds);
    }

    let mut sale = context.signed_in(&what, async |client| client.change_address(&id, &address, &accepted).await).await;
    if let Err(CommandError::Report(report)) = &mut sale
        && !args.anywhere
        && report.errors.iter().any(|error| matches!(error.pointer.as_str(), "/country" | "/region"))
    {
        report.advice = "for another country or other rates, repeat it with --anywhere".to_owned();
    }
    print::sale(context, &sale?)
}

fn describe(quote: &AddressQuote, refunds: bool) {
    if quote.refundable.amount > 0 {
        let outcome = if refunds { "the buyer gets back" } else { "is not refunded" };
        print_note(&format!("It costs {} less there, which {outcome}.", money::show(&quote.refundable)));
    }
    if quote.borne.amount > 0 {
        print_note(&format!("It costs {} more there, which you bear.", money::show(&quote.borne)));
    }
    if quote.refundable.amount == 0 && quote.borne.amount == 0 {
        print_note("The total stays the same.");
    }
    if !quote.is_served {
        print_note("The drop has no rates for that place, so shipping stays as paid and its general tax rate applies.");
    }
}
