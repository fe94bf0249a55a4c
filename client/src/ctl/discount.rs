//! `discount`

use clap::{ArgGroup, Args, Subcommand};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::discounts::{Discount, DiscountCode, Giveaway, NewDiscountCode};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::drop::planned;
use super::error::{CommandError, Exit};
use super::money;
use super::paging::{PageFlags, print_next_cursor};
use crate::IdempotencyKey;

const NOT_CREATED: &str = "the code cannot be created";

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Create a code
    Create(Box<CreateArgs>),
    /// List your codes with their uses, newest first
    List(PageFlags),
    /// End a code, also for the carts that have it
    End { id: String },
    /// Let buyers use a code again that a restore has paused
    Resume { id: String },
}

#[derive(Debug, Args)]
#[command(group = ArgGroup::new("benefit").required(true))]
pub struct CreateArgs {
    /// What buyers type; case, blanks, accents and punctuation do not matter
    code: String,
    /// Off the items, such as 10
    #[arg(long, group = "benefit", value_name = "PERCENT")]
    percent_off: Option<String>,
    /// Off the items together, such as 5.00
    #[arg(long, group = "benefit", requires = "currency", value_name = "AMOUNT")]
    amount_off: Option<String>,
    /// No shipping cost
    #[arg(long, group = "benefit")]
    free_shipping: bool,
    /// What the items must cost without the code
    #[arg(long, requires = "currency", value_name = "AMOUNT")]
    minimum: Option<String>,
    /// The currency of the amounts, such as EUR
    #[arg(long)]
    currency: Option<String>,
    /// Only for this drop and its early access [default: all your drops]
    #[arg(long, value_name = "ID")]
    drop: Option<String>,
    /// When it ends, with a time zone or an offset
    #[arg(long, value_name = "TIME")]
    ends_at: Option<String>,
    /// How many orders can have it
    #[arg(long, value_name = "NUMBER")]
    max_uses: Option<u32>,
    /// An account, a mailbox and a card can each pay with it only once
    #[arg(long)]
    once_per_customer: bool,
    /// Create nothing, and print the most that the code could give away in your drops that are planned or on sale
    #[arg(long)]
    dry_run: bool,
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    let code = match command {
        Command::Create(args) if args.dry_run => return quote(context, &new_code(*args)?).await,
        Command::Create(args) => {
            let new = new_code(*args)?;
            let key = IdempotencyKey::random();
            context
                .signed_in(NOT_CREATED, async |client| {
                    client.call(op::CreateDiscountCode::new(new.clone())).key(&key).await
                })
                .await?
        }
        Command::List(page) => return list(context, page).await,
        Command::End { id } => {
            let what = format!("{id} cannot be ended");
            context.signed_in(&what, async |client| client.call(op::EndDiscountCode::new(&id)).await).await?
        }
        Command::Resume { id } => {
            let what = format!("{id} cannot be resumed");
            context.signed_in(&what, async |client| client.call(op::ResumeDiscountCode::new(&id)).await).await?
        }
    };
    show(context, &code)?;
    Ok(Exit::Ok)
}

fn new_code(args: CreateArgs) -> Result<NewDiscountCode, CommandError> {
    let currency = args.currency.unwrap_or_default().to_ascii_uppercase();
    let amount = |typed: Option<String>, flag: &str| -> Result<Option<Money>, CommandError> {
        let read = typed.map(|typed| money::read(&typed, &currency)).transpose();
        read.map_err(|why| CommandError::new(Exit::Usage, NOT_CREATED, why, format!("check {flag} and --currency")))
    };

    let new = NewDiscountCode::builder()
        .code(args.code)
        .maybe_percent_off(args.percent_off)
        .maybe_amount_off(amount(args.amount_off, "--amount-off")?)
        .maybe_free_shipping(args.free_shipping.then_some(true))
        .maybe_drop_id(args.drop)
        .maybe_minimum(amount(args.minimum, "--minimum")?)
        .maybe_ends_at(args.ends_at.map(|typed| planned(typed, None, "--ends-at")).transpose()?)
        .maybe_max_uses(args.max_uses)
        .maybe_once_per_customer(args.once_per_customer.then_some(true))
        .build();
    Ok(new)
}

async fn quote(context: &Context, new: &NewDiscountCode) -> Result<Exit, CommandError> {
    let quote = context
        .signed_in(NOT_CREATED, async |client| client.call(op::QuoteDiscountCode::new(new.clone())).await)
        .await?;

    let row = |giveaway: &Giveaway| {
        let total = giveaway.total.as_ref().map_or_else(|| "no limit".to_owned(), money::show);
        vec![money::show(&giveaway.per_order), giveaway.units.to_string(), total]
    };
    context.output.list(
        &quote,
        &["MOST PER ORDER", "UNITS", "MOST IN ALL"],
        quote.giveaways.iter().map(row).collect(),
    )?;
    Ok(Exit::Ok)
}

async fn list(context: &Context, page: PageFlags) -> Result<Exit, CommandError> {
    let page = Page { limit: Some(page.limit), cursor: page.cursor, consistency: None };
    let list = context
        .signed_in("the codes cannot be listed", async |client| {
            client.call(op::ListDiscountCodes::new().with_query(page.clone())).await
        })
        .await?;

    let row =
        |code: &DiscountCode| vec![code.id.clone(), code.code.clone(), benefit(code), code.status.clone(), uses(code)];
    context.output.list(&list, &["ID", "CODE", "GIVES", "STATUS", "USES"], list.items.iter().map(row).collect())?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(Exit::Ok)
}

fn show(context: &Context, code: &DiscountCode) -> Result<(), CommandError> {
    let mut fields = vec![
        ("id", code.id.clone()),
        ("code", code.code.clone()),
        ("gives", benefit(code)),
        ("status", code.status.clone()),
        ("uses", uses(code)),
    ];
    fields.extend(code.drop_id.clone().map(|id| ("drop", id)));
    fields.extend(code.minimum.as_ref().map(|minimum| ("minimum", money::show(minimum))));
    fields.extend(code.ends_at.map(|at| ("ends at", at.to_string())));
    fields.extend(code.once_per_customer.then(|| ("per customer", "once".to_owned())));
    Ok(context.output.record(code, fields)?)
}

fn benefit(code: &DiscountCode) -> String {
    match (&code.percent_off, &code.amount_off) {
        (Some(percent), _) => format!("{percent} % off"),
        (None, Some(amount)) => format!("{} off", money::show(amount)),
        (None, None) => "free shipping".to_owned(),
    }
}

fn uses(code: &DiscountCode) -> String {
    let most = code.max_uses.map(|most| format!(" of {most}")).unwrap_or_default();
    let held = if code.held_uses > 0 { format!(", {} in carts", code.held_uses) } else { String::new() };
    format!("{}{most}{held}", code.uses)
}

/// The field of an order, a bill or a receipt that has a code.
pub fn field(discount: &Discount) -> (&'static str, String) {
    let effect = match (&discount.missing_for_minimum, &discount.reason) {
        (Some(missing), _) => format!("nothing until the items cost {} more", money::show(missing)),
        (None, Some(reason)) => format!("nothing off: {reason}"),
        (None, None) if discount.free_shipping => "free shipping".to_owned(),
        (None, None) => format!("{} off", money::show(&discount.amount)),
    };
    ("discount", format!("{}, {effect}", discount.code))
}
