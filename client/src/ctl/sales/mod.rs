//! `sales`

mod address;
pub(super) mod bulk_refund;
mod print;
mod swap;

use std::path::PathBuf;

use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, Subcommand};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::delivery::NewShipment;
use livedrop_proto::rest::lines::{LineUnits, OrderLine};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::parse_reference;
use livedrop_proto::rest::refunds::{NewRefund, QuoteRefund};
use livedrop_proto::rest::sales::{ListSales, SaleFilter, SalesQuery, SummaryQuery};

use super::context::Context;
use super::delivery;
use super::download::{self, CsvStyle};
use super::error::{CommandError, Exit};
use super::list_file::ListArgs;
use super::output::print_note;
use super::paging::{PageFlags, print_next_cursor};
use super::{money, order, prompt, shared_addresses};
use crate::IdempotencyKey;

#[derive(Debug, Subcommand)]
pub enum Command {
    /// List or search the paid orders of all your drops, newest first
    List {
        #[command(flatten)]
        filters: FilterArgs,
        #[command(flatten)]
        page: PageFlags,
    },
    /// Show an order with its buyer, shipments and history
    Show(OrderArg),
    /// List the orders that have changed since a cursor; without one, all of them
    Changes(PageFlags),
    /// Show the numbers of orders by status, and the revenue of a period
    Summary(PeriodArgs),
    /// List your customers with their orders and totals, the newest first
    Customers(super::audience::PeopleArgs),
    /// Write orders with their refunds, shipping, tax and fee to a file
    Export {
        /// The file: a workbook if it ends in .xlsx, otherwise CSV; - writes to standard output
        file: PathBuf,
        #[command(flatten)]
        filters: FilterArgs,
    },
    /// Write unshipped orders to a file, to be filled in for `sales ship`
    ToShip {
        /// The file: a workbook if it ends in .xlsx, otherwise CSV; - writes to standard output
        file: PathBuf,
        /// Only orders of this drop
        #[arg(long, value_name = "ID")]
        drop: Option<String>,
    },
    /// Record the shipments in a file. Safe to repeat; exit code 1 if one of them is refused
    Ship {
        /// CSV with order_id, carrier and tracking_number, or JSON; - is standard input
        file: PathBuf,
        /// Only orders of this drop
        #[arg(long, value_name = "ID")]
        drop: Option<String>,
        #[command(flatten)]
        reading: ListArgs,
    },
    /// Replace the carrier, tracking number and link of a shipment, and tell the buyer
    CorrectShipment(CorrectShipmentArgs),
    /// Remove a shipment that was recorded by mistake, and tell the buyer
    UndoShipment(ShipmentArgs),
    /// Replace the address of an order that is not shipped, and tell the buyer
    #[command(arg_required_else_help = true)]
    CorrectAddress(address::CorrectArgs),
    /// Bring a paid order to the current shipping and tax rates of its drop; shows the difference and asks first
    CorrectRates(address::RatesArgs),
    /// Swap units for another item of the same price, such as another size, and tell the buyer
    Swap(swap::SwapArgs),
    /// List your pickup slots with their totals per item; `sales list --pickup-at` lists the orders of one
    Pickups(super::pickup::SlotsArgs),
    /// Mark an order as collected
    Collect {
        #[command(flatten)]
        order: OrderArg,
        /// Remove the mark
        #[arg(long)]
        undo: bool,
    },
    /// Close an order whose buyer has not come; its units stay sold, and its money stays paid
    NoShow {
        #[command(flatten)]
        order: OrderArg,
        /// Expect the buyer again
        #[arg(long)]
        undo: bool,
    },
    /// Refund units, the shipping cost or any amount; without flags, all that is left
    Refund(RefundArgs),
    /// List unshipped orders of all your drops that go to the same address, largest group first
    SharedAddresses(shared_addresses::SharedAddressesArgs),
    /// Refund orders in full, or an item for all its buyers, after showing the amount; exit code 1 if one is skipped
    RefundOrders(bulk_refund::BulkRefundArgs),
}

#[derive(Debug, Args)]
pub struct OrderArg {
    /// The order's id or reference
    order: String,
}

#[derive(Debug, Args)]
pub struct PeriodArgs {
    /// Only this drop, with its early access
    #[arg(long, value_name = "ID")]
    drop: Option<String>,
    /// The first day, such as 2026-11-01: in UTC, but for a summary in your time zone
    #[arg(long, value_name = "DAY")]
    from: Option<String>,
    /// The last day
    #[arg(long, value_name = "DAY")]
    to: Option<String>,
}

