//! `buy`

use clap::Args;
use livedrop_proto::rest::orders::PlaceOrder;

use super::context::Context;
use super::error::{CommandError, ErrorContext, Exit};
use super::login::OptionalCredentialArgs;
use super::order;
use super::output::print_note;
use crate::IdempotencyKey;

#[derive(Debug, Args)]
pub struct BuyArgs {
    /// The drop
    drop: String,
    /// The number of units
    #[arg(long, short, default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..))]
    quantity: u32,
    /// The variant; needed when there are several
    #[arg(long)]
    sku: Option<String>,
    /// The idempotency key: repeating the command with the same key buys only once [default: a random one, which is
    /// printed]
    #[arg(long)]
    key: Option<IdempotencyKey>,
    /// Pay immediately with this method (in the sandbox: pm_card_ok), and wait for the result; exit code 5 when it is
    /// declined
    #[arg(long, value_name = "METHOD")]
    pay: Option<String>,
    #[command(flatten)]
    who: OptionalCredentialArgs,
}

pub async fn run(context: &Context, args: BuyArgs) -> Result<Exit, CommandError> {
    let key = args.key.unwrap_or_else(|| {
        let key = IdempotencyKey::random();
        // Printed before the request is sent, so that the outcome can be looked up after an interruption.
        print_note(&format!("key: {key}"));
        key
    });
    let what = format!("{} of {} cannot be bought (key {key})", args.quantity, args.drop);
    let body = PlaceOrder { drop_id: args.drop, sku: args.sku, quantity: args.quantity, payment_method: args.pay };
    let who = args.who.client(context).await?;
    let answer = match &who {
        Some(client) => client.sales().place_order(&body, &key).await.context(what.as_str())?,
        None => context.signed_in(&what, async |client| client.sales().place_order(&body, &key).await).await?,
    };
    if answer.replayed {
        print_note("this key was used before: this is its original order");
    }
    let id = answer.body.id.clone();
    let changed = async || match &who {
        Some(client) => client.sales().changed_order(&id, order::LONG_POLL_WAIT).await.context(what.as_str()),
        None => {
            context
                .signed_in(&what, async |client| client.sales().changed_order(&id, order::LONG_POLL_WAIT).await)
                .await
        }
    };
    let order = order::wait_for_payment(answer.body, changed).await?;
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
    if body.payment_method.is_some() { order::payment_result(&order) } else { Ok(Exit::Ok) }
}
