//! `order`

use std::time::Duration;

use clap::{ArgGroup, Args, Subcommand};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::checks::CARD_LIMIT_REACHED;
use livedrop_proto::rest::discounts::{CODE_ALREADY_USED, TypedDiscountCode};
use livedrop_proto::rest::lines::{LineQuantity, OrderLine};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::models::{ChangeOrder, Order};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::orders::{Dispute, FindOrder, HowToPay, OrderStatus, Payment, PaymentStatus};
use livedrop_proto::rest::payment_methods::NewPayment;
use livedrop_proto::rest::payment_methods::{AMOUNT_OUT_OF_RANGE, METHOD_NOT_OFFERED};
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::refunds::{NewRefund, OutsideRefund, QuoteRefund};
use livedrop_proto::rest::sales::ByReference;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::paging::{PageFlags, print_next_cursor};
use super::{delivery, discount, money, prompt, receipt};
use crate::{Answer, Client, Error, IdempotencyKey};

/// How long one long poll waits for a change. A node that does not answer is abandoned soon enough to try another one.
pub const LONG_POLL_WAIT: Duration = Duration::from_secs(5);

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Show one of your orders, by its id, its idempotency key or its drop
    Show(ShowOrderArgs),
    /// List your orders, newest first; with --drop, the orders of your drop
    List(ListOrdersArgs),
    /// Add an item to a reserved order, change its quantity, or remove it (drops with a cart)
    SetLine {
        id: String,
        sku: String,
        /// The units that the order is to have; 0 removes the item, and cancels the order if it is the last one
        quantity: u32,
    },
    /// Give a reserved order a discount code, or remove its code
    Discount {
        id: String,
        #[arg(required_unless_present = "remove")]
        code: Option<String>,
        /// Remove the code that the order has
        #[arg(long, conflicts_with = "code")]
        remove: bool,
    },
    /// Add, replace or remove keys of an order's metadata (the buyer while it is reserved, the drop's creator)
    Metadata {
        id: String,
        /// An empty value removes the key
        #[arg(required = true, value_name = "KEY=VALUE", value_parser = parse_metadata)]
        changes: Vec<(String, String)>,
    },
    /// Cancel an order that is not confirmed, and release its units
    Cancel { id: String },
    /// Pay for an order, and wait for the result; exit code 5 when it is declined
    Pay(PayOrderArgs),
    /// Set the shipping address of an order; without flags, show it
    Address(delivery::AddressArgs),
    /// Choose or move the pickup slot of an order, as its buyer or seller; without flags, show it
    Pickup(super::pickup::ChoiceArgs),
    /// Record a shipment and notify the buyer (the drop's creator); without flags, list the shipments
    Ship(delivery::ShipArgs),
    /// Show what an order costs, with each tax rate
    Bill(receipt::BillArgs),
    /// Show the receipt of a paid order, with its credit notes
    Receipt { id: String },
    /// Refund a confirmed order (the drop's creator, operators)
    Refund(RefundOrderArgs),
}

#[derive(Debug, Args)]
#[command(group = ArgGroup::new("which").required(true))]
pub struct ShowOrderArgs {
    #[arg(group = "which")]
    id: Option<String>,
    /// The key that was given to `buy`, or that it printed
    #[arg(long, group = "which")]
    key: Option<IdempotencyKey>,
    /// Your cart or other unpaid order in this drop
    #[arg(long, group = "which", value_name = "ID")]
    drop: Option<String>,
}

fn parse_metadata(typed: &str) -> Result<(String, String), &'static str> {
    let (key, value) = typed.split_once('=').ok_or("write it as KEY=VALUE")?;
    Ok((key.to_owned(), value.to_owned()))
}

#[derive(Debug, Args)]
pub struct PayOrderArgs {
    id: String,
    /// The payment gateway's name of the payment method
    #[arg(long, default_value = "pm_card_ok")]
    method: String,
    /// Keep the units held when the payment is declined, to pay with another method
    #[arg(long)]
    hold_on_decline: bool,
    /// First cancel the payment that waits at a bank or in a payment app; the units stay held
    #[arg(long)]
    another_way: bool,
    /// The idempotency key: repeating the command with the same key pays only once [default: a random one]
    #[arg(long)]
    key: Option<IdempotencyKey>,
}