#[derive(Debug, Args)]
pub struct FilterArgs {
    /// A name, an email address, a reference or an item
    #[arg(long, value_name = "TEXT")]
    search: Option<String>,
    /// Only orders with this item
    #[arg(long)]
    sku: Option<String>,
    /// Only orders with this product
    #[arg(long, value_name = "ID")]
    product: Option<String>,
    /// Only orders with this status; refunded includes partial refunds
    #[arg(long, value_parser = status_parser())]
    status: Option<SaleFilter>,
    /// Only the confirmed orders of the pickup slots that start at this time
    #[arg(long, value_name = "TIME", conflicts_with_all = ["search", "status", "from", "to"])]
    pickup_at: Option<String>,
    #[command(flatten)]
    period: PeriodArgs,
}

#[derive(Debug, Args)]
pub struct ShipmentArgs {
    #[command(flatten)]
    order: OrderArg,
    /// The shipment's id, as `sales show` prints it
    shipment: u32,
}

#[derive(Debug, Args)]
pub struct CorrectShipmentArgs {
    #[command(flatten)]
    which: ShipmentArgs,
    /// The carrier, such as DHL
    #[arg(long)]
    carrier: String,
    /// The tracking number
    #[arg(long)]
    number: Option<String>,
    /// Where the buyer can track it [default: the page of a known carrier]
    #[arg(long, value_name = "URL")]
    link: Option<String>,
}

#[derive(Debug, Args)]
pub struct RefundArgs {
    #[command(flatten)]
    order: OrderArg,
    /// Refund this many units
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..))]
    units: Option<u32>,
    /// Refund units of one line, such as mug-1=2; repeat it for more lines
    #[arg(long = "line", value_name = "SKU=UNITS", value_parser = parse_line, conflicts_with = "units")]
    lines: Vec<LineUnits>,
    /// Refund the shipping cost
    #[arg(long)]
    shipping: bool,
    /// With the units, refund what shipping costs less without them
    #[arg(long, conflicts_with = "shipping")]
    shipping_share: bool,
    /// Refund this amount, such as 12.50; with units in place of their price, and 0 gives them up without money
    #[arg(long, conflicts_with_all = ["shipping", "shipping_share"])]
    amount: Option<String>,
    /// Refund this part of the shipping cost, such as 2.50, alone or with units
    #[arg(long, value_name = "AMOUNT", conflicts_with_all = ["shipping", "shipping_share", "amount"])]
    part_of_shipping: Option<String>,
    /// Put the units back on sale; not if any was shipped or collected
    #[arg(long)]
    restock: bool,
    /// Only show the sum
    #[arg(long)]
    dry_run: bool,
    /// The idempotency key: repeating the command with the same key refunds only once [default: a random one]
    #[arg(long)]
    key: Option<IdempotencyKey>,
}

/// A sku may contain `=`, so the last one counts.
pub fn parse_line(typed: &str) -> Result<LineUnits, &'static str> {
    let line = typed.rsplit_once('=').and_then(|(sku, units)| Some(LineUnits::new(sku, units.parse().ok()?)));
    line.filter(|line| line.units > 0).ok_or("write the sku and at least one unit, such as mug-1=2")
}

/// The units for each line of an order, as a quote takes them. The error says which of `named` does not fit.
fn line_units(lines: &[OrderLine], named: &[LineUnits]) -> Result<String, String> {
    let mut units = vec![0; lines.len()];
    for LineUnits { sku, units: wanted, .. } in named {
        let index = lines.iter().position(|line| line.sku == *sku).ok_or_else(|| format!("it has no line {sku}"))?;
        if std::mem::replace(&mut units[index], *wanted) > 0 {
            return Err(format!("the line {sku} is named twice"));
        }
    }
    Ok(units.iter().map(u32::to_string).collect::<Vec<_>>().join(","))
}

fn status_parser() -> impl TypedValueParser<Value = SaleFilter> {
    let names = PossibleValuesParser::new(SaleFilter::ALL.iter().map(|status| status.name()));
    names.try_map(|name| SaleFilter::from_name(&name).ok_or("there is no such status"))
}

