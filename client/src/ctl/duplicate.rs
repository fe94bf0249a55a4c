//! `drop duplicate`

use std::collections::BTreeMap;

use clap::Args;
use livedrop_proto::rest::drops::{DEFAULT_SKU, NewItem};
use livedrop_proto::rest::items::NewDropItem;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::DuplicateDrop;

use super::context::Context;
use super::drop::{parse_item, planned};
use super::error::CommandError;
use super::output::print_note;

#[derive(Debug, Args)]
pub struct DuplicateDropArgs {
    /// The drop to run again
    id: String,
    /// The start time; without a time zone, in the zone of the original [default: now]
    #[arg(long, value_name = "TIME")]
    starts_at: Option<String>,
    /// The end time, in the same format [default: none]
    #[arg(long, value_name = "TIME")]
    ends_at: Option<String>,
    /// When entries close; required if the original is a draw
    #[arg(long, value_name = "TIME")]
    draw_at: Option<String>,
    /// The ship-by date, such as 2027-03-14
    #[arg(long, value_name = "DATE")]
    ships_by: Option<String>,
    /// Units of a single variant [default: all units of the original]
    #[arg(long, conflicts_with = "items")]
    stock: Option<u64>,
    /// A variant and its units, in place of the original's; can be repeated
    #[arg(long = "item", value_name = "SKU=UNITS", value_parser = parse_item)]
    items: Vec<NewItem>,
    /// Take only the units that were not sold; the original must be over
    #[arg(long, conflicts_with_all = ["stock", "items"])]
    unsold_only: bool,
    /// Give fresh goods the batch that was last planned, whatever was corrected or skipped since
    #[arg(long, conflicts_with_all = ["stock", "items", "unsold_only"])]
    planned_batches: bool,
    /// Move the original's other dates as far as the pickup or the start, or else by whole weeks
    #[arg(long)]
    shift_dates: bool,
    /// Create nothing if the series has this run already
    #[arg(long)]
    once: bool,
    /// Whether everything in the series is made fresh [default: as before]
    #[arg(long, value_name = "BOOL")]
    fresh: Option<bool>,
    #[command(flatten)]
    pickup: super::pickup::PickupFlags,
}

pub async fn run(context: &Context, args: DuplicateDropArgs) -> Result<Drop, CommandError> {
    let DuplicateDropArgs {
        id,
        starts_at,
        ends_at,
        draw_at,
        ships_by,
        stock,
        mut items,
        unsold_only,
        planned_batches,
        shift_dates,
        once,
        fresh,
        pickup,
    } = args;
    let what = format!("the drop {id} cannot be duplicated");
    let original = context.public(&what, async |client| client.call(op::ReadDrop::new(&id)).await).await?;
    let zone = original.time_zone.as_deref();
    let time = |typed: Option<String>, flag| typed.map(|typed| planned(typed, zone, flag)).transpose();
    let only_sku = match &original.item_details[..] {
        [only] if only.variant.is_none() => only.sku.as_str(),
        _ => DEFAULT_SKU,
    };
    items.extend(stock.map(|stock| NewItem { sku: only_sku.to_owned(), stock }));
    let items: Vec<NewDropItem> = items.into_iter().map(NewDropItem::from).collect();
    let request = DuplicateDrop::builder()
        .maybe_starts_at(time(starts_at, "--starts-at")?)
        .maybe_ends_at(time(ends_at, "--ends-at")?)
        .maybe_draw_at(time(draw_at, "--draw-at")?)
        .maybe_ships_by(ships_by)
        .maybe_pickup(pickup.into_pickup(zone)?)
        .maybe_items(Some(items).filter(|items| !items.is_empty()))
        .maybe_unsold_only(unsold_only.then_some(true))
        .maybe_planned_batches(planned_batches.then_some(true))
        .maybe_once(once.then_some(true))
        .maybe_fresh(fresh)
        .maybe_shift_dates(shift_dates.then_some(true))
        .build();
    let drop = context
        .signed_in(&what, async |client| client.call(op::DuplicateDrop::new(&id, request.clone())).await)
        .await?;
    if original.early_drop_id.is_some() {
        print_note("early access was not copied: see `drop create --main-drop`");
    }
    Ok(drop)
}

/// The lines of `drop show` about its units in other drops.
pub fn fields(drop: &Drop) -> Vec<(&'static str, String)> {
    let mut fields = Vec::new();
    if !drop.awaited_units.is_empty() {
        let units: u64 = drop.awaited_units.iter().map(|item| item.stock).sum();
        fields.push(("awaited", format!("up to {units}, which are still elsewhere")));
    }
    for (label, items) in [("in early access", &drop.early_units), ("moved", &drop.moved_items)] {
        let mut by_drop: BTreeMap<&str, u64> = BTreeMap::new();
        for item in items {
            *by_drop.entry(&item.drop_id).or_default() += item.units;
        }
        fields.extend(by_drop.into_iter().map(|(id, units)| (label, format!("{units} ({id})"))));
    }
    fields
}
