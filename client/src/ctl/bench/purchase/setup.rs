//! Creates the drop and the buyers of a purchase benchmark.

use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;

use futures_util::stream::{self, StreamExt, TryStreamExt};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::items::{NewDropItem, ShippingRate};
use livedrop_proto::rest::models::NewDrop;

use super::super::accounts::{CONCURRENCY, Tokens, create_creator, create_drop, create_product, patient_client};
use super::super::load::Load;
use super::BenchPurchaseArgs;
use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, ErrorContext, Exit};
use crate::{Client, Error};

/// The default stock: the most that a drop can have.
const DEFAULT_UNITS: u64 = 1_000_000_000;
/// Longer than any benchmark, so that no hold expires before the audit.
const HOLD_SECONDS: u32 = 86_400;

#[derive(Debug)]
pub struct Setup {
    pub drop_id: String,
    /// The drop was created for this run, so it has no other buyers.
    pub is_own: bool,
    pub tokens: Vec<String>,
}

pub async fn prepare(context: &Context, args: &BenchPurchaseArgs, load: &Load) -> Result<Setup, CommandError> {
    let client = patient_client(context);
    let buyers = match &args.tokens {
        Some(file) => Tokens::read(file)?,
        None if args.protected => Tokens::open_verified(context, &client, args.buyers).await?,
        None => Tokens::open(&client, args.buyers).await?,
    };
    buyers.check_lifetime(load.max_duration())?;
    let drop_id = match &args.drop {
        Some(id) => id.clone(),
        None => make_drop(&client, args).await.context("the drop to buy from cannot be created")?,
    };
    Ok(Setup { drop_id, is_own: args.drop.is_none(), tokens: buyers.all })
}

async fn make_drop(client: &Client, args: &BenchPurchaseArgs) -> Result<String, Error> {
    let limit = if args.protected && args.per_customer_limit == 0 { u32::MAX } else { args.per_customer_limit };
    let mut drop = NewDrop::builder()
        .product_id("")
        .stock(args.units.unwrap_or(DEFAULT_UNITS))
        .per_customer_limit(limit)
        // All buyers are on this machine, and would otherwise be served as one.
        .share_per_source(false)
        .limit_per_card(false)
        .maybe_protected(args.protected.then_some(true))
        .hold_seconds(HOLD_SECONDS)
        .build();
    if args.shipping {
        let postage = Money { amount: 499, currency: "EUR".to_owned() };
        drop.ships_to = Some(vec![ShippingRate::builder().country("DE").postage(postage).build()]);
    }
    let (creator, _) = create_creator(client).await?;
    if let Some(count) = args.items {
        let item = async |number: u16| {
            let product_id = create_product(&creator).await?;
            Ok::<_, Error>(NewDropItem::builder().sku(sku(number)).stock(DEFAULT_UNITS).product_id(product_id).build())
        };
        drop.items = Some(stream::iter(0..count).map(item).buffered(CONCURRENCY).try_collect().await?);
        (drop.stock, drop.cart) = (None, Some(true));
    }
    create_drop(&creator, drop).await
}

/// The sku of an item in a drop with `--items`.
pub fn sku(item: u16) -> String {
    format!("item-{item}")
}

impl Setup {
    /// Writes the tokens to a file that only this user can read, and the drop's id to standard output.
    pub fn print_tokens(&self, context: &Context, file: &Path) -> Result<(), CommandError> {
        let write = || {
            let mut open = std::fs::OpenOptions::new();
            let mut file = open.write(true).create(true).truncate(true).mode(0o600).open(file)?;
            file.write_all((self.tokens.join("\n") + "\n").as_bytes())
        };
        write().map_err(|error: std::io::Error| {
            let what = format!("the tokens cannot be written to {}", file.display());
            CommandError::new(Exit::Failed, what, error.to_string(), "choose a writable file")
        })?;
        match context.output.is_table() {
            true => context.output.text(&self.drop_id)?,
            false => context.output.json(&serde_json::json!({"drop_id": self.drop_id, "tokens": self.tokens.len()}))?,
        }
        Ok(())
    }
}