impl FilterArgs {
    fn into_query(self) -> SalesQuery {
        let PeriodArgs { drop, from, to } = self.period;
        let query = SalesQuery::builder().maybe_q(self.search).maybe_status(self.status);
        let query = query.maybe_sku(self.sku).maybe_product_id(self.product);
        query.maybe_drop_id(drop).maybe_from(from).maybe_to(to).maybe_pickup_at(self.pickup_at).build()
    }
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    match command {
        Command::List { filters, page } => {
            let query = filters.into_query();
            let read = async |page: PageFlags| {
                let page = latest(page);
                context
                    .signed_in("the orders cannot be listed", async |client| {
                        client.call(op::ListSales::new().with_query(ListSales::new(page.clone(), query.clone()))).await
                    })
                    .await
            };
            let list = page.fill(read).await?;
            print::list(context, &list, &list.items)?;
            print_next_cursor(list.next_cursor.as_deref());
        }
        Command::Show(order) => {
            let id = order.id(context).await?;
            let what = format!("the order {id} cannot be shown");
            print::sale(
                context,
                &context.signed_in(&what, async |client| client.call(op::ReadSale::new(&id)).await).await?,
            )?;
        }
        Command::Changes(page) => {
            let (page, what) = (latest(page), "the changes cannot be listed");
            let changes = context
                .signed_in(what, async |client| client.call(op::ListSaleChanges::new().with_query(page.clone())).await)
                .await?;
            print::list(context, &changes, &changes.items)?;
            let when = if changes.has_more { "more changes" } else { "later changes" };
            print_note(&format!("{when}: --cursor {}", changes.next_cursor));
        }
        Command::Summary(PeriodArgs { drop, from, to }) => {
            let query = SummaryQuery::builder().maybe_drop_id(drop).maybe_from(from).maybe_to(to);
            let (query, what) = (query.consistency(Consistency::Linearizable).build(), "the summary cannot be shown");
            print::summary(
                context,
                &context
                    .signed_in(what, async |client| {
                        client.call(op::ReadSalesSummary::new().with_query(query.clone())).await
                    })
                    .await?,
            )?;
        }
        Command::Customers(args) => super::audience::customers(context, args).await?,
        Command::Export { file, filters } => {
            let query = filters.into_query();
            let export = || op::ExportSales::new().with_query(query.clone());
            download::save(context, "the orders cannot be exported", &file, CsvStyle::ForExcel, export).await?;
        }
        Command::ToShip { file, drop } => return delivery::export(context, drop.as_deref(), &file).await,
        Command::Ship { file, drop, reading } => {
            return delivery::import(context, drop.as_deref(), &file, &reading).await;
        }
        Command::CorrectShipment(CorrectShipmentArgs { which, carrier, number, link }) => {
            let (id, new) = (which.order.id(context).await?, NewShipment { carrier, number, link });
            let what = format!("the shipment of {id} cannot be corrected");
            let sale = context.signed_in(&what, async |client| {
                client.call(op::CorrectShipment::new(&id, &which.shipment.to_string(), new.clone())).await
            });
            print::sale(context, &sale.await?)?;
        }
        Command::UndoShipment(ShipmentArgs { order, shipment }) => {
            let id = order.id(context).await?;
            prompt::confirm(context, &format!("Undo shipment {shipment} of {id}, and tell the buyer?"))?;
            let what = format!("the shipment of {id} cannot be undone");
            let sale = context
                .signed_in(&what, async |client| client.call(op::UndoShipment::new(&id, &shipment.to_string())).await);
            print::sale(context, &sale.await?)?;
        }
        Command::CorrectAddress(args) => address::run(context, args).await?,
        Command::CorrectRates(args) => address::correct_rates(context, args).await?,
        Command::Pickups(args) => return super::pickup::list(context, args).await,
        Command::Collect { order, undo } => {
            let id = order.id(context).await?;
            let what = format!("the collection of {id} cannot be {}", if undo { "undone" } else { "recorded" });
            let sale = context.signed_in(&what, async |client| match undo {
                true => client.call(op::UndoCollected::new(&id)).await,
                false => client.call(op::MarkCollected::new(&id)).await,
            });
            print::sale(context, &sale.await?)?;
        }
        Command::Swap(args) => swap::run(context, args).await?,
        Command::NoShow { order, undo } => {
            let id = order.id(context).await?;
            let what = format!("{id} cannot be {}", if undo { "opened again" } else { "closed" });
            let sale = context.signed_in(&what, async |client| {
                if undo {
                    client.call(op::UndoNoShow::new(&id)).await
                } else {
                    client.call(op::MarkNoShow::new(&id)).await
                }
            });
            print::sale(context, &sale.await?)?;
        }
        Command::Refund(args) => refund(context, args).await?,
        Command::SharedAddresses(args) => return shared_addresses::list(context, args).await,
        Command::RefundOrders(args) => return bulk_refund::run(context, args).await,
    }
    Ok(Exit::Ok)
}

pub(super) fn latest(PageFlags { limit, cursor }: PageFlags) -> Page {
    Page { limit: Some(limit), cursor, consistency: Some(Consistency::Linearizable) }
}