#[derive(Debug, Args)]
pub struct RefundOrderArgs {
    id: String,
    /// Refund this many units; the last units include the shipping cost
    #[arg(long, conflicts_with = "amount")]
    units: Option<u32>,
    /// The amount in the currency's minor unit, such as 500 for 5.00 EUR [default: all that is not refunded yet]
    #[arg(long)]
    amount: Option<u64>,
    /// Put the units back on sale, unless they were shipped or collected; with --amount, only if it is all that is left
    #[arg(long)]
    restock: bool,
    /// As --restock, for units that were shipped or collected and are back with you
    #[arg(long, conflicts_with = "outside")]
    returned: bool,
    /// With --restock or --returned: whether `shelf came-back` has counted these units already
    #[arg(long, value_name = "BOOL", conflicts_with = "outside")]
    came_back: Option<bool>,
    /// Send no money, but record that an undeliverable refund of --amount was paid in another way
    #[arg(long, requires = "amount", conflicts_with_all = ["restock", "key"])]
    outside: bool,
    /// The idempotency key: repeating the command with the same key refunds only once [default: a random one]
    #[arg(long)]
    key: Option<IdempotencyKey>,
}

#[derive(Debug, Args)]
pub struct ListOrdersArgs {
    /// The orders of this account (operators)
    #[arg(long, conflicts_with = "drop")]
    account: Option<String>,
    /// The orders with this reference, such as K7M2-9QXD (operators)
    #[arg(long, conflicts_with_all = ["drop", "account", "cursor"])]
    reference: Option<String>,
    /// List the orders of this drop (its creator)
    #[arg(long, value_name = "ID")]
    drop: Option<String>,
    #[command(flatten)]
    page: PageFlags,
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    let order = match command {
        Command::Show(ShowOrderArgs { id: Some(id), .. }) => {
            let what = format!("the order {id} cannot be shown");
            context.signed_in(&what, async |client| client.call(op::ReadOrder::new(&id)).await).await?
        }
        Command::Show(ShowOrderArgs { drop: Some(drop), .. }) => {
            let what = "the order cannot be shown";
            let found =
                context.signed_in(what, async |client| client.call(op::ReadCart::new(&drop)).optional().await).await?;
            let why = format!("you have no unpaid order in the drop {drop}");
            let advice = "list your orders with `livedropctl order list`";
            found.ok_or_else(|| CommandError::new(Exit::NotFound, what, why, advice))?
        }
        Command::Show(ShowOrderArgs { key, .. }) => {
            let key = key.expect("clap requires an id, a drop or a key");
            let what = "the order cannot be shown";
            let found = context
                .signed_in(what, async |client| {
                    client
                        .call(op::FindOrder::new(FindOrder { idempotency_key: key.to_string(), consistency: None }))
                        .optional()
                        .await
                })
                .await?;
            let nothing = || {
                let why = format!("you have placed no order with the key {key}");
                CommandError::new(
                    Exit::NotFound,
                    what,
                    why,
                    "check the key, or list your orders with `livedropctl order list`",
                )
            };
            found.ok_or_else(nothing)?
        }
        Command::List(args) => return list(context, args).await,
        Command::SetLine { id, sku, quantity } => {
            let what = format!("the order {id} cannot have {quantity} of {sku}");
            context
                .signed_in(&what, async |client| {
                    client.call(op::SetOrderLine::new(&id, &sku, LineQuantity::new(quantity))).await
                })
                .await?
        }
        Command::Discount { id, code: Some(code), .. } => {
            let what = format!("the order {id} cannot get this code");
            context
                .signed_in(&what, async |client| {
                    client.call(op::SetOrderDiscountCode::new(&id, TypedDiscountCode::new(&code))).await
                })
                .await?
        }
        Command::Discount { id, code: None, .. } => {
            let what = format!("the code of the order {id} cannot be removed");
            context.signed_in(&what, async |client| client.call(op::RemoveOrderDiscountCode::new(&id)).await).await?
        }
        Command::Metadata { id, changes } => {
            let what = format!("the metadata of the order {id} cannot be changed");
            let set = async |client: Client| {
                client.call(op::EditOrder::new(&id, ChangeOrder::new(changes.iter().cloned().collect()))).await
            };
            context.signed_in(&what, set).await?
        }
        Command::Cancel { id } => {
            prompt::confirm(context, &format!("Cancel the order {id}?"))?;
            let what = format!("the order {id} cannot be cancelled");
            context.signed_in(&what, async |client| client.call(op::CancelOrder::new(&id)).await).await?
        }
        Command::Pay(args) => {
            let order = pay(context, args).await?;
            show(context, &order)?;
            return payment_result(&order);
        }
        Command::Address(args) => return delivery::address(context, args).await,
        Command::Pickup(args) => return super::pickup::choose(context, args).await,
        Command::Ship(args) => return delivery::ship(context, args).await,
        Command::Bill(args) => return receipt::bill(context, args).await,
        Command::Receipt { id } => return receipt::receipt(context, &id).await,
        Command::Refund(args) => refund(context, args).await?,
    };
    show(context, &order)?;
    Ok(Exit::Ok)
}

