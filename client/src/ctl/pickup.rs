//! Pickup: the flags of a drop, `order pickup` and `sales pickups`.

use std::time::Duration;

use clap::Args;
use livedrop_proto::input::{self, moment_to_type, moment_with_zone, parse_timestamp};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::pickup::{Pickup, PickupChoice, PickupSlot, PickupsQuery, SalePickup};

use super::context::Context;
use super::error::{CommandError, Exit};
use super::order;
use super::output::print_note;

const DAY: Duration = Duration::from_secs(24 * 3_600);

// Clap would use a doc comment as help text.
#[derive(Debug, Args)]
pub struct PickupFlags {
    /// The public name of the place where orders can be picked up; "" is no pickup
    #[arg(long, value_name = "PLACE")]
    pickup: Option<String>,
    /// A pickup slot, such as "2027-06-19T09:00[Europe/Berlin]..12:00", or with ",20" at the end for at most 20 orders; repeat it for all slots. To move a slot with its orders, begin with its id and "=", as `drop show` does
    #[arg(long, value_name = "START..END", requires = "pickup")]
    pickup_slot: Vec<String>,
}

impl PickupFlags {
    /// `zone` is that of times that name none.
    pub fn into_pickup(self, zone: Option<&str>) -> Result<Option<Pickup>, CommandError> {
        let slots: Result<Vec<_>, _> = self.pickup_slot.iter().map(|typed| parse_slot(typed, zone)).collect();
        let advice = "use the format --pickup-slot \"2027-06-19T09:00[Europe/Berlin]..12:00\"";
        let slots = slots.map_err(|why| CommandError::new(Exit::Usage, "--pickup-slot is invalid", why, advice))?;
        Ok(self.pickup.map(|place| Pickup::builder().place(place).slots(slots).build()))
    }
}

fn parse_slot(typed: &str, zone: Option<&str>) -> Result<PickupSlot, String> {
    let (id, typed) = match typed.split_once('=') {
        Some((id, times)) if id.starts_with("slt_") => (Some(id), times),
        _ => (None, typed),
    };
    let (start, rest) = typed.split_once("..").ok_or_else(|| format!("`{typed}` has no end"))?;
    let (end, capacity) = rest.rsplit_once(',').map_or((rest, None), |(end, capacity)| (end, Some(capacity)));
    let parse_capacity =
        |typed: &str| typed.trim().parse::<u32>().map_err(|_| format!("`{typed}` is no number of orders"));
    let capacity = capacity.map(parse_capacity).transpose()?;
    let named = input::zone(start);
    let zone = named.as_deref().or(zone);
    let starts_at = parse_timestamp(start, zone).map_err(|why| why.to_string())?;
    let ends_at = match zone {
        _ if end.contains('-') => parse_timestamp(end, zone).map_err(|why| why.to_string())?,
        Some(zone) => {
            let on_day_of = |moment, time: &str| {
                let local = moment_to_type(moment, zone);
                let typed = format!("{}T{}", local.split('T').next().unwrap_or_default(), time.trim());
                parse_timestamp(&typed, Some(zone)).map_err(|why| why.to_string())
            };
            let same_day = on_day_of(starts_at, end)?;
            // 20:00 to 00:00 ends on the next day, which is counted from noon because days differ in length.
            if same_day < starts_at { on_day_of(on_day_of(starts_at, "12:00")? + DAY, end)? } else { same_day }
        }
        None => return Err(format!("`{end}` needs a day, or a start that names its time zone")),
    };
    let start = zone.map_or_else(|| starts_at.to_string(), |zone| moment_with_zone(starts_at, zone));
    Ok(PickupSlot::builder()
        .maybe_id(id)
        .starts_at(start)
        .ends_at(ends_at.to_string())
        .maybe_capacity(capacity)
        .build())
}

/// A word for a list of sales.
pub fn state(pickup: &SalePickup) -> &'static str {
    match (&pickup.collected_at, &pickup.no_show_at) {
        (Some(_), _) => "collected",
        (None, Some(_)) => "no-show",
        (None, None) => "pickup",
    }
}

/// A slot in the format of `--pickup-slot`.
pub fn show_slot(slot: &PickupSlot) -> String {
    let capacity = slot.capacity.map(|capacity| format!(",{capacity}")).unwrap_or_default();
    format!("{}..{}{capacity}", slot.starts_at, slot.ends_at)
}

/// The same after its id, with which `drop edit` can move it.
pub fn show_slot_with_id(slot: &PickupSlot) -> String {
    match &slot.id {
        Some(id) => format!("{id}={}", show_slot(slot)),
        None => show_slot(slot),
    }
}

