//! `shelf`

use clap::{Args, Subcommand, ValueEnum};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::ListOwnProducts;
use livedrop_proto::rest::shelf::{ShelfChange, ShelfChangeKind, ShelfCount, ShelfPlace};

use super::context::Context;
use super::error::{CommandError, Exit};
use super::money;
use super::output::print_note;
use super::paging::{PageFlags, print_next_cursor};
use crate::IdempotencyKey;

const COUNT_COLUMNS: [&str; 7] = ["VARIANT", "SHELF", "AVAILABLE", "HELD", "SOLD", "GONE", "NOTE"];

#[derive(Debug, Subcommand)]
pub enum Command {
    /// List the price and the count of each product and variant
    List(ListArgs),
    /// Take free units from the shelf, or else from a drop
    SoldElsewhere {
        #[command(flatten)]
        units: UnitsArgs,
        /// If none is free, cancel the unpaid order that holds one
        #[arg(long)]
        cancel_hold: bool,
        /// The drop that the units leave first; fresh goods leave no other
        #[arg(long, value_name = "ID")]
        drop: Option<String>,
    },
    /// Put units on the shelf that were sold or gone
    CameBack {
        #[command(flatten)]
        units: UnitsArgs,
        /// The drop that has sold them, or `last` for where they were last; while it is open, they go on sale there
        #[arg(long, value_name = "ID")]
        drop: Option<String>,
    },
    /// Put new units on the shelf
    MadeMore(UnitsArgs),
    /// Set the number on the shelf
    Count {
        #[command(flatten)]
        product: ProductArgs,
        /// The units that you have, without those in drops
        #[arg(long)]
        units: u64,
    },
}

#[derive(Debug, Args)]
pub struct ListArgs {
    /// Word prefixes to find in the name or the tags
    #[arg(value_name = "WORD")]
    words: Vec<String>,
    /// Only products that have units there
    #[arg(long)]
    place: Option<PlaceFlag>,
    #[command(flatten)]
    page: PageFlags,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum PlaceFlag {
    OnShelf,
    InDrop,
    Sold,
    ToCheck,
}

#[derive(Debug, Args)]
pub struct ProductArgs {
    /// The product
    id: String,
    /// The variant, as `shelf list` names it
    #[arg(long)]
    variant: Option<String>,
    /// The idempotency key: repeating the command with the same key counts only once [default: a random one]
    #[arg(long)]
    key: Option<IdempotencyKey>,
}

#[derive(Debug, Args)]
pub struct UnitsArgs {
    #[command(flatten)]
    product: ProductArgs,
    /// How many units
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u64).range(1..))]
    units: u64,
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    let cancels_hold = matches!(command, Command::SoldElsewhere { cancel_hold: true, .. });
    let drop_id = match &command {
        Command::SoldElsewhere { drop, .. } | Command::CameBack { drop, .. } => drop.clone(),
        _ => None,
    };
    let (kind, UnitsArgs { product, units }) = match command {
        Command::List(args) => return list(context, args).await,
        Command::SoldElsewhere { units, .. } => (ShelfChangeKind::SoldElsewhere, units),
        Command::CameBack { units, .. } => (ShelfChangeKind::CameBack, units),
        Command::MadeMore(units) => (ShelfChangeKind::MadeMore, units),
        Command::Count { product, units } => (ShelfChangeKind::Counted, UnitsArgs { product, units }),
    };

    let ProductArgs { id, variant, key } = product;
    let change = ShelfChange::builder()
        .kind(kind)
        .maybe_variant(variant)
        .units(units)
        .cancel_hold(cancels_hold)
        .maybe_drop_id(drop_id)
        .build();
    let key = key.unwrap_or_else(IdempotencyKey::random);
    let what = format!("the count of {id} cannot be changed");
    let shelf = context
        .signed_in(&what, async |client| client.call(op::ChangeShelf::new(&id, change.clone())).key(&key).await)
        .await?;

    context.output.list(&shelf, &COUNT_COLUMNS, shelf.counts.iter().map(cells).collect())?;
    Ok(Exit::Ok)
}

async fn list(context: &Context, args: ListArgs) -> Result<Exit, CommandError> {
    let place = args.place.map(|place| match place {
        PlaceFlag::OnShelf => ShelfPlace::OnShelf,
        PlaceFlag::InDrop => ShelfPlace::InDrop,
        PlaceFlag::Sold => ShelfPlace::Sold,
        PlaceFlag::ToCheck => ShelfPlace::ToCheck,
    });
    let read = async |PageFlags { limit, cursor }| {
        let query = ListOwnProducts::builder()
            .maybe_q(Some(args.words.join(" ")).filter(|words| !words.is_empty()))
            .maybe_place(place)
            .units(true)
            .limit(limit)
            .maybe_cursor(cursor)
            .build();
        let what = "your shelf cannot be listed";
        context
            .signed_in(what, async |client| client.call(op::ListOwnProducts::new().with_query(query.clone())).await)
            .await
    };
    let found = args.page.fill(read).await?;

    let mut rows = Vec::new();
    for product in &found.items {
        for count in product.shelf.iter().flat_map(|shelf| &shelf.counts) {
            let variant = product.variants.iter().find(|variant| count.variant.as_ref() == Some(&variant.name));
            let price = variant.and_then(|variant| variant.price.as_ref()).unwrap_or(&product.price);
            let mut row = vec![product.id.clone(), product.name.clone(), money::show(price)];
            row.extend(cells(count));
            rows.push(row);
        }
    }

    let columns: Vec<&str> = ["PRODUCT", "NAME", "PRICE"].into_iter().chain(COUNT_COLUMNS).collect();
    context.output.list(&found, &columns, rows)?;
    if found.items.iter().any(|product| product.shelf.is_none()) {
        print_note("the shop has no counts until its upgrade is finished");
    }
    print_next_cursor(found.next_cursor.as_deref());
    Ok(Exit::Ok)
}

fn cells(count: &ShelfCount) -> Vec<String> {
    let mut cells = vec![count.variant.clone().unwrap_or_default()];
    cells.extend([count.on_shelf, count.available, count.held, count.sold, count.gone].map(|units| units.to_string()));
    cells.push(if count.needs_check { "check this count" } else { "" }.to_owned());
    cells
}