async fn pay(context: &Context, args: PayOrderArgs) -> Result<Order, CommandError> {
    let key = args.key.unwrap_or_else(IdempotencyKey::random);
    let (id, body) = (args.id, NewPayment::builder().payment_method(args.method).build());
    let what = format!("the order {id} cannot be paid (key {key})");
    let how = HowToPay { hold_on_decline: args.hold_on_decline.then_some(true), expected_amount: None };
    let pay = async |client: Client| {
        client.call(op::StartPayment::new(&id, body.clone()).with_query(how.clone())).key(&key).await
    };
    let changed =
        async || context.signed_in(&what, async |client| client.sales().changed_order(&id, LONG_POLL_WAIT).await).await;

    if args.another_way {
        let order = context.signed_in(&what, async |client| client.call(op::CancelPayment::new(&id)).await).await?;
        let order = wait_for_payment(order, &changed).await?;
        // The buyer may have approved it just before.
        if order.status != OrderStatus::Reserved {
            return Ok(order);
        }
    }

    let order = context.signed_in(&what, pay).await?;
    wait_for_payment(order, changed).await
}

/// Waits until the payment has succeeded or failed, or needs the buyer.
pub async fn wait_for_payment(
    mut order: Order,
    changed: impl AsyncFn() -> Result<Answer<Order>, CommandError>,
) -> Result<Order, CommandError> {
    let needs_buyer = |order: &Order| {
        let payment = order.payment.as_ref();
        payment.is_some_and(|payment| payment.redirect_url.is_some() || payment.client_secret.is_some())
    };
    while order.status == OrderStatus::Paying && !needs_buyer(&order) {
        order = changed().await.map_err(|error| payment_unknown(&order, error))?.body;
    }
    Ok(order)
}

/// The order exists and may be charged, whatever became of the question.
fn payment_unknown(order: &Order, error: CommandError) -> CommandError {
    let CommandError::Report(mut report) = error else { return error };
    if report.why.starts_with(code::NO_QUORUM) {
        // What the node says is that the question changed nothing.
        report.why = "no majority of the nodes responds now".to_owned();
    }
    report.exit = Exit::Failed;
    report.what = format!("the order {} is being paid, and the result is not known", order.id);
    report.advice = format!("look at it with `livedropctl order show {}`; a new order would be a second one", order.id);
    CommandError::Report(report)
}

/// The result of a command that was to pay for an order and has shown it: a success only when the order is paid.
pub fn payment_result(order: &Order) -> Result<Exit, CommandError> {
    if order.status == OrderStatus::Confirmed {
        return Ok(Exit::Ok);
    }
    let (id, payment) = (&order.id, order.payment.as_ref());
    let what = format!("the order {id} is not paid");
    if order.status == OrderStatus::Paying {
        let place = match payment.and_then(|payment| payment.redirect_url.as_ref()) {
            Some(path) if path.starts_with('/') => format!("open {path} in the shop's pages"),
            Some(url) => format!("open {url}"),
            None => "open the order in the shop's pages".to_owned(),
        };
        let advice = format!("{place}, then look at the result with `livedropctl order show {id}`");
        return Err(CommandError::new(Exit::Failed, what, "the buyer has to confirm the payment at the bank", advice));
    }
    let why = match payment.and_then(|payment| payment.declined.as_ref()) {
        Some(code) if code == CARD_LIMIT_REACHED => format!("the card has reached the limit of this drop: {code}"),
        Some(code) if code == CODE_ALREADY_USED => format!("the card has used this discount code before: {code}"),
        Some(code) if code == METHOD_NOT_OFFERED => format!("the drop does not offer this method: {code}"),
        Some(code) if code == AMOUNT_OUT_OF_RANGE => format!("the total is too low or high for this method: {code}"),
        Some(code) => format!("the payment was declined: {code}"),
        None => format!("it is {}", status_word(order.status)),
    };
    let advice = match order.status {
        OrderStatus::Reserved => {
            let until = &order.hold_expires_at;
            format!("pay with another method until {until}: `livedropctl order pay {id} --method METHOD`")
        }
        OrderStatus::Refunding | OrderStatus::Refunded => String::new(),
        _ => "its units are for sale again: buy them with another payment method, and with a new --key".to_owned(),
    };
    Err(CommandError::new(Exit::Refused, what, why, advice))
}

