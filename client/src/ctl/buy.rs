//! `buy`

use clap::Args;
use livedrop_proto::rest::lines::LineQuantity;
use livedrop_proto::rest::models::{NewOrder, Order};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::payment_methods::NewPayment;

use super::context::Context;
use super::error::{CommandError, ErrorContext, Exit};
use super::login::OptionalCredentialArgs;
use super::order;
use super::output::print_note;
use crate::{Client, Error, IdempotencyKey};

#[derive(Debug, Args)]
pub struct BuyArgs {
    /// The drop
    drop: String,
    /// The number of units
    #[arg(long, short, default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..))]
    quantity: u32,
    /// The item or variant; needed when there are several
    #[arg(long)]
    sku: Option<String>,
    /// A further item for the same order, in a drop with a cart; can be repeated. If one is refused, nothing is paid and
    /// the items before it stay held
    #[arg(long, value_name = "SKU[=UNITS]", value_parser = parse_line, requires = "sku")]
    add: Vec<(String, u32)>,
    /// The idempotency key: repeating the command with the same key buys only once [default: a random one, which is
    /// printed]
    #[arg(long)]
    key: Option<IdempotencyKey>,
    /// Pay immediately with this method (in the sandbox: pm_card_ok), and wait for the result; exit code 5 when it is
    /// declined
    #[arg(long, value_name = "METHOD")]
    pay: Option<String>,
    /// Pay only if the order costs this, in the currency's minor unit; needed for an item with its own price
    #[arg(long, value_name = "AMOUNT", requires = "pay", conflicts_with = "add")]
    expected_amount: Option<u64>,
    #[command(flatten)]
    who: OptionalCredentialArgs,
}

/// A sku may contain `=` too, so only a number after the last one is a quantity.
pub fn parse_line(text: &str) -> Result<(String, u32), String> {
    let with_units = text.rsplit_once('=').and_then(|(sku, units)| Some((sku, units.parse().ok()?)));
    match with_units.unwrap_or((text, 1)) {
        ("", _) => Err("the sku is empty".to_owned()),
        (_, 0) => Err("the number of units must be at least 1".to_owned()),
        (sku, units) => Ok((sku.to_owned(), units)),
    }
}

/// The account of the flags, or else the one that is signed in.
struct Buyer<'a> {
    context: &'a Context,
    client: Option<Client>,
}

impl Buyer<'_> {
    async fn ask<T>(&self, what: &str, request: impl AsyncFn(Client) -> Result<T, Error>) -> Result<T, CommandError> {
        match &self.client {
            Some(client) => request(client.clone()).await.context(what),
            None => self.context.signed_in(what, request).await,
        }
    }

    /// Adds lines to an order, and starts its payment if there is a method. A repeated command continues where the first
    /// one has stopped.
    async fn fill_cart(&self, id: &str, lines: &[(String, u32)], method: Option<&str>) -> Result<Order, CommandError> {
        let what = format!("the order {id} cannot be read");
        let mut order = self.ask(&what, async |client| client.call(op::ReadOrder::new(id)).await).await?;
        if order.status != OrderStatus::Reserved {
            return Ok(order);
        }
        for (sku, units) in lines {
            let what = format!("{units} of {sku} cannot be added to the order {id}, which keeps its other items");
            order = self
                .ask(&what, async |client| client.call(op::SetOrderLine::new(id, sku, LineQuantity::new(*units))).await)
                .await?;
        }
        let Some(method) = method else { return Ok(order) };
        // An order is paid once, whatever the key.
        let (pay, key) = (NewPayment::builder().payment_method(method).build(), IdempotencyKey::random());
        let what = format!("the order {id} is held, but cannot be paid");
        self.ask(&what, async |client| client.call(op::StartPayment::new(id, pay.clone())).key(&key).await).await
    }
}

pub async fn run(context: &Context, args: BuyArgs) -> Result<Exit, CommandError> {
    let key = args.key.unwrap_or_else(|| {
        let key = IdempotencyKey::random();
        // Printed before the request is sent, so that the outcome can be looked up after an interruption.
        print_note(&format!("key: {key}"));
        key
    });
    let what = format!("{} of {} cannot be bought (key {key})", args.quantity, args.drop);
    let payment_method = args.pay.clone().filter(|_| args.add.is_empty());
    let body = NewOrder::builder()
        .drop_id(args.drop)
        .maybe_sku(args.sku)
        .quantity(args.quantity)
        .maybe_payment_method(payment_method)
        .build();
    let buyer = Buyer { context, client: args.who.client(context).await? };
    let place = async |client: Client| {
        let mut operation = op::CreateOrder::new(body.clone());
        operation.query.expected_amount = args.expected_amount;
        client.call(operation).key(&key).answer().await
    };
    let answer = buyer.ask(&what, place).await?;
    if answer.replayed {
        print_note("this key was used before: this is its original order");
    }
    let id = answer.body.id.clone();
    let placed = match args.add.is_empty() {
        true => answer.body,
        false => buyer.fill_cart(&id, &args.add, args.pay.as_deref()).await?,
    };
    let changed =
        async || buyer.ask(&what, async |client| client.sales().changed_order(&id, order::LONG_POLL_WAIT).await).await;
    let order = order::wait_for_payment(placed, changed).await?;
    order::show(context, &order)?;
    if order.shipping.as_ref().is_some_and(|shipping| shipping.country.is_none()) {
        let id = &order.id;
        print_note(&format!(
            "it needs an address: `livedropctl order address {id} --name … --line1 … --city … --country …`, then `livedropctl order pay {id}`"
        ));
    }
    if order.pickup.as_ref().is_some_and(|pickup| pickup.slot.is_none()) {
        let id = &order.id;
        print_note(&format!(
            "it needs a pickup slot: `livedropctl order pickup {id} --name … --at …`, then `livedropctl order pay {id}`"
        ));
    }
    if args.pay.is_some() { order::payment_result(&order) } else { Ok(Exit::Ok) }
}

#[cfg(test)]
mod tests {
    use super::parse_line;

    #[test]
    fn line_is_a_sku_with_optional_units() {
        for (text, sku, units) in [("mug", "mug", 1), ("mug=2", "mug", 2), ("a=b", "a=b", 1), ("a=1=3", "a=1", 3)] {
            assert_eq!(parse_line(text), Ok((sku.to_owned(), units)));
        }
        assert!(["", "=2", "mug=0"].into_iter().all(|text| parse_line(text).is_err()));
    }
}
