//! `sales swap`

use clap::Args;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::swaps::NewSwap;

use super::{OrderArg, print};
use crate::IdempotencyKey;
use crate::ctl::context::Context;
use crate::ctl::error::CommandError;

#[derive(Debug, Args)]
pub struct SwapArgs {
    #[command(flatten)]
    order: OrderArg,
    /// The sku that the buyer gives up
    sku: String,
    /// The sku that they get instead
    new_sku: String,
    /// How many units to swap
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..))]
    units: u32,
    /// Put the old units back on sale, instead of setting them aside
    #[arg(long)]
    restock: bool,
    /// The idempotency key: repeating the command with the same key swaps only once [default: a random one]
    #[arg(long)]
    key: Option<IdempotencyKey>,
}

pub async fn run(context: &Context, args: SwapArgs) -> Result<(), CommandError> {
    let id = args.order.id(context).await?;
    let what = format!("the item of {id} cannot be swapped");
    let swap = NewSwap::builder().sku(args.sku).new_sku(args.new_sku).units(args.units).restock(args.restock).build();
    let key = args.key.unwrap_or_else(IdempotencyKey::random);
    let sale = context
        .signed_in(&what, async |client| client.call(op::SwapItem::new(&id, swap.clone())).key(&key).await)
        .await?;
    print::sale(context, &sale)
}