async fn refund(context: &Context, args: RefundOrderArgs) -> Result<Order, CommandError> {
    if (args.restock || args.returned) && args.came_back.is_none() {
        ensure_no_earlier_return(context, &args).await?;
    }
    if !context.yes {
        confirm_refund(context, &args).await?;
    }

    if let Some(amount) = args.amount.filter(|_| args.outside) {
        let id = &args.id;
        let what = format!("the refund of {id} cannot be recorded");
        return context
            .signed_in(&what, async |client| {
                client.call(op::RecordOutsideRefund::new(id, OutsideRefund::builder().amount(amount).build())).await
            })
            .await;
    }
    let key = args.key.clone().unwrap_or_else(IdempotencyKey::random);
    let what = format!("the order {} cannot be refunded (key {key})", args.id);
    Ok(context.signed_in(&what, async |client| send_refund(&client, &args, &key).await).await?.body)
}

/// Only the seller knows whether the units are those that she has recorded as returned.
async fn ensure_no_earlier_return(context: &Context, args: &RefundOrderArgs) -> Result<(), CommandError> {
    let what = format!("the order {} cannot be refunded", args.id);
    let query = QuoteRefund::builder().maybe_units(args.units).maybe_amount(args.amount).build();
    let is_in_doubt =
        async |client: Client| match client.call(op::QuoteRefund::new(&args.id).with_query(query.clone())).await {
            Ok(quote) => Ok(quote.may_have_come_back),
            // The refund reports why the order has no quote, or gets its first response again.
            Err(error) if matches!(error.status(), Some(409 | 422)) => Ok(false),
            Err(error) => Err(error),
        };
    if !context.signed_in(&what, is_in_doubt).await? {
        return Ok(());
    }

    let why = "an earlier return on your shelf may be of these units";
    let advice = "add `--came-back true` if it is, so that they count once, or else `--came-back false`";
    Err(CommandError::new(Exit::Usage, what, why, advice))
}

async fn confirm_refund(context: &Context, args: &RefundOrderArgs) -> Result<(), CommandError> {
    let id = &args.id;
    let what = format!("the order {id} cannot be refunded");
    let question = match context.signed_in(&what, async |client| refund_sum(&client, args).await).await {
        Ok(sum) if args.outside => format!("Has the buyer of {id} been paid {} in another way?", money::show(&sum)),
        Ok(sum) => format!("Refund {} of the order {id}?", money::show(&sum)),
        // A repeat gets its first response, although that refund may have left nothing to quote.
        Err(_) if args.key.is_some() => format!("Refund the order {id}?"),
        Err(error) => return Err(error),
    };
    prompt::confirm(context, &question)
}

/// What the buyer would get back.
async fn refund_sum(client: &Client, args: &RefundOrderArgs) -> Result<Money, Error> {
    let id = &args.id;
    if let Some(amount) = args.amount {
        let order = client.call(op::ReadOrder::new(id)).await?;
        return Ok(Money { amount, currency: order.amount.currency });
    }

    let rest = client.call(op::QuoteRefund::new(id)).await?;
    let Some(units) = args.units.filter(|units| *units != rest.units) else { return Ok(rest.amount) };
    Ok(client.call(op::QuoteRefund::new(id).with_query(QuoteRefund::builder().units(units).build())).await?.amount)
}