impl OrderArg {
    /// Looks a reference up.
    async fn id(&self, context: &Context) -> Result<String, CommandError> {
        let Some(reference) = parse_reference(&self.order) else { return Ok(self.order.clone()) };
        let what = format!("the order {} cannot be found", self.order);
        let query = SalesQuery::builder().q(self.order.as_str()).build();
        let page = latest(PageFlags { limit: 20, cursor: None });
        let mut found = context
            .signed_in(&what, async |client| {
                client.call(op::ListSales::new().with_query(ListSales::new(page.clone(), query.clone()))).await
            })
            .await?
            .items;
        // A reference can also be a name.
        found.retain(|sale| parse_reference(&sale.reference) == Some(reference));
        let advice = "give its id; `livedropctl sales list --search` finds it";
        match &found[..] {
            [only] => Ok(only.id.clone()),
            [] => Err(CommandError::new(Exit::NotFound, what, "no paid order of yours has this reference", advice)),
            _ => Err(CommandError::new(Exit::Usage, what, "several orders have this reference", advice)),
        }
    }
}

async fn refund(context: &Context, args: RefundArgs) -> Result<(), CommandError> {
    let id = args.order.id(context).await?;
    let what = format!("the order {id} cannot be refunded");
    let mut amount = None;
    if let Some(typed) = args.amount.as_ref().or(args.part_of_shipping.as_ref()) {
        let order = context.signed_in(&what, async |client| client.call(op::ReadOrder::new(&id)).await).await?;
        let invalid = |why| CommandError::new(Exit::Usage, &what, why, "write the amount like 12.50");
        amount = Some(money::read(typed, &order.amount.currency).map_err(invalid)?.amount);
    }
    let shipping_amount = if args.part_of_shipping.is_some() { amount.take() } else { None };
    let (lines, mut quoted_lines) = (Some(args.lines).filter(|lines| !lines.is_empty()), None);
    if let Some(named) = &lines {
        let order = context.signed_in(&what, async |client| client.call(op::ReadOrder::new(&id)).await).await?;
        let invalid = |why| CommandError::new(Exit::Usage, &what, why, "`sales show` lists its lines");
        quoted_lines = Some(line_units(&order.lines, named).map_err(invalid)?);
    }
    let (units, shipping) = (args.units, args.shipping.then_some(true));
    let items = QuoteRefund::builder()
        .maybe_units(units)
        .maybe_line_units(quoted_lines)
        .maybe_shipping(shipping)
        .maybe_shipping_share(args.shipping_share.then_some(true))
        .maybe_shipping_amount(shipping_amount)
        .maybe_amount(amount)
        .build();
    let quoted = context
        .signed_in(&what, async |client| client.call(op::QuoteRefund::new(&id).with_query(items.clone())).await)
        .await;
    // A repeat gets its first response, although that refund may have left nothing to quote.
    let quote = if args.key.is_some() && !args.dry_run { quoted.ok() } else { Some(quoted?) };
    if let Some(quote) = quote.as_ref().filter(|_| args.dry_run) {
        return print::quote(context, quote);
    }
    let sum = quote.as_ref().map(|quote| format!("{} of ", money::show(&quote.amount))).unwrap_or_default();
    prompt::confirm(context, &format!("Refund {sum}the order {id}?"))?;
    // Without `expected_refundable`, so that a repeat with the key of a failed command is the same request.
    let refund = NewRefund::builder()
        .maybe_lines(lines)
        .maybe_units(units)
        .maybe_shipping(shipping)
        .maybe_shipping_share(args.shipping_share.then_some(true))
        .maybe_shipping_amount(shipping_amount)
        .maybe_amount(amount)
        .restock(args.restock)
        .build();
    let key = args.key.unwrap_or_else(IdempotencyKey::random);
    let what = format!("{what} (key {key})");
    order::show(
        context,
        &context
            .signed_in(&what, async |client| client.call(op::CreateRefund::new(&id, refund.clone())).key(&key).await)
            .await?,
    )
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::Money;

    use super::*;

    #[test]
    fn lines_are_quoted_in_the_order_of_the_order() {
        let price = Money { amount: 100, currency: "EUR".to_owned() };
        let line = |sku: &str| OrderLine::builder().sku(sku).product_id("prd_1").quantity(3).unit_price(price.clone());
        let lines = ["mug", "cup", "size=L"].map(|sku| line(sku).build());
        let quoted = |typed: &[&str]| {
            line_units(&lines, &typed.iter().map(|typed| parse_line(typed).unwrap()).collect::<Vec<_>>())
        };
        assert_eq!(quoted(&["size=L=2", "mug=1"]), Ok("1,0,2".to_owned()));
        assert!(quoted(&["vase=1"]).is_err() && quoted(&["mug=1", "mug=2"]).is_err());
        assert!(parse_line("mug").is_err() && parse_line("mug=0").is_err());
    }
}
