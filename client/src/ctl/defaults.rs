//! `defaults`

use clap::{ArgGroup, Args, Subcommand};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::{DropDefaults, NewDropDefaults};

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;
use super::{prompt, shipping_rates};

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Show your defaults
    Show,
    /// Change some of your defaults; `drop create --defaults` and the studio use them
    Set(Box<SetArgs>),
    /// Remove all your defaults; existing drops do not change
    Clear,
}

#[derive(Debug, Args)]
#[command(group = ArgGroup::new("change").required(true).multiple(true).args(shipping_rates::RateFlags::IDS))]
pub struct SetArgs {
    /// The countries and states with their shipping rates, such as "DE 4.90, EU 14.90, other 24.90" or "US 8, US-HI
    /// none"; replaces all, and "" removes them
    #[arg(long, value_name = "LIST", group = "change")]
    ships_to: Option<String>,
    /// What each unit after the first adds, such as "DE 1.00, other 3.00"; replaces all, and "" removes them
    #[arg(long, value_name = "LIST", group = "change")]
    additional_shipping: Option<String>,
    /// The ISO 4217 currency of --ships-to [default: the currency of your current rates, or EUR]
    #[arg(long, value_name = "CODE", requires = "ships_to")]
    currency: Option<String>,
    /// The tax rate of one destination, such as CH=0, US-CA=7.25, EU=21 or other=0; can be repeated
    #[arg(long, value_name = "COUNTRY=PERCENT", group = "change")]
    country_tax: Vec<String>,
    /// The tax rate of pickups and all other destinations, such as 19; 0 removes it
    #[arg(long, value_name = "PERCENT", group = "change")]
    tax: Option<String>,
    #[command(flatten)]
    rates: shipping_rates::RateFlags,
    /// Add the tax to prices and shipping
    #[arg(long, group = "change")]
    tax_added: bool,
    /// Undo --tax-added: prices and shipping include the tax
    #[arg(long, group = "change", conflicts_with = "tax_added")]
    tax_included: bool,
    /// A text for receipts, after your seller details; "" removes it
    #[arg(long, value_name = "TEXT", group = "change")]
    seller: Option<String>,
    /// The ways to pay besides cards: "all", a list such as ideal,klarna,paypal, or "card" for only cards
    #[arg(long, value_name = "LIST", value_delimiter = ',', group = "change")]
    payment_methods: Option<Vec<String>>,
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    let what = "your defaults cannot be read";
    let current = context.signed_in(what, async |client| client.call(op::ReadDropDefaults::new()).await).await?;
    let request = match command {
        Command::Show => return show(context, &current),
        Command::Set(args) => args.applied_to(current)?,
        Command::Clear => {
            prompt::confirm(context, "Remove your default shipping rates, tax and seller text?")?;
            NewDropDefaults::default()
        }
    };
    let what = "your defaults cannot be saved";
    show(
        context,
        &context.signed_in(what, async |client| client.call(op::SetDropDefaults::new(request.clone())).await).await?,
    )
}

impl SetArgs {
    fn applied_to(self, current: DropDefaults) -> Result<NewDropDefaults, CommandError> {
        let currency = self.currency.or_else(|| Some(current.ships_to.first()?.postage.currency.clone()));
        let currency = currency.as_deref().unwrap_or("EUR").to_uppercase();
        let mut ships_to = shipping_rates::replace(&current.shipping_rates(), self.ships_to.as_deref(), &currency)?;
        if let Some(typed) = &self.additional_shipping {
            shipping_rates::set_additional(&mut ships_to, typed, &currency)?;
        }
        shipping_rates::set_taxes(&mut ships_to, &self.country_tax)?;
        self.rates.apply(&mut ships_to)?;
        Ok(NewDropDefaults::builder()
            .ships_to(ships_to)
            .maybe_tax_percent(self.tax.or(current.tax_percent))
            .maybe_reduced_tax_percent(self.rates.reduced_tax.or(current.reduced_tax_percent))
            .maybe_tax_added(self.tax_added.then_some(true).or(current.tax_added).filter(|_| !self.tax_included))
            .maybe_seller(self.seller.or(current.seller))
            .maybe_payment_methods(self.payment_methods.or(current.payment_methods))
            .build())
    }
}

fn show(context: &Context, defaults: &DropDefaults) -> Result<Exit, CommandError> {
    let mut fields = shipping_rates::fields(&defaults.shipping_rates());
    fields.extend(shipping_rates::tax_field(defaults.tax_percent.as_deref(), defaults.tax_added == Some(true)));
    fields.extend(defaults.reduced_tax_percent.iter().map(|percent| ("reduced tax", format!("{percent} %"))));
    fields.extend(defaults.seller.iter().map(|seller| ("seller", seller.clone())));
    fields.extend(defaults.payment_methods.iter().map(|methods| ("methods", methods.join(", "))));
    if fields.is_empty() && context.output.is_table() {
        print_note("you have no defaults: see `defaults set --help`");
    } else {
        context.output.record(defaults, fields)?;
    }
    Ok(Exit::Ok)
}