/// In this command the last units include the shipping cost even of a shipped order, so they are sent as all that is left.
async fn send_refund(client: &Client, args: &RefundOrderArgs, key: &IdempotencyKey) -> Result<Answer<Order>, Error> {
    let id = &args.id;
    let returned = args.returned.then_some(true);
    let refund = || NewRefund::builder().restock(args.restock).maybe_returned(returned).maybe_came_back(args.came_back);
    let as_typed = refund().maybe_units(args.units).maybe_amount(args.amount).build();
    let Some(units @ 1..) = args.units else {
        return client.call(op::CreateRefund::new(id, as_typed)).key(key).answer().await;
    };

    let are_last = match client.call(op::QuoteRefund::new(id)).await {
        Ok(rest) => rest.units == units,
        // The refund reports why the order has no quote, or gets its first response again.
        Err(error) if error.status() == Some(409) => false,
        Err(error) => return Err(error),
    };
    let everything = refund().build();
    let (refund, other) = if are_last { (everything, as_typed) } else { (as_typed, everything) };

    match client.call(op::CreateRefund::new(id, refund)).key(key).answer().await {
        // An earlier run with this key has changed which units are the last. A used key refunds nothing more.
        Err(error) if error.code() == Some(code::IDEMPOTENCY_KEY_REUSED) => {
            client.call(op::CreateRefund::new(id, other)).key(key).answer().await
        }
        outcome => outcome,
    }
}

async fn list(context: &Context, args: ListOrdersArgs) -> Result<Exit, CommandError> {
    let page = Page { limit: Some(args.page.limit), cursor: args.page.cursor, consistency: None };
    let what = "the orders cannot be listed";
    let list = match args.drop {
        Some(drop) => {
            context
                .signed_in(what, async |client| {
                    client.call(op::ListDropOrders::new(&drop).with_query(page.clone())).await
                })
                .await?
        }
        None => match (args.account, args.reference) {
            (_, Some(typed)) => {
                context
                    .signed_in(what, async |client| {
                        client.call(op::FindOrdersByReference::new(ByReference::new(&typed))).await
                    })
                    .await?
            }
            (Some(id), _) => {
                context
                    .signed_in(what, async |client| {
                        client.call(op::ListAccountOrders::new(&id).with_query(page.clone())).await
                    })
                    .await?
            }
            _ => {
                context
                    .signed_in(what, async |client| {
                        client.call(op::ListOwnOrders::new().with_query(page.clone())).await
                    })
                    .await?
            }
        },
    };
    let row = |order: &Order| {
        vec![
            order.id.clone(),
            order.drop_id.clone(),
            match order.lines.len() {
                0 | 1 => order.sku.clone(),
                lines => format!("{}+{}", order.sku, lines - 1),
            },
            units(order).to_string(),
            money::show(&order.amount),
            status_word(order.status).to_owned(),
            order.created_at.to_string(),
        ]
    };
    let rows = list.items.iter().map(row).collect();
    context.output.list(&list, &["ORDER", "DROP", "SKU", "UNITS", "AMOUNT", "STATUS", "CREATED AT"], rows)?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(Exit::Ok)
}