#[derive(Debug, Args)]
pub struct ChoiceArgs {
    id: String,
    /// Who picks it up; without it, the name stays
    #[arg(long, requires = "at")]
    name: Option<String>,
    /// The start of a slot, as `drop show` prints it
    #[arg(long, value_name = "TIME")]
    at: Option<String>,
    /// The buyer's note to the seller; "" removes it
    #[arg(long, value_name = "TEXT", requires = "at")]
    buyer_note: Option<String>,
}

pub async fn choose(context: &Context, args: ChoiceArgs) -> Result<Exit, CommandError> {
    let ChoiceArgs { id, name, at, buyer_note } = args;
    if let Some(at) = at {
        let name = match name {
            Some(name) => name,
            None => {
                let what = format!("the pickup of {id} needs --name");
                context.signed_in(&what, async |client| client.call(op::ReadOrderPickup::new(&id)).await).await?.name
            }
        };
        let choice = PickupChoice::builder().name(name).starts_at(at).maybe_note(buyer_note).build();
        let what = format!("the pickup of {id} cannot be set");
        order::show(
            context,
            &context
                .signed_in(&what, async |client| client.call(op::SetOrderPickup::new(&id, choice.clone())).await)
                .await?,
        )?;
    } else {
        let what = format!("the pickup of {id} cannot be shown");
        let choice = context.signed_in(&what, async |client| client.call(op::ReadOrderPickup::new(&id)).await).await?;
        let mut fields = vec![("name", choice.name.clone()), ("slot", choice.starts_at.clone())];
        fields.extend(choice.note.clone().map(|note| ("note", note)));
        context.output.record(&choice, fields)?;
    }
    Ok(Exit::Ok)
}

#[derive(Debug, Args)]
pub struct SlotsArgs {
    /// Only this drop, with its early access
    #[arg(long, value_name = "ID")]
    drop: Option<String>,
    /// Only slots that start at this time or later, such as 2027-06-19T00:00Z
    #[arg(long, value_name = "TIME")]
    from: Option<String>,
    /// Only orders that are neither collected nor closed
    #[arg(long)]
    uncollected: bool,
}

pub async fn list(context: &Context, SlotsArgs { drop, from, uncollected }: SlotsArgs) -> Result<Exit, CommandError> {
    let query = PickupsQuery::builder()
        .maybe_drop_id(drop)
        .maybe_from(from)
        .maybe_uncollected(uncollected.then_some(true))
        .build();
    let found = context
        .signed_in("the pickups cannot be listed", async |client| {
            client.call(op::ListPickups::new().with_query(query.clone())).await
        })
        .await?;
    let mut rows = Vec::new();
    for totals in &found.slots {
        rows.extend(totals.items.iter().map(|item| {
            let (units, collected) = (item.units.to_string(), item.collected_units.to_string());
            vec![
                totals.slot.starts_at.clone(),
                item.product.clone(),
                item.sku.clone(),
                units,
                collected,
                totals.place.clone(),
            ]
        }));
    }
    context.output.list(&found, &["SLOT", "PRODUCT", "SKU", "UNITS", "COLLECTED", "PLACE"], rows)?;
    if let Some(from) = &found.next_from {
        print_note(&format!("more slots: --from {from}"));
    }
    Ok(Exit::Ok)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slot_is_read_in_its_time_zone() {
        let read = |typed, zone| parse_slot(typed, zone).map(|slot| show_slot_with_id(&slot));
        let berlin = Ok("2027-06-19T07:00:00Z[Europe/Berlin]..2027-06-19T10:00:00Z".to_owned());
        assert_eq!(read("2027-06-19T09:00[Europe/Berlin]..12:00", None), berlin);
        assert_eq!(read("2027-06-19T09:00..2027-06-19T12:00", Some("Europe/Berlin")), berlin);
        let evening = Ok("2027-06-19T18:00:00Z[Europe/Berlin]..2027-06-19T22:00:00Z,20".to_owned());
        assert_eq!(read("2027-06-19T20:00[Europe/Berlin]..00:00,20", None), evening);
        let moved = "slt_1a=2027-06-19T18:00:00Z[Europe/Berlin]..2027-06-19T22:00:00Z";
        assert_eq!(read(moved, None), Ok(moved.to_owned()));
        for wrong in ["2027-06-19T09:00Z", "2027-06-19T09:00+02:00..12:00", "2027-06-19T09:00..12:00"] {
            assert!(read(wrong, None).is_err(), "{wrong}");
        }
    }
}