pub fn show(context: &Context, order: &Order) -> Result<(), CommandError> {
    let mut fields =
        vec![("id", order.id.clone()), ("reference", order_reference(&order.id)), ("drop", order.drop_id.clone())];
    match order.lines.len() {
        0 | 1 => {
            fields.push(("sku", order.sku.clone()));
            fields
                .extend(order.lines.first().and_then(|line| line.product_sku.clone()).map(|sku| ("product sku", sku)));
        }
        _ => fields.extend(order.lines.iter().map(|line| ("line", line_words(line)))),
    }
    fields.extend([
        ("units", units(order).to_string()),
        ("amount", money::show(&order.amount)),
        ("status", status_word(order.status).to_owned()),
        ("created at", order.created_at.to_string()),
    ]);
    fields.extend(order.bill.iter().flat_map(|bill| &bill.discount).map(discount::field));
    fields.extend(order.added_tax.iter().map(|added| receipt::added_tax_field(added, order.bill.as_deref())));
    if matches!(order.status, OrderStatus::Reserved | OrderStatus::Paying) {
        fields.push(("held until", order.hold_expires_at.to_string()));
    }
    if let Some(shipping) = &order.shipping {
        let country =
            shipping.country.as_ref().map(|code| format!("{code}, shipping {}", money::show(&shipping.postage)));
        fields.push(("ships to", country.unwrap_or_else(|| "no address yet".to_owned())));
        fields.extend(order.ships_with.clone().map(|first| ("ships with", first)));
        fields.extend(shipping.shipped_at.map(|at| ("sent at", at.to_string())));
    }
    if let Some(pickup) = &order.pickup {
        fields
            .push(("pickup", pickup.slot.as_ref().map_or_else(|| "no slot yet".to_owned(), super::pickup::show_slot)));
        fields.extend(pickup.collected_at.map(|at| ("collected at", at.to_string())));
    }
    fields.extend(order.buyer_email.clone().map(|email| ("buyer email", email)));
    fields.extend(order.withdrawn_at.map(|at| ("withdrawn at", at.to_string())));
    let refunded = order.lines.iter().filter_map(|line| line.refunded_units).reduce(|sum, units| sum + units);
    fields.extend(refunded.or(order.refunded_units).map(|units| ("refunded units", units.to_string())));
    fields.extend(order.undeliverable_refund.iter().map(|owed| ("undeliverable refund", money::show(owed))));
    if let Some(payment) = &order.payment {
        fields.push(("payment", payment_words(payment)));
    }
    fields.extend(order.payment_method.iter().map(|method| ("method", method.name.clone())));
    for charge in &order.late_charges {
        let refund = if charge.refunded { "refunded" } else { "to be refunded" };
        fields.push(("late charge", format!("{} by {}, {refund}", money::show(&charge.amount), charge.method.name)));
    }
    let message = order.message_after_payment.iter().flat_map(|message| message.lines());
    fields.extend(message.map(|line| ("seller's message", line.to_owned())));
    fields.extend(order.metadata.iter().map(|(key, value)| ("metadata", format!("{key}={value}"))));
    fields.push(("log index", order.log_index.to_string()));
    Ok(context.output.record(order, fields)?)
}

/// The units of all lines.
fn units(order: &Order) -> u32 {
    order.lines.iter().map(|line| line.quantity).sum()
}

fn line_words(line: &OrderLine) -> String {
    let refunded = line.refunded_units.map(|units| format!(", {units} refunded")).unwrap_or_default();
    let delivered = line.delivered_units.filter(|units| *units > 0);
    let delivered = delivered.map(|units| format!(", {units} delivered")).unwrap_or_default();
    format!("{} × {} at {}{refunded}{delivered}", line.quantity, skus_of(line), money::show(&line.unit_price))
}

/// The key of a line's item, and the SKU of its product if that is another.
pub fn skus_of(line: &OrderLine) -> String {
    match &line.product_sku {
        Some(sku) if *sku != line.sku => format!("{} (SKU {sku})", line.sku),
        _ => line.sku.clone(),
    }
}

fn payment_words(payment: &Payment) -> String {
    let status = match payment.status {
        PaymentStatus::Processing => "processing",
        PaymentStatus::RequiresAction => "requires action",
        PaymentStatus::Cancelling => "being cancelled",
        PaymentStatus::Charged => "charged",
        PaymentStatus::NotCharged => "not charged",
    };
    let mut words = format!("{status}, {}", payment.method);
    let and = [
        payment.declined.as_ref().map(|code| format!("declined: {code}")),
        payment.redirect_url.as_ref().map(|url| format!("go to {url}")),
        (payment.refunded.amount > 0).then(|| format!("{} refunded", money::show(&payment.refunded))),
        payment.dispute.map(|dispute| match dispute {
            Dispute::Open => "disputed".to_owned(),
            Dispute::Won => "dispute won".to_owned(),
            Dispute::Lost => "dispute lost".to_owned(),
        }),
    ];
    for more in and.into_iter().flatten() {
        words = format!("{words}, {more}");
    }
    words
}

pub fn status_word(status: OrderStatus) -> &'static str {
    match status {
        OrderStatus::Reserved => "reserved",
        OrderStatus::Confirmed => "confirmed",
        OrderStatus::Cancelled => "cancelled",
        OrderStatus::Expired => "expired",
        OrderStatus::Paying => "paying",
        OrderStatus::Failed => "failed",
        OrderStatus::Refunding => "refunding",
        OrderStatus::Refunded => "refunded",
    }
}
